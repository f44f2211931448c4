# The scrutineer's audits and diary. Each line is a REST API request body. "begin" opens an audit, and a line with
# "answer" is the business unit's entry in its matter.

- partnership: mk-together
  by: imran-qureshi
  lines:
    - { begin: decision-audit }
    - { do: take-sample, from: P3Y, to: T+0, concept: rapid review, size: 8, seed: "20417733" }
    - do: save-worksheet
      position: 1
      answers:
        scrutiny-verdict: agree
        information-sufficient: true
        criteria-applied: true
        reasons-clear: true
        audit-notes: The panel tested each criterion and recorded why it was met.
        scrutiny-point: Where the panel took the criteria one at a time, its reasons were easy to follow.
    - do: save-worksheet
      position: 2
      answers:
        scrutiny-verdict: partly
        information-sufficient: false
        criteria-applied: true
        reasons-clear: true
        audit-notes: Housing was not asked for a return.
        scrutiny-point: Housing is not asked routinely, although it often holds relevant information.
    - { do: save-diary-entry, activity: observation, "on": T-9, subject: Review Group, notes: "Well chaired. I suggested taking overdue actions first." }
    - { do: save-diary-entry, activity: one-to-one, "on": T+6, subject: Director of Children's Services }

- partnership: kent
  by: imran-qureshi
  lines:
    - { begin: decision-audit }
    - { do: take-sample, from: P6M, to: T+0, concept: rapid review, size: 6, seed: "58120946" }
    - do: save-worksheet
      position: 1
      answers:
        scrutiny-verdict: agree
        information-sufficient: true
        criteria-applied: true
        reasons-clear: false
        scrutiny-point: The record says what was decided, but says less about the options that were rejected.
    - do: save-report
      conclusions: The Rapid Review Group's decision was sound and made with all three partners present. Its reasons could be fuller.
      recommendations:
        - { text: Record why each other option was rejected. }
        - { text: Share the national Panel's feedback with the whole group at its next meeting. }
    - { do: submit-report }
    - answer: diane-whitlock
      do: agree-actions
      review: review-1
      recommendation: recommendation-1
      actions:
        - { what: Add a prompt about rejected options to the chair's agenda., measure: Every decision in the next audit gives these reasons., agency: county-council, by: T+30 }
    - { begin: decision-audit }
