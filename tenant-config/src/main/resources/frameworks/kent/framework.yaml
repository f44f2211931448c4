# The policy of Kent's multi-agency partnership on rapid reviews, as data.

partnership: kent
name: Kent Safeguarding Children Multi-Agency Partnership
version: 4
in force from: 2020-03-09
changes: >-
  Fourth version. Questions, guidance and rules are reworded in plain English, and each step has a name for the task and a name for its
  completion.

documents:
  Framework: KSCMP Practice Improvement Framework, 2020

calendar:
  bank holidays: england-and-wales
  day of receipt: day 1
  assumed: The timetable numbers days without naming a unit. They are read as working days with the day of receipt as day 1, since “within 9 days” falls on day 10.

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
  director-integrated: { name: Director of Integrated Children's Services (social work lead), agency: county-council }
  detective-superintendent: { name: "Detective Superintendent, Protecting Vulnerable People", agency: kent-police }
  detective-chief-inspector: { name: "Detective Chief Inspector, Protecting Vulnerable People", agency: kent-police }
  designated-doctor: { name: Designated Doctor, agency: icb }
  designated-nurse: { name: Designated Nurse, agency: icb }

outside:
  national-panel: Child Safeguarding Practice Review Panel
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

facts:
  child-name: { name: Name of the child, takes: short text }
  born: { name: Date of birth, takes: date }
  incident-on: { name: Date of the incident, takes: date, event: the incident happened, personal: no }
  council-aware: { name: When the local authority became aware, takes: date and time, event: the local authority became aware, personal: no }
  panel-notified: { name: The local authority has notified the national Panel, takes: yes or no, personal: no }
  abuse: { name: Abuse or neglect, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, personal: no }
  died: { name: The child died, takes: yes or no, personal: no }
  seriously-harmed:
    name: The child was seriously harmed
    hint: Any one of physical harm, or grave or lasting damage to mental health or to intellectual, emotional, social or behavioural development. A child who recovers may still have been seriously harmed.
    takes: yes or no
    personal: no
  place: { name: Where it happened, one of: { our-area: In Kent, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }, personal: no }
  normally-resident: { name: Normally lives in Kent, takes: yes or no, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, personal: no }
  improvements: { name: Shows or may show improvements that are needed, takes: yes or no, personal: no }
  recurrent-themes: { name: Shows or may show themes that keep coming back, takes: yes or no, personal: no }
  agencies-together: { name: Raises concern about how two or more agencies worked together, takes: yes or no, personal: no }
  panel-suggested: { name: The national Panel considered it and points to a local review, takes: yes or no, personal: no }
  one-agency: { name: There is concern about one agency's actions, takes: yes or no, personal: no }
  no-agency: { name: "No agency was involved, and that is a concern", takes: yes or no, personal: no }
  several-areas: { name: "More than one local authority, police or health area was involved", takes: yes or no, personal: no }
  information-refused: { name: An agency disputes a formal request for information or has not complied with it, takes: yes or no, personal: no }
  institutional-setting: { name: It happened in an institutional setting, hint: "Children's homes, secure homes, residential settings, custody and any detention.", takes: yes or no, personal: no }

bodies:
  rapid-review-group:
    name: Rapid Review Group
    also called: [RRG]
    rule: KE-A-01
    says: Senior representatives of the local authority, the police and health are the members. The Partnership Team Manager sits with them.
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
      says: The chair passes among the partners every year. The local authority chairs in the first year.
      cites: Framework, Introduction
      level: remind
      assumed: After the local authority come the police and then health.
      rotates: [county-council, kent-police, icb]
      every: 1 year
      since: 2020-03-09
    quorum: not set
    recommended quorum: { each of: [local-authority, police, health-partner], online: counts, adopted: no }
    decides by:
      rule: KE-J-01
      says: When the Rapid Review Group disagrees, the Executive Board's chair settles it.
      cites: "Framework, Decision making"
      level: refuse
      way: agreement of all present
    duties:
      scrutiny:
        duty: Process and decisions of the Rapid Review Group scrutinised
        who: partnership-scrutineer
        tells: [the Executive Board]
        rule: KE-Q-01
        says: Every six months the scrutineer looks at the Rapid Review Group's process and decisions, and reports on them to the Executive Board.
        cites: Framework, Decision making
        level: remind
        assumed: The six months run from the last time.
        every: 6 months
        from the last time: yes

  practice-review-group:
    name: Practice Review Group
    also called: [PRG]
    rule: KE-A-02
    says: The safeguarding partners, senior managers of other agencies, a lay member, and whichever agency suits the case make up the Practice Review Group.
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

# What is owed in every case, whichever group it goes to.
case duties:
  care-death-notice:
    duty: Notice of the death of a looked-after child
    who: local-authority
    when: { all of: [{ fact: died }, { fact: looked-after }] }
    rule: KE-E-05
    also carries: [KE-K-06]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The document sets no day for this notice.

reviews:
  rapid-review:
    name: Rapid Review
    concept: rapid review
    rule: KE-E-04
    also carries: [KE-E-10]
    says: Every case that was notified has a rapid review by the Rapid Review Group. Other cases go to the Practice Review Group.
    cites: Framework, Duty to notify
    level: refuse
    for: [{ fact: panel-notified }, { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }]
    otherwise: Refer a child's case that was not notified to the Practice Review Group. An adult's case is for the Kent and Medway Safeguarding Adults Board.
    tests:
      notification:
        name: Duty to notify
        rule: KE-E-01
        says: The child died or was seriously harmed in Kent, or outside England when normally living in Kent, and abuse or neglect lay behind it or may have.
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
        name: What must be weighed
        rule: KE-E-06
        says: Improvements, recurrent themes, two or more agencies and a word of the national Panel must each be weighed.
        cites: Framework, Criteria
        level: refuse
        strength: must weigh
        any of: [{ fact: improvements }, { fact: recurrent-themes }, { fact: agencies-together }, { fact: panel-suggested }]
      have-regard:
        name: What to have regard to
        rule: KE-E-07
        says: Regard is had to concern about one agency, to no agency having been involved, to several areas and to an institutional setting.
        cites: Framework, Criteria
        level: refuse
        strength: have regard
        any of: [{ fact: one-agency }, { fact: no-agency }, { fact: several-areas }, { fact: institutional-setting }]
      care-death:
        name: Death of a looked-after child
        rule: KE-E-05
        says: The death of a looked-after child is notified to the Secretary of State and Ofsted whatever its cause. A rapid review may not follow.
        cites: Framework, Duty to notify
        level: refuse
        assumed: The notice is what has to follow. A rapid review follows where the local authority notified the national Panel as well.
        strength: have regard
        all of: [{ fact: died }, { fact: looked-after }]
    referral:
      event: the notification was received
      rule: KE-F-02
      says: The local authority also reports the case to the partnership within 5 working days, on its online form.
      cites: Framework, Duty to notify
      level: refuse
      by: [local-authority]
      facts: [child-name, born, incident-on, council-aware, panel-notified, abuse, died, seriously-harmed, place, normally-resident, looked-after]
      asks:
        national-reference: { name: What is the national Panel's reference?, hint: "Its online form asks for the day, time and place of the incident, and for each child the age, the health and where they live.", takes: short text, personal: no, rule: KE-F-02 }
        initial-assessment:
          name: What are the key areas for the rapid review?
          takes: text
          rule: KE-F-03
          says: The notification gives a first assessment of the key areas for the rapid review.
          cites: Framework, Duty to notify
          level: refuse
    steps:
      national-notification:
        duty: National Panel notified
        event: the national Panel was notified
        who: local-authority
        done by referral: yes
        rule: KE-F-01
        says: Only the local authority notifies the national Panel.
        cites: Framework, Duty to notify
        level: refuse
        tells: national-panel
        limits:
          - rule: KE-H-01
            says: From becoming aware, the local authority has 5 working days to notify the national Panel and the partnership.
            cites: Framework, Duty to notify
            level: remind
            assumed: The body of the document counts from becoming aware and its timetable from the incident. Becoming aware is taken. The day of the notification to the partnership holds for both, unless another is recorded.
            within: 5 working days
            closed office days count: yes
            of: council-aware
      summaries-requested:
        duty: Agency summaries asked for
        event: the agency summaries were asked for
        who: partnership-manager
        rule: KE-A-05
        also carries: [KE-L-05]
        tells: [practice-review-contact]
        limits:
          - rule: KE-H-02
            says: The Partnership Team sends the request on day 1, when the notification is received.
            cites: Framework, Timetable
            level: remind
            by: day 1
            of: referral
      agency-summaries:
        duty: Agency summaries returned
        event: the agency summaries were in
        who: each involved agency
        after: [summaries-requested]
        rule: KE-G-01
        also carries: [KE-L-01]
        answers:
          summary: Agency summary
          death-forms: Child death overview forms instead
          nothing-held: Nothing held
          not-involved: Not involved
        asks:
          basic-facts:
            name: What are the basic facts that your agency holds?
            hint: Be concise. Long chronologies are not needed.
            takes: text
            for: summary
            rule: KE-L-02
            says: "A summary gives the basic facts, how far the agency was involved, the learning, what was done about it, and what else is recommended."
            cites: Framework, Initial scoping
            level: warn
          involvement: { name: How far was your agency involved with the child and the family?, takes: text, for: summary, rule: KE-L-02 }
          summary-learning: { name: "What learning does the case offer, repeated from earlier reviews and new?", takes: text, for: summary, rule: KE-L-02 }
          summary-action: { name: What has your agency done about it so far?, takes: text, for: summary, rule: KE-L-02 }
          summary-recommendations: { name: What else do you recommend?, takes: text, for: summary, rule: KE-L-02 }
          died:
            for: death-forms
            must be: yes
            rule: KE-L-04
            says: When the child did not die, agency summaries are required.
            cites: Framework, Initial scoping
            level: refuse
          good-enough:
            name: Are the forms detailed enough to work from?
            takes: yes or no
            personal: no
            for: death-forms
            must be: yes
            rule: KE-L-03
            says: For a death, the child death overview forms may stand in for a summary when they are detailed enough.
            cites: Framework, Initial scoping
            level: refuse
            assumed: The Partnership Team judges that with the chair of the group.
        limits:
          - rule: KE-H-03
            says: Agency summaries are back within 9 days, on day 10.
            cites: Framework, Timetable
            level: remind
            assumed: The 9 days run from receipt of the notification, so a late request shortens the agencies' time.
            by: day 10
            of: referral
      collated:
        duty: Summaries collated into a case report
        who: partnership-manager
        after: [summaries-requested]
        rule: KE-G-01
        also carries: [KE-M-06]
        asks: { information-refused: {} }
        limits:
          - rule: KE-H-04
            says: The summaries are collated on day 11.
            cites: Framework, Timetable
            level: remind
            by: day 11
            of: referral
      information-dispute:
        decision: Whether the dispute about information is resolved
        event: the group took up the dispute about information
        who: rapid-review-group
        when: { fact: information-refused }
        after: [summaries-requested]
        rule: KE-J-02
        says: When an agency disputes a formal request for information or does not comply, the Rapid Review Group seeks to resolve it with that agency's strategic safeguarding lead. Where that fails it goes to the safeguarding partners for formal action.
        cites: Framework, Information sharing
        level: refuse
        options:
          resolved: { name: Resolved with the safeguarding lead, counts as: resolved }
          not-resolved: { name: Not resolved promptly }
        if they disagree: not set
        asks:
          lead-spoken-with: { name: Which strategic safeguarding lead did the group speak with?, takes: short text, rule: KE-J-02 }
        set by case: Promptly. The document sets no day.
      formal-action:
        duty: Formal action by the safeguarding partners
        who: safeguarding-partner
        after: [{ information-dispute: not-resolved }]
        rule: KE-J-02
        set by case: The document sets no day for this.
      papers-sent:
        duty: Report sent to the Rapid Review Group
        event: the report was sent
        who: partnership-manager
        after: [collated]
        rule: KE-G-01
        also carries: [KE-M-01]
        tells: rapid-review-group
        limits:
          - rule: KE-H-05
            says: The report goes to the members on day 12.
            cites: Framework, Timetable
            level: remind
            by: day 12
            of: referral
      decision:
        decision: Whether there is to be a review
        event: the Rapid Review Group decided
        who: rapid-review-group
        after: [national-notification, papers-sent]
        rule: KE-I-01
        also carries: [KE-G-01]
        says: The members of the Rapid Review Group decide the outcome of the rapid review.
        cites: "Framework, Strategic leadership and governance"
        level: refuse
        limits:
          - rule: KE-H-06
            says: The Rapid Review Group meets and decides on day 14.
            cites: Framework, Timetable
            level: remind
            by: day 14
            of: referral
        options:
          lcspr: { name: Local child safeguarding practice review, counts as: statutory-review }
          alternative: { name: Alternative learning review, counts as: learning-review }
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
            name: Is there a safeguarding adult review or a domestic homicide review of the same events?
            one of: { none: Neither, adult: A safeguarding adult review, domestic: A domestic homicide review, both: Both }
            personal: no
            rule: KE-E-11
            says: Each case is weighed by itself, and links to adult and domestic homicide reviews are considered.
            cites: Framework, Criteria
            level: refuse
          reasons:
            name: Are the criteria met, and on what grounds?
            takes: text
            rule: KE-I-04
            says: Clear reasons are given for the decision and for the view on a national review.
            cites: Framework, Rapid Review meeting
            level: refuse
          national-review:
            name: Is a national review needed?
            takes: yes or no
            personal: no
            rule: KE-I-03
            says: The group decides on a practice review, an alternative learning review or neither, and gives its view on a national review.
            cites: Framework, Rapid Review meeting
            level: refuse
          national-review-reasons: { name: Why is or is not a national review needed?, takes: text, rule: KE-I-04 }
          why-no-more-learning:
            name: Why is there no further learning to be gained?
            takes: text
            for: [alternative, none]
            rule: KE-I-05
            says: When there is no practice review, the group says why there is nothing further to learn from one.
            cites: Framework, Rapid Review meeting
            level: refuse
          considered-against:
            name: Was the case considered against the national criteria?
            takes: yes or no
            personal: no
            rule: KE-G-04
            says: The record of the meeting holds eleven items, from the criteria considered to who decided.
            cites: Framework, Rapid Review meeting
            level: refuse
          children-safe: { name: How are the children kept safe now?, takes: text, rule: KE-G-04 }
          case-facts: { name: What happened?, hint: Be concise. Long chronologies are not needed., takes: text, rule: KE-G-04 }
          agencies-involved: { name: Which agencies took part?, takes: text, rule: KE-G-04 }
          agencies-missing:
            name: Which agencies were expected and are missing, and why?
            hint: Say “none” if none is missing.
            takes: text
            rule: KE-L-06
            says: The absence of an agency that would be expected is explained.
            cites: Framework, Rapid Review meeting
            level: refuse
          who-decided: { name: Who took part in the decision?, takes: text, rule: KE-G-04 }
          learning:
            name: What learning does the case offer, repeated and new?
            takes: text
            rule: KE-G-03
            says: The rapid review ends with the learning, the action taken so far, further recommendations and the decision.
            cites: "Framework, Appendix B"
            level: refuse
          learning-spread:
            name: How will the learning spread?
            takes: text
            rule: KE-O-04
            says: Immediate learning comes with a plan of how it spreads.
            cites: Framework, Rapid Review meeting
            level: refuse
          more-learning: { name: What further learning may the case hold?, hint: Say “none” if there is none., takes: text, rule: KE-G-04 }
          action-taken: { name: What has been done so far?, takes: text, rule: KE-G-03 }
          recommendations: { name: What else is recommended?, takes: text, rule: KE-G-03 }
          minuted:
            name: Was the meeting minuted?
            takes: yes or no
            personal: no
            must be: yes
            rule: KE-D-03
            says: The group's discussion and decisions are formally minuted.
            cites: Framework, Documentation
            level: refuse
      outcome-to-panel:
        duty: Outcome sent to the national Panel
        event: the outcome was sent to the national Panel
        who: chair of rapid-review-group
        after: [decision]
        rule: KE-B-03
        also carries: [KE-I-02, KE-K-05]
        says: The chair of the Rapid Review Group alone passes its decisions to the national Panel.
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
        asks:
          covering-letter:
            name: Are the covering letter and the supporting documents with it?
            takes: yes or no
            personal: no
            must be: yes
            rule: KE-K-01
            says: The outcome goes with supporting documents and a covering letter.
            cites: "Framework, Decision making"
            level: warn
        must contain:
          what-happened:
            name: A brief account of what happened and its context
            rule: KE-G-06
            says: "A good report says what happened, why professionals decided as they did, how agencies worked together, whether that is common, what would have to be different, and how agencies learn from it."
            cites: "Framework, Decision making"
            level: warn
          why-decided: { name: Why professionals decided as they did, rule: KE-G-06 }
          how-together: { name: How agencies worked together and where they fell short, rule: KE-G-06 }
          common-practice: { name: Whether that is common in practice, rule: KE-G-06 }
          done-differently: { name: What would have to be done differently, rule: KE-G-06 }
          how-learned: { name: What has to happen so that agencies learn from it, rule: KE-G-06 }
      reviewer-commissioned:
        duty: Reviewer commissioned
        who: safeguarding-partner
        after: [{ decision: lcspr }]
        rule: KE-B-04
        says: Whether a reviewer is suitable includes any real or perceived conflict of interest.
        cites: "Framework, Commissioning a reviewer"
        level: refuse
        assumed: A conflict does not rule the reviewer out. The safeguarding partners then say why they commission them all the same.
        answers: { no-conflict: No conflict of interest, conflict: A real or perceived conflict of interest }
        asks:
          despite-conflict: { name: Why do the safeguarding partners commission this reviewer all the same?, takes: text, for: conflict, rule: KE-B-04 }
          knows-reviews:
            name: "Do they know such reviews, and can they engage with practitioners, children and families?"
            takes: yes or no
            personal: no
            rule: KE-M-05
            says: The safeguarding partners consider six points about a reviewer before they commission them.
            cites: "Framework, Commissioning a reviewer"
            level: refuse
            assumed: Each point is considered. No answer by itself rules a reviewer out.
          knows-research: { name: Do they know the research?, takes: yes or no, personal: no, rule: KE-M-05 }
          sees-complexity: { name: Do they recognise how complex the circumstances are in which practitioners work?, takes: yes or no, personal: no, rule: KE-M-05 }
          without-hindsight: { name: "Do they understand practice as it looked at the time, without hindsight?", takes: yes or no, personal: no, rule: KE-M-05 }
          tells-findings: { name: Can they communicate findings well?, takes: yes or no, personal: no, rule: KE-M-05 }
        set by case: The document sets no day for commissioning.
      review-supervised:
        duty: Progress and quality of the review looked at
        who: safeguarding-partner
        after: [reviewer-commissioned]
        rule: KE-G-11
        says: The safeguarding partners supervise the review, so that it makes progress and is of good quality.
        cites: Framework, Local Child Safeguarding Practice Reviews
        level: remind
        answers: { asked: The reviewer was asked for information, not-asked: Nothing had to be asked }
        asks:
          asked-in-writing:
            name: Was the reviewer asked in writing?
            takes: yes or no
            personal: no
            for: asked
            must be: yes
            rule: KE-L-12
            says: A request to the reviewer for information is made in writing.
            cites: Framework, Local Child Safeguarding Practice Reviews
            level: refuse
        set by case: The document sets no day for this.
      final-report:
        duty: Final report finished
        event: the final report was finished
        who: rapid-review-group
        after: [reviewer-commissioned]
        rule: KE-G-12
        says: The final report sums up the improvements that are recommended and looks into the underlying reasons.
        cites: "Framework, Expectations of the final report"
        level: refuse
        asks:
          improvements-summary: { name: What improvements does the report recommend?, takes: text, rule: KE-G-12 }
          underlying-reasons: { name: What underlying reasons does it find?, takes: text, rule: KE-G-12 }
        set by case: The document sets no day for the report.
      recommendations-made:
        duty: Recommendations agreed
        who: rapid-review-group
        after: [final-report]
        rule: KE-H-09
        also carries: [KE-N-01]
        says: Recommendations say what is to be done, by whom, by when, and what it changes for children.
        cites: Framework, Recommendations
        level: refuse
        asks:
          recommended: { name: What is to be done?, takes: text, rule: KE-H-09 }
          recommended-to: { name: "By whom, alone or together?", takes: text, rule: KE-H-09 }
          recommended-by: { name: By when?, takes: date, personal: no, rule: KE-H-09 }
          recommended-outcome: { name: What does it change for children?, takes: text, rule: KE-H-09 }
        set by case: The document sets no day for this.
      action-plans:
        duty: Action plans made
        who: partnership-manager
        after: [recommendations-made]
        rule: KE-N-03
        says: "Action plans of single agencies, and of several together, answer the recommendations."
        cites: Framework, Recommendations
        level: refuse
        asks:
          every-recommendation: { name: Does every recommendation have an action of one agency or of several?, takes: yes or no, personal: no, must be: yes, rule: KE-N-03 }
        set by case: The document sets no day for this.
      progress-reported:
        duty: Safeguarding partners told how far the actions are
        who: partnership-manager
        after: [action-plans]
        rule: KE-N-04
        also carries: [KE-N-02]
        says: The safeguarding partners get regular reports on how far agencies are with their actions.
        cites: Framework, Recommendations
        level: remind
        tells: safeguarding-partner
        set by case: The document says “regular” and sets no interval.
      staff-briefed:
        duty: Staff briefed on the learning
        who: each involved agency
        after: [final-report]
        rule: KE-O-02
        says: Agencies see to it that their staff are fully briefed on the learning.
        cites: Framework, Embedding learning
        level: remind
        answers: { briefed: Briefed, nobody: Nobody here needs it }
        asks:
          effect-on-practice:
            name: What shows that the learning has an effect on frontline practice?
            takes: text
            for: briefed
            rule: KE-O-03
            says: Agencies give evidence of how the learning affects frontline practice.
            cites: Framework, Embedding learning
            level: warn
        set by case: The document sets no day for this.
      publication:
        decision: What is published
        event: the group decided on publication
        who: rapid-review-group
        after: [final-report]
        rule: KE-P-01
        says: "The report is published, unless the safeguarding partners find that inappropriate."
        cites: Framework, Publication of the final report
        level: refuse
        assumed: The safeguarding partners decide it in the group that has the case.
        options: { report: The report, improvements: Only what should improve }
        if they disagree: group-disagreement
        asks:
          why-no-report: { name: Why is it inappropriate to publish the report?, takes: text, for: improvements, rule: KE-P-01 }
          improvements-published:
            name: What is published about the improvements?
            takes: text
            for: improvements
            rule: KE-P-02
            says: "Where the report is not published, what should improve is, as far as the partners find that appropriate."
            cites: Framework, Publication of the final report
            level: refuse
          impact-managed:
            name: "How is the effect on children, family members, practitioners and others managed?"
            takes: text
            rule: KE-P-05
            says: The partners consider how the effect of the publication on those closely affected is managed.
            cites: Framework, Publication of the final report
            level: warn
        set by case: The document sets no day for this.
      publication-told:
        duty: National Panel told what is published
        who: chair of rapid-review-group
        after: [publication]
        rule: KE-K-05
        tells: national-panel
        set by case: The document sets no day for this.
      published:
        duty: Published
        event: it was published
        who: partnership-manager
        after: [publication]
        rule: KE-P-03
        says: What is published names the reviewer.
        cites: Framework, Publication of the final report
        level: refuse
        asks:
          reviewer-named: { name: Does it name the reviewer?, takes: yes or no, personal: no, must be: yes, rule: KE-P-03 }
          harms-nobody:
            name: Is it written so that it harms no child and no adult at risk?
            takes: yes or no
            personal: no
            must be: yes
            rule: KE-P-06
            says: A report is written so that what is published harms no child and no adult at risk who is involved.
            cites: Framework, Publication of the final report
            level: refuse
          can-be-read-until:
            name: Until when can it be read?
            hint: For at least a year.
            takes: date
            personal: no
            rule: KE-P-04
            says: What is published can be read for at least a year.
            cites: Framework, Publication of the final report
            level: refuse
        set by case: The document sets no day for this.
      board-informed:
        duty: Executive Board informed
        who: partnership-manager
        after: [decision]
        rule: KE-K-04
        says: The Executive Board is told of the group's decisions and of the national Panel's response.
        cites: "Framework, Decision making"
        level: remind
        tells: [Executive Board]
        set by case: The document sets no day for this.
      others-informed:
        duty: Other agencies told the outcome
        who: partnership-manager
        after: [decision]
        rule: KE-K-02
        says: Other agencies, the one that referred among them, are told the outcome.
        cites: "Framework, Decision making"
        level: remind
        tells: [the agencies involved, the agency that referred]
        notice says: There is an outcome.
        set by case: The document sets no day for this.
      inspectorates-told:
        duty: Agency's own inspectorate told
        who: each involved agency
        after: [decision]
        rule: KE-K-03
        says: Agencies tell their own inspectorates where they have to.
        cites: "Framework, Decision making"
        level: remind
        answers: { told: Told, not-needed: It does not have to be told }
        asks:
          inspectorate: { name: Which inspectorate did you tell?, takes: short text, for: told }
        set by case: The document sets no day for this.
      rationale-shared:
        duty: Rationale shared
        who: partnership-manager
        after: [decision]
        rule: KE-I-06
        says: The rationale is shared with the partners it concerns and with families.
        cites: Framework, Approach
        level: remind
        assumed: It is shared in words that the partners agree, without documents.
        tells: [the partners concerned, the family]
        set by case: The document sets no day for this.

  death-in-care:
    name: Notice of the death of a looked-after child
    concept: notice of a death
    rule: KE-E-05
    for: [{ fact: died }, { fact: looked-after }]
    otherwise: Refer another case as a Rapid Review if it was notified to the national Panel, and else to the Practice Review Group.
    tests: {}
    referral:
      rule: KE-E-05
      facts: [child-name, born, incident-on, council-aware, abuse, died, looked-after]

  practice-review:
    name: Practice Review Group
    concept: learning review
    rule: KE-I-08
    says: The Practice Review Group decides which cases that were not notified have a practice review.
    cites: Framework, Introduction
    level: refuse
    assumed: The document does not describe how it decides. No clock runs, and what follows from a practice review is the same as after a rapid review.
    for: [{ none of: [{ fact: panel-notified }] }, { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }]
    otherwise: Refer a child's case that was notified as a Rapid Review. An adult's case is for the Kent and Medway Safeguarding Adults Board.
    referral:
      rule: KE-E-10
      facts: [child-name, born, incident-on, council-aware, panel-notified, abuse, died, seriously-harmed, place, normally-resident, looked-after]
      by: [safeguarding-partner]
      asks:
        why-criteria:
          name: Why do you believe that the criteria for a practice review are met?
          takes: text
          rule: KE-E-10
    steps:
      decision:
        decision: Whether there is to be a practice review
        event: the Practice Review Group decided
        who: practice-review-group
        rule: KE-I-08
        options:
          lcspr: { name: Local child safeguarding practice review, counts as: statutory-review }
          alternative: { name: Alternative learning review, counts as: learning-review }
          none: { name: No review, counts as: no-further-action }
        if they disagree: not set
        set by case: The document sets no day for this.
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
            name: Is there a safeguarding adult review or a domestic homicide review of the same events?
            one of: { none: Neither, adult: A safeguarding adult review, domestic: A domestic homicide review, both: Both }
            personal: no
            rule: KE-E-11
          reasons: { name: "On what grounds?", takes: text, rule: KE-I-08 }
          why-no-more-learning: { name: Why is there no further learning to be gained?, takes: text, for: [alternative, none], rule: KE-I-05 }
      reviewer-commissioned:
        duty: Reviewer commissioned
        who: safeguarding-partner
        after: [{ decision: lcspr }]
        rule: KE-B-04
        answers: { no-conflict: No conflict of interest, conflict: A real or perceived conflict of interest }
        asks:
          despite-conflict: { name: Why do the safeguarding partners commission this reviewer all the same?, takes: text, for: conflict, rule: KE-B-04 }
          knows-reviews:
            name: "Do they know such reviews, and can they engage with practitioners, children and families?"
            takes: yes or no
            personal: no
            rule: KE-M-05
          knows-research: { name: Do they know the research?, takes: yes or no, personal: no, rule: KE-M-05 }
          sees-complexity: { name: Do they recognise how complex the circumstances are in which practitioners work?, takes: yes or no, personal: no, rule: KE-M-05 }
          without-hindsight: { name: "Do they understand practice as it looked at the time, without hindsight?", takes: yes or no, personal: no, rule: KE-M-05 }
          tells-findings: { name: Can they communicate findings well?, takes: yes or no, personal: no, rule: KE-M-05 }
        set by case: The document sets no day for commissioning.
      review-supervised:
        duty: Progress and quality of the review looked at
        who: safeguarding-partner
        after: [reviewer-commissioned]
        rule: KE-G-11
        answers: { asked: The reviewer was asked for information, not-asked: Nothing had to be asked }
        asks:
          asked-in-writing:
            name: Was the reviewer asked in writing?
            takes: yes or no
            personal: no
            for: asked
            must be: yes
            rule: KE-L-12
        set by case: The document sets no day for this.
      final-report:
        duty: Final report finished
        event: the final report was finished
        who: practice-review-group
        after: [reviewer-commissioned]
        rule: KE-G-12
        asks:
          improvements-summary: { name: What improvements does the report recommend?, takes: text, rule: KE-G-12 }
          underlying-reasons: { name: What underlying reasons does it find?, takes: text, rule: KE-G-12 }
        set by case: The document sets no day for the report.
      recommendations-made:
        duty: Recommendations agreed
        who: practice-review-group
        after: [final-report]
        rule: KE-H-09
        also carries: [KE-N-01]
        asks:
          recommended: { name: What is to be done?, takes: text, rule: KE-H-09 }
          recommended-to: { name: "By whom, alone or together?", takes: text, rule: KE-H-09 }
          recommended-by: { name: By when?, takes: date, personal: no, rule: KE-H-09 }
          recommended-outcome: { name: What does it change for children?, takes: text, rule: KE-H-09 }
        set by case: The document sets no day for this.
      action-plans:
        duty: Action plans made
        who: partnership-manager
        after: [recommendations-made]
        rule: KE-N-03
        asks:
          every-recommendation: { name: Does every recommendation have an action of one agency or of several?, takes: yes or no, personal: no, must be: yes, rule: KE-N-03 }
        set by case: The document sets no day for this.
      progress-reported:
        duty: Safeguarding partners told how far the actions are
        who: partnership-manager
        after: [action-plans]
        rule: KE-N-04
        also carries: [KE-N-02]
        tells: safeguarding-partner
        set by case: The document says “regular” and sets no interval.
      staff-briefed:
        duty: Staff briefed on the learning
        who: each involved agency
        after: [final-report]
        rule: KE-O-02
        answers: { briefed: Briefed, nobody: Nobody here needs it }
        asks:
          effect-on-practice:
            name: What shows that the learning has an effect on frontline practice?
            takes: text
            for: briefed
            rule: KE-O-03
        set by case: The document sets no day for this.
      publication:
        decision: What is published
        event: the group decided on publication
        who: practice-review-group
        after: [final-report]
        rule: KE-P-01
        options: { report: The report, improvements: Only what should improve }
        if they disagree: not set
        asks:
          why-no-report: { name: Why is it inappropriate to publish the report?, takes: text, for: improvements, rule: KE-P-01 }
          improvements-published:
            name: What is published about the improvements?
            takes: text
            for: improvements
            rule: KE-P-02
          impact-managed:
            name: "How is the effect on children, family members, practitioners and others managed?"
            takes: text
            rule: KE-P-05
        set by case: The document sets no day for this.
      publication-told:
        duty: National Panel told what is published
        who: partnership-manager
        after: [publication]
        rule: KE-K-05
        tells: national-panel
        set by case: The document sets no day for this.
      published:
        duty: Published
        event: it was published
        who: partnership-manager
        after: [publication]
        rule: KE-P-03
        asks:
          reviewer-named: { name: Does it name the reviewer?, takes: yes or no, personal: no, must be: yes, rule: KE-P-03 }
          harms-nobody:
            name: Is it written so that it harms no child and no adult at risk?
            takes: yes or no
            personal: no
            must be: yes
            rule: KE-P-06
          can-be-read-until:
            name: Until when can it be read?
            hint: For at least a year.
            takes: date
            personal: no
            rule: KE-P-04
        set by case: The document sets no day for this.
      rationale-shared:
        duty: Rationale shared
        who: partnership-manager
        after: [decision]
        rule: KE-I-06
        tells: [the partners concerned, the family]
        set by case: The document sets no day for this.

access:
  declare first:
    no-conflict:
      name: I have no conflict of interest in this case
      or dealt with: yes
      rule: KE-M-03
      says: Everybody who takes part in a review is asked to declare any potential conflict of interest.
      cites: "Framework, Approach to reviews"
      level: refuse
      assumed: Who takes part sees nothing of a case before they have declared that they have none, or it is recorded how theirs was dealt with. The Partnership Team and the scrutineer are not asked.
    confidentiality:
      name: I have signed the confidentiality agreement and keep to it
      rule: KE-M-04
      says: Everybody who takes part in a review signs a confidentiality agreement and keeps to it.
      cites: "Framework, Approach to reviews"
      level: refuse
      assumed: Who takes part sees nothing of a case before they have said that they signed it.

rules:
  - rule: KE-K-05
    says: The national Panel is told of every decision to commission a practice review and of every decision on its publication.
    cites: "Framework, Strategic leadership and governance"
    level: remind
  - rule: KE-K-06
    says: The Secretary of State and Ofsted are told of the death of a looked-after child.
    cites: Framework, Duty to notify
    level: remind
  - rule: KE-L-05
    says: Each agency's single point of contact commissions its summary and sends it back.
    cites: Framework, Timetable
    level: remind
  - rule: KE-N-01
    says: "Recommendations say what is required of agencies, together and singly, and by when, and aim at better outcomes for children."
    cites: Framework, Recommendations
    level: refuse
  - rule: KE-N-02
    says: The safeguarding partners monitor and oversee all recommendations through the Partnership Team.
    cites: Framework, Recommendations
    level: remind
  - rule: KE-M-06
    says: The Partnership Team makes the case report from the summaries.
    cites: Framework, Timetable
    level: remind
  - rule: KE-M-01
    says: The members get the notification form, the local authority's notification and every summary.
    cites: Framework, Documentation
    level: warn
  - rule: KE-L-01
    says: Every agency that was involved with the child or the family contributes.
    cites: Framework, Initial scoping
    level: remind
  - rule: KE-B-02
    says: In the first year the local authority chairs the Rapid Review Group.
    cites: Framework, Introduction
    level: refuse
  - rule: KE-G-01
    says: A rapid review goes from notification to request, summaries, case report, papers, the meeting with its decision, and word to the national Panel, in that order.
    cites: Framework, Timetable
    level: refuse
    assumed: The case report does not wait for an agency that has not answered. Its absence is explained when the group decides. Papers handed round at the meeting are sent on that day.
  - rule: KE-I-02
    says: The decision is made locally before anything is sent to the national Panel.
    cites: "Framework, Decision making"
    level: refuse
  - rule: KE-E-08
    says: Meeting the criteria does not by itself mean that there will be a review.
    cites: Framework, Criteria
    level: inform
  - rule: KE-E-10
    says: Cases that were notified go to the Rapid Review Group. Cases that are not notifiable but may meet the criteria go to the Practice Review Group.
    cites: Framework, Introduction
    level: refuse
  - rule: KE-E-12
    says: Children's homes, secure homes, residential settings, custody and any detention are institutional settings.
    cites: Framework, Criteria
    level: inform
