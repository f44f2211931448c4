# Expected results for MK Together's policy. Each example lists the rules it tests, and must fail if one of them is
# removed. People are identified by role, by agency or as group/member. Anything an example does not mention is
# assumed to have been done correctly.

partnership: mk-together

examples:
  child-referred:
    name: A child's case is referred on Monday 2 March 2026, and its deadlines run from that date
    rules: [MK-H-02, MK-H-03, MK-H-05, MK-H-06, MK-H-10, MK-H-11, MK-H-12, MK-H-13]
    review: child-rapid-review
    facts:
      subject: child
      abuse: suspected
      died: no
      seriously-harmed: yes
      place: our-area
      council-aware: 2026-02-27
      professional-aware: 2026-02-27 10:00
      domestic-death: no
    when: { at: 2026-03-02, by: mkcc, refer: child-rapid-review }
    then:
      due:
        MK-H-01: 2026-02-28 10:00
        MK-H-02: 2026-03-06
        MK-H-03: 2026-03-03
        MK-H-05: 2026-03-16
        MK-H-06: 2026-03-23
        MK-H-10: 2026-03-16
        MK-H-11: 2026-03-18
        MK-H-12: 2026-03-20
        MK-H-13: 2026-03-23
      tests: { MK-E-01: yes, MK-E-04: no }

  harmed-elsewhere-in-england:
    name: A Milton Keynes child harmed elsewhere in England is the other area's responsibility
    rules: [MK-E-01]
    review: child-rapid-review
    facts: { subject: child, abuse: known, died: no, seriously-harmed: yes, normally-resident: yes, place: elsewhere-in-england }
    then:
      tests: { MK-E-01: no }

  not-begun-before-agreed:
    name: No rapid review begins before the threshold is agreed
    rules: [MK-F-06]
    from: child-referred
    when: { at: 2026-03-03, do: begin }
    then: { refused: [MK-F-06] }

  panel-decides-without-the-police:
    name: With no quorum set, the panel can make a recommendation without the police
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    when: { decide: recommendation, option: cle, present: [director-children, icb-chief-nurse] }
    then: { quorum: not set, vote: carried }

  panel-disagrees:
    name: A disagreement on the panel cannot be decided by majority vote
    rules: [MK-J-03]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    when:
      decide: recommendation
      option: cle
      present: [director-children, icb-chief-nurse, detective-inspector]
      against: [detective-inspector]
    then: { refused: [MK-J-01], vote: disagreement }

  scrutineer-says-what-is-challenged:
    name: A challenge must state what is being challenged
    rules: [MK-I-07]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: scrutineer }
    when: { at: 2026-03-18, endorse: scrutineer, outcome: challenges, without: challenge }
    then: { refused: [MK-I-07] }

  incident-in-another-area:
    name: A referral about a child harmed elsewhere in England is accepted with a warning
    rules: [NA-C-11]
    review: child-rapid-review
    facts: { subject: child, council-aware: 2026-09-04 }
    rows:
      - { name: Elsewhere in England, facts: { place: elsewhere-in-england }, when: { at: 2026-09-07, by: mkcc, refer: child-rapid-review }, then: { marked: { note: [NA-C-11] }, says: Review led by another area } }
      - { name: A local child harmed here, facts: { place: our-area, normally-resident: yes }, when: { at: 2026-09-07, by: mkcc, refer: child-rapid-review }, then: { marked: { note: [] }, steps: { home-area-told: not asked } } }
      - { name: Neither question is answered, when: { at: 2026-09-07, by: mkcc, refer: child-rapid-review }, then: { marked: { note: [] }, steps: { home-area-told: not asked } } }

  child-from-another-area:
    name: The home area of a child who lives elsewhere is told
    rules: [NA-C-04]
    review: child-rapid-review
    facts: { subject: child, council-aware: 2026-09-04, place: our-area, normally-resident: no }
    given: [{ at: 2026-09-07, by: mkcc, refer: child-rapid-review }]
    rows:
      - { then: { steps: { home-area-told: open }, due: { NA-C-04: 2026-09-11 } } }
      - { when: { do: home-area-told, answer: told }, then: { steps: { home-area-told: met } } }
      - { when: { do: home-area-told, answer: not-needed, without: why-not-told }, then: { marked: { note: [NA-C-04] } } }
      - { when: { do: home-area-told, answer: told, without: home-area }, then: { marked: { note: [NA-C-04] } } }
      - { when: { do: home-area-told, answer: told, without: why-not-told }, then: { marked: { note: [] } } }

  adult-from-another-area:
    name: The home area of an adult who lives elsewhere is told
    rules: [SP-G-02]
    review: adult-rapid-review
    facts: { subject: adult }
    rows:
      - { facts: { normally-resident: no }, when: { at: 2026-09-07, by: mkcc, refer: adult-rapid-review }, then: { steps: { home-area-told: open } } }
      - { name: The question is not answered, when: { at: 2026-09-07, by: mkcc, refer: adult-rapid-review }, then: { steps: { home-area-told: not asked } } }

  death-from-another-area:
    name: The home area is told of a domestic homicide if the person lived elsewhere
    rules: [SP-G-02]
    review: domestic-homicide-rapid-review
    facts: { subject: adult, died: yes, domestic-death: yes, dhr-route: police-notice }
    rows:
      - { facts: { normally-resident: no }, when: { at: 2026-09-07, by: tvp, refer: domestic-homicide-rapid-review }, then: { steps: { home-area-told: open } } }
      - { name: The question is not answered, when: { at: 2026-09-07, by: tvp, refer: domestic-homicide-rapid-review }, then: { steps: { home-area-told: not asked } } }

  young-care-leaver-killed:
    name: The panel says that the victim of a domestic homicide was a young care leaver, so the death is notified
    rules: [MK-E-04]
    review: domestic-homicide-rapid-review
    facts: { subject: adult, died: yes, born: 2004-04-01, died-on: 2026-02-26, domestic-death: yes, dhr-route: police-notice }
    given: [{ at: 2026-03-02, by: tvp, refer: domestic-homicide-rapid-review }, { at: 2026-03-17, reach: recommendation }]
    when: { decide: recommendation, option: dhr, present: [director-adults, icb-chief-nurse, detective-inspector], answers: { care-leaver: yes } }
    then: { steps: { care-death-notice: open } }

  child-killed-at-home:
    name: The victim of a domestic homicide was 16, so the council must also notify the serious incident
    rules: [MK-F-01, MK-H-02, MK-H-04]
    review: domestic-homicide-rapid-review
    facts: { born: 2010-01-01, died: yes, died-on: 2026-02-26, domestic-death: yes, dhr-route: police-notice }
    given: [{ at: 2026-03-02, by: tvp, refer: domestic-homicide-rapid-review }]
    rows:
      - when: { do: begin, answers: { subject: child, abuse: suspected, place: our-area, council-aware: 2026-02-27 10:00 } }
        then: { steps: { serious-incident-notification: open }, due: { MK-H-02: 2026-03-06 } }
      - name: Starting without what the notification depends on is flagged
        when: { do: begin, without: [subject, abuse, place] }
        then: { marked: { note: [MK-H-04] } }
      - name: None of this is asked about an adult
        facts: { born: 2008-02-26 }
        when: { do: begin, without: [subject, abuse, place] }
        then: { steps: { begin: met } }

  no-local-actions:
    name: Another area's review may need no local actions
    rules: [SP-G-01]
    review: led-elsewhere
    given: [{ at: 2026-09-07, by: mk-together-team, refer: led-elsewhere, answers: { lead-area: Northshire, reply-due: 2026-09-18 } }, { involve: [mkuh] }, { do: reply-sent }]
    when: { do: local-actions, answer: none-needed }
    then: { steps: { local-actions: met, progress-reported: not asked } }

  another-area-leads:
    name: When another area leads, we gather returns, reply by its date and agree our own actions
    rules: [SP-G-01]
    review: led-elsewhere
    given: [{ at: 2026-09-07, by: mk-together-team, refer: led-elsewhere, answers: { lead-area: Northshire, reply-due: 2026-09-18 } }, { involve: [mkuh] }]
    rows:
      - { then: { due: { SP-G-01: 2026-09-18 }, steps: { local-returns: open, local-actions: waits } } }
      - { when: { at: 2026-09-21, by: mkuh, do: local-returns, answer: nothing-held }, then: { marked: { late: [SP-G-01] } } }
      - { name: An outstanding return does not hold up the reply, when: { do: reply-sent }, then: { steps: { local-actions: open } } }
      - { when: { by: mkuh, do: reply-sent }, then: { refused: [SP-G-01] } }

  death-in-care-elsewhere:
    name: The death of a looked-after child is still notified when another area leads
    rules: [SP-G-01]
    review: led-elsewhere
    facts: { subject: child, born: 2012-05-04, incident-on: 2026-09-03, council-aware: 2026-09-04, died: yes, looked-after: yes, abuse: suspected, place: elsewhere-in-england }
    rows:
      - { when: { at: 2026-09-07, by: mk-together-team, refer: led-elsewhere }, then: { marked: { note: [] }, steps: { care-death-notice: open } } }

  joint-adult-review:
    name: A joint review skips the adult review's drafting, and keeps its sign-off and action plan
    rules: [SP-G-03]
    review: adult-rapid-review
    facts: { subject: adult, died: yes, domestic-death: yes, threshold-disputed: no, other-threshold-disputed: no }
    given: [{ at: 2026-09-07, by: mkcc, refer: adult-rapid-review }, { at: 2026-09-21, reach: joint-sign-off }]
    rows:
      - { then: { steps: { reviewer: not asked, terms-drafted: not asked, draft-report: not asked, publication: not asked, joint-sign-off: open, action-plan: waits } } }
      - { when: { reach: action-plan }, then: { steps: { joint-sign-off: met, action-plan: open } } }

# Panels, groups and boards

  seats-of-the-partnership:
    name: The partnership has 18 members, five of them from the council
    rules: [MK-A-05]
    then:
      seats:
        mktsp: [council-adults, council-children, council-public-health, council-customer, council-other, health x2, police x2, hospital x2, mental-health x2, fire, probation, voluntary-sector, prison, secure-training]

  seats-of-the-other-bodies:
    name: There are three Lead Safeguarding Partners, and the Review Group has seven members with deputies
    rules: [MK-A-01, MK-A-15]
    then:
      seats:
        lsp: [council, police, health]
        review-group: [council-adults deputy, council-children deputy, police deputy, health deputy, mental-health deputy, hospital deputy, public-health deputy]

  who-leads-safeguarding:
    name: Only the head of each safeguarding partner is a Lead Safeguarding Partner
    rules: [MK-A-01]
    rows:
      - { when: { meet: lsp, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { quorum: not set, vote: not set, chair: not set } }

  panel-seats:
    name: The kind of case decides which director sits on the panel
    rules: [MK-A-11, MK-A-12]
    review: child-rapid-review
    rows:
      - { facts: { subject: child, domestic-death: no }, then: { seats: { lcrp: [council-children, health, police] } } }
      - { facts: { subject: adult, domestic-death: no }, then: { seats: { lcrp: [council-adults, health, police] } } }
      - { facts: { subject: both, domestic-death: no }, then: { seats: { lcrp: [council-children, council-adults, health, police] } } }
      - { facts: { subject: adult, domestic-death: yes }, then: { seats: { lcrp: [council-adults, council-domestic-death, health, police] } } }

  quorum-of-the-partnership:
    name: The partnership is quorate with one member from each of five organisations, but not with ten members from four
    rules: [MK-C-01]
    rows:
      - { when: { meet: mktsp, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { quorum: quorate, missing: none, vote: not set } }
      - { when: { meet: mktsp, present: [director-adults, director-children, director-public-health, director-customer, mktsp/health, mktsp/health/2, mktsp/police, mktsp/police/2, mktsp/hospital, mktsp/hospital/2] }, then: { quorum: not quorate, missing: [Central and North West London NHS Foundation Trust] } }
      - { when: { meet: mktsp, present: [mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { quorum: not quorate, missing: [Milton Keynes City Council] } }
      - { when: { meet: mktsp, present: [director-adults, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { quorum: not quorate, missing: ["Bedfordshire, Luton and Milton Keynes Integrated Care Board"] } }
      - { when: { meet: mktsp, present: [director-adults, mktsp/health, mktsp/hospital, mktsp/mental-health] }, then: { quorum: not quorate, missing: [Thames Valley Police] } }
      - { when: { meet: mktsp, present: [director-adults, mktsp/health, mktsp/police, mktsp/mental-health] }, then: { quorum: not quorate, missing: [Milton Keynes University Hospital] } }
      - { when: { meet: mktsp, present: { director-adults: remote, mktsp/health: remote, mktsp/police: remote, mktsp/hospital: remote, mktsp/mental-health: remote } }, then: { quorum: quorate } }
      - { when: { meet: mktsp, present: { director-adults: in the room, mktsp/health: in the room, mktsp/police: in the room, mktsp/hospital: in the room, mktsp/mental-health: invited } }, then: { quorum: not quorate } }

  chair-of-the-partnership:
    name: One of the three Delegated Safeguarding Partners chairs the partnership
    rules: [MK-B-01, MK-A-02]
    when: { meet: mktsp, present: [director-adults] }
    then: { chair: [director-children, chief-superintendent, icb-chief-nurse] }

  quorum-of-the-review-group:
    name: The Review Group's quorum needs the council, the integrated care board and the police, but not its chair
    rules: [MK-C-10]
    rows:
      - { when: { meet: review-group, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { quorum: quorate, vote: not set } }
      - { when: { meet: review-group, present: [review-group/hospital, review-group/mental-health, review-group/health, review-group/police] }, then: { quorum: not quorate, missing: [the council] } }
      - { when: { meet: review-group, present: [review-group/council-adults, review-group/hospital, review-group/police] }, then: { quorum: not quorate, missing: [the integrated care board] } }
      - { when: { meet: review-group, present: [review-group/council-adults, review-group/hospital, review-group/health] }, then: { quorum: not quorate, missing: [the police] } }
      - { when: { meet: review-group, present: { review-group/council-adults: remote, review-group/health: remote, review-group/police/deputy: remote } }, then: { quorum: quorate } }

  chair-of-the-review-group:
    name: The hospital's Head of Safeguarding chairs the Review Group
    rules: [MK-B-07]
    when: { meet: review-group, present: [review-group/health] }
    then: { chair: [mkuh-head-of-safeguarding] }

# Review criteria

  serious-incident:
    name: A serious incident depends on abuse or neglect, a death or serious harm, and where it happened
    rules: [MK-E-01, MK-E-15]
    review: child-rapid-review
    facts: { abuse: suspected, died: no, seriously-harmed: yes, place: our-area, normally-resident: no }
    rows:
      - { then: { tests: { MK-E-01: yes } } }
      - { facts: { abuse: known }, then: { tests: { MK-E-01: yes } } }
      - { facts: { died: yes, seriously-harmed: no }, then: { tests: { MK-E-01: yes } } }
      - { facts: { abuse: neither }, then: { tests: { MK-E-01: no } } }
      - { facts: { seriously-harmed: no }, then: { tests: { MK-E-01: no } } }
      - { facts: { place: outside-england, normally-resident: yes }, then: { tests: { MK-E-01: yes } } }
      - { facts: { place: outside-england }, then: { tests: { MK-E-01: no } } }
      - { facts: { place: elsewhere-in-england, normally-resident: yes }, then: { tests: { MK-E-01: no } } }

  what-speaks-for-a-review:
    name: Any one of the four criteria supports holding a review
    rules: [MK-E-02]
    review: child-rapid-review
    facts: { improvements: no, recurrent-themes: no, agencies-together: no, panel-suggested: no }
    rows:
      - { then: { tests: { MK-E-02: no } } }
      - { facts: { improvements: yes }, then: { tests: { MK-E-02: yes } } }
      - { facts: { recurrent-themes: yes }, then: { tests: { MK-E-02: yes } } }
      - { facts: { agencies-together: yes }, then: { tests: { MK-E-02: yes } } }
      - { facts: { panel-suggested: yes }, then: { tests: { MK-E-02: yes } } }

  death-in-care:
    name: The death of a looked-after child, or of a care leaver of 24, is notified whatever the cause
    rules: [MK-E-04]
    review: child-rapid-review
    facts: { died: yes, abuse: neither, looked-after: no, care-leaver: no, born: 2001-03-10, died-on: 2026-03-09 }
    rows:
      - { facts: { looked-after: yes }, then: { tests: { MK-E-04: yes } } }
      - { facts: { care-leaver: yes }, then: { tests: { MK-E-04: yes } } }
      - { facts: { care-leaver: yes, died-on: 2026-03-10 }, then: { tests: { MK-E-04: no } } }
      - { then: { tests: { MK-E-04: no } } }
      - { facts: { died: no, looked-after: yes }, then: { tests: { MK-E-04: no } } }
      - { facts: { died: no, care-leaver: yes }, then: { tests: { MK-E-04: no } } }

  death-in-care-notice:
    name: A looked-after child's death must be notified to the Education Secretary and Ofsted, even without abuse
    rules: [MK-E-04, MK-K-09]
    review: child-rapid-review
    facts: { subject: child, abuse: neither, died: yes, died-on: 2026-02-27, seriously-harmed: no, place: our-area, looked-after: yes, care-leaver: no, born: 2012-03-01, council-aware: 2026-02-27, professional-aware: 2026-02-27 10:00 }
    when: { at: 2026-03-02, refer: child-rapid-review }
    then:
      steps: { care-death-notice: open, serious-incident-notification: not asked }
      tells: { care-death-notice: [Secretary of State for Education, Ofsted] }

  notice-of-a-care-leavers-death:
    name: A care leaver's death must be notified if they died before their 25th birthday
    rules: [MK-E-04]
    review: child-rapid-review
    facts: { subject: both, abuse: neither, died: yes, seriously-harmed: no, place: our-area, looked-after: no, care-leaver: yes, born: 2001-03-10, died-on: 2026-03-09 }
    rows:
      - { when: { at: 2026-03-12, refer: child-rapid-review }, then: { steps: { care-death-notice: open } } }
      - { facts: { died-on: 2026-03-10 }, when: { at: 2026-03-12, refer: child-rapid-review }, then: { steps: { care-death-notice: not asked } } }
      - { facts: { care-leaver: no }, when: { at: 2026-03-12, refer: child-rapid-review }, then: { steps: { care-death-notice: not asked } } }
      - { facts: { died: no, looked-after: yes }, when: { at: 2026-03-12, refer: child-rapid-review }, then: { steps: { care-death-notice: not asked } } }
      - { facts: { care-leaver: no, looked-after: yes }, when: { at: 2026-03-12, refer: child-rapid-review }, then: { steps: { care-death-notice: open } } }

  notices-whatever-review-follows:
    name: The council's two notifications are required whichever review the case is referred for
    rules: [MK-E-04, MK-F-01, MK-H-02]
    review: learning-exercise
    facts: { subject: child, abuse: suspected, died: yes, place: our-area, looked-after: yes, council-aware: 2026-02-27, threshold-disputed: no }
    rows:
      - { when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: open, care-death-notice: open }, due: { MK-H-02: 2026-03-06 } } }
      - { facts: { died: no, seriously-harmed: yes }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: open, care-death-notice: not asked } } }
      - { name: Nobody was harmed, facts: { died: no, seriously-harmed: no }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: not asked } } }
      - { name: Harmed elsewhere in England, facts: { place: elsewhere-in-england, normally-resident: yes }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: not asked } } }
      - { name: A Milton Keynes child harmed abroad, facts: { place: outside-england, normally-resident: yes }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: open } } }
      - { name: Another area's child harmed abroad, facts: { place: outside-england, normally-resident: no }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: not asked } } }
      - { facts: { abuse: neither }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: not asked, care-death-notice: open } } }
      - { facts: { subject: adult }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: not asked, care-death-notice: waits } } }
      - { name: A child and an adult, facts: { subject: both }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: open } } }
      - { name: Known abuse, facts: { abuse: known }, when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }, then: { steps: { serious-incident-notification: open } } }

  notices-of-a-young-adult:
    name: An adult's death is notified only if they were a care leaver under 25
    rules: [MK-E-04]
    review: adult-rapid-review
    facts: { subject: adult, abuse: suspected, died: yes, place: our-area, looked-after: yes, care-leaver: yes, born: 2001-03-10, died-on: 2026-03-09 }
    rows:
      - { when: { at: 2026-03-12, by: cnwl, refer: adult-rapid-review }, then: { steps: { care-death-notice: open, serious-incident-notification: not asked } } }
      - { facts: { care-leaver: no }, when: { at: 2026-03-12, by: cnwl, refer: adult-rapid-review }, then: { steps: { care-death-notice: not asked } } }

  a-second-review-asks-for-no-second-notice:
    name: A notification already made is not requested again when another review of the case begins
    rules: [MK-F-01]
    from: child-referred
    given: [{ at: 2026-03-03, do: serious-incident-notification }, { facts: { died: no, threshold-disputed: no } }]
    when: { at: 2026-03-04, by: cnwl, refer: learning-exercise }
    then: { steps: { serious-incident-notification: met } }

  safeguarding-adult-review:
    name: All the criteria for a Safeguarding Adult Review must be met
    rules: [MK-E-05, MK-E-15]
    review: adult-rapid-review
    facts: { adult-in-area: yes, place: our-area, care-needs: yes, worked-together: yes, abuse: suspected, died: yes, adult-abuse-serious: no, seriously-harmed: no }
    rows:
      - { then: { tests: { MK-E-05: yes } } }
      - { facts: { abuse: known }, then: { tests: { MK-E-05: yes } } }
      - { name: Alive after serious abuse, facts: { died: no, adult-abuse-serious: yes }, then: { tests: { MK-E-05: yes } } }
      - { name: "Alive, and the abuse was not serious", facts: { died: no }, then: { tests: { MK-E-05: no } } }
      - { name: "Alive and seriously harmed, but not by serious abuse or neglect", facts: { died: no, seriously-harmed: yes }, then: { tests: { MK-E-05: no } } }
      - { name: An adult from another area, facts: { adult-in-area: no }, then: { tests: { MK-E-05: no } } }
      - { name: "A local adult, where the incident happened elsewhere", facts: { place: elsewhere-in-england }, then: { tests: { MK-E-05: yes } } }
      - { facts: { care-needs: no }, then: { tests: { MK-E-05: no } } }
      - { facts: { worked-together: no }, then: { tests: { MK-E-05: no } } }
      - { facts: { abuse: neither }, then: { tests: { MK-E-05: no } } }

  rough-sleeper:
    name: The death of a person known to sleep rough cannot end in a learning exercise or no further action
    rules: [MK-E-06, MK-E-16]
    review: adult-rapid-review
    facts: { died: yes, rough-sleeping: yes, place: our-area, abuse: neither, care-needs: no, worked-together: no }
    rows:
      - { then: { tests: { MK-E-06: yes, MK-E-05: no }, options: { recommendation: [sar, learning-complete] } } }
      - { facts: { rough-sleeping: no }, then: { tests: { MK-E-06: no }, options: { recommendation: [sar, cle, nfa, learning-complete] } } }
      - { facts: { died: no }, then: { tests: { MK-E-06: no }, options: { recommendation: [sar, cle, nfa, learning-complete] } } }
      - { facts: { place: elsewhere-in-england }, then: { tests: { MK-E-06: no }, options: { recommendation: [sar, cle, nfa, learning-complete] } } }

  rough-sleeper-all-learned:
    name: The panel needs a reason to stop short of a full review after the death of a person known to sleep rough
    rules: [MK-E-06, MK-G-15]
    from: adult-referred
    given: [{ facts: { rough-sleeping: yes } }, { at: 2026-04-10, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { refused: [MK-G-15] } }
      - { when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector], why: Another review covered the same events. }, then: { marked: { overridden: [MK-G-15] }, steps: { recommendation: met } } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], why: There is nothing to learn. }, then: { refused: [MK-E-06] } }

  all-learned-in-other-cases:
    name: The panel needs no further reason unless a person known to sleep rough died in Milton Keynes
    rules: [MK-G-15]
    from: adult-referred
    given: [{ at: 2026-04-10, reach: recommendation }]
    rows:
      - { facts: { rough-sleeping: no }, when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { steps: { recommendation: met } } }
      - { facts: { rough-sleeping: yes, died: no }, when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { steps: { recommendation: met } } }
      - { facts: { rough-sleeping: yes, place: elsewhere-in-england }, when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { steps: { recommendation: met } } }

  domestic-homicide:
    name: A domestic homicide is the death of a person aged 16 or over from violence, abuse or neglect by someone close to them
    rules: [MK-E-07, MK-E-15]
    review: domestic-homicide-rapid-review
    facts: { died: yes, born: 2010-02-26, died-on: 2026-02-26, violent-death: yes, by-whom: household, coercion: no, honour-based: no, suicide-after-abuse: no }
    rows:
      - { then: { tests: { MK-E-07: yes } } }
      - { facts: { died-on: 2026-02-25 }, then: { tests: { MK-E-07: no } } }
      - { facts: { by-whom: relative }, then: { tests: { MK-E-07: yes } } }
      - { facts: { by-whom: partner }, then: { tests: { MK-E-07: yes } } }
      - { facts: { by-whom: other }, then: { tests: { MK-E-07: no } } }
      - { facts: { violent-death: no }, then: { tests: { MK-E-07: no } } }
      - { facts: { died: no }, then: { tests: { MK-E-07: no } } }

  also-a-domestic-homicide:
    name: Coercion, honour-based abuse and suicide after domestic abuse each count on their own
    rules: [MK-E-08]
    review: domestic-homicide-rapid-review
    facts: { died: yes, born: 1990-02-26, died-on: 2026-02-26, coercion: no, honour-based: no, suicide-after-abuse: no, violent-death: no, by-whom: partner }
    rows:
      - { then: { tests: { MK-E-07: no } } }
      - { facts: { coercion: yes }, then: { tests: { MK-E-07: yes } } }
      - { facts: { honour-based: yes }, then: { tests: { MK-E-07: yes } } }
      - { name: By a person who was not close to them, facts: { coercion: yes, by-whom: other }, then: { tests: { MK-E-07: no } } }
      - { name: A suicide, facts: { suicide-after-abuse: yes, by-whom: other }, then: { tests: { MK-E-07: yes } } }
      - { name: The suicide of a 15-year-old, facts: { suicide-after-abuse: yes, born: 2010-02-27 }, then: { tests: { MK-E-07: no } } }

# Referrals

  who-may-refer:
    name: Any agency can refer, but a person from outside the agency cannot refer in its name
    rules: [MK-F-02]
    review: child-rapid-review
    facts: { subject: child, abuse: suspected, died: no, seriously-harmed: yes, place: our-area }
    rows:
      - { when: { by: mkuh, refer: child-rapid-review } }
      - { when: { by: education, refer: child-rapid-review } }
      - { when: { by: mkuh, agency: tvp, refer: child-rapid-review }, then: { refused: [authority] } }

  relevant-agencies-refer:
    name: Each kind of relevant agency can refer, and so can the council's children's social care
    rules: [MK-A-31, MK-F-11]
    facts: { subject: child }
    rows:
      - { when: { by: mkcc, refer: child-rapid-review } }
      - { when: { by: education, refer: child-rapid-review } }
      - { when: { by: oakhill, refer: child-rapid-review } }
      - { when: { by: hmp-woodhill, refer: child-rapid-review } }
      - { when: { by: mkuh, refer: child-rapid-review } }
      - { when: { by: cnwl, refer: child-rapid-review } }
      - { when: { by: probation, refer: child-rapid-review } }
      - { when: { by: youth-justice, refer: child-rapid-review } }
      - { when: { by: nhs-england, refer: child-rapid-review } }
      - { when: { by: parish-councils, refer: child-rapid-review } }
      - { when: { by: voluntary-sector, refer: child-rapid-review } }
      - { when: { by: childrens-homes, refer: child-rapid-review } }

  a-referral-says-why:
    name: A referral without a reason is refused, whatever else is missing
    rules: [MK-F-10]
    rows:
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, without: reason }, then: { refused: [MK-F-10] } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, without: identified-through } }
      - { facts: { subject: adult }, when: { by: mkuh, refer: adult-rapid-review, without: reason }, then: { refused: [MK-F-10] } }
      - { facts: { domestic-death: yes, dhr-route: referral }, when: { by: mkuh, refer: domestic-homicide-rapid-review, without: reason }, then: { refused: [MK-F-10] } }

  which-review:
    name: "Each type of rapid review accepts only its own type of case: a child, an adult or a domestic homicide"
    rules: [MK-G-01, MK-G-02, MK-G-03, MK-E-16]
    rows:
      - { facts: { subject: adult }, when: { refer: child-rapid-review }, then: { refused: [MK-G-01] } }
      - { facts: { subject: both }, when: { refer: child-rapid-review } }
      - { facts: { subject: child }, when: { refer: adult-rapid-review }, then: { refused: [MK-G-02] } }
      - { facts: { subject: both }, when: { refer: adult-rapid-review } }
      - { facts: { domestic-death: no, dhr-route: police-notice }, when: { refer: domestic-homicide-rapid-review }, then: { refused: [MK-G-03] } }

  adult-referred:
    name: An adult's case is referred on Monday 23 March 2026, and its deadlines allow for Easter
    rules: [MK-H-03, MK-H-07, MK-H-10, MK-H-11, MK-H-12, MK-H-13]
    review: adult-rapid-review
    facts: { subject: adult, abuse: suspected, died: yes, died-on: 2026-03-18, seriously-harmed: no, adult-in-area: yes, place: our-area, care-needs: yes, worked-together: yes, rough-sleeping: no, professional-aware: 2026-03-20 16:00, domestic-death: no }
    when: { at: 2026-03-23, by: cnwl, refer: adult-rapid-review }
    then:
      due:
        MK-H-01: 2026-03-21 16:00
        MK-H-03: 2026-03-24
        MK-H-10: 2026-04-08
        MK-H-11: 2026-04-10
        MK-H-12: 2026-04-14
        MK-H-07: 2026-04-15
        MK-H-13: 2026-04-15
      tests: { MK-E-05: yes, MK-E-06: no }

  line-manager-first:
    name: A professional names the line manager who agreed before an adult's case is referred
    rules: [MK-F-07, MK-M-01]
    facts: { subject: adult }
    rows:
      - { when: { by: cnwl, refer: adult-rapid-review, without: line-manager }, then: { refused: [MK-F-07] } }

  death-referred:
    name: A domestic homicide is referred on Monday 2 March 2026
    rules: [MK-H-03, MK-H-08, MK-H-11, MK-H-12, MK-H-13]
    review: domestic-homicide-rapid-review
    facts: { subject: adult, died: yes, born: 1990-04-01, died-on: 2026-02-26, violent-death: yes, by-whom: partner, domestic-death: yes, dhr-route: police-notice, professional-aware: 2026-02-27 10:00 }
    when: { at: 2026-03-02, by: tvp, refer: domestic-homicide-rapid-review }
    then:
      due:
        MK-H-01: 2026-02-28 10:00
        MK-H-03: 2026-03-03
        MK-H-10: 2026-03-16
        MK-H-11: 2026-03-18
        MK-H-12: 2026-03-20
        MK-H-08: 2026-03-23
        MK-H-13: 2026-03-23
      tests: { MK-E-07: yes }

  aware-before-the-incident:
    name: No one can become aware of an incident before it happens
    rules: [MK-H-02]
    review: child-rapid-review
    facts: { subject: child, incident-on: 2026-02-26 }
    rows:
      - { facts: { council-aware: 2026-02-26 09:00 }, when: { at: 2026-03-02, by: mkcc, refer: child-rapid-review } }
      - { facts: { council-aware: 2026-02-25 }, when: { at: 2026-03-02, by: mkcc, refer: child-rapid-review }, then: { refused: [integrity] } }
      - { facts: { professional-aware: 2026-02-25 }, when: { at: 2026-03-02, by: mkcc, refer: child-rapid-review }, then: { refused: [integrity] } }

  late-referral:
    name: A referral made more than 24 hours after a professional became aware is accepted and marked late
    rules: [MK-H-01]
    from: child-referred
    when: { at: 2026-03-02, do: referral-form }
    then: { marked: { late: MK-H-01 }, due: { MK-H-01: 2026-02-28 10:00 } }

  referred-at-a-weekend:
    name: Day 1 of a case referred on a Saturday is the Monday
    rules: [MK-H-03, MK-H-06]
    review: child-rapid-review
    facts: { subject: child, abuse: suspected, died: no, seriously-harmed: yes, place: our-area, council-aware: 2026-03-06, professional-aware: 2026-03-06 16:00 }
    when: { at: 2026-03-07, refer: child-rapid-review }
    then: { due: { MK-H-01: 2026-03-07 16:00, MK-H-02: 2026-03-13, MK-H-03: 2026-03-09, MK-H-06: 2026-03-27 } }

# A child's rapid review

  threshold-agreed:
    name: Once the threshold is agreed the review begins, and the national Panel must be notified by day 5
    rules: [MK-F-06, MK-G-05, MK-H-04, MK-G-08, MK-K-01, MK-K-02, MK-K-03]
    from: child-referred
    given: [{ at: 2026-03-03, do: threshold-agreement, answer: panel }]
    when: { do: begin }
    then:
      steps: { begin: met, strategy-minutes: open, serious-incident-notification: open, national-panel-notice: not asked, agency-information: open, facilitate: open, recommendation: open, scrutineer: waits }
      tells:
        referral-form: none
        serious-incident-notification: [Child Safeguarding Practice Review Panel, Ofsted, MK Together Team]
        begin: [Local Case Review Panel, Independent Safeguarding Scrutineer, the chair of the Review Group]
        national-panel-notice: [Child Safeguarding Practice Review Panel]
        outcome-to-review-group: [Review Group]
        log-copied: [the chair of the Review Group]
        national-panel-outcome: [Child Safeguarding Practice Review Panel]
        communications-and-legal: [MKCC Communications, MKCC Legal]
        review-to-start: [Lead Safeguarding Partners]
      due: { MK-H-04: 2026-03-09, MK-G-08: 2026-03-03 }

  threshold-not-met:
    name: If the threshold is not met, no further tasks are required
    rules: [MK-F-06, MK-I-04]
    from: child-referred
    given: [{ at: 2026-03-03, do: threshold-agreement, answer: not-met }]
    when: { do: begin }
    then: { refused: [MK-F-06], steps: { begin: not asked, strategy-minutes: not asked, national-panel-notice: not asked, agency-information: not asked, recommendation: not asked } }

  no-stage-is-skipped:
    name: The panel cannot decide before the threshold is agreed
    rules: [MK-G-01, MK-I-04]
    from: child-referred
    when: { at: 2026-03-03, decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector] }
    then: { refused: [MK-I-04] }

  only-the-council-notifies:
    name: Only the council makes the serious incident notification
    rules: [MK-F-01]
    from: child-referred
    rows:
      - { when: { by: tvp, do: serious-incident-notification }, then: { refused: [MK-F-01] } }
      - { when: { by: mkcc, do: serious-incident-notification } }

  national-panel-in-its-window:
    name: The national Panel is notified once, which is never too early, and is late after day 5
    rules: [MK-H-04]
    from: child-referred
    rows:
      - { when: { at: 2026-03-02, do: serious-incident-notification }, then: { marked: { note: none, late: none }, steps: { national-panel-notice: met } } }
      - { when: { at: 2026-03-03, do: national-panel-notice }, then: { marked: { note: none, late: none }, steps: { serious-incident-notification: met } } }
      - { when: { at: 2026-03-09, do: national-panel-notice }, then: { marked: { late: MK-H-02 } } }
      - { when: { at: 2026-03-10, do: national-panel-notice }, then: { marked: { late: [MK-H-02, MK-H-04] } } }

  panel-answers-its-three-questions:
    name: The panel records the criteria and its reasons, and leaves learning and good practice to the report
    rules: [MK-I-01, MK-E-02]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector], without: [immediate-learning, good-practice] }, then: { steps: { recommendation: met, facilitate: met } } }
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector], without: reasons }, then: { refused: [MK-I-01] } }
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector], answers: { why-complete: Invented. } } }
      - { when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector], without: improvements }, then: { marked: { note: [MK-E-02, MK-J-03] } } }
      - { when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector], without: recurrent-themes }, then: { marked: { note: [MK-E-02, MK-J-03] } } }
      - { when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector], without: agencies-together }, then: { marked: { note: [MK-E-02, MK-J-03] } } }
      - { when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector], without: panel-suggested }, then: { marked: { note: [MK-E-02, MK-J-03] } } }
      - { when: { decide: recommendation, option: cle, present: [director-children, icb-chief-nurse, detective-inspector], without: [improvements, recurrent-themes, agencies-together, panel-suggested, why-complete] } }

  outcomes-of-a-childs-rapid-review:
    name: A child's rapid review can end in a practice review, a learning exercise, no further action or a finding that learning is complete
    rules: [MK-I-01, MK-I-06, MK-I-14]
    review: child-rapid-review
    then: { options: { recommendation: [lcspr, cle, nfa, learning-complete] } }

  report-holds-the-learning:
    name: A child's outcome is not sent until the report gives the learning and the good practice
    rules: [MK-G-06, MK-I-08]
    from: child-referred
    given: [{ at: 2026-03-17, reach: national-panel-outcome, taking: { recommendation: learning-complete } }]
    rows:
      - { when: { sign off: the report, without: good-practice }, then: { refused: [MK-G-06] } }
      - { when: { sign off: the report, without: immediate-learning }, then: { refused: [MK-I-08] } }
      - { when: { do: national-panel-outcome, without: the report }, then: { refused: [input], says: has not been signed off } }
      - { when: { sign off: the report } }

  outcomes-of-an-adults-rapid-review:
    name: An adult's rapid review can recommend a Safeguarding Adult Review in place of a practice review
    rules: [MK-I-02, MK-I-06, MK-I-14]
    review: adult-rapid-review
    facts: { rough-sleeping: no }
    then: { options: { recommendation: [sar, cle, nfa, learning-complete] } }

  outcomes-of-a-domestic-homicides-rapid-review:
    name: The rapid review of a domestic homicide cannot end with a finding that learning is complete
    rules: [MK-I-03]
    review: domestic-homicide-rapid-review
    then: { options: { recommendation: [dhr, cle, nfa] } }

  nobody-decides-for-the-panel:
    name: Only panel members can make the decision
    rules: [MK-A-11, MK-I-04]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: nfa, by: tvp }, then: { refused: [MK-I-04] } }
      - { when: { decide: recommendation, option: nfa, present: { director-adults: in the room, icb-chief-nurse: in the room, detective-inspector: in the room } }, then: { refused: [rule] } }

  recommendation-made:
    name: The recommendation goes to the scrutineer, and is not passed on until they respond
    rules: [MK-G-09, MK-I-07]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: recommendation }
    when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector] }
    then: { steps: { recommendation: met, scrutineer: open, outcome-to-review-group: waits, log-copied: waits, national-panel-outcome: waits, communications-and-legal: waits, review-to-start: waits }, vote: carried }

  scrutineer-agrees:
    name: Once the scrutineer agrees the outcome is passed on
    rules: [MK-I-07]
    from: recommendation-made
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees, without: challenge }
    then: { steps: { recommendation: met, scrutineer: met, outcome-to-review-group: open, log-copied: open, national-panel-outcome: open, communications-and-legal: open, review-to-start: open } }

  who-hears-the-outcome:
    name: The outcome of a child's rapid review is sent to those who must hear it
    rules: [MK-K-05, MK-K-06, MK-K-07, MK-K-08]
    from: scrutineer-agrees
    then:
      due: { MK-H-13: 2026-03-23 }
      steps: { national-panel-outcome: open, log-copied: open, communications-and-legal: open, review-to-start: open }
      tells:
        national-panel-outcome: [Child Safeguarding Practice Review Panel]
        log-copied: [the chair of the Review Group]
        communications-and-legal: [MKCC Communications, MKCC Legal]
        review-to-start: [Lead Safeguarding Partners]

  decided-again-after-a-challenge:
    name: The panel may decide again after a challenge, and the scrutineer is then asked again
    rules: [MK-I-07]
    from: scrutineer-challenges
    when: { decide: recommendation, option: cle, present: [director-children, icb-chief-nurse, detective-inspector] }
    then: { steps: { recommendation: met, scrutineer: open } }

  scrutineer-challenges:
    name: A challenge is recorded and the decision stands
    rules: [MK-I-07]
    from: recommendation-made
    when: { at: 2026-03-19, endorse: scrutineer, outcome: challenges }
    then: { steps: { recommendation: met, scrutineer: met, outcome-to-review-group: open } }

  nobody-answers-for-the-scrutineer:
    name: Only the scrutineer agrees or challenges
    rules: [MK-I-07]
    from: recommendation-made
    when: { by: director-children, endorse: scrutineer, outcome: agrees }
    then: { refused: [MK-I-07] }

  nothing-further:
    name: If there is no further action, the Review Group is not notified and no review starts
    rules: [MK-G-10]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: recommendation }
      - { decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector] }
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: not asked, review-to-start: not asked, log-copied: open, national-panel-outcome: open } }

  an-exercise-follows:
    name: A Collaborative Learning Exercise goes to the Review Group too
    rules: [MK-G-10]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: recommendation }
      - { decide: recommendation, option: cle, present: [director-children, icb-chief-nurse, detective-inspector] }
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: open, review-to-start: not asked } }

  learning-is-complete:
    name: A finding that learning is complete also goes to the Review Group
    rules: [MK-G-10]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: recommendation }
      - { decide: recommendation, option: learning-complete, present: [director-children, icb-chief-nurse, detective-inspector] }
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: open, review-to-start: not asked } }

  no-extension-for-a-child:
    name: A child's rapid review cannot be extended
    rules: [MK-H-06]
    from: child-referred
    when: { at: 2026-03-17, by: director-children, extend: recommendation, limit: MK-H-06, until: 2026-03-31 }
    then: { refused: [MK-H-06] }

# Rapid reviews for adults and domestic homicides

  adult-review-begun:
    name: The team starts an adult's rapid review without a notification, and informs the panel
    rules: [MK-G-02, MK-G-05, MK-G-09]
    from: adult-referred
    given: [{ at: 2026-03-24, do: referral-form }]
    when: { do: begin }
    then:
      steps: { begin: met, agency-information: open, facilitate: open, scrutineer: waits, outcome-to-review-group: waits }
      tells:
        begin: [Local Case Review Panel, Independent Safeguarding Scrutineer, the chair of the Review Group]
        outcome-to-review-group: [Review Group]
        log-copied: [the chair of the Review Group]
        communications-and-legal: [MKCC Communications, MKCC Legal]

  begun-by-the-team:
    name: Only the MK Together Team begins a rapid review and facilitates it
    rules: [MK-G-05, MK-G-09, MK-A-30]
    from: adult-referred
    rows:
      - { when: { by: tvp, do: begin }, then: { refused: [MK-G-05] } }
      - { when: { by: tvp, do: facilitate }, then: { refused: [MK-G-09] } }
      - { when: { do: facilitate }, then: { refused: [MK-G-09] } }

  no-reason-goes-past-the-order:
    name: The stages of a rapid review must be completed in order, even if a reason is given
    rules: [MK-G-09, MK-I-04, MK-I-10, MK-G-17]
    from: adult-referred
    rows:
      - { when: { do: facilitate, why: The partners know the case. }, then: { refused: [MK-G-09] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], why: The partners know the case. }, then: { refused: [MK-I-04] } }
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], why: The report is ready. }, then: { refused: [MK-I-10] } }
      - { when: { decide: partnership-considers, option: considered, present: [mktsp/council-other, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], why: The report is ready. }, then: { refused: [MK-G-17] } }

  adult-panel-answers:
    name: The panel answers the same questions for an adult
    rules: [MK-G-06, MK-I-02, MK-I-06, MK-I-08]
    from: adult-referred
    given: [{ at: 2026-04-10, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: immediate-learning }, then: { refused: [MK-I-08] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: good-practice }, then: { refused: [MK-G-06] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: reasons }, then: { refused: [MK-I-02] } }
      - { when: { decide: recommendation, option: learning-complete, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { vote: carried } }
      - { when: { decide: recommendation, option: sar, present: [director-adults, icb-chief-nurse, detective-inspector] }, then: { vote: carried } }
      - { when: { decide: recommendation, option: sar, present: { director-children: in the room, icb-chief-nurse: in the room, detective-inspector: in the room } }, then: { refused: [rule] } }

  only-the-panel-extends:
    name: Only the panel extends the rapid review of an adult
    rules: [MK-H-09, MK-H-07]
    from: adult-referred
    rows:
      - { when: { at: 2026-04-10, extend: recommendation, limit: MK-H-07, until: 2026-04-29 }, then: { due: { MK-H-07: 2026-04-29, MK-H-10: 2026-04-08, MK-H-11: 2026-04-24, MK-H-12: 2026-04-28, MK-H-13: 2026-04-29 } } }
      - { when: { at: 2026-04-10, by: director-adults, extend: recommendation, limit: MK-H-07, until: 2026-04-29 }, then: { refused: [MK-H-09] } }
      - { when: { at: 2026-04-10, by: mkuh, extend: recommendation, limit: MK-H-07, until: 2026-04-29 }, then: { refused: [MK-H-09] } }
      - { when: { at: 2026-04-10, by: mk-together-team, extend: recommendation, limit: MK-H-07, until: 2026-04-29 }, then: { refused: [MK-H-09] } }

  only-the-panel-extends-a-domestic-homicides:
    name: Only the panel extends the rapid review of a domestic homicide
    rules: [MK-H-09, MK-H-08]
    from: death-referred
    rows:
      - { when: { at: 2026-03-18, extend: recommendation, limit: MK-H-08, until: 2026-04-14 }, then: { due: { MK-H-08: 2026-04-14, MK-H-10: 2026-03-16, MK-H-11: 2026-04-09, MK-H-12: 2026-04-13, MK-H-13: 2026-04-14 } } }
      - { when: { at: 2026-03-18, by: director-adults, extend: recommendation, limit: MK-H-08, until: 2026-04-14 }, then: { refused: [MK-H-09] } }
      - { when: { at: 2026-03-18, by: mkuh, extend: recommendation, limit: MK-H-08, until: 2026-04-14 }, then: { refused: [MK-H-09] } }

  adult-recommendation-made:
    name: An adult's recommendation is put to the scrutineer as well
    rules: [MK-I-07]
    from: adult-referred
    given: [{ at: 2026-04-10, reach: recommendation }]
    when: { decide: recommendation, option: sar, present: [director-adults, icb-chief-nurse, detective-inspector] }
    then: { steps: { recommendation: met, scrutineer: open, outcome-to-review-group: waits, log-copied: waits, communications-and-legal: waits } }

  adult-scrutineer:
    name: In an adult's case, the scrutineer's challenge must state what is challenged, and the decision stands
    rules: [MK-I-07]
    from: adult-recommendation-made
    rows:
      - { when: { at: 2026-04-13, endorse: scrutineer, outcome: challenges, without: challenge }, then: { refused: [MK-I-07] } }
      - { when: { at: 2026-04-13, endorse: scrutineer, outcome: challenges }, then: { steps: { recommendation: met, outcome-to-review-group: open } } }
      - { when: { at: 2026-04-13, endorse: scrutineer, outcome: agrees, without: challenge }, then: { steps: { recommendation: met, outcome-to-review-group: open, log-copied: open, communications-and-legal: open } } }

  adult-nothing-further:
    name: If there is no further action in an adult's case, the Review Group is not notified
    rules: [MK-G-10]
    from: adult-referred
    given:
      - { at: 2026-04-10, reach: scrutineer, taking: { recommendation: nfa } }
    when: { at: 2026-04-13, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: not asked, log-copied: open } }

  adult-exercise-follows:
    name: In an adult's case, a learning exercise or a finding that learning is complete also goes to the Review Group
    rules: [MK-G-10]
    from: adult-referred
    given:
      - { at: 2026-04-10, reach: scrutineer, taking: { recommendation: cle } }
    when: { at: 2026-04-13, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: open } }

  adult-learning-complete:
    name: In an adult's case, a finding that learning is complete also goes to the Review Group
    rules: [MK-G-10]
    from: adult-referred
    given:
      - { at: 2026-04-10, reach: scrutineer, taking: { recommendation: learning-complete } }
    when: { at: 2026-04-13, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: open } }

  domestic-homicide-panel-answers:
    name: For a domestic homicide, the panel also considers parallel reviews, racial and cultural factors, and scope
    rules: [MK-G-06, MK-G-07, MK-I-03, MK-I-08]
    from: death-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: parallel-reviews }, then: { refused: [MK-G-07] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: racial-and-cultural-factors }, then: { refused: [MK-G-07] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: scope }, then: { refused: [MK-G-07] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: reasons }, then: { refused: [MK-I-03] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: immediate-learning }, then: { refused: [MK-I-08] } }
      - { when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector], without: good-practice }, then: { refused: [MK-G-06] } }

  domestic-homicide-recommended:
    name: The chair of the Community Safety Partnership is notified of a domestic homicide, and the recommendation goes to the scrutineer
    rules: [MK-G-03, MK-I-03, MK-I-07]
    from: death-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    when: { decide: recommendation, option: dhr, present: [director-adults, icb-chief-nurse, detective-inspector] }
    then:
      steps: { recommendation: met, scrutineer: open, outcome-to-review-group: waits, log-copied: waits, communications-and-legal: waits }
      tells:
        begin: [Local Case Review Panel, Independent Safeguarding Scrutineer, the chair of the Review Group, Chair of the Community Safety Partnership (Cabinet member for community safety)]
        outcome-to-review-group: [Review Group]
        log-copied: [the chair of the Review Group]
        communications-and-legal: [MKCC Communications, MKCC Legal]

  domestic-homicide-scrutineer:
    name: For a domestic homicide, the scrutineer's challenge must state what is challenged, and the decision stands
    rules: [MK-I-07]
    from: domestic-homicide-recommended
    rows:
      - { when: { at: 2026-03-19, endorse: scrutineer, outcome: challenges, without: challenge }, then: { refused: [MK-I-07] } }
      - { when: { at: 2026-03-19, endorse: scrutineer, outcome: challenges }, then: { steps: { recommendation: met, outcome-to-review-group: open } } }
      - { when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees, without: challenge }, then: { steps: { recommendation: met, outcome-to-review-group: open, log-copied: open, communications-and-legal: open } } }

  domestic-homicide-nothing-further:
    name: If there is no further action on a domestic homicide, the Review Group is not notified
    rules: [MK-G-10]
    from: death-referred
    given: [{ at: 2026-03-17, reach: scrutineer, taking: { recommendation: nfa } }]
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: not asked, log-copied: open } }

  domestic-homicide-exercise:
    name: A learning exercise after a domestic homicide goes to the Review Group
    rules: [MK-G-10]
    from: death-referred
    given: [{ at: 2026-03-17, reach: scrutineer, taking: { recommendation: cle } }]
    when: { at: 2026-03-19, endorse: scrutineer, outcome: agrees }
    then: { steps: { outcome-to-review-group: open } }

# Disagreement

  who-settles:
    name: A panel disagreement is resolved by the Community Safety Partnership's chair, the partnership or the Lead Safeguarding Partners
    rules: [MK-J-03, MK-J-01, MK-U-02]
    rows:
      - { facts: { subject: adult, domestic-death: yes }, then: { settles: { recommendation: csp-chair } } }
      - { facts: { subject: adult, domestic-death: no }, then: { settles: { recommendation: mktsp } } }
      - { facts: { subject: child, domestic-death: no }, then: { settles: { recommendation: lsp } } }
      - { facts: { subject: both, domestic-death: no }, then: { settles: { recommendation: lsp } } }
    review: child-rapid-review

  only-when-the-panel-disagrees:
    name: A decision cannot be made above the panel unless the panel has disagreed
    rules: [MK-J-01]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    when: { settle: recommendation, option: lcspr }
    then: { refused: [MK-J-01] }

  settled-by-the-lead-partners:
    name: The Lead Safeguarding Partners resolve a panel disagreement on a child's case
    rules: [MK-J-01, MK-J-03]
    from: child-referred
    given:
      - { at: 2026-03-17, reach: recommendation }
      - { disagree: recommendation }
    rows:
      - { when: { settle: recommendation, option: lcspr, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { steps: { recommendation: met }, quorum: not set } }
      - { when: { by: mkcc-chief-executive, settle: recommendation, option: lcspr }, then: { refused: [MK-J-01], says: is settled at a meeting of Lead Safeguarding Partners } }
      - { when: { by: mkuh, settle: recommendation, option: lcspr, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { refused: [authority] } }
      - { when: { by: mkuh, settle: recommendation, option: lcspr }, then: { refused: [MK-J-01] } }

  settled-by-the-partnership:
    name: The partnership resolves a panel disagreement on an adult's case at a quorate meeting chaired by a Delegated Safeguarding Partner
    rules: [MK-J-03, MK-C-01, MK-B-01, MK-I-13]
    from: adult-referred
    given:
      - { at: 2026-04-08, reach: recommendation }
      - { disagree: recommendation }
    rows:
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], chair: director-children }, then: { steps: { recommendation: met }, quorum: quorate } }
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], chair: chief-superintendent }, then: { steps: { recommendation: met }, quorum: quorate } }
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], chair: icb-chief-nurse }, then: { steps: { recommendation: met }, quorum: quorate } }
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital], chair: director-children }, then: { refused: [MK-C-01], quorum: not quorate, missing: [Central and North West London NHS Foundation Trust] } }
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], chair: director-adults }, then: { refused: [MK-B-01] } }
      - { when: { settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], chair: mktsp/health }, then: { refused: [MK-B-01] } }
      - { when: { by: director-adults, settle: recommendation, option: nfa }, then: { refused: [MK-J-01], says: is settled at a meeting of MK Together Safeguarding Partnership } }

  settled-elsewhere-without-a-quorum:
    name: A decision reported from an inquorate partnership meeting is recorded but does not resolve the disagreement
    rules: [MK-C-01]
    from: adult-referred
    given:
      - { at: 2026-04-08, reach: recommendation }
      - { disagree: recommendation }
    when: { at: 2026-04-10 10:00, happened: 2026-04-09 10:00, settle: recommendation, option: nfa, present: [director-adults, director-children, mktsp/health, mktsp/police, mktsp/hospital], chair: director-children }
    then: { marked: { breach: [MK-C-01] }, steps: { recommendation: with ladder } }

# Other groups and boards

  seats-of-the-working-groups:
    name: Each agency on a working group has a member and a deputy
    rules: [MK-A-13, MK-A-14, MK-A-16, MK-A-33]
    then:
      seats:
        assurance: [council-adults deputy, council-children deputy, public-health deputy, education deputy, police deputy, health deputy, mental-health deputy, hospital deputy, fire deputy, probation deputy, ambulance deputy]
        delivery: [police deputy, council-adults deputy, council-children deputy, public-health deputy, education deputy, health deputy, campbell-centre deputy, mental-health deputy, hospital deputy, probation deputy, fire deputy, ambulance deputy]
        child-death: [police deputy, public-health deputy, health deputy, mental-health deputy, hospital deputy, designated-doctor deputy, coroner deputy, ambulance deputy]

  seats-of-the-boards:
    name: The membership list has 14 entries for the Community Safety Partnership and 16 for the Health and Care Partnership
    rules: [MK-A-21, MK-A-24]
    then:
      seats:
        csp: [cabinet-member no vote not counted, area-commander deputy, council deputy, health deputy, fire deputy, probation deputy, police-commissioner no vote not counted, council-children no vote not counted, council-customer no vote not counted, council-public-health no vote not counted, voluntary-sector no vote not counted, parish-councillor no vote not counted, business no vote not counted, councillors x3 no vote not counted]
        hcp: [council-leader deputy, icb-chair deputy, health deputy, council-chief-executive deputy, council-adults deputy, council-children deputy, council-public-health deputy, hospital deputy, mental-health deputy, gp deputy, area-commander deputy, fire deputy, ambulance deputy, healthwatch deputy, voluntary-sector deputy, councillors x3 deputy]

  quorum-of-assurance:
    name: The Assurance Group's quorum needs the council, the integrated care board and the police
    rules: [MK-C-08]
    rows:
      - { when: { meet: assurance, present: [assurance/education, assurance/health, assurance/police] }, then: { quorum: quorate, vote: not set } }
      - { when: { meet: assurance, present: [assurance/hospital, assurance/health, assurance/police] }, then: { quorum: not quorate, missing: [the council] } }
      - { when: { meet: assurance, present: [assurance/council-adults, assurance/hospital, assurance/police] }, then: { quorum: not quorate, missing: [the integrated care board] } }
      - { when: { meet: assurance, present: [assurance/council-adults, assurance/health, assurance/fire] }, then: { quorum: not quorate, missing: [the police] } }
      - { when: { meet: assurance, present: { assurance/council-adults: remote, assurance/health: remote, assurance/police/deputy: remote } }, then: { quorum: quorate } }

  quorum-of-delivery:
    name: The Delivery Group's quorum needs the council, the integrated care board and the police
    rules: [MK-C-09]
    rows:
      - { when: { meet: delivery, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { quorum: quorate, vote: not set } }
      - { when: { meet: delivery, present: [delivery/hospital, delivery/health, delivery/police] }, then: { quorum: not quorate, missing: [the council] } }
      - { when: { meet: delivery, present: [delivery/council-adults, delivery/campbell-centre, delivery/police] }, then: { quorum: not quorate, missing: [the integrated care board] } }
      - { when: { meet: delivery, present: [delivery/council-adults, delivery/health, delivery/fire] }, then: { quorum: not quorate, missing: [the police] } }
      - { when: { meet: delivery, present: { delivery/council-adults: remote, delivery/health: remote, delivery/police: remote } }, then: { quorum: quorate } }

  quorum-of-child-death:
    name: The Child Death Group's quorum needs the council, the integrated care board and the police
    rules: [MK-C-11]
    rows:
      - { when: { meet: child-death, present: [child-death/public-health, child-death/health, child-death/police] }, then: { quorum: quorate, vote: not set } }
      - { when: { meet: child-death, present: [child-death/coroner, child-death/health, child-death/police] }, then: { quorum: not quorate, missing: [the council] } }
      - { when: { meet: child-death, present: [child-death/public-health, child-death/hospital, child-death/police] }, then: { quorum: not quorate, missing: [the integrated care board] } }
      - { when: { meet: child-death, present: [child-death/public-health, child-death/health, child-death/ambulance] }, then: { quorum: not quorate, missing: [the police] } }
      - { when: { meet: child-death, present: { child-death/public-health: remote, child-death/health: remote, child-death/police: remote } }, then: { quorum: quorate } }

  who-chairs:
    name: Each of the other groups is chaired by the role named in its terms of reference
    rules: [MK-B-03, MK-B-04, MK-B-05, MK-B-06, MK-B-08, MK-A-09]
    rows:
      - { when: { meet: csp, present: [csp-chair] }, then: { chair: [csp-chair] } }
      - { when: { meet: hcp, present: [council-leader] }, then: { chair: [council-leader] } }
      - { when: { meet: assurance, present: [assurance/health] }, then: { chair: [icb-director-nursing] } }
      - { when: { meet: delivery, present: [delivery/health] }, then: { chair: [director-customer] } }
      - { when: { meet: child-death, present: [child-death/health] }, then: { chair: [director-public-health] } }

  vice-chairs:
    name: Only the vice-chair can stand in for the chair, and only when the chair is absent
    rules: [MK-B-03, MK-B-04, MK-B-06]
    rows:
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire], chair: police-area-commander }, then: { quorum: quorate } }
      - { when: { meet: csp, present: [csp-chair, police-area-commander, csp/council, csp/health, csp/fire], chair: csp-chair }, then: { quorum: quorate } }
      - { when: { meet: csp, present: [csp-chair, police-area-commander, csp/council, csp/health, csp/fire], chair: police-area-commander }, then: { refused: [MK-B-03] } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire], chair: csp/council }, then: { refused: [MK-B-03] } }
      - { when: { meet: hcp, present: [icb-chair, hcp/gp, hcp/fire, hcp/health, hcp/ambulance, hcp/healthwatch], chair: icb-chair }, then: { quorum: quorate } }
      - { when: { meet: hcp, present: [council-leader, icb-chair, hcp/gp, hcp/fire, hcp/health, hcp/ambulance], chair: icb-chair }, then: { refused: [MK-B-04] } }
      - { when: { meet: hcp, present: [icb-chair, hcp/gp, hcp/fire, hcp/health, hcp/ambulance, hcp/healthwatch], chair: hcp/health }, then: { refused: [MK-B-04] } }
      - { when: { meet: delivery, present: [delivery/council-adults, delivery/health, delivery/police], chair: delivery/police }, then: { quorum: quorate } }
      - { when: { meet: delivery, present: [delivery/council-adults, delivery/health, delivery/police], chair: delivery/health }, then: { refused: [MK-B-06] } }

  the-panel-of-a-domestic-homicide-review:
    name: The chair of the domestic abuse board and the co-ordinator sit on a domestic homicide review panel
    rules: [MK-A-28]
    then: { seats: { dhr-panel: [dasp-chair, coordinator] } }

# Before the panel meets

  not-past-the-team:
    name: A child's referral counts as the referral form, so the form does not need recording separately
    rules: [MK-F-15, MK-H-01, MK-M-02]
    from: child-referred
    then: { steps: { referral-form: met } }

  not-before-it-has-begun:
    name: The panel cannot decide before the rapid review has begun
    rules: [MK-G-01]
    from: child-referred
    given:
      - { at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting }
      - { do: referral-form }
    when: { at: 2026-03-17, decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector] }
    then: { refused: [MK-I-04] }

  the-team-takes-it-in:
    name: Only the team can record receipt of the referral form
    rules: [MK-F-15]
    rows:
      - { when: { by: tvp, review: child-rapid-review, do: referral-form }, then: { refused: [MK-F-15] } }
      - { when: { by: mk-together-team, review: child-rapid-review, do: referral-form } }
    from: child-referred

  panel-waits-for-the-start:
    name: The team facilitates a child's rapid review only once it has begun, and records the strategy meeting's minutes
    rules: [MK-G-08, MK-G-09]
    from: child-referred
    given: [{ at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting }]
    rows:
      - { then: { steps: { strategy-minutes: open, agency-information: open, facilitate: waits, recommendation: waits } } }
      - { when: { do: strategy-minutes }, then: { steps: { strategy-minutes: met } } }

  adult-not-past-the-team:
    name: An adult's referral counts as the referral form
    rules: [MK-F-15, MK-G-02]
    from: adult-referred
    then: { steps: { referral-form: met } }

  adult-not-before-it-has-begun:
    name: The panel cannot decide an adult's case before the rapid review has begun
    rules: [MK-G-02]
    from: adult-referred
    given: [{ at: 2026-03-24, do: referral-form }]
    when: { at: 2026-04-10, decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector] }
    then: { refused: [MK-I-04] }

  death-not-past-the-team:
    name: A domestic homicide referral counts as the referral form
    rules: [MK-F-15, MK-G-03]
    from: death-referred
    then: { steps: { referral-form: met } }

  death-not-before-it-has-begun:
    name: The panel cannot decide a domestic homicide case before the rapid review has begun
    rules: [MK-G-03]
    from: death-referred
    given: [{ at: 2026-03-03, do: referral-form }]
    when: { at: 2026-03-17, decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector] }
    then: { refused: [MK-I-04] }

  panel-agrees-the-notification:
    name: If the panel agrees the threshold, the members who agreed it must be recorded
    rules: [MK-I-05]
    from: child-referred
    rows:
      - { when: { at: 2026-03-03, do: threshold-agreement, answer: panel, without: panel-members }, then: { refused: [MK-I-05] } }
      - { when: { at: 2026-03-03, do: threshold-agreement, answer: panel } }
      - { when: { at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting, without: panel-members } }

  how-a-death-comes-to-the-partnership:
    name: The police notify a death in writing; other agencies can refer one not yet notified, stating the lessons to be learned
    rules: [MK-F-04, MK-F-05]
    rows:
      - { facts: { domestic-death: yes, dhr-route: police-notice }, when: { by: tvp, refer: domestic-homicide-rapid-review, without: written-notice }, then: { refused: [MK-F-04] } }
      - { facts: { domestic-death: yes, dhr-route: police-notice }, when: { by: tvp, refer: domestic-homicide-rapid-review, answers: { written-notice: no } }, then: { refused: [MK-F-04] } }
      - { facts: { domestic-death: yes, dhr-route: police-notice }, when: { by: tvp, refer: domestic-homicide-rapid-review, without: [lessons, already-notified] } }
      - { facts: { domestic-death: yes, dhr-route: referral }, when: { by: mkuh, refer: domestic-homicide-rapid-review, without: lessons }, then: { refused: [MK-F-05] } }
      - { facts: { domestic-death: yes, dhr-route: referral }, when: { by: mkuh, refer: domestic-homicide-rapid-review, without: already-notified }, then: { refused: [MK-F-05] } }
      - { facts: { domestic-death: yes, dhr-route: referral }, when: { by: mkuh, refer: domestic-homicide-rapid-review, answers: { already-notified: yes } }, then: { refused: [MK-F-05] } }
      - { facts: { domestic-death: yes, dhr-route: referral }, when: { by: mkuh, refer: domestic-homicide-rapid-review, without: written-notice } }
      - { facts: { domestic-death: yes }, when: { by: mkuh, refer: domestic-homicide-rapid-review, without: dhr-route }, then: { refused: [MK-F-05] } }

# From the panel's decision to publication

  child-review-decided:
    name: Once the Review Group has the decision to hold a practice review, a reviewer can be appointed and terms of reference drafted
    rules: [MK-G-10, MK-G-13, MK-B-09, MK-G-16]
    from: scrutineer-agrees
    when: { at: 2026-03-23, do: outcome-to-review-group }
    then:
      steps: { reviewer: open, terms-drafted: open, draft-report: waits, final-report: waits, action-plan: waits, learning-bulletin: waits, learning: waits, partnership-considers: waits, report-to-national-panel: waits, publication: waits }
      due: { MK-H-14: 2026-09-17 }
      tells: { learning: [Delivery Group], report-to-national-panel: [Child Safeguarding Practice Review Panel], publication: none }

  no-review-without-the-decision-for-one:
    name: A learning exercise held instead of a review needs no reviewer or terms of reference
    rules: [MK-G-01]
    from: an-exercise-follows
    when: { do: outcome-to-review-group }
    then: { steps: { reviewer: not asked, terms-of-reference: not asked } }

  the-review-groups-turn:
    name: The reviewer and terms of reference must wait until the Review Group has the outcome
    rules: [MK-G-01]
    from: scrutineer-agrees
    then: { steps: { reviewer: waits, terms-of-reference: waits } }

  child-family-waits-for-the-outcome:
    name: Drafting and contact with the family in a child's review wait until the Review Group has the outcome
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: scrutineer-agrees
    given: [{ add: [family member, practitioner] }]
    rows:
      - { then: { steps: { terms-drafted: waits, family-contact-named: waits, family-told: waits, family-invited: waits, practitioners-invited: waits } } }
      - { when: { do: outcome-to-review-group }, then: { steps: { terms-drafted: open, family-contact-named: open, family-told: open, family-invited: open, practitioners-invited: open } } }

  child-quotes-wait-for-the-outcome:
    name: Quotes for a child's review are not considered until the Review Group has the outcome
    rules: [MK-R-03]
    from: scrutineer-agrees
    given: [{ candidate: ann, amount: 5000 }]
    then: { steps: { best-value: waits } }

  child-exercise-needs-no-family-steps:
    name: A learning exercise in place of a child's review has no terms to draft and no steps for the family
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: no-review-without-the-decision-for-one
    given: [{ add: [family member, practitioner] }]
    then: { steps: { terms-drafted: not asked, family-contact-named: not asked, family-told: not asked, family-invited: not asked, practitioners-invited: not asked } }

  child-family-and-practitioners:
    name: The team tells the family about a child's review, and invites them and the practitioners to contribute
    rules: [MK-B-10, MK-S-01]
    from: child-review-decided
    given: [{ add: [family member, practitioner] }]
    rows:
      - { when: { do: family-contact-named }, then: { steps: { family-contact-named: met } } }
      - { when: { do: family-told }, then: { steps: { family-told: met } } }
      - { when: { do: family-invited }, then: { steps: { family-invited: met } } }
      - { when: { do: practitioners-invited }, then: { steps: { practitioners-invited: met } } }
      - { then: { steps: { family-shown-report: waits, family-told-date: waits } } }

  best-value-first:
    name: The Review Group considers the quotes before the team appoints a candidate
    rules: [MK-R-02, MK-R-03, MK-A-30]
    from: child-review-decided
    given: [{ candidate: ann, amount: 5000 }]
    rows:
      - { then: { steps: { best-value: open, reviewer: waits } } }
      - { when: { choose: ann }, then: { refused: [MK-B-09] } }
      - { when: { do: best-value, answers: { chosen-candidate: ann }, without: best-value }, then: { refused: [MK-R-03] } }
      - { when: { do: best-value, without: chosen-candidate }, then: { refused: [MK-P-01] } }

  the-groups-choice-binds:
    name: Only the candidate whom the Review Group last chose can be appointed
    rules: [MK-P-01, MK-I-11]
    from: child-review-decided
    given: [{ candidate: ann, amount: 5000 }, { candidate: bob, amount: 5000 }, { do: best-value, answers: { chosen-candidate: ann } }, { do: best-value, answers: { chosen-candidate: Bob } }]
    rows:
      - { when: { choose: ann }, then: { refused: [MK-P-01] } }
      - { when: { choose: bob }, then: { steps: { reviewer: met } } }

  candidates-are-independent:
    name: An independent candidate can be appointed
    rules: [MK-B-09]
    from: child-review-decided
    given: [{ candidate: ann, amount: 5000 }, { do: best-value, answers: { chosen-candidate: ann } }]
    when: { choose: ann }
    then: { steps: { reviewer: met } }

  a-candidate-who-is-not-independent:
    name: A candidate who is not independent cannot be appointed, even if chosen
    rules: [MK-B-09]
    from: child-review-decided
    given: [{ candidate: bob, amount: 5000, answers: { reviewer-independent: no } }, { do: best-value, answers: { chosen-candidate: bob } }]
    when: { choose: bob, reason: He is free next week. }
    then: { refused: [MK-B-09] }

  a-candidate-from-an-agency:
    name: A candidate who works for a partner agency cannot be appointed, even if chosen
    rules: [MK-B-09]
    from: child-review-decided
    given: [{ candidate: tvp, amount: 5000 }, { do: best-value, answers: { chosen-candidate: tvp } }]
    when: { choose: tvp }
    then: { refused: [MK-B-09] }

  over-budget:
    name: With a budget of £8,000, costs of £5,000 and £3,500 must be escalated
    rules: [MK-R-05]
    from: child-review-decided
    given: [{ cost: budget, amount: 8000 }, { cost: commitment, amount: 5000 }]
    rows:
      - { when: { cost: invoice, amount: 3000 }, then: { steps: { overspend-escalated: not asked } } }
      - { when: { cost: invoice, amount: 3500 }, then: { steps: { overspend-escalated: open }, tells: { overspend-escalated: [MK Together Safeguarding Partnership] } } }

  no-more-until-escalated:
    name: Nothing more is committed until the overspend has been escalated
    rules: [MK-R-05]
    from: child-review-decided
    given: [{ cost: budget, amount: 8000 }, { cost: invoice, amount: 8500 }]
    rows:
      - { when: { cost: commitment, amount: 100 }, then: { refused: [MK-R-05] } }
      - { when: { cost: budget, amount: 9000 }, then: { refused: [MK-R-05] } }
      - { when: { cost: credit, amount: 500 }, then: { steps: { overspend-escalated: not asked } } }

  a-greater-overspend:
    name: A further overspend is escalated again
    rules: [MK-R-05]
    from: child-review-decided
    given: [{ cost: budget, amount: 8000 }, { cost: invoice, amount: 8500 }, { do: overspend-escalated }]
    rows:
      - { when: { cost: budget, amount: 9000 }, then: { steps: { overspend-escalated: met } } }
      - { when: { cost: commitment, amount: 100 }, then: { steps: { overspend-escalated: open } } }

  annual-report-checked:
    name: The scrutineer checks the annual report before the partnership agrees it, and can send it back
    rules: [MK-Q-05, MK-U-03]
    review: annual-safeguarding-report
    given: [{ at: 2026-06-01, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-07-31 } }, { by: delivery/health, do: written }]
    rows:
      - { when: { by: safeguarding-scrutineer, decide: scrutinised, option: accurate }, then: { steps: { written: met, approval: open } } }
      - { when: { by: safeguarding-scrutineer, decide: scrutinised, option: challenged }, then: { steps: { written: open, approval: waits } } }

  annual-report-opened:
    name: The annual safeguarding report has a due date
    rules: [MK-U-03]
    review: annual-safeguarding-report
    rows:
      - { when: { by: delivery/health, refer: annual-safeguarding-report, without: report-due }, then: { marked: { note: [MK-U-03] } } }
      - { when: { at: 2026-03-02, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-05-29 } }, then: { steps: { written: open, scrutinised: waits, approval: waits, published: waits }, due: { MK-U-03: 2026-05-29 } } }

  annual-report-written:
    name: The annual report is attached before it is sent for approval, and is not published before it is agreed
    rules: [MK-U-03, MK-P-03]
    review: annual-safeguarding-report
    given: [{ at: 2026-03-02, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-05-29 } }]
    rows:
      - { when: { by: delivery/health, do: written, without: period-report }, then: { refused: [MK-U-03] } }
      - { when: { do: published }, then: { refused: [MK-P-03] } }

  annual-report-inaccuracies:
    name: A challenge to the annual report says what is inaccurate
    rules: [MK-Q-05]
    review: annual-safeguarding-report
    given:
      - { at: 2026-03-02, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-05-29 } }
      - { by: delivery/health, do: written }
    rows:
      - { when: { by: safeguarding-scrutineer, decide: scrutinised, option: challenged, without: inaccuracies }, then: { marked: { note: [MK-Q-05] } } }
      - { when: { by: safeguarding-scrutineer, decide: scrutinised, option: accurate, without: inaccuracies }, then: { marked: { note: none } } }

  annual-report-approved:
    name: The partnership agrees the annual report for publication or sends it back
    rules: [MK-U-03, MK-P-03]
    review: annual-safeguarding-report
    given:
      - { at: 2026-03-02, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-05-29 } }
      - { by: delivery/health, do: written }
      - { by: safeguarding-scrutineer, decide: scrutinised, option: accurate }
    rows:
      - { when: { decide: approval, option: approved, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: met, approval: met, published: open } } }
      - { when: { decide: approval, option: amend, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: open, approval: waits } } }
      - { when: { by: education, decide: approval, option: approved }, then: { refused: [MK-U-03] } }

  annual-report-version:
    name: The decision on the annual report names a version that was attached
    rules: [MK-U-03]
    review: annual-safeguarding-report
    given:
      - { at: 2026-03-02, by: delivery/health, refer: annual-safeguarding-report, answers: { report-due: 2026-05-29 } }
      - { by: delivery/health, do: written }
      - { by: safeguarding-scrutineer, decide: scrutinised, option: accurate }
    rows:
      - { when: { decide: approval, option: approved, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 1 } } }
      - { when: { decide: approval, option: approved, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 2 } }, then: { refused: [input] } }

  priority-followed-up:
    name: Progress on a strategic priority is due a year after the partnership agrees it
    rules: [MK-U-04]
    review: strategic-priority
    given: [{ at: 2026-03-02, by: mktsp/health, refer: strategic-priority }]
    when: { decide: priority-agreed, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }
    then: { due: { MK-U-04: 2027-03-02 } }

  priority-proposed:
    name: A proposed priority says what should change, and can list the reviews that led to it
    rules: [MK-U-04]
    review: strategic-priority
    rows:
      - { when: { by: mktsp/health, refer: strategic-priority, without: priority-aim }, then: { marked: { note: [MK-U-04] } } }
      - { when: { by: mktsp/health, refer: strategic-priority, answers: { priority-reviews: MK-2026-0001 } } }

  priority-agreed-or-not:
    name: The year for reporting on a priority runs from its agreement, and no report is owed if it is not agreed
    rules: [MK-U-04]
    review: strategic-priority
    given: [{ at: 2026-03-02, by: mktsp/health, refer: strategic-priority }]
    rows:
      - { when: { at: 2026-04-15, decide: priority-agreed, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { priority-reported: open }, due: { MK-U-04: 2027-04-15 } } }
      - { when: { decide: priority-agreed, option: not-agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { priority-reported: not asked } } }

  priority-progress:
    name: A report on a priority describes the progress made
    rules: [MK-U-04]
    review: strategic-priority
    given: [{ at: 2026-03-02, by: mktsp/health, refer: strategic-priority }, { reach: priority-reported }]
    rows:
      - { when: { do: priority-reported, without: priority-progress }, then: { marked: { note: [MK-U-04] } } }
      - { when: { do: priority-reported }, then: { steps: { priority-reported: met } } }

  financial-risk-escalated:
    name: A financial risk raised by the Review Group goes to the partnership
    rules: [MK-R-04]
    review: financial-risk
    when: { refer: financial-risk, by: review-group/health, answers: { at-risk: 4000 } }
    then: { steps: { financial-escalation: open } }

  financial-risk-raised:
    name: The Review Group or the team raises a financial risk, with the amount at risk
    rules: [MK-R-04]
    review: financial-risk
    rows:
      - { when: { by: review-group/health, refer: financial-risk, without: financial-risk }, then: { refused: [MK-R-04] } }
      - { when: { by: review-group/health, refer: financial-risk, without: at-risk }, then: { refused: [MK-R-04] } }
      - { when: { by: mk-together-team, refer: financial-risk, answers: { costly-reviews: MK-2026-0001 } } }
      - { when: { by: education, refer: financial-risk }, then: { refused: [MK-R-04] } }

  financial-risk-considered:
    name: The partnership gives its direction on a financial risk, with the amount of any extra funding
    rules: [MK-R-04]
    from: financial-risk-escalated
    rows:
      - { when: { decide: financial-escalation, option: funded, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: extra-funding }, then: { refused: [MK-R-04] } }
      - { when: { decide: financial-escalation, option: funded, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: financial-direction }, then: { refused: [MK-R-04] } }
      - { when: { decide: financial-escalation, option: funded, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { financial-escalation: met } } }
      - { when: { decide: financial-escalation, option: managed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: extra-funding }, then: { steps: { financial-escalation: met } } }

  contributions-agreed-then-published:
    name: The partnership agrees the contributions before they are published
    rules: [MK-R-01, MK-P-06]
    review: agency-contributions
    given:
      - { refer: agency-contributions }
      - { do: contributions-proposed, answers: { contributions: [{ contributor: The council, contribution: 90000 }, { contributor: The police, contribution: 15000 }] } }
    rows:
      - { then: { steps: { contributions-agreed: open } } }
      - { when: { do: contributions-published }, then: { refused: [MK-P-06] } }

  contributions-for-a-year:
    name: The team opens the contributions for a financial year
    rules: [MK-R-01]
    review: agency-contributions
    rows:
      - { when: { refer: agency-contributions, without: financial-year }, then: { refused: [MK-R-01] } }
      - { when: { by: education, refer: agency-contributions }, then: { refused: [MK-R-01] } }

  contributions-proposed:
    name: The team lists each agency's contribution and attaches the annual statement
    rules: [MK-R-01, MK-P-06]
    review: agency-contributions
    given: [{ refer: agency-contributions }]
    rows:
      - { then: { steps: { contributions-agreed: waits } } }
      - { when: { do: contributions-proposed, without: contributions }, then: { refused: [MK-R-01] } }
      - { when: { do: contributions-proposed, without: contributions-statement }, then: { refused: [MK-P-06] } }

  contributions-agreed-or-revised:
    name: The partnership agrees the contributions or sends them back to be revised
    rules: [MK-R-01]
    review: agency-contributions
    given: [{ refer: agency-contributions }, { do: contributions-proposed }]
    rows:
      - { when: { decide: contributions-agreed, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { contributions-proposed: met, contributions-agreed: met, contributions-published: open } } }
      - { when: { decide: contributions-agreed, option: revise, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { contributions-proposed: open, contributions-agreed: waits } } }
      - { when: { by: education, decide: contributions-agreed, option: agreed }, then: { refused: [MK-R-01] } }

  contributions-version:
    name: The decision on the statement of contributions names a version that was attached
    rules: [MK-P-06]
    review: agency-contributions
    given: [{ refer: agency-contributions }, { do: contributions-proposed }]
    rows:
      - { when: { decide: contributions-agreed, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { contributions-statement: 1 } } }
      - { when: { decide: contributions-agreed, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { contributions-statement: 2 } }, then: { refused: [input] } }

  independent-reviewer:
    name: The reviewer must be independent of every agency and suitably experienced
    rules: [MK-B-09]
    from: child-review-decided
    rows:
      - { when: { do: reviewer, answers: { reviewer-independent: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-independent }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, answers: { reviewer-qualified: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-qualified }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer } }

  terms-of-reference:
    name: A quorate Review Group agrees the terms of reference and says which model is proportionate
    rules: [MK-G-13, MK-A-29, MK-E-17]
    from: child-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { refused: [MK-G-13] } }
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/hospital, review-group/health, review-group/police] }, then: { refused: [MK-C-10] } }
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] } }
      - { when: { decide: terms-of-reference, option: agreed, chair: nobody, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { refused: [MK-B-07] } }
      - { when: { decide: terms-of-reference, option: agreed, chair: review-group/health, present: [review-group/council-adults, review-group/health, review-group/police] } }

  work-waits-for-the-terms:
    name: No work on the review begins before the terms of reference are agreed
    rules: [MK-G-13]
    from: child-review-decided
    given: [{ do: reviewer }]
    then: { steps: { draft-report: waits } }

  child-terms-drafted:
    name: The team attaches the draft terms of reference for a child's review before the Review Group considers them
    rules: [MK-G-13]
    from: child-review-decided
    rows:
      - { then: { steps: { terms-of-reference: waits, imrs-asked: waits, imrs-returned: waits, draft-report: waits } } }
      - { when: { do: terms-drafted, without: review-terms }, then: { refused: [MK-G-13] } }
      - { when: { by: bucks-fire, do: terms-drafted }, then: { refused: [MK-G-13] } }
      - { when: { do: terms-drafted }, then: { steps: { terms-of-reference: open } } }

  child-terms-agreed-or-sent-back:
    name: The Review Group agrees the terms of reference for a child's review, or says what needs to change
    rules: [MK-G-13]
    from: child-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { terms-of-reference: met, imrs-asked: open } } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-G-13] } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { steps: { terms-drafted: open, terms-of-reference: waits, imrs-asked: waits, draft-report: waits } } }

  child-terms-commented-on:
    name: Agreeing the terms of a child's review with an unanswered comment takes a reason
    rules: [MK-G-13]
    from: child-review-decided
    given: [{ reach: terms-of-reference }, { comment on: review-terms }]
    when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-G-13] }

  child-management-review-returned:
    name: In a child's review, an agency attaches its management review or says that it has nothing to add
    rules: [MK-L-05]
    from: child-review-decided
    given: [{ involve: [mkuh] }, { reach: imrs-returned }]
    rows:
      - { when: { by: mkuh, do: imrs-returned, answer: review }, then: { steps: { imrs-asked: met, imrs-returned: met } } }
      - { when: { by: mkuh, do: imrs-returned, answer: nothing-further, without: management-review }, then: { steps: { imrs-returned: met } } }

  work-waits-for-the-reviewer:
    name: No work on the review begins before there is a reviewer
    rules: [MK-B-09]
    from: child-review-decided
    given: [{ reach: terms-of-reference }, { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }]
    then: { steps: { draft-report: waits } }

  draft-report:
    name: The draft is attached before it is submitted
    rules: [MK-M-06]
    from: child-review-decided
    given: [{ reach: draft-report }]
    rows:
      - { when: { do: draft-report, without: review-report }, then: { refused: [MK-M-06] } }
      - { when: { do: draft-report }, then: { steps: { final-report: open } } }

  draft-sent-back:
    name: The Review Group can send a draft back
    rules: [MK-I-10, MK-L-03]
    from: child-review-decided
    given: [{ reach: final-report }]
    when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { draft-report: open, final-report: waits } }

  management-reviews:
    name: Once the terms of reference are agreed, agencies are asked for management reviews
    rules: [MK-L-05]
    from: child-review-decided
    given: [{ involve: [mkuh] }, { reach: imrs-returned }]
    rows:
      - { when: { by: mkuh, do: imrs-returned, without: management-review }, then: { refused: [MK-L-05] } }
      - { when: { by: mkuh, do: imrs-returned, answer: nothing-further } }

  report-waits-for-the-work:
    name: No report is signed off before it is drafted
    rules: [MK-I-10]
    from: child-review-decided
    given: [{ reach: draft-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10] }

  child-draft-before-sign-off:
    name: The reviewer submits the draft report of a child's review before it can be signed off
    rules: [MK-I-10, MK-M-06]
    from: child-review-decided
    given: [{ reach: draft-report }]
    rows:
      - { then: { steps: { draft-report: open, final-report: waits } } }
      - { when: { by: bucks-fire, do: draft-report }, then: { refused: [MK-I-10] } }

  child-report-signed-off-or-sent-back:
    name: The Review Group signs off the report of a child's review, or says what needs to change
    rules: [MK-I-10]
    from: child-review-decided
    given: [{ reach: final-report }]
    rows:
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { final-report: met } } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-I-10] } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { draft-report: open, final-report: waits } } }

  child-who-reads-the-draft:
    name: The partnership reads the draft of a child's review only once the Review Group has signed it off
    rules: [MK-M-06]
    from: child-review-decided
    given: [{ reach: final-report }]
    rows:
      - { then: { drafts: [child-review-drafts], drawn: { child-review-drafts: [draft-report] }, sees: { child-review-drafts: [review-group/health, mk-together-team, independent-reviewer, not mktsp/fire, not education] } } }
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { drafts: [child-review-drafts], sees: { child-review-drafts: [review-group/health, mk-together-team, independent-reviewer, mktsp/fire, not education] } } }

  signed-off-by-a-quorate-group:
    name: A quorate Review Group signs off the final report; sign-off after six months is only flagged as past its target
    rules: [MK-I-10, MK-H-14, MK-A-29]
    from: child-review-decided
    given: [{ reach: final-report }]
    rows:
      - { when: { at: 2026-09-17, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health] }, then: { refused: [MK-C-10] } }
      - { when: { at: 2026-09-17, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { marked: { note: [MK-C-10], late: none } } }
      - { when: { at: 2026-09-18, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { marked: { note: [MK-C-10, MK-H-14], late: none } } }

  report-signed-off:
    name: Sign-off is followed by the action plan, the learning bulletin, consideration by the partnership and a copy to the national Panel
    rules: [MK-I-10, MK-G-11, MK-G-17]
    from: child-review-decided
    given: [{ at: 2026-03-23, reach: final-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { action-plan: open, learning-bulletin: open, learning: waits, partnership-considers: open, report-to-national-panel: open, publication: waits } }

  plan-or-the-reason-for-none:
    name: If no actions are needed, the reason must be recorded
    rules: [MK-G-11]
    from: report-signed-off
    rows:
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions }, then: { refused: [MK-G-11] } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions } }

  learning-needs-the-plan:
    name: The review cannot move to the learning stage without an action plan
    rules: [MK-G-11]
    from: report-signed-off
    given: [{ by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  learning-needs-the-bulletin:
    name: The review cannot move to the learning stage without a learning bulletin
    rules: [MK-G-11]
    from: report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  child-partnership-considers:
    name: The partnership considers the report of a child's review, or says what needs to change
    rules: [MK-G-17, MK-S-01]
    from: report-signed-off
    given: [{ add: family member }]
    rows:
      - { then: { steps: { family-shown-report: open, family-told-date: waits } } }
      - { when: { decide: partnership-considers, option: considered, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { steps: { partnership-considers: met, family-told-date: open } } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { refused: [MK-G-17] } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { draft-report: open, final-report: waits, publication: waits } } }

  child-no-longer-a-draft:
    name: The report of a child's review is a draft until it is published
    rules: [MK-M-06, MK-G-17]
    from: report-signed-off
    given: [{ reach: publication }]
    when: { at: 2026-05-05, do: publication }
    then: { steps: { publication: met }, drafts: none }

  not-published-before-the-partnership:
    name: No report is published before the partnership has considered it
    rules: [MK-G-17, MK-A-04]
    from: report-signed-off
    given: [{ at: 2026-03-23, do: report-to-national-panel }]
    when: { at: 2026-04-02, do: publication }
    then: { refused: [MK-G-17] }

  not-published-before-the-national-panel:
    name: No report on a child is published before the national Panel has it
    rules: [MK-H-15, MK-P-02]
    from: report-signed-off
    given: [{ at: 2026-03-23, decide: partnership-considers, option: considered, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }]
    when: { at: 2026-04-02, do: publication }
    then: { refused: [MK-G-17] }

  last-day-before-the-plan:
    name: If publication is planned for Wednesday 1 April 2026, the report is due with the national Panel by Monday 23 March
    rules: [MK-H-15, MK-P-02]
    from: report-signed-off
    when: { plan: publication, for: 2026-04-01 }
    then: { due: { MK-H-15: "2026-03-23, not running" } }

  seven-working-days:
    name: A report sent to the national Panel on Monday 23 March 2026 cannot be published before Wednesday 1 April
    rules: [MK-H-15]
    from: report-signed-off
    given:
      - { at: 2026-03-23, do: report-to-national-panel }
      - { decide: partnership-considers, option: considered, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }
    rows:
      - { when: { at: 2026-03-31, do: publication }, then: { refused: [MK-H-15] } }
      - { when: { at: 2026-04-01, do: publication } }

  adult-review-decided:
    name: The same steps follow a decision to hold a Safeguarding Adult Review
    rules: [MK-G-10, MK-G-02]
    from: adult-recommendation-made
    given: [{ at: 2026-04-14, endorse: scrutineer, outcome: agrees }]
    when: { at: 2026-04-15, do: outcome-to-review-group }
    then:
      steps: { reviewer: open, terms-drafted: open, draft-report: waits, final-report: waits, action-plan: waits, learning-bulletin: waits, learning: waits, partnership-considers: waits, publication: waits }
      due: { MK-H-14: 2026-10-10 }
      tells: { learning: [Delivery Group] }

  adult-no-review-without-the-decision-for-one:
    name: A learning exercise on an adult's case needs no reviewer or terms of reference
    rules: [MK-G-02]
    from: adult-exercise-follows
    when: { do: outcome-to-review-group }
    then: { steps: { reviewer: not asked, terms-of-reference: not asked } }

  adult-the-review-groups-turn:
    name: An adult's review cannot start until the Review Group has the outcome
    rules: [MK-G-02]
    from: adult-recommendation-made
    given: [{ at: 2026-04-14, endorse: scrutineer, outcome: agrees }]
    then: { steps: { reviewer: waits, terms-of-reference: waits } }

  adult-family-waits-for-the-outcome:
    name: Drafting and contact with the family in an adult's review wait until the Review Group has the outcome
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: adult-the-review-groups-turn
    given: [{ add: [family member, practitioner] }]
    rows:
      - { then: { steps: { terms-drafted: waits, family-contact-named: waits, family-told: waits, family-invited: waits, practitioners-invited: waits } } }
      - { when: { do: outcome-to-review-group }, then: { steps: { terms-drafted: open, family-contact-named: open, family-told: open, family-invited: open, practitioners-invited: open } } }

  adult-quotes-wait-for-the-outcome:
    name: Quotes for an adult's review are not considered until the Review Group has the outcome
    rules: [MK-R-03]
    from: adult-the-review-groups-turn
    given: [{ candidate: ann, amount: 5000 }]
    then: { steps: { best-value: waits } }

  adult-exercise-needs-no-family-steps:
    name: A learning exercise in place of an adult's review has no terms to draft and no steps for the family
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: adult-no-review-without-the-decision-for-one
    given: [{ add: [family member, practitioner] }]
    then: { steps: { terms-drafted: not asked, family-contact-named: not asked, family-told: not asked, family-invited: not asked, practitioners-invited: not asked } }

  adult-family-and-practitioners:
    name: The team tells the family about an adult's review, and invites them and the practitioners to contribute
    rules: [MK-B-10, MK-S-01]
    from: adult-review-decided
    given: [{ add: [family member, practitioner] }]
    rows:
      - { when: { do: family-contact-named }, then: { steps: { family-contact-named: met } } }
      - { when: { do: family-told }, then: { steps: { family-told: met } } }
      - { when: { do: family-invited }, then: { steps: { family-invited: met } } }
      - { when: { do: practitioners-invited }, then: { steps: { practitioners-invited: met } } }
      - { then: { steps: { family-shown-report: waits, family-told-date: waits } } }

  adult-best-value-first:
    name: The Review Group chooses a candidate for an adult's review and says why they offer the best value
    rules: [MK-R-03, MK-P-01]
    from: adult-review-decided
    given: [{ candidate: ann, amount: 5000 }]
    rows:
      - { then: { steps: { best-value: open, reviewer: waits } } }
      - { when: { choose: ann }, then: { refused: [MK-B-09] } }
      - { when: { do: best-value, answers: { chosen-candidate: ann }, without: best-value }, then: { refused: [MK-R-03] } }
      - { when: { do: best-value, without: chosen-candidate }, then: { refused: [MK-P-01] } }
      - { when: { do: best-value, answers: { chosen-candidate: ann } }, then: { steps: { best-value: met, reviewer: open } } }

  adult-over-budget:
    name: Spending on an adult's review is escalated only if it is over the budget
    rules: [MK-R-05]
    from: adult-review-decided
    given: [{ cost: budget, amount: 8000 }]
    rows:
      - { when: { cost: invoice, amount: 8000 }, then: { steps: { overspend-escalated: not asked } } }
      - { when: { cost: invoice, amount: 8500 }, then: { steps: { overspend-escalated: open }, tells: { overspend-escalated: [MK Together Safeguarding Partnership] } } }

  adult-independent-reviewer:
    name: An adult's review also needs an independent reviewer and a proportionate model
    rules: [MK-B-09, MK-G-13]
    from: adult-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { do: reviewer, answers: { reviewer-independent: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-independent }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, answers: { reviewer-qualified: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-qualified }, then: { refused: [MK-B-09] } }
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { refused: [MK-G-13] } }

  adult-work-waits-for-the-terms:
    name: Work on an adult's review cannot begin until the terms of reference are agreed
    rules: [MK-G-13]
    from: adult-review-decided
    given: [{ do: reviewer }]
    then: { steps: { draft-report: waits } }

  adult-terms-drafted:
    name: The team attaches the draft terms of reference for an adult's review before the Review Group considers them
    rules: [MK-G-13]
    from: adult-review-decided
    rows:
      - { then: { steps: { terms-of-reference: waits, imrs-asked: waits, imrs-returned: waits, draft-report: waits } } }
      - { when: { do: terms-drafted, without: review-terms }, then: { refused: [MK-G-13] } }
      - { when: { by: bucks-fire, do: terms-drafted }, then: { refused: [MK-G-13] } }
      - { when: { do: terms-drafted }, then: { steps: { terms-of-reference: open } } }

  adult-terms-agreed-or-sent-back:
    name: The Review Group agrees the terms of reference for an adult's review, or says what needs to change
    rules: [MK-G-13]
    from: adult-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { terms-of-reference: met, imrs-asked: open } } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-G-13] } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { steps: { terms-drafted: open, terms-of-reference: waits, imrs-asked: waits, draft-report: waits } } }

  adult-terms-commented-on:
    name: Agreeing the terms of an adult's review with an unanswered comment takes a reason
    rules: [MK-G-13]
    from: adult-review-decided
    given: [{ reach: terms-of-reference }, { comment on: review-terms }]
    when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-G-13] }

  adult-management-review-returned:
    name: In an adult's review, an agency attaches its management review or says that it has nothing to add
    rules: [MK-L-05]
    from: adult-review-decided
    given: [{ involve: [mkuh] }, { reach: imrs-returned }]
    rows:
      - { when: { by: mkuh, do: imrs-returned, answer: review }, then: { steps: { imrs-asked: met, imrs-returned: met } } }
      - { when: { by: mkuh, do: imrs-returned, answer: review, without: management-review }, then: { refused: [MK-L-05] } }
      - { when: { by: mkuh, do: imrs-returned, answer: nothing-further, without: management-review }, then: { steps: { imrs-returned: met } } }

  adult-work-waits-for-the-reviewer:
    name: No work on an adult's review begins before there is a reviewer
    rules: [MK-B-09]
    from: adult-review-decided
    given: [{ reach: terms-of-reference }, { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }]
    then: { steps: { draft-report: waits } }

  adult-report-waits-for-the-work:
    name: No report on an adult is signed off before it is drafted
    rules: [MK-I-10]
    from: adult-review-decided
    given: [{ reach: draft-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10] }

  adult-draft-before-sign-off:
    name: The reviewer submits the draft report of an adult's review before it can be signed off
    rules: [MK-I-10, MK-M-06]
    from: adult-review-decided
    given: [{ reach: draft-report }]
    rows:
      - { then: { steps: { draft-report: open, final-report: waits } } }
      - { when: { do: draft-report, without: review-report }, then: { refused: [MK-M-06] } }
      - { when: { by: bucks-fire, do: draft-report }, then: { refused: [MK-I-10] } }

  adult-report-signed-off-or-sent-back:
    name: The Review Group signs off the report of an adult's review, or says what needs to change
    rules: [MK-I-10]
    from: adult-review-decided
    given: [{ reach: final-report }]
    rows:
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { final-report: met } } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-I-10] } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { draft-report: open, final-report: waits } } }

  adult-draft-commented-on:
    name: Signing off the report of an adult's review with an unanswered comment takes a reason
    rules: [MK-I-10, MK-L-03]
    from: adult-review-decided
    given: [{ reach: final-report }, { comment on: review-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10] }

  adult-who-reads-the-draft:
    name: The partnership reads the draft of an adult's review only once the Review Group has signed it off
    rules: [MK-M-06]
    from: adult-review-decided
    given: [{ reach: final-report }]
    rows:
      - { then: { drafts: [adult-review-drafts], drawn: { adult-review-drafts: [draft-report] }, sees: { adult-review-drafts: [review-group/health, mk-together-team, independent-reviewer, not mktsp/fire, not education] } } }
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { drafts: [adult-review-drafts], sees: { adult-review-drafts: [review-group/health, mk-together-team, independent-reviewer, mktsp/fire, not education] } } }

  adult-report-past-its-target:
    name: A report on an adult signed off after six months is accepted and flagged as past its target
    rules: [MK-H-14]
    from: adult-review-decided
    given: [{ reach: final-report }]
    rows:
      - { when: { at: 2026-10-12, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { marked: { note: [MK-C-10, MK-H-14], late: none } } }
      - { when: { at: 2026-10-09, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { marked: { note: [MK-C-10] } } }

  adult-report-signed-off:
    name: The signed-off report on an adult does not need to go to the national Panel
    rules: [MK-I-10, MK-G-11, MK-G-17]
    from: adult-review-decided
    given: [{ at: 2026-04-15, reach: final-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { action-plan: open, learning-bulletin: open, learning: waits, partnership-considers: open, report-to-national-panel: no such step, publication: waits } }

  adult-plan-or-the-reason-for-none:
    name: If no actions are needed after an adult's review, the reason must be recorded
    rules: [MK-G-11]
    from: adult-report-signed-off
    rows:
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions }, then: { refused: [MK-G-11] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions } }
      - { when: { do: publication }, then: { refused: [MK-G-17] } }

  adult-learning-needs-the-plan:
    name: An adult's review cannot move to the learning stage without an action plan
    rules: [MK-G-11]
    from: adult-report-signed-off
    given: [{ by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  adult-learning-needs-the-bulletin:
    name: An adult's review cannot move to the learning stage without a bulletin
    rules: [MK-G-11]
    from: adult-report-signed-off
    given: [{ decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  adult-partnership-considers:
    name: The partnership considers the report of an adult's review, or says what needs to change
    rules: [MK-G-17, MK-S-01]
    from: adult-report-signed-off
    given: [{ add: family member }]
    rows:
      - { then: { steps: { family-shown-report: open, family-told-date: waits } } }
      - { when: { decide: partnership-considers, option: considered, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { steps: { partnership-considers: met, family-told-date: open } } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { refused: [MK-G-17] } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { draft-report: open, final-report: waits, publication: waits } } }

  adult-no-longer-a-draft:
    name: The report of an adult's review is a draft until it is published
    rules: [MK-M-06, MK-G-17]
    from: adult-report-signed-off
    given: [{ reach: publication }]
    when: { at: 2026-05-05, do: publication }
    then: { steps: { publication: met }, drafts: none }

  adult-report-published:
    name: A report on an adult is published as soon as the partnership has considered it
    rules: [MK-G-17, MK-A-04]
    from: adult-report-signed-off
    given: [{ decide: partnership-considers, option: considered, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }]
    when: { do: publication }

  death-review-decided:
    name: After a decision to hold a domestic homicide review, its panel must also be confirmed
    rules: [MK-G-10, MK-G-03, MK-A-28]
    from: domestic-homicide-recommended
    given: [{ at: 2026-03-19, endorse: scrutineer, outcome: agrees }]
    when: { at: 2026-03-23, do: outcome-to-review-group }
    then:
      steps: { reviewer: open, terms-drafted: open, draft-report: waits, final-report: waits, action-plan: waits, learning-bulletin: waits, learning: waits, partnership-considers: waits, publication: waits }
      due: { MK-H-14: 2026-09-17 }
      tells: { learning: [Delivery Group] }

  death-review-panel-meets:
    name: The panel of a domestic homicide review meets as often as it needs to, and nothing waits for it
    rules: [MK-A-28]
    from: death-review-decided
    rows:
      - { then: { steps: { panel-meets: open, terms-drafted: open, reviewer: open } } }
      - { when: { at: 2026-04-14, do: panel-meets }, then: { steps: { panel-meets: met }, marked: { late: none } } }

  death-review-panel-meets-again:
    name: The panel of a domestic homicide review can meet again
    rules: [MK-A-28]
    from: death-review-decided
    given: [{ at: 2026-04-14, do: panel-meets }]
    when: { at: 2026-06-09, do: panel-meets }
    then: { marked: { late: none } }

  death-no-review-without-the-decision-for-one:
    name: A learning exercise after a domestic homicide needs no panel, reviewer or terms of reference
    rules: [MK-G-03]
    from: domestic-homicide-exercise
    when: { do: outcome-to-review-group }
    then: { steps: { panel-meets: not asked, reviewer: not asked, terms-of-reference: not asked } }

  death-the-review-groups-turn:
    name: A domestic homicide review cannot start until the Review Group has the outcome
    rules: [MK-G-03]
    from: domestic-homicide-recommended
    given: [{ at: 2026-03-19, endorse: scrutineer, outcome: agrees }]
    then: { steps: { reviewer: waits, terms-of-reference: waits } }

  death-family-waits-for-the-outcome:
    name: Drafting and contact with the family in a domestic homicide review wait until the Review Group has the outcome
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: death-the-review-groups-turn
    given: [{ add: [family member, practitioner] }]
    rows:
      - { then: { steps: { terms-drafted: waits, family-contact-named: waits, family-told: waits, family-invited: waits, practitioners-invited: waits } } }
      - { when: { do: outcome-to-review-group }, then: { steps: { terms-drafted: open, family-contact-named: open, family-told: open, family-invited: open, practitioners-invited: open } } }

  death-quotes-wait-for-the-outcome:
    name: Quotes for a domestic homicide review are not considered until the Review Group has the outcome
    rules: [MK-R-03]
    from: death-the-review-groups-turn
    given: [{ candidate: ann, amount: 5000 }]
    then: { steps: { best-value: waits } }

  death-exercise-needs-no-family-steps:
    name: A learning exercise in place of a domestic homicide review has no terms to draft and no steps for the family
    rules: [MK-G-13, MK-B-10, MK-S-01]
    from: death-no-review-without-the-decision-for-one
    given: [{ add: [family member, practitioner] }]
    then: { steps: { terms-drafted: not asked, family-contact-named: not asked, family-told: not asked, family-invited: not asked, practitioners-invited: not asked } }

  death-family-and-practitioners:
    name: The team tells the family about a domestic homicide review, and invites them and the practitioners to contribute
    rules: [MK-B-10, MK-S-01]
    from: death-review-decided
    given: [{ add: [family member, practitioner] }]
    rows:
      - { when: { do: family-contact-named }, then: { steps: { family-contact-named: met } } }
      - { when: { do: family-told }, then: { steps: { family-told: met } } }
      - { when: { do: family-invited }, then: { steps: { family-invited: met } } }
      - { when: { do: practitioners-invited }, then: { steps: { practitioners-invited: met } } }
      - { then: { steps: { family-shown-report: waits, family-told-date: waits } } }

  death-best-value-first:
    name: The Review Group chooses a candidate for a domestic homicide review and says why they offer the best value
    rules: [MK-R-03, MK-P-01]
    from: death-review-decided
    given: [{ candidate: ann, amount: 5000 }]
    rows:
      - { then: { steps: { best-value: open, reviewer: waits } } }
      - { when: { choose: ann }, then: { refused: [MK-B-09] } }
      - { when: { do: best-value, answers: { chosen-candidate: ann }, without: best-value }, then: { refused: [MK-R-03] } }
      - { when: { do: best-value, without: chosen-candidate }, then: { refused: [MK-P-01] } }
      - { when: { do: best-value, answers: { chosen-candidate: ann } }, then: { steps: { best-value: met, reviewer: open } } }

  death-over-budget:
    name: Spending on a domestic homicide review is escalated only if it is over the budget
    rules: [MK-R-05]
    from: death-review-decided
    given: [{ cost: budget, amount: 8000 }]
    rows:
      - { when: { cost: invoice, amount: 8000 }, then: { steps: { overspend-escalated: not asked } } }
      - { when: { cost: invoice, amount: 8500 }, then: { steps: { overspend-escalated: open }, tells: { overspend-escalated: [MK Together Safeguarding Partnership] } } }

  who-leads-a-domestic-homicide-review:
    name: A domestic homicide review needs an independent and qualified reviewer, and terms that name its model
    rules: [MK-B-09, MK-G-13]
    from: death-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { do: reviewer, answers: { reviewer-independent: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-independent }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, answers: { reviewer-qualified: no } }, then: { refused: [MK-B-09] } }
      - { when: { do: reviewer, without: reviewer-qualified }, then: { refused: [MK-B-09] } }
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { refused: [MK-G-13] } }

  death-drafting-starts:
    name: Drafting starts once there are terms and a reviewer
    rules: [MK-G-13]
    from: death-review-decided
    given:
      - { reach: terms-of-reference }
      - { do: reviewer }
      - { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }
    rows:
      - { then: { steps: { draft-report: open } } }

  death-work-waits-for-the-terms:
    name: Work on a domestic homicide review cannot begin until its terms of reference are agreed
    rules: [MK-G-13]
    from: death-review-decided
    given: [{ do: reviewer }]
    then: { steps: { draft-report: waits } }

  death-terms-drafted:
    name: The team attaches the draft terms of reference for a domestic homicide review before the Review Group considers them
    rules: [MK-G-13]
    from: death-review-decided
    rows:
      - { then: { steps: { terms-of-reference: waits, imrs-asked: waits, imrs-returned: waits, draft-report: waits } } }
      - { when: { do: terms-drafted, without: review-terms }, then: { refused: [MK-G-13] } }
      - { when: { by: bucks-fire, do: terms-drafted }, then: { refused: [MK-G-13] } }
      - { when: { do: terms-drafted }, then: { steps: { terms-of-reference: open } } }

  death-terms-agreed-or-sent-back:
    name: The Review Group agrees the terms of reference for a domestic homicide review, or says what needs to change
    rules: [MK-G-13]
    from: death-review-decided
    given: [{ reach: terms-of-reference }]
    rows:
      - { when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { terms-of-reference: met, imrs-asked: open } } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-G-13] } }
      - { when: { decide: terms-of-reference, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: model }, then: { steps: { terms-drafted: open, terms-of-reference: waits, imrs-asked: waits, draft-report: waits } } }

  death-terms-commented-on:
    name: Agreeing the terms of a domestic homicide review with an unanswered comment takes a reason
    rules: [MK-G-13]
    from: death-review-decided
    given: [{ reach: terms-of-reference }, { comment on: review-terms }]
    when: { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-G-13] }

  death-management-review-returned:
    name: In a domestic homicide review, an agency attaches its management review or says that it has nothing to add
    rules: [MK-L-05]
    from: death-review-decided
    given: [{ involve: [mkuh] }, { reach: imrs-returned }]
    rows:
      - { when: { by: mkuh, do: imrs-returned, answer: review }, then: { steps: { imrs-asked: met, imrs-returned: met } } }
      - { when: { by: mkuh, do: imrs-returned, answer: review, without: management-review }, then: { refused: [MK-L-05] } }
      - { when: { by: mkuh, do: imrs-returned, answer: nothing-further, without: management-review }, then: { steps: { imrs-returned: met } } }

  death-work-waits-for-the-reviewer:
    name: No work on a domestic homicide review begins before there is a reviewer
    rules: [MK-B-09]
    from: death-review-decided
    given:
      - { reach: terms-of-reference }
      - { decide: terms-of-reference, option: agreed, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { draft-report: waits } }

  death-report-waits-for-the-work:
    name: No report on a domestic homicide is signed off before it is drafted
    rules: [MK-I-10]
    from: death-review-decided
    given: [{ reach: draft-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10] }

  death-draft-before-sign-off:
    name: The reviewer submits the draft report of a domestic homicide review before it can be signed off
    rules: [MK-I-10, MK-M-06]
    from: death-review-decided
    given: [{ reach: draft-report }]
    rows:
      - { then: { steps: { draft-report: open, final-report: waits } } }
      - { when: { do: draft-report, without: review-report }, then: { refused: [MK-M-06] } }
      - { when: { by: bucks-fire, do: draft-report }, then: { refused: [MK-I-10] } }

  death-report-signed-off-or-sent-back:
    name: The Review Group signs off the report of a domestic homicide review, or says what needs to change
    rules: [MK-I-10]
    from: death-review-decided
    given: [{ reach: final-report }]
    rows:
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { steps: { final-report: met } } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police], without: changes-needed }, then: { refused: [MK-I-10] } }
      - { when: { decide: final-report, option: sent-back, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { draft-report: open, final-report: waits } } }

  death-draft-commented-on:
    name: Signing off the report of a domestic homicide review with an unanswered comment takes a reason
    rules: [MK-I-10, MK-L-03]
    from: death-review-decided
    given: [{ reach: final-report }, { comment on: review-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10] }

  death-who-reads-the-draft:
    name: The partnership reads the draft of a domestic homicide review only once the Review Group has signed it off
    rules: [MK-M-06]
    from: death-review-decided
    given: [{ reach: final-report }]
    rows:
      - { then: { drafts: [death-review-drafts], drawn: { death-review-drafts: [draft-report] }, sees: { death-review-drafts: [review-group/health, mk-together-team, independent-reviewer, dasp-chair, not mktsp/fire, not education] } } }
      - { when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { drafts: [death-review-drafts], sees: { death-review-drafts: [review-group/health, mk-together-team, independent-reviewer, dasp-chair, mktsp/fire, not education] } } }

  death-report-past-its-target:
    name: A domestic homicide report signed off after six months is accepted and flagged as past its target
    rules: [MK-H-14]
    from: death-review-decided
    given: [{ reach: final-report }]
    when: { at: 2026-09-18, decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { marked: { note: [MK-C-10, MK-H-14], late: none } }

  draft-commented-on:
    name: Signing off a report with an unanswered comment takes a reason
    rules: [MK-I-10, MK-L-03]
    from: child-review-decided
    given: [{ at: 2026-03-23, reach: final-report }, { comment on: review-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { refused: [MK-I-10], says: has not been answered }

  draft-revised:
    name: Once the comments are answered, the revised version is signed off
    rules: [MK-I-10]
    from: child-review-decided
    given: [{ at: 2026-03-23, reach: final-report }, { comment on: review-report }, { answer comments on: review-report }, { attach: review-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { final-report: met } }

  papers-for-the-panel:
    name: The panel's papers can be sent while a return is outstanding
    rules: [MK-M-05]
    from: child-referred
    given: [{ involve: [tvp] }, { reach: begin }, { do: begin }]
    rows:
      - { then: { steps: { papers-sent: open } } }
      - { when: { do: agency-information, agency: tvp }, then: { steps: { papers-sent: open } } }

  death-report-listed:
    name: A signed-off report on a domestic homicide goes on the Community Safety Partnership's next agenda
    rules: [MK-P-05, MK-D-08]
    from: death-report-signed-off
    then: { agenda: { csp: [held in public, plan-agreed public, homicide-reviews exempt, reviews-to-report lists the case] } }

  death-report-quality-assured:
    name: A report on a domestic homicide is published only after the Home Office has quality assured it
    rules: [NA-D-10]
    from: death-report-signed-off
    given: [{ reach: partnership-considers }, { decide: partnership-considers, option: considered, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }]
    rows:
      - { then: { steps: { sent-to-home-office: open, home-office-reply: waits, publication: waits } } }
      - { name: Sending it is not its approval, when: { do: sent-to-home-office }, then: { steps: { home-office-reply: open, publication: waits } } }
      - { name: There is no reply before it is sent, when: { endorse: home-office-reply, outcome: publish }, then: { refused: [NA-D-10] } }

  death-home-office-replies:
    name: The Home Office's reply allows publication, or has the report written again while the actions carry on
    rules: [NA-D-10]
    from: death-report-signed-off
    given:
      - { decide: partnership-considers, option: considered, present: [director-adults, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }
      - { reach: learning }
      - { do: sent-to-home-office }
    rows:
      - { when: { endorse: home-office-reply, outcome: publish }, then: { steps: { publication: open } } }
      - { when: { endorse: home-office-reply, outcome: amend }, then: { steps: { publication: open } } }
      - { when: { endorse: home-office-reply, outcome: resubmit }, then: { steps: { draft-report: open, final-report: waits, sent-to-home-office: waits, action-plan: met, publication: waits } } }

  death-national-notices:
    name: The Home Office is told of the decision, and the Domestic Abuse Commissioner is sent the report
    rules: [NA-D-11, NA-D-13]
    from: death-report-signed-off
    then:
      steps: { home-office-told: open, commissioner-told: open }
      tells: { home-office-told: [Home Office], commissioner-told: [Domestic Abuse Commissioner] }

  death-assured-before-considered:
    name: Quality assurance by the Home Office does not replace consideration by the partnership
    rules: [NA-D-10, MK-G-17]
    from: death-report-signed-off
    given: [{ do: sent-to-home-office }]
    when: { endorse: home-office-reply, outcome: publish }
    then: { steps: { home-office-reply: met, publication: waits }, tells: { sent-to-home-office: [Home Office] } }

  death-not-assured-before-sign-off:
    name: The report goes to the Home Office only after it is signed off
    rules: [NA-D-10]
    from: death-review-decided
    when: { do: sent-to-home-office }
    then: { refused: [NA-D-10] }

  death-report-signed-off:
    name: The signed-off report on a domestic homicide also goes to the partnership
    rules: [MK-I-10, MK-G-11, MK-G-17]
    from: death-review-decided
    given: [{ at: 2026-03-23, reach: final-report }]
    when: { decide: final-report, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }
    then: { steps: { action-plan: open, learning-bulletin: open, learning: waits, partnership-considers: open, publication: waits } }

  death-plan-or-the-reason-for-none:
    name: If no actions are needed after a domestic homicide review, the reason must be recorded
    rules: [MK-G-11, MK-G-17]
    from: death-report-signed-off
    rows:
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions }, then: { refused: [MK-G-11] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: why-no-actions } }
      - { when: { do: publication }, then: { refused: [MK-G-17] } }

  death-learning-needs-the-plan:
    name: A domestic homicide review cannot move to the learning stage without an action plan
    rules: [MK-G-11]
    from: death-report-signed-off
    given: [{ by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  death-learning-needs-the-bulletin:
    name: A domestic homicide review cannot move to the learning stage without a bulletin
    rules: [MK-G-11]
    from: death-report-signed-off
    given: [{ decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }]
    when: { do: learning }
    then: { refused: [MK-G-11] }

  death-partnership-considers:
    name: The partnership considers the report of a domestic homicide review, or says what needs to change
    rules: [MK-G-17, MK-S-01]
    from: death-report-signed-off
    given: [{ add: family member }]
    rows:
      - { then: { steps: { family-shown-report: open, family-told-date: waits } } }
      - { when: { decide: partnership-considers, option: considered, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { steps: { partnership-considers: met, family-told-date: open } } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: changes-needed }, then: { refused: [MK-G-17] } }
      - { when: { decide: partnership-considers, option: sent-back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { draft-report: open, final-report: waits, publication: waits } } }

  death-no-longer-a-draft:
    name: The report of a domestic homicide review is a draft until it is published
    rules: [MK-M-06, MK-G-17]
    from: death-report-signed-off
    given: [{ reach: publication }]
    when: { at: 2026-05-05, do: publication }
    then: { steps: { publication: met }, drafts: none }

# A Collaborative Learning Exercise

  something-to-learn-together:
    name: A near miss, an incident involving a group or the partners' agreement is enough on its own for a learning exercise
    rules: [MK-E-09, MK-E-11]
    review: learning-exercise
    facts: { near-miss: no, group-incident: no, below-threshold: no }
    rows:
      - { then: { tests: { MK-E-09: no } } }
      - { facts: { near-miss: yes }, then: { tests: { MK-E-09: yes } } }
      - { facts: { group-incident: yes }, then: { tests: { MK-E-09: yes } } }
      - { facts: { below-threshold: yes }, then: { tests: { MK-E-09: yes } } }

  exercise-referred:
    name: A learning exercise needs no rapid review, and starts with a decision on whether it is suitable for the Review Group
    rules: [MK-G-04, MK-F-03, MK-E-16]
    review: learning-exercise
    facts: { subject: adult, near-miss: yes, threshold-disputed: no }
    when: { at: 2026-03-02, by: cnwl, refer: learning-exercise }
    then: { steps: { suitability: open, referral-to-members: waits, agency-information: waits, desktop-exercise: waits, learning: waits, recommendation: no such step } }

  first-with-the-agencys-own-member:
    name: A referral for a learning exercise needs the agreement of the agency's Review Group member, and is refused if a statutory review may apply
    rules: [MK-F-08, MK-F-09, MK-F-10, MK-E-10, MK-M-03]
    rows:
      - { facts: { subject: adult, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, without: group-member }, then: { refused: [MK-F-08] } }
      - { facts: { subject: child, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, answers: { statutory-instead: yes } }, then: { refused: [MK-F-09] } }
      - { facts: { subject: both, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, without: statutory-instead }, then: { refused: [MK-F-09] } }
      - { facts: { subject: adult, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, without: reason }, then: { refused: [MK-F-10] } }
      - { facts: { subject: adult }, when: { by: cnwl, refer: learning-exercise, without: threshold-disputed }, then: { refused: [MK-E-10] } }
      - { facts: { subject: child, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, without: directed-by } }
      - { facts: { subject: both, threshold-disputed: no }, when: { by: cnwl, refer: learning-exercise, without: directed-by } }

  disputed-threshold:
    name: A case with a disputed threshold goes to the Review Group only if directed at a more senior level
    rules: [MK-E-10]
    facts: { subject: child, threshold-disputed: yes }
    rows:
      - { when: { by: cnwl, refer: learning-exercise, without: directed-by }, then: { refused: [MK-E-10] } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: delegated-partners } } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: lead-partners } } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: community-safety } } }

  open-disagreement-bars-the-exercise:
    name: While the panel disagrees on a threshold, the case goes to the Review Group only if directed at a more senior level
    rules: [MK-E-10]
    from: child-referred
    given:
      - { facts: { threshold-disputed: yes, near-miss: yes } }
      - { disagree: threshold-dispute }
    rows:
      - { when: { by: cnwl, refer: learning-exercise, without: directed-by }, then: { refused: [MK-E-10], says: open disagreement } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: delegated-partners } } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: lead-partners } } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: community-safety } } }

  a-dispute-cannot-be-unsaid:
    name: A referral for a learning exercise cannot replace a recorded dispute
    rules: [MK-E-10]
    from: child-referred
    given: [{ facts: { threshold-disputed: yes, near-miss: yes } }]
    rows:
      - { when: { by: cnwl, refer: learning-exercise, answers: { threshold-disputed: no }, without: directed-by }, then: { refused: [integrity] } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: lead-partners } } }

  another-threshold-bars-nothing:
    name: A disagreement on a different threshold does not stop a case going to the Review Group
    rules: [MK-E-10]
    facts: { subject: adult, threshold-disputed: no, other-threshold-disputed: yes }
    when: { by: cnwl, refer: learning-exercise, without: directed-by }

  open-disagreement-on-a-domestic-homicide:
    name: An open domestic homicide disagreement with the Community Safety Partnership's chair does not stop a case going to the Review Group
    rules: [MK-E-10]
    from: death-referred
    given:
      - { facts: { subject: adult, other-threshold-disputed: yes, threshold-disputed: no } }
      - { disagree: threshold-dispute }
    rows:
      - { then: { steps: { threshold-dispute: with ladder }, settles: { threshold-dispute: csp-chair, recommendation: csp-chair } } }
      - { when: { by: cnwl, refer: learning-exercise, without: directed-by } }

  settled-disagreement-opens-the-exercise:
    name: Once the disagreement is resolved, the case can go to the Review Group
    rules: [MK-E-10]
    from: child-referred
    given:
      - { facts: { threshold-disputed: yes, near-miss: yes } }
      - { disagree: threshold-dispute }
    rows:
      - { when: { by: cnwl, refer: learning-exercise, without: directed-by }, then: { refused: [MK-E-10], says: open disagreement } }
      - { when: { settle: threshold-dispute, option: learning-exercise, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { steps: { threshold-dispute: met } } }

  settled-and-referred:
    name: After the disagreement is resolved, the referral for a learning exercise says who directed it
    rules: [MK-E-10]
    from: child-referred
    given:
      - { facts: { threshold-disputed: yes, near-miss: yes } }
      - { disagree: threshold-dispute }
      - { settle: threshold-dispute, option: learning-exercise, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }
    rows:
      - { when: { by: cnwl, refer: learning-exercise, without: directed-by }, then: { refused: [MK-E-10] } }
      - { when: { by: cnwl, refer: learning-exercise, answers: { directed-by: lead-partners } } }

  death-not-facilitated-first:
    name: The rapid review of a domestic homicide is facilitated once it has begun
    rules: [MK-G-09]
    from: death-referred
    given: [{ at: 2026-03-03, do: begin }]
    rows:
      - { when: { do: facilitate }, then: { steps: { facilitate: met } } }
      - { when: { by: tvp, do: facilitate }, then: { refused: [MK-G-09] } }
      - { when: { at: 2026-03-17, do: facilitate }, then: { marked: { late: [MK-H-10] } } }

  learning-of-one-agency:
    name: The university hospital carries out a single-agency review
    rules: [MK-E-13, MK-F-12]
    review: single-agency-learning
    facts: { subject: adult }
    given:
      - { at: 2026-03-02, by: mkuh, refer: single-agency-learning }
      - { involve: [mkuh] }
    rows:
      - { name: The threshold is still to be considered, then: { steps: { threshold-considered: open } } }
      - { when: { by: mkuh, do: threshold-considered, answer: statutory-review }, then: { steps: { threshold-considered: met, referred-on: open } } }
      - { when: { by: mkuh, do: threshold-considered, answer: learning-exercise }, then: { steps: { threshold-considered: met } } }
      - { when: { by: mkuh, do: threshold-considered, answer: not-met }, then: { steps: { threshold-considered: met, referred-on: not asked } } }
      - { name: Another agency cannot answer on its behalf, when: { by: cnwl, do: threshold-considered, agency: mkuh, answer: not-met }, then: { refused: [MK-E-13] } }

  suits-the-review-group:
    name: Only the chair of the Review Group accepts or declines a referral, and gives feedback to the referrer
    rules: [MK-I-09]
    from: exercise-referred
    rows:
      - { when: { by: mkuh-head-of-safeguarding, decide: suitability, option: accepted, without: feedback }, then: { refused: [MK-I-09] } }
      - { when: { by: mkuh-head-of-safeguarding, decide: suitability, option: declined, without: feedback }, then: { refused: [MK-I-09] } }
      - { when: { by: review-group/health, decide: suitability, option: accepted }, then: { refused: [MK-I-09] } }
      - { when: { by: mkuh-head-of-safeguarding, decide: suitability, option: declined }, then: { steps: { referral-to-members: not asked, agency-information: not asked } } }

  exercise-accepted:
    name: An accepted referral goes to Review Group members for a desktop exercise
    rules: [MK-G-12]
    from: exercise-referred
    when: { by: mkuh-head-of-safeguarding, decide: suitability, option: accepted }
    then:
      steps: { referral-to-members: open, agency-information: open, desktop-exercise: waits, learning: waits }
      tells: { referral-to-members: [Review Group], learning: [Delivery Group] }
      options: { suitability: [accepted, declined] }

  exercise-not-before-the-members-know:
    name: No exercise is held before the members have the referral
    rules: [MK-G-12]
    from: exercise-accepted
    given: [{ involve: [cnwl] }, { do: agency-information, agency: cnwl }]
    when: { by: review-group/health, do: desktop-exercise }
    then: { refused: [MK-G-12] }

  exercise-not-before-the-information:
    name: A learning exercise is not held up by an outstanding agency return
    rules: [MK-G-12]
    from: exercise-accepted
    given: [{ involve: [cnwl] }, { do: referral-to-members }]
    when: { by: review-group/health, do: desktop-exercise }
    then: { steps: { agency-information: open, desktop-exercise: met } }

  exercise-held:
    name: The Review Group holds the exercise, and learning follows
    rules: [MK-G-12, MK-E-11]
    from: exercise-accepted
    given: [{ do: referral-to-members }, { involve: [cnwl] }, { do: agency-information, agency: cnwl }]
    rows:
      - { when: { by: review-group/health, do: desktop-exercise }, then: { steps: { learning: open } } }
      - { when: { by: bucks-fire, do: desktop-exercise }, then: { refused: [MK-G-12] } }

# Child deaths

  which-deaths-are-reviewed:
    name: A resident child's death is reviewed if it happened here or abroad, or by agreement if elsewhere in the UK; stillbirths are never reviewed
    rules: [MK-E-14]
    facts: { subject: child, birth: live, normally-resident: yes, place-of-death: our-area, agreed-with-partnership: no }
    rows:
      - { when: { refer: child-death-review } }
      - { facts: { place-of-death: abroad }, when: { refer: child-death-review } }
      - { facts: { place-of-death: elsewhere-in-the-uk }, when: { refer: child-death-review }, then: { refused: [MK-E-14] } }
      - { facts: { place-of-death: elsewhere-in-the-uk, agreed-with-partnership: yes }, when: { refer: child-death-review } }
      - { facts: { normally-resident: no }, when: { refer: child-death-review }, then: { refused: [MK-E-14] } }
      - { facts: { normally-resident: no, agreed-with-partnership: yes }, when: { refer: child-death-review } }
      - { facts: { birth: stillborn }, when: { refer: child-death-review }, then: { refused: [MK-E-14] } }
      - { facts: { birth: planned-termination, agreed-with-partnership: yes }, when: { refer: child-death-review }, then: { refused: [MK-E-14] } }

  modifiable-factors:
    name: The Child Death Group records whether there were modifiable factors
    rules: [MK-G-18]
    review: child-death-review
    facts: { subject: child, birth: live, normally-resident: yes, place-of-death: abroad, agreed-with-partnership: no }
    given: [{ refer: child-death-review }]
    rows:
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police] }, then: { options: { modifiable-factors: [found, none-found] } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/coroner, child-death/health, child-death/police] }, then: { refused: [MK-C-11] } }

  what-is-recorded-about-a-death:
    name: The Child Death Group records the category of death, the main modifiable factor and the support for the family
    rules: [MK-G-18, MK-S-03]
    review: child-death-review
    facts: { subject: child, birth: live, normally-resident: yes, place-of-death: our-area, agreed-with-partnership: no }
    given: [{ refer: child-death-review }]
    rows:
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], without: death-category }, then: { refused: [MK-G-18] } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], without: factor-area }, then: { refused: [MK-G-18] } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], without: bereavement-support }, then: { refused: [MK-S-03] } }
      - { when: { decide: modifiable-factors, option: none-found, present: [child-death/public-health, child-death/health, child-death/police], without: factor-area }, then: { marked: { note: [MK-C-11] } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: inflicted, factor-area: child, bereavement-support: key-worker } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: self-inflicted, factor-area: social, bereavement-support: other } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: trauma, factor-area: physical, bereavement-support: declined } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: malignancy, factor-area: services, bereavement-support: not-offered } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: acute, factor-area: child, bereavement-support: key-worker } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: chronic, factor-area: social, bereavement-support: other } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: congenital, factor-area: physical, bereavement-support: declined } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: perinatal, factor-area: services, bereavement-support: not-offered } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: infection, factor-area: child, bereavement-support: key-worker } } }
      - { when: { decide: modifiable-factors, option: found, present: [child-death/public-health, child-death/health, child-death/police], answers: { death-category: sudden, factor-area: social, bereavement-support: other } } }

# Professional differences

  difference-raised:
    name: A professional difference goes first to the agencies' own senior managers
    rules: [MK-J-05]
    review: professional-difference
    facts: { subject: child }
    when: { by: cnwl, refer: professional-difference }
    then: { steps: { senior-management: open, representative: waits, decision: waits } }

  difference-in-words:
    name: The referral must say what the agencies disagree about
    rules: [MK-J-05]
    facts: { subject: child }
    when: { by: cnwl, refer: professional-difference, without: difference }
    then: { refused: [MK-J-05] }

  no-rung-is-skipped:
    name: A difference cannot go to the representatives or the Lead Safeguarding Partners before the earlier stages
    rules: [MK-J-05]
    from: difference-raised
    rows:
      - { when: { by: director-adults, do: representative, answer: resolved }, then: { refused: [MK-J-05] } }
      - { when: { decide: decision, option: decided, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { refused: [MK-J-05] } }

  representatives-turn:
    name: If senior managers cannot resolve a difference, it goes to the representatives
    rules: [MK-J-05]
    from: difference-raised
    given: [{ do: senior-management, answer: not-resolved }]
    rows:
      - { when: { by: mktsp/mental-health, do: representative, answer: resolved }, then: { steps: { decision: not asked } } }
      - { when: { by: mktsp/mental-health, do: representative, answer: not-resolved }, then: { steps: { decision: open } } }

  difference-resolved:
    name: A difference resolved by senior managers goes no further
    rules: [MK-J-05]
    from: difference-raised
    when: { do: senior-management, answer: resolved }
    then: { steps: { representative: not asked, decision: not asked } }

  lead-partners-turn:
    name: The Lead Safeguarding Partners make the final decision, consulting the scrutineer, and record what they decided
    rules: [MK-J-05]
    from: difference-raised
    given: [{ do: senior-management, answer: not-resolved }, { by: mktsp/mental-health, do: representative, answer: not-resolved }, { do: scrutineer-view }]
    rows:
      - { when: { decide: decision, option: decided, present: [mkcc-chief-executive, chief-constable, icb-chief-executive], without: decided }, then: { refused: [MK-J-05] } }
      - { when: { decide: decision, option: decided, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] } }

  scrutineer-is-heard:
    name: The Lead Safeguarding Partners need the scrutineer's view or attendance, or a reason for going without
    rules: [MK-J-05]
    from: difference-raised
    given: [{ do: senior-management, answer: not-resolved }, { by: mktsp/mental-health, do: representative, answer: not-resolved }]
    rows:
      - { when: { decide: decision, option: decided, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { refused: [MK-J-05] } }
      - { when: { decide: decision, option: decided, present: [mkcc-chief-executive, chief-constable, icb-chief-executive], why: The post is vacant. }, then: { marked: { overridden: [MK-J-05] } } }
      - { when: { decide: decision, option: decided, present: { chief-constable: in the room, safeguarding-scrutineer: in attendance } }, then: { marked: { gap: none } } }

# A disagreement on a threshold

  partners-disagree:
    name: If the partners disagree, the panel decides whether a threshold is met
    rules: [MK-J-02]
    from: child-referred
    given: [{ facts: { threshold-disputed: yes } }]
    rows:
      - { then: { steps: { threshold-dispute: open }, options: { threshold-dispute: [statutory-review, learning-exercise, neither] } } }
      - { when: { decide: threshold-dispute, option: neither, present: [director-children, icb-chief-nurse, detective-inspector] }, then: { steps: { threshold-dispute: met } } }
      - { when: { decide: threshold-dispute, option: neither, present: [director-children, icb-chief-nurse, detective-inspector], against: [icb-chief-nurse] }, then: { refused: [MK-J-01], vote: disagreement } }
      - { when: { settle: threshold-dispute, option: neither }, then: { refused: [MK-J-01] } }
      - { when: { by: tvp, decide: threshold-dispute, option: neither }, then: { refused: [MK-J-02] } }

  partners-agree:
    name: Where the partners agree the panel is not asked about the threshold
    rules: [MK-J-02]
    from: child-referred
    given: [{ facts: { threshold-disputed: no, other-threshold-disputed: no } }]
    then: { steps: { threshold-dispute: not asked } }

  partners-disagree-on-another-threshold:
    name: The panel also decides where the partners disagree on another threshold
    rules: [MK-J-02]
    from: child-referred
    given: [{ facts: { threshold-disputed: no, other-threshold-disputed: yes } }]
    then: { steps: { threshold-dispute: open } }

  partners-disagree-on-an-adult:
    name: For an adult the panel decides on a disputed threshold too
    rules: [MK-J-02]
    from: adult-referred
    rows:
      - { when: { facts: { threshold-disputed: no, other-threshold-disputed: no } }, then: { steps: { threshold-dispute: not asked } } }
      - { when: { facts: { other-threshold-disputed: yes } }, then: { steps: { threshold-dispute: open } } }
      - { when: { facts: { threshold-disputed: yes } }, then: { steps: { threshold-dispute: open }, options: { threshold-dispute: [statutory-review, learning-exercise, neither] }, settles: { threshold-dispute: mktsp } } }

  partners-disagree-on-a-death:
    name: For a domestic homicide the panel decides on a disputed threshold too
    rules: [MK-J-02]
    from: death-referred
    rows:
      - { when: { facts: { other-threshold-disputed: no } }, then: { steps: { threshold-dispute: not asked } } }
      - { when: { facts: { other-threshold-disputed: yes } }, then: { steps: { threshold-dispute: open }, options: { threshold-dispute: [statutory-review, learning-exercise, neither] }, settles: { threshold-dispute: csp-chair } } }

# The boards

  quorum-of-the-community-safety-partnership:
    name: Four of the five responsible authorities make a quorum; three plus eight other members do not
    rules: [MK-C-02, MK-C-13, MK-A-22]
    rows:
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire] }, then: { quorum: quorate } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp-chair, csp/police-commissioner, csp/council-children, director-customer, csp/council-public-health, csp/voluntary-sector, csp/parish-councillor, csp/business] }, then: { quorum: not quorate } }
      - { when: { meet: csp, present: [csp/area-commander/deputy, csp/council/deputy, csp/health/deputy, csp/fire/deputy] }, then: { quorum: quorate, vote: carried } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/fire, csp/fire/deputy], silent: [csp/fire/deputy] }, then: { quorum: not quorate } }
      - { when: { meet: csp, present: { police-area-commander: remote, csp/council: remote, csp/health: remote, csp/probation: remote } }, then: { quorum: quorate } }

  vote-of-the-community-safety-partnership:
    name: Only the responsible authorities' representatives vote
    rules: [MK-C-04]
    rows:
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation] }, then: { vote: carried } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation], against: [csp/health, csp/fire] }, then: { vote: carried } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation], against: [csp/council, csp/health, csp/fire] }, then: { vote: not carried } }
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp-chair, csp/parish-councillor], against: [csp/health, csp-chair, csp/parish-councillor] }, then: { vote: carried } }

  vote-of-the-health-and-care-partnership:
    name: Core members can vote, but an invited expert cannot
    rules: [MK-C-06]
    rows:
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/hospital: in the room } }, then: { vote: carried } }
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/gp: in the room, mkuh: invited, cnwl: invited }, against: [hcp/gp, mkuh, cnwl] }, then: { vote: carried } }
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/gp: in the room }, against: [hcp/gp, icb-chair] }, then: { vote: not carried } }

  financial-matters:
    name: A financial matter needs all five responsible authorities in favour, even where four are a quorum
    rules: [MK-C-03]
    rows:
      - { when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation], business: financial }, then: { quorum: quorate, vote: carried } }
      - { name: Four in favour and one absent, when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire], business: financial }, then: { quorum: quorate, vote: not carried } }
      - { name: Four in favour and one against, when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation], against: [csp/fire], business: financial }, then: { vote: not carried } }
      - { name: Four in favour and one abstains, when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire, csp/probation], abstains: [csp/fire], business: financial }, then: { vote: not carried } }
      - { name: A deputy votes for their authority, when: { meet: csp, present: [csp/area-commander/deputy, csp/council, csp/health, csp/fire, csp/probation], business: financial }, then: { vote: carried } }
      - { name: Any other matter with one absent, when: { meet: csp, present: [police-area-commander, csp/council, csp/health, csp/fire] }, then: { vote: carried } }

  quorum-of-the-health-and-care-partnership:
    name: The quorum is six members, including three who are not councillors
    rules: [MK-C-05]
    rows:
      - { name: Three councillors and three others, when: { meet: hcp, present: [council-leader, hcp/councillors, hcp/councillors/2, icb-chair, hcp/gp, hcp/fire] }, then: { quorum: quorate } }
      - { name: Four councillors and two others, when: { meet: hcp, present: [council-leader, hcp/councillors, hcp/councillors/2, hcp/councillors/3, icb-chair, hcp/gp] }, then: { quorum: not quorate } }
      - { name: Four councillors and three others, when: { meet: hcp, present: [council-leader, hcp/councillors, hcp/councillors/2, hcp/councillors/3, icb-chair, hcp/gp, hcp/fire] }, then: { quorum: quorate } }
      - { name: Five members, when: { meet: hcp, present: [council-leader, hcp/councillors, icb-chair, hcp/gp, hcp/fire] }, then: { quorum: not quorate } }
      - { name: Six without a councillor, when: { meet: hcp, present: [icb-chair, hcp/gp, hcp/fire, hcp/health, hcp/ambulance, hcp/healthwatch] }, then: { quorum: quorate } }
      - { name: Seven without a councillor, when: { meet: hcp, present: [icb-chair, hcp/gp, hcp/fire, hcp/health, hcp/ambulance, hcp/healthwatch, hcp/hospital] }, then: { quorum: quorate } }
      - { name: The sixth member attends online, when: { meet: hcp, present: { council-leader: in the room, hcp/councillors: in the room, hcp/councillors/2: in the room, icb-chair: in the room, hcp/gp: in the room, hcp/fire: remote }, silent: [hcp/fire] }, then: { quorum: not quorate } }

  votes-from-outside-the-room:
    name: The vote of a member who is not in the room is not recorded
    rules: [MK-C-07, MK-D-12]
    rows:
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/gp: remote } }, then: { refused: [MK-C-06] } }
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/gp: remote }, silent: [hcp/gp] }, then: { vote: carried } }
      - { when: { meet: hcp, present: { council-leader: in the room, icb-chair: in the room, hcp/gp: in the room } }, then: { vote: carried } }

  a-seat-is-for-its-agency:
    name: A group member must come from the agency they represent
    rules: [MK-A-01, MK-A-05, MK-A-11, MK-A-15, MK-A-16, MK-A-21, MK-A-24]
    rows:
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: lcrp }, then: { refused: [MK-A-11] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: lsp }, then: { refused: [MK-A-01] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: mktsp }, then: { refused: [MK-A-05] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: review-group }, then: { refused: [MK-A-15] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: child-death }, then: { refused: [MK-A-16] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: health, body: csp }, then: { refused: [MK-A-21] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: hospital, body: hcp }, then: { refused: [MK-A-24] } }

  a-post-is-in-its-agency:
    name: An agency's role can only be held by its own staff
    rows:
      - { when: { appoint: ann, agency: bucks-fire, post: director-public-health }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: director-customer }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: safeguarding-and-quality }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: domestic-abuse-coordinator }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: designated-doctor }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-director-nursing }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: chief-superintendent }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: mkuh-head-of-safeguarding }, then: { refused: [rule] } }

  senior-posts-are-in-their-agencies:
    name: The partners' senior roles can only be held by their own staff
    rows:
      - { when: { appoint: ann, agency: bucks-fire, post: mkcc-chief-executive }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: director-children }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: csp-chair }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-chair }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-chief-executive }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-chief-nurse }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-lead-children }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: icb-lead-adults }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: chief-constable }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: police-area-commander }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: detective-chief-inspector }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: detective-inspector }, then: { refused: [rule] } }
      - { when: { appoint: ann, agency: bucks-fire, post: council-leader, answers: { chairs-scrutiny: no } }, then: { refused: [rule] } }

  what-the-panel-is-recommended-to-be:
    name: The panel's recommended quorum is one member from each partner, in person or online
    review: child-rapid-review
    facts: { subject: child, domestic-death: no }
    rows:
      - { when: { meet: lcrp, present: [icb-chief-nurse, detective-inspector] }, then: { quorum: not set, missing: [the council] } }
      - { when: { meet: lcrp, present: [director-children, detective-inspector] }, then: { quorum: not set, missing: [the integrated care board] } }
      - { when: { meet: lcrp, present: { director-children: remote, icb-chief-nurse: in the room } }, then: { quorum: not set, missing: [the police] } }

  who-may-not-sit-on-the-health-and-care-partnership:
    name: A councillor who chairs a scrutiny committee may not sit on the partnership, as a member, as a substitute or as Leader
    rules: [MK-A-25]
    rows:
      - { when: { appoint: ann, agency: mkcc, seat: councillors, body: hcp, answers: { chairs-scrutiny: no } } }
      - { when: { appoint: ann, agency: mkcc, seat: councillors, body: hcp, answers: { chairs-scrutiny: yes } }, then: { refused: [MK-A-25] } }
      - { when: { appoint: ann, agency: mkcc, seat: councillors, body: hcp }, then: { refused: [MK-A-25], says: must be answered first } }
      - { when: { appoint: ann, agency: mkcc, post: council-leader, answers: { chairs-scrutiny: yes } }, then: { refused: [MK-A-25] } }
      - { when: { appoint: ann, agency: mkcc, post: council-leader, answers: { chairs-scrutiny: no } } }
      - { when: { appoint: ann, agency: mkcc, deputy for: councillors, body: hcp, answers: { chairs-scrutiny: yes, substitute-notified: yes } }, then: { refused: [MK-A-25] } }
      - { name: A person who is not a councillor is not asked, when: { appoint: ann, agency: mkuh, seat: hospital, body: hcp } }

  seniority-of-members:
    name: Members are senior managers, and those of the Delivery Group can direct resources
    rules: [MK-A-06, MK-A-17]
    rows:
      - { when: { appoint: ann, agency: mkcc, post: director-adults, answers: { seniority: chief-officer } } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: child-death, answers: { seniority: senior-manager } } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: child-death, answers: { seniority: manager } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: delivery, answers: { seniority: manager } } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: delivery, answers: { seniority: other } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: mkcc, post: director-adults, answers: { seniority: manager } }, then: { refused: [MK-A-06] } }
      - { name: Another system need not answer, when: { appoint: ann, agency: tvp, seat: police, body: child-death } }

  seniority-on-each-group:
    name: A manager below senior level cannot sit on the partnership or on the Review, Assurance or Child Death Group
    rules: [MK-A-06, MK-A-17]
    rows:
      - { when: { appoint: ann, agency: tvp, seat: police, body: review-group, answers: { seniority: senior-manager } } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: review-group, answers: { seniority: manager } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: review-group, answers: { seniority: other } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: assurance, answers: { seniority: senior-manager } } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: assurance, answers: { seniority: manager } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: assurance, answers: { seniority: other } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: tvp, seat: police, body: child-death, answers: { seniority: other } }, then: { refused: [MK-A-17] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: fire, body: mktsp, answers: { seniority: other } }, then: { refused: [MK-A-06] } }

  seats-on-assurance-and-delivery:
    name: Members of the Assurance and Delivery Groups come from the agency they represent
    rules: [MK-A-13, MK-A-14]
    rows:
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: assurance }, then: { refused: [MK-A-13] } }
      - { when: { appoint: ann, agency: bucks-fire, seat: police, body: delivery }, then: { refused: [MK-A-14] } }

  a-voting-members-deputy:
    name: A voting member's deputy is senior enough and briefed
    rules: [MK-A-22]
    rows:
      - { when: { appoint: ann, agency: icb, deputy for: health, body: csp, answers: { seniority: manager, briefing: given } } }
      - { when: { appoint: ann, agency: icb, deputy for: health, body: csp, answers: { seniority: other, briefing: given } }, then: { refused: [MK-A-22] } }
      - { when: { appoint: ann, agency: icb, deputy for: health, body: csp, answers: { seniority: manager, briefing: none } }, then: { refused: [MK-A-22] } }

  briefing-is-for-deputies:
    name: A deputy can be briefed later, and the conditions for deputies do not apply to members
    rules: [MK-A-22]
    rows:
      - { when: { appoint: ann, agency: icb, deputy for: health, body: csp, answers: { seniority: senior-manager, briefing: planned } } }
      - { when: { appoint: ann, agency: icb, seat: health, body: csp, answers: { seniority: other, briefing: none } } }

  a-councillors-substitute:
    name: Notice of a councillor's substitute must be given before the meeting starts; other deputies need no notice
    rules: [MK-A-27]
    rows:
      - { when: { appoint: ann, agency: mkcc, deputy for: councillors, body: hcp, answers: { chairs-scrutiny: no, substitute-notified: yes } } }
      - { when: { appoint: ann, agency: mkcc, deputy for: councillors, body: hcp, answers: { chairs-scrutiny: no, substitute-notified: no } }, then: { refused: [MK-A-27] } }
      - { when: { appoint: ann, agency: mkcc, deputy for: councillors, body: hcp, answers: { chairs-scrutiny: no } }, then: { refused: [MK-A-27] } }
      - { when: { appoint: ann, agency: mkcc, deputy for: council-leader, body: hcp, answers: { chairs-scrutiny: no, substitute-notified: no } }, then: { refused: [MK-A-27] } }
      - { when: { appoint: ann, agency: mkcc, deputy for: council-leader, body: hcp, answers: { chairs-scrutiny: no, substitute-notified: yes } } }
      - { when: { appoint: ann, agency: mkuh, deputy for: hospital, body: hcp } }

# Details that are easy to miss

  where-a-case-is-identified:
    name: A referral can say which of nine routes identified the case
    rules: [MK-F-10, MK-E-12]
    rows:
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: strategy-meeting } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: adult-risk-management } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: gold-silver } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: action-after-learning } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: iopc } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: nhse } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: patient-safety } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: internal-review } } }
      - { facts: { subject: child }, when: { by: mkuh, refer: child-rapid-review, answers: { identified-through: other } } }
      - { facts: { subject: adult }, when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: adult-risk-management } } }

  where-an-adults-case-is-identified:
    name: An adult's referral can name any of the same routes
    rules: [MK-F-10, MK-E-12]
    facts: { subject: adult }
    rows:
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: strategy-meeting } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: gold-silver } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: action-after-learning } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: iopc } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: nhse } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: patient-safety } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: internal-review } } }
      - { when: { by: mkuh, refer: adult-rapid-review, answers: { identified-through: other } } }

  front-sheet-questions:
    name: A referral can say how people are being kept safe and which proceedings are under way
    rules: [MK-F-10]
    rows:
      - { facts: { subject: child }, when: { by: tvp, refer: child-rapid-review, answers: { present-safety: The family is with relatives., parallel-proceedings: A police investigation. } } }
      - { facts: { subject: adult }, when: { by: tvp, refer: adult-rapid-review, answers: { present-safety: The family is with relatives., parallel-proceedings: A police investigation. } } }
      - { facts: { domestic-death: yes, dhr-route: police-notice }, when: { by: tvp, refer: domestic-homicide-rapid-review, answers: { present-safety: The family is with relatives., parallel-proceedings: A police investigation. } } }

  answers-for-the-national-panel:
    name: An integration can still send, with the decision, the answers that are now written in the report
    rules: [MK-I-01]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: lcspr, present: [director-children, icb-chief-nurse, detective-inspector], answers: { children-safe: They are with relatives., national-review: No. The issues are local., more-learning: How the agencies shared information. } }, then: { steps: { recommendation: met } } }
      - { when: { decide: recommendation, option: cle, present: [director-children, icb-chief-nurse, detective-inspector], without: [improvements, recurrent-themes, agencies-together, panel-suggested] }, then: { marked: { note: [MK-J-03] } } }

  each-agency-answers:
    name: An agency returns its information, sends a nil return or confirms that it was not involved
    rules: [MK-L-02]
    from: child-referred
    given: [{ at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting }, { involve: [tvp] }]
    rows:
      - { when: { do: agency-information, agency: tvp, answer: return } }
      - { when: { do: agency-information, agency: tvp, answer: nothing-held } }
      - { when: { do: agency-information, agency: tvp, answer: not-involved } }
      - { when: { do: strategy-minutes, answers: { decided: Invented. } } }
      - { when: { at: 2026-03-05, do: national-panel-notice, answers: { panel-reference: NP-0001 } } }
      - { when: { do: begin }, then: { steps: { serious-incident-notification: open } } }

  each-agency-answers-for-an-adult:
    name: In an adult's case, agencies have the same three options for their return, and the team sets the due date
    rules: [MK-L-02]
    from: adult-referred
    given: [{ involve: [tvp] }]
    rows:
      - { when: { do: agency-information, agency: tvp, answer: return } }
      - { when: { do: agency-information, agency: tvp, answer: nothing-held } }
      - { when: { do: agency-information, agency: tvp, answer: not-involved } }
      - { when: { extend: agency-information, limit: MK-L-02, until: 2026-04-07 }, then: { due: { MK-L-02: 2026-04-07 } } }

  each-agency-answers-for-a-death:
    name: For a domestic homicide, agencies have the same three options for their return, and the team sets the due date
    rules: [MK-L-02]
    from: death-referred
    given: [{ involve: [tvp] }]
    rows:
      - { when: { do: agency-information, agency: tvp, answer: return } }
      - { when: { do: agency-information, agency: tvp, answer: nothing-held } }
      - { when: { do: agency-information, agency: tvp, answer: not-involved } }
      - { when: { extend: agency-information, limit: MK-L-02, until: 2026-03-12 }, then: { due: { MK-L-02: 2026-03-12 } } }

  each-agency-answers-for-an-exercise:
    name: For a learning exercise, agencies have the same three options for their return
    rules: [MK-L-02]
    from: exercise-accepted
    given: [{ involve: [tvp] }]
    rows:
      - { when: { do: agency-information, agency: tvp, answer: return } }
      - { when: { do: agency-information, agency: tvp, answer: nothing-held } }
      - { when: { do: agency-information, agency: tvp, answer: not-involved } }

  plan-or-none-after-an-exercise:
    name: After a learning exercise, the plan goes to the Delivery Group unless no plan is needed
    rules: [MK-N-09]
    from: exercise-accepted
    given: [{ reach: learning }]
    rows:
      - { when: { do: learning, answer: plan } }
      - { when: { do: learning, answer: no-plan } }

  who-may-sit-for-whom:
    name: The integrated care board and the police can each be represented on the panel by one of several roles
    rules: [MK-A-11]
    from: child-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    rows:
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-lead-children, detective-chief-inspector] } }
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-lead-adults, detective-inspector] } }
      - { when: { decide: recommendation, option: nfa, present: [director-children, icb-chief-executive, detective-inspector] }, then: { refused: [rule] } }

  either-director-in-a-domestic-homicide:
    name: For a domestic homicide, either director can represent the council
    rules: [MK-A-11]
    from: death-referred
    given: [{ at: 2026-03-17, reach: recommendation }]
    when: { decide: recommendation, option: nfa, present: [director-children, icb-chief-nurse, detective-inspector] }

  either-director-where-a-child-died:
    name: If the person who died was a child, the director for adults can still represent the council
    rules: [MK-A-11]
    review: domestic-homicide-rapid-review
    facts: { subject: child, died: yes, domestic-death: yes, dhr-route: police-notice, professional-aware: 2026-02-27 10:00 }
    given: [{ at: 2026-03-02, refer: domestic-homicide-rapid-review }, { at: 2026-03-17, reach: recommendation }]
    when: { decide: recommendation, option: nfa, present: [director-adults, icb-chief-nurse, detective-inspector] }

# Meetings, agendas and recurring tasks outside individual reviews

  programme-of-the-partnership:
    name: The partnership meets in four set months each year, and in person once a year
    rules: [MK-D-03, MK-D-04, MK-D-02]
    rows:
      - { when: { at: 2025-08-04, held: { mktsp: [2024-10-16 online, 2025-01-15 online, 2025-04-16 online, 2025-07-16 online] } }, then: { programme: { MK-D-03: by 2025-10-31, MK-D-04: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, held: { mktsp: [2024-10-16 online, 2025-01-15, 2025-04-16 online, 2025-07-16 online, 2025-10-15 online] } }, then: { programme: { MK-D-03: set 2025-10-31, MK-D-04: kept } } }
      - { when: { at: 2025-11-03, held: { mktsp: [2024-10-16 online, 2025-04-16 online, 2025-08-20] } }, then: { programme: { MK-D-03: "missed 2025-01-31, missed 2025-07-31, missed 2025-10-31, by 2026-01-31", MK-D-04: kept } } }

  programme-of-the-lead-partners:
    name: The Lead Safeguarding Partners meet at least once a year
    rules: [MK-D-01]
    rows:
      - { when: { at: 2025-08-04, held: { lsp: 2024-12-10 } }, then: { programme: { MK-D-01: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, held: { lsp: 2025-06-10 } }, then: { programme: { MK-D-01: kept } } }

  programme-of-the-groups:
    name: How often the Review, Assurance, Delivery and Child Death Groups meet
    rules: [MK-D-14, MK-D-15, MK-D-16, MK-D-17, MK-G-16]
    rows:
      - { when: { at: 2025-12-01, held: { review-group: [2025-01-21, 2025-03-18, 2025-05-20, 2025-07-22, 2025-09-16] } }, then: { programme: { MK-D-16: by 2025-12-31 } } }
      - { when: { at: 2025-12-01, held: { review-group: [2025-01-21, 2025-03-18, 2025-05-20, 2025-07-22, 2025-09-16, 2025-11-18] } }, then: { programme: { MK-D-16: kept } } }
      - { when: { at: 2025-12-01, held: { assurance: [2025-01-21, 2025-03-18, 2025-05-20, 2025-07-22, 2025-09-16] } }, then: { programme: { MK-D-14: by 2025-12-31 } } }
      - { when: { at: 2025-12-01, held: { assurance: [2025-01-21, 2025-03-18, 2025-05-20, 2025-07-22, 2025-09-16, 2025-11-18] } }, then: { programme: { MK-D-14: kept } } }
      - { when: { at: 2025-12-01, held: { child-death: [2025-01-21, 2025-04-22, 2025-07-22] } }, then: { programme: { MK-D-17: by 2025-12-31 } } }
      - { when: { at: 2025-12-01, held: { child-death: [2025-01-21, 2025-04-22, 2025-07-22, 2025-10-21] } }, then: { programme: { MK-D-17: kept } } }
      - { when: { at: 2024-12-02, held: { delivery: [2024-10-15] } }, then: { programme: { MK-D-15: "missed 2024-11-30, by 2024-12-31" } } }
      - { when: { at: 2024-12-16, held: { delivery: [2024-10-15, 2024-11-12, 2024-12-10] } }, then: { programme: { MK-D-15: kept } } }

  programme-of-the-council-committees:
    name: The Community Safety Partnership meets in three set months; the Health and Care Partnership meets four times a year, usually in set months
    rules: [MK-D-05, MK-D-10]
    rows:
      - { when: { at: 2025-08-04, held: { csp: [2024-11-12, 2025-03-11, 2025-07-15] } }, then: { programme: { MK-D-05: by 2025-11-30 } } }
      - { when: { at: 2025-08-04, held: { csp: [2024-12-10, 2025-02-11, 2025-08-12] } }, then: { programme: { MK-D-05: "missed 2024-11-30, missed 2025-03-31, missed 2025-07-31, by 2025-11-30" } } }
      - { when: { at: 2025-12-30, held: { hcp: [2024-12-10, 2025-03-11, 2025-06-10, 2025-09-09] } }, then: { programme: { MK-D-10: "by 2025-12-31, by 2025-12-31" } } }
      - { when: { at: 2025-12-30, held: { hcp: [2024-12-10, 2025-03-11, 2025-07-15, 2025-09-09, 2025-12-09] } }, then: { programme: { MK-D-10: "kept, unusual 2025-06-30, by 2026-03-31" } } }
      - { when: { at: 2025-12-30, held: { hcp: [2024-11-12, 2025-02-11, 2025-07-15, 2025-08-12, 2025-11-11] } }, then: { programme: { MK-D-10: "kept, unusual 2024-12-31, unusual 2025-03-31, unusual 2025-06-30, unusual 2025-09-30, by 2025-12-31" } } }

  agendas:
    name: Standing agenda items for the partnership and the Community Safety Partnership, and which are public
    rules: [MK-D-06, MK-D-07, MK-D-18]
    rows:
      - { when: { at: 2026-07-14, held: {} }, then: { agenda: { mktsp: [training], csp: [held in public, plan-progress public, youth-justice public, homicide-reviews exempt] } } }
      - { when: { at: 2026-11-10, held: {} }, then: { agenda: { mktsp: [training], csp: [held in public, plan-progress public, assessment public, homicide-reviews exempt] } } }
      - { when: { at: 2027-03-09, held: {} }, then: { agenda: { csp: [held in public, plan-agreed public, homicide-reviews exempt] } } }

  what-the-scrutineer-owes:
    name: The scrutineer audits the rapid reviews and carries out a scrutiny exercise, each once a year
    rules: [MK-Q-01, MK-Q-02]
    rows:
      - { when: { at: 2025-08-04, fulfil: { rapid-review-audit: 2024-12-02, scrutiny-exercise: 2024-12-02 } }, then: { duties: { rapid-review-audit: by 2025-12-31, scrutiny-exercise: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { rapid-review-audit: 2025-07-01, scrutiny-exercise: 2025-02-03 } }, then: { duties: { rapid-review-audit: kept, scrutiny-exercise: kept } } }

  highlight-reports:
    name: Each working group sends a highlight report every quarter
    rules: [MK-N-10, MK-A-09]
    rows:
      - { when: { at: 2024-11-04, fulfil: { review-highlights: 2024-10-07 } }, then: { duties: { review-highlights: kept, assurance-highlights: by 2024-12-31, delivery-highlights: by 2024-12-31, child-death-highlights: by 2024-12-31 } } }
      - { when: { at: 2025-01-06, fulfil: { assurance-highlights: 2024-10-07, delivery-highlights: 2024-10-07, child-death-highlights: 2024-10-07 } }, then: { duties: { review-highlights: "missed 2024-12-31, by 2025-03-31", assurance-highlights: by 2025-03-31, delivery-highlights: by 2025-03-31, child-death-highlights: by 2025-03-31 } } }

  yearly-duties-of-the-partnership:
    name: The partnership agrees its contributions and priorities each year
    rules: [MK-R-01, MK-U-04]
    rows:
      - { when: { at: 2025-08-04, fulfil: { yearly-contributions: 2024-12-02, strategic-priorities: 2024-12-02 } }, then: { duties: { yearly-contributions: by 2025-12-31, strategic-priorities: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { yearly-contributions: 2025-07-01, strategic-priorities: 2025-07-01 } }, then: { duties: { yearly-contributions: kept, strategic-priorities: kept } } }

  yearly-duties-of-assurance:
    name: The Assurance Group hears about serious violence, domestic abuse and rough sleeping each year
    rules: [MK-Q-12, MK-Q-13]
    rows:
      - { when: { at: 2025-08-04, fulfil: { serious-violence-update: 2024-12-02, domestic-abuse-update: 2024-12-02, rough-sleeping-assurance: 2024-12-02 } }, then: { duties: { serious-violence-update: by 2025-12-31, domestic-abuse-update: by 2025-12-31, rough-sleeping-assurance: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { serious-violence-update: 2025-07-01, domestic-abuse-update: 2025-07-01, rough-sleeping-assurance: 2025-07-01 } }, then: { duties: { serious-violence-update: kept, domestic-abuse-update: kept, rough-sleeping-assurance: kept } } }

  yearly-duties-of-delivery:
    name: The Delivery Group reviews restraint, completes the Section 11 audit and produces the annual report each year
    rules: [MK-Q-09, MK-T-02, MK-U-03]
    rows:
      - { when: { at: 2025-08-04, fulfil: { restraint-reviewed: 2024-12-02, section-11: 2024-12-02, annual-report: 2024-12-02 } }, then: { duties: { restraint-reviewed: by 2025-12-31, section-11: by 2025-12-31, annual-report: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { restraint-reviewed: 2025-07-01, section-11: 2025-07-01, annual-report: 2025-07-01 } }, then: { duties: { restraint-reviewed: kept, section-11: kept, annual-report: kept } } }

  yearly-report-on-child-deaths:
    name: The Child Death Group reports each year
    rules: [MK-Q-14]
    rows:
      - { when: { at: 2025-08-04, fulfil: { child-death-report: 2024-12-02 } }, then: { duties: { child-death-report: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { child-death-report: 2025-07-01 } }, then: { duties: { child-death-report: kept } } }

  one-to-ones:
    name: The scrutineer holds one-to-one meetings each quarter
    rules: [MK-Q-06]
    rows:
      - { when: { at: 2024-11-04, fulfil: { scrutineer-one-to-ones: 2024-10-07 } }, then: { duties: { scrutineer-one-to-ones: kept } } }
      - { when: { at: 2025-01-06, fulfil: { scrutineer-one-to-ones: 2024-10-07 } }, then: { duties: { scrutineer-one-to-ones: by 2025-03-31 } } }

  review-highlight-report-written:
    name: The Review Group attaches its highlight report before the partnership receives it
    rules: [MK-N-10]
    review: review-highlight-report
    given: [{ at: 2026-03-02, by: review-group/health, refer: review-highlight-report }]
    rows:
      - { then: { steps: { written: open, received: waits } } }
      - { when: { by: review-group/health, do: written, without: period-report }, then: { refused: [MK-N-10] } }
      - { when: { by: education, do: written }, then: { refused: [MK-N-10] } }

  review-highlight-report-received:
    name: The partnership receives the Review Group's highlight report or sends it back
    rules: [MK-N-10]
    review: review-highlight-report
    given:
      - { at: 2026-03-02, by: review-group/health, refer: review-highlight-report }
      - { by: review-group/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: met, received: met } } }
      - { when: { decide: received, option: amend, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: open, received: waits } } }
      - { when: { by: education, decide: received, option: received }, then: { refused: [MK-N-10] } }

  review-highlight-report-version:
    name: The decision on the Review Group's highlight report names a version that was attached
    rules: [MK-N-10]
    review: review-highlight-report
    given:
      - { at: 2026-03-02, by: review-group/health, refer: review-highlight-report }
      - { by: review-group/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 1 } } }
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 2 } }, then: { refused: [input] } }

  assurance-highlight-report-written:
    name: The Assurance Group attaches its highlight report before the partnership receives it
    rules: [MK-N-10]
    review: assurance-highlight-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: assurance-highlight-report }]
    rows:
      - { then: { steps: { written: open, received: waits } } }
      - { when: { by: assurance/health, do: written, without: period-report }, then: { refused: [MK-N-10] } }
      - { when: { by: education, do: written }, then: { refused: [MK-N-10] } }

  assurance-highlight-report-received:
    name: The partnership receives the Assurance Group's highlight report or sends it back
    rules: [MK-N-10]
    review: assurance-highlight-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: assurance-highlight-report }
      - { by: assurance/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: met, received: met } } }
      - { when: { decide: received, option: amend, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: open, received: waits } } }
      - { when: { by: education, decide: received, option: received }, then: { refused: [MK-N-10] } }

  assurance-highlight-report-version:
    name: The decision on the Assurance Group's highlight report names a version that was attached
    rules: [MK-N-10]
    review: assurance-highlight-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: assurance-highlight-report }
      - { by: assurance/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 1 } } }
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 2 } }, then: { refused: [input] } }

  delivery-highlight-report-written:
    name: The Delivery Group attaches its highlight report before the partnership receives it
    rules: [MK-N-10]
    review: delivery-highlight-report
    given: [{ at: 2026-03-02, by: delivery/health, refer: delivery-highlight-report }]
    rows:
      - { then: { steps: { written: open, received: waits } } }
      - { when: { by: delivery/health, do: written, without: period-report }, then: { refused: [MK-N-10] } }
      - { when: { by: education, do: written }, then: { refused: [MK-N-10] } }

  delivery-highlight-report-received:
    name: The partnership receives the Delivery Group's highlight report or sends it back
    rules: [MK-N-10]
    review: delivery-highlight-report
    given:
      - { at: 2026-03-02, by: delivery/health, refer: delivery-highlight-report }
      - { by: delivery/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: met, received: met } } }
      - { when: { decide: received, option: amend, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: open, received: waits } } }
      - { when: { by: education, decide: received, option: received }, then: { refused: [MK-N-10] } }

  delivery-highlight-report-version:
    name: The decision on the Delivery Group's highlight report names a version that was attached
    rules: [MK-N-10]
    review: delivery-highlight-report
    given:
      - { at: 2026-03-02, by: delivery/health, refer: delivery-highlight-report }
      - { by: delivery/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 1 } } }
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 2 } }, then: { refused: [input] } }

  child-death-highlight-report-written:
    name: The Child Death Group attaches its highlight report before the partnership receives it
    rules: [MK-N-10]
    review: child-death-highlight-report
    given: [{ at: 2026-03-02, by: child-death/health, refer: child-death-highlight-report }]
    rows:
      - { then: { steps: { written: open, received: waits } } }
      - { when: { by: child-death/health, do: written, without: period-report }, then: { refused: [MK-N-10] } }
      - { when: { by: education, do: written }, then: { refused: [MK-N-10] } }

  child-death-highlight-report-received:
    name: The partnership receives the Child Death Group's highlight report or sends it back
    rules: [MK-N-10]
    review: child-death-highlight-report
    given:
      - { at: 2026-03-02, by: child-death/health, refer: child-death-highlight-report }
      - { by: child-death/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: met, received: met } } }
      - { when: { decide: received, option: amend, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { written: open, received: waits } } }
      - { when: { by: education, decide: received, option: received }, then: { refused: [MK-N-10] } }

  child-death-highlight-report-version:
    name: The decision on the Child Death Group's highlight report names a version that was attached
    rules: [MK-N-10]
    review: child-death-highlight-report
    given:
      - { at: 2026-03-02, by: child-death/health, refer: child-death-highlight-report }
      - { by: child-death/health, do: written }
    rows:
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 1 } } }
      - { when: { decide: received, option: received, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], answers: { period-report: 2 } }, then: { refused: [input] } }

# A death in care that does not lead to a review

  death-in-care-referred:
    name: A death in care can be recorded on its own, and the council only has to send the notification
    rules: [MK-E-04]
    review: death-in-care
    facts: { subject: child, died: yes, looked-after: yes, care-leaver: no, abuse: neither, born: 2012-03-01, died-on: 2026-02-27 }
    rows:
      - { when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { steps: { care-death-notice: open, serious-incident-notification: not asked } } }
      - { facts: { subject: both }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { steps: { care-death-notice: open } } }
      - { name: A care leaver of 24, facts: { subject: adult, looked-after: no, care-leaver: yes, born: 2001-03-01 }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { steps: { care-death-notice: open } } }
      - { name: A care leaver of 25, facts: { subject: adult, looked-after: no, care-leaver: yes, born: 2001-02-27 }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { refused: [MK-E-04], says: refer it for a rapid review } }
      - { name: An adult who was never in care, facts: { subject: adult }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { refused: [MK-E-04] } }
      - { name: A child who was not looked after, facts: { looked-after: no }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { refused: [MK-E-04] } }
      - { name: Nobody died, facts: { died: no }, when: { at: 2026-03-02, by: mkcc, refer: death-in-care }, then: { refused: [MK-E-04] } }

  what-the-national-panel-is-told:
    name: The national Panel is notified of cases that meet the serious incident criteria
    rules: [MK-K-04]
    review: child-rapid-review
    facts: { subject: child, abuse: suspected, died: no, seriously-harmed: yes, place: our-area, normally-resident: no }
    given: [{ at: 2026-03-02, refer: child-rapid-review }]
    rows:
      - { when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: open } } }
      - { facts: { abuse: known }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: open } } }
      - { facts: { died: yes, seriously-harmed: no }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: open } } }
      - { facts: { abuse: neither }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: not asked } } }
      - { facts: { seriously-harmed: no }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: not asked } } }
      - { facts: { place: elsewhere-in-england, normally-resident: yes }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: not asked } } }
      - { facts: { place: outside-england }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: not asked } } }
      - { facts: { place: outside-england, normally-resident: yes }, when: { do: threshold-agreement, answer: panel }, then: { steps: { serious-incident-notification: open } } }

# Agency returns

  one-chronology:
    name: Agencies' chronologies are combined in date order, with their other information alongside
    rules: [MK-L-01, MK-L-05]
    from: child-referred
    given:
      - { at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting }
      - { involve: [tvp, mkuh, education] }
      - { by: tvp, do: agency-information, answer: return, answers: { what-is-known: Two calls came in., chronology: [{ day: 2025-11-20, event: A second call came in. }, { day: 2025-09-01, event: A call came in. }] } }
      - { by: mkuh, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-10-05, event: Seen in a clinic., source: Hospital record }] } }
      - { by: education, do: agency-information, answer: nothing-held }
    then: { entries: { child-chronology: [tvp 2025-09-01, mkuh 2025-10-05, tvp 2025-11-20] }, drawn: { child-chronology: [agency-information tvp, agency-information mkuh, agency-information education] }, marked: { note: none } }

  one-chronology-on-an-adult:
    name: Chronologies are combined in date order for an adult's case
    rules: [MK-L-01, MK-L-05]
    from: adult-referred
    given:
      - { involve: [tvp, cnwl] }
      - { by: tvp, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-11-20, event: A call came in. }] } }
      - { by: cnwl, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-09-01, event: A first visit. }] } }
    then: { entries: { adult-chronology: [cnwl 2025-09-01, tvp 2025-11-20] } }

  one-chronology-on-a-death:
    name: Chronologies are combined in date order for a domestic homicide
    rules: [MK-L-01, MK-L-05]
    from: death-referred
    given:
      - { involve: [tvp, cnwl] }
      - { by: tvp, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-11-20, event: A call came in. }] } }
      - { by: cnwl, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-09-01, event: A first visit. }] } }
    then: { entries: { death-chronology: [cnwl 2025-09-01, tvp 2025-11-20] } }

  one-chronology-for-an-exercise:
    name: Chronologies are combined in date order for a learning exercise
    rules: [MK-L-01, MK-L-05]
    from: exercise-accepted
    given:
      - { involve: [tvp, cnwl] }
      - { by: tvp, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-11-20, event: A call came in. }] } }
      - { by: cnwl, do: agency-information, answer: return, answers: { chronology: [{ day: 2025-09-01, event: A first visit. }] } }
    then: { entries: { exercise-chronology: [cnwl 2025-09-01, tvp 2025-11-20] } }

  child-full-chronology-entry:
    name: A chronology entry for a child's review can give the time, source and outcome, and whether the person was seen
    rules: [MK-L-01, MK-L-05, MK-M-05]
    from: child-referred
    given: [{ at: 2026-03-03, do: threshold-agreement, answer: strategy-meeting }, { involve: [tvp] }]
    rows:
      - { then: { steps: { papers-sent: open } } }
      - { when: { by: tvp, do: agency-information, answer: return, answers: { what-is-known: Two calls came in., chronology: [{ day: 2025-11-20, time: "14:30", source: Call log, event: A call came in., meaning: An officer visited., subject-seen: yes }] } }, then: { entries: { child-chronology: [tvp 2025-11-20] }, steps: { papers-sent: open } } }

  adult-full-chronology-entry:
    name: A chronology entry for an adult's review can give the time, source and outcome, and whether the person was seen
    rules: [MK-L-01, MK-L-05, MK-M-05]
    from: adult-referred
    given: [{ involve: [tvp] }]
    rows:
      - { then: { steps: { papers-sent: open } } }
      - { when: { by: tvp, do: agency-information, answer: return, answers: { what-is-known: Two calls came in., chronology: [{ day: 2025-11-20, time: "14:30", source: Call log, event: A call came in., meaning: An officer visited., subject-seen: yes }] } }, then: { entries: { adult-chronology: [tvp 2025-11-20] }, steps: { papers-sent: open } } }

  death-full-chronology-entry:
    name: A chronology entry for a domestic homicide review can give the time, source and outcome, and whether the person was seen
    rules: [MK-L-01, MK-L-05, MK-M-05]
    from: death-referred
    given: [{ involve: [tvp] }]
    rows:
      - { then: { steps: { papers-sent: open } } }
      - { when: { by: tvp, do: agency-information, answer: return, answers: { what-is-known: Two calls came in., chronology: [{ day: 2025-11-20, time: "14:30", source: Call log, event: A call came in., meaning: An officer visited., subject-seen: yes }] } }, then: { entries: { death-chronology: [tvp 2025-11-20] }, steps: { papers-sent: open } } }

  exercise-full-chronology-entry:
    name: A chronology entry for a learning exercise can give the same details
    rules: [MK-L-01, MK-L-05]
    from: exercise-accepted
    given: [{ involve: [tvp] }]
    when: { by: tvp, do: agency-information, answer: return, answers: { what-is-known: Two calls came in., chronology: [{ day: 2025-11-20, time: "14:30", source: Call log, event: A call came in., meaning: An officer visited., subject-seen: yes }] } }
    then: { entries: { exercise-chronology: [tvp 2025-11-20] } }

  of-value-to-the-partnership:
    name: After a single-agency review, the agency says whether the partnership can learn from it, and its report is then presented
    rules: [MK-F-13, MK-F-14]
    review: single-agency-learning
    facts: { subject: adult }
    given:
      - { at: 2026-03-02, by: mkuh, refer: single-agency-learning }
      - { involve: [mkuh] }
    rows:
      - { when: { do: presented }, then: { refused: [MK-F-14] } }
      - { when: { by: mkuh, do: threshold-considered, answer: not-met, without: of-value }, then: { refused: [MK-F-13] } }
      - { when: { by: mkuh, do: threshold-considered, answer: not-met, answers: { of-value: yes } }, then: { steps: { presented: open }, tells: { presented: [Assurance Group] } } }
      - { when: { by: mkuh, do: threshold-considered, answer: statutory-review, without: of-value }, then: { steps: { presented: open } } }

  single-agency-report-presented:
    name: The team records that a single-agency report was presented, or that it was not needed
    rules: [MK-F-12, MK-F-14]
    review: single-agency-learning
    facts: { subject: adult }
    given:
      - { at: 2026-03-02, by: mkuh, refer: single-agency-learning }
      - { involve: [mkuh] }
      - { by: mkuh, do: threshold-considered, answer: learning-exercise }
    rows:
      - { when: { do: presented, answer: presented }, then: { steps: { presented: met } } }
      - { when: { do: presented, answer: not-needed }, then: { steps: { presented: met } } }
      - { when: { by: mkuh, do: referred-on }, then: { steps: { referred-on: met } } }

  referrer-hears-from-the-chair:
    name: The chair replies to the agency that referred a case for a learning exercise, whether or not it is accepted
    rules: [MK-K-10]
    from: exercise-referred
    rows:
      - { when: { by: mkuh-head-of-safeguarding, do: referrer-answered }, then: { refused: [MK-K-10] } }
      - { when: { by: mkuh-head-of-safeguarding, decide: suitability, option: declined }, then: { steps: { referrer-answered: open }, tells: { referrer-answered: [the agency that referred] } } }
      - { when: { by: mkuh-head-of-safeguarding, decide: suitability, option: accepted }, then: { steps: { referrer-answered: open } } }

# Action plans: contents, owners and progress reports

  plan-is-smart:
    name: After a child's review, each action has an owner, a measure and a due date, and the Review Group agrees the plan
    rules: [MK-N-01, MK-N-08]
    from: report-signed-off
    rows:
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { smart: no } }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { steps: { action-plan: met } } }
      - { when: { decide: action-plan, option: signed-off, by: mk-together-team }, then: { refused: [MK-I-10] } }

  no-empty-plan:
    name: The Review Group cannot sign off a plan that has no actions
    rules: [MK-N-01, MK-N-08]
    from: report-signed-off
    when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }
    then: { refused: [MK-N-08] }

  plan-handed-over:
    name: The Delivery Group reports on the plan only after taking it over
    rules: [MK-N-02, MK-N-04, MK-N-05]
    from: report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }]
    rows:
      - { when: { by: delivery/health, do: progress-reported }, then: { refused: [MK-N-04] } }
      - { when: { do: learning }, then: { steps: { progress-reported: open, practice-tested: waits }, tells: { learning: [Delivery Group], progress-reported: [Assurance Group] } } }

  practice-tested:
    name: The Assurance Group receives a progress report on the actions, then decides what to test
    rules: [MK-I-12, MK-N-04, MK-N-05]
    from: report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }, { do: learning }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { refused: [MK-I-12] } }
      - { when: { by: delivery/health, do: progress-reported }, then: { steps: { practice-tested: open } } }
      - { when: { by: review-group/health, do: progress-reported }, then: { refused: [MK-N-04] } }

  what-is-tested:
    name: The Assurance Group records what will be tested, and how
    rules: [MK-I-12]
    from: report-signed-off
    given: [{ reach: practice-tested }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { practice-tested: met } } }
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police], without: what-is-tested }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  no-plan-no-progress:
    name: If no actions are needed, no progress report is required
    rules: [MK-N-04]
    from: report-signed-off
    given: [{ decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { steps: { progress-reported: not asked, practice-tested: not asked } }

  child-plan-accepted:
    name: Owners are asked to accept actions from a child's review only if there is a plan
    rules: [MK-N-11]
    from: report-signed-off
    given: [{ add: [recommendation, action] }]
    rows:
      - { then: { steps: { actions-accepted: waits } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: open } } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: not asked } } }

  child-progress-every-three-months:
    name: Progress after a child's review is first due three months after the plan is handed over
    rules: [MK-N-04]
    from: report-signed-off
    given: [{ reach: learning }]
    when: { at: 2026-05-12, do: learning }
    then: { due: { MK-N-04: 2026-08-12 } }

  child-practice-unchanged:
    name: If practice is unchanged after a child's review, the Assurance Group decides what to do and says why
    rules: [MK-I-12]
    from: report-signed-off
    given: [{ add: unchanged result }]
    rows:
      - { then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }
      - { when: { decide: recommendation-reconsidered, option: further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police], without: response-reasons }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  adult-plan-is-smart:
    name: After an adult's review, each action has an owner, a measure and a due date, and the Review Group agrees the plan
    rules: [MK-N-01, MK-N-08]
    from: adult-report-signed-off
    rows:
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { smart: no } }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { steps: { action-plan: met } } }
      - { when: { decide: action-plan, option: signed-off, by: mk-together-team }, then: { refused: [MK-I-10] } }

  adult-plan-handed-over:
    name: The Delivery Group reports on the plan only after taking it over
    rules: [MK-N-02, MK-N-04, MK-N-05]
    from: adult-report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }]
    rows:
      - { when: { by: delivery/health, do: progress-reported }, then: { refused: [MK-N-04] } }
      - { when: { do: learning }, then: { steps: { progress-reported: open, practice-tested: waits }, tells: { learning: [Delivery Group], progress-reported: [Assurance Group] } } }

  adult-practice-tested:
    name: The Assurance Group receives a progress report on the actions, then decides what to test
    rules: [MK-I-12, MK-N-04, MK-N-05]
    from: adult-report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }, { do: learning }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { refused: [MK-I-12] } }
      - { when: { by: delivery/health, do: progress-reported }, then: { steps: { practice-tested: open } } }
      - { when: { by: review-group/health, do: progress-reported }, then: { refused: [MK-N-04] } }

  adult-what-is-tested:
    name: The Assurance Group records what will be tested, and how
    rules: [MK-I-12]
    from: adult-report-signed-off
    given: [{ reach: practice-tested }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { practice-tested: met } } }
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police], without: what-is-tested }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  adult-no-plan-no-progress:
    name: If no actions are needed, no progress report is required
    rules: [MK-N-04]
    from: adult-report-signed-off
    given: [{ decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { steps: { progress-reported: not asked, practice-tested: not asked } }

  adult-plan-accepted:
    name: Owners are asked to accept actions from an adult's review only if there is a plan
    rules: [MK-N-11]
    from: adult-report-signed-off
    given: [{ add: [recommendation, action] }]
    rows:
      - { then: { steps: { actions-accepted: waits } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: open } } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: not asked } } }

  adult-progress-every-three-months:
    name: Progress after an adult's review is first due three months after the plan is handed over
    rules: [MK-N-04]
    from: adult-report-signed-off
    given: [{ reach: learning }]
    when: { at: 2026-05-12, do: learning }
    then: { due: { MK-N-04: 2026-08-12 } }

  adult-practice-unchanged:
    name: If practice is unchanged after an adult's review, the Assurance Group decides what to do and says why
    rules: [MK-I-12]
    from: adult-report-signed-off
    given: [{ add: unchanged result }]
    rows:
      - { then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }
      - { when: { decide: recommendation-reconsidered, option: further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police], without: response-reasons }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  death-plan-is-smart:
    name: After a domestic homicide review, each action has an owner, a measure and a due date, and the Review Group agrees the plan
    rules: [MK-N-01, MK-N-08]
    from: death-report-signed-off
    rows:
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { smart: no } }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { refused: [MK-N-08] } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: smart }, then: { steps: { action-plan: met } } }
      - { when: { decide: action-plan, option: signed-off, by: mk-together-team }, then: { refused: [MK-I-10] } }

  death-plan-handed-over:
    name: The Delivery Group reports on the plan only after taking it over
    rules: [MK-N-02, MK-N-04, MK-N-05]
    from: death-report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { actions-with-dasp: no } }, { by: review-group/health, do: learning-bulletin }]
    rows:
      - { when: { by: delivery/health, do: progress-reported }, then: { refused: [MK-N-04] } }
      - { when: { do: learning }, then: { steps: { progress-reported: open, practice-tested: waits, dasp-reports: not asked }, tells: { learning: [Delivery Group], progress-reported: [Assurance Group] } } }

  death-practice-tested:
    name: The Assurance Group receives a progress report on the actions, then decides what to test
    rules: [MK-I-12, MK-N-04, MK-N-05]
    from: death-report-signed-off
    given: [{ decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }, { do: learning }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { refused: [MK-I-12] } }
      - { when: { by: delivery/health, do: progress-reported }, then: { steps: { practice-tested: open } } }
      - { when: { by: review-group/health, do: progress-reported }, then: { refused: [MK-N-04] } }

  death-what-is-tested:
    name: The Assurance Group records what will be tested, and how
    rules: [MK-I-12]
    from: death-report-signed-off
    given: [{ reach: practice-tested }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { practice-tested: met } } }
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police], without: what-is-tested }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  death-no-plan-no-progress:
    name: If no actions are needed, no progress report is required
    rules: [MK-N-04]
    from: death-report-signed-off
    given: [{ decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, { by: review-group/health, do: learning-bulletin }]
    when: { do: learning }
    then: { steps: { progress-reported: not asked, practice-tested: not asked, dasp-reports: not asked } }

  death-plan-accepted:
    name: Owners are asked to accept actions from a domestic homicide review only if there is a plan
    rules: [MK-N-11]
    from: death-report-signed-off
    given: [{ add: [recommendation, action] }]
    rows:
      - { then: { steps: { actions-accepted: waits } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: open } } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { actions-accepted: not asked } } }

  death-progress-every-three-months:
    name: Progress after a domestic homicide review is first due three months after the plan is handed over
    rules: [MK-N-04]
    from: death-report-signed-off
    given: [{ reach: learning }]
    when: { at: 2026-05-12, do: learning }
    then: { due: { MK-N-04: 2026-08-12 } }

  death-practice-unchanged:
    name: If practice is unchanged after a domestic homicide review, the Assurance Group decides what to do and says why
    rules: [MK-I-12]
    from: death-report-signed-off
    given: [{ add: unchanged result }]
    rows:
      - { then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }
      - { when: { decide: recommendation-reconsidered, option: further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police], without: response-reasons }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  actions-with-the-domestic-abuse-board:
    name: The domestic abuse board reports to the Delivery Group on the actions that sit with it
    rules: [MK-N-06, MK-N-07, MK-A-37]
    from: death-report-signed-off
    rows:
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { actions-with-dasp: yes } }, then: { steps: { dasp-reports: open }, tells: { dasp-reports: [Delivery Group] } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { actions-with-dasp: no } }, then: { steps: { dasp-reports: not asked } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: actions-with-dasp }, then: { refused: [MK-N-08] } }

  domestic-abuse-board-reports:
    name: The domestic abuse board first reports three months after the plan is agreed, and only if it holds actions
    rules: [MK-N-06, MK-N-07]
    from: death-report-signed-off
    given: [{ at: 2026-05-05, add: [recommendation, action] }]
    rows:
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], answers: { actions-with-dasp: yes } }, then: { due: { MK-N-07: 2026-08-05 } } }
      - { when: { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police], without: actions-with-dasp }, then: { steps: { dasp-reports: not asked } } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police], without: actions-with-dasp }, then: { steps: { dasp-reports: not asked } } }

  domestic-abuse-board-without-a-plan:
    name: The domestic abuse board has nothing to report until there is a plan
    rules: [MK-N-07]
    from: death-report-signed-off
    given: [{ facts: { actions-with-dasp: yes } }]
    rows:
      - { then: { steps: { dasp-reports: waits } } }
      - { when: { decide: action-plan, option: no-actions, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { dasp-reports: not asked } } }

  owners-accept-their-actions:
    name: Once the plan is agreed, the owner of each action accepts it
    rules: [MK-N-11]
    from: report-signed-off
    given: [{ add: [recommendation, action, action] }, { decide: action-plan, option: signed-off, present: [review-group/council-adults, review-group/health, review-group/police] }, { add: accepted action }]
    rows:
      - { then: { steps: { actions-accepted: open } } }
      - { when: { add: accepted action }, then: { steps: { actions-accepted: met } } }

  actions-on-the-agenda:
    name: Delivery takes the overdue actions at every meeting, and Assurance the open ones
    rules: [MK-N-03, MK-N-05]
    when: { at: 2026-07-14, held: {} }
    then: { agenda: { delivery: [overdue-actions], assurance: [action-plans] } }

  bereaved-family-supported:
    name: A bereaved family has a key worker, and each relative is offered support
    rules: [MK-S-03]
    review: child-death-review
    facts: { subject: child, birth: live, normally-resident: yes, place-of-death: abroad, agreed-with-partnership: no }
    given: [{ refer: child-death-review }, { add: [family member, family member] }, { contact: family-supported, with: first }]
    rows:
      - { then: { steps: { key-worker-named: open, family-supported: open } } }
      - { when: { contact: family-supported, with: second, result: declined }, then: { steps: { family-supported: met } } }

  scrutineer-gives-a-view:
    name: The scrutineer gives the Lead Safeguarding Partners a view of an unresolved difference
    rules: [MK-J-05]
    from: difference-raised
    given: [{ do: senior-management, answer: not-resolved }, { by: mktsp/mental-health, do: representative, answer: not-resolved }]
    rows:
      - { when: { by: safeguarding-scrutineer, do: scrutineer-view }, then: { steps: { scrutineer-view: met } } }
      - { when: { by: cnwl, do: scrutineer-view }, then: { refused: [MK-J-05] } }

  scrutineer-view-only-if-unresolved:
    name: The scrutineer's view is not needed if the representatives resolve the difference
    rules: [MK-J-05]
    from: difference-raised
    given: [{ do: senior-management, answer: not-resolved }]
    when: { by: mktsp/mental-health, do: representative, answer: resolved }
    then: { steps: { scrutineer-view: not asked } }

  scrutineer-view-in-words:
    name: The scrutineer's view must be written down
    rules: [MK-J-05]
    from: difference-raised
    given: [{ reach: scrutineer-view }]
    when: { do: scrutineer-view, without: scrutineer-advice }
    then: { refused: [MK-J-05] }

  family-is-engaged:
    name: A review names one family contact, and shows each relative the report
    rules: [MK-B-10, MK-S-01]
    from: report-signed-off
    given: [{ add: [family member, family member] }, { contact: family-shown-report, with: first }]
    rows:
      - { then: { steps: { family-contact-named: open, family-shown-report: open, family-told-date: waits } } }
      - { when: { do: family-contact-named }, then: { steps: { family-contact-named: met } } }
      - { when: { contact: family-shown-report, with: second, result: could not be reached }, then: { steps: { family-shown-report: met } } }

  promise-to-the-family:
    name: A promise to the family is due on the date agreed with them
    rules: [MK-S-01]
    from: child-referred
    given: [{ add: family member }]
    rows:
      - { then: { steps: { family-promises: not asked } } }
      - { when: { add: promise }, then: { steps: { family-promises: open }, due: { MK-S-01: 2026-03-09 } } }

  impact-is-checked:
    name: A completed action is checked, and goes back to the group if practice is unchanged
    rules: [MK-I-12]
    from: report-signed-off
    rows:
      - { when: { add: action }, then: { steps: { impact-checked: not asked } } }
      - { when: { add: completed action }, then: { steps: { impact-checked: open, recommendation-reconsidered: not asked } } }
      - { when: { add: improved result }, then: { steps: { impact-checked: met, recommendation-reconsidered: not asked } } }
      - { when: { add: unchanged result }, then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }

  partners-respond-to-scrutiny:
    name: The partners must respond once the scrutineer's recommendations are listed
    rules: [MK-O-09]
    review: scrutiny-learning
    given: [{ refer: scrutiny-learning }]
    when: { do: recommendations-listed }
    then: { steps: { partners-respond: open, progress-reported: waits } }

  scrutiny-progress:
    name: Progress is first due three months after the partners respond to the scrutineer's recommendations
    rules: [MK-O-09]
    review: scrutiny-learning
    given: [{ refer: scrutiny-learning }, { do: recommendations-listed }]
    when: { at: 2026-04-15, decide: partners-respond, option: agreed, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }
    then: { steps: { progress-reported: open }, due: { MK-O-09: 2026-07-15 } }

  scrutiny-practice-unchanged:
    name: If practice is unchanged after a scrutiny exercise, the partnership decides what to do and says why
    rules: [MK-O-09]
    review: scrutiny-learning
    given: [{ refer: scrutiny-learning }, { reach: progress-reported }, { add: unchanged result }]
    rows:
      - { then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }
      - { when: { decide: recommendation-reconsidered, option: further-action, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: response-reasons }, then: { marked: { note: [MK-C-01, MK-O-09] } } }

  exercise-plan-followed:
    name: After a learning exercise, progress is reported only if there is a plan
    rules: [MK-N-04, MK-I-12]
    from: exercise-accepted
    given: [{ reach: learning }]
    rows:
      - { when: { do: learning, answer: plan }, then: { steps: { progress-reported: open, practice-tested: waits }, tells: { progress-reported: [Assurance Group] } } }
      - { when: { do: learning, answer: no-plan }, then: { steps: { progress-reported: not asked, practice-tested: not asked } } }

  exercise-what-is-tested:
    name: After a learning exercise, the decision on what to test follows the progress report
    rules: [MK-I-12]
    from: exercise-accepted
    given: [{ reach: progress-reported }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { refused: [MK-I-12] } }
      - { when: { by: delivery/health, do: progress-reported }, then: { steps: { practice-tested: open } } }

  exercise-plan-accepted:
    name: After a learning exercise, owners accept their actions and progress is due three months after the handover
    rules: [MK-N-04, MK-N-11]
    from: exercise-accepted
    given: [{ reach: learning }, { add: [recommendation, action] }]
    rows:
      - { when: { at: 2026-05-12, do: learning, answer: plan }, then: { steps: { actions-accepted: open }, due: { MK-N-04: 2026-08-12 } } }
      - { when: { do: learning, answer: no-plan }, then: { steps: { actions-accepted: not asked } } }

  exercise-testing-recorded:
    name: After a learning exercise, the Assurance Group records what will be tested, and how
    rules: [MK-I-12]
    from: exercise-accepted
    given: [{ reach: practice-tested }]
    rows:
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { practice-tested: met, agency-information: not asked } } }
      - { when: { decide: practice-tested, option: decided, present: [assurance/council-adults, assurance/health, assurance/police], without: what-is-tested }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  exercise-practice-unchanged:
    name: If practice is unchanged after a learning exercise, the Assurance Group decides what to do and says why
    rules: [MK-I-12]
    from: exercise-accepted
    given: [{ reach: progress-reported }, { add: unchanged result }]
    rows:
      - { then: { steps: { impact-checked: met, recommendation-reconsidered: open } } }
      - { when: { decide: recommendation-reconsidered, option: further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { recommendation-reconsidered: met } } }
      - { when: { decide: recommendation-reconsidered, option: no-further-action, present: [assurance/council-adults, assurance/health, assurance/police], without: response-reasons }, then: { marked: { note: [MK-C-08, MK-I-12] } } }

  risk-opened:
    name: A member of the Assurance Group adds a risk, which is due for review on the date given
    rules: [MK-Q-10]
    review: assurance-risk
    when: { at: 2026-03-02, by: assurance/health, refer: assurance-risk, answers: { next-review: 2026-06-30 } }
    then: { due: { MK-Q-10: 2026-06-30 }, opens for: [assurance/police, mktsp/fire], closed to: [delivery/police] }

  risk-escalated:
    name: A risk that has been scored again is kept, escalated or closed
    rules: [MK-Q-10]
    from: risk-opened
    given: [{ at: 2026-06-01, by: assurance/police, do: rescore, answers: { next-review: 2026-09-30 } }]
    rows:
      - { when: { decide: next-step, option: keep }, then: { steps: { rescore: open }, due: { MK-Q-10: 2026-09-30 } } }
      - { when: { decide: next-step, option: escalate }, then: { steps: { escalation: open } } }
      - { when: { decide: next-step, option: close }, then: { steps: { escalation: not asked } } }

  assurance-risk-described:
    name: A risk on the Assurance Group's register has an owner, scores from 1 to 5, controls and a review date
    rules: [MK-Q-10]
    review: assurance-risk
    rows:
      - { when: { by: assurance/health, refer: assurance-risk, without: risk-description }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, without: risk-owner }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, without: likelihood }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, without: severity }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, without: controls }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, without: next-review }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { likelihood: 1, severity: 5 } } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { likelihood: 2, severity: 4 } } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { likelihood: 3, severity: 3 } } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { likelihood: 4, severity: 2 } } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { likelihood: 5, severity: 1 } } }
      - { when: { by: assurance/health, refer: assurance-risk, answers: { related-cases: MK-2026-0001 } } }
      - { when: { by: education, refer: assurance-risk }, then: { refused: [MK-Q-10] } }

  assurance-risk-scored-again:
    name: The Assurance Group scores a risk again, and updates its controls and review date
    rules: [MK-Q-10]
    review: assurance-risk
    given: [{ at: 2026-03-02, by: assurance/health, refer: assurance-risk, answers: { next-review: 2026-06-30 } }]
    rows:
      - { then: { steps: { rescore: open, next-step: waits, escalation: waits }, due: { MK-Q-10: 2026-06-30 } } }
      - { when: { by: assurance/health, do: rescore, without: likelihood }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, do: rescore, without: severity }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, do: rescore, without: controls }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, do: rescore, without: next-review }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, do: rescore, answers: { likelihood: 1, severity: 5 } } }
      - { when: { by: assurance/health, do: rescore, answers: { likelihood: 2, severity: 4 } } }
      - { when: { by: assurance/health, do: rescore, answers: { likelihood: 3, severity: 3 } } }
      - { when: { by: assurance/health, do: rescore, answers: { likelihood: 4, severity: 2 } } }
      - { when: { by: assurance/health, do: rescore, answers: { likelihood: 5, severity: 1 } } }
      - { when: { by: education, do: rescore }, then: { refused: [MK-Q-10] } }

  assurance-risk-next-step:
    name: The chair of the Assurance Group gives reasons for escalating or closing a risk, but not for keeping it
    rules: [MK-Q-10]
    review: assurance-risk
    given:
      - { at: 2026-03-02, by: assurance/health, refer: assurance-risk, answers: { next-review: 2026-06-30 } }
      - { by: assurance/health, do: rescore, answers: { next-review: 2026-09-30 } }
    rows:
      - { when: { decide: next-step, option: keep, without: risk-reasons }, then: { steps: { rescore: open, next-step: waits } } }
      - { when: { decide: next-step, option: escalate, without: risk-reasons }, then: { refused: [MK-Q-10] } }
      - { when: { decide: next-step, option: close, without: risk-reasons }, then: { refused: [MK-Q-10] } }
      - { when: { decide: next-step, option: escalate }, then: { steps: { escalation: open } } }
      - { when: { decide: next-step, option: close }, then: { steps: { escalation: not asked } } }
      - { when: { by: assurance/health, decide: next-step, option: close }, then: { refused: [MK-Q-10] } }

  assurance-risk-with-the-partnership:
    name: The partnership gives its direction on a risk escalated by the Assurance Group, and returns or closes it
    rules: [MK-Q-10]
    review: assurance-risk
    given:
      - { at: 2026-03-02, by: assurance/health, refer: assurance-risk, answers: { next-review: 2026-06-30 } }
      - { by: assurance/health, do: rescore, answers: { next-review: 2026-09-30 } }
      - { decide: next-step, option: escalate }
    rows:
      - { when: { decide: escalation, option: back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: risk-direction }, then: { refused: [MK-Q-10] } }
      - { when: { decide: escalation, option: back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { rescore: open, escalation: waits } } }
      - { when: { decide: escalation, option: close, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { rescore: met, escalation: met } } }

  data-set-returned:
    name: Each agency returns its figures for the quarter, and the Assurance Group considers them
    rules: [MK-Q-10]
    review: partnership-data-set
    given:
      - { at: 2026-04-02, by: assurance/health, refer: partnership-data-set, answers: { quarter-ended-on: 2026-03-31, figures-due: 2026-04-30 } }
      - { involve: [probation] }
      - { do: figures-requested }
    rows:
      - { then: { steps: { figures: open }, due: { MK-Q-10: 2026-04-30 } } }
      - { when: { by: probation, do: figures, answers: { child-concerns: 12, adult-concerns: none } }, then: { steps: { figures: met, figures-considered: open } } }
      - { when: { by: probation, do: figures, without: child-concerns }, then: { refused: [MK-Q-10] } }

  data-set-opened:
    name: The data set names its quarter and the date that figures are due
    rules: [MK-Q-10]
    review: partnership-data-set
    rows:
      - { when: { by: assurance/health, refer: partnership-data-set, without: quarter-ended-on }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: partnership-data-set, without: figures-due }, then: { refused: [MK-Q-10] } }
      - { when: { by: assurance/health, refer: partnership-data-set }, then: { steps: { figures-requested: open, figures: waits, figures-considered: waits } } }

  data-set-measures:
    name: An agency answers all four measures, and can explain any change
    rules: [MK-Q-10]
    review: partnership-data-set
    given:
      - { at: 2026-04-02, by: assurance/health, refer: partnership-data-set, answers: { quarter-ended-on: 2026-03-31, figures-due: 2026-04-30 } }
      - { involve: [probation] }
      - { do: figures-requested }
    rows:
      - { when: { by: probation, do: figures, without: adult-concerns }, then: { refused: [MK-Q-10] } }
      - { when: { by: probation, do: figures, without: escalations }, then: { refused: [MK-Q-10] } }
      - { when: { by: probation, do: figures, without: staff-trained }, then: { refused: [MK-Q-10] } }
      - { when: { by: probation, do: figures, answers: { figures-explained: A new team started. } }, then: { drawn: { quarterly-figures: [referral icb, figures probation] } } }

  data-set-considered:
    name: The Assurance Group says what the figures show only when it notes them
    rules: [MK-Q-10]
    review: partnership-data-set
    given:
      - { at: 2026-04-02, by: assurance/health, refer: partnership-data-set, answers: { quarter-ended-on: 2026-03-31, figures-due: 2026-04-30 } }
      - { involve: [probation] }
      - { do: figures-requested }
      - { by: probation, do: figures }
    rows:
      - { when: { decide: figures-considered, option: noted, present: [assurance/council-adults, assurance/health, assurance/police], without: figures-conclusions }, then: { refused: [MK-Q-10] } }
      - { when: { decide: figures-considered, option: noted, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { figures: met, figures-considered: met } } }
      - { then: { options: { figures-considered: [noted, repeat] } } }
      - { when: { decide: figures-considered, option: repeat, present: [assurance/council-adults, assurance/health, assurance/police], without: figures-conclusions } }

  delivery-risk-opened:
    name: The Delivery Group's register says whether a risk is an emerging vulnerability
    rules: [MK-Q-15, MK-U-12]
    review: delivery-risk
    rows:
      - { when: { by: delivery/police, refer: delivery-risk, answers: { risk-kind: emerging } }, then: { steps: { rescore: open } } }
      - { when: { by: delivery/police, refer: delivery-risk, without: risk-kind }, then: { refused: [MK-U-12] } }
      - { when: { by: review-group/police, refer: delivery-risk }, then: { refused: [MK-Q-15] } }

  delivery-risk-described:
    name: A risk on the Delivery Group's register has an owner, scores from 1 to 5, controls and a review date
    rules: [MK-Q-15, MK-U-12]
    review: delivery-risk
    rows:
      - { when: { by: delivery/health, refer: delivery-risk, without: risk-description }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, without: risk-owner }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, without: likelihood }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, without: severity }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, without: controls }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, without: next-review }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { likelihood: 1, severity: 5 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { likelihood: 2, severity: 4 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { likelihood: 3, severity: 3 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { likelihood: 4, severity: 2 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { likelihood: 5, severity: 1 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { related-cases: MK-2026-0001 } } }
      - { when: { by: delivery/health, refer: delivery-risk, answers: { risk-kind: partnership } } }
      - { when: { by: assurance/fire, refer: delivery-risk, answers: { risk-kind: rough-sleeping } } }

  delivery-risk-scored-again:
    name: The Delivery Group scores a risk again, and updates its controls and review date
    rules: [MK-Q-15]
    review: delivery-risk
    given: [{ at: 2026-03-02, by: delivery/health, refer: delivery-risk, answers: { next-review: 2026-06-30 } }]
    rows:
      - { then: { steps: { rescore: open, next-step: waits, escalation: waits }, due: { MK-Q-15: 2026-06-30 } } }
      - { when: { by: delivery/health, do: rescore, without: likelihood }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, do: rescore, without: severity }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, do: rescore, without: controls }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, do: rescore, without: next-review }, then: { refused: [MK-Q-15] } }
      - { when: { by: delivery/health, do: rescore, answers: { likelihood: 1, severity: 5 } } }
      - { when: { by: delivery/health, do: rescore, answers: { likelihood: 2, severity: 4 } } }
      - { when: { by: delivery/health, do: rescore, answers: { likelihood: 3, severity: 3 } } }
      - { when: { by: delivery/health, do: rescore, answers: { likelihood: 4, severity: 2 } } }
      - { when: { by: delivery/health, do: rescore, answers: { likelihood: 5, severity: 1 } } }
      - { when: { by: education, do: rescore }, then: { refused: [MK-Q-15] } }

  delivery-risk-next-step:
    name: The chair of the Delivery Group gives reasons for escalating or closing a risk, but not for keeping it
    rules: [MK-Q-15]
    review: delivery-risk
    given:
      - { at: 2026-03-02, by: delivery/health, refer: delivery-risk, answers: { next-review: 2026-06-30 } }
      - { by: delivery/health, do: rescore, answers: { next-review: 2026-09-30 } }
    rows:
      - { when: { decide: next-step, option: keep, without: risk-reasons }, then: { steps: { rescore: open, next-step: waits } } }
      - { when: { decide: next-step, option: escalate, without: risk-reasons }, then: { refused: [MK-Q-15] } }
      - { when: { decide: next-step, option: close, without: risk-reasons }, then: { refused: [MK-Q-15] } }
      - { when: { decide: next-step, option: escalate }, then: { steps: { escalation: open } } }
      - { when: { decide: next-step, option: close }, then: { steps: { escalation: not asked } } }
      - { when: { by: delivery/health, decide: next-step, option: close }, then: { refused: [MK-Q-15] } }

  delivery-risk-with-the-partnership:
    name: The partnership gives its direction on a risk escalated by the Delivery Group, and returns or closes it
    rules: [MK-Q-15]
    review: delivery-risk
    given:
      - { at: 2026-03-02, by: delivery/health, refer: delivery-risk, answers: { next-review: 2026-06-30 } }
      - { by: delivery/health, do: rescore, answers: { next-review: 2026-09-30 } }
      - { decide: next-step, option: escalate }
    rows:
      - { when: { decide: escalation, option: back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health], without: risk-direction }, then: { refused: [MK-Q-15] } }
      - { when: { decide: escalation, option: back, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { rescore: open, escalation: waits } } }
      - { when: { decide: escalation, option: close, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { rescore: met, escalation: met } } }

  task-group-reports:
    name: A task and finish group reports to the scrutineer by its end date
    rules: [MK-N-12, MK-Q-07]
    review: task-and-finish-group
    given: [{ at: 2026-03-02, by: delivery/police, refer: task-and-finish-group, answers: { group-ends: 2026-09-30 } }]
    rows:
      - { when: { by: delivery/health, do: highlights }, then: { due: { MK-Q-07: 2026-09-30 }, tells: { end-report: [Independent Safeguarding Scrutineer] } } }
      - { when: { by: delivery/health, do: end-report }, then: { steps: { group-closure: open } } }

  task-group-commissioned:
    name: The Delivery Group gives a task and finish group a purpose, a lead and an end date
    rules: [MK-N-12]
    review: task-and-finish-group
    rows:
      - { when: { by: delivery/police, refer: task-and-finish-group, without: group-purpose }, then: { refused: [MK-N-12] } }
      - { when: { by: delivery/police, refer: task-and-finish-group, without: group-lead }, then: { refused: [MK-N-12] } }
      - { when: { by: delivery/police, refer: task-and-finish-group, without: group-ends }, then: { refused: [MK-N-12] } }
      - { when: { by: delivery/police, refer: task-and-finish-group, answers: { related-cases: MK-2026-0001 } }, then: { steps: { group-closure: waits } } }
      - { when: { by: education, refer: task-and-finish-group }, then: { refused: [MK-N-12] } }

  task-group-report-contents:
    name: A task and finish group's reports to the scrutineer cannot be empty
    rules: [MK-Q-07]
    review: task-and-finish-group
    given: [{ at: 2026-03-02, by: delivery/police, refer: task-and-finish-group, answers: { group-ends: 2026-09-30 } }]
    rows:
      - { when: { by: delivery/police, do: highlights, without: group-progress }, then: { refused: [MK-Q-07] } }
      - { when: { by: delivery/police, do: end-report, without: project-report }, then: { refused: [MK-Q-07] } }

  task-group-closure:
    name: A task and finish group finishes, or continues with a new end date
    rules: [MK-N-12, MK-Q-07]
    review: task-and-finish-group
    given:
      - { at: 2026-03-02, by: delivery/police, refer: task-and-finish-group, answers: { group-ends: 2026-09-30 } }
      - { by: delivery/police, do: end-report }
    rows:
      - { when: { decide: group-closure, option: finished, present: [delivery/council-adults, delivery/health, delivery/police], without: group-ends }, then: { steps: { end-report: met, group-closure: met } } }
      - { when: { decide: group-closure, option: continues, present: [delivery/council-adults, delivery/health, delivery/police], without: group-ends }, then: { refused: [MK-N-12] } }
      - { when: { decide: group-closure, option: continues, present: [delivery/council-adults, delivery/health, delivery/police], answers: { group-ends: 2026-12-18 } }, then: { steps: { end-report: open }, due: { MK-Q-07: 2026-12-18 } } }

  task-group-finished:
    name: A group that has finished sends no more highlight reports
    rules: [MK-N-12, MK-Q-07]
    review: task-and-finish-group
    given:
      - { at: 2026-03-02, by: delivery/police, refer: task-and-finish-group, answers: { group-ends: 2026-09-30 } }
      - { by: delivery/police, do: end-report }
      - { decide: group-closure, option: finished, present: [delivery/council-adults, delivery/health, delivery/police] }
    when: { by: delivery/police, do: highlights }
    then: { refused: [MK-N-12] }

  inspection-monitored:
    name: The Assurance Group receives an inspection report and monitors its action plan
    rules: [MK-Q-11]
    review: agency-inspection
    given: [{ at: 2026-03-02, by: assurance/health, refer: agency-inspection }]
    when: { decide: inspection-received, option: monitor, present: [assurance/council-adults, assurance/health, assurance/police], answers: { update-due: 2026-05-29 } }
    then: { steps: { plan-update: open }, due: { MK-Q-11: 2026-05-29 } }

  inspection-logged:
    name: An inspection is logged with the inspectorate, the services inspected and the safeguarding findings
    rules: [MK-Q-11]
    review: agency-inspection
    rows:
      - { when: { by: assurance/health, refer: agency-inspection, without: inspectorate }, then: { refused: [MK-Q-11] } }
      - { when: { by: assurance/health, refer: agency-inspection, without: inspected }, then: { refused: [MK-Q-11] } }
      - { when: { by: assurance/health, refer: agency-inspection, without: inspection-findings }, then: { refused: [MK-Q-11] } }
      - { when: { by: assurance/health, refer: agency-inspection, answers: { judgement: Good, inspection-address: "https://www.example.org/inspection" } } }
      - { when: { by: education, refer: agency-inspection }, then: { refused: [MK-Q-11] } }

  inspection-received:
    name: A date for the next update is needed only if there is an action plan to monitor
    rules: [MK-Q-11]
    review: agency-inspection
    given: [{ at: 2026-03-02, by: assurance/health, refer: agency-inspection }]
    rows:
      - { when: { decide: inspection-received, option: monitor, present: [assurance/council-adults, assurance/health, assurance/police], without: update-due }, then: { refused: [MK-Q-11] } }
      - { when: { decide: inspection-received, option: noted, present: [assurance/council-adults, assurance/health, assurance/police], without: update-due }, then: { steps: { plan-update: not asked, plan-progress: not asked } } }

  inspection-update:
    name: An update describes progress on the inspection action plan
    rules: [MK-Q-11]
    review: agency-inspection
    given:
      - { at: 2026-03-02, by: assurance/health, refer: agency-inspection }
      - { decide: inspection-received, option: monitor, present: [assurance/council-adults, assurance/health, assurance/police] }
    rows:
      - { when: { by: assurance/health, do: plan-update, without: plan-update-text }, then: { refused: [MK-Q-11] } }
      - { then: { steps: { plan-progress: waits } } }

  inspection-progress:
    name: The Assurance Group keeps monitoring an inspection action plan until it is complete
    rules: [MK-Q-11]
    review: agency-inspection
    given:
      - { at: 2026-03-02, by: assurance/health, refer: agency-inspection }
      - { decide: inspection-received, option: monitor, present: [assurance/council-adults, assurance/health, assurance/police] }
      - { by: assurance/health, do: plan-update }
    rows:
      - { when: { decide: plan-progress, option: continues, present: [assurance/council-adults, assurance/health, assurance/police], without: update-due }, then: { refused: [MK-Q-11] } }
      - { when: { decide: plan-progress, option: continues, present: [assurance/council-adults, assurance/health, assurance/police], answers: { update-due: 2026-07-31 } }, then: { steps: { plan-update: open }, due: { MK-Q-11: 2026-07-31 } } }
      - { when: { decide: plan-progress, option: complete, present: [assurance/council-adults, assurance/health, assurance/police], without: update-due }, then: { steps: { plan-update: met, plan-progress: met } } }

  restraint-reviewed:
    name: The Delivery Group writes and approves the review of restraint
    rules: [MK-Q-09]
    review: restraint-review
    given: [{ at: 2026-03-02, by: delivery/health, refer: restraint-review, answers: { report-due: 2026-05-29 } }]
    rows:
      - { then: { due: { MK-Q-09: 2026-05-29 }, steps: { written: open, approval: waits } } }
      - { when: { by: delivery/health, do: written, without: period-report }, then: { refused: [MK-Q-09] } }
      - { when: { by: delivery/health, do: written }, then: { steps: { approval: open } } }

  restraint-review-opened:
    name: The review of restraint has a period and a due date
    rules: [MK-Q-09]
    review: restraint-review
    rows:
      - { when: { by: delivery/health, refer: restraint-review, without: period-covered }, then: { marked: { note: [MK-Q-09] } } }
      - { when: { by: delivery/health, refer: restraint-review, without: report-due }, then: { marked: { note: [MK-Q-09] } } }
      - { when: { by: education, refer: restraint-review }, then: { refused: [MK-Q-09] } }

  restraint-review-approved:
    name: The Delivery Group approves the review of restraint or sends it back
    rules: [MK-Q-09]
    review: restraint-review
    given:
      - { at: 2026-03-02, by: delivery/health, refer: restraint-review, answers: { report-due: 2026-05-29 } }
      - { by: delivery/health, do: written }
    rows:
      - { when: { decide: approval, option: approved, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { steps: { written: met, approval: met } } }
      - { when: { decide: approval, option: amend, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { steps: { written: open, approval: waits } } }
      - { when: { by: education, decide: approval, option: approved }, then: { refused: [MK-Q-09] } }

  restraint-review-version:
    name: The decision on the review of restraint names a version that was attached
    rules: [MK-Q-09]
    review: restraint-review
    given:
      - { at: 2026-03-02, by: delivery/health, refer: restraint-review, answers: { report-due: 2026-05-29 } }
      - { by: delivery/health, do: written }
    rows:
      - { when: { decide: approval, option: approved, present: [delivery/council-adults, delivery/health, delivery/police], answers: { period-report: 1 } } }
      - { when: { decide: approval, option: approved, present: [delivery/council-adults, delivery/health, delivery/police], answers: { period-report: 2 } }, then: { refused: [input] } }

  child-death-report-opened:
    name: The annual report on child deaths has a due date
    rules: [MK-Q-14]
    review: child-death-annual-report
    rows:
      - { when: { by: child-death/health, refer: child-death-annual-report, without: report-due }, then: { marked: { note: [MK-Q-14] } } }
      - { when: { by: education, refer: child-death-annual-report }, then: { refused: [MK-Q-14] } }
      - { when: { at: 2026-03-02, by: child-death/health, refer: child-death-annual-report, answers: { report-due: 2026-05-29 } }, then: { steps: { written: open, approval: waits }, due: { MK-Q-14: 2026-05-29 } } }

  child-death-report-written:
    name: The annual report on child deaths is attached before it is sent for approval
    rules: [MK-Q-14]
    review: child-death-annual-report
    given: [{ at: 2026-03-02, by: child-death/health, refer: child-death-annual-report, answers: { report-due: 2026-05-29 } }]
    when: { by: child-death/health, do: written, without: period-report }
    then: { refused: [MK-Q-14] }

  child-death-report-approved:
    name: The Child Death Group approves its annual report or sends it back
    rules: [MK-Q-14]
    review: child-death-annual-report
    given:
      - { at: 2026-03-02, by: child-death/health, refer: child-death-annual-report, answers: { report-due: 2026-05-29 } }
      - { by: child-death/health, do: written }
    rows:
      - { when: { decide: approval, option: approved, present: [child-death/public-health, child-death/health, child-death/police] }, then: { steps: { written: met, approval: met } } }
      - { when: { decide: approval, option: amend, present: [child-death/public-health, child-death/health, child-death/police] }, then: { steps: { written: open, approval: waits } } }
      - { when: { by: education, decide: approval, option: approved }, then: { refused: [MK-Q-14] } }

  child-death-report-version:
    name: The decision on the annual report on child deaths names a version that was attached
    rules: [MK-Q-14]
    review: child-death-annual-report
    given:
      - { at: 2026-03-02, by: child-death/health, refer: child-death-annual-report, answers: { report-due: 2026-05-29 } }
      - { by: child-death/health, do: written }
    rows:
      - { when: { decide: approval, option: approved, present: [child-death/public-health, child-death/health, child-death/police], answers: { period-report: 1 } } }
      - { when: { decide: approval, option: approved, present: [child-death/public-health, child-death/health, child-death/police], answers: { period-report: 2 } }, then: { refused: [input] } }

  serious-violence-report-considered:
    name: The Assurance Group considers the update on the Serious Violence Duty and can ask for more information
    rules: [MK-Q-12]
    review: serious-violence-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: serious-violence-report, answers: { report-due: 2026-05-29 } }, { by: assurance/health, do: received }]
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { received: met, assurance-given: met } } }
      - { when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { due: { MK-Q-12: 2026-05-29 } } }

  serious-violence-report-requested:
    name: A request for the update on the Serious Violence Duty gives the period and a due date
    rules: [MK-Q-12]
    review: serious-violence-report
    rows:
      - { when: { by: assurance/health, refer: serious-violence-report, without: period-covered }, then: { marked: { note: [MK-Q-12] } } }
      - { when: { by: assurance/health, refer: serious-violence-report, without: report-due }, then: { marked: { note: [MK-Q-12] } } }
      - { when: { by: education, refer: serious-violence-report }, then: { refused: [MK-Q-12] } }

  serious-violence-report-attached:
    name: The Assurance Group considers the update on the Serious Violence Duty once it is attached
    rules: [MK-Q-12]
    review: serious-violence-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: serious-violence-report, answers: { report-due: 2026-05-29 } }]
    rows:
      - { then: { steps: { received: open, assurance-given: waits } } }
      - { when: { by: assurance/health, do: received, without: period-report }, then: { refused: [MK-Q-12] } }

  serious-violence-report-sent-back:
    name: If more information is needed, the update on the Serious Violence Duty is owed again
    rules: [MK-Q-12]
    review: serious-violence-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: serious-violence-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }
    then: { steps: { received: open, assurance-given: waits } }

  serious-violence-report-version:
    name: The decision on the update on the Serious Violence Duty names a version that was attached
    rules: [MK-Q-12]
    review: serious-violence-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: serious-violence-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 1 } } }
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 2 } }, then: { refused: [input] } }

  domestic-abuse-report-considered:
    name: The Assurance Group considers the update on the Domestic Abuse Duty and can ask for more information
    rules: [MK-Q-12]
    review: domestic-abuse-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: domestic-abuse-report, answers: { report-due: 2026-05-29 } }, { by: assurance/health, do: received }]
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { received: met, assurance-given: met } } }
      - { when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { due: { MK-Q-12: 2026-05-29 } } }

  domestic-abuse-report-requested:
    name: A request for the update on the Domestic Abuse Duty gives the period and a due date
    rules: [MK-Q-12]
    review: domestic-abuse-report
    rows:
      - { when: { by: assurance/health, refer: domestic-abuse-report, without: period-covered }, then: { marked: { note: [MK-Q-12] } } }
      - { when: { by: assurance/health, refer: domestic-abuse-report, without: report-due }, then: { marked: { note: [MK-Q-12] } } }
      - { when: { by: education, refer: domestic-abuse-report }, then: { refused: [MK-Q-12] } }

  domestic-abuse-report-attached:
    name: The Assurance Group considers the update on the Domestic Abuse Duty once it is attached
    rules: [MK-Q-12]
    review: domestic-abuse-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: domestic-abuse-report, answers: { report-due: 2026-05-29 } }]
    rows:
      - { then: { steps: { received: open, assurance-given: waits } } }
      - { when: { by: assurance/health, do: received, without: period-report }, then: { refused: [MK-Q-12] } }

  domestic-abuse-report-sent-back:
    name: If more information is needed, the update on the Domestic Abuse Duty is owed again
    rules: [MK-Q-12]
    review: domestic-abuse-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: domestic-abuse-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }
    then: { steps: { received: open, assurance-given: waits } }

  domestic-abuse-report-version:
    name: The decision on the update on the Domestic Abuse Duty names a version that was attached
    rules: [MK-Q-12]
    review: domestic-abuse-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: domestic-abuse-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 1 } } }
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 2 } }, then: { refused: [input] } }

  rough-sleeping-report-considered:
    name: The Assurance Group considers the report on rough sleeping and can ask for more information
    rules: [MK-Q-13]
    review: rough-sleeping-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: rough-sleeping-report, answers: { report-due: 2026-05-29 } }, { by: assurance/health, do: received }]
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { received: met, assurance-given: met } } }
      - { when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { due: { MK-Q-13: 2026-05-29 } } }

  rough-sleeping-report-requested:
    name: A request for the report on rough sleeping gives the period and a due date
    rules: [MK-Q-13]
    review: rough-sleeping-report
    rows:
      - { when: { by: assurance/health, refer: rough-sleeping-report, without: period-covered }, then: { marked: { note: [MK-Q-13] } } }
      - { when: { by: assurance/health, refer: rough-sleeping-report, without: report-due }, then: { marked: { note: [MK-Q-13] } } }
      - { when: { by: education, refer: rough-sleeping-report }, then: { refused: [MK-Q-13] } }

  rough-sleeping-report-attached:
    name: The Assurance Group considers the report on rough sleeping once it is attached
    rules: [MK-Q-13]
    review: rough-sleeping-report
    given: [{ at: 2026-03-02, by: assurance/health, refer: rough-sleeping-report, answers: { report-due: 2026-05-29 } }]
    rows:
      - { then: { steps: { received: open, assurance-given: waits } } }
      - { when: { by: assurance/health, do: received, without: period-report }, then: { refused: [MK-Q-13] } }

  rough-sleeping-report-sent-back:
    name: If more information is needed, the report on rough sleeping is owed again
    rules: [MK-Q-13]
    review: rough-sleeping-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: rough-sleeping-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    when: { decide: assurance-given, option: more-needed, present: [assurance/council-adults, assurance/health, assurance/police] }
    then: { steps: { received: open, assurance-given: waits } }

  rough-sleeping-report-version:
    name: The decision on the report on rough sleeping names a version that was attached
    rules: [MK-Q-13]
    review: rough-sleeping-report
    given:
      - { at: 2026-03-02, by: assurance/health, refer: rough-sleeping-report, answers: { report-due: 2026-05-29 } }
      - { by: assurance/health, do: received }
    rows:
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 1 } } }
      - { when: { decide: assurance-given, option: assured, present: [assurance/council-adults, assurance/health, assurance/police], answers: { period-report: 2 } }, then: { refused: [input] } }

  dispute-facilitated:
    name: The scrutineer facilitates a dispute only if the partners have no majority view
    rules: [MK-J-04, MK-C-12]
    review: partner-dispute
    given: [{ by: icb-chief-nurse, refer: partner-dispute }]
    rows:
      - { when: { do: partners-view, answer: no-majority }, then: { steps: { facilitation: open } } }
      - { when: { do: partners-view, answer: majority }, then: { steps: { facilitation: not asked, resolution-confirmed: not asked } } }

  dispute-raised:
    name: A Lead or Delegated Safeguarding Partner raises a dispute, and says who is involved and what it is about
    rules: [MK-J-04]
    review: partner-dispute
    rows:
      - { when: { by: chief-constable, refer: partner-dispute } }
      - { when: { by: director-children, refer: partner-dispute } }
      - { when: { by: chief-superintendent, refer: partner-dispute } }
      - { when: { by: education, refer: partner-dispute }, then: { refused: [MK-J-04] } }
      - { when: { by: icb-chief-nurse, refer: partner-dispute, without: dispute-parties }, then: { refused: [MK-J-04] } }
      - { when: { by: icb-chief-nurse, refer: partner-dispute, without: dispute-subject }, then: { refused: [MK-J-04] } }
      - { when: { by: icb-chief-nurse, refer: partner-dispute, answers: { related-cases: MK-2026-0001 } } }

  dispute-majority-view:
    name: A majority view is recorded with its resolution
    rules: [MK-J-04]
    review: partner-dispute
    given: [{ by: icb-chief-nurse, refer: partner-dispute }]
    rows:
      - { when: { do: partners-view, answer: majority, without: dispute-resolution }, then: { refused: [MK-J-04] } }
      - { when: { do: partners-view, answer: no-majority, without: dispute-resolution } }

  dispute-resolution:
    name: The scrutineer records the resolution that they facilitated
    rules: [MK-J-04]
    review: partner-dispute
    given: [{ by: icb-chief-nurse, refer: partner-dispute }, { do: partners-view, answer: no-majority }]
    rows:
      - { when: { do: facilitation, without: dispute-resolution }, then: { refused: [MK-J-04] } }
      - { when: { do: facilitation }, then: { steps: { facilitation: met, resolution-confirmed: open } } }
      - { when: { by: icb-chief-nurse, do: facilitation }, then: { refused: [MK-J-04] } }

  dispute-resolution-confirmed:
    name: The partners, and not the scrutineer, confirm a facilitated resolution
    rules: [MK-J-04]
    review: partner-dispute
    given: [{ by: icb-chief-nurse, refer: partner-dispute }, { do: partners-view, answer: no-majority }, { do: facilitation }]
    rows:
      - { when: { decide: resolution-confirmed, option: confirmed, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { steps: { facilitation: met, resolution-confirmed: met } } }
      - { when: { decide: resolution-confirmed, option: not-confirmed, present: [mkcc-chief-executive, chief-constable, icb-chief-executive] }, then: { steps: { facilitation: open, resolution-confirmed: waits } } }
      - { when: { by: safeguarding-scrutineer, decide: resolution-confirmed, option: confirmed }, then: { refused: [MK-J-04] } }

  policy-signed:
    name: Agencies are consulted on a policy, and each signs it once it is agreed
    rules: [MK-U-08]
    review: policy-consultation
    given:
      - { at: 2026-03-02, by: assurance/health, refer: policy-consultation, answers: { consultation-closes: 2026-04-30 } }
      - { by: assurance/health, do: policy-drafted }
      - { involve: [probation] }
      - { by: probation, do: responses, agency: probation, answer: no-comments }
    when: { decide: policy-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
    then: { steps: { signatures: open } }

  policy-proposed:
    name: A consultation says what is proposed and when it closes
    rules: [MK-U-08]
    review: policy-consultation
    rows:
      - { when: { by: assurance/health, refer: policy-consultation, without: policy-change }, then: { refused: [MK-U-08] } }
      - { when: { by: assurance/health, refer: policy-consultation, without: consultation-closes }, then: { refused: [MK-U-08] } }
      - { when: { by: education, refer: policy-consultation }, then: { refused: [MK-U-08] } }

  policy-drafted:
    name: Agencies are consulted once the draft policy is attached
    rules: [MK-U-08]
    review: policy-consultation
    given:
      - { at: 2026-03-02, by: assurance/health, refer: policy-consultation, answers: { consultation-closes: 2026-04-30 } }
      - { involve: [probation] }
    rows:
      - { then: { steps: { responses: waits, policy-agreed: waits, signatures: waits } } }
      - { when: { by: assurance/health, do: policy-drafted, without: draft-policy }, then: { refused: [MK-U-08] } }
      - { when: { by: assurance/health, do: policy-drafted }, then: { steps: { responses: open }, due: { MK-U-08: 2026-04-30 } } }

  policy-responses:
    name: An agency gives its comments on a policy or says that it has none
    rules: [MK-U-08]
    review: policy-consultation
    given:
      - { at: 2026-03-02, by: assurance/health, refer: policy-consultation, answers: { consultation-closes: 2026-04-30 } }
      - { involve: [probation] }
      - { by: assurance/health, do: policy-drafted }
    rows:
      - { when: { by: probation, do: responses, answer: comments, without: policy-comments }, then: { refused: [MK-U-08] } }
      - { when: { by: probation, do: responses, answer: comments }, then: { steps: { policy-agreed: open } } }
      - { when: { by: probation, do: responses, answer: no-comments, without: policy-comments }, then: { steps: { policy-agreed: open } } }

  policy-agreed-redrafted-or-withdrawn:
    name: A policy is agreed, withdrawn, or redrafted with a new closing date
    rules: [MK-U-08]
    review: policy-consultation
    given:
      - { at: 2026-03-02, by: assurance/health, refer: policy-consultation, answers: { consultation-closes: 2026-04-30 } }
      - { involve: [probation] }
      - { by: assurance/health, do: policy-drafted }
      - { by: probation, do: responses, answer: comments }
    rows:
      - { when: { decide: policy-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police], without: consultation-closes }, then: { steps: { signatures: open } } }
      - { when: { decide: policy-agreed, option: amend, present: [assurance/council-adults, assurance/health, assurance/police], without: consultation-closes }, then: { refused: [MK-U-08] } }
      - { when: { decide: policy-agreed, option: amend, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { policy-drafted: open, signatures: waits } } }
      - { when: { decide: policy-agreed, option: withdrawn, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { signatures: not asked } } }

  policy-signatures:
    name: Each agency says who signs a policy and how it will be put into practice
    rules: [MK-U-08]
    review: policy-consultation
    given:
      - { at: 2026-03-02, by: assurance/health, refer: policy-consultation, answers: { consultation-closes: 2026-04-30 } }
      - { involve: [probation] }
      - { by: assurance/health, do: policy-drafted }
      - { by: probation, do: responses, answer: comments }
      - { decide: policy-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
    rows:
      - { when: { by: probation, do: signatures, without: signatory }, then: { refused: [MK-U-08] } }
      - { when: { by: probation, do: signatures, without: embedding }, then: { refused: [MK-U-08] } }
      - { when: { by: probation, do: signatures }, then: { steps: { signatures: met } } }

  outside-learning:
    name: The Review Group logs learning from other reviews and from single agencies
    rules: [MK-O-04, MK-O-05]
    review: learning-from-elsewhere
    rows:
      - { when: { by: review-group/police, refer: learning-from-elsewhere, answers: { learning-source: single-agency } }, then: { steps: { local-learning: open } } }
      - { when: { by: review-group/police, refer: learning-from-elsewhere, without: learning-source }, then: { refused: [MK-O-05] } }

  outside-learning-found:
    name: A review by the national Panel or another partnership is logged with its findings
    rules: [MK-O-04, MK-O-05]
    review: learning-from-elsewhere
    rows:
      - { when: { by: review-group/police, refer: learning-from-elsewhere, without: learning-found }, then: { refused: [MK-O-04] } }
      - { when: { by: review-group/police, refer: learning-from-elsewhere, answers: { learning-source: national-panel, learning-address: "https://www.example.org/review" } } }
      - { when: { by: review-group/police, refer: learning-from-elsewhere, answers: { learning-source: other-partnership } } }
      - { when: { by: education, refer: learning-from-elsewhere }, then: { refused: [MK-O-04] } }

  outside-learning-applied:
    name: The Review Group records the local learning, if there is any
    rules: [MK-O-04]
    review: learning-from-elsewhere
    given: [{ by: review-group/police, refer: learning-from-elsewhere }]
    rows:
      - { when: { decide: local-learning, option: applies, present: [review-group/council-adults, review-group/health, review-group/police], without: local-learning-text }, then: { refused: [MK-O-04] } }
      - { when: { decide: local-learning, option: applies, present: [review-group/council-adults, review-group/health, review-group/police] }, then: { steps: { local-learning: met } } }
      - { when: { decide: local-learning, option: noted, present: [review-group/council-adults, review-group/health, review-group/police], without: local-learning-text }, then: { steps: { local-learning: met } } }

  bulletin-started:
    name: The Review Group or the team starts a learning bulletin
    rules: [MK-O-02]
    review: partnership-bulletin
    rows:
      - { when: { by: review-group/health, refer: partnership-bulletin }, then: { steps: { bulletin-sent: open } } }
      - { when: { by: mk-together-team, refer: partnership-bulletin }, then: { steps: { bulletin-sent: open } } }
      - { when: { by: education, refer: partnership-bulletin }, then: { refused: [MK-O-02] } }

  course-logged:
    name: A course is logged with its last day, and can have a date for its survey
    rules: [MK-O-07]
    review: multi-agency-course
    rows:
      - { when: { refer: multi-agency-course, without: course-held-on }, then: { marked: { note: [MK-O-07] } } }
      - { when: { refer: multi-agency-course, answers: { course-held-on: 2026-02-26, survey-on: 2026-05-26 } }, then: { steps: { participants-survey: open, managers-survey: waits }, due: { MK-O-07: 2026-05-26 } } }

  decision-audit-is-answered:
    name: The report of an audit of decisions waits for an answer once it is submitted
    rules: [MK-Q-01]
    review: decision-audit
    given: [{ at: 2026-03-02, by: safeguarding-scrutineer, refer: decision-audit }]
    when: { by: safeguarding-scrutineer, do: audit-submitted }
    then: { steps: { audit-submitted: met, audit-answered: open } }

  decision-audit-response:
    name: The partnership answers each recommendation of an audit of decisions, or notes the report
    rules: [MK-Q-01]
    from: decision-audit-is-answered
    rows:
      - { when: { decide: audit-answered, option: answered, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { audit-answered: met } } }
      - { when: { decide: audit-answered, option: noted, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { audit-answered: met } } }

  thematic-scrutiny-is-answered:
    name: The report of a scrutiny exercise waits for an answer once it is submitted
    rules: [MK-Q-02]
    review: thematic-scrutiny
    given: [{ at: 2026-03-02, by: safeguarding-scrutineer, refer: thematic-scrutiny }]
    when: { by: safeguarding-scrutineer, do: audit-submitted }
    then: { steps: { audit-submitted: met, audit-answered: open } }

  thematic-scrutiny-response:
    name: The partnership answers each recommendation of a scrutiny exercise, or notes the report
    rules: [MK-Q-02]
    from: thematic-scrutiny-is-answered
    rows:
      - { when: { decide: audit-answered, option: answered, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { audit-answered: met } } }
      - { when: { decide: audit-answered, option: noted, present: [director-children, mktsp/health, mktsp/police, mktsp/hospital, mktsp/mental-health] }, then: { steps: { audit-answered: met } } }

  audit-programme:
    name: An audit has a lead and a date, and is sent once the Assurance Group has agreed it
    rules: [MK-T-01]
    review: multi-agency-audit
    rows:
      - { when: { at: 2026-03-02, refer: multi-agency-audit }, then: { steps: { programme: open, sent: waits } } }
      - { when: { at: 2026-03-02, refer: multi-agency-audit, without: audit-lead }, then: { refused: [MK-T-01] } }

  audit-scope:
    name: The chair of the Assurance Group proposes an audit with its scope, period and completion date
    rules: [MK-T-01]
    review: multi-agency-audit
    rows:
      - { when: { refer: multi-agency-audit, without: scope }, then: { refused: [MK-T-01] } }
      - { when: { refer: multi-agency-audit, without: timescale }, then: { refused: [MK-T-01] } }
      - { when: { refer: multi-agency-audit, without: deadline }, then: { refused: [MK-T-01] } }
      - { when: { by: education, refer: multi-agency-audit }, then: { refused: [MK-T-01] } }

  audit-agreed-or-not:
    name: An audit is sent to agencies only if the Assurance Group agrees it
    rules: [MK-T-01]
    review: multi-agency-audit
    given: [{ at: 2026-03-02, refer: multi-agency-audit, answers: { deadline: 2026-06-30 } }]
    rows:
      - { when: { decide: programme, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { sent: open, returns: waits, learning-event: waits, audit-report: waits, findings-agreed: waits, plan-monitored: waits } } }
      - { when: { decide: programme, option: declined, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { sent: not asked } } }

  audit-returns:
    name: Agencies return their audit forms by the completion date, and urgent concerns are followed up
    rules: [MK-T-01]
    review: multi-agency-audit
    given:
      - { at: 2026-03-02, refer: multi-agency-audit, answers: { deadline: 2026-06-30 } }
      - { decide: programme, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
      - { involve: [probation] }
      - { do: sent }
    rows:
      - { then: { steps: { returns: open, learning-event: open, concerns: not asked }, due: { MK-T-01: 2026-06-30 } } }
      - { when: { by: probation, do: returns }, then: { steps: { returns: met } } }
      - { when: { add: urgent concern }, then: { steps: { concerns: open } } }

  audit-report:
    name: The audit report is attached with its main findings
    rules: [MK-T-01]
    review: multi-agency-audit
    given:
      - { at: 2026-03-02, refer: multi-agency-audit, answers: { deadline: 2026-06-30 } }
      - { decide: programme, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
      - { involve: [probation] }
      - { do: sent }
      - { do: learning-event }
    rows:
      - { when: { do: audit-report, without: audit-report-document }, then: { refused: [MK-T-01] } }
      - { when: { do: audit-report }, then: { steps: { audit-report: met } } }
      - { when: { do: audit-report }, then: { steps: { findings-agreed: open } } }

  audit-findings-agreed:
    name: The Assurance Group agrees an audit's findings and action plan, or sends them back
    rules: [MK-T-01]
    review: multi-agency-audit
    given:
      - { at: 2026-03-02, refer: multi-agency-audit, answers: { deadline: 2026-06-30 } }
      - { decide: programme, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
      - { involve: [probation] }
      - { do: sent }
      - { do: learning-event }
      - { do: audit-report }
    rows:
      - { when: { decide: findings-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { audit-report: met, findings-agreed: met, plan-monitored: open } } }
      - { when: { decide: findings-agreed, option: sent-back, present: [assurance/council-adults, assurance/health, assurance/police] }, then: { steps: { audit-report: open, findings-agreed: waits } } }
      - { when: { by: education, decide: findings-agreed, option: agreed }, then: { refused: [MK-T-01] } }

  audit-report-version:
    name: The decision on an audit report names a version that was attached
    rules: [MK-T-01]
    review: multi-agency-audit
    given:
      - { at: 2026-03-02, refer: multi-agency-audit, answers: { deadline: 2026-06-30 } }
      - { decide: programme, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police] }
      - { involve: [probation] }
      - { do: sent }
      - { do: learning-event }
      - { do: audit-report }
    rows:
      - { when: { decide: findings-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police], answers: { audit-report-document: 1 } } }
      - { when: { decide: findings-agreed, option: agreed, present: [assurance/council-adults, assurance/health, assurance/police], answers: { audit-report-document: 2 } }, then: { refused: [input] } }

  self-assessments-moderated:
    name: The report of the Section 11 audit follows the last self-assessment, or the end of moderation
    rules: [MK-T-02]
    review: section-11-audit
    given: [{ at: 2026-03-02, refer: section-11-audit, answers: { assessments-due: 2026-06-30 } }, { involve: [probation] }, { do: sent }]
    rows:
      - { then: { steps: { audit-report: waits, audit-findings: waits }, due: { MK-T-02: 2026-06-30 } } }
      - { when: { by: probation, do: self-assessments }, then: { steps: { audit-report: open, audit-findings: waits } } }
      - { when: { do: moderated }, then: { steps: { audit-report: open, audit-findings: waits } } }

  section-11-opened:
    name: The Section 11 audit has a date for self-assessments, and can give guidance
    rules: [MK-T-02]
    review: section-11-audit
    rows:
      - { when: { refer: section-11-audit, without: assessments-due }, then: { marked: { note: [MK-T-02] } } }
      - { when: { refer: section-11-audit, answers: { audit-standards: Answer for the last year. } }, then: { steps: { sent: open, moderated: waits } } }

  section-11-concerns:
    name: An urgent concern raised in the Section 11 audit is followed up
    rules: [MK-T-02]
    review: section-11-audit
    given:
      - { at: 2026-03-02, refer: section-11-audit, answers: { assessments-due: 2026-06-30 } }
      - { involve: [probation] }
      - { do: sent }
    rows:
      - { then: { steps: { concerns: not asked } } }
      - { when: { add: urgent concern }, then: { steps: { concerns: open } } }

  section-11-findings:
    name: The Delivery Group records the findings of the Section 11 audit, or asks the agencies again
    rules: [MK-T-02]
    review: section-11-audit
    given:
      - { at: 2026-03-02, refer: section-11-audit, answers: { assessments-due: 2026-06-30 } }
      - { involve: [probation] }
      - { do: sent }
      - { by: probation, do: self-assessments }
      - { do: audit-report }
    rows:
      - { when: { decide: audit-findings, option: sent-back, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { steps: { audit-report: open, audit-findings: waits } } }
      - { when: { decide: audit-findings, option: agreed, present: [delivery/council-adults, delivery/health, delivery/police], answers: { audit-report-document: 2 } }, then: { refused: [input] } }
      - { when: { decide: audit-findings, option: agreed, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { marked: { note: [MK-C-09] } } }
      - { when: { decide: audit-findings, option: agreed, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { steps: { audit-findings: met } } }
      - { when: { decide: audit-findings, option: repeat, present: [delivery/council-adults, delivery/health, delivery/police] }, then: { steps: { self-assessments: open }, marked: { note: [MK-C-09] } } }

  rough-sleeping-lead:
    name: The named member for rough sleeping is the council's Director of Adult Services
    rules: [MK-A-03]
    rows:
      - { when: { appoint: ann, agency: mkcc, post: director-adults } }
      - { when: { appoint: ann, agency: bucks-fire, post: director-adults }, then: { refused: [MK-A-03] } }

  chair-rotation:
    name: Rotation of the chair is due two years after it was last considered
    rules: [MK-B-02]
    when: { at: 2025-08-04, fulfil: { chair-rotation: 2025-01-15 } }
    then: { duties: { chair-rotation: by 2027-01-15 } }

  membership-reviewed:
    name: The Community Safety Partnership reviews its membership each year
    rules: [MK-A-23]
    rows:
      - { when: { at: 2025-08-04, fulfil: { membership-reviewed: 2024-11-12 } }, then: { duties: { membership-reviewed: by 2025-12-31 } } }
      - { when: { at: 2025-08-04, fulfil: { membership-reviewed: 2025-07-15 } }, then: { duties: { membership-reviewed: kept } } }

  sub-committee-set-up:
    name: The Community Safety Partnership sets up a sub-committee and states its purpose
    rules: [MK-A-35]
    review: community-safety-sub-committee
    rows:
      - { when: { by: csp/health, refer: community-safety-sub-committee }, then: { steps: { sub-committee-ended: open } } }
      - { when: { by: csp/health, refer: community-safety-sub-committee, without: sub-committee-purpose }, then: { refused: [MK-A-35] } }
      - { when: { by: delivery/hospital, refer: community-safety-sub-committee }, then: { refused: [MK-A-35] } }

  sub-committee-members:
    name: The team can register a sub-committee and list its chair and members
    rules: [MK-A-35]
    review: community-safety-sub-committee
    when: { by: mk-together-team, refer: community-safety-sub-committee, answers: { sub-committee-members: The police and probation. } }
    then: { steps: { sub-committee-ended: open } }

  protocol-signed-by-all:
    name: An information sharing protocol is outstanding until all five responsible authorities have signed it
    rules: [MK-L-04]
    review: information-sharing-protocol
    given:
      - { at: 2026-03-02, by: mk-together-team, refer: information-sharing-protocol }
      - { do: protocol-attached }
      - { by: mkcc, do: protocol-signed, answer: signed }
      - { by: icb, do: protocol-signed, answer: signed }
      - { by: tvp, do: protocol-signed, answer: signed }
      - { by: bucks-fire, do: protocol-signed, answer: signed }
    rows:
      - { then: { steps: { protocol-signed: open } } }
      - { when: { by: probation, do: protocol-signed, answer: signed }, then: { steps: { protocol-signed: met } } }

  protocol-attached:
    name: A protocol is attached before it is signed
    rules: [MK-L-04]
    review: information-sharing-protocol
    given: [{ refer: information-sharing-protocol }]
    rows:
      - { then: { steps: { protocol-signed: waits } } }
      - { when: { do: protocol-attached, without: protocol-text }, then: { refused: [MK-L-04] } }

  protocol-signatory:
    name: Each responsible authority says who signed the protocol
    rules: [MK-L-04]
    review: information-sharing-protocol
    given: [{ refer: information-sharing-protocol }, { do: protocol-attached }]
    when: { by: tvp, do: protocol-signed, answer: signed, without: protocol-signatory }
    then: { marked: { note: [MK-L-04] } }
