# Fictional cases. T-3 is three working days before the first start; P2Y4M is that long before it.
# "day before T-3" may be at a weekend, and "school day near T-3" is in term.
# A line is stamped at its "happened" or "when", or else just after the line before. With "basis: report", it is recorded for someone else.


- what: a child's rapid review that has just begun
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: tvp
      happened: T-2 10:15
      facts:
        subject: child
        subject-name: Theo Ashworth
        born: P1Y9M15D
        incident-on: day before T-2
        professional-aware: day before T-2 16:40
        council-aware: day before T-2 18:05
        died: false
        seriously-harmed: true
        abuse: suspected
        place: our-area
        normally-resident: true
        looked-after: false
        care-leaver: false
      subject: { sex: male, ethnicity: white-british, address: "14 Fennel Walk, Milton Keynes" }
      relatives:
        - details: { name: Bethany Ashworth, relationship: mother, born: P23Y2M3D, household: true }
        - details: { name: Callum Drury, relationship: mothers-partner, sex: male, born: P26Y7M, household: true }
        - details: { name: Linda Ashworth, relationship: maternal-grandmother, born: P51Y1M12D, household: false, note: Caring for Theo }
      answers:
        reason: Theo was admitted to hospital with a fractured arm and bruising to his ear. The paediatrician does not accept the explanation given. He is recovering and is staying with his grandmother.
        present-safety: Theo is staying with his grandmother, and contact with his mother is supervised.
        parallel-proceedings: A joint police and social care investigation is under way.
        identified-through: strategy-meeting
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-2 10:15 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, happened: T-1 09:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, happened: T-1 10:15, answers: { decided: "A joint investigation was agreed. Theo will stay with his grandmother." } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-1 11:00 }
    - by: grace-adeyemi
      do: ask-agencies
      review: review-1
      step: agency-information
      agencies: [tvp, icb, mkuh]
      contacts:
        - { agency: tvp, person: tom-ferris }
        - { agency: icb, person: owen-pritchard }
        - { agency: mkuh, person: priya-nair }
      happened: T-1 11:30

- what: a child's rapid review whose panel meets in two days
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkcc
      happened: T-10 09:20
      facts:
        subject: child
        subject-name: Kayla Brennan
        born: P14Y3M24D
        incident-on: day before T-10
        professional-aware: day before T-10 10:40
        council-aware: day before T-10 11:15
        died: true
        died-on: day before T-10
        seriously-harmed: { notKnown: true }
        abuse: known
        place: our-area
        normally-resident: true
        looked-after: true
        care-leaver: false
      subject: { sex: female, ethnicity: white-and-black-caribbean, address: "7 Tansy Close, Milton Keynes" }
      relatives:
        - details: { name: Stacey Brennan, relationship: mother, born: P35Y4M2D, household: false, address: "22 Sorrel Court, Milton Keynes" }
        - details: { name: Andre Lyle, relationship: father, born: P38Y9M17D, household: false, note: No contact for six years }
        - details: { name: Mason Brennan, relationship: maternal-half-sibling, sex: male, born: P6Y11M5D, household: false, note: Lives with his grandmother }
        - details: { name: Dean Foulkes, relationship: mothers-partner, sex: male, born: P41Y2M, household: false, do-not-contact: true, hide-address: true }
        - details: { name: Maureen Brennan, relationship: maternal-grandmother, born: P61Y5M20D, household: false }
        - details: { name: Gillian Hurst, relationship: carer, sex: female, household: true, note: Fostered Kayla for seven months }
      answers:
        reason: Kayla was found dead at her foster home. She came into care seven months ago after long-term neglect, had gone missing once and had been referred for a mental health assessment. The coroner and the police are investigating.
        present-safety: The fostering service has reviewed the placement and is supporting the household.
        parallel-proceedings: The coroner has been told, and will open an inquest. The police are not treating the death as suspicious.
        identified-through: internal-review
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-10 09:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, happened: T-10 15:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-9 11:00 }
    - by: grace-adeyemi
      do: ask-agencies
      review: review-1
      step: agency-information
      agencies: [mkcc, icb, tvp, cnwl, org-1, org-2]
      contacts:
        - { agency: mkcc, person: ruth-kessler }
        - { agency: icb, person: owen-pritchard }
        - { agency: tvp, person: tom-ferris }
        - { agency: cnwl, person: colin-west }
        - { agency: org-1, person: nina-calloway }
        - { agency: org-2, person: sunil-mehra }
      words: Please cover the last two years, and include any concerns that were raised but not acted on.
      happened: T-9 11:30
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, happened: T-8 12:00, answers: { panel-reference: NP-0417 } }
    - { by: grace-adeyemi, do: do-step, step: care-death-notice, happened: T-8 12:15 }
    - by: grace-adeyemi
      when: T-6 10:00
      attach: Strategy meeting minutes.pdf
      review: review-1
      step: strategy-minutes
      says:
        - These minutes are fictional.
        - "Present: children's social care, the police, the hospital and the school."
        - A joint investigation was agreed, led by the police.
        - The other children in the placement will be seen alone and offered bereavement support.
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, happened: T-6 10:00, answers: { decided: "A joint investigation was agreed, and the other children in the placement will be seen alone." } }
    - by: ruth-kessler
      when: T-4 16:00
      attach: Social care summary.docx
      review: review-1
      step: agency-information
      agency: mkcc
      says:
        - This summary is fictional.
        - Kayla was known to us for about 18 months. Neglect was the main concern throughout.
        - In foster care she made progress at school but slept badly. We referred her for mental health support, and an appointment was offered.
        - Fernhill Fostering (fictional) agreed to tell the school about the referral, and did not.
    - by: ruth-kessler
      do: do-step
      review: review-1
      step: agency-information
      agency: mkcc
      answer: return
      happened: T-4 16:00
      answers:
        what-is-known: We worked with Kayla for about 18 months, first at home and then in foster care. She told her social worker that she could not sleep and missed her brother. We referred her for support on the same day.
        chronology:
          - { day: T-400, event: A neighbour reported that Kayla and Mason were often left alone., meaning: We visited that day and began an assessment., subject-seen: false, source: Case file }
          - { day: T-310, event: Kayla and Mason became subject to child protection plans for neglect., subject-seen: false, source: Case conference }
          - { day: T-240, event: "Statutory visit. Stacey was unwell, and Kayla had cooked for Mason.", subject-seen: true, source: Case file }
          - { day: T-150, event: Kayla moved to foster care. Mason went to live with his grandmother., subject-seen: true, source: Case file }
          - { day: T-40, event: The foster carer reported that Kayla was sleeping badly., meaning: We referred her to the mental health service., subject-seen: true, source: Review of the care plan }
    - by: tom-ferris
      when: T-3 12:30
      attach: Calls to the address.xlsx
      review: review-1
      step: agency-information
      agency: tvp
      says:
        - [Date, Report, Response]
        - [T-402, Child out alone at night., An officer took her home.]
        - [T-330, Shouting next door., Officers attended and told social care.]
        - [T-60, Child missing from placement., Found after four hours.]
    - by: tom-ferris
      do: do-step
      review: review-1
      step: agency-information
      agency: tvp
      answer: return
      happened: T-3 12:30
      answers:
        what-is-known: Three calls in two years. Each was shared with children's social care on the day.
        chronology:
          - { day: T-402, event: An officer found Kayla out alone at night and took her home., meaning: Children's social care was notified by email., subject-seen: true, source: Incident log }
          - { day: T-330, event: A neighbour reported Stacey and Dean shouting., meaning: Officers attended and told children's social care., subject-seen: false, source: Incident log }
          - { day: T-60, event: Kayla was missing from her placement for four hours., meaning: Fernhill Fostering (fictional) reported it after three hours., subject-seen: true, source: Missing person report }
          - { day: day before T-10, event: Kayla died. An investigation began., source: Incident log }
    - { by: owen-pritchard, do: do-step, review: review-1, step: agency-information, agency: icb, answer: nothing-held, happened: T-2 09:10 }
    - by: nina-calloway
      do: do-step
      review: review-1
      step: agency-information
      agency: org-1
      answer: return
      happened: T-2 11:00
      answers:
        what-is-known: Kayla's attendance rose from 61% to 94% after she moved to foster care. She was quieter in her last weeks with us. We did not know that she had been referred for mental health support.
        chronology:
          - { day: school day near T-350, event: Kayla was late for school again. She said that she had taken Mason to school., meaning: We referred her as a young carer., subject-seen: true, source: Safeguarding log }
          - { day: school day near T-275, event: Attendance fell to 61%., meaning: Stacey did not come to the attendance meeting., subject-seen: false, source: Register }
          - { day: school day near T-110, event: Personal education plan meeting. Kayla said that she liked art and wanted to see Mason more often., subject-seen: true, source: Education plan }
          - { day: school day near T-35, event: Kayla fell asleep in a lesson and was tearful afterwards., meaning: Her tutor rang the foster carer., subject-seen: true, source: Safeguarding log }
    - by: sunil-mehra
      do: do-step
      review: review-1
      step: agency-information
      agency: org-2
      answer: return
      happened: T-2 14:30
      answers:
        what-is-known: Kayla registered with us when she moved to foster care. We saw her twice.
        chronology:
          - { day: T-138, event: New patient check with the foster carer., subject-seen: true, source: Patient record }
          - { day: T-48, event: Kayla was seen with headaches and poor sleep., meaning: She was given advice on sleep., subject-seen: true, source: Patient record }
    - { by: grace-adeyemi, shared note: "The mental health trust expects to send its return tomorrow. The panel will want to know why Fernhill Fostering (fictional) did not pass on the appointment letter.", when: T-1 09:15 }
    - { by: grace-adeyemi, log: email, with: "Asha Lindo, the council's legal team", text: "Asha confirms that the inquest has been opened and adjourned. The coroner would like to be told the panel's decision.", when: T-1 09:40 }
    - { by: grace-adeyemi, log: call, with: "The manager of Fernhill Fostering (fictional)", text: "She is looking for the appointment letter, and will ring back before the panel meets.", when: T-1 10:05 }
    - { by: grace-adeyemi, log: note, pin: true, text: "One return is still to come. Send the pack at midday tomorrow, with or without it. Tell the coroner's officer once the panel has decided.", when: T-1 10:30 }
    - by: colin-west
      when: T-1 11:20
      save: agency-information
      review: review-1
      agency: cnwl
      answers:
        what-is-known: Kayla was referred to us with sleep problems and low mood. We offered an appointment within two weeks. I am checking our call records.
        chronology:
          - { day: T-39, event: Referral received from children's social care., source: Referral log }
          - { day: T-30, event: We wrote to the fostering agency to offer an appointment., source: Letters }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: strategy-minutes
      recommends: Ensure that the other children in the placement are safe and supported.
      happened: T-3 14:00
      actions:
        - { what: See each of the other children alone., measure: Each child knows who to ring., agency: mkcc, person: ruth-kessler, by: T-1 }
        - { what: Offer bereavement support to every pupil who knew her., agency: org-1, measure: Every pupil knows whom to ask., person: nina-calloway, by: T+3 }
        - { what: Offer each of the other children an appointment., measure: Each child is seen within a month., agency: org-2, person: sunil-mehra, by: T+5 }
    - by: ruth-kessler
      when: T-2 15:10
      attach: Visits.docx
      review: review-1
      step: action-1
      says:
        - These notes are fictional.
        - Both of the other children were seen alone. Both know who to ring.
    - { by: ruth-kessler, report: action-1, progress: done, text: "Both were seen alone, and know who to ring. My notes are attached." }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true, when: T-1 09:25 }
    - { by: grace-adeyemi, note: ring-the-foster-carer, text: Ring the foster carer before the panel meets, on: T+1, when: T-1 12:05 }
    - { by: grace-adeyemi, note: coroners-office, text: The coroner's officer is away until next week. Write to the office instead. }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T+2 10:00, mode: remote, when: T-8 14:10 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation }
    - { by: tom-ferris, at: panel, do: answer-invitation, person: tom-ferris, comes: true, when: T-7 08:50 }
    - { by: grace-adeyemi, pack: panel, when: T-1 15:30 }

- what: an adult's rapid review that went to a Safeguarding Adult Review
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: cnwl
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
        - details: { name: Sandra Wickes, relationship: sister, born: P62Y3M, household: false }
        - details: { name: Martin Tolley, relationship: son, born: P38Y10M9D, household: false }
        - details: { name: Joan Tolley, relationship: mother, born: P89Y1M3D, household: false }
      answers:
        reason: Raymond, who had care and support needs, died at home and was not found for some days. Harbourlight Care (fictional) had stopped its visits, and told no one of his self-neglect.
        present-safety: No one else is thought to be at risk.
        parallel-proceedings: The coroner has opened an inquest.
        line-manager: Team manager, community mental health
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-24 13:45 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-23 10:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc, cnwl, tvp] }
    - { by: grace-adeyemi, do: take-part, agency: mkcc, person: ruth-kessler, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: cnwl, person: colin-west, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: tvp, person: tom-ferris, contact: true }
    - { by: ruth-kessler, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, happened: T-17 15:00, answers: { what-is-known: "Two visits in a year. We arranged daily care from Harbourlight Care (fictional), which did not tell us that it had stopped." } }
    - by: colin-west
      when: T-16 11:20
      attach: Missed appointments.docx
      review: review-1
      step: agency-information
      agency: cnwl
      says:
        - This summary is fictional.
        - Raymond missed four appointments in six months. We rang his care agency each time, and were told that he was well.
    - { by: colin-west, do: do-step, review: review-1, step: agency-information, agency: cnwl, answer: return, happened: T-16 11:20, answers: { what-is-known: "He missed four appointments. His care agency told us each time that he was well." } }
    - { by: tom-ferris, do: do-step, review: review-1, step: agency-information, agency: tvp, answer: not-involved, happened: T-16 12:00 }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-13 14:00, mode: in-room, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, happened: T-20 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: david-oyelaran, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, happened: T-13 14:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: imran-qureshi, as: in-attendance, mode: in-room, happened: T-13 14:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: sar
      happened: T-13 15:10
      answers:
        reasons: The criteria are met. The care agency did not share what it knew, so no one had the whole picture.
        immediate-learning: Name the lead professional at every multi-agency meeting.
        good-practice: The fire service raised the alarm and kept raising it.
      votes:
        - { person: david-oyelaran, seat: council-adults, ballot: aye }
        - { person: susan-bright, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: imran-qureshi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, happened: T-11 10:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, happened: T-10 09:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, happened: T-10 09:40 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, happened: T-8 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: ruth-kessler }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-1, details: { telephone: 01632 960 214, postal-address: "4 Example Close, Milton Keynes", preferences: "By telephone, after 2pm", advocate: "Bev Okoro, Example Advocacy, 01632 960 880" } }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-2, details: { email: m.tolley@example.org, hide-address: true, safety-warning: He is not in touch with his aunt. Do not pass on his details or invite them to the same meeting. } }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-3, details: { language: Large print, left-out: "She has advanced dementia, and her daughter has asked us not to write to her." } }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, note: "Rang, then sent the letter. She wants to know why no one visited.", happened: T-8 14:30 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-2, outcome: done, note: "Emailed the letter. He will think about taking part.", happened: T-7 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, note: "She would like to meet the reviewer with her advocate.", happened: T-6 14:00 }
    - { by: grace-adeyemi, do: make-promise, member: relative-1, text: Send her the terms of reference before they are final., due: T+4 }
    - { by: grace-adeyemi, do: add-practitioner, details: { name: Alison Pryce, role: Care co-ordinator, organisation: Community mental health team } }
    - { by: grace-adeyemi, do: add-practitioner, details: { name: Dev Mistry, role: Community safety officer, organisation: Fire and rescue } }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: practitioners-invited, member: practitioner-1, outcome: done, note: "Invited to the practitioner event.", happened: T-5 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: ["The review covers the two years before Raymond died.", "It asks why his care stopped, and how self-neglect was assessed."], when: T-4 11:40 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: recommendation
      recommends: Name the lead professional at every multi-agency meeting.
      happened: T-8 11:30
      actions:
        - { what: Add the lead professional's name to the template for multi-agency minutes., measure: 9 in 10 sampled minutes name the lead., agency: mkcc, person: ruth-kessler, by: T+15 }
        - { what: "Brief care co-ordinators on the lead role, and on how to hand it over.", measure: Every team has been briefed., agency: org-3, by: T-2 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: budget, amount: "8000", description: Agreed by the Review Group, happened: T-9 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Miriam Aldous, address: miriam-aldous@example.org, quote: "5000", notes: "Former director of adult services in another region. Has written 6 reviews, 2 of them on self-neglect.", answers: { reviewer-independent: true, reviewer-qualified: true }, happened: T-8 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Howard Teale, address: howard.teale@example.org, quote: "4200", notes: Retired last year from one of the agencies involved., answers: { reviewer-independent: false, reviewer-qualified: true }, happened: T-8 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Miriam Aldous, best-value: "Miriam Aldous. The lower quote is from a candidate who is not independent." }, basis: report, happened: T-6 10:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Miriam Aldous, reason: "She is independent of every agency, and knows the subject.", happened: T-6 14:00 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: invoice, amount: "1200", description: Legal advice on the parallel inquest, happened: T-2 }
    - { by: grace-adeyemi, do: ask-reviewer, review: review-1, text: Which method do you propose for this review?, happened: T-5 }
    - { by: miriam-aldous, do: reply-as-reviewer, review: review-1, text: "A systems review, with one event for practitioners. I would like to meet his sister first.", when: T-4 16:20 }
    - { by: grace-adeyemi, do: ask-reviewer, review: review-1, text: "Please read the agency returns and tell us which questions the terms of reference should ask. The Review Group will agree them at its next meeting.", replyBy: T+5, when: T-1 14:10 }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The panel thanked the fire service for raising its concerns three times., when: T-2 15:00 }
    - { by: grace-adeyemi, minutes: panel }
    - { by: grace-adeyemi, called: org-3, text: "Two of the five teams have been briefed. Petra will brief the rest at their next team meeting.", promised: T+3, when: T-1 14:20 }
    - { by: grace-adeyemi, lead: martin-ellery }

- what: a child's rapid review whose recommendation is with the scrutineer
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkuh
      happened: T-12 11:00
      facts:
        subject: child
        subject-name: Isla Marchetti
        born: P5Y6M8D
        incident-on: day before T-12
        professional-aware: day before T-12 15:20
        council-aware: day before T-12 17:00
        died: false
        seriously-harmed: true
        abuse: suspected
        place: our-area
        normally-resident: true
        looked-after: false
        care-leaver: false
      subject: { sex: female, ethnicity: other-white }
      relatives:
        - details: { name: Elena Marchetti, relationship: mother, born: P31Y8M6D, household: true }
        - details: { name: Luca Marchetti, relationship: father, born: P33Y1M19D, household: true }
      answers:
        reason: Isla swallowed methadone that had been left within reach, and was admitted to hospital. Three services had advised the family on safe storage.
        present-safety: Isla has a child protection plan. Medicines are now kept in a locked box.
        parallel-proceedings: The police are investigating possible neglect.
        identified-through: patient-safety
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, happened: T-11 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-11 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkuh, mkcc, tvp] }
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, happened: T-9 12:00, answers: { panel-reference: NP-0409 } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, happened: T-8 10:00, answers: { decided: A single-agency enquiry by children's social care. } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, basis: report, happened: T-5 15:00, answers: { what-is-known: Isla stayed in hospital until it was safe for her to go home. The ward sister gave the family a lockable box and showed them how to use it., chronology: [{ day: day before T-12, event: Isla was admitted to the ward., subject-seen: true, source: Ward notes }, { day: T-11, event: Isla went home with a safety plan., subject-seen: true, source: Ward notes }] } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, happened: T-5 16:00, answers: { what-is-known: "The family had early help last year. We gave advice on storing medicines.", chronology: [{ day: T-210, event: Early help began after Elena asked for support., subject-seen: true, source: Case notes }, { day: T-120, event: Early help ended by agreement., subject-seen: false, source: Case notes }] } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: tvp, answer: return, basis: report, happened: T-5 16:00, answers: { what-is-known: "We had no contact with the family before the hospital rang us.", chronology: [{ day: T-12, event: An officer and a social worker visited the home., subject-seen: false, source: Incident log }] } }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-1 10:00, mode: in-room, happened: T-8 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, happened: T-8 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: helen-marsh, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: owen-pritchard, as: member, mode: in-room, seat: health, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, happened: T-1 10:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: cle
      happened: T-1 11:10
      answers:
        reasons: Isla has recovered. The three services can learn together how safe storage advice is given and checked.
      votes:
        - { person: helen-marsh, seat: council-children, ballot: aye }
        - { person: owen-pritchard, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The next meeting is online., when: T-1 14:20 }
    - { by: grace-adeyemi, minutes: panel }
    - { by: helen-marsh, minutes: panel, back: Please record the hospital's apologies., when: T-1 16:35 }
    - { by: grace-adeyemi, lead: martin-ellery }

- what: a learning exercise whose actions are being checked for impact
  lines:
    - by: grace-adeyemi
      refer: learning-exercise
      agency: mkuh
      happened: T-230 10:00
      facts: { subject: adult, subject-name: Edith Varley, incident-on: T-236, died: false, near-miss: true, threshold-disputed: false }
      answers:
        reason: Edith was discharged on a Friday evening, and Harbourlight Care (fictional) did not restart her visits. A neighbour found her some days later.
        group-member: Priya Nair
        statutory-instead: false
        threshold-disputed: false
    - { by: grace-adeyemi, do: decide, review: review-1, step: suitability, option: accepted, answers: { feedback: A near miss with learning for three agencies. }, basis: report, happened: T-226 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referrer-answered, basis: report, happened: T-225 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-to-members, happened: T-225 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkuh], happened: T-225 11:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, answers: { what-is-known: The ward rang the care agency, which agreed to visit that evening. }, basis: report, happened: T-212 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: desktop-exercise, happened: T-195 14:00 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Confirm that care has restarted before anyone who lives alone is discharged.
      happened: T-190 10:00
      actions:
        - { what: Add a confirmed restart time to the discharge checklist., measure: 19 of 20 sampled discharges record one., agency: mkuh, by: T-150 }
        - { what: Give wards a weekend number for the care agency., measure: Every weekend call is answered within an hour., agency: org-3, by: T-140 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Ring people who live alone on the day after they leave hospital.
      happened: T-190 10:00
      actions:
        - { what: Start next-day calls on the two wards for older people., measure: 8 in 10 people are rung the next day., agency: mkuh, by: T-110 }
        - { what: Extend next-day calls to people who have care at home., measure: 8 in 10 people are rung the next day., agency: org-3, by: T+30 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Stop all discharges after 5pm on Fridays.
      happened: T-190 10:00
    - { by: grace-adeyemi, do: answer-recommendation, recommendation: recommendation-3, response: not-accepted, reason: Longer stays carry their own risks. Confirming care first deals with the cause., happened: T-189 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: learning, answer: plan, happened: T-188 10:00 }
    - { by: grace-adeyemi, report: action-4, progress: under-way, text: "The care teams have agreed to start once they have filled their vacancies.", happened: T-180 10:00 }
    - { by: grace-adeyemi, report: action-1, progress: done, text: "The checklist was changed on every ward.", happened: T-155 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true, happened: T-154 10:00 }
    - { by: grace-adeyemi, report: action-2, progress: done, text: "The number is on every ward board.", happened: T-142 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-2, accepts: true, happened: T-141 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-130 10:00 }
    - { by: grace-adeyemi, call: assurance, as: testing, startsAt: T-120 10:00, mode: remote, happened: T-129 09:00 }
    - { by: grace-adeyemi, at: testing, do: list-item, reference: $case, review: review-1, step: practice-tested, happened: T-129 09:05 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: fiona-garrick, as: member, mode: remote, seat: health, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: leon-baptiste, as: member, mode: remote, seat: police, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: amara-quinn, as: member, mode: remote, seat: council-adults, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: take-chair, person: fiona-garrick, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: decide-item, item: $item, option: decided, answers: { what-is-tested: "Sample 20 discharges, and audit the logs of weekend and next-day calls." }, votes: [{ person: fiona-garrick, seat: health, ballot: aye }, { person: leon-baptiste, seat: police, ballot: aye }, { person: amara-quinn, seat: council-adults, ballot: aye }], happened: T-120 10:30 }
    - { by: grace-adeyemi, report: action-3, progress: done, text: "Both wards now make the calls.", happened: T-112 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-3, accepts: true, happened: T-111 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-70 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-1, result: improved, evidence: All 20 sampled discharges recorded a restart time. Before the change 11 did., happened: T-32 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-2, result: unchanged, evidence: Six of ten weekend calls went to voicemail., happened: T-18 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-10 10:00 }
    - { by: grace-adeyemi, do: book-impact-check, action: action-3, "on": T+12, method: An audit of one month of call logs. }

- what: the Community Safety Partnership, with its last meeting published and a financial motion to put today
  lines:
    - { by: grace-adeyemi, call: csp, as: last, startsAt: T-30 14:00, mode: in-room, happened: T-50 }
    - { by: grace-adeyemi, call: csp, as: today, startsAt: T+0, mode: in-room, when: T-15 09:40 }
    - { by: grace-adeyemi, at: last, do: arrive, person: nadia-farooq, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: gareth-lowe, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: anita-desai, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: fergus-bell, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: joanne-tranter, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: kwame-boateng, as: member, mode: in-room, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: take-chair, person: nadia-farooq, happened: T-30 14:00 }
    - { by: grace-adeyemi, agenda: last, do: add-item, title: Priorities for the serious violence strategy, summary: The partnership is asked to agree three priorities for next year., inPublic: true, when: T-38 11:00 }
    - { by: grace-adeyemi, agenda: last, paper: Serious violence priorities.pdf, says: [This paper is fictional., "We propose three priorities: knife crime, the night-time economy and support for young victims."] }
    - by: grace-adeyemi
      agenda: last
      do: put-motion
      item: $item
      wording: That the three priorities are adopted.
      happened: T-30 14:40
      votes:
        - { person: gareth-lowe, seat: area-commander, ballot: aye }
        - { person: anita-desai, seat: council, ballot: aye }
        - { person: fergus-bell, seat: health, ballot: aye }
        - { person: joanne-tranter, seat: fire, ballot: abstain }
        - { person: kwame-boateng, seat: probation, ballot: aye }
    - { by: grace-adeyemi, agenda: last, do: agree-item-actions, item: $item, actions: [{ what: Draft a delivery plan for the three priorities., agency: tvp, person: gareth-lowe, by: T+20 }] }
    - { by: grace-adeyemi, agenda: last, do: add-item, title: Review of street lighting in underpasses, inPublic: true, when: T-30 14:50 }
    - { by: grace-adeyemi, agenda: last, do: close-item, item: $item, outcome: deferred, note: The survey is not finished., happened: T-30 15:10 }
    - { by: grace-adeyemi, minutes: last, when: T-27 11:15 }
    - { by: nadia-farooq, minutes: last, confirm: true, when: T-26 09:30 }
    - { by: grace-adeyemi, agenda: last, do: submit-meeting, checker: nadia-farooq, lookedAtUnchecked: true, when: T-25 10:10 }
    - { by: nadia-farooq, agenda: last, do: publish-meeting }
    - { by: grace-adeyemi, agenda: today, do: add-item, title: Funding for night-time wardens, summary: "The partnership is asked to give £24,000 from the pooled budget for a six-month trial.", business: financial, inPublic: true, when: T-8 14:00 }
    - { by: grace-adeyemi, agenda: today, paper: Night-time wardens business case.pdf, says: [This paper is fictional., "Four wardens would work on Friday and Saturday nights for six months, at a cost of £24,000."] }
    - { by: grace-adeyemi, agenda: today, do: add-item, title: Police operation on vehicle theft, exemption: It concerns the prevention and investigation of crime. }
    - { by: grace-adeyemi, agenda: today, do: set-stream, link: "https://video.example.org/community-safety" }
    - { by: grace-adeyemi, agenda: today, do: record-question, asker: Pauline Orr, question: "Will the wardens also cover the railway station?", happened: T-3 }
    - { by: grace-adeyemi, agenda: today, do: submit-meeting, checker: nadia-farooq, lookedAtUnchecked: true }
    - { by: nadia-farooq, agenda: today, do: publish-meeting }
    - { by: grace-adeyemi, at: today, do: arrive, person: nadia-farooq, as: member, mode: in-room, when: T+0 }
    - { by: grace-adeyemi, at: today, do: arrive, person: gareth-lowe, as: member, mode: in-room }
    - { by: grace-adeyemi, at: today, do: arrive, person: anita-desai, as: member, mode: in-room }
    - { by: grace-adeyemi, at: today, do: arrive, person: fergus-bell, as: member, mode: in-room }
    - { by: grace-adeyemi, at: today, do: arrive, person: joanne-tranter, as: member, mode: in-room }
    - { by: grace-adeyemi, at: today, do: arrive, person: kwame-boateng, as: member, mode: in-room }
    - { by: grace-adeyemi, at: today, do: take-chair, person: nadia-farooq }
- what: a risk whose score has gone up, escalated to the partnership's next meeting
  lines:
    - by: grace-adeyemi
      matter: assurance-risk
      happened: T-60
      answers:
        title: Too few health visitors at Harbourlight Care (fictional)
        risk-description: Vacancies mean that some new birth visits are late, so risks to babies may be missed.
        risk-owner: Head of Children's Services, Harbourlight Care (fictional)
        likelihood: "3"
        severity: "4"
        controls: Visits to families known to social care are made first.
        next-review: T-5
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: rescore
      basis: report
      happened: T-6
      answers: { likelihood: "4", severity: "4", controls: Two agency health visitors start next month. Families known to social care are still visited first., next-review: T+50 }
    - { by: grace-adeyemi, call: mktsp, as: board, startsAt: T+18 10:00, mode: remote, when: T-3 11:20 }
    - { by: fiona-garrick, do: decide, review: review-1, step: next-step, option: escalate, answers: { risk-reasons: The score has risen and the group cannot fund more posts. } }

- what: a risk that is due for review
  lines:
    - by: fiona-garrick
      when: T-20 11:10
      matter: assurance-risk
      answers:
        title: Police and council are told late by Fernhill Fostering (fictional) when children go missing
        risk-description: Return home interviews may not be offered when an episode is reported late.
        risk-owner: Fernhill Fostering (fictional)
        likelihood: "2"
        severity: "3"
        controls: Its log is checked every week.
        next-review: T+25

- what: a task and finish group
  lines:
    - by: grace-adeyemi
      when: T-16 14:30
      matter: task-and-finish-group
      answers: { title: Safer sleep messages, group-purpose: Agree one set of safer sleep messages for every agency that visits new parents., group-lead: Public Health, group-ends: T+80 }
    - { by: leon-baptiste, do: do-step, review: review-1, step: highlights, answers: { group-progress: The group has met once and collected the leaflets that agencies use now. }, when: T-3 10:45 }

- what: a dispute that is with the scrutineer
  lines:
    - by: grace-adeyemi
      matter: partner-dispute
      happened: T-12
      answers: { title: Funding for multi-agency training, dispute-parties: "The council, the police and the integrated care board", dispute-subject: The partners propose three different ways to share next year's training costs. }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: partners-view, answer: no-majority, happened: T-7 }

- what: a Safeguarding Adult Review that is on the public page
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: mkcc
      happened: T-144 10:00
      facts: { subject: adult, subject-name: Maureen Oakes, born: P81Y4M2D, incident-on: T-285, professional-aware: T-145 10:00, died: true, died-on: T-285, seriously-harmed: false, abuse: suspected, place: our-area, care-needs: true, worked-together: true, rough-sleeping: false, adult-in-area: true, adult-abuse-serious: false, threshold-disputed: false, other-threshold-disputed: false }
      relatives:
        - details: { name: Carl Oakes, relationship: son, household: false }
      answers: { reason: "Maureen died after a fall at home. Her care agency had stopped its visits a month earlier, as the inquest has now shown.", line-manager: "Team manager, adult social care" }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-144 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-143 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc, mkuh, org-3], happened: T-143 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, answers: { what-is-known: "We assessed Maureen twice in a year, and arranged two visits a day from Harbourlight Care (fictional)." }, happened: T-139 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, answers: { what-is-known: "Maureen came to the emergency department after her first fall. We wrote to her GP and her care agency that day." }, basis: report, happened: T-139 14:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: org-3, answer: return, answers: { what-is-known: "We ended our visits when Maureen twice did not answer the door. We did not tell the council or her son." }, basis: report, happened: T-139 15:45 }
    - { by: grace-adeyemi, call: lcrp, as: recommendation, startsAt: T-133 09:00, mode: in-room, happened: T-142 09:10 }
    - { by: grace-adeyemi, at: recommendation, do: list-item, reference: $case, review: review-1, step: recommendation, happened: T-138 09:15 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: take-chair, person: david-oyelaran, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: decide-item, item: $item, option: sar, answers: { reasons: "Maureen had care and support needs, and neglect is suspected in her death. Her care ended without the council knowing, so there is concern about how services worked together.", immediate-learning: Tell the council before any care ends., good-practice: The district nurse kept visiting. }, votes: [{ person: david-oyelaran, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-133 10:00 }
    - { by: imran-qureshi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, happened: T-133 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, happened: T-132 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, happened: T-132 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, happened: T-131 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: grace-adeyemi }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, happened: T-130 11:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, happened: T-130 11:00 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: budget, amount: "6000", description: Agreed by the Review Group, happened: T-129 11:00 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Judith Penrose, address: judith-penrose@example.org, quote: "4500", answers: { reviewer-independent: true, reviewer-qualified: true }, happened: T-129 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Judith Penrose, best-value: "Judith Penrose, whose quote is within the budget." }, basis: report, happened: T-128 11:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Judith Penrose, reason: She is independent and available., happened: T-127 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last two years.], when: T-126 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted, happened: T-126 11:00 }
    - { by: grace-adeyemi, call: review-group, as: terms-of-reference, startsAt: T-124 09:00, mode: in-room, happened: T-131 09:10 }
    - { by: grace-adeyemi, at: terms-of-reference, do: list-item, reference: $case, review: review-1, step: terms-of-reference, happened: T-125 09:15 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: take-chair, person: priya-nair, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: decide-item, item: $item, option: agreed, answers: { model: A systems review. }, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-124 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-asked, happened: T-123 11:00 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: mkcc, document: management-review, says: ["We reviewed our records and spoke to both assessors. Each assessment was on time, and Maureen's wishes were recorded.", "The care agency's returns still showed two visits a day. We will visit within a week whenever care ends."], when: T-88 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkcc, answer: review, basis: report, happened: T-88 11:00 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: mkuh, document: management-review, says: ["Maureen had a falls assessment on the day that she came to us. We wrote to her GP and her care agency before she left."], when: T-86 14:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkuh, answer: review, basis: report, happened: T-86 14:30 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: org-3, document: management-review, says: ["We ended Maureen's visits after two unanswered calls. No manager checked that decision, and we told no one.", "We had no procedure for an unanswered door. We are sorry, and will write one and train every carer in it."], when: T-84 15:45 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: org-3, answer: review, basis: report, happened: T-84 15:45 }
    - by: grace-adeyemi
      when: T-19 11:00
      attach: Review report.pdf
      review: review-1
      step: draft-report
      document: review-report
      says:
        - "About this review. It covers the last two years of Fern's life. The council, the hospital and her care agency each reviewed their own practice, and her son met the reviewer twice."
        - "Fern. She lived alone and valued her independence. Her son describes a proud and funny woman who loved her garden and disliked being hurried."
        - "What happened. Fern had two care visits a day. After her first fall, the hospital assessed her and wrote to her GP and her care agency the same day."
        - "When Fern twice did not answer the door, the care agency ended its visits and told no one. A month later she fell again at home, and died."
        - "Finding 1. The care agency's staff took an unanswered door as her choice. They had no guidance on what to do next, and no manager checked the decision."
        - "Finding 2. The care agency's returns still showed two visits a day, so those who could have helped believed that she was being seen."
        - "Good practice. The district nurse kept visiting, and was the first to raise a concern."
        - "Her family's view. Her son would have come at once if he had been told. He asks that no one's care ends without a call to their family."
        - "The review recommends a visit within a week of any care ending."
    - { by: grace-adeyemi, do: do-step, review: review-1, step: draft-report, basis: report, happened: T-19 11:00 }
    - { by: grace-adeyemi, call: review-group, as: final-report, startsAt: T-13 09:00, mode: in-room, happened: T-35 09:10 }
    - { by: grace-adeyemi, at: final-report, do: list-item, reference: $case, review: review-1, step: final-report, happened: T-18 09:15 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: take-chair, person: priya-nair, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: decide-item, item: $item, option: signed-off, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-13 10:00 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Visit within a week of any care ending.
      happened: T-12 14:00
      actions:
        - { what: Visit everyone whose care at home ends within a week., measure: 19 of 20 sampled people were seen in time., agency: mkcc, by: T+45 }
        - { what: Tell the council and the family on the day that visits stop., measure: Every ending in a quarter was reported that day., agency: org-3, by: T+35 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: invoice, amount: "4500", commitment: $fee, description: The reviewer's fee, happened: T-12 15:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-shown-report, member: relative-1, outcome: done, happened: T-11 11:00 }
    - { by: grace-adeyemi, call: mktsp, as: partnership-considers, startsAt: T-9 09:00, mode: in-room, happened: T-40 09:10 }
    - { by: grace-adeyemi, at: partnership-considers, do: list-item, reference: $case, review: review-1, step: partnership-considers, happened: T-12 09:15 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: karen-shaw, as: member, mode: in-room, seat: police, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: colin-west, as: member, mode: in-room, seat: mental-health, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: take-chair, person: helen-marsh, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: decide-item, item: $item, option: considered, votes: [{ person: helen-marsh, seat: council-children, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: karen-shaw, seat: police, ballot: aye }, { person: priya-nair, seat: hospital, ballot: aye }, { person: colin-west, seat: mental-health, ballot: aye }], happened: T-9 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told-date, member: relative-1, outcome: done, happened: T-7 11:00 }
    - { by: grace-adeyemi, do: prepare-release, review: review-1, step: publication, title: "Safeguarding Adult Review: Adult Fern", themes: [self-neglect, coordination], summary: "This fictional review is about Fern, an older woman who died after her care at home ended. It found that her care agency told no one, and recommends a visit within a week of any care ending.", reviewer: Judith Penrose, when: T-5 10:20 }
    - { by: grace-adeyemi, do: submit-release, review: review-1, step: publication, checker: susan-bright }
    - { by: susan-bright, do: confirm-release, review: review-1, step: publication, when: T-4 14:45 }
    - { by: grace-adeyemi, do: publish-release, review: review-1, step: publication, hosted: true, when: T-2 10:00 }

- what: a Safeguarding Adult Review that is ready to publish, with one real name left in the report
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: mkcc
      happened: T-143 10:00
      facts: { subject: adult, subject-name: Dennis Harcourt, born: P58Y0M20D, incident-on: T-260, professional-aware: T-144 10:00, died: true, died-on: T-260, seriously-harmed: false, abuse: suspected, place: our-area, care-needs: true, worked-together: true, rough-sleeping: false, adult-in-area: true, adult-abuse-serious: false, threshold-disputed: false, other-threshold-disputed: false }
      relatives:
        - details: { name: Paula Whitby, relationship: sister, household: false }
      answers: { reason: "Dennis died in hospital after his care agency twice had no care plan ready for his discharge. This came to light at the inquest.", line-manager: "Team manager, adult social care" }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-143 10:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-143 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc, mkuh, org-3], happened: T-143 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, answers: { what-is-known: "We agreed care at home before each discharge, and booked it with Harbourlight Care (fictional)." }, happened: T-139 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, answers: { what-is-known: "Dennis was admitted three times in three months. The care agency confirmed each time that it was ready for him." }, basis: report, happened: T-139 14:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: org-3, answer: return, answers: { what-is-known: "We accepted both bookings but wrote no care plan, so no carer was sent for four days." }, basis: report, happened: T-139 15:45 }
    - { by: grace-adeyemi, call: lcrp, as: recommendation, startsAt: T-133 09:00, mode: in-room, happened: T-142 09:30 }
    - { by: grace-adeyemi, at: recommendation, do: list-item, reference: $case, review: review-1, step: recommendation, happened: T-138 09:15 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: take-chair, person: david-oyelaran, happened: T-133 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: decide-item, item: $item, option: sar, answers: { reasons: "Dennis had care and support needs, and neglect is suspected in his death. Care that was booked twice never began, so there is concern about how services worked together.", immediate-learning: Confirm the first care visit before each discharge., good-practice: The district nurse arranged his return to hospital. }, votes: [{ person: david-oyelaran, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-133 10:45 }
    - { by: imran-qureshi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, happened: T-133 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, happened: T-132 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, happened: T-132 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, happened: T-131 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: grace-adeyemi }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, happened: T-130 11:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, happened: T-130 11:00 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: budget, amount: "6000", description: Agreed by the Review Group, happened: T-129 11:00 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Judith Penrose, address: judith-penrose@example.org, quote: "4500", answers: { reviewer-independent: true, reviewer-qualified: true }, happened: T-129 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Judith Penrose, best-value: "Judith Penrose, whose quote is within the budget." }, basis: report, happened: T-128 11:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Judith Penrose, reason: She is independent and available., happened: T-127 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last two years.], when: T-126 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted, happened: T-126 11:00 }
    - { by: grace-adeyemi, call: review-group, as: terms-of-reference, startsAt: T-124 09:00, mode: in-room, happened: T-131 09:10 }
    - { by: grace-adeyemi, at: terms-of-reference, do: list-item, reference: $case, review: review-1, step: terms-of-reference, happened: T-125 09:15 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: take-chair, person: priya-nair, happened: T-124 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: decide-item, item: $item, option: agreed, answers: { model: A systems review. }, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-124 10:45 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-asked, happened: T-123 11:00 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: mkcc, document: management-review, says: ["We booked care before each discharge, and hold the care agency's written acceptance of both bookings."], when: T-89 10:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkcc, answer: review, basis: report, happened: T-89 10:20 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: mkuh, document: management-review, says: ["The ward rang the care agency before each discharge, and recorded that it was ready. We will name one worker to follow each discharge."], when: T-86 14:10 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkuh, answer: review, basis: report, happened: T-86 14:10 }
    - { by: grace-adeyemi, attach: Management review.docx, review: review-1, step: imrs-returned, agency: org-3, document: management-review, says: ["Both bookings reached an inbox that no one read at weekends, so we wrote no care plan and sent no carer.", "His sister rang us three times, and we did not pass her calls to a manager. We are sorry."], when: T-84 16:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: org-3, answer: review, basis: report, happened: T-84 16:00 }
    - by: grace-adeyemi
      when: T-15 11:00
      attach: Review report.pdf
      review: review-1
      step: draft-report
      document: review-report
      says:
        - "About this review. It covers the last two years of Birch's life. The council, the hospital and his care agency each reviewed their own practice."
        - "Birch. He had worked as a joiner, and wanted above all to stay in his own home."
        - "What happened. Birch was discharged twice in three months without a care plan. No carer came for four days. He was admitted a third time, and died in hospital."
        - "Finding 1. The council and the hospital booked his care each time. The care agency accepted the bookings, but kept them in an inbox that no one read at weekends."
        - "Finding 2. His sister Paula raised her concerns with the care agency three times. Her calls did not reach a manager."
        - "Good practice. The district nurse kept visiting, and arranged his return to hospital."
        - "The review recommends that one named worker follows each discharge."
    - { by: grace-adeyemi, do: do-step, review: review-1, step: draft-report, basis: report, happened: T-15 11:00 }
    - { by: grace-adeyemi, call: review-group, as: final-report, startsAt: T-13 09:00, mode: in-room, happened: T-15 14:00 }
    - { by: grace-adeyemi, at: final-report, do: list-item, reference: $case, review: review-1, step: final-report, happened: T-15 14:05 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: take-chair, person: priya-nair, happened: T-13 09:00 }
    - { by: grace-adeyemi, at: final-report, do: decide-item, item: $item, option: signed-off, matchReason: His sister asked to be named., votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], happened: T-13 10:45 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Have one named worker follow each discharge.
      happened: T-12 14:00
      actions:
        - { what: Name a worker who confirms the first care visit after each discharge., measure: 19 of 20 sampled discharges name one., agency: mkuh, by: T+50 }
        - { what: Read new bookings every day of the week., measure: Every booking has a care plan within a day., agency: org-3, by: T+40 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: invoice, amount: "4500", commitment: $fee, description: The reviewer's fee, happened: T-11 15:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-shown-report, member: relative-1, outcome: done, happened: T-10 11:00 }
    - { by: grace-adeyemi, call: mktsp, as: partnership-considers, startsAt: T-9 09:00, mode: in-room, happened: T-12 15:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: list-item, reference: $case, review: review-1, step: partnership-considers, happened: T-12 15:05 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: karen-shaw, as: member, mode: in-room, seat: police, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: colin-west, as: member, mode: in-room, seat: mental-health, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: take-chair, person: helen-marsh, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: decide-item, item: $item, option: considered, matchReason: His sister asked to be named., votes: [{ person: helen-marsh, seat: council-children, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: karen-shaw, seat: police, ballot: aye }, { person: priya-nair, seat: hospital, ballot: aye }, { person: colin-west, seat: mental-health, ballot: aye }], happened: T-9 10:45 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told-date, member: relative-1, outcome: done, happened: T-3 11:00 }
    - { by: grace-adeyemi, do: prepare-release, review: review-1, step: publication, title: "Safeguarding Adult Review: Adult Birch", summary: "This fictional review is about Birch, who was discharged from hospital twice without a care plan. It recommends that one named worker follows each discharge.", reviewer: Judith Penrose, when: T-1 13:50 }

- what: yearly duties that have been done
  lines:
    - { by: helen-marsh, duty: strategic-priorities, note: The partnership heard progress on its priorities and kept them for another year., when: T-9 15:20 }
    - { by: gareth-lowe, duty: membership-reviewed, note: No gaps in skills were found., when: T-6 09:50 }
