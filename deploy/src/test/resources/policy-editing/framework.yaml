partnership: northshire
name: Northshire Partnership
version: 1
in force from: 2026-01-01
changes: The first version.
documents: { Handbook: Northshire Handbook }
calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
tags: { business-unit: the business unit }
agencies:
  council: { name: Council }
  schools: { name: Schools and colleges }
  hospitals: { name: Hospitals }
posts:
  business-manager: { name: Business manager, is: business-unit }
  director: { name: Director, agency: council }
facts:
  child-name: { name: Name of the child, takes: short text }
reviews:
  rapid-review:
    name: Rapid review
    concept: rapid review
    rule: NS-G-01
    says: Cases are reviewed.
    cites: Handbook
    level: refuse
    referral:
      rule: NS-G-01
      facts: [child-name]
    steps:
      write:
        duty: Report written
        who: business-manager
        rule: NS-G-01
        limits:
          - rule: NS-G-02
            says: The report is written within 15 working days.
            cites: Handbook
            level: remind
            assumed: The days run from the referral.
            within: 15 working days
            of: referral
