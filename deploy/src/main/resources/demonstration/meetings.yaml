# The ordinary business of the groups, and their next meetings. Lines are as in the case scripts. A "call" for the time
# of a meeting that a case's script has called joins that meeting.

- partnership: mk-together
  what: the Review Group's meetings
  lines:
    - { by: grace-adeyemi, call: review-group, as: earlier, startsAt: T-124 09:00, mode: in-room, when: T-124 11:15 }
    - { by: grace-adeyemi, noted at: earlier }
    - { by: grace-adeyemi, call: review-group, as: next, startsAt: T+14 10:00, mode: in-room, when: T-12 16:00 }
    - { by: grace-adeyemi, case of: Maureen Oakes }
    - { by: grace-adeyemi, at: next, do: list-item, reference: $case, review: review-1, step: action-plan }
    - { by: grace-adeyemi, case of: Dennis Harcourt }
    - { by: grace-adeyemi, at: next, do: list-item, reference: $case, review: review-1, step: action-plan }
    - { by: grace-adeyemi, case of: Raymond Tolley, when: T-4 14:00 }
    - { by: grace-adeyemi, at: next, do: list-item, reference: $case, review: review-1, step: terms-of-reference }

- partnership: mk-together
  what: the Assurance Group's meetings
  lines:
    - { by: grace-adeyemi, call: assurance, as: earlier, startsAt: T-120 10:00, mode: remote, when: T-120 11:00 }
    - { by: grace-adeyemi, noted at: earlier }
    - { by: grace-adeyemi, call: assurance, as: next, startsAt: T+16 14:00, mode: remote, when: T-17 09:30 }
    - { by: grace-adeyemi, case of: Edith Varley }
    - { by: grace-adeyemi, at: next, do: list-item, reference: $case, review: review-1, step: recommendation-reconsidered }

- partnership: mk-together
  what: the Delivery Group's meetings
  lines:
    - { by: grace-adeyemi, call: delivery, as: last, startsAt: T-14 14:00, mode: remote, when: T-35 11:00 }
    - { by: grace-adeyemi, call: delivery, as: next, startsAt: T+7 14:00, mode: remote }
    - { by: grace-adeyemi, at: last, do: arrive, person: leon-baptiste, as: member, mode: remote, when: T-14 14:00 }
    - { by: grace-adeyemi, at: last, do: arrive, person: amara-quinn, as: member, mode: remote }
    - { by: grace-adeyemi, at: last, do: arrive, person: dev-sandhu, as: member, mode: remote }
    - { by: grace-adeyemi, at: last, do: take-chair, person: leon-baptiste }
    - { by: grace-adeyemi, noted at: last, when: T-14 15:00 }

- partnership: mk-together
  what: the next meetings of the Lead Safeguarding Partners and, after today, of the Community Safety Partnership
  lines:
    - { by: grace-adeyemi, call: lsp, as: next, startsAt: T+27 09:30, mode: remote, when: T-25 11:30 }
    - { by: grace-adeyemi, call: csp, as: after-today, startsAt: T+60 14:00, mode: in-room, when: T-2 16:30 }

- partnership: dudley
  what: the next meetings of the board and its sub group
  lines:
    - { by: angela-dunn, call: adults-board, as: board, startsAt: T+24 10:00, mode: in-room, when: T-25 11:30 }
    - { by: angela-dunn, call: quality-assurance-group, as: group, startsAt: T+19 14:00, mode: remote }

- partnership: stockport
  what: the next meeting of the board
  lines:
    - { by: ben-yardley, call: safeguarding-board, as: board, startsAt: T+24 10:00, mode: in-room, when: T-25 11:30 }
