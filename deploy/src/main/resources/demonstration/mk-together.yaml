# Fictional cases. T-3 is three working days before the first start; P2Y4M is that long before it.

- what: a child's rapid review that has just begun
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: tvp
      basis: report
      happened: T-2 10:15
      facts:
        subject: child
        subject-name: Theo Ashworth
        born: P1Y9M15D
        incident-on: T-3
        professional-aware: T-3 16:40
        council-aware: T-3 18:05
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
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-2 10:15 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-1 09:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-1 11:00 }
    - by: grace-adeyemi
      do: ask-agencies
      review: review-1
      step: agency-information
      agencies: [tvp, icb, mkuh]
      contacts:
        - { agency: tvp, person: tom-ferris }
        - { agency: icb, person: owen-pritchard }
        - { agency: mkuh, person: priya-nair }
      basis: report
      happened: T-1 11:30

- what: a child's rapid review whose panel meets in two days
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkcc
      basis: report
      happened: T-10 09:20
      facts:
        subject: child
        subject-name: Kayla Brennan
        born: P14Y3M24D
        incident-on: T-12
        professional-aware: T-11 14:00
        council-aware: T-11 15:30
        died: true
        died-on: T-12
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
        - details: { name: Dean Foulkes, relationship: mothers-partner, sex: male, born: P41Y2M, household: false, do-not-contact: true }
        - details: { name: Maureen Brennan, relationship: maternal-grandmother, born: P61Y5M20D, household: false }
        - details: { name: Gillian Hurst, relationship: carer, sex: female, household: true, note: Foster carer }
      answers:
        reason: Kayla was found dead at her foster home. She came into care seven months ago after long-term neglect, had gone missing once and was waiting for a mental health assessment. The coroner and the police are investigating.
        present-safety: The fostering service has reviewed the placement and is supporting the household.
        parallel-proceedings: The coroner has opened an inquest. The police are not treating the death as suspicious.
        identified-through: internal-review
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-10 09:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-10 15:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-9 11:00 }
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
      basis: report
      happened: T-9 11:30
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, basis: report, happened: T-8 12:00, answers: { panel-reference: NP-0417 } }
    - { by: grace-adeyemi, do: do-step, step: care-death-notice, basis: report, happened: T-8 12:15 }
    - by: grace-adeyemi
      attach: Strategy meeting minutes.pdf
      review: review-1
      step: strategy-minutes
      says:
        - These minutes are fictional.
        - "Present: children's social care, the police, the hospital and the school."
        - A joint investigation was agreed, led by the police.
        - The other children in the placement will be seen alone and offered bereavement support.
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, basis: report, happened: T-6 10:00, answers: { decided: "A joint investigation was agreed, and the other children in the placement will be seen alone." } }
    - by: ruth-kessler
      attach: Social care summary.docx
      review: review-1
      step: agency-information
      agency: mkcc
      says:
        - This summary is fictional.
        - Kayla was known to us for two years. Neglect was the main concern throughout.
        - In foster care she made progress at school but slept badly. We referred her for mental health support, and the first appointment was eight weeks away.
        - The school was not told about the referral.
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: mkcc
      answer: return
      basis: report
      happened: T-4 16:00
      answers:
        what-is-known: We worked with Kayla for two years, first at home and then in foster care. She told her social worker that she could not sleep and missed her brother. She was still waiting for support when she died.
        chronology:
          - { day: T-400, event: A neighbour reported that Kayla and Mason were often left alone., meaning: An unannounced visit got no reply., subject-seen: false, source: Case file }
          - { day: T-310, event: Kayla and Mason became subject to child protection plans for neglect., subject-seen: false, source: Case conference }
          - { day: T-240, event: "Statutory visit. Stacey was unwell, and Kayla had cooked for Mason.", subject-seen: true, source: Case file }
          - { day: T-150, event: Kayla moved to foster care. Mason went to live with his grandmother., subject-seen: true, source: Case file }
          - { day: T-40, event: The foster carer reported that Kayla was sleeping badly., meaning: We referred her to the mental health service., subject-seen: true, source: Review of the care plan }
    - by: tom-ferris
      attach: Calls to the address.xlsx
      review: review-1
      step: agency-information
      agency: tvp
      says:
        - [Date, Report, Response]
        - [T-402, Child out alone at night., An officer took her home.]
        - [T-330, Shouting next door., No answer at the door. No further action.]
        - [T-60, Child missing from placement., Found after four hours.]
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: tvp
      answer: return
      basis: report
      happened: T-3 12:30
      answers:
        what-is-known: Three calls in two years. The calls to the family home were not linked to the missing report from the placement.
        chronology:
          - { day: T-402, event: An officer found Kayla out alone at night and took her home., meaning: Children's social care was notified by email., subject-seen: true, source: Incident log }
          - { day: T-330, event: A neighbour reported Stacey and Dean shouting., meaning: There was no answer at the door. No further action., subject-seen: false, source: Incident log }
          - { day: T-60, event: Kayla was missing from her placement for four hours., meaning: No return home interview is recorded., subject-seen: true, source: Missing person report }
          - { day: T-12, event: Kayla died. An investigation began., source: Incident log }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: icb, answer: nothing-held, basis: report, happened: T-2 09:10 }
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: org-1
      answer: return
      basis: report
      happened: T-2 11:00
      answers:
        what-is-known: Kayla's attendance rose from 61% to 94% after she moved to foster care. She was quieter last term. We did not know that she had been referred for mental health support.
        chronology:
          - { day: T-350, event: Kayla was late for the tenth time that term. She said that she had taken Mason to school., meaning: We referred her as a young carer., subject-seen: true, source: Safeguarding log }
          - { day: T-275, event: Attendance fell to 61%., meaning: Stacey did not come to the attendance meeting., subject-seen: false, source: Register }
          - { day: T-110, event: Personal education plan meeting. Kayla said that she liked art and wanted to see Mason more often., subject-seen: true, source: Education plan }
          - { day: T-35, event: Kayla fell asleep in a lesson and was tearful afterwards., meaning: Her tutor rang the foster carer., subject-seen: true, source: Safeguarding log }
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: org-2
      answer: return
      basis: report
      happened: T-2 14:30
      answers:
        what-is-known: Kayla registered with us when she moved to foster care. We saw her twice. Her previous records took eleven weeks to arrive.
        chronology:
          - { day: T-138, event: New patient check with the foster carer., subject-seen: true, source: Patient record }
          - { day: T-48, event: Kayla was seen with headaches and poor sleep., meaning: She was given advice on sleep. Her mood was not recorded., subject-seen: true, source: Patient record }
    - { by: grace-adeyemi, shared note: "The mental health trust expects to send its return tomorrow. The panel will want to know why the appointment letter went to the wrong address." }
    - by: colin-west
      save: agency-information
      review: review-1
      agency: cnwl
      answers:
        what-is-known: Kayla was referred to us with sleep problems and low mood. I am checking why the first letter went to her previous address.
        chronology:
          - { day: T-39, event: Referral received from children's social care., source: Referral log }
          - { day: T-30, event: The appointment letter was sent to Kayla's previous address., source: Letters }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: strategy-minutes
      recommends: Ensure that the other children in the placement are safe and supported.
      basis: report
      happened: T-6 11:00
      actions:
        - { what: See each of the other children alone., measure: Each child knows who to ring., agency: mkcc, person: ruth-kessler, by: T-4 }
        - { what: Send the call log to everyone who attended the strategy meeting., agency: tvp, measure: Everyone confirms that they have it., person: tom-ferris, by: T-2 }
        - { what: Offer each of the other children an appointment., measure: Each child is seen within a month., agency: cnwl, person: colin-west, by: T+5 }
    - by: ruth-kessler
      attach: Visits.docx
      review: review-1
      step: action-1
      says:
        - These notes are fictional.
        - Both of the other children were seen alone, at school. Both know who to ring.
    - { by: ruth-kessler, report: action-1, progress: done, text: "Both were seen alone at school, and know who to ring. My notes are attached." }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true }
    - { by: grace-adeyemi, note: ring-the-foster-carer, text: Ring the foster carer before the panel meets, on: T+1 }
    - { by: grace-adeyemi, note: coroners-office, text: The coroner's officer is away until next week. Write to the office instead. }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T+2 10:00, mode: remote }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation }
    - { by: tom-ferris, at: panel, do: answer-invitation, person: tom-ferris, comes: true }
    - { by: grace-adeyemi, pack: panel }

- what: an adult's rapid review that went to a Safeguarding Adult Review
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
        - details: { name: Sandra Wickes, relationship: sister, born: P62Y3M, household: false }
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
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, basis: report, happened: T-17 15:00, answers: { what-is-known: "Two visits in a year. He said that he needed nothing, and we closed the case." } }
    - by: colin-west
      attach: Missed appointments.docx
      review: review-1
      step: agency-information
      agency: cnwl
      says:
        - This summary is fictional.
        - Raymond missed four appointments in six months. We wrote to him each time, and did not visit.
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: cnwl, answer: return, basis: report, happened: T-16 11:20, answers: { what-is-known: "He missed four appointments. We thought that social care was leading." } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: tvp, answer: not-involved, basis: report, happened: T-16 12:00 }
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
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, basis: report, happened: T-10 09:40 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, basis: report, happened: T-8 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: ruth-kessler }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-1, details: { telephone: 01632 960 214, postal-address: "4 Example Close, Milton Keynes", preferences: "By telephone, after 2pm", advocate: "Bev Okoro, Example Advocacy, 01632 960 880" } }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-2, details: { email: m.tolley@example.org, safety-warning: He is not in touch with his aunt. Do not pass on his details or invite them to the same meeting. } }
    - { by: grace-adeyemi, do: change-contact-details, member: relative-3, details: { language: Large print, left-out: "She has advanced dementia, and her daughter has asked us not to write to her." } }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, note: "Rang, then sent the letter. She wants to know why no one visited.", basis: report, happened: T-8 14:30 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-2, outcome: done, note: "Emailed the letter. He will think about taking part.", basis: report, happened: T-7 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, note: "She would like to meet the reviewer with her advocate.", basis: report, happened: T-6 14:00 }
    - { by: grace-adeyemi, do: make-promise, member: relative-1, text: Send her the terms of reference before they are final., due: T+4 }
    - { by: grace-adeyemi, do: add-practitioner, details: { name: Alison Pryce, role: Care co-ordinator, organisation: Community mental health team } }
    - { by: grace-adeyemi, do: add-practitioner, details: { name: Dev Mistry, role: Community safety officer, organisation: Fire and rescue } }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: practitioners-invited, member: practitioner-1, outcome: done, note: "Invited to the practitioner event.", basis: report, happened: T-5 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: ["The review covers the two years before Raymond died.", "It asks why no agency led, and how self-neglect was assessed."] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: recommendation
      recommends: Name the lead professional at every multi-agency meeting.
      basis: report
      happened: T-8 11:30
      actions:
        - { what: Add the lead professional's name to the template for multi-agency minutes., measure: 9 in 10 sampled minutes name the lead., agency: mkcc, person: ruth-kessler, by: T+15 }
        - { what: "Brief care co-ordinators on the lead role, and on how to hand it over.", measure: Every team has been briefed., agency: cnwl, by: T-2 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: budget, amount: "8000", description: Agreed by the Review Group, basis: report, happened: T-9 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Miriam Aldous, address: miriam-aldous@example.org, quote: "5000", notes: "Former director of adult services in another region. Has written 6 reviews, 2 of them on self-neglect.", answers: { reviewer-independent: true, reviewer-qualified: true }, basis: report, happened: T-8 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Howard Teale, address: howard.teale@example.org, quote: "4200", notes: Retired last year from one of the agencies involved., answers: { reviewer-independent: false, reviewer-qualified: true }, basis: report, happened: T-8 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Miriam Aldous, best-value: "Miriam Aldous. The lower quote is from a candidate who is not independent." }, basis: report, happened: T-6 10:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Miriam Aldous, reason: "She is independent of every agency, and knows the subject.", basis: report, happened: T-6 14:00 }
    - { by: grace-adeyemi, do: record-cost, review: review-1, kind: invoice, amount: "3500", description: Legal advice on the parallel inquest, basis: report, happened: T-2 }
    - { by: grace-adeyemi, do: ask-reviewer, review: review-1, text: Which method do you propose for this review?, basis: report, happened: T-5 }
    - { by: miriam-aldous, do: reply-as-reviewer, review: review-1, text: "A systems review, with one event for practitioners. I would like to meet his sister first." }
    - { by: grace-adeyemi, do: ask-reviewer, review: review-1, text: "Please read the agency returns and tell us which questions the terms of reference should ask. The Review Group will agree them at its next meeting.", replyBy: T+5 }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The panel thanked the fire service for raising its concerns three times. }
    - { by: grace-adeyemi, minutes: panel }

- what: a child's rapid review whose recommendation is with the scrutineer
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkuh
      basis: report
      happened: T-12 11:00
      facts:
        subject: child
        subject-name: Isla Marchetti
        born: P5Y6M8D
        incident-on: T-13
        professional-aware: T-13 15:20
        council-aware: T-13 17:00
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
        reason: Isla swallowed methadone that had been left within reach, and spent two nights in hospital. Three services had advised the family on safe storage.
        present-safety: Isla has a child protection plan. Medicines are now kept in a locked box.
        parallel-proceedings: The police are investigating possible neglect.
        identified-through: patient-safety
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-11 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-11 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkuh, mkcc, tvp] }
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, basis: report, happened: T-9 12:00, answers: { panel-reference: NP-0409 } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, basis: report, happened: T-8 10:00, answers: { decided: A single-agency enquiry by children's social care. } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, basis: report, happened: T-5 15:00, answers: { what-is-known: Isla was in hospital for two nights. The ward sister gave the family a lockable box and showed them how to use it., chronology: [{ day: T-13, event: Isla was admitted to the ward., subject-seen: true, source: Ward notes }, { day: T-11, event: Isla went home with a safety plan., subject-seen: true, source: Ward notes }] } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, basis: report, happened: T-5 16:00, answers: { what-is-known: "The family had early help last year. We did not ask how medicines were stored.", chronology: [{ day: T-210, event: Early help began after Elena asked for support., subject-seen: true, source: Case notes }, { day: T-120, event: Early help ended by agreement., subject-seen: false, source: Case notes }] } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: tvp, answer: return, basis: report, happened: T-5 16:00, answers: { what-is-known: "We had no contact with the family before the hospital rang us.", chronology: [{ day: T-12, event: An officer and a social worker visited the home., subject-seen: false, source: Incident log }] } }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-1 10:00, mode: in-room, basis: report, happened: T-8 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-8 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: helen-marsh, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: owen-pritchard, as: member, mode: in-room, seat: health, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, basis: report, happened: T-1 10:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: cle
      basis: report
      happened: T-1 11:10
      answers:
        reasons: Isla has recovered. The three services can learn together how safe storage advice is given and checked.
      votes:
        - { person: helen-marsh, seat: council-children, ballot: aye }
        - { person: owen-pritchard, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The next meeting is online. }
    - { by: grace-adeyemi, minutes: panel }
    - { by: helen-marsh, minutes: panel, back: Please record the hospital's apologies. }

- what: a learning exercise whose actions are being checked for impact
  lines:
    - by: grace-adeyemi
      refer: learning-exercise
      agency: mkuh
      basis: report
      happened: T-230 10:00
      facts: { subject: adult, subject-name: Edith Varley, incident-on: T-236, died: false, near-miss: true, threshold-disputed: false }
      answers:
        reason: Edith was discharged on a Friday evening before her care had restarted. A neighbour found her two days later.
        group-member: Priya Nair
        statutory-instead: false
        threshold-disputed: false
    - { by: grace-adeyemi, do: decide, review: review-1, step: suitability, option: accepted, answers: { feedback: A near miss with learning for three agencies. }, basis: report, happened: T-226 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referrer-answered, basis: report, happened: T-225 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-to-members, basis: report, happened: T-225 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkuh], basis: report, happened: T-225 11:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, answers: { what-is-known: The ward left a message for the care agency and did not wait for a reply. }, basis: report, happened: T-212 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: desktop-exercise, basis: report, happened: T-195 14:00 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Confirm that care has restarted before anyone who lives alone is discharged.
      basis: report
      happened: T-190 10:00
      actions:
        - { what: Add a confirmed restart time to the discharge checklist., measure: 19 of 20 sampled discharges record one., agency: mkuh, by: T-150 }
        - { what: Give wards a weekend number for the care brokerage team., measure: Every weekend call is answered within an hour., agency: mkcc, by: T-140 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Ring people who live alone on the day after they leave hospital.
      basis: report
      happened: T-190 10:00
      actions:
        - { what: Start next-day calls on the two wards for older people., measure: 8 in 10 people are rung the next day., agency: mkuh, by: T-110 }
        - { what: Extend next-day calls to the mental health wards., measure: 8 in 10 people are rung the next day., agency: cnwl, by: T+30 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      recommends: Stop all discharges after 5pm on Fridays.
      basis: report
      happened: T-190 10:00
    - { by: grace-adeyemi, do: answer-recommendation, recommendation: recommendation-3, response: not-accepted, reason: Longer stays carry their own risks. Confirming care first deals with the cause., basis: report, happened: T-189 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: learning, answer: plan, basis: report, happened: T-188 10:00 }
    - { by: grace-adeyemi, report: action-4, progress: under-way, text: "The wards have agreed to start after the winter.", basis: report, happened: T-180 10:00 }
    - { by: grace-adeyemi, report: action-1, progress: done, text: "The checklist was changed on every ward.", basis: report, happened: T-155 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true, basis: report, happened: T-154 10:00 }
    - { by: grace-adeyemi, report: action-2, progress: done, text: "The number is on every ward board.", basis: report, happened: T-142 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-2, accepts: true, basis: report, happened: T-141 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-130 10:00 }
    - { by: grace-adeyemi, call: assurance, as: testing, startsAt: T-120 10:00, mode: remote, basis: report, happened: T-129 09:00 }
    - { by: grace-adeyemi, at: testing, do: list-item, reference: $case, review: review-1, step: practice-tested, basis: report, happened: T-129 09:05 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: fiona-garrick, as: member, mode: remote, seat: health, basis: report, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: leon-baptiste, as: member, mode: remote, seat: police, basis: report, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: arrive, person: amara-quinn, as: member, mode: remote, seat: council-adults, basis: report, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: take-chair, person: fiona-garrick, basis: report, happened: T-120 10:00 }
    - { by: grace-adeyemi, at: testing, do: decide-item, item: $item, option: decided, answers: { what-is-tested: "Sample 20 discharges, and audit the logs of weekend and next-day calls." }, votes: [{ person: fiona-garrick, seat: health, ballot: aye }, { person: leon-baptiste, seat: police, ballot: aye }, { person: amara-quinn, seat: council-adults, ballot: aye }], basis: report, happened: T-120 10:30 }
    - { by: grace-adeyemi, report: action-3, progress: done, text: "Both wards now make the calls.", basis: report, happened: T-112 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-3, accepts: true, basis: report, happened: T-111 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-70 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-1, result: improved, evidence: All 20 sampled discharges recorded a restart time. Before the change 11 did., basis: report, happened: T-32 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-2, result: unchanged, evidence: Six of ten weekend calls went to voicemail., basis: report, happened: T-18 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: progress-reported, basis: report, happened: T-10 10:00 }
    - { by: grace-adeyemi, do: book-impact-check, action: action-3, "on": T+12, method: An audit of one month of call logs. }

- what: the Community Safety Partnership, with its last meeting published and a financial motion to put today
  lines:
    - { by: grace-adeyemi, call: csp, as: last, startsAt: T-30 14:00, mode: in-room, basis: report, happened: T-50 }
    - { by: grace-adeyemi, call: csp, as: today, startsAt: T+0, mode: in-room }
    - { by: grace-adeyemi, at: last, do: arrive, person: nadia-farooq, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: gareth-lowe, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: anita-desai, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: fergus-bell, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: joanne-tranter, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: kwame-boateng, as: member, mode: in-room, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, at: last, do: take-chair, person: nadia-farooq, basis: report, happened: T-30 14:00 }
    - { by: grace-adeyemi, agenda: last, do: add-item, title: Priorities for the serious violence strategy, summary: The partnership is asked to agree three priorities for next year., inPublic: true }
    - { by: grace-adeyemi, agenda: last, paper: Serious violence priorities.pdf, says: [This paper is fictional., "We propose three priorities: knife crime, the night-time economy and support for young victims."] }
    - by: grace-adeyemi
      agenda: last
      do: put-motion
      item: $item
      wording: That the three priorities are adopted.
      basis: report
      happened: T-30 14:40
      votes:
        - { person: gareth-lowe, seat: area-commander, ballot: aye }
        - { person: anita-desai, seat: council, ballot: aye }
        - { person: fergus-bell, seat: health, ballot: aye }
        - { person: joanne-tranter, seat: fire, ballot: abstain }
        - { person: kwame-boateng, seat: probation, ballot: aye }
    - { by: grace-adeyemi, agenda: last, do: agree-item-actions, item: $item, actions: [{ what: Draft a delivery plan for the three priorities., agency: tvp, person: gareth-lowe, by: T+20 }] }
    - { by: grace-adeyemi, agenda: last, do: add-item, title: Review of street lighting in underpasses, inPublic: true }
    - { by: grace-adeyemi, agenda: last, do: close-item, item: $item, outcome: deferred, note: The survey is not finished., basis: report, happened: T-30 15:10 }
    - { by: grace-adeyemi, minutes: last }
    - { by: nadia-farooq, minutes: last, confirm: true }
    - { by: grace-adeyemi, agenda: last, do: submit-meeting, checker: nadia-farooq, lookedAtUnchecked: true }
    - { by: nadia-farooq, agenda: last, do: publish-meeting }
    - { by: grace-adeyemi, agenda: today, do: add-item, title: Funding for night-time wardens, summary: "The partnership is asked to give £24,000 from the pooled budget for a six-month trial.", business: financial, inPublic: true }
    - { by: grace-adeyemi, agenda: today, paper: Night-time wardens business case.pdf, says: [This paper is fictional., "Four wardens would work on Friday and Saturday nights for six months, at a cost of £24,000."] }
    - { by: grace-adeyemi, agenda: today, do: add-item, title: Police operation on vehicle theft, exemption: It concerns the prevention and investigation of crime. }
    - { by: grace-adeyemi, agenda: today, do: set-stream, link: "https://video.example.org/community-safety" }
    - { by: grace-adeyemi, agenda: today, do: record-question, asker: Pauline Orr, question: "Will the wardens also cover the railway station?", basis: report, happened: T-3 }
    - { by: grace-adeyemi, agenda: today, do: submit-meeting, checker: nadia-farooq, lookedAtUnchecked: true }
    - { by: nadia-farooq, agenda: today, do: publish-meeting }
    - { by: grace-adeyemi, at: today, do: arrive, person: nadia-farooq, as: member, mode: in-room }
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
      basis: report
      happened: T-60
      answers:
        title: Too few health visitors for new birth visits
        risk-description: Vacancies mean that some new birth visits are late, so risks to babies may be missed.
        risk-owner: CNWL Head of Children's Services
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
    - { by: grace-adeyemi, call: mktsp, as: board, startsAt: T+18 10:00, mode: remote }
    - { by: fiona-garrick, do: decide, review: review-1, step: next-step, option: escalate, answers: { risk-reasons: The score has risen and the group cannot fund more posts. } }

- what: a risk that is due for review
  lines:
    - by: fiona-garrick
      matter: assurance-risk
      answers:
        title: Police and council records do not match on missing children
        risk-description: Return home interviews may not be offered when an episode is recorded by only one agency.
        risk-owner: Thames Valley Police
        likelihood: "2"
        severity: "3"
        controls: The two lists are compared every week.
        next-review: T+25

- what: a task and finish group
  lines:
    - by: grace-adeyemi
      matter: task-and-finish-group
      answers: { title: Safer sleep messages, group-purpose: Agree one set of safer sleep messages for every agency that visits new parents., group-lead: Public Health, group-ends: T+80 }
    - { by: leon-baptiste, do: do-step, review: review-1, step: highlights, answers: { group-progress: The group has met once and collected the leaflets that agencies use now. } }

- what: a dispute that is with the scrutineer
  lines:
    - by: grace-adeyemi
      matter: partner-dispute
      basis: report
      happened: T-12
      answers: { title: Funding for multi-agency training, dispute-parties: "The council, the police and the integrated care board", dispute-subject: The partners propose three different ways to share next year's training costs. }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: partners-view, answer: no-majority, basis: report, happened: T-7 }

- what: a Safeguarding Adult Review that is on the public page
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: mkcc
      basis: report
      happened: T-94 10:00
      facts: { subject: adult, subject-name: Maureen Oakes, born: P81Y4M2D, incident-on: T-96, professional-aware: T-95 10:00, died: true, died-on: T-96, seriously-harmed: false, abuse: suspected, place: our-area, care-needs: true, worked-together: true, rough-sleeping: false, adult-in-area: true, adult-abuse-serious: false, threshold-disputed: false, other-threshold-disputed: false }
      relatives:
        - details: { name: Carl Oakes, relationship: son, household: false }
      answers: { reason: "Maureen died after a fall at home. Her care package had ended a month earlier.", line-manager: "Team manager, adult social care" }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-94 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-93 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc], basis: report, happened: T-93 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, answers: { what-is-known: "Two assessments in a year. Neither was shared with the GP." }, basis: report, happened: T-89 11:00 }
    - { by: grace-adeyemi, call: lcrp, as: recommendation, startsAt: T-83 09:00, mode: in-room, basis: report, happened: T-84 08:00 }
    - { by: grace-adeyemi, at: recommendation, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-84 08:05 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-83 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-83 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-83 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: take-chair, person: david-oyelaran, basis: report, happened: T-83 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: decide-item, item: $item, option: sar, answers: { reasons: The criteria are met., immediate-learning: Share assessments with the GP., good-practice: The district nurse kept visiting. }, votes: [{ person: david-oyelaran, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-83 10:00 }
    - { by: grace-adeyemi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, basis: report, happened: T-83 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, basis: report, happened: T-82 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, basis: report, happened: T-82 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, basis: report, happened: T-81 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: grace-adeyemi }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, basis: report, happened: T-80 11:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, basis: report, happened: T-80 11:00 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Judith Penrose, address: judith.penrose@example.org, quote: "4500", answers: { reviewer-independent: true, reviewer-qualified: true }, basis: report, happened: T-79 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Judith Penrose, best-value: "Judith Penrose, whose quote is within the budget." }, basis: report, happened: T-78 11:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Judith Penrose, reason: She is independent and available., basis: report, happened: T-77 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last two years.] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted, basis: report, happened: T-76 11:00 }
    - { by: grace-adeyemi, call: review-group, as: terms-of-reference, startsAt: T-74 09:00, mode: in-room, basis: report, happened: T-75 08:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: list-item, reference: $case, review: review-1, step: terms-of-reference, basis: report, happened: T-75 08:05 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-74 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-74 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-74 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-74 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: take-chair, person: priya-nair, basis: report, happened: T-74 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: decide-item, item: $item, option: agreed, answers: { model: A systems review. }, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-74 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-asked, basis: report, happened: T-73 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkcc, answer: nothing-further, basis: report, happened: T-64 11:00 }
    - { by: grace-adeyemi, attach: Review report.pdf, review: review-1, step: draft-report, document: review-report, says: ["Fern lived alone and valued her independence.", "When her care ended, no agency checked how she was managing.", "The review recommends a visit within a week of any care ending."] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: draft-report, basis: report, happened: T-29 11:00 }
    - { by: grace-adeyemi, call: review-group, as: final-report, startsAt: T-24 09:00, mode: in-room, basis: report, happened: T-25 08:00 }
    - { by: grace-adeyemi, at: final-report, do: list-item, reference: $case, review: review-1, step: final-report, basis: report, happened: T-25 08:05 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-24 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-24 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-24 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-24 09:00 }
    - { by: grace-adeyemi, at: final-report, do: take-chair, person: priya-nair, basis: report, happened: T-24 09:00 }
    - { by: grace-adeyemi, at: final-report, do: decide-item, item: $item, option: signed-off, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-24 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-shown-report, member: relative-1, outcome: done, basis: report, happened: T-19 11:00 }
    - { by: grace-adeyemi, call: mktsp, as: partnership-considers, startsAt: T-9 09:00, mode: in-room, basis: report, happened: T-10 08:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: list-item, reference: $case, review: review-1, step: partnership-considers, basis: report, happened: T-10 08:05 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: karen-shaw, as: member, mode: in-room, seat: police, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: colin-west, as: member, mode: in-room, seat: mental-health, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: take-chair, person: helen-marsh, basis: report, happened: T-9 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: decide-item, item: $item, option: considered, votes: [{ person: helen-marsh, seat: council-children, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: karen-shaw, seat: police, ballot: aye }, { person: priya-nair, seat: hospital, ballot: aye }, { person: colin-west, seat: mental-health, ballot: aye }], basis: report, happened: T-9 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told-date, member: relative-1, outcome: done, basis: report, happened: T-7 11:00 }
    - { by: grace-adeyemi, do: prepare-release, review: review-1, step: publication, title: "Safeguarding Adult Review: Adult Fern", themes: [self-neglect, coordination], summary: "This fictional review is about Fern, an older woman who died after her care at home ended. It found that no agency checked how she was managing, and recommends a visit within a week of any care ending.", reviewer: Judith Penrose }
    - { by: grace-adeyemi, do: submit-release, review: review-1, step: publication, checker: susan-bright }
    - { by: susan-bright, do: confirm-release, review: review-1, step: publication }
    - { by: grace-adeyemi, do: publish-release, review: review-1, step: publication, hosted: true }

- what: a Safeguarding Adult Review that is ready to publish, with one real name left in the report
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: mkcc
      basis: report
      happened: T-90 10:00
      facts: { subject: adult, subject-name: Dennis Harcourt, born: P58Y0M20D, incident-on: T-92, professional-aware: T-91 10:00, died: true, died-on: T-92, seriously-harmed: false, abuse: suspected, place: our-area, care-needs: true, worked-together: true, rough-sleeping: false, adult-in-area: true, adult-abuse-serious: false, threshold-disputed: false, other-threshold-disputed: false }
      relatives:
        - details: { name: Paula Whitby, relationship: sister, household: false }
      answers: { reason: "Dennis died in hospital after he was discharged twice without a care plan.", line-manager: "Team manager, adult social care" }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-90 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-89 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc], basis: report, happened: T-89 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, answers: { what-is-known: "Two assessments in a year. Neither was shared with the GP." }, basis: report, happened: T-85 11:00 }
    - { by: grace-adeyemi, call: lcrp, as: recommendation, startsAt: T-79 09:00, mode: in-room, basis: report, happened: T-80 08:00 }
    - { by: grace-adeyemi, at: recommendation, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-80 08:05 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-79 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-79 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-79 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: take-chair, person: david-oyelaran, basis: report, happened: T-79 09:00 }
    - { by: grace-adeyemi, at: recommendation, do: decide-item, item: $item, option: sar, answers: { reasons: The criteria are met., immediate-learning: Share assessments with the GP., good-practice: The district nurse kept visiting. }, votes: [{ person: david-oyelaran, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-79 10:00 }
    - { by: grace-adeyemi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, basis: report, happened: T-79 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, basis: report, happened: T-78 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, basis: report, happened: T-78 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, basis: report, happened: T-77 11:00 }
    - { by: grace-adeyemi, do: name-family-contact, person: grace-adeyemi }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, basis: report, happened: T-76 11:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, basis: report, happened: T-76 11:00 }
    - { by: grace-adeyemi, do: record-candidate, review: review-1, name: Judith Penrose, address: judith.penrose@example.org, quote: "4500", answers: { reviewer-independent: true, reviewer-qualified: true }, basis: report, happened: T-75 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: best-value, answers: { chosen-candidate: Judith Penrose, best-value: "Judith Penrose, whose quote is within the budget." }, basis: report, happened: T-74 11:00 }
    - { by: grace-adeyemi, do: appoint-reviewer, review: review-1, candidate: Judith Penrose, reason: She is independent and available., basis: report, happened: T-73 11:00 }
    - { by: grace-adeyemi, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last two years.] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: terms-drafted, basis: report, happened: T-72 11:00 }
    - { by: grace-adeyemi, call: review-group, as: terms-of-reference, startsAt: T-70 09:00, mode: in-room, basis: report, happened: T-71 08:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: list-item, reference: $case, review: review-1, step: terms-of-reference, basis: report, happened: T-71 08:05 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-70 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-70 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-70 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-70 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: take-chair, person: priya-nair, basis: report, happened: T-70 09:00 }
    - { by: grace-adeyemi, at: terms-of-reference, do: decide-item, item: $item, option: agreed, answers: { model: A systems review. }, votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-70 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-asked, basis: report, happened: T-69 11:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: imrs-returned, agency: mkcc, answer: nothing-further, basis: report, happened: T-60 11:00 }
    - { by: grace-adeyemi, attach: Review report.pdf, review: review-1, step: draft-report, document: review-report, says: ["Birch was discharged twice in one winter without a care plan.", "His sister Paula raised her concerns with three agencies.", "The review recommends that one named worker follows each discharge."] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: draft-report, basis: report, happened: T-25 11:00 }
    - { by: grace-adeyemi, call: review-group, as: final-report, startsAt: T-20 09:00, mode: in-room, basis: report, happened: T-21 08:00 }
    - { by: grace-adeyemi, at: final-report, do: list-item, reference: $case, review: review-1, step: final-report, basis: report, happened: T-21 08:05 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: hazel-morton, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: final-report, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: final-report, do: take-chair, person: priya-nair, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: final-report, do: decide-item, item: $item, option: signed-off, matchReason: His sister asked to be named., votes: [{ person: priya-nair, seat: hospital, ballot: aye }, { person: hazel-morton, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }], basis: report, happened: T-20 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-shown-report, member: relative-1, outcome: done, basis: report, happened: T-15 11:00 }
    - { by: grace-adeyemi, call: mktsp, as: partnership-considers, startsAt: T-5 09:00, mode: in-room, basis: report, happened: T-6 08:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: list-item, reference: $case, review: review-1, step: partnership-considers, basis: report, happened: T-6 08:05 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: karen-shaw, as: member, mode: in-room, seat: police, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: arrive, person: colin-west, as: member, mode: in-room, seat: mental-health, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: take-chair, person: helen-marsh, basis: report, happened: T-5 09:00 }
    - { by: grace-adeyemi, at: partnership-considers, do: decide-item, item: $item, option: considered, matchReason: His sister asked to be named., votes: [{ person: helen-marsh, seat: council-children, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: karen-shaw, seat: police, ballot: aye }, { person: priya-nair, seat: hospital, ballot: aye }, { person: colin-west, seat: mental-health, ballot: aye }], basis: report, happened: T-5 10:00 }
    - { by: grace-adeyemi, do: record-contact, review: review-1, step: family-told-date, member: relative-1, outcome: done, basis: report, happened: T-3 11:00 }
    - { by: grace-adeyemi, do: prepare-release, review: review-1, step: publication, title: "Safeguarding Adult Review: Adult Birch", summary: "This fictional review is about Birch, who was discharged from hospital twice without a care plan. It recommends that one named worker follows each discharge.", reviewer: Judith Penrose }

- what: yearly duties that have been done
  lines:
    - { by: helen-marsh, duty: strategic-priorities, note: The partnership heard progress on its priorities and kept them for another year. }
    - { by: gareth-lowe, duty: membership-reviewed, note: No gaps in skills were found. }
