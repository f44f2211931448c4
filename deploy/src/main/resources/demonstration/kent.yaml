# Fictional cases. T-3 is three working days before the first start; P2Y4M is that long before it.
# A line is stamped at its "happened" or "when", or else just after the line before. With "basis: report", it is recorded for someone else.


- what: a notification of this week
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      happened: T-2 09:45
      facts:
        child-name: Alfie Penhallow
        born: P7M9D
        incident-on: T-4
        council-aware: T-4 11:00
        panel-notified: true
        panel-notified-on: T-2
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: false
      subject: { sex: male, ethnicity: white-british, address: "31 Hopfield Road, Maidstone" }
      relatives:
        - details: { name: Chelsea Penhallow, relationship: mother, born: P28Y5M13D, household: true }
        - details: { name: Poppy Penhallow, relationship: sister, born: P6Y8M2D, household: true }
        - details: { name: Ross Tiller, relationship: mothers-partner, sex: male, born: P31Y2M9D, household: true }
      answers:
        national-reference: NP-0533
        what-happened: Alfie was admitted to hospital with a head injury that suggests shaking. He is stable, and a joint investigation has begun.
        present-safety: Alfie is in hospital, and contact is supervised. His sister Poppy is staying with relatives.
        parallel-proceedings: A police investigation is under way. The council has applied for an interim care order.
        initial-assessment: The review should consider what was known about his mother's new partner.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, happened: T-2 09:45 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, happened: T-2 16:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }
    - by: diane-whitlock
      do: ask-agencies
      review: review-1
      step: agency-summaries
      agencies: [org-1]
      contacts: [{ agency: org-1, person: joanna-reeve }]
      words: Alfie's sister Poppy is a pupil at your school. Please tell us what you know about the family, including any recent changes in Poppy.

- what: an invented surgery's summary is late and the group meets in three days
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      happened: T-10 10:30
      facts:
        child-name: Sophie Lindqvist
        born: P10Y2M23D
        incident-on: T-13
        council-aware: T-13 09:00
        panel-notified: true
        panel-notified-on: T-10
        abuse: known
        died: true
        seriously-harmed: { notKnown: true }
        place: our-area
        normally-resident: true
        looked-after: false
      subject: { sex: female, ethnicity: other-white, died-on: T-13 }
      relatives:
        - details: { name: Annika Lindqvist, relationship: mother, born: P37Y3M, household: true }
        - details: { name: Erik Lindqvist, relationship: brother, born: P13Y6M18D, household: true }
      answers:
        national-reference: NP-0498
        what-happened: Sophie died in a house fire while she was at home alone. Neglect had been a concern for three years.
        present-safety: Her brother Erik is staying with relatives, under a plan agreed at a strategy meeting.
        parallel-proceedings: The police are investigating the fire. The coroner has opened an inquest.
        initial-assessment: The review should consider how agencies responded to long-term neglect.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, happened: T-10 10:30 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, happened: T-10 15:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb, org-2], happened: T-10 15:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: icb, answer: nothing-held, basis: report, happened: T-4 11:30 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: county-council, answer: summary, happened: T-3 14:00, answers: { involvement: "Neglect was known for three years. A family support worker visited weekly.", summary-learning: "Repeated: homes without a working smoke alarm.", summary-action: "Alarms are now checked on each first visit.", summary-recommendations: "Ask the fire service to visit families on neglect plans." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: kent-police, answer: summary, basis: report, happened: T-2 10:00, answers: { involvement: "One call, about noise, in the year before. No contact with the children.", summary-learning: "New: a call about noise can be about a child.", summary-action: "Call handlers now ask whether there are children.", summary-recommendations: "None." } }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T+3 09:30, mode: remote, when: T-9 09:45 }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision }

- what: the group decided on another kind of review and has reported it
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      happened: T-20 10:00
      facts:
        child-name: Marcus Adair
        born: P15Y11M3D
        incident-on: T-23
        council-aware: T-23 10:00
        panel-notified: true
        panel-notified-on: T-20
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: true
      subject: { sex: male, ethnicity: white-and-black-african }
      relatives:
        - details: { name: Tanya Adair, relationship: mother, born: P40Y7M, household: false }
      answers:
        national-reference: NP-0461
        what-happened: Marcus, who is in care, was stabbed near his placement. He is recovering. Criminal exploitation is suspected.
        present-safety: Marcus will move to a placement in another area when he leaves hospital.
        parallel-proceedings: The police are investigating the stabbing.
        initial-assessment: The review should consider how his placements were chosen, and what was known about the risk of exploitation.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, happened: T-20 10:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, happened: T-20 14:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: county-council, answer: summary, happened: T-13 14:00, answers: { involvement: "Three placements in a year. A social worker and a personal adviser.", summary-learning: "New: Saltmarsh Care (fictional) did not tell each of its homes about the risks in the last.", summary-action: "A summary now goes with each move.", summary-recommendations: "Look at who decides on a move." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: kent-police, answer: summary, basis: report, happened: T-12 10:00, answers: { involvement: "Two reports of carrying a knife. A neighbourhood officer knew Marcus.", summary-learning: "Repeated: the care provider does not seek local police knowledge before a placement.", summary-action: "A contact for placements was named.", summary-recommendations: "Ask us before a placement is agreed." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: icb, answer: nothing-held, basis: report, happened: T-12 11:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: papers-sent, answers: { referral-in-pack: true, notification-in-pack: true, returns-in-pack: true }, happened: T-9 15:00 }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T-7 10:00, mode: remote, happened: T-18 09:00 }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision, happened: T-18 09:05 }
    - { by: diane-whitlock, at: group, do: arrive, person: amara-cole, as: member, mode: remote, seat: local-authority, basis: report, happened: T-7 10:00 }
    - { by: diane-whitlock, at: group, do: take-chair, person: amara-cole, basis: report, happened: T-7 10:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: hannah-frost, as: member, mode: remote, seat: police, basis: report, happened: T-7 10:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: rachel-tan, as: member, mode: remote, seat: health, basis: report, happened: T-7 10:00 }
    - { by: diane-whitlock, at: group, do: arrive, person: imran-qureshi, as: in-attendance, mode: remote, basis: report, happened: T-7 10:00 }
    - by: diane-whitlock
      at: group
      do: decide-item
      item: $item
      option: alternative
      basis: report
      happened: T-7 11:30
      answers:
        improvements: true
        recurrent-themes: true
        agencies-together: false
        panel-suggested: false
        one-agency: false
        no-agency: false
        several-areas: false
        institutional-setting: false
        other-reviews: none
        reasons: The themes were reviewed last year, so a practice review would add nothing on exploitation in care. A focused review of placement moves is proportionate.
        national-review: false
      votes:
        - { person: amara-cole, seat: local-authority, ballot: aye }
        - { person: hannah-frost, seat: police, ballot: aye }
        - { person: rachel-tan, seat: health, ballot: aye }
    - { by: diane-whitlock, report section: what-happened, review: review-1, text: "Marcus, who is in care, was stabbed near his placement after three moves in a year. He is recovering. Criminal exploitation is suspected." }
    - { by: diane-whitlock, report section: immediate-safety, review: review-1, answers: { children-safe: "Marcus and two other young people have been moved and are safe." } }
    - { by: diane-whitlock, report section: analysis, review: review-1, text: "Saltmarsh Care (fictional) moved him between its homes in a hurry, and the new placement was not told of the risks in the last one. A neighbourhood officer knew the area and Marcus well, but was not asked. An earlier review found the same gap." }
    - { by: diane-whitlock, report section: learning, review: review-1, recommendations: [Review who decides on a move.], answers: { learning: "Moves were decided without the police's knowledge of the area.", action-taken: "The police are now asked before a placement is agreed, and a summary goes with each move.", learning-spread: All three partners will brief their teams this month. } }
    - { by: diane-whitlock, report section: local-review, review: review-1, answers: { more-learning: A focused review can establish how much each placement was told of the last one. } }
    - { by: diane-whitlock, report section: national-review, review: review-1, answers: { national-review-reasons: "Nothing here is complex or of national significance." } }
    - { by: diane-whitlock, attach: Rapid review report.docx, review: review-1, step: outcome-to-panel, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-6 12:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: outcome-to-panel, basis: report, happened: T-6 12:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: others-informed, happened: T-6 14:30 }

- what: two siblings harmed in one incident
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      happened: T-1 10:15
      facts:
        child-name: Isla Tremlett
        born: P5Y2M11D
        incident-on: T-3
        council-aware: T-3 09:30
        panel-notified: true
        panel-notified-on: T-1
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: false
      subject: { sex: female, ethnicity: white-british, address: "8 Saltings Way, Sheerness" }
      relatives:
        - details: { name: Noah Tremlett, relationship: brother, born: P2Y9M4D, ethnicity: white-british, household: true }
          alsoSubject: true
          facts: { died: false, seriously-harmed: true, looked-after: false }
        - details: { name: Gemma Tremlett, relationship: mother, born: P30Y1M20D, household: true }
      answers:
        national-reference: NP-0541
        what-happened: Isla and Noah were rescued from a fire at home, where they had been left alone overnight. Both are in hospital with burns.
        present-safety: Both children are in hospital, and will go to foster carers together.
        parallel-proceedings: The police are investigating neglect.
        initial-assessment: The review should consider earlier reports that the children were left alone.
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, happened: T-1 14:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }
