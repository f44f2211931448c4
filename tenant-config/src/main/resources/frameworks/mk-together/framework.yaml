# MK Together's policy on reviews. Every rule cites its source in the documents listed below. "assumed" marks an
# interpretation that the partnership has not yet confirmed.

partnership: mk-together
name: MK Together
version: 9
in force from: 2024-10-01
# The threshold document is reviewed every year (rule MK-U-01).
to be reviewed by: 2025-10-01
changes: >-
  Ninth version.
  A referral can give an NHS number.
  The report to the national Panel prints short labels in place of questions.
  Most of the steps and questions that nobody was asked any more are removed, so an integration can no longer send them. Earlier answers stay in the case history.
  In a domestic homicide review, sending the report to the Home Office and recording its reply are separate steps. The Home Office is told of the decision, the Domestic Abuse Commissioner is sent the report, and the report can have a summary.
  The notice about the rapid review log no longer says that the log was sent.
  A review ends if the panel decides that a disputed threshold is not met, unless the national Panel has been notified or the panel has already made its recommendation.
  The grades of the section 11 audit are listed best first.

documents:
  Domestic abuse guidance: Home Office statutory guidance on domestic homicide reviews
  Domestic Violence Act: "Domestic Violence, Crime and Victims Act 2004"
  Handbook: MK Together Partnership Handbook, October 2024
  Thresholds: MK Together Collaborative Learning Threshold and Process Document
  Government guidance: Guidance on GOV.UK
  Panel website: Website of the Child Safeguarding Practice Review Panel
  Suggested practice: Practice suggested in Candour's help

national documents: [Domestic abuse guidance, Domestic Violence Act, Government guidance, Panel website]
national rules: [MK-E-01, MK-E-02, MK-E-04, MK-E-05, MK-E-07, MK-F-01, MK-H-02, MK-H-06, MK-H-15, MK-K-01, MK-K-04, MK-K-05, MK-K-08, MK-K-09, MK-P-02]

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: The documents do not say whether day 1 is the day of receipt or the day after. We count the day of receipt as day 0, so that day 10 and day 15 are the same in both documents.

words:
  case reference: MK
  rapid review: Rapid Review
  case panel: Local Case Review Panel
  learning exercise: Collaborative Learning Exercise
  domestic homicide review: Domestic Homicide Review (DARFR)
  business unit: MK Together Team

tags:
  local-authority: the council
  health-partner: the integrated care board
  police: the police
  safeguarding-partner: the safeguarding partners
  responsible-authority: the responsible authorities
  councillor: councillors
  business-unit: the business unit
  scrutineer: the scrutineer
  rough-sleeping-lead: the named member for rough sleeping
  outside-partnership: organisations outside the partnership

agencies:
  mkcc: { name: Milton Keynes City Council, is: [local-authority, safeguarding-partner, responsible-authority] }
  icb: { name: "Bedfordshire, Luton and Milton Keynes Integrated Care Board", is: [health-partner, safeguarding-partner, responsible-authority], follows: "Bedfordshire, Luton and Milton Keynes Clinical Commissioning Group" }
  tvp: { name: Thames Valley Police, is: [police, safeguarding-partner, responsible-authority] }
  mkuh: { name: Milton Keynes University Hospital }
  cnwl: { name: Central and North West London NHS Foundation Trust }
  bucks-fire: { name: Buckinghamshire Fire and Rescue Service, is: responsible-authority }
  probation: { name: Probation Service, is: responsible-authority }
  youth-justice: { name: MK Youth Justice and Support Service }
  education: { name: Schools and colleges }
  voluntary-sector: { name: MK Voluntary Sector Alliance }
  hmp-woodhill: { name: HMP Woodhill }
  oakhill: { name: Oakhill Secure Training Centre }
  scas: { name: South Central Ambulance Service }
  coroner: { name: Coroner's Office }
  pcc: { name: Thames Valley Police and Crime Commissioner }
  healthwatch: { name: Healthwatch Milton Keynes }
  general-practice: { name: GP surgeries }
  nhs-england: { name: NHS England }
  parish-councils: { name: Town and parish councils }
  childrens-homes: { name: Children's homes and fostering agencies }
  other-organisations: { name: Other organisations }
  other-areas: { name: Other areas, is: outside-partnership }

posts:
  mk-together-team: { name: MK Together Team, is: business-unit }
  safeguarding-scrutineer: { name: Independent Safeguarding Scrutineer, is: scrutineer }
  mkcc-chief-executive: { name: "Chief Executive, Milton Keynes City Council", agency: mkcc }
  director-children: { name: Director of Children's Services, agency: mkcc }
  director-adults:
    name: Director of Adult Services
    agency: mkcc
    is: rough-sleeping-lead
    rule: MK-A-03
    says: The council's Director of Adult Services is the partnership's named member for rough sleeping.
    cites: Handbook, Specified roles
    level: refuse
  director-public-health: { name: Director of Public Health, agency: mkcc }
  director-customer: { name: Director of Customer and Community Services, agency: mkcc }
  safeguarding-and-quality: { name: Safeguarding and Quality team, agency: mkcc }
  csp-chair: { name: Chair of the Community Safety Partnership (Cabinet member for community safety), agency: mkcc }
  council-leader: { name: "Leader, Milton Keynes City Council", agency: mkcc }
  domestic-abuse-coordinator: { name: Domestic Abuse Co-ordinator, agency: mkcc }
  dasp-chair: { name: Chair of the Domestic Abuse Strategic Partnership Board }
  designated-doctor: { name: Designated Doctor for Child Deaths, agency: icb }
  icb-chair: { name: "Chair, Integrated Care Board", agency: icb }
  icb-director-nursing: { name: "Director of Nursing Safeguarding and Vulnerabilities, Integrated Care Board", agency: icb }
  icb-chief-executive: { name: "Chief Executive, Integrated Care Board", agency: icb }
  icb-chief-nurse: { name: "Chief Nurse, Integrated Care Board", agency: icb }
  icb-lead-children: { name: "Designated safeguarding lead for children, Integrated Care Board", agency: icb }
  icb-lead-adults: { name: "Designated safeguarding lead for adults, Integrated Care Board", agency: icb }
  chief-constable: { name: "Chief Constable, Thames Valley Police", agency: tvp }
  police-area-commander: { name: "Area Commander for Milton Keynes, Thames Valley Police", agency: tvp }
  chief-superintendent: { name: "Chief Superintendent, Thames Valley Police", agency: tvp }
  detective-chief-inspector: { name: "Detective Chief Inspector, Thames Valley Police", agency: tvp }
  detective-inspector: { name: "Detective Inspector, Thames Valley Police", agency: tvp }
  mkuh-head-of-safeguarding: { name: "Head of Safeguarding, Milton Keynes University Hospital", agency: mkuh }
  independent-reviewer:
    name: Independent Reviewer
    per review: yes
    rule: MK-R-02
    says: The MK Together Team runs the procurement of independent chairs and reviewers.
    cites: Thresholds, MK Together Team
    level: refuse
    not if: { works for: any agency, rule: MK-B-09 }

national panel: national-panel
outside:
  national-panel: Child Safeguarding Practice Review Panel
  home-office: Home Office
  abuse-commissioner: Domestic Abuse Commissioner
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

appointment asks:
  chairs-scrutiny: { name: Chairs one of the council's scrutiny committees, takes: yes or no, personal: no }
  substitute-notified: { name: Democratic Services was notified of the substitute in writing before the start of the meeting, takes: yes or no, personal: no }
  seniority: { name: Seniority in their organisation, one of: { chief-officer: Chief officer, senior-manager: Senior manager who can make decisions for it, manager: Other manager who can direct resources, other: None of these }, personal: no }
  briefing: { name: Briefing of the deputy, one of: { given: They have been briefed, planned: They will be briefed before they attend, none: No briefing is planned }, personal: no }

# Case details. Only those marked "personal: no" are stored in the audit trail itself.
facts:
  subject:
    name: The person concerned
    one of: { child: A child, adult: An adult, both: A child and an adult }
    means: something else about the subject
    personal: no
  subject-name: { name: Name of the person concerned, takes: short text, means: name of the subject }
  born: { name: Date of birth, takes: date, means: date of birth of the subject }
  nhs-number: { name: NHS number, hint: "It has 10 digits, and helps health services to find their records.", takes: short text, means: NHS number of the subject }
  incident-on: { name: Date of the incident, takes: date, means: date of the incident, event: the incident happened, personal: no }
  professional-aware: { name: When a professional became aware, takes: date and time, means: something else, event: a professional became aware, not before: incident-on, personal: no }
  council-aware: { name: When the council became aware, takes: date and time, means: something else, event: the council became aware, not before: incident-on, personal: no }
  died: { name: The person died, takes: yes or no, means: whether the subject died, personal: no }
  died-on: { name: Date of death, takes: date, means: date of death of the subject, event: the person died, personal: no }
  seriously-harmed:
    name: The person was seriously harmed
    hint: This means serious or long-term impairment of mental health or of intellectual, emotional, social or behavioural development. It also includes physical harm.
    takes: yes or no
    means: whether the subject was seriously harmed
    personal: no
  abuse:
    name: Abuse or neglect
    one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }
    means: something else
    personal: no
  place:
    name: Where it happened
    one of: { our-area: In Milton Keynes, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }
    means: something else
    personal: no
  normally-resident: { name: Normally lives in Milton Keynes, takes: yes or no, means: something else, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, means: something else about the subject, personal: no }
  care-leaver: { name: The person was a care leaver, takes: yes or no, means: something else about the subject, personal: no }
  improvements: { name: "The case highlights, or may highlight, improvements needed to safeguard children", takes: yes or no, means: something else, personal: no }
  recurrent-themes: { name: "The case highlights, or may highlight, recurrent themes", takes: yes or no, means: something else, personal: no }
  agencies-together: { name: The case raises concerns about how two or more agencies worked together, takes: yes or no, means: something else, personal: no }
  panel-suggested: { name: The national Panel has concluded that a local review may be more appropriate, takes: yes or no, means: something else, personal: no }
  adult-in-area: { name: The adult is or was in the Milton Keynes area, takes: yes or no, means: something else, personal: no }
  adult-abuse-serious: { name: The abuse or neglect of the adult was serious, takes: yes or no, means: something else about the subject, personal: no }
  care-needs: { name: The adult had care and support needs, takes: yes or no, means: something else about the subject, personal: no }
  worked-together: { name: There is reasonable cause for concern about how agencies worked together, takes: yes or no, means: something else about the subject, personal: no }
  rough-sleeping: { name: The person was known to be sleeping rough, takes: yes or no, means: something else about the subject, personal: no }
  violent-death: { name: "The death resulted, or appears to have resulted, from violence, abuse or neglect", takes: yes or no, means: something else about the subject, personal: no }
  by-whom:
    name: Who is thought to have caused the death
    one of: { relative: A relative, partner: An intimate partner, household: A member of the same household, other: Someone else }
    means: something else about the subject
    personal: no
  domestic-death: { name: The death may be related to domestic abuse, takes: yes or no, means: something else about the subject, personal: no }
  coercion: { name: Controlling or coercive behaviour, takes: yes or no, means: something else about the subject, personal: no }
  honour-based: { name: Honour-based abuse or female genital mutilation, takes: yes or no, means: something else about the subject, personal: no }
  dhr-route:
    name: How the Community Safety Partnership was informed of the death
    one of: { police-notice: Written notification from the police, referral: Referral by another partner or agency }
    means: something else
    personal: no
  threshold-disputed: { name: The partners disagree about whether the threshold for a serious incident notification or a Safeguarding Adult Review is met, takes: yes or no, means: something else, stays yes: yes, personal: no }
  other-threshold-disputed: { name: "The partners disagree about whether another threshold is met, such as for a Domestic Homicide Review", takes: yes or no, means: something else, personal: no }
  directed-by:
    name: Who directed the referral to the Review Group?
    one of: { delegated-partners: The Delegated Safeguarding Partners, lead-partners: The Lead Safeguarding Partners, community-safety: The Community Safety Partnership }
    means: something else
    personal: no
  near-miss: { name: "A child, or an adult with care and support needs, could have died or been seriously harmed", takes: yes or no, means: something else about the subject, personal: no }
  group-incident: { name: An incident or situation involving a group of children or adults has identified areas for the partnership to develop, takes: yes or no, means: something else, personal: no }
  below-threshold: { name: "The partners agree that the threshold for a statutory review is not met, but there is an opportunity to learn", takes: yes or no, means: something else about the subject, personal: no }
  birth:
    name: Birth outcome
    one of: { live: Live birth, stillborn: Stillborn, planned-termination: Lawful planned termination }
    means: something else about the subject
    personal: no
  place-of-death:
    name: Where the child died
    one of: { our-area: In Milton Keynes, elsewhere-in-the-uk: Elsewhere in the United Kingdom, abroad: Abroad }
    means: something else about the subject
    personal: no
  agreed-with-partnership: { name: The other partnership involved has agreed that the death will be reviewed in Milton Keynes, takes: yes or no, means: something else about the subject, personal: no }
  actions-with-dasp: { name: Some of the actions sit with the Domestic Abuse Strategic Partnership Board, takes: yes or no, means: something else, personal: no }
  suicide-after-abuse: { name: A person known to have experienced domestic abuse died by suicide, takes: yes or no, means: something else, personal: no }

bodies:
  lcrp:
    name: Local Case Review Panel
    also called: [LCRP, Case Review Panel]
    rule: MK-A-11
    says: The panel has a member from each of the three safeguarding partners. The type of case determines which director represents the council.
    cites: Handbook, Arrangements for commissioning and publishing reviews
    level: refuse
    assumed: Either director may represent the council in a domestic homicide case.
    seats:
      council-children: { name: Council (children), agency: mkcc, held by: director-children, when: { fact: subject, is: [child, both] } }
      council-adults: { name: Council (adults), agency: mkcc, held by: director-adults, when: { fact: subject, is: [adult, both] } }
      council-domestic-death: { name: Council (domestic homicide), agency: mkcc, held by: [director-children, director-adults], when: { fact: domestic-death } }
      health: { name: Integrated care board, agency: icb, held by: [icb-chief-nurse, icb-lead-children, icb-lead-adults] }
      police: { name: Police, agency: tvp, held by: [detective-chief-inspector, detective-inspector] }
    chair: not set
    quorum: not set
    recommended quorum: { each of: [local-authority, health-partner, police], online: counts, adopted: no }
    decides by:
      rule: MK-J-03
      says: The panel decides by consensus. If members disagree, the decision is escalated rather than put to a vote.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      way: agreement of all present
    duties:
      rapid-review-audit:
        duty: Rapid reviews audited
        opens: decision-audit
        who: safeguarding-scrutineer
        tells: [mktsp]
        rule: MK-Q-01
        says: Each year the scrutineer audits rapid reviews to check that decision making is robust.
        cites: Handbook, Arrangements for commissioning and publishing reviews
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year

  lsp:
    name: Lead Safeguarding Partners
    also called: [LSPs, Local Safeguarding Partners]
    rule: MK-A-01
    says: The Lead Safeguarding Partners are the heads of the council, the police force and the integrated care board.
    cites: Handbook, Specified roles
    level: refuse
    seats:
      council: { name: Council, agency: mkcc, held by: mkcc-chief-executive }
      police: { name: Police, agency: tvp, held by: chief-constable }
      health: { name: Integrated care board, agency: icb, held by: icb-chief-executive }
    chair: not set
    quorum: not set
    decides by: not set
    meetings: { rule: MK-D-01, says: The Lead Safeguarding Partners meet at least once a year., cites: "Handbook, Specified roles", level: remind, assumed: A year is a calendar year., at least: 1, in each: year }

  mktsp:
    name: MK Together Safeguarding Partnership
    also called: [MKTSP, Safeguarding Adults Board, SAB]
    rule: MK-A-05
    says: The partnership has 18 members. Five are from the council, four of them in named roles.
    cites: Handbook, Safeguarding Partnership terms of reference
    level: refuse
    assumed: The council's fifth member can be in any role.
    not if: [{ rule: MK-A-06, says: Members are chief officers or senior managers., cites: "Handbook, Safeguarding Partnership terms of reference", level: refuse, fact: seniority, is: [manager, other], optional in the api: yes }]
    seats:
      council-adults: { name: Director of Adult Services, agency: mkcc, held by: director-adults }
      council-children: { name: Director of Children's Services, agency: mkcc, held by: director-children }
      council-public-health: { name: Director of Public Health, agency: mkcc, held by: director-public-health }
      council-customer: { name: Director of Customer and Community Services, agency: mkcc, held by: director-customer }
      council-other: { name: "Council, fifth place", agency: mkcc }
      health: { name: Integrated care board, agency: icb, places: 2 }
      police: { name: Police, agency: tvp, places: 2 }
      hospital: { name: University hospital, agency: mkuh, places: 2 }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, places: 2 }
      fire: { name: Fire and rescue, agency: bucks-fire }
      probation: { name: Probation, agency: probation }
      voluntary-sector: { name: Voluntary sector, agency: voluntary-sector }
      prison: { name: HMP Woodhill, agency: hmp-woodhill }
      secure-training: { name: Oakhill, agency: oakhill }
    chair:
      rule: MK-B-01
      says: The partnership is chaired by one of the three Delegated Safeguarding Partners.
      cites: Handbook, Safeguarding Partnership terms of reference
      level: refuse
      one of: [director-children, chief-superintendent, icb-chief-nurse]
    quorum:
      rule: MK-C-01
      says: At least one person from each of the council, the integrated care board, the police, the university hospital and CNWL must be present.
      cites: Handbook, Safeguarding Partnership terms of reference
      level: refuse
      each of: [mkcc, icb, tvp, mkuh, cnwl]
      online: counts
    decides by: not set
    meetings:
      - { rule: MK-D-03, says: "The partnership meets four times a year, in January, April, July and October.", cites: "Handbook, Safeguarding Partnership terms of reference", level: remind, in: [January, April, July, October] }
      - { rule: MK-D-04, says: "The partnership usually meets online, and meets in person at least once a year.", cites: "Handbook, Safeguarding Partnership terms of reference", level: remind, assumed: A year is a calendar year., held: in person, at least: 1, in each: year }
    agenda:
      training: { name: Training and workforce, rule: MK-D-18, also carries: MK-O-07, says: Training and workforce is a standing agenda item., cites: "Handbook, Training", level: refuse }
    duties:
      yearly-contributions: { duty: Agency contributions agreed for the year, who: mk-together-team, opens: agency-contributions, rule: MK-R-01, at least: 1, in each: year }
      chair-rotation:
        duty: Rotation of the chair considered
        who: mktsp
        rule: MK-B-02
        says: The chair rotates between the Delegated Safeguarding Partners, normally after two years.
        cites: Handbook, Safeguarding Partnership terms of reference
        level: remind
        assumed: The handbook does not say when the chair's term began. The first two years run from the start of this policy, and later ones from the last rotation or decision to continue.
        every: 24 months
        from the last time: yes
      scrutineer-one-to-ones:
        duty: One-to-one meetings held with key members
        opens: scrutiny-work-diary
        who: safeguarding-scrutineer
        rule: MK-Q-06
        says: The scrutineer seeks assurance from key members through regular one-to-one meetings.
        cites: Handbook, Independent scrutiny
        level: inform
        assumed: The handbook says regularly. We suggest once a quarter, and a longer gap is not late.
        at least: 1
        in each: quarter
      strategic-priorities:
        duty: Strategic priorities agreed and progress reported
        who: mktsp
        rule: MK-U-04
        says: The partnership agrees its strategic priorities and reports on progress every year.
        cites: Handbook, Safeguarding Partnership terms of reference
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year
      scrutiny-exercise:
        duty: Scrutiny exercise on themes from reviews
        opens: thematic-scrutiny
        who: safeguarding-scrutineer
        rule: MK-Q-02
        says: The scrutineer carries out at least one scrutiny exercise a year on themes from child, adult and domestic homicide reviews.
        cites: Handbook, Independent scrutiny
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year

  review-group:
    name: Review Group
    also called: [Review Board, Review Working Group, MKTSP Review Group]
    rule: MK-A-15
    says: The council's adult and children's services, the police, the integrated care board, CNWL, the university hospital and public health are members.
    cites: Handbook, Review terms of reference
    level: refuse
    not if: [{ rule: MK-A-17, says: "Members of the working groups are senior managers who can make decisions for their agency. In the Delivery Group, they are managers who can direct resources.", cites: "Handbook, working group terms of reference", level: refuse, fact: seniority, is: [manager, other], optional in the api: yes }]
    seats:
      council-adults: { name: Council (adults), agency: mkcc, named deputy: yes }
      council-children: { name: Council (children), agency: mkcc, named deputy: yes }
      police: { name: Police, agency: tvp, named deputy: yes }
      health: { name: Integrated care board, agency: icb, named deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, named deputy: yes }
      hospital: { name: University hospital, agency: mkuh, named deputy: yes }
      public-health: { name: Public health, agency: mkcc, named deputy: yes }
    chair:
      rule: MK-B-07
      says: The university hospital's Head of Safeguarding chairs the Review Group.
      cites: Handbook, Review terms of reference
      level: refuse
      post: mkuh-head-of-safeguarding
    quorum:
      rule: MK-C-10
      says: At least one person from each of the council, the integrated care board and the police must be present.
      cites: Handbook, Review terms of reference
      level: refuse
      each of: [local-authority, health-partner, police]
      online: counts
    decides by: not set
    meetings: { rule: MK-D-16, says: The Review Group meets at least six times a year., cites: "Handbook, Review terms of reference", level: remind, assumed: A year is a calendar year., at least: 6, in each: year }
    duties: { review-highlights: { duty: Review Group highlight report, who: review-group, opens: review-highlight-report, tells: mktsp, rule: MK-N-10, says: Each working group sends a highlight report to the partnership every quarter., cites: "Handbook, Working Groups", level: remind, at least: 1, in each: quarter } }

  assurance:
    name: Assurance Group
    also called: [Assurance]
    rule: MK-A-13
    says: The council's adult and children's services, public health and education, the police, the integrated care board, CNWL, the university hospital, fire and rescue, probation and the ambulance service are members.
    cites: Handbook, Assurance terms of reference
    level: refuse
    assumed: Education is a member, represented by the council's Children's Services.
    not if: [{ rule: MK-A-17, fact: seniority, is: [manager, other], optional in the api: yes }]
    seats:
      council-adults: { name: Council (adults), agency: mkcc, named deputy: yes }
      council-children: { name: Council (children), agency: mkcc, named deputy: yes }
      public-health: { name: Public health, agency: mkcc, named deputy: yes }
      education: { name: "Education, by the council's Children's Services", agency: mkcc, named deputy: yes }
      police: { name: Police, agency: tvp, named deputy: yes }
      health: { name: Integrated care board, agency: icb, named deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, named deputy: yes }
      hospital: { name: University hospital, agency: mkuh, named deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, named deputy: yes }
      probation: { name: Probation, agency: probation, named deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, named deputy: yes }
    chair:
      rule: MK-B-05
      says: The integrated care board's Director of Nursing Safeguarding and Vulnerabilities chairs the Assurance Group.
      cites: Handbook, Assurance terms of reference
      level: refuse
      post: icb-director-nursing
    quorum:
      rule: MK-C-08
      says: At least one person from each of the council, the integrated care board and the police must be present.
      cites: Handbook, Assurance terms of reference
      level: refuse
      assumed: The reference to education in the quorum appears to belong to the membership list. It is not treated as part of the quorum.
      each of: [local-authority, health-partner, police]
      online: counts
    decides by: not set
    meetings: { rule: MK-D-14, says: The Assurance Group meets at least six times a year., cites: "Handbook, Assurance terms of reference", level: remind, assumed: A year is a calendar year., at least: 6, in each: year }
    agenda:
      action-plans: { name: Progress on action plans, rule: MK-N-05, shows: open actions }
    duties:
      assurance-highlights: { duty: Assurance Group highlight report, who: assurance, opens: assurance-highlight-report, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter }
      serious-violence-update:
        duty: Update received on the Serious Violence Duty
        who: assurance
        opens: serious-violence-report
        rule: MK-Q-12
        says: The Assurance Group receives annual updates on compliance with the Serious Violence Duty and the Domestic Abuse Duty.
        cites: Handbook, Assurance terms of reference
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year
      domestic-abuse-update: { duty: Update received on the Domestic Abuse Duty, who: assurance, opens: domestic-abuse-report, rule: MK-Q-12, at least: 1, in each: year }
      rough-sleeping-assurance:
        duty: Assurance sought on the safeguarding of rough sleepers
        who: assurance
        opens: rough-sleeping-report
        rule: MK-Q-13
        says: The Assurance Group seeks assurance that the safeguarding needs of rough sleepers are being met.
        cites: Handbook, Assurance terms of reference
        level: inform
        assumed: The handbook does not say how often. We suggest once a year, and a longer gap is not late.
        at least: 1
        in each: year

  delivery:
    name: Delivery Group
    also called: [Delivery]
    rule: MK-A-14
    says: The police, the council's adult and children's services, public health and education, the integrated care board, CNWL, the university hospital, probation, fire and rescue and the ambulance service are members.
    cites: Handbook, Delivery terms of reference
    level: refuse
    assumed: CNWL has two members, one for the Campbell Centre and one for its mental health services.
    not if: [{ rule: MK-A-17, fact: seniority, is: other, optional in the api: yes }]
    seats:
      police: { name: Police, agency: tvp, named deputy: yes }
      council-adults: { name: Council (adults), agency: mkcc, named deputy: yes }
      council-children: { name: Council (children), agency: mkcc, named deputy: yes }
      public-health: { name: Public health, agency: mkcc, named deputy: yes }
      education: { name: "Education, by the council's Children's Services", agency: mkcc, named deputy: yes }
      health: { name: Integrated care board, agency: icb, named deputy: yes }
      campbell-centre: { name: "CNWL, Campbell Centre", agency: cnwl, named deputy: yes }
      mental-health: { name: "CNWL, mental health services", agency: cnwl, named deputy: yes }
      hospital: { name: University hospital, agency: mkuh, named deputy: yes }
      probation: { name: Probation, agency: probation, named deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, named deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, named deputy: yes }
    chair:
      rule: MK-B-06
      says: The council's Director of Customer and Community Services chairs the Delivery Group. The police provide the vice-chair.
      cites: Handbook, Delivery terms of reference
      level: refuse
      assumed: No police role is named, so the police member is the vice-chair.
      post: director-customer
      vice: tvp
    quorum:
      rule: MK-C-09
      says: At least one person from each of the council, the integrated care board and the police must be present.
      cites: Handbook, Delivery terms of reference
      level: refuse
      each of: [local-authority, health-partner, police]
      online: counts
    decides by: not set
    meetings: { rule: MK-D-15, says: The Delivery Group meets every month., cites: "Handbook, Delivery terms of reference", level: remind, at least: 1, in each: month }
    agenda:
      overdue-actions: { name: Overdue actions, rule: MK-N-03, shows: overdue actions }
    duties:
      delivery-highlights: { duty: Delivery Group highlight report, who: delivery, opens: delivery-highlight-report, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter }
      restraint-reviewed:
        duty: Restraint at Oakhill reviewed
        who: delivery
        opens: restraint-review
        rule: MK-Q-09
        says: The Delivery Group carries out the annual review of restraint at Oakhill Secure Training Centre. The partnership oversees the action plans that follow.
        cites: Handbook, Delivery terms of reference
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year
      section-11:
        duty: Section 11 audit completed
        who: delivery
        opens: section-11-audit
        rule: MK-T-02
        says: The Delivery Group completes the Section 11 audit for the partnership.
        cites: Handbook, Delivery terms of reference
        level: inform
        assumed: The handbook does not say how often. We suggest once a year, and a longer gap is not late.
        at least: 1
        in each: year
      annual-report:
        duty: Annual safeguarding report published
        who: delivery
        opens: annual-safeguarding-report
        rule: MK-U-03
        says: The Delivery Group produces the annual safeguarding report. The partnership agrees it, and it is made public.
        cites: Handbook, Safeguarding annual report
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year

  child-death:
    name: Child Death Group
    also called: [Child Death, Child Death Overview Panel]
    rule: MK-A-16
    says: The police, public health, the integrated care board, CNWL, the university hospital, the Designated Doctor for Child Deaths, the Coroner's Office and the ambulance service are members.
    cites: Handbook, Child Death terms of reference
    level: refuse
    not if: [{ rule: MK-A-17, fact: seniority, is: [manager, other], optional in the api: yes }]
    seats:
      police: { name: Police, agency: tvp, named deputy: yes }
      public-health: { name: Public health, agency: mkcc, named deputy: yes }
      health: { name: Integrated care board, agency: icb, named deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, named deputy: yes }
      hospital: { name: University hospital, agency: mkuh, named deputy: yes }
      designated-doctor: { name: Designated Doctor for Child Deaths, held by: designated-doctor, named deputy: yes }
      coroner: { name: Coroner's Office, agency: coroner, named deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, named deputy: yes }
    chair:
      rule: MK-B-08
      says: The council's Director of Public Health chairs the Child Death Group.
      cites: Handbook, Child Death terms of reference
      level: refuse
      post: director-public-health
    quorum:
      rule: MK-C-11
      says: At least one person from each of the council, the integrated care board and the police must be present.
      cites: Handbook, Child Death terms of reference
      level: refuse
      each of: [local-authority, health-partner, police]
      online: counts
    decides by: not set
    meetings: { rule: MK-D-17, says: The Child Death Group meets four times a year., cites: "Handbook, Child Death terms of reference", level: remind, assumed: A year is a calendar year., at least: 4, in each: year }
    duties:
      child-death-highlights: { duty: Child Death Group highlight report, who: child-death, opens: child-death-highlight-report, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter }
      child-death-report:
        duty: Annual report on child deaths completed
        who: child-death
        opens: child-death-annual-report
        rule: MK-Q-14
        says: The Child Death Group's annual report gives the themes in child deaths, progress on last year's actions and recommendations.
        cites: Handbook, Child Death terms of reference
        level: remind
        assumed: A year is a calendar year.
        at least: 1
        in each: year

  csp:
    name: Community Safety Partnership
    also called: [CSP, Safer MK]
    rule: MK-A-21
    says: The core membership list has 14 entries. Five are the responsible authorities, whose representatives may send a deputy.
    cites: Handbook, Community Safety Partnership terms of reference
    level: refuse
    also carries: MK-C-13
    assumed: The council has three political groups, each with one councillor.
    not if:
      - rule: MK-A-22
        says: A voting member who cannot attend should send a deputy, who must be senior enough and briefed.
        cites: Handbook, Community Safety Partnership terms of reference
        level: refuse
        assumed: A manager who can direct resources is senior enough.
        deputies only: yes
        optional in the api: yes
        any of: [{ fact: seniority, is: other }, { fact: briefing, is: none }]
    seats:
      cabinet-member: { name: Cabinet member for community safety, agency: mkcc, held by: csp-chair, counts: no, votes: no }
      area-commander: { name: Police Area Commander, agency: tvp, held by: police-area-commander, deputy: yes }
      council: { name: "Council's Chief Executive, or their nominee", agency: mkcc, deputy: yes }
      health: { name: Integrated care board, agency: icb, deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, deputy: yes }
      probation: { name: Probation, agency: probation, deputy: yes }
      police-commissioner: { name: Police and Crime Commissioner, agency: pcc, counts: no, votes: no }
      council-children: { name: "Director of Children's Services, or their nominee", agency: mkcc, counts: no, votes: no }
      council-customer: { name: Director of Customer and Community Services, agency: mkcc, held by: director-customer, counts: no, votes: no }
      council-public-health: { name: "Director of Public Health, or their nominee", agency: mkcc, counts: no, votes: no }
      voluntary-sector: { name: Voluntary sector, agency: voluntary-sector, counts: no, votes: no }
      parish-councillor: { name: Urban and rural parish councillor, counts: no, votes: no }
      business: { name: Business, counts: no, votes: no }
      councillors: { name: A councillor of each group, agency: mkcc, places: 3, counts: no, votes: no }
    chair:
      rule: MK-B-03
      says: The Cabinet member for community safety chairs the Community Safety Partnership. The Police Area Commander is vice-chair.
      cites: Handbook, Community Safety Partnership terms of reference
      level: refuse
      post: csp-chair
      vice: police-area-commander
    quorum:
      rule: MK-C-02
      says: Representatives of at least four of the responsible authorities must be present. Other members do not count towards the quorum.
      cites: Handbook, Community Safety Partnership terms of reference
      level: refuse
      assumed: Members attending online count towards the quorum. The terms of reference only ask voting members to attend in person where possible.
      at least: 4
      of: responsible-authority
      online: counts
    decides by:
      rule: MK-C-04
      says: Only the representatives of the responsible authorities can vote. The Cabinet member who chairs the meeting cannot.
      cites: Handbook, Community Safety Partnership terms of reference
      level: refuse
      assumed: Decisions are made by a majority of those voting, as in a council committee.
      way: majority of those voting
    business:
      financial:
        name: Financial matters
        decides by:
          rule: MK-C-03
          says: Financial decisions need all five responsible authorities to vote in favour.
          cites: Handbook, Community Safety Partnership terms of reference
          level: refuse
          assumed: An absence or abstention does not count as a vote in favour.
          way: all members in favour
    meetings: { rule: MK-D-05, says: "The Community Safety Partnership meets three times a year, in March, July and November.", cites: "Handbook, Community Safety Partnership terms of reference", level: remind, in: [March, July, November] }
    agenda:
      plan-progress: { name: Progress against the plan, rule: MK-D-06, says: Each of the three meetings has its own agenda items. Domestic homicide reviews are a standing item., cites: "Handbook, Community Safety Partnership terms of reference", level: remind, in: [July, November], public: yes }
      youth-justice: { name: Annual report of the youth justice and support service, rule: MK-D-06, in: [July], public: yes }
      assessment: { name: Latest strategic assessment, rule: MK-D-06, in: [November], public: yes }
      plan-agreed: { name: Agreement of the plan, rule: MK-D-06, in: [March], public: yes }
      homicide-reviews: { name: Domestic homicide reviews, rule: MK-D-07, says: "Meetings are held in public, except for items that are likely to be exempt or confidential.", cites: "Handbook, Community Safety Partnership terms of reference", level: refuse, assumed: "Discussion of a review identifies individuals, so it is treated as exempt.", public: no, because: individuals could be identified }
      reviews-to-report:
        name: Domestic homicide review to be reported
        rule: MK-P-05
        says: At each meeting, the partnership considers any domestic homicide reviews that need to be reported.
        cites: Handbook, Community Safety Partnership terms of reference
        level: remind
        assumed: A review needs to be reported once its final report has been considered.
        public: no
        because: individuals could be identified
        lists: { review: domestic-homicide-rapid-review, step: final-report }
    duties:
      membership-reviewed:
        duty: Membership reviewed for the skills needed
        who: csp
        rule: MK-A-23
        says: The Community Safety Partnership reviews its membership regularly, to make sure that it has the skills it needs.
        cites: Handbook, Community Safety Partnership terms of reference
        level: inform
        assumed: The handbook says regularly. We suggest once a year, and a longer gap is not late.
        at least: 1
        in each: year
    meets in public: { rule: MK-D-08, says: "Meetings are held in public and streamed online. The public send their questions in advance.", cites: "Handbook, Community Safety Partnership terms of reference", level: refuse }

  hcp:
    name: Health and Care Partnership
    also called: [HCP, Health and Wellbeing Board]
    rule: MK-A-24
    says: The core membership list has 16 entries, including a councillor from each political group.
    cites: Handbook, Health and Care Partnership terms of reference
    level: refuse
    assumed: Three councillors represent the political groups. They are the portfolio holder for adult services, the leader of the main opposition group and a member of the minority opposition group.
    seats:
      council-leader: { name: Leader of the council, agency: mkcc, held by: council-leader, is: councillor, deputy: yes, not if: [{ rule: MK-A-25, fact: chairs-scrutiny }, { rule: MK-A-27, deputies only: yes, none of: [{ fact: substitute-notified }] }] }
      icb-chair: { name: Chair of the integrated care board, agency: icb, held by: icb-chair, named deputy: yes }
      health: { name: "Integrated care board's Chief Executive, or their representative", agency: icb, named deputy: yes }
      council-chief-executive: { name: Council's Chief Executive, agency: mkcc, held by: mkcc-chief-executive, named deputy: yes }
      council-adults: { name: Director of Adult Services, agency: mkcc, held by: director-adults, named deputy: yes }
      council-children: { name: Director of Children's Services, agency: mkcc, held by: director-children, named deputy: yes }
      council-public-health: { name: Director of Public Health, agency: mkcc, held by: director-public-health, named deputy: yes }
      hospital: { name: University hospital, agency: mkuh, named deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, named deputy: yes }
      gp: { name: General practice, named deputy: yes }
      area-commander: { name: Police Area Commander, agency: tvp, held by: police-area-commander, named deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, named deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, named deputy: yes }
      healthwatch: { name: Healthwatch, agency: healthwatch, named deputy: yes }
      voluntary-sector: { name: Voluntary sector, agency: voluntary-sector, named deputy: yes }
      councillors:
        name: A councillor of each group
        agency: mkcc
        places: 3
        is: councillor
        deputy: yes
        not if:
          - rule: MK-A-25
            says: A councillor who chairs one of the council's scrutiny committees cannot be a member of the partnership.
            cites: Handbook, Health and Care Partnership terms of reference
            level: refuse
            fact: chairs-scrutiny
          - rule: MK-A-27
            says: A councillor can only send a substitute if Democratic Services is notified in writing before the meeting starts.
            cites: Handbook, Health and Care Partnership terms of reference
            level: refuse
            assumed: The person appointing the substitute confirms this. Notice given at or after the start of the meeting is too late.
            deputies only: yes
            none of: [{ fact: substitute-notified }]
    chair:
      rule: MK-B-04
      says: The Leader of the council chairs the Health and Care Partnership. The chair of the integrated care board is vice-chair.
      cites: Handbook, Health and Care Partnership terms of reference
      level: refuse
      post: council-leader
      vice: icb-chair
    quorum:
      rule: MK-C-05
      says: Six members must be present, of whom no more than half are councillors.
      cites: Handbook, Health and Care Partnership terms of reference
      level: refuse
      assumed: The meeting is quorate if at least six members are present and at least three of them are not councillors. Additional councillors do not affect the quorum. Members attending online cannot vote and do not count towards the quorum.
      at least: 6
      of whom at most: half
      in seats: councillor
      share is: of those needed
      online: does not count
    decides by:
      rule: MK-C-06
      also carries: [MK-C-07]
      says: Only core members vote.
      cites: Handbook, Health and Care Partnership terms of reference
      level: refuse
      assumed: Decisions are made by a majority of those voting, as in a council committee.
      way: majority of those voting
      in the room only: yes
    meets in public: { rule: MK-D-11, says: "Meetings are held in public, except for items that are likely to be exempt or confidential. They are usually streamed online, and the public send their questions in advance.", cites: "Handbook, Health and Care Partnership terms of reference", level: refuse }
    meetings: { rule: MK-D-10, says: "The Health and Care Partnership meets four times a year, usually in March, June, September and December.", cites: "Handbook, Health and Care Partnership terms of reference", level: remind, assumed: A year is a calendar year., at least: 4, in each: year, usually in: [March, June, September, December] }

  dhr-panel:
    name: Domestic homicide review panel
    rule: MK-A-28
    says: The chair of the Domestic Abuse Strategic Partnership Board and the Domestic Abuse Co-ordinator are members of every domestic homicide review panel.
    cites: Thresholds, Domestic Abuse Strategic Partnership Board
    level: refuse
    seats:
      dasp-chair: { name: Chair of the Domestic Abuse Strategic Partnership Board, held by: dasp-chair }
      coordinator: { name: Domestic Abuse Co-ordinator, agency: mkcc, held by: domestic-abuse-coordinator }
    chair: not set
    quorum: not set
    decides by: not set

ladders:
  threshold:
    name: Disagreement about a threshold
    rule: MK-J-01
    says: A disagreement about a threshold is first escalated to the Local Case Review Panel. It is only escalated further if the panel cannot agree.
    cites: Thresholds, Escalation of disagreement
    level: refuse
    rungs:
      - one of:
          - { who: csp-chair, when: { fact: domestic-death } }
          - { who: mktsp, when: { fact: subject, is: adult } }
          - { who: lsp }
    blocks:
      - { reviews: learning-exercise, rule: MK-E-10, unless: { fact: directed-by, is: [delegated-partners, lead-partners, community-safety] } }

  domestic-homicide-threshold:
    name: Disagreement about the threshold for a domestic homicide review
    rule: MK-J-01
    rungs: [{ who: csp-chair }]

# The council's duties in every case, whichever review follows.
case duties:
  serious-incident-notification:
    duty: Serious incident notification
    task: Submit the serious incident notification
    done: Serious incident notification submitted
    guidance: ["The council submits the notification, even if another agency referred the case.", "Its Safeguarding and Quality team uses the national Panel's online form. Record the date on which that was sent, even if it was before the referral."]
    event: the serious incident was notified
    who: local-authority
    when:
      all of:
        - { fact: subject, is: [child, both] }
        - { fact: abuse, is: [known, suspected] }
        - any of: [{ fact: died }, { fact: seriously-harmed }]
        - any of:
            - { fact: place, is: our-area }
            - all of: [{ fact: normally-resident }, { fact: place, is: outside-england }]
    rule: MK-F-01
    says: The council is responsible for submitting the serious incident notification.
    cites: Thresholds, Escalation of disagreement
    level: refuse
    assumed: A notification is only required if the criteria for a serious incident are met.
    also carries: [MK-K-01, MK-K-04]
    tells: [national-panel, ofsted, mk-together-team]
    asks:
      panel-reference: { name: National Panel reference, hint: "This is the reference for the serious incident notification. The Panel's online form asks for the date, time and place of the incident, and each child's age, health and address.", takes: short text, personal: no }
    limits:
      - rule: MK-H-02
        says: The council must notify Ofsted and the MK Together Team within 5 working days of becoming aware of the incident.
        cites: Thresholds, Appendix 1
        level: remind
        within: 5 working days
        closed office days count: yes
        of: council-aware
      - rule: MK-H-04
        says: The national Panel is notified by day 5.
        cites: Handbook, Appendix 4
        level: warn
        assumed: The handbook and the threshold document describe the same notification. The earlier of their two deadlines applies. The handbook's timetable starts on the second day, but does not forbid notifying sooner.
        by: day 5
        of: referral
  care-death-notice:
    duty: Notice of a death in care
    task: Notify the Secretary of State and Ofsted of the death
    done: Secretary of State and Ofsted notified of the death
    guidance: ["The council gives this notice when a looked-after child or a care leaver under 25 dies, whatever the cause."]
    who: local-authority
    when:
      all of:
        - { fact: died }
        - any of:
            - all of: [{ fact: subject, is: [child, both] }, { fact: looked-after }]
            - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was under 25 }]
    rule: MK-E-04
    also carries: [MK-K-09]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The policy does not set a deadline.
  family-promises:
    duty: Promises to the family kept
    task: Keep a promise to the family
    done: Promises to the family kept
    who: mk-together-team
    for each: promise
    rule: MK-S-01
    even when closed: yes
    set by case: The date is agreed with the family.

reviews:
  child-rapid-review:
    name: Rapid Review (child)
    concept: rapid review
    measured by: [recommendation, national-panel-outcome]
    rule: MK-G-01
    says: In a child's case, threshold agreement, notification and a rapid review come before any local child safeguarding practice review.
    cites: Thresholds, Appendix 1
    level: refuse
    for: { fact: subject, is: [child, both] }
    tests:
      serious-incident:
        name: Serious incident
        rule: MK-E-01
        says: Abuse or neglect of a child is known or suspected, and the child died or was seriously harmed in Milton Keynes, or outside England while normally resident in Milton Keynes.
        cites: Thresholds, Threshold
        level: inform
        assumed: If a child who lives in Milton Keynes is harmed elsewhere in England, that area is responsible for the case.
        strength: must meet
        all of:
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
          - any of:
              - { fact: place, is: our-area }
              - all of: [{ fact: normally-resident }, { fact: place, is: outside-england }]
      considerations:
        name: Criteria for a local child safeguarding practice review
        rule: MK-E-02
        says: A review may be appropriate if the case highlights improvements needed, recurrent themes or concerns about how agencies worked together, or if the national Panel has suggested a local review.
        cites: Thresholds, Threshold
        level: warn
        assumed: The criteria for notification must be met. These four further criteria inform the decision at the end of the rapid review.
        strength: must weigh
        any of: [{ fact: improvements }, { fact: recurrent-themes }, { fact: agencies-together }, { fact: panel-suggested }]
      care-death:
        name: Death of a looked-after child or a young care leaver
        rule: MK-E-04
        says: The death of a looked-after child, or of a care leaver up to the age of 24, must be notified whatever the cause.
        cites: Thresholds, Threshold
        level: refuse
        assumed: “Up to the age of 24” means until their 25th birthday. Only the notification is required. A rapid review does not automatically follow.
        strength: have regard
        all of:
          - { fact: died }
          - any of:
              - { fact: looked-after }
              - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was under 25 }]
    referral:
      rule: MK-F-02
      says: Any safeguarding partner or agency with safeguarding duties may refer a child's case. Children's Social Care refers to the MK Together Team directly.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      assumed: Any agency may refer a case, and the panel then considers the threshold. Only the council can submit the formal notification.
      facts: [subject-name, subject, born, nhs-number, incident-on, professional-aware, council-aware, died, died-on, seriously-harmed, abuse, place, normally-resident, looked-after, care-leaver, domestic-death]
      warnings:
        - when: { fact: place, is: elsewhere-in-england }
          advice: The incident was elsewhere in England, so that area normally leads the review. If you are making the referral, you can still send it to us. Say where it happened, and tell that area’s safeguarding partnership too. Our own deadlines start unless our business unit takes it as a “Review led by another area”.
          rule: NA-C-11
          says: The area where the incident happened notifies the national Panel and leads the rapid review, working with the child's home area.
          cites: Panel website, Questions and answers 2026
          level: warn
      reason: MK-F-10
      asks:
        reason:
          name: What happened, and why are you referring this case?
          hint: Start with a short account. It appears on the case overview.
          takes: text
          means: account of what happened
          rule: MK-F-10
          says: A referral should clearly state the reason for referring and give as much information as is known.
          cites: Handbook, Appendix 4
          level: refuse
        identified-through:
          name: Where was the case identified?
          one of:
            strategy-meeting: Strategy meeting
            adult-risk-management: Adult risk management meeting
            gold-silver: Gold or silver meeting
            action-after-learning: Action after learning event
            iopc: IOPC investigation
            nhse: NHS England investigation
            patient-safety: Patient safety incident investigation
            internal-review: Internal incident review
            other: Another meeting or review
          personal: no
        present-safety: { name: "How are any children involved being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication, Actions, Impact]
    steps:
      referral-form:
        duty: Referral form sent to the MK Together Team
        task: Send the referral form to the MK Together Team
        done: Referral form received
        who: mk-together-team
        done by referral: yes
        rule: MK-F-15
        says: All such incidents are referred to the panel through the MK Together Team.
        cites: Handbook, Appendix 4
        level: refuse
        limits:
          - rule: MK-H-01
            says: The referral form must be sent to the MK Together Team within 24 hours of a professional becoming aware of the incident.
            cites: Handbook, Appendix 4
            level: remind
            assumed: The 24 hours include nights, weekends and bank holidays. The referral counts as the form. A late referral is accepted and marked as late.
            within: 24 hours
            of: professional-aware
      threshold-agreement:
        duty: Agreement that the threshold is met
        task: Record whether the threshold is met
        done: Threshold decision recorded
        guidance: ["A strategy meeting or the panel must agree that the threshold is met before the rapid review starts."]
        event: the threshold was agreed
        who: mk-together-team
        stage: Agency returns
        rule: MK-F-06
        says: A rapid review can only start once a strategy meeting or the panel has agreed that the threshold is met.
        cites: Thresholds, Appendix 1
        level: refuse
        assumed: The 15 working days still run from the date of the referral.
        answers:
          strategy-meeting: Agreed by a strategy meeting
          panel: Agreed by the panel on a referred case
          not-met: Not met
        asks:
          panel-members:
            name: Which panel members agreed it?
            takes: text
            for: panel
            rule: MK-I-05
            says: The panel is responsible for agreeing serious incident notifications. The record names the members who agreed.
            cites: Handbook, Appendix 4
            level: refuse
          threshold-disputed: {}
          other-threshold-disputed: {}
      begin:
        duty: Rapid review started and day 1 notifications sent
        task: Start the rapid review and notify the panel
        done: Rapid review started and panel notified
        event: the rapid review started
        who: mk-together-team
        stage: Agency returns
        milestone: Start
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-F-06
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group]
        notice says: A rapid review has started.
        limits:
          - rule: MK-H-03
            says: On day 1 the MK Together Team starts the rapid review and notifies the panel, the scrutineer and the chair of the Review Group.
            cites: Handbook, Appendix 4
            level: remind
            by: day 1
            of: referral
      strategy-minutes:
        duty: Strategy meeting minutes obtained
        task: Obtain the strategy meeting minutes
        done: Strategy meeting minutes obtained
        who: mk-together-team
        needed until: recommendation
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-G-08
        says: In a child's case, the MK Together Team obtains the strategy meeting minutes or equivalent, and logs the decisions and actions.
        cites: Handbook, Appendix 4
        level: remind
        by: day 1
        of: referral
        target: yes
        asks:
          strategy-minutes-file: { name: Strategy meeting minutes or equivalent, takes: document }
          decided: { name: What decisions and actions were recorded?, takes: text }
      national-panel-notice:
        duty: National Panel notified
        task: Notify the national Panel
        done: National Panel notified
        who: safeguarding-and-quality
        same as: serious-incident-notification
        rule: MK-K-04
        says: The council's Safeguarding and Quality team notifies the national Panel using its online form.
        cites: Handbook, Appendix 4
        level: warn
        tells: national-panel
        asks:
          panel-reference: { name: National Panel reference, hint: "This is the reference for the serious incident notification. The Panel's online form asks for the date, time and place of the incident, and each child's age, health and address.", takes: short text, personal: no }
      agency-information:
        duty: Agency information returned
        task: Send your agency's return
        done: Return received
        event: the agency information was received
        who: each involved agency
        stage: Agency returns
        milestone: Returns
        needed until: recommendation
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-L-02
        says: Each Review Group member is responsible for the timeliness and quality of their agency's response.
        cites: Handbook, Review terms of reference
        level: remind
        assumed: The member is notified on the first working day that their agency's return is overdue.
        answers: { return: Information returned, nothing-held: No information held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        also carries: [MK-L-05]
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files such as an individual management review, or do both.", takes: text, means: involvement of the agency, for: return }
          chronology: { name: Chronology of your agency's involvement, hint: Add an entry for each contact or event. You can leave this blank if your answer above covers everything., takes: chronology, columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the child seen?" }, for: return }
        limits:
          - rule: MK-H-05
            says: Agency information is collated within 10 working days of the referral.
            cites: Thresholds, Appendix 1
            level: remind
            within: 10 working days
            of: referral
      papers-sent: { duty: Papers sent to the panel, task: Send the papers to the panel, done: Papers sent to the panel, who: mk-together-team, stage: Agency returns, after: [{ threshold-agreement: [strategy-meeting, panel] }], needed until: recommendation, done by sending papers: recommendation, rule: MK-M-05, set by case: The policy does not set a deadline. }
      facilitate:
        duty: Rapid review facilitated with the panel
        task: Facilitate the rapid review with the panel
        done: Rapid review facilitated
        who: mk-together-team
        stage: Agency returns
        done with: recommendation
        after: [begin]
        rule: MK-G-09
        says: The MK Together Team facilitates the rapid review with the panel. The panel considers the information, and its recommendation goes to the scrutineer.
        cites: Handbook, Appendix 4
        level: refuse
        assumed: These deadlines also apply to domestic homicides, because the handbook uses one timetable for all three types of case.
        limits:
          - rule: MK-H-10
            says: The rapid review is facilitated by day 10.
            cites: Handbook, Appendix 4
            level: remind
            assumed: We have read the handbook's chart as facilitation by day 10, the recommendation by day 12, the scrutineer's response by day 14 and the outcome by day 15.
            by: day 10
            of: referral
      threshold-dispute:
        decision: Decision on a disputed threshold
        task: Decide whether the disputed threshold is met
        done: Decision on the disputed threshold recorded
        guidance: ["If neither threshold is met, the review ends. It goes on if the national Panel has been notified, because the Panel then expects a rapid review report."]
        event: the panel decided on the threshold
        who: lcrp
        when: { any of: [{ fact: threshold-disputed }, { fact: other-threshold-disputed }], if not known: no }
        rule: MK-J-02
        says: If partners disagree about a threshold, this is escalated to the panel through the MK Together Team. The panel decides whether the case meets one of the thresholds.
        cites: Thresholds, Escalation of disagreement
        level: refuse
        options: { statutory-review: Meets the threshold for a statutory review, learning-exercise: Meets the threshold for a Collaborative Learning Exercise, neither: { name: Does not meet either threshold, closes: yes, unless done: [national-panel-notice, recommendation] } }
        if they disagree: threshold
      recommendation:
        decision: Panel's recommendation
        task: Record the panel's recommendation
        done: Panel's recommendation recorded
        guidance: ["Agree any immediate learning and good practice to share, and whether a national review is needed. These are written in the report."]
        event: the panel made its recommendation
        who: lcrp
        stage: Decision
        clock: Report due with the national Panel
        milestone: Meeting
        after: [{ threshold-agreement: [strategy-meeting, panel] }, referral-form, begin]
        rule: MK-I-04
        says: The panel decides whether a threshold is met and what type of review is needed.
        cites: Thresholds, Local Case Review Panel
        level: refuse
        limits:
          - rule: MK-H-11
            says: The panel considers the information and sends its recommendation to the scrutineer by day 12.
            cites: Handbook, Appendix 4
            level: remind
            by: day 12
            of: referral
          - rule: MK-H-06
            says: A child's rapid review must be decided within 15 working days of the referral. This deadline cannot be extended.
            cites: Thresholds, Appendix 1
            level: refuse
            within: 15 working days
            closed office days count: yes
            of: referral
            extension: none
        options:
          lcspr: { name: Local child safeguarding practice review, called: Local child safeguarding practice review, counts as: statutory-review, leads to: child review }
          cle: { name: Collaborative Learning Exercise, counts as: learning-exercise }
          nfa: { name: No further action, counts as: no-further-action }
          learning-complete: { name: The rapid review has captured all the learning, counts as: learning-complete }
        if they disagree: threshold
        asks:
          improvements: { rule: MK-E-02, for: lcspr }
          recurrent-themes: { rule: MK-E-02, for: lcspr }
          agencies-together: { rule: MK-E-02, for: lcspr }
          panel-suggested: { rule: MK-E-02, for: lcspr }
          reasons:
            name: What are the reasons for the panel's recommendation?
            hint: If the rapid review has captured all the learning, say why there is no more to be gained.
            takes: text
            means: reasons for the decision
            rule: MK-I-01
            also carries: [MK-I-06]
            says: The panel refers a child's case for a local child safeguarding practice review, a Collaborative Learning Exercise or no further action.
            cites: Thresholds, Appendix 1
            level: refuse
          immediate-learning:
            name: What immediate learning needs to be implemented?
            hint: Enter “none” if there is none.
            takes: text
            replaced by: the report
            rule: MK-I-08
            says: The panel agrees any immediate learning when it makes its decision.
            cites: Thresholds, Appendix 1
            level: refuse
          good-practice:
            name: What good practice can be shared?
            hint: Enter “none” if there is none.
            takes: text
            replaced by: the report
            rule: MK-G-06
            says: In every rapid review, the panel identifies any immediate learning to implement and any good practice to share.
            cites: Thresholds, Local Case Review Panel
            level: refuse
          children-safe: { name: What immediate safeguarding arrangements are in place for any children involved?, takes: text, means: how people are being kept safe, replaced by: the report }
          national-review: { name: "Is a national review needed, and why?", takes: text, replaced by: the report }
          more-learning: { name: What more could be learned?, takes: text, for: [lcspr, cle, nfa], replaced by: the report }
          why-complete:
            name: Why is there no further learning to be gained?
            takes: text
            for: learning-complete
            replaced by: the record
            rule: MK-I-06
            says: The panel may decide against a full review if the rapid review has identified all the learning. It must give its reasons.
            cites: Thresholds, Threshold
            level: refuse
      scrutineer:
        endorsement: Scrutineer's response
        task: Agree or challenge the recommendation
        done: Scrutineer's response recorded
        on: recommendation
        who: safeguarding-scrutineer
        stage: Decision
        milestone: Scrutiny
        rule: MK-I-07
        says: The scrutineer agrees with or challenges the panel's recommendation before the case moves on.
        cites: Handbook, Appendix 4
        level: refuse unless a reason is given
        assumed: A challenge is not a veto. It is recorded and the decision stands, but whoever decided may decide again until the case moves on. If the scrutineer does not respond they are reminded, and the case can move on if a reason is recorded.
        outcomes:
          agrees: { name: Agrees, then: goes on }
          challenges: { name: Challenges, then: goes on, may be reconsidered: yes }
        silence means: waits
        asks:
          challenge: { name: What is your challenge?, takes: text, for: challenges, rule: MK-I-07 }
        limits:
          - rule: MK-H-12
            says: The scrutineer agrees or challenges by day 14.
            cites: Handbook, Appendix 4
            level: remind
            by: day 14
            of: referral
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        task: Send the outcome to the Review Group
        done: Outcome sent to the Review Group
        who: mk-together-team
        stage: Decision
        after: [scrutineer, { recommendation: [lcspr, cle, learning-complete] }]
        rule: MK-G-10
        says: After the decision, the case is referred to the Review Group unless there is no further action.
        cites: Thresholds, Appendix 1
        level: refuse unless a reason is given
        assumed: A case also goes to the Review Group if the rapid review has identified all the learning. It can be sent without the scrutineer's response if a reason is recorded.
        tells: review-group
        notice says: A rapid review has reached an outcome.
        limits:
          - rule: MK-H-13
            says: By day 15 the outcome is sent to the Review Group, a copy of the log is shared and, in a child's case, the national Panel is notified.
            cites: Handbook, Appendix 4
            level: remind
            by: day 15
            of: referral
      exercise-opened: { duty: Collaborative Learning Exercise opened, task: Open the Collaborative Learning Exercise, done: Collaborative Learning Exercise opened, who: mk-together-team, stage: Decision, after: [{ recommendation: cle }, outcome-to-review-group], rule: MK-G-10, done by opening: learning-exercise, decided as: accepted }
      log-copied:
        duty: Chair told that the rapid review log is ready
        task: Tell the Review Group's chair that the log is ready
        done: Review Group's chair told that the log is ready
        guidance: ["The log is the panel's record of the rapid review and its outcome. Candour's email does not include it, so send the chair a copy securely."]
        who: mk-together-team
        after: [scrutineer]
        rule: MK-K-06
        says: The rapid review log goes to the chair of the Review Group and, in a child's case, to the national Panel.
        cites: Handbook, Appendix 4
        level: remind
        assumed: The rapid review report is the national Panel's copy.
        tells: [chair of review-group]
        notice says: The panel has completed a rapid review. This email does not include its log, which you can get from the MK Together Team.
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      national-panel-outcome:
        duty: National Panel notified of the outcome
        task: Send the outcome to the national Panel
        done: Outcome sent to the national Panel
        who: mk-together-team
        stage: Decision
        clock: Report due with the national Panel
        milestone: Report
        after: [scrutineer]
        rule: MK-K-05
        says: The national Panel is notified of the outcome of a child's rapid review.
        cites: Handbook, Appendix 4
        level: remind
        also carries: [MK-K-06, MK-K-08]
        tells: national-panel
        limits: [{ rule: MK-H-13, by: day 15, of: referral, closed office days count: yes }]
      communications-and-legal:
        duty: Communications and Legal teams notified
        task: Notify the Communications and Legal teams
        done: Communications and Legal teams notified
        guidance: ["This is for their information. You do not need to wait for a reply."]
        who: mk-together-team
        after: [scrutineer]
        rule: MK-K-07
        says: The council's Communications and Legal teams are notified for information.
        cites: Handbook, Appendix 4
        level: remind
        assumed: They are notified in all cases, not only children's cases.
        tells: [MKCC Communications, MKCC Legal]
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      review-to-start:
        duty: Start of the review announced
        task: Announce the start of the review
        done: Start of the review announced
        who: mk-together-team
        after: [{ recommendation: lcspr }, scrutineer]
        rule: MK-K-08
        says: The national Panel and the Lead Safeguarding Partners are informed of a decision to start a local child safeguarding practice review.
        cites: Thresholds, Appendix 1
        level: remind
        assumed: The rapid review report tells the national Panel of the decision.
        tells: [lsp]
      best-value:
        duty: Quotes considered for best value
        task: Consider the candidates and their quotes
        done: Quotes considered for best value
        who: review-group
        stage: Review
        when: { figure: candidates, at least: 1 }
        any number of times: yes
        after: [{ recommendation: lcspr }, outcome-to-review-group]
        rule: MK-R-03
        says: The Review Group makes sure that best value for money is achieved when independent reviewers are procured.
        cites: Handbook, Review terms of reference
        level: refuse
        assumed: The group considers the quotes before the MK Together Team appoints a reviewer.
        asks:
          chosen-candidate: { name: Which candidate has the group chosen?, takes: person, rule: MK-P-01 }
          best-value: { name: Why do they offer the best value?, takes: text, rule: MK-R-03 }
      reviewer:
        duty: Reviewer appointed
        task: Appoint a reviewer
        done: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        appoints: independent-reviewer
        stage: Review
        after: [{ recommendation: lcspr }, outcome-to-review-group, best-value]
        rule: MK-B-09
        says: Statutory reviews are carried out by a suitably experienced and qualified person who is independent of the partnership.
        cites: Thresholds, Purpose of a statutory review
        level: refuse
        assumed: A person who works for one of the partnership's agencies is not independent.
        asks:
          reviewer-independent: { name: Is the reviewer independent of all the partnership's agencies?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Is the reviewer suitably experienced and qualified?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      overspend-escalated:
        duty: Overspend escalated to the Safeguarding Partnership
        task: Escalate the overspend to the Safeguarding Partnership
        done: Overspend escalated to the Safeguarding Partnership
        who: review-group
        when: { figure: spent, more than: budget }
        even when closed: yes
        tells: mktsp
        rule: MK-R-05
        says: The Review Group escalates spending on a review that is outside its allocated budget.
        cites: Handbook, Review terms of reference
        level: refuse
        assumed: Nothing more is committed, and the budget is not changed, until the overspend has been escalated.
        notice says: A review has gone over its budget. The Review Group is escalating the extra spending to the partnership.
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: mk-together-team
        stage: Review
        after: [{ recommendation: lcspr }, outcome-to-review-group]
        rule: MK-G-13
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: MK-G-13
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [review-group]
        set by case: The policy does not set a deadline.
      terms-of-reference:
        decision: Terms of reference
        task: Agree the terms of reference
        done: Terms of reference agreed
        guidance: ["Choose a model that is proportionate to the case. A review does not replace a criminal, coronial or HR investigation."]
        event: the Review Group agreed the terms of reference
        who: review-group
        stage: Review
        after: [{ recommendation: lcspr }, outcome-to-review-group, terms-drafted]
        rule: MK-G-13
        says: The Review Group agrees the terms of reference and a proportionate review model before work on the review starts.
        cites: Handbook, Review terms of reference
        level: refuse
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [terms-drafted] } }
        if they disagree: not set
        asks:
          review-terms: { name: Terms of reference, takes: document, rule: MK-G-13, signs off: terms-drafted }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-13 }
          model: { name: Which review model will be used?, takes: text, for: agreed, rule: MK-G-13 }
      family-contact-named: { duty: Family contact named, task: Name the lead contact for the family, done: Family contact named, who: mk-together-team, after: [{ recommendation: lcspr }, outcome-to-review-group], rule: MK-B-10, makes: family contact }
      family-told: { duty: Family told about the review, task: Tell the family about the review, done: Family told about the review, who: mk-together-team, after: [{ recommendation: lcspr }, outcome-to-review-group], rule: MK-S-01, for each: family member }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: mk-together-team, after: [{ recommendation: lcspr }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: mk-together-team, after: [{ recommendation: lcspr }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: practitioner, guidance: ["Add the practitioners who worked with the person, then record each invitation. When they reply, add a note of what they said."] }
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: mk-together-team
        stage: Review
        after: [{ terms-of-reference: agreed }]
        rule: MK-L-05
        needed until: final-report
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: MK-L-05
        needed until: final-report
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: MK-L-05
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the child seen?" }
        set by case: The date is given in the request.
        day set by: mk-together-team
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        guidance: ["Identify improvements to systems and practice, and good practice. Do not blame individuals."]
        who: independent-reviewer
        stage: Review
        after: [{ terms-of-reference: agreed }, reviewer]
        rule: MK-I-10
        asks:
          review-report:
            name: Review report
            takes: document
            rule: MK-M-06
            says: Members of the Review Group read draft reports and comment on them.
            cites: Handbook, Review terms of reference
            level: refuse
            template: [Introduction and method, The child and family, What happened, Views of the family and practitioners, Analysis of systemic or underlying reasons, Good practice, Summary of recommended improvements]
            comments from: [review-group, each involved agency]
        set by case: The date is agreed with the author.
        day set by: mk-together-team
      final-report:
        decision: Final report
        task: Sign off the final report
        done: Final report signed off
        guidance: ["Check that the review is of good quality and leads to clear actions."]
        event: the Review Group signed off the final report
        who: review-group
        stage: Review
        clock: Final report due
        milestone: Final report
        after: [draft-report]
        rule: MK-I-10
        says: The Review Group agrees and signs off the final report and the action plan.
        cites: Handbook, Review terms of reference
        level: refuse
        limits:
          - rule: MK-H-14
            says: The aim is to complete the final report within six months of the review being initiated.
            cites: Handbook, Appendix 4
            level: warn
            assumed: A review is initiated on the date the panel decides to hold it.
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: MK-I-10, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-I-10 }
      action-plan:
        decision: Action plan
        task: Sign off the action plan
        done: Action plan decision recorded
        event: the Review Group signed off the action plan
        who: review-group
        makes: actions
        in place of: [smart]
        action types: { single-agency: Single-agency, multi-agency: Multi-agency }
        stage: Actions
        after: [final-report]
        rule: MK-I-10
        also carries: [MK-N-01, MK-N-08]
        options: { signed-off: Signed off, no-actions: No actions are needed }
        if they disagree: not set
        asks:
          why-no-actions:
            name: Why are no actions needed?
            takes: text
            for: no-actions
            rule: MK-G-11
            says: When a review concludes, a learning bulletin and an action plan are completed.
            cites: Thresholds, Appendix 1
            level: refuse
            assumed: If no actions are needed, the reason is recorded instead of a plan.
          smart:
            name: Does every action state what will be done, by whom, by when, and how its impact will be measured?
            takes: yes or no
            personal: no
            for: signed-off
            must be: yes
            rule: MK-N-08
            says: Action plans must be specific, measurable, achievable, relevant and time-bound (SMART).
            cites: Handbook, Review terms of reference
            level: refuse
      actions-accepted: { duty: Actions accepted by their owners, task: Ask each owner to accept their actions, done: Actions accepted by their owners, who: mk-together-team, after: [{ action-plan: signed-off }], rule: MK-N-11, for each: action }
      learning-bulletin: { duty: Learning bulletin completed, task: Complete the learning bulletin, done: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11, also carries: [MK-O-01, MK-O-02, MK-O-03], publishes: { as: bulletin, to: every agency }, stage: Actions }
      learning:
        duty: Action plan handed to the Delivery Group
        task: Hand over the action plan to the Delivery Group
        done: Action plan handover recorded
        guidance: ["The Delivery Group carries out the multi-agency actions, and makes sure that agencies complete their own."]
        event: the action plan was handed to the Delivery Group
        who: mk-together-team
        stage: Actions
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress on actions reported to the Assurance Group
        task: Report progress on actions to the Assurance Group
        done: Progress reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        stage: Actions
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        says: The Delivery Group reports progress on the actions to the Assurance Group.
        cites: Thresholds, Appendix 1
        level: remind
        assumed: Progress is reported every three months, as a target, until the plan is finished.
        also carries: [MK-N-05]
        tells: assurance
        reports on actions: yes
        limits: [{ every: 3 months, of: learning, target: yes }]
      practice-tested:
        decision: Testing whether practice has improved
        task: Decide how to test whether practice has improved
        done: Approach to testing agreed
        event: the Assurance Group decided what to test
        who: assurance
        stage: Impact
        after: [progress-reported]
        rule: MK-I-12
        says: The Assurance Group decides what to test, and how, to check that practice has improved.
        cites: Thresholds, Assurance Group
        level: remind
        assumed: The impact of an action is checked six months after it is done. If practice is unchanged, the group reconsiders the recommendation.
        options: { decided: Decided }
        if they disagree: not set
        set by case: The policy does not set a deadline.
        asks:
          what-is-tested: { name: "What will be tested, and how?", takes: text, rule: MK-I-12 }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: mk-together-team, rule: MK-I-12, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: assurance, rule: MK-I-12, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: MK-I-12 } } }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: mk-together-team, after: [final-report], rule: MK-S-01, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: mk-together-team, after: [partnership-considers], rule: MK-S-01, for each: family member }
      partnership-considers:
        decision: Partnership's consideration of the report
        task: Consider the final report
        done: Final report considered by the partnership
        event: the partnership considered the report
        who: mktsp
        stage: Publication
        after: [final-report]
        rule: MK-G-17
        says: The partnership considers every completed report before it is published.
        cites: Handbook, Arrangements for commissioning and publishing reviews
        level: refuse
        options: { considered: Considered, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-17 }
      report-to-national-panel:
        duty: Final report sent to the national Panel
        task: Send the final report to the national Panel
        done: Final report sent to the national Panel
        event: the final report was sent to the national Panel
        who: mk-together-team
        stage: Publication
        after: [final-report]
        rule: MK-H-15
        says: The final report of a child's review must be sent to the national Panel at least seven working days before publication.
        cites: Handbook, Appendix 4
        level: refuse
        also carries: [MK-P-02]
        tells: national-panel
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        event: the report was published
        who: mk-together-team
        stage: Publication
        after: [partnership-considers, report-to-national-panel]
        publishes: { as: review, document: review-report }
        rule: MK-G-17
        limits: [{ rule: MK-H-15, also carries: [MK-P-02], not before: 7 working days, closed office days count: yes, of: report-to-national-panel }]
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: local-authority
        guidance: ["Contact the safeguarding partners for the area where the child normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: normally-resident }], if not known: no }
        even when closed: yes
        rule: NA-C-04
        says: Where appropriate, the local authority tells the safeguarding partners of another area within 5 working days of becoming aware of the incident.
        cites: Government guidance, Report a serious child safeguarding incident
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
      decided at: [recommendation, scrutineer]
      sent at: national-panel-outcome
      key events in: what-happened
      summary: [abuse, national-review]
      labels:
        looked-after: Looked after by a local authority
        good-practice: Good practice
        immediate-learning: Immediate learning
        more-learning: Potential for further learning
        why-complete: Why there is no further learning
        national-review: National review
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
          drafted from: [died, died-on, seriously-harmed, abuse, reason]
        immediate-safety:
          name: Immediate safety
          hint: Say how this child and any other children are being kept safe now.
          drafted from: [present-safety, children-safe]
        daily-life:
          name: The child's daily life, voice and identity
          hint: Describe the child's daily life, what they said or showed, and how their identity affected their experience.
          optional: yes
        analysis:
          name: Analysis
          hint: Explain why things happened as they did, and any themes from earlier reviews.
          optional: yes
        good-practice:
          name: Good practice
          hint: Give the good practice that the panel found, or say that it found none.
          drafted from: [good-practice]
        learning:
          name: Learning so far
          hint: Give the immediate learning that the panel agreed and how it will be shared, or say that there is none. Agreed actions are listed automatically.
          shows: actions
          drafted from: [immediate-learning]
        local-review:
          name: Decision on a local review
          hint: Say whether the criteria are met and why, and what more could be learnt or why nothing more can be.
          shows: decision
          drafted from: [improvements, recurrent-themes, agencies-together, panel-suggested, reasons, more-learning, why-complete]
        national-review:
          name: View on a national review
          drafted from: [national-review]
        agencies:
          name: Agencies
          hint: Explain why any agency that would be expected to contribute did not.
          shows: agencies
        who-decided:
          name: Who decided
          shows: decision makers

  adult-rapid-review:
    name: Rapid Review (adult)
    concept: rapid review
    measured by: [recommendation, scrutineer]
    rule: MK-G-02
    says: In an adult's case, threshold agreement and a rapid review come before any Safeguarding Adult Review. There is no notification stage.
    cites: Thresholds, Appendix 2
    level: refuse
    for: { fact: subject, is: [adult, both] }
    prohibits:
      no-full-review:
        name: Ending with the rapid review after the death of a person known to be sleeping rough
        rule: MK-G-15
        says: The Review Group carries out a review when a person known to be sleeping rough has died.
        cites: Handbook, Review terms of reference
        level: refuse unless a reason is given
        when: { all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }] }
        steps: [{ recommendation: learning-complete }]
    tests:
      adult-review:
        name: Safeguarding Adult Review
        rule: MK-E-05
        says: The case involves an adult in the area with care and support needs, and there is reasonable cause for concern about how agencies worked together. It is known or suspected that the adult either died as a result of abuse or neglect, or is alive and has experienced serious abuse or neglect.
        cites: Thresholds, Threshold
        level: inform
        strength: must meet
        all of:
          - { fact: adult-in-area }
          - { fact: care-needs }
          - { fact: worked-together }
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: adult-abuse-serious }]
      rough-sleeper:
        name: Death of a person known to be sleeping rough
        rule: MK-E-06
        says: A Safeguarding Adult Review must be carried out whenever a person known to be sleeping rough in the area has died.
        cites: Thresholds, Threshold
        level: refuse
        assumed: The panel may still find that the rapid review has identified all the learning, if it records a reason. No other outcome is allowed.
        strength: mandatory
        all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }]
    referral:
      rule: MK-F-03
      says: Any safeguarding partner or agency with safeguarding duties may refer a case for a Safeguarding Adult Review.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      facts: [subject-name, subject, born, nhs-number, incident-on, professional-aware, died, died-on, seriously-harmed, abuse, place, looked-after, care-leaver, adult-in-area, adult-abuse-serious, care-needs, worked-together, rough-sleeping, domestic-death, normally-resident]
      reason: MK-F-10
      asks:
        reason: { name: "What happened, and why are you referring this case?", hint: "Start with a short account. It appears on the case overview.", takes: text, means: account of what happened, rule: MK-F-10 }
        line-manager: { name: Which line manager agreed that the threshold is met?, hint: Discuss the case with your line manager before you refer., takes: short text, means: something else, rule: MK-F-07 }
        identified-through:
          name: Where was the case identified?
          one of:
            strategy-meeting: Strategy meeting
            adult-risk-management: Adult risk management meeting
            gold-silver: Gold or silver meeting
            action-after-learning: Action after learning event
            iopc: IOPC investigation
            nhse: NHS England investigation
            patient-safety: Patient safety incident investigation
            internal-review: Internal incident review
            other: Another meeting or review
          personal: no
        present-safety: { name: "How is anyone who may still be at risk being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication, Actions, Impact]
    steps:
      referral-form: { duty: Referral form sent to the MK Together Team, task: Send the referral form to the MK Together Team, done: Referral form received, who: mk-together-team, done by referral: yes, rule: MK-F-15, limits: [{ rule: MK-H-01, within: 24 hours, of: professional-aware }] }
      begin:
        duty: Rapid review started and day 1 notifications sent
        task: Start the rapid review and notify the panel
        done: Rapid review started and panel notified
        event: the rapid review started
        who: mk-together-team
        stage: Agency returns
        milestone: Start
        rule: MK-G-05
        says: The MK Together Team starts the rapid review and informs the panel.
        cites: Thresholds, Appendix 2
        level: remind
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group]
        notice says: A rapid review has started.
        asks: { threshold-disputed: {}, other-threshold-disputed: {} }
        limits: [{ rule: MK-H-03, by: day 1, of: referral }]
      agency-information:
        duty: Agency information returned
        task: Send your agency's return
        done: Return received
        event: the agency information was received
        who: each involved agency
        stage: Agency returns
        milestone: Returns
        needed until: recommendation
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: No information held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files such as an individual management review, or do both.", takes: text, means: involvement of the agency, for: return }
          chronology: { name: Chronology of your agency's involvement, hint: Add an entry for each contact or event. You can leave this blank if your answer above covers everything., takes: chronology, columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the adult seen?" }, for: return }
        set by case: The policy does not set a deadline.
        day set by: mk-together-team
      facilitate: { duty: Rapid review facilitated with the panel, task: Facilitate the rapid review with the panel, done: Rapid review facilitated, who: mk-together-team, after: [begin], rule: MK-G-09, limits: [{ rule: MK-H-10, by: day 10, of: referral }], stage: Agency returns, done with: recommendation }
      papers-sent: { duty: Papers sent to the panel, task: Send the papers to the panel, done: Papers sent to the panel, who: mk-together-team, stage: Agency returns, needed until: recommendation, done by sending papers: recommendation, rule: MK-M-05, says: The MK Together Team distributes papers and draft documents in good time., cites: "Thresholds, MK Together Team", level: remind, set by case: The policy does not set a deadline. }
      threshold-dispute:
        decision: Decision on a disputed threshold
        task: Decide whether the disputed threshold is met
        done: Decision on the disputed threshold recorded
        event: the panel decided on the threshold
        who: lcrp
        when: { any of: [{ fact: threshold-disputed }, { fact: other-threshold-disputed }], if not known: no }
        rule: MK-J-02
        options: { statutory-review: Meets the threshold for a statutory review, learning-exercise: Meets the threshold for a Collaborative Learning Exercise, neither: { name: Does not meet either threshold, closes: yes, unless done: [recommendation] } }
        if they disagree: threshold
      recommendation:
        decision: Panel's recommendation
        task: Record the panel's recommendation
        done: Panel's recommendation recorded
        event: the panel made its recommendation
        who: lcrp
        stage: Decision
        clock: Decision due
        milestone: Meeting
        after: [referral-form, begin]
        rule: MK-I-04
        limits:
          - { rule: MK-H-11, by: day 12, of: referral }
          - rule: MK-H-07
            says: An adult's rapid review is concluded within 15 working days of receipt, unless the panel extends it.
            cites: Thresholds, Appendix 2
            level: remind
            assumed: The threshold document says 15 days. We have assumed working days, because the handbook uses one timetable for adults and children.
            within: 15 working days
            of: referral
            extension:
              by: lcrp
              rule: MK-H-09
              says: Only the panel can extend the rapid review of an adult's case or a domestic homicide. There is no maximum extension.
              cites: Thresholds, Appendix 2
              level: refuse
        options:
          sar: { name: Safeguarding Adult Review, called: Safeguarding Adult Review, counts as: statutory-review, leads to: adult review }
          joint-review: { name: Joint review with the domestic homicide review, called: Joint review with the domestic homicide review, when: { fact: domestic-death, if not known: no }, rule: SP-G-03, counts as: [statutory-review, joint-review], leads to: adult review }
          cle:
            name: Collaborative Learning Exercise
            counts as: learning-exercise
            rule: MK-E-06
            when: { none of: [{ all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }] }] }
          nfa:
            name: No further action
            counts as: no-further-action
            rule: MK-E-06
            when: { none of: [{ all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }] }] }
          learning-complete: { name: The rapid review has captured all the learning, counts as: learning-complete }
        if they disagree: threshold
        asks:
          died: {}
          rough-sleeping: {}
          domestic-death: {}
          place: {}
          reasons:
            name: What are the reasons for the panel's recommendation?
            hint: If the rapid review has captured all the learning, say why there is no more to be gained.
            takes: text
            means: reasons for the decision
            rule: MK-I-02
            also carries: [MK-I-06]
            says: The panel refers an adult's case for a Safeguarding Adult Review, a Collaborative Learning Exercise or no further action.
            cites: Thresholds, Appendix 2
            level: refuse
          immediate-learning: { name: What immediate learning needs to be implemented?, hint: Enter “none” if there is none., takes: text, rule: MK-I-08 }
          good-practice: { name: What good practice can be shared?, hint: Enter “none” if there is none., takes: text, rule: MK-G-06 }
      scrutineer:
        endorsement: Scrutineer's response
        task: Agree or challenge the recommendation
        done: Scrutineer's response recorded
        on: recommendation
        who: safeguarding-scrutineer
        stage: Decision
        clock: Decision due
        milestone: Scrutiny
        rule: MK-I-07
        outcomes: { agrees: { name: Agrees, then: goes on }, challenges: { name: Challenges, then: goes on, may be reconsidered: yes } }
        silence means: waits
        asks: { challenge: { name: What is your challenge?, takes: text, for: challenges, rule: MK-I-07 } }
        limits: [{ rule: MK-H-12, by: day 14, of: referral }]
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        task: Send the outcome to the Review Group
        done: Outcome sent to the Review Group
        who: mk-together-team
        stage: Decision
        after: [scrutineer, { recommendation: [sar, joint-review, cle, learning-complete] }]
        rule: MK-G-10
        tells: review-group
        notice says: A rapid review has reached an outcome.
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      exercise-opened: { duty: Collaborative Learning Exercise opened, task: Open the Collaborative Learning Exercise, done: Collaborative Learning Exercise opened, who: mk-together-team, stage: Decision, after: [{ recommendation: cle }, outcome-to-review-group], rule: MK-G-10, done by opening: learning-exercise, decided as: accepted }
      log-copied: { duty: Chair told that the rapid review log is ready, task: Tell the Review Group's chair that the log is ready, done: Review Group's chair told that the log is ready, who: mk-together-team, after: [scrutineer], rule: MK-K-06, tells: [chair of review-group], notice says: "The panel has completed a rapid review. This email does not include its log, which you can get from the MK Together Team.", limits: [{ rule: MK-H-13, by: day 15, of: referral }], guidance: ["The log is the panel's record of the rapid review and its outcome. Candour's email does not include it, so send the chair a copy securely."] }
      communications-and-legal: { duty: Communications and Legal teams notified, task: Notify the Communications and Legal teams, done: Communications and Legal teams notified, who: mk-together-team, after: [scrutineer], rule: MK-K-07, tells: [MKCC Communications, MKCC Legal], limits: [{ rule: MK-H-13, by: day 15, of: referral }], guidance: ["This is for their information. You do not need to wait for a reply."] }
      best-value:
        duty: Quotes considered for best value
        task: Consider the candidates and their quotes
        done: Quotes considered for best value
        who: review-group
        stage: Review
        when: { figure: candidates, at least: 1 }
        any number of times: yes
        after: [{ recommendation: sar }, outcome-to-review-group]
        rule: MK-R-03
        asks:
          chosen-candidate: { name: Which candidate has the group chosen?, takes: person, rule: MK-P-01 }
          best-value: { name: Why do they offer the best value?, takes: text, rule: MK-R-03 }
      reviewer:
        duty: Reviewer appointed
        task: Appoint a reviewer
        done: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        appoints: independent-reviewer
        stage: Review
        after: [{ recommendation: sar }, outcome-to-review-group, best-value]
        rule: MK-B-09
        asks:
          reviewer-independent: { name: Is the reviewer independent of all the partnership's agencies?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Is the reviewer suitably experienced and qualified?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      overspend-escalated:
        duty: Overspend escalated to the Safeguarding Partnership
        task: Escalate the overspend to the Safeguarding Partnership
        done: Overspend escalated to the Safeguarding Partnership
        who: review-group
        when: { figure: spent, more than: budget }
        even when closed: yes
        tells: mktsp
        rule: MK-R-05
        notice says: A review has gone over its budget. The Review Group is escalating the extra spending to the partnership.
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        who: mk-together-team
        stage: Review
        after: [{ recommendation: sar }, outcome-to-review-group]
        rule: MK-G-13
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: MK-G-13
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [review-group]
        set by case: The policy does not set a deadline.
      terms-of-reference:
        decision: Terms of reference
        task: Agree the terms of reference
        done: Terms of reference agreed
        guidance: ["Choose a model that is proportionate to the case. A review does not replace a criminal, coronial or HR investigation."]
        event: the Review Group agreed the terms of reference
        who: review-group
        stage: Review
        after: [{ recommendation: sar }, outcome-to-review-group, terms-drafted]
        rule: MK-G-13
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [terms-drafted] } }
        if they disagree: not set
        asks:
          review-terms: { name: Terms of reference, takes: document, rule: MK-G-13, signs off: terms-drafted }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-13 }
          model: { name: Which review model will be used?, takes: text, for: agreed, rule: MK-G-13 }
      family-contact-named: { duty: Family contact named, task: Name the lead contact for the family, done: Family contact named, who: mk-together-team, after: [{ recommendation: sar }, outcome-to-review-group], rule: MK-B-10, makes: family contact }
      family-told: { duty: Family told about the review, task: Tell the family about the review, done: Family told about the review, who: mk-together-team, after: [{ recommendation: sar }, outcome-to-review-group], rule: MK-S-01, for each: family member }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: mk-together-team, after: [{ recommendation: sar }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: mk-together-team, after: [{ recommendation: sar }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: practitioner, guidance: ["Add the practitioners who worked with the person, then record each invitation. When they reply, add a note of what they said."] }
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: mk-together-team
        stage: Review
        after: [{ terms-of-reference: agreed }]
        rule: MK-L-05
        needed until: final-report
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: MK-L-05
        needed until: final-report
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: MK-L-05
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the adult seen?" }
        set by case: The date is given in the request.
        day set by: mk-together-team
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        guidance: ["Identify improvements to systems and practice, and good practice. Do not blame individuals."]
        who: independent-reviewer
        stage: Review
        after: [{ terms-of-reference: agreed }, reviewer]
        rule: MK-I-10
        asks:
          review-report:
            name: Review report
            takes: document
            rule: MK-M-06
            template: [Introduction and method, About the person, What happened and why, Views of the family and practitioners, Findings, Good practice, Recommendations]
            comments from: [review-group, each involved agency]
        set by case: The date is agreed with the author.
        day set by: mk-together-team
      final-report:
        decision: Final report
        task: Sign off the final report
        done: Final report signed off
        guidance: ["Check that the review is of good quality and leads to clear actions."]
        event: the Review Group signed off the final report
        who: review-group
        stage: Review
        clock: Final report due
        milestone: Final report
        after: [draft-report]
        rule: MK-I-10
        limits:
          - rule: MK-H-14
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: MK-I-10, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-I-10 }
      joint-report:
        duty: Joint report submitted
        task: Submit the joint report for sign-off
        done: Joint report submitted
        who: mk-together-team
        guidance: ["The terms of reference, family contact, drafting and publication are tasks of the domestic homicide review. Open that review in this case if it is not there yet.", "Attach its report here before it is published."]
        stage: Review
        after: [{ recommendation: joint-review }, outcome-to-review-group]
        rule: SP-G-03
        says: An adult's death can be reviewed jointly with the domestic homicide review. The report is drafted once, in that review. The adult's review keeps its own sign-off and action plan.
        cites: Suggested practice, Cases that cross a boundary
        level: refuse
        asks:
          joint-review-report: { name: Joint review report, takes: document, rule: SP-G-03, comments from: [review-group, each involved agency] }
        set by case: The date follows the domestic homicide review.
      joint-sign-off:
        decision: Sign-off of the joint report
        task: Sign off the joint report
        done: Sign-off decision recorded
        who: review-group
        stage: Review
        after: [joint-report]
        rule: SP-G-03
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [joint-report] } }
        if they disagree: not set
        asks:
          joint-review-report: { name: Joint review report, takes: document, rule: SP-G-03, signs off: joint-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: SP-G-03 }
        set by case: The policy does not set a deadline.
      action-plan:
        decision: Action plan
        task: Sign off the action plan
        done: Action plan decision recorded
        event: the Review Group signed off the action plan
        who: review-group
        makes: actions
        in place of: [smart]
        action types: { single-agency: Single-agency, multi-agency: Multi-agency }
        stage: Actions
        after one of: [final-report, joint-sign-off]
        rule: MK-I-10
        also carries: [MK-N-01, MK-N-08]
        options: { signed-off: Signed off, no-actions: No actions are needed }
        if they disagree: not set
        asks:
          why-no-actions:
            name: Why are no actions needed?
            takes: text
            for: no-actions
            rule: MK-G-11
          smart: { name: "Does every action state what will be done, by whom, by when, and how its impact will be measured?", takes: yes or no, personal: no, for: signed-off, must be: yes, rule: MK-N-08 }
      actions-accepted: { duty: Actions accepted by their owners, task: Ask each owner to accept their actions, done: Actions accepted by their owners, who: mk-together-team, after: [{ action-plan: signed-off }], rule: MK-N-11, for each: action }
      learning-bulletin: { duty: Learning bulletin completed, task: Complete the learning bulletin, done: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11, also carries: [MK-O-01, MK-O-02, MK-O-03], publishes: { as: bulletin, to: every agency }, stage: Actions }
      learning:
        duty: Action plan handed to the Delivery Group
        task: Hand over the action plan to the Delivery Group
        done: Action plan handover recorded
        guidance: ["The Delivery Group carries out the multi-agency actions, and makes sure that agencies complete their own."]
        event: the action plan was handed to the Delivery Group
        who: mk-together-team
        stage: Actions
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress on actions reported to the Assurance Group
        task: Report progress on actions to the Assurance Group
        done: Progress reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        stage: Actions
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        reports on actions: yes
        limits: [{ every: 3 months, of: learning, target: yes }]
      practice-tested:
        decision: Testing whether practice has improved
        task: Decide how to test whether practice has improved
        done: Approach to testing agreed
        event: the Assurance Group decided what to test
        who: assurance
        stage: Impact
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The policy does not set a deadline.
        asks:
          what-is-tested: { name: "What will be tested, and how?", takes: text, rule: MK-I-12 }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: mk-together-team, rule: MK-I-12, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: assurance, rule: MK-I-12, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: MK-I-12 } } }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: mk-together-team, after: [final-report], rule: MK-S-01, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: mk-together-team, after: [partnership-considers], rule: MK-S-01, for each: family member }
      partnership-considers:
        decision: Partnership's consideration of the report
        task: Consider the final report
        done: Final report considered by the partnership
        event: the partnership considered the report
        who: mktsp
        stage: Publication
        after: [final-report]
        rule: MK-G-17
        options: { considered: Considered, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-17 }
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        event: the report was published
        who: mk-together-team
        stage: Publication
        after: [partnership-considers]
        publishes: { as: review, document: review-report }
        rule: MK-G-17
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: mk-together-team
        guidance: ["Contact the Safeguarding Adults Board for the area where the adult normally lives, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: normally-resident }], if not known: no }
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

  domestic-homicide-rapid-review:
    name: Rapid Review (domestic homicide)
    concept: rapid review
    measured by: [recommendation, scrutineer]
    rule: MK-G-03
    says: In a domestic homicide case, a referral and a rapid review come before the full review.
    cites: Thresholds, Appendix 3
    level: refuse
    assumed: A rapid review is also held for domestic homicides. The threshold document requires one, although the handbook only mentions it for children and adults.
    for: { fact: domestic-death }
    tests:
      domestic-homicide:
        name: Domestic homicide
        rule: MK-E-07
        also carries: [MK-E-08]
        says: The death of a person aged 16 or over has, or appears to have, resulted from violence, abuse or neglect by a relative, an intimate partner or a member of the same household.
        cites: Thresholds, Threshold
        level: inform
        assumed: A partner includes a former partner. Coercive control, honour-based abuse and female genital mutilation count if a relative, partner or household member was responsible. A suicide counts regardless of who was responsible for the abuse.
        strength: must meet
        all of:
          - { fact: died }
          - { born: born, on: died-on, from age: 16, words: The person was 16 or over }
          - any of:
              - all of:
                  - any of: [{ fact: violent-death }, { fact: coercion }, { fact: honour-based }]
                  - { fact: by-whom, is: [relative, partner, household] }
              - { fact: suicide-after-abuse }
    referral:
      rule: MK-F-05
      says: Any partner or agency may refer a death that has not already been notified, if it believes there are important lessons for inter-agency working.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      facts: [subject-name, subject, born, nhs-number, died, died-on, normally-resident, violent-death, by-whom, domestic-death, coercion, honour-based, suicide-after-abuse, professional-aware, dhr-route]
      reason: MK-F-10
      asks:
        reason: { name: "What happened, and why are you referring this case?", hint: "Start with a short account. It appears on the case overview.", takes: text, means: account of what happened, rule: MK-F-10 }
        dhr-route: { rule: MK-F-05 }
        written-notice:
          name: Have the police notified the partnership in writing?
          takes: yes or no
          personal: no
          when: { fact: dhr-route, is: police-notice }
          must be: yes
          rule: MK-F-04
          says: The police must inform the Community Safety Partnership in writing of a death that may be related to domestic abuse. This starts the review.
          cites: Thresholds, Escalation of disagreement
          level: refuse
        already-notified:
          name: Has this death already been notified?
          takes: yes or no
          personal: no
          when: { fact: dhr-route, is: referral }
          must be: no
          rule: MK-F-05
        lessons: { name: What lessons might there be for inter-agency working?, takes: text, when: { fact: dhr-route, is: referral }, rule: MK-F-05 }
        present-safety: { name: "How is anyone who may still be at risk being kept safe now?", hint: "It appears in the case summary in the pack.", takes: text, means: how people are being kept safe }
        parallel-proceedings: { name: "Which police, coroner or court proceedings are under way?", hint: "Enter “none” if you know of none. It appears in the case summary in the pack.", takes: text, means: parallel proceedings }
    stages: [Agency returns, Decision, Review, Publication, Actions, Impact]
    steps:
      referral-form: { duty: Referral form sent to the MK Together Team, task: Send the referral form to the MK Together Team, done: Referral form received, who: mk-together-team, done by referral: yes, rule: MK-F-15, limits: [{ rule: MK-H-01, within: 24 hours, of: professional-aware }] }
      begin:
        duty: Rapid review started and day 1 notifications sent
        task: Start the rapid review and notify the panel
        done: Rapid review started and panel notified
        event: the rapid review started
        who: mk-together-team
        stage: Agency returns
        milestone: Start
        rule: MK-G-05
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group, csp-chair]
        notice says: A rapid review has started.
        asks:
          other-threshold-disputed: {}
          # A child's death may also be a serious incident, whose notification depends on these.
          subject: { when: { any of: [{ fact: subject, is: [child, both] }, { born: born, on: died-on, under age: 18, words: The person was a child }], if not known: no }, rule: MK-H-04 }
          abuse: { when: { any of: [{ fact: subject, is: [child, both] }, { born: born, on: died-on, under age: 18, words: The person was a child }], if not known: no }, rule: MK-H-04 }
          place: { when: { any of: [{ fact: subject, is: [child, both] }, { born: born, on: died-on, under age: 18, words: The person was a child }], if not known: no }, rule: MK-H-04 }
          council-aware: { when: { any of: [{ fact: subject, is: [child, both] }, { born: born, on: died-on, under age: 18, words: The person was a child }], if not known: no } }
        limits: [{ rule: MK-H-03, by: day 1, of: referral }]
      agency-information:
        duty: Agency information returned
        task: Send your agency's return
        done: Return received
        event: the agency information was received
        who: each involved agency
        stage: Agency returns
        milestone: Returns
        needed until: recommendation
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: No information held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files such as an individual management review, or do both.", takes: text, means: involvement of the agency, for: return }
          chronology: { name: Chronology of your agency's involvement, hint: Add an entry for each contact or event. You can leave this blank if your answer above covers everything., takes: chronology, columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the person seen?" }, for: return }
        set by case: The policy does not set a deadline.
        day set by: mk-together-team
      facilitate: { duty: Rapid review facilitated with the panel, task: Facilitate the rapid review with the panel, done: Rapid review facilitated, who: mk-together-team, after: [begin], rule: MK-G-09, limits: [{ rule: MK-H-10, by: day 10, of: referral }], stage: Agency returns, done with: recommendation }
      papers-sent: { duty: Papers sent to the panel, task: Send the papers to the panel, done: Papers sent to the panel, who: mk-together-team, stage: Agency returns, needed until: recommendation, done by sending papers: recommendation, rule: MK-M-05, set by case: The policy does not set a deadline. }
      threshold-dispute:
        decision: Decision on a disputed threshold
        task: Decide whether the disputed threshold is met
        done: Decision on the disputed threshold recorded
        event: the panel decided on the threshold
        who: lcrp
        when: { fact: other-threshold-disputed, if not known: no }
        rule: MK-J-02
        options: { statutory-review: Meets the threshold for a statutory review, learning-exercise: Meets the threshold for a Collaborative Learning Exercise, neither: { name: Does not meet either threshold, closes: yes, unless done: [recommendation] } }
        if they disagree: domestic-homicide-threshold
      recommendation:
        decision: Panel's recommendation
        task: Record the panel's recommendation
        done: Panel's recommendation recorded
        event: the panel made its recommendation
        who: lcrp
        stage: Decision
        clock: Decision due
        milestone: Meeting
        after: [referral-form, begin]
        rule: MK-I-04
        limits:
          - { rule: MK-H-11, by: day 12, of: referral }
          - rule: MK-H-08
            says: The rapid review of a domestic homicide is completed within 15 working days of the referral, unless the panel extends it.
            cites: Thresholds, Appendix 3
            level: remind
            assumed: The threshold document says 15 days. We have assumed working days, because the handbook uses one timetable for all three types of case.
            within: 15 working days
            of: referral
            extension: { by: lcrp, rule: MK-H-09 }
        options:
          dhr: { name: Domestic Homicide Review, called: Domestic Homicide Review (Domestic Abuse Related Fatality Review), counts as: statutory-review, leads to: domestic abuse death review }
          cle: { name: Collaborative Learning Exercise, counts as: learning-exercise }
          nfa: { name: No further action, counts as: no-further-action }
        if they disagree: domestic-homicide-threshold
        asks:
          reasons:
            name: What are the reasons for the panel's recommendation?
            takes: text
            means: reasons for the decision
            rule: MK-I-03
            says: The panel agrees whether to progress to a statutory review or a Collaborative Learning Exercise, or to take no further action.
            cites: Thresholds, Local Case Review Panel
            level: refuse
            assumed: The panel also makes the decision in domestic homicide cases. The chair of the Community Safety Partnership is informed.
          immediate-learning: { name: What immediate learning needs to be implemented?, hint: Enter “none” if there is none., takes: text, rule: MK-I-08 }
          good-practice: { name: What good practice can be shared?, hint: Enter “none” if there is none., takes: text, rule: MK-G-06 }
          parallel-reviews:
            name: Are any other reviews running in parallel? Give details
            takes: text
            means: parallel proceedings
            rule: MK-G-07
            says: In a domestic homicide case, the rapid review considers parallel reviews, racial and cultural factors, and scope.
            cites: Thresholds, Appendix 3
            level: refuse
          racial-and-cultural-factors: { name: Which racial and cultural factors are relevant?, takes: text, rule: MK-G-07 }
          scope: { name: What should the scope of the review be?, takes: text, rule: MK-G-07 }
          looked-after: { when: { fact: subject, is: [child, both] } }
          care-leaver: { when: { born: born, on: died-on, under age: 25, words: The person was under 25, if not known: yes } }
      scrutineer:
        endorsement: Scrutineer's response
        task: Agree or challenge the recommendation
        done: Scrutineer's response recorded
        on: recommendation
        who: safeguarding-scrutineer
        stage: Decision
        clock: Decision due
        milestone: Scrutiny
        rule: MK-I-07
        outcomes: { agrees: { name: Agrees, then: goes on }, challenges: { name: Challenges, then: goes on, may be reconsidered: yes } }
        silence means: waits
        asks: { challenge: { name: What is your challenge?, takes: text, for: challenges, rule: MK-I-07 } }
        limits: [{ rule: MK-H-12, by: day 14, of: referral }]
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        task: Send the outcome to the Review Group
        done: Outcome sent to the Review Group
        who: mk-together-team
        stage: Decision
        after: [scrutineer, { recommendation: [dhr, cle] }]
        rule: MK-G-10
        tells: review-group
        notice says: A rapid review has reached an outcome.
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      exercise-opened: { duty: Collaborative Learning Exercise opened, task: Open the Collaborative Learning Exercise, done: Collaborative Learning Exercise opened, who: mk-together-team, stage: Decision, after: [{ recommendation: cle }, outcome-to-review-group], rule: MK-G-10, done by opening: learning-exercise, decided as: accepted }
      log-copied: { duty: Chair told that the rapid review log is ready, task: Tell the Review Group's chair that the log is ready, done: Review Group's chair told that the log is ready, who: mk-together-team, after: [scrutineer], rule: MK-K-06, tells: [chair of review-group], notice says: "The panel has completed a rapid review. This email does not include its log, which you can get from the MK Together Team.", limits: [{ rule: MK-H-13, by: day 15, of: referral }], guidance: ["The log is the panel's record of the rapid review and its outcome. Candour's email does not include it, so send the chair a copy securely."] }
      communications-and-legal: { duty: Communications and Legal teams notified, task: Notify the Communications and Legal teams, done: Communications and Legal teams notified, who: mk-together-team, after: [scrutineer], rule: MK-K-07, tells: [MKCC Communications, MKCC Legal], limits: [{ rule: MK-H-13, by: day 15, of: referral }], guidance: ["This is for their information. You do not need to wait for a reply."] }
      home-office-told:
        duty: Home Office notified of the decision
        task: Notify the Home Office of the decision
        done: Home Office notified of the decision
        who: mk-together-team
        after: [scrutineer]
        rule: NA-D-13
        says: The Home Office is notified of the decision on whether to hold a review.
        cites: "Domestic abuse guidance, section to be confirmed"
        level: warn
        assumed: We could not find a source that confirms this.
        tells: home-office
        set by case: We found no deadline in the guidance.
      best-value:
        duty: Quotes considered for best value
        task: Consider the candidates and their quotes
        done: Quotes considered for best value
        who: review-group
        stage: Review
        when: { figure: candidates, at least: 1 }
        any number of times: yes
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-R-03
        asks:
          chosen-candidate: { name: Which candidate has the group chosen?, takes: person, rule: MK-P-01 }
          best-value: { name: Why do they offer the best value?, takes: text, rule: MK-R-03 }
      reviewer:
        duty: Reviewer appointed
        task: Appoint a reviewer
        done: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        appoints: independent-reviewer
        stage: Review
        after: [{ recommendation: dhr }, outcome-to-review-group, best-value]
        rule: MK-B-09
        asks:
          reviewer-independent: { name: Is the reviewer independent of all the partnership's agencies?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Is the reviewer suitably experienced and qualified?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      overspend-escalated:
        duty: Overspend escalated to the Safeguarding Partnership
        task: Escalate the overspend to the Safeguarding Partnership
        done: Overspend escalated to the Safeguarding Partnership
        who: review-group
        when: { figure: spent, more than: budget }
        even when closed: yes
        tells: mktsp
        rule: MK-R-05
        notice says: A review has gone over its budget. The Review Group is escalating the extra spending to the partnership.
      terms-drafted:
        duty: Terms of reference drafted
        task: Draft the terms of reference
        done: Terms of reference drafted
        guidance: ["The review panel must include the chair of the Domestic Abuse Strategic Partnership Board and the Domestic Abuse Co-ordinator. Send them the draft for comment."]
        who: mk-together-team
        stage: Review
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-G-13
        asks:
          review-terms:
            name: Terms of reference
            takes: document
            rule: MK-G-13
            template: [Purpose of the review, Scope and period under review, Key questions, Agencies involved, Method, Involving the family and practitioners, Timescales]
            linked from: [imrs-returned, draft-report]
            comments from: [review-group, dhr-panel]
        set by case: The policy does not set a deadline.
      terms-of-reference:
        decision: Terms of reference
        task: Agree the terms of reference
        done: Terms of reference agreed
        guidance: ["Choose a model that is proportionate to the case. A review does not replace a criminal, coronial or HR investigation."]
        event: the Review Group agreed the terms of reference
        who: review-group
        stage: Review
        after: [{ recommendation: dhr }, outcome-to-review-group, terms-drafted]
        rule: MK-G-13
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [terms-drafted] } }
        if they disagree: not set
        asks:
          review-terms: { name: Terms of reference, takes: document, rule: MK-G-13, signs off: terms-drafted }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-13 }
          model: { name: Which review model will be used?, takes: text, for: agreed, rule: MK-G-13 }
      panel-meets:
        duty: Review panel meeting
        task: Hold a meeting of the review panel
        done: Review panel met
        guidance: ["Review the progress, consider any drafts, and agree what must be done before the next meeting."]
        who: mk-together-team
        met by: meeting of dhr-panel
        any number of times: yes
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-A-28
      family-contact-named: { duty: Family contact named, task: Name the lead contact for the family, done: Family contact named, who: mk-together-team, after: [{ recommendation: dhr }, outcome-to-review-group], rule: MK-B-10, makes: family contact }
      family-told: { duty: Family told about the review, task: Tell the family about the review, done: Family told about the review, who: mk-together-team, after: [{ recommendation: dhr }, outcome-to-review-group], rule: MK-S-01, for each: family member }
      family-invited: { duty: Family invited to contribute, task: Invite the family to contribute, done: Family invited to contribute, who: mk-together-team, after: [{ recommendation: dhr }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: family member, guidance: ["When they reply, add a note of what they said."] }
      practitioners-invited: { duty: Practitioners invited to contribute, task: Invite the practitioners to contribute, done: Practitioners invited to contribute, who: mk-together-team, after: [{ recommendation: dhr }, outcome-to-review-group], needed until: final-report, rule: MK-S-01, for each: practitioner, guidance: ["Add the practitioners who worked with the person, then record each invitation. When they reply, add a note of what they said."] }
      imrs-asked:
        duty: Management reviews requested
        task: Request management reviews
        done: Management reviews requested
        who: mk-together-team
        stage: Review
        after: [{ terms-of-reference: agreed }]
        rule: MK-L-05
        needed until: final-report
        requests: imrs-returned
        set by case: The policy does not set a deadline.
      imrs-returned:
        duty: Management review returned
        task: Send your management review
        done: Management review received
        who: each involved agency
        stage: Review
        after: [imrs-asked]
        rule: MK-L-05
        needed until: final-report
        answers: { review: Management review attached, nothing-further: Nothing further to add }
        asks:
          management-review:
            name: Management review
            takes: document
            rule: MK-L-05
            template: [Author and independence from the case, Response to the terms of reference, Review of records, Interviews, Analysis and good practice, Recommendations for your agency]
            for: review
          chronology:
            name: Chronology of your agency's involvement
            hint: Add an entry for each contact or event that your agency has not already sent. Entries are merged with those of the other agencies.
            takes: chronology
            for: review
            columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the person seen?" }
        set by case: The date is given in the request.
        day set by: mk-together-team
      draft-report:
        duty: Draft report submitted
        task: Submit the draft report for sign-off
        done: Draft report submitted
        guidance: ["Identify improvements to systems and practice, and good practice. Do not blame individuals."]
        who: independent-reviewer
        stage: Review
        after: [{ terms-of-reference: agreed }, reviewer]
        rule: MK-I-10
        asks:
          review-report:
            name: Review report
            takes: document
            rule: MK-M-06
            template: [Introduction and method, About the person, What happened and why, Views of the family and practitioners, Findings, Good practice, Recommendations]
            comments from: [review-group, dhr-panel, each involved agency]
          review-summary:
            name: Summary report
            takes: document
            template: [Why the review was held, What was found, What will change]
            comments from: [review-group, dhr-panel]
        set by case: The date is agreed with the author.
        day set by: mk-together-team
      final-report:
        decision: Final report
        task: Sign off the final report
        done: Final report signed off
        guidance: ["Check that the review is of good quality and leads to clear actions."]
        event: the Review Group signed off the final report
        who: review-group
        stage: Review
        clock: Final report due
        milestone: Final report
        after: [draft-report]
        rule: MK-I-10
        limits:
          - rule: MK-H-14
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          review-report: { name: Review report, takes: document, rule: MK-I-10, signs off: draft-report }
          review-summary: { name: Summary report, takes: document, signs off: draft-report }
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-I-10 }
      action-plan:
        decision: Action plan
        task: Sign off the action plan
        done: Action plan decision recorded
        event: the Review Group signed off the action plan
        who: review-group
        makes: actions
        in place of: [smart, actions-with-dasp]
        action types: { single-agency: Single-agency, multi-agency: Multi-agency, domestic-abuse-board: Held by the Domestic Abuse Strategic Partnership Board }
        stage: Actions
        after: [final-report]
        rule: MK-I-10
        also carries: [MK-N-01, MK-N-08]
        options: { signed-off: Signed off, no-actions: No actions are needed }
        if they disagree: not set
        asks:
          why-no-actions:
            name: Why are no actions needed?
            takes: text
            for: no-actions
            rule: MK-G-11
          smart: { name: "Does every action state what will be done, by whom, by when, and how its impact will be measured?", takes: yes or no, personal: no, for: signed-off, must be: yes, rule: MK-N-08 }
          actions-with-dasp: { for: signed-off, rule: MK-N-06 }
      actions-accepted: { duty: Actions accepted by their owners, task: Ask each owner to accept their actions, done: Actions accepted by their owners, who: mk-together-team, after: [{ action-plan: signed-off }], rule: MK-N-11, for each: action }
      learning-bulletin: { duty: Learning bulletin completed, task: Complete the learning bulletin, done: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11, also carries: [MK-O-01, MK-O-02, MK-O-03], publishes: { as: bulletin, to: every agency }, stage: Actions }
      learning:
        duty: Action plan handed to the Delivery Group
        task: Hand over the action plan to the Delivery Group
        done: Action plan handover recorded
        guidance: ["The Delivery Group carries out the multi-agency actions, and makes sure that agencies complete their own."]
        event: the action plan was handed to the Delivery Group
        who: mk-together-team
        stage: Actions
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress on actions reported to the Assurance Group
        task: Report progress on actions to the Assurance Group
        done: Progress reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        stage: Actions
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        reports on actions: yes
        limits: [{ every: 3 months, of: learning, target: yes }]
      dasp-reports:
        duty: Progress on the domestic abuse board's actions reported to the Delivery Group
        task: Report progress on the board's actions to the Delivery Group
        done: Progress on the board's actions reported to the Delivery Group
        who: dasp-chair
        when: { fact: actions-with-dasp, if not known: no }
        for actions of type: domestic-abuse-board
        after: [{ action-plan: signed-off }]
        rule: MK-N-07
        says: Where actions sit with the Domestic Abuse Strategic Partnership Board, it reports on them to the Delivery Group.
        cites: Thresholds, Domestic Abuse Strategic Partnership Board
        level: remind
        assumed: Progress is reported every three months, as a target, until the plan is finished.
        tells: delivery
        reports on actions: yes
        limits: [{ every: 3 months, of: action-plan, target: yes }]
      practice-tested:
        decision: Testing whether practice has improved
        task: Decide how to test whether practice has improved
        done: Approach to testing agreed
        event: the Assurance Group decided what to test
        who: assurance
        stage: Impact
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The policy does not set a deadline.
        asks:
          what-is-tested: { name: "What will be tested, and how?", takes: text, rule: MK-I-12 }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: mk-together-team, rule: MK-I-12, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: assurance, rule: MK-I-12, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: MK-I-12 } } }
      family-shown-report: { duty: Report shown to the family, task: Show the report to the family, done: Report shown to the family, who: mk-together-team, after: [final-report], rule: MK-S-01, for each: family member }
      family-told-date: { duty: Family told the publication date, task: Tell the family the publication date, done: Family told the publication date, who: mk-together-team, after: [partnership-considers], rule: MK-S-01, for each: family member }
      partnership-considers:
        decision: Partnership's consideration of the report
        task: Consider the final report
        done: Final report considered by the partnership
        event: the partnership considered the report
        who: mktsp
        stage: Publication
        after: [final-report]
        rule: MK-G-17
        options: { considered: Considered, sent-back: { name: Sent back for changes, reopens: [draft-report] } }
        if they disagree: not set
        asks:
          changes-needed: { name: What needs to change?, takes: text, for: sent-back, rule: MK-G-17 }
      sent-to-home-office:
        duty: Report sent to the Home Office
        task: Send the report to the Home Office
        done: Report sent to the Home Office
        event: the report was sent to the Home Office
        who: mk-together-team
        guidance: ["Send the signed-off report securely, then record it here. Candour does not send it for you. It cannot be published until the Home Office has replied."]
        stage: Publication
        after: [final-report]
        rule: NA-D-10
        says: The Home Office quality assures the report before it is published.
        cites: "Domestic abuse guidance, Quality assurance"
        level: refuse
        assumed: The partnership's documents defer to the Home Office guidance but do not mention this step.
        tells: home-office
        set by case: We found no deadline in the guidance.
      home-office-reply:
        endorsement: Home Office's reply
        task: Record the Home Office's reply
        done: Home Office's reply recorded
        event: the Home Office replied
        on: final-report
        who: home-office
        stage: Publication
        after: [sent-to-home-office]
        rule: NA-D-10
        outcomes:
          publish: { name: Publish, then: goes on }
          amend: { name: "Amend, then publish", then: goes on, needs a new version: yes }
          resubmit: { name: Resubmit, then: goes back, reopens: [draft-report], the rest stands: yes }
        silence means: waits
        asks:
          home-office-letter: { name: Home Office's letter, takes: document }
      commissioner-told:
        duty: Report sent to the Domestic Abuse Commissioner
        task: Send the report to the Domestic Abuse Commissioner
        done: Report sent to the Domestic Abuse Commissioner
        who: mk-together-team
        guidance: ["If the report is changed after you have sent it, send the Commissioner the final version too."]
        stage: Publication
        after: [final-report]
        rule: NA-D-11
        says: The report must be sent to the Domestic Abuse Commissioner as soon as reasonably practicable.
        cites: "Domestic Violence Act, section 9"
        level: remind
        tells: abuse-commissioner
        set by case: As soon as reasonably practicable.
      publication:
        duty: Report published
        task: Publish the report
        done: Report published
        event: the report was published
        who: mk-together-team
        stage: Publication
        after: [final-report, partnership-considers, home-office-reply]
        publishes: { as: review, document: review-report }
        rule: MK-G-17
      home-area-told:
        duty: Home area told
        task: Tell the home area
        done: Contact with the home area recorded
        who: mk-together-team
        guidance: ["Contact the Community Safety Partnership for the area where the person normally lived, then record it here. Candour does not contact them for you."]
        when: { none of: [{ fact: normally-resident }], if not known: no }
        even when closed: yes
        rule: SP-G-02
        answers: { told: They have been told, not-needed: They do not need to be told }
        asks:
          home-area: { name: Which area did you tell?, takes: short text, means: name of another area, for: told, rule: SP-G-02 }
          why-not-told: { name: Why do they not need to be told?, takes: text, for: not-needed, rule: SP-G-02 }
        set by case: No deadline is set.

  learning-exercise:
    name: Collaborative Learning Exercise
    concept: learning exercise
    rule: MK-G-04
    says: A referral for a Collaborative Learning Exercise goes directly to the Review Group, which identifies the learning. There is no rapid review.
    cites: Thresholds, Appendix 4
    level: refuse
    for: { fact: subject, is: [child, adult, both] }
    tests:
      learning-to-be-had:
        name: Threshold for a Collaborative Learning Exercise
        rule: MK-E-09
        says: The threshold is met if there was a near miss, if an incident or situation involving a group has identified areas for development, or if partners agree that there is an opportunity to learn from a case below the statutory threshold.
        cites: Thresholds, Threshold
        level: inform
        strength: must meet
        any of: [{ fact: near-miss }, { fact: group-incident }, { fact: below-threshold }]
    referral:
      rule: MK-F-03
      facts: [subject, incident-on, council-aware, died, seriously-harmed, abuse, place, normally-resident, near-miss, group-incident, below-threshold, threshold-disputed]
      reason: MK-F-10
      asks:
        reason: { name: "What happened, and why are you referring this case?", hint: "Start with a short account. It appears on the case overview.", takes: text, means: account of what happened, rule: MK-F-10 }
        group-member:
          name: Which member of the Review Group agreed this referral?
          hint: Discuss the case with your agency's member before you refer.
          takes: short text
          means: something else
          rule: MK-F-08
          says: The professional first discusses the case with their agency's representative on the Review Group. If they agree, the case is referred using the form.
          cites: Thresholds, Appendix 4
          level: refuse
        statutory-instead:
          name: Should this case be considered for a statutory review instead?
          hint: If so, refer it to the Local Case Review Panel for a rapid review.
          takes: yes or no
          personal: no
          must be: no
          rule: MK-F-09
          says: A case that should be considered for a statutory review is referred to the panel instead.
          cites: Thresholds, Appendix 4
          level: refuse
        threshold-disputed:
          rule: MK-E-10
          says: If partners have disagreed about the threshold for a serious incident notification or a Safeguarding Adult Review, the case must not be referred to the Review Group unless the Delegated or Lead Safeguarding Partners or the Community Safety Partnership direct it.
          cites: Thresholds, Purpose of a Collaborative Learning Exercise
          level: refuse
          assumed: A disagreement about the threshold for a domestic homicide review does not prevent a referral.
        directed-by: { when: { fact: threshold-disputed }, rule: MK-E-10 }
    stages: [Decision, Agency returns, Exercise, Actions, Impact]
    steps:
      suitability:
        decision: Suitability for the Review Group
        task: Decide whether the case is suitable for the Review Group
        done: Decision on suitability recorded
        event: the chair of the Review Group made a decision
        who: chair of review-group
        stage: Decision
        rule: MK-I-09
        says: The chair of the Review Group decides whether a case is suitable for the group, and gives feedback to the referrer.
        cites: Thresholds, Appendix 4
        level: refuse
        options: { accepted: Accepted, declined: { name: Declined, counts as: no-further-action } }
        if they disagree: not set
        asks:
          feedback: { name: What is your feedback to the referrer?, takes: text, rule: MK-I-09 }
      referrer-answered:
        duty: Referrer notified of the decision
        task: Notify the referrer of the decision
        done: Referrer notified of the decision
        who: chair of review-group
        stage: Decision
        after: [suitability]
        rule: MK-K-10
        says: The chair of the Review Group informs the referrer of their decision.
        cites: Thresholds, Appendix 4
        level: remind
        tells: the agency that referred
        set by case: The policy does not set a deadline.
      referral-to-members:
        duty: Referral sent to the members of the Review Group
        task: Send the referral to Review Group members
        done: Review Group members notified of the referral
        event: the referral was sent to members
        who: mk-together-team
        stage: Agency returns
        after: [{ suitability: accepted }]
        rule: MK-G-12
        says: An accepted referral is sent to Review Group members to collate information. The group then carries out a desktop exercise.
        cites: Thresholds, Appendix 4
        level: refuse
        tells: review-group
        notice says: A case has been referred for a learning exercise.
      agency-information:
        duty: Agency information returned
        task: Send your agency's return
        done: Return received
        event: the agency information was received
        who: each involved agency
        stage: Agency returns
        after: [{ suitability: accepted }]
        needed until: practice-tested
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: No information held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What information does your agency hold?, hint: "Enter it here, attach files such as an individual management review, or do both.", takes: text, means: involvement of the agency, for: return }
          chronology: { name: Chronology of your agency's involvement, hint: Add an entry for each contact or event. You can leave this blank if your answer above covers everything., takes: chronology, columns: { day: Date, time: Time, source: Source, event: What happened, meaning: Response or outcome, subject-seen: "Was the person seen?" }, for: return }
        set by case: The policy does not set a deadline.
        day set by: mk-together-team
      desktop-exercise: { duty: Desktop exercise held, task: Hold the desktop exercise, done: Desktop exercise held, event: the desktop exercise was held, who: review-group, after: [referral-to-members], met by: meeting, rule: MK-G-12, stage: Exercise }
      learning:
        duty: Action plan handed to the Delivery Group
        task: Hand over the action plan to the Delivery Group
        done: Action plan handover recorded
        guidance: ["The Delivery Group carries out the multi-agency actions, and makes sure that agencies complete their own."]
        event: the action plan was handed to the Delivery Group
        who: mk-together-team
        makes: actions
        action types: { single-agency: Single-agency, multi-agency: Multi-agency }
        stage: Actions
        after: [desktop-exercise]
        rule: MK-N-09
        says: An action plan is developed as appropriate.
        cites: Thresholds, Appendix 4
        level: remind
        answers: { plan: Handed over, no-plan: No plan was needed }
        tells: delivery
      actions-accepted: { duty: Actions accepted by their owners, task: Ask each owner to accept their actions, done: Actions accepted by their owners, who: mk-together-team, after: [{ learning: plan }], rule: MK-N-11, for each: action }
      progress-reported:
        duty: Progress on actions reported to the Assurance Group
        task: Report progress on actions to the Assurance Group
        done: Progress reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        stage: Actions
        after: [{ learning: plan }]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        reports on actions: yes
        limits: [{ every: 3 months, of: learning, target: yes }]
      practice-tested:
        decision: Testing whether practice has improved
        task: Decide how to test whether practice has improved
        done: Approach to testing agreed
        event: the Assurance Group decided what to test
        who: assurance
        stage: Impact
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The policy does not set a deadline.
        asks:
          what-is-tested: { name: "What will be tested, and how?", takes: text, rule: MK-I-12 }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: mk-together-team, rule: MK-I-12, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: assurance, rule: MK-I-12, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: MK-I-12 } } }

  death-in-care:
    name: Notice of a death in care
    concept: notice of a death
    rule: MK-E-04
    for:
      all of:
        - { fact: died }
        - any of:
            - all of: [{ fact: subject, is: [child, both] }, { fact: looked-after }]
            - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was under 25 }]
    otherwise: If the death may need a review, refer it for a rapid review.
    tests: {}
    referral:
      rule: MK-E-04
      facts: [subject-name, subject, born, died, died-on, looked-after, care-leaver, abuse, place, normally-resident, council-aware]

  single-agency-learning:
    name: Single-agency learning
    concept: single-agency learning
    rule: MK-E-13
    says: An agency carrying out its own review must consider whether the threshold for a statutory review or a Collaborative Learning Exercise is met.
    cites: Thresholds, Single agency learning
    level: refuse
    assumed: The agency carrying out the review is recorded as involved, and its chair or reviewer responds. The case cannot be completed until they do.
    tests: {}
    referral:
      rule: MK-E-13
      facts: [subject-name, subject, born, nhs-number, abuse, council-aware, died, died-on, seriously-harmed, place, normally-resident, looked-after, care-leaver]
    steps:
      threshold-considered:
        duty: Thresholds considered
        task: Confirm whether the case meets a threshold
        done: Threshold response received
        event: the agency considered whether a threshold is met
        who: each involved agency
        rule: MK-E-13
        answers: { statutory-review: Meets the threshold for a statutory review, learning-exercise: Meets the threshold for a Collaborative Learning Exercise, not-met: Does not meet either threshold }
        asks:
          of-value:
            name: Is any of the learning relevant to the partnership?
            hint: For example, good practice or recommendations about joint working.
            takes: yes or no
            personal: no
            for: not-met
            rule: MK-F-13
            says: If no threshold is met, the agency must consider whether any of the learning is relevant to the partnership.
            cites: Thresholds, Single agency learning
            level: refuse
        set by case: The policy does not set a deadline.
      referred-on:
        duty: Case referred for a review
        task: Refer the case for a rapid review or a learning exercise
        done: Case referred for a review
        who: each involved agency
        only who answered: [{ threshold-considered: [statutory-review, learning-exercise] }]
        rule: MK-F-12
        says: If a single-agency review finds that a threshold is met, the agency must refer the case in the agreed way.
        cites: Thresholds, Single agency learning
        level: remind
        set by case: The policy does not set a deadline.
      presented:
        duty: Report presented to the Assurance Group
        task: Present the report to the Assurance Group, if needed
        done: Presentation to the Assurance Group recorded
        guidance: ["A report is presented only if no threshold is met and its learning is relevant to the partnership."]
        who: mk-together-team
        after: [threshold-considered]
        answers: { presented: Report presented, not-needed: "Not needed, because a threshold is met or the learning is not relevant to the partnership" }
        rule: MK-F-14
        says: A single-agency report that is of value to the partnership is presented to the Assurance Group.
        cites: Thresholds, Single agency learning
        level: remind
        tells: assurance
        set by case: The policy does not set a deadline.

  child-death-review:
    name: Child death review
    concept: child death review
    rule: MK-E-14
    says: The Child Death Group reviews the deaths of all children normally resident in Milton Keynes, including those who die abroad. This excludes stillbirths and lawful planned terminations.
    cites: Handbook, Child Death terms of reference
    level: refuse
    assumed: If a child dies elsewhere in the United Kingdom, or normally lives in another area, the death is reviewed in Milton Keynes if the other partnership agrees.
    for:
      all of:
        - { fact: birth, is: live }
        - any of:
            - all of: [{ fact: normally-resident }, { fact: place-of-death, is: [our-area, abroad] }]
            - { fact: agreed-with-partnership }
    tests: {}
    referral:
      rule: MK-E-14
      facts: [subject-name, subject, born, died, died-on, looked-after, birth, normally-resident, place-of-death, agreed-with-partnership]
    steps:
      key-worker-named: { duty: Family's key worker named, task: Name the family's key worker, done: Family's key worker named, who: mk-together-team, rule: MK-S-03, makes: family contact }
      family-supported: { duty: Bereaved family offered support, task: Offer support to the bereaved family, done: Bereaved family offered support, who: mk-together-team, rule: MK-S-03, for each: family member }
      modifiable-factors:
        decision: Modifiable factors
        task: Record whether there were modifiable factors
        done: Decision on modifiable factors recorded
        event: the Child Death Group made its decision
        who: child-death
        rule: MK-G-18
        says: The Child Death Group determines whether there were factors that could be modified to reduce the risk of further deaths.
        cites: Handbook, Child Death terms of reference
        level: refuse
        options: { found: Modifiable factors identified, none-found: No modifiable factors identified }
        if they disagree: not set
        asks:
          death-category:
            name: Category of death
            hint: If more than one applies, choose the first in the list.
            one of:
              inflicted: Deliberately inflicted injury, abuse or neglect
              self-inflicted: Suicide or deliberate self-inflicted harm
              trauma: Trauma and other external factors
              malignancy: Malignancy
              acute: Acute medical or surgical condition
              chronic: Chronic medical condition
              congenital: Chromosomal, genetic and congenital anomalies
              perinatal: Perinatal or neonatal event
              infection: Infection
              sudden: Sudden unexpected, unexplained death
            rule: MK-G-18
          factor-area:
            name: Where was the main modifiable factor?
            one of: { child: The child's own needs, social: Family and social environment, physical: Physical environment, services: Service provision }
            for: found
            rule: MK-G-18
          bereavement-support:
            name: Was the family supported?
            one of: { key-worker: "Yes, by a key worker", other: "Yes, in another way", declined: The family declined support, not-offered: Support was not offered }
            rule: MK-S-03
            says: The Child Death Group makes sure that bereaved families are supported.
            cites: Handbook, Child Death terms of reference
            level: refuse

  led-elsewhere:
    name: Review led by another area
    concept: review led by another area
    rule: SP-G-01
    says: When another area leads a review, we gather our agencies' returns, reply to that area and follow up our own actions.
    cites: Suggested practice, Cases that cross a boundary
    level: refuse
    referral:
      rule: SP-G-01
      by: mk-together-team
      facts: [subject-name, subject, born, nhs-number, incident-on, council-aware, died, died-on, seriously-harmed, abuse, place, normally-resident, looked-after, care-leaver]
      asks:
        what-happened: { name: What happened?, hint: "Give a short account. It appears on the case overview.", takes: text, means: account of what happened }
        lead-area: { name: Which area leads the review?, takes: short text, means: name of another area, rule: SP-G-01 }
        lead-reference: { name: That area's reference, takes: short text, means: reference number of someone in the case }
        reply-due: { name: When is our reply due?, hint: "If that area has not given a date, enter the date you are aiming for.", takes: date, personal: no, rule: SP-G-01 }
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
        who: mk-together-team
        guidance: ["Send it securely, then record it here. Candour does not send it for you."]
        stage: Reply
        clock: Reply due
        rule: SP-G-01
        by: { answer: reply-due }
      local-actions: { duty: Local actions agreed, task: Agree our local actions, done: Local actions agreed, who: mk-together-team, stage: Local actions, after: [reply-sent], rule: SP-G-01, makes: actions, answers: { agreed: Agreed, none-needed: No actions are needed } }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: mk-together-team, after: [{ local-actions: agreed }], rule: SP-G-01, reports on actions: yes }

  scrutiny-learning:
    name: Learning from a scrutiny exercise
    concept: learning exercise
    rule: MK-O-09
    says: The Safeguarding Partners take forward the learning from the scrutineer's exercises.
    cites: Handbook, Independent scrutiny
    level: remind
    assumed: The MK Together Team lists the recommendations, and the partnership responds to each. Progress is reported every three months, as a target, and the impact of an action is checked six months after it is done.
    matter: yes
    reference prefix: SCRUT
    register: Learning from scrutiny
    referral:
      rule: MK-O-09
      by: mk-together-team
    steps:
      recommendations-listed: { duty: Scrutineer's recommendations listed, task: List the scrutineer's recommendations, done: Scrutineer's recommendations listed, who: mk-together-team, rule: MK-O-09, makes: recommendations }
      partners-respond: { decision: Partners' response to the recommendations, task: Respond to the scrutineer's recommendations, done: Partners' response to the recommendations, who: mktsp, after: [recommendations-listed], rule: MK-O-09, makes: actions, options: { agreed: Agreed }, if they disagree: not set }
      progress-reported: { duty: Progress on actions reported, task: Report progress on the actions, done: Progress on actions reported, who: mk-together-team, after: [partners-respond], rule: MK-O-09, reports on actions: yes, tells: mktsp, limits: [{ every: 3 months, of: partners-respond, target: yes }] }
      impact-checked: { duty: Impact of actions checked, task: Check the impact of a completed action, done: Impact of actions checked, who: mk-together-team, rule: MK-O-09, for each: completed action, check after: 6 months, even when closed: yes, set by case: Each check has its own date. }
      recommendation-reconsidered: { decision: Response to unchanged practice, task: Reconsider a recommendation that has not changed practice, done: Response to unchanged practice, who: mktsp, rule: MK-O-09, for each: unchanged result, even when closed: yes, options: { further-action: Further action is needed, no-further-action: No further action }, if they disagree: not set, asks: { response-reasons: { name: "What was decided, and why?", takes: text, rule: MK-O-09 } } }

  financial-risk:
    name: Financial risk
    concept: risk
    rule: MK-R-04
    says: The Review Group escalates financial risks to the Safeguarding Partnership.
    cites: Handbook, Review terms of reference
    level: refuse
    matter: yes
    reference prefix: FRISK
    register: Financial risks
    columns: [at-risk]
    next agenda: [financial-escalation]
    referral:
      rule: MK-R-04
      by: [review-group, mk-together-team]
      asks:
        financial-risk: { name: "What is the risk, and what would reduce it?", takes: text, rule: MK-R-04 }
        at-risk: { name: Amount at risk, takes: money, personal: no, rule: MK-R-04 }
        costly-reviews: { name: Reviews concerned, hint: Enter their references with commas between. This gives no one access to them., takes: cases }
    steps:
      financial-escalation:
        decision: Escalated financial risk
        task: Consider the financial risk
        done: Financial risk considered
        who: mktsp
        rule: MK-R-04
        options: { funded: Extra funding agreed, managed: To be managed within the budget }
        if they disagree: not set
        asks:
          extra-funding: { name: Extra funding, takes: money, personal: no, for: funded, rule: MK-R-04 }
          financial-direction: { name: The partnership's direction, takes: text, rule: MK-R-04 }

  agency-contributions:
    name: Agency contributions
    concept: funding
    rule: MK-R-01
    says: Partner agencies fund the partnership. The Safeguarding Partnership agrees their contributions, and the MK Together Team manages the budget.
    cites: Handbook, Funding
    level: refuse
    assumed: Contributions are agreed once a year.
    matter: yes
    reference prefix: FUND
    register: Agency contributions
    columns: [financial-year]
    next agenda: [contributions-agreed]
    referral:
      rule: MK-R-01
      by: mk-together-team
      asks:
        financial-year: { name: Financial year, hint: "For example, 2027 to 2028", takes: short text, rule: MK-R-01 }
    steps:
      contributions-proposed:
        duty: Contributions proposed
        task: Propose each agency's contribution
        done: Contributions proposed
        who: mk-together-team
        rule: MK-R-01
        asks:
          contributions:
            name: Contributions
            rule: MK-R-01
            repeats:
              contributor: { name: Agency, takes: short text }
              contribution: { name: Amount, takes: money }
          contributions-statement: { name: Annual statement of contributions, takes: document, rule: MK-P-06, template: [Financial year, Contribution of each agency, Total, How the money is spent] }
      contributions-agreed:
        decision: Agency contributions
        task: Agree the contributions
        done: Decision on the contributions recorded
        who: mktsp
        after: [contributions-proposed]
        rule: MK-R-01
        options: { agreed: Agreed, revise: { name: Send them back to be revised, reopens: contributions-proposed } }
        if they disagree: not set
        asks:
          contributions-statement: { name: Annual statement of contributions, takes: document, rule: MK-P-06, signs off: contributions-proposed }
      contributions-published:
        duty: Contributions published
        task: Publish the contributions
        done: Contributions published
        who: mk-together-team
        after: [{ contributions-agreed: agreed }]
        rule: MK-P-06
        says: Agency contributions are published in an annual report.
        cites: Handbook, Funding
        level: refuse
        assumed: The agreed statement is published as a report of its own.
        publishes: { as: annual report, document: contributions-statement }

  professional-difference:
    name: Professional difference
    concept: escalation
    rule: MK-J-05
    says: Agencies first try to resolve a professional difference through their own senior management, then through their representative on the partnership. If it is still unresolved, the Lead Safeguarding Partners decide, with the scrutineer.
    cites: Handbook, Escalation
    level: refuse
    assumed: The MK Together Team records the outcome of senior management's discussions. Escalation can continue if an agency does not respond.
    tests: {}
    referral:
      rule: MK-J-05
      facts: [subject, threshold-disputed]
      asks:
        difference: { name: What do the agencies disagree about?, takes: text, rule: MK-J-05 }
    steps:
      senior-management:
        duty: Resolution by senior management
        task: Record whether senior management resolved the difference
        done: Senior management outcome recorded
        event: senior management considered the difference
        who: mk-together-team
        rule: MK-J-05
        answers: { resolved: Resolved, not-resolved: Not resolved }
      representative:
        duty: Resolution by partnership representatives
        task: Seek a resolution between partnership representatives
        done: Partnership representatives' outcome recorded
        event: the representatives considered the difference
        who: mktsp
        after: [{ senior-management: not-resolved }]
        rule: MK-J-05
        answers: { resolved: Resolved, not-resolved: Not resolved }
      scrutineer-view:
        duty: Scrutineer's view given
        task: Give your view to the Lead Safeguarding Partners
        done: Scrutineer's view given
        who: safeguarding-scrutineer
        after: [{ representative: not-resolved }]
        needed until: decision
        rule: MK-J-05
        asks: { scrutineer-advice: { name: What is your view?, takes: text, rule: MK-J-05 } }
      decision:
        decision: Lead Safeguarding Partners' decision
        task: Record the Lead Safeguarding Partners' decision
        done: Lead Safeguarding Partners' decision recorded
        guidance: ["The Lead Safeguarding Partners decide with the scrutineer. If the scrutineer has not given a view and is not present, say why you are going ahead."]
        event: the Lead Safeguarding Partners made their decision
        who: lsp
        after: [{ representative: not-resolved }]
        takes a reason: [{ rule: MK-J-05, unless heard: scrutineer-view }]
        rule: MK-J-05
        options: { decided: Decided }
        if they disagree: not set
        asks:
          decided: { name: What was decided?, takes: text, rule: MK-J-05 }

  assurance-risk:
    name: Assurance risk
    concept: risk
    rule: MK-Q-10
    says: The Assurance Group develops and monitors a partnership data set and a risk register.
    cites: Handbook, Assurance terms of reference
    level: refuse
    assumed: The handbook gives no scale. Likelihood and impact are each scored from 1 to 5 and multiplied. The group's chair decides whether to escalate a risk to the partnership. The handbook does not list the data set's measures, so four are suggested, which agencies return for each quarter.
    matter: yes
    reference prefix: RISK
    register: Assurance risk register
    columns: [risk-owner, next-review]
    score: [likelihood, severity]
    next agenda: [escalation]
    referral:
      rule: MK-Q-10
      by: assurance
      asks:
        risk-description: { name: What is the risk?, hint: Say what could happen and what the effect would be., takes: text, rule: MK-Q-10 }
        risk-owner: { name: Owner, hint: A role or an agency., takes: short text, rule: MK-Q-10 }
        likelihood: { name: Likelihood, one of: { "1": 1 Rare, "2": 2 Unlikely, "3": 3 Possible, "4": 4 Likely, "5": 5 Almost certain }, personal: no, rule: MK-Q-10 }
        severity: { name: Impact, one of: { "1": 1 Negligible, "2": 2 Minor, "3": 3 Moderate, "4": 4 Major, "5": 5 Severe }, personal: no, rule: MK-Q-10 }
        controls: { name: What is being done to reduce it?, takes: text, rule: MK-Q-10 }
        next-review: { name: Next review, takes: date, personal: no, rule: MK-Q-10 }
        related-cases: { name: Related cases, hint: Enter their references with commas between. This gives no one access to them., takes: cases }
    steps:
      rescore:
        duty: Risk scored again
        task: Review and score the risk
        done: Risk scored again
        who: assurance
        rule: MK-Q-10
        by: { answer: next-review }
        asks:
          likelihood: { name: Likelihood, one of: { "1": 1 Rare, "2": 2 Unlikely, "3": 3 Possible, "4": 4 Likely, "5": 5 Almost certain }, personal: no, rule: MK-Q-10 }
          severity: { name: Impact, one of: { "1": 1 Negligible, "2": 2 Minor, "3": 3 Moderate, "4": 4 Major, "5": 5 Severe }, personal: no, rule: MK-Q-10 }
          controls: { name: What is being done to reduce it?, takes: text, rule: MK-Q-10 }
          next-review: { name: Next review, takes: date, personal: no, rule: MK-Q-10 }
      next-step:
        decision: Next step for the risk
        task: Keep, escalate or close the risk
        done: Next step decided
        who: chair of assurance
        after: [rescore]
        rule: MK-Q-10
        options:
          keep: { name: Keep it on the register, reopens: rescore }
          escalate: Escalate it to the Safeguarding Partnership
          close: { name: Close it, closes: yes }
        if they disagree: not set
        asks: { risk-reasons: { name: Reasons for the decision, takes: text, for: [escalate, close], rule: MK-Q-10 } }
      escalation:
        decision: Escalated risk
        task: Consider the escalated risk
        done: Escalated risk considered
        who: mktsp
        phase: Escalated
        after: [{ next-step: escalate }]
        rule: MK-Q-10
        options:
          back: { name: Return it to the group, reopens: rescore }
          close: { name: Close it, closes: yes }
        if they disagree: not set
        asks: { risk-direction: { name: The partnership's direction, takes: text, rule: MK-Q-10 } }

  partnership-data-set:
    name: Quarterly data set
    concept: report
    rule: MK-Q-10
    matter: yes
    reference prefix: DATA
    register: Partnership data set
    columns: [quarter-ended-on, figures-due]
    next agenda: [figures-considered]
    referral:
      rule: MK-Q-10
      by: assurance
      asks:
        quarter-ended-on: { name: Last day of the quarter, takes: date, personal: no, rule: MK-Q-10 }
        figures-due: { name: Figures due, takes: date, personal: no, rule: MK-Q-10 }
    steps:
      figures-requested: { duty: Figures requested from the agencies, task: Request the quarter's figures, done: Figures requested, who: mk-together-team, requests: figures, rule: MK-Q-10 }
      figures:
        duty: Figures returned
        task: Send your agency's figures for the quarter
        done: Figures received
        who: each involved agency
        phase: Agency returns
        after: [figures-requested]
        needed until: figures-considered
        rule: MK-Q-10
        by: { answer: figures-due }
        asks:
          child-concerns: { name: "How many safeguarding referrals did your agency make about children?", takes: number, or none: Not held by this agency, rule: MK-Q-10 }
          adult-concerns: { name: "How many safeguarding concerns did your agency raise about adults?", takes: number, or none: Not held by this agency, rule: MK-Q-10 }
          escalations: { name: "How many professional disagreements did your agency escalate?", takes: number, or none: Not held by this agency, rule: MK-Q-10 }
          staff-trained: { name: "What percentage of staff are up to date with safeguarding training?", takes: number, or none: Not held by this agency, rule: MK-Q-10 }
          figures-explained: { name: What explains any change since the last quarter?, hint: Do not name anyone., takes: text }
      figures-considered:
        decision: Figures for the quarter
        task: Consider the quarter's figures
        done: Figures considered
        who: assurance
        after: [figures-requested]
        rule: MK-Q-10
        options: { noted: Noted, repeat: { name: Ask the agencies again, reopens: figures } }
        if they disagree: not set
        asks: { figures-conclusions: { name: What do the figures show about practice?, takes: text, for: noted, rule: MK-Q-10 } }

  delivery-risk:
    name: Delivery risk
    concept: risk
    rule: MK-Q-15
    says: The Delivery Group maintains a partnership risk register and action plan.
    cites: Handbook, Delivery terms of reference
    level: refuse
    assumed: The handbook gives no scale. Likelihood and impact are each scored from 1 to 5 and multiplied. The group's chair decides whether to escalate a risk to the partnership.
    matter: yes
    reference prefix: DRISK
    register: Delivery risk register
    columns: [risk-kind, risk-owner, next-review]
    score: [likelihood, severity]
    next agenda: [escalation]
    referral:
      rule: MK-Q-15
      by: [delivery, assurance]
      asks:
        risk-description: { name: What is the risk?, hint: Say what could happen and what the effect would be., takes: text, rule: MK-Q-15 }
        risk-kind:
          name: Type
          one of: { partnership: Partnership risk, emerging: Emerging vulnerability, rough-sleeping: Rough sleeping }
          personal: no
          rule: MK-U-12
          says: The Delivery Group reviews new and emerging vulnerabilities, including those that affect people who sleep rough, and puts mitigation in place.
          cites: Handbook, Delivery terms of reference
          level: refuse
        risk-owner: { name: Owner, hint: A role or an agency., takes: short text, rule: MK-Q-15 }
        likelihood: { name: Likelihood, one of: { "1": 1 Rare, "2": 2 Unlikely, "3": 3 Possible, "4": 4 Likely, "5": 5 Almost certain }, personal: no, rule: MK-Q-15 }
        severity: { name: Impact, one of: { "1": 1 Negligible, "2": 2 Minor, "3": 3 Moderate, "4": 4 Major, "5": 5 Severe }, personal: no, rule: MK-Q-15 }
        controls: { name: What is being done to reduce it?, takes: text, rule: MK-Q-15 }
        next-review: { name: Next review, takes: date, personal: no, rule: MK-Q-15 }
        related-cases: { name: Related cases, hint: Enter their references with commas between. This gives no one access to them., takes: cases }
    steps:
      rescore:
        duty: Risk scored again
        task: Review and score the risk
        done: Risk scored again
        who: delivery
        rule: MK-Q-15
        by: { answer: next-review }
        asks:
          likelihood: { name: Likelihood, one of: { "1": 1 Rare, "2": 2 Unlikely, "3": 3 Possible, "4": 4 Likely, "5": 5 Almost certain }, personal: no, rule: MK-Q-15 }
          severity: { name: Impact, one of: { "1": 1 Negligible, "2": 2 Minor, "3": 3 Moderate, "4": 4 Major, "5": 5 Severe }, personal: no, rule: MK-Q-15 }
          controls: { name: What is being done to reduce it?, takes: text, rule: MK-Q-15 }
          next-review: { name: Next review, takes: date, personal: no, rule: MK-Q-15 }
      next-step:
        decision: Next step for the risk
        task: Keep, escalate or close the risk
        done: Next step decided
        who: chair of delivery
        after: [rescore]
        rule: MK-Q-15
        options:
          keep: { name: Keep it on the register, reopens: rescore }
          escalate: Escalate it to the Safeguarding Partnership
          close: { name: Close it, closes: yes }
        if they disagree: not set
        asks: { risk-reasons: { name: Reasons for the decision, takes: text, for: [escalate, close], rule: MK-Q-15 } }
      escalation:
        decision: Escalated risk
        task: Consider the escalated risk
        done: Escalated risk considered
        who: mktsp
        phase: Escalated
        after: [{ next-step: escalate }]
        rule: MK-Q-15
        options:
          back: { name: Return it to the group, reopens: rescore }
          close: { name: Close it, closes: yes }
        if they disagree: not set
        asks: { risk-direction: { name: The partnership's direction, takes: text, rule: MK-Q-15 } }

  task-and-finish-group:
    name: Task and finish group
    concept: task group
    rule: MK-N-12
    says: The Delivery Group commissions task and finish groups for medium and long-term projects, including actions from statutory reviews.
    cites: Handbook, Delivery terms of reference
    level: refuse
    matter: yes
    reference prefix: TFG
    register: Task and finish groups
    columns: [group-lead, group-ends]
    next agenda: [group-closure]
    referral:
      rule: MK-N-12
      by: delivery
      asks:
        group-purpose: { name: Purpose, takes: text, rule: MK-N-12 }
        group-lead: { name: Lead, hint: A role or an agency., takes: short text, rule: MK-N-12 }
        group-ends: { name: End date, takes: date, personal: no, rule: MK-N-12 }
        related-cases: { name: Related cases, hint: Enter their references with commas between. This gives no one access to them., takes: cases }
    steps:
      highlights:
        duty: Highlight report sent to the scrutineer
        task: Send a highlight report
        done: Scrutineer notified of a highlight report
        who: delivery
        any number of times: yes
        rule: MK-Q-07
        says: The scrutineer receives highlight reports and end of project reports from task and finish groups.
        cites: Handbook, Independent scrutiny
        level: refuse
        tells: safeguarding-scrutineer
        notice says: There is a new highlight report from a project.
        asks: { group-progress: { name: "Progress, risks and decisions needed", takes: text, rule: MK-Q-07 } }
      end-report:
        duty: End of project report sent to the scrutineer
        task: Send the end of project report
        done: Scrutineer notified of the end of project report
        who: delivery
        rule: MK-Q-07
        by: { answer: group-ends }
        tells: safeguarding-scrutineer
        notice says: There is an end of project report.
        asks: { project-report: { name: End of project report, takes: document, rule: MK-Q-07 } }
      group-closure:
        decision: Closure of the group
        task: Decide whether the group has finished
        done: Decision on the group recorded
        who: delivery
        phase: Reported
        after: [end-report]
        rule: MK-N-12
        options: { finished: { name: It has finished, closes: yes }, continues: { name: It continues, reopens: end-report } }
        if they disagree: not set
        asks: { group-ends: { name: End date, takes: date, personal: no, for: continues, rule: MK-N-12 } }

  community-safety-sub-committee:
    name: Community safety sub-committee or working group
    concept: task group
    rule: MK-A-35
    says: The Community Safety Partnership sets up standing sub-committees or working groups as appropriate.
    cites: Handbook, Community Safety Partnership terms of reference
    level: refuse
    assumed: The group is recorded in a register. If it needs its own meetings in Candour, add it to this policy.
    matter: yes
    reference prefix: CSG
    register: Community safety sub-committees
    referral:
      rule: MK-A-35
      by: [csp, mk-together-team]
      asks:
        sub-committee-purpose: { name: Purpose, takes: text, rule: MK-A-35 }
        sub-committee-members: { name: Chair and members, hint: Give roles or agencies., takes: text }
    steps:
      sub-committee-ended:
        duty: End of the group recorded
        task: Record when the group ends
        done: End of the group recorded
        guidance: ["There is nothing to record while the group is still meeting."]
        who: mk-together-team
        any number of times: yes
        phase: Standing
        rule: MK-A-35

  information-sharing-protocol:
    name: Information sharing protocol
    concept: protocol
    rule: MK-L-04
    says: Suitable information sharing protocols are in place, signed by all the responsible authorities.
    cites: Handbook, MK Together
    level: remind
    matter: yes
    reference prefix: ISP
    register: Information sharing protocols
    referral: { rule: MK-L-04, by: mk-together-team }
    steps:
      protocol-attached:
        duty: Protocol attached
        task: Attach the protocol
        done: Protocol attached
        who: mk-together-team
        phase: Drafting
        rule: MK-L-04
        asks: { protocol-text: { name: Protocol, takes: document, rule: MK-L-04, linked from: [protocol-signed] } }
      protocol-signed:
        duty: Protocol signed
        task: Sign the information sharing protocol
        done: Protocol signed
        who: every responsible-authority
        phase: Awaiting signatures
        after: [protocol-attached]
        rule: MK-L-04
        answers: { signed: Signed }
        asks: { protocol-signatory: { name: Who signed it for your agency?, takes: short text, for: signed, rule: MK-L-04 } }

  agency-inspection:
    name: Agency inspection
    concept: inspection
    rule: MK-Q-11
    says: The Assurance Group receives single and joint agency inspection reports, and updates on the action plans that follow.
    cites: Handbook, Assurance terms of reference
    level: refuse
    matter: yes
    reference prefix: INSP
    register: Inspections
    columns: [inspectorate, inspected, judgement]
    next agenda: [inspection-received, plan-progress]
    referral:
      rule: MK-Q-11
      by: assurance
      asks:
        inspectorate: { name: Inspectorate, takes: short text, rule: MK-Q-11 }
        inspected: { name: Services inspected, takes: short text, rule: MK-Q-11 }
        judgement: { name: Judgement, takes: short text }
        inspection-findings: { name: Safeguarding findings, takes: text, rule: MK-Q-11 }
        inspection-address: { name: Link to the report, takes: web address }
    steps:
      inspection-received:
        decision: Inspection report
        task: Receive the inspection report
        done: Inspection report received
        who: assurance
        rule: MK-Q-11
        options: { monitor: Monitor the action plan, noted: { name: Noted with no action plan, closes: yes } }
        if they disagree: not set
        asks: { update-due: { name: Next update due, takes: date, personal: no, for: monitor, rule: MK-Q-11 } }
      plan-update:
        duty: Update on the action plan given
        task: Give an update on the action plan
        done: Update on the action plan given
        who: assurance
        phase: Monitoring the plan
        after: [{ inspection-received: monitor }]
        rule: MK-Q-11
        by: { answer: update-due }
        asks: { plan-update-text: { name: Progress on the action plan, takes: text, rule: MK-Q-11 } }
      plan-progress:
        decision: Progress on the inspection action plan
        task: Consider the update
        done: Update considered
        who: assurance
        after: [plan-update]
        rule: MK-Q-11
        options: { continues: { name: Keep monitoring, reopens: plan-update }, complete: The plan is complete }
        if they disagree: not set
        asks: { update-due: { name: Next update due, takes: date, personal: no, for: continues, rule: MK-Q-11 } }

  partner-dispute:
    name: Dispute between partners
    concept: dispute
    rule: MK-J-04
    says: The safeguarding partners resolve disputes themselves. If there is no majority view, the scrutineer facilitates a resolution.
    cites: Handbook, Disputes and whistleblowing
    level: refuse
    assumed: The MK Together Team records the outcome of the partners' discussion. A resolution that the scrutineer facilitates stands once the Lead Safeguarding Partners confirm it.
    matter: yes
    reference prefix: DISP
    register: Disputes
    columns: [dispute-parties]
    referral:
      rule: MK-J-04
      by: [lsp, director-children, chief-superintendent, icb-chief-nurse]
      asks:
        dispute-parties: { name: Partners involved, takes: short text, rule: MK-J-04 }
        dispute-subject: { name: What is the dispute about?, takes: text, rule: MK-J-04 }
        related-cases: { name: Related cases, hint: Enter their references with commas between. This gives no one access to them., takes: cases }
    steps:
      partners-view:
        duty: Safeguarding partners' view recorded
        task: Record the partners' view
        done: Safeguarding partners' view recorded
        who: mk-together-team
        phase: With the partners
        rule: MK-J-04
        answers: { majority: Resolved by a majority view, no-majority: No majority view }
        asks: { dispute-resolution: { name: Resolution, takes: text, for: majority, rule: MK-J-04 } }
      facilitation:
        duty: Resolution facilitated
        task: Facilitate a resolution
        done: Resolution facilitated
        who: safeguarding-scrutineer
        phase: With the scrutineer
        after: [{ partners-view: no-majority }]
        rule: MK-J-04
        asks: { dispute-resolution: { name: Resolution, takes: text, rule: MK-J-04 } }
      resolution-confirmed:
        decision: Partners' confirmation of the resolution
        task: Confirm the resolution
        done: Partners' decision on the resolution recorded
        who: lsp
        phase: With the partners
        after: [facilitation]
        rule: MK-J-04
        options: { confirmed: Confirmed, not-confirmed: { name: Ask the scrutineer to continue, reopens: facilitation } }
        if they disagree: not set

  policy-consultation:
    name: Policy consultation
    concept: consultation
    rule: MK-U-08
    says: The Assurance Group reviews, agrees and embeds multi-agency policies. Its members consult within their agencies and sign each policy.
    cites: Handbook, Assurance terms of reference
    level: refuse
    matter: yes
    reference prefix: POL
    register: Multi-agency policies
    columns: [consultation-closes]
    next agenda: [policy-agreed]
    referral:
      rule: MK-U-08
      by: assurance
      asks:
        policy-change: { name: What is proposed?, takes: text, rule: MK-U-08 }
        consultation-closes: { name: Consultation closes, takes: date, personal: no, rule: MK-U-08 }
    steps:
      policy-drafted:
        duty: Draft policy attached
        task: Attach the draft policy
        done: Draft policy attached
        who: assurance
        phase: Drafting
        rule: MK-U-08
        asks: { draft-policy: { name: Draft policy, takes: document, rule: MK-U-08, linked from: [responses, signatures] } }
      responses:
        duty: Consultation response sent
        task: Respond to the consultation
        done: Consultation response sent
        who: each involved agency
        phase: In consultation
        after: [policy-drafted]
        rule: MK-U-08
        by: { answer: consultation-closes }
        answers: { comments: We have comments, no-comments: We have no comments }
        asks: { policy-comments: { name: Your agency's comments, takes: text, for: comments, rule: MK-U-08 } }
      policy-agreed:
        decision: Agreement of the policy
        task: Agree the policy
        done: Decision on the policy recorded
        who: assurance
        phase: Awaiting agreement
        after: [responses]
        rule: MK-U-08
        options: { agreed: Agreed, amend: { name: Redraft and consult again, reopens: policy-drafted }, withdrawn: { name: Withdrawn, closes: yes } }
        if they disagree: not set
        asks: { consultation-closes: { name: Consultation closes, takes: date, personal: no, for: amend, rule: MK-U-08 } }
      signatures:
        duty: Policy signed for the agency
        task: Sign the policy for your agency
        done: Policy signed for the agency
        who: each involved agency
        phase: Awaiting signatures
        after: [{ policy-agreed: agreed }]
        rule: MK-U-08
        asks:
          signatory: { name: Who signs for your agency, takes: short text, rule: MK-U-08 }
          embedding: { name: How will your agency put it into practice?, takes: text, rule: MK-U-08 }

  learning-from-elsewhere:
    name: Learning from elsewhere
    concept: external learning
    rule: MK-O-04
    says: The Review Group considers reviews by the national Panel and other partnerships for local learning.
    cites: Handbook, Review terms of reference
    level: refuse
    matter: yes
    reference prefix: LEARN
    register: Learning from other reviews
    columns: [learning-source]
    next agenda: [local-learning]
    referral:
      rule: MK-O-04
      by: review-group
      asks:
        learning-source:
          name: Source
          one of: { national-panel: National Panel review, other-partnership: Another partnership's review, single-agency: Single-agency learning exercise }
          personal: no
          rule: MK-O-05
          says: The Review Group also receives and reviews the learning from single-agency exercises.
          cites: Handbook, Review terms of reference
          level: refuse
        learning-found: { name: What did it find?, takes: text, rule: MK-O-04 }
        learning-address: { name: Link to the report, takes: web address }
    steps:
      local-learning:
        decision: Local learning
        task: Decide what applies locally
        done: Local learning decided
        who: review-group
        rule: MK-O-04
        options: { applies: There is local learning, noted: There is no local learning }
        if they disagree: not set
        asks: { local-learning-text: { name: Local learning, takes: text, for: applies, rule: MK-O-04 } }

  multi-agency-audit:
    name: Multi-agency audit
    concept: audit
    rule: MK-T-01
    says: The Assurance Group agrees and co-ordinates a programme of assurance activities, such as audits.
    cites: Handbook, Assurance terms of reference
    level: refuse
    assumed: The handbook does not describe an audit. Each has one learning event, report and action plan, and starts with suggested questions and grades.
    matter: yes
    reference prefix: MAA
    register: Multi-agency audits
    columns: [audit-lead, deadline]
    next agenda: [programme, findings-agreed]
    referral:
      rule: MK-T-01
      by: chair of assurance
      asks:
        audit-lead: { name: Lead officer, hint: "Urgent concerns go to the chair of the Assurance Group and the business unit.", takes: person, rule: MK-T-01 }
        scope: { name: What is the scope of the audit?, takes: text, personal: no, rule: MK-T-01 }
        timescale: { name: What period does the audit cover?, takes: text, personal: no, rule: MK-T-01 }
        deadline: { name: When must the audit be completed?, takes: date, personal: no, rule: MK-T-01 }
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
      programme: { decision: Place in the audit programme, task: Agree the audit, done: Decision on the audit recorded, who: assurance, phase: Proposed, rule: MK-T-01, options: { agreed: Agreed, declined: { name: Not agreed, closes: yes } }, if they disagree: not set }
      sent: { duty: Audit sent to the agencies, task: Set up and send the audit, done: Audit sent to the agencies, who: mk-together-team, after: [{ programme: agreed }], requests: returns, rule: MK-T-01 }
      returns: { duty: Audit forms returned, task: Send your agency's audit forms, done: Audit forms received, who: each involved agency, phase: Agency returns, after: [sent], needed until: findings-agreed, rule: MK-T-01, by: { answer: deadline } }
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: mk-together-team, for each: urgent concern, even when closed: yes, rule: MK-T-01, set by case: Each concern is due on the day it is raised. }
      learning-event:
        duty: Learning event held
        task: Hold the learning event
        done: Learning event held
        who: mk-together-team
        after: [sent]
        rule: MK-T-01
        makes: learning event
      audit-report:
        duty: Audit report written
        task: Write the audit report
        done: Audit report written
        who: mk-together-team
        phase: Report
        after: [learning-event]
        makes: actions
        rule: MK-T-01
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: MK-T-01, template: [Scope and method, Findings, Good practice, Recommendations, Proposed action plan] }
      findings-agreed:
        decision: Findings and action plan agreed
        task: Agree the findings and action plan
        done: Decision on the findings recorded
        who: assurance
        makes: actions
        after: [audit-report]
        rule: MK-T-01
        options: { agreed: Agreed, sent-back: { name: Sent back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks: { audit-report-document: { name: Audit report, takes: document, rule: MK-T-01, signs off: audit-report } }
      plan-monitored: { duty: Progress on the action plan reported, task: Report progress on the action plan, done: Progress on the action plan reported, who: mk-together-team, phase: Actions, after: [{ findings-agreed: agreed }], reports on actions: yes, rule: MK-T-01 }

  section-11-audit:
    name: Section 11 audit
    concept: audit
    rule: MK-T-02
    matter: yes
    reference prefix: AUDIT
    register: Section 11 audits
    columns: [assessments-due]
    next agenda: [audit-findings]
    referral:
      rule: MK-T-02
      by: delivery
      asks:
        audit-standards: { name: Scope and guidance for organisations, takes: text }
        assessments-due: { name: Self-assessments due, takes: date, personal: no, rule: MK-T-02 }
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
      sent: { duty: Self-assessment sent to the organisations, task: Set up and send the self-assessment, done: Self-assessment sent, who: mk-together-team, requests: self-assessments, needed until: audit-findings, rule: MK-T-02 }
      concerns: { duty: Urgent concerns followed up, task: Follow up an urgent concern, done: Urgent concerns followed up, who: mk-together-team, for each: urgent concern, even when closed: yes, rule: MK-T-02, set by case: Each concern is due on the day it is raised. }
      moderated: { duty: Moderation finished, task: Finish moderating the self-assessments, done: Moderation finished, who: mk-together-team, after: [sent], needed until: audit-findings, rule: MK-T-02 }
      self-assessments:
        duty: Self-assessment returned
        task: Send your agency's self-assessment
        done: Self-assessment returned
        who: each involved agency
        rule: MK-T-02
        by: { answer: assessments-due }
        needed until: audit-findings
        asks: { self-assessment: { name: How does your agency meet each standard?, takes: text } }
      audit-report:
        duty: Audit report written
        task: Write the audit report
        done: Audit report written
        who: mk-together-team
        after one of: [self-assessments, moderated]
        rule: MK-T-02
        asks: { audit-report-document: { name: Audit report, takes: document, rule: MK-T-02 } }
      audit-findings:
        decision: Findings of the audit
        task: Agree the findings
        done: Decision on the findings recorded
        who: delivery
        after one of: [self-assessments, moderated]
        after: [audit-report]
        rule: MK-T-02
        options: { agreed: Agreed, repeat: { name: Ask the agencies again, reopens: [self-assessments, audit-report] }, sent-back: { name: Send the report back for changes, reopens: [audit-report] } }
        if they disagree: not set
        asks:
          audit-report-document: { name: Audit report, takes: document, rule: MK-T-02, signs off: audit-report }

  restraint-review:
    name: Review of restraint
    concept: report
    rule: MK-Q-09
    matter: yes
    reference prefix: STC
    register: Reviews of restraint
    columns: [period-covered, report-due]
    referral:
      rule: MK-Q-09
      by: delivery
      asks:
        period-covered: { name: Period covered, takes: short text, rule: MK-Q-09 }
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-Q-09 }
    steps:
      written:
        duty: Report written
        task: Write the report
        done: Report written
        who: delivery
        phase: Drafting
        rule: MK-Q-09
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-Q-09 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: delivery
        phase: Awaiting approval
        after: [written]
        rule: MK-Q-09
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-Q-09, signs off: written } }

  serious-violence-report:
    name: Serious Violence Duty update
    concept: report
    rule: MK-Q-12
    matter: yes
    reference prefix: SVD
    register: Serious Violence Duty updates
    columns: [period-covered, report-due]
    next agenda: [assurance-given]
    referral:
      rule: MK-Q-12
      by: assurance
      asks:
        period-covered: { name: Period covered, takes: short text, rule: MK-Q-12 }
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-Q-12 }
    steps:
      received:
        duty: Update received
        task: Attach the update
        done: Update received
        who: assurance
        phase: Awaiting the update
        rule: MK-Q-12
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-Q-12 }
      assurance-given:
        decision: Assurance Group's view on the update
        task: Consider the update
        done: Update considered
        who: assurance
        phase: Awaiting consideration
        after: [received]
        rule: MK-Q-12
        options: { assured: Assured, more-needed: { name: More information is needed, reopens: received } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-Q-12, signs off: received } }

  domestic-abuse-report:
    name: Domestic Abuse Duty update
    concept: report
    rule: MK-Q-12
    matter: yes
    reference prefix: DAD
    register: Domestic Abuse Duty updates
    columns: [period-covered, report-due]
    next agenda: [assurance-given]
    referral:
      rule: MK-Q-12
      by: assurance
      asks:
        period-covered: { name: Period covered, takes: short text, rule: MK-Q-12 }
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-Q-12 }
    steps:
      received:
        duty: Update received
        task: Attach the update
        done: Update received
        who: assurance
        phase: Awaiting the update
        rule: MK-Q-12
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-Q-12 }
      assurance-given:
        decision: Assurance Group's view on the update
        task: Consider the update
        done: Update considered
        who: assurance
        phase: Awaiting consideration
        after: [received]
        rule: MK-Q-12
        options: { assured: Assured, more-needed: { name: More information is needed, reopens: received } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-Q-12, signs off: received } }

  rough-sleeping-report:
    name: Rough sleeping assurance report
    concept: report
    rule: MK-Q-13
    matter: yes
    reference prefix: RSA
    register: Rough sleeping assurance reports
    columns: [period-covered, report-due]
    next agenda: [assurance-given]
    referral:
      rule: MK-Q-13
      by: assurance
      asks:
        period-covered: { name: Period covered, takes: short text, rule: MK-Q-13 }
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-Q-13 }
    steps:
      received:
        duty: Update received
        task: Attach the update
        done: Update received
        who: assurance
        phase: Awaiting the update
        rule: MK-Q-13
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-Q-13 }
      assurance-given:
        decision: Assurance Group's view on the update
        task: Consider the update
        done: Update considered
        who: assurance
        phase: Awaiting consideration
        after: [received]
        rule: MK-Q-13
        options: { assured: Assured, more-needed: { name: More information is needed, reopens: received } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-Q-13, signs off: received } }

  child-death-annual-report:
    name: Child Death Group annual report
    concept: report
    rule: MK-Q-14
    matter: yes
    reference prefix: CDR
    register: Child Death Group annual reports
    columns: [report-due]
    referral:
      rule: MK-Q-14
      by: child-death
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-Q-14 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: child-death
        phase: Drafting
        rule: MK-Q-14
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-Q-14 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: child-death
        phase: Awaiting approval
        after: [written]
        rule: MK-Q-14
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-Q-14, signs off: written } }
    period report:
      for each: year
      year begins: April
      document: period-report
      counts: child-death-review
      strapline: What we learnt from reviewing the deaths of children
      parts:
        learning: { name: Learning and action }
      sections:
        themes: { part: learning, name: Themes in child deaths, hint: Describe the trends without describing any one child., shows: [referrals, decisions], counts answers to: [death-category, factor-area, bereavement-support] }
        earlier-actions: { part: learning, name: Progress on last year's actions, shows: earlier actions, counts: [child-death-review, child-death-annual-report] }
        future-work: { part: learning, name: Recommendations for future work, hint: "Add any that need an owner and a date as actions of this report, so that next year's report follows them up." }

  annual-safeguarding-report:
    name: Annual safeguarding report
    concept: report
    rule: MK-U-03
    matter: yes
    reference prefix: ANNUAL
    register: Annual safeguarding reports
    columns: [report-due]
    referral:
      rule: MK-U-03
      by: delivery
      asks:
        report-due: { name: Draft due, takes: date, personal: no, rule: MK-U-03 }
    steps:
      written:
        duty: Report sent for approval
        task: Send the report for approval
        done: Report sent for approval
        who: delivery
        phase: Drafting
        rule: MK-U-03
        by: { answer: report-due }
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-U-03 }
      scrutinised:
        decision: Scrutineer's check of the report
        task: Check the report for inaccuracies
        done: Scrutineer's check recorded
        who: safeguarding-scrutineer
        phase: With the scrutineer
        after: [written]
        rule: MK-Q-05
        says: The scrutineer scrutinises annual reports and challenges any inaccuracies.
        cites: Handbook, Independent scrutiny
        level: remind
        assumed: The scrutineer checks the report before the partnership agrees it.
        options: { accurate: No inaccuracies found, challenged: { name: Challenge it and send it back, reopens: written } }
        if they disagree: not set
        asks:
          inaccuracies: { name: What is inaccurate?, takes: text, for: challenged, rule: MK-Q-05 }
      approval:
        decision: Approval of the report
        task: Approve the report
        done: Decision on the report recorded
        who: mktsp
        phase: Awaiting approval
        after: [{ scrutinised: accurate }]
        rule: MK-U-03
        also carries: [MK-O-08]
        options: { approved: Approved, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-U-03, signs off: written } }
      published:
        duty: Report published
        task: Publish the report
        done: Report published
        who: mk-together-team
        phase: Approved
        after: [{ approval: approved }]
        rule: MK-P-03
        publishes: { as: annual report, document: period-report }
    period report:
      for each: year
      year begins: April
      document: period-report
      strapline: How we worked together to safeguard children and adults, and what we learnt
      parts:
        work: { name: Our priorities and partners }
        children: { name: "Children: reviews and learning", about: children, introduction: "When a child dies or is seriously harmed, and abuse or neglect is known or suspected, we look at what can be learnt." }
        adults: { name: "Adults: reviews and learning", about: adults, introduction: "When an adult with care and support needs dies or is seriously harmed through abuse or neglect, we ask whether agencies could have worked together better." }
        other: { name: Other reviews }
        actions: { name: Actions and money }
        listening: { name: "Families' views, audits and training" }
      sections:
        foreword: { name: From the chair, hint: "In two short paragraphs, say what changed and what must come next.", written by: chair of mktsp, optional: yes }
        scrutiny: { name: Independent scrutiny, hint: "Give your view of the arrangements and of this report, and say what scrutiny changed.", written by: safeguarding-scrutineer }
        priorities: { part: work, name: Progress against the priorities, hint: "Say what was done about each priority, and what changed.", registers: strategic-priority }
        little-progress: { part: work, name: Priorities with little progress, hint: "Say why, and what will be done." }
        protection: { part: work, name: How we know that children and adults are safeguarded }
        cooperation: { part: work, name: How we know that agencies work together }
        partners: { part: work, name: What each partner has contributed, hint: "Say what each safeguarding partner did, and how well the arrangements worked." }
        education: { part: work, name: How education is represented }
        information: { part: work, name: Use of data and information sharing }
        arrangements: { part: work, name: Changes to the published arrangements, optional: yes }
        reforms: { part: work, name: National reforms carried out, optional: yes }
        objective: { part: work, name: Work towards the adults board's objective, hint: Say what the board did to help and protect adults at risk. }
        strategy: { part: work, name: Work on the adults board's strategy, hint: Report progress on each part of the strategic plan. }
        members: { part: work, name: Each member's work on the strategy, hint: "Give a paragraph for each member agency, with its name and a colon on the first line." }
        incidents: { part: children, name: Learning from serious incidents, hint: Explain what the figures show. Consider unequal treatment and racism., shows: [referrals, decisions, timeliness, themes], counts: child-rapid-review }
        child-reviews: { part: children, name: Child safeguarding practice reviews, shows: [concluded reviews, open reviews, action taken], counts: child-rapid-review, optional: yes }
        restraint: { part: children, name: Use of restraint, registers: restraint-review, optional: yes }
        adult-referrals: { part: adults, name: Referrals about adults, shows: [referrals, decisions, timeliness, themes], counts: adult-rapid-review, optional: yes }
        adult-findings: { part: adults, name: Findings of safeguarding adults reviews concluded in the year, shows: concluded reviews, counts: adult-rapid-review, optional: yes }
        adult-open: { part: adults, name: Safeguarding adults reviews still open at the end of the year, shows: open reviews, counts: adult-rapid-review, optional: yes }
        adult-action: { part: adults, name: Action taken on the findings of safeguarding adults reviews, shows: action taken, counts: adult-rapid-review, optional: yes }
        adult-declined: { part: adults, name: Findings that the board decided not to act on, shows: recommendations not acted on, counts: adult-rapid-review, optional: yes }
        other-reviews: { part: other, name: Domestic homicide reviews and learning exercises, shows: [referrals, decisions, timeliness, concluded reviews, open reviews], counts: [domestic-homicide-rapid-review, learning-exercise], optional: yes }
        decisions: { part: actions, name: "Main decisions, and action on local and national reviews", hint: "Say what was decided and done, and with what effect.", shows: [actions, impact] }
        open-actions: { part: actions, name: What we still have to do, hint: Say what action is still planned on the findings of reviews., shows: [overdue actions, intended actions], optional: yes }
        money: { part: actions, name: Costs and value for money, hint: Say what the arrangements cost and who paid., shows: costs, registers: agency-contributions }
        voices: { part: listening, name: The views of children and families, hint: Say how their views were sought and used. }
        scrutiny-themes: { part: listening, name: Themes from scrutiny and audits, hint: Bring together what audits and other scrutiny found., shows: audits }
        effect: { part: listening, name: Effect on children and families, hint: "Give evidence of what changed, including the effect of training.", shows: training }

  review-highlight-report:
    name: Review Group highlight report
    concept: report
    rule: MK-N-10
    matter: yes
    reference prefix: HLR
    register: Review Group highlight reports
    next agenda: [received]
    referral: { rule: MK-N-10, by: review-group }
    steps:
      written:
        duty: Report sent to the partnership
        task: Send the report to the partnership
        done: Report sent to the partnership
        who: review-group
        phase: Drafting
        rule: MK-N-10
        set by case: The handbook does not set a deadline.
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-N-10 }
      received:
        decision: Response to the highlight report
        task: Receive the highlight report
        done: Response to the highlight report recorded
        who: mktsp
        phase: With the partnership
        after: [written]
        rule: MK-N-10
        options: { received: Received, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-N-10, signs off: written } }
    period report:
      for each: quarter
      year begins: April
      document: period-report
      sections:
        done: { name: From the chair, hint: Say what the partnership should know or do., shows: board paper, written by: chair of review-group, optional: yes }

  assurance-highlight-report:
    name: Assurance Group highlight report
    concept: report
    rule: MK-N-10
    matter: yes
    reference prefix: HLA
    register: Assurance Group highlight reports
    next agenda: [received]
    referral: { rule: MK-N-10, by: assurance }
    steps:
      written:
        duty: Report sent to the partnership
        task: Send the report to the partnership
        done: Report sent to the partnership
        who: assurance
        phase: Drafting
        rule: MK-N-10
        set by case: The handbook does not set a deadline.
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-N-10 }
      received:
        decision: Response to the highlight report
        task: Receive the highlight report
        done: Response to the highlight report recorded
        who: mktsp
        phase: With the partnership
        after: [written]
        rule: MK-N-10
        options: { received: Received, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-N-10, signs off: written } }
    period report:
      for each: quarter
      year begins: April
      document: period-report
      sections:
        done: { name: From the chair, hint: Say what the partnership should know or do., shows: board paper, written by: chair of assurance, optional: yes }

  delivery-highlight-report:
    name: Delivery Group highlight report
    concept: report
    rule: MK-N-10
    matter: yes
    reference prefix: HLD
    register: Delivery Group highlight reports
    next agenda: [received]
    referral: { rule: MK-N-10, by: delivery }
    steps:
      written:
        duty: Report sent to the partnership
        task: Send the report to the partnership
        done: Report sent to the partnership
        who: delivery
        phase: Drafting
        rule: MK-N-10
        set by case: The handbook does not set a deadline.
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-N-10 }
      received:
        decision: Response to the highlight report
        task: Receive the highlight report
        done: Response to the highlight report recorded
        who: mktsp
        phase: With the partnership
        after: [written]
        rule: MK-N-10
        options: { received: Received, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-N-10, signs off: written } }
    period report:
      for each: quarter
      year begins: April
      document: period-report
      sections:
        done: { name: From the chair, hint: Say what the partnership should know or do., shows: board paper, written by: chair of delivery, optional: yes }

  child-death-highlight-report:
    name: Child Death Group highlight report
    concept: report
    rule: MK-N-10
    matter: yes
    reference prefix: HLC
    register: Child Death Group highlight reports
    next agenda: [received]
    referral: { rule: MK-N-10, by: child-death }
    steps:
      written:
        duty: Report sent to the partnership
        task: Send the report to the partnership
        done: Report sent to the partnership
        who: child-death
        phase: Drafting
        rule: MK-N-10
        set by case: The handbook does not set a deadline.
        asks:
          period-report: { name: Report, hint: An uploaded report is not checked for empty sections. Check that it has every required section., takes: document, rule: MK-N-10 }
      received:
        decision: Response to the highlight report
        task: Receive the highlight report
        done: Response to the highlight report recorded
        who: mktsp
        phase: With the partnership
        after: [written]
        rule: MK-N-10
        options: { received: Received, amend: { name: Send it back for changes, reopens: written } }
        if they disagree: not set
        asks: { period-report: { name: Report, takes: document, rule: MK-N-10, signs off: written } }
    period report:
      for each: quarter
      year begins: April
      document: period-report
      sections:
        done: { name: From the chair, hint: Say what the partnership should know or do., shows: board paper, written by: chair of child-death, optional: yes }

  strategic-priority:
    name: Strategic priority
    concept: priority
    rule: MK-U-04
    matter: yes
    reference prefix: PRI
    register: Strategic priorities
    columns: [priority-aim, priority-progress]
    next agenda: [priority-agreed]
    referral:
      rule: MK-U-04
      by: mktsp
      asks:
        priority-aim: { name: What should change?, takes: text, rule: MK-U-04 }
        priority-reviews: { name: Reviews that led to it, takes: cases }
    steps:
      priority-agreed:
        decision: Agreement of the priority
        task: Agree the priority
        done: Decision on the priority recorded
        who: mktsp
        rule: MK-U-04
        options: { agreed: Agreed, not-agreed: { name: Not agreed, closes: yes } }
        if they disagree: not set
      priority-reported:
        duty: Progress on the priority reported
        task: Report progress on the priority
        done: Progress on the priority reported
        who: mk-together-team
        after: [{ priority-agreed: agreed }]
        rule: MK-U-04
        within: 12 months
        of: priority-agreed
        asks:
          priority-progress: { name: Progress, takes: text, rule: MK-U-04 }

  decision-audit:
    name: Audit of decisions
    concept: scrutiny audit
    rule: MK-Q-01
    matter: yes
    reference prefix: DAUD
    register: Audits of decisions
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        information-sufficient: { name: "Did the decision makers have the information they needed?", takes: yes or no, personal: no, rule: MK-Q-01 }
        criteria-applied: { name: "Were the criteria applied correctly?", takes: yes or no, personal: no, rule: MK-Q-01 }
        reasons-clear: { name: "Do the recorded reasons explain the decision?", takes: yes or no, personal: no, rule: MK-Q-01 }
        audit-notes: { name: Your notes on this case, takes: text }
    referral: { rule: MK-Q-01, by: safeguarding-scrutineer }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: safeguarding-scrutineer, rule: MK-Q-01 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: mktsp
        after: [audit-submitted]
        rule: MK-Q-01
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  thematic-scrutiny:
    name: Scrutiny exercise
    concept: scrutiny audit
    rule: MK-Q-02
    matter: yes
    reference prefix: SCREX
    register: Scrutiny exercises
    next agenda: [audit-answered]
    scrutiny audit:
      submitted at: audit-submitted
      asks:
        theme-seen-before: { name: "Has an earlier review found the same theme?", takes: yes or no, personal: no, rule: MK-Q-02 }
        learning-acted-on: { name: "Has the learning from this case been acted on?", takes: yes or no, personal: no, rule: MK-Q-02 }
        exercise-notes: { name: Themes in this case, takes: text }
    referral: { rule: MK-Q-02, by: safeguarding-scrutineer }
    steps:
      audit-submitted: { duty: Audit report submitted, task: Submit the audit report, done: Audit report submitted, who: safeguarding-scrutineer, rule: MK-Q-02 }
      audit-answered:
        decision: Response to the audit report
        task: Respond to the audit report
        done: Audit report answered
        who: mktsp
        after: [audit-submitted]
        rule: MK-Q-02
        makes: actions
        options: { answered: Every recommendation is answered, noted: The report is noted }
        if they disagree: not set

  scrutiny-work-diary:
    name: Scrutiny work diary
    concept: scrutiny diary
    rule: MK-Q-06
    matter: yes
    reference prefix: DIARY
    register: Scrutiny work diary
    scrutiny diary: yes
    referral: { rule: MK-Q-06, by: safeguarding-scrutineer }

  partnership-bulletin:
    name: Partnership bulletin
    concept: bulletin
    rule: MK-O-02
    matter: yes
    reference prefix: BULLETIN
    register: Learning bulletins
    referral: { rule: MK-O-02, by: [mk-together-team, review-group] }
    steps:
      bulletin-sent:
        duty: Bulletin sent to every agency
        task: Write and send the bulletin
        done: Bulletin sent
        who: mk-together-team
        rule: MK-O-02
        publishes: { as: bulletin, to: every agency }

  multi-agency-course:
    name: Multi-agency course
    concept: training evaluation
    rule: MK-O-07
    matter: yes
    reference prefix: COURSE
    register: Training courses
    columns: [course-held-on]
    referral:
      rule: MK-O-07
      by: mk-together-team
      asks:
        course-held-on: { name: Last day of the course, takes: date, personal: no, rule: MK-O-07 }
        survey-on: { name: When should the survey be sent?, hint: "Three months after the course is usual. Leave this empty to send it yourself.", takes: date, personal: no }
    steps:
      participants-survey:
        duty: Survey of participants
        task: Survey the participants
        done: Participants surveyed
        who: mk-together-team
        rule: MK-O-07
        makes: survey of participants
        by: { answer: survey-on }
      managers-survey:
        duty: Survey of participants' managers
        task: Survey the participants' managers
        done: Managers surveyed
        who: mk-together-team
        after: [participants-survey]
        rule: MK-O-07
        makes: survey of managers

  board-action-log:
    name: Board action log
    concept: meeting actions
    rule: MK-A-05
    matter: yes
    reference prefix: MTG
    register: Board action logs
    holds meeting actions: yes
    referral: { rule: MK-A-05 }

papers:
  quarterly-figures:
    name: Agencies' figures for the quarter
    review: partnership-data-set
    rule: MK-Q-10
    drawn from: [referral, figures]
  child-chronology: { name: Multi-agency chronology, review: child-rapid-review, rule: MK-L-01, says: The MK Together Team collects and collates the information for every review., cites: "Thresholds, Role of the MK Together Team", level: inform, drawn from: [agency-information, imrs-returned], entries of: chronology, in order of: day }
  adult-chronology: { name: Multi-agency chronology, review: adult-rapid-review, rule: MK-L-01, drawn from: [agency-information, imrs-returned], entries of: chronology, in order of: day }
  death-chronology: { name: Multi-agency chronology, review: domestic-homicide-rapid-review, rule: MK-L-01, drawn from: [agency-information, imrs-returned], entries of: chronology, in order of: day }
  exercise-chronology: { name: Multi-agency chronology, review: learning-exercise, rule: MK-L-01, drawn from: agency-information, entries of: chronology, in order of: day }
  child-review-drafts:
    name: Drafts of the review report
    review: child-rapid-review
    rule: MK-M-06
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: review-group }, { who: mk-together-team }, { who: mktsp, after: final-report }, { who: independent-reviewer }]
  adult-review-drafts:
    name: Drafts of the review report
    review: adult-rapid-review
    rule: MK-M-06
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: review-group }, { who: mk-together-team }, { who: mktsp, after: final-report }, { who: independent-reviewer }]
  joint-review-drafts:
    name: Drafts of the joint report
    review: adult-rapid-review
    rule: SP-G-03
    drawn from: joint-report
    draft until: joint-sign-off
    seen by: [{ who: review-group }, { who: mk-together-team }]
  death-review-drafts:
    name: Drafts of the review report
    review: domestic-homicide-rapid-review
    rule: MK-M-06
    drawn from: draft-report
    draft until: publication
    seen by: [{ who: review-group }, { who: dhr-panel }, { who: mk-together-team }, { who: mktsp, after: final-report }, { who: independent-reviewer }]

# Rules that belong to no single step, and rules referred to by "also carries".
learning:
  rule: MK-O-06
  says: The Local Case Review Panel identifies good practice to share across the system.
  cites: Thresholds, Local Case Review Panel
  level: remind

rules:
  - { rule: MK-O-01, says: "A learning bulletin is written when a practice review, Safeguarding Adults Review or Domestic Homicide Review concludes.", cites: "Thresholds, Appendix 1", level: remind }
  - { rule: MK-O-02, says: "The Review Group produces learning bulletins and sends them out.", cites: "Handbook, Review terms of reference", level: remind }
  - { rule: MK-O-03, says: "Members share the learning within their own agency.", cites: "Handbook, Review terms of reference", level: remind }
  - rule: MK-O-08
    says: The annual report gives evidence of the impact of learning from reviews and independent scrutiny.
    cites: Handbook, Safeguarding Partnership terms of reference
    level: remind
  - rule: MK-P-03
    says: The annual safeguarding report is publicly available.
    cites: Handbook, Safeguarding annual report
    level: refuse
  - rule: MK-N-11
    says: Members of the Review Group commit their agencies to actions.
    cites: Handbook, Review terms of reference
    level: remind
    assumed: The owner accepts each action once the plan is agreed. Reporting progress counts as accepting it.
  - rule: MK-P-01
    says: The Review Group leads the commissioning and publishing of reviews, supported by the MK Together Team.
    cites: Handbook, Arrangements for commissioning and publishing reviews
    level: refuse
    assumed: The group chooses the reviewer and signs off the version to be published. The team appoints and publishes.
  - rule: MK-K-01
    says: The serious incident notification goes to Ofsted and to the MK Together Team.
    cites: Thresholds, Appendix 1
    level: remind
  - rule: MK-S-01
    says: Wherever possible, reviews engage children, families and adults at risk.
    cites: Handbook, Review
    level: remind
    assumed: The family is also shown the report and told the publication date. Practitioners are invited in the same way.
  - rule: MK-B-10
    says: When reviews run together, their chairs or reviewers agree one lead for contact with the family.
    cites: Thresholds, Single agency learning
    level: remind
    assumed: Every statutory review names the lead, who is the same for all the reviews in a case.
  - rule: MK-K-02
    says: The panel is notified when a rapid review starts.
    cites: Thresholds, Appendix 1
    level: remind
  - rule: MK-K-09
    says: The Secretary of State for Education and Ofsted must be notified of the death of a looked-after child or a young care leaver.
    cites: Thresholds, Threshold
    level: remind
  - rule: MK-L-05
    says: Agencies are asked to provide information, chronologies and individual management reviews.
    cites: Handbook, Review terms of reference
    level: inform
  - rule: MK-N-01
    says: After a review, the Review Group agrees an action plan to make sure that the recommendations are taken forward.
    cites: Thresholds, Review Group
    level: refuse
  - rule: MK-N-02
    says: The Delivery Group takes ownership of the action plan. It carries out the multi-agency actions and makes sure that agencies complete their single-agency actions.
    cites: Thresholds, Delivery Group
    level: refuse
  - rule: MK-N-03
    says: Members are held to account for completing their actions.
    cites: Thresholds, Delivery Group
    level: remind
    assumed: Each meeting of the Delivery Group takes the overdue actions and their owners.
  - rule: MK-N-05
    says: The Assurance Group receives updates on the completion of action plans.
    cites: Thresholds, Assurance Group
    level: remind
  - rule: MK-N-06
    says: Actions after a domestic homicide review may sit with the Domestic Abuse Strategic Partnership Board where that is agreed.
    cites: Thresholds, Domestic Abuse Strategic Partnership Board
    level: warn
  - rule: MK-P-02
    says: The national Panel receives a copy of the final report of a child's review before it is published.
    cites: Handbook, Appendix 4
    level: refuse
  - rule: MK-E-08
    says: This includes controlling or coercive behaviour, honour-based abuse, female genital mutilation, and the suicide of a person known to have experienced domestic abuse.
    cites: Thresholds, Threshold
    level: inform
  - rule: MK-C-07
    says: Votes are only recorded for members who attend in person.
    cites: Handbook, Health and Care Partnership terms of reference
    level: refuse
  - rule: MK-C-13
    says: A deputy for a responsible authority's representative counts towards the quorum and can vote in their place. If both attend, they count as one.
    cites: Handbook, Community Safety Partnership terms of reference
    level: refuse
  - rule: MK-C-12
    says: Where possible, the safeguarding partners resolve disputes between themselves by taking the majority view.
    cites: Handbook, Disputes and whistleblowing
    level: inform
  - rule: MK-K-03
    says: The day 1 notification is sent to the police, the integrated care board, the council, the scrutineer and the chair of the Review Group.
    cites: Handbook, Appendix 4
    level: inform
  - rule: MK-E-18
    says: Statutory reviews do not replace criminal, coronial or HR investigations, and do not seek to blame individuals.
    cites: Thresholds, Purpose of a statutory review
    level: inform
  - rule: MK-J-06
    says: Working groups escalate risks, issues and barriers to the Safeguarding Partnership, by referring an item or raising one for its next meeting.
    cites: Handbook, Working groups
    level: inform
  - rule: MK-O-07
    says: Members and the chairs of the working groups can raise a need for multi-agency training with the Safeguarding Partnership, which commissions it.
    cites: Handbook, Training
    level: inform
  - rule: MK-U-09
    says: The Community Safety Partnership and the Health and Care Partnership consider any safeguarding issues that the Safeguarding Partnership refers to them.
    cites: Handbook, Community Safety Partnership terms of reference
    level: inform
  - rule: MK-E-03
    says: Serious harm is serious or long-term impairment of a child's mental health or development.
    cites: Thresholds, Threshold
    level: inform
    assumed: Impairment of physical health is also included, as in the statutory definition.
  - { rule: MK-A-26, says: "Core members of the Health and Care Partnership, other than councillors, must nominate deputies.", cites: "Handbook, Health and Care Partnership terms of reference", level: inform }
  - { rule: MK-A-18, says: "Each agency on a working group names a deputy for its member.", cites: "Handbook, Working group terms of reference", level: inform }
  - { rule: MK-M-03, says: "A Collaborative Learning Exercise is requested on its own form.", cites: "Thresholds, Appendix 4", level: inform }
  - { rule: MK-M-02, says: "An incident is reported to the MK Together Team on the referral form.", cites: "Handbook, Appendix 4", level: inform }
  - { rule: MK-M-01, says: "A Safeguarding Adult Review is requested on the referral form.", cites: "Thresholds, Appendix 2", level: inform }
  - { rule: MK-L-03, says: "Members of the Review Group challenge submissions and the reviewer's work to reach the learning.", cites: "Handbook, Review terms of reference", level: inform }
  - { rule: MK-I-14, says: "The panel decides the type of review for both children and adults.", cites: "Handbook, Arrangements for commissioning and publishing reviews", level: inform }
  - { rule: MK-I-13, says: "The Safeguarding Partnership makes operational decisions, including decisions to commission reviews.", cites: "Handbook, Safeguarding Partnership terms of reference", level: inform }
  - { rule: MK-I-11, says: "The Review Group chooses the reviewer from those who have expressed an interest.", cites: "Handbook, Review terms of reference", level: inform }
  - { rule: MK-G-16, says: "The Review Group meets regularly to put the panel's decisions into effect.", cites: "Handbook, Appendix 4", level: inform }
  - { rule: MK-F-11, says: "Children's Social Care refers directly to the MK Together Team.", cites: "Handbook, Appendix 4", level: inform }
  - { rule: MK-E-17, says: "The model for each review must be appropriate and proportionate.", cites: "Handbook, Review terms of reference", level: inform }
  - { rule: MK-E-16, says: "The Review Group oversees child, adult and domestic homicide reviews, reviews of rough sleepers' deaths and learning exercises.", cites: "Handbook, Working Groups", level: inform }
  - { rule: MK-E-15, says: "A case is referred if a person died or was seriously harmed and the criteria for a statutory review may be met.", cites: "Handbook, Appendix 4", level: inform }
  - { rule: MK-E-12, says: "The partners test cases against the criteria in their other meetings and investigations.", cites: "Thresholds, Threshold", level: inform }
  - { rule: MK-E-11, says: "The Review Group carries out Collaborative Learning Exercises on near misses and on incidents involving joint working.", cites: "Thresholds, Purpose of a Collaborative Learning Exercise", level: inform }
  - { rule: MK-D-12, says: "Core members of the Health and Care Partnership attend in person where possible.", cites: "Handbook, Health and Care Partnership terms of reference", level: inform }
  - { rule: MK-A-37, says: "The Domestic Abuse Strategic Partnership Board is a separate board that can hold actions from a domestic homicide review.", cites: "Thresholds, Domestic Abuse Strategic Partnership Board", level: inform }
  - { rule: MK-A-33, says: "The council's Children's Services represents education on the partnership and its working groups.", cites: "Handbook, Partnership working with Education", level: inform }
  - { rule: MK-A-31, says: "The handbook names eleven kinds of relevant agency.", cites: "Handbook, Relevant Agencies", level: inform }
  - { rule: MK-A-30, says: "The MK Together Team collects information, distributes papers, administers meetings and runs procurement.", cites: "Thresholds, MK Together Team", level: inform }
  - { rule: MK-A-29, says: "The Review Group is the panel for a concise review that needs no separate panel.", cites: "Handbook, Review terms of reference", level: inform }
  - { rule: MK-A-12, says: "The panel considers children's cases, adults' cases and domestic homicides.", cites: "Handbook, Arrangements for commissioning and publishing reviews", level: inform }
  - { rule: MK-A-09, says: "Four working groups report to the Safeguarding Partnership, each chaired by its sponsor.", cites: "Handbook, Working Groups", level: inform }
  - { rule: MK-A-04, says: "The Safeguarding Partnership is both the Safeguarding Adults Board and the partnership for children.", cites: "Handbook, Our safeguarding arrangements", level: inform }
  - { rule: MK-A-02, says: "The Delegated Safeguarding Partners are the Director of Children's Services, the Chief Superintendent and the Chief Nurse.", cites: "Handbook, Specified roles", level: inform }
  - { rule: MK-A-10, says: "Members of working groups have the authority to decide, commit resources and challenge on behalf of their organisations.", cites: "Handbook, Working Groups", level: inform }
  - { rule: MK-A-32, says: "Relevant agencies engage with the partnership, contribute to its groups, follow its procedures and show their own safeguarding policies on request.", cites: "Handbook, Relevant Agencies", level: inform }
  - { rule: MK-A-34, says: "Each agency makes sure that its nominee has the time and seniority for the role.", cites: "Handbook, Working group terms of reference", level: inform }
  - { rule: MK-A-36, says: "The partnership is accountable to the Health and Care Partnership and, to a lesser degree, the Community Safety Partnership. It takes its own operational decisions.", cites: "Handbook, Safeguarding Partnership terms of reference", level: inform }
  - { rule: MK-B-11, says: "Each chair keeps their group consistent with the other groups and working with them.", cites: "Handbook, Working group terms of reference", level: inform }
  - { rule: MK-D-02, says: "The Delegated Safeguarding Partners meet every quarter, at the partnership's meetings.", cites: "Handbook, Specified roles", level: inform }
  - { rule: MK-D-13, says: "The Community Safety Partnership and the Health and Care Partnership follow the council's committee rules unless their terms of reference say otherwise.", cites: "Handbook, Community Safety Partnership terms of reference", level: inform }
  - { rule: MK-G-14, says: "The Review Group makes sure that reviews are properly commissioned, are of good quality and lead to clear actions.", cites: "Handbook, Review terms of reference", level: inform }
  - { rule: MK-J-07, says: "An employee with a concern should first use their own organisation's whistleblowing policy.", cites: "Handbook, Disputes and whistleblowing", level: inform }
  - { rule: MK-P-04, says: "The levels of need document is on the partnership's website.", cites: "Handbook, Levels of Need", level: inform }
  - { rule: MK-S-02, says: "Reviews do not blame individuals.", cites: "Thresholds, Purpose of a statutory review", level: inform }
  - { rule: MK-S-04, says: "The partnership seeks feedback from children and families and responds to it.", cites: "Handbook, Safeguarding Partnership terms of reference", level: inform }
  - { rule: MK-U-01, says: "The threshold document is reviewed every year against Working Together, the Care Act and the guidance on domestic homicide reviews.", cites: "Thresholds, Foreword", level: inform }
  - { rule: MK-U-02, says: "The Lead Safeguarding Partners are accountable for child safeguarding practice reviews, the Safeguarding Adults Board for adult reviews and the Community Safety Partnership for domestic homicide reviews. The Safeguarding Partnership carries out the first two functions.", cites: "Thresholds, Governance", level: inform }
  - { rule: MK-U-05, says: "The partners work to the shared principles and commitments in the handbook.", cites: "Handbook, Principles", level: inform }
  - { rule: MK-U-06, says: "Each of the three partnerships has the functions listed in its terms of reference.", cites: "Handbook, Terms of reference", level: inform }
  - { rule: MK-U-07, says: "Each working group's terms of reference say what is expected of its members.", cites: "Handbook, Working group terms of reference", level: inform }
  - { rule: MK-U-10, says: "The Child Death Group embeds the child death pathway, reviews the Joint Agency Response and oversees changes to them.", cites: "Handbook, Child Death terms of reference", level: inform }
  - { rule: MK-U-11, says: "Every working group takes its strategic direction from the Safeguarding Partnership.", cites: "Handbook, Working group terms of reference", level: inform }
  - { rule: MK-U-13, says: "Family centres are the local hubs for early help, and existing forums link schools' safeguarding leads with the partners.", cites: "Handbook, Partnership working with Education", level: inform }
  - { rule: MK-U-14, says: "Statutory reviews identify improvements to systems and practice, and good practice. The scrutineer acts as a critical friend.", cites: "Thresholds, Purpose of a statutory review", level: inform }
  - { rule: MK-Q-08, says: "The Review Group oversees the timeliness and quality of all live statutory reviews.", cites: "Thresholds, Review Group", level: inform }
  - { rule: MK-F-07, says: "A professional and their line manager first discuss the case and agree that the threshold is met.", cites: "Thresholds, Appendix 2", level: refuse }
