# The policy of Dudley's safeguarding partnership on learning reviews of children and adults, on its case file audits and
# on the follow-up of its courses, as data. The framework has no ladder of disagreement, and says so.

partnership: dudley
name: Dudley Safeguarding People Partnership
version: 4
in force from: 2021-02-23
# The document says "April 2021": the month's last day is taken.
to be reviewed by: 2021-04-30
changes: >-
  Fourth version. An agency can again confirm that its individual management review holds all its parts, in place of answering for each
  part. A draft report without its overview or its summary is recorded and flagged, not refused.

documents:
  Framework: DSPP Learning and Improvement Framework, 2020

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: Limits are read as elapsed working days, so that the first day counted is the day after.

words:
  case reference: DU
  rapid review: Rapid Review
  case panel: Rapid Review meeting
  business unit: DSPP Business Unit
  statutory review: Child Safeguarding Practice Review
  scoping return: Initial Scoping and Information Sharing template

tags:
  local-authority: the local authority
  health-partner: the health partner
  police: the police
  safeguarding-partner: the safeguarding partners
  business-unit: the business unit
  independent-chair: the independent chair

agencies:
  dudley-council: { name: Dudley Metropolitan Borough Council, is: [local-authority, safeguarding-partner] }
  icb: { name: NHS Black Country Integrated Care Board, is: [health-partner, safeguarding-partner], follows: Dudley Clinical Commissioning Group }
  west-midlands-police: { name: West Midlands Police, is: [police, safeguarding-partner] }
  hospitals: { name: Hospital trusts }
  community-health: { name: Community health services }
  mental-health: { name: Mental health services }
  education: { name: Schools and colleges }
  probation: { name: Probation Service }
  housing: { name: Housing }
  voluntary-sector: { name: Voluntary sector }

posts:
  business-manager: { name: DSPP Business Manager, is: business-unit }
  partnership-chair: { name: Independent Chair, is: independent-chair }
  sar-panel-chair: { name: Chair of the SAR Panel }
  sar-reviewer: { name: Independent Reviewer }
  quality-assurance-chair: { name: Chair of the Quality Assurance and Performance Sub Group }
  learning-coordinator: { name: Learning and Development Co-ordinator }

outside:
  national-panel: Child Safeguarding Practice Review Panel
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

facts:
  child-name: { name: Name of the child, takes: short text }
  born: { name: Date of birth, takes: date }
  incident-on: { name: Date of the incident, takes: date, event: the incident happened, personal: no }
  council-aware: { name: When the local authority became aware, takes: date and time, event: the local authority became aware, personal: no }
  abuse: { name: Abuse or neglect, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, personal: no }
  died: { name: The child died, takes: yes or no, personal: no }
  seriously-harmed: { name: The child was seriously harmed, takes: yes or no, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, personal: no }
  adult-name: { name: Name of the adult, takes: short text }
  in-area: { name: The adult is in Dudley's area, takes: yes or no, personal: no }
  adult-died: { name: The adult died, takes: yes or no, personal: no }
  adult-abuse: { name: Abuse or neglect of the adult, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, personal: no }
  adult-abuse-serious: { name: The abuse or neglect was serious, takes: yes or no, personal: no }
  working-concern: { name: There is concern that agencies could have worked together better, takes: yes or no, personal: no }
  care-needs: { name: The adult has needs for care and support, takes: yes or no, personal: no }
  sar-delayed: { name: The review is likely to take longer than six months, takes: yes or no, personal: no }
  audit-of: { name: Who the audit is about, one of: { child: A child, adult: An adult }, personal: no }
  audit-questions: { name: Questions of this audit, repeats: { question: { name: Question, takes: text } } }
  course-name: { name: Name of the course, takes: short text, personal: no }
  course-completed-on: { name: Day on which the course was completed, takes: date, event: the course was completed, personal: no }

bodies:
  rapid-review-meeting:
    name: Rapid Review meeting
    also called: [Rapid Review panel]
    rule: DU-A-01
    says: Representatives of each safeguarding partner and any other person of relevance attend.
    cites: Framework, The Rapid Review meeting
    level: refuse
    seats:
      local-authority: { name: Local authority, agency: dudley-council, places: 3, deputy: yes }
      health: { name: Health, agency: icb, places: 3, deputy: yes }
      police: { name: Police, agency: west-midlands-police, places: 3, deputy: yes }
      others: { name: Other relevant people, places: 20, votes: no }
    chair: not set
    quorum:
      rule: DU-C-01
      says: At least one representative of each of health, the police and the local authority must be present.
      cites: Framework, The Rapid Review meeting
      level: refuse
      assumed: The clinical commissioning group has become the integrated care board, so the rule binds whichever body is the health partner.
      each of: [health-partner, police, local-authority]
      online: counts
    decides by: not set

  sar-panel:
    name: SAR Panel
    also called: [SAR Rapid Review Panel, SAR Sub Group]
    rule: DU-A-02
    says: The SAR Panel considers what is referred for a Safeguarding Adult Review, recommends to the Independent Chair, and oversees each review.
    cites: "Framework, Safeguarding Adult Reviews"
    level: refuse
    assumed: The panel, the sub group and the rapid review panel are one body. The framework does not list its members.
    seats:
      members: { name: Member of the SAR Panel, places: 20, deputy: yes }
    chair:
      rule: DU-B-01
      says: The SAR Panel has a chair, who screens each referral beside the Business Manager.
      cites: Framework, Referrals
      level: refuse
      post: sar-panel-chair
    quorum: not set
    decides by: not set

  sar-committee:
    name: SAR Committee
    rule: DU-A-04
    says: The SAR Committee gets the draft final report before the Safeguarding Adults Board does.
    cites: Framework, Timescales
    level: refuse
    assumed: The committee is a body of its own between the panel and the Board. The framework does not list its members.
    seats:
      members: { name: Member of the SAR Committee, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  adults-board:
    name: Dudley Safeguarding Adults Board
    also called: [SAB, DSAB]
    rule: DU-A-03
    says: A senior representative of each agency sits on the Board. It agrees the actions of a Safeguarding Adult Review, signs the report off and settles in what form it is published.
    cites: Framework, Process
    level: refuse
    assumed: The framework does not list the Board's members.
    seats:
      members: { name: Senior representative of an agency, places: 30 }
    chair: not set
    quorum: not set
    decides by: not set

  childrens-group:
    name: Dudley Safeguarding Children's Partnership Group
    also called: [DSCPG]
    rule: DU-A-06
    says: The Children's Partnership Group ratifies what an audit of a child's case found, and the Safeguarding Adults Board what one of an adult's case found.
    cites: Framework, Learning Event
    level: refuse
    assumed: The framework does not list the group's members.
    seats:
      members: { name: Member of the group, places: 30 }
    chair: not set
    quorum: not set
    decides by: not set

  dspp-executive:
    name: DSPP Executive
    also called: [DSPP]
    rule: DU-A-05
    says: The partnership and its Executive oversee the actions of adults' reviews and see what audits found once it is ratified.
    cites: Framework, Process
    level: refuse
    assumed: The partnership acts through its Executive. The framework does not list its members.
    seats:
      members: { name: Member of the Executive, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  quality-assurance-group:
    name: Quality Assurance and Performance Sub Group
    rule: DU-A-07
    says: The Quality Assurance and Performance Sub Group gets the report of each audit and agrees its action plan.
    cites: Framework, Feedback and Reporting
    level: refuse
    assumed: The framework does not list the sub group's members.
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair:
      rule: DU-B-03
      says: The sub group has a chair, to whom the leads of the other sub groups report how far the actions are.
      cites: Framework, Feedback and Reporting
      level: refuse
      post: quality-assurance-chair
    quorum: not set
    decides by: not set

  learning-group:
    name: Learning and Improvement Sub Group
    rule: DU-A-08
    says: The Learning and Improvement Sub Group hears what came of case reviews and of their action plans.
    cites: Framework, Measuring Impact and Outcomes
    level: remind
    assumed: The framework does not list the sub group's members.
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

duties:
  annual-report:
    duty: Annual report published, with what adults' reviews found and what was done about it
    who: business-manager
    rule: DU-P-05
    says: The annual report holds the findings of adults' reviews, and what was done or will be done about them.
    cites: Framework, Learning
    level: remind
    assumed: A year is a calendar year.
    at least: 1
    in each: year

# What is owed in every case, whichever way it came in.
case duties:
  care-death-notice:
    duty: Notice of the death of a looked-after child
    who: local-authority
    when: { all of: [{ fact: died }, { fact: looked-after }] }
    rule: DU-E-03
    also carries: [DU-K-02]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The framework sets no day for this notice.

reviews:
  death-in-care:
    name: Notice of the death of a looked-after child
    concept: notice of a death
    rule: DU-E-03
    for: [{ fact: died }, { fact: looked-after }]
    otherwise: Refer another case as a Rapid Review, or for a Safeguarding Adult Review.
    tests: {}
    referral:
      rule: DU-E-03
      facts: [child-name, born, incident-on, council-aware, abuse, died, looked-after]

  child-rapid-review:
    name: Rapid Review
    concept: rapid review
    rule: DU-E-04
    also carries: [DU-G-01]
    says: Every incident that was notified has a rapid review.
    cites: Framework, Rapid Review
    level: refuse
    for: { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }
    otherwise: Refer an adult's case for a Safeguarding Adult Review.
    tests:
      serious-incident:
        name: Child safeguarding practice review
        rule: DU-E-01
        says: The child died or was seriously harmed, and abuse or neglect lay behind it or may have.
        cites: "Framework, Children's legislation"
        level: inform
        assumed: A child is somebody under 18 on the day of the incident.
        strength: must meet
        all of:
          - { born: born, on: incident-on, under age: 18, words: The person was a child }
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
      care-death:
        name: Death of a looked-after child
        rule: DU-E-03
        says: When a looked-after child dies, the Secretary of State and Ofsted are told, with or without a sign of abuse or neglect.
        cites: Framework, Referral
        level: refuse
        assumed: The notice is what has to follow, not a rapid review.
        strength: have regard
        all of: [{ fact: died }, { fact: looked-after }]
    referral:
      rule: DU-F-02
      says: A referral goes to the Business Manager on the referral form.
      cites: Framework, Referral
      level: refuse
      facts: [child-name, born, incident-on, council-aware, abuse, died, seriously-harmed, looked-after]
      asks:
        why-refer: { name: Why should the case be considered?, takes: text, rule: DU-F-02 }
        safeguarding-lead: { name: Who is your organisation's safeguarding lead?, takes: short text, rule: DU-F-01 }
        lead-agrees:
          name: Does your safeguarding lead agree to the referral?
          takes: yes or no
          personal: no
          must be: yes
          rule: DU-F-01
          says: Any organisation may refer, and its safeguarding lead agrees to it.
          cites: Framework, Referral
          level: refuse
    steps:
      national-notification:
        duty: National Panel notified
        who: local-authority
        when: [{ fact: abuse, is: [known, suspected] }, { any of: [{ fact: died }, { fact: seriously-harmed }] }]
        rule: DU-E-02
        says: The local authority notifies the national Panel of a serious incident, and always when abuse or neglect is a cause, contributed or is suspected.
        cites: Framework, Referral
        level: refuse
        also carries: [DU-K-01]
        tells: national-panel
        asks:
          panel-reference: { name: The national Panel's reference, hint: "Its online form asks for the day, time and place of the incident, and for each child the age, the health and where they live.", takes: short text, personal: no }
        set by case: The framework sets no day for this notice.
      scoping-sent:
        duty: Scoping template and letter sent
        event: the scoping template was sent
        who: business-manager
        rule: DU-L-04
        says: The scoping letter asks every agency to secure its records.
        cites: Framework, Securing of records
        level: refuse
        tells: [every agency involved]
        asks:
          records-clause: { name: Does the letter ask agencies to secure their records?, takes: yes or no, personal: no, must be: yes, rule: DU-L-04 }
          letter-outline:
            name: Does the letter outline the referral and say what the scoping is for?
            takes: yes or no
            personal: no
            must be: yes
            rule: DU-L-09
            says: The letter briefly outlines the referral and explains what the scoping is for.
            cites: Framework, Initial scoping
            level: warn
        limits:
          - rule: DU-H-02
            says: The scoping template and letter go out no later than the second working day after the referral came in.
            cites: Framework, Initial scoping
            level: remind
            within: 2 working days
            of: referral
      meeting-date-set:
        duty: Date of the Rapid Review meeting set
        who: business-manager
        after: [scoping-sent]
        rule: DU-D-03
        says: The date of the meeting is set as soon as the scoping templates have gone out.
        cites: Framework, Setting the date
        level: remind
        set by case: As soon as the templates have gone out.
      scoping-returned:
        duty: Scoping template returned
        event: the scoping templates were in
        who: each involved agency
        after: [scoping-sent]
        rule: DU-L-01
        says: Every agency that was involved with the child or the family contributes.
        cites: Framework, Initial scoping
        level: remind
        answers: { return: Template returned, nothing-held: No information available, not-involved: Not involved }
        asks:
          basic-facts:
            name: What are the basic facts that your agency holds?
            takes: text
            for: return
            rule: DU-L-02
            says: Scoping gathers the basic facts about the case, and how far each agency was involved with the child and the family.
            cites: Framework, Initial scoping
            level: warn
          involvement: { name: How far was your agency involved with the child and the family?, takes: text, for: return, rule: DU-L-02 }
          records-secured:
            name: Have your records been secured?
            takes: yes or no
            personal: no
            for: return
            rule: DU-L-03
            says: Agencies move their records to a safe place that only a named representative can reach.
            cites: Framework, Securing of records
            level: warn
          records-keeper: { name: Who is the named representative?, takes: short text, for: return, rule: DU-L-03 }
        limits:
          - rule: DU-H-03
            says: Agencies return the template within 5 working days.
            cites: Framework, Initial scoping
            level: remind
            assumed: The 5 working days run from the sending of the template.
            within: 5 working days
            of: scoping-sent
      pack-shared:
        duty: Documents shared for the meeting
        who: business-manager
        after: [scoping-sent]
        rule: DU-M-01
        says: Those at the meeting get the referral form, the local authority's notification and every scoping return.
        cites: Framework, Documentation
        level: warn
        tells: rapid-review-meeting
        asks:
          referral-form: { name: Is the referral form in the pack?, takes: yes or no, personal: no, must be: yes, rule: DU-M-01 }
          notification: { name: Is the local authority's notification in the pack?, takes: yes or no, personal: no, must be: yes, rule: DU-M-01 }
          returns: { name: Is every scoping return in the pack?, takes: yes or no, personal: no, must be: yes, rule: DU-M-01 }
        set by case: "Before the meeting, where possible."
      rapid-review:
        decision: Outcome of the Rapid Review
        event: the Rapid Review meeting decided
        who: rapid-review-meeting
        after: [scoping-sent]
        rule: DU-I-01
        says: The Rapid Review decides on a practice review, an alternative review or audit, or no review.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        limits:
          - rule: DU-H-04
            says: The Rapid Review meeting is held between 7 and 13 working days after receiving the referral.
            cites: Framework, Setting the date
            level: refuse unless a reason is given
            assumed: Both days are included.
            between: 7 and 13 working days
            of: referral
          - rule: DU-H-01
            says: From becoming aware of the incident, the partners have 15 working days to complete the Rapid Review.
            cites: Framework, Rapid Review
            level: warn
            assumed: This is the outer limit. It may come before the meeting's own window has closed.
            within: 15 working days
            closed office days count: yes
            of: council-aware
        options:
          cspr: { name: Child safeguarding practice review, counts as: statutory-review }
          alternative: { name: Alternative review or audit, counts as: learning-review }
          none: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          facts-reviewed:
            name: What are the facts of the case?
            takes: text
            rule: DU-G-03
            says: The meeting reviews the facts, immediate action, the potential for improvement, and decides.
            cites: Framework, The Rapid Review meeting
            level: refuse
          immediate-danger:
            name: Is immediate action needed to keep children safe?
            takes: yes or no
            personal: no
            rule: DU-E-10
            says: The meeting discusses whether immediate action is needed for children's safety.
            cites: Framework, The Rapid Review meeting
            level: refuse
          immediate-action: { name: "What immediate action is needed, and what is shared?", hint: Say “none” if there is none., takes: text, rule: DU-G-03 }
          improvement-potential: { name: What potential is there for improvement?, takes: text, rule: DU-G-03 }
          alternative-considered:
            name: Does an alternative learning review fit, such as a table-top review?
            takes: text
            for: [alternative, none]
            rule: DU-E-08
            also carries: [DU-I-12]
            says: When there is no practice review, the meeting considers an alternative form of learning review.
            cites: Framework, The Rapid Review meeting
            level: refuse
          national-review: { name: "Is a national review needed, and why?", hint: The national Panel asks for this., takes: text }
          learning-spread: { name: "What has been learned already, and how will it spread?", hint: The national Panel asks for this., takes: text }
          agencies-missing: { name: "Which agencies were expected and are missing, and why?", hint: The national Panel asks for this., takes: text }
          template-agreed:
            name: Was the Rapid Review template completed and agreed at the meeting?
            hint: "The national Panel asks in it who the child is, what happened, whether the children are safe, whether the criteria are met and why, a view on a national review, what is learned and how it spreads, which agencies took part, and who decided."
            takes: yes or no
            personal: no
            must be: yes
            rule: DU-G-04
            says: The Rapid Review template is completed and agreed at the meeting.
            cites: Framework, The Rapid Review meeting
            level: refuse
      template-to-panel:
        duty: Template and letter sent to the national Panel
        event: the template was sent to the national Panel
        who: safeguarding-partner
        after: [rapid-review]
        rule: DU-K-03
        says: The safeguarding partners send the completed template and a covering letter to the national Panel.
        cites: Framework, Sharing the outcome
        level: refuse
        tells: national-panel
        limits:
          - rule: DU-H-05
            says: The template reaches the national Panel within 2 working days of the meeting.
            cites: Framework, Sharing the outcome
            level: remind
            assumed: The outer limit of 15 working days from becoming aware holds here too. The earlier of the two governs.
            earliest of:
              - { within: 2 working days, of: rapid-review }
              - { within: 15 working days, closed office days count: yes, of: council-aware }
      others-informed:
        duty: Other agencies told the outcome
        who: business-manager
        after: [rapid-review]
        rule: DU-K-04
        says: Other agencies, the one that referred among them, are told the outcome.
        cites: Framework, Sharing the outcome
        level: remind
        tells: [the agencies involved, the agency that referred]
        notice says: There is an outcome.
        even when closed: yes
        set by case: The framework sets no day for this.
      independent-chair:
        endorsement: Independent Chair asked to endorse
        on: rapid-review
        who: partnership-chair
        rule: DU-B-02
        says: The outcome is put to the Independent Chair to endorse.
        cites: Framework, The Rapid Review meeting
        level: remind
        assumed: Dudley has an Independent Chair, so this applies. It does not hold up what goes to the national Panel.
        outcomes:
          endorses: { name: Endorses the outcome, then: goes on }
          does-not-endorse: { name: Does not endorse the outcome, then: goes on }
        silence means: waits
        asks:
          comment: { name: What does the Independent Chair say?, takes: text }
      national-panel:
        endorsement: National Panel's endorsement
        on: rapid-review
        who: national-panel
        after: [template-to-panel]
        rule: DU-I-02
        says: The partnership tells the national Panel its decision and awaits its endorsement. Reviewers are commissioned once it is agreed.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse unless a reason is given
        assumed: No limit is set for the answer. Going ahead without it needs a recorded reason.
        outcomes:
          endorses: { name: Endorses the decision, then: goes on }
          accepts-as-complete: { name: Accepts the rapid review as the completed review, then: goes on, closes: yes }
          does-not-endorse: { name: Does not endorse the decision, then: goes back }
        silence means: waits
      reviewer-commissioned:
        duty: Reviewer commissioned
        who: safeguarding-partner
        after: [{ rapid-review: cspr }, national-panel]
        rule: DU-I-02
        set by case: The framework sets no day for commissioning.
      fuller-information:
        duty: Fuller information asked for
        who: business-manager
        after: [{ rapid-review: [cspr, alternative] }, national-panel]
        rule: DU-G-05
        says: Fuller information is asked for once the Rapid Review has seen that there is more to learn and that a practice review or an alternative review follows.
        cites: "Framework, Initial Scoping"
        level: refuse unless a reason is given
        assumed: It waits for the national Panel like the commissioning of a reviewer. Where the Panel accepts the rapid review as complete, nothing more is asked for.
        set by case: The framework sets no day for this.
      method-agreed:
        duty: Method agreed with the reviewer
        who: safeguarding-partner
        after: [reviewer-commissioned]
        rule: DU-G-06
        says: The safeguarding partners agree with the reviewer how the review is carried out.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        set by case: The framework sets no day for this.
      practice-report:
        duty: Report of the practice review written
        event: the report was written
        who: safeguarding-partner
        after: [method-agreed]
        rule: DU-M-06
        says: Every practice review is reported on the standard template.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        assumed: The safeguarding partners say that it is written, since they supervise the reviewer.
        asks:
          on-template: { name: Is it on the standard template?, takes: yes or no, personal: no, must be: yes, rule: DU-M-06 }
          report-says: { name: What does the report say?, hint: "Write it here, or attach the report.", takes: text }
        set by case: The framework sets no day for this.
      practice-published:
        duty: Report of the practice review published
        event: the report was published
        who: safeguarding-partner
        after: [practice-report]
        rule: DU-P-01
        says: Reports of practice reviews are published in full as far as possible.
        cites: "Framework, Children's legislation"
        level: refuse
        answers: { in-full: Published in full, in-part: Published in part }
        asks:
          why-in-part: { name: Why is it not published in full?, takes: text, for: in-part, rule: DU-P-01 }
        set by case: The framework sets no day for this.

  safeguarding-adult-review:
    name: Safeguarding Adult Review
    concept: adult review
    rule: DU-G-02
    says: An adult's case is screened, signed off for scoping, scoped and considered by the SAR Panel, decided by the Independent Chair, reviewed, taken through the panel, the committee, the Board and the Executive, shared with the family, published and taught.
    cites: "Framework, Safeguarding Adult Reviews"
    level: refuse
    assumed: The framework does not say that the terms of reference come before the reviewers or before the agencies' own reviews. The draft report is what waits for them. It does not wait for an agency that has not answered.
    for: { born: born, on: incident-on, from age: 18, words: The person was an adult, if not known: yes }
    otherwise: Refer a child's case as a Rapid Review.
    tests:
      after-a-death:
        name: Duty to review a death
        rule: DU-E-05
        says: An adult in the area died, abuse or neglect lay behind it or may have, and there is concern that agencies could have worked together better.
        cites: Framework, Adult Legislation
        level: warn
        assumed: An adult is somebody of 18 or over on the day of the incident. Needs for care and support are asked for, and the answer no only brings a warning.
        strength: mandatory
        all of:
          - { fact: in-area }
          - { born: born, on: incident-on, from age: 18, words: The person was an adult }
          - { fact: adult-died }
          - { fact: adult-abuse, is: [known, suspected] }
          - { fact: working-concern }
      alive:
        name: Duty to review serious abuse or neglect
        rule: DU-E-06
        says: An adult in the area is alive and is known or suspected to have suffered serious abuse or neglect.
        cites: Framework, Adult Legislation
        level: warn
        assumed: Concern about joint work is no part of this limb as it is written. It is asked for, and the answer no only brings a warning.
        strength: mandatory
        all of:
          - { fact: in-area }
          - { born: born, on: incident-on, from age: 18, words: The person was an adult }
          - none of: [{ fact: adult-died }]
          - { fact: adult-abuse, is: [known, suspected] }
          - { fact: adult-abuse-serious }
    referral:
      event: the referral was received
      rule: DU-F-03
      says: Professionals refer an adult's case. A member of the public goes to the person's worker, who weighs what there is and refers for them.
      cites: Framework, Referrals
      level: refuse
      facts: [adult-name, born, incident-on, in-area, adult-died, adult-abuse, adult-abuse-serious]
      asks:
        raised-by: { name: Who raised the case?, one of: { professional: A professional, member-of-public: "A member of the public, through you as the person's worker" }, personal: no, rule: DU-F-03 }
        evidence: { name: What speaks for a review?, hint: "If a member of the public raised it, say what you found when you weighed it.", takes: text, rule: DU-F-03 }
        lead-consulted:
          name: Which safeguarding lead did you discuss it with?
          takes: short text
          rule: DU-F-04
          says: Any professional may refer an adult's case, after talking it over with the safeguarding lead of their organisation.
          cites: Framework, Referrals
          level: refuse
        lead-consulted-on: { name: When did you discuss it?, takes: date, personal: no, rule: DU-F-04 }
        authorised-by:
          name: Who checked the quality of the referral and authorised it?
          one of: { safeguarding-lead: The safeguarding lead, senior-manager: A senior manager, nobody: Nobody yet }
          personal: no
          must be: [safeguarding-lead, senior-manager]
          rule: DU-F-06
          says: The safeguarding lead or a senior manager of the agency checks the quality of a referral and authorises it before it is sent.
          cites: Framework, Referrals
          level: refuse
        authoriser: { name: What is their name?, takes: short text, rule: DU-F-06 }
        sent-how:
          name: How was the referral sent?
          one of: { service: Through this service, secure-mail: By secure e-mail, other: Another way }
          personal: no
          must be: [service, secure-mail]
          rule: DU-F-09
          says: Every referral of an adult's case is sent by a secure way.
          cites: Framework, Referrals
          level: refuse
        care-needs: { rule: DU-E-05, must be: yes }
        working-concern: { rule: DU-E-06, must be: yes }
    steps:
      screening:
        decision: Business Manager's screening
        event: the Business Manager screened the referral
        who: business-manager
        rule: DU-F-07
        says: The Business Manager and the chair of the SAR Panel screen a referral, and the Independent Chair signs it off for scoping.
        cites: Framework, Referrals
        level: refuse
        options:
          complete: Complete
          incomplete: Incomplete
        if they disagree: not set
        asks:
          missing-parts:
            name: What is missing?
            takes: text
            for: incomplete
            rule: DU-F-08
            says: A referral that is not complete goes back to its sender.
            cites: Framework, Referrals
            level: refuse
            assumed: The sender refers again once it is complete, and the weeks run from that referral. The first one stays in the record with its date.
        set by case: The framework sets no day for the screening.
      returned-to-sender:
        duty: Incomplete referral returned to its sender
        who: business-manager
        after: [{ screening: incomplete }]
        rule: DU-F-08
        tells: the agency that referred
        set by case: The framework sets no day for this.
      panel-chair-screening:
        endorsement: Panel chair's screening
        on: screening
        who: chair of sar-panel
        after: [{ screening: complete }]
        rule: DU-B-01
        outcomes:
          agrees: { name: Agrees, then: goes on }
          sends-back: { name: Sends it back to the Business Manager, then: goes back }
        silence means: waits
      scoping-sign-off:
        decision: Independent Chair's sign-off for scoping
        event: the Independent Chair signed the referral off
        who: partnership-chair
        after: [{ panel-chair-screening: agrees }]
        rule: DU-F-07
        options:
          agreed: { name: Agreed for scoping }
          not-agreed: { name: Not agreed, counts as: no-further-action }
        if they disagree: not set
        set by case: The framework sets no day for the sign-off.
      scoping-sent:
        duty: Scoping asked for
        event: scoping was asked for
        who: business-manager
        after: [{ scoping-sign-off: agreed }]
        rule: DU-F-07
        tells: [every agency involved]
        set by case: The framework sets no day for this.
      scoping-returned:
        duty: Scoping returned
        event: the scoping was in
        who: each involved agency
        after: [scoping-sent]
        rule: DU-L-06
        says: Every agency that was involved gives what it knows for the review's scoping.
        cites: Framework, Referrals
        level: refuse
        answers: { return: Information returned, nothing-held: No information available, not-involved: Not involved }
        limits:
          - rule: DU-H-09
            says: All partners return their scoping within 20 working days.
            cites: Framework, Timescales
            level: remind
            assumed: The 20 working days run from the day on which scoping was asked for, and lie inside the six to eight weeks.
            within: 20 working days
            of: scoping-sent
      sar-recommendation:
        decision: What the SAR Panel recommends
        event: the SAR Panel held its rapid review
        who: sar-panel
        recommends: yes
        after: [scoping-sent]
        rule: DU-I-04
        also carries: [DU-I-05]
        says: The SAR Panel recommends a review or other steps, and the Independent Chair decides.
        cites: Framework, Referrals
        level: refuse
        assumed: The framework names a review and other steps. A discretionary review is one in a case below the criteria. A case may also end without a review.
        limits:
          - rule: DU-H-08
            says: The panel meets within six to eight weeks of the request to decide on a review.
            cites: Framework, Timescales
            level: remind
            assumed: Six weeks are the aim and eight weeks the limit.
            within: 8 weeks
            target: 6 weeks
            of: referral
        options:
          sar: { name: Safeguarding Adult Review, counts as: statutory-review }
          discretionary-sar: { name: Discretionary Safeguarding Adult Review, counts as: learning-review }
          other-steps: { name: Other steps, counts as: learning-review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: Why does the panel recommend this?, takes: text, rule: DU-I-04 }
      sar-decision:
        decision: Independent Chair's decision on a review
        event: the Independent Chair agreed the review
        who: partnership-chair
        after: [sar-recommendation]
        rule: DU-I-04
        also carries: [DU-I-05]
        limits:
          - rule: DU-H-10
            says: The Independent Chair agrees a review within 10 working days of the scoping review.
            cites: Framework, Timescales
            level: remind
            assumed: The scoping review is the meeting at which the SAR Panel held its rapid review.
            within: 10 working days
            of: sar-recommendation
        options:
          sar: { name: Safeguarding Adult Review, counts as: statutory-review }
          discretionary-sar: { name: Discretionary Safeguarding Adult Review, counts as: learning-review }
          other-steps: { name: Other steps, counts as: learning-review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: Why do you decide this?, takes: text, rule: DU-I-04 }
          why-discretionary:
            name: What would a review teach in a case below the criteria?
            takes: text
            for: discretionary-sar
            rule: DU-E-07
            says: The Board may review other cases where that helps to learn and to prevent death or serious harm.
            cites: Framework, Adult Legislation
            level: refuse
          which-steps: { name: Which other steps are taken?, takes: text, for: other-steps, rule: DU-I-04 }
      referrer-told:
        duty: Referrer told the outcome
        who: business-manager
        after: [sar-decision]
        rule: DU-K-05
        says: Whoever referred is told the outcome.
        cites: Framework, Referrals
        level: remind
        tells: the agency that referred
        notice says: There is an outcome.
        set by case: The framework sets no day for this.
      family-told:
        duty: Family told that a review is commissioned
        who: partnership-chair
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-H-11
        also carries: [DU-K-06]
        says: The Independent Chair, or a senior professional of a statutory partner whom the chair names, tells the family once a review is agreed.
        cites: Framework, Timescales
        level: remind
        tells: the family
        set by case: Once the review is agreed. The framework sets no day.
      terms-of-reference:
        duty: Terms of reference drafted
        who: business-manager
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-G-08
        says: The terms of reference are drafted from what the rapid review has shown.
        cites: Framework, Process
        level: refuse
        set by case: The framework sets no day for this.
      reviewers-commissioned:
        duty: Reviewers commissioned
        event: the reviewers were commissioned
        who: business-manager
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-G-02
        limits:
          - rule: DU-H-12
            says: Reviewers are commissioned within three weeks of the commission of the review.
            cites: Framework, Timescales
            level: remind
            assumed: A review is commissioned on the day on which the Independent Chair agrees it.
            within: 3 weeks
            of: sar-decision
      first-meeting:
        duty: First meeting of the reviewers and the SAR Panel
        event: the reviewers and the SAR Panel first met
        who: business-manager
        after: [reviewers-commissioned]
        rule: DU-G-02
        limits:
          - rule: DU-H-13
            says: The reviewers and the SAR Panel meet within four weeks of the reviewers being commissioned.
            cites: Framework, Timescales
            level: remind
            within: 4 weeks
            of: reviewers-commissioned
      panel-meets:
        duty: SAR Panel meets
        who: business-manager
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-D-02
        says: The SAR Panel meets every month throughout a review.
        cites: Framework, Timescales
        level: remind
        limits: [{ every: month, of: sar-decision, until: sab-sign-off }]
        asks:
          sar-delayed:
            rule: DU-H-07
            says: Where a review is likely to take longer, the adult or their advocate and others are told why in writing and kept up to date.
            cites: Framework, Timescales
            level: remind
      delay-notice:
        duty: Written notice of a delay
        who: business-manager
        when: { fact: sar-delayed }
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-H-07
        also carries: [DU-K-07]
        tells: [the adult or their advocate, others who are concerned]
        set by case: The framework sets no day for the notice.
      imrs-asked:
        duty: Individual management reviews asked for
        event: individual management reviews were asked for
        who: business-manager
        after: [first-meeting]
        rule: DU-H-14
        says: Individual management reviews and interviews follow the first meeting of the reviewers and the SAR Panel.
        cites: Framework, Timescales
        level: refuse
        tells: [each agency involved]
        set by case: After the first meeting. The framework sets no day.
      interviews:
        duty: Interviews with key people held
        who: sar-reviewer
        after: [first-meeting]
        rule: DU-H-14
        set by case: After the first meeting. The framework sets no day.
      imrs-returned:
        duty: Individual management review returned
        event: the individual management reviews were in
        who: each involved agency
        after: [imrs-asked]
        rule: DU-L-07
        says: Each agency involved has its part in the case reviewed by a manager who is independent of the case.
        cites: Framework, Process
        level: refuse
        assumed: A manager is independent who neither took part in the case nor managed those who did.
        asks:
          author-independent: { name: Is the author independent of the case?, takes: yes or no, personal: no, must be: yes, rule: DU-L-07 }
          terms-answered:
            name: What does the review say on the terms of reference?
            takes: text
            or none: It stands in the attached review
            unless answered: format-kept
            rule: DU-L-08
            says: "An individual management review has a set format: it answers the terms of reference, and has a chronology, a review of what was recorded, and interviews."
            cites: Framework, Process
            level: refuse
            assumed: Each part is written here or stands in the review that the agency attaches.
          imr-chronology: { name: "What did your agency do, and when?", takes: chronology, or none: It stands in the attached review, unless answered: format-kept, rule: DU-L-08 }
          records-reviewed: { name: What do your records show?, takes: text, or none: It stands in the attached review, unless answered: format-kept, rule: DU-L-08 }
          people-interviewed: { name: "Who was interviewed, and what did they say?", takes: text, or none: It stands in the attached review, unless answered: format-kept, rule: DU-L-08 }
          format-kept:
            name: "Does it hold all its parts: the points of the terms of reference, a chronology, a review of the records and interviews?"
            hint: If you attach the whole review, you can answer this in place of the four questions above. Otherwise leave it blank.
            takes: yes or no
            personal: no
            must be: yes
            unless answered: terms-answered
            rule: DU-L-08
        set by case: The SAR Panel sets the day.
      draft-report:
        duty: Draft final report and draft summary presented to the SAR Panel
        event: the draft final report was presented to the SAR Panel
        who: sar-reviewer
        after: [terms-of-reference, imrs-asked]
        rule: DU-G-09
        says: The overview report and the draft summary go to the SAR Panel, then to the Board, which agrees the actions, then to the partnership for oversight.
        cites: Framework, Process
        level: refuse
        must contain:
          overview-report:
            name: The overview report
            rule: DU-M-09
            says: A review gives an overview report and a draft summary.
            cites: Framework, Process
            level: warn
          draft-summary: { name: The draft summary, rule: DU-M-09 }
        limits:
          - rule: DU-H-15
            says: The draft final report is presented to the SAR Panel five months from the commission.
            cites: Framework, Timescales
            level: remind
            within: 5 months
            target: yes
            of: sar-decision
      final-draft:
        decision: SAR Panel agrees and recommends the final draft
        event: the SAR Panel recommended the final draft
        who: sar-panel
        after: [draft-report]
        rule: DU-I-07
        says: The SAR Panel agrees the final draft and recommends it to the SAR Committee, then to the Board.
        cites: Framework, Timescales
        level: refuse
        options: { recommended: Agreed and recommended }
        if they disagree: not set
        asks:
          sound-analysis:
            name: "Does it say soundly what happened, why, and what has to be done?"
            takes: yes or no
            personal: no
            must be: yes
            rule: DU-M-08
            says: "A report analyses soundly what happened, why and what has to be done, is in plain English, and has findings of practical value."
            cites: Framework, Learning
            level: warn
          plain-english: { name: Is it in plain English?, takes: yes or no, personal: no, must be: yes, rule: DU-M-08 }
          practical-findings: { name: Do its findings help organisations and professionals in practice?, takes: yes or no, personal: no, must be: yes, rule: DU-M-08 }
        set by case: Between the draft and the committee.
      committee-considers:
        endorsement: SAR Committee considers the final draft
        on: final-draft
        who: sar-committee
        rule: DU-I-07
        limits:
          - rule: DU-H-16
            says: The report is presented to the SAR Committee five and a half months from the commission.
            cites: Framework, Timescales
            level: remind
            assumed: Half a month is 15 days after five months.
            within: 5.5 months
            target: yes
            of: sar-decision
        outcomes:
          supports: { name: Supports the final draft, then: goes on }
          sends-back: { name: Sends it back to the SAR Panel, then: goes back }
        silence means: waits
      actions-agreed:
        decision: Board agrees the actions
        event: the Board agreed the actions
        who: adults-board
        after: [{ committee-considers: supports }]
        rule: DU-G-09
        options: { agreed: Agreed }
        if they disagree: not set
        asks:
          actions:
            name: Which actions does the Board agree?
            takes: text
            rule: DU-I-06
            says: The senior representatives on the Board agree the proposed actions before the partnership has oversight of them.
            cites: Framework, Process
            level: refuse
        set by case: The framework sets no day of its own for this.
      sab-sign-off:
        decision: Board signs the report off
        event: the Board signed the report off
        who: adults-board
        after: [actions-agreed]
        rule: DU-G-02
        limits:
          - rule: DU-H-06
            says: A review is complete six months after the decision to hold it.
            cites: Framework, Timescales
            level: remind
            assumed: It is complete when the Board has signed it off.
            within: 6 months
            of: sar-decision
          - rule: DU-H-17
            says: The completed report is presented to the Board for its sign-off six months from the commission.
            cites: Framework, Timescales
            level: remind
            within: 6 months
            target: yes
            of: sar-decision
        options: { signed-off: Signed off }
        if they disagree: not set
        asks:
          publication-form:
            name: Is the full report published or a summary?
            one of: { full: The full report, summary: A summary }
            personal: no
            rule: DU-H-18
            also carries: [DU-I-08]
            says: The Board decides at its sign-off whether the full report is published or a summary.
            cites: Framework, Timescales
            level: refuse
            assumed: A summary is the least that is published.
      executive-oversight:
        duty: Agreed actions put before the Executive
        who: business-manager
        after: [actions-agreed]
        rule: DU-I-06
        tells: dspp-executive
        set by case: The framework sets no day for this.
      actions-monitored:
        duty: Board told how far the actions are
        who: sar-panel
        after: [actions-agreed]
        rule: DU-N-01
        says: The Board monitors the actions with the help of the SAR Panel.
        cites: Framework, Process
        level: remind
        assumed: The SAR Panel tells the Board how far they are.
        tells: adults-board
        set by case: The framework sets no day for this.
      shared-with-family:
        duty: Report shared with the family
        who: business-manager
        after: [sab-sign-off]
        rule: DU-G-02
        answers: { shared: Shared, nobody: Nobody to share it with }
        tells: the family
        asks:
          why-nobody:
            name: Why is it shared with nobody?
            takes: text
            for: nobody
            rule: DU-P-06
            says: The family sees the report before it is published.
            cites: Framework, Timescales
            level: refuse
            assumed: Where there is no family the step is answered with the reason.
        limits:
          - rule: DU-H-19
            says: The report is shared with the family within two weeks of the sign-off.
            cites: Framework, Timescales
            level: remind
            within: 2 weeks
            of: sab-sign-off
      publication-agreed:
        decision: Partnership agrees to publication
        event: the partnership agreed to publication
        who: dspp-executive
        after: [sab-sign-off]
        rule: DU-I-09
        says: A completed report is published with the agreement of the partnership.
        cites: Framework, Learning
        level: refuse
        options:
          agreed: { name: Agreed }
          not-agreed: { name: Not agreed, counts as: not-published }
        if they disagree: not set
        set by case: The framework sets no day for this.
      publication:
        duty: Report published
        event: the report was published
        who: business-manager
        after: [{ publication-agreed: agreed }, shared-with-family]
        rule: DU-I-09
        limits:
          - rule: DU-H-20
            says: The report is published seven months from the commission.
            cites: Framework, Timescales
            level: remind
            within: 7 months
            target: yes
            of: sar-decision
      learning-event:
        duty: Learning event held
        who: business-manager
        after: [sab-sign-off]
        rule: DU-G-02
        limits:
          - rule: DU-H-21
            says: The learning event is held nine months from the commission.
            cites: Framework, Timescales
            level: remind
            within: 9 months
            target: yes
            of: sar-decision
      reported:
        duty: Review reported to the Learning and Improvement Sub Group
        who: business-manager
        after: [sab-sign-off]
        rule: DU-A-08
        also carries: [DU-N-05]
        tells: learning-group
        set by case: The framework sets no day for this.

  case-file-audit:
    name: Multi-Agency Case File Audit
    concept: audit
    rule: DU-G-11
    says: An audit goes from its scope and tool through the agencies' returns, a learning event, ratification and the Executive to its report, its plan and the website.
    cites: Framework, Multi Agency Case File Audits
    level: refuse
    assumed: The report goes to the sub group and the agencies as a draft, then it is ratified, then it goes to the Executive.
    referral:
      event: the audit was opened
      rule: DU-T-01
      says: Every audit has a clear scope, a timescale and a deadline.
      cites: Framework, Multi Agency Case File Audits
      level: refuse
      facts: [child-name, adult-name, born]
      asks:
        audit-of: { rule: DU-A-06 }
        scope: { name: What is the scope of the audit?, takes: text, personal: no, rule: DU-T-01 }
        timescale: { name: Which time does it look at?, takes: text, personal: no, rule: DU-T-01 }
        deadline: { name: When must it be complete?, takes: date, personal: no, rule: DU-T-01 }
    steps:
      tool-sent:
        duty: Audit tool sent to the agencies
        event: the audit tool was sent
        who: business-manager
        rule: DU-T-03
        says: Every agency gets the same questions, about the child or adult who is named.
        cites: Framework, Multi Agency Case File Audits
        level: refuse
        asks: { audit-questions: { rule: DU-T-03 } }
        tells: [every agency involved]
        set by case: The framework sets no day for this.
      returns:
        duty: Audit form returned
        event: the audit forms were in
        who: each involved agency
        after: [tool-sent]
        rule: DU-T-06
        says: No part of the form is left blank. An agency that holds nothing says so.
        cites: Framework, Multi Agency Case File Audits
        level: refuse
        answers: { return: Form returned, nothing-held: No information available }
        asks:
          audit-answers:
            name: What do you answer to each question?
            hint: "Answer from your own records. Where you hold nothing, write “no information available”."
            repeats: { answer: { name: Answer, takes: text, more than yes or no: yes } }
            one for each: audit-questions
            for: return
            rule: DU-T-05
            says: "Every question is answered, and by more than yes or no."
            cites: Framework, Multi Agency Case File Audits
            level: refuse
          urgent-concerns:
            name: "Which immediate concerns did you find, with whom did you share them, and when?"
            takes: text
            or none: No immediate concerns
            for: return
            rule: DU-T-09
            says: "Immediate concerns are shared promptly, and recorded on the form."
            cites: Framework, Multi Agency Case File Audits
            level: refuse
          impact:
            name: What shows the effect on the outcomes of the child or adult?
            takes: text
            for: return
            rule: DU-T-07
            says: Each agency gives evidence of the effect that its work had on outcomes.
            cites: Framework, Multi Agency Case File Audits
            level: refuse
        set by case: The audit's own deadline.
        day set by: business-manager
      learning-event:
        duty: Learning event held
        event: the learning event was held
        who: business-manager
        after: [tool-sent]
        rule: DU-G-11
        set by case: The framework sets no day for this.
      audit-report:
        duty: Audit report sent to the sub group and the agencies
        event: the audit report was sent
        who: business-manager
        after: [learning-event]
        rule: DU-T-11
        says: The report holds findings, recommendations and a proposed action plan.
        cites: Framework, Feedback and Reporting
        level: refuse
        also carries: [DU-N-04]
        tells: [quality-assurance-group, the agencies that contributed]
        asks:
          parts-there: { name: "Does the report hold findings, recommendations and a proposed action plan?", takes: yes or no, personal: no, must be: yes, rule: DU-T-11 }
        set by case: The framework sets no day for this.
      ratified-for-a-child:
        decision: Findings on a child's case ratified
        event: the Children's Partnership Group ratified the findings
        who: childrens-group
        when: { fact: audit-of, is: child }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified }
        if they disagree: not set
        set by case: The framework sets no day for this.
      ratified-for-an-adult:
        decision: Findings on an adult's case ratified
        event: the Board ratified the findings
        who: adults-board
        when: { fact: audit-of, is: adult }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified }
        if they disagree: not set
        set by case: The framework sets no day for this.
      executive-told:
        duty: Findings shared with the Executive
        who: business-manager
        after: [ratified-for-a-child, ratified-for-an-adult]
        rule: DU-I-10
        says: What an audit found is ratified before the Executive sees it.
        cites: Framework, Learning Event
        level: refuse
        tells: dspp-executive
        set by case: The framework sets no day for this.
      plan-agreed:
        decision: Action plan agreed
        event: the sub group agreed the action plan
        who: quality-assurance-group
        after: [audit-report]
        rule: DU-I-11
        says: The Quality Assurance and Performance Sub Group agrees the action plan of an audit.
        cites: Framework, Feedback and Reporting
        level: refuse
        options: { agreed: Agreed }
        if they disagree: not set
        set by case: The framework sets no day for this.
      plan-begun:
        duty: Action plan given to the leads of the sub groups
        who: business-manager
        after: [plan-agreed]
        rule: DU-I-11
        tells: the leads of the sub groups
        set by case: The framework sets no day for this.
      plan-monitored:
        duty: Progress of the plan reported
        who: business-manager
        after: [plan-begun]
        rule: DU-N-02
        also carries: [DU-N-03]
        says: The leads of the sub groups carry the plan out and report to the chair of the Quality Assurance and Performance Sub Group.
        cites: Framework, Feedback and Reporting
        level: remind
        assumed: The Business Unit records what the leads report.
        tells: [quality-assurance-chair, the group or board that ratified the findings]
        set by case: The framework sets no day for this.
      on-website:
        duty: Learning put on the partnership's website
        who: business-manager
        after: [executive-told]
        rule: DU-G-11
        set by case: The framework sets no day for this.

  course-follow-up:
    name: Follow-up of a training course
    concept: training evaluation
    rule: DU-O-06
    says: The training programme is monitored, its quality assured and its effect evaluated.
    cites: Framework, Disseminating and Embedding Learning
    level: inform
    referral:
      event: the course was entered
      by: learning-coordinator
      rule: DU-O-06
      facts: [course-name]
      asks:
        course-completed-on:
          rule: DU-H-22
          says: A survey three months after a course was completed asks what came of it.
          cites: Framework, Disseminating and Embedding Learning
          level: refuse
    steps:
      participants-survey:
        duty: Survey of those who took part
        event: those who took part were surveyed
        who: learning-coordinator
        rule: DU-H-22
        within: 3 months
        of: course-completed-on
      managers-survey:
        duty: Survey of their managers
        who: learning-coordinator
        after: [participants-survey]
        rule: DU-O-07
        says: A second survey asks managers what the team or the service noticed.
        cites: Framework, Disseminating and Embedding Learning
        level: remind
        set by case: The framework sets no day for the second survey.

papers:
  rapid-review-papers:
    name: Papers of the Rapid Review
    review: child-rapid-review
    rule: DU-M-03
    says: What is shared for the meeting is strictly confidential and goes only to those who attend.
    cites: Framework, Documentation
    level: refuse
    assumed: Those who attend are the members of the meeting and their deputies. What an agency returned itself stays open to it, and the Business Unit, which prepares the papers, sees them.
    drawn from: [referral, scoping-returned]
    seen by: [{ who: rapid-review-meeting }, { who: business-manager }]
  practice-review-report:
    name: Report of the practice review
    review: child-rapid-review
    rule: DU-M-05
    also carries: [DU-M-04]
    says: A draft report is marked as unpublished, is strictly confidential and is not shared with practitioners or the public.
    cites: Framework, Child Safeguarding Practice Reviews
    level: refuse
    assumed: The partners whom it is shared with for comment are the members of the Rapid Review meeting.
    drawn from: practice-report
    draft until: practice-published
    seen by: [{ who: rapid-review-meeting }, { who: business-manager }, { who: each involved agency, after: practice-published }]

rules:
  - rule: DU-K-01
    says: The local authority tells the national Panel.
    cites: Framework, Referral
    level: remind
  - rule: DU-K-02
    says: The Secretary of State and Ofsted are told of the death of a looked-after child.
    cites: Framework, Referral
    level: remind
  - rule: DU-K-07
    says: "The adult or their advocate, and others, are told in writing why a review is delayed."
    cites: Framework, Timescales
    level: remind
  - rule: DU-M-04
    says: All information shared for a practice review is strictly confidential and shared securely.
    cites: Framework, Child Safeguarding Practice Reviews
    level: refuse
  - rule: DU-N-03
    says: The group or board that ratified an audit's findings monitors how far its plan is.
    cites: Framework, Feedback and Reporting
    level: remind
  - rule: DU-N-04
    says: "The report of an audit goes to the Quality Assurance and Performance Sub Group, to the agencies that contributed and to the partnership."
    cites: Framework, Feedback and Reporting
    level: remind
  - rule: DU-N-05
    says: What case reviews and their action plans came to is reported to the Learning and Improvement Sub Group.
    cites: Framework, Measuring Impact and Outcomes
    level: remind
  - rule: DU-G-01
    says: A child's case goes from the referral through scoping and the Rapid Review meeting to the national Panel, and after its endorsement to a practice review, an alternative review or none.
    cites: Framework, Rapid Reviews
    level: refuse
  - rule: DU-I-12
    says: Without a practice review the meeting settles whether an alternative review fits.
    cites: Framework, The Rapid Review meeting
    level: refuse
  - rule: DU-I-05
    says: The Independent Chair reviews what the rapid review of an adult's case came to.
    cites: Framework, Referrals
    level: refuse
  - rule: DU-K-06
    says: The family hears it from the Independent Chair or from a senior professional of a statutory partner.
    cites: Framework, Timescales
    level: remind
  - rule: DU-I-08
    says: It is the Board that chooses between the full report and a summary.
    cites: Framework, Timescales
    level: refuse
  - rule: DU-F-10
    says: The Business Unit advises on referrals of adults' cases.
    cites: Framework, Referrals
    level: inform
  - rule: DU-E-13
    says: An adult's review blames nobody and is no other way to complain.
    cites: "Framework, Safeguarding Adult Reviews"
    level: inform
  - rule: DU-E-11
    says: A rapid review done well may make a fuller review unnecessary, and the national Panel may accept it as complete.
    cites: Framework, Rapid Review
    level: inform
  - rule: DU-A-11
    says: A standing group does the rapid review where there is one. Otherwise a meeting is called for it.
    cites: Framework, Setting the date
    level: inform
  - rule: DU-D-01
    says: A meeting called for a rapid review may be held by telephone or video only when the time limits demand it.
    cites: Framework, Setting the date
    level: inform
