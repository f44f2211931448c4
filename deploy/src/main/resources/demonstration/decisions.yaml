# Fictional decisions to take no further action, which the scrutineer can audit in three partnerships at once. Kent's
# is older than the period that the scrutineer has sampled. Lines are as in kent.yaml.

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
    - { by: carys-holloway, call: safeguarding-partners, as: partners, startsAt: T-19 10:00, mode: remote, happened: T-28 09:00 }
    - { by: carys-holloway, at: partners, do: list-item, reference: $case, review: review-1, step: decision, happened: T-28 09:05 }
    - { by: carys-holloway, at: partners, do: arrive, person: nia-prosser, as: member, mode: remote, seat: local-authority, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: arrive, person: owen-sallis, as: member, mode: remote, seat: health, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: arrive, person: petra-lomax, as: member, mode: remote, seat: police, happened: T-19 10:00 }
    - { by: carys-holloway, at: partners, do: decide-item, item: $item, option: none, happened: T-19 11:00, answers: { improvements: false, recurring-themes: false, working-together: false, panel-view: false, reasons: "The family was not known to any service, and the hospital acted at once." } }
    - { by: carys-holloway, attach: Rapid review report.docx, review: review-1, step: outcome-sent, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-18 12:00 }
    - { by: carys-holloway, do: do-step, review: review-1, step: outcome-sent, happened: T-18 12:00 }

- partnership: carrowby
  what: the partners decided late, and gave few reasons
  lines:
    - by: tobias-renwick
      refer: rapid-review
      agency: council
      happened: T-45 10:00
      facts: { person-name: Milo Farthing, born: P6Y3M17D, incident-on: T-48, council-aware: T-46 10:00, abuse: known, died: false, seriously-harmed: true, place: our-area, lives-here: true, looked-after: false }
      answers: { what-happened: "Milo was found with several untreated injuries. His school had raised concerns twice that term." }
    - { by: tobias-renwick, do: do-step, review: review-1, step: panel-notified, happened: T-45 11:00 }
    - { by: tobias-renwick, call: safeguarding-partners, as: partners, startsAt: T-24 10:00, mode: remote, happened: T-35 09:00 }
    - { by: tobias-renwick, at: partners, do: list-item, reference: $case, review: review-1, step: decision, happened: T-35 09:05 }
    - { by: tobias-renwick, at: partners, do: arrive, person: ruth-ansell, as: member, mode: remote, seat: local-authority, happened: T-24 10:00 }
    - { by: tobias-renwick, at: partners, do: arrive, person: samir-daoud, as: member, mode: remote, seat: health, happened: T-24 10:00 }
    - { by: tobias-renwick, at: partners, do: decide-item, item: $item, option: none, happened: T-24 11:00, answers: { improvements: false, recurring-themes: true, working-together: false, panel-view: false, reasons: The learning is already known. } }
    - { by: tobias-renwick, attach: Rapid review report.docx, review: review-1, step: outcome-sent, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-23 12:00 }
    - { by: tobias-renwick, do: do-step, review: review-1, step: outcome-sent, happened: T-23 12:00 }
