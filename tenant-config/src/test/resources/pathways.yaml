# The framework of an invented partnership, with one of everything that a path can do beside going straight on.
partnership: eastshire
name: Eastshire
version: 1
in force from: 2026-01-01
changes: First version.
documents: { Scheme: Eastshire Scheme }
calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
tags: { business-unit: the business unit }
agencies:
  council: { name: Eastshire Council }
  force: { name: Eastshire Constabulary }
posts:
  manager: { name: Manager, is: business-unit }
  director: { name: Director, agency: council }
  inspector: { name: Inspector, agency: force }
  chief: { name: Chief Executive, agency: council }
  constable: { name: Chief Constable, agency: force }
  mayor: { name: Mayor, agency: council }
  scrutineer: { name: Scrutineer }
outside: { ministry: The Ministry }
facts:
  died: { name: The person died, takes: yes or no, personal: no }
  directed: { name: The Mayor directed it, takes: yes or no, personal: no }
  seen-as: { name: How the council sees it, takes: short text, means: something else, personal: no }
bodies:
  panel:
    name: Panel
    rule: ES-A-01
    says: The council and the police sit on the panel.
    cites: Scheme, Panel
    level: refuse
    seats:
      council: { name: Council, agency: council, held by: director }
      police: { name: Police, agency: force, held by: inspector }
    chair: not set
    quorum: not set
    decides by:
      rule: ES-C-01
      says: The panel decides when all agree.
      cites: Scheme, Panel
      level: refuse
      way: agreement of all present

ladders:
  up:
    name: A disagreement of the panel
    rule: ES-J-01
    says: What the panel does not agree on goes to the Director, then to the Chief Executive or after a death to the Chief Constable, then to the Mayor.
    cites: Scheme, Disagreement
    level: refuse
    rungs:
      - who: director
        rule: ES-J-02
        says: The Director settles it within five working days or lets it go up.
        cites: Scheme, Disagreement
        level: remind
        within: 5 working days
      - one of:
          - { who: constable, when: { fact: died } }
          - { who: chief }
      - { who: mayor }
    blocks:
      - rule: ES-J-03
        says: While the panel disagrees nothing is published and no exercise begins, unless the Mayor directs it. The Director's settlement alone does not open it again.
        cites: Scheme, Disagreement
        level: refuse
        steps: [publish, { how: [in-public] }]
        reviews: exercise
        opened by: [chief, constable, mayor]
        unless: { fact: directed }

reviews:
  review:
    name: Review
    concept: rapid review
    rule: ES-G-01
    says: A case is reviewed.
    cites: Scheme, Review
    level: refuse
    referral: { rule: ES-G-01, facts: [died, directed] }
    steps:
      what-next:
        decision: What is done
        who: panel
        rule: ES-I-01
        says: The panel decides what is done.
        cites: Scheme, Review
        level: refuse
        options:
          full: A full review
          nothing:
            name: Nothing more
            closes: yes
            rule: ES-G-03
            says: With nothing more to do the review ends. Only those who referred are still answered.
            cites: Scheme, Review
            level: refuse
        if they disagree: up
      how:
        decision: How it is done
        who: manager
        rule: ES-I-02
        says: The manager says how it is done.
        cites: Scheme, Review
        level: refuse
        options: { in-public: In public, in-private: In private }
        if they disagree: not set
      scrutiny:
        endorsement: Scrutineer's answer
        on: what-next
        who: scrutineer
        rule: ES-I-03
        says: The scrutineer agrees with the panel or challenges it, once. Who says nothing in five working days agrees.
        cites: Scheme, Scrutiny
        level: refuse
        outcomes: { agrees: { name: Agrees, then: goes on }, challenges: { name: Challenges, then: goes back } }
        silence means: agrees
        returns: once
        limits:
          - rule: ES-H-01
            says: The scrutineer has five working days.
            cites: Scheme, Scrutiny
            level: remind
            within: 5 working days
            of: what-next
      ministry-answer:
        endorsement: The Ministry's answer
        on: what-next
        who: ministry
        after: [{ scrutiny: agrees }]
        rule: ES-I-04
        says: The Ministry answers within two weeks. Without its answer the panel decides again.
        cites: Scheme, Ministry
        level: refuse
        outcomes: { accepted: { name: Accepted, then: goes on }, refused: { name: Refused, then: goes back } }
        silence means: refuses
        limits:
          - rule: ES-H-02
            says: The Ministry has two weeks.
            cites: Scheme, Ministry
            level: remind
            within: 2 weeks
            of: scrutiny
      gather: { duty: Gathered, who: manager, after: [{ what-next: full }], rule: ES-I-02 }
      report: { duty: Reported, who: manager, after: [gather], rule: ES-I-02 }
      sign-off:
        decision: Whether the report is signed off
        who: chief
        after: [report]
        rule: ES-I-05
        says: The Chief Executive signs the report off, or has it gathered again.
        cites: Scheme, Review
        level: refuse
        options: { accepted: { name: Signed off, counts as: review-complete }, again: { name: Gathered again, reopens: gather } }
        if they disagree: not set
      council-view:
        decision: How grave the council finds it
        who: director
        blind to: police-view
        rule: ES-V-01
        says: The council and the police say how grave it is without knowing what the other said.
        cites: Scheme, Views
        level: refuse
        options: { grave: Grave, slight: Slight }
        if they disagree: not set
        asks: { seen-as: { rule: ES-V-01 } }
      police-view:
        decision: How grave the police find it
        who: inspector
        blind to: council-view
        rule: ES-V-01
        options: { grave: Grave, slight: Slight }
        if they disagree: not set
      answered: { duty: Those who referred were answered, who: manager, even when closed: yes, rule: ES-I-02 }
      publish: { duty: Report published, who: manager, rule: ES-I-02 }
  exercise:
    name: Exercise
    concept: learning exercise
    rule: ES-G-02
    says: A case may be learned from in an exercise.
    cites: Scheme, Exercise
    level: refuse
    until: 2026-12-31
    referral: { rule: ES-G-02, facts: [died] }
    prohibits:
      family:
        name: The family takes part
        rule: ES-P-01
        says: No family takes part in an exercise.
        cites: Scheme, Exercise
        level: refuse
        steps: family
      publication:
        name: The result of an exercise after a death is published
        when: { fact: died }
        rule: ES-P-02
        says: After a death nothing of an exercise is published.
        cites: Scheme, Exercise
        level: refuse
        steps: [{ result: published }]
    steps:
      learn: { duty: Learned, who: manager, rule: ES-G-02 }
      family: { duty: Family invited, who: manager, rule: ES-G-02, within: 1 week, of: referral }
      after-the-family: { duty: Family thanked, who: manager, after: [family, learn], rule: ES-G-02 }
      result:
        decision: What becomes of the result
        who: manager
        rule: ES-G-02
        options: { published: Published, kept: Kept }
        if they disagree: not set

examples:
  referred:
    name: A case is referred
    review: review
    facts: { died: no }
    when: { at: 2026-03-02, refer: review }
    then: { steps: { what-next: open } }

  # A ladder with rungs in turn
  disagreed:
    name: What the panel does not agree on is with the Director for five working days
    rules: [ES-J-01, ES-J-02]
    from: referred
    when: { at: 2026-03-11, disagree: what-next }
    then: { steps: { what-next: with ladder }, settles: { what-next: director }, due: { ES-J-02: 2026-03-18 }, overdue: none }
  director-settles:
    name: The Director settles it and it stands as the decision
    rules: [ES-J-01]
    from: disagreed
    when: { by: director, settle: what-next, option: full }
    then: { steps: { what-next: met } }
  director-late:
    name: The Director is late on the day after
    rules: [ES-J-02]
    from: disagreed
    rows:
      - { when: { at: 2026-03-18 }, then: { overdue: none } }
      - { when: { at: 2026-03-19 }, then: { overdue: [ES-J-02] } }
      - { when: { at: 2026-03-19, by: director, settle: what-next, option: full }, then: { marked: { late: ES-J-02 } } }
  no-rung-skipped:
    name: Nobody higher settles it while the Director has it
    rules: [ES-J-01]
    from: disagreed
    rows:
      - { when: { by: chief, settle: what-next, option: full }, then: { refused: [ES-J-01], says: no rung is skipped } }
      - { when: { by: mayor, settle: what-next, option: full }, then: { refused: [ES-J-01], says: no rung is skipped } }
      - { when: { by: director, escalate: what-next, rung: 3 }, then: { refused: [ES-J-01], says: goes to Chief Executive next } }
  those-who-disagree-wait:
    name: The panel leaves the Director that time and takes it up afterwards
    rules: [ES-J-01]
    from: disagreed
    rows:
      - { when: { at: 2026-03-18, by: inspector, escalate: what-next }, then: { refused: [ES-J-01], says: still has time } }
      - { when: { at: 2026-03-20, by: inspector, escalate: what-next }, then: { settles: { what-next: chief } } }
      - { when: { at: 2026-03-19, by: manager, escalate: what-next }, then: { settles: { what-next: chief } } }
  went-up:
    name: The Director lets it go up, and the Chief Executive has it
    rules: [ES-J-01]
    from: disagreed
    when: { at: 2026-03-12, escalate: what-next }
    then: { settles: { what-next: chief } }
  chief-has-it:
    name: Then the Chief Executive settles it, and neither the Director nor the Mayor
    rules: [ES-J-01]
    from: went-up
    rows:
      - { when: { by: chief, settle: what-next, option: nothing }, then: { steps: { what-next: met } } }
      - { when: { by: director, settle: what-next, option: nothing }, then: { refused: [ES-J-01] } }
      - { when: { by: mayor, settle: what-next, option: nothing }, then: { refused: [ES-J-01] } }
      - { when: { by: chief, escalate: what-next }, then: { settles: { what-next: mayor } } }
  mayor-has-it:
    name: The Mayor is the last, and nothing goes further
    rules: [ES-J-01]
    from: went-up
    given: [{ at: 2026-03-13, escalate: what-next }]
    rows:
      - { when: { by: mayor, escalate: what-next }, then: { refused: [ES-J-01], says: the last to settle it } }
      - { when: { by: mayor, settle: what-next, option: full }, then: { steps: { what-next: met } } }
  after-a-death:
    name: After a death the Chief Constable comes second
    rules: [ES-J-01]
    from: disagreed
    given: [{ facts: { died: yes } }]
    when: { at: 2026-03-12, escalate: what-next }
    then: { settles: { what-next: constable } }

  # A ladder that blocks
  blocked-while-they-disagree:
    name: While they disagree nothing is published, nothing is done in public and no exercise begins
    rules: [ES-J-03]
    from: disagreed
    rows:
      - { then: { steps: { publish: waits, how: open } } }
      - { when: { do: publish }, then: { refused: [ES-J-03], says: open disagreement } }
      - { when: { decide: how, option: in-public }, then: { refused: [ES-J-03] } }
      - { when: { decide: how, option: in-private } }
      - { when: { refer: exercise }, then: { refused: [ES-J-03] } }
  directed-all-the-same:
    name: Where the Mayor directs it, it is done all the same
    rules: [ES-J-03]
    from: disagreed
    given: [{ facts: { directed: yes } }]
    rows:
      - { when: { do: publish } }
      - { when: { decide: how, option: in-public } }
      - { when: { refer: exercise } }
  not-opened-by-the-director:
    name: The Director's settlement does not open it
    rules: [ES-J-03]
    from: director-settles
    rows:
      - { then: { steps: { publish: waits } } }
      - { when: { refer: exercise }, then: { refused: [ES-J-03], says: was settled by Director } }
  opened-by-those-above:
    name: The settlement of any above the Director opens it
    rules: [ES-J-03]
    from: went-up
    rows:
      - { when: { settle: what-next, option: full }, then: { steps: { publish: open } } }
  opened-again:
    name: And all of it may be done
    rules: [ES-J-03]
    from: went-up
    given: [{ settle: what-next, option: full }]
    rows:
      - { when: { do: publish } }
      - { when: { decide: how, option: in-public } }
      - { when: { refer: exercise } }
  opened-by-the-constable:
    name: As does that of the Chief Constable after a death
    rules: [ES-J-03]
    from: after-a-death
    when: { settle: what-next, option: full }
    then: { steps: { publish: open } }
  opened-by-the-mayor:
    name: And that of the Mayor
    rules: [ES-J-03]
    from: went-up
    given: [{ at: 2026-03-13, escalate: what-next }]
    when: { settle: what-next, option: full }
    then: { steps: { publish: open } }
  never-blocked-without-a-disagreement:
    name: Without a disagreement nothing is blocked
    rules: [ES-J-03]
    from: referred
    rows:
      - { then: { steps: { publish: open } } }
      - { when: { refer: exercise } }

  # What silence means, and how often a decision goes back
  decided:
    name: The panel decides, and the scrutineer has five working days
    rules: [ES-I-01, ES-H-01]
    from: referred
    when: { at: 2026-03-09, decide: what-next, option: full, present: [director, inspector] }
    then: { steps: { what-next: met, scrutiny: open, ministry-answer: waits }, due: { ES-H-01: 2026-03-16 } }
  scrutineer-is-silent:
    name: Who says nothing until then has agreed, and the Ministry's time begins
    rules: [ES-I-03, ES-H-01]
    from: decided
    rows:
      - { when: { at: 2026-03-16 }, then: { steps: { scrutiny: open, ministry-answer: waits } } }
      - { when: { at: 2026-03-17 }, then: { steps: { scrutiny: met, what-next: met, ministry-answer: open }, due: { ES-H-01: 2026-03-16, ES-H-02: 2026-03-30 } } }
  too-late-to-challenge:
    name: Then it is too late for a challenge, but one that was made in time may still be reported
    rules: [ES-I-03]
    from: decided
    rows:
      - { when: { at: 2026-03-17, endorse: scrutiny, outcome: challenges }, then: { refused: [ES-I-03], says: was not answered in time } }
      - { when: { at: 2026-03-17, happened: 2026-03-16, endorse: scrutiny, outcome: challenges }, then: { steps: { scrutiny: returned, what-next: returned } } }
  ministry-is-silent:
    name: Where the Ministry says nothing the decision goes back
    rules: [ES-I-04, ES-H-02]
    from: decided
    rows:
      - { when: { at: 2026-03-30 }, then: { steps: { ministry-answer: open, what-next: met } } }
      - { when: { at: 2026-03-31 }, then: { steps: { ministry-answer: returned, what-next: returned, scrutiny: met } } }
  ministry-accepts:
    name: Where it accepts in time the decision stands for good
    rules: [ES-I-04]
    from: decided
    given: [{ at: 2026-03-20, endorse: ministry-answer, outcome: accepted }]
    when: { at: 2026-05-01 }
    then: { steps: { ministry-answer: met, what-next: met } }
  decided-anew-after-silence:
    name: A new decision is put to the scrutineer anew, who has the time anew
    rules: [ES-I-03, ES-I-04]
    from: decided
    when: { at: 2026-03-31, decide: what-next, option: nothing, present: [director, inspector] }
    then: { steps: { what-next: met, scrutiny: open, ministry-answer: waits }, due: { ES-H-01: 2026-04-09 } }
  challenged-once:
    name: A challenge sends the decision back
    rules: [ES-I-03]
    from: decided
    when: { at: 2026-03-10, endorse: scrutiny, outcome: challenges }
    then: { steps: { what-next: returned } }
  never-challenged-twice:
    name: The new decision is not challenged again
    rules: [ES-I-03]
    from: challenged-once
    given: [{ at: 2026-03-11, decide: what-next, option: nothing, present: [director, inspector] }]
    rows:
      - { when: { endorse: scrutiny, outcome: challenges }, then: { refused: [ES-I-03], says: as often as it may } }
      - { when: { endorse: scrutiny, outcome: agrees }, then: { steps: { what-next: met, scrutiny: met } } }

  # A review that ends, one that goes back, and one that takes no more referrals
  ended:
    name: With nothing more to do the review ends, and what was not done is no longer asked for
    rules: [ES-G-03]
    from: referred
    when: { at: 2026-03-09, decide: what-next, option: nothing, present: [director, inspector] }
    then: { steps: { what-next: met, how: not asked, publish: not asked, gather: not asked, answered: open, scrutiny: open } }
  nothing-done-after-the-end:
    name: Nothing is done after the end but what says so
    rules: [ES-G-03]
    from: ended
    rows:
      - { when: { do: publish }, then: { refused: [ES-G-03], says: the review ended on 9 March 2026 } }
      - { when: { decide: how, option: in-private }, then: { refused: [ES-G-03] } }
      - { when: { involve: [force] }, then: { refused: [ES-G-03] } }
      - { when: { do: answered }, then: { steps: { answered: met } } }
      - { when: { refer: exercise } }
  not-ended-while-challenged:
    name: A decision that was challenged has ended nothing
    rules: [ES-G-03]
    from: ended
    when: { endorse: scrutiny, outcome: challenges }
    then: { steps: { what-next: returned, publish: open } }
  goes-on:
    name: A full review does not end it
    rules: [ES-G-03]
    from: decided
    then: { steps: { publish: open, gather: open } }
  gathered-again:
    name: A report that is not signed off is gathered again, with all that comes after it
    rules: [ES-I-05]
    from: decided
    given: [{ do: gather }, { do: report }]
    when: { at: 2026-03-12, decide: sign-off, option: again }
    then: { steps: { gather: open, report: waits, sign-off: waits, what-next: met } }
  signed-off-in-the-end:
    name: It is done anew and signed off
    rules: [ES-I-05]
    from: gathered-again
    given: [{ at: 2026-03-16, do: gather }, { do: report }]
    rows:
      - { when: { decide: sign-off, option: accepted }, then: { steps: { gather: met, report: met, sign-off: met } } }
      - { when: { decide: sign-off, option: again }, then: { steps: { gather: open, report: waits, sign-off: waits } } }
  no-referral-after-the-last-day:
    name: An exercise takes no referral after its last day
    rules: [ES-G-02]
    review: exercise
    facts: { died: no }
    rows:
      - { when: { at: 2026-12-31, refer: exercise } }
      - { when: { at: 2027-01-01, refer: exercise }, then: { refused: [ES-G-02], says: takes no referral after 31 December 2026 } }
      - { when: { at: 2027-01-04, happened: 2026-12-30, refer: exercise } }
  the-open-one-goes-on:
    name: One that began by then goes on
    rules: [ES-G-02]
    review: exercise
    facts: { died: no }
    given: [{ at: 2026-12-31, refer: exercise }]
    when: { at: 2027-02-01, do: learn }
    then: { steps: { learn: met } }

  # What may not be done
  exercise-begun:
    name: An exercise begins
    review: exercise
    facts: { died: no }
    when: { at: 2026-03-02, refer: exercise }
    then: { steps: { family: not asked, learn: open, after-the-family: waits }, overdue: none }
  no-family:
    name: The family takes no part, whoever asks
    rules: [ES-P-01]
    from: exercise-begun
    rows:
      - { when: { do: family }, then: { refused: [ES-P-01], says: The family takes part } }
      - { when: { at: 2026-04-01, do: family }, then: { refused: [ES-P-01] } }
      - { when: { do: learn }, then: { steps: { after-the-family: open } } }
      - { when: { at: 2026-04-01 }, then: { overdue: none } }
  no-publication-after-a-death:
    name: Nothing is published after a death
    rules: [ES-P-02]
    from: exercise-begun
    rows:
      - { when: { decide: result, option: published } }
      - { when: { decide: result, option: kept } }
  published-after-a-death:
    name: Not even by whoever decides
    rules: [ES-P-02]
    from: exercise-begun
    given: [{ facts: { died: yes } }]
    rows:
      - { when: { decide: result, option: published }, then: { refused: [ES-P-02] } }
      - { when: { decide: result, option: kept } }
  not-known-whether-anybody-died:
    name: Nor while it is not known whether anybody died
    rules: [ES-P-02]
    from: exercise-begun
    given: [{ facts: { died: not known } }]
    rows:
      - { when: { decide: result, option: published }, then: { refused: [ES-P-02], says: not known yet } }
      - { when: { decide: result, option: kept } }

  # Two who do not see each other
  nobody-has-said-how-grave:
    name: Before either has said how grave it is, each knows that the other is not shown
    rules: [ES-V-01]
    from: referred
    then: { unseen: { director: [police-view], inspector: [council-view], manager: none, mayor: none } }
  council-said-how-grave:
    name: What the council said the police do not see, and the council sees its own
    rules: [ES-V-01]
    from: referred
    when: { decide: council-view, option: grave }
    then: { unseen: { director: [police-view], inspector: [council-view], manager: none } }
  both-said-how-grave:
    name: When both have said it, both see both
    rules: [ES-V-01]
    from: council-said-how-grave
    when: { decide: police-view, option: slight }
    then: { unseen: { director: none, inspector: none } }
  not-when-the-review-has-ended:
    name: Nor is anything hidden from anybody when one of them is no longer asked
    rules: [ES-V-01]
    from: council-said-how-grave
    given: [{ at: 2026-03-09, decide: what-next, option: nothing, present: [director, inspector] }]
    then: { unseen: { director: none, inspector: none } }
