- what: an adult's review that has asked for management reviews
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: cnwl
      basis: report
      happened: T-24 13:45
      facts:
        subject: adult
        subject-name: Raymond Tolley
        born: P65Y6M26D
        incident-on: T-27
        professional-aware: T-25 10:00
        died: true
        died-on: T-27
        seriously-harmed: { notKnown: true }
        abuse: suspected
        place: our-area
        care-needs: true
        worked-together: true
        rough-sleeping: false
        adult-in-area: true
        adult-abuse-serious: { notKnown: true }
      relatives:
        - details: { name: Sandra Wickes, relationship: sister, born: 1962-03-04, household: false, address: 4 Example Close }
        - details: { name: Martin Tolley, relationship: son, born: P38Y10M9D, household: false }
        - details: { name: Joan Tolley, relationship: mother, born: P89Y1M3D, household: false }
      answers:
        reason: Raymond, who had care and support needs, died at home. Four agencies knew of his self-neglect and each thought another was leading.
        present-safety: No one else is thought to be at risk.
        parallel-proceedings: The coroner has opened an inquest.
        line-manager: Team manager, community mental health
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-24 13:45 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-23 10:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc, cnwl, tvp] }
    - { by: grace-adeyemi, do: take-part, agency: mkcc, person: ruth-kessler, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: cnwl, person: colin-west, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: tvp, person: tom-ferris, contact: true }
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: mkcc
      answer: return
      basis: report
      happened: T-17 15:00
      answers:
        chronology:
          - { day: 2026-01-05, event: Visited at home. }
          - { day: 2026-02-02, event: Closed the case. }
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: cnwl
      answer: return
      basis: report
      happened: T-16 11:00
      answers:
        chronology:
          - { day: 2026-01-05, event: Visited at home. }
          - { day: 2026-03-02, event: Missed a clinic. }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-13 14:00, mode: in-room, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-20 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: david-oyelaran, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, basis: report, happened: T-13 14:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: imran-qureshi, as: in-attendance, mode: in-room, basis: report, happened: T-13 14:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: sar
      basis: report
      happened: T-13 15:10
      answers:
        reasons: The criteria are met. Agencies did not share what they knew, and no agency had the whole picture.
        immediate-learning: Name the lead professional at every multi-agency meeting.
        good-practice: The fire service raised the alarm and kept raising it.
      votes:
        - { person: david-oyelaran, seat: council-adults, ballot: aye }
        - { person: susan-bright, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: grace-adeyemi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, basis: report, happened: T-11 10:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, basis: report, happened: T-10 09:30 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Judith Penrose, address: judith.penrose@example.org, quote: "4500", answers: { reviewer-independent: true, reviewer-qualified: true }, basis: report, happened: T-9 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Judith Penrose, best-value: "Judith Penrose, whose quote is within the budget." }, basis: report, happened: T-8 11:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Judith Penrose, reason: She is independent and available., basis: report, happened: T-7 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last two years.] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted, basis: report, happened: T-6 11:00 }
    - { by: grace-adeyemi, call: review-group, as: terms-of-reference, startsAt: T-4 09:00, mode: in-room, basis: report, happened: T-5 08:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: list-item, reference: $case, review: review-1, step: terms-of-reference, basis: report, happened: T-5 08:05 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-4 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-4 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-4 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-4 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: take-chair, person: priya-nair, basis: report, happened: T-4 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: decide-item, item: $item, option: agreed, answers: { model: A systems review. }, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-4 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-asked, basis: report, happened: T-2 11:00 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: mkcc, document: management-review, says: [We reviewed our records.] }
