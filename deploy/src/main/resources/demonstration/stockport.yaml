# Fictional cases. T-3 is three working days before the first start; P2Y4M is that long before it.
# A line is stamped at its "happened" or "when", or else just after the line before. With "basis: report", it is recorded for someone else.


- what: a referral that waits for the next panel
  lines:
    - by: fiona-grant
      refer: case-referral
      agency: education-service
      happened: T-14 10:00
      facts:
        born: P11Y9M29D
        incident-at: T-18 15:30
        scr-likely: false
        case-kind: good-practice
      relatives:
        - details: { name: Joanne Tranter, relationship: mother, born: P39Y2M8D, household: true }
        - details: { name: Ethan Tranter, relationship: brother, born: P14Y5M1D, household: true }
        - details: { name: Finn Tranter, relationship: brother, born: P7Y10M16D, household: true }
      answers:
        reason: Oliver's school had noticed changes in his behaviour, and had brought four agencies together. When he was later put at risk, they acted at once.
        safeguarding-lead: Deputy head
        significant-learning: The value of an early, informal multi-agency meeting.
        ofsted-told: false
        ethnic-group: { notKnown: true }
        immigration-status: { notKnown: true }
        child-name: Oliver Tranter
        family:
          - { name: Joanne Tranter, born: P39Y2M8D, relationship: Mother, address: { notKnown: true } }
          - { name: Ethan Tranter, born: P14Y5M1D, relationship: Brother, address: { notKnown: true } }
          - { name: Finn Tranter, born: P7Y10M16D, relationship: Brother, address: { notKnown: true } }
        incident-kind: critical-incident
        summary: Help reached the family before harm was done.
        present-safety: Oliver is at home, with an early help plan.
        parallel-proceedings: None is known.
    - { by: fiona-grant, do: do-step, review: review-1, step: circulated, happened: T-9 12:00 }
    - { by: ben-yardley, call: learning-and-improvement-panel, as: panel, startsAt: T+8 14:00, mode: in-room }
    - { by: ben-yardley, at: panel, do: list-item, reference: $case, review: review-1, step: panel-decision }

- what: a Serious Case Review is considered, and the Independent Chair has to decide
  lines:
    - by: fiona-grant
      refer: case-referral
      agency: health-services
      happened: T-38 09:30
      facts:
        born: P1Y4M7D
        incident-at: T-41 22:10
        scr-likely: true
        case-kind: other
      relatives:
        - details: { name: Marta Kowal, relationship: mother, born: P29Y3M5D, household: true }
        - details: { name: Piotr Kowal, relationship: father, born: P31Y11M, household: true }
        - details: { name: Zofia Kowal, relationship: sister, born: P5Y1M23D, household: true }
      answers:
        reason: Amelia died of her injuries. Staff at Goytside Family Support (fictional) had twice seen bruising, and did not refer it.
        safeguarding-lead: Named doctor
        significant-learning: How bruising in a child who cannot walk is followed up.
        ofsted-told: true
        ethnic-group: { notKnown: true }
        immigration-status: { notKnown: true }
        child-name: Amelia Kowal
        family:
          - { name: Marta Kowal, born: P29Y3M5D, relationship: Mother, address: { notKnown: true } }
          - { name: Piotr Kowal, born: P31Y11M, relationship: Father, address: { notKnown: true } }
          - { name: Zofia Kowal, born: P5Y1M23D, relationship: Sister, address: { notKnown: true } }
        incident-kind: death
        summary: Amelia died in hospital two days after admission.
        present-safety: No child remains in the household.
        parallel-proceedings: A police investigation is under way. The inquest is adjourned.
    - { by: fiona-grant, do: do-step, review: review-1, step: circulated, happened: T-36 12:00 }
    - { by: fiona-grant, do: do-step, review: review-1, step: agency-reports-asked, happened: T-36 12:30 }
    - { by: fiona-grant, do: name-agencies, review: review-1, agencies: [childrens-social-care, police-service, health-services] }
    - { by: fiona-grant, do: take-part, agency: childrens-social-care, person: paul-ashdown, contact: true }
    - { by: fiona-grant, do: take-part, agency: police-service, person: alan-dixon, contact: true }
    - { by: fiona-grant, do: take-part, agency: health-services, person: lucy-hartley, contact: true }
    - { by: paul-ashdown, attach: Social care report.docx, review: review-1, step: agency-reports, agency: childrens-social-care, says: ["The family was not known to us before Amelia was admitted."], when: T-27 16:00 }
    - { by: paul-ashdown, do: do-step, review: review-1, step: agency-reports, agency: childrens-social-care, answer: report, happened: T-27 16:00 }
    - { by: lucy-hartley, attach: Health report.docx, review: review-1, step: agency-reports, agency: health-services, says: ["A health visitor saw Amelia at each routine visit. The hospital referred her on the night that she was admitted."], when: T-25 16:00 }
    - { by: lucy-hartley, do: do-step, review: review-1, step: agency-reports, agency: health-services, answer: report, happened: T-25 16:00 }
    - { by: alan-dixon, attach: Police report.docx, review: review-1, step: agency-reports, agency: police-service, says: ["We had no contact with the family before the hospital rang us."], when: T-24 16:00 }
    - { by: alan-dixon, do: do-step, review: review-1, step: agency-reports, agency: police-service, answer: report, happened: T-24 16:00 }
    - { by: ben-yardley, call: learning-and-improvement-panel, as: panel, startsAt: T-18 10:00, mode: in-room, happened: T-35 09:00 }
    - { by: ben-yardley, at: panel, do: list-item, reference: $case, review: review-1, step: panel-decision, happened: T-35 09:10 }
    - { by: ben-yardley, at: panel, do: arrive, person: paul-ashdown, as: member, mode: in-room, seat: social-care, happened: T-18 10:00 }
    - { by: ben-yardley, at: panel, do: take-chair, person: paul-ashdown, happened: T-18 10:00 }
    - { by: ben-yardley, at: panel, do: arrive, person: fiona-grant, as: member, mode: in-room, seat: safeguarding-unit, happened: T-18 10:00 }
    - { by: ben-yardley, at: panel, do: arrive, person: alan-dixon, as: member, mode: in-room, seat: police, happened: T-18 10:00 }
    - { by: ben-yardley, at: panel, do: arrive, person: lucy-hartley, as: member, mode: in-room, seat: health, happened: T-18 10:05 }
    - by: ben-yardley
      at: panel
      do: decide-item
      item: $item
      option: scr-consideration
      happened: T-18 11:45
      answers:
        reasons: Amelia died, abuse is suspected, and there is concern about how agencies worked together.
    - { by: paul-ashdown, do: decide, review: review-1, step: service-director-recommendation, option: scr-required, answers: { reasons: "The criteria are met, and no other review would reach the learning." }, when: T-2 14:15 }

- what: a Multi-Agency Learning Review that gathers its chronologies
  lines:
    - by: fiona-grant
      refer: case-referral
      agency: police-service
      happened: T-32 14:00
      facts:
        born: P16Y21D
        incident-at: T-36 20:00
        scr-likely: false
        case-kind: near-miss
      relatives:
        - details: { name: Brenda Fairley, relationship: maternal-grandmother, born: P68Y4M, household: true }
        - details: { name: Keith Fairley, relationship: maternal-grandfather, born: P71Y8M, household: true }
      answers:
        reason: Jordan went to meet an adult he had been talking to online, and was found by chance.
        safeguarding-lead: Detective inspector, public protection
        significant-learning: How information about online harm is passed on at weekends.
        ofsted-told: false
        ethnic-group: { notKnown: true }
        immigration-status: { notKnown: true }
        child-name: Jordan Fairley
        family:
          - { name: Brenda Fairley, born: P68Y4M, relationship: Grandmother, address: { notKnown: true } }
          - { name: Keith Fairley, born: P71Y8M, relationship: Grandfather, address: { notKnown: true } }
        incident-kind: critical-incident
        summary: Jordan went missing from home, and was found unharmed.
        present-safety: Jordan is at home, with a safety plan.
        parallel-proceedings: The police are investigating the adult whom he met.
    - { by: fiona-grant, do: do-step, review: review-1, step: circulated, happened: T-27 12:00 }
    - { by: ben-yardley, call: learning-and-improvement-panel, as: panel, startsAt: T-18 14:00, mode: in-room, happened: T-28 09:00 }
    - { by: ben-yardley, at: panel, do: list-item, reference: $case, review: review-1, step: panel-decision, happened: T-28 09:10 }
    - { by: ben-yardley, at: panel, do: arrive, person: fiona-grant, as: member, mode: in-room, seat: safeguarding-unit, happened: T-18 14:00 }
    - { by: ben-yardley, at: panel, do: take-chair, person: fiona-grant, happened: T-18 14:00 }
    - { by: ben-yardley, at: panel, do: arrive, person: sadia-rahman, as: member, mode: in-room, seat: education, happened: T-18 14:00 }
    - { by: ben-yardley, at: panel, do: arrive, person: alan-dixon, as: member, mode: remote, seat: police, happened: T-18 14:00 }
    - by: ben-yardley
      at: panel
      do: decide-item
      item: $item
      option: malr
      happened: T-18 15:20
      answers:
        reasons: Goytside Family Support (fictional) could have shared what it knew, and there is new learning about weekend handover. The call handler did well to keep Jordan talking.
        review-chair: Head of youth offending service
        issues: Handover, online harm, and what families are told.
        terms-of-reference: The six months before the incident.
        period-from: T-162
        period-to: T-36
        first-meeting: T+10
        second-meeting: T+25
    - { by: fiona-grant, do: name-agencies, review: review-1, agencies: [police-service, education-service, youth-offending] }
    - { by: fiona-grant, do: take-part, agency: police-service, person: alan-dixon, contact: true }
    - { by: fiona-grant, do: take-part, agency: education-service, person: sadia-rahman, contact: true }
    - { by: ben-yardley, do: do-step, review: review-1, step: dates-circulated, happened: T-10 10:00, answers: { chronologies-by: T+3 } }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: childrens-social-care, answer: not-involved, basis: report, happened: T-9 11:00 }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: safeguarding-children-unit, answer: not-involved, happened: T-9 11:10 }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: health-services, answer: not-involved, basis: report, happened: T-9 11:30 }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: probation, answer: not-involved, basis: report, happened: T-9 14:00 }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: housing, answer: not-involved, basis: report, happened: T-9 14:20 }
    - { by: fiona-grant, do: do-step, review: review-1, step: chronologies, agency: voluntary-sector, answer: not-involved, basis: report, happened: T-9 15:00 }
    - by: alan-dixon
      do: do-step
      review: review-1
      step: chronologies
      agency: police-service
      answer: chronology
      happened: T-6 09:00
      answers:
        representative: Alan Dixon
        chronology:
          - { day: T-153, event: A neighbour reported shouting. An officer attended and found no injuries., subject-seen: false, source: Incident log }
          - { day: school day near T-69, event: A school liaison officer gave a talk on online safety. Jordan stayed behind to ask about an account., subject-seen: true, source: Officer's notebook }
          - { day: T-38, event: Brenda reported Jordan missing in the evening., source: Missing person report }
          - { day: T-36, event: Found unharmed at a railway station., source: Missing person report }
    - by: fiona-grant
      do: do-step
      review: review-1
      step: chronologies
      agency: youth-offending
      answer: chronology
      basis: report
      happened: T-4 15:00
      answers:
        representative: The head of the youth offending service
        chronology:
          - { day: T-112, event: First session of a six-week online safety course., subject-seen: true, source: Case file }
          - { day: T-73, event: The course ended. His worker noted a new online friend whom the family had not met., subject-seen: true, source: Case file }
          - { day: { notKnown: true }, event: A worker spoke to his grandfather by telephone. }
