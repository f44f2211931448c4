partnership: northshire
name: Northshire Partnership
version: 1
in force from: 2026-01-01
changes: The first version.
documents: { Handbook: Northshire Handbook }
calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
tags: { business-unit: the business unit }
agencies:
  council: { name: Northshire Council }
posts:
  manager: { name: Manager, is: business-unit }
  director: { name: Director, agency: council }
outside: { ministry: The ministry }
facts:
  child-name: { name: Name of the child, takes: short text }
  born: { name: Date of birth, takes: date }
retention:
  cases:
    - { kept for: 2 years, rule: NS-G-01 }
reviews:
  appraisal:
    name: Appraisal
    concept: rapid review
    rule: NS-G-01
    says: Cases are appraised.
    cites: Handbook
    level: refuse
    referral:
      rule: NS-G-01
      facts: [child-name, born]
      asks: { what-happened: { name: What happened?, takes: text } }
    steps:
      write:
        duty: Report written
        who: manager
        rule: NS-G-01
        asks: { report: { name: Review report, takes: document, rule: NS-G-01 } }
      sign:
        decision: Sign-off
        who: director
        after: [write]
        rule: NS-G-01
        options: { whole: Publish it, summary: Publish a summary, never: Do not publish, amend: { name: Sent back, reopens: [write] } }
        if they disagree: not set
        asks: { report: { name: Review report, takes: document, rule: NS-G-01, signs off: write }, changes: { name: Changes needed, takes: text, for: amend } }
      family-shown:
        duty: Report shown to the family
        who: manager
        after: [sign]
        rule: NS-G-01
        for each: family member
      notice:
        duty: Ministry told
        who: manager
        after: [sign]
        rule: NS-G-01
        tells: ministry
      publish:
        duty: Report published
        who: manager
        after: [{ sign: [whole, summary] }, notice]
        rule: NS-G-01
        not before: 7 days
        of: notice
        publishes:
          as: review
          document: report
          without the document if: [summary]
          names the reviewer: yes
          stays for: 12 months
          rule: NS-P-01
          says: A report stays public for a year.
          cites: Handbook
          level: refuse
        asks:
          until: { name: Public until, takes: date, personal: no, rule: NS-P-01, prefill: earliest removal date }
