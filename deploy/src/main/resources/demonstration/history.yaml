# Three years of fictional history for each demo partnership. DemoHistory turns it into a tracker, a list of findings and an
# action plan, and imports them.
#
# Four of these partnerships are real, so they share one unremarkable record. Poor performance belongs only to an invented
# one. Their few late or ineffective actions go to the invented body named in "failings".
# A record gives percentages. Outcomes are taken in turn, and the first is used if a review could not have ended yet.

partnerships:
  - partnership: mk-together
    failings: Harbourlight Care (fictional)
    record: &unremarkable { late decisions: 0, extra months: 0, late actions: 8, undone actions: 0, unchanged: 12 }
    reviews:
      - { type: child-rapid-review, prefix: CRR, about: children, count: 18, outcomes: [nfa, cle, lcspr, learning-complete, cle, lcspr] }
      - { type: adult-rapid-review, prefix: ARR, about: adults, count: 12, outcomes: [nfa, sar, cle, sar] }
  - partnership: kent
    failings: Saltmarsh Care (fictional)
    record: *unremarkable
    reviews:
      - { type: rapid-review, prefix: RR, about: children, count: 30, outcomes: [none, lcspr, alternative, none, alternative, lcspr] }
  - partnership: dudley
    failings: Brackenfield Support (fictional)
    record: *unremarkable
    reviews:
      - { type: child-rapid-review, prefix: RR, about: children, count: 18, outcomes: [none, cspr, alternative] }
      - { type: safeguarding-adult-review, prefix: SAR, about: adults, count: 10, outcomes: [no-review, sar, discretionary-sar] }
  - partnership: stockport
    failings: Goytside Family Support (fictional)
    record: *unremarkable
    reviews:
      - { type: case-referral, prefix: LIP, about: children, count: 18, outcomes: [no-review, malr, scr, malr] }
  - partnership: wrenfield
    record: { late decisions: 5, extra months: 0, late actions: 10, undone actions: 0, unchanged: 15 }
    reviews:
      - { type: rapid-review, prefix: RR, about: children, count: 21, outcomes: [none, local-review, other-learning] }
      - { type: adult-review, prefix: SAR, about: adults, count: 6, outcomes: [adult-review] }
  - partnership: carrowby
    record: { late decisions: 45, extra months: 5, late actions: 55, undone actions: 30, unchanged: 55 }
    reviews:
      - { type: rapid-review, prefix: RR, about: children, count: 24, outcomes: [none, local-review, none, other-learning, none] }

# By what an outcome counts as. A review with any other outcome ends with its decision.
months to sign-off: { statutory-review: 5, learning-review: 3, learning-exercise: 3 }
published: [statutory-review]

titles: [Alder, Aspen, Beech, Betony, Bracken, Bramble, Cedar, Clover, Comfrey, Elm, Fennel, Foxglove, Gorse, Hawthorn, Hornbeam,
  Juniper, Larch, Linden, Mallow, Maple, Nettle, Oak, Pine, Poplar, Sedge, Sorrel, Spruce, Sycamore, Teasel, Yarrow]

strengths:
  - { about: [children], theme: persons-voice, finding: "The school saw the child alone, and recorded what was said in the child's own words." }
  - { about: [children, adults], theme: escalation, finding: A nurse questioned the decision to close the case and took her concern to a manager on the same day. }
  - { about: [adults], theme: engagement, finding: A housing officer kept visiting at the same time each week until the adult agreed to talk. }

# Each lesson has two wordings, so that it can come up again in a later review. An action's agency is a tag from the policy.
lessons:
  - about: [children, adults]
    theme: information-sharing
    findings:
      - Each agency held part of the picture, and no one shared information until after the incident.
      - Two of the provider's workers had concerns, but neither shared them with the social worker.
    recommendations:
      - Agencies should share information about a concern within one working day, without waiting for a meeting.
      - Agencies should agree how information about concerns is shared between the police, health and social care.
    actions:
      - { agency: police, action: Send every report of a concern to the front door team by the next working day. }
      - { agency: health-partner, action: Give GP surgeries a one-page guide on sharing information without consent. }
  - about: [children]
    theme: neglect
    findings:
      - Missed appointments and poor home conditions were treated as separate events, not as a pattern of neglect.
      - Signs of neglect were recorded for two years without anyone assessing their combined effect.
    recommendations:
      - Practitioners should use one shared tool to assess neglect over time.
      - The partnership should check that the neglect tool is used whenever concerns about neglect recur.
    actions:
      - { agency: local-authority, action: Train social workers and family support workers to use the neglect tool. }
      - { agency: health-partner, action: Treat a second missed appointment as a safeguarding concern and follow it up. }
  - about: [adults]
    theme: self-neglect
    findings:
      - Self-neglect was seen as a lifestyle choice, so no one called a multi-agency meeting.
      - Agencies closed the case when the adult refused help, although the risk from self-neglect was rising.
    recommendations:
      - Any agency should be able to call a multi-agency meeting when self-neglect puts an adult at serious risk.
      - No agency should close a case of serious self-neglect without a multi-agency meeting.
    actions:
      - { agency: local-authority, action: Publish a self-neglect pathway that names a lead worker for each adult. }
      - { agency: health-partner, action: Add questions about self-neglect to community nursing assessments. }
  - about: [children, adults]
    theme: professional-curiosity
    findings:
      - Explanations for injuries were accepted without being checked against other records.
      - Practitioners relied on what the family told them and did not ask further questions.
    recommendations:
      - Supervision should help practitioners to question explanations and check them with other agencies.
      - Practitioners should be supported to ask further questions when an explanation does not fit.
    actions:
      - { agency: local-authority, action: Add a prompt to the supervision form about what has not been verified. }
      - { agency: health-partner, action: Run reflective sessions for emergency department staff every quarter. }
  - about: [children]
    theme: babies
    findings:
      - Advice on safer sleep was given once, and only to the mother.
      - No pre-birth assessment was made, although the risks to the baby were known during pregnancy.
    recommendations:
      - Everyone who cares for a baby should be given advice on safer sleep and on coping with crying.
      - Known risks to an unborn baby should lead to a pre-birth assessment by the twentieth week.
    actions:
      - { agency: health-partner, action: "Record that midwives and health visitors have spoken to each of a baby's carers." }
      - { agency: local-authority, action: Review all open pre-birth referrals with the midwifery service each month. }
  - about: [adults]
    theme: mental-capacity
    findings:
      - Mental capacity was assumed, although the adult repeatedly could not act on their own decisions.
      - No assessment of mental capacity was recorded when the adult refused treatment.
    recommendations:
      - Assessments of mental capacity should consider whether the adult can carry out a decision.
      - Agencies should assess and record mental capacity when an adult at risk refuses care.
    actions:
      - { agency: health-partner, action: Audit 20 assessments of mental capacity and report the results to the board. }
      - { agency: local-authority, action: Offer legal advice sessions for workers with complex cases. }
  - about: [children]
    theme: whole-family
    findings:
      - "The mother's new partner lived in the home but was not included in any assessment."
      - The father was not invited to meetings, and little was known about the men in the household.
    recommendations:
      - Assessments should include fathers and every adult in the household.
      - Agencies should ask who else lives in or visits the home, and include them in assessments.
    actions:
      - { agency: local-authority, action: Require a genogram in every assessment. }
      - { agency: police, action: Check all adults in the household before a strategy discussion. }
  - about: [children, adults]
    theme: domestic-abuse
    findings:
      - Repeated calls about domestic abuse were each graded as standard risk.
      - Controlling behaviour was not recognised as domestic abuse because there was no physical injury.
    recommendations:
      - Repeated reports of domestic abuse should be assessed together.
      - Frontline staff should be able to recognise coercive control and assess its risk.
    actions:
      - { agency: police, action: Have a supervisor review the risk after a third report in 12 months. }
      - { agency: health-partner, action: Ask about domestic abuse in private at every booking and discharge. }
  - about: [children, adults]
    theme: escalation
    findings:
      - Staff disagreed with the decision to close the case but did not know how to escalate it.
      - A referral was declined twice, and the referrer did not use the escalation procedure.
    recommendations:
      - The escalation procedure should be short, well known and used.
      - Every reply that declines a referral should explain how to escalate a disagreement.
    actions:
      - { agency: local-authority, action: Put the escalation procedure in every letter that declines a referral. }
      - { agency: police, action: Report the number of escalations to the partnership every quarter. }
