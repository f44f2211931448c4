# Expected results for this policy. Each example lists the rules it tests.
# No region has a bank holiday from September to November, so the due dates are the same in every region.

partnership: new-partnership

examples:
  referred:
    name: Deadlines for a case referred on Monday 7 September 2026
    rules: [NA-C-02, NA-C-12, NA-C-33]
    review: rapid-review
    facts: { born: 2019-05-04, incident-on: 2026-09-03, council-aware: 2026-09-04, abuse: suspected, died: no, seriously-harmed: yes, place: our-area, looked-after: no }
    when: { at: 2026-09-07 10:00, by: hospitals, refer: rapid-review }
    then:
      due: { NA-C-02: 2026-09-11, NA-C-12: "2026-09-28, not running" }
      tests: { NA-C-01: yes }
      steps: { panel-notified: open, decision: waits, care-death-notice: not asked }

  which-cases-are-notified:
    name: Which cases the local authority notifies
    rules: [NA-C-01]
    review: rapid-review
    facts: { abuse: suspected, died: yes, seriously-harmed: no, place: our-area, lives-here: no }
    rows:
      - { name: A visiting child who died here, then: { tests: { NA-C-01: yes } } }
      - { name: No sign of abuse, facts: { abuse: neither }, then: { tests: { NA-C-01: no } } }
      - { name: The child did not die and was not seriously harmed, facts: { died: no }, then: { tests: { NA-C-01: no } } }
      - { name: A child of this area who died abroad, facts: { place: abroad, lives-here: yes }, then: { tests: { NA-C-01: yes } } }
      - { name: A child who died elsewhere in England, facts: { place: elsewhere, lives-here: yes }, then: { tests: { NA-C-01: no } } }

  only-the-council-notifies:
    name: Only the local authority notifies the national Panel, and it informs its partners
    rules: [NA-C-01]
    from: referred
    rows:
      - { when: { by: police-force, do: panel-notified }, then: { refused: [NA-C-01] } }
      - { when: { by: council, do: panel-notified }, then: { steps: { panel-notified: met, decision: open } } }

  notified-late:
    name: A notification on the sixth working day is accepted and marked late
    rules: [NA-C-02]
    from: referred
    when: { at: 2026-09-14, by: council, do: panel-notified }
    then: { marked: { late: [NA-C-02] } }

  no-decision-without-a-notification:
    name: There is no rapid review without a notification
    rules: [NA-C-10]
    from: referred
    when: { decide: decision, option: local-review, present: [safeguarding-partners/local-authority, safeguarding-partners/health, safeguarding-partners/police] }
    then: { refused: [NA-C-10] }

  notified:
    name: The national Panel has been notified
    from: referred
    given: [{ at: 2026-09-10, by: council, do: panel-notified }]
    then: { steps: { decision: open, agency-facts: open } }

  who-decides:
    name: The three partners decide, and set their own quorum and way of deciding
    rules: [NA-C-15, NA-S-01]
    from: notified
    rows:
      - { when: { decide: decision, option: local-review, present: [safeguarding-partners/local-authority, safeguarding-partners/health, safeguarding-partners/police] }, then: { quorum: not set, steps: { decision: met, outcome-sent: open, reviewer-appointed: open } } }
      - { name: The review criteria must be answered, when: { decide: decision, option: none, present: [safeguarding-partners/local-authority, safeguarding-partners/health, safeguarding-partners/police], without: improvements }, then: { refused: [NA-C-15] } }

  decided:
    name: A local review is to be held
    from: notified
    given: [{ at: 2026-09-24 10:00, decide: decision, option: local-review, present: [safeguarding-partners/local-authority, safeguarding-partners/health, safeguarding-partners/police] }]
    then: { due: { NA-C-24: 2027-03-24 }, steps: { reviewer-appointed: open, report: waits } }

  budget-and-spend:
    name: A review has a budget and costs. The law sets no escalation, so an overspend stops nothing
    rules: [NA-C-18]
    from: decided
    given: [{ cost: budget, amount: 8000 }, { cost: invoice, amount: 8500 }]
    when: { cost: commitment, amount: 500 }

  reviewer-chosen:
    name: The partners appoint one of the candidates
    rules: [NA-C-18]
    from: decided
    given: [{ candidate: ann, amount: 7500 }]
    when: { choose: ann }
    then: { steps: { reviewer-appointed: met } }

  days-before-publication:
    name: The report goes to the national Panel at least 7 days before it is published
    rules: [NA-C-25]
    from: decided
    given:
      - { at: 2027-02-08, reach: report-sent }
      - { at: 2027-02-08, do: report-sent }
    rows:
      - { when: { at: 2027-02-11, do: publication }, then: { refused: [NA-C-25] } }
      - { name: "At least seven days, but fewer than seven working days", when: { at: 2027-02-16, do: publication }, then: { marked: { note: [NA-C-26] } } }
      - { when: { at: 2027-02-18, do: publication }, then: { steps: { publication: met } } }

  improvements-alone:
    name: Publishing only the improvements needs a reason
    rules: [NA-C-27]
    from: decided
    given:
      - { at: 2027-02-08, reach: report-sent }
      - { at: 2027-02-08, do: report-sent }
    when: { at: 2027-02-22, do: publication, answer: improvements, without: why-not }
    then: { refused: [NA-C-27] }

  death-in-care:
    name: The death of a looked-after child is notified whatever its cause
    rules: [NA-C-05]
    review: death-notice
    facts: { died: yes, looked-after: yes, care-leaver: no, abuse: neither, council-aware: 2026-09-07 09:00 }
    when: { at: 2026-09-07 10:00, by: council, refer: death-notice }
    then: { due: { NA-C-05: 2026-09-14 }, steps: { care-death-notice: open, care-leaver-notice: not asked } }

  death-of-a-care-leaver:
    name: The death of a care leaver under 25 is notified too
    rules: [NA-C-06]
    review: death-notice
    facts: { died: yes, looked-after: no, care-leaver: yes, abuse: neither, born: 2003-01-01, incident-on: 2026-09-05 }
    rows:
      - { when: { at: 2026-09-07 10:00, by: council, refer: death-notice }, then: { steps: { care-leaver-notice: open } } }
      - { facts: { born: 2000-01-01 }, when: { at: 2026-09-07 10:00, by: council, refer: death-notice }, then: { steps: { care-leaver-notice: not asked } } }

  not-for-an-adult:
    name: A rapid review is for a child
    rules: [NA-C-10]
    review: rapid-review
    facts: { born: 1980-01-01, incident-on: 2026-09-05 }
    when: { at: 2026-09-07, by: council, refer: rapid-review }
    then: { refused: [NA-C-10] }

  adult-referred:
    name: When a safeguarding adults review must be held
    rules: [NA-A-01]
    review: adult-review
    facts: { born: 1950-01-01, incident-on: 2026-09-03, abuse: suspected, died: yes, seriously-harmed: no, care-needs: yes, working-together: yes }
    rows:
      - { then: { tests: { NA-A-01: yes }, options: { decision: [adult-review, joint-review] } } }
      - { name: An adult who is alive and was seriously harmed, facts: { died: no, seriously-harmed: yes }, then: { tests: { NA-A-01: yes }, options: { decision: [adult-review] } } }
      - { name: Without concern about how agencies worked together, facts: { working-together: no }, then: { tests: { NA-A-01: no }, options: { decision: [adult-review, joint-review, none] } } }

  board-answers-the-criteria:
    name: The Board's answers to the criteria count, not the referrer's
    rules: [NA-A-01]
    review: adult-review
    facts: { born: 1950-01-01, incident-on: 2026-09-03, abuse: suspected, died: yes, care-needs: yes, working-together: yes }
    given: [{ at: 2026-09-07 10:00, by: police-force, refer: adult-review }]
    rows:
      - { name: The Board has no concern about joint working, when: { decide: decision, option: none, answers: { working-together: no }, present: [adults-board/local-authority, adults-board/health, adults-board/police] }, then: { tests: { NA-A-01: no }, steps: { decision: met } } }
      - { name: The Board finds that the criteria are met, when: { decide: decision, option: none, answers: { working-together: yes }, present: [adults-board/local-authority, adults-board/health, adults-board/police] }, then: { refused: [NA-A-01] } }

  adult-review-begun:
    name: The target is six months from the decision
    rules: [NA-A-07, NA-A-09]
    review: adult-review
    facts: { born: 1950-01-01, incident-on: 2026-09-03, abuse: suspected, died: yes, care-needs: yes, working-together: yes }
    given:
      - { at: 2026-09-07 10:00, by: police-force, refer: adult-review }
      - { at: 2026-09-24 10:00, decide: decision, option: adult-review, present: [adults-board/local-authority, adults-board/health, adults-board/police] }
    rows:
      - { then: { due: { NA-A-09: 2027-03-24 } } }
      - { name: A reviewer who is not independent is flagged, when: { at: 2026-09-26, do: reviewer-appointed, by: adults-board/health, answers: { independent: no } }, then: { marked: { note: [NA-A-07] } } }

  domestic-abuse-death:
    name: A domestic abuse related death has a scoping review, then a decision within a month
    rules: [NA-D-01, NA-D-05, NA-D-07]
    review: domestic-abuse-review
    facts: { born: 1980-01-01, incident-on: 2026-09-03, died: yes, close-person: yes }
    when: { at: 2026-09-07 10:00, by: police-force, refer: domestic-abuse-review }
    then: { tests: { NA-D-01: yes }, due: { NA-D-07: 2026-10-07 }, steps: { scoping: open, decision: waits } }

  review-panel-meets:
    name: The panel of a full review meets as often as it needs to, and nothing waits for it
    rules: [NA-D-09]
    from: domestic-abuse-death
    given:
      - { at: 2026-09-16, do: scoping }
      - { at: 2026-09-30 10:00, decide: decision, option: full-review, present: [community-safety/local-authority, community-safety/health, community-safety/police] }
      - { at: 2026-10-20, do: panel-meets }
    when: { at: 2026-12-08, do: panel-meets }
    then: { marked: { late: none }, steps: { panel-meets: met, chair-appointed: open, terms-drafted: open } }

  child-killed-at-home:
    name: The domestic abuse related death of a 17-year-old comes with a warning that it is also a child's case
    rules: [NA-C-01]
    review: domestic-abuse-review
    facts: { born: 2008-09-04, incident-on: 2026-09-03, died: yes, close-person: yes }
    rows:
      - { when: { at: 2026-09-07, by: police-force, refer: domestic-abuse-review }, then: { marked: { note: [NA-C-01] } } }
      - { name: An 18-year-old's has no warning, facts: { born: 2008-09-03 }, when: { at: 2026-09-07, by: police-force, refer: domestic-abuse-review } }

  partnership-answers-the-criteria:
    name: The community safety partnership's answer to the criteria counts, not the referrer's
    rules: [NA-D-01]
    from: domestic-abuse-death
    given: [{ at: 2026-09-16, do: scoping }]
    when: { decide: decision, option: none, answers: { close-person: no }, present: [community-safety/local-authority, community-safety/health, community-safety/police] }
    then: { tests: { NA-D-01: no }, steps: { decision: met } }

  full-review:
    name: The report is quality assured before it is published
    rules: [NA-D-08, NA-D-10, NA-D-12]
    from: domestic-abuse-death
    given:
      - { at: 2026-09-16, do: scoping }
      - { at: 2026-09-30 10:00, decide: decision, option: full-review, present: [community-safety/local-authority, community-safety/health, community-safety/police, community-safety/probation] }
      - { do: chair-appointed }
      - { at: 2027-03-09, reach: report }
      - { at: 2027-03-09, do: report }
    then: { due: { NA-D-08: 2027-03-30 }, steps: { sent-to-home-office: open, home-office-reply: waits, commissioner-told: open, publication: waits } }

  home-office-replies:
    name: The Home Office's reply allows publication, or has the report written again
    rules: [NA-D-10]
    from: full-review
    given: [{ at: 2027-03-10, do: sent-to-home-office }]
    rows:
      - { name: Sending it is not its approval, then: { steps: { home-office-reply: open, publication: waits } } }
      - { when: { at: 2027-06-01, endorse: home-office-reply, outcome: publish }, then: { steps: { publication: open } } }
      - { when: { at: 2027-06-01, endorse: home-office-reply, outcome: amend }, then: { steps: { publication: open } } }
      - { when: { at: 2027-06-01, endorse: home-office-reply, outcome: resubmit }, then: { steps: { draft-report: open, report-sign-off: waits, sent-to-home-office: waits, publication: waits } } }

  decision-audit-is-answered:
    name: The report of an audit of decisions waits for an answer once it is submitted
    rules: [NA-C-32]
    review: decision-audit
    given: [{ at: 2026-03-02, by: independent-scrutineer, refer: decision-audit }]
    when: { by: independent-scrutineer, do: audit-submitted }
    then: { steps: { audit-submitted: met, audit-answered: open } }

  audit-forms:
    name: An agency's return in an audit is its forms
    rules: [NA-C-31]
    review: multi-agency-audit
    given: [{ at: 2026-09-07, refer: multi-agency-audit, answers: { deadline: 2026-10-30 } }, { involve: [hospitals] }, { do: sent }]
    rows:
      - { when: { by: hospitals, do: returns }, then: { steps: { returns: met, learning-event: open } } }

  self-assessment-moderated:
    name: The findings of a section 11 audit wait for moderation, not for every organisation
    rules: [NA-S-03]
    review: section-11-audit
    given: [{ at: 2026-09-07, refer: section-11-audit, answers: { assessments-due: 2026-10-30 } }, { involve: [hospitals, education] }, { do: sent }, { by: hospitals, do: self-assessments }]
    when: { do: moderated }
    then: { steps: { audit-report: open, audit-findings: waits }, due: { NA-S-03: 2026-10-30 } }

  incident-in-another-area:
    name: A referral about a child harmed elsewhere in England is accepted with a warning
    rules: [NA-C-11]
    review: rapid-review
    facts: { born: 2019-05-04, incident-on: 2026-09-03, council-aware: 2026-09-04 }
    rows:
      - { name: Elsewhere in England, facts: { place: elsewhere }, when: { at: 2026-09-07, by: council, refer: rapid-review }, then: { marked: { note: [NA-C-11] }, says: Review led by another area } }
      - { name: A local child harmed here, facts: { place: our-area, lives-here: yes }, when: { at: 2026-09-07, by: council, refer: rapid-review }, then: { marked: { note: [] }, steps: { home-area-told: not asked } } }
      - { name: Neither question is answered, when: { at: 2026-09-07, by: council, refer: rapid-review }, then: { marked: { note: [] }, steps: { home-area-told: not asked } } }

  child-from-another-area:
    name: The home area of a child who lives elsewhere is told
    rules: [NA-C-04]
    review: rapid-review
    facts: { born: 2019-05-04, incident-on: 2026-09-03, council-aware: 2026-09-04, place: our-area, lives-here: no }
    given: [{ at: 2026-09-07, by: council, refer: rapid-review }]
    rows:
      - { then: { steps: { home-area-told: open }, due: { NA-C-04: 2026-09-11 } } }
      - { when: { do: home-area-told, answer: told }, then: { steps: { home-area-told: met } } }
      - { when: { do: home-area-told, answer: not-needed, without: why-not-told }, then: { marked: { note: [NA-C-04] } } }

  adult-from-another-area:
    name: The home area of an adult who lives elsewhere is told
    rules: [SP-G-02]
    review: adult-review
    facts: { born: 1950-01-01, incident-on: 2026-09-03 }
    rows:
      - { facts: { lives-here: no }, when: { at: 2026-09-07, by: council, refer: adult-review }, then: { steps: { home-area-told: open } } }
      - { name: The question is not answered, when: { at: 2026-09-07, by: council, refer: adult-review }, then: { steps: { home-area-told: not asked } } }

  another-area-leads:
    name: When another area leads, we gather returns, reply by its date and agree our own actions
    rules: [SP-G-01]
    review: led-elsewhere
    given: [{ at: 2026-09-07, by: business-manager, refer: led-elsewhere, answers: { lead-area: Northshire, reply-due: 2026-09-18 } }, { involve: [hospitals] }]
    rows:
      - { then: { due: { SP-G-01: 2026-09-18 }, steps: { local-returns: open, local-actions: waits } } }
      - { when: { at: 2026-09-21, by: hospitals, do: local-returns, answer: nothing-held }, then: { marked: { late: [SP-G-01] } } }
      - { name: An outstanding return does not hold up the reply, when: { do: reply-sent }, then: { steps: { local-actions: open } } }
      - { when: { by: hospitals, do: reply-sent }, then: { refused: [SP-G-01] } }

  death-in-care-elsewhere:
    name: The death of a looked-after child is still notified when another area leads
    rules: [SP-G-01]
    review: led-elsewhere
    facts: { born: 2012-05-04, incident-on: 2026-09-03, council-aware: 2026-09-04, died: yes, looked-after: yes, abuse: suspected, place: elsewhere }
    rows:
      - { when: { at: 2026-09-07, by: business-manager, refer: led-elsewhere }, then: { marked: { note: [] }, steps: { care-death-notice: open } } }
      - { name: A death in our area gets a warning, facts: { place: our-area }, when: { at: 2026-09-07, by: business-manager, refer: led-elsewhere }, then: { marked: { note: [NA-C-11] } } }

  joint-adult-review:
    name: A joint review skips the duplicate drafting, and keeps the Board's sign-off and actions
    rules: [SP-G-03]
    review: adult-review
    facts: { born: 1950-01-01, incident-on: 2026-09-03, abuse: suspected, died: yes, care-needs: yes, working-together: yes }
    given:
      - { at: 2026-09-07 10:00, by: police-force, refer: adult-review }
      - { at: 2026-09-24 10:00, decide: decision, option: joint-review, present: [adults-board/local-authority, adults-board/health, adults-board/police] }
      - { do: joint-report }
    rows:
      - { then: { steps: { reviewer-appointed: not asked, terms-drafted: not asked, imrs-asked: not asked, draft-report: not asked, publication: not asked, action-plan: waits } } }
      - { when: { decide: joint-sign-off, option: signed-off, present: [adults-board/local-authority, adults-board/health, adults-board/police] }, then: { steps: { action-plan: open } } }
      - { when: { decide: joint-sign-off, option: sent-back, present: [adults-board/local-authority, adults-board/health, adults-board/police] }, then: { steps: { joint-report: open, action-plan: waits } } }

  learning-from-elsewhere:
    name: Another area's review is considered for local learning
    rules: [SP-O-01]
    review: learning-from-elsewhere
    when: { at: 2026-09-07, by: business-manager, refer: learning-from-elsewhere }
    then: { steps: { local-learning: open } }
