# Fictional decisions to take no further action, which the scrutineer can audit in four partnerships at once. Kent's
# are older than the period that the scrutineer has sampled. Lines are as in kent.yaml. Each variation plays the script
# again, some working days earlier, and replaces the fields that it names. It can also add "further lines", and list
# "other days" for the script's days. Both are written in the days of the script itself.

- partnership: mk-together
  what: the panel recommended no further action
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: mkuh
      happened: T-58 10:00
      facts: { subject: adult, subject-name: Norman Pilbeam, born: P79Y2M5D, incident-on: T-62, professional-aware: T-59 10:00, died: false, seriously-harmed: true, abuse: suspected, place: our-area, care-needs: true, worked-together: false, rough-sleeping: false, adult-in-area: true, adult-abuse-serious: true, threshold-disputed: false, other-threshold-disputed: false }
      answers: { reason: Norman was admitted to hospital with a severe pressure ulcer. He had been cared for at home by a relative., line-manager: Ward manager }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc] }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-48 14:00, mode: remote }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, happened: T-54 11:00, answers: { what-is-known: "We offered an assessment last year, which Norman had the capacity to decline. No concern reached us afterwards." } }
    - { by: grace-adeyemi, at: panel, do: arrive, person: david-oyelaran, as: member, mode: remote, seat: council-adults, happened: T-48 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: susan-bright, as: member, mode: remote, seat: health }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: david-oyelaran }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: nfa
      happened: T-48 14:45
      answers: { reasons: "No service knew that Norman's needs had grown, and there is no concern about how services worked together.", immediate-learning: None., good-practice: The concern was reported on the day that it was seen. }
      votes: [{ person: david-oyelaran, seat: council-adults, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: tom-ferris, seat: police, ballot: aye }]
    - { by: imran-qureshi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, happened: T-47 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, happened: T-47 14:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal }
  variations:
    - days earlier: 27
      subject-name: Gwendolyn Sayle
      other days: { T-48: T-50, T-47: T-49 }
      born: P86Y7M1D
      reason: Gwendolyn broke her hip when a visitor to her home pushed her and took her purse.
      what-is-known: Gwendolyn has a daily visit, and each one was made. She had never mentioned this visitor.
      reasons: This was a single crime that no service could have foreseen. The police investigation is the right response.
    - days earlier: 58
      subject-name: Terence Oduya
      born: P47Y3M12D
      reason: Terence, who has a learning disability, was badly scalded in a bath that a relative had run.
      what-is-known: We reviewed his support four months earlier. He and his family were managing well.
      reasons: A faulty boiler caused the injury. The enquiry found no neglect, and his support has been reviewed.
    - days earlier: 104
      subject-name: Philippa Crewe
      other days: { T-48: T-49, T-47: T-48 }
      born: P72Y9M20D
      reason: Philippa spent a week in hospital after she was given a double dose of her medicine at home.
      what-is-known: Her husband manages her medicines. He accepted a carer's assessment as soon as we offered one.
      reasons: The error was an accident, and services responded together and at once.

- partnership: kent
  what: the group decided that no review was needed
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      happened: T-150 10:00
      facts: { child-name: Rufus Ashdown, born: P4Y7M2D, incident-on: T-153, council-aware: T-152 10:00, panel-notified: true, panel-notified-on: T-150, abuse: suspected, died: false, seriously-harmed: true, place: our-area, normally-resident: true, looked-after: false }
      answers:
        national-reference: NP-0317
        what-happened: Rufus fell from an upstairs window while he was unsupervised. He has recovered.
        present-safety: Rufus is at home, and the windows have been made safe.
        initial-assessment: The review should consider whether any agency knew of the risk.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, happened: T-150 10:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, happened: T-150 14:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council], happened: T-150 14:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: county-council, answer: summary, happened: T-146 14:00, answers: { involvement: "One early help assessment, two years ago. It raised no concern about supervision." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: papers-sent, answers: { referral-in-pack: true, notification-in-pack: true, returns-in-pack: true }, happened: T-142 15:00 }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T-139 10:00, mode: remote, happened: T-148 09:00 }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision, happened: T-148 09:05 }
    - { by: amara-cole, do: declare, person: amara-cole, declarations: [no-conflict, confidentiality], when: T-141 09:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: amara-cole, as: member, mode: remote, seat: local-authority, basis: report, happened: T-139 10:00 }
    - { by: diane-whitlock, at: group, do: take-chair, person: amara-cole, basis: report, happened: T-139 10:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: hannah-frost, as: member, mode: remote, seat: police, basis: report, happened: T-139 10:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: rachel-tan, as: member, mode: remote, seat: health, basis: report, happened: T-139 10:00 }
    - by: diane-whitlock
      at: group
      do: decide-item
      item: $item
      option: none
      basis: report
      happened: T-139 11:00
      answers: { improvements: false, recurrent-themes: false, agencies-together: false, panel-suggested: false, one-agency: false, no-agency: false, several-areas: false, institutional-setting: false, other-reviews: none, national-review: false, reasons: "No agency knew of the risk, and there is nothing more to learn." }
      votes:
        - { person: amara-cole, seat: local-authority, ballot: aye }
        - { person: hannah-frost, seat: police, ballot: aye }
        - { person: rachel-tan, seat: health, ballot: aye }
    - { by: diane-whitlock, attach: Rapid review report.docx, review: review-1, step: outcome-to-panel, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-138 12:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: outcome-to-panel, basis: report, happened: T-138 12:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: others-informed, happened: T-138 14:30 }
    - { by: diane-whitlock, minutes: group, when: T-137 15:00 }
    - { by: amara-cole, minutes: group, confirm: true, when: T-136 09:30 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: panel-responded, happened: T-124 11:00, answers: { panel-response: agrees, panel-feedback: "In this fictional reply, the Panel agrees that no local review is needed." } }
  variations:
    - days earlier: 17
      child-name: Hattie Lovegrove
      born: P2Y3M6D
      national-reference: NP-0298
      what-happened: Hattie was badly bitten by a visitor's dog while the adults were in another room.
      present-safety: Hattie is at home, and the police have seized the dog.
      involvement: The family used a children's centre. Its staff had no concerns.
      reasons: The dog had not been to the home before, and no agency knew of it.
    - days earlier: 36
      child-name: Kofi Mensah-Reid
      other days: { T-138: T-137 }
      born: P15Y1M14D
      national-reference: NP-0274
      what-happened: Kofi was stabbed on his way home, and the police first suspected exploitation. He has recovered.
      present-safety: Kofi is at home, and a man has been charged.
      involvement: Kofi was not known to social care. His school attendance was good.
      reasons: The police found that the attack was a robbery by a stranger, with no sign of exploitation.
    - days earlier: 58
      child-name: Bella Stanhope
      born: P1Y8M3D
      national-reference: NP-0251
      what-happened: Bella had a fractured leg that her parents could not explain.
      present-safety: Bella is at home, under the care of a specialist.
      involvement: Our only involvement was the enquiry into this injury.
      reasons: Tests found a bone condition that explains the fracture. Agencies acted properly while the cause was unknown.

- partnership: wrenfield
  what: the partners decided in time that no review was needed
  lines:
    - by: carys-holloway
      refer: rapid-review
      agency: council
      happened: T-30 10:00
      facts: { person-name: Edie Thackeray, born: P2Y1M9D, incident-on: T-33, council-aware: T-31 10:00, abuse: suspected, died: false, seriously-harmed: true, place: our-area, lives-here: true, looked-after: false }
      answers: { what-happened: "Edie swallowed a relative's medicine, which had been left within her reach. She has recovered." }
    - { by: carys-holloway, do: do-step, review: review-1, step: panel-notified, happened: T-30 11:00 }
    - { by: carys-holloway, do: name-agencies, review: review-1, agencies: [council], happened: T-30 11:30 }
    - { by: carys-holloway, do: do-step, review: review-1, step: agency-facts, agency: council, answer: nothing-held, happened: T-29 15:00 }
    - { by: carys-holloway, call: safeguarding-partners, as: partners, startsAt: T-19 10:00, mode: remote, happened: T-28 09:00 }
    - { by: carys-holloway, at: partners, do: list-item, reference: $case, review: review-1, step: decision, happened: T-28 09:05 }
    - { by: carys-holloway, at: partners, do: arrive, person: nia-prosser, as: member, mode: remote, seat: local-authority, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: arrive, person: owen-sallis, as: member, mode: remote, seat: health, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: arrive, person: petra-lomax, as: member, mode: remote, seat: police, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: decide-item, item: $item, option: none, happened: T-19 11:00, answers: { improvements: false, recurring-themes: false, working-together: false, panel-view: false, reasons: "The family was not known to any service, and the hospital acted at once." } }
    - { by: carys-holloway, attach: Rapid review report.docx, review: review-1, step: outcome-sent, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-18 12:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: outcome-sent, happened: T-18 12:00 }
  variations:
    - days earlier: 31
      person-name: Joel Amankwah
      other days: { T-19: T-22, T-18: T-21 }
      born: P7Y4M2D
      what-happened: Joel was hit by a car late in the evening, while he was out without an adult.
      reasons: Joel slipped out once, while his parents slept. No service had any reason for concern.
    - days earlier: 66
      person-name: Tilly Rowntree
      other days: { T-19: T-17, T-18: T-16 }
      born: P1Y9M15D
      what-happened: Tilly swallowed a button battery, and was not taken to hospital for two days.
      reasons: Her parents did not know what she had swallowed, and sought help as soon as she was unwell.
    - days earlier: 98
      person-name: Arjun Sethi
      other days: { T-19: T-20, T-18: T-20 }
      born: P11Y6M7D
      what-happened: Arjun was burnt in a kitchen fire while he was at home alone.
      reasons: The family had just moved here, and neither area had any earlier concern.

- partnership: carrowby
  what: the partners gave few reasons, and were usually late
  lines:
    - by: tobias-renwick
      refer: rapid-review
      agency: council
      happened: T-45 10:00
      facts: { person-name: Milo Farthing, born: P6Y3M17D, incident-on: T-48, council-aware: T-46 10:00, abuse: known, died: false, seriously-harmed: true, place: our-area, lives-here: true, looked-after: false }
      answers: { what-happened: "Milo was found with several untreated injuries. His school had raised concerns twice that year." }
    - { by: tobias-renwick, do: do-step, review: review-1, step: panel-notified, happened: T-45 11:00 }
    - { by: tobias-renwick, call: safeguarding-partners, as: partners, startsAt: T-24 10:00, mode: remote, happened: T-35 09:00 }
    - { by: tobias-renwick, at: partners, do: list-item, reference: $case, review: review-1, step: decision, happened: T-35 09:05 }
    - { by: tobias-renwick, at: partners, do: arrive, person: ruth-ansell, as: member, mode: remote, seat: local-authority, happened: T-24 10:00 }
    - { by: tobias-renwick, at: partners, do: arrive, person: samir-daoud, as: member, mode: remote, seat: health, happened: T-24 10:00 }
    - { by: tobias-renwick, at: partners, do: decide-item, item: $item, option: none, happened: T-24 11:00, answers: { improvements: false, recurring-themes: true, working-together: false, panel-view: false, reasons: The learning is already known. } }
    - { by: tobias-renwick, attach: Rapid review report.docx, review: review-1, step: outcome-sent, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-23 12:00 }
    - { by: tobias-renwick, do: do-step, review: review-1, step: outcome-sent, happened: T-23 12:00 }
  variations:
    - days earlier: 24
      person-name: Daisy Kerridge
      other days: { T-24: T-29, T-23: T-28 }
      further lines:
        - { by: tobias-renwick, do: name-agencies, review: review-1, agencies: [council], happened: T-44 09:30 }
        - { by: tobias-renwick, do: do-step, review: review-1, step: agency-facts, agency: council, answer: given, happened: T-38 15:00, answers: { what-is-known: We closed the health visitor's referral without a visit. } }
      born: P2Y7M4D
      what-happened: Daisy was admitted to hospital with bruising of different ages. A health visitor had reported a bruise a month earlier.
      reasons: A similar case was reviewed last year.
    - days earlier: 57
      person-name: Lewis Garbutt
      other days: { T-48: T-55, T-46: T-54, T-24: T-16, T-23: T-12 }
      born: P14Y9M11D
      what-happened: Lewis was seriously assaulted while he was missing from home. He had been missing six times that year.
      reasons: The police are investigating.
    - days earlier: 88
      person-name: Sana Whitcombe
      other days: { T-24: T-32, T-23: T-31 }
      born: P9Y2M16D
      what-happened: Sana was in intensive care because her diabetes had gone untreated. She had not been brought to four appointments.
      reasons: This is a matter for health services.
