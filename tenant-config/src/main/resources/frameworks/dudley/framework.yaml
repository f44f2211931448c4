# Dudley's policy on children's and adults' learning reviews, case file audits and training evaluation. The source
# document has no escalation route for disagreements, so none is set.

partnership: dudley
name: Dudley Safeguarding People Partnership
version: 9
in force from: 2021-02-23
# The document says "April 2021", so the last day of that month is used.
to be reviewed by: 2021-04-30
changes: >-
  Ninth version.
  A referral can give an NHS number.
  The report to the national Panel prints short labels in place of questions.
  Every chronology has an optional time.
  Most of the steps and questions that nobody was asked any more are removed, so an integration can no longer send them. Earlier answers stay in the case history.
  A rule that only those steps and questions enforced is now a reminder.

documents:
  Framework: DSPP Learning and Improvement Framework, 2020
  Children Act: Children Act 2004
  Working Together: Working Together to Safeguard Children
  Government guidance: Guidance on GOV.UK
  Panel website: Website of the Child Safeguarding Practice Review Panel
  Suggested practice: Practice suggested in Candour's help

national documents: [Children Act, Working Together, Government guidance, Panel website]
national rules: [DU-E-02, DU-E-03, DU-E-04, DU-E-05, DU-E-06, DU-H-01, DU-K-01, DU-K-02, DU-K-03, DU-P-05, DU-R-01]

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: Deadlines are counted in full working days, so day 1 is the first working day after receipt.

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
  scrutineer: the scrutineer
  outside-partnership: organisations outside the partnership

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
  general-practice: { name: GP surgeries }
  other-areas: { name: Other areas, is: outside-partnership }

posts:
  business-manager: { name: DSPP Business Manager, is: business-unit }
  partnership-chair: { name: Independent Chair, is: independent-chair }
  sar-panel-chair: { name: Chair of the SAR Panel }
  nominated-professional: { name: Nominated senior professional of a statutory partner }
  sar-reviewer:
    name: Independent Reviewer
    per review: yes
    rule: DU-R-02
    says: Reviewers are commissioned for each Safeguarding Adult Review.
    cites: Framework, Timescales
    level: refuse
  practice-reviewer:
    name: Practice Review Author
    per review: yes
    rule: DU-R-01
    says: The safeguarding partners commission and supervise the reviewers of local practice reviews.
    cites: Framework, Child Safeguarding Practice Reviews
    level: refuse
  quality-assurance-chair: { name: Chair of the Quality Assurance and Performance Sub Group }
  learning-coordinator: { name: Learning and Development Co-ordinator }
  independent-scrutineer:
    name: Independent Scrutineer
    is: scrutineer
    rule: NA-C-32
    says: An independent person scrutinises the effectiveness of the safeguarding arrangements.
    cites: "Children Act, section 16G"
    level: inform
    assumed: The policy names no scrutineer, so the role can stay vacant. Anyone who is appointed may audit a sample of decisions at any time, and the Executive answers the report.

national panel: national-panel
outside:
  national-panel: Child Safeguarding Practice Review Panel
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

facts:
  nominee-tells-family: { name: "The nominated senior professional will notify the family, instead of the Independent Chair", takes: yes or no, means: something else, personal: no }
  child-name: { name: Name of the child, takes: short text, means: name of the subject }
  adult-name: { name: Name of the adult, takes: short text, means: name of the subject }
  born: { name: Date of birth, takes: date, means: date of birth of the subject }
  nhs-number: { name: NHS number, hint: "It has 10 digits, and helps health services to find their records.", takes: short text, means: NHS number of the subject }
  incident-on: { name: Date of the incident, takes: date, means: date of the incident, event: the incident happened, personal: no }
  council-aware: { name: When the local authority became aware, takes: date and time, means: something else, event: the local authority became aware, not before: incident-on, personal: no }
  abuse: { name: Abuse or neglect, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, means: something else, personal: no }
  died: { name: The child died, takes: yes or no, means: whether the subject died, personal: no }
  seriously-harmed: { name: The child was seriously harmed, takes: yes or no, means: whether the subject was seriously harmed, personal: no }
  place: { name: Where it happened, one of: { our-area: In Dudley, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }, means: something else, personal: no }
  normally-resident: { name: Normally lives in Dudley, takes: yes or no, means: something else about the subject, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, means: something else about the subject, personal: no }
  immediate-danger: { name: Is immediate action needed to keep children safe?, takes: yes or no, means: something else, personal: no }
  in-area: { name: The adult is in the Dudley area, takes: yes or no, means: something else, personal: no }
  adult-died: { name: The adult died, takes: yes or no, means: whether the subject died, personal: no }
  adult-abuse: { name: Abuse or neglect of the adult, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, means: something else, personal: no }
  adult-abuse-serious: { name: The abuse or neglect was serious, takes: yes or no, means: something else about the subject, personal: no }
  working-concern: { name: There is concern that agencies could have worked together more effectively, takes: yes or no, means: something else, personal: no }
  care-needs: { name: The adult has care and support needs, takes: yes or no, means: something else about the subject, personal: no }
  sar-delayed: { name: The review is likely to take longer than six months, takes: yes or no, means: whether the review is delayed, personal: no }
  audit-of: { name: Subject of the audit, one of: { child: A child, adult: An adult }, means: something else, personal: no }
  audit-questions: { name: Audit questions, means: something else, repeats: { question: { name: Question, takes: text } } }
  course-name: { name: Name of the course, takes: short text, means: something else, personal: no }
  course-completed-on: { name: Date the course was completed, takes: date, means: something else, event: the course was completed, personal: no }
  good-practice-found: { name: The audit found good or excellent practice, takes: yes or no, means: something else, personal: no }

bodies:
  rapid-review-meeting:
    name: Rapid Review meeting
    also called: [Rapid Review panel]
    rule: DU-A-01
    says: The meeting includes representatives from each safeguarding partner and any other relevant individuals.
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
      says: The meeting is quorate only if health, the police and the local authority each have at least one representative present.
      cites: Framework, The Rapid Review meeting
      level: refuse
      assumed: The integrated care board has replaced the clinical commissioning group, so the rule applies to the current health partner.
      each of: [health-partner, police, local-authority]
      online: counts
    decides by: not set

  sar-panel:
    name: SAR Panel
    also called: [SAR Rapid Review Panel, SAR Sub Group]
    rule: DU-A-02
    says: The SAR Panel considers referrals for a Safeguarding Adult Review, makes recommendations to the Independent Chair and oversees each review.
    cites: "Framework, Safeguarding Adult Reviews"
    level: refuse
    assumed: The SAR Panel, the sub group and the rapid review panel are the same group. The framework does not list its members.
    seats:
      members: { name: Member of the SAR Panel, places: 20, deputy: yes }
    chair:
      rule: DU-B-01
      says: The chair of the SAR Panel screens each referral with the Business Manager.
      cites: Framework, Referrals
      level: refuse
      post: sar-panel-chair
    quorum: not set
    decides by: not set
    agenda:
      communications: { name: Communications and media, rule: DU-P-07, says: The SAR Panel reviews communications and media in the light of emerging issues., cites: "Framework, Timescales", level: remind }

  sar-committee:
    name: SAR Committee
    rule: DU-A-04
    says: The draft final report is presented to the SAR Committee before it goes to the Safeguarding Adults Board.
    cites: Framework, Timescales
    level: refuse
    assumed: The committee is separate from both the panel and the Board. The framework does not list its members.
    seats:
      members: { name: Member of the SAR Committee, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  adults-board:
    name: Dudley Safeguarding Adults Board
    also called: [SAB, DSAB]
    rule: DU-A-03
    says: The Board has a senior representative from each agency. It agrees the actions from a Safeguarding Adult Review, signs off the report and decides whether to publish it in full or as a summary.
    cites: Framework, Process
    level: refuse
    assumed: The framework does not list the Board's members.
    seats:
      members: { name: Senior representative of an agency, places: 30 }
    chair: not set
    quorum: not set
    decides by: not set
    agenda:
      action-plans: { name: Progress on action plans, rule: DU-N-01, also carries: DU-N-03, shows: open actions }

  childrens-group:
    name: Dudley Safeguarding Children's Partnership Group
    also called: [DSCPG]
    rule: DU-A-06
    says: The Children's Partnership Group ratifies the findings of children's audits. The Safeguarding Adults Board ratifies the findings of adults' audits.
    cites: Framework, Learning Event
    level: refuse
    assumed: The framework does not list the group's members.
    seats:
      members: { name: Member of the group, places: 30 }
    chair: not set
    quorum: not set
    decides by: not set
    agenda:
      action-plans: { name: Progress on action plans, rule: DU-N-03, shows: open actions }

  dspp-executive:
    name: DSPP Executive
    also called: [DSPP]
    rule: DU-A-05
    says: The partnership and its Executive oversee the actions from Safeguarding Adult Reviews, and receive audit findings once they have been ratified.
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
    says: The Quality Assurance and Performance Sub Group receives each audit report and agrees the action plan.
    cites: Framework, Feedback and Reporting
    level: refuse
    assumed: The framework does not list the sub group's members.
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair:
      rule: DU-B-03
      says: The leads of the other sub groups report progress on actions to the chair of this sub group.
      cites: Framework, Feedback and Reporting
      level: refuse
      post: quality-assurance-chair
    quorum: not set
    decides by: not set

  learning-group:
    name: Learning and Improvement Sub Group
    rule: DU-A-08
    says: The Learning and Improvement Sub Group receives reports on the impact of case reviews and their action plans.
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
    duty: Annual report published, with findings and actions from Safeguarding Adult Reviews
    who: business-manager
    opens: partnership-annual-report
    rule: DU-P-05
    says: The annual report includes the findings of Safeguarding Adult Reviews and the action taken or planned in response.
    cites: Framework, Learning
    level: remind
    assumed: A year is a calendar year.
    at least: 1
    in each: year

# Duties that apply to every case, however it was referred.
case duties:
  care-death-notice:
    duty: Notice of the death of a looked-after child
    task: Notify the Secretary of State and Ofsted of the death
    done: Secretary of State and Ofsted notified of the death
    who: local-authority
    when: { all of: [{ fact: died }, { fact: looked-after }] }
    rule: DU-E-03
    also carries: [DU-K-02]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The framework does not set a deadline.
    guidance: ["Notify them whenever a looked-after child dies, whether or not abuse or neglect is known or suspected."]
  family-promises:
    duty: Promises to the family kept
    task: Keep a promise to the family
    done: Promises to the family kept
    who: business-manager
    for each: promise
    rule: DU-S-02
    even when closed: yes
    set by case: The date is agreed with the family.

reviews:
  death-in-care:
    name: Notice of the death of a looked-after child
    concept: notice of a death
    rule: DU-E-03
    for: [{ fact: died }, { fact: looked-after }]
    otherwise: Refer any other case for a Rapid Review or a Safeguarding Adult Review.
    tests: {}
    referral:
      rule: DU-E-03
      facts: [child-name, born, incident-on, council-aware, abuse, died, looked-after]

  child-rapid-review:
    name: Rapid Review
    concept: rapid review
    measured by: [rapid-review, template-to-panel]
    rule: DU-E-04
    also carries: [DU-G-01]
    says: A rapid review is carried out for every notified incident.
    cites: Framework, Rapid Review
    level: refuse
    for: { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }
    otherwise: Refer an adult's case for a Safeguarding Adult Review.
    tests:
      serious-incident:
        name: Child safeguarding practice review
        rule: DU-E-01
        says: Abuse or neglect is known or suspected, and the child has died or been seriously harmed.
        cites: "Framework, Children's legislation"
        level: inform
        assumed: A child is a person under 18 on the date of the incident.
        strength: must meet
        all of:
          - { born: born, on: incident-on, under age: 18, words: The person was a child }
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
      care-death:
        name: Death of a looked-after child
        rule: DU-E-03
        says: The Secretary of State and Ofsted must be notified when a looked-after child dies, whether or not abuse or neglect is known or suspected.
        cites: Framework, Referral
        level: refuse
        assumed: Only the notification is required. A rapid review does not automatically follow.
        strength: have regard
        all of: [{ fact: died }, { fact: looked-after }]
    referral:
      rule: DU-F-02
      says: Referrals are made to the Business Manager using the referral form.
      cites: Framework, Referral
      level: refuse
      facts: [child-name, born, nhs-number, incident-on, council-aware, abuse, died, seriously-harmed, looked-after, place, normally-resident]
      warnings:
        - when: { fact: place, is: elsewhere-in-england }
          advice: The incident was elsewhere in England, so that area normally leads the review. If you are making the referral, you can still send it to us. Say where it happened, and tell that area’s safeguarding partnership too. Our own deadlines start unless our business unit takes it as a “Review led by another area”.
          rule: NA-C-11
          says: The area where the incident happened notifies the national Panel and leads the rapid review, working with the child's home area.
          cites: Panel website, Questions and answers 2026
          level: warn
      asks:
        why-refer: { name: "What happened, and why should this case be considered for a review?", hint: "Start with a short account. It appears on the case overview.", takes: text, means: account of what happened, rule: DU-F-02 }
        safeguarding-lead: { name: Which safeguarding lead agreed this referral?, hint: Your organisation's safeguarding lead must agree before you refer., takes: short text, means: something else, rule: DU-F-01 }
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication]
    steps:
      national-notification:
        duty: National Panel notified
        task: Notify the national Panel
        done: National Panel notified
        who: local-authority
        when: [{ fact: abuse, is: [known, suspected] }, { any of: [{ fact: died }, { fact: seriously-harmed }] }]
        rule: DU-E-02
        says: The local authority notifies the national Panel of serious incidents. It must always do so if abuse or neglect caused or contributed to the incident, or is suspected.
        cites: Framework, Referral
        level: refuse
        also carries: [DU-K-01]
        tells: national-panel
        guidance: ["Use the Panel's online form for serious incidents, then record here that it was sent."]
        asks:
          panel-reference: { name: National Panel reference, hint: "This is the reference for the serious incident notification. The Panel's online form asks for the date, time and place of the incident, and each child's age, health and address.", takes: short text, personal: no }
        set by case: The framework does not set a deadline.
      scoping-sent:
        duty: Scoping template and letter sent
        task: Request agency returns
        done: Agency returns requested
        event: the scoping template was sent
        who: business-manager
        stage: Agency returns
        milestone: Requests
        needed until: rapid-review
        requests: scoping-returned
        rule: DU-L-04
        says: The scoping letter asks all agencies to secure their records.
        cites: Framework, Securing of records
        level: refuse
        tells: [every agency involved]
        guidance: ["Agencies cannot read the referral, so outline it in your message and explain the purpose of the scoping.", "The request email asks agencies to secure their records. If you write to them another way, ask them yourself."]
        limits:
          - rule: DU-H-02
            says: The scoping template and letter are sent within 2 working days of receiving the referral.
            cites: Framework, Initial scoping
            level: remind
            within: 2 working days
            of: referral
      meeting-date-set:
        duty: Date of the Rapid Review meeting set
        task: Book the Rapid Review meeting
        done: Rapid Review meeting booked
        who: business-manager
        stage: Decision
        needed until: rapid-review
        done by booking: rapid-review
        after: [scoping-sent]
        rule: DU-D-03
        says: The date of the meeting is set as soon as the scoping templates have been sent.
        cites: Framework, Setting the date
        level: remind
        set by case: As soon as the scoping templates have been sent.
      scoping-returned:
        duty: Scoping template returned
        task: Send your agency's return
        done: Return received
        event: the scoping templates were received
        who: each involved agency
        stage: Agency returns
        milestone: Returns
        needed until: rapid-review
        after: [scoping-sent]
        rule: DU-L-01
        says: All agencies that have been involved with the child or family must contribute.
        cites: Framework, Initial scoping
        level: remind
        answers: { return: Template returned, nothing-held: No information available, not-involved: Not involved }
        guidance: ["Please give this priority. Only the basic facts and the extent of your involvement are needed now."]
        asks:
          basic-facts:
            name: What does your agency know about the child and family?
            replaced by: the record
            takes: text
            for: return
            rule: DU-L-02
            says: Scoping gathers the basic facts about the case, including the extent of each agency's involvement with the child and family.
            cites: Framework, Initial scoping
            level: warn
          involvement: { name: "What does your agency know about the child and family, and how was it involved?", takes: text, means: involvement of the agency, for: return, rule: DU-L-02 }
          records-secured:
            name: Have you secured your records?
            takes: yes or no
            must be: yes
            personal: no
            for: return
            rule: DU-L-03
            says: Agencies must move their records to a secure place where they can only be accessed through a nominated representative.
            cites: Framework, Securing of records
            level: warn
          records-keeper: { name: Who is your nominated representative for access to the records?, takes: short text, for: return, rule: DU-L-03 }
          key-events:
            name: Key events
            hint: Add only the significant contacts. They are merged with those of the other agencies. A full chronology is not needed.
            takes: chronology
            for: return
            columns: { day: Date, time: Time, event: What happened, meaning: Response or outcome, comment: Agency's comment, subject-seen: "Was the child seen?" }
        limits:
          - rule: DU-H-03
            says: Agencies return the template within 5 working days.
            cites: Framework, Initial scoping
            level: remind
            assumed: The 5 working days run from the date the template is sent.
            within: 5 working days
            of: the request
      pack-shared:
        duty: Documents shared for the meeting
        task: Send the papers for the meeting
        done: Papers sent for the meeting
        who: business-manager
        stage: Decision
        needed until: rapid-review
        done by sending papers: rapid-review
        after: [scoping-sent]
        rule: DU-M-01
        says: Everyone attending the meeting receives the referral form, the local authority's serious incident notification and all scoping returns.
        cites: Framework, Documentation
        level: warn
        tells: rapid-review-meeting
        guidance: ["Attach the local authority's serious incident notification to the case, so that it is in the pack."]
        asks:
          referral-form: { name: Is the referral form in the pack?, takes: yes or no, prefill: whether the referral is in the pack, personal: no, must be: yes, rule: DU-M-01 }
          notification: { name: Is the local authority's notification in the pack?, takes: yes or no, personal: no, must be: yes, rule: DU-M-01 }
          returns: { name: Are all the scoping returns in the pack?, takes: yes or no, prefill: whether all returns are in the pack, personal: no, must be: yes, rule: DU-M-01 }
        set by case: "Before the meeting, where possible."
      rapid-review:
        decision: Outcome of the Rapid Review
        task: Record the decision
        done: Decision recorded
        event: the Rapid Review meeting made its decision
        who: rapid-review-meeting
        takes a reason: [{ rule: DU-D-01, held: online }]
        stage: Decision
        clock: Report due with the national Panel
        milestone: Meeting
        after: [scoping-sent]
        rule: DU-I-01
        says: The Rapid Review meeting decides whether to hold a practice review, an alternative review or audit, or no review.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        guidance: ["Review the facts, any immediate action and the potential for improvement. Agree at the meeting what the report to the national Panel will say."]
        limits:
          - rule: DU-H-04
            says: The Rapid Review meeting is held between 7 and 13 working days after receiving the referral.
            cites: Framework, Setting the date
            level: refuse unless a reason is given
            assumed: The meeting can be held on day 7, day 13 or any working day between them.
            between: 7 and 13 working days
            of: referral
          - rule: DU-H-01
            says: The safeguarding partners must complete the Rapid Review within 15 working days of becoming aware of the incident.
            cites: Framework, Rapid Review
            level: warn
            assumed: This is the final deadline, even if it falls before the latest date allowed for the meeting.
            within: 15 working days
            closed office days count: yes
            of: council-aware
        options:
          cspr: { name: Child safeguarding practice review, called: Child safeguarding practice review, counts as: statutory-review, leads to: child review }
          alternative: { name: Alternative review or audit, called: Alternative review or audit, counts as: learning-review }
          none: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          facts-reviewed:
            name: What are the facts of the case?
            takes: text
            rule: DU-G-03
            says: The meeting reviews the facts, discusses any immediate action, considers the potential for improvement and decides whether to hold a review.
            cites: Framework, The Rapid Review meeting
            level: refuse
            replaced by: the record
          immediate-danger:
            rule: DU-E-10
            says: The meeting discusses whether any immediate action is needed to ensure children's safety.
            cites: Framework, The Rapid Review meeting
            level: refuse
          reasons: { name: What are the reasons for this decision?, takes: text, means: reasons for the decision }
          immediate-action: { name: What immediate action is needed?, hint: Enter “none” if there is none., takes: text, rule: DU-G-03, replaced by: the report }
          improvement-potential: { name: What potential is there to improve how children are safeguarded?, takes: text, rule: DU-G-03, replaced by: the report }
          alternative-considered:
            name: Would an alternative learning review, such as a table-top review, be appropriate?
            takes: text
            for: [alternative, none]
            rule: DU-E-08
            also carries: [DU-I-12]
            says: If the meeting decides against a practice review, it considers whether an alternative form of learning review is appropriate.
            cites: Framework, The Rapid Review meeting
            level: refuse
          national-review: { name: "Is a national review needed, and why?", takes: text, replaced by: the report }
          learning-spread: { name: "What learning has already been identified, and how will it be shared?", takes: text, replaced by: the report }
          agencies-missing: { name: "Did any agency that you would expect to contribute not take part, and why?", takes: text, prefill: agencies that did not take part, replaced by: the report }
      immediate-action-followed-up:
        duty: Immediate action followed up
        task: Follow up the immediate action needed to keep children safe
        done: Immediate action followed up
        who: business-manager
        when: { fact: immediate-danger, if not known: no, words: The Rapid Review meeting said that immediate action is needed }
        even when closed: yes
        rule: SP-E-01
        says: When the meeting says that immediate action is needed to keep children safe, the business unit checks that it has been taken.
        cites: Suggested practice, Immediate action
        level: remind
        guidance: ["Check with the agencies concerned that the action has been taken, then record it here. Candour does not contact them for you."]
        set by case: No deadline is set.
      template-to-panel:
        duty: Template and letter sent to the national Panel
        task: Send the report to the national Panel
        done: Report sent to the national Panel
        event: the template was sent to the national Panel
        who: safeguarding-partner
        stage: Decision
        clock: Report due with the national Panel
        milestone: Report
        after: [rapid-review]
        rule: DU-K-03
        says: The safeguarding partners send the completed template and a covering letter to the national Panel.
        cites: Framework, Sharing the outcome
        level: refuse
        tells: national-panel
        limits:
          - rule: DU-H-05
            says: The template is sent to the national Panel within 2 working days of the meeting.
            cites: Framework, Sharing the outcome
            level: remind
            assumed: The deadline of 15 working days from becoming aware of the incident also applies. The earlier date is used.
            earliest of:
              - { within: 2 working days, of: rapid-review }
              - { within: 15 working days, closed office days count: yes, of: council-aware }
      others-informed:
        duty: Other agencies notified of the outcome
        task: Notify agencies of the outcome
        done: Agencies notified of the outcome
        who: business-manager
        after: [rapid-review]
        rule: DU-K-04
        says: Other agencies, including the referring agency, are informed of the outcome.
        cites: Framework, Sharing the outcome
        level: remind
        tells: [the agencies involved, the agency that referred]
        notice says: The safeguarding partners have reached a decision.
        even when closed: yes
        set by case: The framework does not set a deadline.
      independent-chair:
        endorsement: Independent Chair's endorsement
        task: Consider whether to endorse the outcome
        done: Independent Chair's response recorded
        on: rapid-review
        who: partnership-chair
        stage: Decision
        rule: DU-B-02
        says: The Independent Chair is asked to endorse the outcome.
        cites: Framework, The Rapid Review meeting
        level: remind
        assumed: This applies because Dudley has an Independent Chair. The report can be sent to the national Panel before the Chair responds.
        outcomes:
          endorses: { name: Endorses the outcome, then: goes on }
          does-not-endorse: { name: Does not endorse the outcome, then: goes on, may be reconsidered: yes }
        silence means: waits
        guidance: ["Read the decision and its reasons. The report can go to the national Panel before you respond."]
        asks:
          comment: { name: Independent Chair's comments, takes: text }
      national-panel:
        endorsement: National Panel's endorsement
        task: Record the national Panel's response
        done: National Panel's response recorded
        on: rapid-review
        who: national-panel
        stage: Decision
        after: [template-to-panel]
        rule: DU-I-02
        says: The partnership informs the national Panel of its decision and awaits its endorsement before commissioning reviewers.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        assumed: There is no deadline for the Panel's response.
        outcomes:
          endorses: { name: Endorses the decision, then: goes on }
          accepts-as-complete: { name: Accepts the rapid review as the completed review, then: goes on, closes: yes }
          does-not-endorse: { name: Does not endorse the decision, then: goes back }
        silence means: waits
      reviewer-commissioned:
        duty: Reviewer commissioned
        task: Commission a reviewer
        done: Reviewer commissioned
        who: safeguarding-partner
        appoints: practice-reviewer
        stage: Review
        after: [{ rapid-review: cspr }, national-panel]
        rule: DU-I-02
        set by case: The framework does not set a deadline.
      practice-terms:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: business-manager
        stage: Review
        after: [{ rapid-review: cspr }, national-panel]
        needed until: practice-sign-off
        rule: DU-G-06
        guidance: ["Base the terms of reference on what the Rapid Review found."]
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: DU-G-06
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [fuller-returned]
            comments from: [rapid-review-meeting]
        set by case: The policy does not set a deadline.
      fuller-information:
        duty: Further information requested
        task: Request further information from agencies
        done: Further information requested
        who: business-manager
        stage: Review
        requests: fuller-returned
        after: [{ rapid-review: [cspr, alternative] }, national-panel]
        needed until: practice-sign-off
        rule: DU-G-05
        says: More detailed information is requested if the Rapid Review finds potential for learning and decides on a practice review or an alternative review.
        cites: "Framework, Initial Scoping"
        level: refuse
        assumed: Like commissioning a reviewer, this follows the national Panel's response. No further information is requested if the Panel accepts the rapid review as complete.
        set by case: The framework does not set a deadline.
        guidance: ["Ask only the agencies from which the review needs more than their scoping return."]
      fuller-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [fuller-information]
        rule: DU-G-05
        needed until: practice-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: DU-G-05
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, event: What happened, meaning: Response or outcome, comment: Agency's comment, subject-seen: "Was the child seen?" }
        set by case: The date is given in the request.
        day set by: business-manager
      method-agreed:
        duty: Methodology agreed with the reviewer
        task: Agree the methodology with the reviewer
        done: Methodology agreed with the reviewer
        who: safeguarding-partner
        stage: Review
        after: [reviewer-commissioned]
        rule: DU-G-06
        says: The safeguarding partners agree the methodology for the review with the reviewer.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        set by case: The framework does not set a deadline.
        asks:
          review-method: { name: Which methodology was agreed?, takes: text, rule: DU-G-06 }
      family-told: { duty: Family told about the review, task: Tell the family about the review, done: Family told about the review, who: business-manager, after: [reviewer-commissioned], rule: DU-S-02, for each: family member }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: business-manager, after: [reviewer-commissioned], rule: DU-S-02, for each: family member, guidance: ["Include surviving children. Explain how they will be involved and what they can expect. When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: business-manager, after: [reviewer-commissioned], rule: DU-S-01, for each: practitioner, guidance: ["Make clear that no one will be blamed for what they did in good faith. When they reply, add a note of what they said."] }
      practice-draft:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: practice-reviewer
        stage: Review
        after: [method-agreed]
        rule: DU-M-06
        guidance: ["Use the standard template. Mark the draft as unpublished, and do not share it with practitioners or the public."]
        asks:
          review-report:
            name: Review report
            takes: document
            rule: DU-M-06
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [rapid-review-meeting, each involved agency]
        set by case: The date is agreed with the author.
        day set by: business-manager
      practice-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: rapid-review-meeting
        stage: Review
        after: [practice-draft]
        rule: DU-M-06
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [practice-draft] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: DU-M-06, signs off: practice-draft }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-M-06 }
        set by case: The policy does not set a deadline.
      practice-report:
        duty: Practice review report completed
        task: Complete the practice review report
        done: Practice review report completed
        event: the report was completed
        who: safeguarding-partner
        stage: Review
        after: [method-agreed, { practice-sign-off: signed-off }]
        rule: DU-M-06
        says: The standard report template is used for all practice reviews.
        cites: Framework, Child Safeguarding Practice Reviews
        level: refuse
        assumed: The report is complete when the Rapid Review meeting has signed it off.
        replaced by: the record
        asks:
          on-template: { name: Does the report use the standard template?, takes: yes or no, personal: no, must be: yes, rule: DU-M-06, replaced by: the record }
          report-says: { name: What are the report's findings?, takes: text, replaced by: the record }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: business-manager, after: [practice-report], rule: DU-S-02, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: business-manager, after: [practice-report], rule: DU-S-02, for each: family member }
      reported: { duty: Review reported to the Learning and Improvement Sub Group, task: Report the review to the Learning and Improvement Sub Group, done: Review reported to the Learning and Improvement Sub Group, who: business-manager, after: [practice-report], rule: DU-N-05, tells: learning-group, any number of times: yes, set by case: The framework does not set a deadline. }
      action-plan: { duty: Action plan agreed, task: Agree the action plan, done: Action plan agreed, who: business-manager, after: [practice-report], rule: DU-Q-02, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ action-plan: agreed }], rule: DU-Q-02, reports on actions: yes, tells: learning-group, limits: [{ every: 3 months, of: action-plan, target: yes }] }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: DU-O-11, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: learning-group, rule: DU-O-11, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: DU-O-11 } } }
      practice-published:
        duty: Practice review report published
        task: Publish the practice review report
        done: Practice review report published
        event: the report was published
        who: safeguarding-partner
        stage: Publication
        clock: Publication due
        milestone: Publish
        after: [practice-report]
        publishes: { as: review, document: review-report, without the document if: [in-part], stays for: 12 months, rule: NA-C-28, says: Published reports must remain available for at least one year., cites: "Working Together, chapter 5", level: refuse }
        rule: DU-P-01
        says: Practice review reports are published in full as far as possible.
        cites: "Framework, Children's legislation"
        level: refuse
        answers: { in-full: Published in full, in-part: Published in part }
        asks:
          why-in-part: { name: Why is the report not being published in full?, takes: text, for: in-part, rule: DU-P-01 }
        limits:
          - rule: NA-C-24
            says: A local child safeguarding practice review is completed and published within 6 months.
            cites: Working Together, chapter 5
            level: remind
            assumed: The 6 months run from the decision to hold the review.
            within: 6 months
            of: rapid-review
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: local-authority
        guidance: ["Contact the safeguarding partners for the area where the child normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: normally-resident }], if not known: no }
        even when closed: yes
        rule: NA-C-04
        says: Where appropriate, the local authority tells the safeguarding partners of another area within 5 working days of becoming aware of the incident.
        cites: Government guidance, Report a serious child safeguarding incident
        level: remind
        answers: { told: They have been told, not-needed: They do not need to be told }
        asks:
          home-area: { name: Which area did you tell?, takes: short text, means: name of another area, for: told, rule: NA-C-04 }
          why-not-told: { name: Why do they not need to be told?, takes: text, for: not-needed, rule: NA-C-04 }
        within: 5 working days
        closed office days count: yes
        of: council-aware
    report:
      name: Rapid review report
      to: national-panel
      address: Mailbox.NationalReviewPanel@education.gov.uk
      their reference: panel-reference
      decided at: rapid-review
      sent at: template-to-panel
      key events in: what-happened
      summary: [abuse, national-review]
      labels:
        looked-after: Looked after by a local authority
        facts-reviewed: Facts of the case
        immediate-danger: Immediate action needed
        immediate-action: Immediate action
        basic-facts: What agencies knew
        learning-spread: Learning, and how it will be shared
        alternative-considered: Alternative learning review
        improvement-potential: Potential to improve safeguarding
        national-review: National review
        agencies-missing: Agencies that did not take part
      sections:
        case-details:
          name: Case details
          shows: case details
          drafted from: [incident-on, council-aware]
        child-and-family:
          name: The child and family
          shows: family
          drafted from: [looked-after]
        what-happened:
          name: What happened
          hint: Give the facts and their context in brief. Do not include a long chronology.
          drafted from: [died, seriously-harmed, abuse, why-refer, facts-reviewed]
          needs text: yes
        immediate-safety:
          name: Immediate safety
          hint: Say how this child and any other children are being kept safe now.
          drafted from: [immediate-danger, present-safety, immediate-action]
        daily-life:
          name: The child's daily life, voice and identity
          hint: Describe the child's daily life, what they said or showed, and how their identity affected their experience.
          optional: yes
        analysis:
          name: Analysis
          hint: Explain why things happened as they did. Include good practice and any themes from earlier reviews.
          drafted from: [basic-facts]
          optional: yes
        learning:
          name: Learning so far
          shows: actions
          drafted from: [learning-spread]
        local-review:
          name: Decision on a local review
          hint: Say whether the criteria are met and why, and what more could be learnt or why nothing more can be.
          shows: decision
          drafted from: [reasons, alternative-considered, improvement-potential]
        national-review:
          name: View on a national review
          drafted from: [national-review]
        agencies:
          name: Agencies
          hint: Explain why any agency that would be expected to contribute did not.
          shows: agencies
          drafted from: [agencies-missing]
        who-decided:
          name: Who decided
          shows: decision makers

  safeguarding-adult-review:
    name: Safeguarding Adult Review
    concept: adult review
    measured by: [sar-recommendation]
    rule: DU-G-02
    says: A referral is screened, signed off for scoping, scoped and considered by the SAR Panel, and the Independent Chair decides whether to hold a review. The report goes to the panel, the committee, the Board and the Executive. It is then shared with the family and published, and a learning event is held.
    cites: "Framework, Safeguarding Adult Reviews"
    level: refuse
    assumed: The framework does not require the terms of reference before reviewers are commissioned or individual management reviews are requested, so they are only required before the draft report. The draft report can go ahead while an agency's review is outstanding.
    for: { born: born, on: incident-on, from age: 18, words: The person was an adult, if not known: yes }
    otherwise: Refer a child's case for a Rapid Review.
    tests:
      after-a-death:
        name: Duty to review a death
        rule: DU-E-05
        says: An adult in the area has died as a result of known or suspected abuse or neglect, and there is concern that agencies could have worked together more effectively.
        cites: Framework, Adult Legislation
        level: warn
        assumed: An adult is a person aged 18 or over on the date of the incident. The referral asks about care and support needs and about joint working, but answering no only gives a warning.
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
        says: An adult in the area has not died, but is known or suspected to have experienced serious abuse or neglect.
        cites: Framework, Adult Legislation
        level: warn
        assumed: As written, this criterion does not require concern about how agencies worked together.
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
      says: Referrals are made by professionals. A member of the public should contact the worker involved in the person's care, who assesses the evidence and may refer on their behalf.
      cites: Framework, Referrals
      level: refuse
      facts: [adult-name, born, nhs-number, incident-on, in-area, adult-died, adult-abuse, adult-abuse-serious, normally-resident]
      asks:
        evidence: { name: "What happened, and what evidence supports a review?", hint: "If a member of the public raised the case, include your assessment of their concerns.", takes: text, means: account of what happened, rule: DU-F-03 }
        raised-by: { name: Who raised the case?, one of: { professional: A professional, member-of-public: "A member of the public, and I am referring on their behalf" }, personal: no, rule: DU-F-03 }
        lead-consulted:
          name: Which safeguarding lead did you discuss it with?
          takes: short text
          means: something else
          rule: DU-F-04
          says: Any professional can make a referral, after discussing it with their organisation's safeguarding lead.
          cites: Framework, Referrals
          level: refuse
        lead-consulted-on: { name: When did you discuss it?, takes: date, personal: no, rule: DU-F-04 }
        authorised-by:
          name: Who quality assured and authorised the referral?
          one of: { safeguarding-lead: The safeguarding lead, senior-manager: A senior manager, nobody: Not yet authorised }
          personal: no
          must be: [safeguarding-lead, senior-manager]
          rule: DU-F-06
          says: Referrals must be quality assured and authorised by the agency's safeguarding lead or a senior manager before they are submitted.
          cites: Framework, Referrals
          level: refuse
        authoriser: { name: Name of the person who authorised it, takes: short text, means: something else, rule: DU-F-06 }
        care-needs: { rule: DU-E-05, must be: yes }
        working-concern: { rule: DU-E-05, must be: yes }
        present-safety: { name: "How is anyone who may still be at risk being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Screening, Agency returns, Decision, Review, Publication, Actions]
    steps:
      screening:
        decision: Business Manager's screening
        task: Screen the referral
        done: Referral screened
        event: the Business Manager screened the referral
        who: business-manager
        stage: Screening
        rule: DU-F-07
        says: Referrals are screened by the Business Manager and the chair of the SAR Panel, and signed off for scoping by the Independent Chair.
        cites: Framework, Referrals
        level: refuse
        options:
          complete: Complete
          incomplete: Incomplete
        if they disagree: not set
        guidance: ["Check that the referral is complete. It then goes to the chair of the SAR Panel."]
        asks:
          missing-parts:
            name: What information is missing?
            takes: text
            for: incomplete
            rule: DU-F-08
            says: Incomplete referrals are returned to the sender.
            cites: Framework, Referrals
            level: refuse
            assumed: The sender makes a new referral once it is complete, and the timescales run from that date. The original referral is kept on record.
        set by case: The framework does not set a deadline.
      returned-to-sender:
        duty: Incomplete referral returned to the sender
        task: Return the incomplete referral to the sender
        done: Incomplete referral returned to the sender
        who: business-manager
        stage: Screening
        after: [{ screening: incomplete }]
        rule: DU-F-08
        tells: the agency that referred
        set by case: The framework does not set a deadline.
      panel-chair-screening:
        endorsement: Panel chair's screening
        task: Agree or return the screened referral
        done: Referral screened by the panel chair
        on: screening
        who: chair of sar-panel
        stage: Screening
        after: [{ screening: complete }]
        rule: DU-B-01
        outcomes:
          agrees: { name: Agrees, then: goes on }
          sends-back: { name: Returns it to the Business Manager, then: goes back }
        silence means: waits
        guidance: ["The Business Manager has found the referral complete. If you agree, it goes to the Independent Chair to sign off for scoping."]
      scoping-sign-off:
        decision: Independent Chair's sign-off for scoping
        task: Decide whether to sign off the referral for scoping
        done: Decision on scoping recorded
        event: the Independent Chair signed off the referral
        who: partnership-chair
        stage: Screening
        after: [{ panel-chair-screening: agrees }]
        rule: DU-F-07
        options:
          agreed: { name: Agreed for scoping }
          not-agreed: { name: Not agreed, counts as: no-further-action }
        if they disagree: not set
        set by case: The framework does not set a deadline.
        guidance: ["The Business Manager and the chair of the SAR Panel have screened the referral. If you agree, agencies are asked what they know."]
      scoping-sent:
        duty: Scoping requested
        task: Request agency returns
        done: Agency returns requested
        event: scoping was requested
        who: business-manager
        stage: Agency returns
        requests: scoping-returned
        after: [{ scoping-sign-off: agreed }]
        rule: DU-F-07
        tells: [every agency involved]
        set by case: The framework does not set a deadline.
      scoping-returned:
        duty: Scoping returned
        task: Send your agency's return
        done: Return received
        event: the scoping returns were received
        who: each involved agency
        stage: Agency returns
        milestone: Returns
        needed until: sar-decision
        after: [scoping-sent]
        rule: DU-L-06
        says: All agencies that have been involved must provide information for scoping.
        cites: Framework, Referrals
        level: refuse
        answers: { return: Information returned, nothing-held: No information available, not-involved: Not involved }
        limits:
          - rule: DU-H-09
            says: All partners return their scoping within 20 working days.
            cites: Framework, Timescales
            level: remind
            assumed: The 20 working days run from the date scoping is requested, and are part of the six to eight weeks.
            within: 20 working days
            of: the request
      sar-recommendation:
        decision: SAR Panel's recommendation
        task: Record the SAR Panel's recommendation
        done: SAR Panel's recommendation recorded
        event: the SAR Panel held its rapid review
        who: sar-panel
        stage: Decision
        clock: Recommendation due
        milestone: Panel
        recommends: yes
        after: [scoping-sent]
        rule: DU-I-04
        also carries: [DU-I-05]
        says: The SAR Panel recommends a review or other steps, and the Independent Chair decides.
        cites: Framework, Referrals
        level: refuse
        assumed: The framework mentions only a review or other steps. We have added a discretionary review, for cases that do not meet the criteria, and the option of no review.
        guidance: ["The panel should meet within six to eight weeks of the referral.", "A review looks for lessons about how agencies worked together. It does not blame anyone, and is not an alternative to a complaint."]
        limits:
          - rule: DU-H-08
            says: The panel meets to decide on a review within six to eight weeks of receiving the request.
            cites: Framework, Timescales
            level: remind
            assumed: The target is six weeks and the deadline is eight weeks.
            within: 8 weeks
            target: 6 weeks
            of: referral
        options:
          sar: { name: Safeguarding Adult Review, counts as: statutory-review, leads to: adult review }
          discretionary-sar: { name: Discretionary Safeguarding Adult Review, counts as: [learning-review, discretionary-statutory-review] }
          other-steps: { name: Other steps, counts as: learning-review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: What are the reasons for the panel's recommendation?, takes: text, means: reasons for the decision, rule: DU-I-04 }
      sar-decision:
        decision: Independent Chair's decision on a review
        task: Decide whether to hold a review
        done: Independent Chair's decision recorded
        event: the Independent Chair agreed the review
        who: partnership-chair
        stage: Decision
        after: [sar-recommendation]
        rule: DU-I-04
        also carries: [DU-I-05, DU-Q-01]
        limits:
          - rule: DU-H-10
            says: The Independent Chair agrees a review within 10 working days of the scoping review.
            cites: Framework, Timescales
            level: remind
            assumed: The scoping review is the meeting at which the SAR Panel held its rapid review.
            within: 10 working days
            of: sar-recommendation
        options:
          sar: { name: Safeguarding Adult Review, counts as: statutory-review, leads to: adult review }
          discretionary-sar: { name: Discretionary Safeguarding Adult Review, called: Discretionary Safeguarding Adult Review, counts as: [learning-review, discretionary-statutory-review] }
          other-steps:
            name: Other steps
            counts as: learning-review
            rule: NA-A-01
            says: The Board must arrange a Safeguarding Adult Review if either duty to review applies.
            cites: Framework, Adult Legislation
            level: warn
            assumed: The Independent Chair judges whether the criteria are met. If the case details say that they are, a decision not to hold a review is flagged.
            when: { none of: [{ all of: [{ fact: in-area }, { fact: adult-abuse, is: [known, suspected] }, { any of: [{ all of: [{ fact: adult-died }, { fact: working-concern }] }, { all of: [{ none of: [{ fact: adult-died }] }, { fact: adult-abuse-serious }] }] }] }] }
          no-review:
            name: No review
            counts as: no-further-action
            rule: NA-A-01
            when: { none of: [{ all of: [{ fact: in-area }, { fact: adult-abuse, is: [known, suspected] }, { any of: [{ all of: [{ fact: adult-died }, { fact: working-concern }] }, { all of: [{ none of: [{ fact: adult-died }] }, { fact: adult-abuse-serious }] }] }] }] }
        if they disagree: not set
        asks:
          in-area: {}
          adult-died: {}
          working-concern: {}
          adult-abuse-serious: {}
          adult-abuse: {}
          reasons: { name: What are the reasons for your decision?, takes: text, means: reasons for the decision, rule: DU-I-04 }
          why-discretionary:
            name: The case does not meet the criteria. What could be learned from a review?
            takes: text
            for: discretionary-sar
            rule: DU-E-07
            says: The Board may review other cases to promote learning and prevent future deaths or serious harm.
            cites: Framework, Adult Legislation
            level: refuse
          which-steps: { name: What other steps will be taken?, takes: text, for: other-steps, rule: DU-I-04 }
          nominee-tells-family: { for: [sar, discretionary-sar] }
      other-steps-taken:
        duty: Other steps taken
        task: Take the other steps that were agreed
        done: Other steps taken
        who: business-manager
        stage: Review
        after: [{ sar-decision: other-steps }]
        rule: DU-I-04
        set by case: The framework does not set a deadline.
      referrer-told:
        duty: Referrer notified of the outcome
        task: Notify the referrer of the outcome
        done: Referrer notified of the outcome
        who: business-manager
        after: [sar-decision]
        rule: DU-K-05
        says: The referrer is informed of the outcome.
        cites: Framework, Referrals
        level: remind
        tells: the agency that referred
        notice says: The safeguarding partners have reached a decision.
        set by case: The framework does not set a deadline.
      family-told:
        duty: Family notified of the review
        task: Notify the family of the review
        done: Family notified of the review
        who: partnership-chair
        for each: family member
        when: { none of: [{ fact: nominee-tells-family, if not known: no }] }
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-H-11
        also carries: [DU-K-06]
        says: Once a review is agreed, the Independent Chair or a nominated senior professional from a statutory partner notifies the family.
        cites: Framework, Timescales
        level: remind
        tells: the family
        set by case: Once the review is agreed. The framework does not set a deadline.
      family-told-by-nominee:
        duty: Family notified by the nominated professional
        task: Notify the family for the Independent Chair
        done: Family notified by the nominated professional
        who: nominated-professional
        for each: family member
        when: { fact: nominee-tells-family, if not known: no }
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-K-06
        tells: the family
        set by case: Once the review is agreed. The framework does not set a deadline.
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: business-manager, after: [{ sar-decision: [sar, discretionary-sar] }], rule: DU-S-02, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      terms-of-reference:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: business-manager
        stage: Review
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-G-08
        says: The terms of reference are based on the learning identified in the rapid review.
        cites: Framework, Process
        level: refuse
        set by case: The framework does not set a deadline.
        guidance: ["Base the terms of reference on the learning identified in the rapid review."]
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: DU-G-08
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, interviews, draft-report]
            comments from: [sar-panel]
      reviewers-commissioned:
        duty: Reviewers commissioned
        task: Commission the reviewers
        done: Reviewers commissioned
        event: the reviewers were commissioned
        who: business-manager
        appoints: sar-reviewer
        stage: Review
        milestone: Reviewers
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-G-02
        limits:
          - rule: DU-H-12
            says: Reviewers are commissioned within three weeks of the review being commissioned.
            cites: Framework, Timescales
            level: remind
            assumed: A review is commissioned on the date the Independent Chair agrees it.
            within: 3 weeks
            of: sar-decision
      first-meeting:
        duty: First meeting of the reviewers and the SAR Panel
        task: Hold the first meeting with the reviewers
        done: First meeting with the reviewers held
        event: the reviewers and the SAR Panel first met
        who: business-manager
        stage: Review
        milestone: First meeting
        after: [reviewers-commissioned]
        rule: DU-G-02
        guidance: ["The reviewers meet the SAR Panel to scope the review. Management reviews and interviews follow."]
        limits:
          - rule: DU-H-13
            says: The reviewers and the SAR Panel meet within four weeks of the reviewers being commissioned.
            cites: Framework, Timescales
            level: remind
            within: 4 weeks
            of: reviewers-commissioned
      panel-meets:
        duty: Monthly SAR Panel meeting
        task: Hold the monthly SAR Panel meeting
        done: Monthly SAR Panel meeting held
        who: business-manager
        met by: meeting of sar-panel
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-D-02
        says: The SAR Panel meets every month throughout a review.
        cites: Framework, Timescales
        level: remind
        guidance: ["Review progress, address immediate risks, identify learning to share, guide the reviewer and review any drafts.", "If the review is likely to take longer than six months, record a delay under Manage case."]
        limits: [{ every: month, of: sar-decision, until: sab-sign-off }]
        asks:
          sar-delayed:
            rule: DU-H-07
            says: If the review is likely to take longer than six months, the adult or their advocate and others are given the reasons in writing and kept updated on progress.
            cites: Framework, Timescales
            level: remind
            replaced by: the record
          review-progress: { name: How is the review progressing?, takes: text }
          immediate-risks: { name: "What immediate risks were identified, and how are they being addressed?", takes: text }
          learning-to-share: { name: What learning can be shared now?, takes: text }
          reviewer-guidance: { name: What guidance was given to the reviewer?, takes: text }
      delay-explained:
        duty: Reasons for the delay recorded
        task: Record the reasons for the delay
        done: Reasons for the delay recorded
        event: the reasons for the delay were recorded
        who: business-manager
        after: [{ sar-decision: [sar, discretionary-sar] }]
        replaced by: the record
        rule: DU-H-07
        asks:
          delay-reasons:
            name: Why will the review take longer than six months?
            takes: text
            means: reasons for the delay
            rule: DU-K-07
      delay-notice:
        duty: Written notice of a delay
        task: Send written notice of the delay
        done: Written notice of the delay sent
        who: business-manager
        for each: family member
        when: { figure: open delays, more than: 0, words: The review is delayed }
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-H-07
        also carries: [DU-S-03, DU-K-07]
        tells: [the adult or their advocate, others who are concerned]
        set by case: The framework does not set a deadline.
      delay-update:
        duty: Update on a delayed review
        task: Update the adult or their advocate on progress
        done: Update on progress given
        who: business-manager
        when: { figure: open delays, more than: 0, words: The review is delayed }
        after: [{ sar-decision: [sar, discretionary-sar] }]
        rule: DU-S-03
        tells: [the adult or their advocate, others who are concerned]
        limits: [{ every: month, of: the delay, until: sab-sign-off, target: yes }]
        asks:
          progress-told: { name: What were they told about progress?, takes: text, rule: DU-S-03 }
      imrs-asked:
        duty: Individual management reviews requested
        task: Request individual management reviews
        done: Individual management reviews requested
        event: individual management reviews were requested
        who: business-manager
        stage: Review
        requests: imrs-returned
        after: [first-meeting]
        rule: DU-H-14
        says: Individual management reviews and interviews follow the first meeting of the reviewers and the SAR Panel.
        cites: Framework, Timescales
        level: refuse
        tells: [each agency involved]
        set by case: After the first meeting. The framework does not set a deadline.
      interviews:
        duty: Interviews with key people held
        task: Interview the key people involved
        done: Interviews held
        who: sar-reviewer
        for each: practitioner
        also carries: [DU-S-04]
        stage: Review
        after: [first-meeting]
        needed until: sab-sign-off
        rule: DU-H-14
        set by case: After the first meeting. The framework does not set a deadline.
      imrs-returned:
        duty: Individual management review returned
        task: Send your individual management review
        done: Individual management review received
        event: the individual management reviews were received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        needed until: sab-sign-off
        rule: DU-L-07
        says: Each agency involved arranges an individual management review by a manager who is independent of the case.
        cites: Framework, Process
        level: refuse unless a reason is given
        assumed: A manager is independent if they were not involved in the case and did not manage anyone who was. An agency with no such manager says why.
        guidance: ["The review must address the terms of reference and include a chronology, a review of your records and interviews with the key people. Attach it, or complete every part on this form."]
        asks:
          management-review:
            name: Individual management review
            takes: document
            rule: DU-L-08
            says: An individual management review must address the terms of reference and include a chronology, a review of recorded information and interviews with the key people involved.
            cites: Framework, Process
            level: refuse
            assumed: Each section can be entered on the form or included in an attached review.
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            hint: Needed unless you answer every part on this form.
            covers: [terms-answered, imr-chronology, records-reviewed, people-interviewed]
          author-independent: { name: Is the author independent of the case?, hint: "If not, you will be asked why when you send this.", takes: yes or no, personal: no, must be: yes, rule: DU-L-07 }
          terms-answered:
            name: How does your review address the terms of reference?
            takes: text
            or none: Covered in the attached review
          imr-chronology: { name: Chronology of your agency's involvement, hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies., takes: chronology, columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the adult seen?" }, or none: Covered in the attached review }
          records-reviewed: { name: What do your records show?, takes: text, or none: Covered in the attached review }
          people-interviewed: { name: "Who was interviewed, and what did they say?", takes: text, or none: Covered in the attached review }
        set by case: The SAR Panel sets the deadline.
        day set by: [sar-panel, business-manager]
      draft-report:
        duty: Draft final report and draft summary presented to the SAR Panel
        task: Present the draft report and summary to the SAR Panel
        done: Draft report and summary presented to the SAR Panel
        event: the draft final report was presented to the SAR Panel
        who: sar-reviewer
        stage: Review
        milestone: Draft report
        after: [terms-of-reference, imrs-asked]
        rule: DU-G-09
        says: The overview report and draft summary are presented to the SAR Panel, then to the Board to agree the actions, and then to the partnership for oversight.
        cites: Framework, Process
        level: refuse
        guidance: ["The report should give a sound analysis of what happened, why, and what action is needed. It should be in plain English, with findings of practical value."]
        asks:
          review-report:
            name: Overview report
            takes: document
            rule: DU-M-09
            template: [Introduction and method, About the person, What happened and why, Views of the family and practitioners, Findings, Good practice, Recommendations]
            comments from: [sar-panel, sar-committee, each involved agency]
          review-summary:
            name: Summary report
            takes: document
            rule: DU-M-09
            template: [Why the review was held, What was found, What will change]
            comments from: [sar-panel, sar-committee]
        limits:
          - rule: DU-H-15
            says: The draft final report is presented to the SAR Panel five months after the review is commissioned.
            cites: Framework, Timescales
            level: remind
            within: 5 months
            target: yes
            of: sar-decision
      final-draft:
        decision: SAR Panel's agreement of the final draft
        task: Agree and recommend the final draft
        done: Final draft agreed and recommended
        event: the SAR Panel recommended the final draft
        who: sar-panel
        stage: Review
        after: [draft-report]
        rule: DU-I-07
        says: The SAR Panel agrees the final draft and recommends it to the SAR Committee, then to the Board.
        cites: Framework, Timescales
        level: refuse
        options: { recommended: Agreed and recommended, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        guidance: ["The report should give a sound analysis of what happened, why, and what action is needed. It should be in plain English, with findings of practical value."]
        asks:
          review-report: { name: Overview report, takes: document, rule: DU-I-07, signs off: draft-report }
          review-summary: { name: Summary report, takes: document, rule: DU-I-07, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-I-07 }
        set by case: After the draft report is presented and before the SAR Committee meets.
      committee-considers:
        endorsement: SAR Committee's view on the final draft
        task: Consider the final draft
        done: SAR Committee's response recorded
        on: final-draft
        after: [{ final-draft: recommended }]
        who: sar-committee
        stage: Review
        rule: DU-I-07
        limits:
          - rule: DU-H-16
            says: The report is presented to the SAR Committee five and a half months after the review is commissioned.
            cites: Framework, Timescales
            level: remind
            assumed: Five and a half months means five months and 15 days.
            within: 5.5 months
            target: yes
            of: sar-decision
        outcomes:
          supports: { name: Supports the final draft, then: goes on }
          sends-back: { name: Returns it to the SAR Panel, then: goes back }
        silence means: waits
        asks:
          review-report: { name: Overview report, takes: document, rule: DU-I-07, signs off: draft-report }
          review-summary: { name: Summary report, takes: document, rule: DU-I-07, signs off: draft-report }
      actions-agreed:
        decision: Board's agreement of the actions
        task: Agree the actions
        done: Actions agreed
        event: the Board agreed the actions
        who: adults-board
        makes: actions
        in place of: [actions]
        stage: Review
        after: [{ committee-considers: supports }]
        rule: DU-G-09
        options: { agreed: Agreed }
        if they disagree: not set
        asks:
          actions:
            name: What actions has the Board agreed?
            takes: text
            rule: DU-I-06
            says: The senior representatives on the Board agree the proposed actions before they are presented to the partnership for oversight.
            cites: Framework, Process
            level: refuse
        set by case: The framework does not set a deadline.
      sab-sign-off:
        decision: Board's sign-off of the report
        task: Sign off the report
        done: Report signed off
        event: the Board signed off the report
        who: adults-board
        stage: Review
        clock: Sign-off due
        milestone: Sign-off
        after: [actions-agreed]
        rule: DU-G-02
        limits:
          - rule: DU-H-06
            says: A review should be completed within six months of the decision to hold it.
            cites: Framework, Timescales
            level: remind
            assumed: A review is complete when the Board has signed it off.
            within: 6 months
            of: sar-decision
          - rule: DU-H-17
            says: The completed report is presented to the Board for sign-off six months after the review is commissioned.
            cites: Framework, Timescales
            level: remind
            within: 6 months
            target: yes
            of: sar-decision
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Overview report, takes: document, rule: DU-G-02, signs off: draft-report }
          review-summary: { name: Summary report, takes: document, rule: DU-G-02, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-G-02 }
          publication-form:
            for: signed-off
            name: Will the full report or a summary be published?
            one of: { full: The full report, summary: A summary }
            personal: no
            rule: DU-H-18
            also carries: [DU-I-08]
            says: At sign-off, the Board decides whether to publish the full report or a summary.
            cites: Framework, Timescales
            level: refuse
            assumed: As a minimum, a summary is published.
      executive-oversight:
        duty: Agreed actions presented to the Executive
        task: Present the agreed actions to the Executive
        done: Agreed actions passed to the Executive
        who: business-manager
        stage: Actions
        after: [actions-agreed]
        rule: DU-I-06
        tells: dspp-executive
        set by case: The framework does not set a deadline.
        guidance: ["The Board has agreed the actions. The Executive receives them for oversight."]
      actions-monitored:
        duty: Progress on actions reported to the Board
        task: Report progress on actions to the Board
        done: Progress reported to the Board
        who: sar-panel
        also carries: [DU-Q-02]
        stage: Actions
        after: [actions-agreed]
        rule: DU-N-01
        says: The Board monitors the actions with the help of the SAR Panel.
        cites: Framework, Process
        level: remind
        assumed: The SAR Panel reports progress on the actions to the Board. Progress is reported every three months, as a target, until the plan is finished.
        tells: [adults-board, learning-group]
        reports on actions: yes
        limits: [{ every: 3 months, of: actions-agreed, target: yes }]
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: DU-O-11, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: learning-group, rule: DU-O-11, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: DU-O-11 } } }
      shared-with-family:
        duty: Report shared with the family
        task: Share the report with the family
        done: Report sharing recorded
        who: business-manager
        for each: family member
        stage: Publication
        after: [sab-sign-off]
        rule: DU-G-02
        answers: { shared: Shared, nobody: No family to share it with }
        tells: the family
        asks:
          why-nobody:
            name: Why has the report not been shared?
            takes: text
            for: nobody
            rule: DU-P-06
            says: The report is shared with the family before it is published.
            cites: Framework, Timescales
            level: refuse
            assumed: If there is no family to share it with, the reason is recorded instead.
        limits:
          - rule: DU-H-19
            says: The report is shared with the family within two weeks of the sign-off.
            cites: Framework, Timescales
            level: remind
            within: 2 weeks
            of: sab-sign-off
      publication-agreed:
        decision: Partnership's agreement to publish
        task: Decide whether to publish the report
        done: Publication decision recorded
        event: the partnership agreed to publication
        who: dspp-executive
        stage: Publication
        after: [sab-sign-off]
        rule: DU-I-09
        says: A completed report is published with the agreement of the partnership.
        cites: Framework, Learning
        level: refuse
        options:
          agreed: { name: Agreed }
          not-agreed: { name: Not agreed, counts as: not-published }
        if they disagree: not set
        set by case: The framework does not set a deadline.
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: business-manager, after: [{ publication-agreed: agreed }], rule: DU-S-02, for each: family member }
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        event: the report was published
        who: business-manager
        stage: Publication
        after: [{ publication-agreed: agreed }, shared-with-family]
        publishes:
          as: review
          document: review-report
          without the document if: [summary]
          rule: DU-P-02
          says: The report, or its summary, is made available to the public on the local authority's website. Partners may also publish it on their own.
          cites: Framework, Learning
          level: refuse
        rule: DU-I-09
        guidance: ["Publish on the local authority's website. Partners may also publish the report on their own."]
        limits:
          - rule: DU-H-20
            says: The report is published seven months after the review is commissioned.
            cites: Framework, Timescales
            level: remind
            within: 7 months
            target: yes
            of: sar-decision
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        who: business-manager
        stage: Actions
        after: [sab-sign-off]
        rule: DU-G-02
        also carries: [DU-O-08]
        makes: learning event
        limits:
          - rule: DU-H-21
            says: The learning event is held nine months after the review is commissioned.
            cites: Framework, Timescales
            level: remind
            within: 9 months
            target: yes
            of: sar-decision
      reported:
        duty: Review reported to the Learning and Improvement Sub Group
        task: Report the review to the Learning and Improvement Sub Group
        done: Review reported to the Learning and Improvement Sub Group
        who: business-manager
        stage: Actions
        after: [sab-sign-off]
        rule: DU-A-08
        also carries: [DU-N-05]
        tells: learning-group
        set by case: The framework does not set a deadline.
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: business-manager
        guidance: ["Contact the Safeguarding Adults Board for the area where the adult normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: normally-resident }], if not known: no }
        even when closed: yes
        rule: SP-G-02
        says: When the person normally lives in another area, that area is told of the referral.
        cites: Suggested practice, Cases that cross a boundary
        level: remind
        answers: { told: They have been told, not-needed: They do not need to be told }
        asks:
          home-area: { name: Which area did you tell?, takes: short text, means: name of another area, for: told, rule: SP-G-02 }
          why-not-told: { name: Why do they not need to be told?, takes: text, for: not-needed, rule: SP-G-02 }
        set by case: No deadline is set.

  single-agency-review:
    name: Notice of a single-agency review
    concept: single-agency learning
    rule: DU-F-05
    says: Cases that may need a Safeguarding Adult Review, and notice of any single-agency review, are referred immediately.
    cites: Framework, Referrals
    level: remind
    assumed: The Business Manager passes the notice to the SAR Panel.
    tests: {}
    referral:
      rule: DU-F-05
      facts: [adult-name, born, incident-on]
      asks:
        own-review: { name: What is your agency reviewing?, takes: text, rule: DU-F-05 }
    steps:
      panel-told:
        duty: SAR Panel notified of the review
        task: Notify the SAR Panel of the review
        done: SAR Panel notified of the review
        who: business-manager
        rule: DU-F-05
        tells: sar-panel
        set by case: The framework does not set a deadline.

  led-elsewhere:
    name: Review led by another area (child)
    concept: review led by another area
    rule: SP-G-01
    says: When another area leads a review, we gather our agencies' returns, reply to that area and follow up our own actions.
    cites: Suggested practice, Cases that cross a boundary
    level: refuse
    referral:
      rule: SP-G-01
      by: business-manager
      facts: [child-name, born, nhs-number, incident-on, council-aware, abuse, died, place, looked-after]
      warnings:
        - when: { all of: [{ none of: [{ fact: place, is: elsewhere-in-england }] }, { born: born, on: incident-on, under age: 18, words: The person was a child }], if not known: yes }
          advice: If this is a child's case and the incident was not elsewhere in England, our local authority may still have to notify the national Panel. This type of review has no task for that notification.
          rule: NA-C-11
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        lead-area: { name: Which area leads the review?, takes: short text, means: name of another area, rule: SP-G-01 }
        lead-reference: { name: That area's reference, takes: short text, means: reference number of someone in the case }
        reply-due: { name: When is our reply due?, hint: "If that area has not given a date, enter the date you are aiming for.", takes: date, personal: no, rule: SP-G-01 }
    stages: [Agency returns, Reply, Local actions]
    steps:
      local-returns:
        duty: Agency returns
        task: Send your agency's return
        done: Return received
        who: each involved agency
        guidance: ["Another area leads this review, and your return may be shared with it. Reply even if you hold no information."]
        stage: Agency returns
        rule: SP-G-01
        answers: { given: Information provided, nothing-held: No information held }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files, or both.", takes: text, means: involvement of the agency, for: given }
        by: { answer: reply-due }
      reply-sent:
        duty: Reply sent to the lead area
        task: Send our reply to the lead area
        done: Reply sent to the lead area
        who: business-manager
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: business-manager, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  adult-led-elsewhere:
    name: Review led by another area (adult)
    concept: review led by another area
    rule: SP-G-01
    referral:
      rule: SP-G-01
      by: business-manager
      facts: [adult-name, born, nhs-number, incident-on, adult-died]
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        lead-area: { name: Which area leads the review?, takes: short text, means: name of another area, rule: SP-G-01 }
        lead-reference: { name: That area's reference, takes: short text, means: reference number of someone in the case }
        reply-due: { name: When is our reply due?, hint: "If that area has not given a date, enter the date you are aiming for.", takes: date, personal: no, rule: SP-G-01 }
    stages: [Agency returns, Reply, Local actions]
    steps:
      local-returns:
        duty: Agency returns
        task: Send your agency's return
        done: Return received
        who: each involved agency
        guidance: ["Another area leads this review, and your return may be shared with it. Reply even if you hold no information."]
        stage: Agency returns
        rule: SP-G-01
        answers: { given: Information provided, nothing-held: No information held }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files, or both.", takes: text, means: involvement of the agency, for: given }
        by: { answer: reply-due }
      reply-sent:
        duty: Reply sent to the lead area
        task: Send our reply to the lead area
        done: Reply sent to the lead area
        who: business-manager
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: business-manager, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  case-file-audit:
    name: Multi-Agency Case File Audit
    concept: audit
    measured by: [plan-agreed]
    rule: DU-G-11
    says: An audit starts with its scope and audit tool, followed by agency returns and a learning event. The findings are reported, ratified and shared with the Executive, an action plan is agreed and the learning is added to the website.
    cites: Framework, Multi Agency Case File Audits
    level: refuse
    assumed: A draft report goes to the sub group and the agencies. It is then ratified and shared with the Executive.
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
        timescale: { name: What period does the audit cover?, takes: text, personal: no, rule: DU-T-01 }
        deadline: { name: When must the audit be completed?, takes: date, personal: no, rule: DU-T-01 }
    stages: [Agency returns, Report, Publication, Actions]
    steps:
      tool-sent:
        duty: Audit tool sent to the agencies
        task: Send the audit tool to agencies
        done: Audit tool sent to agencies
        event: the audit tool was sent
        who: business-manager
        stage: Agency returns
        requests: returns
        rule: DU-T-03
        says: Each agency is sent the same questions about the named child or adult.
        cites: Framework, Multi Agency Case File Audits
        level: refuse
        asks: { audit-questions: { rule: DU-T-03 } }
        tells: [every agency involved]
        set by case: The framework does not set a deadline.
      returns:
        duty: Audit form returned
        task: Send your agency's audit form
        done: Audit form received
        event: the audit forms were received
        who: each involved agency
        stage: Agency returns
        after: [tool-sent]
        needed until: plan-agreed
        rule: DU-T-06
        says: No section of the form should be left blank. An agency that holds no information should state this clearly.
        cites: Framework, Multi Agency Case File Audits
        level: refuse
        answers: { return: Form returned, nothing-held: No information available }
        guidance: ["Answer from your agency's own perspective, using only its records."]
        asks:
          audit-answers:
            name: Your answers to the audit questions
            hint: Use only your agency's records. If you hold no information, enter “no information available”.
            repeats: { answer: { name: Answer, takes: text, more than yes or no: yes } }
            one for each: audit-questions
            for: return
            rule: DU-T-05
            also carries: [DU-T-06]
            says: Every question must be answered in full, not simply with yes or no.
            cites: Framework, Multi Agency Case File Audits
            level: refuse
          urgent-concerns:
            name: What immediate safeguarding concerns did you identify, who did you share them with, and when?
            takes: text
            or none: No immediate concerns
            more than yes or no: yes
            for: return
            rule: DU-T-09
            says: Any immediate safeguarding concerns must be shared promptly and recorded on the form.
            cites: Framework, Multi Agency Case File Audits
            level: refuse
          impact:
            name: What evidence is there that your work improved outcomes for the child or adult?
            takes: text
            more than yes or no: yes
            for: return
            rule: DU-T-07
            says: Each agency provides evidence of the impact of its interventions on outcomes.
            cites: Framework, Multi Agency Case File Audits
            level: refuse
        set by case: The Business Manager may set an earlier date.
        day set by: business-manager
        limits: [{ rule: DU-T-01, by: { answer: deadline } }]
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        event: the learning event was held
        who: business-manager
        stage: Report
        after: [tool-sent]
        rule: DU-G-11
        also carries: [DU-O-01, DU-O-02, DU-O-03]
        makes: learning event
        set by case: The framework does not set a deadline.
        guidance: ["Each invited agency must send its most suitable manager, auditor or lead practitioner, who then shares the findings in that agency."]
      audit-report:
        duty: Audit report sent to the sub group and the agencies
        task: Send the audit report
        done: Audit report sent
        event: the audit report was sent
        who: business-manager
        stage: Report
        after: [learning-event]
        rule: DU-T-11
        says: The report includes findings, recommendations and a proposed action plan.
        cites: Framework, Feedback and Reporting
        level: refuse
        also carries: [DU-N-04]
        tells: [quality-assurance-group, each involved agency]
        guidance: ["Include the findings, recommendations and a proposed action plan."]
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: DU-T-11, template: [Scope and method, Findings, Good practice, Recommendations, Proposed action plan] }
        set by case: The framework does not set a deadline.
      practice-acknowledged:
        duty: Good practice acknowledged
        task: Acknowledge the good practice
        done: Good practice acknowledged
        who: business-manager
        for each: finding of good practice
        when: { fact: good-practice-found, if not known: no }
        after: [audit-report]
        rule: DU-O-05
        says: Good or excellent practice found by an audit is acknowledged through the Senior Management Team.
        cites: Framework, Feedback and Reporting
        level: remind
        tells: [Senior Management Team]
      ratified-for-a-child:
        decision: Findings on a child's case ratified
        task: Ratify the findings of the child's audit
        done: Findings of the child's audit ratified
        event: the Children's Partnership Group ratified the findings
        who: childrens-group
        stage: Report
        when: { fact: audit-of, is: child }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        set by case: The framework does not set a deadline.
        asks:
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-A-06 }
      ratified-for-an-adult:
        decision: Findings on an adult's case ratified
        task: Ratify the findings of the adult's audit
        done: Findings of the adult's audit ratified
        event: the Board ratified the findings
        who: adults-board
        stage: Report
        when: { fact: audit-of, is: adult }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        set by case: The framework does not set a deadline.
        asks:
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-A-06 }
      executive-told:
        duty: Findings shared with the Executive
        task: Share the findings with the Executive
        done: Findings shared with the Executive
        who: business-manager
        stage: Publication
        after: [ratified-for-a-child, ratified-for-an-adult]
        rule: DU-I-10
        says: Audit findings are ratified before they are shared with the Executive.
        cites: Framework, Learning Event
        level: refuse
        tells: dspp-executive
        set by case: The framework does not set a deadline.
      plan-agreed:
        decision: Action plan agreed
        task: Agree the action plan
        done: Action plan agreed
        event: the sub group agreed the action plan
        who: quality-assurance-group
        makes: actions
        stage: Actions
        after: [audit-report]
        rule: DU-I-11
        says: The Quality Assurance and Performance Sub Group agrees the action plan for each audit.
        cites: Framework, Feedback and Reporting
        level: refuse
        options: { agreed: Agreed }
        if they disagree: not set
        set by case: The framework does not set a deadline.
      plan-begun:
        duty: Action plan sent to sub group leads
        task: Send the action plan to sub group leads
        done: Action plan sent to sub group leads
        who: business-manager
        stage: Actions
        after: [plan-agreed]
        rule: DU-I-11
        tells: the leads of the sub groups
        set by case: The framework does not set a deadline.
        guidance: ["The leads carry out the plan and report to the chair of the Quality Assurance and Performance Sub Group."]
      plan-monitored:
        duty: Progress on the action plan reported
        task: Report progress on the action plan
        done: Progress on the action plan reported
        who: business-manager
        stage: Actions
        after: [plan-begun]
        rule: DU-N-02
        also carries: [DU-N-03]
        says: Sub group leads implement the action plan and report to the chair of the Quality Assurance and Performance Sub Group.
        cites: Framework, Feedback and Reporting
        level: remind
        assumed: The Business Unit records the leads' updates. Progress is reported every three months, as a target, until the plan is finished.
        tells: [quality-assurance-chair, the group or board that ratified the findings]
        reports on actions: yes
        limits: [{ every: 3 months, of: plan-begun, target: yes }]
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: DU-O-11, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: quality-assurance-group, rule: DU-O-11, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: DU-O-11 } } }
      on-website:
        duty: Learning added to the partnership's website
        task: Add the learning to the website
        done: Learning added to the website
        who: business-manager
        stage: Publication
        after: [executive-told]
        publishes:
          as: bulletin
          rule: DU-O-04
          says: Learning from each multi-agency audit is added to the partnership's website.
          cites: Framework, Feedback and Reporting
          level: remind
        rule: DU-G-11
        set by case: The framework does not set a deadline.

  multi-agency-audit:
    name: Multi-agency audit
    concept: audit
    rule: DU-G-11
    matter: yes
    reference prefix: MAA
    register: Multi-agency audits
    columns: [audit-of, deadline]
    next agenda: [ratified-for-a-child, ratified-for-an-adult, plan-agreed]
    referral:
      rule: DU-T-01
      by: quality-assurance-chair
      asks:
        audit-of: { rule: DU-A-06 }
        scope: { name: What is the scope of the audit?, takes: text, personal: no, rule: DU-T-01 }
        timescale: { name: What period does the audit cover?, takes: text, personal: no, rule: DU-T-01 }
        deadline: { name: When must the audit be completed?, takes: date, personal: no, rule: DU-T-01 }
    audit:
      of: case files
      answered at: returns
      report: audit-report-document
      rule: DU-T-03
      also carries: [DU-T-02, DU-T-04]
      grades: [Outstanding, Good, Requires improvement, Inadequate]
      questions:
        risk: { name: "How were the risks and needs identified, and how quickly did your agency respond?" }
        voice: { name: "How was the child or adult seen and heard, and what changed as a result?" }
        together: { name: How did your agency share information and plan with others? }
        oversight: { name: What oversight and supervision do the records show? }
        contacts: { name: How many times did your agency see them in the period?, answered with: number }
        impact: { name: What evidence is there that your work improved outcomes for them?, rule: DU-T-07 }
        overall: { name: "Overall, how good was your agency's practice?", answered with: grade }
    steps:
      sent: { duty: Audit tool sent to the agencies, task: Set up and send the audit, done: Audit tool sent to agencies, who: business-manager, requests: returns, rule: DU-T-03 }
      returns:
        duty: Audit forms returned
        task: Send your agency's audit forms
        done: Audit forms received
        who: each involved agency
        phase: Agency returns
        after: [sent]
        needed until: plan-agreed
        rule: DU-T-06
        also carries: [DU-T-05, DU-T-08]
        guidance: ["Answer from your agency's own perspective, using only its records."]
        limits: [{ rule: DU-T-01, by: { answer: deadline } }]
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: business-manager, for each: urgent concern, even when closed: yes, rule: DU-T-09, set by case: Each concern is due on the day it is raised. }
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        who: business-manager
        after: [sent]
        rule: DU-T-10
        says: The learning event considers the findings of the audit.
        cites: Framework, Learning Event
        level: refuse
        makes: learning event
        guidance: ["Each invited agency must send its most suitable manager, auditor or lead practitioner, who then shares the findings in that agency."]
      audit-report:
        duty: Audit report sent to the sub group and the agencies
        task: Write and send the audit report
        done: Audit report sent
        who: business-manager
        phase: Report
        after: [learning-event]
        makes: actions
        rule: DU-T-11
        also carries: [DU-N-04]
        tells: [quality-assurance-group, each involved agency]
        guidance: ["Include the findings, recommendations and a proposed action plan."]
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: DU-T-11, template: [Scope and method, Findings, Good practice, Recommendations, Proposed action plan] }
          event-conclusions: { name: What did the learning event conclude from the findings?, takes: text, rule: DU-T-10 }
      practice-acknowledged:
        duty: Good practice acknowledged
        task: Acknowledge the good practice
        done: Good practice acknowledged
        who: business-manager
        for each: finding of good practice
        when: { fact: good-practice-found, if not known: no }
        after: [audit-report]
        rule: DU-O-05
        tells: [Senior Management Team]
      ratified-for-a-child:
        decision: Findings on children's cases ratified
        task: Ratify the findings of the children's audit
        done: Findings of the children's audit ratified
        who: childrens-group
        when: { fact: audit-of, is: child }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: DU-A-06, signs off: audit-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-A-06 }
      ratified-for-an-adult:
        decision: Findings on adults' cases ratified
        task: Ratify the findings of the adults' audit
        done: Findings of the adults' audit ratified
        who: adults-board
        when: { fact: audit-of, is: adult }
        after: [audit-report]
        rule: DU-A-06
        options: { ratified: Ratified, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: DU-A-06, signs off: audit-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: DU-A-06 }
      executive-told:
        duty: Findings shared with the Executive
        task: Share the findings with the Executive
        done: Findings shared with the Executive
        who: business-manager
        after: [ratified-for-a-child, ratified-for-an-adult]
        rule: DU-I-10
        tells: dspp-executive
      plan-agreed:
        decision: Action plan agreed
        task: Agree the action plan
        done: Action plan agreed
        who: quality-assurance-group
        makes: actions
        after: [audit-report]
        rule: DU-I-11
        options: { agreed: Agreed }
        if they disagree: not set
      plan-begun:
        duty: Action plan sent to sub group leads
        task: Send the action plan to sub group leads
        done: Action plan sent to sub group leads
        who: business-manager
        after: [plan-agreed]
        rule: DU-I-11
        tells: the leads of the sub groups
        guidance: ["The leads carry out the plan and report to the chair of the Quality Assurance and Performance Sub Group."]
      plan-monitored:
        duty: Progress on the action plan reported
        task: Report progress on the action plan
        done: Progress on the action plan reported
        who: business-manager
        after: [plan-begun]
        rule: DU-N-02
        also carries: [DU-N-03]
        tells: [quality-assurance-chair, the group or board that ratified the findings]
        reports on actions: yes
        limits: [{ every: 3 months, of: plan-begun, target: yes }]
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: DU-O-11, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: quality-assurance-group, rule: DU-O-11, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: DU-O-11 } } }
      on-website:
        duty: Learning added to the partnership's website
        task: Add the learning to the website
        done: Learning added to the website
        phase: Publication
        who: business-manager
        after: [executive-told]
        publishes:
          as: bulletin
          rule: DU-O-04
        rule: DU-G-11

  course-follow-up:
    name: Training course follow-up
    concept: training evaluation
    rule: DU-O-06
    says: The training programme is monitored and quality assured, and its impact is evaluated.
    cites: Framework, Disseminating and Embedding Learning
    level: inform
    referral:
      event: the course was recorded
      by: learning-coordinator
      rule: DU-O-06
      facts: [course-name]
      asks:
        course-completed-on:
          rule: DU-H-22
          says: A follow-up survey three months after each course evaluates its impact on practice.
          cites: Framework, Disseminating and Embedding Learning
          level: warn
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        event: the participants were surveyed
        who: learning-coordinator
        makes: survey of participants
        rule: DU-H-22
        limits:
          - { not before: 3 months, of: course-completed-on }
          - { within: 3 months, of: course-completed-on, target: yes }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: learning-coordinator
        after: [participants-survey]
        makes: survey of managers
        rule: DU-O-07
        says: A further survey asks managers whether they have noticed an impact on the team or service.
        cites: Framework, Disseminating and Embedding Learning
        level: remind
        set by case: The framework does not set a deadline.

  partnership-annual-report:
    name: Partnership annual report
    concept: report
    rule: DU-P-05
    matter: yes
    reference prefix: ANNUAL
    register: Annual reports
    columns: [report-due]
    referral:
      rule: DU-P-05
      by: business-manager
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: DU-P-05 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: business-manager
        phase: Drafting
        rule: DU-P-05
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: DU-P-05 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: adults-board
        phase: Awaiting approval
        after: [written]
        rule: DU-P-05
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: DU-P-05, signs off: written } }
      published:
        duty: Report published
        task: Publish the report
        done: Report published
        who: business-manager
        phase: Approved
        after: [{ approval: approved }]
        rule: DU-P-05
        publishes: { as: annual report, document: period-report }
    period report:
      for each: year
      year begins: April
      document: period-report
      strapline: How we worked together to safeguard children and adults, and what we learnt
      parts:
        work: { name: Our priorities and partners }
        children: { name: "Children: reviews and learning", about: children, introduction: "When a child dies or is seriously harmed, and abuse or neglect is known or suspected, we look at what can be learnt." }
        adults: { name: "Adults: reviews and learning", about: adults, introduction: "When an adult with care and support needs dies or is seriously harmed through abuse or neglect, we ask whether agencies could have worked together better." }
        actions: { name: Actions and money }
        listening: { name: "Families' views, audits and training" }
      sections:
        foreword: { name: From the chair, hint: "In two short paragraphs, say what changed and what must come next.", written by: chair of dspp-executive, optional: yes }
        scrutiny: { name: Independent scrutiny, hint: "Give your view of the arrangements and of this report, and say what scrutiny changed.", written by: partnership-chair }
        little-progress: { part: work, name: Priorities with little progress, hint: "Say why, and what will be done." }
        partners: { part: work, name: What each partner has contributed, hint: "Say what each safeguarding partner did, and how well the arrangements worked." }
        education: { part: work, name: How education is represented }
        information: { part: work, name: Use of data and information sharing }
        arrangements: { part: work, name: Changes to the published arrangements, optional: yes }
        reforms: { part: work, name: National reforms carried out, optional: yes }
        objective: { part: work, name: Work towards the adults board's objective, hint: Say what the board did to help and protect adults at risk. }
        strategy: { part: work, name: Work on the adults board's strategy, hint: Report progress on each part of the strategic plan. }
        members: { part: work, name: Each member's work on the strategy, hint: "Give a paragraph for each member agency, with its name and a colon on the first line." }
        incidents: { part: children, name: Learning from serious incidents, hint: Explain what the figures show. Consider unequal treatment and racism., shows: [referrals, decisions, timeliness, themes], counts: child-rapid-review }
        child-reviews: { part: children, name: Child safeguarding practice reviews, shows: [concluded reviews, open reviews, action taken], counts: child-rapid-review, optional: yes }
        adult-referrals: { part: adults, name: Referrals about adults, shows: [referrals, decisions, timeliness, themes], counts: safeguarding-adult-review, optional: yes }
        adult-findings: { part: adults, name: Findings of safeguarding adults reviews concluded in the year, shows: concluded reviews, counts: safeguarding-adult-review, optional: yes }
        adult-open: { part: adults, name: Safeguarding adults reviews still open at the end of the year, shows: open reviews, counts: safeguarding-adult-review, optional: yes }
        adult-action: { part: adults, name: Action taken on the findings of safeguarding adults reviews, shows: action taken, counts: safeguarding-adult-review, optional: yes }
        adult-declined: { part: adults, name: Findings that the board decided not to act on, shows: recommendations not acted on, counts: safeguarding-adult-review, optional: yes }
        decisions: { part: actions, name: "Main decisions, and action on local and national reviews", hint: "Say what was decided and done, and with what effect.", shows: [actions, impact] }
        open-actions: { part: actions, name: What we still have to do, hint: Say what action is still planned on the findings of reviews., shows: [overdue actions, intended actions], optional: yes }
        money: { part: actions, name: Costs and value for money, hint: Say what the arrangements cost and who paid., shows: costs }
        voices: { part: listening, name: The views of children and families, hint: Say how their views were sought and used. }
        scrutiny-themes: { part: listening, name: Themes from scrutiny and audits, hint: Bring together what audits and other scrutiny found., shows: audits }
        effect: { part: listening, name: Effect on children and families, hint: "Give evidence of what changed, including the effect of training.", shows: training }

  decision-audit:
    name: Audit of decisions
    concept: scrutiny audit
    rule: DU-Q-01
    says: The Independent Chair reviews the outcome of each rapid review about an adult.
    cites: Framework, Referrals
    level: remind
    assumed: As well as reviewing each outcome, the Independent Chair may audit a sample of them at any time, and the Executive answers the report.
    matter: yes
    reference prefix: DAUD
    register: Audits of decisions
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: DU-Q-01 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: DU-Q-01 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: DU-Q-01 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: DU-Q-01, by: partnership-chair }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: partnership-chair, rule: DU-Q-01 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: dspp-executive
        after: [audit-submitted]
        rule: DU-Q-01
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutiny-work-diary:
    name: Scrutiny work diary
    concept: scrutiny diary
    rule: DU-Q-01
    matter: yes
    reference prefix: DIARY
    register: Scrutiny work diary
    scrutiny diary: yes
    referral: { rule: DU-Q-01, by: partnership-chair }

  scrutineer-audit:
    name: Scrutineer's audit of decisions
    concept: scrutiny audit
    rule: NA-C-32
    matter: yes
    reference prefix: SAUD
    register: Scrutineer's audits
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: NA-C-32 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: NA-C-32 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: NA-C-32 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: NA-C-32, by: independent-scrutineer }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: independent-scrutineer, rule: NA-C-32 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: dspp-executive
        after: [audit-submitted]
        rule: NA-C-32
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutineer-diary:
    name: Scrutineer's work diary
    concept: scrutiny diary
    rule: NA-C-32
    matter: yes
    reference prefix: SDIARY
    register: Scrutineer's work diary
    scrutiny diary: yes
    referral: { rule: NA-C-32, by: independent-scrutineer }

  partnership-bulletin:
    name: Partnership bulletin
    concept: bulletin
    rule: DU-O-09
    matter: yes
    reference prefix: BULLETIN
    register: Learning bulletins
    referral: { rule: DU-O-09, by: [business-manager, learning-group] }
    steps:
      bulletin-sent:
        duty: Bulletin sent to every agency
        task: Write and send the bulletin
        done: Bulletin sent
        who: business-manager
        rule: DU-O-09
        publishes: { as: bulletin, to: every agency }

  multi-agency-course:
    name: Multi-agency course
    concept: training evaluation
    rule: DU-O-06
    matter: yes
    reference prefix: COURSE
    register: Training courses
    columns: [course-completed-on]
    referral:
      rule: DU-O-06
      by: learning-coordinator
      asks:
        course-completed-on: { rule: DU-H-22 }
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        who: learning-coordinator
        rule: DU-H-22
        makes: survey of participants
        limits:
          - { not before: 3 months, of: course-completed-on }
          - { within: 3 months, of: course-completed-on, target: yes }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: learning-coordinator
        after: [participants-survey]
        rule: DU-O-07
        makes: survey of managers

  board-action-log:
    name: Board action log
    concept: meeting actions
    rule: DU-A-05
    matter: yes
    reference prefix: MTG
    register: Board action logs
    holds meeting actions: yes
    referral: { rule: DU-A-05 }

papers:
  rapid-review-papers:
    name: Rapid Review papers
    review: child-rapid-review
    rule: DU-M-03
    says: Information shared for the meeting is strictly confidential and is shared securely with those attending.
    cites: Framework, Documentation
    level: refuse
    assumed: Those attending are the members and their deputies. The Business Unit can also see the papers because it prepares them, and each agency can see its own return. The Independent Chair can see them in order to endorse the outcome. So can the reviewer, because they inform the practice review.
    drawn from: [referral, scoping-returned]
    seen by: [{ who: rapid-review-meeting }, { who: business-manager }, { who: partnership-chair, after: rapid-review }, { who: practice-reviewer }]
  practice-review-report:
    name: Practice review report
    review: child-rapid-review
    rule: DU-M-05
    also carries: [DU-M-04]
    says: A draft report is marked as unpublished, is strictly confidential and is not shared with practitioners or the public.
    cites: Framework, Child Safeguarding Practice Reviews
    level: refuse
    assumed: Drafts are shared for comment with the members of the Rapid Review meeting.
    drawn from: practice-report
    draft until: practice-published
    seen by: [{ who: rapid-review-meeting }, { who: business-manager }, { who: each involved agency, after: practice-published }]
  practice-review-drafts:
    name: Drafts of the practice review report
    review: child-rapid-review
    rule: DU-M-05
    drawn from: practice-draft
    draft until: practice-published
    seen by: [{ who: rapid-review-meeting }, { who: business-manager }, { who: safeguarding-partner, after: practice-sign-off }, { who: practice-reviewer }]
  adult-review-drafts:
    name: Drafts of the overview report and summary
    review: safeguarding-adult-review
    rule: DU-G-09
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: sar-panel }, { who: business-manager }, { who: sar-reviewer }, { who: partnership-chair }, { who: sar-committee, after: final-draft }, { who: adults-board, after: committee-considers }, { who: dspp-executive, after: actions-agreed }]
  multi-agency-audit-report:
    name: Report of the multi-agency audit
    review: multi-agency-audit
    rule: DU-N-04
    drawn from: audit-report
    seen by: [{ who: business-manager }, { who: quality-assurance-chair }, { who: quality-assurance-group }, { who: each involved agency, after: audit-report }, { who: childrens-group, after: audit-report }, { who: adults-board, after: audit-report }, { who: dspp-executive, after: executive-told }]
  case-file-audit-report:
    name: Report of the case file audit
    review: case-file-audit
    rule: DU-N-04
    drawn from: audit-report
    seen by: [{ who: business-manager }, { who: quality-assurance-chair }, { who: quality-assurance-group }, { who: each involved agency, after: audit-report }, { who: childrens-group, after: audit-report }, { who: adults-board, after: audit-report }, { who: dspp-executive, after: executive-told }]

learning:
  rule: DU-O-09
  says: Immediate learning from a rapid review is shared as it is needed.
  cites: Framework, Rapid Review Meeting
  level: remind
  also carries: [DU-U-02]
  themes:
    neglect: { name: Neglect, priority: yes }
    preventing-harm: { name: Preventing harm, priority: yes }
    exploitation: { name: Exploitation, priority: yes }

rules:
  - { rule: DU-O-01, says: "Agencies that are invited to the learning event of an audit must attend.", cites: "Framework, Learning Event", level: remind }
  - { rule: DU-O-02, says: "Each agency names the person best placed to attend: a manager, the auditor or the lead practitioner.", cites: "Framework, Learning Event", level: remind }
  - { rule: DU-O-03, says: "Those who attend share the findings within their own organisation.", cites: "Framework, Learning Event", level: remind }
  - { rule: DU-O-08, says: "A learning event is held for each Safeguarding Adult Review.", cites: "Framework, Timescales", level: remind }
  - rule: DU-K-01
    says: The local authority notifies the national Panel.
    cites: Framework, Referral
    level: remind
  - rule: DU-S-01
    says: Practitioners are fully involved, and contribute without fear of being blamed for what they did in good faith.
    cites: Framework, Child Safeguarding Practice Reviews
    level: remind
  - rule: DU-S-02
    says: Families, including surviving children, are invited to contribute, and their expectations are managed sensitively.
    cites: Framework, Child Safeguarding Practice Reviews
    level: remind
    assumed: The same applies to an adult's review. The family is also shown the report and told the publication date.
  - rule: DU-S-03
    says: The adult or their advocate is kept updated if a review is delayed.
    cites: Framework, Timescales
    level: remind
    assumed: An update is sent every month, as a target, until the Board signs off the report.
  - rule: DU-S-04
    says: A Safeguarding Adult Review includes interviews or meetings with key people.
    cites: Framework, Timescales
    level: remind
  - rule: DU-O-11
    says: The partnership evaluates whether the lessons from reviews and audits have changed practice.
    cites: Framework, Measuring Impact
    level: remind
    assumed: The impact of an action is checked six months after it is done. If practice is unchanged, the sub group that receives the report reconsiders the recommendation.
  - rule: DU-Q-02
    says: Learning is monitored and followed up regularly.
    cites: "Framework, Children's legislation"
    level: remind
    assumed: A practice review has an action plan, and progress is reported every three months, as a target, until it is finished.
  - rule: DU-K-02
    says: The Secretary of State and Ofsted must be notified of the death of a looked-after child.
    cites: Framework, Referral
    level: remind
  - rule: DU-K-07
    says: The adult or their advocate, and others, are given the reasons for any delay in writing.
    cites: Framework, Timescales
    level: refuse
  - rule: DU-M-04
    says: All information shared for a practice review is strictly confidential and shared securely.
    cites: Framework, Child Safeguarding Practice Reviews
    level: refuse
  - rule: DU-N-03
    says: The group or board that ratified the audit findings monitors progress against the action plan.
    cites: Framework, Feedback and Reporting
    level: remind
  - rule: DU-N-04
    says: The audit report goes to the Quality Assurance and Performance Sub Group, the contributing agencies and the partnership.
    cites: Framework, Feedback and Reporting
    level: remind
    assumed: The sub group, the agencies and the group or board that ratifies the findings read the report in the service. Members of the Executive cannot open the audit, so the Business Manager sends them the ratified report.
  - rule: DU-N-05
    says: Case reviews and their action plans are reported to the Learning and Improvement Sub Group, audits and their plans to the Quality Assurance and Performance Sub Group, and the evaluation of training to the Learning and Development Co-ordinator.
    cites: Framework, Measuring Impact and Outcomes
    level: remind
  - rule: DU-G-01
    says: A child's referral is followed by scoping, the Rapid Review meeting and a report to the national Panel. Once the Panel endorses the decision, any practice review or alternative review begins.
    cites: Framework, Rapid Reviews
    level: refuse
  - rule: DU-I-12
    says: If there is to be no practice review, the meeting decides whether an alternative review is appropriate.
    cites: Framework, The Rapid Review meeting
    level: refuse
  - rule: DU-I-05
    says: The Independent Chair reviews the outcome of the SAR rapid review.
    cites: Framework, Referrals
    level: refuse
  - rule: DU-K-06
    says: The family is notified by the Independent Chair or a senior professional from a statutory partner.
    cites: Framework, Timescales
    level: remind
  - rule: DU-I-08
    says: The Board decides whether to publish the full report or a summary.
    cites: Framework, Timescales
    level: refuse
  - rule: DU-F-10
    says: The Business Unit can advise on referrals for a Safeguarding Adult Review.
    cites: Framework, Referrals
    level: inform
  - rule: DU-E-13
    says: A Safeguarding Adult Review does not blame any organisation or person, and is not an alternative to a complaint.
    cites: "Framework, Safeguarding Adult Reviews"
    level: inform
  - rule: DU-E-11
    says: A well-conducted rapid review may avoid the need for a further review, and the national Panel may accept it as the completed review.
    cites: Framework, Rapid Review
    level: inform
  - rule: DU-A-11
    says: The rapid review is carried out by a standing group, if there is one. Otherwise, an extraordinary meeting is convened.
    cites: Framework, Setting the date
    level: inform
  - rule: DU-D-01
    says: An extraordinary meeting may be held by telephone or video only where this is essential to meet the timescales.
    cites: Framework, Setting the date
    level: warn
  - { rule: DU-K-08, says: "Immediate safeguarding concerns that an audit finds are shared promptly.", cites: "Framework, Multi Agency Case File Audits", level: inform }
  - { rule: DU-M-02, says: "Papers are shared before the meeting where possible, but may be tabled.", cites: "Framework, Documentation", level: inform }
  - { rule: DU-I-03, says: "The national Panel may accept a rapid review as the completed review.", cites: "Framework, Sharing the outcome", level: inform }
  - { rule: DU-G-10, says: "The SAR Panel reviews progress, addresses immediate risks, identifies learning, guides the reviewer and reviews drafts.", cites: "Framework, Timescales", level: inform }
  - { rule: DU-G-07, says: "For a practice review, the Business Unit collates further information from partners if it is needed.", cites: "Framework, Child Safeguarding Practice Reviews", level: inform }
  - { rule: DU-F-11, says: "The local authority's notification is separate from the referral.", cites: "Framework, Documentation", level: inform }
  - { rule: DU-E-09, says: "The partnership holds practice reviews, alternative reviews, adult reviews and audits, and notes single-agency reviews.", cites: "Framework, Contents", level: inform }
  - { rule: DU-B-05, says: "The safeguarding partners commission the reviewer of a practice review.", cites: "Framework, Child Safeguarding Practice Reviews", level: inform }
  - { rule: DU-B-04, says: "A Safeguarding Adult Review has an independent reviewer, who is guided by the SAR Panel.", cites: "Framework, Timescales", level: inform }
  - { rule: DU-A-10, says: "The Independent Chair signs off scoping, reviews outcomes, agrees reviews and notifies families.", cites: "Framework, Referrals", level: inform }
  - { rule: DU-A-09, says: "The Business Unit receives and screens referrals, and collates information.", cites: "Framework, Referrals", level: inform }
  - { rule: DU-E-12, says: "A rapid review is held for incidents that may lead to a national or local review.", cites: "Framework, Rapid Review", level: inform }
  - { rule: DU-L-05, says: "Agencies give priority to the scoping work.", cites: "Framework, Initial Scoping", level: inform }
  - { rule: DU-N-06, says: "Learning is turned into actions that bring lasting improvement.", cites: "Framework, Aims", level: inform }
  - { rule: DU-O-10, says: "Dudley has systems to share the learning from Safeguarding Adult Reviews.", cites: "Framework, Adult Legislation", level: inform }
  - { rule: DU-P-04, says: "Partners may also publish a report on their own websites.", cites: "Framework, Learning", level: inform }
  - { rule: DU-T-02, says: "All partners use one audit tool. For children, it follows the key elements of Ofsted's inspection audit framework.", cites: "Framework, Multi Agency Case File Audits", level: inform, assumed: "The framework does not include the tool. The suggested questions and grades follow Ofsted's themes, and the lead can change them before an audit is sent." }
  - { rule: DU-T-08, says: "All agencies contribute to multi-agency audits.", cites: "Framework, Multi Agency Case File Audits", level: remind }
  - { rule: DU-T-04, says: "Each agency answers from its own perspective, using only its own records.", cites: "Framework, Multi Agency Case File Audits", level: inform }
  - { rule: DU-U-01, says: "The framework was approved on 23 February 2021 and was due for review in April 2021.", cites: "Framework, Version Control", level: inform }
  - { rule: DU-U-02, says: "The priorities for 2020 to 2022 are neglect, preventing harm and exploitation, each across the life course.", cites: "Framework, Priorities", level: inform }
  - { rule: DU-U-03, says: "The framework sets out its aims and the outcomes expected from following it.", cites: "Framework, Aims", level: inform }
  - { rule: DU-U-04, says: "The law provides for reviews at two levels, national and local.", cites: "Framework, Children's legislation", level: inform }
  - { rule: DU-U-05, says: "The partnership learns from practice, shares good practice and builds a culture of working together.", cites: "Framework, Aims", level: inform }
  - { rule: DU-F-01, says: "Any organisation can make a referral, with the agreement of its safeguarding lead.", cites: "Framework, Referral", level: refuse }
  - { rule: DU-L-09, says: "The letter briefly outlines the referral and explains the purpose of the scoping.", cites: "Framework, Initial scoping", level: remind }
  - { rule: DU-G-04, says: "The Rapid Review template is completed and agreed at the meeting.", cites: "Framework, The Rapid Review meeting", level: remind }
  - { rule: DU-F-09, says: "All referrals for a Safeguarding Adult Review must be submitted securely.", cites: "Framework, Referrals", level: remind }
  - { rule: DU-M-09, says: "A review produces an overview report and a draft summary report.", cites: "Framework, Process", level: warn }
  - { rule: DU-M-08, says: "The report should provide a sound analysis of what happened, why, and what action is needed. It should be written in plain English and contain findings of practical value.", cites: "Framework, Learning", level: remind }
