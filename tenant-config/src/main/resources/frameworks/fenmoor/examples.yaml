# Expected results for the invented partnership's policy.

partnership: fenmoor

examples:
  # --- when a case is reviewed -------------------------------------------------------------------------------------
  serious-harm:
    name: Which harm meets the threshold
    rules: [FM-E-01]
    review: joint-review
    facts: { died: no, lasting-harm: yes, place: moor, in-our-care: no }
    rows:
      - { name: Lasting harm on the moor, then: { tests: { FM-E-01: yes } } }
      - { name: A death on the coast, facts: { died: yes, lasting-harm: no, place: coast }, then: { tests: { FM-E-01: yes } } }
      - { name: Harm that heals, facts: { lasting-harm: no }, then: { tests: { FM-E-01: no } } }
      - { name: Outside the area and not in care, facts: { place: away }, then: { tests: { FM-E-01: no } } }
      - { name: Outside the area but in the partnership's care, facts: { place: away, in-our-care: yes }, then: { tests: { FM-E-01: yes } } }
      - { name: Not yet known whether the harm is lasting, facts: { lasting-harm: not known }, then: { tests: { FM-E-01: not known } } }

  young:
    name: Who counts as a young person
    rules: [FM-E-02]
    review: joint-review
    facts: { harmed-on: 2026-06-20 }
    rows:
      - { name: The day before the 25th birthday, facts: { born: 2001-06-21 }, then: { tests: { FM-E-02: yes } } }
      - { name: On the 25th birthday, facts: { born: 2001-06-20 }, then: { tests: { FM-E-02: no } } }

  who-refers:
    name: Only partners can make a referral
    rules: [FM-F-01]
    review: joint-review
    facts: { known-on: 2026-06-22 09:00, harmed-on: 2026-06-20, died: yes, place: moor }
    rows:
      - { when: { at: 2026-06-23 10:00, by: schools, refer: joint-review }, then: {} }
      - { when: { at: 2026-06-23 10:00, by: examiner, refer: joint-review }, then: { refused: [FM-F-01, authority] } }

  # --- deadlines ---------------------------------------------------------------------------------------------------
  referred:
    name: A case is known on Monday 22 June 2026 and referred a day later
    rules: [FM-F-02, FM-H-01]
    review: joint-review
    facts: { known-on: 2026-06-22 09:00, harmed-on: 2026-06-20, died: yes, lasting-harm: no, place: moor, funeral-on: 2026-12-16 }
    when: { at: 2026-06-23 10:00, by: schools, refer: joint-review }
    then: { due: { FM-F-02: 2026-06-24 10:00, FM-H-01: 2026-07-20 }, steps: { acknowledged: open, accepted: waits } }

  acknowledged:
    name: The Compact Office acknowledges the referral and notifies the referrer
    rules: [FM-F-02]
    from: referred
    when: { at: 2026-06-24 09:00, do: acknowledged }
    then: { tells: { acknowledged: [whoever referred] }, steps: { acknowledged: met, accepted: open } }

  acknowledged-late:
    name: An acknowledgement a minute after 24 hours is late
    rules: [FM-F-02]
    from: referred
    when: { at: 2026-06-24 10:01, do: acknowledged }
    then: { marked: { late: [FM-F-02] } }

  acknowledged-by:
    name: Only the Compact Office can acknowledge a referral
    rules: [FM-F-02]
    from: referred
    when: { at: 2026-06-24 09:00, by: schools, do: acknowledged }
    then: { refused: [FM-F-02] }

  to-review:
    name: The Case Committee decides on a Joint Review
    rules: [FM-E-03, FM-D-01, FM-G-01]
    from: acknowledged
    when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health] }
    then: { quorum: quorate, vote: carried, steps: { accepted: met, harm-findings: open, practice-findings: open, findings: waits }, due: { FM-G-01: 2026-09-26 } }

  nothing-lasting:
    name: There is no Joint Review without a death or lasting harm
    rules: [FM-E-03]
    review: joint-review
    facts: { known-on: 2026-06-22 09:00, died: no, lasting-harm: no, place: moor }
    given: [{ at: 2026-06-23 10:00, by: schools, refer: joint-review }, { at: 2026-06-24 09:00, do: acknowledged }]
    when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health] }
    then: { refused: [FM-E-03], options: { accepted: [no-review] } }

  # --- what every case requires ------------------------------------------------------------------------------------
  family-contact:
    name: The family has a named contact within three working days of the referral, and their views are heard within ten days of that
    rules: [FM-S-01, FM-S-02]
    from: referred
    when: { at: 2026-06-25 10:00, do: family-contact }
    then: { steps: { family-contact: met, family-heard: open }, due: { FM-S-01: 2026-06-26, FM-S-02: 2026-07-05 } }

  family-first-has-a-contact:
    name: The family's views cannot be recorded until they have a contact, and other agencies cannot name one
    rules: [FM-S-01, FM-S-02]
    from: referred
    rows:
      - { when: { at: 2026-06-25 10:00, by: schools, do: family-contact }, then: { refused: [FM-S-01] } }
      - { when: { at: 2026-06-25 10:00, do: family-heard }, then: { refused: [FM-S-02] } }
      - { when: { at: 2026-06-29 10:00, do: family-contact }, then: { marked: { late: [FM-S-01] } } }

  # --- limits on extensions ----------------------------------------------------------------------------------------
  extended:
    name: The registrar can extend by two weeks and the Lead Commissioner by six in total, which is the maximum
    rules: [FM-H-02, FM-H-03]
    from: to-review
    rows:
      - { name: Two weeks by the registrar, when: { at: 2026-09-21, by: registrar, extend: harm-findings, limit: FM-G-01, until: 2026-10-10 }, then: {} }
      - { name: One day over the registrar's limit, when: { at: 2026-09-21, by: registrar, extend: harm-findings, limit: FM-G-01, until: 2026-10-11 }, then: { refused: [FM-H-03] } }
      - { name: Six weeks by the Lead Commissioner, when: { at: 2026-09-21, by: commissioner, extend: practice-findings, limit: FM-G-01, until: 2026-11-07 }, then: {} }
      - { name: One day over the maximum, when: { at: 2026-09-21, by: commissioner, extend: practice-findings, limit: FM-G-01, until: 2026-11-08 }, then: { refused: [FM-H-03] } }

  # --- panels and groups -------------------------------------------------------------------------------------------
  conference-quorum:
    name: The quorum needs a set share of the appointed members from both the lead partners and the wider partners
    rules: [FM-C-01]
    review: joint-review
    rows:
      - { name: Four of six lead partner members and two of six wider partner members, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { quorum: quorate, missing: none } }
      - { name: Only half of the lead partners, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/police, conference/health, conference/schools, conference/housing] }, then: { quorum: not quorate } }
      - { name: Too few of the wider partners, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools] }, then: { quorum: not quorate } }

  conference-votes:
    name: A motion must pass both the weighted vote and a head count of the wider partners
    rules: [FM-C-02]
    review: joint-review
    rows:
      - { name: All in favour, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing, conference/probation] }, then: { vote: carried } }
      - { name: "The weighted vote passes, but only half of the wider partners are in favour", when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing], against: [conference/housing] }, then: { vote: not carried } }
      - { name: Eight of thirteen is less than two thirds, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/police, conference/health, conference/schools, conference/housing, conference/schools/2, conference/probation], against: [conference/county, conference/schools/2] }, then: { vote: carried } }

  who-chairs:
    name: The chair of the Case Committee rotates each year
    rules: [FM-B-02]
    review: joint-review
    rows:
      - { when: { at: 2027-01-04, meet: case-committee, present: [case-committee/county] }, then: { chair: [county] } }
      - { when: { at: 2027-01-05, meet: case-committee, present: [case-committee/police] }, then: { chair: [police] } }
      - { when: { at: 2028-01-05, meet: case-committee, present: [case-committee/health] }, then: { chair: [health] } }

  interest-passes-the-chair-on:
    name: If the partner due to chair has an interest in the case, the next in the rotation chairs
    rules: [FM-B-02]
    from: acknowledged
    rows:
      - { when: { at: 2026-07-15 10:00, decide: accepted, option: no-review, present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider], interests: [case-committee/county], chair: case-committee/police }, then: { steps: { accepted: met } } }
      - { when: { at: 2026-07-15 10:00, decide: accepted, option: no-review, present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider], interests: [case-committee/county], chair: case-committee/health }, then: { refused: [FM-B-02] } }
      - { when: { at: 2026-07-15 10:00, decide: accepted, option: no-review, present: [case-committee/county, case-committee/police, case-committee/health], chair: case-committee/police }, then: { refused: [FM-B-02] } }

  committee-quorum:
    name: Three members of the Case Committee must attend in person
    rules: [FM-C-03]
    review: joint-review
    rows:
      - { when: { at: 2026-07-15, meet: case-committee, present: [case-committee/county, case-committee/police, case-committee/wider] }, then: { quorum: quorate } }
      - { when: { at: 2026-07-15, meet: case-committee, present: { case-committee/county: in the room, case-committee/police: in the room, case-committee/wider: remote } }, then: { quorum: not quorate } }

  a-tie:
    name: The chair's casting vote breaks a tie
    rules: [FM-C-04]
    from: acknowledged
    rows:
      - { name: The chair is in favour, when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider], chair: case-committee/county, casting vote: in favour, against: [case-committee/police, case-committee/health] }, then: { vote: carried } }
      - { name: The chair is against, when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider], chair: case-committee/county, against: [case-committee/county, case-committee/health] }, then: { refused: [FM-C-04] } }

  a-tie-in-our-care:
    name: The chair has no casting vote if the person was in the partnership's care
    rules: [FM-C-04]
    from: acknowledged
    given: [{ at: 2026-07-14 09:00, facts: { in-our-care: yes } }]
    when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider], chair: case-committee/county, casting vote: in favour, against: [case-committee/police, case-committee/health] }
    then: { refused: [FM-C-04] }

  # --- after the findings ------------------------------------------------------------------------------------------
  found:
    name: Both panels report and the Conference agrees the learning
    rules: [FM-G-01, FM-I-01, FM-C-06, FM-C-07]
    from: to-review
    given: [{ at: 2026-09-18 10:00, reach: findings }]
    then: { steps: { findings: open, family-told: waits }, due: { FM-I-01: 2026-10-18 } }

  a-panel-of-one:
    name: One panel member cannot make a finding alone
    rules: [FM-C-06]
    from: to-review
    when: { at: 2026-09-18 10:00, decide: harm-findings, option: preventable, present: [harm-panel/health] }
    then: { refused: [FM-C-06] }

  panels-agree:
    name: A panel cannot make a finding if its members disagree
    rules: [FM-C-07]
    from: to-review
    when: { at: 2026-09-18 10:00, decide: harm-findings, option: preventable, present: [harm-panel/health, harm-panel/police], against: [harm-panel/police] }
    then: { refused: [FM-C-07] }

  to-publish:
    name: Findings are published within three months of the Conference
    rules: [FM-H-05, FM-G-02]
    from: found
    given: [{ at: 2026-10-14 10:00, reach: published, taking: { findings: learning } }]
    then: { due: { FM-H-05: 2027-01-14 } }

  blackout:
    name: No publication close to the funeral, over Christmas or too soon after the family was informed
    rules: [FM-H-04, FM-H-05, FM-H-06, FM-H-07]
    from: to-publish
    rows:
      - { name: The fifth working day before the funeral, when: { at: 2026-11-02, plan: published, for: 2026-12-09 }, then: { refused: [FM-H-06] } }
      - { name: The day before that, when: { at: 2026-11-02, plan: published, for: 2026-12-08 }, then: { due: { FM-H-04: "2026-11-24, not before 2026-11-16" } } }
      - { name: Christmas, when: { at: 2026-11-02, plan: published, for: 2026-12-29 }, then: { refused: [FM-H-07] } }
      - { name: "Over Christmas, with a reason given by the Compact Office", when: { at: 2026-11-02, plan: published, for: 2026-12-29, why: The printer is free then. }, then: { refused: [FM-H-07] } }
      - { name: The third of January, when: { at: 2026-11-02, plan: published, for: 2027-01-04 }, then: {} }
      - { name: A day too late, when: { at: 2026-11-02, plan: published, for: 2027-01-15 }, then: { refused: [FM-H-05] } }

  over-christmas:
    name: Only the Lead Commissioner may have the findings published over Christmas
    rules: [FM-H-07]
    from: to-publish
    given: [{ at: 2026-12-08, do: family-told }]
    rows:
      - { name: Without a reason, when: { at: 2026-12-29, do: published }, then: { refused: [FM-H-07] } }
      - { name: With a reason given by the Compact Office, when: { at: 2026-12-29, do: published, why: The printer is free. }, then: { refused: [FM-H-07] } }
      - { name: Recorded afterwards as the Lead Commissioner's decision, when: { at: 2026-12-29, happened: 2026-12-29, do: published, why: The Lead Commissioner said that the family wants it before the new year. }, then: { marked: { overridden: [FM-H-07], breach: none } } }
      - { name: Recorded afterwards without a reason, when: { at: 2026-12-29, happened: 2026-12-29, do: published }, then: { marked: { breach: [FM-H-07] } } }

  draft-report:
    name: The report is a draft until it is published
    rules: [FM-M-01]
    from: to-publish
    given: [{ at: 2026-12-01, do: family-told }]
    rows:
      - { name: Before publication, when: { at: 2027-01-06, plan: published, for: 2027-01-07 }, then: { drafts: [findings-report], drawn: { findings-report: findings } } }
      - { name: After publication, when: { at: 2027-01-07, do: published }, then: { drafts: none } }

  # --- membership and meetings ---------------------------------------------------------------------------------------
  seats:
    name: Membership of each group
    rules: [FM-A-01, FM-A-02, FM-A-03, FM-A-04]
    review: joint-review
    then:
      seats:
        conference: [county x2, police x2, health x2, schools x3, housing x2, probation]
        case-committee: [county deputy, police deputy, health deputy, wider]
        harm-panel: [health, police]
        practice-panel: [county, wider]
        learning-forum: [county x3, police x3, schools x3]

  a-seat-is-for-its-partner:
    name: Housing cannot fill another partner's seat
    rules: [FM-A-01, FM-A-02, FM-A-03, FM-A-04]
    rows:
      - { when: { appoint: ann, agency: housing, body: conference, seat: police }, then: { refused: [FM-A-01] } }
      - { when: { appoint: ann, agency: housing, body: case-committee, seat: police }, then: { refused: [FM-A-02] } }
      - { when: { appoint: ann, agency: housing, body: harm-panel, seat: police }, then: { refused: [FM-A-03] } }
      - { when: { appoint: ann, agency: housing, body: practice-panel, seat: county }, then: { refused: [FM-A-04] } }

  conference-online:
    name: Members who join the Conference online count towards the quorum
    rules: [FM-C-01]
    review: joint-review
    rows:
      - { when: { at: 2026-09-30, meet: conference, present: { conference/county: remote, conference/county/2: remote, conference/police: remote, conference/health: remote, conference/schools: remote, conference/housing: remote } }, then: { quorum: quorate } }
      - { name: "The wider partners have six members, so two make up the third required", when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/police/2, conference/schools, conference/probation] }, then: { quorum: quorate } }

  two-thirds:
    name: A motion needs two thirds of the weighted vote, not half
    rules: [FM-C-02]
    review: joint-review
    rows:
      - { name: Nine lead partner and three wider partner votes out of 21, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/police/2, conference/health, conference/health/2, conference/schools, conference/schools/2, conference/housing], against: [conference/county, conference/county/2, conference/police] }, then: { vote: not carried } }
      - { name: Fifteen lead partner and three wider partner votes out of 21, when: { at: 2026-09-30, meet: conference, present: [conference/county, conference/county/2, conference/police, conference/police/2, conference/health, conference/health/2, conference/schools, conference/schools/2, conference/housing], against: [conference/county] }, then: { vote: carried } }

  deputies:
    name: Deputies can attend the Case Committee for the lead partners
    rules: [FM-A-02]
    review: joint-review
    when: { at: 2026-07-15, meet: case-committee, present: { case-committee/county/deputy: deputy, case-committee/police/deputy: deputy, case-committee/health/deputy: deputy } }
    then: { quorum: quorate }

  panels-online:
    name: Panels can meet online, but both members must attend
    rules: [FM-C-06]
    review: joint-review
    rows:
      - { when: { at: 2026-09-01, meet: harm-panel, present: { harm-panel/health: remote, harm-panel/police: remote } }, then: { quorum: quorate } }
      - { when: { at: 2026-09-01, meet: practice-panel, present: { practice-panel/county: remote, practice-panel/wider: remote } }, then: { quorum: quorate } }
      - { when: { at: 2026-09-01, meet: practice-panel, present: [practice-panel/county] }, then: { quorum: not quorate } }

  panels-of-two-minds:
    name: A Practice Panel finding needs both members to agree
    rules: [FM-C-07]
    from: to-review
    when: { at: 2026-09-18 10:00, decide: practice-findings, option: sound, present: [practice-panel/county, practice-panel/wider], against: [practice-panel/wider] }
    then: { refused: [FM-C-07] }

  panels-abstaining:
    name: An abstention does not count as agreement
    rules: [FM-C-07]
    from: to-review
    rows:
      - { when: { at: 2026-09-18 10:00, decide: practice-findings, option: sound, present: [practice-panel/county, practice-panel/wider], abstains: [practice-panel/wider] }, then: { refused: [FM-C-07] } }
      - { when: { at: 2026-09-18 10:00, decide: harm-findings, option: preventable, present: [harm-panel/health, harm-panel/police], abstains: [harm-panel/police] }, then: { refused: [FM-C-07] } }

  what-may-be-found:
    name: The findings open to each panel, and what follows
    rules: [FM-G-01, FM-I-01]
    from: to-review
    rows:
      - { when: { at: 2026-09-18, by: registrar, facts: {} }, then: { options: { harm-findings: [preventable, not-preventable], practice-findings: [sound, not-sound] } } }

  no-review-ends-it:
    name: Without a review no panel meets
    rules: [FM-G-01]
    from: acknowledged
    when: { at: 2026-07-15 10:00, decide: accepted, option: no-review, present: [case-committee/county, case-committee/police, case-committee/health] }
    then: { steps: { harm-findings: not asked, practice-findings: not asked, findings: not asked, published: not asked } }

  nothing-new:
    name: Where there is nothing new to learn, nothing is published
    rules: [FM-H-05]
    from: found
    when: { at: 2026-10-14 10:00, reach: family-told, taking: { findings: none } }
    then: { steps: { published: not asked } }

  more-time-for-practice:
    name: The Practice Panel has the same extensions
    rules: [FM-H-02, FM-H-03]
    from: to-review
    rows:
      - { when: { at: 2026-09-21, by: registrar, extend: practice-findings, limit: FM-G-01, until: 2026-10-10 }, then: {} }
      - { when: { at: 2026-09-21, by: registrar, extend: practice-findings, limit: FM-G-01, until: 2026-10-11 }, then: { refused: [FM-H-03] } }
      - { when: { at: 2026-09-21, by: commissioner, extend: harm-findings, limit: FM-G-01, until: 2026-11-07 }, then: {} }
      - { when: { at: 2026-09-21, by: commissioner, extend: harm-findings, limit: FM-G-01, until: 2026-11-08 }, then: { refused: [FM-H-03] } }

  known-alone:
    name: The police may refer too
    rules: [FM-F-01]
    review: joint-review
    facts: { known-on: 2026-06-22 09:00, harmed-on: 2026-06-20, died: yes, place: moor }
    when: { at: 2026-06-23 10:00, by: police, refer: joint-review }
    then: {}

  lasting-harm-suffices:
    name: Lasting harm alone meets the threshold
    rules: [FM-E-03]
    review: joint-review
    facts: { known-on: 2026-06-22 09:00, died: no, lasting-harm: yes, place: moor }
    given: [{ at: 2026-06-23 10:00, by: schools, refer: joint-review }, { at: 2026-06-24 09:00, do: acknowledged }]
    then: { options: { accepted: [review, no-review] } }

  before-the-next-conference:
    name: If the Conference takes the case sooner, the decision is due five working days before it meets
    rules: [FM-H-01]
    from: acknowledged
    when: { at: 2026-06-25, plan: findings, for: 2026-07-16 }
    then: { due: { FM-H-01: 2026-07-09 } }

  conference-not-quorate:
    name: The Conference cannot agree findings without enough lead partners and wider partners
    rules: [FM-C-01]
    from: found
    when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/police, conference/health, conference/schools, conference/housing] }
    then: { refused: [FM-C-01] }

  conference-chair:
    name: The Lead Commissioner chairs the Conference
    rules: [FM-B-01]
    from: found
    rows:
      - { when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { steps: { findings: met } } }
      - { when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: conference/police, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { refused: [FM-B-01] } }
      - { name: The Independent Examiner chairs in the Lead Commissioner's absence, when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: examiner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { steps: { findings: met } } }

  ending:
    name: Closing a case needs every lead partner present, and there is no casting vote
    rules: [FM-C-05, FM-C-04, FM-I-02]
    from: to-publish
    given: [{ at: 2026-11-16 10:00, do: family-told }, { at: 2026-12-07 10:00, reach: ended }]
    rows:
      - { when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/health] }, then: { steps: { ended: met } } }
      - { when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/wider] }, then: { refused: [FM-C-05] } }
      - { name: Without the county, when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/police, case-committee/health, case-committee/wider] }, then: { refused: [FM-B-02, FM-C-05] } }
      - { name: Without the police, when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/health, case-committee/wider] }, then: { refused: [FM-C-05] } }
      - { name: Attending online does not count, when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: { case-committee/county: in the room, case-committee/police: in the room, case-committee/health: remote } }, then: { refused: [FM-C-05] } }
      - { name: A tied vote keeps the case open, when: { at: 2027-01-04 10:00, decide: ended, option: ended, chair: case-committee/county, casting vote: in favour, against: [case-committee/police, case-committee/health], present: [case-committee/county, case-committee/police, case-committee/health, case-committee/wider] }, then: { refused: [FM-C-04] } }

  ending-where-nobody-died:
    name: If no one died, the usual quorum applies to closing the case
    rules: [FM-C-05]
    from: to-publish
    given: [{ at: 2026-11-16 10:00, do: family-told }, { at: 2026-12-07 10:00, reach: ended }, { at: 2026-12-14 09:00, facts: { died: no, lasting-harm: yes } }]
    when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/wider] }
    then: { steps: { ended: met } }

  ending-where-it-is-not-known:
    name: The quorum cannot be worked out until it is known whether the person died
    rules: [FM-I-02]
    from: to-publish
    given: [{ at: 2026-11-16 10:00, do: family-told }, { at: 2026-12-07 10:00, reach: ended }, { at: 2026-12-14 09:00, facts: { died: not known, lasting-harm: yes } }]
    when: { at: 2027-01-04 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/health] }
    then: { refused: [FM-I-02] }

  disagreement:
    name: A disagreement in the Case Committee goes to the Lead Commissioner
    rules: [FM-J-01]
    from: acknowledged
    given: [{ at: 2026-07-15 10:00, disagree: accepted }]
    when: { at: 2026-07-16 10:00, by: commissioner, settle: accepted, option: review }
    then: { steps: { accepted: met } }

  reviewers:
    name: A lead reviewer must not work for a lead partner and must declare that they have no interest
    rules: [FM-A-07]
    review: joint-review
    rows:
      - { when: { appoint: quinn, agency: schools, post: lead-reviewer, answers: { no-interest: yes } }, then: {} }
      - { when: { appoint: quinn, agency: police, post: lead-reviewer, answers: { no-interest: yes } }, then: { refused: [FM-A-07] } }
      - { when: { appoint: quinn, agency: schools, post: lead-reviewer }, then: { refused: [FM-A-07] } }

  apart:
    name: The two panels do not see each other's findings until both have reported
    rules: [FM-G-01]
    from: to-review
    given: [{ at: 2026-09-10 10:00, decide: harm-findings, option: preventable, present: [harm-panel/health, harm-panel/police] }]
    rows:
      - { then: { unseen: { practice-panel/county: [harm-findings], registrar: none } } }
      - { when: { at: 2026-09-11 10:00, decide: practice-findings, option: sound, present: [practice-panel/county, practice-panel/wider] }, then: { unseen: { practice-panel/county: none } } }

  apart-the-other-way:
    name: The Harm Panel cannot see the Practice Panel's findings early either
    rules: [FM-G-01]
    from: to-review
    given: [{ at: 2026-09-10 10:00, decide: practice-findings, option: sound, present: [practice-panel/county, practice-panel/wider] }]
    then: { unseen: { harm-panel/health: [practice-findings] } }

  in-their-turn:
    name: Steps must be completed in order, even if a reason is given
    rules: [FM-G-01, FM-G-02, FM-H-04, FM-I-01, FM-I-02]
    from: acknowledged
    rows:
      - { when: { at: 2026-07-01 10:00, why: It is urgent., decide: harm-findings, option: preventable, present: [harm-panel/health, harm-panel/police] }, then: { refused: [FM-G-01] } }
      - { when: { at: 2026-07-01 10:00, why: It is urgent., decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { refused: [FM-I-01] } }
      - { when: { at: 2026-07-01 10:00, why: It is urgent., do: family-told }, then: { refused: [FM-H-04] } }
      - { when: { at: 2026-07-01 10:00, why: It is urgent., do: published }, then: { refused: [FM-G-02, FM-H-04] } }
      - { when: { at: 2026-07-01 10:00, why: It is urgent., decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/health] }, then: { refused: [FM-I-02] } }

  first-acknowledged:
    name: A referral is acknowledged before the Case Committee decides
    rules: [FM-H-01]
    from: referred
    when: { at: 2026-07-01 10:00, why: It is urgent., decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health] }
    then: { refused: [FM-H-01] }

  elsewhere-in-care:
    name: If the person was not in the partnership's care, a panel may find that the harm was not preventable
    rules: [FM-X-01]
    from: to-review
    given: [{ at: 2026-09-10 09:00, facts: { in-our-care: no } }]
    when: { at: 2026-09-10 10:00, decide: harm-findings, option: not-preventable, present: [harm-panel/health, harm-panel/police] }
    then: { steps: { harm-findings: met } }

  in-our-care:
    name: Harm in the partnership's own care cannot be found to have been unpreventable
    rules: [FM-X-01]
    from: to-review
    given: [{ at: 2026-09-10 09:00, facts: { in-our-care: yes } }]
    when: { at: 2026-09-10 10:00, decide: harm-findings, option: not-preventable, present: [harm-panel/health, harm-panel/police] }
    then: { refused: [FM-X-01] }

  expired:
    name: The last date to refer for a Joint Review is 31 December 2027
    rules: [FM-D-01]
    review: joint-review
    facts: { known-on: 2027-12-30, died: yes, place: moor }
    rows:
      - { when: { at: 2027-12-31 10:00, by: schools, refer: joint-review }, then: {} }
      - { when: { at: 2028-01-01 10:00, by: schools, refer: joint-review }, then: { refused: [FM-D-01] } }

  by-telephone:
    name: The Conference needs a reason to agree findings entirely by telephone or video
    rules: [FM-I-05]
    from: found
    rows:
      - { name: Without a reason, when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: commissioner, present: { conference/county: remote, conference/county/2: remote, conference/police: remote, conference/health: remote, conference/schools: remote, conference/housing: remote } }, then: { refused: [FM-I-05] } }
      - { name: With a reason, when: { at: 2026-10-14 10:00, why: The roads are closed., decide: findings, option: learning, chair: commissioner, present: { conference/county: remote, conference/county/2: remote, conference/police: remote, conference/health: remote, conference/schools: remote, conference/housing: remote } }, then: { marked: { overridden: [FM-I-05] }, steps: { findings: met } } }
      - { name: With one member attending in person, when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: commissioner, present: { conference/county: in the room, conference/county/2: remote, conference/police: remote, conference/health: remote, conference/schools: remote, conference/housing: remote } }, then: { steps: { findings: met } } }

  settled-in-our-care:
    name: If the person was in the partnership's care, the Conference must give a reason for agreeing the findings itself
    rules: [FM-I-06]
    from: found
    given: [{ at: 2026-10-13 10:00, facts: { in-our-care: yes } }]
    rows:
      - { name: Without a reason, when: { at: 2026-10-14 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { refused: [FM-I-06] } }
      - { name: With a reason, when: { at: 2026-10-14 10:00, why: Nobody else can., decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { marked: { overridden: [FM-I-06] } } }

  settled-findings:
    name: The Conference agrees that there is learning
    rules: [FM-I-03]
    from: found
    given: [{ at: 2026-10-14 10:00, reach: examined, taking: { findings: learning } }]
    then: { due: { FM-I-03: 2026-10-28 }, steps: { examined: open, regional-view: waits } }

  silence:
    name: No response by the tenth working day counts as agreement
    rules: [FM-I-03]
    from: settled-findings
    rows:
      - { when: { at: 2026-10-28 23:00, by: registrar, facts: {} }, then: { steps: { examined: open } } }
      - { when: { at: 2026-10-29 00:01, by: registrar, facts: {} }, then: { steps: { examined: met, regional-view: open } } }

  one-return:
    name: The Examiner can send the findings back only once
    rules: [FM-I-03]
    from: settled-findings
    given:
      - { at: 2026-10-15 10:00, endorse: examined, outcome: not-content }
      - { at: 2026-10-20 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }
    rows:
      - { when: { at: 2026-10-21 10:00, endorse: examined, outcome: not-content }, then: { refused: [FM-I-03] } }
      - { when: { at: 2026-10-21 10:00, endorse: examined, outcome: content }, then: { steps: { examined: met, regional-view: open } } }

  learning-after-all:
    name: If the Examiner finds learning, this replaces the Conference's decision and the deadline runs from that date
    rules: [FM-I-03, FM-H-05]
    from: found
    given: [{ at: 2026-10-14 10:00, reach: examined, taking: { findings: none } }]
    rows:
      - { name: Before the Examiner responds, when: { at: 2026-10-20 09:00, by: registrar, facts: {} }, then: { steps: { published: not asked } } }
      - { name: The Examiner finds learning, when: { at: 2026-10-20 10:00, endorse: examined, outcome: learning }, then: { steps: { findings: met, regional-view: open, published: waits }, due: { FM-H-05: 2027-01-20 } } }
      - { name: The Examiner is content, when: { at: 2026-10-20 10:00, endorse: examined, outcome: content }, then: { steps: { findings: met, published: not asked } } }

  told-again:
    name: If the findings are sent back, the family must be informed again of the new findings
    rules: [FM-I-03]
    from: settled-findings
    given:
      - { at: 2026-10-14 12:00, do: family-told }
      - { at: 2026-10-15 10:00, endorse: examined, outcome: not-content }
    rows:
      - { then: { steps: { family-told: waits } } }
      - { when: { at: 2026-10-20 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }, then: { steps: { family-told: open } } }

  waited-for:
    name: The case waits for the Regional Reviewer, with no time limit
    rules: [FM-I-04]
    from: settled-findings
    given: [{ at: 2026-10-15 10:00, endorse: examined, outcome: content }]
    when: { at: 2027-06-01 10:00, by: registrar, facts: {} }
    then: { steps: { regional-view: open, published: waits } }

  returned:
    name: Findings returned by the Regional Reviewer go back to the Conference and then to the Reviewer; the Examiner's agreement still applies
    rules: [FM-I-04]
    from: settled-findings
    given:
      - { at: 2026-10-15 10:00, endorse: examined, outcome: content }
      - { at: 2026-10-15 12:00, do: family-told }
      - { at: 2026-10-19 10:00, endorse: regional-view, outcome: returned }
    then: { steps: { findings: returned, examined: met, family-told: met } }

  decided-again:
    name: After the new decision only the Regional Reviewer responds, and cannot return the findings again
    rules: [FM-I-04]
    from: returned
    given: [{ at: 2026-10-26 10:00, decide: findings, option: learning, chair: commissioner, present: [conference/county, conference/county/2, conference/police, conference/health, conference/schools, conference/housing] }]
    rows:
      - { name: The Examiner has already responded, when: { at: 2026-10-27 10:00, endorse: examined, outcome: content }, then: { refused: [integrity] } }
      - { name: The Regional Reviewer cannot return the findings again, when: { at: 2026-10-27 10:00, endorse: regional-view, outcome: returned }, then: { refused: [FM-I-04] } }
      - { name: The Regional Reviewer gives a view, when: { at: 2026-10-27 10:00, endorse: regional-view, outcome: noted }, then: { steps: { examined: met, regional-view: met, published: open } } }

  up-the-ladder:
    name: The Lead Commissioner has five working days to resolve a disagreement before it is escalated
    rules: [FM-J-02]
    from: acknowledged
    given: [{ at: 2026-07-15 10:00, disagree: accepted }]
    then: { due: { FM-J-02: 2026-07-22 }, settles: { accepted: commissioner } }

  no-skipping:
    name: The Independent Examiner can resolve a disagreement only once it has been escalated to them
    rules: [FM-J-01]
    from: acknowledged
    given: [{ at: 2026-07-15 10:00, disagree: accepted }]
    when: { at: 2026-07-16 10:00, by: examiner, settle: accepted, option: review }
    then: { refused: [FM-J-01] }

  nothing-else-begins:
    name: No other Joint Review can start on the case while a disagreement is open
    rules: [FM-J-03]
    from: acknowledged
    given: [{ at: 2026-07-15 10:00, disagree: accepted }]
    when: { at: 2026-07-16 10:00, by: schools, refer: joint-review }
    then: { refused: [FM-J-03, integrity] }

  ended:
    name: A closed case has no further tasks, except that the family must still have a contact
    rules: [FM-I-02, FM-S-01, FM-S-02]
    from: to-publish
    given: [{ at: 2026-11-16 10:00, do: family-told }, { at: 2026-12-07 10:00, reach: ended }, { at: 2026-12-08 10:00, decide: ended, option: ended, present: [case-committee/county, case-committee/police, case-committee/health] }]
    then: { steps: { ended: met, family-contact: open, family-heard: not asked } }

  kept-open:
    name: If a case is kept open, its findings are published again
    rules: [FM-I-02]
    from: to-publish
    given: [{ at: 2026-11-16 10:00, do: family-told }, { at: 2026-12-07 10:00, reach: ended }, { at: 2026-12-08 10:00, decide: ended, option: kept-open, present: [case-committee/county, case-committee/police, case-committee/health] }]
    then: { steps: { published: open } }

  # --- a quick look ------------------------------------------------------------------------------------------------
  quick-referred:
    name: A Quick Look is requested on a Monday, and the file check has a midday deadline
    rules: [FM-D-02, FM-F-03, FM-K-02, FM-K-03]
    review: quick-look
    people: { ann: { post: registrar }, bob: { post: registrar } }
    facts: { harmed-on: 2026-06-20, last-seen-on: 2024-06-20, died: no }
    when: { at: 2026-06-22 10:00, by: police, agency: police, refer: quick-look }
    then: { due: { FM-K-02: 2026-06-25 12:00 }, steps: { sift: open, visit: waits, summary: waits } }

  quick-asked-for:
    name: A Quick Look is requested within a month of the harm
    rules: [FM-F-04]
    review: quick-look
    facts: { harmed-on: 2026-06-20, last-seen-on: 2026-01-10, died: no }
    when: { at: 2026-07-20 10:00, by: police, refer: quick-look }
    then: { due: { FM-F-04: 2026-07-20 }, steps: { asked-for: met } }

  quick-asked-for-late:
    name: A request made a month and a day after the harm is late
    rules: [FM-F-04]
    review: quick-look
    facts: { harmed-on: 2026-06-20, last-seen-on: 2026-01-10, died: no }
    given: [{ at: 2026-07-21 10:00, by: police, refer: quick-look }]
    rows:
      - { when: { at: 2026-07-21 11:00, by: police, do: asked-for }, then: { marked: { late: [FM-F-04] } } }
      - { when: { at: 2026-07-21 11:00, by: schools, do: asked-for }, then: { refused: [FM-F-04] } }

  quick-who-refers:
    name: Partners can request a Quick Look if a partner worked with the person recently
    rules: [FM-D-02, FM-F-03, FM-K-03]
    review: quick-look
    facts: { harmed-on: 2026-06-20, last-seen-on: 2026-01-10, died: yes }
    rows:
      - { name: The person died, when: { at: 2026-06-22 10:00, by: schools, refer: quick-look }, then: { due: { FM-K-03: 2026-06-23 12:00 } } }
      - { name: Requested by the Independent Examiner, when: { at: 2026-06-22 10:00, by: examiner, refer: quick-look }, then: { refused: [FM-F-03, authority] } }
      - { name: Last seen more than two years earlier, facts: { last-seen-on: 2024-06-19 }, when: { at: 2026-06-22 10:00, by: schools, refer: quick-look }, then: { refused: [FM-D-02] } }

  quick-at-noon:
    name: Midday is on time and a minute later is late
    rules: [FM-K-02]
    from: quick-referred
    rows:
      - { when: { at: 2026-06-25 12:00, by: ann, decide: sift, option: enough }, then: { steps: { sift: met } } }
      - { when: { at: 2026-06-25 12:01, by: ann, decide: sift, option: enough }, then: { marked: { late: [FM-K-02] } } }
      - { name: It cannot be planned for the following day, when: { at: 2026-06-22 11:00, by: ann, plan: sift, for: 2026-06-26 }, then: { refused: [FM-K-02] } }

  quick-enough:
    name: The file is enough, and the summary is due five working days later
    rules: [FM-K-08]
    from: quick-referred
    when: { at: 2026-06-23 10:00, by: ann, decide: sift, option: enough }
    then: { steps: { visit: not asked, returns: not asked, summary: open }, due: { FM-K-08: 2026-06-30 } }

  quick-not-enough:
    name: The file is not enough, so a visit is due on day 10, counting the day of that decision as day 1
    rules: [FM-K-04, FM-K-08]
    from: quick-referred
    when: { at: 2026-06-23 10:00, by: ann, decide: sift, option: not-enough }
    then: { steps: { visit: open, summary: waits }, due: { FM-K-04: 2026-07-02 } }

  quick-first-the-file:
    name: Only the Compact Office checks the file
    rules: [FM-K-01]
    from: quick-referred
    when: { at: 2026-06-23 10:00, by: schools, decide: sift, option: enough }
    then: { refused: [FM-K-01] }

  quick-in-turn:
    name: The steps of a Quick Look must be completed in order, even if a reason is given
    rules: [FM-K-04, FM-K-07, FM-K-08, FM-K-10, FM-K-15, FM-K-16, FM-K-17]
    from: quick-referred
    rows:
      - { when: { at: 2026-06-23 10:00, by: bob, why: It is urgent., decide: visit, option: clear }, then: { refused: [FM-K-04] } }
      - { when: { at: 2026-06-23 10:00, why: It is urgent., do: second-visit }, then: { refused: [FM-K-07] } }
      - { when: { at: 2026-06-23 10:00, by: police, why: It is urgent., do: returns, agency: police, answer: file }, then: { refused: [FM-K-15] } }
      - { when: { at: 2026-06-23 10:00, by: police, why: It is urgent., do: chronology, agency: police }, then: { refused: [FM-K-16] } }
      - { when: { at: 2026-06-23 10:00, by: ann, why: It is urgent., do: summary }, then: { refused: [FM-K-08] } }
      - { when: { at: 2026-06-30 10:00, why: It is urgent., do: shared }, then: { refused: [FM-K-10] } }
      - { when: { at: 2026-06-23 10:00, by: ann, why: It is urgent., do: to-the-forum }, then: { refused: [FM-K-17] } }

  quick-visit:
    name: The person who checked the file cannot make the visit
    rules: [FM-K-04, FM-K-07, FM-K-08]
    from: quick-not-enough
    rows:
      - { name: The same person, when: { at: 2026-06-26 10:00, by: ann, decide: visit, option: clear }, then: { refused: [FM-K-04] } }
      - { name: A different person, when: { at: 2026-06-26 10:00, by: bob, decide: visit, option: clear }, then: { steps: { second-visit: not asked, summary: open }, due: { FM-K-08: 2026-07-03 } } }
      - { name: It is still not clear, when: { at: 2026-06-26 10:00, by: bob, decide: visit, option: unclear }, then: { steps: { second-visit: open } } }

  quick-returns:
    name: Only a partner that confirms it holds a file is asked for a chronology, and it is asked straight away
    rules: [FM-K-15, FM-K-16]
    from: quick-not-enough
    given:
      - { at: 2026-06-24 10:00, by: police, do: returns, agency: police, answer: file }
      - { at: 2026-06-24 11:00, by: schools, do: returns, agency: schools, answer: nothing }
    rows:
      - { name: The chronology is due, when: { at: 2026-06-24 12:00, by: registrar, facts: {} }, then: { steps: { returns: open, chronology: open }, due: { FM-K-15: 2026-06-30, FM-K-16: 2026-07-14 } } }
      - { name: By the police, when: { at: 2026-06-25 10:00, by: police, do: chronology, agency: police }, then: { steps: { chronology: waits } } }
      - { name: By the schools, when: { at: 2026-06-25 10:00, by: schools, do: chronology, agency: schools }, then: { refused: [FM-K-16] } }
      - { name: By another agency on behalf of the police, when: { at: 2026-06-25 10:00, by: schools, do: chronology, agency: police }, then: { refused: [FM-K-16] } }
      - { name: A return on behalf of another agency, when: { at: 2026-06-25 10:00, by: police, do: returns, agency: housing, answer: staff }, then: { refused: [FM-K-15] } }
      - { name: Every column is filled in, when: { at: 2026-06-25 10:00, by: police, do: chronology, agency: police, answers: { chronology: [{ day: 2026-01-12, time: "10:30", source: Call log, event: A call came in., meaning: An officer visited. }] } }, then: { steps: { chronology: waits } } }
      - { name: An entry needs its event, when: { at: 2026-06-25 10:00, by: police, do: chronology, agency: police, answers: { chronology: [{ day: 2026-01-12, source: Call log }] } }, then: { refused: [input], says: Contact or event } }

  quick-nothing-held:
    name: No chronology is needed if every partner sends a nil return
    rules: [FM-K-16]
    from: quick-not-enough
    when: { at: 2026-06-25 10:00, reach: chronology, taking: { returns: nothing } }
    then: { steps: { returns: met, chronology: not asked } }

  quick-second-visit:
    name: Only the Family Liaison Lead makes a second visit
    rules: [FM-K-07]
    from: quick-not-enough
    given: [{ at: 2026-06-26 10:00, by: bob, decide: visit, option: unclear }]
    when: { at: 2026-06-29 10:00, by: schools, do: second-visit }
    then: { refused: [FM-K-07] }

  quick-put-off:
    name: The first postponement of a visit is for the Compact Registrar to agree
    rules: [FM-K-05]
    from: quick-not-enough
    rows:
      - { when: { at: 2026-06-24, by: commissioner, extend: visit, limit: FM-K-04, until: 2026-07-06 }, then: { refused: [FM-K-05] } }
      - { when: { at: 2026-06-24, by: bob, extend: visit, limit: FM-K-04, until: 2026-07-06 }, then: { due: { FM-K-04: 2026-07-06 } } }

  quick-put-off-once:
    name: The Compact Registrar has postponed the visit
    rules: [FM-K-05]
    from: quick-not-enough
    when: { at: 2026-06-24, by: bob, extend: visit, limit: FM-K-04, until: 2026-07-06 }
    then: { due: { FM-K-04: 2026-07-06 } }

  quick-put-off-again:
    name: Only the Lead Commissioner can postpone the visit a second time
    rules: [FM-K-05, FM-K-06]
    from: quick-put-off-once
    rows:
      - { when: { at: 2026-06-25, by: bob, extend: visit, limit: FM-K-04, until: 2026-07-10 }, then: { refused: [FM-K-06] } }
      - { when: { at: 2026-06-25, by: commissioner, extend: visit, limit: FM-K-04, until: 2026-07-10 }, then: { due: { FM-K-04: 2026-07-10 } } }

  quick-put-off-a-third-time:
    name: The visit cannot be postponed a third time
    rules: [FM-K-06]
    from: quick-put-off-once
    given: [{ at: 2026-06-25, by: commissioner, extend: visit, limit: FM-K-04, until: 2026-07-10 }]
    when: { at: 2026-06-26, by: commissioner, extend: visit, limit: FM-K-04, until: 2026-07-13 }
    then: { refused: [FM-K-06] }

  quick-summary:
    name: The summary is written
    rules: [FM-K-08]
    from: quick-enough
    when: { at: 2026-06-24 10:00, by: ann, do: summary }
    then: { steps: { read: open, shared: open } }

  quick-to-the-forum:
    name: The summary goes to the Learning Forum five working days before it next meets
    rules: [FM-K-17]
    from: quick-summary
    given: [{ at: 2026-06-25 09:00, held: { learning-forum: [2026-06-10, 2026-07-15, 2026-09-16] } }]
    rows:
      - { when: { at: 2026-06-25 10:00, by: registrar, facts: {} }, then: { due: { FM-K-17: 2026-07-08 }, steps: { to-the-forum: open } } }
      - { name: A day later, when: { at: 2026-07-09 10:00, by: ann, do: to-the-forum }, then: { marked: { late: [FM-K-17] } } }
      - { name: By another agency, when: { at: 2026-07-01 10:00, by: schools, do: to-the-forum }, then: { refused: [FM-K-17] } }

  quick-summary-by:
    name: Only the Compact Office writes the summary
    rules: [FM-K-08]
    from: quick-enough
    when: { at: 2026-06-24 10:00, by: schools, do: summary }
    then: { refused: [FM-K-08] }

  quick-read:
    name: The summary is read by a lead partner that did not request the Quick Look
    rules: [FM-K-09]
    from: quick-summary
    rows:
      - { name: The police made the request, when: { at: 2026-06-25 10:00, by: police, do: read }, then: { refused: [FM-K-09] } }
      - { name: Health did not make the request, when: { at: 2026-06-25 10:00, by: health, do: read }, then: {} }

  quick-shared:
    name: Days on which the family can be given the summary
    rules: [FM-K-10, FM-K-11, FM-K-12, FM-K-13, FM-K-14]
    from: quick-summary
    rows:
      - { name: On a Thursday, when: { at: 2026-06-25 10:00, do: shared }, then: {} }
      - { name: By another agency, when: { at: 2026-06-25 10:00, by: schools, do: shared }, then: { refused: [FM-K-10] } }
      - { name: On a Friday, when: { at: 2026-06-26 10:00, do: shared }, then: { refused: [FM-K-11] } }
      - { name: On a Sunday, when: { at: 2026-06-28 10:00, do: shared }, then: { refused: [FM-K-12] } }
      - { name: On a bank holiday, when: { at: 2026-08-31 10:00, do: shared }, then: { refused: [FM-K-12] } }
      - { name: Before the election, when: { at: 2027-05-06 10:00, do: shared }, then: { refused: [FM-K-13] } }
      - { name: Within three days of the anniversary of the harm, when: { at: 2027-06-21 10:00, do: shared }, then: { refused: [FM-K-14] } }

  forum-quorum:
    name: Two members from the same partner do not make the Learning Forum quorate
    rules: [FM-C-08, FM-A-05]
    review: joint-review
    rows:
      - { when: { at: 2026-09-30, meet: learning-forum, present: [learning-forum/county, learning-forum/county/2] }, then: { quorum: not quorate } }
      - { when: { at: 2026-09-30, meet: learning-forum, present: [learning-forum/county, learning-forum/schools] }, then: { quorum: quorate } }
      - { name: Attending online counts, when: { at: 2026-09-30, meet: learning-forum, present: { learning-forum/county: remote, learning-forum/schools: remote } }, then: { quorum: quorate } }

  # --- an audit ------------------------------------------------------------------------------------------------------
  audit-asked:
    name: The Independent Examiner sets the audit questions
    rules: [FM-D-03, FM-F-05, FM-L-01]
    review: partner-audit
    given: [{ at: 2026-09-01 10:00, by: schools, refer: partner-audit }]
    rows:
      - { when: { at: 2026-09-02 10:00, by: examiner, do: questions, answers: { audit-questions: [{ question: Who saw the person? }, { question: What was written down? }] } }, then: { steps: { questions: met, audit-return: open }, due: { FM-L-02: 2026-09-30 } } }
      - { name: Without a question, when: { at: 2026-09-02 10:00, by: examiner, do: questions, without: [audit-questions] }, then: { refused: [FM-L-01] } }
      - { name: By another agency, when: { at: 2026-09-02 10:00, by: schools, do: questions }, then: { refused: [FM-L-01] } }

  audit-who-asks:
    name: Only partners can request an audit
    rules: [FM-F-05]
    review: partner-audit
    rows:
      - { when: { at: 2026-09-01 10:00, by: police, refer: partner-audit }, then: {} }
      - { when: { at: 2026-09-01 10:00, by: examiner, refer: partner-audit }, then: { refused: [FM-F-05, authority] } }

  audit-answered:
    name: Every partner answers every audit question
    rules: [FM-L-02]
    review: partner-audit
    given:
      - { at: 2026-09-01 10:00, by: schools, refer: partner-audit }
      - { at: 2026-09-02 10:00, by: examiner, do: questions, answers: { audit-questions: [{ question: Who saw the person? }, { question: What was written down? }] } }
    rows:
      - { when: { at: 2026-09-10 10:00, by: police, do: audit-return, agency: police, answers: { audit-answers: [{ answer: Nobody. }, { answer: Nothing. }] } }, then: { steps: { audit-return: open } } }
      - { name: One answer to two questions, when: { at: 2026-09-10 10:00, by: police, do: audit-return, agency: police, answers: { audit-answers: [{ answer: Nobody. }] } }, then: { refused: [input] } }
      - { name: No answer, when: { at: 2026-09-10 10:00, by: police, do: audit-return, agency: police, without: [audit-answers] }, then: { refused: [FM-L-02] } }
      - { name: Too late, when: { at: 2026-10-01 10:00, by: police, do: audit-return, agency: police }, then: { marked: { late: [FM-L-02] } } }
