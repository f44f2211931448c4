# Invented cases. No case here happened. T-3 is three working days before the first start.

- what: a notification of this week
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      basis: report
      happened: T-2 09:45
      facts:
        child-name: Child Larch
        born: "2022-04-17"
        incident-on: T-5
        council-aware: T-4 11:00
        panel-notified: true
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: false
      answers:
        national-reference: NP-0533
        initial-assessment: Injuries that suggest shaking. Police and social work see the family together.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-2 09:45 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, basis: report, happened: T-2 16:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }

- what: summaries are late and the group meets in three days
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      basis: report
      happened: T-10 10:30
      facts:
        child-name: Child Maple
        born: "2016-10-03"
        incident-on: T-14
        council-aware: T-13 09:00
        panel-notified: true
        abuse: known
        died: true
        seriously-harmed: { notKnown: true }
        place: our-area
        normally-resident: true
        looked-after: false
      answers:
        national-reference: NP-0498
        initial-assessment: A child died in a house fire. Neglect was known.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-10 10:30 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, basis: report, happened: T-10 15:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: county-council, answer: summary, basis: report, happened: T-3 14:00, answers: { basic-facts: "Neglect was known for three years.", involvement: "A family support worker called every week.", summary-learning: "Repeated: homes without a working smoke alarm.", summary-action: "Alarms are now checked on each first visit.", summary-recommendations: "Ask the fire service to call on such homes." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: kent-police, answer: summary, basis: report, happened: T-2 10:00, answers: { basic-facts: "One call, about noise, in the year before.", involvement: "No contact with the children.", summary-learning: "New: a call about noise can be about a child.", summary-action: "Call handlers now ask whether there are children.", summary-recommendations: "None." } }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T+3 09:30, mode: remote }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision }

- what: the group decided on another kind of review and has reported it
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      basis: report
      happened: T-20 10:00
      facts:
        child-name: Child Oak
        born: "2011-01-23"
        incident-on: T-24
        council-aware: T-23 10:00
        panel-notified: true
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: true
      answers:
        national-reference: NP-0461
        initial-assessment: A young person in care was stabbed. Exploitation is suspected.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-20 10:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, basis: report, happened: T-20 14:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb] }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: county-council, answer: summary, basis: report, happened: T-13 14:00, answers: { basic-facts: "Three placements in a year.", involvement: "A social worker and a personal adviser.", summary-learning: "New: nobody told the last placement of the first.", summary-action: "A summary now goes with each move.", summary-recommendations: "Look at who decides on a move." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: kent-police, answer: summary, basis: report, happened: T-12 10:00, answers: { basic-facts: "Two reports of carrying a knife.", involvement: "A neighbourhood officer knew the young person.", summary-learning: "Repeated: what officers know of an area is not asked for.", summary-action: "A contact for placements was named.", summary-recommendations: "Ask us before a placement is agreed." } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: icb, answer: nothing-held, basis: report, happened: T-12 11:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: collated, basis: report, happened: T-10 15:00 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: papers-sent, basis: report, happened: T-9 15:00 }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T-7 10:00, mode: remote, basis: report, happened: T-18 09:00 }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision, basis: report, happened: T-18 09:05 }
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
        reasons: The themes were reviewed last year. A focused review of one question reaches what is new.
        national-review: false
        national-review-reasons: Nothing here is of national significance.
        why-no-more-learning: The earlier review covers exploitation in care. Placement moves are the new question.
        considered-against: true
        children-safe: The young person and two others were moved and are safe.
        case-facts: A stabbing near the placement, after three moves in a year.
        agencies-involved: Children's services, police, health.
        agencies-missing: None.
        who-decided: The four members present.
        learning: Moves were decided without the police's knowledge of the area.
        learning-spread: Team meetings of all three partners hear of it this month.
        more-learning: How much each placement was told of the last one.
        action-taken: The police are now asked before a placement is agreed.
        recommendations: One, on placement moves.
        minuted: true
      votes:
        - { person: amara-cole, seat: local-authority, ballot: aye }
        - { person: hannah-frost, seat: police, ballot: aye }
        - { person: rachel-tan, seat: health, ballot: aye }
    - { by: diane-whitlock, do: do-step, review: review-1, step: outcome-to-panel, basis: report, happened: T-6 12:00, answers: { covering-letter: true, what-happened: true, why-decided: true, how-together: true, common-practice: true, done-differently: true, how-learned: true } }
    - { by: diane-whitlock, do: do-step, review: review-1, step: board-informed, basis: report, happened: T-6 14:00 }
