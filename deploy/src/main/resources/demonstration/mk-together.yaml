# Invented cases. No case here happened. T-3 is three working days before the first start.

- what: a child's rapid review that has just begun
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: tvp
      basis: report
      happened: T-2 10:15
      facts:
        subject: child
        subject-name: Child Aspen
        born: "2024-03-11"
        incident-on: T-3
        professional-aware: T-3 16:40
        council-aware: T-3 18:05
        died: false
        seriously-harmed: true
        abuse: suspected
        place: our-area
        normally-resident: true
        looked-after: false
        care-leaver: false
      answers:
        reason: An infant was taken to hospital with injuries that the family could not explain.
        identified-through: strategy-meeting
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-2 10:15 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-1 09:30 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [tvp, icb, mkuh] }
    - { by: grace-adeyemi, do: take-part, agency: tvp, person: tom-ferris, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: icb, person: owen-pritchard, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: mkuh, person: priya-nair, contact: true }

- what: a child's rapid review whose panel meets in two days
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkcc
      basis: report
      happened: T-10 09:20
      facts:
        subject: child
        subject-name: Child Birch
        born: "2012-09-02"
        incident-on: T-12
        professional-aware: T-11 14:00
        council-aware: T-11 15:30
        died: true
        died-on: T-12
        seriously-harmed: { notKnown: true }
        abuse: known
        place: our-area
        normally-resident: true
        looked-after: true
        care-leaver: false
      answers:
        reason: A looked-after child died. Neglect before the child came into care is known.
        identified-through: internal-review
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-10 09:20 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-10 15:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-9 11:00 }
    - by: grace-adeyemi
      do: ask-agencies
      review: review-1
      step: agency-information
      agencies: [mkcc, icb, tvp, cnwl]
      contacts:
        - { agency: mkcc, person: ruth-kessler }
        - { agency: icb, person: owen-pritchard }
        - { agency: tvp, person: tom-ferris }
        - { agency: cnwl, person: colin-west }
      words: Please look at the last two years. Say where somebody was worried and nothing came of it.
      basis: report
      happened: T-9 11:30
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, basis: report, happened: T-8 12:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: national-panel-notice, basis: report, happened: T-7 10:00, answers: { panel-reference: NP-0417 } }
    - by: grace-adeyemi
      attach: Strategy meeting minutes.pdf
      review: review-1
      step: strategy-minutes
      says:
        - These minutes are invented. No such meeting was held.
        - "Present: children's social care, the police, the hospital and the school."
        - The police and social care look into what happened together. The police lead.
        - The other children of the placement are seen alone, and somebody is there for them to talk to.
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, basis: report, happened: T-6 10:00, answers: { decided: "A joint investigation was agreed, and the other children of the placement are seen." } }
    - by: ruth-kessler
      attach: Social care summary.docx
      review: review-1
      step: agency-information
      agency: mkcc
      says:
        - This summary is invented. No child like this exists.
        - The child was known to us for two years. Neglect at home was the worry from the first day.
        - In foster care the child did well at school and slept badly. Help was asked for, and the first appointment was eight weeks away.
        - Nobody told the school that the child was waiting for help.
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: mkcc
      answer: return
      basis: report
      happened: T-4 16:00
      answers:
        what-is-known: We worked with the child for two years, first at home and then in foster care. The child asked for help to sleep, and was still waiting for it.
        chronology:
          - { day: T-400, event: A neighbour said that the child was often alone. A social worker called and found nobody in., source: Case file }
          - { day: T-310, event: A child protection plan began because of neglect., source: Case conference }
          - { day: T-150, event: The child came into foster care., source: Case file }
          - { day: T-40, event: The foster carer said that the child slept badly. We asked the mental health service for help., source: Review of the care plan }
    - by: tom-ferris
      attach: Calls to the address.xlsx
      review: review-1
      step: agency-information
      agency: tvp
      says:
        - [Day, What was said, What we did]
        - [T-402, A child is out alone at night., An officer took the child home.]
        - [T-330, Shouting next door., Nobody opened. No further action.]
        - [T-60, A child is missing from a placement., Found after four hours.]
    - by: grace-adeyemi
      do: do-step
      review: review-1
      step: agency-information
      agency: tvp
      answer: return
      basis: report
      happened: T-3 12:30
      answers:
        what-is-known: Three calls in two years. The calls to the home were not joined up with the one to the placement.
        chronology:
          - { day: T-402, event: An officer found the child out alone at night and took them home. Social care was told by e-mail., source: Incident log }
          - { day: T-330, event: A neighbour reported shouting. Nobody opened the door., source: Incident log }
          - { day: T-60, event: The child was missing from the placement for four hours., source: Missing person report }
          - { day: T-12, event: The child died. An investigation began., source: Incident log }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: icb, answer: nothing-held, basis: report, happened: T-2 09:10 }
    - by: colin-west
      save: agency-information
      review: review-1
      agency: cnwl
      answers:
        what-is-known: We had a request for help with sleep. I am still asking the team why the first letter went to the old address.
        chronology:
          - { day: T-39, event: A request for help with sleep came from social care., source: Referral log }
          - { day: T-30, event: A letter with a first appointment was sent to the child's old address., source: Letters }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: strategy-minutes
      recommends: Make sure that the other children of the placement are safe and have somebody to talk to.
      basis: report
      happened: T-6 11:00
      actions:
        - { what: See each of the other children alone., agency: mkcc, person: ruth-kessler, by: T-4 }
        - { what: Send the list of calls to everybody who was at the strategy meeting., agency: tvp, person: tom-ferris, by: T-2 }
        - { what: Offer each of the other children an appointment., agency: cnwl, person: colin-west, by: T+5 }
    - by: ruth-kessler
      attach: Visits.docx
      review: review-1
      step: action-1
      says:
        - These notes are invented.
        - Both of the other children were seen alone, at school. Both know whom to ring.
    - { by: ruth-kessler, report: action-1, progress: done, text: "Both were seen alone at school, and know whom to ring. My notes are attached." }
    - { by: grace-adeyemi, do: answer-action, action: action-1, accepts: true }
    - { by: grace-adeyemi, note: ring-the-foster-carer, text: Ring the foster carer before the panel meets. They want to know what happens next., on: T+1 }
    - { by: grace-adeyemi, note: coroners-office, text: The coroner's officer is away until next week. Write to the office instead. }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T+2 10:00, mode: remote }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation }
    - { by: tom-ferris, at: panel, do: answer-invitation, person: tom-ferris, comes: true }
    - { by: grace-adeyemi, pack: panel }

- what: an adult's rapid review that went to a Safeguarding Adult Review
  lines:
    - by: grace-adeyemi
      refer: adult-rapid-review
      agency: cnwl
      basis: report
      happened: T-24 13:45
      facts:
        subject: adult
        subject-name: Adult Cedar
        born: "1961-05-30"
        incident-on: T-27
        professional-aware: T-25 10:00
        died: true
        died-on: T-27
        seriously-harmed: { notKnown: true }
        abuse: suspected
        place: our-area
        care-needs: true
        worked-together: true
        rough-sleeping: false
        adult-in-area: true
        adult-abuse-serious: { notKnown: true }
      answers:
        reason: A man with care needs died at home. Four agencies knew of his self-neglect and each thought another was leading.
        line-manager: Team manager, community mental health
        line-manager-agrees: true
    - { by: grace-adeyemi, do: do-step, review: review-1, step: referral-form, basis: report, happened: T-24 13:45 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-23 10:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkcc, cnwl, tvp] }
    - { by: grace-adeyemi, do: take-part, agency: mkcc, person: ruth-kessler, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: cnwl, person: colin-west, contact: true }
    - { by: grace-adeyemi, do: take-part, agency: tvp, person: tom-ferris, contact: true }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkcc, answer: return, basis: report, happened: T-17 15:00, answers: { what-is-known: "Two visits in a year. He said that he needed nothing, and we closed the case." } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: cnwl, answer: return, basis: report, happened: T-16 11:20, answers: { what-is-known: "He missed four appointments. We thought that social care was leading." } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: tvp, answer: not-involved, basis: report, happened: T-16 12:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: facilitate, basis: report, happened: T-15 16:00 }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-13 14:00, mode: in-room, basis: report, happened: T-20 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-20 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: david-oyelaran, as: member, mode: in-room, seat: council-adults, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: david-oyelaran, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: susan-bright, as: member, mode: in-room, seat: health, basis: report, happened: T-13 14:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, basis: report, happened: T-13 14:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: imran-qureshi, as: in-attendance, mode: in-room, basis: report, happened: T-13 14:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: sar
      basis: report
      happened: T-13 15:10
      answers:
        reasons: The criteria are met. Agencies did not share what they knew, and nobody held the whole picture.
        immediate-learning: Say in every multi-agency meeting who leads.
        good-practice: The fire service raised the alarm and kept raising it.
      votes:
        - { person: david-oyelaran, seat: council-adults, ballot: aye }
        - { person: susan-bright, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: grace-adeyemi, do: endorse, review: review-1, step: scrutineer, outcome: agrees, basis: report, happened: T-11 10:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: outcome-to-review-group, basis: report, happened: T-10 09:30 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: log-copied, basis: report, happened: T-10 09:40 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: communications-and-legal, basis: report, happened: T-8 11:00 }
    - by: grace-adeyemi
      do: agree-actions
      review: review-1
      step: recommendation
      recommends: Say in every multi-agency meeting who leads.
      basis: report
      happened: T-8 11:30
      actions:
        - { what: Put the name of the lead at the top of the minutes of every multi-agency meeting., agency: mkcc, by: T+15 }
        - { what: "Tell all care co-ordinators when they lead, and whom they tell when they no longer do.", agency: cnwl, by: T-2 }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The fire service is thanked for ringing three times. }
    - { by: grace-adeyemi, minutes: panel }

- what: a child's rapid review whose recommendation is with the scrutineer
  lines:
    - by: grace-adeyemi
      refer: child-rapid-review
      agency: mkuh
      basis: report
      happened: T-12 11:00
      facts:
        subject: child
        subject-name: Child Dogwood
        born: "2021-06-18"
        incident-on: T-13
        professional-aware: T-13 15:20
        council-aware: T-13 17:00
        died: false
        seriously-harmed: true
        abuse: suspected
        place: our-area
        normally-resident: true
        looked-after: false
        care-leaver: false
      answers:
        reason: A small child drank medicine that had been left within reach. Three services had warned the family.
        identified-through: patient-safety
    - { by: grace-adeyemi, do: do-step, review: review-1, step: threshold-agreement, answer: strategy-meeting, basis: report, happened: T-11 10:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: begin, basis: report, happened: T-11 11:00 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [mkuh] }
    - { by: grace-adeyemi, do: do-step, step: serious-incident-notification, basis: report, happened: T-9 12:00 }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: strategy-minutes, basis: report, happened: T-8 10:00, answers: { decided: Social care looks into it alone. } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, basis: report, happened: T-5 15:00, answers: { what-is-known: The child was in hospital for two nights. The ward sister showed the family how to lock medicine away. } }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: facilitate, basis: report, happened: T-2 16:00 }
    - { by: grace-adeyemi, call: lcrp, as: panel, startsAt: T-1 10:00, mode: in-room, basis: report, happened: T-8 09:00 }
    - { by: grace-adeyemi, at: panel, do: list-item, reference: $case, review: review-1, step: recommendation, basis: report, happened: T-8 09:05 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: helen-marsh, as: member, mode: in-room, seat: council-children, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: take-chair, person: helen-marsh, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: owen-pritchard, as: member, mode: in-room, seat: health, basis: report, happened: T-1 10:00 }
    - { by: grace-adeyemi, at: panel, do: arrive, person: tom-ferris, as: member, mode: remote, seat: police, basis: report, happened: T-1 10:00 }
    - by: grace-adeyemi
      at: panel
      do: decide-item
      item: $item
      option: cle
      basis: report
      happened: T-1 11:10
      answers:
        reasons: The child recovered. What three services could learn together is how a warning about medicine is given and checked.
        immediate-learning: Ask to see where medicine is kept.
        good-practice: The pharmacist rang the health visitor on the same day.
        children-safe: The child is at home. Medicine is locked away, and a health visitor calls every week.
        national-review: No. Nothing here is new for the country.
        more-learning: What each service wrote down of its warning. Nobody was missing.
      votes:
        - { person: helen-marsh, seat: council-children, ballot: aye }
        - { person: owen-pritchard, seat: health, ballot: aye }
        - { person: tom-ferris, seat: police, ballot: aye }
    - { by: grace-adeyemi, minutes: panel, part: other-business, text: The next meeting is online. }
    - { by: grace-adeyemi, minutes: panel }
    - { by: helen-marsh, minutes: panel, back: Say that the hospital sent its apologies. }
