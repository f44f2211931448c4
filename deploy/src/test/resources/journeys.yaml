# The cases that EveryJourneyIT plays, in the words of the pages.
#
#   policy, type      the partnership or template, and the name of its type of review
#   main              true for the journey that the short suite plays
#   cases             how many are played side by side; 2 if it is not given
#   age               of the person whom the case is about; 7 if it is not given
#   answers           a pattern for a question, and its answer: an option, "all" options, the "last" option, a number of days from today,
#                     "birth", "an outsider" (an email address), "any" valid answer, or "skip"
#   choose            options to choose wherever they are offered. Otherwise people take the first
#   choose once       outcomes that each case must have once, before the others
#   press first       buttons and links to use once before the green button, unless they are in a plain note
#   press otherwise   links and buttons to use on a page that has no green button
#
# The top level applies to every journey, after the journey's own.

answers:
  ^Not known: skip
  ^Would anyone be in danger: "Yes"
  date of birth: birth
  ^(full )?name\b|your name|’s name|'s name: any
  When does it start: 0 at 16:00
  ^Date and time$: 0 at 0:01
  ^Confirm each statement: all
  What information does your agency hold: any
  due|deadline|by when|reply by: 28
  ^Attendance: In the room
  ^Declared none|^I have told: all
  ^(Their e|Your work e|E)mail address: an outsider
  ^Abuse or neglect: Known
  ^Where it happened: In .*
  normally lives: "Yes"
  became aware: 0
  looked after: "No"
  ^A new recommendation: any
  ^The person concerned: A child
  ^Where the child died: In .*
  ^Attending as: (?i).*(invited|in attendance).*
  ^Who is attending: last
  ^Their reasons: skip
  ^What happened today: any
  related to domestic abuse: "No"
  ^Birth outcome: Live birth
  ^Which meeting: .*4pm.*|A new meeting
  ^Progress$: (Done|Complete).*
choose: [I have told them today]
press first: [Add a family or household member, Recommendations and actions, Add the first action to .*, Record attendance]
press otherwise: [Save and go back to the return, "Appoint .*", Save attendance, ".*: Ye.* Ze.*", Add a practitioner, "Remind: .*", Arrange a learning event, Name the family contact, Add recommendations and actions, Ye.* Ze.*]

journeys:
  stockport-learning-review:
    { policy: stockport, type: Case referred to the panel, press first: [Write the chronology], choose: [Multi-Agency Learning Review, Critical incident.*],
      answers: { Serious Case Review are likely: "No", ^Date of death: skip, ^Report the findings to the Board: all } }
  kent-rapid-review: { policy: kent, type: Rapid Review, choose: ["No (further )?(review|action).*"] }
  mk-child-rapid-review: { policy: mk-together, type: Rapid Review (child), main: true, choose: ["No (further )?(review|action).*"] }
  dudley-rapid-review: { policy: dudley, type: Rapid Review, choose: ["No (further )?(review|action).*"], answers: { Reason for not following: any } }
  template-rapid-review: { policy: children-and-adults, type: "Rapid review of a child's case", choose: ["No (further )?(review|action).*"] }

  stockport-serious-case-review: { policy: stockport, type: Case referred to the panel, choose: [Death] }
  stockport-led-elsewhere: { policy: stockport, type: Review led by another area, choose: [Death] }

  kent-practice-review-after-rapid-review: { policy: kent, type: Rapid Review }
  kent-practice-review-group: { policy: kent, type: Practice Review Group, answers: { notified the national Panel: "No" } }
  kent-death-in-care: { policy: kent, type: Notice of the death of a looked-after child, answers: { looked after: "Yes" } }
  kent-led-elsewhere: { policy: kent, type: Review led by another area }

  mk-child-practice-review: { policy: mk-together, type: Rapid Review (child), answers: { ^Also do now: all } }
  mk-adult-review: { policy: mk-together, type: Rapid Review (adult), age: 45, answers: { ^The person concerned: An adult } }
  mk-domestic-homicide-review:
    { policy: mk-together, type: Rapid Review (domestic homicide), age: 45, choose once: [Resubmit],
      answers: { ^The person concerned: An adult, ^The death: "Yes", caused the death: A relative,
                 Reason for not following: The Commissioner has been sent the final version. } }
  mk-learning-exercise: { policy: mk-together, type: Collaborative Learning Exercise, answers: { statutory review instead: "No" } }
  mk-death-in-care: { policy: mk-together, type: Notice of a death in care, answers: { looked after: "Yes" } }
  mk-single-agency-learning: { policy: mk-together, type: Single-agency learning }
  mk-child-death-review: { policy: mk-together, type: Child death review }
  mk-led-elsewhere: { policy: mk-together, type: Review led by another area }
  mk-professional-difference: { policy: mk-together, type: Professional difference }

  dudley-practice-review: { policy: dudley, type: Rapid Review, answers: { Reason for not following: any } }
  dudley-adult-review: { policy: dudley, type: Safeguarding Adult Review, age: 45 }
  dudley-death-in-care: { policy: dudley, type: Notice of the death of a looked-after child, answers: { looked after: "Yes" } }
  dudley-single-agency-review: { policy: dudley, type: Notice of a single-agency review }
  dudley-child-led-elsewhere: { policy: dudley, type: Review led by another area (child) }
  dudley-adult-led-elsewhere: { policy: dudley, type: Review led by another area (adult), age: 45 }

  template-practice-review: { policy: children-and-adults, type: "Rapid review of a child's case" }
  template-death-notice: { policy: children-and-adults, type: Notice of the death of a looked-after child or a care leaver, answers: { looked after: "Yes" } }
  template-adult-review: { policy: children-and-adults, type: Safeguarding adults review, age: 45 }
  template-domestic-abuse-review: { policy: children-and-adults, type: Domestic abuse related death review, age: 45 }
  template-led-elsewhere: { policy: children-and-adults, type: Review led by another area }

  built-review-deferred-and-sent-back: { policy: built, type: Local review, choose once: [Defer, Sent back for changes] }
  built-review-that-starts-another: { policy: built, type: Local review, choose once: [Check practice instead] }

  one-type-with-no-questions: { policy: smallest, type: Case review }
  twelve-cases-on-one-agenda: { policy: stockport, type: Case referred to the panel, cases: 12, choose: [No review, Death], answers: { Serious Case Review are likely: "No" } }
  stockport-learning-review-on-version-6:
    { policy: stockport-6, type: Case referred to the panel, press first: [Write the chronology], choose: [Multi-Agency Learning Review, Critical incident.*],
      answers: { Serious Case Review are likely: "No", ^Date of death: skip } }
  kent-rapid-review-on-version-6: { policy: kent-6, type: Rapid Review, choose: ["No (further )?(review|action).*"] }
