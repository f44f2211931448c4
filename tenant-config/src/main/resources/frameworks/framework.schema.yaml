# The schema of the framework language. It is published as JSON, without x-key-groups.
# The editor makes a form field of each key that has a title. These keywords shape it:
#   x-names    what the options refer to, such as [agencies, posts]; the form shows names, never ids
#   x-options  the usual values of an open-ended list, offered with those that the policy already uses
#   x-words    the value comes from an open-ended list of terms, and is spelled with plain hyphens and spaces
#   x-first    the field is shown initially; the others are under "More settings"
#   x-example  the hint below the field, where users write the value differently from the YAML
#   x-hint     the hint below a field that has no example to show
#   x-kind     the label of the variant that this key selects; a chain of "if" becomes one question
#   x-asks     the label of that question; the default is "What type is it?"
#   x-flat     the variants' fields are shown as one list, with no such question
$schema: https://json-schema.org/draft/2020-12/schema
title: A framework
description: One version of a safeguarding partnership's policy. Every value is read as text and is never converted to another
  type. The framework checker reports problems that a schema cannot detect.
$ref: '#/$defs/framework'

# Keys that the code treats alike. Each group is a constant of KeyGroup, and can include another.
x-key-groups:
  # Each gives a time limit its form. A step that has one has an inline limit.
  time limit shapes: &time-limit-shapes [within, by, between, not before, at least, not within, not between, not on,
    only on, every, earliest of, set by case]
  # The shapes that only restrict the day of the week.
  weekday limits: [not on, only on]
  # What a shape counts from, and how.
  time limit details: &time-limit-details [of, before, until, each year, from the last time, target,
    closed office days count, day set by]
  # Cleared when a limit takes another shape.
  time limit terms: [*time-limit-shapes, *time-limit-details, including the day, by time]
  # Compared together, as a step's deadlines, when a draft is reviewed.
  step limits: [*time-limit-shapes, *time-limit-details, limits, extension]
  # What a rule says, where it comes from and how it is enforced.
  rule statement: &rule-statement [says, cites, level, assumed, set aside by]
  # A rule in full.
  rule definition: &rule-definition [rule, *rule-statement]
  # Their values are rule ids.
  rule references: [rule, also carries]
  # Cleared when a question becomes optional.
  required question: [*rule-definition, also carries, must be, unless answered, newly required]
  # Each names its section.
  titles: [name, duty, decision, endorsement]
  # Each holds the ways in which a step can end.
  step outcomes: [options, answers, outcomes]
  # The collections of those who can be responsible for a step.
  parties: [posts, bodies, agencies, outside]
  # Every body must state these, even if only as "not set".
  body settings: [chair, quorum, decides by]
  # Who must be present.
  quorum requirements: [each of, all of, at least, more than, of, of seats, of other seats, of whom at most, in seats,
    share is]
  # The ways to choose a chair other than by one post.
  chair selection: [member, one of, for, since, ends, rotates, every, interest passes it on, by case, otherwise]
  # Cleared when a body decides in another way.
  voting details: [hurdles, weights, share is, casting vote]
  # How often a body meets.
  meeting frequency: [within, after, every, from the last time, while live, in, at least, usually in, in any, in each,
    beginning in]
  # Cleared when a question takes another type of answer.
  answer type: [takes, one of, repeats, up to, or none, more than yes or no, columns, prefill, must be]
  # Each combines conditions.
  operators: [all of, any of, none of]
  # Their values are mappings from ids to named things.
  keyed by id: [agencies, posts, bodies, tags, outside, facts, reviews, ladders, occasions, themes,
    questions for participants, questions for managers, steps, options, answers, outcomes, business, seats, asks,
    appointment asks, duties, case duties, papers, one of, repeats, columns]
  # Their values can name an agency, so a merger rewrites them.
  agency references: [agency, who, tells, vice, rotates, each of, of, answered by, by, day set by, opened by]
  # A change to one affects no case.
  wording: [guidance, task, done, event, hint, otherwise, phase, called, clock, milestone]
  # Lists whose order means something.
  ordered lists: [stages, facts, rotates, columns]
  # Skipped when a national rule is compared: they are presentation, or are compared on the parsed step.
  neutral: [guidance, name, duty, decision, endorsement, task, done, event, hint, words, stage, stages, clock, phase, called, milestone,
    concept, counts as, otherwise, report, register, columns, reference prefix, reminders, notice says, template,
    prefill, means, yes if, leads to, measured by, also carries, recommended quorum, if they disagree, after, after one of, deputy, places, agenda]
  # Adding one relaxes a rule.
  relaxing: [replaced by, done with, same as, when, for, unless answered, needed until, only who answered, until, closes]
  # Lists that are stricter for being longer.
  cumulative lists: [tells, facts, each of, not if]
  # Free text or answers in an example, which can only look like an agency.
  example text: [name, facts, answers, answer, option, says, seats]

$defs:
  framework:
    title: A framework
    description: One version of a partnership's policy.
    type: object
    properties:
      partnership:
        description: The partnership's short id.
        type: string
        pattern: ^[a-z][a-z0-9-]{1,39}$
        examples: [northshire]
      name:
        title: Name of the partnership
        x-first: true
        description: What the partnership is called.
        $ref: '#/$defs/text'
        examples: [Northshire Safeguarding Partnership]
      version:
        description: The number of this version.
        type: [string, integer]
        pattern: ^[1-9][0-9]{0,5}$
        minimum: 1
        maximum: 999999
        examples: ['4']
      in force from:
        description: The day this version takes effect.
        $ref: '#/$defs/day'
        examples: ['2026-04-01']
      to be reviewed by:
        title: Next review date
        x-first: true
        description: The date by which the partnership intends to review it.
        $ref: '#/$defs/day'
        examples: ['2027-04-01']
      changes:
        description: What this version changes.
        $ref: '#/$defs/text'
        examples: [The quorum gains the police.]
      national documents:
        title: Which documents are law or national guidance?
        x-names: [documents]
        x-first: true
        description: The documents whose rules are all national. Weakening or removing a national rule needs a reason.
        $ref: '#/$defs/texts'
        examples: ['[Children Act]']
      national rules:
        title: Which other rules are national?
        x-names: [rules]
        x-first: true
        description: The rules in the partnership's own documents that repeat the law or national guidance.
        $ref: '#/$defs/texts'
        examples: ['[NS-H-01]']
      national panel:
        title: Which external organisation is the national Panel?
        x-names: [outside]
        x-first: true
        description: The Child Safeguarding Practice Review Panel. Notifying it of an incident starts the national deadline for the report.
        $ref: '#/$defs/text'
        examples: [national-panel]
      departures:
        title: Reasons for changing national rules
        description: The reason for weakening or removing each national rule, by rule id. The editor asks for it.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ NS-H-01: The guidance changed in June. }']
      departures cover:
        title: Changes that those reasons were given for
        description: Fingerprints of each reason and its changes, by rule id. The editor writes them, and asks again if the rule is weakened further.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ NS-H-01: 5d41402a 7b52009b }']
      changes approved by:
        title: Who approves changes to this policy?
        x-names: [posts]
        x-first: true
        description: The roles that approve changes to this policy. The default is another member of the business unit. Authors
          cannot approve their own changes.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      documents:
        title: Your documents
        x-first: true
        description: The partnership's own documents, by the short name that “cites” uses.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ Handbook: Northshire Handbook }']
      calendar:
        title: How days are counted
        x-first: true
        description: How days are counted.
        $ref: '#/$defs/calendar'
        examples: ['{ bank holidays: england-and-wales, day of receipt: day 0 }']
      words:
        title: Local terms
        x-first: true
        description: The partnership's own words for shared concepts.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ case panel: Case Panel }']
      tags:
        title: Shared names
        x-first: true
        description: Shared names for groups of agencies, posts and seats, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ police: the police }']
      agencies:
        title: Organisations
        x-first: true
        description: The agencies, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/agency'
        examples: ['{ council: { name: Northshire Council } }']
      posts:
        title: Roles
        x-first: true
        description: The posts, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/post'
        examples: ['{ manager: { name: Manager } }']
      outside:
        title: External organisations
        x-first: true
        description: Parties outside the service, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ ministry: The ministry }']
      facts:
        title: Case details
        x-first: true
        description: The details that can be recorded about a case, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/fact'
        examples: ['{ born: { name: Date of birth, takes: date } }']
      appointment asks:
        title: Declarations on appointment
        x-first: true
        description: The questions that can be asked about a person being appointed, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/question on an appointment'
        examples: ['{ conflict: { name: Has a conflict of interest, takes: yes or no } }']
      bodies:
        title: Boards, panels and groups
        x-first: true
        description: The bodies, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/body'
        examples: ['{ case-panel: { ... } }']
      duties:
        title: Recurring tasks
        x-first: true
        description: Recurring duties outside any review, by id. Each id must be unique in the framework.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/standing duty'
        examples: ['{ scrutiny: { duty: Decisions scrutinised, who: scrutineer, rule: XX-Q-01, every: half year } }']
      occasions:
        title: Events outside a review
        x-first: true
        description: Events that trigger a duty outside a review, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/occasion'
        examples: ['{ course-ended: { name: a course ended } }']
      ladders:
        title: Escalation routes
        x-first: true
        description: Escalation routes for disagreements, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/ladder'
        examples: ['{ up: { ... } }']
      reviews:
        title: Types of review
        x-first: true
        description: The types of review, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/review'
        examples: ['{ appraisal: { ... } }']
      case duties:
        title: Duties in every case
        x-first: true
        description: Duties that apply to every case, whichever review follows, by id. A review step cannot use the same id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/case duty'
        examples: ['{ death-notice: { ... } }']
      papers:
        title: Papers
        x-first: true
        description: 'Review papers, by id: where their content comes from, and who can see them when.'
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/paper'
        examples: ['{ chronology: { name: Merged chronology, review: rapid-review, rule: XX-M-01, drawn from: [returns] } }']
      access:
        title: Who can see a case
        x-first: true
        description: Local rules on who can see a case. The service always requires a reason for access as well.
        $ref: '#/$defs/access'
        examples: ['{ declare first: { no-conflict: { name: I have no conflict of interest in this case, rule: XX-M-02 } } }']
      reminders:
        title: Reminders
        x-first: true
        description: When people are reminded of their tasks, and who else is notified when one is overdue. The default is two
          working days before the due date and one working day after.
        $ref: '#/$defs/reminders'
        examples: ['{ rule: XX-R-01, rungs: [{ working days before: 5 }, { working days after: 1 }] }']
      learning:
        title: Learning
        x-first: true
        description: The themes of findings, and the questions of course surveys. Without it, the default themes and questions
          are used.
        $ref: '#/$defs/learning'
        examples: ['{ themes: { neglect: { name: Neglect, priority: yes } } }']
      retention:
        title: How long records are kept
        x-first: true
        description: How long the personal data in each type of record is kept. A record with no retention period never becomes
          due for disposal.
        $ref: '#/$defs/retention'
        examples: ['{ meetings: { kept for: 6 years, rule: XX-N-01 } }']
      examples:
        description: Test cases for the framework, by id. They run automatically.
        type: object
        additionalProperties:
          $ref: '#/$defs/example'
        examples: ['{ case-referred: { ... } }']
      rules:
        title: Other rules
        x-first: true
        description: Rules that do not belong to a single section.
        anyOf:
          - $ref: '#/$defs/rule'
          - type: array
            items:
              $ref: '#/$defs/rule'
        examples: ['[{ rule: XX-K-01, says: ... }]']
    required: [partnership, name, version, in force from, changes, calendar]
    unevaluatedProperties: false

  text:
    description: Some text.
    type: string
    pattern: \S

  texts:
    description: A value or a list of values.
    anyOf:
      - $ref: '#/$defs/text'
      - type: array
        items:
          $ref: '#/$defs/text'

  id:
    description: An id of up to 60 lower-case letters, digits and hyphens.
    type: string
    maxLength: 60
    pattern: ^[a-z0-9]+(-[a-z0-9]+)*$

  yes or no:
    description: yes or no.
    enum: ['yes', 'no']

  day:
    description: A day such as 2026-04-01.
    type: string
    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}$

  count:
    description: A whole number from 1 to 99.
    type: [string, integer]
    pattern: ^[1-9][0-9]?$
    minimum: 1
    maximum: 99

  number:
    description: A whole number from 0 to 999.
    type: [string, integer]
    pattern: ^[0-9]{1,3}$
    minimum: 0
    maximum: 999

  bound:
    description: A whole number, or a fact that holds one.
    type: [string, integer]
    pattern: \S
    minimum: 0

  amount:
    description: A period such as 5 working days, 24 hours, 2 weeks, 5.5 months or 8 weeks leaving out August. Except for hours,
      counting starts on the next day.
    type: string
    pattern: ^((\d{1,4} (hour|working day|day|week|month)|\d{1,4}\.5 month)s?|\d{1,4} (working day|day|week)s? leaving out (January|February|March|April|May|June|July|August|September|October|November|December)(
      and (January|February|March|April|May|June|July|August|September|October|November|December))?)$

  amount of days:
    description: A period other than hours, such as 7 working days.
    type: string
    pattern: ^((\d{1,4} (working day|day|week|month)|\d{1,4}\.5 month)s?|\d{1,4} (working day|day|week)s? leaving out (January|February|March|April|May|June|July|August|September|October|November|December)(
      and (January|February|March|April|May|June|July|August|September|October|November|December))?)$

  round:
    description: How often, such as month, quarter, half year, year, 2 weeks or 18 months.
    type: string
    pattern: ^(day|week|month|quarter|half year|year|[1-9]\d{0,2} (day|week|month)s?)$

  month:
    description: A month of the year.
    enum: [January, February, March, April, May, June, July, August, September, October, November, December]

  months:
    description: One month, or a list of them.
    anyOf:
      - $ref: '#/$defs/month'
      - type: array
        minItems: 1
        items:
          $ref: '#/$defs/month'

  period:
    description: A period of the calendar.
    enum: [month, 2 months, quarter, 4 months, half year, year]

  days of the year:
    description: Two days of the year, such as 20 December and 2 January, or two dates, such as 27 March 2026 and 7 May 2026.
    type: string
    pattern: ^(\d{1,2} (January|February|March|April|May|June|July|August|September|October|November|December) and \d{1,2} (January|February|March|April|May|June|July|August|September|October|November|December)|\d{1,2}
      (January|February|March|April|May|June|July|August|September|October|November|December) [12]\d{3} and \d{1,2} (January|February|March|April|May|June|July|August|September|October|November|December)
      [12]\d{3})$

  day number:
    description: A day such as day 15, counted by the partnership's own convention.
    type: string
    pattern: ^day (?=\d{1,4}(\D|$))0*[1-9]\d*$

  window:
    description: A window such as 7 and 13 working days, or day 2 and day 5. Both ends are included.
    type: string
    pattern: ^(((\d{1,4} (hour|working day|day|week|month)|\d{1,4}\.5 month)s?|day (?=\d{1,4}(\D|$))0*[1-9]\d*) and ((\d{1,4}
      (hour|working day|day|week|month)|\d{1,4}\.5 month)s?|day (?=\d{1,4}(\D|$))0*[1-9]\d*)|\d{1,4} and (\d{1,4} (hour|working
      day|day|week|month)|\d{1,4}\.5 month)s?)$

  rule keys:
    description: A rule, either defined in full where it applies or referred to by its id.
    type: object
    properties:
      rule:
        title: Rule
        description: The rule's id. Alone, it names a rule that is stated elsewhere.
        $ref: '#/$defs/text'
        examples: [XX-A-01]
      says:
        title: What does your document say?
        x-first: true
        description: The rule in plain English.
        $ref: '#/$defs/text'
        examples: [Two seats must be filled.]
      cites:
        title: Source document and section
        x-first: true
        description: The source document and, after a comma, the section.
        $ref: '#/$defs/text'
        examples: ['Handbook, Panel']
      level:
        title: What happens if the rule is not followed?
        x-first: true
        description: What happens if the rule is not followed.
        enum: [refuse, refuse unless a reason is given, warn, remind, inform]
        examples: [refuse]
      assumed:
        title: Assumption, if the document is unclear
        description: The assumption made where the document is unclear, for the partnership to confirm.
        $ref: '#/$defs/text'
        examples: [Both days are included.]
      set aside by:
        title: Who can set the rule aside by giving a reason?
        x-names: [posts]
        description: The only roles that can set the rule aside by giving a reason, if its level allows that. By default, the
          person acting can.
        $ref: '#/$defs/texts'
        examples: [independent-chair]
      also carries:
        title: Other rules that apply
        x-names: [rules]
        description: Other rules that also apply to this section, each defined in “rules” or elsewhere.
        $ref: '#/$defs/texts'
        examples: [NS-C-05]
    dependentRequired:
      says: [rule, cites, level]
      cites: [rule, says]
      level: [rule, says]
      assumed: [rule, says]
      set aside by: [rule, says]

  rule:
    title: A rule
    description: A rule that does not belong to a single section, defined in the “rules” list.
    type: object
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  calendar:
    title: The calendar
    description: How days are counted.
    type: object
    properties:
      bank holidays:
        title: Which bank holidays apply?
        x-first: true
        description: The region whose bank holidays are non-working days.
        enum: [england-and-wales, scotland, northern-ireland]
        examples: [england-and-wales]
      day of receipt:
        title: Is the day of receipt day 0 or day 1?
        x-first: true
        description: Whether the day of receipt is day 0 or day 1.
        enum: [day 0, day 1]
        examples: [day 0]
      assumed:
        title: Assumption, if the document is unclear
        description: Marks this as an assumption for the partnership to confirm.
        $ref: '#/$defs/text'
        examples: [The first day counted is the day after.]
    required: [bank holidays, day of receipt]
    unevaluatedProperties: false

  agency:
    title: An organisation
    description: A partner organisation. Rules refer to its tags, so they still apply if it is replaced.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Northshire Council]
      is:
        title: Type of organisation
        x-names: [tags]
        x-first: true
        description: Its tags.
        $ref: '#/$defs/texts'
        examples: [local-authority]
      took over:
        title: Organisations merged into it
        description: The name of each former agency that merged into this one, by its id. This one's people take on its open
          work, and its people work for this one.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ care-trust: Northshire Care Trust }']
      follows:
        title: Which organisation did it replace?
        description: The organisation whose duties it took over.
        $ref: '#/$defs/text'
        examples: [Northshire Primary Care Trust]
    required: [name]
    unevaluatedProperties: false

  post:
    title: A role
    description: A role that people hold for a period.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Business manager]
      agency:
        title: Which organisation does it belong to?
        x-names: [agencies]
        x-first: true
        description: The agency it belongs to, by id.
        $ref: '#/$defs/text'
        examples: [council]
      in every agency:
        title: Should every organisation have one?
        description: Whether every agency should have its own holder. Agencies without one are flagged.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      is:
        title: Which shared names include it?
        x-names: [tags]
        x-first: true
        description: Its tags. Some tags identify the business unit, the scrutineer or the chair.
        $ref: '#/$defs/texts'
        examples: [business-unit]
      not if:
        title: Who cannot be appointed
        description: Who may not be appointed.
        anyOf:
          - $ref: '#/$defs/exclusion'
          - type: array
            items:
              $ref: '#/$defs/exclusion'
        examples: ['{ fact: chairs-scrutiny }']
      appointment asks:
        title: What must be declared on appointment?
        x-names: [appointment asks]
        description: 'What must be declared on appointment: ids from the top-level “appointment asks”.'
        $ref: '#/$defs/texts'
        examples: ['[conflict]']
      appointed by:
        title: Who appoints?
        x-names: [posts]
        description: The roles that make this appointment. The default is the business unit.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      per review:
        title: Is it filled separately for each review?
        description: Whether a step appoints its holder to one review only. They need no agency, and open no other case.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  field keys:
    x-asks: How is it answered?
    description: A typed question.
    type: object
    properties:
      name:
        title: The question
        x-first: true
        description: The question, or what the fact is called.
        $ref: '#/$defs/text'
        examples: [Date of birth]
      hint:
        title: Hint text
        x-first: true
        description: Hint text for the person answering.
        $ref: '#/$defs/text'
        examples: [Say “none” if there is none.]
      means:
        title: What kind of information is this?
        x-first: true
        x-hint: Names, dates and addresses are looked for before anything is published. The subject is the child or adult that the
          case is about. Anyone else who must not be identified, such as an informant, is someone in the case.
        description: What the answer is, and whose. It decides what asked agencies see and what the name check looks for.
        enum: [name of the subject, other names of the subject, date of birth of the subject, address of the subject,
          postcode of the subject, NHS number of the subject, sex of the subject, ethnicity of the subject,
          disability of the subject, whether the subject died, date of death of the subject,
          whether the subject was seriously harmed, something else about the subject, date of the incident,
          account of what happened, how people are being kept safe, parallel proceedings, whether the review is delayed,
          whether the national Panel disagrees,
          reasons for the delay, involvement of the agency, terms of the review, legal basis of the request,
          start of the period under review, end of the period under review,
          reasons for the decision, recommendations of the review, family and household, relationship to the subject, whether a relative is living,
          whether a relative is in the household, name of someone in the case,
          date of birth of someone in the case, date of death of someone in the case, address of someone in the case,
          reference number of someone in the case, name of a school or care setting, name of another area, something else]
        examples: [name of someone in the case]
      personal:
        title: Is the answer personal data that may need to be erased?
        description: Whether the answer is personal data that can be erased. The default is yes, and text always is.
        $ref: '#/$defs/yes or no'
        examples: ['no']
    required: [name]
    if:
      required: [one of]
    then:
      properties:
        one of:
          title: Possible answers, one per line
          x-first: true
          x-kind: One of several answers
          description: The possible answers and their labels, by id. Use instead of “takes”.
          type: object
          minProperties: 1
          additionalProperties:
            $ref: '#/$defs/text'
          propertyNames:
            $ref: '#/$defs/id'
          examples: ['{ here: Here, away: Away }']
    else:
      if:
        required: [repeats]
      then:
        properties:
          repeats:
            title: Questions for each entry
            x-first: true
            x-kind: A list of entries with the same questions
            description: The questions for each entry in a list, by id. Use instead of “takes”.
            type: object
            propertyNames:
              $ref: '#/$defs/id'
            additionalProperties:
              $ref: '#/$defs/question of a group'
            minProperties: 1
            examples: ['{ name: { name: Name, takes: short text } }']
          up to:
            title: Maximum number of entries
            description: The maximum number of entries, up to 99. The default is 20.
            $ref: '#/$defs/count'
            examples: ['60']
          or none:
            title: Label for having none
            description: The label for having none. Choosing it counts as an answer.
            $ref: '#/$defs/text'
            examples: [Nobody else lives there]
      else:
        properties:
          takes:
            title: Type of answer
            x-first: true
            x-kind: Yes or no, a date, a number, text or a chronology
            description: The type of answer. Required unless “one of” lists the answers.
            enum: [yes or no, web address, date, date and time, number, money, person, short text, text, document, cases, chronology]
            examples: [date]
          or none:
            title: Label for having none
            description: The label for having none. Choosing it counts as an answer.
            $ref: '#/$defs/text'
            examples: [Nobody else lives there]
          columns:
            title: Column headings for the chronology
            description: The column headings of a chronology, in order. The ids day, time, source, event, meaning, subject-seen
              and key-event have special meanings, and any other id is a text column. The day and event columns are always included.
              By default, the standard columns are used.
            type: object
            minProperties: 1
            additionalProperties:
              $ref: '#/$defs/text'
            propertyNames:
              $ref: '#/$defs/id'
            examples: ['{ day: Date, source: Record, event: Contact or event, meaning: Comment }']
          more than yes or no:
            title: Must the answer be more than yes or no?
            description: Whether a bare yes or no is refused. Only for text. The default is no.
            $ref: '#/$defs/yes or no'
            examples: ['yes']
        required: [takes]

  plain field keys:
    x-asks: How is it answered?
    description: A typed question that is not a list of entries.
    type: object
    properties:
      name:
        title: The question
        x-first: true
        description: The question, or what the fact is called.
        $ref: '#/$defs/text'
        examples: [Date of birth]
      hint:
        title: Hint text
        x-first: true
        description: Hint text for the person answering.
        $ref: '#/$defs/text'
        examples: [Say “none” if there is none.]
      means:
        title: What kind of information is this?
        x-first: true
        x-hint: Names, dates and addresses are looked for before anything is published. The subject is the child or adult that the
          case is about. Anyone else who must not be identified, such as an informant, is someone in the case.
        description: What the answer is, and whose. It decides what asked agencies see and what the name check looks for.
        enum: [name of the subject, other names of the subject, date of birth of the subject, address of the subject,
          postcode of the subject, NHS number of the subject, sex of the subject, ethnicity of the subject,
          disability of the subject, whether the subject died, date of death of the subject,
          whether the subject was seriously harmed, something else about the subject, date of the incident,
          account of what happened, how people are being kept safe, parallel proceedings, whether the review is delayed,
          whether the national Panel disagrees,
          reasons for the delay, involvement of the agency, terms of the review, legal basis of the request,
          start of the period under review, end of the period under review,
          reasons for the decision, recommendations of the review, family and household, relationship to the subject, whether a relative is living,
          whether a relative is in the household, name of someone in the case,
          date of birth of someone in the case, date of death of someone in the case, address of someone in the case,
          reference number of someone in the case, name of a school or care setting, name of another area, something else]
        examples: [name of someone in the case]
      personal:
        title: Is the answer personal data that may need to be erased?
        description: Whether the answer is personal data that can be erased. The default is yes, and text always is.
        $ref: '#/$defs/yes or no'
        examples: ['no']
    required: [name]
    if:
      required: [one of]
    then:
      properties:
        one of:
          title: Possible answers, one per line
          x-first: true
          x-kind: One of several answers
          description: The possible answers and their labels, by id. Use instead of “takes”.
          type: object
          minProperties: 1
          additionalProperties:
            $ref: '#/$defs/text'
          propertyNames:
            $ref: '#/$defs/id'
          examples: ['{ here: Here, away: Away }']
    else:
      properties:
        takes:
          title: Type of answer
          x-first: true
          x-kind: Yes or no, a date, a number or text
          description: The type of answer. Required unless “one of” lists the answers.
          enum: [yes or no, web address, date, date and time, number, money, person, short text, text]
          examples: [date]
        or none:
          title: Label for having none
          description: The label for having none. Choosing it counts as an answer.
          $ref: '#/$defs/text'
          examples: [Nobody else lives there]
        more than yes or no:
          title: Must the answer be more than yes or no?
          description: Whether a bare yes or no is refused. Only for text. The default is no.
          $ref: '#/$defs/yes or no'
          examples: ['yes']
      required: [takes]

  fact:
    title: A case detail
    description: One detail of a case.
    type: object
    properties:
      event:
        title: What happened on that date?
        description: What happened on the date that the fact holds.
        $ref: '#/$defs/text'
        examples: [the council became aware]
      yes if:
        title: Which of its answers count as yes?
        x-names: [its answers]
        description: For coded answers that say whether the subject died or was seriously harmed, those that count as yes.
        $ref: '#/$defs/texts'
        examples: [death]
      stays yes:
        title: Once it is yes, can only a correction undo it?
        description: Whether a later form is refused if it replaces a yes. Use it for something that has happened, such as a
          dispute. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      newly required:
        title: Are these checks newer than the fact?
        description: Stored policies may have this key. It excuses nobody from “stays yes” or “not before”. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      may lie ahead:
        title: Can the date be in the future?
        description: Whether the date can be in the future. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      not before:
        title: Which date must it be on or after?
        x-names: [dates]
        description: The fact whose date must not be later than this one, such as the date of birth for a date of death.
        $ref: '#/$defs/text'
        examples: [born]
    allOf:
      - $ref: '#/$defs/field keys'
    unevaluatedProperties: false

  question on an appointment:
    title: A question on an appointment
    description: One declaration about a person.
    type: object
    allOf:
      - $ref: '#/$defs/field keys'
    unevaluatedProperties: false

  occasion:
    x-asks: When does it happen?
    title: An event
    description: An event that triggers a duty outside a review. If it is not linked to a review, it is recorded manually.
    type: object
    properties:
      name:
        title: Describe the event, to follow the word “after”
        x-first: true
        description: What happened, as it follows “after”.
        $ref: '#/$defs/text'
        examples: [a course ended]
      review:
        title: Which type of review does it relate to?
        x-names: [reviews]
        x-first: true
        x-kind: When a type of review starts or one of its steps is completed
        description: 'The type of review: it happens when one opens.'
        $ref: '#/$defs/text'
        examples: [rapid-review]
    required: [name]
    if:
      required: [review]
    then:
      properties:
        step:
          title: Which step does it relate to?
          x-names: [steps]
          x-first: true
          description: 'The step of that review: it happens when that is done.'
          $ref: '#/$defs/text'
          examples: [publish]
    unevaluatedProperties: false

  question:
    title: A question
    description: A question on a form. Without a name, it asks for the fact with the same id.
    type: object
    properties:
      for:
        title: Which responses is it asked for?
        x-names: [answers]
        description: The options or answers it belongs to. The default is all.
        $ref: '#/$defs/texts'
        examples: [no-review]
      when:
        title: In which cases is it asked?
        x-first: true
        description: The cases it is asked in.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      must be:
        title: Which answers allow the step to be completed?
        x-names: [its answers]
        description: The answers that allow the step to be completed.
        $ref: '#/$defs/texts'
        examples: ['yes']
      one for each:
        title: Which list needs one entry for each item?
        x-names: [facts]
        description: A fact with several entries, such as the questions of one audit. The answer has one entry for each of them,
          in the same order.
        $ref: '#/$defs/text'
        examples: [audit-questions]
      prefill:
        title: What is filled in from the record?
        description: The answer that the form suggests when a decision is recorded at a meeting, or when a pack is sent. The
          user can change it.
        enum: [agencies that took part, agencies that did not take part, decision makers, whether the referral is in the pack,
          whether the reviewer is named, earliest removal date, whether all returns are in the pack]
        examples: [decision makers]
      replaced by:
        title: What has taken its place?
        description: Takes the question off forms. Integrations can still answer it, and earlier answers are still shown. With “the report”,
          the section that is drafted from it must be written before sign-off.
        enum: [the record, the report, guidance]
        examples: [the record]
      newly required:
        title: Can a past entry lack it?
        description: Whether a correction can add this answer to an entry that lacks it. For a fact that a decision asks, a decision that is
          recorded as a past event may also leave it out, and is flagged. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      signs off:
        title: At which step is the document that this signs off attached?
        x-names: [steps]
        description: 'For a document: the earlier step that asks for a document with the same id. The answer names one version
          of it and its hash.'
        $ref: '#/$defs/text'
        examples: [overview-report]
      template:
        title: Headings of the template
        description: 'For a document: the headings of a Word template that its author can download.'
        $ref: '#/$defs/texts'
        examples: ['[Introduction, Analysis, Recommendations]']
      linked from:
        title: Which steps link to this document?
        x-names: [steps]
        description: 'For a document: the steps whose forms link to its agreed version. Those who take these steps may read
          that version.'
        $ref: '#/$defs/texts'
        examples: ['[management-reviews]']
      covers:
        title: Which questions can the document answer instead?
        x-names: [other questions]
        description: 'For a document: other questions of the same form. The document is then required only if one of them is
          left out or answered with its “or none”.'
        $ref: '#/$defs/texts'
        examples: ['[records-reviewed, people-interviewed]']
      comments from:
        title: Who can be asked to comment on a draft?
        x-names: [bodies, each]
        description: 'For a document: the bodies to which its author or the business unit can send a draft for comment. With
          “each involved agency”, the business unit can also send it to agencies, to check its facts.'
        $ref: '#/$defs/texts'
        examples: ['[review-panel]']
      unless answered:
        title: Which other question can be answered instead?
        x-names: [other questions]
        description: Another question of the same form. If that is answered, this one may be left out.
        $ref: '#/$defs/text'
        examples: [format-kept]
    allOf:
      - $ref: '#/$defs/rule keys'
      - if:
          anyOf:
            - required: [name]
            - required: [takes]
            - required: [one of]
            - required: [hint]
            - required: [means]
            - required: [personal]
            - required: [repeats]
            - required: [up to]
            - required: [or none]
            - required: [more than yes or no]
            - required: [columns]
        then:
          $ref: '#/$defs/field keys'
    unevaluatedProperties: false

  question of a group:
    title: A question in a list
    description: A question asked for each entry in a list.
    type: object
    properties:
      may be left out:
        title: Is it optional?
        description: Whether it is optional. The default is no, which requires at least “not known”.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    allOf:
      - $ref: '#/$defs/plain field keys'
    unevaluatedProperties: false

  condition keys:
    x-asks: What is the condition about?
    description: A test over the facts of a case.
    type: object
    properties:
      if not known:
        title: How should it be treated if it is not known?
        description: How it is treated while it is not known. By default, anything that depends on it waits.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    if:
      required: [all of]
    then:
      properties:
        all of:
          title: All of these
          x-first: true
          x-kind: All of these must be met
          description: Every one of these must hold.
          anyOf:
            - $ref: '#/$defs/condition'
            - type: array
              minItems: 1
              items:
                $ref: '#/$defs/test of facts'
          examples: ['[{ fact: died }, { fact: harmed }]']
      required: [all of]
    else:
      if:
        required: [any of]
      then:
        properties:
          any of:
            title: Any of these
            x-first: true
            x-kind: Any one of these must be met
            description: One of these is enough.
            anyOf:
              - $ref: '#/$defs/condition'
              - type: array
                minItems: 1
                items:
                  $ref: '#/$defs/test of facts'
            examples: ['[{ fact: died }, { fact: harmed }]']
        required: [any of]
      else:
        if:
          required: [none of]
        then:
          properties:
            none of:
              title: None of these
              x-first: true
              x-kind: None of these can be met
              description: None of these may hold.
              anyOf:
                - $ref: '#/$defs/condition'
                - type: array
                  minItems: 1
                  items:
                    $ref: '#/$defs/test of facts'
              examples: ['[{ fact: died }, { fact: harmed }]']
          required: [none of]
        else:
          if:
            required: [at least]
            not:
              required: [fact]
          then:
            properties:
              at least:
                title: Minimum number
                x-first: true
                x-kind: A minimum number of these must be met
                description: How many of those in “of” must hold.
                $ref: '#/$defs/number'
                examples: ['2']
              of:
                title: Of these
                x-first: true
                description: The tests of which “at least” so many must hold.
                anyOf:
                  - $ref: '#/$defs/condition'
                  - type: array
                    minItems: 1
                    items:
                      $ref: '#/$defs/test of facts'
                examples: ['[{ fact: died }, { fact: harmed }]']
            required: [at least, of]
          else:
            if:
              required: [born]
              not:
                required: [fact]
            then:
              properties:
                born:
                  title: Whose date of birth?
                  x-names: [dates]
                  x-first: true
                  x-kind: A person's age
                  description: 'The fact that holds a date of birth: a test of age.'
                  $ref: '#/$defs/text'
                  examples: [born]
                'on':
                  title: On which date is the age calculated?
                  x-names: [dates]
                  x-first: true
                  description: The fact that holds the day on which the age is meant.
                  $ref: '#/$defs/text'
                  examples: [incident-on]
                from age:
                  title: Minimum age
                  x-first: true
                  description: The youngest age that counts.
                  $ref: '#/$defs/number'
                  examples: ['16']
                under age:
                  title: Must be younger than
                  x-first: true
                  description: The first age that no longer counts.
                  $ref: '#/$defs/number'
                  examples: ['18']
                words:
                  title: Short description
                  x-first: true
                  description: The test in words. Needed for an age.
                  $ref: '#/$defs/text'
                  examples: [The child was under 18]
              required: [born, 'on', words]
            else:
              properties:
                fact:
                  title: Which case detail?
                  x-names: [facts]
                  x-first: true
                  x-kind: A detail of the case
                  description: The fact that is tested.
                  $ref: '#/$defs/text'
                  examples: [died]
                words:
                  title: Short description
                  x-first: true
                  description: The test in words.
                  $ref: '#/$defs/text'
                  examples: [The child died]
              required: [fact]
              if:
                required: [within]
              then:
                properties:
                  within:
                    title: Maximum period
                    x-first: true
                    x-kind: The time between two dates
                    description: The fact is a date no more than this long before the other.
                    type: string
                    pattern: ^[1-9][0-9]{0,2} (day|week|month|year)s?$
                    examples: [24 months]
                  before:
                    title: Before which date?
                    x-names: [dates]
                    description: The fact that holds the other day.
                    $ref: '#/$defs/text'
                    examples: [incident-on]
                required: [before]
              else:
                if:
                  required: [more than]
                then:
                  properties:
                    more than:
                      title: More than
                      x-names: [numbers]
                      x-kind: It is more than a number
                      description: The fact holds a number greater than this, or than that of this fact.
                      $ref: '#/$defs/bound'
                      examples: ['10000']
                else:
                  if:
                    required: [at least]
                  then:
                    properties:
                      at least:
                        title: Minimum number
                        x-first: true
                        x-kind: A minimum number of these must be met
                        description: The fact holds this number, or that of this fact, or a greater one.
                        $ref: '#/$defs/bound'
                        examples: ['10000']
                  else:
                    if:
                      required: [less than]
                    then:
                      properties:
                        less than:
                          title: Less than
                          x-names: [numbers]
                          x-kind: It is less than a number
                          description: The fact holds a number smaller than this, or than that of this fact.
                          $ref: '#/$defs/bound'
                          examples: [budget]
                    else:
                      properties:
                        is:
                          title: Which answers count?
                          x-names: [its answers]
                          x-first: true
                          x-kind: It has one of these answers
                          description: The answers for which the test holds. The default is yes.
                          $ref: '#/$defs/texts'
                          examples: ['[known, suspected]']

  condition:
    title: A condition
    description: A test over the facts of a case, of one of these forms. A list of tests means all of them.
    type: object
    if:
      required: [step]
      not:
        required: [fact]
    then:
      properties:
        step:
          title: Which step?
          x-names: [steps]
          x-first: true
          x-kind: The outcome of an earlier step
          description: 'The step of the same review whose outcome is tested: for steps and their limits.'
          $ref: '#/$defs/text'
          examples: [first-panel]
        came to:
          title: Which outcome?
          x-names: [answers]
          description: The outcome it must have had. The default is any outcome.
          $ref: '#/$defs/texts'
          examples: ['[none]']
        words:
          title: Short description
          description: The test in words.
          $ref: '#/$defs/text'
          examples: [The first panel found nothing]
        if not known:
          title: How should it be treated until then?
          description: How it is treated until the step is completed. By default, anything that depends on it waits.
          $ref: '#/$defs/yes or no'
          examples: ['no']
    else:
      if:
        required: [figure]
      then:
        properties:
          figure:
            title: Which figure?
            x-first: true
            x-kind: A figure worked out from the record
            description: 'The figure of the same review that is tested: for steps and their limits. A figure that has no value
              meets no test.'
            enum: [budget, spent, candidates, open delays, open actions]
            examples: [open actions]
          words:
            title: Short description
            description: The test in words.
            $ref: '#/$defs/text'
            examples: [Some actions are still open]
        if:
          required: [at least]
        then:
          properties:
            at least:
              title: At least
              x-kind: It is at least an amount
              description: A number, an amount in pounds, or another figure of the same kind.
              $ref: '#/$defs/bound'
              examples: ['1']
          required: [at least]
        else:
          if:
            required: [less than]
          then:
            properties:
              less than:
                title: Less than
                x-kind: It is less than an amount
                description: A number, an amount in pounds, or another figure of the same kind.
                $ref: '#/$defs/bound'
                examples: ['1']
            required: [less than]
          else:
            properties:
              more than:
                title: More than
                x-kind: It is more than an amount
                description: A number, an amount in pounds, or another figure of the same kind.
                $ref: '#/$defs/bound'
                examples: ['0']
            required: [more than]
      else:
        $ref: '#/$defs/condition keys'
    unevaluatedProperties: false

  test of facts:
    description: A test of facts, or a list of them.
    anyOf:
      - $ref: '#/$defs/condition'
      - type: array
        items:
          $ref: '#/$defs/test of facts'

  body:
    title: A board, panel or group
    description: A board, panel or group.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Case Panel]
      also called:
        title: Other names
        x-first: true
        description: Its other names.
        $ref: '#/$defs/texts'
        examples: ['[Standing Panel]']
      seats:
        title: Members
        x-first: true
        description: Its seats, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/seat'
        examples: ['{ police: { name: Police, agency: force } }']
      chair:
        title: Chair
        x-names: [posts]
        x-first: true
        description: 'Who chairs: a post, a rule, or “not set”.'
        anyOf:
          - const: not set
          - $ref: '#/$defs/text'
          - $ref: '#/$defs/chair'
        examples: [not set]
      quorum:
        title: Quorum
        x-first: true
        description: The quorum, or “not set”.
        anyOf:
          - const: not set
          - $ref: '#/$defs/quorum'
        examples: [not set]
      recommended quorum:
        title: A recommended quorum
        description: 'A recommended quorum, used with “quorum: not set”. It applies once it is adopted.'
        $ref: '#/$defs/recommended quorum'
        examples: ['{ each of: [police], online: counts, adopted: no }']
      decides by:
        title: Decision making
        x-first: true
        description: How it decides an item, or “not set”.
        anyOf:
          - const: not set
          - $ref: '#/$defs/way to decide'
        examples: [not set]
      recommended way to decide:
        title: A recommended way of deciding
        description: 'A recommended way of deciding, used with “decides by: not set”. It applies once it is adopted.'
        $ref: '#/$defs/recommended way to decide'
        examples: ['{ way: majority of those voting, adopted: no }']
      not if:
        title: Who cannot be appointed
        description: Who may not be appointed.
        anyOf:
          - $ref: '#/$defs/exclusion'
          - type: array
            items:
              $ref: '#/$defs/exclusion'
        examples: ['{ fact: chairs-scrutiny }']
      appointment asks:
        title: What must be declared on appointment?
        x-names: [appointment asks]
        description: 'What must be declared on appointment: ids from the top-level “appointment asks”.'
        $ref: '#/$defs/texts'
        examples: ['[conflict]']
      appointed by:
        title: Who appoints?
        x-names: [posts]
        description: The roles that make this appointment. The default is the business unit.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      business:
        title: Business with its own rules
        description: Types of business that have their own rules, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/kind of business'
        examples: ['{ financial: { name: Financial business } }']
      meetings:
        title: How often it meets
        x-first: true
        description: How often it meets, as one rule or several. By default, there is no requirement.
        anyOf:
          - $ref: '#/$defs/meeting programme'
          - type: array
            items:
              $ref: '#/$defs/meeting programme'
        examples: ['[{ rule: XX-D-01, at least: 4, in each: year }]']
      meets in public:
        title: Does it meet in public?
        description: The rule under which it meets in public. Its items are then public or exempt, and its meetings can have
          a stream, take questions and be published. By default it meets in private.
        $ref: '#/$defs/public meetings'
        examples: ['{ rule: XX-D-07 }']
      agenda:
        title: Standing agenda items
        description: Its standing agenda items, by id, in order.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/agenda item'
        examples: ['{ training: { name: Training, rule: XX-D-18 } }']
      duties:
        title: Its recurring tasks
        description: Recurring duties outside any review, by id. Each id must be unique in the framework.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/standing duty'
        examples: ['{ scrutiny: { duty: Decisions scrutinised, who: scrutineer, rule: XX-Q-01, every: half year } }']
    required: [name, rule, chair, quorum, decides by]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  kind of business:
    title: A type of business
    description: A type of business with its own rules. The body's usual rules apply to anything it leaves out.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Financial business]
      quorum:
        title: Quorum for this business
        x-first: true
        description: The quorum for this business.
        $ref: '#/$defs/quorum'
        examples: ['{ rule: XX-C-03, at least: 5, online: counts }']
      decides by:
        title: How it is decided
        x-first: true
        description: How it is decided.
        $ref: '#/$defs/way to decide'
        examples: ['{ rule: XX-C-03, way: all members in favour }']
    required: [name]
    unevaluatedProperties: false

  frequency keys:
    x-asks: How often?
    description: How often.
    type: object
    properties:
      since:
        title: From which date does it apply?
        description: The date from which it applies. The default is the date the framework takes effect.
        $ref: '#/$defs/day'
        examples: ['2026-04-01']
    if:
      required: [within]
    then:
      properties:
        within:
          title: How long after?
          x-first: true
          x-kind: A set time after an event
          description: The period allowed after each occasion.
          $ref: '#/$defs/amount of days'
          examples: [14 working days]
        including the day:
          title: Does the first day count?
          description: Whether the day of the occasion counts as the first day. The default is no, so counting starts on the
            next day.
          $ref: '#/$defs/yes or no'
          examples: ['yes']
        closed office days count:
          title: Do days on which the office is closed count?
          description: Whether the partnership’s own non-working days count as working days. The default is no.
          $ref: '#/$defs/yes or no'
          examples: ['yes']
        after:
          title: After what?
          x-names: [occasions]
          x-first: true
          description: 'The occasion: an id of “occasions”.'
          $ref: '#/$defs/text'
          examples: [course-ended]
      required: [after]
    else:
      if:
        required: [every]
      then:
        properties:
          every:
            title: How often?
            x-first: true
            x-kind: At regular intervals
            description: The interval at which it repeats, counted from “since”.
            $ref: '#/$defs/round'
            examples: [half year]
          from the last time:
            title: Is each interval counted from when it was last completed?
            description: Whether each interval is counted from when it was last completed. The default is no, which uses fixed
              dates.
            $ref: '#/$defs/yes or no'
            examples: ['yes']
          while live:
            title: Only while which type of review is live?
            x-names: [reviews]
            description: Only while a review of this type is live, counted from when it began.
            $ref: '#/$defs/text'
            examples: [adult-review]
      else:
        if:
          required: [in]
        then:
          properties:
            in:
              title: In which months?
              x-first: true
              x-kind: In certain months
              description: In each of these months.
              $ref: '#/$defs/months'
              examples: ['[April, July, October, January]']
        else:
          properties:
            at least:
              title: Minimum number
              x-first: true
              x-kind: A minimum number in a year or other period
              description: The minimum number in each period.
              $ref: '#/$defs/count'
              examples: ['4']
            usually in:
              title: In which months does it usually happen?
              description: The months in which it usually happens. Other months are allowed.
              $ref: '#/$defs/months'
              examples: ['[June, September, December, March]']
          required: [at least]
          if:
            required: [in any]
          then:
            properties:
              in any:
                title: Length of the rolling period
                x-first: true
                x-kind: In any rolling period
                description: The length of a rolling period.
                $ref: '#/$defs/round'
                examples: [12 months]
          else:
            properties:
              in each:
                title: Length of the period
                x-first: true
                x-kind: In each calendar period
                description: The calendar period.
                $ref: '#/$defs/period'
                examples: [year]
              beginning in:
                title: In which month does the first period start?
                description: The month with which one of the periods begins. The default is January.
                $ref: '#/$defs/month'
                examples: [April]
            required: [in each]

  meeting programme:
    title: How often a group meets
    description: A rule on how often a body meets. Several can apply together, such as one for the number of meetings and one
      for how many are in person.
    type: object
    properties:
      held:
        title: Which meetings are counted?
        description: Only count meetings held in this way. By default, all meetings count.
        enum: [in person, online]
        examples: [in person]
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/frequency keys'
    unevaluatedProperties: false

  standing duty:
    title: A recurring task
    description: A recurring duty outside any review.
    type: object
    properties:
      duty:
        title: Name of the task
        x-first: true
        description: The name of the duty, as it reads once completed.
        $ref: '#/$defs/text'
        examples: [Decisions scrutinised]
      who:
        title: Who is responsible?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        x-first: true
        description: 'Who is responsible: a post, a body, an agency, a tag, an external organisation, or “chair of” a body.'
        $ref: '#/$defs/text'
        examples: [scrutineer]
      tells:
        title: Who is the result reported to?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        description: Who the result is reported to, as ids or free text.
        $ref: '#/$defs/texts'
        examples: ['[board]']
      opens:
        title: Type of business in which it is done
        x-names: [reviews]
        description: A type of matter. Beginning the duty opens one, and finishing that meets the duty.
        $ref: '#/$defs/text'
        examples: [annual-report]
    required: [duty, who, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/frequency keys'
    unevaluatedProperties: false

  public meetings:
    title: Meetings in public
    description: The rule under which a body meets in public.
    type: object
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  agenda listing:
    title: A review to list
    description: A step whose completion puts its case on the next agenda.
    type: object
    properties:
      review:
        title: Which type of review?
        x-names: [reviews]
        x-first: true
        description: The type of review or matter.
        $ref: '#/$defs/text'
        examples: [rapid-review]
      step:
        title: After which step?
        x-names: [steps]
        x-first: true
        description: The step of that review.
        $ref: '#/$defs/text'
        examples: [publish]
      came to:
        title: Only with which outcome?
        description: The answer or option that the step must come to. By default, any.
        $ref: '#/$defs/text'
        examples: [agreed]
    required: [review, step]
    unevaluatedProperties: false

  agenda item:
    title: An agenda item
    description: A standing agenda item. It applies to every meeting unless months are given.
    type: object
    properties:
      name:
        title: What is it called?
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Training and workforce]
      in:
        title: Only in which months?
        x-first: true
        description: Only in meetings of these months.
        $ref: '#/$defs/months'
        examples: ['[July, November]']
      shows:
        title: Which actions are taken under it?
        description: The actions that the item lists, with their owners. Each member sees only those that they may read.
        enum: [open actions, overdue actions]
        examples: [overdue actions]
      lists:
        title: Which reviews are listed under it?
        description: The steps that put their case on the next agenda under this name. The item then appears only for those
          cases, and takes no months. Members see its reference, and gain no access to it.
        anyOf:
          - $ref: '#/$defs/agenda listing'
          - type: array
            items:
              $ref: '#/$defs/agenda listing'
        examples: ['[{ review: rapid-review, step: publish }]']
      public:
        title: Is it discussed in public?
        description: Whether it is taken in public. The default is not set.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name, rule]
    if:
      properties:
        public:
          const: 'no'
      required: [public]
    then:
      properties:
        because:
          title: Why is it exempt?
          description: Why it is exempt.
          $ref: '#/$defs/text'
          examples: [It is about named people.]
      required: [because]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  seat:
    title: A member
    description: A seat of a body.
    type: object
    properties:
      name:
        title: Name of the position
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Police]
      agency:
        title: Which organisation does it represent?
        x-names: [agencies]
        x-first: true
        description: The agency whose seat it is, by id.
        $ref: '#/$defs/text'
        examples: [force]
      held by:
        title: Which roles can hold it?
        x-names: [posts]
        x-first: true
        description: The posts that can hold it. Any one is enough.
        $ref: '#/$defs/texts'
        examples: [director]
      places:
        title: How many people can hold it at once?
        description: How many people may fill it at once. The default is 1.
        $ref: '#/$defs/count'
        examples: ['3']
      when:
        title: Which cases does it apply to?
        description: The cases it exists for.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: in-school }']
      is:
        title: Which shared names include it?
        x-names: [tags]
        description: Its tags.
        $ref: '#/$defs/texts'
        examples: [police]
      deputy:
        title: Can a deputy attend?
        x-first: true
        description: Whether a deputy may sit in it. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      counts:
        title: Does it count towards the quorum?
        description: Whether it counts for the quorum. The default is yes.
        $ref: '#/$defs/yes or no'
        examples: ['no']
      votes:
        title: Does it have a vote?
        description: Whether it votes. The default is yes.
        $ref: '#/$defs/yes or no'
        examples: ['no']
      named deputy:
        title: Must it have a named deputy?
        description: Whether a deputy must be named for it. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      not if:
        title: Who cannot be appointed
        description: Who may not be appointed.
        anyOf:
          - $ref: '#/$defs/exclusion'
          - type: array
            items:
              $ref: '#/$defs/exclusion'
        examples: ['{ fact: chairs-scrutiny }']
      appointment asks:
        title: What must be declared on appointment?
        x-names: [appointment asks]
        description: 'What must be declared on appointment: ids from the top-level “appointment asks”.'
        $ref: '#/$defs/texts'
        examples: ['[conflict]']
      appointed by:
        title: Who appoints?
        x-names: [posts]
        description: The roles that make this appointment. The default is the business unit.
        $ref: '#/$defs/texts'
        examples: ['[director]']
    required: [name]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  exclusion:
    title: An exclusion
    description: 'Who cannot be appointed: a test of their declarations, or anyone holding a role in an agency with a given
      tag.'
    type: object
    properties:
      deputies only:
        title: Does this only apply to deputies?
        description: Whether it applies only to appointing a deputy. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      optional in the api:
        title: Can other systems appoint without answering?
        description: Whether an API client may leave its questions unanswered. Pages always ask them. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    allOf:
      - $ref: '#/$defs/rule keys'
      - x-asks: Who cannot be appointed?
        if:
          required: [works for]
        then:
          properties:
            works for:
              title: Which organisations' staff cannot be appointed?
              x-names: [tags, any agency]
              x-first: true
              x-kind: Staff of certain organisations
              description: The tag of the agencies whose people may not, or “any agency”.
              $ref: '#/$defs/text'
              examples: [statutory]
        else:
          $ref: '#/$defs/condition keys'
    unevaluatedProperties: false

  chair:
    title: A chair
    description: Who chairs a body, where this has its own rule.
    type: object
    properties:
      vice:
        title: Who chairs in their absence?
        x-names: [posts, agencies]
        x-first: true
        description: The post that chairs in the chair's absence, or the agency whose members can.
        $ref: '#/$defs/text'
        examples: [manager]
      vice member:
        title: Or, which member chairs in their absence?
        x-names: [seats]
        description: The seat whose member chairs in the chair's absence. Use it instead of vice.
        $ref: '#/$defs/text'
        examples: [health]
      if away:
        title: What if none of them can chair?
        description: States that no one else can chair if no eligible chair is present. By default, those present choose one.
        enum: [nobody else chairs]
        examples: [nobody else chairs]
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - x-asks: Who chairs?
        if:
          required: [post]
        then:
          properties:
            post:
              title: Which role chairs?
              x-names: [posts]
              x-first: true
              x-kind: One role
              description: The post that chairs.
              $ref: '#/$defs/text'
              examples: [director]
        else:
          if:
            required: [member]
          then:
            properties:
              member:
                title: Which member chairs?
                x-names: [seats]
                x-first: true
                x-kind: One of its members
                description: The seat whose member chairs, with no further appointment.
                $ref: '#/$defs/text'
                examples: [police]
          else:
            if:
              required: [one of]
            then:
              properties:
                one of:
                  title: Which roles can chair?
                  x-names: [posts]
                  x-first: true
                  x-kind: One of several roles, for a fixed term
                  description: The posts of which any may chair.
                  $ref: '#/$defs/texts'
                  examples: ['[director, manager]']
                for:
                  title: For how long?
                  description: How long one of them holds it.
                  type: string
                  pattern: ^[1-9][0-9]? (year|month)s?$
                  examples: [2 years]
                since:
                  title: From which date?
                  description: When the current term started.
                  $ref: '#/$defs/day'
                  examples: ['2026-04-01']
                ends:
                  title: Does the appointment end automatically?
                  description: Whether the term always or only normally ends on its end date. The default is always.
                  enum: [always, normally]
                  examples: [normally]
              dependentRequired:
                since: [for]
                ends: [for]
            else:
              if:
                required: [rotates]
              then:
                properties:
                  rotates:
                    title: Who does the chair rotate between?
                    x-names: [agencies, posts]
                    x-first: true
                    x-kind: A rotating chair
                    description: The agencies or posts that take the chair in turn.
                    $ref: '#/$defs/texts'
                    examples: ['[council, force]']
                  every:
                    title: How long is each term?
                    x-first: true
                    description: How long each keeps it.
                    type: string
                    pattern: ^[1-9][0-9]? (year|month)s?$
                    examples: [1 year]
                  since:
                    title: From which date?
                    description: When the first of them began.
                    $ref: '#/$defs/day'
                    examples: ['2026-04-01']
                  ends:
                    title: Does the appointment end automatically?
                    description: Whether the term always or only normally ends on its end date. The default is always.
                    enum: [always, normally]
                    examples: [normally]
                  interest passes it on:
                    title: Does the chair pass on if they declare an interest in an item?
                    description: Whether the chair passes to the next in turn for an item in which they have an interest. The
                      default is no.
                    $ref: '#/$defs/yes or no'
                    examples: ['yes']
                required: [every, since]
              else:
                properties:
                  by case:
                    title: Who chairs in which cases
                    x-first: true
                    x-kind: It depends on the case
                    description: Who chairs in which cases. The first matching line applies.
                    anyOf:
                      - $ref: '#/$defs/chair line'
                      - type: array
                        items:
                          $ref: '#/$defs/chair line'
                    examples: ['[{ when: { fact: likely }, post: director }]']
                  otherwise:
                    title: Who chairs every other case?
                    x-names: [posts]
                    x-first: true
                    description: The post that chairs every other case.
                    $ref: '#/$defs/text'
                    examples: [manager]
                required: [otherwise]
    unevaluatedProperties: false

  chair line:
    title: A chair for certain cases
    description: Who chairs in one kind of case.
    type: object
    properties:
      when:
        title: In which cases?
        x-first: true
        description: The cases it is for.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: likely }']
      post:
        title: Which role chairs?
        x-names: [posts]
        x-first: true
        description: The post that chairs.
        $ref: '#/$defs/text'
        examples: [director]
    required: [when, post]
    unevaluatedProperties: false

  quorum keys:
    description: Who must be present.
    type: object
    properties:
      online:
        title: Do people attending online count?
        description: Whether people attending online count. The default is that they do.
        enum: [counts, does not count]
        examples: [counts]
    allOf:
      - $ref: '#/$defs/quorum parts'

  quorum parts:
    description: The requirements of a quorum. All must be met.
    type: object
    properties:
      each of:
        title: At least one from each of these must be present
        x-names: [agencies, tags, posts]
        x-first: true
        description: The agencies, tags or posts that must each be represented.
        $ref: '#/$defs/texts'
        examples: ['[local-authority, police]']
      all of:
        title: Additional requirements
        description: More parts, which must all be met too.
        anyOf:
          - $ref: '#/$defs/quorum part'
          - type: array
            items:
              $ref: '#/$defs/quorum part'
        examples: ['[{ at least: half, of seats: statutory }]']
    anyOf:
      - properties:
          each of:
            anyOf:
              - not:
                  type: array
              - minItems: 1
        required: [each of]
      - required: [at least]
      - required: [more than]
      - properties:
          all of:
            anyOf:
              - not:
                  type: array
              - minItems: 1
        required: [all of]
    allOf:
      - x-flat: true
        if:
          anyOf:
            - required: [more than]
            - properties:
                at least:
                  type: string
                  pattern: ^(all|half|[1-9][0-9]{0,2}/[1-9][0-9]{0,2})$
              required: [at least]
        then:
          properties:
            at least:
              title: Minimum number present
              x-example: 6, half or a majority
              x-first: true
              description: A number of people, or a share of the filled seats.
              type: string
              pattern: ^(all|half|[1-9][0-9]{0,2}/[1-9][0-9]{0,2})$
              examples: [half]
            more than:
              title: More than what proportion of the filled positions?
              description: A share of the filled seats that must be passed.
              type: string
              pattern: ^(half|[1-9][0-9]{0,2}/[1-9][0-9]{0,2})$
              examples: [half]
            of seats:
              title: Only count members included in
              x-names: [tags]
              description: The seats that carry this tag.
              $ref: '#/$defs/text'
              examples: [statutory]
            of other seats:
              title: Only count members not included in
              x-names: [tags]
              description: The seats that do not carry this tag.
              $ref: '#/$defs/text'
              examples: [statutory]
          not:
            required: [at least, more than]
        else:
          x-flat: true
          if:
            required: [at least]
          then:
            x-flat: true
            properties:
              at least:
                title: Minimum number present
                x-first: true
                description: How many must be present, as a number or a share of the filled seats.
                $ref: '#/$defs/count'
                examples: ['3']
            if:
              required: [of whom at most]
            then:
              properties:
                of whom at most:
                  title: Maximum proportion of certain members
                  description: The maximum number of them who can hold seats with a given tag.
                  type: string
                  pattern: ^(half|[1-9]/[1-9])$
                  examples: [half]
                in seats:
                  title: Which members does that maximum apply to?
                  x-names: [tags]
                  description: The tag of those seats.
                  $ref: '#/$defs/text'
                  examples: [councillor]
                share is:
                  title: What is that proportion calculated from?
                  description: What the share is calculated from, because source documents can be read either way.
                  enum: [of those needed, of all present]
                  examples: [of those needed]
              required: [in seats, share is]
            else:
              x-flat: true
              if:
                required: [of seats]
              then:
                properties:
                  of seats:
                    title: Only count members included in
                    x-names: [tags]
                    description: The seats of which so many must be filled by those present.
                    $ref: '#/$defs/text'
                    examples: [responsible-authority]
              else:
                properties:
                  among:
                    title: If different organisations are counted, of which type?
                    x-names: [tags]
                    description: 'With “of: different agencies”, the tag of the agencies that are counted. The default is all
                      agencies.'
                    $ref: '#/$defs/text'
                    examples: [health-provider]
                  of:
                    title: From which organisations?
                    x-names: [different agencies, agencies, tags, posts]
                    x-first: true
                    description: 'Who is counted: an agency, a tag or a post, or “different agencies” to count agencies. The
                      default is anyone.'
                    $ref: '#/$defs/text'
                    examples: [safeguarding-partner]

  quorum part:
    title: A quorum requirement
    description: One requirement of a quorum.
    type: object
    allOf:
      - $ref: '#/$defs/quorum parts'
    unevaluatedProperties: false

  quorum:
    title: A quorum
    description: Who must be present for a body to decide.
    type: object
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/quorum keys'
    unevaluatedProperties: false

  recommended quorum:
    title: A recommended quorum
    description: A quorum that applies once it is adopted.
    type: object
    properties:
      adopted:
        title: Have you adopted it?
        x-first: true
        description: Whether the partnership has adopted it.
        $ref: '#/$defs/yes or no'
        examples: ['no']
    required: [adopted]
    allOf:
      - $ref: '#/$defs/quorum keys'
    unevaluatedProperties: false

  way keys:
    x-asks: How is it decided?
    description: How an item is decided.
    type: object
    properties:
      voters:
        title: Which members can vote?
        x-names: [tags]
        description: 'Those who vote: the seats with this tag. The default is every member.'
        $ref: '#/$defs/text'
        examples: [responsible-authority]
      in the room only:
        title: Can only those attending in person vote?
        description: Whether only a vote in the room counts. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    if:
      required: [hurdles]
    then:
      properties:
        hurdles:
          title: Voting thresholds
          x-first: true
          x-kind: By weighted votes or several thresholds
          description: The thresholds that the votes in favour must all meet.
          anyOf:
            - $ref: '#/$defs/hurdle'
            - type: array
              minItems: 1
              items:
                $ref: '#/$defs/hurdle'
          examples: ['[{ at least: 2/3, counts: weight }]']
        weights:
          title: Vote weightings
          description: The weight of each seat's vote. The default is 1.
          type: object
          additionalProperties:
            type: [string, integer]
            pattern: ^(0|[1-9][0-9]{0,3})$
            minimum: 0
            maximum: 9999
          examples: ['{ council: 50 }']
        share is:
          title: What is a proportion calculated from?
          x-first: true
          description: What a share is calculated from.
          enum: [of those voting, of those present, of the membership]
          examples: [of the membership]
      required: [share is]
    else:
      properties:
        way:
          title: How is it decided?
          x-first: true
          x-kind: In one of the usual ways
          description: The way of deciding.
          enum: [agreement of all present, majority of those voting, majority of those present, majority of the membership,
            all members in favour]
          examples: [agreement of all present]
        casting vote:
          title: The chair's casting vote
          description: How the chair settles a tie. Only beside a majority of those voting.
          $ref: '#/$defs/casting vote'
          examples: ['{ by: a second vote }']
      required: [way]
      if:
        required: [casting vote]
      then:
        properties:
          way:
            const: majority of those voting

  casting vote:
    title: A casting vote
    description: How the chair settles a tie.
    type: object
    properties:
      by:
        title: Type of casting vote
        x-first: true
        description: Whether the chair has a second vote or their own vote decides.
        enum: [a second vote, their own vote]
        examples: [a second vote]
      not on:
        title: Which business has no casting vote?
        x-names: [business]
        description: The kinds of business on which there is none.
        $ref: '#/$defs/texts'
        examples: [financial]
      when:
        title: Which cases have a casting vote?
        description: The cases in which there is one. The default is all.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
    required: [by]
    unevaluatedProperties: false

  hurdle:
    title: A voting threshold
    description: A voting threshold.
    type: object
    properties:
      at least:
        title: At least how much?
        x-first: true
        description: 'How much is enough: a number, or a share.'
        type: [string, integer]
        pattern: ^([1-9][0-9]{0,3}|all|half|[1-9][0-9]{0,2}/[1-9][0-9]{0,2})$
        minimum: 1
        maximum: 9999
        examples: [2/3]
      more than:
        title: More than how much?
        x-first: true
        description: 'What must be passed: a number, or a share.'
        type: [string, integer]
        pattern: ^([1-9][0-9]{0,3}|half|[1-9][0-9]{0,2}/[1-9][0-9]{0,2})$
        minimum: 1
        maximum: 9999
        examples: [half]
      counts:
        title: What is counted?
        x-first: true
        description: What is counted.
        enum: [weight, people]
        examples: [weight]
      of seats:
        title: Only count members included in
        x-names: [tags]
        description: The seats that carry this tag.
        $ref: '#/$defs/text'
        examples: [statutory]
      of other seats:
        title: Only count members not included in
        x-names: [tags]
        description: The seats that do not carry this tag.
        $ref: '#/$defs/text'
        examples: [statutory]
    required: [counts]
    oneOf:
      - required: [at least]
      - required: [more than]
    unevaluatedProperties: false

  way to decide:
    title: A way of deciding
    description: How a body decides an item.
    type: object
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/way keys'
    unevaluatedProperties: false

  recommended way to decide:
    title: A recommended way of deciding
    description: A way of deciding that applies once it is adopted.
    type: object
    properties:
      adopted:
        title: Have you adopted it?
        x-first: true
        description: Whether the partnership has adopted it.
        $ref: '#/$defs/yes or no'
        examples: ['no']
    allOf:
      - $ref: '#/$defs/way keys'
    unevaluatedProperties: false

  ladder:
    title: An escalation route
    description: An escalation route. Each stage either resolves the disagreement or escalates it to the next.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Disagreement in the panel]
      rungs:
        title: Escalation stages, in order
        x-first: true
        description: Its stages, in order.
        anyOf:
          - $ref: '#/$defs/rung'
          - type: array
            items:
              $ref: '#/$defs/rung'
        examples: ['[{ who: director }]']
      blocks:
        title: What is paused until it is resolved
        description: What may not be done in a case while a disagreement on it is open.
        anyOf:
          - $ref: '#/$defs/block'
          - type: array
            items:
              $ref: '#/$defs/block'
        examples: ['[{ steps: [publish], reviews: [learning-exercise] }]']
    required: [name, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  paper:
    title: A review paper
    description: 'A paper: where its content comes from, and who can see it when.'
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Merged chronology]
      review:
        title: Which type of review is it for?
        x-names: [reviews]
        x-first: true
        description: The type of review it belongs to.
        $ref: '#/$defs/text'
        examples: [rapid-review]
      drawn from:
        title: Which steps provide its content?
        x-names: [steps, referral]
        x-first: true
        description: The steps whose answers it puts together, or “referral”.
        $ref: '#/$defs/texts'
        examples: ['[referral, returns]']
      entries of:
        title: The question whose entries are merged
        description: The list question whose entries it merges from all agencies. Needs “in order of”.
        $ref: '#/$defs/text'
        examples: [chronology]
      in order of:
        title: The date used to sort the entries
        description: The date in each entry that is used to sort them, earliest first.
        $ref: '#/$defs/text'
        examples: [happened-on]
      draft until:
        title: Until which step is it a draft?
        x-names: [steps]
        description: The step with which it stops being a draft; until then it is marked as one.
        $ref: '#/$defs/text'
        examples: [sign-off]
      seen by:
        title: Who can see it
        x-first: true
        description: Who may see it and the answers it is drawn from, besides the business unit and the scrutineer. Name an
          agency here to share more with it. When absent, only those who decide, endorse or write the review.
        anyOf:
          - $ref: '#/$defs/who sees a paper'
          - type: array
            items:
              $ref: '#/$defs/who sees a paper'
        examples: ['[{ who: manager }, { who: panel, after: declared }]']
    required: [name, review, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  who sees a paper:
    title: A reader of a paper
    description: A reader of a paper, optionally for a limited time.
    type: object
    properties:
      who:
        title: Who can see it?
        x-names: [posts, bodies, chairs, agencies, tags, outside, each, every]
        x-first: true
        description: A post, a body, an agency, a tag, “chair of” a body, “each involved agency”, “every agency”, or “every”
          and a tag.
        $ref: '#/$defs/text'
        examples: [panel]
      after:
        title: Only after which step?
        x-names: [steps]
        x-first: true
        description: The step that must have been done.
        $ref: '#/$defs/text'
        examples: [sign-off]
      until:
        title: Only until which step?
        x-names: [steps]
        description: The step with which it ends.
        $ref: '#/$defs/text'
        examples: [sign-off]
      once:
        title: Only after they complete which step?
        x-names: [steps]
        description: The step that they, or their agency, must have done themselves.
        $ref: '#/$defs/text'
        examples: [declared]
    required: [who]
    unevaluatedProperties: false

  access:
    title: Who can see a case
    description: Who decides requests for access to a case, how long access lasts, and what must be declared before seeing its
      papers.
    type: object
    properties:
      answered by:
        title: Who decides requests for access to a case?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        x-first: true
        description: Who decides requests for access, in addition to the business unit. It needs a rule.
        $ref: '#/$defs/texts'
        examples: ['[chair of panel]']
      for at most:
        title: Maximum period of access
        x-first: true
        description: The maximum period of access on request. It needs a rule.
        $ref: '#/$defs/text'
        examples: [4 weeks]
      declare first:
        title: Declarations required before seeing papers
        x-first: true
        description: What every participant must declare before seeing the case, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/declaration'
        examples: ['{ no-conflict: { name: I have no conflict of interest in this case, rule: XX-M-02 } }']
    allOf:
      - $ref: '#/$defs/rule keys'
    dependentRequired:
      answered by: [rule]
      for at most: [rule]
    unevaluatedProperties: false

  years or months:
    description: Whole years or months, such as 25 years or 18 months.
    type: string
    pattern: ^[1-9]\d{0,2} (year|month)s?$

  retention:
    title: How long records are kept
    description: How long the personal data in each type of record is kept.
    type: object
    properties:
      cases:
        title: Cases, by type of review
        x-first: true
        description: For cases in which a review started, counted from the end of the case. If several periods apply, the longest
          is used.
        anyOf:
          - $ref: '#/$defs/cases kept'
          - type: array
            items:
              $ref: '#/$defs/cases kept'
        examples: ['[{ reviews: [rapid-review], kept for: 10 years, rule: XX-N-01 }]']
      cases without a review:
        title: Cases without a review
        x-first: true
        description: For cases that were opened by mistake, or in which no review began.
        $ref: '#/$defs/record kept'
        examples: ['{ kept for: 12 months, rule: XX-N-02 }']
      meetings:
        title: Meetings
        x-first: true
        description: For the files and minutes of a meeting, counted from its day. Notes about a case go with that case.
        $ref: '#/$defs/record kept'
        examples: ['{ kept for: 6 years, rule: XX-N-03 }']
      people:
        title: People who have left
        x-first: true
        description: For the name, address, telephone number and declarations of a person who no longer holds a role, counted
          from their last day.
        $ref: '#/$defs/record kept'
        examples: ['{ kept for: 25 years, rule: XX-N-04 }']
    unevaluatedProperties: false

  cases kept:
    title: How long cases are kept
    description: How long cases with some types of review are kept.
    type: object
    properties:
      reviews:
        title: For which types of review?
        x-names: [reviews]
        x-first: true
        description: The types of review it applies to. The default is all those not listed elsewhere.
        $ref: '#/$defs/texts'
        examples: ['[rapid-review]']
      kept for:
        title: For how long is it kept?
        x-first: true
        description: How long it is kept after it ends. It cannot be disposed of sooner, whatever the level of the rule.
        $ref: '#/$defs/years or months'
        examples: [25 years]
    required: [kept for, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  record kept:
    title: Retention period
    description: How long one kind of record is kept.
    type: object
    properties:
      kept for:
        title: For how long is it kept?
        x-first: true
        description: How long it is kept after it ends. It cannot be disposed of sooner, whatever the level of the rule.
        $ref: '#/$defs/years or months'
        examples: [25 years]
    required: [kept for, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  reminders:
    title: Reminders
    description: When people are reminded of their tasks, and who else is notified when one is overdue.
    type: object
    properties:
      rungs:
        title: When are they reminded?
        x-first: true
        description: Each reminder, in working days before or after the due date.
        anyOf:
          - $ref: '#/$defs/reminder'
          - type: array
            minItems: 1
            items:
              $ref: '#/$defs/reminder'
        examples: ['[{ working days before: 2 }, { working days after: 5, tells: [director] }]']
    required: [rule, rungs]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  learning:
    title: Learning
    description: The themes of findings, and the questions of course surveys. The rule is the one under which findings are gathered.
    type: object
    properties:
      themes:
        title: Themes
        x-first: true
        description: The themes to add to the default list, by id. Use the id of a default theme to rename or retire it.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/theme'
        examples: ['{ county-lines: { name: County lines, counts as: exploitation } }']
      questions for participants:
        title: Survey questions for participants
        x-first: true
        description: The questions that replace the default ones in the survey of participants, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/survey question'
        examples: ['{ changed: { name: What has changed? } }']
      questions for managers:
        title: Survey questions for managers
        x-first: true
        description: The questions that replace the default ones in the survey of managers, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/survey question'
        examples: ['{ changed: { name: What has changed? } }']
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  theme:
    title: A theme
    description: A subject that findings, recommendations and publications are filed under.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called. A new name also applies to earlier records.
        $ref: '#/$defs/text'
        examples: [County lines]
      counts as:
        title: Which default theme does it also count as?
        x-first: true
        description: The id of the default theme that it is also listed under.
        $ref: '#/$defs/text'
        examples: [exploitation]
      priority:
        title: Is it one of your priorities?
        x-first: true
        description: A priority is marked wherever it is shown.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      retired:
        title: Has it been retired?
        x-first: true
        description: A retired theme cannot be chosen, and stays on earlier records.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name]
    unevaluatedProperties: false

  survey question:
    title: A survey question
    description: A question with a list of answers, or else an optional comment.
    type: object
    properties:
      name:
        title: Question
        x-first: true
        description: The question as it is asked.
        $ref: '#/$defs/text'
        examples: ['Have you changed how you work?']
      one of:
        title: Answers
        x-first: true
        description: The answers, by id. Without them, it asks for an optional comment.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ changed: It has changed, same: It is the same }']
    required: [name]
    unevaluatedProperties: false

  reminder:
    title: A reminder
    description: One reminder. A reminder after the due date can also notify others.
    type: object
    allOf:
      - x-asks: When is it sent?
        if:
          required: [working days after]
        then:
          properties:
            working days after:
              title: How many working days after the due date?
              x-first: true
              x-kind: After the due date
              description: How many working days after the due date it is sent.
              $ref: '#/$defs/count'
              examples: ['1']
            tells:
              title: Who else is notified?
              x-names: [posts, bodies, chairs, agencies, tags]
              x-first: true
              description: Who else is notified that it is overdue.
              $ref: '#/$defs/texts'
              examples: ['[director]']
            of the agency that owes it:
              title: Only those from the organisation responsible?
              description: Whether to notify only those from the responsible agency. The default is no.
              $ref: '#/$defs/yes or no'
              examples: ['yes']
        else:
          properties:
            working days before:
              title: How many working days before the due date?
              x-first: true
              x-kind: Before the due date
              description: How many working days before the due date it is sent.
              $ref: '#/$defs/count'
              examples: ['2']
          required: [working days before]
    unevaluatedProperties: false

  declaration:
    title: A declaration
    description: A declaration that a person makes before seeing a case's papers.
    type: object
    properties:
      name:
        title: What is declared?
        x-first: true
        description: The declaration, in the first person.
        $ref: '#/$defs/text'
        examples: [I have no conflict of interest in this case]
      or dealt with:
        title: Is a managed conflict of interest accepted instead?
        description: Whether a recorded and managed conflict of interest is accepted instead. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  rung:
    title: An escalation stage
    description: A stage of an escalation route. It can resolve the disagreement or escalate it, and no stage is skipped.
    type: object
    properties:
      within:
        title: How long do they have?
        x-first: true
        description: How long it has from when the disagreement reaches it. By default, there is no limit.
        $ref: '#/$defs/amount'
        examples: [5 working days]
      including the day:
        title: Does the first day count?
        description: Whether the day on which the disagreement reaches it counts as the first day. The default is no, so counting
          starts on the next day.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      closed office days count:
        title: Do days on which the office is closed count?
        description: Whether the partnership’s own non-working days count as working days. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    dependentRequired:
      including the day: [within]
      closed office days count: [within]
    allOf:
      - $ref: '#/$defs/rule keys'
      - x-asks: Who resolves it?
        if:
          required: [one of]
        then:
          properties:
            one of:
              title: Who resolves it, by type of case
              x-first: true
              x-kind: It depends on the case
              description: Who resolves it, by type of case. The first match applies.
              anyOf:
                - $ref: '#/$defs/route'
                - type: array
                  minItems: 1
                  items:
                    $ref: '#/$defs/route'
              examples: ['[{ who: director, when: { fact: died } }, { who: manager }]']
        else:
          properties:
            when:
              title: In which cases?
              description: The cases it is for. The default is all.
              $ref: '#/$defs/test of facts'
              examples: ['{ fact: died }']
            who:
              title: Who resolves it?
              x-names: [posts, bodies, chairs, agencies, tags, outside]
              x-first: true
              x-kind: Always the same person or group
              description: Who resolves it.
              $ref: '#/$defs/text'
              examples: [director]
          required: [who]
    unevaluatedProperties: false

  review:
    title: A review
    description: A type of review and the path it takes.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Rapid review]
      concept:
        title: Category, for comparison with other partnerships
        x-names: [concepts]
        x-options: [rapid review, statutory review, adult review, domestic abuse death review, child death review, learning
            review, review led by another area, notice of a death, audit, escalation, report, risk, other]
        x-first: true
        x-words: true
        x-hint: A review led by another area counts as a contribution, not as one of your referrals.
        description: Its category in terms that all partnerships share.
        $ref: '#/$defs/text'
        examples: [rapid review]
      measured by:
        title: Which step’s deadline says whether a case was on time?
        x-names: [steps]
        x-first: true
        x-hint: Overview and the reports use it. Select the decision or its sending. Later steps are not measured.
        description: The steps whose deadline the figures measure. The default is the decision.
        $ref: '#/$defs/texts'
        examples: ['[decision]']
      for:
        title: Which cases is it for?
        x-first: true
        description: The cases it is for.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: subject, is: child }']
      otherwise:
        title: Where should other cases be referred?
        description: Where to refer a case that it does not cover. This is shown to the referrer.
        $ref: '#/$defs/text'
        examples: [Refer an adult's case to the Safeguarding Adults Board.]
      tests:
        title: Criteria
        x-first: true
        description: The tests it applies, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/test'
        examples: ['{ harm: { ... } }']
      referral:
        title: How a case is referred
        x-first: true
        description: How a referral is made.
        $ref: '#/$defs/referral'
        examples: ['{ rule: XX-F-01, facts: [born] }']
      steps:
        title: Steps
        x-first: true
        description: Its steps, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/step'
        examples: ['{ notify: { ... } }']
      prohibits:
        title: Restrictions
        description: What is not allowed in this review for anyone, regardless of the step's own rules, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/prohibition'
        examples: ['{ no-publication: { ... } }']
      stages:
        title: Stages, in order
        description: The stages that follow the referral, in order. Without this list they are ordered by their first steps.
        $ref: '#/$defs/texts'
        examples: ['[Agency returns, Decision, Review]']
      until:
        title: Last date for a referral
        description: The last date on which a referral can be received. Reviews started by then continue.
        $ref: '#/$defs/day'
        examples: ['2027-03-31']
      report:
        title: Report to an outside body
        description: The report that is drafted from the record, signed off and sent to a body such as the national Panel.
        $ref: '#/$defs/report'
        examples: ['{ name: Review report, to: national-panel, decided at: decision, sent at: outcome-sent, sections: { ...
            } }']
      matter:
        title: Is it partnership business, not a case?
        description: 'Makes it a matter: work that is about no person, such as a risk or an audit. It is opened with a title,
          is not counted as a case and owes no case duties.'
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      reference prefix:
        title: Start of its references
        description: For a matter, the 2 to 10 capital letters that begin each reference.
        type: string
        pattern: ^[A-Z]{2,10}$
        examples: [RISK]
      register:
        title: Name of its register
        description: For a matter, the name of the list under Business. The default is the name of the type.
        $ref: '#/$defs/text'
        examples: [Risk register]
      columns:
        title: Questions shown in the register
        description: For a matter, the ids of the questions whose latest answers the register shows.
        $ref: '#/$defs/texts'
        examples: ['[owner, next-review]']
      score:
        title: Questions that give its score
        description: For a matter, the ids of questions with a list of answers. The positions of the answers are multiplied,
          and every score is kept.
        $ref: '#/$defs/texts'
        examples: ['[likelihood, impact]']
      next agenda:
        title: Decisions that go on the next agenda
        description: For a matter, the decisions that are put on the next agenda of the group that makes them, as soon as they
          are open.
        $ref: '#/$defs/texts'
        examples: ['[board]']
      period report:
        title: Report on a year or quarter
        description: For a matter, the annual or highlight report that is drafted from the partnership’s records.
        $ref: '#/$defs/period report'
        examples: ['{ for each: year, year begins: April, document: period-report, sections: { ... } }']
      scrutiny audit:
        title: A scrutineer's audit
        description: For a matter, makes it an audit of a random sample of decided cases, with a worksheet for each and a report.
        $ref: '#/$defs/scrutiny audit'
        examples: ['{ submitted at: report }']
      scrutiny diary:
        title: Does it hold the scrutineer's diary?
        description: For a matter, holds each scrutineer's private diary of meetings observed and one-to-ones.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      audit:
        title: Audit
        description: For a matter, makes it an audit in which every agency answers one set of questions.
        $ref: '#/$defs/audit'
        examples: ['{ of: case files, answered at: returns, grades: [Good, Inadequate] }']
      holds meeting actions:
        title: Does it hold the actions from meetings?
        description: For a matter, opens one for each group and year to hold the actions agreed at its meetings.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name, concept, rule, referral]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  test:
    title: A criterion
    description: A test of a review, with its weight.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Serious harm]
      strength:
        title: How does it affect the decision?
        x-first: true
        description: How it affects the decision.
        enum: [must meet, must weigh, have regard, example, excludes, mandatory]
        examples: [must meet]
    required: [name, rule, strength]
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/condition keys'
    unevaluatedProperties: false

  referral:
    title: A referral
    description: How a case comes to a review.
    type: object
    properties:
      event:
        title: Describe its arrival, such as “the referral was received”
        description: A phrase for its arrival, such as “the referral was received”.
        $ref: '#/$defs/text'
        examples: [the notification was received]
      by:
        title: Who can refer?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        x-first: true
        description: Who can refer. The default is anyone in an agency.
        $ref: '#/$defs/texts'
        examples: ['[local-authority]']
      facts:
        title: Which case details are asked for?
        x-names: [facts]
        x-first: true
        description: The facts the form asks for.
        $ref: '#/$defs/texts'
        examples: ['[born, incident-on]']
      asks:
        title: Questions about the referral
        x-first: true
        description: The questions about the referral itself, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/question'
        examples: ['{ why: { name: Why?, takes: text } }']
      reason:
        title: The rule that asks for a reason
        x-names: [rules]
        description: The rule that asks for a reason.
        $ref: '#/$defs/text'
        examples: [XX-F-02]
      warnings:
        title: Warnings
        description: Advice for some cases, shown before the referral is sent or accepted and kept in the history. It never refuses a referral.
        type: array
        items:
          $ref: '#/$defs/referral warning'
        examples: ['[{ when: { fact: died }, advice: Ring the business unit too., rule: XX-F-03 }]']
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  referral warning:
    title: A warning
    description: Advice about a referral in some cases.
    type: object
    properties:
      advice:
        title: What does the warning say?
        x-first: true
        description: The words of the warning.
        $ref: '#/$defs/text'
        examples: [Ring the business unit too.]
      when:
        title: In which cases?
        x-first: true
        description: The cases in which it is given. The default is all.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
    required: [advice, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  clock keys:
    x-asks: When is it due?
    description: One clock.
    type: object
    if:
      required: [at least]
    then:
      properties:
        at least:
          title: How long before?
          x-first: true
          x-kind: A minimum time before an event
          description: The minimum period before “before”. The step is due by then, and the later event cannot happen sooner.
          $ref: '#/$defs/amount of days'
          examples: [7 working days]
        closed office days count:
          title: Do days when your office is closed still count?
          description: Whether days when the partnership's office is closed still count, because law or national guidance sets
            the limit. Bank holidays never count. The default is no.
          $ref: '#/$defs/yes or no'
          examples: ['yes']
        before:
          title: Before what?
          x-names: [steps, dates, meetings]
          x-first: true
          description: 'What is still to come: a step as it is planned, a fact that holds a date, “next meeting of” a body with
            this case on its agenda, or “next meeting in the calendar of” a body.'
          $ref: '#/$defs/text'
          examples: [publication]
      required: [before]
    else:
      if:
        required: [by]
      then:
        if:
          properties:
            by:
              pattern: ^next meeting (of|in the calendar of) \S+( after \S+)?$
        then:
          properties:
            by:
              title: By which day, such as day 15?
              x-first: true
              x-kind: By a numbered day
              description: No later than this day, counted by the partnership's own convention, than the next meeting of a body,
                or than the date given in an answer.
              anyOf:
                - type: string
                - $ref: '#/$defs/answered date'
              examples: [day 15, next meeting of case-panel]
            by time:
              title: By what time on the due date?
              description: The time on the due date by which it is due. The default is the end of the day.
              type: string
              pattern: ^(noon|midday|([01][0-9]|2[0-3]):[0-5][0-9])$
              examples: [noon, '17:00']
        else:
          properties:
            by:
              title: By which day, such as day 15?
              x-first: true
              x-kind: By a numbered day
              description: No later than this day, counted by the partnership's own convention.
              $ref: '#/$defs/day number'
              examples: [day 15]
            by time:
              title: By what time on the due date?
              description: The time on the due date by which it is due. The default is the end of the day.
              type: string
              pattern: ^(noon|midday|([01][0-9]|2[0-3]):[0-5][0-9])$
              examples: [noon, '17:00']
            closed office days count:
              title: Do days when your office is closed still count?
              description: Whether days when the partnership's office is closed still count, because law or national guidance
                sets the limit. Bank holidays never count. The default is no.
              $ref: '#/$defs/yes or no'
              examples: ['yes']
            of:
              title: Counted from what?
              x-names: [referral, request, delay, dates, steps, planned, meetings]
              x-first: true
              description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned” and a step, “next
                meeting of” a body with this case on its agenda, “next meeting in the calendar of” a body, or the first or last
                of several.'
              $ref: '#/$defs/event'
              examples: [referral]
          required: [of]
      else:
        properties:
          within:
            title: How long?
            x-first: true
            x-kind: Within a set time after an event
            description: No later than this period after “of”.
            $ref: '#/$defs/amount'
            examples: [5 working days]
          including the day:
            title: Does the first day count?
            description: Whether the start date counts as the first day. The default is no, so counting starts on the next day.
            $ref: '#/$defs/yes or no'
            examples: ['yes']
          by time:
            title: By what time on the due date?
            description: The time on the due date by which it is due. The default is the end of the day.
            type: string
            pattern: ^(noon|midday|([01][0-9]|2[0-3]):[0-5][0-9])$
            examples: [noon, '17:00']
          closed office days count:
            title: Do days when your office is closed still count?
            description: Whether days when the partnership's office is closed still count, because law or national guidance
              sets the limit. Bank holidays never count. The default is no.
            $ref: '#/$defs/yes or no'
            examples: ['yes']
          of:
            title: Counted from what?
            x-names: [referral, request, delay, dates, steps, planned, meetings]
            x-first: true
            description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned” and a step, “next
              meeting of” a body with this case on its agenda, “next meeting in the calendar of” a body, or the first or last
              of several.'
            $ref: '#/$defs/event'
            examples: [referral]
        required: [within, of]

  clock:
    title: A deadline
    description: One of several clocks of which the earliest governs.
    type: object
    allOf:
      - $ref: '#/$defs/clock keys'
    unevaluatedProperties: false

  event:
    description: One event, or several.
    anyOf:
      - $ref: '#/$defs/text'
      - $ref: '#/$defs/several events'

  answered date:
    title: A date given in an answer
    description: A deadline that is the latest date given to a question of the review.
    type: object
    properties:
      answer:
        title: Which question gives the deadline?
        x-first: true
        description: 'The id of a date question of this review that has “personal: no”.'
        $ref: '#/$defs/text'
        examples: [deadline]
    required: [answer]
    unevaluatedProperties: false

  several events:
    x-asks: Is it the first or the last?
    title: The first or last of several events
    description: Which of several events a limit is counted from.
    type: object
    if:
      required: [first of]
    then:
      properties:
        first of:
          title: Whichever of these is first
          x-names: [referral, request, delay, dates, steps, planned, meetings]
          x-first: true
          x-kind: The first of them
          description: Whichever happens first.
          anyOf:
            - $ref: '#/$defs/event'
            - type: array
              minItems: 1
              items:
                $ref: '#/$defs/event'
          examples: ['[aware, referral]']
    else:
      properties:
        last of:
          title: Whichever of these is last
          x-names: [referral, request, delay, dates, steps, planned, meetings]
          x-first: true
          x-kind: The last of them
          description: Whichever happens last, once all have.
          anyOf:
            - $ref: '#/$defs/event'
            - type: array
              minItems: 1
              items:
                $ref: '#/$defs/event'
          examples: ['[meeting, report]']
      required: [last of]
    unevaluatedProperties: false

  limit keys:
    description: A time limit.
    type: object
    properties:
      target:
        title: Is it only a target?
        description: Whether the limit is only a target, or an earlier target alongside the limit. The default is no.
        anyOf:
          - $ref: '#/$defs/yes or no'
          - $ref: '#/$defs/amount'
          - $ref: '#/$defs/day number'
        examples: ['yes', 6 weeks]
    allOf:
      - x-asks: When is it due?
        if:
          required: [set by case]
        then:
          properties:
            set by case:
              title: Describe who or what sets the deadline
              x-first: true
              x-kind: The deadline is set for each case
              description: For a deadline that is set case by case, a description of who or what sets it.
              $ref: '#/$defs/text'
              examples: [The chair sets the day.]
        else:
          if:
            required: [earliest of]
          then:
            properties:
              earliest of:
                title: Deadlines, of which the earliest applies
                x-first: true
                x-kind: The earliest of several deadlines
                description: Several clocks, of which the earliest governs.
                anyOf:
                  - $ref: '#/$defs/clock'
                  - type: array
                    minItems: 1
                    items:
                      $ref: '#/$defs/clock'
                examples: ['[{ within: 2 working days, of: meeting }, { within: 15 working days, of: aware }]']
          else:
            if:
              required: [every]
            then:
              properties:
                every:
                  title: How often?
                  x-first: true
                  x-kind: At regular intervals
                  description: The interval at which it repeats.
                  $ref: '#/$defs/round'
                  examples: [month, quarter, 18 months]
                of:
                  title: Counted from what?
                  x-names: [referral, request, delay, dates, steps, planned, meetings]
                  x-first: true
                  description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned” and a step,
                    “next meeting of” a body with this case on its agenda, “next meeting in the calendar of” a body, or the
                    first or last of several.'
                  $ref: '#/$defs/event'
                  examples: [referral]
                until:
                  title: Until which step?
                  x-names: [steps]
                  description: The step that ends it.
                  $ref: '#/$defs/text'
                  examples: [sign-off]
                from the last time:
                  title: Is each interval counted from when it was last completed?
                  description: Whether each interval is counted from when it was last completed. The default is no, which uses
                    fixed dates.
                  $ref: '#/$defs/yes or no'
                  examples: ['yes']
              required: [of]
            else:
              if:
                required: [not between]
              then:
                properties:
                  not between:
                    title: Between which days of the year?
                    x-first: true
                    x-kind: Not on certain days of the year
                    description: Not on these days of each year, or on these dates, both ends included.
                    $ref: '#/$defs/days of the year'
                    examples: [20 December and 2 January]
              else:
                if:
                  required: [not on]
                then:
                  properties:
                    not on:
                      title: Not on which days of the week?
                      x-first: true
                      x-kind: Not on some days of the week
                      description: Not on these days of the week.
                      anyOf:
                        - $ref: '#/$defs/day of the week'
                        - type: array
                          minItems: 1
                          items:
                            $ref: '#/$defs/day of the week'
                      examples: [Friday, '[Friday, Saturday]']
                else:
                  if:
                    required: [only on]
                  then:
                    properties:
                      only on:
                        title: Only on which days?
                        x-first: true
                        x-kind: Only on working days
                        description: Only on working days.
                        enum: [working days]
                        examples: [working days]
                  else:
                    if:
                      required: [between]
                    then:
                      properties:
                        between:
                          title: Earliest and latest time afterwards
                          x-first: true
                          x-kind: Within a window after an event
                          description: Neither sooner nor later than this window after “of”.
                          $ref: '#/$defs/window'
                          examples: [7 and 13 working days]
                        of:
                          title: Counted from what?
                          x-names: [referral, request, delay, dates, steps, planned, meetings]
                          x-first: true
                          description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned” and
                            a step, “next meeting of” a body with this case on its agenda, “next meeting in the calendar of”
                            a body, or the first or last of several.'
                          $ref: '#/$defs/event'
                          examples: [referral]
                      required: [of]
                    else:
                      if:
                        required: [at least]
                      then:
                        properties:
                          at least:
                            title: How long before?
                            x-first: true
                            x-kind: A minimum time before an event
                            description: The minimum period before “before”. The step is due by then, and the later event cannot
                              happen sooner.
                            $ref: '#/$defs/amount of days'
                            examples: [7 working days]
                          closed office days count:
                            title: Do days when your office is closed still count?
                            description: Whether days when the partnership's office is closed still count, because law or national
                              guidance sets the limit. Bank holidays never count. The default is no.
                            $ref: '#/$defs/yes or no'
                            examples: ['yes']
                          before:
                            title: Before what?
                            x-names: [steps, dates, meetings]
                            x-first: true
                            description: 'What is still to come: a step as it is planned, a fact that holds a date, “next meeting
                              of” a body with this case on its agenda, or “next meeting in the calendar of” a body.'
                            $ref: '#/$defs/text'
                            examples: [publication]
                        required: [before]
                      else:
                        if:
                          required: [not within]
                        then:
                          properties:
                            not within:
                              title: Minimum gap
                              x-first: true
                              x-kind: Not too close to an event, before or after
                              description: Not within this period before or after “of”.
                              $ref: '#/$defs/amount of days'
                              examples: [5 working days]
                            of:
                              title: Counted from what?
                              x-names: [referral, request, delay, dates, steps, planned, meetings]
                              x-first: true
                              description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned”
                                and a step, “next meeting of” a body with this case on its agenda, “next meeting in the calendar
                                of” a body, or the first or last of several.'
                              $ref: '#/$defs/event'
                              examples: [referral]
                            each year:
                              title: Does this also apply to anniversaries?
                              description: Whether it also applies to anniversaries. The default is no.
                              $ref: '#/$defs/yes or no'
                              examples: ['yes']
                          required: [of]
                        else:
                          if:
                            required: [not before]
                          then:
                            properties:
                              not before:
                                title: Minimum time that must pass
                                x-first: true
                                x-kind: Not until a set time after an event
                                description: Not before this period after “of”.
                                $ref: '#/$defs/amount'
                                examples: [14 days]
                              closed office days count:
                                title: Do days when your office is closed still count?
                                description: Whether days when the partnership's office is closed still count, because law or
                                  national guidance sets the limit. Bank holidays never count. The default is no.
                                $ref: '#/$defs/yes or no'
                                examples: ['yes']
                              of:
                                title: Counted from what?
                                x-names: [referral, request, delay, dates, steps, planned, meetings]
                                x-first: true
                                description: 'What it is counted from: “referral”, “the request” for a return, “the delay”, a fact that holds a date, a step, “planned”
                                  and a step, “next meeting of” a body with this case on its agenda, “next meeting in the calendar
                                  of” a body, or the first or last of several.'
                                $ref: '#/$defs/event'
                                examples: [referral]
                            required: [of]
                          else:
                            $ref: '#/$defs/clock keys'
      - x-asks: Who can change the date?
        if:
          required: [day set by]
        then:
          properties:
            day set by:
              title: Who sets the deadline?
              x-names: [posts, bodies, chairs, agencies, tags, outside]
              x-kind: A named role or group sets the deadline
              description: Who sets the deadline.
              $ref: '#/$defs/texts'
              examples: [manager]
        else:
          properties:
            extension:
              title: Who can extend it
              x-kind: It cannot be extended unless you add an extension on a separate page
              description: Who can extend it, in order of increasing authority, or “none”.
              anyOf:
                - const: none
                - $ref: '#/$defs/extension'
                - type: array
                  minItems: 1
                  items:
                    $ref: '#/$defs/extension'
              examples: [none, '[{ by: panel, rule: XX-H-02, up to: 10 working days }]']

  limit:
    title: A time limit
    description: The deadline for a step, counted from what actually happened.
    type: object
    properties:
      when:
        title: In which cases?
        description: The cases that this limit is for. The default is every case.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
    allOf:
      - $ref: '#/$defs/rule keys'
      - $ref: '#/$defs/limit keys'
    unevaluatedProperties: false

  extension:
    title: An extension
    description: Who may extend a limit.
    type: object
    properties:
      by:
        title: Who can extend it?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        x-first: true
        description: Who may extend it.
        $ref: '#/$defs/texts'
        examples: [case-panel]
      times:
        title: How often?
        description: How many times they can extend it. If no amount is set, the next in the list can extend it once these are
          used up.
        enum: [once, twice, three times]
        examples: [once]
      up to:
        title: Maximum total extension
        x-first: true
        description: The maximum total extension from the original due date. By default, there is no maximum.
        $ref: '#/$defs/amount'
        examples: [10 working days]
    required: [rule, by]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  step:
    title: A step
    description: A duty, a decision or an endorsement. A limit can be written in the step itself.
    type: object
    properties:
      task:
        title: Name in task lists
        description: What to do, as an instruction. It defaults to the name of the step.
        $ref: '#/$defs/text'
        examples: [Request agency returns]
      done:
        title: Name once completed
        description: What was done, in the past tense, for the history. It defaults to the name of the step.
        $ref: '#/$defs/text'
        examples: [Agency returns requested]
      stage:
        title: Stage
        description: The stage of the review that the step belongs to. A step without one does not affect the stage tracker.
        $ref: '#/$defs/text'
        examples: [Agency returns]
      clock:
        title: Statutory clock
        description: The caption of the clock that the case shows until this step is completed. Steps with the same caption
          share one clock, which uses the longest of their time limits.
        $ref: '#/$defs/text'
        examples: [Report due with the national Panel]
      milestone:
        title: Label on the clock
        description: A word or two that marks the date of this step on the clock.
        $ref: '#/$defs/text'
        examples: [Returns]
      guidance:
        title: Guidance to show beside the work
        description: Sentences that are shown on the page where the step is done. Nothing is recorded about them.
        $ref: '#/$defs/texts'
        examples: ['[Keep the report brief.]']
      event:
        title: Describe its completion, such as “the report was sent”
        description: A phrase for the step's completion, such as “the report was sent”.
        $ref: '#/$defs/text'
        examples: [the panel decided]
      who:
        title: Who is responsible for it?
        x-names: [posts, bodies, chairs, agencies, tags, outside, each, every]
        x-first: true
        description: 'Who is responsible: a post, body, agency, tag or external organisation, or “chair of” a body. For separate
          responses from each agency, use “each involved agency”, “every agency”, or “every” and a tag.'
        $ref: '#/$defs/text'
        examples: [case-panel]
      when:
        title: In which cases?
        x-first: true
        description: The cases it is for.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      after:
        title: After which steps?
        x-first: true
        description: The steps that must come first, optionally with their required outcomes.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[notify, { meet: [review] }]']
      after one of:
        title: After any one of these
        x-first: true
        description: Steps of which any one is enough, optionally with their required outcomes.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[{ sift: [serious] }, { appeal: [upheld] }]']
      other person than:
        title: Must be a different person from the one who completed which step?
        x-names: [steps]
        description: Earlier steps that must have been completed by a different person.
        $ref: '#/$defs/texts'
        examples: ['[first-decision]']
      other agency than:
        title: Must be a different agency from the one that completed which step?
        x-names: [steps, referral]
        description: Earlier steps, or “referral”, that must have been completed by a different agency.
        $ref: '#/$defs/texts'
        examples: [referral]
      takes a reason:
        title: When is a reason required?
        description: The cases in which a reason must be given.
        anyOf:
          - $ref: '#/$defs/reason owed'
          - type: array
            items:
              $ref: '#/$defs/reason owed'
        examples: ['[{ rule: XX-D-01, held: online }]']
      reminders:
        title: When are reminders sent?
        description: The reminders for this step. The default is the framework's reminders.
        $ref: '#/$defs/reminders'
        examples: ['{ rule: XX-R-01, rungs: [{ working days before: 5 }, { working days after: 1 }] }']
      only who answered:
        title: Only for those who gave which response?
        description: Earlier steps and answers. Only agencies that gave one of those answers are asked.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['{ notify: [involved] }']
      asks:
        title: Questions
        x-first: true
        description: The questions put at the step, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/question'
        examples: ['{ why: { name: Why?, takes: text } }']
      limits:
        title: Time limits
        x-first: true
        description: Its time limits, where there is more than one or it has a rule of its own.
        anyOf:
          - $ref: '#/$defs/limit'
          - type: array
            items:
              $ref: '#/$defs/limit'
        examples: ['[{ rule: XX-H-01, by: day 12, of: referral }]']
      must contain:
        title: What it must contain
        description: The documents or clauses it must contain, by id, each with a name and optionally its own rule.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          anyOf:
            - $ref: '#/$defs/text'
            - $ref: '#/$defs/what a step must contain'
        examples: ['{ form: The referral form, returns: Every return }']
      newly required:
        title: Can a past entry have skipped it?
        description: Whether a stored decision that skipped this step is left unquestioned. A new entry still waits for the step. The
          default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      even when closed:
        title: Is it still required after the review has ended?
        description: Whether it may still be taken when the review has ended. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      for each:
        title: Is it repeated for each item on a list?
        description: The list that the step is repeated for. `unchanged result` is for a decision, and the others are for a
          duty.
        enum: [family member, practitioner, promise, urgent concern, action, completed action, unchanged result, finding of good practice]
        examples: [family member]
      any number of times:
        title: Can it be recorded any number of times?
        description: Whether a duty can be recorded again after it has been completed. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      reports on actions:
        title: Does it report progress on the actions?
        description: Whether a duty continues until it has been done after the last action is closed. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      check after:
        title: How long after an action is done is its impact checked?
        description: 'With `for each: completed action`, when each check is due unless another date is booked.'
        enum: [1 month, 3 months, 6 months, 12 months]
        examples: [6 months]
      makes:
        title: What must be in the case before it is completed?
        description: The list that the step agrees. With `actions`, every recommendation needs an action or a reason, and every
          action a measure.
        enum: [recommendations, actions, family contact, learning event, survey of participants, survey of managers]
        examples: [actions]
      action types:
        title: Types of action, one per line
        description: 'With `makes: actions`, the types that an action can have, by id. The first is the default.'
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        propertyNames:
          $ref: '#/$defs/id'
        examples: ['{ single-agency: Single-agency, multi-agency: Multi-agency }']
      for actions of type:
        title: Which type of action does it report on?
        description: With `reports on actions`, one of the `action types`. The duty is needed if there is such an action, or
          if its `when` is true.
        $ref: '#/$defs/text'
        examples: [multi-agency]
      each says how:
        title: Must each recommendation say how practice should change?
        description: 'With `makes: recommendations`, whether each has a second part that says how. The default is no.'
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      in place of:
        title: Which of its questions does that list replace?
        description: With `makes`, the ids of questions that forms no longer ask. The list is checked under the rule of the
          first.
        $ref: '#/$defs/texts'
        examples: ['[smart]']
      blind to:
        title: Which steps are hidden from the person responsible until both are completed?
        x-names: [steps]
        description: Steps that whoever takes this one may not see until both have been taken.
        $ref: '#/$defs/texts'
        examples: ['[other-panel]']
      phase:
        title: Phase that begins with this step
        description: The status of a matter, such as an audit, from when this step opens until a later step with a phase opens.
        $ref: '#/$defs/text'
        examples: [Drafting]
    required: [who, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - if:
          anyOf:
            - required: [within]
            - required: [by]
            - required: [between]
            - required: [not before]
            - required: [earliest of]
            - required: [set by case]
            - required: [at least]
            - required: [not within]
            - required: [not between]
            - required: [every]
            - required: [not on]
            - required: [only on]
        then:
          $ref: '#/$defs/limit keys'
      - x-asks: What kind of step is it?
        if:
          required: [decision]
        then:
          properties:
            decision:
              title: What is decided?
              x-first: true
              x-kind: A decision
              description: The name of a decision.
              $ref: '#/$defs/text'
              examples: [Whether there is a review]
            options:
              title: Options
              x-first: true
              description: What may be chosen, by id.
              type: object
              minProperties: 1
              additionalProperties:
                anyOf:
                  - type: string
                  - $ref: '#/$defs/option'
              examples: ['{ review: A review, none: Nothing }']
            if they disagree:
              title: Which escalation route applies?
              x-names: [not set, ladders]
              x-first: true
              description: The escalation route for a disagreement, or “not set”.
              anyOf:
                - const: not set
                - $ref: '#/$defs/text'
              examples: [not set]
            without a meeting:
              title: Are the members asked to respond without a meeting?
              description: Whether each member of the group is asked for a response, in place of a meeting. The default is no.
              $ref: '#/$defs/yes or no'
              examples: ['yes']
            recommends:
              title: Is it only a recommendation?
              description: Whether it is only a recommendation. The default is no.
              $ref: '#/$defs/yes or no'
              examples: ['yes']
            business:
              title: What type of business is it?
              x-names: [business]
              description: The kind of business it is for the body that decides.
              $ref: '#/$defs/text'
              examples: [financial]
            business when:
              title: In which cases is it that type of business?
              description: The cases in which it is business of that kind. The default is all.
              $ref: '#/$defs/test of facts'
              examples: ['{ fact: cost, at least: 10000 }']
          required: [options, if they disagree]
          dependentRequired:
            business when: [business]
        else:
          if:
            required: [endorsement]
          then:
            properties:
              endorsement:
                title: What is it called?
                x-first: true
                x-kind: A response to a decision
                description: The name of a response to a decision.
                $ref: '#/$defs/text'
                examples: [Scrutineer agrees]
              'on':
                title: Which decision does it respond to?
                x-names: [steps]
                x-first: true
                description: The decision it answers.
                $ref: '#/$defs/text'
                examples: [decide]
              outcomes:
                title: Possible responses
                x-first: true
                description: The possible responses, by id.
                type: object
                additionalProperties:
                  $ref: '#/$defs/outcome'
                examples: ['{ agrees: { name: Agrees, then: goes on } }']
              without a meeting:
                title: Are the members asked to respond without a meeting?
                description: Whether each member of the group is asked for a response, in place of a meeting. The default is no.
                $ref: '#/$defs/yes or no'
                examples: ['yes']
              silence means:
                title: What happens if there is no response?
                x-first: true
                description: 'The effect of no response by the deadline: it waits, agrees (the first outcome that goes on) or
                  refuses (the first that goes back).'
                enum: [waits, agrees, refuses, not set]
                examples: [waits]
              returns:
                title: How many times can the decision be sent back?
                description: How many times it can send the decision back. By default, there is no limit.
                enum: [once, twice, three times]
                examples: [once]
            required: ['on', silence means]
          else:
            properties:
              duty:
                title: Name of the task
                x-first: true
                x-kind: A task
                description: The name of a duty.
                $ref: '#/$defs/text'
                examples: [National Panel told]
              answers:
                title: Possible responses, one per line
                description: The ways to answer it, by id.
                type: object
                additionalProperties:
                  $ref: '#/$defs/text'
                propertyNames:
                  $ref: '#/$defs/id'
                examples: ['{ return: Returned, nothing-held: Nothing held }']
              involves:
                title: Which responses mean that an organisation is involved?
                x-names: [answers]
                description: The answers by which an agency says that it is involved. It is asked from then on as if it had
                  been named.
                $ref: '#/$defs/texts'
                examples: [involved]
              a manager agrees first:
                title: Must a manager in the organisation approve it before it is sent?
                description: Whether an agency's return must be approved by one of its managers who did not write it. The default
                  is no.
                $ref: '#/$defs/yes or no'
                examples: ['yes']
              tells:
                title: Who is notified?
                x-names: [referrer, posts, bodies, chairs, agencies, tags, outside]
                description: Who is notified by this step, as ids or free text.
                $ref: '#/$defs/texts'
                examples: [national-panel]
              notice says:
                title: What does the email say?
                description: 'The text of the email: a sentence that names no one. The default is the name of the step.'
                $ref: '#/$defs/text'
                examples: [A review has begun.]
              met by:
                title: Completed by a meeting of which group?
                description: A meeting with the case on its agenda completes the duty once attendance is recorded. Write “meeting”
                  for a duty of a body, or “meeting of” and the id of a body.
                type: string
                pattern: ^meeting( of [a-z0-9-]+)?$
                examples: [meeting of case-panel]
              done by booking:
                title: Completed by booking the meeting for which decision?
                x-names: [steps]
                description: Putting this decision on the agenda of a meeting completes the duty. Cancelling the meeting reopens
                  it.
                $ref: '#/$defs/text'
                examples: [decision]
              publishes:
                title: What does it publish?
                description: Publishing a release completes the duty. The release is searched for the case’s personal details
                  and confirmed by a second person first.
                $ref: '#/$defs/publication'
                examples: ['{ as: review, document: final-report, stays for: 12 months }']
              done by confirming minutes:
                title: Completed by confirming the minutes of which decision?
                x-names: [steps]
                description: Confirming the minutes of the meeting that made this decision completes the duty.
                $ref: '#/$defs/text'
                examples: [decision]
              done by sending papers:
                title: Completed by sending the pack for which decision?
                x-names: [steps]
                description: Sending the pack of the meeting that is to make this decision completes the duty.
                $ref: '#/$defs/text'
                examples: [decision]
              requests:
                title: Which returns does this task request?
                x-names: [steps]
                description: A step that agencies answer. Sending them the request completes this duty, so it does not have
                  to be recorded separately.
                $ref: '#/$defs/text'
                examples: [returns]
              same as:
                description: The case duty that has taken its place. This duty is no longer a task, and an entry for either completes both.
                $ref: '#/$defs/text'
                examples: [notification]
              done by opening:
                title: Which type of review does it open?
                x-names: [reviews]
                description: A type of review. Opening one in the same case completes the duty.
                type: string
                examples: [learning]
              decided as:
                title: With which outcome is that review already decided?
                description: An outcome of the review that this duty opens. That review has no form, and starts after its decision.
                type: string
                examples: [full-review]
              done with:
                title: Which other step completes it?
                x-names: [steps]
                description: The first entry for that step completes this duty. It keeps its time limits, but is never a task and
                  holds nothing up.
                $ref: '#/$defs/text'
                examples: [returns]
              replaced by:
                title: What has taken its place?
                description: The duty is no longer required. Integrations can still record it, and earlier entries are still shown.
                enum: [the record, the report, guidance]
                examples: [the record]
              needed until:
                title: No longer needed after which decision?
                x-names: [steps]
                description: The decision that overtakes this duty. Once it is made, the duty closes. If it was not done, the decision
                  says why it was not needed, or the board is told.
                $ref: '#/$defs/text'
                examples: [decision]
              done on:
                title: Which fact gives the date on which it was done?
                x-names: [facts]
                description: For a duty done by the referral, the fact that holds its date. While that is not known, the date
                  of the referral is used.
                $ref: '#/$defs/text'
                examples: [notified-on]
              done by referral:
                title: Does making the referral complete this task?
                description: Whether the referral itself is this duty, so that nothing more has to be recorded. It can still
                  be recorded for another day. The default is no.
                $ref: '#/$defs/yes or no'
                examples: ['yes']
              appoints:
                title: Which role does this task fill?
                x-names: [posts]
                description: A post with “per review”. Appointing a candidate completes this duty, and its yes or no questions
                  are asked about each candidate.
                $ref: '#/$defs/text'
                examples: [reviewer]
            required: [duty]
            dependentRequired:
              notice says: [tells]
    unevaluatedProperties: false

  case duty:
    title: A case duty
    description: A duty that applies to every case, whichever review follows. A limit can be written in the duty itself.
    type: object
    properties:
      duty:
        title: Name of the task
        x-first: true
        x-kind: A task
        description: The name of a duty.
        $ref: '#/$defs/text'
        examples: [National Panel told]
      answers:
        title: Possible responses, one per line
        description: The ways to answer it, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        propertyNames:
          $ref: '#/$defs/id'
        examples: ['{ return: Returned, nothing-held: Nothing held }']
      involves:
        title: Which responses mean that an organisation is involved?
        x-names: [answers]
        description: The answers by which an agency says that it is involved. It is asked from then on as if it had been named.
        $ref: '#/$defs/texts'
        examples: [involved]
      a manager agrees first:
        title: Must a manager in the organisation approve it before it is sent?
        description: Whether an agency's return must be approved by one of its managers who did not write it. The default is
          no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      tells:
        title: Who is notified?
        x-names: [referrer, posts, bodies, chairs, agencies, tags, outside]
        description: Who is notified by this step, as ids or free text.
        $ref: '#/$defs/texts'
        examples: [national-panel]
      notice says:
        title: What does the email say?
        description: 'The text of the email: a sentence that names no one. The default is the name of the step.'
        $ref: '#/$defs/text'
        examples: [A review has begun.]
      done on:
        title: Which fact gives the date on which it was done?
        x-names: [facts]
        description: For a duty done by the referral, the fact that holds its date. While that is not known, the date of the
          referral is used.
        $ref: '#/$defs/text'
        examples: [notified-on]
      done by referral:
        title: Does making the referral complete this task?
        description: Whether the referral itself is this duty, so that nothing more has to be recorded. It can still be recorded
          for another day. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      task:
        title: Name in task lists
        description: What to do, as an instruction. It defaults to the name of the step.
        $ref: '#/$defs/text'
        examples: [Request agency returns]
      done:
        title: Name once completed
        description: What was done, in the past tense, for the history. It defaults to the name of the step.
        $ref: '#/$defs/text'
        examples: [Agency returns requested]
      guidance:
        title: Guidance to show beside the work
        description: Sentences that are shown on the page where the step is done. Nothing is recorded about them.
        $ref: '#/$defs/texts'
        examples: ['[Keep the report brief.]']
      event:
        title: Describe its completion, such as “the report was sent”
        description: A phrase for the step's completion, such as “the report was sent”.
        $ref: '#/$defs/text'
        examples: [the panel decided]
      who:
        title: Who is responsible for it?
        x-names: [posts, bodies, chairs, agencies, tags, outside, each, every]
        x-first: true
        description: 'Who is responsible: a post, body, agency, tag or external organisation, or “chair of” a body. For separate
          responses from each agency, use “each involved agency”, “every agency”, or “every” and a tag.'
        $ref: '#/$defs/text'
        examples: [case-panel]
      when:
        title: In which cases?
        x-first: true
        description: The cases it is for.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      after:
        title: After which steps?
        x-first: true
        description: The duties of the case that come first, or those with the answer they must have had.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[notify]']
      after one of:
        title: After any one of these
        x-first: true
        description: Steps of which any one is enough, optionally with their required outcomes.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[{ sift: [serious] }, { appeal: [upheld] }]']
      other person than:
        title: Must be a different person from the one who completed which step?
        x-names: [steps]
        description: Earlier steps that must have been completed by a different person.
        $ref: '#/$defs/texts'
        examples: ['[first-decision]']
      other agency than:
        title: Must be a different agency from the one that completed which step?
        x-names: [steps, referral]
        description: Earlier steps, or “referral”, that must have been completed by a different agency.
        $ref: '#/$defs/texts'
        examples: [referral]
      takes a reason:
        title: When is a reason required?
        description: The cases in which a reason must be given.
        anyOf:
          - $ref: '#/$defs/reason owed'
          - type: array
            items:
              $ref: '#/$defs/reason owed'
        examples: ['[{ rule: XX-D-01, held: online }]']
      reminders:
        title: When are reminders sent?
        description: The reminders for this step. The default is the framework's reminders.
        $ref: '#/$defs/reminders'
        examples: ['{ rule: XX-R-01, rungs: [{ working days before: 5 }, { working days after: 1 }] }']
      only who answered:
        title: Only for those who gave which response?
        description: Earlier steps and answers. Only agencies that gave one of those answers are asked.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['{ notify: [involved] }']
      asks:
        title: Questions
        x-first: true
        description: The questions put at the step, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/question'
        examples: ['{ why: { name: Why?, takes: text } }']
      limits:
        title: Time limits
        x-first: true
        description: Its time limits, where there is more than one or it has a rule of its own.
        anyOf:
          - $ref: '#/$defs/limit'
          - type: array
            items:
              $ref: '#/$defs/limit'
        examples: ['[{ rule: XX-H-01, by: day 12, of: referral }]']
      must contain:
        title: What it must contain
        description: The documents or clauses it must contain, by id, each with a name and optionally its own rule.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          anyOf:
            - $ref: '#/$defs/text'
            - $ref: '#/$defs/what a step must contain'
        examples: ['{ form: The referral form, returns: Every return }']
      newly required:
        title: Can a past entry have skipped it?
        description: Whether a stored decision that skipped this step is left unquestioned. A new entry still waits for the step. The
          default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      for each:
        title: Is it repeated for each item on a list?
        description: The list that the step is repeated for. `unchanged result` is for a decision, and the others are for a
          duty.
        enum: [family member, practitioner, promise, urgent concern, action, completed action, unchanged result, finding of good practice]
        examples: [family member]
      any number of times:
        title: Can it be recorded any number of times?
        description: Whether a duty can be recorded again after it has been completed. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      reports on actions:
        title: Does it report progress on the actions?
        description: Whether a duty continues until it has been done after the last action is closed. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      check after:
        title: How long after an action is done is its impact checked?
        description: 'With `for each: completed action`, when each check is due unless another date is booked.'
        enum: [1 month, 3 months, 6 months, 12 months]
        examples: [6 months]
      makes:
        title: What must be in the case before it is completed?
        description: The list that the step agrees. With `actions`, every recommendation needs an action or a reason, and every
          action a measure.
        enum: [recommendations, actions, family contact, learning event, survey of participants, survey of managers]
        examples: [actions]
      action types:
        title: Types of action, one per line
        description: 'With `makes: actions`, the types that an action can have, by id. The first is the default.'
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        propertyNames:
          $ref: '#/$defs/id'
        examples: ['{ single-agency: Single-agency, multi-agency: Multi-agency }']
      for actions of type:
        title: Which type of action does it report on?
        description: With `reports on actions`, one of the `action types`. The duty is needed if there is such an action, or
          if its `when` is true.
        $ref: '#/$defs/text'
        examples: [multi-agency]
      each says how:
        title: Must each recommendation say how practice should change?
        description: 'With `makes: recommendations`, whether each has a second part that says how. The default is no.'
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      in place of:
        title: Which of its questions does that list replace?
        description: With `makes`, the ids of questions that forms no longer ask. The list is checked under the rule of the
          first.
        $ref: '#/$defs/texts'
        examples: ['[smart]']
      even when closed:
        title: Is it still required after the review has ended?
        description: Whether it is still required after all the case's reviews have ended. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [duty, who, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
      - if:
          anyOf:
            - required: [within]
            - required: [by]
            - required: [between]
            - required: [not before]
            - required: [earliest of]
            - required: [set by case]
            - required: [at least]
            - required: [not within]
            - required: [not between]
            - required: [every]
            - required: [not on]
            - required: [only on]
        then:
          $ref: '#/$defs/limit keys'
    dependentRequired:
      notice says: [tells]
    unevaluatedProperties: false

  option:
    title: An option
    description: An option of a decision.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [No review]
      when:
        title: In which cases can it be chosen?
        x-first: true
        description: The cases in which it may be chosen.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      counts as:
        title: Category, for comparison with other partnerships
        x-words: true
        description: Its category in terms that all partnerships share.
        $ref: '#/$defs/texts'
        examples: [no-further-action]
      leads to:
        title: Which statutory review does it lead to, if any?
        x-first: true
        description: The kind of statutory review that follows, for comparison with other partnerships.
        enum: [child review, adult review, domestic abuse death review, another statutory review]
        examples: [adult review]
      called:
        title: What is the review then called?
        x-first: true
        description: The review's name once this outcome is in effect. Leave it out to keep the name of the type of review.
        $ref: '#/$defs/text'
        examples: [Safeguarding Adult Review]
      reopens:
        title: Which steps are then repeated?
        x-names: [steps]
        description: Earlier steps that must be repeated, with every step that follows them.
        $ref: '#/$defs/texts'
        examples: ['[gather]']
      closes:
        title: Does it end the review?
        x-first: true
        description: Whether it ends the review. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      unless done:
        title: Which completed steps keep the review open?
        x-names: [steps]
        description: If any of these steps has been completed, the outcome does not end the review.
        $ref: '#/$defs/texts'
        examples: ['[gather]']
    required: [name]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  outcome:
    title: An outcome
    description: A possible response to an endorsement.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: What it is called.
        $ref: '#/$defs/text'
        examples: [Agrees]
      then:
        title: What effect does it have on the decision?
        x-first: true
        description: What it does to the decision.
        enum: [goes on, goes back]
        examples: [goes on]
      decides instead:
        title: What replaces the original decision?
        x-names: [answers]
        description: The option that replaces the original decision, if the outcome goes on. By default, the decision is unchanged.
        $ref: '#/$defs/text'
        examples: [no-review]
      rules out:
        title: Which options can then not be chosen again?
        x-names: [answers]
        description: Options that cannot be chosen again if the decision is sent back.
        $ref: '#/$defs/texts'
        examples: ['[no-review]']
      may be reconsidered:
        title: Can the decision be made again after this response?
        description: Whether the decision, which stands, can be made again until a later step is completed. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      needs a new version:
        title: Must the document be amended before it is published?
        description: Whether an outside body's approval holds publication until a newer version is signed off, or a reason is
          given. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      the rest stands:
        title: Are only that decision and this response repeated?
        description: Whether only the returned decision and this response are repeated. By default, every endorsement and later
          step is repeated too. In an outside body's approval of a document, it also limits `reopens` to the steps that lead to
          the reply.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      reopens:
        title: Which steps are then repeated?
        x-names: [steps]
        description: Earlier steps that must be repeated, with every step that follows them.
        $ref: '#/$defs/texts'
        examples: ['[gather]']
      closes:
        title: Does it end the review?
        description: Whether it ends the review. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name, then]
    unevaluatedProperties: false

  what a step must contain:
    title: What a step must contain
    description: A document or clause that the person completing the step must confirm is included.
    type: object
    properties:
      name:
        title: What must be in it?
        x-first: true
        description: What it is.
        $ref: '#/$defs/text'
        examples: [The letter on keeping records secure]
      when:
        title: In which cases?
        x-first: true
        description: The cases in which it must be in it.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      replaced by:
        title: What has taken its place?
        description: Takes the confirmation off forms. Integrations can still answer it.
        enum: [the record, the report, guidance]
        examples: [the record]
    required: [name]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  time:
    description: A day such as 2026-03-02, or a time such as 2026-03-02 09:15.
    type: string
    pattern: ^\d{4}-\d{2}-\d{2}( \d{2}:\d{2})?$

  answer:
    description: 'An answer: text, “not known”, “none”, or for a group an entry or a list of them.'
    anyOf:
      - $ref: '#/$defs/text'
      - type: object
        minProperties: 1
        additionalProperties:
          $ref: '#/$defs/text'
      - type: array
        minItems: 1
        items:
          type: object
          minProperties: 1
          additionalProperties:
            $ref: '#/$defs/text'

  example:
    title: An example
    description: A test case for the framework. It runs automatically.
    type: object
    properties:
      name:
        description: What it shows, in a sentence.
        $ref: '#/$defs/text'
        examples: [No review begins before the threshold is agreed]
      rules:
        description: The rules it tests.
        $ref: '#/$defs/texts'
        examples: ['[XX-F-06]']
      review:
        description: The review it is about.
        $ref: '#/$defs/text'
        examples: [appraisal]
      from:
        description: The example it continues from.
        $ref: '#/$defs/text'
        examples: [case-referred]
      people:
        description: People of its own, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/person'
        examples: ['{ ann: { agency: council } }']
      absent:
        description: The posts that nobody holds in it.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      facts:
        description: What is known of the case.
        type: object
        additionalProperties:
          $ref: '#/$defs/answer'
        examples: ['{ died: yes }']
      given:
        description: What was done before.
        anyOf:
          - $ref: '#/$defs/deed'
          - type: array
            items:
              $ref: '#/$defs/deed'
        examples: ['[{ at: 2026-03-02, refer: appraisal }]']
      when:
        description: The action under test. Without it, the current state is checked.
        $ref: '#/$defs/deed'
        examples: ['{ at: 2026-03-03, do: notify }']
      then:
        description: The expected result. By default, the action is expected to be accepted.
        $ref: '#/$defs/expectation'
        examples: ['{ refused: [XX-F-06] }']
      rows:
        description: Variations of the same example.
        anyOf:
          - $ref: '#/$defs/row'
          - type: array
            items:
              $ref: '#/$defs/row'
        examples: ['[{ facts: { died: no }, then: { tests: { XX-E-01: no } } }]']
    required: [name]
    unevaluatedProperties: false

  row:
    title: A row of an example
    description: One variation of an example.
    type: object
    properties:
      name:
        description: What it shows.
        $ref: '#/$defs/text'
        examples: [When the child lives]
      facts:
        description: Additional facts of the case.
        type: object
        additionalProperties:
          $ref: '#/$defs/answer'
        examples: ['{ died: no }']
      when:
        description: What is done.
        $ref: '#/$defs/deed'
        examples: ['{ do: notify }']
      then:
        description: The expected result.
        $ref: '#/$defs/expectation'
        examples: ['{ refused: [XX-F-06] }']
    unevaluatedProperties: false

  person:
    title: A person in an example
    description: A person in the example.
    type: object
    allOf:
      - $ref: '#/$defs/appointment keys'
    unevaluatedProperties: false

  meeting keys:
    description: Who meets.
    type: object
    properties:
      present:
        description: Who is present, and optionally how they attend.
        anyOf:
          - $ref: '#/$defs/texts'
          - type: object
            additionalProperties:
              enum: [in the room, remote, deputy, invited, in attendance, presenting]
        examples: ['{ director: remote }']
      against:
        description: Who votes against.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      abstains:
        description: Who abstains.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      silent:
        description: Who does not vote.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      interests:
        description: Who has an interest.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      casting vote:
        description: The chair's casting vote.
        enum: [in favour, against]
        examples: [in favour]
      chair:
        description: Who chairs.
        $ref: '#/$defs/text'
        examples: [director]
      business:
        description: The business.
        $ref: '#/$defs/text'
        examples: [a case]
      votes:
        description: Whether there is a vote. The default is no.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [present]

  answer keys:
    description: What is answered.
    type: object
    properties:
      answers:
        description: The answers to its questions.
        type: object
        additionalProperties:
          $ref: '#/$defs/answer'
        examples: ['{ why: Because. }']
      without:
        description: The questions left without an answer.
        $ref: '#/$defs/texts'
        examples: ['[why]']

  deed:
    title: An action in an example
    description: One action. Its key determines its type.
    type: object
    properties:
      at:
        description: When it is done.
        $ref: '#/$defs/time'
        examples: ['2026-03-02']
      by:
        description: 'Who does it: a post, an agency, a seat of a body or a person of the example.'
        $ref: '#/$defs/text'
        examples: [director]
      office closed:
        description: Days on which the office is closed. They apply to this action and all that follow.
        $ref: '#/$defs/texts'
        examples: ['[2026-12-24]']
      happened:
        description: When it happened, where that was earlier.
        $ref: '#/$defs/time'
        examples: ['2026-03-01']
      why:
        description: The reason given.
        $ref: '#/$defs/text'
        examples: [The rule yields.]
      review:
        description: The review it belongs to.
        $ref: '#/$defs/text'
        examples: [appraisal]
    allOf:
      - if:
          required: [refer]
        then:
          properties:
            refer:
              description: A referral to this review.
              $ref: '#/$defs/text'
              examples: [appraisal]
            agency:
              description: The agency that does it.
              $ref: '#/$defs/text'
              examples: [council]
          allOf:
            - $ref: '#/$defs/answer keys'
        else:
          if:
            required: [facts]
          then:
            properties:
              facts:
                description: Facts are recorded.
                type: object
                additionalProperties:
                  $ref: '#/$defs/answer'
                examples: ['{ died: yes }']
          else:
            if:
              required: [involve]
            then:
              properties:
                involve:
                  description: Agencies are named as involved.
                  $ref: '#/$defs/texts'
                  examples: ['[force]']
            else:
              if:
                required: [appoint]
              then:
                properties:
                  appoint:
                    description: A person with this name is appointed.
                    $ref: '#/$defs/text'
                    examples: [ann]
                  answers:
                    description: What is declared of them.
                    type: object
                    additionalProperties:
                      $ref: '#/$defs/answer'
                    examples: ['{ conflict: no }']
                allOf:
                  - $ref: '#/$defs/appointment keys'
              else:
                if:
                  required: [meet]
                then:
                  properties:
                    meet:
                      description: This body meets.
                      $ref: '#/$defs/text'
                      examples: [case-panel]
                  allOf:
                    - $ref: '#/$defs/meeting keys'
                else:
                  if:
                    required: [do]
                  then:
                    properties:
                      do:
                        description: This duty is done.
                        $ref: '#/$defs/text'
                        examples: [notify]
                      answer:
                        description: The answer it is done with.
                        $ref: '#/$defs/text'
                        examples: [return]
                      agency:
                        description: The agency that does it.
                        $ref: '#/$defs/text'
                        examples: [council]
                    allOf:
                      - $ref: '#/$defs/answer keys'
                  else:
                    if:
                      required: [decide]
                    then:
                      properties:
                        decide:
                          description: This decision is taken.
                          $ref: '#/$defs/text'
                          examples: [meet]
                        option:
                          description: The option chosen.
                          $ref: '#/$defs/text'
                          examples: [none]
                      required: [option]
                      allOf:
                        - $ref: '#/$defs/answer keys'
                        - if:
                            required: [present]
                          then:
                            $ref: '#/$defs/meeting keys'
                    else:
                      if:
                        required: [endorse]
                      then:
                        properties:
                          endorse:
                            description: This endorsement is answered.
                            $ref: '#/$defs/text'
                            examples: [agree]
                          outcome:
                            description: The outcome.
                            $ref: '#/$defs/text'
                            examples: [agrees]
                        required: [outcome]
                        allOf:
                          - $ref: '#/$defs/answer keys'
                          - if:
                              required: [present]
                            then:
                              $ref: '#/$defs/meeting keys'
                      else:
                        if:
                          required: [settle]
                        then:
                          properties:
                            settle:
                              description: A disagreement about this decision is settled.
                              $ref: '#/$defs/text'
                              examples: [meet]
                            option:
                              description: The option chosen.
                              $ref: '#/$defs/text'
                              examples: [none]
                          required: [option]
                          allOf:
                            - $ref: '#/$defs/answer keys'
                            - if:
                                required: [present]
                              then:
                                $ref: '#/$defs/meeting keys'
                        else:
                          if:
                            required: [disagree]
                          then:
                            properties:
                              disagree:
                                description: There is a disagreement about this decision.
                                $ref: '#/$defs/text'
                                examples: [meet]
                          else:
                            if:
                              required: [extend]
                            then:
                              properties:
                                extend:
                                  description: A limit of this step is extended.
                                  $ref: '#/$defs/text'
                                  examples: [meet]
                                limit:
                                  description: The rule of the limit.
                                  $ref: '#/$defs/text'
                                  examples: [XX-H-01]
                                until:
                                  description: The new day.
                                  $ref: '#/$defs/time'
                                  examples: ['2026-04-01']
                              required: [limit, until]
                            else:
                              if:
                                required: [plan]
                              then:
                                properties:
                                  plan:
                                    description: This step is planned.
                                    $ref: '#/$defs/text'
                                    examples: [meet]
                                  for:
                                    description: The day it is planned for.
                                    $ref: '#/$defs/time'
                                    examples: ['2026-04-01']
                                required: [for]
                              else:
                                if:
                                  required: [reach]
                                then:
                                  properties:
                                    reach:
                                      description: Everything up to this step is done.
                                      $ref: '#/$defs/text'
                                      examples: [meet]
                                    taking:
                                      description: Which way is taken at which step.
                                      type: object
                                      additionalProperties:
                                        $ref: '#/$defs/text'
                                      examples: ['{ meet: none }']
                                else:
                                  $ref: '#/$defs/document action'
    unevaluatedProperties: false

  expectation:
    title: An expected result of an example
    description: The expected result.
    type: object
    properties:
      refused:
        description: The rules that refuse it.
        $ref: '#/$defs/texts'
        examples: ['[XX-F-06]']
      marked:
        description: 'The rules marked, by kind of mark: late, breach, overridden, note.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ late: [XX-H-01] }']
      due:
        description: What is due when, by rule.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ XX-H-01: 2026-03-09 }']
      met late:
        description: The rules whose deadlines were met late.
        $ref: '#/$defs/texts'
        examples: ['[XX-H-01]']
      overdue:
        description: The rules that are overdue.
        $ref: '#/$defs/texts'
        examples: ['[XX-H-01]']
      tests:
        description: The results of tests, by rule.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ XX-E-01: yes }']
      steps:
        description: The status of steps.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ meet: open }']
      options:
        description: The options open at a decision.
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ meet: [review] }']
      quorum:
        description: The status of the quorum.
        $ref: '#/$defs/text'
        examples: [not set]
      missing:
        description: Who is missing for the quorum.
        $ref: '#/$defs/texts'
        examples: ['[police]']
      vote:
        description: The result of the vote.
        $ref: '#/$defs/text'
        examples: [carried]
      chair:
        description: Who chairs.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      seats:
        description: The seats of a body.
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ case-panel: [police] }']
      settles:
        description: Who settles a disagreement.
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ meet: director }']
      tells:
        description: Who is notified by a step.
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ notify: [ministry] }']
      unheld:
        description: 'By post that every agency is to have: the agencies that have nobody in it.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ contact: [police] }']
      programme:
        description: 'The status of a body''s programme of meetings, by rule: kept, set, by, overdue, missed or unusual with
          the due date, or none.'
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ XX-D-01: by 2027-03-31 }']
      duties:
        description: 'The status of duties outside a review, by duty: kept, set, by, overdue, missed or unusual with the due
          date, or none.'
        type: object
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ scrutiny: overdue 2026-10-01 }']
      agenda:
        description: 'A body''s agenda on that day, by body: ids, each optionally with “public” or “exempt”.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ board: [training public, reviews exempt] }']
      sees:
        description: 'Who may see a paper now, by paper: people of the example, or “not” and someone who may not.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ pack: [manager, not force] }']
      drawn:
        description: 'What a paper puts together, by paper: steps, each with its agency where that is said.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ chronology: [returns council] }']
      entries:
        description: 'The entries that a paper puts in order, by paper: each with the agency that gave it and its day.'
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ chronology: [council 2026-01-04, police 2026-02-01] }']
      drafts:
        description: The papers that are drafts now.
        $ref: '#/$defs/texts'
        examples: ['[merged-chronology]']
      says:
        description: Words that must appear in the response.
        $ref: '#/$defs/texts'
        examples: ['[police]']
      unseen:
        description: The steps that someone may not see yet, by person.
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ director: [other-panel] }']
      opens for:
        description: People in the example who can see the case. Others are not checked.
        $ref: '#/$defs/texts'
        examples: ['[director, manager]']
      closed to:
        description: People in the example who cannot see the case.
        $ref: '#/$defs/texts'
        examples: ['[nora]']
      to declare:
        description: The declarations that each person must still make before seeing the case.
        type: object
        additionalProperties:
          $ref: '#/$defs/texts'
        examples: ['{ director: [no-conflict] }']
    unevaluatedProperties: false

  route:
    title: A decision maker at an escalation stage
    description: Who settles a disagreement, in which cases.
    type: object
    properties:
      when:
        title: In which cases?
        x-first: true
        description: The cases it is for. The default is all.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      who:
        title: Who resolves it?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        x-first: true
        description: Who resolves it.
        $ref: '#/$defs/text'
        examples: [director]
    required: [who]
    unevaluatedProperties: false

  block:
    title: What an escalation pauses
    description: What is paused while a disagreement is open, and what lets it continue.
    type: object
    properties:
      steps:
        title: Which steps are paused?
        x-first: true
        description: Steps of the disputed review that are paused, optionally only for certain outcomes.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[publish, { meet: [review] }]']
      reviews:
        title: Which types of review cannot start?
        x-names: [reviews]
        x-first: true
        description: Types of review that may not begin in the same case.
        $ref: '#/$defs/texts'
        examples: ['[learning-exercise]']
      opened by:
        title: Who must resolve it before work continues?
        x-names: [posts, bodies, chairs, agencies, tags, outside]
        description: Who must resolve it before work continues. The default is anyone.
        $ref: '#/$defs/texts'
        examples: ['[director]']
      unless:
        title: In which cases can work still continue?
        description: The facts that allow work to continue regardless.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: directed }']
    anyOf:
      - required: [steps]
      - required: [reviews]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  prohibition:
    title: A restriction
    description: What may not be done in a review.
    type: object
    properties:
      name:
        title: What is not allowed?
        x-first: true
        description: What is forbidden.
        $ref: '#/$defs/text'
        examples: [The report is published]
      when:
        title: In which cases?
        x-first: true
        description: The cases in which it is. The default is all.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      steps:
        title: Which steps are refused?
        x-first: true
        description: The steps that are refused, optionally only for certain outcomes. Without any, the prohibition is for information.
        anyOf:
          - anyOf:
              - $ref: '#/$defs/text'
              - type: object
                additionalProperties:
                  $ref: '#/$defs/texts'
          - type: array
            items:
              anyOf:
                - $ref: '#/$defs/text'
                - type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
        examples: ['[publish, { meet: [review] }]']
    required: [name, rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  appointment keys:
    description: An appointment.
    type: object
    properties:
      agency:
        description: The agency they work for.
        $ref: '#/$defs/text'
        examples: [council]
      since:
        description: Since when.
        $ref: '#/$defs/time'
        examples: ['2026-01-01']
      until:
        description: Until when.
        $ref: '#/$defs/time'
        examples: ['2026-12-31']
    allOf:
      - if:
          required: [post]
        then:
          properties:
            post:
              description: The post they hold.
              $ref: '#/$defs/text'
              examples: [director]
        else:
          if:
            required: [seat]
          then:
            properties:
              seat:
                description: The seat they fill.
                $ref: '#/$defs/text'
                examples: [police]
              body:
                description: The body.
                $ref: '#/$defs/text'
                examples: [case-panel]
            required: [body]
          else:
            if:
              required: [deputy for]
            then:
              properties:
                deputy for:
                  description: The seat they are deputy for.
                  $ref: '#/$defs/text'
                  examples: [police]
                body:
                  description: The body.
                  $ref: '#/$defs/text'
                  examples: [case-panel]
              required: [body]
            else: {}

  day of the week:
    description: A day of the week.
    enum: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday]

  reason owed:
    title: A required reason
    description: A case in which a step needs a reason.
    type: object
    properties:
      when:
        title: In which cases?
        x-first: true
        description: The cases in which a reason is needed. The default is all cases.
        $ref: '#/$defs/test of facts'
        examples: ['{ fact: died }']
      held:
        title: For which type of meeting?
        x-first: true
        description: The type of meeting that needs a reason. Online means that no member attends in person. The default is
          any type.
        enum: [in person, online]
        examples: [online]
      unless heard:
        title: Which step makes a reason unnecessary?
        x-names: [steps]
        description: No reason is needed if this step is completed, or its owner attends the meeting.
        $ref: '#/$defs/text'
        examples: [scrutineer-view]
    required: [rule]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  scrutiny audit:
    title: A scrutineer's audit
    description: The task that the report completes, and the questions about each sampled case.
    type: object
    properties:
      submitted at:
        title: Task that the report completes
        x-names: [steps]
        x-first: true
        description: The task that submitting the report completes. The role that has this task carries out the audit.
        $ref: '#/$defs/text'
        examples: [report]
      asks:
        title: Questions on the worksheet
        x-first: true
        description: The questions about each sampled case, by id.
        type: object
        additionalProperties:
          $ref: '#/$defs/question'
        examples: ['{ reasons-clear: { name: Are the reasons clear?, takes: yes or no } }']
    required: [submitted at]
    unevaluatedProperties: false

  report:
    title: The report of a review
    description: Who receives the report, who signs it off and which answers go under each heading.
    type: object
    properties:
      name:
        title: Name
        x-first: true
        description: The title of the report.
        $ref: '#/$defs/text'
        examples: [Review report]
      to:
        title: Who receives it?
        x-names: [outside]
        x-first: true
        description: The outside body that receives the report.
        $ref: '#/$defs/text'
        examples: [national-panel]
      address:
        title: Their address
        x-first: true
        description: The postal or email address for the covering letter.
        $ref: '#/$defs/text'
        examples: [panel@example.org]
      their reference:
        title: Which question holds their reference?
        description: The id of the question that records the recipient’s own reference for the case.
        $ref: '#/$defs/text'
        examples: [panel-reference]
      decided at:
        title: Which decisions does it report?
        x-names: [steps]
        x-first: true
        description: The decisions and endorsements that must be complete before the report is signed off.
        $ref: '#/$defs/texts'
        examples: ['[decision]']
      sent at:
        title: Which step sends it?
        x-names: [steps]
        x-first: true
        description: The steps that record sending the report. Their pages link to it.
        $ref: '#/$defs/texts'
        examples: ['[outcome-sent]']
      key events in:
        title: Which section lists the key events?
        description: The id of the section that lists the chronology's key events. The default is the one that shows the agencies.
        $ref: '#/$defs/text'
        examples: [what-happened]
      summary:
        title: Which other answers go on page 1?
        description: The ids of facts, and of questions that are asked up to the decision. Page 1 gives their answers in this order.
        $ref: '#/$defs/texts'
        examples: ['[abuse, national-review]']
      labels:
        title: What does the report print in place of a question?
        description: A short label for each fact or question, by its id. Without one, the report may print the question.
        type: object
        minProperties: 1
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/text'
        examples: ['{ national-review: National review }']
      signed off by:
        title: Who signs it off?
        x-names: [posts, chairs]
        description: Who signs the report off. The default is the chair of the meeting that decided.
        $ref: '#/$defs/text'
        examples: [board-chair]
      sections:
        title: Headings
        x-first: true
        description: The headings in order, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/report section'
        examples: ['{ what-happened: { name: What happened, drafted from: case-facts } }']
    required: [name, to, decided at, sent at, sections]
    unevaluatedProperties: false

  audit:
    title: An audit
    description: What is audited, and the questions and grades that each audit starts with.
    type: object
    properties:
      of:
        title: What is audited?
        x-first: true
        description: In an audit of case files, each agency answers for each subject. Organisations assess themselves, and their
          grades are moderated.
        enum: [case files, organisations]
        examples: [case files]
      answered at:
        title: At which step do agencies answer?
        x-names: [steps]
        x-first: true
        description: The duty of each involved agency that its last form completes.
        $ref: '#/$defs/text'
        examples: [returns]
      report:
        title: Which document is drafted from the audit?
        description: The id of a question that takes a document. It is drafted from the results, findings and actions, and sending
          it completes that question's step.
        $ref: '#/$defs/text'
        examples: [audit-report-document]
      grades:
        title: Grades
        x-first: true
        description: The scale for graded questions, best first. The grid of results shades later grades more darkly.
        $ref: '#/$defs/texts'
        examples: ['[Good, Requires improvement, Inadequate]']
      questions:
        title: Questions
        x-first: true
        description: The questions that each audit starts with, by id. The lead can change or remove any that has no rule.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/audit question'
        examples: ['{ impact: { name: What difference did your work make? } }']
    required: [of, answered at]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  audit question:
    title: A question of an audit
    description: One question. With a rule, every audit must ask it.
    type: object
    properties:
      name:
        title: Question
        x-first: true
        description: The wording.
        $ref: '#/$defs/text'
        examples: ['What difference did your work make?']
      answered with:
        title: How is it answered?
        x-first: true
        description: The default is text, which must be more than a yes or no.
        enum: [text, grade, number]
        examples: [grade]
    required: [name]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  publication:
    title: What a duty publishes
    description: The document that is released and how long it stays public.
    type: object
    properties:
      as:
        title: What kind of publication is it?
        x-first: true
        description: How the public page labels it.
        enum: [review, bulletin, annual report, guidance]
        examples: [review]
      document:
        title: Which document is published?
        x-first: true
        description: The id of the question that holds the document. Only its signed-off version can be released. Without it,
          the files attached to this step are offered.
        $ref: '#/$defs/text'
        examples: [final-report]
      to:
        title: Who is it for?
        x-first: true
        description: Every agency is asked to confirm that it has briefed its staff, and the public page does not show it. The
          default is the public.
        enum: [public, every agency]
        examples: [every agency]
      without the document if:
        title: When is the document itself not published?
        x-first: true
        description: The ids of outcomes or coded answers in this review, such as a decision to publish a summary only.
        $ref: '#/$defs/texts'
        examples: ['[improvements]']
      names the reviewer:
        title: Must it name the reviewer?
        x-first: true
        description: Whether the release needs the reviewer’s name.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      stays for:
        title: For how long must it stay public?
        x-first: true
        description: Before then it can only be withdrawn urgently. The rule given here applies, or else the step’s.
        $ref: '#/$defs/amount of days'
        examples: [12 months]
    required: [as]
    allOf:
      - $ref: '#/$defs/rule keys'
    unevaluatedProperties: false

  period report:
    title: The report on a year or quarter
    description: The period that the report covers, and its headings.
    type: object
    properties:
      for each:
        title: Period
        x-first: true
        description: Whether there is a report for each year or each quarter.
        enum: [year, quarter]
        examples: [year]
      year begins:
        title: When does the year begin?
        x-first: true
        description: The first month of the reporting year.
        $ref: '#/$defs/month'
        examples: [April]
      document:
        title: Which document does it become?
        x-first: true
        description: The id of the document that is attached when the report is sent for approval.
        $ref: '#/$defs/text'
        examples: [period-report]
      strapline:
        title: Sentence on the cover
        description: Printed below the title of a yearly report.
        $ref: '#/$defs/text'
        examples: [How we worked together to safeguard children]
      parts:
        title: Parts
        description: The numbered parts in order, by id. Without them, a yearly report groups its headings by what they show.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/period report part'
        examples: ['{ adults: { name: Adults } }']
      counts:
        title: Which reviews do its figures cover?
        x-names: [reviews]
        description: The types of review or matter that are counted. The default is all of them.
        $ref: '#/$defs/texts'
        examples: ['[adult-review]']
      sections:
        title: Headings
        x-first: true
        description: The headings in order, by id.
        type: object
        propertyNames:
          $ref: '#/$defs/id'
        additionalProperties:
          $ref: '#/$defs/period report section'
        examples: ['{ reviews: { name: Reviews, shows: concluded reviews } }']
    required: [for each, year begins, document, sections]
    unevaluatedProperties: false

  period report listing:
    description: A table that is worked out from the partnership’s records.
    enum: [referrals, decisions, timeliness, themes, actions, impact, costs, concluded reviews, open reviews, action taken,
      recommendations not acted on, overdue actions, intended actions, earlier actions, attendance, training, audits, board paper]

  period report part:
    title: A part of a report on a period
    description: A numbered group of headings, which is listed in the contents.
    type: object
    properties:
      name:
        title: Title
        x-first: true
        description: The title, without its number.
        $ref: '#/$defs/text'
        examples: [Actions and money]
      introduction:
        title: Opening sentence
        x-first: true
        description: Printed below the title.
        $ref: '#/$defs/text'
        examples: [We hold reviews to improve practice.]
      about:
        title: Who are its reviews about?
        description: Used in the opening summary, as in “2 about children”.
        $ref: '#/$defs/text'
        examples: [children]
    required: [name]
    unevaluatedProperties: false

  period report section:
    title: A heading of a report on a period
    description: One heading, what is drafted under it and who writes it.
    type: object
    properties:
      name:
        title: Heading
        x-first: true
        description: The heading, without its number.
        $ref: '#/$defs/text'
        examples: [Reviews concluded in the year]
      part:
        title: Which part is it in?
        x-first: true
        description: The id of one of the report’s parts. If there are parts, a heading without one is in the opening summary.
        $ref: '#/$defs/text'
        examples: [adults]
      hint:
        title: Guidance for the author
        x-first: true
        description: Shown while the section is written, and not printed.
        $ref: '#/$defs/text'
        examples: [Say what changed as a result.]
      shows:
        title: What it shows from the records
        x-first: true
        description: The tables that are worked out as at the end of the period.
        anyOf:
          - $ref: '#/$defs/period report listing'
          - type: array
            items:
              $ref: '#/$defs/period report listing'
        examples: ['[concluded reviews]']
      counts:
        title: Which reviews does this section cover?
        x-names: [reviews]
        description: The types of review or matter that are counted here, in place of those of the whole report.
        $ref: '#/$defs/texts'
        examples: ['[adult-review]']
      counts answers to:
        title: Which answers does it count?
        x-names: [coded questions]
        description: The ids of questions with a list of answers. Each becomes a table of the answers given in the period.
        $ref: '#/$defs/texts'
        examples: ['[category]']
      registers:
        title: Which registers does it list?
        x-names: [reviews]
        description: The types of matter that are listed. A yearly report lists only what was approved for that year.
        $ref: '#/$defs/texts'
        examples: ['[risk]']
      written by:
        title: Who usually writes it?
        x-names: [posts, chairs]
        x-first: true
        description: The role that is suggested when the section is requested.
        $ref: '#/$defs/text'
        examples: [business-manager]
      optional:
        title: Can its text be left out?
        x-first: true
        description: Whether the report can be sent for approval without text in this section.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name]
    unevaluatedProperties: false

  report listing:
    description: A part of the case record.
    enum: [case details, family, decision, actions, agencies, decision makers]

  report section:
    title: A heading of a report
    description: One heading, and what is drafted under it.
    type: object
    properties:
      name:
        title: Heading
        x-first: true
        description: The heading, without its number.
        $ref: '#/$defs/text'
        examples: [What happened]
      hint:
        title: Guidance for the author
        x-first: true
        description: Shown while the section is edited, and not printed.
        $ref: '#/$defs/text'
        examples: [Give the facts and context in brief.]
      shows:
        title: What it lists from the record
        x-first: true
        description: 'The tables that are built from the record: case details, family, decision, actions, agencies or decision
          makers.'
        anyOf:
          - $ref: '#/$defs/report listing'
          - type: array
            items:
              $ref: '#/$defs/report listing'
        examples: ['[decision]']
      drafted from:
        title: Which answers is it drafted from?
        x-first: true
        description: The ids of facts and questions. Long answers become text that can be edited, and short ones a table. Answers listed before a question start its box.
        $ref: '#/$defs/texts'
        examples: ['[case-facts]']
      covers:
        title: Which questions does it answer when the report is sent?
        description: The ids of yes or no questions in the step that sends the report. Yes is already selected if the signed-off
          report has this section.
        $ref: '#/$defs/texts'
        examples: ['[what-happened]']
      optional:
        title: Can it be left empty?
        description: Whether the report can be signed off while this section is empty.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
      needs text:
        title: Does it need text as well as its tables?
        description: Whether the section counts as empty until it has text, whatever its tables list.
        $ref: '#/$defs/yes or no'
        examples: ['yes']
    required: [name]
    unevaluatedProperties: false

  document action:
    if:
      required: [attach]
    then:
      properties:
        attach:
          description: The next version of this document is attached.
          $ref: '#/$defs/text'
          examples: [report]
    else:
      if:
        required: [comment on]
      then:
        properties:
          comment on:
            description: The latest version of this document is sent for comment, and a member comments.
            $ref: '#/$defs/text'
            examples: [report]
      else:
        if:
          required: [answer comments on]
        then:
          properties:
            answer comments on:
              description: Every comment on this document is accepted.
              $ref: '#/$defs/text'
              examples: [report]
        else:
          $ref: '#/$defs/report deed'

  report deed:
    if:
      required: [sign off]
    then:
      properties:
        sign off:
          description: The review's report is written and signed off.
          $ref: '#/$defs/text'
          examples: [the report]
        without:
          description: The report's questions that are left unanswered.
          $ref: '#/$defs/texts'
          examples: [learning]
    else:
      $ref: '#/$defs/commissioning deed'

  commissioning deed:
    if:
      required: [candidate]
    then:
      properties:
        candidate:
          description: A candidate for reviewer is recorded under this name. They meet every criterion unless the answers say
            otherwise.
          $ref: '#/$defs/text'
          examples: [ann]
        amount:
          description: The amount in pounds.
          $ref: '#/$defs/bound'
          examples: ['5000']
        answer:
          description: The answer it is done with.
          $ref: '#/$defs/text'
          examples: [return]
        answers:
          description: The answers to its questions.
          type: object
          additionalProperties:
            $ref: '#/$defs/answer'
          examples: ['{ why: Because. }']
        without:
          description: The questions left without an answer.
          $ref: '#/$defs/texts'
          examples: ['[why]']
      required: [amount]
    else:
      if:
        required: [choose]
      then:
        properties:
          choose:
            description: The candidate with this name is appointed to the review.
            $ref: '#/$defs/text'
            examples: [ann]
          reason:
            description: Why they were chosen.
            $ref: '#/$defs/text'
            examples: [Knows the subject best.]
      else:
        if:
          required: [cost]
        then:
          properties:
            cost:
              description: 'An amount is recorded: budget, commitment, invoice or credit.'
              $ref: '#/$defs/text'
              examples: [invoice]
            amount:
              description: The amount in pounds.
              $ref: '#/$defs/bound'
              examples: ['5000']
          required: [amount]
        else:
          if:
            required: [escalate]
          then:
            properties:
              escalate:
                description: The disagreement on this decision is escalated.
                $ref: '#/$defs/text'
                examples: [meet]
              rung:
                description: The number of the rung it goes to. The default is the next.
                $ref: '#/$defs/text'
                examples: ['2']
            allOf:
              - if:
                  required: [present]
                then:
                  $ref: '#/$defs/meeting keys'
          else:
            if:
              required: [held]
            then:
              properties:
                held:
                  description: 'The meetings that bodies held or set, by body: days, each perhaps with “online”.'
                  type: object
                  additionalProperties:
                    $ref: '#/$defs/texts'
                  examples: ['{ board: [2026-04-14, 2026-07-14 online] }']
            else:
              if:
                required: [occasion]
              then:
                properties:
                  occasion:
                    description: This occasion came up.
                    $ref: '#/$defs/text'
                    examples: [course-ended]
                  'on':
                    description: The day it did. The default is today.
                    $ref: '#/$defs/time'
                    examples: ['2026-11-30']
              else:
                if:
                  required: [fulfil]
                then:
                  properties:
                    fulfil:
                      description: 'Duties outside a review that were done or are set, by duty: days.'
                      type: object
                      additionalProperties:
                        $ref: '#/$defs/texts'
                      examples: ['{ scrutiny: [2026-09-30] }']
                else:
                  if:
                    required: [access]
                  then:
                    properties:
                      access:
                        description: An action on access to the case.
                        enum: [asked, given, refused, ended, conflict, conflict ended, declared]
                        examples: [conflict]
                      person:
                        description: Whom it is about.
                        $ref: '#/$defs/text'
                        examples: [director]
                      until:
                        description: The last day, for what is given.
                        $ref: '#/$defs/time'
                        examples: ['2026-06-30']
                      declarations:
                        description: What is declared, by id.
                        $ref: '#/$defs/texts'
                        examples: ['[no-conflict]']
                    required: [person]
                  else:
                    if:
                      required: [add]
                    then:
                      properties:
                        add:
                          description: Items are added to the case's lists, with anything that they need first.
                          anyOf:
                            - enum: [family member, practitioner, promise, subject, urgent concern, recommendation, action,
                                accepted action, completed action, improved result, unchanged result, finding of good practice]
                            - type: array
                              items:
                                enum: [family member, practitioner, promise, subject, urgent concern, recommendation, action,
                                  accepted action, completed action, improved result, unchanged result, finding of good practice]
                          examples: ['[family member, family member]']
                    else:
                      if:
                        required: [contact]
                      then:
                        properties:
                          contact:
                            description: This step is recorded for one person on its list.
                            $ref: '#/$defs/text'
                            examples: [family-told]
                          with:
                            description: Which person on the list. The default is the first.
                            enum: [first, second, third]
                            examples: [second]
                          result:
                            description: What happened. The default is done.
                            enum: [done, declined, could not be reached, decided not to]
                            examples: [declined]
                          note:
                            description: What was said, or the reason.
                            $ref: '#/$defs/text'
                            examples: [A suspect in the investigation.]
                      else: {}
