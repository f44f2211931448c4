# The national core: what the law and national guidance require of every partnership in England, as at 18 December 2026.
# Local choices are marked "not set". Where a source was not checked in full, the rule warns instead of refusing, and
# states its assumption.

partnership: new-partnership
name: New partnership
version: 1
in force from: 2026-04-01
changes: First version, from “The national core for children, adults and domestic abuse deaths”.

documents:
  Children Act: Children Act 2004
  Regulations: Child Safeguarding Practice Review and Relevant Agency (England) Regulations 2018
  Working Together: Working Together to Safeguard Children
  Reporting: “Report a serious child safeguarding incident”, GOV.UK
  Panel: Questions and answers of the Child Safeguarding Practice Review Panel, 2026
  Care Act: Care Act 2014
  Care Act guidance: "Care and support statutory guidance, chapter 14"
  Domestic Violence Act: "Domestic Violence, Crime and Victims Act 2004"
  Domestic abuse guidance: "Domestic abuse related death reviews, statutory guidance, September 2026"
  Suggested practice: Practice suggested in Candour's help

national documents: [Children Act, Regulations, Working Together, Reporting, Panel, Care Act, Care Act guidance, Domestic Violence Act, Domestic abuse guidance]

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: National guidance does not define a working day. Weekends and bank holidays are excluded, and day 1 is the first working day after receipt.

words:
  business unit: Business unit
  statutory review: Statutory review

tags:
  local-authority: the local authority
  health-partner: the health partner
  police: the police
  safeguarding-partner: the safeguarding partners
  business-unit: the business unit
  scrutineer: the scrutineer
  probation: the Probation Service
  outside-partnership: organisations outside the partnership

agencies:
  council: { name: The council, is: [local-authority, safeguarding-partner] }
  care-board: { name: The integrated care board, is: [health-partner, safeguarding-partner] }
  police-force: { name: The police, is: [police, safeguarding-partner] }
  probation-service: { name: The Probation Service, is: probation }
  education: { name: Schools and colleges }
  hospitals: { name: Hospitals }
  general-practice: { name: GP surgeries }
  other-areas: { name: Other areas, is: outside-partnership }

posts:
  business-manager: { name: Business manager, is: business-unit }
  independent-scrutineer: { name: Independent scrutineer, is: scrutineer }
  independent-reviewer: { name: Independent reviewer, per review: yes, rule: NA-C-18 }

national panel: national-panel
outside:
  national-panel: Child Safeguarding Practice Review Panel
  education-secretary: Secretary of State for Education
  ofsted: Ofsted
  home-office: Home Office
  abuse-commissioner: Domestic Abuse Commissioner

facts:
  person-name: { name: Name of the person, takes: short text, means: name of the subject }
  born: { name: Date of birth, takes: date, means: date of birth of the subject }
  nhs-number: { name: NHS number, hint: "It has 10 digits, and helps health services to find their records.", takes: short text, means: NHS number of the subject }
  incident-on: { name: Date of the incident, hint: "If the person died, also give their date of death, even if it is the same day.", takes: date, means: date of the incident, event: the incident happened, not before: born, personal: no }
  council-aware: { name: When the local authority became aware, takes: date and time, means: something else, event: the local authority became aware, not before: incident-on, personal: no }
  abuse: { name: Abuse or neglect, one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }, means: something else, personal: no }
  died: { name: The person died, takes: yes or no, means: whether the subject died, personal: no }
  seriously-harmed:
    name: The person was seriously harmed
    hint: This includes long-term impairment of physical or mental health, or of development. A person who recovers may still have been seriously harmed.
    takes: yes or no
    means: whether the subject was seriously harmed
    personal: no
  place: { name: Where it happened, one of: { our-area: In our area, elsewhere: Elsewhere in England, abroad: Outside England }, means: something else, personal: no }
  lives-here: { name: Normally lives in our area, takes: yes or no, means: something else about the subject, personal: no }
  looked-after: { name: The child was looked after by a local authority, takes: yes or no, means: something else about the subject, personal: no }
  care-leaver: { name: The person was a care leaver, takes: yes or no, means: something else about the subject, personal: no }
  improvements: { name: "The case highlights improvements that are needed, including any identified before", takes: yes or no, means: something else, personal: no }
  recurring-themes: { name: The case highlights recurrent themes, takes: yes or no, means: something else, personal: no }
  working-together: { name: There is concern about how agencies worked together, takes: yes or no, means: something else, personal: no }
  panel-view: { name: The national Panel has concluded that a local review may be more appropriate, takes: yes or no, means: something else, personal: no }
  care-needs: { name: The person is an adult with care and support needs, hint: This applies whether or not the council was meeting those needs., takes: yes or no, means: something else about the subject, personal: no }
  close-person:
    name: The death appears to have resulted from violence, abuse or neglect by a relative, a current or former partner, or a member of the same household
    hint: This can include a death by suicide.
    takes: yes or no
    means: something else about the subject
    personal: no

bodies:
  safeguarding-partners:
    name: Safeguarding partners
    rule: NA-S-01
    says: The local authority, the integrated care board and the police are the safeguarding partners, with an equal duty.
    cites: "Children Act, section 16E"
    level: refuse
    seats:
      local-authority: { name: Local authority, agency: council, deputy: yes }
      health: { name: Health, agency: care-board, deputy: yes }
      police: { name: Police, agency: police-force, deputy: yes }
    chair: not set
    quorum: not set
    recommended quorum: { each of: [local-authority, health-partner, police], online: counts, adopted: no }
    decides by: not set
    agenda:
      action-plans: { name: Progress on action plans, rule: NA-C-31, shows: open actions }
  adults-board:
    name: Safeguarding Adults Board
    rule: NA-S-04
    says: The council, the integrated care board and the police are members of the Safeguarding Adults Board. The council appoints the chair after consulting the other members.
    cites: "Care Act, schedule 2"
    level: refuse
    seats:
      local-authority: { name: Local authority, agency: council, deputy: yes }
      health: { name: Health, agency: care-board, deputy: yes }
      police: { name: Police, agency: police-force, deputy: yes }
    chair: not set
    quorum: not set
    recommended quorum: { each of: [local-authority, health-partner, police], online: counts, adopted: no }
    decides by: not set
    agenda:
      action-plans: { name: Progress on action plans, rule: NA-A-14, shows: open actions }
  community-safety:
    name: Community safety partnership
    rule: NA-S-06
    says: The community safety partnership decides on reviews of domestic abuse deaths.
    cites: "Domestic Violence Act, section 9"
    level: refuse
    seats:
      local-authority: { name: Local authority, agency: council, deputy: yes }
      health: { name: Health, agency: care-board, deputy: yes }
      police: { name: Police, agency: police-force, deputy: yes }
      probation: { name: Probation, agency: probation-service, deputy: yes }
    chair: not set
    quorum: not set
    decides by: not set
  review-panel:
    name: Review panel
    rule: NA-D-09
    seats:
      local-authority: { name: Local authority, agency: council, deputy: yes }
      health: { name: Health, agency: care-board, deputy: yes }
      police: { name: Police, agency: police-force, deputy: yes }
      probation: { name: Probation, agency: probation-service, deputy: yes }
    chair: not set
    quorum: not set
    decides by: not set

duties:
  yearly-report:
    duty: Yearly report published
    who: business-manager
    opens: partners-yearly-report
    rule: NA-C-30
    says: At least every 12 months, the safeguarding partners publish a report on what they have done and how effective it has been.
    cites: "Children Act, section 16G"
    level: remind
    every: 12 months
    from the last time: yes
  scrutiny:
    duty: Arrangements scrutinised
    opens: decision-audit
    who: independent-scrutineer
    rule: NA-C-32
    says: An independent person scrutinises the effectiveness of the safeguarding arrangements.
    cites: "Children Act, section 16G"
    level: inform
    assumed: The law does not say how often. We suggest once in each calendar year, and a longer gap is not late.
    at least: 1
    in each: year
  adults-report:
    duty: Annual report of the Safeguarding Adults Board published
    who: business-manager
    tells: [the council's chief executive and leader, the local policing body, the local Healthwatch, the chair of the health and wellbeing board]
    opens: adults-annual-report
    rule: NA-A-11
    says: The annual report sets out the findings of completed reviews, any ongoing reviews, the action taken on findings and the reasons for any decision not to act on one.
    cites: "Care Act, schedule 2"
    level: inform
    assumed: The law says as soon as is feasible after the end of the financial year. We suggest by the end of December, and a report after that is not late.
    at least: 1
    in each: year

case duties:
  care-death-notice:
    duty: Death of a looked-after child notified
    task: Notify the national Panel of the looked-after child's death
    done: National Panel notified of the looked-after child's death
    who: local-authority
    when: [{ fact: died }, { fact: looked-after }, { any of: [{ fact: abuse, is: neither }, { fact: place, is: elsewhere, if not known: no }] }]
    rule: NA-C-05
    says: The national Panel must be notified within 5 working days when a looked-after child dies, whatever the cause.
    cites: Reporting
    level: refuse
    tells: national-panel
    even when closed: yes
    within: 5 working days
    closed office days count: yes
    of: council-aware
  care-leaver-notice:
    duty: Death of a care leaver notified
    task: Notify the Secretary of State and Ofsted of the care leaver's death
    done: Secretary of State and Ofsted notified of the care leaver's death
    who: local-authority
    when: [{ fact: died }, { fact: care-leaver }, { born: born, on: incident-on, under age: 25, words: The person was under 25 }]
    rule: NA-C-06
    says: The death of a care leaver under 25 is notified to the Secretary of State and Ofsted.
    cites: Working Together, chapter 5
    level: warn
    assumed: This is expected by guidance but not required by law. There is no deadline.
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: Guidance does not set a deadline.
  family-promises:
    duty: Promises to the family kept
    task: Keep a promise to the family
    done: Promises to the family kept
    who: business-manager
    for each: promise
    rule: NA-C-22
    even when closed: yes
    set by case: The date is agreed with the family.

papers:
  rapid-review-drafts:
    name: Drafts of the review report
    review: rapid-review
    rule: NA-C-21
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: safeguarding-partners }, { who: business-manager }, { who: independent-reviewer }]
  adult-review-drafts:
    name: Drafts of the review report
    review: adult-review
    rule: NA-A-03
    drawn from: draft-report
    draft until: report-sign-off
    seen by: [{ who: adults-board }, { who: business-manager }, { who: independent-reviewer }]
  joint-review-drafts:
    name: Drafts of the joint report
    review: adult-review
    rule: SP-G-03
    drawn from: joint-report
    draft until: joint-sign-off
    seen by: [{ who: adults-board }, { who: business-manager }]
  domestic-abuse-review-drafts:
    name: Drafts of the review report
    review: domestic-abuse-review
    rule: NA-D-09
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: community-safety }, { who: review-panel }, { who: business-manager }, { who: independent-reviewer }]

reviews:
  rapid-review:
    name: Rapid review of a child's case
    concept: rapid review
    measured by: [decision, outcome-sent]
    rule: NA-C-10
    says: A rapid review follows every serious incident notification, and is only held where there has been a notification.
    cites: Panel
    level: refuse
    for: { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }
    otherwise: For the death of a care leaver, use the notice of a death. Refer any other adult's case for a safeguarding adults review.
    tests:
      serious-incident:
        name: Serious incident
        rule: NA-C-01
        says: The local authority notifies the national Panel when a child died or was seriously harmed in its area, or abroad while normally living there, and abuse or neglect is known or suspected.
        cites: "Children Act, section 16C"
        level: refuse
        strength: must meet
        all of:
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
          - any of:
              - { fact: place, is: our-area }
              - all of: [{ fact: place, is: abroad }, { fact: lives-here }]
    referral:
      event: the case was referred
      rule: NA-C-33
      says: Anyone who works with children should inform the safeguarding partners of any incident that may need a review.
      cites: Working Together, chapter 5
      level: warn
      assumed: Anyone in an agency can make a referral.
      facts: [person-name, born, nhs-number, incident-on, council-aware, abuse, died, seriously-harmed, place, lives-here, looked-after]
      warnings:
        - when: { fact: place, is: elsewhere }
          advice: The incident was elsewhere in England, so that area normally leads the review. If you are making the referral, you can still send it to us. Say where it happened, and tell that area’s safeguarding partnership too. Our own deadlines start unless our business unit takes it as a “Review led by another area”.
          rule: NA-C-11
          says: The area where the incident happened notifies the national Panel and leads the rapid review, working with the child's home area.
          cites: Panel
          level: warn
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication]
    steps:
      panel-notified:
        duty: National Panel notified
        task: Notify the national Panel
        done: National Panel notified
        event: the national Panel was notified
        who: local-authority
        milestone: Notification
        rule: NA-C-01
        tells: [national-panel, safeguarding-partners]
        asks:
          panel-reference: { name: The national Panel's reference, hint: It is printed on the report and covering letter., takes: short text }
        limits:
          - rule: NA-C-02
            says: The local authority must notify the national Panel within 5 working days of becoming aware of the incident.
            cites: Reporting
            level: remind
            within: 5 working days
            closed office days count: yes
            of: council-aware
      agency-facts:
        duty: Agency returns
        task: Send your agency's return
        done: Return received
        who: each involved agency
        guidance: ["Say what your agency knows about the child and family. Reply even if you hold no information."]
        stage: Agency returns
        needed until: decision
        rule: NA-C-29
        says: The safeguarding partners can request information for a review from any person or organisation, and they must provide it.
        cites: "Children Act, section 16H"
        level: remind
        answers: { given: Information provided, nothing-held: No information held }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files, or both.", takes: text, means: involvement of the agency, for: given }
        set by case: The law does not set a deadline. The partnership sets its own.
      decision:
        decision: Rapid review decision
        task: Record the decision
        done: Decision recorded
        event: the decision was made
        who: safeguarding-partners
        guidance:
          - "Also consider any concern about one agency's actions, a lack of agency involvement, the involvement of several areas, or an institutional setting."
          - "Discuss the children's safety, the learning so far and your view on a national review. These are written in the report."
        stage: Decision
        clock: Report due with the national Panel
        milestone: Decision
        after: [panel-notified]
        rule: NA-C-10
        options:
          local-review: { name: Local child safeguarding practice review, called: Local child safeguarding practice review, counts as: statutory-review, leads to: child review }
          other-learning: { name: Alternative learning review, called: Alternative learning review, counts as: learning-review }
          none: { name: No further review, counts as: no-further-action }
        if they disagree: not set
        limits:
          - rule: NA-C-12
            says: The rapid review must be completed within 15 working days and sent to the national Panel immediately.
            cites: Panel
            level: remind
            assumed: The days run from the referral, when the safeguarding partners become aware. Some partnerships count from the notification.
            within: 15 working days
            closed office days count: yes
            of: referral
        asks:
          improvements:
            rule: NA-C-15
            says: The safeguarding partners must take into account any improvements needed, recurrent themes, concerns about how agencies worked together and the view of the national Panel.
            cites: "Regulations, regulation 11"
            level: refuse
          recurring-themes: { rule: NA-C-15 }
          working-together: { rule: NA-C-15 }
          panel-view: { rule: NA-C-15 }
          what-happened:
            name: Briefly, what happened?
            replaced by: the report
            takes: text
            means: account of what happened
            rule: NA-C-14
            says: A rapid review records the facts, immediate safeguarding arrangements, any immediate learning and the reasons for the decision.
            cites: Panel
            level: warn
            assumed: These questions follow the national Panel's 2019 guidance. They have not been checked against its June 2025 guidance.
          safe-now: { name: What immediate safeguarding arrangements are in place for everyone involved?, takes: text, means: how people are being kept safe, rule: NA-C-14, replaced by: the report }
          learnt: { name: "What learning has been identified, and how will it be shared?", takes: text, rule: NA-C-14, replaced by: the report }
          reasons: { name: What are the reasons for the decision?, takes: text, means: reasons for the decision, rule: NA-C-14 }
      outcome-sent:
        duty: Outcome sent to the national Panel
        task: Send the outcome to the national Panel
        done: Outcome sent to the national Panel
        event: the outcome was sent to the national Panel
        who: business-manager
        guidance: ["Send the report with its covering letter as soon as it is signed off."]
        stage: Decision
        clock: Report due with the national Panel
        after: [decision]
        rule: NA-C-12
        tells: national-panel
        set by case: Immediately. No number of days is specified.
      other-learning-held:
        duty: Alternative learning review completed
        task: Complete the alternative learning review
        done: Alternative learning review completed
        who: business-manager
        stage: Review
        after: [{ decision: other-learning }]
        rule: SP-G-04
        says: A case stays open until its alternative learning review is complete.
        cites: Suggested practice
        level: remind
        set by case: The policy does not set a deadline.
      reviewer-appointed:
        duty: Reviewer appointed
        task: Appoint a reviewer
        done: Reviewer appointed
        who: safeguarding-partners
        appoints: independent-reviewer
        stage: Review
        after: [{ decision: local-review }]
        rule: NA-C-18
        says: The safeguarding partners appoint the reviewer.
        cites: "Regulations, regulation 12"
        level: refuse
        set by case: The law does not set a deadline.
      family-invited:
        duty: Family told and invited to take part
        task: Tell the family and invite them to take part
        done: Family told and invited to take part
        who: business-manager
        guidance: ["Add a note of anything that they contribute."]
        for each: family member
        stage: Review
        after: [{ decision: local-review }]
        rule: NA-C-22
        says: Families, including surviving children, and practitioners are invited to contribute to the review.
        cites: Working Together, chapter 5
        level: warn
        assumed: This comes from an earlier edition of the guidance, as quoted in partnerships' own policies. The family is also shown the report and told the publication date.
        set by case: Guidance does not set a deadline.
      family-contact-named: { duty: Family contact named, task: Name the lead contact for the family, done: Family contact named, who: business-manager, after: [{ decision: local-review }], rule: NA-C-22, makes: family contact }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: business-manager, after: [{ decision: local-review }], rule: NA-C-22, for each: practitioner, guidance: ["Add a note of anything that they contribute."] }
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: business-manager
        stage: Review
        after: [{ decision: local-review }]
        rule: NA-C-21
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: NA-C-21
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [safeguarding-partners]
        set by case: The policy does not set a deadline.
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: business-manager
        stage: Review
        after: [terms-drafted]
        rule: NA-C-29
        needed until: report-sign-off
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: NA-C-29
        needed until: report-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: NA-C-29
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the child seen?" }
        set by case: The date is given in the request.
        day set by: business-manager
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: independent-reviewer
        stage: Review
        after: [reviewer-appointed]
        rule: NA-C-21
        asks:
          review-report:
            name: Review report
            takes: document
            rule: NA-C-21
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [safeguarding-partners, each involved agency]
        set by case: The date is agreed with the author.
        day set by: business-manager
      report-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: safeguarding-partners
        stage: Review
        after: [draft-report]
        rule: NA-C-21
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: NA-C-21, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: NA-C-21 }
          required-content: { name: Does the report summarise the recommended improvements and analyse any systemic or underlying reasons?, takes: yes or no, personal: no, for: signed-off, must be: yes, rule: NA-C-21 }
        set by case: The policy does not set a deadline.
      report:
        duty: Report completed
        task: Complete the report
        done: Report completed
        event: the report was completed
        who: business-manager
        done with: report-sign-off
        stage: Review
        after: [reviewer-appointed, { report-sign-off: signed-off }]
        rule: NA-C-21
        says: The report must include a summary of the recommended improvements and an analysis of any systemic or underlying reasons.
        cites: "Regulations, regulation 15"
        level: refuse
        set by case: In time for publication.
      report-sent:
        duty: Report sent to the Secretary of State and the national Panel
        task: Send the report to the Secretary of State and the national Panel
        done: Report sent to the Secretary of State and the national Panel
        event: the report was sent
        who: business-manager
        guidance: ["Allow at least 7 working days between sending the report and publishing it."]
        stage: Publication
        milestone: To Panel
        after: [report]
        rule: NA-C-25
        says: The report must be sent to the Secretary of State and the national Panel at least 7 days before publication.
        cites: "Regulations, regulation 16"
        level: refuse
        tells: [education-secretary, national-panel]
        limits:
          - { rule: NA-C-25, at least: 7 days, before: publication }
          - rule: NA-C-26
            says: Guidance says the report should be sent at least 7 working days before publication.
            cites: Working Together, chapter 5
            level: warn
            assumed: Allowing 7 working days meets both requirements.
            at least: 7 working days
            closed office days count: yes
            before: publication
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: business-manager, after: [report], rule: NA-C-22, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: business-manager, after: [report], rule: NA-C-22, for each: family member }
      action-plan: { duty: Action plan agreed, task: Agree the action plan, done: Action plan agreed, who: business-manager, after: [report], rule: NA-C-31, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ action-plan: agreed }], rule: NA-C-31, reports on actions: yes, tells: safeguarding-partners, limits: [{ every: 3 months, of: action-plan }] }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: NA-C-31, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: safeguarding-partners, rule: NA-C-31, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: NA-C-31 } } }
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        event: the report was published
        who: business-manager
        stage: Publication
        clock: Publication due
        milestone: Publish
        after: [report-sent]
        publishes: { as: review, document: review-report, without the document if: [improvements], stays for: 12 months, rule: NA-C-28 }
        rule: NA-C-27
        says: The report must be published unless the safeguarding partners consider it inappropriate. In that case, they must publish any information about the improvements that they consider appropriate.
        cites: "Children Act, section 16F"
        level: refuse
        answers: { report: The report, improvements: The improvements only }
        asks:
          why-not: { name: Why is it inappropriate to publish the report?, takes: text, for: improvements, rule: NA-C-27 }
        limits:
          - rule: NA-C-24
            says: A local review should be completed and published within 6 months.
            cites: Working Together, chapter 5
            level: remind
            assumed: The 6 months run from the decision to hold the review.
            within: 6 months
            of: decision
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: local-authority
        guidance: ["Contact the safeguarding partners for the area where the child normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: lives-here }], if not known: no }
        even when closed: yes
        rule: NA-C-04
        says: Where appropriate, the local authority tells the safeguarding partners of another area within 5 working days of becoming aware of the incident.
        cites: Reporting
        level: remind
        answers: { told: They have been told, not-needed: They do not need to be told }
        asks:
          home-area: { name: Which area did you tell?, takes: short text, means: name of another area, for: told, rule: NA-C-04 }
          why-not-told: { name: Why do they not need to be told?, takes: text, for: not-needed, rule: NA-C-04 }
        within: 5 working days
        closed office days count: yes
        of: council-aware
    report:
      name: Rapid review report
      to: national-panel
      address: Mailbox.NationalReviewPanel@education.gov.uk
      their reference: panel-reference
      decided at: decision
      sent at: outcome-sent
      key events in: what-happened
      summary: [abuse]
      labels:
        looked-after: Looked after by a local authority
        learnt: Learning, and how it will be shared
      sections:
        case-details:
          name: Case details
          shows: case details
          drafted from: [incident-on, council-aware]
        child-and-family:
          name: The child and family
          shows: family
          drafted from: [looked-after]
        what-happened:
          name: What happened
          hint: Give the facts and their context in brief. Do not include a long chronology.
          drafted from: [died, seriously-harmed, abuse, what-happened]
        immediate-safety:
          name: Immediate safety
          hint: Bring what the referral said up to date.
          drafted from: [present-safety, safe-now]
        daily-life:
          name: The child's daily life, voice and identity
          hint: Describe the child's daily life, what they said or showed, and how their identity affected their experience.
          optional: yes
        analysis:
          name: Analysis
          hint: Explain why things happened as they did. Include good practice and any themes from earlier reviews.
          optional: yes
        learning:
          name: Learning so far
          hint: Agreed actions are listed automatically.
          shows: actions
          drafted from: [learnt]
        local-review:
          name: Decision on a local review
          hint: Say whether the criteria are met and why, and what more could be learnt or why nothing more can be.
          shows: decision
          drafted from: [improvements, recurring-themes, working-together, panel-view, reasons]
        national-review:
          name: View on a national review
          hint: Say whether the case raises issues that are complex or of national importance, and why.
        agencies:
          name: Agencies
          hint: Explain why any agency that would be expected to contribute did not.
          shows: agencies
        who-decided:
          name: Who decided
          shows: decision makers

  death-notice:
    name: Notice of the death of a looked-after child or a care leaver
    concept: notice of a death
    rule: NA-C-05
    for: [{ fact: died }, { any of: [{ fact: looked-after }, { fact: care-leaver }] }]
    otherwise: Refer any other child's case for a rapid review, and any other adult's case for a safeguarding adults review.
    tests:
      looked-after-child:
        name: Death of a looked-after child
        rule: NA-C-05
        strength: mandatory
        all of: [{ fact: died }, { fact: looked-after }]
      care-leaver:
        name: Death of a care leaver
        rule: NA-C-06
        strength: have regard
        all of: [{ fact: died }, { fact: care-leaver }]
    referral:
      rule: NA-C-05
      facts: [person-name, born, incident-on, council-aware, abuse, died, place, looked-after, care-leaver]
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }

  adult-review:
    name: Safeguarding adults review
    concept: adult review
    measured by: [decision]
    rule: NA-A-03
    says: The Board may review any case involving an adult with care and support needs.
    cites: "Care Act, section 44"
    level: refuse
    for: { born: born, on: incident-on, from age: 18, words: The person was an adult, if not known: yes }
    otherwise: Refer a child's case for a rapid review.
    tests:
      must-review:
        name: Duty to hold a review
        rule: NA-A-01
        says: The Board must hold a review if an adult with care and support needs has died as a result of abuse or neglect, or is alive and has experienced serious abuse or neglect, and there is concern about how agencies worked together.
        cites: "Care Act, section 44"
        level: refuse
        strength: must meet
        all of:
          - { fact: care-needs }
          - { fact: working-together }
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
    referral:
      event: the case was referred
      rule: NA-A-10
      says: Tell the board about any case that may need a safeguarding adults review.
      cites: "Care Act, section 44"
      level: warn
      assumed: Anyone in an agency can make a referral. We found no national referral form or notification requirement for adults' cases.
      facts: [person-name, born, nhs-number, incident-on, abuse, died, seriously-harmed, care-needs, working-together, lives-here]
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        present-safety: { name: "How is anyone who may still be at risk being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication]
    steps:
      agency-facts:
        duty: Agency returns
        task: Send your agency's return
        done: Return received
        who: each involved agency
        guidance: ["Say what your agency knows about the adult. Reply even if you hold no information."]
        stage: Agency returns
        needed until: decision
        rule: NA-A-04
        says: Members of the Board must co-operate with the review.
        cites: "Care Act, section 44"
        level: remind
        answers: { given: Information provided, nothing-held: No information held }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files, or both.", takes: text, means: involvement of the agency, for: given }
        set by case: The law does not set a deadline. The partnership sets its own.
      decision:
        decision: Safeguarding adults review decision
        task: Record the decision
        done: Decision recorded
        event: the decision was made
        who: adults-board
        stage: Decision
        rule: NA-A-01
        options:
          adult-review: { name: Safeguarding adults review, counts as: statutory-review, leads to: adult review }
          joint-review: { name: Joint review with the domestic abuse review, when: { fact: died }, rule: SP-G-03, counts as: [statutory-review, joint-review], leads to: adult review }
          none:
            name: No review
            when: { none of: { all of: [{ fact: care-needs }, { fact: working-together }, { fact: abuse, is: [known, suspected] }, { any of: [{ fact: died }, { fact: seriously-harmed }] }] } }
            counts as: no-further-action
        if they disagree: not set
        set by case: The law does not set a deadline. The partnership sets its own.
        asks:
          care-needs: { rule: NA-A-01, newly required: yes }
          working-together: { rule: NA-A-01, newly required: yes }
          died: { rule: NA-A-01, newly required: yes }
          seriously-harmed: { rule: NA-A-01, newly required: yes }
          abuse: { rule: NA-A-01, newly required: yes }
          reasons: { name: What are the reasons for the decision?, takes: text, means: reasons for the decision, rule: NA-A-01 }
      reviewer-appointed:
        duty: Reviewer appointed
        task: Appoint a reviewer
        done: Reviewer appointed
        who: adults-board
        appoints: independent-reviewer
        stage: Review
        after: [{ decision: adult-review }]
        rule: NA-A-07
        says: The reviewer should be independent of the case and of the agencies involved.
        cites: Care Act guidance
        level: warn
        assumed: This is based on the guidance as quoted in boards' own policies.
        asks:
          independent: { name: Is the reviewer independent of the case and the agencies involved?, takes: yes or no, personal: no, must be: yes, rule: NA-A-07 }
        set by case: The law does not set a deadline.
      family-invited:
        duty: Adult or family informed and invited to take part
        task: Invite the adult or family to take part
        done: Adult or family invited to take part
        who: business-manager
        guidance: ["Add a note of anything that they contribute."]
        for each: family member
        stage: Review
        after: [{ decision: adult-review }]
        rule: NA-A-08
        says: The adult or their family is informed and invited to take part, with an advocate if they need one.
        cites: Care Act guidance
        level: warn
        assumed: This is based on the guidance as quoted in boards' own policies.
        set by case: Guidance does not set a deadline.
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: business-manager, after: [{ decision: adult-review }], rule: NA-A-14, for each: practitioner, guidance: ["Add a note of anything that they contribute."] }
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: business-manager
        stage: Review
        after: [{ decision: adult-review }]
        rule: NA-A-03
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: NA-A-03
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [adults-board]
        set by case: The policy does not set a deadline.
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: business-manager
        stage: Review
        after: [terms-drafted]
        rule: NA-A-04
        needed until: report-sign-off
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: NA-A-04
        needed until: report-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: NA-A-04
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the adult seen?" }
        set by case: The date is given in the request.
        day set by: business-manager
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: independent-reviewer
        stage: Review
        after: [reviewer-appointed]
        rule: NA-A-03
        asks:
          review-report:
            name: Review report
            takes: document
            rule: NA-A-03
            template: [Introduction and method, About the person, What happened and why, Views of the family and practitioners, Findings, Good practice, Recommendations]
            comments from: [adults-board, each involved agency]
        set by case: The date is agreed with the author.
        day set by: business-manager
      report-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: adults-board
        stage: Review
        after: [draft-report]
        rule: NA-A-03
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: NA-A-03, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: NA-A-03 }
        set by case: The policy does not set a deadline.
      report:
        duty: Report completed
        task: Complete the report
        done: Report completed
        event: the report was completed
        who: business-manager
        done with: report-sign-off
        stage: Review
        clock: Report due
        milestone: Report
        after: [reviewer-appointed, { report-sign-off: signed-off }]
        rule: NA-A-09
        says: The aim is to complete the review within 6 months. Reasons should be given if it takes longer.
        cites: Care Act guidance
        level: remind
        assumed: The 6 months run from the decision to hold the review.
        limits: [{ rule: NA-A-09, within: 6 months, of: decision, target: yes }]
      joint-report:
        duty: Joint report submitted
        task: Submit the joint report for sign-off
        done: Joint report submitted
        who: business-manager
        guidance: ["The terms of reference, family contact, drafting and publication are tasks of the domestic abuse review. Open that review in this case if it is not there yet.", "Attach its report here before it is published."]
        stage: Review
        after: [{ decision: joint-review }]
        rule: SP-G-03
        says: An adult's death can be reviewed jointly with the domestic abuse review. The report is drafted once, in that review. The adult's review keeps its own sign-off and action plan.
        cites: Suggested practice, Cases that cross a boundary
        level: refuse
        asks:
          joint-review-report: { name: Joint review report, takes: document, rule: SP-G-03, comments from: [adults-board, each involved agency] }
        clock: Report due
        limits: [{ rule: NA-A-09, within: 6 months, of: decision, target: yes }]
      joint-sign-off:
        decision: Sign-off of the joint report
        task: Sign off the joint report
        done: Sign-off decision recorded
        who: adults-board
        stage: Review
        after: [joint-report]
        rule: SP-G-03
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [joint-report] } }
        if they disagree: not set
        asks:
          joint-review-report: { name: Joint review report, takes: document, rule: SP-G-03, signs off: joint-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: SP-G-03 }
        set by case: The policy does not set a deadline.
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: business-manager, after: [report], rule: NA-A-08, for each: family member }
      action-plan: { duty: Action plan agreed, task: Agree the action plan, done: Action plan agreed, who: business-manager, after one of: [report, joint-sign-off], rule: NA-A-14, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ action-plan: agreed }], rule: NA-A-14, reports on actions: yes, tells: adults-board, limits: [{ every: 3 months, of: action-plan }] }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: NA-A-14, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: adults-board, rule: NA-A-14, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: NA-A-14 } } }
      publication-decision:
        duty: Decision on publication
        task: Decide whether to publish the report
        done: Decision on publication recorded
        who: adults-board
        guidance: ["The findings go in the Board's annual report, whether or not the review is published."]
        after: [report]
        rule: NA-A-13
        answers: { publish: Publish the report, withhold: Do not publish it }
        set by case: The law does not set a deadline.
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: business-manager, after: [{ publication-decision: publish }], rule: NA-A-08, for each: family member }
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        who: business-manager
        stage: Publication
        after: [{ publication-decision: publish }]
        rule: NA-A-13
        publishes: { as: review, document: review-report }
        set by case: The law does not set a deadline.
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: business-manager
        guidance: ["Contact the Safeguarding Adults Board for the area where the adult normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: lives-here }], if not known: no }
        even when closed: yes
        rule: SP-G-02
        says: When the person normally lives in another area, that area is told of the referral.
        cites: Suggested practice, Cases that cross a boundary
        level: remind
        answers: { told: They have been told, not-needed: They do not need to be told }
        asks:
          home-area: { name: Which area did you tell?, takes: short text, means: name of another area, for: told, rule: SP-G-02 }
          why-not-told: { name: Why do they not need to be told?, takes: text, for: not-needed, rule: SP-G-02 }
        set by case: No deadline is set.

  domestic-abuse-review:
    name: Domestic abuse related death review
    concept: domestic abuse death review
    measured by: [decision]
    rule: NA-S-06
    for: [{ fact: died }, { born: born, on: incident-on, from age: 16, words: The person was 16 or over, if not known: yes }]
    otherwise: Refer a child's case for a rapid review. If an adult has not died, refer their case for a safeguarding adults review.
    tests:
      domestic-abuse-death:
        name: Domestic abuse related death
        rule: NA-D-01
        says: The death of a person aged 16 or over has, or appears to have, resulted from violence, abuse or neglect by a relative, a current or former partner, or a member of the same household.
        cites: "Domestic Violence Act, section 9"
        level: refuse
        strength: must meet
        all of:
          - { fact: died }
          - { fact: close-person }
          - { born: born, on: incident-on, from age: 16, words: The person was 16 or over }
    referral:
      event: the death was referred
      rule: NA-D-04
      says: The police inform the community safety partnership of the death in writing.
      cites: Domestic abuse guidance
      level: warn
      assumed: This comes from the 2016 guidance. Other agencies can also make a referral.
      facts: [person-name, born, nhs-number, incident-on, died, close-person]
      warnings:
        - when: { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: no }
          advice: The person was a child, so our local authority may also have to notify the national Panel. This type of review has no task for that notification. Refer the case for a rapid review too.
          rule: NA-C-01
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        present-safety: { name: "How is anyone who may still be at risk being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Scoping, Decision, Review, Publication]
    steps:
      scoping:
        duty: Scoping review completed
        task: Complete the scoping review
        done: Scoping review completed
        event: the scoping review was completed
        who: business-manager
        guidance: ["Identify the agencies involved and any other reviews of the death."]
        stage: Scoping
        rule: NA-D-05
        says: A scoping review is carried out first. It identifies early learning, the agencies involved, any other reviews and the family's views.
        cites: Domestic abuse guidance
        level: warn
        assumed: This is based on the headings of the guidance only. No deadline is set.
        asks:
          early-learning: { name: What early learning has been identified?, takes: text, rule: NA-D-05 }
          family-view: { name: What are the family's views?, takes: text, rule: NA-D-05 }
        set by case: The partnership sets its own deadline.
      decision:
        decision: Decision on a full review
        task: Record the decision
        done: Decision recorded
        event: the decision was made
        who: community-safety
        stage: Decision
        clock: Decision due
        milestone: Decision
        after: [scoping]
        rule: NA-S-06
        options:
          full-review: { name: Full review, counts as: statutory-review, leads to: domestic abuse death review }
          none: { name: No full review, counts as: no-further-action }
        if they disagree: not set
        limits:
          - rule: NA-D-07
            says: The decision is made within a month.
            cites: Domestic abuse guidance
            level: remind
            assumed: The 2016 guidance allows one month from the referral. The 2026 guidance may set a different deadline.
            within: 1 month
            of: referral
        asks:
          close-person: { rule: NA-D-01, newly required: yes }
          reasons: { name: What are the reasons for the decision?, takes: text, means: reasons for the decision, rule: NA-D-05 }
      home-office-told:
        duty: Home Office notified of the decision
        task: Notify the Home Office of the decision
        done: Home Office notified of the decision
        who: business-manager
        stage: Decision
        after: [decision]
        rule: NA-D-13
        says: The Home Office is notified of the decision on whether to hold a review.
        cites: Domestic abuse guidance
        level: warn
        assumed: We could not find a source that confirms this.
        tells: home-office
        set by case: We found no deadline in the guidance.
      family-invited: { duty: Family told and invited to contribute, task: Tell the family and invite them to contribute, done: Family told and invited to contribute, who: business-manager, after: [{ decision: full-review }], rule: NA-D-09, for each: family member, guidance: ["Add a note of anything that they contribute."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: business-manager, after: [{ decision: full-review }], rule: NA-D-09, for each: practitioner, guidance: ["Add a note of anything that they contribute."] }
      chair-appointed:
        duty: Independent chair appointed
        task: Appoint the independent chair
        done: Independent chair appointed
        who: business-manager
        appoints: independent-reviewer
        stage: Review
        after: [{ decision: full-review }]
        rule: NA-D-09
        set by case: Guidance does not set a deadline.
      panel-meets:
        duty: Review panel meeting
        task: Hold a meeting of the review panel
        done: Review panel met
        guidance: ["Review the progress, consider any drafts, and agree what must be done before the next meeting."]
        who: business-manager
        met by: meeting of review-panel
        any number of times: yes
        after: [{ decision: full-review }]
        rule: NA-D-09
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: business-manager
        stage: Review
        after: [{ decision: full-review }]
        rule: NA-D-09
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: NA-D-09
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [community-safety, review-panel]
        set by case: The policy does not set a deadline.
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: business-manager
        stage: Review
        after: [terms-drafted]
        rule: NA-D-09
        needed until: report-sign-off
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: NA-D-09
        needed until: report-sign-off
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: NA-D-09
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the person seen?" }
        set by case: The date is given in the request.
        day set by: business-manager
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        who: independent-reviewer
        stage: Review
        after: [chair-appointed]
        rule: NA-D-09
        asks:
          review-report:
            name: Review report
            takes: document
            rule: NA-D-09
            template: [Introduction and method, About the person, What happened and why, Views of the family and practitioners, Findings, Good practice, Recommendations]
            comments from: [community-safety, review-panel, each involved agency]
          review-summary:
            name: Summary report
            takes: document
            template: [Why the review was held, What was found, What will change]
            comments from: [community-safety, review-panel]
        set by case: The date is agreed with the author.
        day set by: business-manager
      report-sign-off:
        decision: Sign-off of the report
        task: Sign off the report
        done: Sign-off decision recorded
        who: community-safety
        stage: Review
        after: [draft-report]
        rule: NA-D-09
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: NA-D-09, signs off: draft-report }
          review-summary: { name: Summary report, takes: document, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: NA-D-09 }
        set by case: The policy does not set a deadline.
      report:
        duty: Report completed
        task: Complete the report
        done: Report completed
        event: the report was completed
        who: business-manager
        done with: report-sign-off
        stage: Review
        clock: Report due
        milestone: Report
        after: [{ decision: full-review }, chair-appointed, { report-sign-off: signed-off }]
        rule: NA-D-09
        says: An independent chair and a panel carry out the review, and family and friends are central to it.
        cites: Domestic abuse guidance
        level: warn
        assumed: This is based on the guidance as quoted in councils' own policies.
        limits:
          - rule: NA-D-08
            says: The review should be completed within 6 months.
            cites: Domestic abuse guidance
            level: remind
            assumed: The 2016 guidance allows 6 months from the decision. The 2026 guidance may set a different deadline.
            within: 6 months
            of: decision
      commissioner-told:
        duty: Report sent to the Domestic Abuse Commissioner
        task: Send the report to the Domestic Abuse Commissioner
        done: Report sent to the Domestic Abuse Commissioner
        who: business-manager
        guidance: ["If the report is changed after you have sent it, send the Commissioner the final version too."]
        stage: Review
        after: [report]
        rule: NA-D-11
        says: The report must be sent to the Domestic Abuse Commissioner as soon as reasonably practicable.
        cites: "Domestic Violence Act, section 9"
        level: remind
        tells: abuse-commissioner
        set by case: As soon as reasonably practicable.
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: business-manager, after: [report], rule: NA-D-09, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: business-manager, after: [home-office-reply], rule: NA-D-09, for each: family member }
      action-plan: { duty: Action plan agreed, task: Agree the action plan, done: Action plan agreed, who: business-manager, after: [report], rule: NA-D-09, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ action-plan: agreed }], rule: NA-D-09, reports on actions: yes, tells: community-safety, limits: [{ every: 3 months, of: action-plan }] }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: business-manager, rule: NA-D-09, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: community-safety, rule: NA-D-09, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: NA-D-09 } } }
      sent-to-home-office:
        duty: Report sent to the Home Office
        task: Send the report to the Home Office
        done: Report sent to the Home Office
        event: the report was sent to the Home Office
        who: business-manager
        guidance: ["Send the signed-off report securely, then record it here. Candour does not send it for you. It cannot be published until the Home Office has replied."]
        stage: Review
        after: [report]
        rule: NA-D-10
        says: The Home Office quality assures the report before it is published.
        cites: Domestic abuse guidance
        level: warn
        assumed: This is based on the guidance as quoted in councils' own policies.
        tells: home-office
        set by case: We found no deadline in the guidance.
      home-office-reply:
        endorsement: Home Office's reply
        task: Record the Home Office's reply
        done: Home Office's reply recorded
        event: the Home Office replied
        on: report-sign-off
        who: home-office
        stage: Review
        after: [sent-to-home-office]
        rule: NA-D-10
        outcomes:
          publish: { name: Publish, then: goes on }
          amend: { name: "Amend, then publish", then: goes on, needs a new version: yes }
          resubmit: { name: Resubmit, then: goes back, reopens: [draft-report], the rest stands: yes }
        silence means: waits
        asks:
          home-office-letter: { name: Home Office's letter, takes: document }
      publication:
        duty: Report and summary published
        task: Publish the report and summary
        done: Report and summary published
        event: the report was published
        who: business-manager
        stage: Publication
        after: [report-sign-off, home-office-reply]
        publishes: { as: review, document: review-report }
        rule: NA-D-12
        says: The report and summary are anonymised before publication.
        cites: Domestic abuse guidance
        level: warn
        assumed: This is based on the guidance as quoted in councils' own policies.
        asks:
          no-names: { name: Have the report and summary been anonymised?, takes: yes or no, personal: no, must be: yes, rule: NA-D-12 }
        set by case: We found no deadline in the guidance.

  led-elsewhere:
    name: Review led by another area
    concept: review led by another area
    rule: SP-G-01
    says: When another area leads a review, we gather our agencies' returns, reply to that area and follow up our own actions.
    cites: Suggested practice, Cases that cross a boundary
    level: refuse
    referral:
      rule: SP-G-01
      by: business-manager
      facts: [person-name, born, nhs-number, incident-on, council-aware, abuse, died, place, looked-after, care-leaver]
      warnings:
        - when: { all of: [{ none of: [{ fact: place, is: elsewhere }] }, { born: born, on: incident-on, under age: 18, words: The person was a child }], if not known: yes }
          advice: If this is a child's case and the incident was not elsewhere in England, our local authority may still have to notify the national Panel. This type of review has no task for that notification.
          rule: NA-C-11
      asks:
        lead-area: { name: Which area leads the review?, takes: short text, means: name of another area, rule: SP-G-01 }
        lead-reference: { name: That area's reference, takes: short text, means: reference number of someone in the case }
        reply-due: { name: When is our reply due?, hint: "If that area has not given a date, enter the date you are aiming for.", takes: date, personal: no, rule: SP-G-01 }
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
    stages: [Agency returns, Reply, Local actions]
    steps:
      local-returns:
        duty: Agency returns
        task: Send your agency's return
        done: Return received
        who: each involved agency
        guidance: ["Another area leads this review, and your return may be shared with it. Reply even if you hold no information."]
        stage: Agency returns
        rule: SP-G-01
        answers: { given: Information provided, nothing-held: No information held }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files, or both.", takes: text, means: involvement of the agency, for: given }
        by: { answer: reply-due }
      reply-sent:
        duty: Reply sent to the lead area
        task: Send our reply to the lead area
        done: Reply sent to the lead area
        who: business-manager
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: business-manager, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: business-manager, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  partners-yearly-report:
    name: Safeguarding partners' yearly report
    concept: report
    rule: NA-C-30
    matter: yes
    reference prefix: YEARLY
    register: Yearly reports
    columns: [report-due]
    referral:
      rule: NA-C-30
      by: business-manager
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: NA-C-30 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: business-manager
        phase: Drafting
        rule: NA-C-30
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: NA-C-30 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: safeguarding-partners
        phase: Awaiting approval
        after: [written]
        rule: NA-C-30
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: NA-C-30, signs off: written } }
      published:
        duty: Report published
        task: Publish the report
        done: Report published
        who: business-manager
        phase: Approved
        after: [{ approval: approved }]
        rule: NA-C-30
        publishes: { as: annual report, document: period-report }
    period report:
      for each: year
      year begins: April
      document: period-report
      counts: rapid-review
      strapline: How we worked together to safeguard children, and what we learnt
      parts:
        work: { name: Our priorities and partners }
        children: { name: "Children: reviews and learning", about: children, introduction: "When a child dies or is seriously harmed, and abuse or neglect is known or suspected, we look at what can be learnt." }
        actions: { name: Actions and money }
        listening: { name: "Families' views, audits and training" }
      sections:
        foreword: { name: From the chair, hint: "In two short paragraphs, say what changed and what must come next.", written by: chair of safeguarding-partners, optional: yes }
        scrutiny: { name: Independent scrutiny, hint: "Give your view of the arrangements and of this report, and say what scrutiny changed.", written by: independent-scrutineer }
        little-progress: { part: work, name: Priorities with little progress, hint: "Say why, and what will be done." }
        partners: { part: work, name: What each partner has contributed, hint: "Say what each safeguarding partner did, and how well the arrangements worked." }
        education: { part: work, name: How education is represented }
        information: { part: work, name: Use of data and information sharing }
        arrangements: { part: work, name: Changes to the published arrangements, optional: yes }
        reforms: { part: work, name: National reforms carried out, optional: yes }
        incidents: { part: children, name: Learning from serious incidents, hint: Explain what the figures show. Consider unequal treatment and racism., shows: [referrals, decisions, timeliness, themes] }
        child-reviews: { part: children, name: Child safeguarding practice reviews, shows: [concluded reviews, open reviews, action taken], optional: yes }
        decisions: { part: actions, name: "Main decisions, and action on local and national reviews", hint: "Say what was decided and done, and with what effect.", shows: [actions, impact] }
        open-actions: { part: actions, name: What we still have to do, hint: Say what action is still planned on the findings of reviews., shows: [overdue actions, intended actions], optional: yes }
        money: { part: actions, name: Costs and value for money, hint: Say what the arrangements cost and who paid., shows: costs }
        voices: { part: listening, name: The views of children and families, hint: Say how their views were sought and used. }
        scrutiny-themes: { part: listening, name: Themes from scrutiny and audits, hint: Bring together what audits and other scrutiny found., shows: audits }
        effect: { part: listening, name: Effect on children and families, hint: "Give evidence of what changed, including the effect of training.", shows: training }

  adults-annual-report:
    name: Adults board's annual report
    concept: report
    rule: NA-A-11
    matter: yes
    reference prefix: ANNUAL
    register: Annual reports of the adults board
    columns: [report-due]
    referral:
      rule: NA-A-11
      by: business-manager
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: NA-A-11 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: business-manager
        phase: Drafting
        rule: NA-A-11
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: NA-A-11 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: adults-board
        phase: Awaiting approval
        after: [written]
        rule: NA-A-11
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: NA-A-11, signs off: written } }
      published:
        duty: Report published
        task: Publish the report
        done: Report published
        who: business-manager
        phase: Approved
        after: [{ approval: approved }]
        rule: NA-A-11
        publishes: { as: annual report, document: period-report }
    period report:
      for each: year
      year begins: April
      document: period-report
      counts: adult-review
      strapline: How we worked together to safeguard adults, and what we learnt
      parts:
        work: { name: Our priorities and partners }
        adults: { name: "Adults: reviews and learning", about: adults, introduction: "When an adult with care and support needs dies or is seriously harmed through abuse or neglect, we ask whether agencies could have worked together better." }
        actions: { name: Actions and money }
      sections:
        foreword: { name: From the chair, hint: "In two short paragraphs, say what changed and what must come next.", optional: yes }
        objective: { part: work, name: Work towards the adults board's objective, hint: Say what the board did to help and protect adults at risk., shows: [training, audits] }
        strategy: { part: work, name: Work on the adults board's strategy, hint: Report progress on each part of the strategic plan. }
        members: { part: work, name: Each member's work on the strategy, hint: "Give a paragraph for each member agency, with its name and a colon on the first line." }
        adult-referrals: { part: adults, name: Referrals about adults, shows: [referrals, decisions, timeliness, themes], optional: yes }
        adult-findings: { part: adults, name: Findings of safeguarding adults reviews concluded in the year, shows: concluded reviews, optional: yes }
        adult-open: { part: adults, name: Safeguarding adults reviews still open at the end of the year, shows: open reviews, optional: yes }
        adult-action: { part: adults, name: Action taken on the findings of safeguarding adults reviews, shows: action taken, optional: yes }
        adult-declined: { part: adults, name: Findings that the board decided not to act on, shows: recommendations not acted on, optional: yes }
        decisions: { part: actions, name: Progress on actions, shows: [actions, impact], optional: yes }
        open-actions: { part: actions, name: What we still have to do, hint: Say what action is still planned on the findings of reviews., shows: [overdue actions, intended actions], optional: yes }
        money: { part: actions, name: Costs, shows: costs, optional: yes }

  decision-audit:
    name: Audit of decisions
    concept: scrutiny audit
    rule: NA-C-32
    matter: yes
    reference prefix: DAUD
    register: Audits of decisions
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: NA-C-32 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: NA-C-32 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: NA-C-32 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: NA-C-32, by: independent-scrutineer }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: independent-scrutineer, rule: NA-C-32 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: safeguarding-partners
        after: [audit-submitted]
        rule: NA-C-32
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutiny-work-diary:
    name: Scrutiny work diary
    concept: scrutiny diary
    rule: NA-C-32
    matter: yes
    reference prefix: DIARY
    register: Scrutiny work diary
    scrutiny diary: yes
    referral: { rule: NA-C-32, by: independent-scrutineer }

  multi-agency-audit:
    name: Multi-agency audit
    concept: audit
    rule: NA-C-31
    matter: yes
    reference prefix: MAA
    register: Multi-agency audits
    columns: [deadline]
    next agenda: [findings-agreed]
    referral:
      rule: NA-C-31
      by: business-manager
      asks:
        scope: { name: What is the scope of the audit?, takes: text, personal: no, rule: NA-C-31 }
        timescale: { name: What period does the audit cover?, takes: text, personal: no, rule: NA-C-31 }
        deadline: { name: When must the audit be completed?, takes: date, personal: no, rule: NA-C-31 }
    audit:
      of: case files
      answered at: returns
      report: audit-report-document
      grades: [Outstanding, Good, Requires improvement, Inadequate]
      questions:
        risk: { name: "How were the risks and needs identified, and how quickly did your agency respond?" }
        voice: { name: "How was the child or adult seen and heard, and what changed as a result?" }
        together: { name: How did your agency share information and plan with others? }
        oversight: { name: What oversight and supervision do the records show? }
        contacts: { name: How many times did your agency see them in the period?, answered with: number }
        impact: { name: What evidence is there that your work improved outcomes for them? }
        overall: { name: "Overall, how good was your agency's practice?", answered with: grade }
    steps:
      sent: { duty: Audit sent to the agencies, task: Set up and send the audit, done: Audit sent to the agencies, who: business-manager, requests: returns, rule: NA-C-31 }
      returns: { duty: Audit forms returned, task: Send your agency's audit forms, done: Audit forms received, who: each involved agency, phase: Agency returns, after: [sent], needed until: findings-agreed, rule: NA-C-31, by: { answer: deadline } }
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: business-manager, for each: urgent concern, even when closed: yes, rule: NA-C-31, set by case: Each concern is due on the day it is raised. }
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        who: business-manager
        after: [sent]
        rule: NA-C-31
        makes: learning event
      audit-report:
        duty: Audit report written
        task: Write the audit report
        done: Audit report written
        who: business-manager
        phase: Report
        after: [learning-event]
        makes: actions
        rule: NA-C-31
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: NA-C-31, template: [Scope and method, Findings, Good practice, Recommendations, Proposed action plan] }
      findings-agreed:
        decision: Findings and action plan agreed
        task: Agree the findings and action plan
        done: Decision on the findings recorded
        who: safeguarding-partners
        makes: actions
        after: [audit-report]
        rule: NA-C-31
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks: { audit-report-document: { name: Audit report, takes: document, rule: NA-C-31, signs off: audit-report } }
      plan-monitored: { duty: Progress on the action plan reported, task: Report progress on the action plan, done: Progress on the action plan reported, who: business-manager, phase: Actions, after: [{ findings-agreed: agreed }], reports on actions: yes, rule: NA-C-31 }

  section-11-audit:
    name: Section 11 audit
    concept: audit
    rule: NA-S-03
    says: The relevant agencies that the local arrangements name must act in accordance with them.
    cites: "Children Act, section 16G"
    level: remind
    assumed: The partners check this with a self-assessment against the section 11 duty. The law sets no standards, grades or interval, so these are suggestions.
    matter: yes
    reference prefix: AUDIT
    register: Section 11 audits
    columns: [assessments-due]
    next agenda: [audit-findings]
    referral:
      rule: NA-S-03
      by: business-manager
      asks:
        audit-standards: { name: Scope and guidance for organisations, takes: text }
        assessments-due: { name: Self-assessments due, takes: date, personal: no, rule: NA-S-03 }
    audit:
      of: organisations
      answered at: self-assessments
      report: audit-report-document
      grades: [Fully met, Mostly met, Partly met, Not met]
      questions:
        leadership: { name: A senior leader is answerable for safeguarding children and promotes it., answered with: grade }
        responsibilities: { name: Staff can find a clear statement of what the organisation must do for children., answered with: grade }
        accountability: { name: "Staff know who to go to with a concern, how to escalate it and how to blow the whistle.", answered with: grade }
        listening: { name: The views of children and families shape the service., answered with: grade }
        training: { name: Staff have the safeguarding training and supervision that their roles need., answered with: grade }
        recruitment: { name: "Recruitment is safe, and allegations against staff are handled properly.", answered with: grade }
        partnership: { name: The organisation works with other agencies to protect children., answered with: grade }
        information: { name: Staff know when and how to share information., answered with: grade }
        trained: { name: What percentage of staff are up to date with safeguarding training?, answered with: number }
    steps:
      sent: { duty: Self-assessment sent to the organisations, task: Set up and send the self-assessment, done: Self-assessment sent, who: business-manager, requests: self-assessments, needed until: audit-findings, rule: NA-S-03 }
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: business-manager, for each: urgent concern, even when closed: yes, rule: NA-S-03, set by case: Each concern is due on the day it is raised. }
      moderated: { duty: Moderation finished, task: Finish moderating the self-assessments, done: Moderation finished, who: business-manager, after: [sent], needed until: audit-findings, rule: NA-S-03, guidance: ["Compare each organisation's grades with its evidence before the findings go to the safeguarding partners."] }
      self-assessments: { duty: Self-assessment returned, task: Send your agency's self-assessment, done: Self-assessment returned, who: each involved agency, after: [sent], needed until: audit-findings, rule: NA-S-03, by: { answer: assessments-due } }
      audit-report:
        duty: Audit report written
        task: Write the audit report
        done: Audit report written
        who: business-manager
        after: [moderated]
        rule: NA-S-03
        asks: { audit-report-document: { name: Audit report, takes: document, rule: NA-S-03 } }
      audit-findings:
        decision: Findings of the audit
        task: Agree the findings
        done: Decision on the findings recorded
        who: safeguarding-partners
        after: [moderated, audit-report]
        rule: NA-S-03
        options: { agreed: Agreed, repeat: { name: Moderate again, reopens: [moderated, audit-report] }, sent-back: { name: Send the report back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: NA-S-03, signs off: audit-report }

  learning-from-elsewhere:
    name: Learning from elsewhere
    concept: external learning
    rule: SP-O-01
    says: National reviews and other partnerships' reviews are considered for local learning.
    cites: Suggested practice, Cases that cross a boundary
    level: remind
    matter: yes
    reference prefix: LEARN
    register: Learning from elsewhere
    columns: [learning-source]
    next agenda: [local-learning]
    referral:
      rule: SP-O-01
      by: [business-manager, safeguarding-partners]
      asks:
        learning-source: { name: Source, one of: { national: A national review, other-partnership: Another partnership's review, single-agency: A single agency's review }, personal: no, rule: SP-O-01 }
        learning-found: { name: What did it find?, takes: text, rule: SP-O-01 }
        learning-address: { name: Link to the report, takes: web address }
    steps:
      local-learning:
        decision: Local learning
        task: Decide what applies locally
        done: Local learning decided
        who: safeguarding-partners
        rule: SP-O-01
        options: { applies: There is local learning, noted: There is no local learning }
        if they disagree: not set
        asks: { local-learning-text: { name: Local learning, takes: text, for: applies, rule: SP-O-01 } }

  partnership-bulletin:
    name: Partnership bulletin
    concept: bulletin
    rule: NA-C-31
    matter: yes
    reference prefix: BULLETIN
    register: Learning bulletins
    referral: { rule: NA-C-31, by: [business-manager, safeguarding-partners] }
    steps:
      bulletin-sent:
        duty: Bulletin sent to every agency
        task: Write and send the bulletin
        done: Bulletin sent
        who: business-manager
        rule: NA-C-31
        publishes: { as: bulletin, to: every agency }

  multi-agency-course:
    name: Multi-agency course
    concept: training evaluation
    rule: NA-C-31
    matter: yes
    reference prefix: COURSE
    register: Training courses
    columns: [course-held-on]
    referral:
      rule: NA-C-31
      by: business-manager
      asks:
        course-held-on: { name: Last day of the course, takes: date, personal: no, rule: NA-C-31 }
        survey-on: { name: When should the survey be sent?, hint: "Three months after the course is usual. Leave this empty to send it yourself.", takes: date, personal: no }
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        who: business-manager
        rule: NA-C-31
        makes: survey of participants
        by: { answer: survey-on }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: business-manager
        after: [participants-survey]
        rule: NA-C-31
        makes: survey of managers

  board-action-log:
    name: Board action log
    concept: meeting actions
    rule: NA-S-01
    matter: yes
    reference prefix: MTG
    register: Board action logs
    holds meeting actions: yes
    referral: { rule: NA-S-01 }

rules:
  - rule: NA-C-08
    says: The national Panel shares notifications with the Department for Education and Ofsted, so they do not need to be notified separately.
    cites: Reporting
    level: inform
  - rule: NA-A-14
    says: A good review involves practitioners, and leads to action whose impact is evaluated.
    cites: Care Act guidance
    level: remind
    assumed: This follows the Social Care Institute for Excellence's quality markers, which are not law. Progress is reported every three months. The impact of an action is checked six months after it is done. If practice is unchanged, the Board reconsiders the recommendation.
  - rule: NA-C-31
    says: The safeguarding partners show what difference their work, including reviews, has made to children and families.
    cites: Working Together
    level: remind
    assumed: Each review has an action plan, with a progress report every three months. The impact of an action is checked six months after it is done. If practice is unchanged, the partners reconsider the recommendation.
  - rule: NA-C-17
    says: Meeting the criteria does not automatically mean that a review must be held. The safeguarding partners make the decision locally and give their reasons.
    cites: Working Together, chapter 5
    level: inform
  - rule: NA-C-23
    says: The purpose of a review is to identify improvements, not to hold individuals or organisations to account.
    cites: "Children Act, section 16F"
    level: inform
  - rule: NA-C-28
    says: Published reports must remain available for at least one year.
    cites: "Regulations, regulation 17"
    level: refuse
  - rule: NA-A-13
    says: The findings of reviews must be included in the annual report. The Board decides whether to publish the review itself.
    cites: "Care Act, schedule 2"
    level: refuse
