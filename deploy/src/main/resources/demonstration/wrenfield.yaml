# Fictional reviews of domestic abuse related deaths, in an invented partnership. Lines are as in mk-together.yaml.

- what: a review whose report is with the Home Office
  lines:
    - by: carys-holloway
      refer: domestic-abuse-review
      agency: police-force
      happened: T-162 10:00
      facts: { person-name: Marian Ostler, born: P71Y4M9D, incident-on: T-168, died: true, close-person: true }
      subject: { sex: female, died-on: T-168 }
      relatives:
        - details: { name: Helen Ostler, relationship: daughter, born: P44Y6M2D, household: false }
      answers:
        what-happened: Marian was killed at home by her husband, who then took his own life. She had cared for him for six years, and had told her GP surgery that she was frightened of his temper.
        present-safety: No one else is at risk.
        parallel-proceedings: The coroner has opened an inquest. The police are not looking for anyone else.
    - { by: carys-holloway, do: do-step, review: review-1, step: scoping, answers: { early-learning: No one asked Marian about abuse when she spoke of her fear., family-view: Her daughter wants a review and would like to take part. }, happened: T-154 11:00 }
    - { by: carys-holloway, call: community-safety, as: decides, startsAt: T-148 10:00, mode: in-room, happened: T-153 09:00 }
    - { by: carys-holloway, at: decides, do: list-item, reference: $case, review: review-1, step: decision }
    - { by: carys-holloway, at: decides, do: arrive, person: nia-prosser, as: member, mode: in-room, seat: local-authority, happened: T-148 10:00 }
    - { by: carys-holloway, at: decides, do: arrive, person: owen-sallis, as: member, mode: in-room, seat: health }
    - { by: carys-holloway, at: decides, do: arrive, person: petra-lomax, as: member, mode: in-room, seat: police }
    - { by: carys-holloway, at: decides, do: take-chair, person: nia-prosser }
    - { by: carys-holloway, at: decides, do: decide-item, item: $item, option: full-review, answers: { close-person: true, reasons: "The criteria are met, and there is learning about older carers." }, happened: T-148 11:00 }
    - { by: carys-holloway, minutes: decides, when: T-147 10:00 }
    - { by: nia-prosser, minutes: decides, confirm: true, when: T-147 15:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: home-office-told, happened: T-146 10:00 }
    - { by: carys-holloway, do: change-contact-details, member: relative-1, details: { suspected: false, telephone: 01632 960 731 } }
    - { by: carys-holloway, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, note: She would like to meet the chair., happened: T-145 14:00 }
    - { by: carys-holloway, do: record-candidate, review: review-1, name: Alison Verity, address: alison-verity@example.org, quote: "7000", happened: T-142 10:00 }
    - { by: carys-holloway, do: appoint-reviewer, review: review-1, candidate: Alison Verity, reason: She is independent of every agency involved. }
    - { by: carys-holloway, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: ["The review covers the last three years, and asks how older carers are asked about abuse."], when: T-135 11:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: terms-drafted }
    - { by: carys-holloway, do: ask-agencies, review: review-1, step: imrs-returned, agencies: [org-1], contacts: [{ agency: org-1, person: meera-talwar }], days: [{ agency: org-1, until: T-100 }], why: The chair set this date., words: Marian died at home. Please cover the last three years., when: T-134 10:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: imrs-asked }
    - { by: meera-talwar, attach: Management review.docx, review: review-1, step: imrs-returned, agency: org-1, document: management-review, says: ["We always saw Marian with her husband, and never asked her about abuse."], when: T-104 15:00 }
    - { by: meera-talwar, do: do-step, review: review-1, step: imrs-returned, agency: org-1, answer: review }
    - { by: carys-holloway, do: add-practitioner, details: { name: Joan Whitby, role: Practice nurse, organisation: Millrace Surgery (fictional) }, when: T-90 11:00 }
    - { by: carys-holloway, do: record-contact, review: review-1, step: practitioners-invited, member: practitioner-1, outcome: done, note: She met the chair. }
    - { by: alison-verity, attach: Overview report.docx, review: review-1, step: draft-report, document: review-report, says: [This report is fictional., "Adult M was seen as a carer, and never as someone who might be at risk.", GP surgeries should see every carer alone once a year.], when: T-48 11:00 }
    - { by: alison-verity, do: do-step, review: review-1, step: draft-report }
    - { by: carys-holloway, call: community-safety, as: signs, startsAt: T-36 10:00, mode: in-room, happened: T-47 09:00 }
    - { by: carys-holloway, at: signs, do: list-item, reference: $case, review: review-1, step: report-sign-off }
    - { by: carys-holloway, at: signs, do: arrive, person: nia-prosser, as: member, mode: in-room, seat: local-authority, happened: T-36 10:00 }
    - { by: carys-holloway, at: signs, do: arrive, person: owen-sallis, as: member, mode: in-room, seat: health }
    - { by: carys-holloway, at: signs, do: arrive, person: petra-lomax, as: member, mode: in-room, seat: police }
    - { by: carys-holloway, at: signs, do: take-chair, person: nia-prosser }
    - { by: carys-holloway, at: signs, do: decide-item, item: $item, option: signed-off, happened: T-36 11:00 }
    - { by: carys-holloway, minutes: signs, when: T-35 10:00 }
    - { by: nia-prosser, minutes: signs, confirm: true, when: T-35 15:00 }
    - { by: carys-holloway, do: record-contact, review: review-1, step: family-shown-report, member: relative-1, outcome: done, note: She read it with the chair and asked for no changes., happened: T-33 14:00 }
    - { by: carys-holloway, do: agree-actions, review: review-1, step: action-plan, recommends: GP surgeries should see every carer alone once a year., actions: [{ what: Add a private question about abuse to the yearly check for carers., measure: 9 in 10 sampled checks record the answer., agency: care-board, person: owen-sallis, by: T+40 }], happened: T-16 10:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: action-plan, answer: agreed }
    - { by: carys-holloway, do: do-step, review: review-1, step: sent-to-home-office, happened: T-14 11:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: commissioner-told }
    - { by: carys-holloway, do: update-proceedings, title: Inquest, position: The inquest has ended. The coroner has asked for the published report. }

- what: a review whose panel is meeting, while the police ask that no one approaches the family
  lines:
    - by: carys-holloway
      refer: domestic-abuse-review
      agency: police-force
      happened: T-44 10:00
      facts: { person-name: Leanne Corrigan, born: P34Y5M12D, incident-on: T-47, died: true, close-person: true }
      subject: { sex: female, ethnicity: white-british, died-on: T-47, address: "18 Example Terrace, Wrenfield" }
      relatives:
        - details: { name: Craig Denholm, relationship: former-partner, sex: male, born: P37Y2M20D, household: false }
        - details: { name: Poppy Corrigan, relationship: daughter, born: P7Y8M3D, household: true, note: Now with her grandmother }
        - details: { name: Denise Corrigan, relationship: mother, born: P60Y1M15D, household: false }
        - details: { name: Hayley Corrigan, relationship: sister, born: P31Y9M6D, household: false }
      answers:
        what-happened: Leanne was found dead at home, four months after she separated from Craig Denholm. She had called the police three times in the past year, and had twice been treated for injuries. Her daughter was not at home.
        present-safety: Poppy is living with her grandmother, and has a social worker.
        parallel-proceedings: The police have begun a murder investigation, and the coroner has been told.
    - { by: carys-holloway, do: change-contact-details, member: relative-1, details: { suspected: true }, when: T-44 11:00 }
    - { by: carys-holloway, do: change-contact-details, member: relative-2, details: { suspected: false, left-out: She is 7. Her social worker will tell the panel her views. } }
    - { by: carys-holloway, do: change-contact-details, member: relative-3, details: { suspected: false, telephone: 01632 960 742, preferences: Through the police family liaison officer } }
    - { by: carys-holloway, do: change-contact-details, member: relative-4, details: { suspected: false, email: h.corrigan@example.org } }
    - { by: carys-holloway, do: do-step, review: review-1, step: scoping, answers: { early-learning: Each call to the police was assessed on its own. The risk was not assessed again after the separation., family-view: The family liaison officer says that her mother and sister want a review. }, happened: T-36 11:00 }
    - { by: carys-holloway, call: community-safety, as: decides, startsAt: T-31 10:00, mode: in-room, happened: T-35 09:00 }
    - { by: carys-holloway, at: decides, do: list-item, reference: $case, review: review-1, step: decision }
    - { by: carys-holloway, at: decides, do: arrive, person: nia-prosser, as: member, mode: in-room, seat: local-authority, happened: T-31 10:00 }
    - { by: carys-holloway, at: decides, do: arrive, person: owen-sallis, as: member, mode: in-room, seat: health }
    - { by: carys-holloway, at: decides, do: arrive, person: petra-lomax, as: member, mode: in-room, seat: police }
    - { by: carys-holloway, at: decides, do: arrive, person: dominic-achebe, as: member, mode: in-room, seat: probation }
    - { by: carys-holloway, at: decides, do: take-chair, person: nia-prosser }
    - { by: carys-holloway, at: decides, do: decide-item, item: $item, option: full-review, answers: { close-person: true, reasons: "The criteria are met. Several agencies each knew of some of the abuse, and none knew of it all." }, happened: T-31 11:00 }
    - { by: carys-holloway, minutes: decides, when: T-30 10:00 }
    - { by: nia-prosser, minutes: decides, confirm: true, when: T-30 15:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: home-office-told, happened: T-29 10:00 }
    - { by: carys-holloway, do: pause-contact, askedBy: DI Ffion Garvey, checkOn: T+12, when: T-29 14:20 }
    - { by: carys-holloway, log: call, with: DI Ffion Garvey, text: "Leanne's mother and sister are witnesses. DI Garvey asks us not to approach the family until their statements are complete. The agencies' work can go ahead." }
    - { by: carys-holloway, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: not-attempted, note: He has been charged with her murder. The panel will consider contact after the trial., why: No one was approached., when: T-28 10:00 }
    - { by: carys-holloway, do: record-candidate, review: review-1, name: Alison Verity, address: alison-verity@example.org, quote: "7500", happened: T-26 10:00 }
    - { by: carys-holloway, do: appoint-reviewer, review: review-1, candidate: Alison Verity, reason: She is independent of every agency involved. }
    - { by: carys-holloway, do: request-panel-access, person: bronwen-tate, reason: The panel needs a specialist in stalking and abuse after separation. Her charity did not work with Leanne., when: T-25 10:00 }
    - { by: carys-holloway, do: give-access, person: bronwen-tate, until: T+130 }
    - { by: carys-holloway, call: review-panel, as: first, startsAt: T-17 10:00, mode: in-room, happened: T-24 09:00 }
    - { by: carys-holloway, at: first, do: list-item, reference: $case, review: review-1, step: panel-meets }
    - { by: carys-holloway, at: first, do: arrive, person: nia-prosser, as: member, mode: in-room, seat: local-authority, happened: T-17 10:00 }
    - { by: carys-holloway, at: first, do: arrive, person: owen-sallis, as: member, mode: in-room, seat: health }
    - { by: carys-holloway, at: first, do: arrive, person: petra-lomax, as: member, mode: in-room, seat: police }
    - { by: carys-holloway, at: first, do: arrive, person: dominic-achebe, as: member, mode: in-room, seat: probation }
    - { by: carys-holloway, at: first, do: take-chair, person: nia-prosser }
    - { by: carys-holloway, at: first, do: arrive, person: bronwen-tate, as: in-attendance, mode: in-room }
    - { by: carys-holloway, at: first, do: arrive, person: alison-verity, as: in-attendance, mode: in-room }
    - { by: carys-holloway, do: agree-actions, review: review-1, actions: [{ what: Confirm which staff may be interviewed., measure: The panel has a written answer., agency: police-force, person: petra-lomax, by: T+9 }], happened: T-17 11:00 }
    - { by: carys-holloway, minutes: first, part: other-business, text: "The panel agreed that the review will cover three years. On the specialist's advice, it will ask whether anyone recognised stalking.", when: T-16 10:00 }
    - { by: carys-holloway, minutes: first }
    - { by: nia-prosser, minutes: first, confirm: true, when: T-15 09:30 }
    - { by: carys-holloway, attach: Terms of reference.docx, review: review-1, step: terms-drafted, document: review-terms, says: [The review covers the last three years., "It asks how risk was assessed after the separation, and whether anyone recognised stalking."], when: T-15 11:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: terms-drafted }
    - by: carys-holloway
      do: ask-agencies
      review: review-1
      step: imrs-returned
      when: T-14 10:00
      agencies: [police-force, council, org-1]
      days: [{ agency: police-force, until: T+10 }, { agency: council, until: T+10 }, { agency: org-1, until: T+10 }]
      why: The panel set this date.
      contacts:
        - { agency: police-force, person: petra-lomax }
        - { agency: council, person: nia-prosser }
        - { agency: org-1, person: meera-talwar }
      words: Leanne died at home, and her death appears to be related to domestic abuse. Please search the last three years for everyone listed, and include any injury, disclosure or missed appointment. The police have asked that no one approaches the family about this review for now.
    - { by: carys-holloway, do: do-step, review: review-1, step: imrs-asked }
    - { by: carys-holloway, call: review-panel, as: second, startsAt: T+15 10:00, mode: in-room, happened: T-13 09:00 }
    - { by: carys-holloway, at: second, do: list-item, reference: $case, review: review-1, step: panel-meets }
    - { by: carys-holloway, do: add-practitioner, details: { name: Gareth Pugh, role: GP, organisation: Millrace Surgery (fictional) }, when: T-12 11:00 }
    - { by: carys-holloway, do: record-contact, review: review-1, step: practitioners-invited, member: practitioner-1, outcome: done, note: He will meet the chair once the police agree. }
    - { by: carys-holloway, do: update-proceedings, title: Inquest, position: Opened and adjourned until after the trial., when: T-9 11:00 }
    - { by: carys-holloway, do: update-proceedings, title: Criminal trial, position: Craig Denholm has been charged with murder and is in custody. He has yet to enter a plea., contact: DI Ffion Garvey, telephone: 01632 960 590, when: T-6 14:00 }
    - { by: meera-talwar, attach: Management review.docx, review: review-1, step: imrs-returned, agency: org-1, document: management-review, says: [This review is fictional., "We saw Leanne four times. We asked her about abuse once, while her partner was in the waiting room."], when: T-3 15:00 }
    - by: meera-talwar
      do: do-step
      review: review-1
      step: imrs-returned
      agency: org-1
      answer: review
      answers:
        chronology:
          - { day: T-290, event: Leanne was seen with a sprained wrist. She said that she had fallen., meaning: She was asked about abuse and said that there was none., subject-seen: true, source: Patient record }
          - { day: T-95, event: Leanne could not sleep. She said that her former partner kept driving past the house., meaning: She was given advice on sleep. No referral was made., subject-seen: true, source: Patient record }
    - { by: carys-holloway, do: set-targets, targets: [{ review: review-1, step: draft-report, on: T+60 }, { review: review-1, step: report-sign-off, on: T+80 }], when: T-2 10:00 }
    - { by: carys-holloway, log: note, pin: true, text: "The surgery's review is in, and two more are due before the panel meets again. Ask DI Garvey whether we can now write to Leanne's mother and sister.", when: T-2 10:30 }
