# The demo's public referrals, as the REST API takes them. One with "add" joins the case about the same person. Everyone named is fictional.
- partnership: dudley
  when: T-1 10:20
  referral:
    type: safeguarding-adult-review
    referrer: { name: Joanne Penhale, organisation: Larch House care home (demo), email: joanne.penhale@example.org, telephone: 01632 960 555 }
    facts: { adult-name: Wilfred Tranmere, born: P84Y3M2D, incident-on: T-9, in-area: true, adult-died: true, adult-abuse: suspected, adult-abuse-serious: true }
    relatives:
      - details: { name: Edna Tranmere, relationship: sister, household: false }
    answers:
      raised-by: professional
      evidence: This is a fictional referral for the demo. Wilfred came to us badly underweight and died nine days later. His home care had stopped after a stay in hospital, and no agency had visited for a month.
      present-safety: He lived alone.
      parallel-proceedings: The death has been reported to the coroner.
      lead-consulted: The home's safeguarding lead
      lead-consulted-on: T-2
      authorised-by: safeguarding-lead
      authoriser: The home's safeguarding lead
      care-needs: true
      working-concern: true
- partnership: dudley
  when: T-1 14:40
  add:
    people:
      - { person: person-0, as: existing, member: subject }
      - { person: person-1, as: relative }
    warnings:
      - { person: person-1, doNotContact: true }
  referral:
    type: safeguarding-adult-review
    agency: west-midlands-police
    referrer: { name: Imogen Sallis, email: imogen.sallis@example.org, telephone: 01632 960 556 }
    facts: { adult-name: Harold Nightingale, born: P81Y4M, incident-on: T-48, in-area: true, adult-died: true, adult-abuse: suspected, adult-abuse-serious: true }
    relatives:
      - details: { name: Desmond Nightingale, relationship: brother, household: false }
    answers:
      raised-by: professional
      evidence: Money was taken from Harold's account while he was refusing care. Do not approach his brother.
      present-safety: No one else is thought to be at risk.
      parallel-proceedings: We are investigating theft.
      lead-consulted: The force's safeguarding lead
      lead-consulted-on: T-2
      authorised-by: safeguarding-lead
      authoriser: The force's safeguarding lead
      care-needs: true
      working-concern: true
