# The scrutineer's audits and diary. Each line is a REST API request body. "begin" opens an audit, and a line with
# "answer" is the business unit's entry in its matter. Each is stamped at its "when".

- partnership: mk-together
  by: imran-qureshi
  lines:
    - { begin: decision-audit, when: T-4 09:30 }
    - { do: take-sample, from: P3Y, to: T-4, concept: rapid review, size: 8, seed: "20417733", when: T-4 09:45 }
    - do: save-worksheet
      when: T-3 11:00
      position: 1
      answers:
        scrutiny-verdict: agree
        information-sufficient: true
        criteria-applied: true
        reasons-clear: true
        audit-notes: The panel tested each criterion and recorded why it was met.
        scrutiny-point: Where the panel took the criteria one at a time, its reasons were easy to follow.
    - do: save-worksheet
      when: T-2 14:30
      position: 2
      answers:
        scrutiny-verdict: partly
        information-sufficient: false
        criteria-applied: true
        reasons-clear: true
        audit-notes: Housing was not asked for a return.
        scrutiny-point: Housing is not asked routinely, although it often holds relevant information.
    - { do: save-diary-entry, activity: observation, "on": T-9, subject: Review Group, notes: "Well chaired. I suggested taking overdue actions first.", when: T-2 15:00 }
    - { do: save-diary-entry, activity: one-to-one, "on": T+6, subject: Director of Children's Services, when: T-2 15:10 }

- partnership: kent
  by: imran-qureshi
  lines:
    - { begin: decision-audit, when: T-4 13:30 }
    - { do: take-sample, from: P6M, to: T-4, concept: rapid review, size: 6, seed: "58120946", when: T-4 13:45 }
    - do: save-worksheet
      when: T-4 15:30
      position: 1
      answers:
        scrutiny-verdict: agree
        information-sufficient: true
        criteria-applied: true
        reasons-clear: true
        scrutiny-point: The record says what was decided, and why.
    - do: save-report
      when: T-3 14:00
      conclusions: The Rapid Review Group's decision was sound and made with all three partners present. Its reasons were clear.
      recommendations:
        - { text: Use this decision as an example for new members. }
        - { text: Share the national Panel's feedback with the whole group at its next meeting. }
    - { do: submit-report, when: T-3 16:00 }
    - answer: diane-whitlock
      when: T-2 11:00
      do: agree-actions
      review: review-1
      recommendation: recommendation-1
      actions:
        - { what: Add an anonymised example to the induction pack., measure: Every new member reads it before their first meeting., agency: county-council, by: T+30 }
    - answer: diane-whitlock
      when: T-2 11:15
      do: agree-actions
      review: review-1
      recommendation: recommendation-2
      actions:
        - { what: Make the national Panel's feedback a standing item., measure: Each reply is minuted at the next meeting., agency: county-council, by: T+30 }
