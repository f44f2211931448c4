# The policy of Stockport's Learning and Improvement Panel, as data. It has no fixed clock, no quorum and no ladder of
# disagreement, and says so: "not set" is what the document is silent on, and nothing stands in for it.

partnership: stockport
name: Stockport Safeguarding Children Board
version: 4
in force from: 2014-04-15
changes: >-
  Fourth version. Questions, guidance and rules are reworded in plain English, and each step has a name for the task and a name for its
  completion.

documents:
  Policy: Learning and Improvement Panel policy, April 2014

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: The policy counts no days. The setting only matters if the partnership adopts a limit.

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

posts:
  head-of-safeguarding: { name: Head of Safeguarding, agency: safeguarding-children-unit, is: business-unit }
  board-administrator: { name: SSCB administrator, agency: safeguarding-children-unit, is: business-unit }
  performance-manager: { name: SSCB Performance and Development Manager, agency: safeguarding-children-unit }
  service-director: { name: "Service Director, Children's Safeguarding and Prevention", agency: childrens-social-care }
  board-chair: { name: Independent Chair of the Safeguarding Children Board }

outside:
  national-panel: SCR National Panel
  ofsted: Ofsted

facts:
  child-name: { name: Full name of the child, takes: short text }
  also-known-as: { name: Also known as, takes: short text }
  born: { name: Date of birth, takes: date }
  incident-at: { name: Date and time of death or critical incident, takes: date and time, event: the incident happened, personal: no }
  address: { name: Address, takes: short text }
  current-location: { name: Where the child is now, takes: short text }
  ofsted-told: { name: Ofsted has been notified, takes: yes or no, personal: no }
  sex: { name: Sex, one of: { male: Male, female: Female } }
  ethnic-group:
    name: Ethnic group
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
      other: Any other
  immigration-status:
    name: Immigration status
    one of: { asylum-seeker: Asylum seeker, exceptional-leave: Exceptional leave to remain, refugee: Refugee status }
  incident-kind:
    name: Type of incident
    one of: { critical-incident: Critical incident or inter-agency concern, death: Death }
    personal: no
  scr-likely:
    name: The criteria for a Serious Case Review are likely to be met
    hint: The policy uses the statutory criteria and does not set them out.
    takes: yes or no
    personal: no
  case-kind:
    name: What kind of case it is
    one of: { near-miss: A near miss, poor-practice: Poor practice with a poor outcome, complex-good: A complex case with a good outcome and strong joint work, good-practice: An example of good practice, other: Another kind }
    personal: no

bodies:
  learning-and-improvement-panel:
    name: Learning and Improvement Panel
    also called: [Standing Panel, Case Panel, Case Review Panel]
    rule: ST-A-01
    says: The panel has five seats, for the Safeguarding Children Unit, Children's Social Care, the police, education and health.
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
      says: The Service Director chairs the panel for a case in which a Serious Case Review looks likely. The Head of Safeguarding chairs it for every other case.
      cites: Policy, Chair arrangements
      level: refuse
      by case:
        - { when: { fact: scr-likely }, post: service-director }
      otherwise: head-of-safeguarding
    quorum: not set
    decides by: not set
    meetings: { rule: ST-D-01, at least: 1, in each: 2 months }

  safeguarding-board:
    name: Stockport Safeguarding Children Board
    also called: [SSCB]
    rule: ST-A-07
    says: The Board hears what reviews have found, and Serious Case Reviews are signed off by it.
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
    says: Sub groups of the Board take learning forward and follow action plans.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
    assumed: The policy does not list the sub groups' members.
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

  quality-assurance:
    name: Quality Assurance and Performance Sub Group
    rule: ST-A-06
    seats:
      members: { name: Member of the sub group, places: 20 }
    chair: not set
    quorum: not set
    decides by: not set

reviews:
  case-referral:
    name: Case referred to the panel
    concept: case consideration
    rule: ST-G-01
    says: A case comes on Form A to the Head of Safeguarding, is circulated, goes to the panel, and then takes the way of a Serious Case Review or of a Multi-Agency Learning Review.
    cites: Policy, Learning and Improvement Panel
    level: refuse
    for: { born: born, on: incident-at, under age: 18, words: The child was not yet 18, if not known: yes }
    otherwise: This Board is for children. Refer an adult's case to the Safeguarding Adults Board.
    tests:
      serious-case-review:
        name: Criteria for a Serious Case Review
        rule: ST-E-01
        says: The statutory criteria for a Serious Case Review apply. The policy does not set them out, so the person who looks says whether they are likely to be met.
        cites: Policy, Referrals
        level: inform
        assumed: They have to be met for a Serious Case Review, and not for a case that is referred to the panel.
        strength: have regard
        fact: scr-likely
      kinds-of-case:
        name: Kinds of case to consider
        rule: ST-E-03
        says: Near misses, poor practice with a poor outcome, and complex cases that went well are examples of cases to consider. Others may be.
        cites: Policy, Multi-Agency Learning Reviews
        level: inform
        strength: example
        fact: case-kind
        is: [near-miss, poor-practice, complex-good, good-practice]
      a-child:
        name: The child was under 18
        rule: ST-F-10
        says: The child's age follows from the date of birth and the date of the incident.
        cites: Policy, Referral form
        level: inform
        strength: have regard
        born: born
        on: incident-at
        under age: 18
        words: The child was not yet 18
    referral:
      event: Form A was received
      rule: ST-F-01
      also carries: [ST-F-02]
      says: Any agency may refer a case to the Head of Safeguarding for the panel.
      cites: Policy, Process for Multi-Agency Learning Review
      level: refuse
      facts: [also-known-as, born, incident-at, address, current-location, sex, scr-likely, case-kind]
      reason: ST-F-04
      asks:
        reason:
          name: Why do you ask for a review?
          takes: text
          rule: ST-F-04
          says: The reason for asking for a review is highlighted.
          cites: Policy, Referral form
          level: refuse
        safeguarding-lead:
          name: Who is your agency's safeguarding lead?
          takes: short text
          rule: ST-F-03
          says: A case comes with the view of the agency's safeguarding lead that agencies together would learn from a review.
          cites: Policy, Multi-Agency Learning Reviews
          level: refuse
        lead-view: { name: What is the safeguarding lead's view?, takes: text, rule: ST-F-03 }
        significant-learning:
          name: What significant learning does the case offer the network of agencies?
          hint: Good practice counts.
          takes: text
          rule: ST-E-02
          says: Every case referred identifies significant learning for the network of agencies, not for one agency alone.
          cites: Policy, Multi-Agency Learning Reviews
          level: refuse
          assumed: A statement of learning is compulsory, and good practice counts as learning.
        child-name:
          rule: ST-F-11
          says: The form records accurate details of the child and the family.
          cites: Policy, Process for Multi-Agency Learning Review
          level: refuse
        ofsted-told:
          rule: ST-L-07
          says: "Where the agency does not know whether Ofsted was told, the child's ethnic group or the immigration status, it says so."
          cites: Policy, Referral form
          level: warn
        ethnic-group: { rule: ST-L-07 }
        immigration-status: { rule: ST-L-07 }
        family:
          name: Who else is in the family or household?
          rule: ST-F-11
          repeats:
            name: { name: Name, takes: short text }
            born: { name: Date of birth, takes: date }
            relationship: { name: Relationship to the child, takes: short text }
            address: { name: Address, takes: short text }
          or none: Nobody else is known
        incident-kind:
          rule: ST-F-09
          says: The form says whether it was a death or a critical incident, and tells what happened.
          cites: "Policy, Referral form, section C"
          level: refuse
        summary: { name: What happened?, takes: text, rule: ST-F-09 }
    steps:
      circulated:
        duty: Details circulated to the panel
        who: head-of-safeguarding
        rule: ST-G-10
        says: Panel members are sent the details before they meet.
        cites: Policy, Learning and Improvement Panel
        level: remind
        also carries: [ST-K-03]
        tells: learning-and-improvement-panel
        set by case: Before the next panel date. The policy sets no number of days.
      agency-reports-asked:
        duty: Agency reports asked for
        event: agency reports were asked for
        who: head-of-safeguarding
        when: { fact: scr-likely }
        rule: ST-G-04
        says: When a Serious Case Review looks likely, the Head of Safeguarding asks for agency reports.
        cites: Policy, Referrals
        level: remind
        set by case: The policy sets no day for asking.
      agency-reports:
        duty: Agency reports returned
        who: each involved agency
        when: { fact: scr-likely }
        after: [agency-reports-asked]
        rule: ST-L-06
        says: Agencies prepare reports for the Serious Case Review consideration.
        cites: Policy, Referrals
        level: remind
        answers: { report: Report returned, not-involved: Not involved }
        set by case: The Head of Safeguarding sets the day.
        day set by: head-of-safeguarding
      panel-decision:
        decision: At what level a review is held
        event: the panel decided
        who: learning-and-improvement-panel
        after: [circulated]
        rule: ST-I-01
        says: The panel decides at what level a review is held.
        cites: Policy, Learning and Improvement Panel
        level: refuse
        assumed: The policy does not list “no review”. It may be chosen, with the reason.
        limits:
          - rule: ST-D-01
            says: The panel meets every two months on dates set ahead.
            cites: Policy, Frequency
            level: remind
            assumed: “Bi-monthly” means every two months. A case in which a Serious Case Review looks likely gets a panel outside that cycle.
            set by case: The case goes to the next panel date.
            day set by: [head-of-safeguarding, board-administrator]
        options:
          scr-consideration: { name: Serious Case Review consideration, counts as: statutory-review-considered }
          malr: { name: Multi-Agency Learning Review, counts as: learning-review }
          other-form: { name: Review in another form, counts as: learning-review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons:
            name: Why did the panel decide this?
            takes: text
            rule: ST-I-01
          new-learning:
            name: Is there new learning?
            takes: text
            rule: ST-E-07
            says: The panel considers whether there is new learning, and what response is timely and in proportion.
            cites: Policy, Purpose
            level: warn
          proportionate-response: { name: What response is in proportion?, takes: text, rule: ST-E-07 }
          good-practice:
            name: What good practice did the panel see?
            takes: text
            rule: ST-O-03
            says: The panel looks for good practice in every review.
            cites: Policy, Purpose
            level: warn
          review-chair:
            name: Who chairs the review?
            takes: short text
            for: malr
            rule: ST-B-03
            says: A chair is nominated for each Multi-Agency Learning Review.
            cites: Policy, Multi-Agency Learning Review
            level: refuse
          issues:
            name: What are the issues for the review?
            takes: text
            for: malr
            rule: ST-G-08
            says: The panel's conclusion names the issues, the scope, the period under review and the meetings.
            cites: "Policy, Referral form, conclusion"
            level: warn
          terms-of-reference: { name: What should the terms of reference cover?, takes: text, for: malr, rule: ST-G-08 }
          period-from:
            name: Start of the period under review
            hint: Agencies' chronologies begin here.
            takes: date
            for: malr
            personal: no
            rule: ST-L-03
            says: Chronologies cover the period under review.
            cites: "Policy, Referral form, conclusion"
            level: warn
          period-to: { name: End of the period under review, takes: date, for: malr, rule: ST-L-03, personal: no }
          first-meeting: { name: First meeting, takes: date, for: malr, rule: ST-G-08, personal: no }
          second-meeting: { name: Second meeting, takes: date, or none: One meeting will do, for: malr, rule: ST-G-08, personal: no }
          method:
            name: Which method was chosen?
            one of: { systems-review: Systems review, root-cause-analysis: Root cause analysis, appreciative-inquiry: Appreciative inquiry, other: Another method }
            personal: no
            for: other-form
            rule: ST-I-04
      service-director-recommendation:
        decision: Service Director's recommendation
        event: the Service Director made a recommendation
        who: service-director
        recommends: yes
        after: [{ panel-decision: scr-consideration }]
        rule: ST-I-02
        says: Once the panel has met, the Independent Chair hears from the Service Director if the test is passed and a Serious Case Review needed.
        cites: Policy, Referrals
        level: refuse
        options:
          scr-required: { name: A Serious Case Review is required, counts as: statutory-review }
          other-form: { name: "Not required, but a review in another form", counts as: learning-review }
          not-required: { name: Not required, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: Why do you recommend this?, takes: text, rule: ST-I-02 }
        set by case: The policy sets no day for the recommendation.
      chair-decision:
        decision: Independent Chair's decision
        event: the Independent Chair decided
        who: board-chair
        after: [service-director-recommendation]
        rule: ST-I-03
        says: The Independent Chair scrutinises the panel's information and makes the final decision.
        cites: Policy, Referrals
        level: refuse
        assumed: Serious Case Reviews and reviews in another form need the Independent Chair. A Multi-Agency Learning Review is the panel's own.
        options:
          scr: { name: Serious Case Review, counts as: statutory-review }
          other-form: { name: Review in another form, counts as: learning-review }
          no-scr: { name: No Serious Case Review, counts as: no-further-action }
        if they disagree: not set
        asks:
          reasons: { name: Why did you decide this?, takes: text, rule: ST-I-03 }
        set by case: The policy sets no day for the decision.
      ofsted-and-panel-told:
        duty: Ofsted and the national panel told of the review
        who: board-chair
        after: [{ chair-decision: scr }]
        rule: ST-K-01
        says: The Independent Chair tells Ofsted and the national panel of a decision to hold a Serious Case Review.
        cites: Policy, Referrals
        level: remind
        tells: [ofsted, national-panel]
        set by case: The policy sets no day for these notices.
      scr-commissioned:
        duty: Independent review commissioned
        event: the independent review was commissioned
        who: board-chair
        after: [{ chair-decision: scr }]
        rule: ST-B-04
        also carries: [ST-G-02]
        says: A Serious Case Review is commissioned from somebody independent, who leads it.
        cites: Policy, Serious Case Reviews
        level: refuse
        assumed: Somebody who works for an agency of the Board is not independent.
        asks:
          lead: { name: Who leads the review?, takes: short text, rule: ST-B-04 }
          lead-independent: { name: Is the lead independent of every agency of the Board?, takes: yes or no, personal: no, must be: yes, rule: ST-B-04 }
        set by case: The policy sets no day for commissioning.
      scr-panel-agreed:
        duty: Serious Case Review panel agreed
        event: the panel of the Serious Case Review was agreed
        who: board-chair
        after: [scr-commissioned]
        rule: ST-G-02
        says: A Serious Case Review is commissioned, has its panel agreed, its method, times, terms of reference and interviews set, is carried out, signed off by the Board and considered for publication, in that order.
        cites: Policy, Serious Case Reviews
        level: refuse
        set by case: The policy sets no day for this.
      scr-scope-agreed:
        duty: Method, times, terms of reference and interviews agreed
        event: the scope of the Serious Case Review was agreed
        who: head-of-safeguarding
        after: [scr-panel-agreed]
        rule: ST-G-02
        asks:
          scr-method: { name: Which method does the review use?, takes: text, rule: ST-G-02 }
          scr-terms: { name: What are the terms of reference?, takes: text, rule: ST-G-02 }
          scr-interviews: { name: Who is interviewed?, takes: text, rule: ST-G-02 }
        limits:
          - rule: ST-H-02
            says: The panel of a Serious Case Review sets its timescales.
            cites: Policy, Serious Case Reviews
            level: inform
            set by case: The panel of the review sets the day.
            day set by: [board-chair, board-administrator]
      scr-conducted:
        duty: Serious Case Review carried out
        event: the Serious Case Review was carried out
        who: head-of-safeguarding
        after: [scr-scope-agreed]
        rule: ST-G-02
        set by case: The panel of the review sets the day.
        day set by: [board-chair, board-administrator]
      scr-sign-off:
        decision: Sign-off of the Serious Case Review
        event: the Board signed the review off
        who: safeguarding-board
        after: [scr-conducted]
        rule: ST-I-06
        also carries: [ST-G-02]
        says: A Serious Case Review is complete when the Board has signed it off.
        cites: Policy, Serious Case Reviews
        level: refuse
        options:
          signed-off: { name: Signed off }
          not-signed-off: { name: Not signed off, counts as: not-signed-off }
        if they disagree: not set
        set by case: The policy sets no day for the sign-off.
      scr-publication:
        duty: Publication considered
        who: board-chair
        after: [{ scr-sign-off: signed-off }]
        rule: ST-G-02
        asks:
          publication: { name: Was it decided to publish?, takes: yes or no, personal: no, rule: ST-G-02 }
          publication-reasons: { name: Why or why not?, takes: text, rule: ST-G-02 }
        set by case: The policy sets no day for this.
      no-review-submitted:
        duty: Decision against a review submitted to the national panel
        who: board-chair
        after: [{ chair-decision: [no-scr, other-form] }]
        rule: ST-K-02
        says: A decision not to hold a Serious Case Review goes to the national panel for scrutiny.
        cites: Policy, Referrals
        level: remind
        assumed: The Independent Chair submits it. The policy does not say who does.
        tells: national-panel
        set by case: The policy sets no day for submitting it.
      national-panel-scrutiny:
        endorsement: National panel's scrutiny
        on: chair-decision
        who: national-panel
        after: [{ chair-decision: [no-scr, other-form] }]
        rule: ST-I-05
        says: The national panel scrutinises a decision not to hold a Serious Case Review and may overturn it.
        cites: Policy, Referrals
        level: refuse
        assumed: What it overturned is not decided again. The Independent Chair then decides on a Serious Case Review.
        outcomes:
          accepted: { name: Decision left as it is, then: goes on }
          overturned: { name: Decision overturned, then: goes back, rules out: [no-scr, other-form] }
        silence means: waits
      method-endorsed:
        endorsement: Independent Chair endorses the method
        on: panel-decision
        who: board-chair
        after: [{ panel-decision: other-form }]
        rule: ST-I-04
        says: The panel chooses the method of a review in another form and the Independent Chair endorses it.
        cites: Policy, Referrals
        level: refuse
        outcomes:
          endorsed: { name: Endorsed, then: goes on }
          not-endorsed: { name: Not endorsed, then: goes back }
        silence means: waits
      other-review-started:
        duty: Review in another form started
        who: head-of-safeguarding
        after: [{ method-endorsed: endorsed }]
        rule: ST-I-04
        set by case: The policy sets no day for the start.
      agency-checks:
        duty: Agency checks answered
        event: the agency checks were answered
        who: every agency
        after: [{ panel-decision: malr }]
        rule: ST-G-06
        also carries: [ST-L-01]
        says: Once the panel has decided on a Multi-Agency Learning Review, every agency is checked with.
        cites: Policy, Process for Multi-Agency Learning Review
        level: refuse
        answers: { involved: Involved, not-involved: Not involved }
        involves: involved
        asks:
          representative:
            name: Who represents your agency at the review?
            hint: They look through what your agency holds and come prepared to talk about the case.
            takes: short text
            for: involved
            rule: ST-L-04
            says: "Each agency that contributes names a representative, looks through what it holds and comes prepared."
            cites: Policy, Multi-Agency Learning Review
            level: warn
        set by case: The panel sets the day case by case.
        day set by: [learning-and-improvement-panel, board-administrator]
      dates-circulated:
        duty: Dates, chronology template and terms of reference circulated
        event: the dates were circulated
        who: board-administrator
        after: [{ panel-decision: malr }]
        rule: ST-A-09
        says: The administrator circulates the dates, the chronology template and the terms of reference.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        asks:
          chronologies-by: { name: Chronologies are needed by, takes: date, personal: no, rule: ST-H-03 }
        limits:
          - rule: ST-H-01
            says: The panel sets the dates and timescales of a Multi-Agency Learning Review case by case.
            cites: Policy, Multi-Agency Learning Review
            level: inform
            set by case: The panel sets the day case by case.
            day set by: [learning-and-improvement-panel, board-administrator]
      chronologies:
        duty: Chronologies returned
        event: the chronologies were in
        who: each involved agency
        after: [dates-circulated]
        rule: ST-G-03
        also carries: [ST-L-02]
        answers: { chronology: Chronology returned, not-involved: Not involved }
        asks:
          chronology:
            name: What did your agency do, and when?
            hint: One entry for each contact or event in the period under review.
            for: chronology
            rule: ST-L-02
            takes: chronology
            columns: { day: Date, event: What happened, source: Where it is recorded }
        limits:
          - rule: ST-H-03
            says: The time for preparing a chronology comes from the dates that were circulated.
            cites: Policy, Process for Multi-Agency Learning Review
            level: inform
            set by case: The day stands in the dates that were circulated.
            day set by: board-administrator
      chronologies-combined:
        duty: Chronologies combined into one
        event: the chronologies were combined
        who: board-administrator
        after: [dates-circulated]
        rule: ST-G-07
        says: The agencies' chronologies are combined into one, which is the skeleton of the review.
        cites: Policy, Process for Multi-Agency Learning Review
        level: refuse
        assumed: It does not wait for an agency that has not answered.
        set by case: The policy sets no day for combining them.
      discussion:
        duty: Open discussion held
        event: the discussion was held
        who: head-of-safeguarding
        after: [chronologies-combined]
        rule: ST-G-03
        says: A Multi-Agency Learning Review goes from its terms of reference to agency checks, chronologies, an open discussion, agreed findings, a report or summary, and action plans, in that order.
        cites: Policy, Multi-Agency Learning Review
        level: refuse
        set by case: The panel sets the day case by case.
        day set by: [learning-and-improvement-panel, board-administrator]
      findings:
        duty: Findings and recommendations agreed
        event: the findings were agreed
        who: head-of-safeguarding
        after: [discussion]
        rule: ST-I-07
        also carries: [ST-G-03, ST-G-09]
        says: The panel of the Multi-Agency Learning Review agrees the key findings and recommendations.
        cites: Policy, Multi-Agency Learning Review
        level: refuse
        answers: { review-report: Review report, case-summary: Case summary }
        asks:
          what-must-change:
            name: Which practice must change?
            takes: text
            rule: ST-N-04
            says: Recommendations say what practice must change and how.
            cites: Policy, Process for Multi-Agency Learning Review
            level: refuse
          how: { name: How should it change?, takes: text, rule: ST-N-04 }
          panel-agreed:
            name: Has the panel of the review agreed the findings and recommendations?
            takes: yes or no
            personal: no
            must be: yes
            rule: ST-I-07
        set by case: The panel sets the day case by case.
        day set by: [learning-and-improvement-panel, board-administrator]
      findings-reported:
        duty: Findings reported to the Board
        who: head-of-safeguarding
        after: [findings]
        rule: ST-K-04
        says: The findings are reported to the Board, so that each agency knows what is expected of it.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        tells: safeguarding-board
        set by case: The policy sets no day for the report.
      action-plan-circulated:
        duty: Action plan circulated
        who: performance-manager
        after: [findings]
        rule: ST-N-01
        says: The Performance and Development Manager circulates the action plan to all agencies it concerns.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        also carries: [ST-N-06]
        tells: [each agency concerned]
        set by case: The policy sets no day for circulating it.
      plan-monitored:
        duty: Progress of the action plan reported
        who: audit-and-monitoring
        after: [action-plan-circulated]
        rule: ST-N-02
        also carries: [ST-N-03]
        says: The Audit and Monitoring Sub Group monitors how far agencies are with their actions.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        tells: quality-assurance
        set by case: The policy sets no day for this.
      board-told-of-progress:
        duty: Board told how far the action plan is
        who: quality-assurance
        after: [plan-monitored]
        rule: ST-K-05
        says: The Quality Assurance and Performance Sub Group tells the Board in its exception and highlight reports.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        tells: safeguarding-board
        set by case: The policy sets no day for this.
      learning-taken-forward:
        duty: Learning taken forward
        who: each involved agency
        after: [findings-reported]
        rule: ST-N-05
        says: Agencies take the learning forward in their own organisation and in their training.
        cites: Policy, Process for Multi-Agency Learning Review
        level: remind
        asks:
          done-with-learning: { name: What has your agency done with the learning?, takes: text, rule: ST-N-05 }
        set by case: The policy sets no day for this.

papers:
  referral-form:
    name: Referral form
    review: case-referral
    rule: ST-M-01
    says: The referral form is confidential. Its contents are shared only with appropriate representatives of the panel or of the child death overview panel.
    cites: "Policy, Form A"
    level: refuse
    assumed: Those are the members of the panel, the Safeguarding Children Unit that works for it, and the board's chair, who decides on what it recommends. Who sent the form keeps it.
    drawn from: referral
    seen by: [{ who: learning-and-improvement-panel }, { who: head-of-safeguarding }, { who: board-administrator }, { who: board-chair }]
  combined-chronology:
    name: Combined chronology
    review: case-referral
    rule: ST-G-07
    drawn from: chronologies
    entries of: chronology
    in order of: day

rules:
  - rule: ST-K-03
    says: The details of a referral are circulated to the panel.
    cites: Policy, Learning and Improvement Panel
    level: remind
  - rule: ST-N-03
    says: "Progress is reported to the Quality Assurance and Performance Sub Group, which tells the Board."
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-N-06
    says: Each agency is made aware of the recommendations and of what is expected of it.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-B-02
    says: The Head of Safeguarding chairs the panel for every case in which no Serious Case Review looks likely.
    cites: Policy, Chair arrangements
    level: refuse
  - rule: ST-F-02
    says: A referral comes on the panel's form, with a summary and the family's details.
    cites: Policy, Process for Multi-Agency Learning Review
    level: refuse
  - rule: ST-G-09
    says: A Multi-Agency Learning Review ends in a review report or a case summary.
    cites: Policy, Multi-Agency Learning Review
    level: refuse
  - rule: ST-L-01
    says: Every agency says whether it was involved or not.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-L-02
    says: Every agency that was involved completes a chronology.
    cites: Policy, Process for Multi-Agency Learning Review
    level: remind
  - rule: ST-E-08
    says: Multi-Agency Learning Reviews sit below Serious Case Reviews, are quick, and add to single-agency reviews without replacing them.
    cites: Policy, Multi-Agency Learning Reviews
    level: inform
  - rule: ST-P-01
    says: Multi-Agency Learning Reviews are not published.
    cites: Policy, Process for Multi-Agency Learning Review
    level: inform
  - rule: ST-S-01
    says: Families are not invited to take part in a Multi-Agency Learning Review.
    cites: Policy, Process for Multi-Agency Learning Review
    level: inform
    assumed: Families are left out of these reviews only.
  - rule: ST-D-02
    says: A Multi-Agency Learning Review generally takes one or two meetings.
    cites: Policy, Process for Multi-Agency Learning Review
    level: inform
