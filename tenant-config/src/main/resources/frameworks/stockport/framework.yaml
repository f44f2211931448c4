# The policy of Stockport's Learning and Improvement Panel. The source document has no fixed deadlines, quorum or
# escalation route. These are marked "not set", and no default is applied.

partnership: stockport
name: Stockport Safeguarding Children Board
version: 9
in force from: 2014-04-15
to be reviewed by: 2016-04-15
changes: >-
  Ninth version.
  A referral can give an NHS number.
  The report to the national Panel prints short labels in place of questions.
  Every chronology has an optional time.
  Most of the steps and questions that nobody was asked any more are removed, so an integration can no longer send them. Earlier answers stay in the case history.
  A rule that only those steps and questions enforced is now a reminder.

documents:
  Policy: Learning and Improvement Panel policy, April 2014
  Children Act: Children Act 2004
  Working Together: Working Together to Safeguard Children
  Panel website: Website of the Child Safeguarding Practice Review Panel
  Suggested practice: Practice suggested in Candour's help

national documents: [Children Act, Working Together, Panel website]
national rules: [ST-K-01, ST-K-02, ST-R-01]

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: The policy does not set any deadlines in days. This setting only applies if the partnership adds one.

words:
  case reference: ST
  case panel: Learning and Improvement Panel
  statutory review: Serious Case Review (or equivalent)
  learning review: Multi-Agency Learning Review
  referral: Form A
  business unit: Safeguarding Children Unit

tags:
  local-authority: the council
  health-partner: health
  police: the police
  business-unit: the business unit
  independent-chair: the independent chair
  scrutineer: the scrutineer
  outside-partnership: organisations outside the partnership

agencies:
  safeguarding-children-unit: { name: Safeguarding Children Unit, is: local-authority }
  childrens-social-care: { name: Children's Social Care, is: local-authority }
  police-service: { name: Police, is: police }
  education-service: { name: Education }
  health-services: { name: Health, is: health-partner }
  youth-offending: { name: Youth Offending Service }
  probation: { name: Probation Service }
  housing: { name: Housing }
  voluntary-sector: { name: Voluntary sector }
  other-areas: { name: Other areas, is: outside-partnership }

posts:
  head-of-safeguarding: { name: Head of Safeguarding, agency: safeguarding-children-unit, is: business-unit }
  board-administrator: { name: SSCB administrator, agency: safeguarding-children-unit, is: business-unit }
  performance-manager: { name: SSCB Performance and Development Manager, agency: safeguarding-children-unit }
  service-director: { name: "Service Director, Children's Safeguarding and Prevention", agency: childrens-social-care }
  board-chair: { name: Independent Chair of the Safeguarding Children Board, is: independent-chair }
  lead-reviewer:
    name: Lead Reviewer
    per review: yes
    rule: ST-R-01
    says: An independent review is commissioned for each Serious Case Review.
    cites: Policy, Serious Case Reviews
    level: refuse
    not if: { works for: any agency, rule: ST-B-04, also carries: [ST-R-01] }
  independent-scrutineer:
    name: Independent Scrutineer
    is: scrutineer
    rule: NA-C-32
    says: An independent person scrutinises the effectiveness of the safeguarding arrangements.
    cites: "Children Act, section 16G"
    level: inform
    assumed: The policy names no scrutineer, so the role can stay vacant. Anyone who is appointed may audit a sample of decisions at any time, and the Board answers the report.

national panel: national-panel
outside:
  national-panel: SCR National Panel
  ofsted: Ofsted

facts:
  publication: { name: Will the report be published?, takes: yes or no, means: something else, personal: no }
  child-name: { name: Full name of the child, takes: short text, means: name of the subject }
  also-known-as: { name: Also known as, takes: short text, means: other names of the subject }
  born: { name: Date of birth, takes: date, means: date of birth of the subject }
  nhs-number: { name: NHS number, hint: "It has 10 digits, and helps health services to find their records.", takes: short text, means: NHS number of the subject }
  incident-at: { name: Date and time of the incident, takes: date and time, means: date of the incident, event: the incident happened, personal: no }
  address: { name: Address, takes: short text, means: address of the subject }
  current-location: { name: Location of the child at the time of referral, takes: short text, means: something else about the subject }
  place: { name: Where it happened, one of: { our-area: In Stockport, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }, means: something else, personal: no }
  normally-resident: { name: Normally lives in Stockport, takes: yes or no, means: something else about the subject, personal: no }
  ofsted-told: { name: Ofsted has been notified, takes: yes or no, means: something else, personal: no }
  sex: { name: Sex, one of: { male: Male, female: Female }, means: sex of the subject }
  ethnic-group:
    name: Ethnic group
    means: ethnicity of the subject
    one of:
      white-british: White British
      white-irish: White Irish
      gypsy-roma: Gypsy or Roma
      irish-traveller: Traveller of Irish heritage
      white-other: Any other White background
      mixed-white-black-caribbean: White and Black Caribbean
      mixed-white-black-african: White and Black African
      mixed-white-asian: White and Asian
      mixed-other: Any other mixed background
      asian-indian: Indian
      asian-pakistani: Pakistani
      asian-bangladeshi: Bangladeshi
      asian-other: Any other Asian background
      black-caribbean: Caribbean
      black-african: African
      black-other: Any other Black background
      chinese: Chinese
      other: Any other ethnic group
  immigration-status:
    name: Immigration status
    one of: { asylum-seeker: Asylum seeker, exceptional-leave: Exceptional leave to remain, refugee: Refugee status, none-of-these: "None of these, for example a British citizen" }
    means: something else
  incident-kind:
    name: Type of incident
    one of: { critical-incident: Critical incident or inter-agency concern, death: Death }
    means: whether the subject died
    yes if: death
    personal: no
  scr-likely:
    name: The criteria for a Serious Case Review are likely to be met
    hint: The policy uses the statutory criteria and does not set them out.
    takes: yes or no
    means: something else
    personal: no
  case-kind:
    name: Type of case
    one of: { near-miss: A near miss, poor-practice: Poor practice with a poor outcome, complex-good: A complex case with a positive outcome and good multi-agency work, good-practice: An example of good practice, other: Another type of case }
    means: something else
    personal: no

bodies:
  learning-and-improvement-panel:
    name: Learning and Improvement Panel
    also called: [Standing Panel, Case Panel, Case Review Panel]
    rule: ST-A-01
    says: The panel has five members, representing the Safeguarding Children Unit, Children's Social Care, the police, education and health.
    cites: Policy, Panel representation
    level: refuse
    seats:
      safeguarding-unit: { name: Safeguarding Children Unit, agency: safeguarding-children-unit }
      social-care: { name: Children's Social Care, agency: childrens-social-care }
      police: { name: Police, agency: police-service }
      education: { name: Education, agency: education-service }
      health: { name: Health, agency: health-services }
    chair:
      rule: ST-B-01
      also carries: [ST-B-02]
      says: The Service Director chairs the panel if a case is likely to meet the criteria for a Serious Case Review. Otherwise, the Head of Safeguarding chairs it.
      cites: Policy, Chair arrangements
      level: refuse
      by case:
        - { when: { fact: scr-likely }, post: service-director }
      otherwise: head-of-safeguarding
    quorum: not set
    decides by: not set
    meetings: { rule: ST-D-01, at least: 1, in each: 2 months }

  consideration-panel:
    name: Serious Case Review Consideration Panel
    rule: ST-A-03
    says: The panel is extended to become a Serious Case Review Consideration Panel, chaired by the Service Director.
    cites: Policy, Chair arrangements
    level: refuse
    assumed: It meets separately only if the Head of Safeguarding chaired the first panel. The policy does not list the extra members.
    seats:
      service-director: { name: Service Director, held by: service-director }
      head-of-safeguarding: { name: Head of Safeguarding, held by: head-of-safeguarding }
      members: { name: Member of the panel, places: 20 }
    chair: { rule: ST-A-03, post: service-director, if away: nobody else chairs }
    quorum: not set
    decides by: not set

  safeguarding-board:
    name: Stockport Safeguarding Children Board
    also called: [SSCB]
    rule: ST-A-07
    says: The Board receives the findings of reviews and signs off Serious Case Reviews.
    cites: Policy, Serious Case Reviews
    level: refuse
    assumed: The policy does not list the Board's members.
    seats:
      members: { name: Member of the Board, places: 30 }
    chair: not set
    quorum: not set
    decides by: not set

  audit-and-monitoring:
    name: Audit and Monitoring Sub Group
    rule: ST-A-06
    says: The Board's sub groups take forward learning and monitor action plans.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
    assumed: The policy does not list the sub groups' members.
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set
    agenda:
      action-plans: { name: Progress on action plans, rule: ST-N-02, shows: open actions }

  quality-assurance:
    name: Quality Assurance and Performance Sub Group
    rule: ST-A-06
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  implementation-sub-group:
    name: Implementation Sub Group
    rule: ST-A-06
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  training-sub-group:
    name: Training Sub Group
    rule: ST-A-06
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

duties:
  yearly-report:
    duty: Yearly report published
    who: board-administrator
    opens: partners-yearly-report
    rule: NA-C-30
    every: 12 months
    from the last time: yes

case duties:
  family-promises:
    duty: Promises to the family kept
    task: Keep a promise to the family
    done: Promises to the family kept
    who: head-of-safeguarding
    for each: promise
    rule: ST-S-01
    even when closed: yes
    set by case: The date is agreed with the family.

reviews:
  case-referral:
    name: Case referred to the panel
    concept: case consideration
    rule: ST-G-01
    says: A case is referred to the Head of Safeguarding on Form A and circulated to the panel. The panel then considers whether a Serious Case Review or a Multi-Agency Learning Review is needed.
    cites: Policy, Learning and Improvement Panel
    level: refuse
    for: { born: born, on: incident-at, under age: 18, words: The child was under 18, if not known: yes }
    otherwise: This Board only considers children's cases. Refer an adult's case to the Safeguarding Adults Board.
    tests:
      serious-case-review:
        name: Criteria for a Serious Case Review
        rule: ST-E-01
        says: The statutory criteria for a Serious Case Review apply. The policy does not set them out, so the person assessing the case records whether they are likely to be met.
        cites: Policy, Referrals
        level: inform
        assumed: The criteria must be met for a Serious Case Review, but not for a referral to the panel.
        strength: have regard
        fact: scr-likely
      kinds-of-case:
        name: Types of case to consider
        rule: ST-E-03
        says: Examples of cases to consider include near misses, poor practice with a poor outcome, and complex cases with a positive outcome. Other cases may also be referred.
        cites: Policy, Multi-Agency Learning Reviews
        level: inform
        strength: example
        fact: case-kind
        is: [near-miss, poor-practice, complex-good, good-practice]
      a-child:
        name: The child was under 18
        rule: ST-F-10
        says: The child's age is calculated from their date of birth and the date of the incident.
        cites: Policy, Referral form
        level: inform
        strength: have regard
        born: born
        on: incident-at
        under age: 18
        words: The child was under 18
    referral:
      event: Form A was received
      rule: ST-F-01
      also carries: [ST-F-02]
      says: Any agency may refer a case to the Head of Safeguarding for the panel to consider.
      cites: Policy, Process for Multi-Agency Learning Review
      level: refuse
      facts: [child-name, also-known-as, born, nhs-number, incident-at, address, current-location, sex, scr-likely, case-kind, place, normally-resident]
      warnings:
        - when: { fact: place, is: elsewhere-in-england }
          advice: The incident was elsewhere in England, so that area normally leads the review. If you are making the referral, you can still send it to us. Say where it happened, and tell that area’s safeguarding partnership too. Our own deadlines start unless our business unit takes it as a “Review led by another area”.
          rule: NA-C-11
          says: The area where the incident happened notifies the national Panel and leads the rapid review, working with the child's home area.
          cites: Panel website, Questions and answers 2026
          level: warn
      reason: ST-F-04
      asks:
        summary: { name: What happened?, takes: text, means: account of what happened, rule: ST-F-09, also carries: [ST-F-02] }
        incident-kind:
          rule: ST-F-09
          says: The form records whether the case is a death or a critical incident, and gives an account of what happened.
          cites: "Policy, Referral form, section C"
          level: refuse
        reason:
          name: Why are you requesting a review?
          takes: text
          rule: ST-F-04
          says: The referral should highlight the reason for requesting a review.
          cites: Policy, Referral form
          level: refuse
        safeguarding-lead:
          name: Which safeguarding lead in your agency considers that a review would promote learning?
          takes: short text
          means: something else
          rule: ST-F-03
          says: A case should be referred if the agency's safeguarding lead considers that a review would promote multi-agency learning.
          cites: Policy, Multi-Agency Learning Reviews
          level: refuse
        significant-learning:
          name: What significant multi-agency learning could be gained from this case?
          hint: This can include good practice.
          takes: text
          rule: ST-E-02
          says: Every referral must identify significant learning for the multi-agency network, rather than for a single agency.
          cites: Policy, Multi-Agency Learning Reviews
          level: refuse
          assumed: The referrer must describe the learning, which can include good practice.
        child-name:
          rule: ST-F-11
          says: The form records accurate details of the child and the family.
          cites: Policy, Process for Multi-Agency Learning Review
          level: refuse
        ofsted-told:
          rule: ST-L-07
          says: The agency should state if it does not know the child's ethnic group or immigration status, or whether Ofsted has been notified.
          cites: Policy, Referral form
          level: warn
        ethnic-group: { rule: ST-L-07 }
        immigration-status: { rule: ST-L-07 }
        family:
          name: Who else is in the family or household?
          means: family and household
          rule: ST-F-11
          also carries: [ST-F-02]
          repeats:
            name: { name: Name, takes: short text, means: name of someone in the case }
            born: { name: Date of birth, takes: date, means: date of birth of someone in the case }
            relationship: { name: Relationship to the child, takes: short text, means: relationship to the subject }
            address: { name: Address, takes: short text, means: address of someone in the case }
          or none: No other family or household members are known
        referrer-contact: { name: Your work address, takes: text }
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    measured by: [panel-decision]
    stages: [Agency returns, Decision, Review, Publication, Actions]
    steps:
      circulated:
        duty: Details circulated to the panel
        task: Circulate the details to the panel
        done: Details circulated to the panel
        who: head-of-safeguarding
        stage: Agency returns
        done by sending papers: panel-decision
        rule: ST-G-10
        says: Panel members are sent the details before they meet.
        cites: Policy, Learning and Improvement Panel
        level: remind
        also carries: [ST-K-03]
        tells: learning-and-improvement-panel
        set by case: Before the next panel meeting. The policy does not set a deadline.
      agency-reports-asked:
        duty: Agency reports requested
        task: Request agency reports
        done: Agency reports requested
        event: agency reports were requested
        who: head-of-safeguarding
        stage: Agency returns
        needed until: panel-decision
        requests: agency-reports
        when: { fact: scr-likely }
        rule: ST-G-04
        says: If the criteria for a Serious Case Review are likely to be met, the Head of Safeguarding requests agency reports.
        cites: Policy, Referrals
        level: remind
        set by case: The policy does not set a deadline.
        guidance: ["The criteria for a Serious Case Review are likely to be met, so the panel needs a report from each agency involved."]
      agency-reports:
        duty: Agency reports returned
        task: Send your agency's report
        done: Agency report received
        who: each involved agency
        stage: Agency returns
        needed until: panel-decision
        when: { fact: scr-likely }
        after: [agency-reports-asked]
        rule: ST-L-06
        says: Agencies prepare reports for the Serious Case Review consideration.
        cites: Policy, Referrals
        level: remind
        answers: { report: Report returned, not-involved: Not involved }
        set by case: The Head of Safeguarding sets the deadline.
        day set by: head-of-safeguarding
      panel-decision:
        decision: Panel's decision on the level of review
        task: Record the panel's decision
        done: Panel's decision recorded
        event: the panel made its decision
        who: learning-and-improvement-panel
        stage: Decision
        after: [circulated]
        rule: ST-I-01
        says: The panel decides what level of review should be held.
        cites: Policy, Learning and Improvement Panel
        level: refuse
        assumed: The policy does not list “no review” as an option. The panel may choose it if it gives a reason.
        guidance: ["Consider whether there is new learning to gain, and what response would be timely and proportionate. Note any good practice in your reasons."]
        limits:
          - rule: ST-D-01
            says: The panel meets every two months, on dates scheduled in advance.
            cites: Policy, Frequency
            level: remind
            assumed: “Bi-monthly” means every two months, and regular panels can be a little further apart than that. No case should wait longer than ten weeks. An extra panel is convened if a case is likely to meet the criteria for a Serious Case Review.
            earliest of:
              - { by: next meeting in the calendar of learning-and-improvement-panel }
              - { within: 10 weeks, of: referral }
        options:
          scr-consideration: { name: Serious Case Review consideration, counts as: statutory-review-considered }
          malr: { name: Multi-Agency Learning Review, called: Multi-Agency Learning Review, counts as: learning-review }
          other-form: { name: Review in another form, called: Review in another form, counts as: learning-review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons:
            name: What are the reasons for the panel's decision?
            takes: text
            means: reasons for the decision
            rule: ST-I-01
          new-learning:
            name: What new learning could be gained?
            takes: text
            rule: ST-E-07
            says: The panel considers whether there is new learning to be gained, and what response would be timely and proportionate.
            cites: Policy, Purpose
            level: warn
            replaced by: guidance
          proportionate-response: { name: What response would be proportionate?, takes: text, rule: ST-E-07, replaced by: guidance }
          good-practice:
            name: What good practice did the panel identify?
            takes: text
            rule: ST-O-03
            says: The panel aims to identify good practice in every review.
            cites: Policy, Purpose
            level: warn
            replaced by: guidance
          review-chair:
            name: Who will chair the review?
            takes: short text
            means: terms of the review
            for: malr
            rule: ST-B-03
            says: A chair is nominated for each Multi-Agency Learning Review.
            cites: Policy, Multi-Agency Learning Review
            level: refuse
          issues:
            name: What are the issues for the review?
            hint: Every agency will be sent this, with the terms of reference and the dates.
            takes: text
            means: terms of the review
            for: malr
            rule: ST-G-08
            says: The panel's conclusion records the issues for the review, its scope, the period under review and the meeting dates.
            cites: "Policy, Referral form, conclusion"
            level: warn
          terms-of-reference:
            name: What are the terms of reference?
            takes: text
            means: terms of the review
            for: malr
            rule: ST-M-04
            says: Each Multi-Agency Learning Review has terms of reference, which the panel sets at first.
            cites: Policy, Multi-Agency Learning Review
            level: refuse
          period-from:
            name: Start of the period under review
            hint: Agency chronologies will start from this date.
            takes: date
            means: start of the period under review
            for: malr
            personal: no
            rule: ST-L-03
            says: Chronologies cover the period under review.
            cites: "Policy, Referral form, conclusion"
            level: warn
          period-to: { name: End of the period under review, takes: date, means: end of the period under review, for: malr, rule: ST-L-03, personal: no }
          first-meeting: { name: First meeting, takes: date, means: terms of the review, for: malr, rule: ST-G-08, personal: no }
          second-meeting: { name: Second meeting, takes: date, means: terms of the review, or none: Only one meeting is needed, for: malr, rule: ST-G-08, personal: no }
          method:
            name: Which methodology has the panel chosen?
            one of: { systems-review: Systems review, root-cause-analysis: Root cause analysis, appreciative-inquiry: Appreciative inquiry, other: Another methodology }
            personal: no
            for: other-form
            rule: ST-I-04
      consideration-meeting:
        decision: Consideration panel's view
        task: Record the consideration panel's view
        done: Consideration panel's view recorded
        event: the consideration panel met
        who: consideration-panel
        stage: Decision
        when: { none of: [{ fact: scr-likely, if not known: no }] }
        after: [{ panel-decision: scr-consideration }]
        rule: ST-G-05
        says: A panel chaired by the Head of Safeguarding may recommend that a Serious Case Review Consideration Panel is held.
        cites: Policy, Chair arrangements
        level: refuse
        assumed: The consideration panel meets before the Service Director makes a recommendation.
        options: { criteria-met: The criteria are met, criteria-not-met: The criteria are not met }
        if they disagree: not set
        asks:
          consideration-reasons: { name: What are the reasons for the panel's view?, takes: text, rule: ST-G-05 }
        set by case: The policy does not set a deadline.
      service-director-recommendation:
        decision: Service Director's recommendation
        task: Make a recommendation to the Independent Chair
        done: Recommendation made to the Independent Chair
        event: the Service Director made a recommendation
        who: service-director
        stage: Decision
        recommends: yes
        after: [{ panel-decision: scr-consideration }, consideration-meeting]
        rule: ST-I-02
        says: After the panel meets, the Service Director recommends to the Independent Chair whether the criteria are met and a Serious Case Review is required.
        cites: Policy, Referrals
        level: refuse
        options:
          scr-required: { name: A Serious Case Review is required, counts as: statutory-review, leads to: child review }
          other-form: { name: "Not required, but another form of review is recommended", counts as: learning-review }
          not-required: { name: Not required, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: What are the reasons for your recommendation?, takes: text, means: reasons for the decision, rule: ST-I-02 }
        set by case: The policy does not set a deadline.
      chair-decision:
        decision: Independent Chair's decision
        task: Decide whether to hold a Serious Case Review
        done: Independent Chair's decision recorded
        event: the Independent Chair made a decision
        who: board-chair
        stage: Decision
        after: [service-director-recommendation]
        rule: ST-I-03
        also carries: [ST-Q-01]
        says: The Independent Chair scrutinises the panel's information and makes the final decision.
        cites: Policy, Referrals
        level: refuse
        assumed: The Independent Chair's agreement is needed for a Serious Case Review or another form of review. The panel can decide on a Multi-Agency Learning Review itself.
        options:
          scr: { name: Serious Case Review, called: Serious Case Review, counts as: statutory-review, leads to: child review }
          other-form: { name: Review in another form, called: Review in another form, counts as: learning-review }
          no-scr: { name: No Serious Case Review, counts as: no-further-action }
        if they disagree: not set
        guidance: ["Scrutinise the panel's information and the Service Director's recommendation. A decision against a Serious Case Review goes to the national panel."]
        asks:
          reasons: { name: What are the reasons for your decision?, takes: text, means: reasons for the decision, rule: ST-I-03 }
          method:
            name: Which methodology will the review use?
            one of: { systems-review: Systems review, root-cause-analysis: Root cause analysis, appreciative-inquiry: Appreciative inquiry, other: Another methodology }
            personal: no
            for: other-form
            rule: ST-I-04
        set by case: The policy does not set a deadline.
      ofsted-and-panel-told:
        duty: Ofsted and the national panel notified of the review
        task: Notify Ofsted and the national panel
        done: Ofsted and the national panel notified
        who: board-chair
        stage: Decision
        after: [{ chair-decision: scr }]
        rule: ST-K-01
        says: The Independent Chair informs Ofsted and the national panel of a decision to hold a Serious Case Review.
        cites: Policy, Referrals
        level: remind
        tells: [ofsted, national-panel]
        set by case: The policy does not set a deadline.
      scr-commissioned:
        duty: Independent review commissioned
        task: Commission the independent review
        done: Independent review commissioned
        event: the independent review was commissioned
        who: board-chair
        appoints: lead-reviewer
        stage: Review
        after: [{ chair-decision: scr }]
        rule: ST-B-04
        also carries: [ST-G-02]
        says: An independent person is commissioned to lead a Serious Case Review.
        cites: Policy, Serious Case Reviews
        level: refuse
        assumed: A person who works for one of the Board's agencies is not independent.
        asks:
          lead: { name: Who will lead the review?, takes: person, rule: ST-B-04 }
          lead-independent: { name: Is the lead reviewer independent of all the Board's agencies?, takes: yes or no, personal: no, must be: yes, rule: ST-B-04 }
        set by case: The policy does not set a deadline.
      scr-panel-agreed:
        duty: Serious Case Review panel agreed
        task: Agree the Serious Case Review panel
        done: Serious Case Review panel agreed
        event: the Serious Case Review panel was agreed
        who: board-chair
        stage: Review
        after: [scr-commissioned]
        rule: ST-G-02
        says: The stages of a Serious Case Review are, in order, commissioning, agreeing the panel, agreeing the methodology, timescales, terms of reference and interviews, the review itself, sign-off by the Board and considering publication.
        cites: Policy, Serious Case Reviews
        level: refuse
        set by case: The policy does not set a deadline.
        guidance: ["This panel agrees the methodology, timescales, terms of reference and interviews."]
        asks:
          scr-panel-members:
            name: Who is on the panel?
            repeats: { name: { name: Name, takes: short text, means: something else }, agency: { name: Agency, takes: short text } }
            rule: ST-A-04
            says: A panel is agreed for each Serious Case Review.
            cites: Policy, Serious Case Reviews
            level: warn
      scr-scope-agreed:
        duty: Methodology, timescales, terms of reference and interviews agreed
        task: Agree the scope of the review
        done: Scope of the review agreed
        event: the scope of the Serious Case Review was agreed
        who: head-of-safeguarding
        stage: Review
        after: [scr-panel-agreed]
        rule: ST-G-02
        guidance: ["Attach the terms of reference that the review panel agreed, including the methodology and timescales. List the people to be interviewed under Family contact."]
        asks:
          scr-terms-document:
            name: Terms of reference of the Serious Case Review
            takes: document
            rule: ST-G-02
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [scr-draft]
        limits:
          - rule: ST-H-02
            says: The Serious Case Review panel sets the timescales for the review.
            cites: Policy, Serious Case Reviews
            level: inform
            set by case: The review panel sets the deadline.
            day set by: [board-chair, board-administrator]
      scr-draft:
        duty: Draft Serious Case Review submitted
        task: Submit the draft Serious Case Review for sign-off
        done: Draft Serious Case Review submitted
        who: lead-reviewer
        stage: Review
        after: [scr-scope-agreed]
        rule: ST-G-02
        asks:
          scr-report:
            name: Serious Case Review report
            takes: document
            rule: ST-G-02
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [learning-and-improvement-panel, safeguarding-board, each involved agency]
        set by case: The date is agreed with the author.
        day set by: [board-chair, board-administrator]
      scr-conducted:
        duty: Serious Case Review carried out
        task: Carry out the Serious Case Review
        done: Serious Case Review carried out
        event: the Serious Case Review was carried out
        who: head-of-safeguarding
        stage: Review
        after: [scr-scope-agreed, scr-draft]
        rule: ST-G-02
        set by case: The review panel sets the deadline.
        day set by: [board-chair, board-administrator]
        done with: scr-draft
      family-invited: { duty: Family told and invited to contribute, task: Tell the family and invite them to contribute, done: Family told and invited to contribute, who: head-of-safeguarding, after: [{ chair-decision: scr }], rule: ST-S-01, for each: family member, guidance: ["Add a note of anything that they contribute."] }
      scr-interviews-held: { duty: Practitioners interviewed, task: Interview the practitioners, done: Practitioners interviewed, who: head-of-safeguarding, after: [scr-scope-agreed], needed until: scr-sign-off, rule: ST-S-03, for each: practitioner }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: head-of-safeguarding, after: [{ scr-sign-off: signed-off }], rule: ST-S-01, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: head-of-safeguarding, when: { fact: publication, if not known: no }, after: [scr-publication], rule: ST-S-01, for each: family member }
      scr-sign-off:
        decision: Sign-off of the Serious Case Review
        task: Decide whether to sign off the Serious Case Review
        done: Sign-off decision recorded
        event: the Board signed off the review
        who: safeguarding-board
        stage: Review
        after: [scr-conducted]
        rule: ST-I-06
        also carries: [ST-G-02]
        says: A Serious Case Review is complete when the Board has signed it off.
        cites: Policy, Serious Case Reviews
        level: refuse
        options:
          signed-off: { name: Signed off }
          not-signed-off: { name: Not signed off, counts as: not-signed-off }
          sent-back: { name: Sent back for changes, reopens: [scr-draft] }
        if they disagree: not set
        set by case: The policy does not set a deadline.
        asks:
          scr-report: { name: Serious Case Review report, takes: document, rule: ST-I-06, signs off: scr-draft, for: [signed-off, sent-back] }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: ST-I-06 }
      scr-publication:
        duty: Publication considered
        task: Consider publication
        done: Publication considered
        who: board-chair
        stage: Publication
        after: [{ scr-sign-off: signed-off }]
        rule: ST-G-02
        asks:
          publication: { rule: ST-G-02 }
          publication-reasons: { name: What are the reasons for this decision?, takes: text, rule: ST-G-02 }
        set by case: The policy does not set a deadline.
      scr-published:
        duty: Serious Case Review published
        task: Publish the Serious Case Review
        done: Serious Case Review published
        who: head-of-safeguarding
        stage: Publication
        when: { fact: publication }
        after: [scr-publication]
        rule: ST-G-02
        also carries: [ST-P-01]
        publishes: { as: review, document: scr-report }
        set by case: The policy does not set a deadline.
      no-review-submitted:
        duty: Decision against a review submitted to the national panel
        task: Submit the decision to the national panel
        done: Decision submitted to the national panel
        who: board-chair
        stage: Decision
        after: [{ chair-decision: [no-scr, other-form] }]
        rule: ST-K-02
        says: A decision not to hold a Serious Case Review goes to the national panel for scrutiny.
        cites: Policy, Referrals
        level: remind
        assumed: The policy does not say who submits the decision. We have assumed it is the Independent Chair.
        tells: national-panel
        set by case: The policy does not set a deadline.
      national-panel-scrutiny:
        endorsement: National panel's scrutiny
        task: Record the national panel's response
        done: National panel's response recorded
        on: chair-decision
        who: national-panel
        after: [{ chair-decision: [no-scr, other-form] }]
        rule: ST-I-05
        says: The national panel scrutinises a decision not to hold a Serious Case Review and may overturn it.
        cites: Policy, Referrals
        level: refuse
        assumed: If the decision is overturned, a Serious Case Review follows on the national panel's authority, and any review in another form stops.
        outcomes:
          accepted: { name: Decision upheld, then: goes on }
          overturned: { name: Decision overturned, then: goes on, decides instead: scr, reopens: other-review-started }
        silence means: waits
      method-endorsed:
        endorsement: Independent Chair's endorsement of the methodology
        task: Consider whether to endorse the methodology
        done: Independent Chair's response recorded
        on: panel-decision
        who: board-chair
        stage: Decision
        after: [{ panel-decision: other-form }]
        rule: ST-I-04
        says: For another form of review, the panel chooses the methodology and the Independent Chair endorses it.
        cites: Policy, Referrals
        level: refuse
        outcomes:
          endorsed: { name: Endorsed, then: goes on }
          not-endorsed: { name: Not endorsed, then: goes back }
        silence means: waits
      other-review-started:
        duty: Review in another form started
        task: Start the review
        done: Review started
        who: head-of-safeguarding
        stage: Review
        after one of: [{ method-endorsed: endorsed }, { chair-decision: other-form }]
        rule: ST-I-04
        set by case: The policy does not set a deadline.
        guidance: ["Follow the methodology that the Independent Chair agreed. An independent author or chair may be commissioned.", "The report, findings and action plan then follow the steps of a learning review."]
        asks:
          independent-lead: { name: Who is the independent author or chair?, hint: Leave this blank if none has been commissioned., takes: person }
      agency-checks:
        duty: Agency checks completed
        task: Confirm whether your agency was involved
        done: Agency check received
        event: the agency checks were completed
        who: every agency
        stage: Review
        after: [{ panel-decision: malr }]
        rule: ST-G-06
        answers: { involved: Involved, not-involved: Not involved }
        involves: involved
        asks:
          representative: { name: Who will represent your agency at the review?, takes: short text, for: involved, rule: ST-L-04 }
        replaced by: the record
      dates-circulated:
        duty: Dates, chronology template and terms of reference circulated
        task: Circulate the dates, chronology template and terms of reference
        done: Dates, chronology template and terms of reference circulated
        event: the dates were circulated
        who: board-administrator
        stage: Review
        after: [{ panel-decision: malr }]
        requests: chronologies
        rule: ST-A-09
        says: The administrator circulates the dates, the chronology template and the terms of reference.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        guidance: ["The policy asks every agency, so the history notes any that you untick. The message gives the terms of reference and dates that the panel decided. Select any school, surgery or other organisation that should also reply."]
        asks:
          review-terms:
            name: Fuller terms of reference
            takes: document
            linked from: [chronologies, malr-sign-off]
            comments from: [learning-and-improvement-panel]
          chronologies-by: { name: Due date for chronologies, takes: date, personal: no, rule: ST-H-03, replaced by: the record }
        limits:
          - rule: ST-H-01
            says: The panel sets the dates and timescales for each Multi-Agency Learning Review.
            cites: Policy, Multi-Agency Learning Review
            level: inform
            set by case: The panel sets the deadline for each case.
            day set by: [learning-and-improvement-panel, board-administrator]
      chronologies:
        duty: Agency checks and chronologies returned
        task: Send your agency's chronology, or say that it was not involved
        done: Return received
        event: the chronologies were received
        who: every agency and involved organisation
        stage: Review
        after: [dates-circulated]
        needed until: malr-sign-off
        rule: ST-G-06
        also carries: [ST-G-03, ST-L-01, ST-L-02]
        says: Once the panel has decided on a Multi-Agency Learning Review, checks are made with all agencies.
        cites: Policy, Process for Multi-Agency Learning Review
        level: refuse
        assumed: Each agency answers the check and sends its chronology in one return.
        answers: { chronology: Chronology returned, not-involved: Not involved }
        involves: chronology
        guidance: ["Check your records and reply even if you do not know the family.", "Cover the period under review. Your entries are combined with those of the other agencies."]
        asks:
          representative:
            name: Who will represent your agency at the review?
            hint: They should review your agency's case information and come prepared for an open discussion.
            takes: short text
            for: chronology
            rule: ST-L-04
            says: Each contributing agency nominates a representative, reviews its case information and comes prepared for an open discussion.
            cites: Policy, Multi-Agency Learning Review
            level: warn
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event in the period under review.
            for: chronology
            rule: ST-L-02
            takes: chronology
            columns: { day: Date, time: Time, event: What happened, source: Where it is recorded, meaning: Response or outcome, subject-seen: "Was the child seen?" }
        limits:
          - rule: ST-H-03
            says: The deadline for chronologies is set when the review dates are circulated.
            cites: Policy, Process for Multi-Agency Learning Review
            level: inform
            set by case: The deadline is circulated with the review dates.
            day set by: board-administrator
          - { rule: ST-H-03, by: { answer: chronologies-by } }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: head-of-safeguarding, after: [dates-circulated], needed until: malr-sign-off, rule: ST-S-02, for each: practitioner, guidance: ["Practitioners who worked with the family can be given a voice in the review. Add a note of anything that they contribute. Families are not invited."] }
      discussion:
        duty: Open discussion held
        task: Hold the case discussion
        done: Case discussion held
        event: the discussion was held
        who: head-of-safeguarding
        stage: Review
        after: [dates-circulated]
        rule: ST-G-03
        says: The stages of a Multi-Agency Learning Review are, in order, the terms of reference, agency checks, chronologies, an open discussion, agreed findings, a report or summary, and action plans.
        cites: Policy, Multi-Agency Learning Review
        level: refuse
        set by case: The panel sets the deadline for each case.
        day set by: [learning-and-improvement-panel, board-administrator]
        done with: malr-sign-off
      malr-draft:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: head-of-safeguarding
        stage: Review
        after one of: [discussion, other-review-started]
        rule: ST-G-09
        done with: malr-sign-off
        asks:
          review-report:
            name: Review report or case summary
            hint: Set out the key findings, any good practice, and what practice needs to change and how.
            takes: document
            template: [Terms of reference, Summary of the case, Key findings, Good practice, Recommendations]
            comments from: [learning-and-improvement-panel, each involved agency]
        set by case: The date is agreed with the author.
        day set by: [learning-and-improvement-panel, board-administrator]
      malr-sign-off:
        decision: Review panel's agreement of the report and recommendations
        task: Record the review's discussion, report and recommendations
        done: Review panel's decision recorded
        event: the review panel agreed its findings
        who: head-of-safeguarding
        makes: recommendations
        each says how: yes
        stage: Review
        after: [malr-draft]
        after one of: [dates-circulated, other-review-started]
        rule: ST-I-07
        also carries: [ST-G-03, ST-N-04]
        says: The review panel agrees the key findings and recommendations.
        cites: Policy, Multi-Agency Learning Review
        level: refuse
        guidance:
          - "Complete this after the review panel's discussion, and enter the date of its last meeting under More."
          - "A Multi-Agency Learning Review is an open discussion of the combined chronology. It generally takes one or two meetings, and its report is not published."
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [malr-draft] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report or case summary, takes: document, rule: ST-G-09, signs off: malr-draft }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: ST-I-07 }
        set by case: The panel sets the deadline for each case.
        day set by: [learning-and-improvement-panel, board-administrator]
      findings:
        duty: Findings and recommendations agreed
        task: Agree the findings and recommendations
        done: Findings and recommendations agreed
        event: the findings were agreed
        who: head-of-safeguarding
        after: [discussion, { malr-sign-off: signed-off }]
        rule: ST-I-07
        answers: { review-report: Findings set out in a review report, case-summary: Findings set out in a case summary }
        asks:
          what-must-change: { name: What practice needs to change?, takes: text, rule: ST-N-04, replaced by: the record }
          how: { name: How do the recommendations say that practice should change?, takes: text, rule: ST-N-04, replaced by: the record }
          panel-agreed: { name: Has the review panel agreed the findings and recommendations?, takes: yes or no, personal: no, must be: yes, rule: ST-I-07, replaced by: the record }
        replaced by: the record
      findings-reported:
        duty: Findings reported to the Board
        task: Report the findings to the Board
        done: Findings reported to the Board
        who: head-of-safeguarding
        stage: Review
        after one of: [{ malr-sign-off: signed-off }, findings]
        rule: ST-K-04
        says: The findings are reported to the Board, so that each agency knows what is expected of it.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        tells: [safeguarding-board, implementation-sub-group, training-sub-group]
        set by case: The policy does not set a deadline.
        guidance: ["Agency representatives on the Implementation and Training Sub Groups are expected to take the learning forward in their own agencies and training programmes."]
      other-publication:
        duty: Publication of the review considered
        task: Consider whether to publish the review
        done: Publication of the review considered
        who: board-chair
        after: [{ malr-sign-off: signed-off }]
        after one of: [other-review-started]
        rule: ST-P-02
        says: The Board does not have to publish a review in another form, but may choose to.
        cites: Policy, Referrals
        level: refuse
        assumed: The Independent Chair records the Board's choice.
        answers: { publish: Publish it, withhold: Do not publish it }
        guidance: ["The Board does not have to publish this review, but may choose to in the spirit of openness."]
        asks:
          publication-reasons: { name: What are the reasons for this decision?, takes: text, rule: ST-P-02 }
        set by case: The policy does not set a deadline.
      other-published:
        duty: Review published
        task: Publish the review
        done: Review published
        who: head-of-safeguarding
        stage: Publication
        after: [{ other-publication: publish }]
        rule: ST-P-02
        publishes: { as: review, document: review-report }
        set by case: The policy does not set a deadline.
      action-plan-circulated:
        duty: Action plan circulated
        task: Circulate the action plan
        done: Action plan circulated
        who: performance-manager
        makes: actions
        stage: Actions
        after one of: [{ malr-sign-off: signed-off }, findings]
        rule: ST-N-01
        says: The Performance and Development Manager circulates the action plan to all relevant agencies.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        also carries: [ST-N-06]
        tells: [each involved agency]
        notice says: The action plan from a learning review has been agreed. If your agency has an action, we have emailed its owner to accept it.
        set by case: The policy does not set a deadline.
      plan-monitored:
        duty: Progress on the action plan reported
        task: Report progress on the action plan
        done: Progress on the action plan reported
        who: audit-and-monitoring
        stage: Actions
        after: [action-plan-circulated]
        rule: ST-N-02
        also carries: [ST-N-03]
        says: The Audit and Monitoring Sub Group monitors agencies' progress with their actions.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        assumed: Progress is reported until the plan is finished. The impact of an action is checked six months after it is done. If practice is unchanged, the sub group reconsiders the recommendation.
        tells: quality-assurance
        reports on actions: yes
        set by case: The policy does not say how often.
      board-told-of-progress:
        duty: Board updated on the action plan
        task: Update the Board on the action plan
        done: Board updated on the action plan
        who: quality-assurance
        stage: Actions
        after: [plan-monitored]
        rule: ST-K-05
        says: The Quality Assurance and Performance Sub Group updates the Board through exception and highlight reports.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        tells: safeguarding-board
        set by case: The policy does not set a deadline.
        guidance: ["Use an exception or highlight report."]
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: head-of-safeguarding, rule: ST-N-02, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: audit-and-monitoring, rule: ST-N-02, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: ST-N-02 } } }
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: head-of-safeguarding
        guidance: ["Contact the safeguarding partners for the area where the child normally lives, then record it here. Candour does not contact them for you."]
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
    report:
      name: Case consideration report
      to: national-panel
      decided at: [panel-decision, service-director-recommendation, chair-decision]
      sent at: [ofsted-and-panel-told, no-review-submitted]
      key events in: what-happened
      summary: [incident-kind]
      labels:
        family: Family and household
        reason: Why a review was requested
        good-practice: Good practice
        significant-learning: Potential for multi-agency learning
        new-learning: Potential for new learning
        proportionate-response: Proportionate response
        issues: Issues for the review
      signed off by: board-chair
      sections:
        case-details:
          name: Case details
          shows: case details
          drafted from: [incident-at]
        child-and-family:
          name: The child and family
          shows: family
          drafted from: [family]
        what-happened:
          name: What happened
          hint: Give the facts and their context in brief. Do not include a long chronology.
          drafted from: [incident-kind, summary, reason]
        immediate-safety:
          name: Immediate safety
          hint: Say how this child and any other children are being kept safe now.
          drafted from: [current-location, present-safety]
        daily-life:
          name: The child's daily life, voice and identity
          hint: Describe the child's daily life, what they said or showed, and how their identity affected their experience.
          optional: yes
        analysis:
          name: Analysis
          hint: Explain why things happened as they did. Include good practice and any themes from earlier reviews.
          drafted from: [good-practice]
          optional: yes
        learning:
          name: Learning so far
          hint: Say what has been learnt and how it will be shared. Agreed actions are listed automatically.
          shows: actions
          drafted from: [significant-learning]
        local-review:
          name: Decision on a local review
          hint: Say what more could be learnt, or why nothing more can be.
          shows: decision
          drafted from: [reasons, new-learning, proportionate-response, issues]
        national-review:
          name: View on a national review
          hint: Say whether the case raises issues that are complex or of national importance, and why.
          optional: yes
        agencies:
          name: Agencies
          hint: Explain why any agency that would be expected to contribute did not.
          shows: agencies
        who-decided:
          name: Who decided
          shows: decision makers

  led-elsewhere:
    name: Review led by another area
    concept: review led by another area
    rule: SP-G-01
    says: When another area leads a review, we gather our agencies' returns, reply to that area and follow up our own actions.
    cites: Suggested practice, Cases that cross a boundary
    level: refuse
    referral:
      rule: SP-G-01
      by: head-of-safeguarding
      facts: [child-name, also-known-as, born, nhs-number, incident-at, address]
      asks:
        lead-area: { name: Which area leads the review?, takes: short text, means: name of another area, rule: SP-G-01 }
        lead-reference: { name: That area's reference, takes: short text, means: reference number of someone in the case }
        reply-due: { name: When is our reply due?, hint: "If that area has not given a date, enter the date you are aiming for.", takes: date, personal: no, rule: SP-G-01 }
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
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
        who: head-of-safeguarding
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: head-of-safeguarding, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: head-of-safeguarding, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  partners-yearly-report:
    name: Safeguarding partners' yearly report
    concept: report
    rule: NA-C-30
    says: At least every 12 months, the safeguarding partners publish a report on what they have done and how effective it has been.
    cites: "Working Together, chapter 2"
    level: remind
    assumed: The policy does not cover the yearly report, so the headings follow national guidance and the Board approves it.
    matter: yes
    reference prefix: YEARLY
    register: Yearly reports
    columns: [report-due]
    referral:
      rule: NA-C-30
      by: board-administrator
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: NA-C-30 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: board-administrator
        phase: Drafting
        rule: NA-C-30
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: NA-C-30 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: safeguarding-board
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
        who: board-administrator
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
        scrutiny: { name: Independent scrutiny, hint: "Give your view of the arrangements and of this report, and say what scrutiny changed.", written by: board-chair }
        little-progress: { part: work, name: Priorities with little progress, hint: "Say why, and what will be done." }
        partners: { part: work, name: What each partner has contributed, hint: "Say what each safeguarding partner did, and how well the arrangements worked." }
        education: { part: work, name: How education is represented }
        information: { part: work, name: Use of data and information sharing }
        arrangements: { part: work, name: Changes to the published arrangements, optional: yes }
        reforms: { part: work, name: National reforms carried out, optional: yes }
        incidents: { part: children, name: Learning from serious incidents, hint: Explain what the figures show. Consider unequal treatment and racism., shows: [referrals, decisions, timeliness, themes] }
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
    rule: ST-Q-01
    says: The Independent Chair scrutinises each of the panel's decisions on a Serious Case Review.
    cites: Policy, Referrals
    level: remind
    assumed: As well as scrutinising each decision, the Independent Chair may audit a sample of them at any time, and the Board answers the report.
    matter: yes
    reference prefix: DAUD
    register: Audits of decisions
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: ST-Q-01 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: ST-Q-01 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: ST-Q-01 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: ST-Q-01, by: board-chair }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: board-chair, rule: ST-Q-01 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: safeguarding-board
        after: [audit-submitted]
        rule: ST-Q-01
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutiny-work-diary:
    name: Scrutiny work diary
    concept: scrutiny diary
    rule: ST-Q-01
    matter: yes
    reference prefix: DIARY
    register: Scrutiny work diary
    scrutiny diary: yes
    referral: { rule: ST-Q-01, by: board-chair }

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
        who: safeguarding-board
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

  multi-agency-audit:
    name: Multi-agency audit
    concept: audit
    rule: ST-T-01
    says: An audit of several cases can be chosen for their good outcomes, to learn what practice leads to them.
    cites: Policy, Introduction
    level: refuse
    assumed: The policy does not describe an audit. Each has one learning event, report and action plan, which the Audit and Monitoring Sub Group agrees, and starts with suggested questions and grades.
    matter: yes
    reference prefix: MAA
    register: Multi-agency audits
    columns: [chosen-for, deadline]
    next agenda: [findings-agreed]
    referral:
      rule: ST-T-01
      by: performance-manager
      asks:
        chosen-for: { name: Why were the cases chosen?, one of: { good-outcomes: Good outcomes, concerns: Concerns about practice, sample: A routine sample }, personal: no, rule: ST-T-01 }
        scope: { name: What is the scope of the audit?, takes: text, personal: no, rule: ST-T-01 }
        timescale: { name: What period does the audit cover?, takes: text, personal: no, rule: ST-T-01 }
        deadline: { name: When must the audit be completed?, takes: date, personal: no, rule: ST-T-01 }
    audit:
      of: case files
      answered at: returns
      report: audit-report-document
      grades: [Outstanding, Good, Requires improvement, Inadequate]
      questions:
        risk: { name: "How were the risks and needs identified, and how quickly did your agency respond?" }
        voice: { name: "How was the child seen and heard, and what changed as a result?" }
        together: { name: How did your agency share information and plan with others? }
        oversight: { name: What oversight and supervision do the records show? }
        contacts: { name: How many times did your agency see them in the period?, answered with: number }
        impact: { name: What evidence is there that your work improved outcomes for them? }
        overall: { name: "Overall, how good was your agency's practice?", answered with: grade }
    steps:
      sent: { duty: Audit sent to the agencies, task: Set up and send the audit, done: Audit sent to the agencies, who: performance-manager, requests: returns, rule: ST-T-01 }
      returns: { duty: Audit forms returned, task: Send your agency's audit forms, done: Audit forms received, who: each involved agency, phase: Agency returns, after: [sent], needed until: findings-agreed, rule: ST-T-01, by: { answer: deadline } }
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: performance-manager, for each: urgent concern, even when closed: yes, rule: ST-T-01, set by case: Each concern is due on the day it is raised. }
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        who: performance-manager
        after: [sent]
        rule: ST-T-01
        makes: learning event
      audit-report:
        duty: Audit report written
        task: Write the audit report
        done: Audit report written
        who: performance-manager
        phase: Report
        after: [learning-event]
        makes: actions
        rule: ST-T-01
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: ST-T-01, template: [Scope and method, Findings, Good practice, Recommendations, Proposed action plan] }
      findings-agreed:
        decision: Findings and action plan agreed
        task: Agree the findings and action plan
        done: Decision on the findings recorded
        who: audit-and-monitoring
        makes: actions
        after: [audit-report]
        rule: ST-T-01
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks: { audit-report-document: { name: Audit report, takes: document, rule: ST-T-01, signs off: audit-report } }
      plan-monitored: { duty: Progress on the action plan reported, task: Report progress on the action plan, done: Progress on the action plan reported, who: performance-manager, phase: Actions, after: [{ findings-agreed: agreed }], reports on actions: yes, rule: ST-T-01 }

  partnership-bulletin:
    name: Partnership bulletin
    concept: bulletin
    rule: ST-O-01
    matter: yes
    reference prefix: BULLETIN
    register: Learning bulletins
    referral: { rule: ST-O-01, by: [head-of-safeguarding, learning-and-improvement-panel] }
    steps:
      bulletin-sent:
        duty: Bulletin sent to every agency
        task: Write and send the bulletin
        done: Bulletin sent
        who: head-of-safeguarding
        rule: ST-O-01
        publishes: { as: bulletin, to: every agency }

  multi-agency-course:
    name: Multi-agency course
    concept: training evaluation
    rule: ST-O-02
    matter: yes
    reference prefix: COURSE
    register: Training courses
    columns: [course-held-on]
    referral:
      rule: ST-O-02
      by: head-of-safeguarding
      asks:
        course-held-on: { name: Last day of the course, takes: date, personal: no, rule: ST-O-02 }
        survey-on: { name: When should the survey be sent?, hint: "Three months after the course is usual. Leave this empty to send it yourself.", takes: date, personal: no }
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        who: head-of-safeguarding
        rule: ST-O-02
        makes: survey of participants
        by: { answer: survey-on }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: head-of-safeguarding
        after: [participants-survey]
        rule: ST-O-02
        makes: survey of managers

  board-action-log:
    name: Board action log
    concept: meeting actions
    rule: ST-A-07
    matter: yes
    reference prefix: MTG
    register: Board action logs
    holds meeting actions: yes
    referral: { rule: ST-A-07 }

papers:
  referral-form:
    name: Referral form
    review: case-referral
    rule: ST-M-01
    says: The referral form is confidential. Its contents are shared only with appropriate representatives of the panel or of the child death overview panel.
    cites: "Policy, Form A"
    level: refuse
    assumed: This means the panel members, the Safeguarding Children Unit, which supports the panel, and the Board's chair, who decides on its recommendations. The referrer can still see their own form.
    drawn from: referral
    seen by: [{ who: learning-and-improvement-panel }, { who: head-of-safeguarding }, { who: board-administrator }, { who: board-chair }]
  combined-chronology:
    name: Combined chronology
    review: case-referral
    rule: ST-G-07
    drawn from: chronologies
    entries of: chronology
    in order of: day
  scr-drafts:
    name: Drafts of the Serious Case Review
    review: case-referral
    rule: ST-G-02
    drawn from: scr-draft
    draft until: scr-sign-off
    seen by: [{ who: head-of-safeguarding }, { who: board-administrator }, { who: board-chair }, { who: safeguarding-board, after: scr-conducted }, { who: lead-reviewer }]
  malr-drafts:
    name: Drafts of the learning review report
    review: case-referral
    rule: ST-G-09
    drawn from: malr-draft
    draft until: malr-sign-off
    seen by: [{ who: learning-and-improvement-panel }, { who: head-of-safeguarding }, { who: board-administrator }, { who: performance-manager, after: malr-sign-off }, { who: safeguarding-board, after: malr-sign-off }]

learning:
  rule: ST-O-05
  says: The findings of all reviews, audits and forums are brought together.
  cites: Policy, Introduction
  level: remind
  also carries: [ST-O-03]

rules:
  - rule: ST-K-03
    says: The details of a referral are circulated to the panel.
    cites: Policy, Learning and Improvement Panel
    level: remind
  - rule: ST-S-02
    says: Practitioners who were involved have a voice in a Multi-Agency Learning Review.
    cites: Policy, Multi-Agency Learning Reviews
    level: remind
  - rule: ST-S-03
    says: The Serious Case Review panel agrees who is to be interviewed.
    cites: Policy, Serious Case Reviews
    level: remind
  - rule: ST-N-03
    says: Progress is reported to the Quality Assurance and Performance Sub Group, which updates the Board.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-N-04
    says: Recommendations set out what practice needs to change and how.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
  - rule: ST-N-06
    says: Each agency is made aware of the recommendations and of what is expected of it.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-B-02
    says: The Head of Safeguarding chairs the panel if a case is unlikely to meet the criteria for a Serious Case Review.
    cites: Policy, Chair arrangements
    level: refuse
  - rule: ST-F-02
    says: Referrals are made on the panel's referral form, with a summary and the family's details.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
  - rule: ST-G-09
    says: A Multi-Agency Learning Review concludes with a review report or a case summary.
    cites: Policy, Multi-Agency Learning Review
    level: refuse
  - rule: ST-L-01
    says: Every agency must confirm whether it has been involved in the case.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-L-02
    says: Every agency that was involved completes a chronology.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-E-08
    says: Multi-Agency Learning Reviews sit below Serious Case Reviews and should be conducted quickly. They are in addition to any single-agency reviews.
    cites: Policy, Multi-Agency Learning Reviews
    level: inform
  - rule: ST-P-01
    says: Multi-Agency Learning Reviews are not published.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
  - rule: ST-S-01
    says: Families are not invited to take part in a Multi-Agency Learning Review.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
    assumed: This applies only to Multi-Agency Learning Reviews. In a Serious Case Review, the family is told, invited, shown the report and told of any publication.
  - rule: ST-D-02
    says: A Multi-Agency Learning Review generally takes one or two meetings.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - { rule: ST-Q-02, says: "The national panel scrutinises every decision against a Serious Case Review.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-P-03, says: "Publication is considered after each Serious Case Review.", cites: "Policy, Serious Case Reviews", level: inform }
  - { rule: ST-M-05, says: "The combined chronology is the basis of a learning review.", cites: "Policy, Process for Multi-Agency Learning Review", level: inform }
  - { rule: ST-M-02, says: "Referrals are made on Form A.", cites: "Policy, Referral form", level: inform }
  - { rule: ST-L-05, says: "Checks against agencies' records identify every agency to invite to the review.", cites: "Policy, Referral form", level: inform }
  - { rule: ST-I-09, says: "The Board may choose to publish a review in another form.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-I-08, says: "The panel may itself choose to hold a Multi-Agency Learning Review.", cites: "Policy, Multi-Agency Learning Reviews", level: inform }
  - { rule: ST-F-08, says: "The form lists other significant members of the family and household.", cites: "Policy, Referral form, section B", level: inform }
  - { rule: ST-F-07, says: "The form gives the child's sex, age, ethnic group and immigration status.", cites: "Policy, Referral form, section A", level: inform }
  - { rule: ST-F-06, says: "The form gives the referrer's details and says whether Ofsted has been notified.", cites: "Policy, Referral form", level: inform }
  - { rule: ST-F-05, says: "The form gives the child's names, date of birth, address and current location, and when the incident happened.", cites: "Policy, Referral form", level: inform }
  - { rule: ST-E-09, says: "A case can have a Serious Case Review, a review in another form or a Multi-Agency Learning Review.", cites: "Policy, Learning and Improvement Panel", level: inform }
  - { rule: ST-E-06, says: "The methodologies include systems reviews, root cause analysis and appreciative inquiry.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-E-05, says: "If a child has not died but there are lessons to learn, the panel considers another form of review.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-E-04, says: "The panel also receives examples of good, creative or innovative practice.", cites: "Policy, Purpose", level: inform }
  - { rule: ST-B-05, says: "An independent author or chair may be commissioned to lead a review in another form.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-A-11, says: "The Independent Chair of the Board makes the final decision on a Serious Case Review.", cites: "Policy, Referrals", level: inform }
  - { rule: ST-A-10, says: "The Performance and Development Manager is responsible for circulating action plans.", cites: "Policy, Process for Multi-Agency Learning Review", level: inform }
  - { rule: ST-A-08, says: "Every referral goes to the Head of Safeguarding.", cites: "Policy, Learning and Improvement Panel", level: inform }
  - { rule: ST-A-05, says: "A learning review's panel has a nominated chair and a representative of each contributing agency.", cites: "Policy, Multi-Agency Learning Review", level: inform }
  - { rule: ST-O-04, says: "Weaknesses that a review finds are put right quickly.", cites: "Policy, Multi-Agency Learning Review", level: inform }
  - { rule: ST-R-02, says: "A Multi-Agency Learning Review is a cost-effective way to learn.", cites: "Policy, Multi-Agency Learning Review", level: inform }
  - { rule: ST-U-01, says: "The policies and procedures sub group approved the policy on 15 April 2014, for revision on 15 April 2016.", cites: "Policy, Version control", level: inform }
  - { rule: ST-U-02, says: "The policy is based on Working Together 2013 and the Greater Manchester procedures.", cites: "Policy, Introduction", level: inform }
  - { rule: ST-U-03, says: "Practitioners keep an open mind about which cases may offer learning.", cites: "Policy, Multi-Agency Learning Review", level: inform }
  - { rule: ST-U-04, says: "The panel exists to make decisions about case reviews consistent.", cites: "Policy, Introduction", level: inform }
  - { rule: ST-G-07, says: "Agency chronologies are combined to form the basis of the review.", cites: "Policy, Process for Multi-Agency Learning Review", level: refuse, assumed: "The chronologies can be combined while some are outstanding." }
  - { rule: ST-O-01, says: "The Implementation Sub Group spreads the learning.", cites: "Policy, Process for Multi-Agency Learning Review", level: remind }
  - { rule: ST-O-02, says: "The Training Sub Group spreads the learning through training.", cites: "Policy, Process for Multi-Agency Learning Review", level: remind }
  - { rule: ST-N-05, says: "Agencies take forward the learning in their own organisations and training programmes.", cites: "Policy, Process for Multi-Agency Learning Review", level: remind }
