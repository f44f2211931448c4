# What PageBudgetTest adds to the demo's mk-together before it is copied.

- what: a closed case with finished actions, in which a chair, a member and an agency contact took part
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkcc
      basis: report
      happened: T-200 10:00
      facts: { subject: child, subject-name: Ivo Penhale, abuse: neither, seriously-harmed: true, threshold-disputed: false, other-threshold-disputed: false }
      answers: { reason: An injury. }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-200 10:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [tvp, icb, org-1], basis: report, happened: T-200 11:00 }
    - { by: grace-adeyemi, do: take-part, agency: tvp, person: tom-ferris, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: icb, person: susan-bright, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: org-1, person: nina-calloway, contact: true }
    - by: grace-adeyemi
      do: agree-actions
      recommends: Keep a record of calls.
      review: review-1
      basis: report
      happened: T-199 10:00
      actions:
        - { what: Check the call log., measure: It has been checked., agency: tvp, by: T-190 }
        - { what: Brief the team., measure: It has been briefed., agency: icb, by: T-190 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: not-met, basis: report, happened: T-199 11:00 }
    - { by: grace-adeyemi, report: action-1, progress: done, text: Checked., basis: report, happened: T-195 10:00 }
    - { by: grace-adeyemi, report: action-2, progress: done, text: Briefed., basis: report, happened: T-195 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true, basis: report, happened: T-194 10:00 }
    - { by: grace-adeyemi, do: answer-action, action: action-2, accepts: true, basis: report, happened: T-194 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-1, result: improved, evidence: Calls are logged., basis: report, happened: T-60 10:00 }
    - { by: grace-adeyemi, do: record-impact, action: action-2, result: improved, evidence: The team knows., basis: report, happened: T-60 10:00 }

- what: a shared finding that is referred to the business unit, because a name in it joins the case
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkcc
      facts: { subject: child, subject-name: Orla Vantage }
      answers: { reason: An injury. }
    - { by: grace-adeyemi, do: record-finding, review: review-1, text: Nobody asked about Kasimir., themes: [neglect], shared: true }
    - { by: grace-adeyemi, do: record-facts, facts: { subject-name: Orla Kasimir } }
