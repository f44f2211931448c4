# A framework of an invented partnership that uses every key of the language at least once.
partnership: westshire
name: Westshire
version: 2
in force from: 2026-04-01
to be reviewed by: 2028-04-01
changes: Everything.
changes approved by: [director]
documents: { Handbook: Westshire Handbook }
calendar: { bank holidays: england-and-wales, day of receipt: day 1, assumed: A reading. }
words: { case panel: Panel }
tags: { local-authority: the council, police: the police, business-unit: the business unit }
national documents: [Handbook]
national rules: [WS-A-01]
departures: { WS-A-01: The guidance changed. }
departures cover: { WS-A-01: 5d41402a 7b52009b }
agencies:
  council: { name: Westshire Council, is: [local-authority], follows: Old Council, took over: { borough: Westshire Borough } }
  force: { name: Westshire Constabulary, is: police }
posts:
  manager: { name: Manager, agency: council, is: [business-unit] }
  director: { name: Director, agency: council }
  author: { name: Author, per review: yes, rule: WS-A-01, not if: { works for: any agency } }
  contact: { name: Single point of contact, in every agency: no }
  reviewer: { name: Reviewer, rule: WS-A-01, not if: [{ works for: police, rule: WS-A-01, deputies only: no }, { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], fact: kind, is: b, words: Of kind b }, { all of: [{ fact: conflict }] }, { any of: [{ fact: conflict }] }, { none of: [{ fact: conflict }] }, { at least: 1, of: [{ fact: conflict }] }, { born: birth, on: since, from age: 1, under age: 18, words: A child }, { fact: years, more than: 3 }, { fact: years, at least: 3 }, { fact: years, less than: years }, { fact: birth, within: 40 years, before: since }], appointment asks: [conflict], appointed by: [manager] }
appointment asks: { roles: { name: Roles, repeats: { role: { name: Role, takes: text } }, or none: None }, reason: { name: Why, takes: text, more than yes or no: yes, or none: None }, conflict: { name: Has a conflict of interest, hint: Any., takes: yes or no, personal: no }, kind: { name: Kind, one of: { a: A, b: B } }, birth: { name: Date of birth, takes: date }, since: { name: Since when, takes: date }, years: { name: Years of service, takes: number } }
outside: { ministry: The ministry }
facts:
  harmed: { name: Was harmed, stays yes: yes, newly required: yes, hint: Grave harm., takes: yes or no, personal: no }
  aware: { name: When the council knew, takes: date, event: the council knew, may lie ahead: no, not before: born, personal: no }
  born: { name: Date of birth, takes: date }
  household: { name: Who lives there?, hint: All., personal: yes, or none: Nobody, repeats: { name: { name: Name, hint: Full., takes: short text, personal: yes, or none: No name, more than yes or no: no, may be left out: yes }, kin: { name: Kin, one of: { parent: Parent, other: Other } } } }
  cost: { name: What it costs, takes: number, personal: no }
  budget: { name: The budget, takes: number, personal: no }
  place: { name: Where, one of: { here: Here, away: Away }, personal: no }
bodies:
  panel:
    name: Panel
    also called: [Standing Panel]
    rule: WS-A-01
    says: Two seats.
    cites: Handbook, Panel
    level: refuse
    assumed: A reading.
    also carries: [WS-K-01]
    seats:
      council: { name: Council, agency: council, held by: [director], places: 2, deputy: yes, counts: yes, votes: yes, is: local-authority }
      police: { name: Police seat, agency: force, when: { fact: place, is: here }, named deputy: yes, rule: WS-A-01, not if: { fact: conflict }, appointment asks: conflict, appointed by: director, is: police }
    not if: { fact: kind, is: b }
    appointment asks: [kind]
    appointed by: [manager, director]
    chair: { rule: WS-A-01, by case: [{ when: { fact: harmed }, post: director }], otherwise: manager, vice: director }
    quorum: { rule: WS-A-01, each of: [police], at least: 2, of: local-authority, online: counts }
    decides by: { rule: WS-A-01, way: majority of those voting, voters: police, in the room only: yes, casting vote: { by: their own vote, not on: [financial], when: { fact: harmed } } }
    business:
      ordinary: { name: Ordinary business, quorum: { rule: WS-A-01, at least: 2, of whom at most: half, in seats: police, share is: of all present, online: counts } }
      financial:
        name: Financial business
        quorum: { rule: WS-A-01, online: counts, all of: [{ at least: half, of seats: police }, { more than: 1/3, of other seats: police }, { at least: 1, of seats: police }] }
        decides by: { rule: WS-A-01, weights: { council: 3, police: 2 }, share is: of the membership, hurdles: [{ at least: 2/3, counts: weight }, { more than: half, counts: people, of other seats: police }, { at least: 1, counts: people, of seats: police }] }
  board:
    name: Board
    rule: WS-A-01
    seats: { council: { name: Council, agency: council }, force: { name: Force, agency: force } }
    chair: { rule: WS-A-01, rotates: [council, force], every: 2 years, since: 2026-04-01, ends: normally, interest passes it on: yes }
    quorum: not set
    recommended quorum: { adopted: no, at least: 2, online: does not count }
    decides by: not set
    recommended way to decide: { adopted: no, way: all members in favour }
  forum:
    name: Forum
    rule: WS-A-01
    seats: { council: { name: Council, agency: council } }
    chair: { rule: WS-A-01, one of: [director, manager], for: 18 months, since: 2026-04-01, ends: always }
    quorum: { rule: WS-A-01, at least: 1, online: counts }
    decides by: { rule: WS-A-01, way: agreement of all present }
  circle:
    name: Circle
    rule: WS-A-01
    seats: { council: { name: Council, agency: council } }
    chair: { rule: WS-A-01, post: director }
    quorum: not set
    decides by: not set
    meetings:
      - { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], since: 2026-04-01, held: in person, at least: 4, in each: year, beginning in: April, usually in: [June, December] }
      - { rule: WS-A-01, held: online, at least: 6, in any: 12 months }
      - { rule: WS-A-01, in: March }
      - { rule: WS-A-01, every: month, from the last time: yes, while live: appraisal }
      - { rule: WS-A-01, within: 14 working days, including the day: yes, closed office days count: yes, after: appraised }
  assembly:
    name: Assembly
    rule: WS-A-01
    seats: { council: { name: Council, agency: council, places: 3, is: police }, force: { name: Force, agency: force, places: 3 } }
    chair: { rule: WS-A-01, member: council, vice member: force }
    quorum: { rule: WS-A-01, online: counts, at least: half, of other seats: police, all of: [{ at least: 2, of whom at most: half, in seats: police, share is: of those needed }, { at least: 2, of: different agencies }, { at least: 1, of: local-authority }, { each of: police }, { all of: [{ at least: 1 }] }] }
    decides by: not set
    recommended way to decide: { adopted: no, voters: police, in the room only: no, weights: { council: 2 }, share is: of those present, hurdles: { at least: all, counts: weight } }
  gathering:
    name: Gathering
    rule: WS-A-01
    seats: { council: { name: Council, agency: council, places: 3, is: police }, force: { name: Force, agency: force, places: 3 } }
    chair: not set
    quorum: not set
    recommended quorum: { adopted: no, online: counts, at least: 2, of whom at most: half, in seats: police, share is: of those needed, each of: police, all of: { at least: 1 } }
    decides by: not set
  meeting:
    name: Meeting
    rule: WS-A-01
    seats: { council: { name: Council, agency: council, places: 3, is: police }, force: { name: Force, agency: force, places: 3 } }
    chair: not set
    quorum: not set
    recommended quorum: { adopted: yes, online: counts, more than: half, of other seats: police }
    decides by: not set
    meetings: { rule: WS-A-01, every: quarter }
    agenda:
      training: { name: Training, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], public: yes }
      reviews: { name: Reviews, rule: WS-A-01, in: [March, June], public: no, because: It is about named people. }
      listed: { name: Listed, rule: WS-A-01, lists: [{ review: appraisal, step: meet, came to: review }] }
    meets in public: { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] }
    duties: { report: { duty: Highlights reported, who: meeting, tells: board, rule: WS-A-01, in: [March, June] } }
duties:
  scrutiny: { duty: Scrutinised, who: manager, tells: [board, plain words], rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], every: half year, since: 2026-04-01, from the last time: yes, while live: appraisal }
  survey: { duty: Surveyed, who: chair of panel, rule: WS-A-01, within: 3 months, after: course-ended }
  reports: { duty: Reported, opens: risk, who: panel, rule: WS-A-01, at least: 4, in each: year, beginning in: May, usually in: May }
  plans: { duty: Planned, who: panel, rule: WS-A-01, at least: 4, in any: year }
papers:
  pack: { name: Pack, review: appraisal, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], drawn from: [referral, begin, notify], draft until: begin, entries of: others, in order of: met-on, seen by: [{ who: panel, once: begin }, { who: manager, after: meet, until: last }] }
access: { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], answered by: [chair of panel], for at most: 4 weeks, declare first: { no-conflict: { name: I have no conflict of interest, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] } } }
reminders: { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], rungs: [{ working days before: 5 }, { working days after: 3, tells: [director, chair of panel], of the agency that owes it: yes }] }
learning: { rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], themes: { county-lines: { name: County lines, counts as: exploitation, priority: yes, retired: no } }, questions for participants: { useful: { name: Was it useful?, one of: { very: Very, hardly: Hardly } } }, questions for managers: { changed: { name: What has changed? } } }
retention: { cases: [{ reviews: [appraisal], kept for: 25 years, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] }], cases without a review: { kept for: 18 months, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] }, meetings: { kept for: 6 years, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] }, people: { kept for: 25 years, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] } }
occasions:
  course-ended: { name: a course ended }
  appraised: { name: an appraisal began, review: appraisal }
  begun: { name: a review began, review: appraisal, step: begin }
ladders:
  up: { name: Up, rule: WS-A-01, rungs: [{ when: { fact: harmed }, who: director, within: 5 working days, including the day: yes, closed office days count: yes, rule: WS-A-01 }, { one of: [{ when: { fact: harmed }, who: board }, { who: manager }], within: 2 weeks, rule: WS-A-01 }], blocks: [{ steps: [later, { agree: agrees }], reviews: appraisal, opened by: [manager], unless: { fact: harmed }, rule: WS-A-01 }] }
case duties:
  council-told:
    duty: Council told
    event: the council was told
    who: local-authority
    rule: WS-A-01
    says: Two seats.
    cites: Handbook, Panel
    level: refuse
    assumed: A reading.
    also carries: [WS-K-01]
    when: { fact: harmed }
    even when closed: yes
    answers: { told: Told, nothing: Nothing to tell }
    tells: [ministry, plain words]
    notice says: The council was told.
    must contain: { paper-form: The form }
    asks: { told-how: { name: How?, takes: text } }
    within: 5 working days
    of: aware
    target: 2 working days
    extension: { by: [manager], rule: WS-A-01 }
  council-asked: { duty: Council asked, who: manager, after: [{ council-told: told }], rule: WS-A-01, limits: [{ rule: WS-A-01, by: day 4, of: referral }] }
  council-seen: { duty: Council seen, who: manager, rule: WS-A-01, between: 2 and 4 working days, of: referral }
  council-heard: { duty: Council heard, who: manager, rule: WS-A-01, not before: 5 days, of: council-told }
  council-met: { duty: Council met, who: manager, rule: WS-A-01, not within: 5 days, of: aware }
  council-thanked: { duty: Council thanked, who: manager, rule: WS-A-01, not between: 20 December and 2 January }
  council-warned: { duty: Council warned, who: manager, rule: WS-A-01, at least: 2 working days, before: council-met }
  council-kept: { duty: Council kept informed, who: manager, rule: WS-A-01, every: month, of: referral, until: council-met, from the last time: yes }
  council-shown: { duty: Council shown, who: manager, rule: WS-A-01, earliest of: [{ within: 2 weeks, of: council-told }, { by: day 9, of: referral }] }
  council-known: { duty: Council known, who: every agency, rule: WS-A-01, answers: { yes: So it is, no: It is not } }
  promised: { duty: Promised, who: manager, rule: WS-A-01, for each: promise, any number of times: no, reports on actions: no }
  lead-named: { duty: Lead named, who: manager, rule: WS-A-01, makes: family contact, in place of: [] }
  all-impact: { duty: All impact, who: manager, rule: WS-A-01, for each: completed action, check after: 3 months }
  council-written: { duty: Council written, who: every agency, rule: WS-A-01, only who answered: [council-known], a manager agrees first: yes }
  council-set: { duty: Council set, who: manager, rule: WS-A-01, set by case: Some day., day set by: [manager] }
  council-first: { duty: Council first, who: manager, reminders: { rule: WS-A-01, rungs: { working days before: 1 } }, takes a reason: { rule: WS-A-01, when: { fact: harmed } }, rule: WS-A-01, by: day 4, of: referral }
reviews:
  appraisal:
    name: Appraisal
    concept: rapid review
    rule: WS-A-01
    for: [{ fact: place, is: [here, away] }]
    tests:
      harm: { name: Harm, rule: WS-A-01, strength: must meet, all of: [{ fact: harmed, words: The child was harmed }] }
      some: { name: Some, rule: WS-A-01, strength: must weigh, any of: [{ none of: [{ fact: harmed }] }, { at least: 1, of: [{ fact: harmed }] }] }
      age: { name: Age, rule: WS-A-01, strength: have regard, born: born, on: aware, from age: 3, under age: 18, words: A child }
      none: { name: None, rule: WS-A-01, strength: excludes, none of: [{ fact: harmed }] }
      two: { name: Two, rule: WS-A-01, strength: mandatory, at least: 1, of: [{ fact: harmed }] }
      one: { name: One, rule: WS-A-01, strength: must meet, fact: place, is: here, words: It was here }
      more: { name: More, rule: WS-A-01, strength: must meet, fact: cost, more than: budget, words: It costs more }
      most: { name: Most, rule: WS-A-01, strength: must meet, any of: [{ fact: cost, at least: 5000 }, { fact: cost, more than: 10 }, { fact: cost, less than: budget }] }
      much: { name: Much, rule: WS-A-01, strength: must meet, fact: cost, at least: 10 }
      lately: { name: Lately, rule: WS-A-01, strength: must weigh, fact: born, within: 24 months, before: aware }
      little: { name: Little, rule: WS-A-01, strength: must meet, fact: cost, less than: 10 }
    referral:
      event: the referral came
      warnings: [{ when: { fact: cost, less than: 5 }, advice: Ring the manager too., rule: WS-A-01 }]
      rule: WS-A-01
      by: [local-authority, manager]
      facts: [harmed, aware, born, place, cost, budget]
      asks: { why: { name: Why?, takes: text, rule: WS-A-01 } }
      reason: WS-A-01
    prohibits: { telling: { name: The family is told, when: { fact: harmed }, rule: WS-A-01, steps: [rounds, { notify: nothing }] } }
    until: 2030-12-31
    report:
      name: Appraisal report
      to: ministry
      address: ministry@example.org
      their reference: why
      decided at: meet
      sent at: [notify]
      summary: [harmed]
      signed off by: manager
      sections: { facts: { name: Facts, hint: Be brief., shows: [family], drafted from: [harmed], covers: [form], optional: yes } }
    steps:
      notify:
        duty: Ministry told
        event: the ministry was told
        who: local-authority
        rule: WS-A-01
        answers: { told: Told, nothing: Nothing to tell }
        tells: [ministry, plain words]
        notice says: The ministry was told.
        publishes: { to: public, as: bulletin, document: findings, without the document if: [nothing], names the reviewer: yes, stays for: 12 months, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01] }
        must contain: { form: The form, clause: { name: The clause on secure records, rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], when: { fact: harmed } } }
        when: { fact: harmed }
        asks:
          harmed: { rule: WS-A-01, for: told, must be: yes }
          letter: { name: Is there a letter?, hint: Look., takes: yes or no, personal: no, when: { fact: harmed }, must be: yes, rule: WS-A-01, unless answered: why, prefill: whether the referral is in the pack }
          findings: { name: Findings, takes: document }
          kind: { name: Which kind?, one of: { short: Short, long: Long } }
          others: { name: Who else?, repeats: { name: { name: Name, takes: text }, met-on: { name: Met on, takes: date } }, up to: 40, or none: Nobody, one for each: household }
          why: { name: Why?, takes: text, more than yes or no: yes, or none: No reason }
        limits:
          - { within: 5 working days, of: aware, target: yes, extension: none }
          - rule: WS-A-01
            by: day 6
            of: referral
            extension: { by: [manager], rule: WS-A-01 }
          - { set by case: The manager says., day set by: manager }
          - { earliest of: [{ within: 24 hours, of: aware }, { by: day 4, of: referral }] }
          - { between: day 2 and day 5, of: referral }
          - { not before: 14 days, of: referral }
          - { not within: 5 days leaving out August, of: { last of: [aware, referral] } }
          - { not between: 20 December and 2 January }
          - { at least: 7 working days, before: last }
          - { earliest of: [{ by: next meeting of panel after aware }, { at least: 1 week, before: next meeting of panel }] }
      meet:
        decision: What next
        who: panel
        after: [notify, { notify: told }]
        rule: WS-A-01
        between: 7 and 13 working days
        of: referral
        extension: { by: panel, rule: WS-A-01 }
        options:
          review: { name: A review, when: { fact: harmed }, rule: WS-A-01, counts as: statutory-review, called: Full review, reopens: notify, closes: no }
          none: Nothing
        if they disagree: up
        recommends: no
        without a meeting: no
        takes a reason: [{ rule: WS-A-01, says: Two seats., cites: "Handbook, Panel", level: refuse, assumed: A reading., also carries: [WS-K-01], when: { fact: harmed }, held: online, unless heard: notify }]
        business: financial
        business when: { fact: cost, at least: 10 }
      agree:
        endorsement: Director agrees
        on: meet
        who: chair of panel
        rule: WS-A-01
        by: day 14
        of: referral
        target: no
        outcomes: { agrees: { name: Agrees, then: goes on, closes: no, may be reconsidered: no, needs a new version: no, decides instead: none }, challenges: { name: Does not, then: goes back, reopens: [notify], the rest stands: yes } }
        silence means: waits
        returns: once
      told: { duty: Told, who: every agency, rule: WS-A-01, answers: { yes: So it is, no: It is not } }
      chronicle: { duty: Chronicle, who: every agency, rule: WS-A-01, only who answered: { told: [yes] }, a manager agrees first: yes, asks: { chronology: { name: What was done and when?, takes: chronology, or none: No contact, columns: { day: Date, event: Event, child-seen: Was the child seen? } } } }
      begin: { duty: Begun, who: each involved agency, after: { meet: [review] }, rule: WS-A-01, earliest of: { within: 2 weeks, of: meet } }
      family: { duty: Family told, who: manager, rule: WS-A-01, for each: family member }
      calls: { duty: Calls, who: manager, rule: WS-A-01, any number of times: yes }
      planned: { duty: Planned, who: manager, rule: WS-A-01, makes: actions, in place of: [smart], asks: { smart: { name: Is it smart?, takes: yes or no } } }
      progress: { duty: Progress, who: manager, rule: WS-A-01, reports on actions: yes }
      impact: { duty: Impact, who: manager, rule: WS-A-01, for each: completed action, check after: 6 months }
      round: { duty: Round, who: manager, rule: WS-A-01, every: month, of: { first of: [aware, referral] }, until: later, from the last time: yes }
      rounds: { duty: Rounds, who: manager, rule: WS-A-01, limits: [{ rule: WS-A-01, every: month, of: referral, until: later, from the last time: no }] }
      hire: { duty: Author hired, who: manager, rule: WS-A-01, appoints: author, answers: { clear: Clear }, asks: { able: { name: Able?, takes: yes or no } } }
      chase: { duty: Chased, who: manager, rule: WS-A-01, when: [{ figure: open actions, more than: 0, words: Some are open }, { figure: open delays, at least: 1 }, { figure: open actions, less than: 9 }] }
      longer: { duty: Longer, who: manager, rule: WS-A-01, within: 8 weeks, target: 6 weeks, of: planned last, extension: [{ by: manager, rule: WS-A-01, up to: 1 week }, { by: panel, rule: WS-A-01 }] }
      either:
        duty: Either
        who: manager
        after one of: [{ notify: told }, { meet: [review] }]
        other person than: [notify]
        other agency than: referral
        rule: WS-A-01
        when: { any of: [{ step: notify, came to: told, words: It was told, if not known: no }, { fact: born, within: 2 years, before: aware, words: A baby }] }
        limits:
          - { rule: WS-A-01, within: 1 month, including the day: yes, by time: noon, of: referral, when: { step: notify }, extension: [{ by: director, times: once, rule: WS-A-01 }, { by: manager, times: twice, rule: WS-A-01 }] }
          - { not on: [Friday] }
          - { only on: working days }
          - { not within: 5 days, of: aware, each year: yes }
          - { not between: 27 March 2026 and 7 May 2026 }
          - { by: day 9, closed office days count: yes, by time: 17:00, of: referral }
          - { by: next meeting of panel, by time: midday }
          - { within: 2 weeks, of: next meeting in the calendar of board after referral }
      apart: { duty: Apart, who: manager, rule: WS-A-01, not within: 5 days, of: aware, each year: no }
      later: { duty: Later, who: manager, after: [begin], rule: WS-A-01, set by case: Some day., day set by: [manager] }
      copied: { duty: Copied, who: manager, rule: WS-A-01, at least: 7 working days, closed office days count: yes, before: last }
      last: { duty: Last, even when closed: yes, blind to: copied, who: ministry, after: [later], rule: WS-A-01, not before: 5.5 months, of: begin }
  risk:
    name: Risk
    concept: risk
    rule: WS-A-01
    matter: yes
    reference prefix: RISK
    register: Risk register
    columns: [about]
    score: [likelihood]
    next agenda: [escalated]
    holds meeting actions: no
    audit: { of: case files, answered at: forms, report: write-up, rule: WS-A-01, grades: [Good, Poor], questions: { overall: { name: How good?, answered with: grade, rule: WS-A-01 } } }
    referral: { rule: WS-A-01, asks: { about: { name: Which cases?, takes: cases }, likelihood: { name: How likely?, one of: { low: Low, high: High } } } }
    steps:
      watched: { duty: Watched, who: manager, rule: WS-A-01, phase: Watching, met by: meeting of panel, by: { answer: next-look }, asks: { next-look: { name: Next look, takes: date, personal: no } } }
      forms: { duty: Forms, who: each involved agency, rule: WS-A-01, set by case: Some day. }
      written-up: { duty: Written up, who: manager, rule: WS-A-01, set by case: Some day., asks: { write-up: { name: Write-up, takes: document } } }
      escalated: { decision: Escalated risk, who: panel, rule: WS-A-01, options: { noted: Noted }, if they disagree: not set }
  check:
    name: Check of decisions
    concept: scrutiny audit
    rule: WS-A-01
    matter: yes
    reference prefix: CHECK
    scrutiny audit: { submitted at: checked, asks: { sound: { name: Was it sound?, takes: yes or no } } }
    scrutiny diary: no
    referral: { rule: WS-A-01, by: director }
    steps:
      checked: { duty: Checked, who: director, rule: WS-A-01 }
rules:
  - { rule: WS-K-01, says: It is so., cites: Handbook, level: inform, assumed: A reading. }
examples:
  referred:
    name: A case is referred
    rules: [WS-A-01]
    review: appraisal
    people:
      ann: { agency: council, post: director, since: 2026-01-01, until: 2027-01-01 }
      bob: { seat: police, body: panel }
      cat: { deputy for: police, body: panel }
      dan: { agency: force }
    absent: [director]
    facts: { harmed: yes }
    given:
      - { at: 2026-03-02 09:15, by: ann, happened: 2026-03-01, why: So., review: appraisal, refer: appraisal, agency: council, answers: { why: So. }, without: [why] }
      - { facts: { place: here, household: [{ name: Ann, kin: parent }, { kin: other }] } }
      - { facts: { household: none } }
      - { involve: [force] }
      - { candidate: fay, amount: 5000, answer: clear, answers: { able: yes }, without: [able] }
      - { choose: fay, reason: So. }
      - { cost: invoice, amount: 100 }
      - { meet: panel, present: { ann: in the room, bob: remote }, against: [bob], abstains: [bob], silent: [bob], interests: [bob], casting vote: in favour, chair: ann, business: a case, votes: yes }
      - { do: notify, answer: told, agency: council, answers: { letter: yes }, without: [kind] }
      - { do: council-told, answer: told }
      - { appoint: eve, agency: force, post: reviewer, since: 2026-03-01, until: 2026-12-31, answers: { conflict: no } }
      - { appoint: eve, agency: force, seat: police, body: panel }
      - { appoint: eve, agency: force, deputy for: police, body: panel }
      - { decide: meet, option: review, present: [ann] }
      - { endorse: agree, outcome: agrees }
      - { settle: meet, option: none, present: [ann] }
      - { disagree: meet }
      - { add: [family member, recommendation] }
      - { contact: family, with: first, result: declined, note: By letter. }
      - { escalate: meet, rung: 2, present: [ann] }
      - { extend: notify, limit: WS-A-01, until: 2026-05-01 }
      - { plan: meet, for: 2026-05-01 }
      - { held: { circle: [2026-04-14, 2026-07-14 online], board: 2026-05-01 } }
      - { occasion: course-ended, on: 2026-03-01 }
      - { office closed: [2026-03-04], fulfil: { survey: [2026-03-01], report: 2026-03-01 } }
      - { access: given, person: ann, until: 2026-03-09, declarations: [no-conflict] }
    when: { reach: meet, taking: { notify: told } }
    then: { refused: [WS-A-01], marked: { late: [WS-A-01] }, due: { WS-A-01: 2026-03-09 }, overdue: [WS-A-01], met late: none, tests: { WS-A-01: yes }, steps: { meet: open }, options: { meet: [review] }, entries: { pack: [council 2026-03-01] }, quorum: met, missing: [police], vote: carried, chair: [ann], seats: { panel: [police] }, unheld: { contact: [council] }, settles: { meet: director }, tells: { notify: [ministry] }, programme: { WS-A-01: none }, duties: { survey: kept }, agenda: { meeting: [training public] }, sees: { pack: [director] }, drawn: { pack: referral }, drafts: [pack], unseen: { ann: none }, opens for: [director], closed to: [ann], to declare: { ann: [no-conflict] }, says: [police] }
  later:
    name: And later
    from: referred
    rows:
      - { name: One, facts: { harmed: no }, when: { do: notify }, then: { vote: lost } }
