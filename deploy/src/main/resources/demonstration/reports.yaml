# Last year's annual reports: three are drafts, and one is with its approver. All the text and money is fictional.
reports:
  - partnership: mk-together
    by: grace-adeyemi
    matter: annual-safeguarding-report
    writes: [partners, scrutiny-themes, effect, little-progress, incidents, decisions, voices, money, education, information,
      priorities, protection, cooperation, objective, strategy, members]
    written by: { foreword: helen-marsh, scrutiny: imran-qureshi }
    requests: { scrutiny: imran-qureshi, information: leon-baptiste }
  - partnership: kent
    by: diane-whitlock
    matter: partners-yearly-report
    writes: [partners, scrutiny-themes, effect, little-progress, incidents, decisions, voices, money, education, information]
    written by: { foreword: steven-barnes, scrutiny: imran-qureshi }
    sent: true
  - partnership: dudley
    by: angela-dunn
    matter: partnership-annual-report
    writes: [partners, scrutiny-themes, effect, little-progress, incidents, decisions, voices, money, education, information,
      objective, strategy, members]
    written by: { scrutiny: robert-okafor }
  - partnership: stockport
    by: ben-yardley
    matter: partners-yearly-report
    writes: [partners, scrutiny-themes, effect, little-progress, incidents, decisions, voices, money, education, information]
    written by: { scrutiny: judith-mayer }

# Scripts for what the reports draw on, besides the imported history.
records:
  mk-together:
    - what: last year's contributions
      lines:
        - { by: grace-adeyemi, matter: agency-contributions, answers: { title: Last year’s contributions (fictional), financial-year: $last-year }, happened: T-21 }
        - { by: grace-adeyemi, attach: Statement of contributions.pdf, review: review-1, step: contributions-proposed, document: contributions-statement, says: [A fictional statement.], when: T-20 }
        - by: grace-adeyemi
          do: do-step
          happened: T-20
          review: review-1
          step: contributions-proposed
          answers:
            contributions:
              - { contributor: The council, contribution: "172000" }
              - { contributor: The integrated care board, contribution: "96000" }
              - { contributor: The police, contribution: "48000" }
        - { by: grace-adeyemi, call: mktsp, as: board, startsAt: T-9 09:00, mode: in-room, happened: T-19 09:10 }
        - { by: grace-adeyemi, at: board, do: list-item, reference: $case, review: review-1, step: contributions-agreed, happened: T-19 09:15 }
        - { by: grace-adeyemi, at: board, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: arrive, person: karen-shaw, as: member, mode: in-room, seat: police, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: arrive, person: priya-nair, as: member, mode: in-room, seat: hospital, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: arrive, person: colin-west, as: member, mode: in-room, seat: mental-health, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: take-chair, person: helen-marsh, happened: T-9 09:00 }
        - { by: grace-adeyemi, at: board, do: decide-item, item: $item, option: agreed, votes: [{ person: helen-marsh, seat: council-children, ballot: aye }, { person: susan-bright, seat: health, ballot: aye }, { person: karen-shaw, seat: police, ballot: aye }, { person: priya-nair, seat: hospital, ballot: aye }, { person: colin-west, seat: mental-health, ballot: aye }], happened: T-9 11:15 }

texts:
  foreword: |
    Behind each review is a person who died or was seriously harmed. I thank the families who spoke to us. Because of them, midwives now meet everyone who will care for a baby.

    We have made too little progress on sharing what we know. Putting that right is our first priority for the coming year.
  scrutiny: The decisions I audited were sound. After my challenge, every decision not to hold a review now records what more could have been learnt. The partners are slower to find out whether their actions worked. (This report, its people and its figures are fictional, for the demonstration.)
  priorities: We set three priorities, which were neglect, the safety of babies and self-neglect. Every agency now uses one neglect tool, advice on safer sleep reaches fathers as well as mothers, and an adult who refuses help keeps a named worker.
  little-progress: Work on a shared chronology was slower than planned, because agencies' systems record events differently. We have agreed one format, and will try it in two neighbourhoods next year.
  protection: We read case files together, ask people whether they feel safer, and check each completed action six months later. Where practice has not changed, the action returns to the board.
  cooperation: Practitioners tell us that they know how to challenge another agency's decision. Most disagreements were settled between team managers within a week.
  partners: |
    The council hosted the business unit and led the work on neglect. Health services led the work on babies, and gave every GP surgery a guide to sharing information. The police led the work on domestic abuse.

    The three partners took turns to chair, and each released staff to take part in reviews.
  education: Two head teachers joined the executive, and schools' safeguarding leads meet each term. At their request, schools now hear about domestic abuse before the next school day.
  information: The partners review one shared set of indicators every quarter. We renewed our information sharing agreement, and shortened its guidance for staff to one page.
  objective: The board helps and protects adults who have care and support needs. This year it concentrated on adults who neglect themselves, and on how mental capacity is assessed.
  strategy: We completed the self-neglect pathway and began legal advice sessions for staff. Work with housing providers started late and continues next year.
  members: The council named a lead worker for each adult at serious risk. Health services added questions about self-neglect to nursing assessments. The police now have a supervisor review repeated calls to one address.
  incidents: Concerns were often known to one agency well before the others. Each review now asks how the child's identity affected their experience, and whether the family was treated unequally.
  decisions: The partners adopted one neglect tool, and checked local practice against each national review. Every action has an owner and a date, and we check later whether it changed practice.
  money: The three partners funded the arrangements. Most of the budget paid for the business unit and independent reviewers. The partners consider this good value.
  voices: The young people's forum met three times and rewrote the leaflet for families. Relatives asked for one person to keep them informed during a review, and each family now has one.
  scrutiny-themes: Scrutiny found prompt decisions, and reasons that could be recorded more fully. The best case files gave the child's views in the child's own words.
  effect: Practitioners say that they now know whom to ring, and families wait less time for a first visit.
