# Kent's policy on rapid reviews and practice reviews.

partnership: kent
name: Kent Safeguarding Children Multi-Agency Partnership
version: 9
in force from: 2020-03-09
changes: >-
  Ninth version.
  A referral can give an NHS number. Agencies are told the lawful basis of a new request.
  Every chronology has an optional time.
  Most of the steps and questions that nobody was asked any more are removed, so an integration can no longer send them. Earlier answers stay in the case history.
  A rule that only those steps and questions enforced is now a reminder.

documents:
  Framework: KSCMP Practice Improvement Framework, 2020
  Working Together: Working Together to Safeguard Children
  Government guidance: Guidance on GOV.UK
  Panel website: Website of the Child Safeguarding Practice Review Panel
  Suggested practice: Practice suggested in Candour's help

national documents: [Working Together, Government guidance, Panel website]
national rules: [KE-E-01, KE-E-04, KE-E-05, KE-E-06, KE-F-01, KE-G-12, KE-H-01, KE-H-07, KE-K-05, KE-K-06, KE-L-12, KE-P-01, KE-P-02, KE-P-04, KE-R-01]

calendar:
  bank holidays: england-and-wales
  day of receipt: day 1
  assumed: The timetable does not say whether it uses working days. We have assumed that it does, with the day of receipt as day 1, because “within 9 days” falls on day 10.

words:
  case reference: KE
  rapid review: Rapid Review
  case panel: Rapid Review Group
  business unit: Partnership Team
  statutory review: Local Child Safeguarding Practice Review
  scoping return: Agency summary

tags:
  local-authority: the local authority
  health-partner: the health partner
  police: the police
  safeguarding-partner: the safeguarding partners
  business-unit: the business unit
  scrutineer: the scrutineer
  outside-partnership: organisations outside the partnership

agencies:
  county-council: { name: Kent County Council, is: [local-authority, safeguarding-partner] }
  icb: { name: NHS Kent and Medway Integrated Care Board, is: [health-partner, safeguarding-partner], follows: Kent and Medway Clinical Commissioning Group }
  kent-police: { name: Kent Police, is: [police, safeguarding-partner] }
  hospitals: { name: Hospital trusts }
  community-health: { name: Community health services }
  mental-health: { name: Mental health services }
  education: { name: Schools and colleges }
  district-councils: { name: District councils }
  probation: { name: Probation Service }
  youth-justice: { name: Youth justice services }
  general-practice: { name: GP surgeries }
  other-areas: { name: Other areas, is: outside-partnership }

posts:
  partnership-manager: { name: Partnership Team Manager, is: business-unit }
  partnership-scrutineer: { name: Independent Scrutineer, is: scrutineer }
  board-chair: { name: Chair of the Executive Board }
  practice-review-contact:
    name: practice review single point of contact
    in every agency: yes
    rule: KE-A-05
    says: Each agency has a single point of contact for practice reviews. The request goes to that person.
    cites: Framework, Timetable
    level: remind
  strategic-safeguarding-lead:
    name: strategic safeguarding lead
    in every agency: yes
    rule: KE-A-07
    says: Each agency has a strategic safeguarding lead, with whom disputes about information requests are resolved.
    cites: Framework, Information sharing
    level: remind
  director-integrated: { name: Director of Integrated Children's Services (social work lead), agency: county-council }
  detective-superintendent: { name: "Detective Superintendent, Protecting Vulnerable People", agency: kent-police }
  detective-chief-inspector: { name: "Detective Chief Inspector, Protecting Vulnerable People", agency: kent-police }
  designated-doctor: { name: Designated Doctor, agency: icb }
  designated-nurse: { name: Designated Nurse, agency: icb }
  independent-reviewer:
    name: Independent Reviewer
    per review: yes
    rule: KE-R-01
    says: The safeguarding partners commission and supervise the reviewers of local reviews.
    cites: "Framework, Commissioning a reviewer"
    level: refuse

national panel: national-panel
outside:
  national-panel: Child Safeguarding Practice Review Panel
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

facts:
  child-name: { name: Name of the child, takes: short text, means: name of the subject }
  born: { name: Date of birth, takes: date, means: date of birth of the subject }
  nhs-number: { name: NHS number, hint: "It has 10 digits, and helps health services to find their records.", takes: short text, means: NHS number of the subject }
  incident-on: { name: Date of the incident, takes: date, means: date of the incident, event: the incident happened, personal: no }
  council-aware: { name: When the local authority became aware, takes: date and time, means: something else, event: the local authority became aware, not before: incident-on, personal: no }
  panel-notified: { name: The local authority has notified the national Panel, takes: yes or no, means: something else, personal: no }
  panel-notified-on: { name: Date the national Panel was notified, hint: "If you leave this blank, we will use the date of this referral.", takes: date, means: something else, not before: incident-on, personal: no }
  abuse: { name: Abuse or neglect, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, means: something else, personal: no }
  died: { name: The child died, takes: yes or no, means: whether the subject died, personal: no }
  seriously-harmed:
    name: The child was seriously harmed
    hint: This includes impairment of physical health, and serious or long-term impairment of mental health or of intellectual, emotional, social or behavioural development. A child who recovers may still have been seriously harmed.
    takes: yes or no
    means: whether the subject was seriously harmed
    personal: no
  place: { name: Where it happened, one of: { our-area: In Kent, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }, means: something else, personal: no }
  normally-resident: { name: Normally lives in Kent, takes: yes or no, means: something else, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, means: something else about the subject, personal: no }
  improvements: { name: "The case highlights, or may highlight, improvements needed to safeguard children", takes: yes or no, means: something else, personal: no }
  recurrent-themes: { name: "The case highlights, or may highlight, recurrent themes", takes: yes or no, means: something else, personal: no }
  agencies-together: { name: The case raises concerns about how two or more agencies worked together, takes: yes or no, means: something else, personal: no }
  panel-suggested: { name: The national Panel has concluded that a local review may be more appropriate, takes: yes or no, means: something else, personal: no }
  one-agency: { name: There is concern about the actions of a single agency, takes: yes or no, means: something else, personal: no }
  no-agency: { name: "No agency was involved, and this is a cause for concern", takes: yes or no, means: something else, personal: no }
  several-areas: { name: "More than one local authority, police or health area was involved", takes: yes or no, means: something else, personal: no }
  information-refused: { name: An agency disputes a formal request for information or has not complied with it, takes: yes or no, means: something else, personal: no }
  institutional-setting: { name: The case raises safeguarding issues in an institutional setting, hint: "This includes children's homes, secure children's homes, other residential settings, custody and any other place of detention.", takes: yes or no, means: something else, personal: no }
  errors-found: { name: The review found actual or potential errors or violations, takes: yes or no, means: something else, personal: no }
  panel-response:
    name: The national Panel's response to the decision
    one of: { agrees: It agrees, disagrees: It disagrees, more-information: It asks for more information }
    means: whether the national Panel disagrees
    yes if: [disagrees]
    personal: no
  panel-feedback: { name: The national Panel's feedback, takes: text, means: something else }

bodies:
  rapid-review-group:
    name: Rapid Review Group
    also called: [RRG]
    rule: KE-A-01
    says: The members are senior representatives of the local authority, the police and health, together with the Partnership Team Manager.
    cites: "Framework, Appendix B"
    level: refuse
    assumed: The Partnership Team Manager has no vote and does not count towards a quorum.
    seats:
      local-authority: { name: Local authority, agency: county-council, held by: director-integrated }
      police: { name: Police, agency: kent-police, held by: [detective-superintendent, detective-chief-inspector] }
      health: { name: Health, agency: icb, held by: [designated-doctor, designated-nurse] }
      team-manager: { name: Partnership Team Manager, held by: partnership-manager, counts: no, votes: no }
    chair:
      rule: KE-B-01
      also carries: [KE-B-02]
      says: The chair rotates between the safeguarding partners each year. The local authority chairs in the first year.
      cites: Framework, Introduction
      level: remind
      assumed: The order of rotation is the local authority, the police, then health.
      rotates: [county-council, kent-police, icb]
      every: 1 year
      since: 2020-03-09
    quorum: not set
    recommended quorum: { each of: [local-authority, police, health-partner], online: counts, adopted: no }
    decides by:
      rule: KE-J-01
      says: Any disagreement within the Rapid Review Group is referred to the Chair of the Executive Board.
      cites: "Framework, Decision making"
      level: refuse
      way: agreement of all present
    agenda:
      implementation: { name: Progress on actions from reviews, rule: KE-N-05, shows: open actions }
    duties:
      scrutiny:
        duty: Process and decisions of the Rapid Review Group scrutinised
        opens: decision-audit
        who: partnership-scrutineer
        tells: [the Executive Board]
        rule: KE-Q-01
        says: Every six months the Independent Scrutineer reviews the Rapid Review Group's process and decisions, and reports to the Executive Board.
        cites: Framework, Decision making
        level: remind
        assumed: The six months run from the previous review.
        every: 6 months
        from the last time: yes

  practice-review-group:
    name: Practice Review Group
    also called: [PRG]
    rule: KE-A-02
    says: The members are the safeguarding partners, senior managers from relevant agencies, a lay member and any other agency appropriate to the case.
    cites: Framework, Introduction
    level: refuse
    seats:
      local-authority: { name: Local authority, agency: county-council, places: 3 }
      police: { name: Police, agency: kent-police, places: 3 }
      health: { name: Health, agency: icb, places: 3 }
      agencies: { name: Other agencies, places: 10 }
      lay-member: { name: Lay member }
    chair: not set
    quorum: not set
    decides by: not set

ladders:
  group-disagreement:
    name: Disagreement within the Rapid Review Group
    rule: KE-J-01
    rungs: [{ who: board-chair }]

duties:
  yearly-report:
    duty: Yearly report published
    who: partnership-manager
    opens: partners-yearly-report
    rule: NA-C-30
    every: 12 months
    from the last time: yes

# Duties that apply to every case, whichever group considers it.
case duties:
  care-death-notice:
    duty: Notice of the death of a looked-after child
    task: Notify the Secretary of State and Ofsted of the death
    done: Secretary of State and Ofsted notified of the death
    who: local-authority
    when: { all of: [{ fact: died }, { fact: looked-after }] }
    rule: KE-E-05
    also carries: [KE-K-06]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The framework does not set a deadline.
  family-promises:
    duty: Promises to the family kept
    task: Keep a promise to the family
    done: Promises to the family kept
    who: partnership-manager
    for each: promise
    rule: KE-S-02
    even when closed: yes
    set by case: The date is agreed with the family.

papers:
  rapid-review-drafts:
    name: Drafts of the review report
    review: rapid-review
    rule: KE-G-12
    drawn from: draft-report
    draft until: published
    seen by: [{ who: rapid-review-group }, { who: partnership-manager }, { who: safeguarding-partner }, { who: independent-reviewer }]
  practice-review-drafts:
    name: Drafts of the review report
    review: practice-review
    rule: KE-G-12
    drawn from: draft-report
    draft until: published
    seen by: [{ who: practice-review-group }, { who: partnership-manager }, { who: safeguarding-partner }, { who: independent-reviewer }]
  case-report: { name: Case report, review: rapid-review, rule: KE-M-06, drawn from: [referral, agency-summaries] }

reviews:
  rapid-review:
    name: Rapid Review
    concept: rapid review
    measured by: [outcome-to-panel]
    rule: KE-E-04
    also carries: [KE-E-10]
    says: The Rapid Review Group carries out a rapid review of every case notified to the national Panel. Other cases go to the Practice Review Group.
    cites: Framework, Duty to notify
    level: refuse
    for: [{ fact: panel-notified }, { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }]
    otherwise: If a child's case was not notified to the national Panel, refer it to the Practice Review Group. Refer an adult's case to the Kent and Medway Safeguarding Adults Board.
    tests:
      notification:
        name: Duty to notify
        rule: KE-E-01
        says: Abuse or neglect is known or suspected, and the child died or was seriously harmed in Kent, or outside England while normally resident in Kent.
        cites: Framework, Duty to notify
        level: inform
        strength: must meet
        all of:
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
          - any of:
              - { fact: place, is: our-area }
              - all of: [{ fact: normally-resident }, { fact: place, is: outside-england }]
      must-weigh:
        name: Criteria that must be taken into account
        rule: KE-E-06
        says: The safeguarding partners must take into account any improvements needed, recurrent themes, concerns about how agencies worked together and the view of the national Panel.
        cites: Framework, Criteria
        level: refuse
        strength: must weigh
        any of: [{ fact: improvements }, { fact: recurrent-themes }, { fact: agencies-together }, { fact: panel-suggested }]
      have-regard:
        name: Other circumstances to consider
        rule: KE-E-07
        says: The safeguarding partners should have regard to concerns about a single agency, a lack of agency involvement, the involvement of more than one area and issues in institutional settings.
        cites: Framework, Criteria
        level: refuse
        strength: have regard
        any of: [{ fact: one-agency }, { fact: no-agency }, { fact: several-areas }, { fact: institutional-setting }]
      care-death:
        name: Death of a looked-after child
        rule: KE-E-05
        says: The Secretary of State and Ofsted must be notified when a looked-after child dies, whatever the cause. This does not always lead to a rapid review.
        cites: Framework, Duty to notify
        level: refuse
        assumed: Only the notification is required. A rapid review follows if the local authority has also notified the national Panel.
        strength: have regard
        all of: [{ fact: died }, { fact: looked-after }]
    referral:
      event: the notification was received
      rule: KE-F-02
      says: The local authority must also report the incident to the partnership within 5 working days, using the online form.
      cites: Framework, Duty to notify
      level: refuse
      by: [local-authority]
      facts: [child-name, born, nhs-number, incident-on, council-aware, panel-notified-on, abuse, died, seriously-harmed, place, normally-resident, looked-after]
      warnings:
        - when: { fact: place, is: elsewhere-in-england }
          advice: The incident was elsewhere in England, so that area normally leads the review. If you are making the referral, you can still send it to us. Say where it happened, and tell that area’s safeguarding partnership too. Our own deadlines start unless our business unit takes it as a “Review led by another area”.
          rule: NA-C-11
          says: The area where the incident happened notifies the national Panel and leads the rapid review, working with the child's home area.
          cites: Panel website, Questions and answers 2026
          level: warn
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview and starts the draft report.", takes: text, means: account of what happened }
        panel-notified: { must be: yes, rule: KE-E-04, replaced by: the record }
        national-reference: { name: What is the national Panel's reference?, hint: "This is the reference for the serious incident notification. The Panel's online form asks for the date, time and place of the incident, and each child's age, health and address.", takes: short text, means: something else, personal: no, rule: KE-F-02 }
        initial-assessment:
          name: Which key areas should the rapid review consider?
          takes: text
          rule: KE-F-03
          says: The notification includes an initial assessment of the key areas for the rapid review to consider.
          cites: Framework, Duty to notify
          level: refuse
        long-term-impairment: { name: "Is any impairment likely to be long-term?", hint: "Consider this even if it is not obvious yet. A child who recovers may still have been seriously harmed.", takes: text }
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication, Actions]
    steps:
      national-notification:
        duty: National Panel notified
        task: Notify the national Panel
        done: National Panel notified
        event: the national Panel was notified
        who: local-authority
        done by referral: yes
        done on: panel-notified-on
        rule: KE-F-01
        says: The local authority is responsible for notifying the national Panel.
        cites: Framework, Duty to notify
        level: refuse
        tells: national-panel
        limits:
          - rule: KE-H-01
            says: The local authority must notify the national Panel and the partnership within 5 working days of becoming aware of the incident.
            cites: Framework, Duty to notify
            level: remind
            assumed: The main text counts from becoming aware of the incident, but the timetable counts from the incident itself. We have followed the main text. The date on which the partnership was notified is used for both notifications, unless a different date is recorded.
            within: 5 working days
            closed office days count: yes
            of: council-aware
      summaries-requested:
        duty: Agency summaries requested
        task: Request agency summaries
        done: Agency summaries requested
        event: the agency summaries were requested
        who: partnership-manager
        guidance:
          - "Ask every agency that has been involved with the child or family."
          - "If an agency disputes the request or does not comply, record this under “Manage case”, “Change case details”. The Rapid Review Group then takes it up."
        stage: Agency returns
        milestone: Requests
        needed until: decision
        requests: agency-summaries
        rule: KE-A-05
        also carries: [KE-L-05, KE-L-10]
        tells: [practice-review-contact]
        asks:
          lawful-basis: { name: "What is the lawful basis for this request?", hint: "Consider information law and the Information Commissioner's guidance. Ask only for what the review needs. Agencies will read your answer.", takes: text, means: legal basis of the request }
        limits:
          - rule: KE-H-02
            says: The Partnership Team sends the request on day 1, on receipt of the notification.
            cites: Framework, Timetable
            level: remind
            by: day 1
            of: referral
      agency-summaries:
        duty: Agency summaries returned
        task: Send your agency summary
        done: Agency summary received
        event: the agency summaries were received
        who: each involved agency
        guidance:
          - "Share only what the review needs, check that it is about the right person, and separate fact from opinion."
          - "You may share information without consent where necessary. Record your decision and reasons under your own agency's procedures."
        stage: Agency returns
        milestone: Returns
        needed until: decision
        after: [summaries-requested]
        rule: KE-G-01
        also carries: [KE-L-01]
        answers:
          summary: Agency summary
          death-forms: Child death overview forms instead of a summary
          nothing-held: No information held
          not-involved: Not involved
        asks:
          involvement: { name: "What does your agency know about the child and family, and how was it involved?", hint: Give a concise summary of the facts. A detailed chronology is not needed., takes: text, means: involvement of the agency, for: summary, rule: KE-L-02 }
          summary-learning: { name: "What learning have you identified, either new or repeated from previous reviews?", takes: text, for: summary, rule: KE-L-02 }
          summary-action: { name: What action has your agency already taken?, takes: text, for: summary, rule: KE-L-02 }
          summary-recommendations: { name: What further action do you recommend?, takes: text, for: summary, rule: KE-L-02 }
          key-events:
            name: Key events
            hint: Add only the significant contacts. They are merged with those of the other agencies. A full chronology is not needed.
            takes: chronology
            for: summary
            columns: { day: Date, time: Time, event: What happened, meaning: Response or outcome, comment: Agency's comment, subject-seen: "Was the child seen?" }
          died:
            for: death-forms
            must be: yes
            rule: KE-L-04
            says: Agency summaries are required unless the notification is about a child's death.
            cites: Framework, Initial scoping
            level: refuse
          good-enough:
            name: Are the forms detailed enough to support a discussion and recommendations?
            takes: yes or no
            personal: no
            for: death-forms
            must be: yes
            rule: KE-L-03
            says: Where a child has died, the child death overview forms may be used instead of a summary if they contain enough detail.
            cites: Framework, Initial scoping
            level: refuse
            assumed: The Partnership Team decides this with the chair of the Rapid Review Group.
        limits:
          - rule: KE-H-03
            also carries: [KE-H-08]
            says: Agencies return their summaries within 9 days, by day 10.
            cites: Framework, Timetable
            level: remind
            assumed: The 9 days run from receipt of the notification, so agencies have less time if the request is sent late.
            by: day 10
            of: referral
      collated:
        duty: Summaries collated into a case report
        task: Collate the agency summaries
        done: Agency summaries collated
        who: partnership-manager
        done with: agency-summaries
        stage: Agency returns
        needed until: decision
        after: [summaries-requested]
        rule: KE-G-01
        also carries: [KE-M-06]
        asks: { information-refused: {} }
        limits:
          - rule: KE-H-04
            says: The Partnership Team collates the summaries on day 11.
            cites: Framework, Timetable
            level: remind
            by: day 11
            of: referral
      information-dispute:
        decision: Dispute about an information request
        task: Record the outcome of the information dispute
        done: Outcome of the information dispute recorded
        event: the group considered the information dispute
        who: rapid-review-group
        guidance: ["Try to resolve it with the agency's strategic safeguarding lead before it goes to the safeguarding partners."]
        when: { fact: information-refused, if not known: no }
        after: [summaries-requested]
        rule: KE-J-02
        says: If an agency disputes or does not comply with a formal information request, the Rapid Review Group seeks to resolve this with the agency's strategic safeguarding lead. If it cannot be resolved promptly, it is escalated to the safeguarding partners for formal action.
        cites: Framework, Information sharing
        level: refuse
        options:
          resolved: { name: Resolved with the safeguarding lead, counts as: resolved }
          not-resolved: { name: Not resolved promptly }
        if they disagree: not set
        asks:
          lead-spoken-with: { name: Which strategic safeguarding lead did the group contact?, takes: short text, rule: KE-J-02 }
        set by case: As soon as possible. The framework does not set a deadline.
      formal-action:
        duty: Formal action by the safeguarding partners
        task: Take formal action on the information request
        done: Formal action taken
        who: safeguarding-partner
        guidance: ["The safeguarding partners may take legal action if information is withheld without good reason."]
        after: [{ information-dispute: not-resolved }]
        rule: KE-J-02
        set by case: The framework does not set a deadline.
        asks:
          action-kind: { name: What action did the partners take?, one of: { legal-action: Legal action, other: Other formal action }, personal: no }
      papers-sent:
        duty: Report sent to the Rapid Review Group
        task: Send the papers to the Rapid Review Group
        done: Papers sent to the Rapid Review Group
        event: the report was sent
        who: partnership-manager
        guidance: ["Attach the local authority's serious incident notification to the case, so that it is in the pack."]
        stage: Decision
        milestone: Pack
        needed until: decision
        done by sending papers: decision
        after: [collated]
        rule: KE-G-01
        tells: rapid-review-group
        asks:
          referral-in-pack: { name: Is the notification form in the pack?, takes: yes or no, prefill: whether the referral is in the pack, personal: no, must be: yes, rule: KE-M-01 }
          notification-in-pack: { name: Is the local authority's serious incident notification in the pack?, takes: yes or no, personal: no, must be: yes, rule: KE-M-01 }
          returns-in-pack: { name: Are all the agency summaries in the pack?, takes: yes or no, prefill: whether all returns are in the pack, personal: no, must be: yes, rule: KE-M-01 }
        limits:
          - rule: KE-H-05
            says: The Partnership Team sends the report to members on day 12.
            cites: Framework, Timetable
            level: remind
            by: day 12
            of: referral
      decision:
        decision: Rapid review decision
        task: Record the decision
        done: Decision recorded
        event: the Rapid Review Group made its decision
        who: rapid-review-group
        guidance:
          - "Consider the case against the criteria in Working Together. Meeting them does not mean that a review must be held."
          - "Discuss the children's safety, the learning so far and your reasons on a national review. These are written in the report."
        takes a reason: [{ rule: KE-D-02, says: A meeting is held by telephone or video only where this is essential to meet the timescale., cites: "Framework, Timetable", level: warn, held: online }]
        stage: Decision
        milestone: Meeting
        after: [national-notification, papers-sent]
        rule: KE-I-01
        also carries: [KE-G-01]
        says: The members of the Rapid Review Group decide the outcome of the rapid review.
        cites: "Framework, Strategic leadership and governance"
        level: refuse
        limits:
          - rule: KE-H-06
            also carries: [KE-D-01]
            says: The Rapid Review Group meets and decides on day 14.
            cites: Framework, Timetable
            level: remind
            by: day 14
            of: referral
        options:
          lcspr: { name: Local child safeguarding practice review, called: Local child safeguarding practice review, counts as: statutory-review, leads to: child review }
          alternative: { name: Alternative learning review, called: Alternative learning review, counts as: learning-review }
          none: { name: No review, counts as: no-further-action }
        if they disagree: group-disagreement
        asks:
          improvements: { rule: KE-E-06 }
          recurrent-themes: { rule: KE-E-06 }
          agencies-together: { rule: KE-E-06 }
          panel-suggested: { rule: KE-E-06 }
          one-agency: { rule: KE-E-07 }
          no-agency: { rule: KE-E-07 }
          several-areas: { rule: KE-E-07 }
          institutional-setting: { rule: KE-E-07 }
          other-reviews:
            name: Is the case linked to a safeguarding adult review or a domestic homicide review?
            one of: { none: Neither, adult: A safeguarding adult review, domestic: A domestic homicide review, both: Both }
            personal: no
            rule: KE-E-11
            says: Each case is considered individually, with due regard to any linked safeguarding adult review or domestic homicide review.
            cites: Framework, Criteria
            level: refuse
          reasons:
            name: Are the criteria for a local review met? Give your reasons
            hint: If there is to be no practice review, say why there is no further learning to be gained.
            takes: text
            means: reasons for the decision
            rule: KE-I-04
            also carries: [KE-I-05]
            says: Clear reasons must be given for the decision and for the recommendation on a national review.
            cites: Framework, Rapid Review meeting
            level: refuse
          national-review:
            name: Is a national review needed?
            takes: yes or no
            personal: no
            rule: KE-I-03
            says: The group decides whether to hold a practice review, an alternative learning review or no review, and recommends whether a national review is needed.
            cites: Framework, Rapid Review meeting
            level: refuse
          national-review-reasons: { name: What are the reasons for your view on a national review?, takes: text, rule: KE-I-04, replaced by: the report }
          why-no-more-learning:
            name: Why is there no further learning to be gained?
            replaced by: the record
            takes: text
            for: [alternative, none]
            rule: KE-I-05
            says: If the group decides against a practice review, it must explain why there is no further learning to be gained.
            cites: Framework, Rapid Review meeting
            level: refuse
          children-safe: { name: What immediate safeguarding arrangements are in place for any children involved?, takes: text, means: how people are being kept safe, rule: KE-G-04, replaced by: the report }
          case-facts: { name: What happened?, takes: text, rule: KE-G-04, replaced by: the record }
          agencies-missing:
            name: Did any agency that you would expect to contribute not take part, and why?
            replaced by: the report
            hint: Enter “none” if all the expected agencies took part.
            takes: text
            prefill: agencies that did not take part
            rule: KE-L-06
            says: The record must explain the absence of any agency that would usually be expected to contribute.
            cites: Framework, Rapid Review meeting
            level: refuse
          learning:
            name: What learning has been identified, either new or repeated from previous reviews?
            replaced by: the report
            takes: text
            rule: KE-G-03
            says: The rapid review concludes with the learning identified, action already taken, any further recommendations and the decision.
            cites: "Framework, Appendix B"
            level: refuse
          learning-spread:
            name: How will the learning be shared?
            replaced by: the report
            takes: text
            rule: KE-O-04
            says: The meeting must record how any immediate learning will be shared.
            cites: Framework, Rapid Review meeting
            level: refuse
          more-learning: { name: What potential is there for additional learning?, hint: Enter “none” if there is none., takes: text, for: [lcspr, alternative], rule: KE-G-04, replaced by: the report }
          action-taken: { name: What action has already been taken?, takes: text, rule: KE-G-03, replaced by: the report }
          recommendations: { name: What further action is recommended?, takes: text, means: recommendations of the review, rule: KE-G-03, replaced by: the report }
      minutes-confirmed: { duty: Minutes of the Rapid Review Group confirmed, task: Have the minutes confirmed, done: Minutes confirmed, who: partnership-manager, after: [decision], rule: KE-D-03, done by confirming minutes: decision, even when closed: yes, set by case: The framework does not set a deadline. }
      outcome-to-panel:
        duty: Outcome sent to the national Panel
        task: Send the outcome to the national Panel
        done: Outcome sent to the national Panel
        event: the outcome was sent to the national Panel
        who: chair of rapid-review-group
        guidance:
          - "Send the report with its covering letter and any supporting documents."
          - "A good report says what happened, why professionals decided as they did, how agencies worked together, whether any shortcomings are common, what should be done differently and how agencies will learn."
        stage: Decision
        clock: Report due with the national Panel
        milestone: Report
        after: [decision]
        rule: KE-B-03
        also carries: [KE-I-02, KE-K-05]
        says: The chair of the Rapid Review Group is responsible for sending its decisions to the national Panel.
        cites: "Framework, Strategic leadership and governance"
        level: refuse
        tells: national-panel
        limits:
          - rule: KE-H-07
            says: The chair sends the outcome to the national Panel on day 15.
            cites: Framework, Timetable
            level: remind
            by: day 15
            closed office days count: yes
            of: referral
        must contain:
          what-happened:
            name: A brief overview of what happened and the context
            replaced by: guidance
            rule: KE-G-06
            says: A good report sets out what happened, why professionals made the decisions they did, how agencies worked together, whether any shortcomings are common in practice, what would need to be done differently and how agencies will learn from the case.
            cites: "Framework, Decision making"
            level: warn
          why-decided: { name: Why professionals made the decisions they did, rule: KE-G-06, replaced by: guidance }
          how-together: { name: "How agencies worked together, and any shortcomings", rule: KE-G-06, replaced by: guidance }
          common-practice: { name: Whether any shortcomings are common in practice, rule: KE-G-06, replaced by: guidance }
          done-differently: { name: What would need to be done differently, rule: KE-G-06, replaced by: guidance }
          how-learned: { name: What needs to happen for agencies to learn from the case, rule: KE-G-06, replaced by: guidance }
      reviewer-commissioned:
        duty: Reviewer commissioned
        task: Commission a reviewer
        done: Reviewer commissioned
        who: safeguarding-partner
        guidance: ["The safeguarding partners supervise the review's progress and quality. Once a reviewer is appointed, put any request to them in writing.", "If you replace the reviewer of a practice review, notify the national Panel."]
        appoints: independent-reviewer
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        rule: KE-B-04
        says: The safeguarding partners must consider whether the reviewer has any real or perceived conflict of interest.
        cites: "Framework, Commissioning a reviewer"
        level: refuse
        assumed: A conflict of interest does not rule out a reviewer, but the safeguarding partners must record their reasons for going ahead.
        answers: { no-conflict: No conflict of interest, conflict: A real or perceived conflict of interest }
        asks:
          despite-conflict: { name: Why is this reviewer being commissioned despite the conflict of interest?, takes: text, for: conflict, rule: KE-B-04 }
          knows-reviews:
            name: Does the reviewer have relevant professional knowledge, and the ability to engage with practitioners, children and families?
            takes: yes or no
            personal: no
            rule: KE-M-05
            says: The safeguarding partners consider six criteria before commissioning a reviewer.
            cites: "Framework, Commissioning a reviewer"
            level: refuse
            assumed: Each criterion must be considered, but no single answer rules out a reviewer.
          knows-research: { name: Does the reviewer understand the relevant safeguarding research?, takes: yes or no, personal: no, rule: KE-M-05 }
          sees-complexity: { name: Does the reviewer recognise the complex circumstances in which practitioners work together?, takes: yes or no, personal: no, rule: KE-M-05 }
          without-hindsight: { name: "Can the reviewer understand practice from the viewpoint of those involved at the time, without hindsight?", takes: yes or no, personal: no, rule: KE-M-05 }
          tells-findings: { name: Can the reviewer communicate findings effectively?, takes: yes or no, personal: no, rule: KE-M-05 }
        set by case: The framework does not set a deadline.
      family-told: { duty: Family told about the review and the sharing of their information, task: Tell the family about the review, done: Family told about the review, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-02, for each: family member, also carries: [KE-S-05] }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-01, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-03, for each: practitioner, guidance: ["When they reply, add a note of what they said."] }
      method-agreed:
        duty: Method agreed
        task: Agree the method for the review
        done: Method agreed
        who: rapid-review-group
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        needed until: report-sign-off
        rule: KE-I-07
        says: The safeguarding partners agree the method for a review through the Rapid Review Group.
        cites: Framework, Conducting a review
        level: refuse
        assumed: The Practice Review Group agrees the method for its own cases.
        asks:
          review-method: { name: "Which method will be used, and why does it suit this case?", takes: text, rule: KE-G-07 }
          method-reach: { name: How will it analyse frontline practice and organisational structures?, takes: text, rule: KE-G-08 }
        set by case: The framework does not set a deadline.
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: partnership-manager
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        needed until: report-sign-off
        rule: KE-G-11
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: KE-G-11
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [rapid-review-group]
        set by case: The policy does not set a deadline.
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: partnership-manager
        stage: Review
        after: [terms-drafted]
        rule: KE-G-11
        needed until: report-sign-off
        requests: imrs-returned
        asks:
          lawful-basis: { name: "What is the lawful basis for this request?", hint: "Consider information law and the Information Commissioner's guidance. Ask only for what the review needs. Agencies will read your answer.", takes: text, means: legal basis of the request }
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: KE-G-11
        needed until: report-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: KE-G-11
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, event: What happened, meaning: Response or outcome, comment: Agency's comment, subject-seen: "Was the child seen?" }
        set by case: The date is given in the request.
        day set by: partnership-manager
      childs-account:
        duty: Account of the child's experience written
        task: Write the account of the child's experience
        done: Account of the child's experience written
        who: independent-reviewer
        after: [reviewer-commissioned]
        needed until: report-sign-off
        rule: KE-S-04
        asks:
          childs-experience:
            name: The child's experience
            takes: document
            rule: KE-S-04
            template: [The child's daily life, What the child said or showed, Identity and culture, The family context, Sources]
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: independent-reviewer
        guidance: ["Reflect the child's perspective and the family context. Write so that publication harms no child or adult at risk."]
        stage: Review
        after: [reviewer-commissioned]
        rule: KE-G-12
        asks:
          review-report:
            name: Review report
            takes: document
            rule: KE-G-12
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [rapid-review-group, each involved agency]
        set by case: The date is agreed with the author.
        day set by: partnership-manager
      report-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: rapid-review-group
        guidance: ["Check that the review is of satisfactory quality, and reflects the child's perspective and the family context."]
        stage: Review
        after: [draft-report]
        rule: KE-G-12
        also carries: [KE-Q-03]
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: KE-G-12, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: KE-G-12 }
        set by case: The policy does not set a deadline.
      final-report:
        duty: Final report completed
        task: Complete the final report
        done: Final report completed
        event: the final report was completed
        who: rapid-review-group
        stage: Review
        after: [reviewer-commissioned, { report-sign-off: signed-off }]
        rule: KE-G-12
        says: The final report must include a summary of the recommended improvements and an analysis of any systemic or underlying reasons.
        cites: "Framework, Expectations of the final report"
        level: refuse
        asks:
          improvements-summary: { name: What improvements does the report recommend?, takes: text, rule: KE-G-12 }
          underlying-reasons: { name: What systemic or underlying reasons does the report identify?, takes: text, rule: KE-G-12 }
          errors-found: {}
        set by case: The framework does not set a deadline.
      errors-passed-on:
        duty: Errors or violations passed on
        task: Pass the errors or violations to those accountable
        done: Errors or violations passed on
        who: partnership-manager
        when: { fact: errors-found, if not known: no }
        after: [final-report]
        rule: KE-E-14
        asks:
          errors-referred: { name: Who was told?, hint: "A review does not hold anyone to account. Use the agency's own lines of accountability, or the regulator.", takes: text, rule: KE-E-14 }
        set by case: The framework does not set a deadline.
      recommendations-made:
        duty: Recommendations agreed
        task: Agree the recommendations
        done: Recommendations agreed
        who: rapid-review-group
        makes: recommendations
        in place of: [recommended, recommended-to, recommended-by, recommended-outcome]
        stage: Actions
        after: [final-report]
        rule: KE-H-09
        also carries: [KE-N-01]
        says: Recommendations must be clear about what is required, from whom and by when, and focus on improving outcomes for children.
        cites: Framework, Recommendations
        level: refuse
        asks:
          recommended: { name: What action is required?, takes: text, rule: KE-H-09 }
          recommended-to: { name: "Which agencies are responsible, individually or jointly?", takes: text, rule: KE-H-09 }
          recommended-by: { name: When must it be completed?, takes: date, personal: no, rule: KE-H-09 }
          recommended-outcome: { name: How will it improve outcomes for children?, takes: text, rule: KE-H-09 }
        set by case: The framework does not set a deadline.
      action-plans:
        duty: Action plans produced
        task: Produce the action plans
        done: Action plans produced
        who: partnership-manager
        makes: actions
        in place of: [every-recommendation]
        action types: { single-agency: Single-agency, multi-agency: Multi-agency }
        stage: Actions
        after: [recommendations-made]
        rule: KE-N-03
        says: Single-agency and multi-agency action plans are produced to address the recommendations.
        cites: Framework, Recommendations
        level: refuse
        asks:
          every-recommendation: { name: Is every recommendation covered by a single-agency or multi-agency action?, takes: yes or no, personal: no, must be: yes, rule: KE-N-03 }
        set by case: The framework does not set a deadline.
      progress-reported:
        duty: Progress on actions reported to the safeguarding partners
        task: Report progress on actions to the safeguarding partners
        done: Progress reported to the safeguarding partners
        who: partnership-manager
        stage: Actions
        after: [action-plans]
        rule: KE-N-04
        also carries: [KE-N-02]
        says: The safeguarding partners receive regular reports on agencies' progress against their actions.
        cites: Framework, Recommendations
        level: remind
        assumed: Progress is reported every three months, as a target, until the plan is finished.
        tells: safeguarding-partner
        reports on actions: yes
        limits: [{ every: 3 months, of: action-plans, target: yes }]
      staff-briefed:
        duty: Staff briefed on the learning
        task: Brief your staff on the learning
        done: Staff briefed on the learning
        who: each involved agency
        guidance: ["Brief the staff whose work the review's learning affects, and say what has changed in their practice."]
        after: [final-report]
        rule: KE-O-02
        says: Agencies must make sure that their staff are fully briefed on the learning.
        cites: Framework, Embedding learning
        level: remind
        answers: { briefed: Briefed, nobody: Not relevant to our staff }
        asks:
          effect-on-practice:
            name: What evidence is there of an impact on frontline practice?
            takes: text
            for: briefed
            rule: KE-O-03
            says: Agencies provide evidence of the impact of the learning on frontline practice.
            cites: Framework, Embedding learning
            level: warn
        set by case: The framework does not set a deadline.
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: partnership-manager, rule: KE-N-05, also carries: [KE-O-03], for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: rapid-review-group, rule: KE-N-05, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: KE-N-05 } } }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: partnership-manager, after: [final-report], rule: KE-S-02, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: partnership-manager, after: [publication], rule: KE-S-02, also carries: [KE-P-05], for each: family member }
      practitioners-prepared: { duty: Practitioners prepared for publication, task: Prepare the practitioners for publication, done: Practitioners prepared for publication, who: partnership-manager, after: [publication], rule: KE-P-05, for each: practitioner }
      publication:
        decision: Publication decision
        task: Record the decision on publication
        done: Publication decision recorded
        event: the group decided on publication
        who: rapid-review-group
        stage: Publication
        after: [final-report]
        rule: KE-P-01
        says: The report must be published unless the safeguarding partners consider it inappropriate to do so.
        cites: Framework, Publication of the final report
        level: refuse
        assumed: The safeguarding partners make this decision in the group that is overseeing the case.
        options: { report: The report, improvements: The improvements only }
        if they disagree: group-disagreement
        asks:
          why-no-report: { name: Why is it inappropriate to publish the report?, takes: text, for: improvements, rule: KE-P-01 }
          improvements-published:
            name: What information about the improvements will be published?
            takes: text
            for: improvements
            rule: KE-P-02
            says: If the report is not published, the safeguarding partners must publish any information about the improvements that they consider appropriate.
            cites: Framework, Publication of the final report
            level: refuse
          impact-managed:
            name: How will the impact on children, family members, practitioners and others be managed?
            takes: text
            rule: KE-P-05
            says: The safeguarding partners consider how best to manage the impact of publication on those closely affected by the case.
            cites: Framework, Publication of the final report
            level: warn
        set by case: The framework does not set a deadline.
      publication-told:
        duty: National Panel notified of the publication decision
        task: Notify the national Panel of the publication decision
        done: National Panel notified of the publication decision
        who: chair of rapid-review-group
        stage: Publication
        after: [publication]
        rule: KE-K-05
        tells: national-panel
        set by case: The framework does not set a deadline.
      published:
        duty: Published
        task: Publish the report or improvements
        done: Report or improvements published
        event: the report or improvements were published
        who: partnership-manager
        guidance: ["Check that nothing you publish could harm the welfare of any child or adult at risk involved in the case."]
        stage: Publication
        clock: Publication due
        milestone: Publish
        after: [publication]
        publishes: { as: review, document: review-report, without the document if: [improvements], names the reviewer: yes, stays for: 12 months, rule: KE-P-04 }
        rule: KE-P-03
        says: The publication must name the reviewer.
        cites: Framework, Publication of the final report
        level: refuse
        asks:
          reviewer-named: { name: Does the publication name the reviewer?, takes: yes or no, personal: no, must be: yes, rule: KE-P-03, prefill: whether the reviewer is named }
          can-be-read-until:
            name: Until what date will it be publicly available?
            hint: It must be available for at least one year.
            takes: date
            prefill: earliest removal date
            personal: no
            rule: KE-P-04
            says: The publication must remain publicly available for at least one year.
            cites: Framework, Publication of the final report
            level: refuse
        limits:
          - rule: NA-C-24
            says: A local child safeguarding practice review is completed and published within 6 months.
            cites: Working Together, chapter 5
            level: remind
            assumed: The 6 months run from the decision to hold the review.
            when: { step: decision, came to: lcspr }
            within: 6 months
            of: decision
      panel-responded:
        duty: National Panel's response recorded
        task: Record the national Panel's response
        done: National Panel's response recorded
        who: partnership-manager
        guidance: ["Record this when the national Panel replies, and pass it on to the Executive Board."]
        after: [outcome-to-panel]
        rule: KE-Q-02
        says: The national Panel's feedback on each decision is recorded, and the Executive Board is informed of it.
        cites: "Framework, Decision making"
        level: remind
        tells: [Executive Board]
        asks: { panel-response: { rule: KE-Q-02 }, panel-feedback: { rule: KE-Q-02 } }
      others-informed:
        duty: Outcome shared
        task: Share the outcome
        done: Outcome shared
        who: partnership-manager
        guidance:
          - "Tell the Executive Board what the group decided."
          - "Agree the wording of the reasons with the safeguarding partners, then give it to the partners concerned and the family. Do not share case documents."
          - "The email to agencies does not give the reasons. Each agency decides whether it must notify its own inspectorate."
        after: [decision]
        rule: KE-K-02
        also carries: [KE-K-04, KE-I-06]
        says: Other agencies, including the referring agency, are informed of the outcome.
        cites: "Framework, Decision making"
        level: remind
        tells: [the agencies involved, the agency that referred, Executive Board, the partners concerned, the family]
        notice says: The safeguarding partners have reached a decision. If your inspectorate requires you to report rapid reviews, please notify it.
        set by case: The framework does not set a deadline.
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
      their reference: national-reference
      decided at: decision
      sent at: outcome-to-panel
      key events in: what-happened
      summary: [abuse, long-term-impairment, national-review]
      labels:
        looked-after: Looked after by a local authority
        long-term-impairment: Long-term impairment
        case-facts: What happened
        summary-learning: Learning identified by agencies
        learning: Learning identified
        summary-action: Action taken by agencies
        action-taken: Action taken
        summary-recommendations: Action recommended by agencies
        recommendations: Further action recommended
        learning-spread: How the learning will be shared
        other-reviews: Link to an adult review or a domestic homicide review
        more-learning: Potential for further learning
        why-no-more-learning: Why there is no further learning
        national-review: National review needed
        national-review-reasons: Reasons for this view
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
          hint: Give the facts and their context in brief, without a long chronology.
          drafted from: [died, seriously-harmed, abuse, long-term-impairment, what-happened, case-facts]
          needs text: yes
          covers: [what-happened]
        immediate-safety:
          name: Immediate safety
          hint: Bring what the notification said up to date.
          drafted from: [present-safety, children-safe]
        daily-life:
          name: The child's daily life, voice and identity
          hint: Describe the child's daily life, what they said or showed, and how their identity affected their experience.
          optional: yes
        analysis:
          name: Analysis
          hint: Explain why professionals made the decisions they did, how agencies worked together and whether any shortcomings are common. Include good practice and any themes from earlier reviews.
          covers: [why-decided, how-together, common-practice]
          optional: yes
        learning:
          name: Learning so far
          hint: Include what needs to be done differently. Agreed actions are listed automatically.
          shows: actions
          drafted from: [summary-learning, learning, summary-action, action-taken, summary-recommendations, recommendations, learning-spread]
          covers: [done-differently, how-learned]
        local-review:
          name: Decision on a local review
          hint: The criteria and reasons come from the meeting.
          shows: decision
          drafted from: [improvements, recurrent-themes, agencies-together, panel-suggested, one-agency, no-agency, several-areas, institutional-setting, other-reviews, reasons, more-learning, why-no-more-learning]
        national-review:
          name: View on a national review
          hint: Consider whether the case raises issues that are complex or of national importance.
          drafted from: [national-review, national-review-reasons]
        agencies:
          name: Agencies
          hint: Each agency's involvement comes from its summary.
          shows: agencies
          drafted from: [agencies-missing]
        who-decided:
          name: Who decided
          shows: decision makers

  death-in-care:
    name: Notice of the death of a looked-after child
    concept: notice of a death
    rule: KE-E-05
    for: [{ fact: died }, { fact: looked-after }]
    otherwise: If the case was notified to the national Panel, refer it for a Rapid Review. Otherwise, refer it to the Practice Review Group.
    tests: {}
    referral:
      rule: KE-E-05
      facts: [child-name, born, incident-on, council-aware, abuse, died, looked-after]

  practice-review:
    name: Practice Review Group
    concept: learning review
    measured by: [decision]
    rule: KE-I-08
    says: The Practice Review Group decides whether to hold a practice review in cases that were not notified to the national Panel.
    cites: Framework, Introduction
    level: refuse
    assumed: The framework does not describe how the group decides. There is no statutory deadline, and a practice review follows the same steps as it would after a rapid review.
    for: [{ none of: [{ fact: panel-notified, if not known: no }] }, { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }]
    otherwise: If a child's case was notified to the national Panel, refer it for a Rapid Review. Refer an adult's case to the Kent and Medway Safeguarding Adults Board.
    referral:
      rule: KE-E-10
      facts: [child-name, born, nhs-number, incident-on, council-aware, abuse, died, seriously-harmed, place, normally-resident, looked-after]
      asks:
        why-criteria:
          name: What happened, and why do you think it meets the criteria for a practice review?
          hint: Start with a short account. It appears on the case overview.
          takes: text
          means: account of what happened
          rule: KE-E-10
        long-term-impairment: { name: "Is any impairment likely to be long-term?", hint: "Consider this even if it is not obvious yet. A child who recovers may still have been seriously harmed.", takes: text }
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Decision, Review, Publication, Actions]
    steps:
      decision:
        decision: Practice review decision
        task: Record the decision
        done: Decision recorded
        event: the Practice Review Group made its decision
        who: practice-review-group
        guidance: ["Consider the case against the criteria in Working Together. Good practice, poor practice or a near miss can also justify a review."]
        stage: Decision
        rule: KE-I-08
        options:
          lcspr: { name: Local child safeguarding practice review, called: Local child safeguarding practice review, counts as: statutory-review, leads to: child review }
          alternative: { name: Alternative learning review, called: Alternative learning review, counts as: learning-review }
          none: { name: No review, counts as: no-further-action }
        if they disagree: not set
        set by case: The framework does not set a deadline.
        asks:
          improvements: { rule: KE-E-06 }
          recurrent-themes: { rule: KE-E-06 }
          agencies-together: { rule: KE-E-06 }
          panel-suggested: { rule: KE-E-06 }
          one-agency: { rule: KE-E-07 }
          no-agency: { rule: KE-E-07 }
          several-areas: { rule: KE-E-07 }
          institutional-setting: { rule: KE-E-07 }
          other-reviews:
            name: Is the case linked to a safeguarding adult review or a domestic homicide review?
            one of: { none: Neither, adult: A safeguarding adult review, domestic: A domestic homicide review, both: Both }
            personal: no
            rule: KE-E-11
          reasons: { name: What are the reasons for the decision?, hint: "If there is to be no practice review, say why there is no further learning to be gained.", takes: text, means: reasons for the decision, rule: KE-I-08, also carries: [KE-I-05] }
      commissioning-told:
        duty: National Panel notified of the decision to hold a practice review
        task: Notify the national Panel of the practice review
        done: National Panel notified of the practice review
        who: partnership-manager
        after: [{ decision: lcspr }]
        rule: KE-K-05
        tells: national-panel
        set by case: The framework does not set a deadline.
      reviewer-commissioned:
        duty: Reviewer commissioned
        task: Commission a reviewer
        done: Reviewer commissioned
        who: safeguarding-partner
        guidance: ["The safeguarding partners supervise the review's progress and quality. Once a reviewer is appointed, put any request to them in writing.", "If you replace the reviewer of a practice review, notify the national Panel."]
        appoints: independent-reviewer
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        rule: KE-B-04
        answers: { no-conflict: No conflict of interest, conflict: A real or perceived conflict of interest }
        asks:
          despite-conflict: { name: Why is this reviewer being commissioned despite the conflict of interest?, takes: text, for: conflict, rule: KE-B-04 }
          knows-reviews:
            name: Does the reviewer have relevant professional knowledge, and the ability to engage with practitioners, children and families?
            takes: yes or no
            personal: no
            rule: KE-M-05
          knows-research: { name: Does the reviewer understand the relevant safeguarding research?, takes: yes or no, personal: no, rule: KE-M-05 }
          sees-complexity: { name: Does the reviewer recognise the complex circumstances in which practitioners work together?, takes: yes or no, personal: no, rule: KE-M-05 }
          without-hindsight: { name: "Can the reviewer understand practice from the viewpoint of those involved at the time, without hindsight?", takes: yes or no, personal: no, rule: KE-M-05 }
          tells-findings: { name: Can the reviewer communicate findings effectively?, takes: yes or no, personal: no, rule: KE-M-05 }
        set by case: The framework does not set a deadline.
      family-told: { duty: Family told about the review and the sharing of their information, task: Tell the family about the review, done: Family told about the review, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-02, for each: family member, also carries: [KE-S-05] }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-01, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: partnership-manager, after: [{ decision: [lcspr, alternative] }], rule: KE-S-03, for each: practitioner, guidance: ["When they reply, add a note of what they said."] }
      method-agreed:
        duty: Method agreed
        task: Agree the method for the review
        done: Method agreed
        who: practice-review-group
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        needed until: report-sign-off
        rule: KE-I-07
        asks:
          review-method: { name: "Which method will be used, and why does it suit this case?", takes: text, rule: KE-G-07 }
          method-reach: { name: How will it analyse frontline practice and organisational structures?, takes: text, rule: KE-G-08 }
        set by case: The framework does not set a deadline.
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: partnership-manager
        stage: Review
        after: [{ decision: [lcspr, alternative] }]
        needed until: report-sign-off
        rule: KE-G-11
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: KE-G-11
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [practice-review-group]
        set by case: The policy does not set a deadline.
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: partnership-manager
        stage: Review
        after: [terms-drafted]
        rule: KE-G-11
        needed until: report-sign-off
        requests: imrs-returned
        asks:
          lawful-basis: { name: "What is the lawful basis for this request?", hint: "Consider information law and the Information Commissioner's guidance. Ask only for what the review needs. Agencies will read your answer.", takes: text, means: legal basis of the request }
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: KE-G-11
        needed until: report-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: KE-G-11
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, event: What happened, meaning: Response or outcome, comment: Agency's comment, subject-seen: "Was the child seen?" }
        set by case: The date is given in the request.
        day set by: partnership-manager
      childs-account:
        duty: Account of the child's experience written
        task: Write the account of the child's experience
        done: Account of the child's experience written
        who: independent-reviewer
        after: [reviewer-commissioned]
        needed until: report-sign-off
        rule: KE-S-04
        asks:
          childs-experience:
            name: The child's experience
            takes: document
            rule: KE-S-04
            template: [The child's daily life, What the child said or showed, Identity and culture, The family context, Sources]
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: independent-reviewer
        guidance: ["Reflect the child's perspective and the family context. Write so that publication harms no child or adult at risk."]
        stage: Review
        after: [reviewer-commissioned]
        rule: KE-G-12
        asks:
          review-report:
            name: Review report
            takes: document
            rule: KE-G-12
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [practice-review-group, each involved agency]
        set by case: The date is agreed with the author.
        day set by: partnership-manager
      report-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: practice-review-group
        guidance: ["Check that the review is of satisfactory quality, and reflects the child's perspective and the family context."]
        stage: Review
        after: [draft-report]
        rule: KE-G-12
        also carries: [KE-Q-03]
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: KE-G-12, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: KE-G-12 }
        set by case: The policy does not set a deadline.
      final-report:
        duty: Final report completed
        task: Complete the final report
        done: Final report completed
        event: the final report was completed
        who: practice-review-group
        stage: Review
        after: [reviewer-commissioned, { report-sign-off: signed-off }]
        rule: KE-G-12
        asks:
          improvements-summary: { name: What improvements does the report recommend?, takes: text, rule: KE-G-12 }
          underlying-reasons: { name: What systemic or underlying reasons does the report identify?, takes: text, rule: KE-G-12 }
          errors-found: {}
        set by case: The framework does not set a deadline.
      errors-passed-on:
        duty: Errors or violations passed on
        task: Pass the errors or violations to those accountable
        done: Errors or violations passed on
        who: partnership-manager
        when: { fact: errors-found, if not known: no }
        after: [final-report]
        rule: KE-E-14
        asks:
          errors-referred: { name: Who was told?, hint: "A review does not hold anyone to account. Use the agency's own lines of accountability, or the regulator.", takes: text, rule: KE-E-14 }
        set by case: The framework does not set a deadline.
      recommendations-made:
        duty: Recommendations agreed
        task: Agree the recommendations
        done: Recommendations agreed
        who: practice-review-group
        makes: recommendations
        in place of: [recommended, recommended-to, recommended-by, recommended-outcome]
        stage: Actions
        after: [final-report]
        rule: KE-H-09
        also carries: [KE-N-01]
        asks:
          recommended: { name: What action is required?, takes: text, rule: KE-H-09 }
          recommended-to: { name: "Which agencies are responsible, individually or jointly?", takes: text, rule: KE-H-09 }
          recommended-by: { name: When must it be completed?, takes: date, personal: no, rule: KE-H-09 }
          recommended-outcome: { name: How will it improve outcomes for children?, takes: text, rule: KE-H-09 }
        set by case: The framework does not set a deadline.
      action-plans:
        duty: Action plans produced
        task: Produce the action plans
        done: Action plans produced
        who: partnership-manager
        makes: actions
        in place of: [every-recommendation]
        action types: { single-agency: Single-agency, multi-agency: Multi-agency }
        stage: Actions
        after: [recommendations-made]
        rule: KE-N-03
        asks:
          every-recommendation: { name: Is every recommendation covered by a single-agency or multi-agency action?, takes: yes or no, personal: no, must be: yes, rule: KE-N-03 }
        set by case: The framework does not set a deadline.
      progress-reported:
        duty: Progress on actions reported to the safeguarding partners
        task: Report progress on actions to the safeguarding partners
        done: Progress reported to the safeguarding partners
        who: partnership-manager
        stage: Actions
        after: [action-plans]
        rule: KE-N-04
        also carries: [KE-N-02]
        tells: safeguarding-partner
        reports on actions: yes
        limits: [{ every: 3 months, of: action-plans, target: yes }]
      staff-briefed:
        duty: Staff briefed on the learning
        task: Brief your staff on the learning
        done: Staff briefed on the learning
        who: each involved agency
        guidance: ["Brief the staff whose work the review's learning affects, and say what has changed in their practice."]
        after: [final-report]
        rule: KE-O-02
        answers: { briefed: Briefed, nobody: Not relevant to our staff }
        asks:
          effect-on-practice:
            name: What evidence is there of an impact on frontline practice?
            takes: text
            for: briefed
            rule: KE-O-03
        set by case: The framework does not set a deadline.
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: partnership-manager, rule: KE-N-05, also carries: [KE-O-03], for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: rapid-review-group, rule: KE-N-05, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: KE-N-05 } } }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: partnership-manager, after: [final-report], rule: KE-S-02, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: partnership-manager, after: [publication], rule: KE-S-02, also carries: [KE-P-05], for each: family member }
      practitioners-prepared: { duty: Practitioners prepared for publication, task: Prepare the practitioners for publication, done: Practitioners prepared for publication, who: partnership-manager, after: [publication], rule: KE-P-05, for each: practitioner }
      publication:
        decision: Publication decision
        task: Record the decision on publication
        done: Publication decision recorded
        event: the group decided on publication
        who: practice-review-group
        stage: Publication
        after: [final-report]
        rule: KE-P-01
        options: { report: The report, improvements: The improvements only }
        if they disagree: not set
        asks:
          why-no-report: { name: Why is it inappropriate to publish the report?, takes: text, for: improvements, rule: KE-P-01 }
          improvements-published:
            name: What information about the improvements will be published?
            takes: text
            for: improvements
            rule: KE-P-02
          impact-managed:
            name: How will the impact on children, family members, practitioners and others be managed?
            takes: text
            rule: KE-P-05
        set by case: The framework does not set a deadline.
      publication-told:
        duty: National Panel notified of the publication decision
        task: Notify the national Panel of the publication decision
        done: National Panel notified of the publication decision
        who: partnership-manager
        stage: Publication
        after: [publication]
        rule: KE-K-05
        tells: national-panel
        set by case: The framework does not set a deadline.
      published:
        duty: Published
        task: Publish the report or improvements
        done: Report or improvements published
        event: the report or improvements were published
        who: partnership-manager
        guidance: ["Check that nothing you publish could harm the welfare of any child or adult at risk involved in the case."]
        stage: Publication
        clock: Publication due
        milestone: Publish
        after: [publication]
        publishes: { as: review, document: review-report, without the document if: [improvements], names the reviewer: yes, stays for: 12 months, rule: KE-P-04 }
        rule: KE-P-03
        asks:
          reviewer-named: { name: Does the publication name the reviewer?, takes: yes or no, personal: no, must be: yes, rule: KE-P-03, prefill: whether the reviewer is named }
          can-be-read-until:
            name: Until what date will it be publicly available?
            hint: It must be available for at least one year.
            takes: date
            prefill: earliest removal date
            personal: no
            rule: KE-P-04
        limits:
          - rule: NA-C-24
            when: { step: decision, came to: lcspr }
            within: 6 months
            of: decision
      rationale-shared:
        duty: Rationale shared
        task: Share the reasons for the decision
        done: Reasons for the decision shared
        who: partnership-manager
        guidance: ["Agree the wording with the safeguarding partners, then give it to the partners concerned and the family. Do not share case documents."]
        after: [decision]
        rule: KE-I-06
        tells: [the partners concerned, the family]
        set by case: The framework does not set a deadline.

  led-elsewhere:
    name: Review led by another area
    concept: review led by another area
    rule: SP-G-01
    says: When another area leads a review, we gather our agencies' returns, reply to that area and follow up our own actions.
    cites: Suggested practice, Cases that cross a boundary
    level: refuse
    referral:
      rule: SP-G-01
      by: partnership-manager
      facts: [child-name, born, nhs-number, incident-on, died, place, looked-after]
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
        who: partnership-manager
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: partnership-manager, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: partnership-manager, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  partners-yearly-report:
    name: Safeguarding partners' yearly report
    concept: report
    rule: NA-C-30
    says: At least every 12 months, the safeguarding partners publish a report on what they have done and how effective it has been.
    cites: "Working Together, chapter 2"
    level: remind
    assumed: The policy does not cover the yearly report, so the headings follow national guidance and the Independent Chair approves it.
    matter: yes
    reference prefix: YEARLY
    register: Yearly reports
    columns: [report-due]
    referral:
      rule: NA-C-30
      by: partnership-manager
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: NA-C-30 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: partnership-manager
        phase: Drafting
        rule: NA-C-30
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: NA-C-30 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: board-chair
        phase: Awaiting approval
        after: [written]
        rule: NA-C-30
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: NA-C-30, signs off: written } }
      published:
        duty: Report published
        task: Publish the report
        done: Report published
        who: partnership-manager
        phase: Approved
        after: [{ approval: approved }]
        rule: NA-C-30
        publishes: { as: annual report, document: period-report }
    period report:
      for each: year
      year begins: April
      document: period-report
      strapline: How we worked together to safeguard children, and what we learnt
      parts:
        work: { name: Our priorities and partners }
        children: { name: "Children: reviews and learning", about: children, introduction: "When a child dies or is seriously harmed, and abuse or neglect is known or suspected, we look at what can be learnt." }
        actions: { name: Actions and money }
        listening: { name: "Families' views, audits and training" }
      sections:
        foreword: { name: From the chair, hint: "In two short paragraphs, say what changed and what must come next.", written by: board-chair, optional: yes }
        scrutiny: { name: Independent scrutiny, hint: "Give your view of the arrangements and of this report, and say what scrutiny changed.", written by: partnership-scrutineer }
        little-progress: { part: work, name: Priorities with little progress, hint: "Say why, and what will be done." }
        partners: { part: work, name: What each partner has contributed, hint: "Say what each safeguarding partner did, and how well the arrangements worked." }
        education: { part: work, name: How education is represented }
        information: { part: work, name: Use of data and information sharing }
        arrangements: { part: work, name: Changes to the published arrangements, optional: yes }
        reforms: { part: work, name: National reforms carried out, optional: yes }
        incidents: { part: children, name: Learning from serious incidents, hint: Explain what the figures show. Consider unequal treatment and racism., shows: [referrals, decisions, timeliness, themes], counts: [rapid-review, practice-review] }
        child-reviews: { part: children, name: Child safeguarding practice reviews, shows: [concluded reviews, open reviews, action taken], optional: yes }
        decisions: { part: actions, name: "Main decisions, and action on local and national reviews", hint: "Say what was decided and done, and with what effect.", shows: [actions, impact] }
        open-actions: { part: actions, name: What we still have to do, hint: Say what action is still planned on the findings of reviews., shows: [overdue actions, intended actions], optional: yes }
        money: { part: actions, name: Costs and value for money, hint: Say what the arrangements cost and who paid., shows: costs }
        voices: { part: listening, name: The views of children and families, hint: Say how their views were sought and used. }
        scrutiny-themes: { part: listening, name: Themes from scrutiny and audits, hint: Bring together what audits and other scrutiny found., shows: audits }
        effect: { part: listening, name: Effect on children and families, hint: "Give evidence of what changed, including the effect of training.", shows: training }

  decision-audit:
    name: Audit of decisions
    concept: scrutiny audit
    rule: KE-Q-01
    matter: yes
    reference prefix: DAUD
    register: Audits of decisions
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: KE-Q-01 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: KE-Q-01 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: KE-Q-01 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: KE-Q-01, by: partnership-scrutineer }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: partnership-scrutineer, rule: KE-Q-01 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: board-chair
        after: [audit-submitted]
        rule: KE-Q-01
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutiny-work-diary:
    name: Scrutiny work diary
    concept: scrutiny diary
    rule: KE-Q-01
    matter: yes
    reference prefix: DIARY
    register: Scrutiny work diary
    scrutiny diary: yes
    referral: { rule: KE-Q-01, by: partnership-scrutineer }

  partnership-bulletin:
    name: Partnership bulletin
    concept: bulletin
    rule: KE-O-02
    matter: yes
    reference prefix: BULLETIN
    register: Learning bulletins
    referral: { rule: KE-O-02, by: [partnership-manager, practice-review-group] }
    steps:
      bulletin-sent:
        duty: Bulletin sent to every agency
        task: Write and send the bulletin
        done: Bulletin sent
        who: partnership-manager
        rule: KE-O-02
        publishes: { as: bulletin, to: every agency }

  multi-agency-course:
    name: Multi-agency course
    concept: training evaluation
    rule: KE-O-02
    matter: yes
    reference prefix: COURSE
    register: Training courses
    columns: [course-held-on]
    referral:
      rule: KE-O-02
      by: partnership-manager
      asks:
        course-held-on: { name: Last day of the course, takes: date, personal: no, rule: KE-O-03 }
        survey-on: { name: When should the survey be sent?, hint: "Three months after the course is usual. Leave this empty to send it yourself.", takes: date, personal: no }
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        who: partnership-manager
        rule: KE-O-03
        makes: survey of participants
        by: { answer: survey-on }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: partnership-manager
        after: [participants-survey]
        rule: KE-O-03
        makes: survey of managers

  framework-update:
    name: Update to the framework
    concept: policy review
    rule: KE-U-01
    matter: yes
    reference prefix: UPDATE
    register: Updates to the framework
    referral:
      rule: KE-U-01
      by: partnership-manager
      asks:
        update-reason: { name: What has changed in national guidance or good practice?, takes: text, rule: KE-U-01 }
    steps:
      update-drafted:
        duty: Updated framework attached
        task: Attach the updated framework
        done: Updated framework attached
        who: partnership-manager
        phase: Drafting
        rule: KE-U-01
        asks: { updated-framework: { name: Updated framework, takes: document, rule: KE-U-01 } }
      update-endorsed:
        decision: Executive Board's endorsement
        task: Record the Executive Board's endorsement
        done: Executive Board's decision recorded
        who: board-chair
        phase: Awaiting endorsement
        after: [update-drafted]
        rule: KE-U-01
        options: { endorsed: Endorsed, amend: { name: Send it back for changes, reopens: update-drafted } }
        if they disagree: not set
        asks: { updated-framework: { name: Updated framework, takes: document, rule: KE-U-01, signs off: update-drafted } }

  board-action-log:
    name: Board action log
    concept: meeting actions
    rule: KE-A-01
    matter: yes
    reference prefix: MTG
    register: Board action logs
    holds meeting actions: yes
    referral: { rule: KE-A-01 }

access:
  declare first:
    no-conflict:
      name: I have no conflict of interest in this case
      or dealt with: yes
      rule: KE-M-03
      says: All participants in a review are asked to declare any potential conflict of interest.
      cites: "Framework, Approach to reviews"
      level: refuse
      assumed: Participants cannot see a case until they have declared that they have no conflict of interest, or it has been recorded how their conflict was managed. This does not apply to the Partnership Team or the Independent Scrutineer.
    confidentiality:
      name: I agree to keep this case confidential, to use what I see only for this review, to share it only with colleagues who need it for the review, and to keep any copy secure
      rule: KE-M-04
      says: All participants in a review must sign and comply with a confidentiality agreement.
      cites: "Framework, Approach to reviews"
      level: refuse
      assumed: The framework gives no wording for the agreement. Accepting this statement counts as signing it, and participants cannot see a case until they have done so.

learning:
  rule: KE-O-01
  says: Points for improvement are recorded before and during a review, so that they can be acted on and shared early.
  cites: Framework, Embedding learning
  level: remind
  also carries: [KE-O-05]

rules:
  - { rule: KE-O-05, says: "Learning is classed as new, or as repeated from an earlier review.", cites: "Framework, Appendix B", level: remind }
  - rule: KE-K-05
    says: The national Panel is notified of all decisions on commissioning and publishing practice reviews.
    cites: "Framework, Strategic leadership and governance"
    level: remind
  - rule: KE-S-01
    says: Families, including surviving children, are invited to contribute unless there is a strong reason not to.
    cites: Framework, Approach
    level: refuse
  - rule: KE-S-02
    says: Families understand how they will be involved, and their expectations are managed sensitively.
    cites: Framework, Approach
    level: remind
    assumed: The family is also shown the report and told the publication date.
  - rule: KE-S-03
    says: Practitioners are fully involved, and contribute without fear of being blamed for what they did in good faith.
    cites: Framework, Approach
    level: remind
  - rule: KE-S-04
    says: Every review reflects the child's perspective and the family context.
    cites: Framework, Local Child Safeguarding Practice Reviews
    level: warn
  - rule: KE-S-05
    says: Where it is safe to do so, people are told that their information has been shared.
    cites: Framework, Information sharing
    level: remind
  - rule: KE-N-05
    says: The Rapid Review Group oversees how recommendations are put into practice.
    cites: Framework, Governance
    level: remind
    assumed: The impact of an action is checked six months after it is done. If practice is unchanged, the group reconsiders the recommendation.
  - rule: KE-K-06
    says: The Secretary of State and Ofsted must be notified of the death of a looked-after child.
    cites: Framework, Duty to notify
    level: remind
  - rule: KE-L-05
    says: Each agency's single point of contact commissions its summary and returns it to the Partnership Team.
    cites: Framework, Timetable
    level: remind
  - rule: KE-N-01
    says: Recommendations must be clear about what is required of agencies, collectively and individually, and by when. They should focus on improving outcomes for children.
    cites: Framework, Recommendations
    level: refuse
  - rule: KE-N-02
    says: The safeguarding partners monitor and oversee all recommendations through the Partnership Team.
    cites: Framework, Recommendations
    level: remind
  - rule: KE-M-06
    says: The Partnership Team collates the summaries and produces a report on the case.
    cites: Framework, Timetable
    level: remind
  - rule: KE-M-01
    says: Members receive the notification form, the local authority's serious incident notification and all agency summaries.
    cites: Framework, Documentation
    level: warn
  - rule: KE-L-01
    says: All agencies that have been involved with the child or family must contribute.
    cites: Framework, Initial scoping
    level: remind
  - rule: KE-B-02
    says: In the first year the local authority chairs the Rapid Review Group.
    cites: Framework, Introduction
    level: refuse
  - rule: KE-G-01
    says: The stages of a rapid review are, in order, the notification, the request for summaries, agency summaries, the case report, the papers, the meeting and decision, and the report to the national Panel.
    cites: Framework, Timetable
    level: refuse
    assumed: The case report is the pack, which is compiled as the summaries arrive and can be sent while one is outstanding. The report to the national Panel explains any omission. Papers tabled at the meeting count as sent on that day.
  - rule: KE-I-02
    says: The decision is made locally before anything is sent to the national Panel.
    cites: "Framework, Decision making"
    level: refuse
  - rule: KE-E-08
    says: Meeting the criteria does not automatically mean that a review must be held.
    cites: Framework, Criteria
    level: inform
  - rule: KE-E-10
    says: Notified cases go to the Rapid Review Group. Cases that do not need to be notified but may meet the criteria for a review go to the Practice Review Group.
    cites: Framework, Introduction
    level: refuse
  - rule: KE-E-12
    says: Institutional settings include children's homes, secure children's homes, other residential settings, custody and any other place of detention.
    cites: Framework, Criteria
    level: inform
  - { rule: KE-P-07, says: "The national Panel is told of the decision on publication.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-M-02, says: "Papers are shared before the meeting where possible, but may be tabled.", cites: "Framework, Documentation", level: inform }
  - { rule: KE-L-11, says: "Agencies share only what is needed, separate fact from opinion, share securely and record their reasons.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-L-10, says: "When they request information, the safeguarding partners consider information law and the Information Commissioner's guidance.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-L-08, says: "Information about a child or their family may be shared without consent where necessary.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-L-07, says: "The safeguarding partners have formal authority to request information for a review.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-J-03, says: "The safeguarding partners may take legal action if information is withheld without good reason.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-H-08, says: "Agencies share information within the timescale requested.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-G-10, says: "The Rapid Review Group commissions and oversees practice reviews and alternative learning reviews.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-F-05, says: "Others with functions relating to children should tell the safeguarding partners of any incident that may need a review.", cites: "Framework, Duty to notify", level: inform }
  - { rule: KE-F-04, says: "Cases that need no notification to the national Panel are also referred online.", cites: "Framework, Criteria", level: inform }
  - { rule: KE-E-14, says: "Reviews are for learning. Any errors or violations that they find go to the proper lines of accountability.", cites: "Framework, Purpose", level: warn }
  - { rule: KE-E-13, says: "A rapid review can lead to a practice review, an alternative learning review or a recommendation for a national review.", cites: "Framework, Rapid Review meeting", level: inform }
  - { rule: KE-E-09, says: "A case of local importance, such as good practice, poor practice or a near miss, may also have a practice review.", cites: "Framework, Criteria", level: inform }
  - { rule: KE-A-06, says: "The partnership has an Independent Scrutineer.", cites: "Framework, Decision making", level: inform }
  - { rule: KE-A-04, says: "The Partnership Team requests and collates information, sends the papers and monitors recommendations.", cites: "Framework, Appendix B", level: inform }
  - { rule: KE-A-03, says: "The Executive Board delegates decisions to the Rapid Review Group and receives its reports. Its chair resolves disagreements.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-G-08, says: "The method analyses frontline practice and organisational structures, and can lead to recommendations that improve outcomes for children.", cites: "Framework, Conducting a review", level: warn }
  - { rule: KE-G-07, says: "Reviews are systems based, and the method is chosen for each case.", cites: "Framework, Approach to reviews", level: refuse }
  - { rule: KE-D-01, says: "The Rapid Review Group is convened when the partnership learns that the council has notified a serious incident.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-E-02, says: "Serious harm includes harm to physical health, and serious or long-term harm to mental health or development.", cites: "Framework, Duty to notify", level: inform }
  - { rule: KE-E-03, says: "Consider whether harm is likely to be long-term, even if that is not yet clear. A child who recovers may still have been seriously harmed.", cites: "Framework, Duty to notify", level: inform }
  - { rule: KE-E-15, says: "The national Panel cannot require a local review. The decision is the partnership's.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-G-02, says: "A rapid review gathers the facts, identifies immediate action and possible improvements, and decides the next steps.", cites: "Framework, Appendix B", level: inform }
  - { rule: KE-G-05, says: "A rapid review does not include long chronologies.", cites: "Framework, Rapid Review meeting", level: inform }
  - { rule: KE-G-09, says: "Reviews are proportionate and explain why events happened.", cites: "Framework, Approach to reviews", level: inform }
  - { rule: KE-G-13, says: "Reviews take account of the guidance from the President of the Family Division.", cites: "Framework, Approach to reviews", level: inform }
  - { rule: KE-G-14, says: "A practice review follows the national Panel's practice guidance.", cites: "Framework, Conducting a review", level: inform }
  - { rule: KE-L-09, says: "A request for health records covers all care commissioned by the NHS.", cites: "Framework, Information Sharing", level: inform }
  - { rule: KE-Q-03, says: "The Rapid Review Group monitors the progress and quality of reviews.", cites: "Framework, Strategic leadership and governance", level: inform }
  - { rule: KE-R-02, says: "The partnership makes the best use of its people and money.", cites: "Framework, Introduction", level: inform }
  - { rule: KE-U-01, says: "The Executive Board endorses the framework. It is updated when national guidance or good practice changes.", cites: "Framework, About this guidance", level: refuse, assumed: "The Chair of the Executive Board records its endorsement. The framework sets no review date." }
  - { rule: KE-U-02, says: "The framework lists who it is for and the national guidance that it draws on.", cites: "Framework, About this guidance", level: inform }
  - { rule: KE-U-03, says: "Responsibility for learning is both national and local. Reviews take a systems approach and depend on shared information.", cites: "Framework, Introduction", level: inform }
  - { rule: KE-L-02, says: "An agency summary covers the basic facts, the extent of the agency's involvement, the learning, action already taken and any further recommendations.", cites: "Framework, Initial scoping", level: warn }
  - { rule: KE-G-04, says: "The meeting must record the eleven points listed in the framework, including the criteria considered and who made the decision.", cites: "Framework, Rapid Review meeting", level: refuse }
  - { rule: KE-D-03, says: "The group's discussion and decisions are formally minuted.", cites: "Framework, Documentation", level: refuse }
  - { rule: KE-K-01, says: "The outcome must be sent with supporting documents and a covering letter.", cites: "Framework, Decision making", level: remind }
  - { rule: KE-G-11, says: "The safeguarding partners supervise the review to make sure that its progress and quality are satisfactory.", cites: "Framework, Local Child Safeguarding Practice Reviews", level: remind }
  - { rule: KE-L-12, says: "Any request to the reviewer for information must be made in writing.", cites: "Framework, Local Child Safeguarding Practice Reviews", level: remind }
  - { rule: KE-P-06, says: "Reports must be written so that publication does not harm the welfare of any child or adult at risk involved in the case.", cites: "Framework, Publication of the final report", level: remind }
  - { rule: KE-K-04, says: "The Executive Board is kept informed of the group's decisions and the national Panel's response.", cites: "Framework, Decision making", level: remind }
  - { rule: KE-K-03, says: "Agencies notify their own inspectorates as required.", cites: "Framework, Decision making", level: remind }
  - { rule: KE-I-06, says: "The reasons for the decision are shared with all relevant partners, including families.", cites: "Framework, Approach", level: remind, assumed: "The partners agree the wording to be shared. Case documents are not shared." }
