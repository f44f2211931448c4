# How framework.yaml and examples.yaml are cut down to what a partnership covers.

# Shown with the offer of this edition to a partnership that began from an earlier one.
changes: This update removes the steps and questions that nobody was asked any more, so an integration can no longer send them. In a domestic abuse related death review, sending the report to the Home Office and recording its reply are now separate steps, and the report can have a summary. A referral can give an NHS number.

# A partnership that has removed a part's `review` is offered no new sections of that part.
parts:
  children: { name: Children, says: "Rapid reviews, local reviews and the notices that the law asks for.", review: rapid-review }
  adults: { name: Adults, says: Safeguarding adults reviews and the board's annual report., review: adult-review }
  domestic-abuse: { name: Domestic abuse, says: Domestic abuse related death reviews., review: domestic-abuse-review }

# Each combination of parts. These ids are stored and published, so they never change.
templates:
  children: { name: The national core for children, covers: [children] }
  children-and-adults: { name: "The national core for children, adults and domestic abuse deaths", covers: [children, adults, domestic-abuse] }
  children-and-adults-only: { name: The national core for children and adults, covers: [children, adults] }
  children-and-domestic-abuse: { name: The national core for children and domestic abuse deaths, covers: [children, domestic-abuse] }
  adults: { name: The national core for adults, covers: [adults] }
  adults-and-domestic-abuse: { name: The national core for adults and domestic abuse deaths, covers: [adults, domestic-abuse] }
  domestic-abuse: { name: The national core for domestic abuse deaths, covers: [domestic-abuse] }

# A variation applies if every part under `with` is covered, and none under `without`. A later one wins.
#   remove:  the members to take out of each section: keys, items of a list, or rules. A review's examples go with it.
#            The section "" is the top level.
#   set:     other wording, by path.
#   replace: an id to use in place of another, wherever that is a value.
variations:
  - without: children
    remove:
      "": national panel
      documents: [Children Act, Regulations, Working Together, Reporting, Panel]
      national documents: [Children Act, Regulations, Working Together, Reporting, Panel]
      tags: safeguarding-partner
      agencies.council.is: safeguarding-partner
      agencies.care-board.is: safeguarding-partner
      agencies.police-force.is: safeguarding-partner
      outside: [national-panel, education-secretary, ofsted]
      facts: [council-aware, place, looked-after, care-leaver, improvements, recurring-themes, panel-view]
      bodies: safeguarding-partners
      duties: [yearly-report, scrutiny]
      case duties: [care-death-notice, care-leaver-notice]
      papers: rapid-review-drafts
      reviews: [rapid-review, death-notice, partners-yearly-report, section-11-audit]
      reviews.led-elsewhere.referral: warnings
      reviews.domestic-abuse-review.referral: warnings
      reviews.led-elsewhere.referral.facts: [council-aware, abuse, place, looked-after, care-leaver]
      examples: [death-in-care-elsewhere, child-killed-at-home]
      rules: [NA-C-08, NA-C-17, NA-C-23, NA-C-28, NA-C-31]
    set:
      facts.seriously-harmed.hint: This includes lasting harm, a reduced capacity or quality of life, or harm that would probably have been fatal without help.
      reviews.adult-review.otherwise: Refer anyone under 18 to the safeguarding partnership for their area.
      reviews.domestic-abuse-review.otherwise: If an adult has not died, refer their case for a safeguarding adults review. Refer anyone else to the safeguarding partnership for their area.
      reviews.multi-agency-audit.audit.questions.voice.name: How was the person seen and heard, and what changed as a result?

  - without: adults
    remove:
      documents: [Care Act, Care Act guidance]
      national documents: [Care Act, Care Act guidance]
      facts: care-needs
      bodies: adults-board
      duties: adults-report
      papers: [adult-review-drafts, joint-review-drafts]
      reviews: [adult-review, adults-annual-report]
      rules: [NA-A-13, NA-A-14]
    set:
      reviews.rapid-review.otherwise: For the death of a care leaver, use the notice of a death. Refer any other adult's case to the Safeguarding Adults Board.
      reviews.death-notice.otherwise: Refer any other child's case for a rapid review.
      reviews.domestic-abuse-review.otherwise: Refer a child's case for a rapid review. If an adult has not died, refer their case to the Safeguarding Adults Board.

  - without: domestic-abuse
    remove:
      documents: [Domestic Violence Act, Domestic abuse guidance]
      national documents: [Domestic Violence Act, Domestic abuse guidance]
      tags: probation
      agencies: probation-service
      outside: [home-office, abuse-commissioner]
      facts: close-person
      bodies: [community-safety, review-panel]
      papers: [domestic-abuse-review-drafts, joint-review-drafts]
      reviews: domestic-abuse-review
      reviews.adult-review.steps: [joint-report, joint-sign-off]
      reviews.adult-review.steps.decision.options: joint-review
      reviews.adult-review.steps.action-plan.after one of: joint-sign-off
      examples: joint-adult-review
      "examples.adult-referred.rows[0].then.options.decision": joint-review
      "examples.adult-referred.rows[2].then.options.decision": joint-review

  - with: adults
    without: children
    replace: { safeguarding-partners: adults-board, NA-S-01: NA-S-04, NA-C-18: NA-A-07, NA-C-22: NA-A-08, NA-C-31: NA-A-14, NA-C-32: NA-A-14 }

  - without: [adults, domestic-abuse]
    set:
      words.statutory review: Local child safeguarding practice review
      facts.person-name.name: Name of the child
      facts.died.name: The child died
      facts.seriously-harmed.name: The child was seriously harmed
      reviews.multi-agency-audit.audit.questions.voice.name: How was the child seen and heard, and what changed as a result?

  - without: [children, domestic-abuse]
    set:
      words.statutory review: Safeguarding adults review

  - without: [children, adults]
    remove:
      facts: [abuse, seriously-harmed, lives-here, working-together]
    set:
      words.statutory review: Domestic abuse related death review
      reviews.domestic-abuse-review.otherwise: Refer any other case to the safeguarding partnership or board for the person's area.
    replace: { safeguarding-partners: community-safety, NA-S-01: NA-S-06, NA-C-18: NA-D-09, NA-C-22: NA-D-09, NA-C-31: NA-D-09, NA-C-32: NA-D-09 }
