# Two invented partnerships, opened from templates after the first page is served. People are listed as in people.yaml,
# with the business manager first.

- partnership: wrenfield
  name: Wrenfield Safeguarding Partnership (fictional)
  template: children-and-adults
  people:
    - { id: carys-holloway, name: Carys Holloway, agency: council, posts: [business-manager] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: council, posts: [independent-scrutineer] }

- partnership: carrowby
  name: Carrowby Safeguarding Children Partnership (fictional)
  template: children
  people:
    - { id: tobias-renwick, name: Tobias Renwick, agency: council, posts: [business-manager] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: council, posts: [independent-scrutineer] }
