# The policy of an invented partnership. Its rules differ in kind from those of the partnerships that Candour ships
# a framework for, so it shows, and the tests hold, how far the language reaches. Nobody can open it as a partnership.

partnership: fenmoor
name: Fenmoor Safeguarding Partnership
version: 1
in force from: 2026-01-05
changes: First version.

documents:
  Compact: Fenmoor Compact on learning from serious harm, 2026

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0

words:
  case reference: FM
  rapid review: Swift Review
  case panel: Case Committee
  business unit: Compact Office
  statutory review: Joint Review

tags:
  lead: the lead partners
  wider: the wider partners
  business-unit: the business unit
  scrutineer: the scrutineer

agencies:
  county: { name: Fenmoor County Council, is: lead }
  police: { name: Fenmoor Police, is: lead }
  health: { name: Fenmoor Integrated Care Board, is: lead }
  schools: { name: Fenmoor Schools Forum, is: wider }
  housing: { name: Fenmoor Homes, is: wider }
  probation: { name: Fenmoor Probation, is: wider }

posts:
  registrar: { name: Compact Registrar, is: business-unit }
  examiner: { name: Independent Examiner, is: scrutineer }
  commissioner: { name: Lead Commissioner, agency: county }
  family-liaison: { name: Family Liaison Lead, agency: county }
  lead-reviewer:
    name: Lead Reviewer
    rule: FM-A-07
    says: Whoever leads a review works for none of the lead partners and has no interest in the case.
    cites: "Compact, Reviewers"
    level: refuse
    not if: { works for: lead }
    appointment asks: [no-interest]

appointment asks:
  no-interest: { name: Has said that they have no interest in the case, takes: yes or no, personal: no }

outside:
  regional-reviewer: Regional Reviewer
  inspectorate: Inspectorate of Learning

facts:
  person-name: { name: Name of the person, takes: short text }
  born: { name: Date of birth, takes: date }
  harmed-on: { name: Date of the harm, takes: date, event: the harm happened, personal: no }
  known-on: { name: When a lead partner first knew, takes: date and time, event: a lead partner first knew, personal: no }
  died: { name: The person died, takes: yes or no, personal: no }
  lasting-harm: { name: The harm will last, takes: yes or no, personal: no }
  place: { name: Where it happened, one of: { moor: On the moor, coast: On the coast, away: Outside Fenmoor }, personal: no }
  in-our-care: { name: The person was in the partnership's care, takes: yes or no, personal: no }
  two-partners: { name: More than one partner was involved, takes: yes or no, personal: no }
  last-seen-on: { name: When a partner last worked with the person, takes: date, personal: no }
  audit-questions: { name: Questions of this audit, repeats: { question: { name: Question, takes: text } } }
  funeral-on: { name: Day of the funeral, takes: date, event: the funeral is held, may lie ahead: yes, personal: no }

bodies:
  conference:
    name: Partners' Conference
    rule: FM-A-01
    says: The lead partners and the wider partners make up the Conference, which answers for all learning.
    cites: "Compact, The Conference"
    level: refuse
    seats:
      county: { name: County, agency: county, places: 2, is: lead }
      police: { name: Police, agency: police, places: 2, is: lead }
      health: { name: Health, agency: health, places: 2, is: lead }
      schools: { name: Schools, agency: schools, places: 3, is: wider }
      housing: { name: Housing, agency: housing, places: 2, is: wider }
      probation: { name: Probation, agency: probation, is: wider }
    chair:
      rule: FM-B-01
      says: The Conference is chaired by the Lead Commissioner, and by the Independent Examiner when they are away.
      cites: "Compact, The Conference"
      level: refuse
      post: commissioner
      vice: examiner
      if away: nobody else chairs
    quorum:
      rule: FM-C-01
      says: More than half of the lead partners' filled seats and a third of the wider partners' filled seats must be there.
      cites: "Compact, Quorum"
      level: refuse
      online: counts
      all of:
        - { more than: half, of seats: lead }
        - { at least: 1/3, of seats: wider }
    decides by:
      rule: FM-C-02
      says: A motion needs two thirds of the weight cast, and more than half of the wider partners' votes. A lead partner's seat weighs three.
      cites: "Compact, Voting"
      level: refuse
      weights: { county: 3, police: 3, health: 3 }
      share is: of those voting
      hurdles:
        - { at least: 2/3, counts: weight }
        - { more than: half, counts: people, of seats: wider }

  case-committee:
    name: Case Committee
    rule: FM-A-02
    says: One seat for each lead partner, and one for the wider partners, make up the Case Committee.
    cites: "Compact, The Case Committee"
    level: refuse
    seats:
      county: { name: County, agency: county, deputy: yes }
      police: { name: Police, agency: police, deputy: yes }
      health: { name: Health, agency: health, deputy: yes }
      wider: { name: Wider partners, is: wider }
    chair:
      rule: FM-B-02
      says: The lead partners chair in turn, a year each, beginning with the county. A partner with an interest in the case passes it on to the next.
      cites: "Compact, The Case Committee"
      level: refuse
      rotates: [county, police, health]
      every: 1 year
      since: 2026-01-05
      ends: always
      interest passes it on: yes
    quorum:
      rule: FM-C-03
      says: Three of the Case Committee must be in the room.
      cites: "Compact, Quorum"
      level: refuse
      at least: 3
      online: does not count
    decides by:
      rule: FM-C-04
      says: Most of those voting decide. The chair has a second vote, but not on ending a case, and not where the person was in the partnership's care.
      cites: "Compact, Voting"
      level: refuse
      way: majority of those voting
      casting vote: { by: a second vote, not on: [ending], when: { none of: [{ fact: in-our-care, if not known: no }] } }
    business:
      ending: { name: Ending a case, quorum: { rule: FM-C-05, says: A case in which somebody died is ended only with every lead partner there., cites: "Compact, Quorum", level: refuse, each of: [county, police, health], online: does not count } }

  harm-panel:
    name: Harm Panel
    rule: FM-A-03
    says: Health and the police look at how the harm came about.
    cites: "Compact, The two panels"
    level: refuse
    seats:
      health: { name: Health, agency: health }
      police: { name: Police, agency: police }
    chair: not set
    quorum: { rule: FM-C-06, says: Both members of a panel must be there., cites: "Compact, The two panels", level: refuse, at least: 2, online: counts }
    decides by: { rule: FM-C-07, says: A panel finds only what both of its members agree to., cites: "Compact, The two panels", level: refuse, way: agreement of all present }

  practice-panel:
    name: Practice Panel
    rule: FM-A-04
    says: The county and the wider partners look at how the partners worked.
    cites: "Compact, The two panels"
    level: refuse
    seats:
      county: { name: County, agency: county }
      wider: { name: Wider partners, is: wider }
    chair: not set
    quorum: { rule: FM-C-06, at least: 2, online: counts }
    decides by: { rule: FM-C-07, way: agreement of all present }

  learning-forum:
    name: Learning Forum
    rule: FM-A-05
    says: The county, the police and the schools sit in the Learning Forum, with up to three people each.
    cites: "Compact, The Learning Forum"
    level: refuse
    seats:
      county: { name: County, agency: county, places: 3 }
      police: { name: Police, agency: police, places: 3 }
      schools: { name: Schools, agency: schools, places: 3 }
    chair: not set
    quorum: { rule: FM-C-08, says: People of at least two different partners must be there., cites: "Compact, The Learning Forum", level: refuse, at least: 2, of: different agencies, online: counts }
    decides by: not set

ladders:
  committee-dispute:
    name: Disagreement in the Case Committee
    rule: FM-J-01
    rungs:
      - { who: commissioner, within: 5 working days, rule: FM-J-02, says: The Lead Commissioner has five working days to settle it., cites: "Compact, Disagreement", level: refuse }
      - { who: examiner }
    blocks:
      - rule: FM-J-03
        says: While it is open no other Joint Review begins in the case.
        cites: "Compact, Disagreement"
        level: refuse
        reviews: joint-review

reminders:
  rule: FM-R-01
  says: People are reminded five and two working days before the last day, and one and five working days after it. From the fifth on the Lead Commissioner is told too.
  cites: "Compact, Times"
  level: inform
  rungs:
    - { working days before: 5 }
    - { working days before: 2 }
    - { working days after: 1 }
    - { working days after: 5, tells: [commissioner] }

case duties:
  family-contact:
    duty: A contact named for the family
    who: family-liaison
    rule: FM-S-01
    says: In every case the family has a named contact within three working days, who stays theirs when all reviews have ended.
    cites: "Compact, Families"
    level: refuse
    within: 3 working days
    of: referral
    reminders:
      rule: FM-R-02
      says: Where a family has no contact on the working day after the last day, the Independent Examiner is told.
      cites: "Compact, Families"
      level: inform
      rungs: [{ working days before: 1 }, { working days after: 1, tells: examiner }]
    even when closed: yes
    event: the family had a contact
  family-heard:
    duty: Family heard
    who: family-liaison
    after: [family-contact]
    rule: FM-S-02
    says: The family is heard within ten days of having a contact, unless every review has ended by then.
    cites: "Compact, Families"
    level: remind
    within: 10 days
    of: family-contact

reviews:
  joint-review:
    name: Joint Review
    concept: statutory review
    rule: FM-D-01
    says: A Joint Review looks at the harm and at the practice of the partners, by two panels that work apart.
    cites: "Compact, Joint Review"
    level: refuse
    until: 2027-12-31
    prohibits:
      names:
        name: A finding that the harm could not have been prevented where the person was in the partnership's care
        rule: FM-X-01
        says: No panel finds that harm in the partnership's own care could not have been prevented.
        cites: "Compact, Joint Review"
        level: refuse
        when: { fact: in-our-care }
        steps: [{ harm-findings: not-preventable }]
    tests:
      serious:
        name: Serious harm
        rule: FM-E-01
        says: A person died or will have lasting harm, on the moor or the coast, or away while in the partnership's care.
        cites: "Compact, When to review"
        level: refuse
        strength: must meet
        all of:
          - any of:
              - { fact: died, words: The person died }
              - { fact: lasting-harm, words: The harm will last }
          - any of:
              - { fact: place, is: [moor, coast], words: It happened in Fenmoor }
              - { fact: in-our-care, words: The person was in the partnership's care }
      young:
        name: A young person
        rule: FM-E-02
        says: A person under 25 on the day of the harm is a young person.
        cites: "Compact, When to review"
        level: inform
        strength: have regard
        born: born
        on: harmed-on
        under age: 25
        words: Under 25 on the day
    referral:
      rule: FM-F-01
      says: Any partner may refer, and says when a lead partner first knew.
      cites: "Compact, Referral"
      level: refuse
      by: [lead, wider]
      facts: [person-name, born, harmed-on, known-on, died, lasting-harm, place, in-our-care, two-partners, funeral-on]
      reason: FM-F-01
      event: the referral was received
    steps:
      acknowledged:
        duty: Referral acknowledged
        who: registrar
        rule: FM-F-02
        says: The Compact Office acknowledges a referral within 24 hours of it.
        cites: "Compact, Referral"
        level: remind
        within: 24 hours
        of: referral
        tells: [whoever referred]
        notice says: Your referral has been received.
        event: the referral was acknowledged
      accepted:
        decision: Whether the case is reviewed
        who: case-committee
        after: [acknowledged]
        rule: FM-H-01
        says: The Case Committee decides within 20 working days of when a lead partner first knew, and in any event five working days before the Conference next meets.
        cites: "Compact, Times"
        level: refuse
        earliest of:
          - { within: 20 working days, of: known-on }
          - { at least: 5 working days, before: next meeting of conference after referral }
        options:
          review: { name: A Joint Review, when: { any of: [{ fact: died }, { fact: lasting-harm }] }, rule: FM-E-03, counts as: statutory-review, leads to: another statutory review }
          no-review: { name: No review, counts as: no-further-action }
        if they disagree: committee-dispute
        event: the Case Committee decided
        asks: { died: {}, lasting-harm: {} }
      harm-findings:
        decision: What the Harm Panel finds
        who: harm-panel
        after: [{ accepted: [review] }]
        blind to: practice-findings
        rule: FM-G-01
        says: Each panel reports within six weeks of the decision to review. Weeks in August are left out.
        cites: "Compact, Times"
        level: refuse
        within: 6 weeks leaving out August
        of: accepted
        options: { preventable: The harm could have been prevented, not-preventable: The harm could not have been prevented }
        if they disagree: not set
        extension:
          - { by: registrar, rule: FM-H-02, up to: 2 weeks }
          - { by: commissioner, rule: FM-H-03, up to: 6 weeks }
      practice-findings:
        decision: What the Practice Panel finds
        who: practice-panel
        after: [{ accepted: [review] }]
        blind to: harm-findings
        rule: FM-G-01
        within: 6 weeks leaving out August
        of: accepted
        options: { sound: Practice was sound, not-sound: Practice fell short }
        if they disagree: not set
        extension:
          - { by: registrar, rule: FM-H-02, up to: 2 weeks }
          - { by: commissioner, rule: FM-H-03, up to: 6 weeks }
      findings:
        decision: What the partnership has learned
        who: conference
        after: [harm-findings, practice-findings]
        rule: FM-I-01
        says: The Conference takes both panels' findings together and settles what was learned.
        cites: "Compact, Findings"
        level: refuse
        within: 30 days
        of: { last of: [harm-findings, practice-findings] }
        options: { learning: There is learning, none: There is nothing new to learn }
        if they disagree: not set
        takes a reason:
          - { rule: FM-I-05, says: The Conference settles findings by telephone or video alone only where that is essential., cites: "Compact, Findings", level: refuse unless a reason is given, held: online }
          - { rule: FM-I-06, says: "Where the person was in the partnership's care, it says why it settles the findings itself.", cites: "Compact, Findings", level: refuse unless a reason is given, when: { fact: in-our-care } }
        event: the Conference settled the findings
      examined:
        endorsement: The Independent Examiner looks at the findings
        on: findings
        who: examiner
        rule: FM-I-03
        says: The Independent Examiner may send the findings back once, or find learning where the Conference found none. Who does not answer within ten working days has agreed.
        cites: "Compact, Findings"
        level: refuse
        within: 10 working days
        of: findings
        outcomes: { content: { name: Content, then: goes on }, learning: { name: There is learning after all, then: goes on, decides instead: learning }, not-content: { name: Not content, then: goes back } }
        silence means: agrees
        returns: once
      regional-view:
        endorsement: The Regional Reviewer takes a view
        on: findings
        who: regional-reviewer
        after: [{ examined: [content, learning] }]
        rule: FM-I-04
        says: The Regional Reviewer takes a view once the Independent Examiner is content. It is waited for. They may return the findings once, and only the Conference and they begin again.
        cites: "Compact, Findings"
        level: refuse
        outcomes: { noted: { name: Noted, then: goes on }, returned: { name: Returned, then: goes back, the rest stands: yes } }
        silence means: waits
        returns: once
      family-told:
        duty: Family told of the findings
        who: family-liaison
        after: [findings]
        rule: FM-H-04
        says: The family hears the findings at least ten working days before they are published.
        cites: "Compact, Publication"
        level: refuse
        at least: 10 working days
        before: published
        event: the family was told
      published:
        duty: Findings published
        who: registrar
        after: [{ findings: [learning] }, { regional-view: [noted] }]
        rule: FM-G-02
        says: The Compact Office publishes what was learned.
        cites: "Compact, Publication"
        level: refuse
        limits:
          - { rule: FM-H-05, says: Findings are published within three months., cites: "Compact, Publication", level: refuse, within: 3 months, of: findings }
          - { rule: FM-H-06, says: Nothing is published within five working days of the funeral., cites: "Compact, Publication", level: refuse, not within: 5 working days, of: funeral-on }
          - { rule: FM-H-07, says: "Nothing is published from 20 December to 2 January, unless the Lead Commissioner says why.", cites: "Compact, Publication", level: refuse unless a reason is given, set aside by: [commissioner], not between: 20 December and 2 January }
        event: the findings were published
      ended:
        decision: Whether the case is ended
        who: case-committee
        after: [published]
        rule: FM-I-02
        says: The Case Committee ends a case once its findings are published.
        cites: "Compact, Ending a case"
        level: refuse
        business: ending
        business when: { fact: died }
        options: { ended: { name: It is ended, closes: yes }, kept-open: { name: It is kept open, reopens: published } }
        if they disagree: committee-dispute

  quick-look:
    name: Quick Look
    concept: rapid review
    rule: FM-D-02
    says: A Quick Look is taken where a partner worked with the person within two years before the harm.
    cites: "Compact, Quick Look"
    level: refuse
    for: { fact: last-seen-on, within: 24 months, before: harmed-on }
    referral:
      rule: FM-F-03
      says: Any partner may ask for a Quick Look.
      cites: "Compact, Quick Look"
      level: refuse
      by: [lead, wider]
      facts: [harmed-on, last-seen-on, died]
    steps:
      asked-for:
        duty: Quick Look asked for
        who: lead
        done by referral: yes
        rule: FM-F-04
        says: A Quick Look is asked for within a month of the harm.
        cites: "Compact, Quick Look"
        level: refuse
        within: 1 month
        of: harmed-on
      sift:
        decision: Whether the file is enough
        who: registrar
        rule: FM-K-01
        says: The Compact Office looks at the file first.
        cites: "Compact, Quick Look"
        level: refuse
        limits:
          - { rule: FM-K-02, says: It does so by noon on the third working day., cites: "Compact, Quick Look", level: refuse, within: 3 working days, by time: noon, of: referral, when: { none of: [{ fact: died }] } }
          - { rule: FM-K-03, says: "Where the person died, it does so by noon on the next working day.", cites: "Compact, Quick Look", level: refuse, within: 1 working day, by time: noon, of: referral, when: { fact: died } }
        options: { enough: The file is enough, not-enough: The file is not enough }
        if they disagree: not set
      visit:
        decision: What a visit shows
        who: registrar
        after: [{ sift: [not-enough] }]
        other person than: sift
        rule: FM-K-04
        says: Somebody else than whoever looked at the file visits within ten days, that day included.
        cites: "Compact, Quick Look"
        level: refuse
        within: 10 days
        including the day: yes
        of: sift
        extension:
          - { by: registrar, times: once, rule: FM-K-05, says: The Compact Registrar may put the visit off once., cites: "Compact, Quick Look", level: refuse }
          - { by: commissioner, times: once, rule: FM-K-06, says: "After that the Lead Commissioner may, once more.", cites: "Compact, Quick Look", level: refuse }
        options: { clear: It is clear what happened, unclear: It is not clear what happened }
        if they disagree: not set
      second-visit:
        duty: A second visit
        who: family-liaison
        after: [visit]
        when: { step: visit, came to: unclear }
        rule: FM-K-07
        says: Where a visit does not make it clear, the Family Liaison Lead visits again.
        cites: "Compact, Quick Look"
        level: refuse
      returns:
        duty: What each partner knows
        who: every agency
        after: [{ sift: [not-enough] }]
        rule: FM-K-15
        says: Where the file is not enough, every partner says within five working days whether it holds a file or has staff who knew the person.
        cites: "Compact, Quick Look"
        level: refuse
        within: 5 working days
        of: sift
        answers: { nothing: It holds nothing, file: It holds a file, staff: Its staff knew the person }
      chronology:
        duty: Chronology given
        who: every agency
        only who answered: [{ returns: [file, staff] }]
        rule: FM-K-16
        says: A partner that holds a file or whose staff knew the person gives a chronology within three weeks. Nobody names them.
        cites: "Compact, Quick Look"
        level: refuse
        within: 3 weeks
        of: sift
        asks:
          chronology:
            name: What did your organisation do, and when?
            takes: chronology
            columns: { day: Date, time: Time, source: Where it is recorded, event: Contact or event, meaning: What came of it }
            rule: FM-K-16
      summary:
        duty: Summary written
        who: registrar
        after one of: [{ sift: [enough] }, visit]
        rule: FM-K-08
        says: The summary follows the file or the visit, whichever comes last, within five working days.
        cites: "Compact, Quick Look"
        level: refuse
        within: 5 working days
        of: { last of: [sift, visit] }
      to-the-forum:
        duty: Summary sent to the Learning Forum
        who: registrar
        after: [summary]
        rule: FM-K-17
        says: It goes to the Learning Forum five working days before that next meets, whatever is on its agenda.
        cites: "Compact, Quick Look"
        level: refuse
        at least: 5 working days
        before: next meeting in the calendar of learning-forum after summary
      read:
        duty: Summary read by a lead partner
        who: lead
        after: [summary]
        other agency than: referral
        rule: FM-K-09
        says: A lead partner that did not ask for it reads the summary.
        cites: "Compact, Quick Look"
        level: refuse
      shared:
        duty: Summary shared with the family
        who: family-liaison
        after: [summary]
        rule: FM-K-10
        says: The family is given the summary once it is written.
        cites: "Compact, Quick Look"
        level: refuse
        limits:
          - { rule: FM-K-11, says: "It is not given on a Friday, before a weekend alone.", cites: "Compact, Quick Look", level: refuse, not on: Friday }
          - { rule: FM-K-12, says: It is given on a working day., cites: "Compact, Quick Look", level: refuse, only on: working days }
          - { rule: FM-K-13, says: Nothing is shared in the weeks before the county's election., cites: "Compact, Quick Look", level: refuse, not between: 27 March 2027 and 6 May 2027 }
          - { rule: FM-K-14, says: Nothing is shared within three days of an anniversary of the harm., cites: "Compact, Quick Look", level: refuse, not within: 3 days, of: harmed-on, each year: yes }

  partner-audit:
    name: Partner Audit
    concept: audit
    rule: FM-D-03
    says: A Partner Audit puts the same questions to every partner. They are settled for each audit.
    cites: "Compact, Partner Audit"
    level: refuse
    referral:
      rule: FM-F-05
      says: Any partner may ask for an audit.
      cites: "Compact, Partner Audit"
      level: refuse
      by: [lead, wider]
    steps:
      questions:
        duty: Questions of the audit settled
        who: examiner
        rule: FM-L-01
        says: The Independent Examiner settles what one audit asks.
        cites: "Compact, Partner Audit"
        level: refuse
        asks: { audit-questions: { rule: FM-L-01 } }
      audit-return:
        duty: Audit answered
        who: every agency
        after: [questions]
        rule: FM-L-02
        says: Every partner answers each question of the audit within four weeks.
        cites: "Compact, Partner Audit"
        level: refuse
        within: 4 weeks
        of: questions
        asks: { audit-answers: { name: Answers, repeats: { answer: { name: Answer, takes: text } }, one for each: audit-questions, rule: FM-L-02 } }

papers:
  findings-report:
    name: Report of the findings
    review: joint-review
    rule: FM-M-01
    says: The report is a draft until it is published.
    cites: "Compact, Publication"
    level: inform
    drawn from: [findings]
    draft until: published

retention:
  cases:
    - reviews: [joint-review]
      kept for: 25 years
      rule: FM-N-01
      says: The file of a Joint Review is kept for 25 years after the case has ended.
      cites: "Compact, Records"
      level: refuse
    - kept for: 10 years
      rule: FM-N-02
      says: The file of any other review is kept for ten years after the case has ended.
      cites: "Compact, Records"
      level: refuse
  meetings:
    kept for: 6 years
    rule: FM-N-03
    says: Papers and minutes of meetings are kept for six years.
    cites: "Compact, Records"
    level: refuse

rules:
  - rule: FM-E-03
    says: A Joint Review needs a death or lasting harm.
    cites: "Compact, When to review"
    level: refuse
  - rule: FM-H-02
    says: The Compact Registrar may give a panel up to two more weeks.
    cites: "Compact, Times"
    level: refuse
  - rule: FM-H-03
    says: Beyond that the Lead Commissioner may give up to six weeks in all, and nobody may give more.
    cites: "Compact, Times"
    level: refuse
  - rule: FM-J-01
    says: A disagreement in the Case Committee goes to the Lead Commissioner.
    cites: "Compact, Disagreement"
    level: refuse
