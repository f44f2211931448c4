# Last year's annual reports: one is being written, and one is with its approver. All the text is fictional.

reports:
  - partnership: mk-together
    by: grace-adeyemi
    matter: annual-safeguarding-report
    writes: [partners, incidents, voices]
    requests: { scrutiny: imran-qureshi, information: leon-baptiste }
  - partnership: kent
    by: diane-whitlock
    matter: partners-yearly-report
    writes: [partners, scrutiny-themes, effect, little-progress, incidents, decisions, voices, money, education, information]
    written by: { scrutiny: imran-qureshi }
    sent: true

texts:
  partners: This is a fictional report for the demonstration. The three partners took turns to chair, and each led one priority.
  scrutiny-themes: Scrutiny found prompt decisions, and reasons that could be recorded more fully.
  effect: Practitioners say that they now know whom to ring, and families wait less time for a first visit.
  little-progress: Work on a shared chronology was slower than planned. It continues next year.
  incidents: Sharing information in time remains the most common finding. Each review now asks how identity affected the child's experience.
  decisions: The partners adopted one neglect tool, and checked local practice against each national review.
  voices: The young people's forum met three times and rewrote the leaflet for families.
  money: The three partners funded the arrangements. Most of the budget paid for the business unit and independent reviewers.
  education: Two head teachers joined the executive, and schools' safeguarding leads meet each term.
  information: The partners review one shared set of indicators every quarter.
  scrutiny: The arrangements work well. After my challenge, every decision not to hold a review now records what more could have been learnt.
