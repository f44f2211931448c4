# Invented cases. No case here happened. T-3 is three working days before the first start.

- what: a referral of yesterday
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: dudley-council
      basis: report
      happened: T-1 11:30
      facts:
        child-name: Child Damson
        born: "2019-11-20"
        incident-on: T-3
        council-aware: T-2 17:10
        abuse: suspected
        died: false
        seriously-harmed: true
        looked-after: false
      answers:
        why-refer: A child was seriously burned at home, and the accounts given do not agree.
        safeguarding-lead: Designated safeguarding lead of the school
        lead-agrees: true

- what: scoping is under way and the meeting is set
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: west-midlands-police
      basis: report
      happened: T-6 09:00
      facts:
        child-name: Child Elder
        born: "2025-01-08"
        incident-on: T-8
        council-aware: T-7 12:00
        abuse: known
        died: true
        seriously-harmed: { notKnown: true }
        looked-after: false
      answers:
        why-refer: A baby died. Domestic abuse in the household was known to three agencies.
        safeguarding-lead: Safeguarding lead, public protection unit
        lead-agrees: true
    - { by: angela-dunn, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-6 14:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: marie-lennox, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: take-part, agency: west-midlands-police, person: jo-stanton, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, basis: report, happened: T-5 10:00, answers: { records-clause: true, letter-outline: true } }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: return, basis: report, happened: T-2 13:00, answers: { basic-facts: "Two calls to the home in the last year, both for shouting.", involvement: We never spoke with the child alone., records-secured: true, records-keeper: Records manager } }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, basis: report, happened: T-1 10:00, answers: { basic-facts: A child in need plan had ended three months before., involvement: A social worker called every fortnight until then., records-secured: true, records-keeper: "Head of service, quality assurance" } }
    - { by: angela-dunn, call: rapid-review-meeting, as: meeting, startsAt: T+4 09:30, mode: remote }
    - { by: angela-dunn, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review }
    - { by: angela-dunn, do: do-step, review: review-1, step: meeting-date-set }

- what: a practice review was decided and the national panel has not answered yet
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: icb
      basis: report
      happened: T-17 10:00
      facts:
        child-name: Child Fern
        born: "2010-06-14"
        incident-on: T-19
        council-aware: T-18 09:00
        abuse: known
        died: false
        seriously-harmed: true
        looked-after: true
      answers:
        why-refer: A child in care was exploited over many months, and went missing forty times.
        safeguarding-lead: Named nurse for safeguarding
        lead-agrees: true
    - { by: angela-dunn, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-16 12:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: marie-lennox, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: take-part, agency: west-midlands-police, person: jo-stanton, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, basis: report, happened: T-16 15:00, answers: { records-clause: true, letter-outline: true } }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, basis: report, happened: T-13 10:00, answers: { basic-facts: "The child had missed two health checks.", involvement: A nurse for children in care saw the child twice a year., records-secured: true, records-keeper: Records lead } }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, basis: report, happened: T-12 10:00, answers: { basic-facts: "The child went missing forty times in ten months.", involvement: A social worker saw the child every month., records-secured: true, records-keeper: Children's records } }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: return, basis: report, happened: T-10 16:00, answers: { basic-facts: "Thirty-one missing reports, and two return-home interviews.", involvement: A different officer each time., records-secured: true, records-keeper: Records manager } }
    - { by: angela-dunn, call: rapid-review-meeting, as: meeting, startsAt: T-8 13:00, mode: remote, basis: report, happened: T-15 09:00 }
    - { by: angela-dunn, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review, basis: report, happened: T-15 09:05 }
    - { by: angela-dunn, at: meeting, do: arrive, person: marie-lennox, as: member, mode: remote, seat: local-authority, basis: report, happened: T-8 13:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: neil-carver, as: deputy, mode: remote, seat: health, basis: report, happened: T-8 13:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: jo-stanton, as: member, mode: remote, seat: police, basis: report, happened: T-8 13:02 }
    - { by: angela-dunn, at: meeting, do: arrive, person: peter-lowe, as: member, mode: remote, seat: others, basis: report, happened: T-8 13:04 }
    - by: angela-dunn
      at: meeting
      do: decide-item
      item: $item
      option: cspr
      basis: report
      happened: T-8 14:40
      answers:
        facts-reviewed: The chronology of the three agencies, and the return-home interviews.
        immediate-danger: false
        immediate-action: The other young people named in the returns were seen within a day.
        improvement-potential: How missing episodes are joined up across the region.
        template-agreed: true
    - { by: angela-dunn, do: do-step, review: review-1, step: template-to-panel, basis: report, happened: T-7 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: others-informed, basis: report, happened: T-7 11:00 }
    - { by: robert-okafor, do: endorse, review: review-1, step: independent-chair, outcome: endorses, answers: { comment: The reasons are clear and the scope is right. } }
