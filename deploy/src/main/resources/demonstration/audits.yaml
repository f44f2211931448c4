# Fictional audits, in the format of the case scripts.

- what: a multi-agency audit of three children, with an urgent concern
  partnership: dudley
  lines:
    - by: malik-rowe
      when: T-10 10:20
      matter: multi-agency-audit
      answers:
        title: Neglect of teenagers
        audit-of: child
        scope: Three young people aged 13 to 16 who have had a child protection plan for neglect.
        timescale: The last 12 months
        deadline: T+15
    - { by: malik-rowe, do: record-audit-subject, name: Kai Brennan, born: P14Y3M2D }
    - { by: malik-rowe, do: record-audit-subject, name: Leah Sandford, born: P15Y8M11D }
    - { by: malik-rowe, do: record-audit-subject, name: Owen Tilley, born: P13Y1M20D }
    - { by: angela-dunn, do: name-agencies, review: review-1, agencies: [icb, education, west-midlands-police] }
    - { by: angela-dunn, do: do-step, review: review-1, step: sent }
    - by: peter-lowe
      when: T-4 13:15
      do: send-audit-form
      agency: education
      subject: subject-1
      answers:
        - { question: risk, answer: "Attendance fell to 62% in the spring. The school visited within a week and referred to early help." }
        - { question: voice, answer: "He meets a mentor weekly, and asked for a later start on the days he cares for his brother." }
        - { question: together, answer: "The safeguarding lead attended every core group." }
        - { question: oversight, answer: "Reviewed by the head each half term." }
        - { question: impact, answer: "Attendance is now 88%." }
        - { question: contacts, answer: "31" }
        - { question: overall, answer: Good, evidence: "Prompt action and a plan built on what he asked for." }
    - by: peter-lowe
      do: send-audit-form
      agency: education
      subject: subject-2
      answers:
        - { question: risk, answer: "Hunger and tiredness were logged six times before anyone drew them together." }
        - { question: voice, answer: "She was not spoken to alone until the second term." }
        - { question: together, answer: "Records did not follow her from her last school." }
        - { question: oversight, answer: "No supervision is recorded." }
        - { question: impact, answer: "She now has breakfast at school." }
        - { question: contacts, answer: "12" }
        - { question: overall, answer: Requires improvement, evidence: "The pattern was seen late." }
    - { by: peter-lowe, do: send-audit-form, agency: education, subject: subject-3, restUnavailable: true }
    - by: farah-aziz
      when: T-3 15:40
      do: send-audit-form
      agency: icb
      subject: subject-1
      answers:
        - { question: risk, answer: "Three missed dental appointments were coded as not brought and followed up." }
        - { question: voice, answer: "Seen alone by the school nurse twice." }
        - { question: together, answer: "Health reports went to each conference." }
        - { question: oversight, answer: "Discussed in quarterly supervision." }
        - { question: impact, answer: "His dental treatment is complete." }
        - { question: contacts, answer: "5" }
        - { question: overall, answer: Good }
    - { by: jo-stanton, do: raise-audit-concern, agency: west-midlands-police, subject: subject-2, text: "Two missing episodes last month were not reported by Brackenfield Support (fictional), and do not appear in the child protection plan.", sharedWith: Duty social worker, sharedOn: T-0, when: T+0 }

- what: a Section 11 audit with one self-assessment moderated
  partnership: mk-together
  lines:
    - by: grace-adeyemi
      when: T-14 09:45
      matter: section-11-audit
      answers: { title: Section 11 self-assessment, audit-standards: Grade your organisation against each standard and give your evidence., assessments-due: T+30 }
    - { by: grace-adeyemi, do: name-agencies, review: review-1, agencies: [icb, tvp, mkcc] }
    - { by: grace-adeyemi, do: do-step, review: review-1, step: sent }
    - by: dev-sandhu
      when: T-6 14:30
      do: send-audit-form
      agency: icb
      answers:
        - { question: leadership, answer: Fully met, evidence: "The Chief Nurse leads on safeguarding, and reports to the board each quarter." }
        - { question: responsibilities, answer: Fully met, evidence: "The policy is reviewed every year, and is part of induction." }
        - { question: accountability, answer: Mostly met, evidence: "Each contract names a safeguarding lead. Two small providers have yet to confirm theirs." }
        - { question: listening, answer: Fully met, evidence: "A forum of patients and carers meets twice a year." }
        - { question: training, answer: Mostly met, evidence: "Most clinical staff are up to date. The rest are booked on courses." }
        - { question: recruitment, answer: Fully met, evidence: "Every interview panel has a member who is trained in safer recruitment." }
        - { question: partnership, answer: Fully met, evidence: "A designated nurse or doctor attends every group of the partnership." }
        - { question: information, answer: Mostly met, evidence: "GP surgeries have our guidance, and we are auditing its use." }
        - { question: trained, answer: "91" }
    - by: leon-baptiste
      when: T-5 11:10
      do: send-audit-form
      agency: tvp
      answers:
        - { question: leadership, answer: Fully met, evidence: "A superintendent leads on safeguarding, and reports to the chief officers each quarter." }
        - { question: responsibilities, answer: Fully met, evidence: "Every new officer is taught when and how to report a concern." }
        - { question: accountability, answer: Fully met, evidence: "A duty inspector is responsible for safeguarding on every shift." }
        - { question: listening, answer: Mostly met, evidence: "Officers record the child's own words, and supervisors check a sample." }
        - { question: training, answer: Mostly met, evidence: "Specialist officers are all trained. Refresher courses for others are under way." }
        - { question: recruitment, answer: Fully met, evidence: "All officers, staff and volunteers are vetted before they start." }
        - { question: partnership, answer: Fully met, evidence: "We attend every conference to which we are invited." }
        - { question: information, answer: Fully met, evidence: "Reports of concern reach children's social care by the next working day." }
        - { question: trained, answer: "94" }
    - by: grace-adeyemi
      when: T-2 15:50
      do: moderate-audit-form
      agency: icb
      answers:
        - { question: leadership, answer: Fully met }
        - { question: responsibilities, answer: Fully met }
        - { question: accountability, answer: Mostly met }
        - { question: listening, answer: Mostly met, evidence: No example shows a change that children asked for. }
        - { question: training, answer: Mostly met }
        - { question: recruitment, answer: Fully met }
        - { question: partnership, answer: Fully met }
        - { question: information, answer: Mostly met }
