# Two invented partnerships, opened from templates in a new demo. People and organisations are listed as in
# people.yaml, with the business manager first. Wrenfield's earlier cases are in wrenfield.yaml.

- partnership: wrenfield
  name: Wrenfield Safeguarding Partnership (fictional)
  template: children-and-adults
  address: "Business Unit\n5 Example Lane\nWrenfield"
  telephone: 01632 960 095
  organisations:
    - { agency: general-practice, name: Millrace Surgery (fictional) }
    - { name: Lantern Domestic Abuse Support (fictional) }
  people:
    - { id: carys-holloway, name: Carys Holloway, agency: council, posts: [business-manager] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: council, posts: [independent-scrutineer] }
    - { id: nia-prosser, name: Nia Prosser, agency: council, seats: [safeguarding-partners/local-authority, community-safety/local-authority, review-panel/local-authority] }
    - { id: owen-sallis, name: Owen Sallis, agency: care-board, seats: [safeguarding-partners/health, community-safety/health, review-panel/health] }
    - { id: petra-lomax, name: Petra Lomax, agency: police-force, seats: [safeguarding-partners/police, community-safety/police, review-panel/police] }
    - { id: dominic-achebe, name: Dominic Achebe, agency: probation-service, seats: [community-safety/probation, review-panel/probation] }
    - { id: meera-talwar, name: Meera Talwar, agency: org-1 }
    - { id: bronwen-tate, name: Bronwen Tate, agency: org-2 }
    - { id: alison-verity, name: Alison Verity }
  cases:
    - what: a referral of today
      lines:
        - by: carys-holloway
          refer: rapid-review
          agency: council
          facts: { person-name: Orla Venning, born: P3Y2M4D, incident-on: T-2, council-aware: T-1 10:00, abuse: suspected, died: false, seriously-harmed: true, place: our-area, lives-here: true, looked-after: false }
          answers: { what-happened: "Orla was admitted to hospital with burns that do not match the account given. She is recovering." }

- partnership: carrowby
  name: Carrowby Safeguarding Children Partnership (fictional)
  template: children
  address: "Business Unit\n6 Example Parade\nCarrowby"
  telephone: 01632 960 096
  people:
    - { id: tobias-renwick, name: Tobias Renwick, agency: council, posts: [business-manager] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: council, posts: [independent-scrutineer] }
    - { id: ruth-ansell, name: Ruth Ansell, agency: council, seats: [safeguarding-partners/local-authority] }
    - { id: samir-daoud, name: Samir Daoud, agency: care-board, seats: [safeguarding-partners/health] }
  cases:
    - what: a referral of today
      lines:
        - by: tobias-renwick
          refer: rapid-review
          agency: council
          facts: { person-name: Jude Halloran, born: P9Y5M11D, incident-on: T-2, council-aware: T-1 10:00, abuse: suspected, died: false, seriously-harmed: true, place: our-area, lives-here: true, looked-after: false }
          answers: { what-happened: "Jude was found to be severely underweight after a term away from school. He is in hospital." }
