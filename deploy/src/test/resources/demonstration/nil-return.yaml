# A case with a nil return, a full return and one that is still owed. All of it is invented.
- what: a baby was harmed
  lines:
    - by: diane-whitlock
      refer: rapid-review
      agency: county-council
      basis: report
      happened: T-10 10:30
      facts:
        child-name: Reuben Tolhurst
        born: P3M
        incident-on: T-14
        council-aware: T-13 09:30
        panel-notified: true
        panel-notified-on: T-12
        abuse: suspected
        died: false
        seriously-harmed: true
        place: our-area
        normally-resident: true
        looked-after: false
      subject: { sex: male, ethnicity: white-british }
      relatives:
        - details: { name: Chloe Tolhurst, relationship: mother, born: P21Y3M, household: true }
        - details: { name: Kyle Brannigan, relationship: father, born: P25Y2M, household: false }
        - details: { name: Maisie Tolhurst, relationship: sister, born: P3Y6M, household: true }
      answers:
        national-reference: SIN-48213
        what-happened: Reuben's mother called an ambulance because he was floppy and not feeding. Scans showed bleeding on the brain and three healing rib fractures. Neither parent has given an explanation. His father had been looking after him that afternoon.
        present-safety: Reuben is in intensive care and all contact is supervised. Maisie is with her maternal grandmother under a section 20 agreement.
        parallel-proceedings: Both parents were arrested and are on bail. Care proceedings will be issued this week.
        initial-assessment: The response to a bruise, and whether a police call-out was shared with health.
    - { by: diane-whitlock, do: do-step, review: review-1, step: national-notification, basis: report, happened: T-10 10:30 }
    - { by: diane-whitlock, do: do-step, review: review-1, step: summaries-requested, basis: report, happened: T-10 15:00 }
    - { by: diane-whitlock, do: name-agencies, review: review-1, agencies: [county-council, kent-police, icb, org-1] }
    - { by: diane-whitlock, do: take-part, agency: org-1, person: joanna-reeve, contact: true }
    - by: diane-whitlock
      do: do-step
      review: review-1
      step: agency-summaries
      agency: kent-police
      answer: summary
      basis: report
      happened: T-4 14:00
      answers:
        involvement: Officers attended after a neighbour reported shouting. Kyle Brannigan had punched a door while holding Reuben. The incident was graded standard risk. He has a caution for assaulting a former partner.
        summary-learning: The officers did not record that a baby was present, so no child notification was sent.
        summary-action: Both officers have been debriefed.
        summary-recommendations: Audit domestic abuse reports for children who were not recorded.
        key-events:
          - { day: T-56, event: Call-out to the home. Father had punched a door., meaning: Standard risk. No referral., subject-seen: true }
          - { day: T-13, event: Both parents were arrested. }
    - { by: diane-whitlock, do: do-step, review: review-1, step: agency-summaries, agency: org-1, answer: nothing-held, basis: report, happened: T-2 14:00 }
    - { by: diane-whitlock, call: rapid-review-group, as: group, startsAt: T+3 10:00, mode: remote }
    - { by: diane-whitlock, at: group, do: list-item, reference: $case, review: review-1, step: decision }
