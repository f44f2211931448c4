- what: a domestic homicide review that has just been decided on
  lines:
    - by: grace-adeyemi
      refer: domestic-homicide-rapid-review
      agency: tvp
      happened: T-14 10:00
      facts:
        subject: adult
        subject-name: Joanne Pellow
        born: P36Y2M4D
        died: true
        died-on: T-16
        violent-death: true
        by-whom: partner
        domestic-death: true
        professional-aware: T-15 12:00
      answers:
        reason: Joanne was found dead at home.
        dhr-route: police-notice
        written-notice: true
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, happened: T-14 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, happened: T-13 10:00 }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-5 14:00, mode: in-room, happened: T-12 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, happened: T-12 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, happened: T-5 14:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: david-oyelaran, happened: T-5 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, happened: T-5 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: in-room, seat: police, happened: T-5 14:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: dhr
      happened: T-5 15:00
      answers:
        reasons: The criteria are met.
        immediate-learning: None.
        good-practice: None.
        parallel-reviews: None.
        racial-and-cultural-factors: None are known.
        scope: The last three years.
      votes:
        - { person: david-oyelaran, seat: council-adults, ballot: aye }
        - { person: susan-bright, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: imran-qureshi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, happened: T-4 10:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, happened: T-3 09:30 }
