# Fictional findings, bulletins, learning events and courses, by partnership. They are added after the first page is served.

mk-together:
  - what: a finding whose actions have been checked
    lines:
      - { by: grace-adeyemi, case of: Edith Varley, when: T-189 10:30 }
      - { by: grace-adeyemi, do: record-finding, review: review-1, text: "A person who lived alone was discharged from hospital before her care at home had restarted.", themes: [discharge, information-sharing], shared: true, addressedBy: [recommendation-1, recommendation-2, recommendation-3], happened: T-189 10:30 }
      - { by: grace-adeyemi, do: classify-recommendation, review: review-1, recommendation: recommendation-1, themes: [discharge], when: T-189 11:00 }
  - what: the findings of a published review
    lines:
      - { by: grace-adeyemi, case of: Maureen Oakes, when: T-40 10:00 }
      - { by: grace-adeyemi, do: record-finding, review: review-1, text: "When care at home ended, the care agency did not check how the person was managing alone.", themes: [self-neglect, coordination], shared: true, happened: T-40 10:00 }
      - { by: grace-adeyemi, do: record-finding, review: review-1, text: "The district nurse kept visiting after other services had been refused.", themes: [engagement], goodPractice: true, shared: true, happened: T-40 10:00 }
  - what: a repeated finding
    lines:
      - { by: grace-adeyemi, case of: Dennis Harcourt, when: T-20 10:00 }
      - { by: grace-adeyemi, do: record-finding, review: review-1, text: "A person was discharged from hospital twice without a plan for care at home.", themes: [discharge, whole-family], repeated: true, happened: T-20 10:00 }
  - what: a bulletin that some agencies have shared
    lines:
      - { by: grace-adeyemi, matter: partnership-bulletin, answers: { title: Safe discharge from hospital }, when: T-6 10:00 }
      - { by: grace-adeyemi, attach: Safe discharge.pdf, review: review-1, step: bulletin-sent, says: ["Safe discharge: three checks", "Has care at home restarted?", "Does the family know the day and time?", "Who will ring tomorrow?"] }
      - { by: grace-adeyemi, do: prepare-release, review: review-1, step: bulletin-sent, title: Three checks before anyone who lives alone goes home, themes: [discharge], summary: "Two fictional reviews found that people left hospital before their care at home was ready. Before a discharge, confirm that care has restarted, tell the family, and agree who will ring the next day." }
      - { by: grace-adeyemi, do: submit-release, review: review-1, step: bulletin-sent, checker: susan-bright, when: T-6 15:00 }
      - { by: susan-bright, do: confirm-release, review: review-1, step: bulletin-sent, when: T-5 09:30 }
      - { by: grace-adeyemi, do: publish-release, review: review-1, step: bulletin-sent, when: T-5 11:00 }
      - { by: grace-adeyemi, do: confirm-shared, agency: mkcc, "on": $that-day, briefed: "All adult social workers, at team meetings.", when: T-3 14:00 }
      - { by: grace-adeyemi, do: confirm-shared, agency: icb, "on": $that-day, briefed: "Continuing healthcare assessors, by email and in supervision." }
      - { by: grace-adeyemi, do: confirm-shared, agency: tvp, "on": $that-day, briefed: "Neighbourhood officers, at shift briefings.", when: T-2 11:00 }
      - { by: grace-adeyemi, do: confirm-shared, agency: mkuh, "on": $that-day, briefed: "Ward managers and discharge co-ordinators, at the safety huddle." }
      - { by: grace-adeyemi, do: confirm-shared, agency: org-1, "on": $that-day, briefed: "The safeguarding team, at its weekly meeting.", when: T-1 15:00 }
      - { by: grace-adeyemi, do: confirm-shared, agency: org-2, "on": $that-day, briefed: "All clinicians, at the practice meeting." }

dudley:
  - what: findings on self-neglect
    lines:
      - { by: angela-dunn, case of: Doreen Ashcroft, when: T-15 10:00 }
      - { by: angela-dunn, do: record-finding, review: review-1, text: "Refusals of care were accepted without assessing mental capacity.", themes: [self-neglect, mental-capacity], shared: true, happened: T-15 10:00 }
  - what: a learning event that agencies are answering
    lines:
      - { by: angela-dunn, case of: Kenneth Bolam, when: T-10 10:00 }
      - { by: angela-dunn, do: record-finding, review: review-1, text: "Mental capacity was assumed each time help with the home was refused.", themes: [self-neglect, mental-capacity], repeated: true, shared: true, happened: T-10 10:00 }
      - { by: angela-dunn, do: arrange-learning-event, review: review-1, title: Working with adults who refuse help, venue: "Room 2, 2 Example Street", startsAt: T+15 10:00, agencies: [dudley-council, icb, west-midlands-police, education, housing] }
      - { by: angela-dunn, do: name-attendee, agency: dudley-council, name: Simon Ledger, role: manager }
      - { by: angela-dunn, do: name-attendee, agency: icb, name: Bina Kapoor, role: lead-practitioner }
      - { by: angela-dunn, do: name-attendee, agency: west-midlands-police, name: Carla Whitby, role: auditor }
  - what: a course whose participants have been surveyed
    lines:
      - { by: tessa-crane, matter: multi-agency-course, answers: { title: Self-neglect and mental capacity, course-completed-on: T-68 }, when: T-55 10:00 }
      - { by: tessa-crane, do: link-findings, review: review-1, theme: self-neglect, when: T-9 11:00 }
      - by: tessa-crane
        do: add-participants
        review: review-1
        list: |
          Asha Rao, asha.rao@example.org, team1.manager@example.org
          Ben Tull, ben.tull@example.org, team2.manager@example.org
          Cara Finch, cara.finch@example.org, team3.manager@example.org
          Dan Ossai, dan.ossai@example.org, team4.manager@example.org
          Eve Marlow, eve.marlow@example.org, team5.manager@example.org
          Faisal Noor, faisal.noor@example.org, team1.manager@example.org
          Gwen Pike, gwen.pike@example.org, team2.manager@example.org
          Hugo Lamb, hugo.lamb@example.org, team3.manager@example.org
          Iris Tan, iris.tan@example.org, team4.manager@example.org
          Jack Birtle, jack.birtle@example.org, team5.manager@example.org
      - { by: tessa-crane, do: send-survey, review: review-1, audience: participants, when: T-1 09:00 }
      - by: tessa-crane
        when: T-1 15:30
        replies:
          - { knowledge: a-lot, practice: a-lot, example: I now record why I think a person has capacity. }
          - { knowledge: a-lot, practice: a-little }
          - { knowledge: a-lot, practice: a-lot, example: We asked for a joint visit instead of closing a case. }
          - { knowledge: a-little, practice: a-little }
          - { knowledge: a-lot, practice: too-early }
          - { knowledge: a-little, practice: a-little }
          - { knowledge: a-lot, practice: a-lot }

kent:
  - what: a finding of a rapid review
    lines:
      - { by: diane-whitlock, case of: Marcus Adair, when: T-6 10:00 }
      - { by: diane-whitlock, do: record-finding, review: review-1, text: "Known risks outside the home were not passed on when a placement changed.", themes: [transitions, harm-outside-the-home, information-sharing], repeated: true, happened: T-6 10:00 }

stockport:
  - what: good practice
    lines:
      - { by: fiona-grant, case of: Jordan Fairley, when: T-3 10:00 }
      - { by: fiona-grant, do: record-finding, review: review-1, text: "A school attendance officer noticed a change in behaviour and asked why.", themes: [professional-curiosity], goodPractice: true, happened: T-3 10:00 }
