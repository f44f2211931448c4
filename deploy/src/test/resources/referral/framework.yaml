partnership: northshire
name: Northshire Partnership
version: 1
in force from: 2026-01-01
changes: The first version.
documents: { Handbook: Northshire Handbook }
calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
tags: { business-unit: the business unit, scrutineer: the scrutineer }
agencies:
  council: { name: Northshire Council }
  police: { name: Northshire Police }
posts:
  manager: { name: Manager, is: business-unit }
  examiner: { name: Independent scrutineer, is: scrutineer }
  director: { name: Director, agency: council }
facts:
  child-name: { name: Name of the child, takes: short text }
  born: { name: Date of birth, takes: date }
retention:
  cases without a review: { kept for: 6 months, rule: NS-G-01 }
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
      asks: { what-happened: { name: What happened?, takes: text, rule: NS-G-01 } }
    steps:
      write: { duty: Report written, who: manager, rule: NS-G-01 }
