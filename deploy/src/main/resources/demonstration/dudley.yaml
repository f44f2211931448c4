# Fictional cases. T-3 is three working days before the first start; P2Y4M is that long before it.
# A line is stamped at its "happened" or "when", or else just after the line before. With "basis: report", it is recorded for someone else.


- what: a referral of yesterday
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: dudley-council
      happened: T-1 11:30
      facts:
        child-name: Zain Mahmood
        born: P7Y1M6D
        incident-on: T-3
        council-aware: T-2 17:10
        abuse: suspected
        died: false
        seriously-harmed: true
        looked-after: false
      subject: { sex: male, ethnicity: pakistani }
      relatives:
        - details: { name: Samina Mahmood, relationship: mother, born: P32Y5M9D, household: true }
        - details: { name: Adil Mahmood, relationship: father, born: P36Y2M21D, household: true }
        - details: { name: Hira Mahmood, relationship: sister, born: P10Y8M2D, household: true }
      answers:
        why-refer: Zain was seriously scalded at home, and was not taken to hospital until the next day. His parents' accounts differ.
        present-safety: Zain is in the burns unit and will not be discharged until a safety plan is agreed for him and his sister.
        parallel-proceedings: A joint police and social care investigation is under way.
        safeguarding-lead: Designated safeguarding lead of the school

- what: scoping is under way and the meeting is set
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: west-midlands-police
      happened: T-6 09:00
      facts:
        child-name: Ruby Cartwright
        born: P11M18D
        incident-on: T-7
        council-aware: T-7 12:00
        abuse: known
        died: true
        seriously-harmed: { notKnown: true }
        looked-after: false
      subject: { sex: female, ethnicity: white-british, died-on: T-7 }
      relatives:
        - details: { name: Jade Cartwright, relationship: mother, born: P24Y10M, household: true }
        - details: { name: Lewis Garner, relationship: father, born: P28Y3M14D, household: true, do-not-contact: true, hide-address: true }
        - details: { name: Harvey Cartwright, relationship: brother, born: P4Y2M7D, household: false, note: In foster care }
      answers:
        why-refer: Ruby died of a head injury. There had been domestic abuse in the household.
        present-safety: Her brother Harvey is in foster care.
        parallel-proceedings: The police have begun a homicide investigation. The inquest is adjourned.
        safeguarding-lead: Safeguarding lead, public protection unit
    - { by: angela-dunn, do: do-step, review: review-1, step: national-notification, happened: T-6 14:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: marie-lennox, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: take-part, agency: west-midlands-police, person: jo-stanton, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, happened: T-5 10:00 }
    - { by: jo-stanton, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: return, happened: T-2 13:00, answers: { involvement: "Two calls to the home in the last year, both for shouting. Officers saw Ruby and her brother each time, and told children's social care.", records-secured: true, records-keeper: Records manager } }
    - { by: marie-lennox, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-1 10:00, answers: { involvement: "A child in need plan had ended three months before. A social worker called every fortnight until then.", records-secured: true, records-keeper: "Head of service, quality assurance" } }
    - { by: angela-dunn, call: rapid-review-meeting, as: meeting, startsAt: T+4 09:30, mode: remote, when: T-5 11:15 }
    - { by: angela-dunn, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review }

- what: a practice review was decided and the national panel has not answered yet
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: icb
      happened: T-17 10:00
      facts:
        child-name: Tyler Okoro
        born: P16Y6M12D
        incident-on: T-19
        council-aware: T-18 09:00
        abuse: known
        died: false
        seriously-harmed: true
        looked-after: true
      subject: { sex: male, ethnicity: african }
      relatives:
        - details: { name: Blessing Okoro, relationship: mother, born: P42Y6M, household: false }
      answers:
        why-refer: Tyler, who is in care, was criminally exploited over ten months and went missing forty times.
        present-safety: Tyler has moved to a specialist placement and has a safety plan.
        parallel-proceedings: The police are investigating two adults for exploitation.
        safeguarding-lead: Named nurse for safeguarding
    - { by: angela-dunn, do: do-step, review: review-1, step: national-notification, happened: T-16 12:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: marie-lennox, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: take-part, agency: west-midlands-police, person: jo-stanton, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, happened: T-16 15:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, happened: T-13 10:00, answers: { involvement: "Tyler had missed two health assessments. A nurse for children in care saw him twice a year.", records-secured: true, records-keeper: Records lead } }
    - { by: marie-lennox, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-12 10:00, answers: { involvement: "Tyler went missing forty times in ten months. A social worker saw him every month.", records-secured: true, records-keeper: Children's records } }
    - { by: jo-stanton, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: return, happened: T-11 16:00, answers: { involvement: "Thirty-one missing reports. His home, run by Brackenfield Support (fictional), did not report the other nine.", records-secured: true, records-keeper: Records manager } }
    - { by: angela-dunn, call: rapid-review-meeting, as: meeting, startsAt: T-8 13:00, mode: remote, happened: T-15 09:00 }
    - { by: angela-dunn, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review, happened: T-15 09:05 }
    - { by: angela-dunn, at: meeting, do: arrive, person: marie-lennox, as: member, mode: remote, seat: local-authority, happened: T-8 13:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: neil-carver, as: deputy, mode: remote, seat: health, happened: T-8 13:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: jo-stanton, as: member, mode: remote, seat: police, happened: T-8 13:02 }
    - { by: angela-dunn, at: meeting, do: arrive, person: peter-lowe, as: member, mode: remote, seat: others, happened: T-8 13:04 }
    - by: angela-dunn
      at: meeting
      do: decide-item
      item: $item
      option: cspr
      happened: T-8 14:40
      answers:
        immediate-danger: false
        reasons: The criteria are met. A review could show how missing episodes are joined up across the region.
    - { by: angela-dunn, attach: Rapid review report.docx, review: review-1, step: template-to-panel, document: outside_report, says: [A fictional report that the partners approved by email.], when: T-7 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: template-to-panel, happened: T-7 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: others-informed, happened: T-7 11:00 }
    - { by: robert-okafor, do: endorse, review: review-1, step: independent-chair, outcome: endorses, answers: { comment: The reasons are clear and the scope is right. }, when: T-6 09:40 }

- what: a rapid review whose report is waiting for sign-off
  lines:
    - by: angela-dunn
      refer: child-rapid-review
      agency: icb
      happened: T-13 09:30
      facts:
        child-name: Maisie Dunmore
        born: P3Y4M11D
        incident-on: T-15
        council-aware: T-14 10:00
        abuse: known
        died: false
        seriously-harmed: true
        looked-after: false
      subject: { sex: female, ethnicity: white-british, disability: Speech and language delay }
      relatives:
        - details: { name: Kirsty Dunmore, relationship: mother, born: P27Y1M4D, household: true }
        - details: { name: Shane Pollard, relationship: father, born: P30Y9M, household: false }
        - details: { name: Logan Dunmore, relationship: brother, born: P8Y7M22D, household: true }
      answers:
        why-refer: Maisie was admitted to hospital severely underweight and with untreated tooth decay. She had not been brought to five health appointments in a year.
        present-safety: Maisie and her brother Logan are with foster carers, and she is gaining weight.
        parallel-proceedings: Care proceedings have begun in the family court.
        safeguarding-lead: Named nurse for safeguarding
    - { by: angela-dunn, do: do-step, review: review-1, step: national-notification, happened: T-13 12:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, west-midlands-police] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: marie-lennox, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: take-part, agency: west-midlands-police, person: jo-stanton, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, happened: T-12 10:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, happened: T-9 10:00, answers: { involvement: "Maisie was not brought to five appointments. Brackenfield Support (fictional), which ran the clinics, discharged her without telling the health visitor.", records-secured: true, records-keeper: Records lead } }
    - { by: marie-lennox, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-8 10:00, answers: { involvement: "An early help plan closed eight months ago. The plan closed because Kirsty withdrew her consent.", records-secured: true, records-keeper: Children's records } }
    - { by: jo-stanton, do: do-step, review: review-1, step: scoping-returned, agency: west-midlands-police, answer: not-involved, happened: T-8 15:00 }
    - { by: angela-dunn, call: rapid-review-meeting, as: meeting, startsAt: T-2 10:00, mode: remote, happened: T-12 11:00 }
    - { by: angela-dunn, at: meeting, do: list-item, reference: $case, review: review-1, step: rapid-review, happened: T-12 11:05 }
    - { by: angela-dunn, at: meeting, do: arrive, person: marie-lennox, as: member, mode: remote, seat: local-authority, happened: T-2 10:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: farah-aziz, as: member, mode: remote, seat: health, happened: T-2 10:00 }
    - { by: angela-dunn, at: meeting, do: arrive, person: jo-stanton, as: member, mode: remote, seat: police, happened: T-2 10:00 }
    - { by: angela-dunn, at: meeting, do: take-chair, person: marie-lennox, happened: T-2 10:00 }
    - by: angela-dunn
      at: meeting
      do: decide-item
      item: $item
      option: cspr
      happened: T-2 11:30
      answers:
        immediate-danger: false
        reasons: Maisie was seriously harmed, and neglect is known. Several services knew her, so a review could improve how they work together.
    - { by: angela-dunn, report section: what-happened, review: review-1, text: "Maisie was admitted to hospital severely underweight and with untreated tooth decay. She weighed 10 kg. She lived with her mother, Kirsty, and her brother, Logan. The family had an early help plan until eight months ago, when Kirsty withdrew her consent. Over the past year, Maisie was not brought to five appointments at clinics run by Brackenfield Support (fictional). Each clinic discharged her, and none told the health visitor. Logan then told his teacher that he gave Maisie his packed lunch because there was little food at home. The teacher rang the council that morning. A social worker visited the same day, found Maisie pale and listless, and took her and Kirsty to hospital. The paediatrician found no medical cause for her weight. Both children went to foster carers when she left the ward.", when: T-1 09:50 }
    - { by: angela-dunn, report section: immediate-safety, review: review-1, answers: { immediate-action: "Maisie and Logan are with foster carers under interim care orders, and Maisie is gaining weight. Logan has had a medical examination. No further action is needed now." } }
    - { by: angela-dunn, report section: local-review, review: review-1, text: "This is a serious child safeguarding case: neglect is known, and it seriously harmed Maisie. It also meets two criteria for a local review: it shows improvements that are needed, and it repeats a theme of earlier reviews.", answers: { improvement-potential: "A review could show how missed appointments are shared between services, and what happens when a parent withdraws from early help." } }
    - { by: angela-dunn, report section: daily-life, review: review-1, text: "Maisie has few words, and spent most days at home. Logan told his teacher that he gave her his packed lunch. Her speech delay made it harder for her to be heard." }
    - { by: angela-dunn, report section: analysis, review: review-1, text: "Brackenfield Support (fictional) treated each missed appointment as a parent's choice, and discharged Maisie from three clinics in turn. Its clinics keep separate records, so no one saw the pattern, and the health visitor was not told. After Kirsty withdrew from early help, those appointments were the only times that a professional would have weighed Maisie. Logan's teacher listened to him and acted the same day, which is why Maisie was found. Earlier reviews of neglect also found missed appointments treated as separate events." }
    - { by: angela-dunn, report section: learning, review: review-1, answers: { learning-spread: "A child who is not brought to an appointment should not be discharged until the health visitor has been told. We will send a briefing to all clinics this month." } }
    - { by: angela-dunn, report section: national-review, review: review-1, answers: { national-review: "We do not recommend a national review. The themes are well covered by earlier national reviews of neglect." } }
    - { by: angela-dunn, report to: marie-lennox, review: review-1, when: T-1 15:25 }

- what: an adult review whose draft report has comments to answer
  lines:
    - by: angela-dunn
      refer: safeguarding-adult-review
      agency: dudley-council
      happened: T-80 10:00
      facts: { adult-name: Doreen Ashcroft, born: P81Y2M9D, incident-on: T-175, in-area: true, adult-died: true, adult-abuse: suspected, adult-abuse-serious: true }
      subject: { died-on: T-175 }
      relatives:
        - details: { name: Carol Ashcroft, relationship: sister, born: P76Y5M, household: false }
      answers:
        raised-by: professional
        evidence: Doreen died of infected pressure sores. Brackenfield Support (fictional) had cut her care visits, and she refused entry to district nurses for five weeks.
        present-safety: No one else at the address has care and support needs.
        parallel-proceedings: The inquest has ended. The coroner asked whether a review was needed.
        lead-consulted: Head of adult safeguarding
        lead-consulted-on: T-81
        authorised-by: safeguarding-lead
        authoriser: Head of adult safeguarding
        care-needs: true
        working-concern: true
    - { by: angela-dunn, do: decide, review: review-1, step: screening, option: complete, happened: T-79 10:00 }
    - { by: denise-harper, do: endorse, review: review-1, step: panel-chair-screening, outcome: agrees, happened: T-78 10:00 }
    - { by: robert-okafor, do: decide, review: review-1, step: scoping-sign-off, option: agreed, happened: T-77 10:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, org-2] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: denise-harper, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, happened: T-76 10:00 }
    - { by: denise-harper, attach: Adult social care scoping.docx, review: review-1, step: scoping-returned, agency: dudley-council, says: ["We arranged three visits a day, and were not told that they had been cut."], when: T-71 10:00 }
    - { by: denise-harper, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-71 10:00 }
    - { by: farah-aziz, attach: Health scoping.docx, review: review-1, step: scoping-returned, agency: icb, says: ["District nurses called each week, and rang the care agency when they were turned away."], when: T-71 10:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, happened: T-71 10:00 }
    - { by: angela-dunn, attach: Brackenfield scoping.docx, review: review-1, step: scoping-returned, agency: org-2, says: ["We cut the visits to one a day because Doreen often sent our carers away."], when: T-71 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: org-2, answer: return, basis: report, happened: T-71 10:00 }
    - { by: angela-dunn, call: sar-panel, as: panel, startsAt: T-68 10:00, mode: in-room, happened: T-75 10:00 }
    - { by: angela-dunn, at: panel, do: list-item, reference: $case, review: review-1, step: sar-recommendation, happened: T-75 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: denise-harper, as: member, mode: in-room, seat: members, happened: T-68 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: farah-aziz, as: member, mode: in-room, seat: members, happened: T-68 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: jo-stanton, as: member, mode: in-room, seat: members, happened: T-68 10:00 }
    - { by: angela-dunn, at: panel, do: take-chair, person: denise-harper, happened: T-68 10:00 }
    - { by: angela-dunn, at: panel, do: decide-item, item: $item, option: sar, answers: { reasons: "Her care agency knew that Doreen was refusing care, and did not ask for her capacity to be assessed." }, happened: T-68 11:00 }
    - { by: robert-okafor, do: decide, review: review-1, step: sar-decision, option: sar, answers: { reasons: I accept the panel's recommendation. }, happened: T-66 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: referrer-told, happened: T-65 10:00 }
    - { by: angela-dunn, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, happened: T-64 11:00 }
    - { by: angela-dunn, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, happened: T-63 11:00 }
    - { by: angela-dunn, attach: Terms of reference.docx, review: review-1, step: terms-of-reference, document: review-terms, says: ["The review covers the last 18 months.", "It asks how agencies assessed mental capacity, and who was co-ordinating."], when: T-62 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: terms-of-reference, happened: T-62 10:00 }
    - { by: angela-dunn, do: record-candidate, review: review-1, name: Celia Norris, address: celia-norris@example.org, quote: "6000", happened: T-60 10:00 }
    - { by: angela-dunn, do: appoint-reviewer, review: review-1, candidate: Celia Norris, reason: She is independent and has led similar reviews., happened: T-60 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: first-meeting, happened: T-55 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-55 14:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: imrs-asked, happened: T-54 10:00 }
    - { by: angela-dunn, do: add-practitioner, details: { name: Moira Kendal, role: District nurse, organisation: Community health services } }
    - { by: angela-dunn, do: record-contact, review: review-1, step: interviews, member: practitioner-1, outcome: done, happened: T-44 11:00 }
    - { by: angela-dunn, attach: Adult social care management review.docx, review: review-1, step: imrs-returned, agency: dudley-council, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-30 10:00 }
    - { by: denise-harper, do: do-step, review: review-1, step: imrs-returned, agency: dudley-council, answers: { author-independent: true }, happened: T-30 10:00 }
    - { by: angela-dunn, attach: Health management review.docx, review: review-1, step: imrs-returned, agency: icb, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-30 10:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: imrs-returned, agency: icb, answers: { author-independent: true }, happened: T-30 10:00 }
    - { by: angela-dunn, attach: Brackenfield management review.docx, review: review-1, step: imrs-returned, agency: org-2, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-30 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: imrs-returned, agency: org-2, answers: { author-independent: true }, basis: report, happened: T-30 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-33 14:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-12 14:00 }
    - { by: celia-norris, question: "On which days did the district nurses call in the last five weeks, and did they speak to Doreen?", agencies: [icb], dueOn: T+8, when: T-2 09:35 }
    - { by: celia-norris, attach: Overview report Adult D.docx, review: review-1, step: draft-report, document: review-report, says: ["4.2 District nurses were turned away four times.", "6.1 The care agency did not ask for an assessment of capacity."], when: T-5 16:10 }
    - { by: celia-norris, do: circulate-draft, review: review-1, document: review-report, version: 1, bodies: [sar-panel], closes: T+7, message: "Please check the facts about your own agency, and whether the findings are fair." }
    - { by: farah-aziz, do: comment-on-draft, review: review-1, document: review-report, version: 1, where: Paragraph 4.2, text: "Our records show five visits, not four. The fifth was on a Sunday.", when: T-3 10:25 }
    - { by: farah-aziz, do: comment-on-draft, review: review-1, document: review-report, version: 1, where: Page 14, text: "The finding on capacity should mention that the GP was never told." }
    - { by: denise-harper, do: comment-on-draft, review: review-1, document: review-report, version: 1, where: Recommendation 3, text: "This does not say who must act, or by when.", when: T-2 14:05 }
    - { by: celia-norris, do: answer-comment, review: review-1, document: review-report, comment: 1, accepted: true, reply: I will correct this in the next version., when: T-1 09:45 }

- what: an adult review whose final draft is waiting for sign-off
  lines:
    - by: angela-dunn
      refer: safeguarding-adult-review
      agency: dudley-council
      happened: T-105 10:00
      facts: { adult-name: Kenneth Bolam, born: P58Y7M3D, incident-on: T-220, in-area: true, adult-died: true, adult-abuse: suspected, adult-abuse-serious: true }
      subject: { died-on: T-220 }
      relatives:
        - details: { name: Alison Bolam, relationship: sister, born: P55Y1M, household: false }
      answers:
        raised-by: professional
        evidence: Kenneth died in a house fire. Hoarding had been reported three times to his landlord, Brackenfield Support (fictional), which arranged no fire safety visit.
        present-safety: Kenneth lived alone. The fire service has visited his neighbours.
        parallel-proceedings: The inquest has ended. The coroner asked whether a review was needed.
        lead-consulted: Head of adult safeguarding
        lead-consulted-on: T-106
        authorised-by: safeguarding-lead
        authoriser: Head of adult safeguarding
        care-needs: true
        working-concern: true
    - { by: angela-dunn, do: decide, review: review-1, step: screening, option: complete, happened: T-104 10:00 }
    - { by: denise-harper, do: endorse, review: review-1, step: panel-chair-screening, outcome: agrees, happened: T-103 10:00 }
    - { by: robert-okafor, do: decide, review: review-1, step: scoping-sign-off, option: agreed, happened: T-102 10:00 }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [dudley-council, icb, org-2] }
    - { by: angela-dunn, do: take-part, agency: dudley-council, person: denise-harper, contact: true }
    - { by: angela-dunn, do: take-part, agency: icb, person: farah-aziz, contact: true }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-sent, happened: T-101 10:00 }
    - { by: denise-harper, attach: Adult social care scoping.docx, review: review-1, step: scoping-returned, agency: dudley-council, says: ["We offered an assessment twice. Kenneth declined, and we wrote to his landlord."], when: T-96 10:00 }
    - { by: denise-harper, do: do-step, review: review-1, step: scoping-returned, agency: dudley-council, answer: return, happened: T-96 10:00 }
    - { by: farah-aziz, attach: Health scoping.docx, review: review-1, step: scoping-returned, agency: icb, says: ["His GP saw him four times, always at the surgery."], when: T-96 10:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: scoping-returned, agency: icb, answer: return, happened: T-96 10:00 }
    - { by: angela-dunn, attach: Brackenfield scoping.docx, review: review-1, step: scoping-returned, agency: org-2, says: ["Neighbours reported hoarding three times. We wrote to Kenneth and closed each report."], when: T-96 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: scoping-returned, agency: org-2, answer: return, basis: report, happened: T-96 10:00 }
    - { by: angela-dunn, call: sar-panel, as: panel, startsAt: T-93 10:00, mode: in-room, happened: T-100 10:00 }
    - { by: angela-dunn, at: panel, do: list-item, reference: $case, review: review-1, step: sar-recommendation, happened: T-100 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: denise-harper, as: member, mode: in-room, seat: members, happened: T-93 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: farah-aziz, as: member, mode: in-room, seat: members, happened: T-93 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: jo-stanton, as: member, mode: in-room, seat: members, happened: T-93 10:00 }
    - { by: angela-dunn, at: panel, do: take-chair, person: denise-harper, happened: T-93 10:00 }
    - { by: angela-dunn, at: panel, do: decide-item, item: $item, option: sar, answers: { reasons: "His landlord knew of the fire risk, and closed the case three times." }, happened: T-93 11:00 }
    - { by: robert-okafor, do: decide, review: review-1, step: sar-decision, option: sar, answers: { reasons: I accept the panel's recommendation. }, happened: T-91 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: referrer-told, happened: T-90 10:00 }
    - { by: angela-dunn, do: record-contact, review: review-1, step: family-told, member: relative-1, outcome: done, happened: T-89 11:00 }
    - { by: angela-dunn, do: record-contact, review: review-1, step: family-invited, member: relative-1, outcome: done, happened: T-88 11:00 }
    - { by: angela-dunn, attach: Terms of reference.docx, review: review-1, step: terms-of-reference, document: review-terms, says: ["The review covers the last 18 months.", "It asks how agencies assessed mental capacity, and who was co-ordinating."], when: T-87 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: terms-of-reference, happened: T-87 10:00 }
    - { by: angela-dunn, do: record-candidate, review: review-1, name: Celia Norris, address: celia-norris@example.org, quote: "6000", happened: T-85 10:00 }
    - { by: angela-dunn, do: appoint-reviewer, review: review-1, candidate: Celia Norris, reason: She is independent and has led similar reviews., happened: T-85 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: first-meeting, happened: T-80 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-80 14:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: imrs-asked, happened: T-79 10:00 }
    - { by: angela-dunn, do: add-practitioner, details: { name: Owen Tate, role: Housing officer, organisation: Housing } }
    - { by: angela-dunn, do: record-contact, review: review-1, step: interviews, member: practitioner-1, outcome: done, happened: T-69 11:00 }
    - { by: angela-dunn, attach: Adult social care management review.docx, review: review-1, step: imrs-returned, agency: dudley-council, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-55 10:00 }
    - { by: denise-harper, do: do-step, review: review-1, step: imrs-returned, agency: dudley-council, answers: { author-independent: true }, happened: T-55 10:00 }
    - { by: angela-dunn, attach: Health management review.docx, review: review-1, step: imrs-returned, agency: icb, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-55 10:00 }
    - { by: farah-aziz, do: do-step, review: review-1, step: imrs-returned, agency: icb, answers: { author-independent: true }, happened: T-55 10:00 }
    - { by: angela-dunn, attach: Brackenfield management review.docx, review: review-1, step: imrs-returned, agency: org-2, document: management-review, says: ["We reviewed our records and interviewed the staff involved."], when: T-55 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: imrs-returned, agency: org-2, answers: { author-independent: true }, basis: report, happened: T-55 10:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-58 14:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-36 14:00 }
    - { by: angela-dunn, do: do-step, review: review-1, step: panel-meets, happened: T-15 14:00 }
    - { by: celia-norris, attach: Overview report Adult K.docx, review: review-1, step: draft-report, document: review-report, says: ["3.4 The hoarding was reported twice."], when: T-11 15:30 }
    - { by: celia-norris, do: circulate-draft, review: review-1, document: review-report, version: 1, bodies: [sar-panel], closes: T+2 }
    - { by: denise-harper, do: comment-on-draft, review: review-1, document: review-report, version: 1, where: Paragraph 3.4, text: It was reported three times., when: T-8 11:05 }
    - { by: farah-aziz, do: no-comments, review: review-1, document: review-report, version: 1, when: T-6 13:40 }
    - { by: jo-stanton, do: no-comments, review: review-1, document: review-report, version: 1 }
    - { by: neil-carver, do: no-comments, review: review-1, document: review-report, version: 1 }
    - { by: celia-norris, do: answer-comment, review: review-1, document: review-report, comment: 1, accepted: true, reply: Corrected in version 2., when: T-3 10:15 }
    - { by: celia-norris, attach: Overview report Adult K (revised).docx, review: review-1, step: draft-report, document: review-report, says: ["3.4 The hoarding was reported three times."] }
    - { by: celia-norris, attach: Summary report Adult K.docx, review: review-1, step: draft-report, document: review-summary, says: ["Fire risk should always be shared with the fire service."] }
    - { by: celia-norris, do: do-step, review: review-1, step: draft-report }
    - { by: angela-dunn, call: sar-panel, as: final, startsAt: T+4 14:00, mode: in-room, when: T-2 09:30 }
    - { by: angela-dunn, at: final, do: list-item, reference: $case, review: review-1, step: final-draft }

- what: a Safeguarding Adult Review that is being commissioned, and is delayed for criminal proceedings
  lines:
    - by: angela-dunn
      refer: safeguarding-adult-review
      agency: dudley-council
      happened: T-40
      facts: { adult-name: Harold Nightingale, born: P81Y4M, incident-on: T-48, in-area: true, adult-died: true, adult-abuse: suspected, adult-abuse-serious: true }
      subject: { died-on: T-48 }
      relatives:
        - details: { name: Edith Nightingale, relationship: sister, born: P78Y2M, household: false }
      answers:
        raised-by: professional
        evidence: Harold was found at home after refusing care visits for six weeks. Three services had raised concerns about self-neglect.
        present-safety: No one else is thought to be at risk.
        parallel-proceedings: None is known.
        lead-consulted: Denise Harper
        lead-consulted-on: T-41
        authorised-by: safeguarding-lead
        authoriser: Denise Harper
        care-needs: true
        working-concern: true
    - { by: angela-dunn, review: review-1, happened: T-39, do: decide, step: screening, option: complete }
    - { by: denise-harper, review: review-1, happened: T-38, do: endorse, step: panel-chair-screening, outcome: agrees }
    - { by: robert-okafor, review: review-1, happened: T-37, do: decide, step: scoping-sign-off, option: agreed }
    - { by: angela-dunn, review: review-1, happened: T-36, do: do-step, step: scoping-sent }
    - { by: angela-dunn, call: sar-panel, as: panel, startsAt: T-12 10:00, mode: in-room, happened: T-30 09:00 }
    - { by: angela-dunn, at: panel, do: list-item, reference: $case, review: review-1, step: sar-recommendation, happened: T-30 09:05 }
    - { by: angela-dunn, at: panel, do: arrive, person: denise-harper, as: member, mode: in-room, happened: T-12 10:00 }
    - { by: angela-dunn, at: panel, do: arrive, person: jo-stanton, as: member, mode: in-room, happened: T-12 10:00 }
    - { by: angela-dunn, at: panel, do: take-chair, person: denise-harper, happened: T-12 10:01 }
    - { by: denise-harper, at: panel, do: decide-item, item: $item, option: sar, happened: T-12 11:00, answers: { reasons: His care agency told no one when the visits stopped. } }
    - { by: robert-okafor, review: review-1, happened: T-8, do: decide, step: sar-decision, option: sar, answers: { reasons: The criteria in section 44 are met. } }
    - { by: angela-dunn, do: do-step, review: review-1, step: referrer-told, happened: T-7 14:00 }
    - { by: angela-dunn, do: start-delay, review: review-1, cause: criminal-proceedings, since: T-2, reviewBy: T+35, reason: The police asked us not to interview staff before a charging decision., when: T-2 15:10 }
