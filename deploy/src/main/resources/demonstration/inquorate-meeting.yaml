# A meeting that has started without the police, for the first page's card. It is run for the first child when the demo
# is seeded, and for the next whenever the card finds no such meeting today. DemoInquorateMeeting chooses $started.

partnership: dudley
clerk: sunita-bains
children: [Elsie Warrender, Callum Prestwood, Amira Sedgley, Rhys Tolley, Nell Hingley, Idris Fellows, Poppy Darby]
# What the clerk has typed in the decision's form, by field name.
draft title: Rapid Review meeting
draft:
  option: cspr
  answer-immediate-danger: "no"
  answer-reasons: The child was seriously harmed, and neglect is suspected. A review could show how a family's request for help might have led to earlier support.
scripts:
  - what: a rapid review whose meeting has started without the police
    lines:
      - by: sunita-bains
        refer: child-rapid-review
        agency: dudley-council
        happened: T-9 09:40
        facts:
          child-name: $child
          born: P5Y3M8D
          incident-on: T-11
          council-aware: T-10 15:00
          abuse: suspected
          died: false
          seriously-harmed: true
          looked-after: false
        answers:
          why-refer: The child swallowed an adult's medication while left alone at home, and spent four days in intensive care.
          present-safety: The child has recovered, and is staying with an aunt under a safety plan.
          parallel-proceedings: A joint police and social care investigation is under way.
          safeguarding-lead: Head of safeguarding
      - { by: sunita-bains, do: do-step, review: review-1, step: national-notification, happened: T-9 14:00 }
      - { by: sunita-bains, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police], happened: T-8 09:30 }
      - { by: sunita-bains, do: do-step, review: review-1, step: scoping-sent, happened: T-8 10:00 }
      - { by: sunita-bains, call: rapid-review-meeting, as: meeting, startsAt: $started, mode: remote, happened: T-8 10:20 }
      - { by: sunita-bains, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review, happened: T-8 10:25 }
      - { by: sunita-bains, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: return, basis: report, happened: T-6 11:00, answers: { involvement: Officers went to the home with the ambulance. The family was not known to us before. } }
      - { by: sunita-bains, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, basis: report, happened: T-5 15:00, answers: { involvement: The child was seen for routine checks and immunisations. There were no concerns. } }
      - { by: sunita-bains, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-4 10:00, answers: { involvement: The family asked for help with housing last year. There was no other contact. } }
      - { by: sunita-bains, at: meeting, do: arrive, person: marie-lennox, as: member, mode: remote, seat: local-authority, basis: report, happened: $started, when: T+0 }
      - { by: sunita-bains, at: meeting, do: arrive, person: farah-aziz, as: member, mode: remote, seat: health, basis: report, happened: $started, when: T+0 }
      - { by: sunita-bains, at: meeting, do: arrive, person: peter-lowe, as: member, mode: remote, seat: others, basis: report, happened: $started, when: T+0 }
      - { by: sunita-bains, at: meeting, do: take-chair, person: marie-lennox, basis: report, happened: $started, when: T+0 }
