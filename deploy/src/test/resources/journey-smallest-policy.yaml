# An invented policy with one type of review, which asks no questions.
partnership: northshire
name: Northshire
version: 1
in force from: 2026-01-01
changes: First version.
calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
documents: { Handbook: Northshire Review Handbook }
tags: { business-unit: the business unit }
agencies:
  council: { name: Northshire Council }
posts:
  business-manager: { name: Business manager, is: business-unit }
reviews:
  review:
    name: Case review
    concept: learning review
    rule: NS-01
    says: The business manager decides whether to review each case that is referred.
    cites: Handbook, section 1
    level: refuse
    referral: { rule: NS-01 }
    steps:
      decision:
        decision: Decision
        task: Record the decision
        who: business-manager
        rule: NS-01
        options: { review: Hold a review, none: No review }
        if they disagree: not set
