# The policy of MK Together on rapid reviews, as data. Every rule names where it stands in the partnership's own
# documents. "assumed" marks a reading that the partnership has still to confirm.

partnership: mk-together
name: MK Together
version: 4
in force from: 2024-10-01
changes: >-
  Fourth version. Questions, guidance and rules are reworded in plain English, and each step has a name for the task and a name for its
  completion.

documents:
  Handbook: MK Together Partnership Handbook, October 2024
  Thresholds: MK Together Collaborative Learning Threshold and Process Document

calendar:
  bank holidays: england-and-wales
  day of receipt: day 0
  assumed: The documents do not say whether day 1 is the day of receipt or the day after. Counting receipt as day 0 gives both documents the same day 10 and day 15.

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

posts:
  mk-together-team: { name: MK Together Team, is: business-unit }
  safeguarding-scrutineer: { name: Independent Safeguarding Scrutineer, is: scrutineer }
  mkcc-chief-executive: { name: "Chief Executive, Milton Keynes City Council", agency: mkcc }
  director-children: { name: Director of Children's Services, agency: mkcc }
  director-adults: { name: Director of Adult Services, agency: mkcc }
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

outside:
  national-panel: Child Safeguarding Practice Review Panel
  ofsted: Ofsted
  education-secretary: Secretary of State for Education

appointment asks:
  chairs-scrutiny: { name: Chairs a scrutiny committee of the council, takes: yes or no, personal: no }
  substitute-notified: { name: Democratic Services was told of the substitute in writing before the start of the meeting, takes: yes or no, personal: no }

# What is recorded of a case. Only what is marked "personal: no" may stand in the record itself.
facts:
  subject:
    name: The person concerned
    one of: { child: A child, adult: An adult, both: A child and an adult }
    personal: no
  subject-name: { name: Name of the person concerned, takes: short text }
  born: { name: Date of birth, takes: date }
  incident-on: { name: Date of the incident, takes: date, event: the incident happened, personal: no }
  professional-aware: { name: When a professional became aware, takes: date and time, event: a professional became aware, personal: no }
  council-aware: { name: When the council became aware, takes: date and time, event: the council became aware, personal: no }
  died: { name: The person died, takes: yes or no, personal: no }
  died-on: { name: Date of death, takes: date, event: the person died, personal: no }
  seriously-harmed:
    name: The person was seriously harmed
    hint: Grave or lasting impairment of mental health or of intellectual, emotional, social or behavioural development. Physical harm counts too.
    takes: yes or no
    personal: no
  abuse:
    name: Abuse or neglect
    one of: { known: Known, suspected: Suspected, neither: Neither known nor suspected }
    personal: no
  place:
    name: Where it happened
    one of: { our-area: In Milton Keynes, elsewhere-in-england: Elsewhere in England, outside-england: Outside England }
    personal: no
  normally-resident: { name: Normally lives in Milton Keynes, takes: yes or no, personal: no }
  looked-after: { name: The child was looked after, takes: yes or no, personal: no }
  care-leaver: { name: The person was a care leaver, takes: yes or no, personal: no }
  improvements: { name: Shows or may show that safeguarding needs to improve, takes: yes or no, personal: no }
  recurrent-themes: { name: Shows or may show themes that keep coming back, takes: yes or no, personal: no }
  agencies-together: { name: Raises concern about how two or more agencies worked together, takes: yes or no, personal: no }
  panel-suggested: { name: The national Panel considered it and points to a local review, takes: yes or no, personal: no }
  adult-in-area: { name: The adult is or was in the area of Milton Keynes, takes: yes or no, personal: no }
  adult-abuse-serious: { name: The abuse or neglect of the adult was serious, takes: yes or no, personal: no }
  care-needs: { name: The adult had needs for care and support, takes: yes or no, personal: no }
  worked-together: { name: There is reasonable cause for concern about how agencies worked together, takes: yes or no, personal: no }
  rough-sleeping: { name: The person was known to be sleeping rough, takes: yes or no, personal: no }
  violent-death: { name: "Violence, abuse or neglect caused or seems to have caused the death", takes: yes or no, personal: no }
  by-whom:
    name: Who is thought to have caused the death
    one of: { relative: A relative, partner: An intimate partner, household: A member of the same household, other: Somebody else }
    personal: no
  domestic-death: { name: The death may be related to domestic abuse, takes: yes or no, personal: no }
  coercion: { name: Controlling or coercive behaviour, takes: yes or no, personal: no }
  honour-based: { name: Honour-based abuse or female genital mutilation, takes: yes or no, personal: no }
  dhr-route:
    name: How the death comes to the Community Safety Partnership
    one of: { police-notice: Written notice of the police, referral: Referral by another partner or agency }
    personal: no
  threshold-disputed: { name: The partners disagree on whether the threshold of a serious incident notification or a Safeguarding Adult Review is met, takes: yes or no, personal: no }
  other-threshold-disputed: { name: "The partners disagree on whether another threshold is met, such as that of a Domestic Homicide Review", takes: yes or no, personal: no }
  directed-by:
    name: Who directed that it goes to the Review Group?
    one of: { delegated-partners: The Delegated Safeguarding Partners, lead-partners: The Lead Safeguarding Partners, community-safety: The Community Safety Partnership }
    personal: no
  near-miss: { name: "A child, or an adult with care and support needs, could have died or been seriously harmed", takes: yes or no, personal: no }
  group-incident: { name: An incident or situation with a group shows where the partnership has to develop, takes: yes or no, personal: no }
  below-threshold: { name: "The partners agree that it is below the threshold for a statutory review, and that there is something to learn", takes: yes or no, personal: no }
  birth:
    name: The birth
    one of: { live: Born alive, stillborn: Stillborn, planned-termination: Planned termination within the law }
    personal: no
  place-of-death:
    name: Where the child died
    one of: { our-area: In Milton Keynes, elsewhere-in-the-uk: Elsewhere in the United Kingdom, abroad: Abroad }
    personal: no
  agreed-with-partnership: { name: The other partnership concerned has agreed that the death is reviewed here, takes: yes or no, personal: no }
  actions-with-dasp: { name: Some of the actions sit with the Domestic Abuse Strategic Partnership Board, takes: yes or no, personal: no }
  suicide-after-abuse: { name: Suicide of somebody known to have suffered domestic abuse, takes: yes or no, personal: no }

bodies:
  lcrp:
    name: Local Case Review Panel
    also called: [LCRP, Case Review Panel]
    rule: MK-A-11
    says: The panel has a seat for each of the three safeguarding partners. The kind of case decides which director takes the council's seat.
    cites: Handbook, Arrangements for commissioning and publishing reviews
    level: refuse
    assumed: In a domestic homicide case either director may take the council's seat.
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
      says: The panel decides by agreement. When its members disagree, the question goes up instead of being voted down.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      way: agreement of all present
    duties:
      rapid-review-audit:
        duty: Rapid reviews audited
        who: safeguarding-scrutineer
        tells: [mktsp]
        rule: MK-Q-01
        says: Each year the scrutineer audits the rapid reviews for how robust their decisions are.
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
    says: The partnership has 18 places. Five are the council's, and four of those go with a post.
    cites: Handbook, Safeguarding Partnership terms of reference
    level: refuse
    assumed: The council's fifth place goes to no post in particular.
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
      says: One of the three Delegated Safeguarding Partners chairs.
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
      - { rule: MK-D-04, says: "It usually meets online, and at least once a year in person.", cites: "Handbook, Safeguarding Partnership terms of reference", level: remind, assumed: A year is a calendar year., held: in person, at least: 1, in each: year }
    agenda:
      training: { name: Training and workforce, rule: MK-D-18, says: Training and workforce stands on the agenda of every meeting., cites: "Handbook, Training", level: refuse }
    duties:
      scrutiny-exercise:
        duty: Scrutiny exercise on themes of reviews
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
    seats:
      council-adults: { name: Council (adults), agency: mkcc, deputy: yes }
      council-children: { name: Council (children), agency: mkcc, deputy: yes }
      police: { name: Police, agency: tvp, deputy: yes }
      health: { name: Integrated care board, agency: icb, deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, deputy: yes }
      hospital: { name: University hospital, agency: mkuh, deputy: yes }
      public-health: { name: Public health, agency: mkcc, deputy: yes }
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
    duties: { review-highlights: { duty: Highlight report of the Review Group, who: review-group, tells: mktsp, rule: MK-N-10, says: Each working group sends a highlight report to the partnership every quarter., cites: "Handbook, Working Groups", level: remind, at least: 1, in each: quarter } }

  assurance:
    name: Assurance Group
    also called: [Assurance]
    rule: MK-A-13
    says: The council's adult and children's services, public health and education, the police, the integrated care board, CNWL, the university hospital, fire and rescue, probation and the ambulance service are members.
    cites: Handbook, Assurance terms of reference
    level: refuse
    assumed: Education is a member, represented by the council's Children's Services.
    seats:
      council-adults: { name: Council (adults), agency: mkcc, deputy: yes }
      council-children: { name: Council (children), agency: mkcc, deputy: yes }
      public-health: { name: Public health, agency: mkcc, deputy: yes }
      education: { name: "Education, by the council's Children's Services", agency: mkcc, deputy: yes }
      police: { name: Police, agency: tvp, deputy: yes }
      health: { name: Integrated care board, agency: icb, deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, deputy: yes }
      hospital: { name: University hospital, agency: mkuh, deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, deputy: yes }
      probation: { name: Probation, agency: probation, deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, deputy: yes }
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
      assumed: A line of the membership, on education, has slipped into this sentence. It adds nobody to the quorum.
      each of: [local-authority, health-partner, police]
      online: counts
    decides by: not set
    meetings: { rule: MK-D-14, says: The Assurance Group meets at least six times a year., cites: "Handbook, Assurance terms of reference", level: remind, assumed: A year is a calendar year., at least: 6, in each: year }
    duties: { assurance-highlights: { duty: Highlight report of the Assurance Group, who: assurance, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter } }

  delivery:
    name: Delivery Group
    also called: [Delivery]
    rule: MK-A-14
    says: The police, the council's adult and children's services, public health and education, the integrated care board, CNWL, the university hospital, probation, fire and rescue and the ambulance service are members.
    cites: Handbook, Delivery terms of reference
    level: refuse
    assumed: CNWL has two members, one for the Campbell Centre and one for its mental health services.
    seats:
      police: { name: Police, agency: tvp, deputy: yes }
      council-adults: { name: Council (adults), agency: mkcc, deputy: yes }
      council-children: { name: Council (children), agency: mkcc, deputy: yes }
      public-health: { name: Public health, agency: mkcc, deputy: yes }
      education: { name: "Education, by the council's Children's Services", agency: mkcc, deputy: yes }
      health: { name: Integrated care board, agency: icb, deputy: yes }
      campbell-centre: { name: "CNWL, Campbell Centre", agency: cnwl, deputy: yes }
      mental-health: { name: "CNWL, mental health services", agency: cnwl, deputy: yes }
      hospital: { name: University hospital, agency: mkuh, deputy: yes }
      probation: { name: Probation, agency: probation, deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, deputy: yes }
    chair:
      rule: MK-B-06
      says: The council's Director of Customer and Community Services chairs the Delivery Group. The police have the vice-chair.
      cites: Handbook, Delivery terms of reference
      level: refuse
      assumed: Whoever sits for the police is vice-chair, since no post of theirs is named.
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
    duties: { delivery-highlights: { duty: Highlight report of the Delivery Group, who: delivery, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter } }

  child-death:
    name: Child Death Group
    also called: [Child Death, Child Death Overview Panel]
    rule: MK-A-16
    says: The police, public health, the integrated care board, CNWL, the university hospital, the Designated Doctor for Child Deaths, the Coroner's Office and the ambulance service are members.
    cites: Handbook, Child Death terms of reference
    level: refuse
    seats:
      police: { name: Police, agency: tvp, deputy: yes }
      public-health: { name: Public health, agency: mkcc, deputy: yes }
      health: { name: Integrated care board, agency: icb, deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, deputy: yes }
      hospital: { name: University hospital, agency: mkuh, deputy: yes }
      designated-doctor: { name: Designated Doctor for Child Deaths, held by: designated-doctor, deputy: yes }
      coroner: { name: Coroner's Office, agency: coroner, deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, deputy: yes }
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
    duties: { child-death-highlights: { duty: Highlight report of the Child Death Group, who: child-death, tells: mktsp, rule: MK-N-10, at least: 1, in each: quarter } }

  csp:
    name: Community Safety Partnership
    also called: [CSP, Safer MK]
    rule: MK-A-21
    says: The core membership has fourteen lines. Five are the responsible authorities', whose representatives may send a deputy.
    cites: Handbook, Community Safety Partnership terms of reference
    level: refuse
    also carries: MK-C-13
    assumed: The council has three political groups, each with one councillor.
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
      says: Representatives of at least four of the responsible authorities must be present. Nobody else counts.
      cites: Handbook, Community Safety Partnership terms of reference
      level: refuse
      assumed: Whoever takes part online counts. The terms of reference ask voting members to attend in person only where possible.
      at least: 4
      of: responsible-authority
      online: counts
    decides by:
      rule: MK-C-04
      says: Only the representatives of the responsible authorities vote. The Cabinet member in the chair does not.
      cites: Handbook, Community Safety Partnership terms of reference
      level: refuse
      assumed: The majority of those voting decides, as in a committee of the council.
      way: majority of those voting
    business:
      financial:
        name: Financial matters
        decides by:
          rule: MK-C-03
          says: A financial matter needs the vote of all five responsible authorities in favour.
          cites: Handbook, Community Safety Partnership terms of reference
          level: refuse
          assumed: An authority that is absent or abstains has not voted in favour.
          way: all members in favour
    meetings: { rule: MK-D-05, says: "The Community Safety Partnership meets three times a year, in March, July and November.", cites: "Handbook, Community Safety Partnership terms of reference", level: remind, in: [March, July, November] }
    agenda:
      plan-progress: { name: Progress of the plan, rule: MK-D-06, says: "Each of the three meetings has items of its own, and domestic homicide reviews stand on all of them.", cites: "Handbook, Community Safety Partnership terms of reference", level: remind, in: [July, November], public: yes }
      youth-justice: { name: Annual report of the youth justice and support service, rule: MK-D-06, in: [July], public: yes }
      assessment: { name: Latest strategic assessment, rule: MK-D-06, in: [November], public: yes }
      plan-agreed: { name: The plan to be agreed, rule: MK-D-06, in: [March], public: yes }
      homicide-reviews: { name: Domestic homicide reviews, rule: MK-D-07, says: Meetings are in public but for what is likely to be exempt or confidential., cites: "Handbook, Community Safety Partnership terms of reference", level: refuse, assumed: What is said of a review names people and is taken as exempt., public: no, because: it is about people who could be known }

  hcp:
    name: Health and Care Partnership
    also called: [HCP, Health and Wellbeing Board]
    rule: MK-A-24
    says: The core membership has sixteen lines, the last for a councillor of each political group.
    cites: Handbook, Health and Care Partnership terms of reference
    level: refuse
    assumed: Three councillors stand for the groups, among them the portfolio holder for adult services, the leader of the main opposition and one of the minority opposition.
    seats:
      council-leader: { name: Leader of the council, agency: mkcc, held by: council-leader, is: councillor, deputy: yes, not if: [{ rule: MK-A-25, fact: chairs-scrutiny }, { rule: MK-A-27, deputies only: yes, none of: [{ fact: substitute-notified }] }] }
      icb-chair: { name: Chair of the integrated care board, agency: icb, held by: icb-chair, deputy: yes }
      health: { name: "Integrated care board's Chief Executive, or their representative", agency: icb, deputy: yes }
      council-chief-executive: { name: Council's Chief Executive, agency: mkcc, held by: mkcc-chief-executive, deputy: yes }
      council-adults: { name: Director of Adult Services, agency: mkcc, held by: director-adults, deputy: yes }
      council-children: { name: Director of Children's Services, agency: mkcc, held by: director-children, deputy: yes }
      council-public-health: { name: Director of Public Health, agency: mkcc, held by: director-public-health, deputy: yes }
      hospital: { name: University hospital, agency: mkuh, deputy: yes }
      mental-health: { name: Central and North West London NHS Foundation Trust, agency: cnwl, deputy: yes }
      gp: { name: General practice, deputy: yes }
      area-commander: { name: Police Area Commander, agency: tvp, held by: police-area-commander, deputy: yes }
      fire: { name: Fire and rescue, agency: bucks-fire, deputy: yes }
      ambulance: { name: Ambulance service, agency: scas, deputy: yes }
      healthwatch: { name: Healthwatch, agency: healthwatch, deputy: yes }
      voluntary-sector: { name: Voluntary sector, agency: voluntary-sector, deputy: yes }
      councillors:
        name: A councillor of each group
        agency: mkcc
        places: 3
        is: councillor
        deputy: yes
        not if:
          - rule: MK-A-25
            says: A councillor who chairs one of the council's scrutiny committees does not sit on the partnership.
            cites: Handbook, Health and Care Partnership terms of reference
            level: refuse
            fact: chairs-scrutiny
          - rule: MK-A-27
            says: A councillor's substitute is valid only when Democratic Services was told in writing before the meeting began.
            cites: Handbook, Health and Care Partnership terms of reference
            level: refuse
            assumed: Whoever appoints the substitute declares it. What is told at the start or later is not told before it.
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
      assumed: Among those present six can be found of whom three are no councillors; further councillors do no harm. Whoever takes part online has no vote and does not count.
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
      assumed: The majority of those voting decides, as in a committee of the council.
      way: majority of those voting
      in the room only: yes
    meetings: { rule: MK-D-10, says: "The Health and Care Partnership meets four times a year, usually in March, June, September and December.", cites: "Handbook, Health and Care Partnership terms of reference", level: remind, assumed: A year is a calendar year., at least: 4, in each: year, usually in: [March, June, September, December] }

  dhr-panel:
    name: Panel of a domestic homicide review
    rule: MK-A-28
    says: The chair of the Domestic Abuse Strategic Partnership Board and the Domestic Abuse Co-ordinator are members of every panel for a domestic homicide review.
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
    name: Disagreement on a threshold
    rule: MK-J-01
    says: A disagreement on a threshold goes to the Local Case Review Panel first. Only when the panel itself disagrees does it go further.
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
    name: Disagreement on the threshold of a domestic homicide
    rule: MK-J-01
    rungs: [{ who: csp-chair }]

# What the council owes in every case, whichever of the reviews follows.
case duties:
  serious-incident-notification:
    duty: Serious incident notification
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
    says: Only the council makes the serious incident notification.
    cites: Thresholds, Escalation of disagreement
    level: refuse
    assumed: It is owed where the test of a serious incident is met, and nowhere else.
    also carries: [MK-K-01]
    tells: [ofsted, mk-together-team]
    limits:
      - rule: MK-H-02
        says: From becoming aware, the council has 5 working days to notify Ofsted and the MK Together Team.
        cites: Thresholds, Appendix 1
        level: remind
        within: 5 working days
        closed office days count: yes
        of: council-aware
  care-death-notice:
    duty: Notice of a death in care
    who: local-authority
    when:
      all of:
        - { fact: died }
        - any of:
            - all of: [{ fact: subject, is: [child, both] }, { fact: looked-after }]
            - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was not yet 25 }]
    rule: MK-E-04
    also carries: [MK-K-09]
    tells: [education-secretary, ofsted]
    even when closed: yes
    set by case: The documents set no time limit for this notice.

reviews:
  child-rapid-review:
    name: Rapid Review (child)
    concept: rapid review
    rule: MK-G-01
    says: A child's case is agreed to meet the threshold, notified and rapidly reviewed before a local child safeguarding practice review begins.
    cites: Thresholds, Appendix 1
    level: refuse
    for: { fact: subject, is: [child, both] }
    tests:
      serious-incident:
        name: Serious incident
        rule: MK-E-01
        says: A child's abuse or neglect is known or suspected, the child died or was seriously harmed, and it happened in Milton Keynes, or outside England to a child who normally lives in Milton Keynes.
        cites: Thresholds, Threshold
        level: inform
        assumed: A child who lives in Milton Keynes and is harmed elsewhere in England is for that other area.
        strength: must meet
        all of:
          - { fact: abuse, is: [known, suspected] }
          - any of: [{ fact: died }, { fact: seriously-harmed }]
          - any of:
              - { fact: place, is: our-area }
              - all of: [{ fact: normally-resident }, { fact: place, is: outside-england }]
      considerations:
        name: What speaks for a local child safeguarding practice review
        rule: MK-E-02
        says: Improvements needed, recurrent themes, concern about agencies working together, or a word of the national Panel speak for a review.
        cites: Thresholds, Threshold
        level: warn
        assumed: The notification test must be met. These four inform the decision after the rapid review.
        strength: must weigh
        any of: [{ fact: improvements }, { fact: recurrent-themes }, { fact: agencies-together }, { fact: panel-suggested }]
      care-death:
        name: Death of a looked-after child or a young care leaver
        rule: MK-E-04
        says: When a looked-after child dies, or a care leaver up to the age of 24, that is notified whatever the cause.
        cites: Thresholds, Threshold
        level: refuse
        assumed: Up to 24 runs until the 25th birthday. The notice is what has to follow, not a rapid review.
        strength: have regard
        all of:
          - { fact: died }
          - any of:
              - { fact: looked-after }
              - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was not yet 25 }]
    referral:
      rule: MK-F-02
      says: Any safeguarding partner or agency with safeguarding duties may refer a child's case. Children's Social Care refers to the MK Together Team directly.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      assumed: An agency may refer and the panel then looks at the threshold. Only the council makes the formal notification.
      facts: [subject, subject-name, born, incident-on, professional-aware, council-aware, died, died-on, seriously-harmed, abuse, place, normally-resident, looked-after, care-leaver, domestic-death, threshold-disputed, other-threshold-disputed]
      reason: MK-F-10
      asks:
        reason:
          name: Why are you referring this case?
          takes: text
          rule: MK-F-10
          says: A referral says clearly why it is made, and as much as is known.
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
            other: Somewhere else
          personal: no
    steps:
      referral-form:
        duty: Referral form sent to the MK Together Team
        who: mk-together-team
        done by referral: yes
        rule: MK-F-15
        says: Every such incident comes to the panel through the MK Together Team.
        cites: Handbook, Appendix 4
        level: refuse
        limits:
          - rule: MK-H-01
            says: The referral form reaches the MK Together Team within 24 hours of a professional becoming aware.
            cites: Handbook, Appendix 4
            level: remind
            assumed: The 24 hours are hours of the clock. The referral is the form. A late one is taken and shown as late.
            within: 24 hours
            of: professional-aware
      threshold-agreement:
        duty: Agreement that the threshold is met
        event: the threshold was agreed
        who: mk-together-team
        rule: MK-F-06
        says: Either a strategy meeting or the panel agrees that the threshold is met. Until one of them has, no rapid review begins.
        cites: Thresholds, Appendix 1
        level: refuse
        assumed: The clock of 15 working days still starts with the referral.
        answers:
          strategy-meeting: Agreed by a strategy meeting
          panel: Agreed by the panel on a referred case
          not-met: Not met
        asks:
          panel-members:
            name: Who of the panel agreed it?
            takes: text
            for: panel
            rule: MK-I-05
            says: It is for the panel to agree serious incident notifications. What it agreed names its members who did.
            cites: Handbook, Appendix 4
            level: refuse
      begin:
        duty: Rapid review begun and the day 1 notices sent
        event: the rapid review began
        who: mk-together-team
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-F-06
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group]
        notice says: A rapid review has begun.
        limits:
          - rule: MK-H-03
            says: On day 1 the MK Together Team tells the panel, the scrutineer and the chair of the Review Group, and begins the rapid review.
            cites: Handbook, Appendix 4
            level: remind
            by: day 1
            of: referral
      strategy-minutes:
        duty: Strategy meeting minutes obtained
        who: mk-together-team
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-G-08
        says: In a child's case the MK Together Team obtains the strategy meeting's minutes or the like and logs what was decided and done.
        cites: Handbook, Appendix 4
        level: remind
        by: day 1
        of: referral
        target: yes
        asks:
          decided: { name: What was decided and done?, takes: text }
      national-panel-notice:
        duty: National Panel notified
        who: safeguarding-and-quality
        when:
          all of:
            - { fact: abuse, is: [known, suspected] }
            - any of: [{ fact: died }, { fact: seriously-harmed }]
            - any of:
                - { fact: place, is: our-area }
                - all of: [{ fact: normally-resident }, { fact: place, is: outside-england }]
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-K-04
        says: The council's Safeguarding and Quality team notifies the national Panel by its online form.
        cites: Handbook, Appendix 4
        level: warn
        tells: national-panel
        limits:
          - rule: MK-H-04
            says: The national Panel is notified between day 2 and day 5.
            cites: Handbook, Appendix 4
            level: warn
            assumed: The handbook's notice and the threshold document's are one event. The earlier of their two limits holds.
            between: day 2 and day 5
            of: referral
          - rule: MK-H-02
            within: 5 working days
            closed office days count: yes
            of: council-aware
        asks:
          panel-reference: { name: The national Panel's reference, hint: "Its online form asks for the day, time and place of the incident, and for each child the age, the health and where they live.", takes: short text, personal: no }
      agency-information:
        duty: Agency information returned
        event: the agencies' information was in
        who: each involved agency
        after: [{ threshold-agreement: [strategy-meeting, panel] }]
        rule: MK-L-02
        says: Each agency's member of the Review Group sees to it that the agency answers in time and well.
        cites: Handbook, Review terms of reference
        level: remind
        assumed: So that they can see to it, they are told on the first working day on which it is overdue.
        answers: { return: Information returned, nothing-held: Nothing held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        also carries: [MK-L-05]
        asks:
          what-is-known: { name: What does your agency know?, hint: "Write it here, attach files such as an individual management review, or do both.", takes: text, for: return }
          chronology: { name: "What did your agency do, and when?", hint: One entry for each contact or event. Leave it out if the other answer says it all., takes: chronology, for: return }
        limits:
          - rule: MK-H-05
            says: Agency information is pulled together within 10 working days of the referral.
            cites: Thresholds, Appendix 1
            level: remind
            within: 10 working days
            of: referral
      facilitate:
        duty: Rapid review facilitated with the panel
        who: mk-together-team
        after: [begin]
        rule: MK-G-09
        says: The MK Together Team facilitates the rapid review with the panel. The panel considers the information, and its recommendation goes to the scrutineer.
        cites: Handbook, Appendix 4
        level: refuse
        assumed: Domestic homicides keep these days too, since the handbook puts all three kinds of case on one timetable.
        limits:
          - rule: MK-H-10
            says: The rapid review is facilitated by day 10.
            cites: Handbook, Appendix 4
            level: remind
            assumed: "The days are read from the handbook's chart in this order: facilitated on day 10, recommendation on day 12, scrutineer on day 14, outcome on day 15."
            by: day 10
            of: referral
      threshold-dispute:
        decision: Whether a threshold is met that the partners disagree on
        event: the panel decided on the threshold
        who: lcrp
        when: { any of: [{ fact: threshold-disputed }, { fact: other-threshold-disputed }] }
        rule: MK-J-02
        says: A disagreement between partners on a threshold comes to the panel through the MK Together Team. The panel then decides whether one of the thresholds is met.
        cites: Thresholds, Escalation of disagreement
        level: refuse
        options: { statutory-review: It meets that of a statutory review, learning-exercise: It meets that of a Collaborative Learning Exercise, neither: It meets neither }
        if they disagree: threshold
      recommendation:
        decision: What kind of review the case needs
        event: the panel made its recommendation
        who: lcrp
        after: [{ threshold-agreement: [strategy-meeting, panel] }, referral-form, begin]
        rule: MK-I-04
        says: The panel decides whether a threshold is met and what kind of review follows.
        cites: Thresholds, Local Case Review Panel
        level: refuse
        limits:
          - rule: MK-H-11
            says: By day 12 the panel has considered the information and its recommendation is with the scrutineer.
            cites: Handbook, Appendix 4
            level: remind
            by: day 12
            of: referral
          - rule: MK-H-06
            says: A child's rapid review is decided within 15 working days of the referral. Nobody may extend that.
            cites: Thresholds, Appendix 1
            level: refuse
            within: 15 working days
            closed office days count: yes
            of: referral
            extension: none
        options:
          lcspr: { name: Local child safeguarding practice review, counts as: statutory-review }
          cle: { name: Collaborative Learning Exercise, counts as: learning-exercise }
          nfa: { name: No further action, counts as: no-further-action }
          learning-complete: { name: The rapid review has captured all the learning, counts as: learning-complete }
        if they disagree: threshold
        asks:
          reasons:
            name: Why does the panel recommend this?
            takes: text
            rule: MK-I-01
            says: The panel refers a child's case for a local child safeguarding practice review, a Collaborative Learning Exercise or no further action.
            cites: Thresholds, Appendix 1
            level: refuse
          immediate-learning:
            name: What must be learned at once?
            hint: Say “none” if there is nothing.
            takes: text
            rule: MK-I-08
            says: What is to be learned at once is agreed together with the decision.
            cites: Thresholds, Appendix 1
            level: refuse
          good-practice:
            name: What good practice can be shared?
            hint: Say “none” if there is nothing.
            takes: text
            rule: MK-G-06
            says: On every rapid review the panel names the learning to act on at once and the good practice to share. Either may be none.
            cites: Thresholds, Local Case Review Panel
            level: refuse
          children-safe: { name: How are the children kept safe now?, hint: The national Panel asks for this., takes: text }
          national-review: { name: "Is a national review needed, and why?", hint: The national Panel asks for this., takes: text }
          more-learning: { name: "What more could be learned, and who was expected and is missing?", hint: The national Panel asks for this., takes: text }
          improvements: { rule: MK-E-02, for: lcspr }
          recurrent-themes: { rule: MK-E-02, for: lcspr }
          agencies-together: { rule: MK-E-02, for: lcspr }
          panel-suggested: { rule: MK-E-02, for: lcspr }
          why-complete:
            name: Why is there nothing more to learn?
            takes: text
            for: learning-complete
            rule: MK-I-06
            says: The panel may stop short of a full review when the rapid review has captured all the learning, and says why.
            cites: Thresholds, Threshold
            level: refuse
      scrutineer:
        endorsement: Scrutineer agrees or challenges
        on: recommendation
        who: safeguarding-scrutineer
        rule: MK-I-07
        says: The scrutineer agrees with the panel's recommendation or challenges it. The case is not passed on while there is neither.
        cites: Handbook, Appendix 4
        level: refuse unless a reason is given
        assumed: A challenge is no veto. It goes back to whoever decided, the panel or the rung that settled a disagreement, which answers it before day 15. Silence is prompted, and may be passed over for a reason.
        outcomes:
          agrees: { name: Agrees, then: goes on }
          challenges: { name: Challenges, then: goes back }
        silence means: waits
        asks:
          challenge: { name: What do you challenge?, takes: text, for: challenges, rule: MK-I-07 }
        limits:
          - rule: MK-H-12
            says: The scrutineer agrees or challenges by day 14.
            cites: Handbook, Appendix 4
            level: remind
            by: day 14
            of: referral
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        who: mk-together-team
        after: [scrutineer, { recommendation: [lcspr, cle, learning-complete] }]
        rule: MK-G-10
        says: After the decision the case goes to the Review Group, unless nothing further is to be done.
        cites: Thresholds, Appendix 1
        level: refuse unless a reason is given
        assumed: A case whose learning is complete goes to the Review Group too. What the scrutineer has not answered may be passed on for a reason.
        tells: review-group
        notice says: A rapid review has an outcome.
        limits:
          - rule: MK-H-13
            says: On day 15 the outcome goes to the Review Group, the log is copied and, in a child's case, the national Panel is told.
            cites: Handbook, Appendix 4
            level: remind
            by: day 15
            of: referral
      log-copied:
        duty: Rapid review log copied
        who: mk-together-team
        after: [scrutineer]
        rule: MK-K-06
        says: The rapid review log goes to the chair of the Review Group and, in a child's case, to the national Panel.
        cites: Handbook, Appendix 4
        level: remind
        tells: [chair of review-group, national-panel]
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      national-panel-outcome:
        duty: National Panel told the outcome
        who: mk-together-team
        after: [scrutineer]
        rule: MK-K-05
        says: The national Panel is told the outcome of a child's rapid review.
        cites: Handbook, Appendix 4
        level: remind
        tells: national-panel
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      communications-and-legal:
        duty: Communications and Legal told
        who: mk-together-team
        after: [scrutineer]
        rule: MK-K-07
        says: The council's Communications and Legal teams are told, for information.
        cites: Handbook, Appendix 4
        level: remind
        assumed: They are told in every case, not in children's only.
        tells: [MKCC Communications, MKCC Legal]
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      review-to-start:
        duty: Start of the review announced
        who: mk-together-team
        after: [{ recommendation: lcspr }, scrutineer]
        rule: MK-K-08
        says: The national Panel and the Lead Safeguarding Partners are told when a local child safeguarding practice review is to start.
        cites: Thresholds, Appendix 1
        level: remind
        tells: [national-panel, lsp]
      reviewer:
        duty: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        after: [{ recommendation: lcspr }, outcome-to-review-group]
        rule: MK-B-09
        says: A statutory review is led by somebody with the experience and qualifications for it, who is independent of the partnership.
        cites: Thresholds, Purpose of a statutory review
        level: refuse
        assumed: Whoever works for an agency of the partnership is not independent of it.
        asks:
          reviewer-independent: { name: Is the reviewer independent of every agency of the partnership?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Does the reviewer have the experience and the qualifications?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      terms-of-reference:
        decision: Terms of reference
        event: the Review Group agreed the terms of reference
        who: review-group
        after: [{ recommendation: lcspr }, outcome-to-review-group]
        rule: MK-G-13
        says: The Review Group agrees the terms of reference of each review, with a model that is proportionate. Work on the review begins after that.
        cites: Handbook, Review terms of reference
        level: refuse
        options: { agreed: Agreed }
        if they disagree: not set
        asks:
          model: { name: Which model is proportionate?, takes: text, rule: MK-G-13 }
      review-work:
        duty: Work on the review begun
        event: work on the review began
        who: mk-together-team
        after: [{ terms-of-reference: agreed }, reviewer]
        rule: MK-G-13
      final-report:
        decision: Final report
        event: the Review Group signed off the final report
        who: review-group
        after: [review-work]
        rule: MK-I-10
        says: The Review Group agrees and signs off the final report and the action plan.
        cites: Handbook, Review terms of reference
        level: refuse
        limits:
          - rule: MK-H-14
            says: The aim is a final report within six months of the review being initiated.
            cites: Handbook, Appendix 4
            level: warn
            assumed: A review is initiated on the day of the panel's decision for it.
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off }
        if they disagree: not set
      action-plan:
        decision: Action plan
        event: the Review Group signed off the action plan
        who: review-group
        after: [final-report]
        rule: MK-I-10
        also carries: [MK-N-01]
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
            assumed: Where no actions are needed, the reason for that stands in place of the plan.
          smart:
            name: "Does every action say exactly what is to be done, by whom, by when, and how you will know that it worked?"
            takes: yes or no
            personal: no
            for: signed-off
            must be: yes
            rule: MK-N-08
            says: An action plan is specific, measurable, achievable, relevant and time-bound.
            cites: Handbook, Review terms of reference
            level: refuse
      learning-bulletin: { duty: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11 }
      learning:
        duty: Action plan handed to the Delivery Group
        event: the action plan went to the Delivery Group
        who: mk-together-team
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress of the actions reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        says: The Delivery Group reports to the Assurance Group how far the actions are.
        cites: Thresholds, Appendix 1
        level: remind
        also carries: [MK-N-05]
        tells: assurance
        set by case: The documents set no day for this.
      practice-tested:
        decision: How it is tested that practice has improved
        event: the Assurance Group decided what is tested
        who: assurance
        after: [progress-reported]
        rule: MK-I-12
        says: The Assurance Group decides what is tested, and how, to see that practice has improved.
        cites: Thresholds, Assurance Group
        level: remind
        options: { decided: Decided }
        if they disagree: not set
        set by case: The documents set no day for this.
        asks:
          what-is-tested: { name: "What is tested, and how?", takes: text, rule: MK-I-12 }
      partnership-considers:
        decision: The partnership considers the report
        event: the partnership considered the report
        who: mktsp
        after: [final-report]
        rule: MK-G-17
        says: The partnership considers every completed report. None is published before that.
        cites: Handbook, Arrangements for commissioning and publishing reviews
        level: refuse
        options: { considered: Considered }
        if they disagree: not set
      report-to-national-panel:
        duty: Final report sent to the national Panel
        event: the final report went to the national Panel
        who: mk-together-team
        after: [final-report]
        rule: MK-H-15
        says: The national Panel has the final report of a child's review at least seven working days before it is published.
        cites: Handbook, Appendix 4
        level: refuse
        also carries: [MK-P-02]
        tells: national-panel
      publication:
        duty: Report published
        event: the report was published
        who: mk-together-team
        after: [partnership-considers, report-to-national-panel]
        rule: MK-G-17
        limits: [{ rule: MK-H-15, not before: 7 working days, closed office days count: yes, of: report-to-national-panel }]

  adult-rapid-review:
    name: Rapid Review (adult)
    concept: rapid review
    rule: MK-G-02
    says: An adult's case is agreed to meet the threshold and rapidly reviewed before a Safeguarding Adult Review begins. There is no notification stage.
    cites: Thresholds, Appendix 2
    level: refuse
    for: { fact: subject, is: [adult, both] }
    tests:
      adult-review:
        name: Safeguarding Adult Review
        rule: MK-E-05
        says: An adult in the area with needs for care and support, cause for concern about how agencies worked together, and a death from abuse or neglect or, if alive, serious abuse or neglect, known or suspected.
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
        name: Death of somebody known to sleep rough
        rule: MK-E-06
        says: The death in the area of somebody known to sleep rough always leads to a Safeguarding Adult Review, whatever else is or is not known.
        cites: Thresholds, Threshold
        level: refuse
        assumed: No other outcome is open in such a case, not even that the rapid review has captured all the learning.
        strength: mandatory
        all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }]
    referral:
      rule: MK-F-03
      says: Any safeguarding partner or agency with safeguarding duties may refer a case for a Safeguarding Adult Review.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      facts: [subject, subject-name, born, incident-on, professional-aware, died, died-on, seriously-harmed, abuse, place, looked-after, care-leaver, adult-in-area, adult-abuse-serious, care-needs, worked-together, rough-sleeping, domestic-death, threshold-disputed, other-threshold-disputed]
      reason: MK-F-10
      asks:
        reason: { name: Why are you referring this case?, takes: text, rule: MK-F-10 }
        line-manager: { name: Which line manager did you discuss it with?, takes: short text, rule: MK-F-07 }
        line-manager-agrees:
          name: Does your line manager agree that the threshold is met?
          takes: yes or no
          personal: no
          must be: yes
          rule: MK-F-07
          says: A professional and their line manager first discuss the case and agree that the threshold is met.
          cites: Thresholds, Appendix 2
          level: refuse
    steps:
      referral-form: { duty: Referral form sent to the MK Together Team, who: mk-together-team, done by referral: yes, rule: MK-F-15, limits: [{ rule: MK-H-01, within: 24 hours, of: professional-aware }] }
      begin:
        duty: Rapid review begun and the day 1 notices sent
        event: the rapid review began
        who: mk-together-team
        rule: MK-G-05
        says: The MK Together Team begins the rapid review and tells the panel.
        cites: Thresholds, Appendix 2
        level: remind
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group]
        notice says: A rapid review has begun.
        limits: [{ rule: MK-H-03, by: day 1, of: referral }]
      agency-information:
        duty: Agency information returned
        event: the agencies' information was in
        who: each involved agency
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: Nothing held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What does your agency know?, hint: "Write it here, attach files such as an individual management review, or do both.", takes: text, for: return }
          chronology: { name: "What did your agency do, and when?", hint: One entry for each contact or event. Leave it out if the other answer says it all., takes: chronology, for: return }
        set by case: The documents set no day for agency information in an adult's case.
        day set by: mk-together-team
      facilitate: { duty: Rapid review facilitated with the panel, who: mk-together-team, after: [begin], rule: MK-G-09, limits: [{ rule: MK-H-10, by: day 10, of: referral }] }
      threshold-dispute:
        decision: Whether a threshold is met that the partners disagree on
        event: the panel decided on the threshold
        who: lcrp
        when: { any of: [{ fact: threshold-disputed }, { fact: other-threshold-disputed }] }
        rule: MK-J-02
        options: { statutory-review: It meets that of a statutory review, learning-exercise: It meets that of a Collaborative Learning Exercise, neither: It meets neither }
        if they disagree: threshold
      recommendation:
        decision: What kind of review the case needs
        event: the panel made its recommendation
        who: lcrp
        after: [referral-form, begin]
        rule: MK-I-04
        limits:
          - { rule: MK-H-11, by: day 12, of: referral }
          - rule: MK-H-07
            says: An adult's rapid review is concluded within 15 working days of receipt, unless the panel extends it.
            cites: Thresholds, Appendix 2
            level: remind
            assumed: The threshold document says 15 days. They are read as working days, because the handbook puts adults and children on one timetable.
            within: 15 working days
            of: referral
            extension:
              by: lcrp
              rule: MK-H-09
              says: Only the panel may extend the rapid review of an adult or of a domestic homicide. No limit is set.
              cites: Thresholds, Appendix 2
              level: refuse
        options:
          sar: { name: Safeguarding Adult Review, counts as: statutory-review }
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
          learning-complete:
            name: The rapid review has captured all the learning
            counts as: learning-complete
            rule: MK-E-06
            when: { none of: [{ all of: [{ fact: died }, { fact: rough-sleeping }, { fact: place, is: our-area }] }] }
        if they disagree: threshold
        asks:
          reasons:
            name: Why does the panel recommend this?
            takes: text
            rule: MK-I-02
            says: The panel refers an adult's case for a Safeguarding Adult Review, a Collaborative Learning Exercise or no further action.
            cites: Thresholds, Appendix 2
            level: refuse
          immediate-learning: { name: What must be learned at once?, hint: Say “none” if there is nothing., takes: text, rule: MK-I-08 }
          good-practice: { name: What good practice can be shared?, hint: Say “none” if there is nothing., takes: text, rule: MK-G-06 }
          why-complete: { name: Why is there nothing more to learn?, takes: text, for: learning-complete, rule: MK-I-06 }
      scrutineer:
        endorsement: Scrutineer agrees or challenges
        on: recommendation
        who: safeguarding-scrutineer
        rule: MK-I-07
        outcomes: { agrees: { name: Agrees, then: goes on }, challenges: { name: Challenges, then: goes back } }
        silence means: waits
        asks: { challenge: { name: What do you challenge?, takes: text, for: challenges, rule: MK-I-07 } }
        limits: [{ rule: MK-H-12, by: day 14, of: referral }]
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        who: mk-together-team
        after: [scrutineer, { recommendation: [sar, cle, learning-complete] }]
        rule: MK-G-10
        tells: review-group
        notice says: A rapid review has an outcome.
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      log-copied: { duty: Rapid review log copied, who: mk-together-team, after: [scrutineer], rule: MK-K-06, tells: [chair of review-group], limits: [{ rule: MK-H-13, by: day 15, of: referral }] }
      communications-and-legal: { duty: Communications and Legal told, who: mk-together-team, after: [scrutineer], rule: MK-K-07, tells: [MKCC Communications, MKCC Legal], limits: [{ rule: MK-H-13, by: day 15, of: referral }] }
      reviewer:
        duty: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        after: [{ recommendation: sar }, outcome-to-review-group]
        rule: MK-B-09
        asks:
          reviewer-independent: { name: Is the reviewer independent of every agency of the partnership?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Does the reviewer have the experience and the qualifications?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      terms-of-reference:
        decision: Terms of reference
        event: the Review Group agreed the terms of reference
        who: review-group
        after: [{ recommendation: sar }, outcome-to-review-group]
        rule: MK-G-13
        options: { agreed: Agreed }
        if they disagree: not set
        asks:
          model: { name: Which model is proportionate?, takes: text, rule: MK-G-13 }
      review-work:
        duty: Work on the review begun
        event: work on the review began
        who: mk-together-team
        after: [{ terms-of-reference: agreed }, reviewer]
        rule: MK-G-13
      final-report:
        decision: Final report
        event: the Review Group signed off the final report
        who: review-group
        after: [review-work]
        rule: MK-I-10
        limits:
          - rule: MK-H-14
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off }
        if they disagree: not set
      action-plan:
        decision: Action plan
        event: the Review Group signed off the action plan
        who: review-group
        after: [final-report]
        rule: MK-I-10
        also carries: [MK-N-01]
        options: { signed-off: Signed off, no-actions: No actions are needed }
        if they disagree: not set
        asks:
          why-no-actions:
            name: Why are no actions needed?
            takes: text
            for: no-actions
            rule: MK-G-11
          smart: { name: "Does every action say exactly what is to be done, by whom, by when, and how you will know that it worked?", takes: yes or no, personal: no, for: signed-off, must be: yes, rule: MK-N-08 }
      learning-bulletin: { duty: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11 }
      learning:
        duty: Action plan handed to the Delivery Group
        event: the action plan went to the Delivery Group
        who: mk-together-team
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress of the actions reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        set by case: The documents set no day for this.
      practice-tested:
        decision: How it is tested that practice has improved
        event: the Assurance Group decided what is tested
        who: assurance
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The documents set no day for this.
        asks:
          what-is-tested: { name: "What is tested, and how?", takes: text, rule: MK-I-12 }
      partnership-considers:
        decision: The partnership considers the report
        event: the partnership considered the report
        who: mktsp
        after: [final-report]
        rule: MK-G-17
        options: { considered: Considered }
        if they disagree: not set
      publication:
        duty: Report published
        event: the report was published
        who: mk-together-team
        after: [partnership-considers]
        rule: MK-G-17

  domestic-homicide-rapid-review:
    name: Rapid Review (domestic homicide)
    concept: rapid review
    rule: MK-G-03
    says: A domestic homicide is referred and rapidly reviewed before the review itself begins.
    cites: Thresholds, Appendix 3
    level: refuse
    assumed: A rapid review is held for domestic homicides too. The threshold document has one, though the handbook names it for the other two only.
    for: { fact: domestic-death }
    tests:
      domestic-homicide:
        name: Domestic homicide
        rule: MK-E-07
        also carries: [MK-E-08]
        says: Somebody aged 16 or over died, and a relative, an intimate partner or a member of the same household caused it or seems to have, by violence, abuse or neglect.
        cites: Thresholds, Threshold
        level: inform
        assumed: A former partner counts as a partner. What is included counts as abuse by one of those three, and a suicide whoever abused them.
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
      says: Any partner or agency may refer a death that has not been notified yet, when it believes that there are important lessons for working together.
      cites: Thresholds, Escalation of disagreement
      level: refuse
      facts: [subject, subject-name, born, died, died-on, looked-after, care-leaver, violent-death, by-whom, domestic-death, coercion, honour-based, suicide-after-abuse, professional-aware, dhr-route, other-threshold-disputed]
      reason: MK-F-10
      asks:
        reason: { name: Why are you referring this case?, takes: text, rule: MK-F-10 }
        dhr-route: { rule: MK-F-05 }
        written-notice:
          name: Have the police given notice in writing?
          takes: yes or no
          personal: no
          when: { fact: dhr-route, is: police-notice }
          must be: yes
          rule: MK-F-04
          says: The police tell the Community Safety Partnership in writing of a death that may be related to domestic abuse. That starts the review.
          cites: Thresholds, Escalation of disagreement
          level: refuse
        already-notified:
          name: Has this death been notified already?
          takes: yes or no
          personal: no
          when: { fact: dhr-route, is: referral }
          must be: no
          rule: MK-F-05
        lessons: { name: What lessons for working together may there be?, takes: text, when: { fact: dhr-route, is: referral }, rule: MK-F-05 }
    steps:
      referral-form: { duty: Referral form sent to the MK Together Team, who: mk-together-team, done by referral: yes, rule: MK-F-15, limits: [{ rule: MK-H-01, within: 24 hours, of: professional-aware }] }
      begin:
        duty: Rapid review begun and the day 1 notices sent
        event: the rapid review began
        who: mk-together-team
        rule: MK-G-05
        also carries: [MK-K-02, MK-K-03]
        tells: [lcrp, safeguarding-scrutineer, chair of review-group, csp-chair]
        notice says: A rapid review has begun.
        limits: [{ rule: MK-H-03, by: day 1, of: referral }]
      agency-information:
        duty: Agency information returned
        event: the agencies' information was in
        who: each involved agency
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: Nothing held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What does your agency know?, hint: "Write it here, attach files such as an individual management review, or do both.", takes: text, for: return }
          chronology: { name: "What did your agency do, and when?", hint: One entry for each contact or event. Leave it out if the other answer says it all., takes: chronology, for: return }
        set by case: The documents set no day for agency information in a domestic homicide.
        day set by: mk-together-team
      facilitate: { duty: Rapid review facilitated with the panel, who: mk-together-team, after: [begin], rule: MK-G-09, limits: [{ rule: MK-H-10, by: day 10, of: referral }] }
      threshold-dispute:
        decision: Whether a threshold is met that the partners disagree on
        event: the panel decided on the threshold
        who: lcrp
        when: { fact: other-threshold-disputed }
        rule: MK-J-02
        options: { statutory-review: It meets that of a statutory review, learning-exercise: It meets that of a Collaborative Learning Exercise, neither: It meets neither }
        if they disagree: domestic-homicide-threshold
      recommendation:
        decision: What kind of review the case needs
        event: the panel made its recommendation
        who: lcrp
        after: [referral-form, begin]
        rule: MK-I-04
        limits:
          - { rule: MK-H-11, by: day 12, of: referral }
          - rule: MK-H-08
            says: The rapid review of a domestic homicide is done within 15 working days of the referral, unless the panel extends it.
            cites: Thresholds, Appendix 3
            level: remind
            assumed: The threshold document says 15 days. They are read as working days, because the handbook puts all three kinds of case on one timetable.
            within: 15 working days
            of: referral
            extension: { by: lcrp, rule: MK-H-09 }
        options:
          dhr: { name: Domestic Homicide Review, counts as: statutory-review }
          cle: { name: Collaborative Learning Exercise, counts as: learning-exercise }
          nfa: { name: No further action, counts as: no-further-action }
        if they disagree: domestic-homicide-threshold
        asks:
          reasons:
            name: Why does the panel recommend this?
            takes: text
            rule: MK-I-03
            says: The panel agrees whether there is to be a statutory review, or instead a Collaborative Learning Exercise, or nothing further.
            cites: Thresholds, Local Case Review Panel
            level: refuse
            assumed: The panel also decides on domestic homicides. The chair of the Community Safety Partnership is told.
          immediate-learning: { name: What must be learned at once?, hint: Say “none” if there is nothing., takes: text, rule: MK-I-08 }
          good-practice: { name: What good practice can be shared?, hint: Say “none” if there is nothing., takes: text, rule: MK-G-06 }
          parallel-reviews:
            name: Which other reviews run beside this one?
            takes: text
            rule: MK-G-07
            says: In a domestic homicide the rapid review looks at reviews running beside it, at culture and race, and at the scope.
            cites: Thresholds, Appendix 3
            level: refuse
          racial-and-cultural-factors: { name: Which racial and cultural factors matter?, takes: text, rule: MK-G-07 }
          scope: { name: What should the review's scope be?, takes: text, rule: MK-G-07 }
      scrutineer:
        endorsement: Scrutineer agrees or challenges
        on: recommendation
        who: safeguarding-scrutineer
        rule: MK-I-07
        outcomes: { agrees: { name: Agrees, then: goes on }, challenges: { name: Challenges, then: goes back } }
        silence means: waits
        asks: { challenge: { name: What do you challenge?, takes: text, for: challenges, rule: MK-I-07 } }
        limits: [{ rule: MK-H-12, by: day 14, of: referral }]
      outcome-to-review-group:
        duty: Outcome passed to the Review Group
        who: mk-together-team
        after: [scrutineer, { recommendation: [dhr, cle] }]
        rule: MK-G-10
        tells: review-group
        notice says: A rapid review has an outcome.
        limits: [{ rule: MK-H-13, by: day 15, of: referral }]
      log-copied: { duty: Rapid review log copied, who: mk-together-team, after: [scrutineer], rule: MK-K-06, tells: [chair of review-group], limits: [{ rule: MK-H-13, by: day 15, of: referral }] }
      communications-and-legal: { duty: Communications and Legal told, who: mk-together-team, after: [scrutineer], rule: MK-K-07, tells: [MKCC Communications, MKCC Legal], limits: [{ rule: MK-H-13, by: day 15, of: referral }] }
      review-panel:
        duty: Panel of the review confirmed
        event: the review's panel was confirmed
        who: mk-together-team
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-A-28
        asks:
          dasp-chair-on-panel: { name: Is the chair of the Domestic Abuse Strategic Partnership Board a member?, takes: yes or no, personal: no, must be: yes, rule: MK-A-28 }
          coordinator-on-panel: { name: Is the Domestic Abuse Co-ordinator a member?, takes: yes or no, personal: no, must be: yes, rule: MK-A-28 }
      reviewer:
        duty: Reviewer appointed
        event: the reviewer was appointed
        who: mk-together-team
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-B-09
        asks:
          reviewer-independent: { name: Is the reviewer independent of every agency of the partnership?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
          reviewer-qualified: { name: Does the reviewer have the experience and the qualifications?, takes: yes or no, personal: no, must be: yes, rule: MK-B-09 }
      terms-of-reference:
        decision: Terms of reference
        event: the Review Group agreed the terms of reference
        who: review-group
        after: [{ recommendation: dhr }, outcome-to-review-group]
        rule: MK-G-13
        options: { agreed: Agreed }
        if they disagree: not set
        asks:
          model: { name: Which model is proportionate?, takes: text, rule: MK-G-13 }
      review-work:
        duty: Work on the review begun
        event: work on the review began
        who: mk-together-team
        after: [{ terms-of-reference: agreed }, reviewer, review-panel]
        rule: MK-G-13
      final-report:
        decision: Final report
        event: the Review Group signed off the final report
        who: review-group
        after: [review-work]
        rule: MK-I-10
        limits:
          - rule: MK-H-14
            within: 6 months
            of: recommendation
            target: yes
        options: { signed-off: Signed off }
        if they disagree: not set
      action-plan:
        decision: Action plan
        event: the Review Group signed off the action plan
        who: review-group
        after: [final-report]
        rule: MK-I-10
        also carries: [MK-N-01]
        options: { signed-off: Signed off, no-actions: No actions are needed }
        if they disagree: not set
        asks:
          why-no-actions:
            name: Why are no actions needed?
            takes: text
            for: no-actions
            rule: MK-G-11
          smart: { name: "Does every action say exactly what is to be done, by whom, by when, and how you will know that it worked?", takes: yes or no, personal: no, for: signed-off, must be: yes, rule: MK-N-08 }
          actions-with-dasp: { for: signed-off, rule: MK-N-06 }
      learning-bulletin: { duty: Learning bulletin completed, event: the learning bulletin was completed, who: review-group, after: [final-report], rule: MK-G-11 }
      learning:
        duty: Action plan handed to the Delivery Group
        event: the action plan went to the Delivery Group
        who: mk-together-team
        after: [action-plan, learning-bulletin]
        rule: MK-G-11
        also carries: [MK-N-02]
        tells: delivery
      progress-reported:
        duty: Progress of the actions reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        after: [{ action-plan: signed-off }, learning]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        set by case: The documents set no day for this.
      dasp-reports:
        duty: Progress of the domestic abuse board's actions reported to the Delivery Group
        who: dasp-chair
        when: { fact: actions-with-dasp, if not known: no }
        after: [{ action-plan: signed-off }]
        rule: MK-N-07
        says: Where actions sit with the Domestic Abuse Strategic Partnership Board, it reports on them to the Delivery Group.
        cites: Thresholds, Domestic Abuse Strategic Partnership Board
        level: remind
        tells: delivery
        set by case: The documents set no day for this.
      practice-tested:
        decision: How it is tested that practice has improved
        event: the Assurance Group decided what is tested
        who: assurance
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The documents set no day for this.
        asks:
          what-is-tested: { name: "What is tested, and how?", takes: text, rule: MK-I-12 }
      partnership-considers:
        decision: The partnership considers the report
        event: the partnership considered the report
        who: mktsp
        after: [final-report]
        rule: MK-G-17
        options: { considered: Considered }
        if they disagree: not set
      publication:
        duty: Report published
        event: the report was published
        who: mk-together-team
        after: [partnership-considers]
        rule: MK-G-17

  learning-exercise:
    name: Collaborative Learning Exercise
    concept: learning exercise
    rule: MK-G-04
    says: A Collaborative Learning Exercise goes from the referral to the Review Group and then to learning. There is no rapid review.
    cites: Thresholds, Appendix 4
    level: refuse
    for: { fact: subject, is: [child, adult, both] }
    tests:
      learning-to-be-had:
        name: Something to learn together
        rule: MK-E-09
        says: A near miss, a group's incident or situation that shows where to develop, or the partners' agreement that it is below the threshold and there is something to learn. Any one is enough.
        cites: Thresholds, Threshold
        level: inform
        strength: must meet
        any of: [{ fact: near-miss }, { fact: group-incident }, { fact: below-threshold }]
    referral:
      rule: MK-F-03
      facts: [subject, incident-on, council-aware, died, seriously-harmed, abuse, place, normally-resident, near-miss, group-incident, below-threshold, threshold-disputed]
      reason: MK-F-10
      asks:
        reason: { name: Why are you referring this case?, takes: text, rule: MK-F-10 }
        group-member:
          name: Which member of the Review Group did you discuss it with?
          takes: short text
          rule: MK-F-08
          says: A professional first discusses the case with their own agency's member of the Review Group, and refers it on the form when both agree.
          cites: Thresholds, Appendix 4
          level: refuse
        group-member-agrees: { name: Does that member agree?, takes: yes or no, personal: no, must be: yes, rule: MK-F-08 }
        statutory-instead:
          name: Should it have been considered for a statutory review?
          hint: If so, refer it to the Local Case Review Panel as a rapid review.
          takes: yes or no
          personal: no
          must be: no
          rule: MK-F-09
          says: What should have been considered for a statutory review is referred to the panel instead.
          cites: Thresholds, Appendix 4
          level: refuse
        threshold-disputed:
          rule: MK-E-10
          says: A case on which the partners disagreed about the threshold for a serious incident notification or a Safeguarding Adult Review does not go to the Review Group, unless the Delegated or Lead Safeguarding Partners or the Community Safety Partnership direct it.
          cites: Thresholds, Purpose of a Collaborative Learning Exercise
          level: refuse
          assumed: A disagreement on the threshold of a domestic homicide bars nothing.
        directed-by: { when: { fact: threshold-disputed }, rule: MK-E-10 }
    steps:
      suitability:
        decision: Whether the case suits the Review Group
        event: the chair of the Review Group decided
        who: chair of review-group
        rule: MK-I-09
        says: The chair of the Review Group decides whether a case suits the group, and answers whoever referred it.
        cites: Thresholds, Appendix 4
        level: refuse
        options: { accepted: Accepted, declined: { name: Declined, counts as: no-further-action } }
        if they disagree: not set
        asks:
          feedback: { name: What do you answer whoever referred it?, takes: text, rule: MK-I-09 }
      referrer-answered:
        duty: Whoever referred it told whether the group takes it
        who: chair of review-group
        after: [suitability]
        rule: MK-K-10
        says: The chair of the Review Group tells whoever referred a case what they decided.
        cites: Thresholds, Appendix 4
        level: remind
        tells: the agency that referred
        set by case: The documents set no day for this.
      referral-to-members:
        duty: Referral sent to the members of the Review Group
        event: the members had the referral
        who: mk-together-team
        after: [{ suitability: accepted }]
        rule: MK-G-12
        says: An accepted referral goes to the members of the Review Group for their information. The group then holds a desktop exercise.
        cites: Thresholds, Appendix 4
        level: refuse
        tells: review-group
        notice says: A case was referred for a learning exercise.
      agency-information:
        duty: Agency information returned
        event: the agencies' information was in
        who: each involved agency
        after: [{ suitability: accepted }]
        rule: MK-L-02
        also carries: [MK-L-05]
        answers: { return: Information returned, nothing-held: Nothing held, not-involved: Not involved }
        reminders: { rule: MK-L-02, rungs: [{ working days before: 2 }, { working days after: 1, tells: review-group, of the agency that owes it: yes }] }
        asks:
          what-is-known: { name: What does your agency know?, hint: "Write it here, attach files such as an individual management review, or do both.", takes: text, for: return }
          chronology: { name: "What did your agency do, and when?", hint: One entry for each contact or event. Leave it out if the other answer says it all., takes: chronology, for: return }
        set by case: The documents set no day for agency information in an exercise.
        day set by: mk-together-team
      desktop-exercise: { duty: Desktop exercise held, event: the desktop exercise was held, who: review-group, after: [referral-to-members], rule: MK-G-12 }
      learning:
        duty: Action plan handed to the Delivery Group
        event: the action plan went to the Delivery Group
        who: mk-together-team
        after: [desktop-exercise]
        rule: MK-N-09
        says: An action plan is developed as appropriate.
        cites: Thresholds, Appendix 4
        level: remind
        answers: { plan: Handed over, no-plan: No plan was needed }
        tells: delivery
      progress-reported:
        duty: Progress of the actions reported to the Assurance Group
        event: the Delivery Group reported on the actions
        who: delivery
        after: [{ learning: plan }]
        rule: MK-N-04
        also carries: [MK-N-05]
        tells: assurance
        set by case: The documents set no day for this.
      practice-tested:
        decision: How it is tested that practice has improved
        event: the Assurance Group decided what is tested
        who: assurance
        after: [progress-reported]
        rule: MK-I-12
        options: { decided: Decided }
        if they disagree: not set
        set by case: The documents set no day for this.
        asks:
          what-is-tested: { name: "What is tested, and how?", takes: text, rule: MK-I-12 }

  death-in-care:
    name: Notice of a death in care
    concept: notice of a death
    rule: MK-E-04
    for:
      all of:
        - { fact: died }
        - any of:
            - all of: [{ fact: subject, is: [child, both] }, { fact: looked-after }]
            - all of: [{ fact: care-leaver }, { born: born, on: died-on, under age: 25, words: The person was not yet 25 }]
    otherwise: If the death may be for a review, refer it as a rapid review.
    tests: {}
    referral:
      rule: MK-E-04
      facts: [subject, subject-name, born, died, died-on, looked-after, care-leaver, abuse, place, normally-resident, council-aware]

  single-agency-learning:
    name: Learning of a single agency
    concept: single-agency learning
    rule: MK-E-13
    says: An agency that looks into a case by itself considers whether the threshold of a statutory review or of a Collaborative Learning Exercise is met.
    cites: Thresholds, Single agency learning
    level: refuse
    assumed: The agency that carries it out is named as involved, and its own chair or reviewer answers. Until then the learning is not finished.
    tests: {}
    referral:
      rule: MK-E-13
      facts: [subject, subject-name, born, abuse, council-aware, died, died-on, seriously-harmed, place, normally-resident, looked-after, care-leaver]
    steps:
      threshold-considered:
        duty: Whether a threshold is met
        event: the agency considered whether a threshold is met
        who: each involved agency
        rule: MK-E-13
        answers: { statutory-review: That of a statutory review is met, learning-exercise: That of a Collaborative Learning Exercise is met, not-met: Neither is met }
        asks:
          of-value:
            name: Can the partnership learn from it?
            hint: Good practice, joint work, or anything else worth sharing.
            takes: yes or no
            personal: no
            for: not-met
            rule: MK-F-13
            says: Where no threshold is met, the agency considers whether the partnership can learn from it.
            cites: Thresholds, Single agency learning
            level: refuse
        set by case: The documents set no day for this.
      presented:
        duty: Report presented to the Assurance Group
        who: mk-together-team
        after: [threshold-considered]
        answers: { presented: It was presented, not-needed: "A threshold is met, or it is of no value to the partnership" }
        rule: MK-F-14
        says: A single agency's report that is of value to the partnership is presented to the Assurance Group.
        cites: Thresholds, Single agency learning
        level: remind
        tells: assurance
        set by case: The documents set no day for this.

  child-death-review:
    name: Child death review
    concept: child death review
    rule: MK-E-14
    says: The Child Death Group reviews the death of every child who normally lives in Milton Keynes, also of one who dies abroad. It leaves out stillbirths and planned terminations within the law.
    cites: Handbook, Child Death terms of reference
    level: refuse
    assumed: A death elsewhere in the United Kingdom, and that of a child who lives elsewhere, is reviewed here when the other partnership agrees.
    for:
      all of:
        - { fact: birth, is: live }
        - any of:
            - all of: [{ fact: normally-resident }, { fact: place-of-death, is: [our-area, abroad] }]
            - { fact: agreed-with-partnership }
    tests: {}
    referral:
      rule: MK-E-14
      facts: [subject, subject-name, born, died, died-on, looked-after, birth, normally-resident, place-of-death, agreed-with-partnership, threshold-disputed]
    steps:
      modifiable-factors:
        decision: Whether there were modifiable factors
        event: the Child Death Group decided
        who: child-death
        rule: MK-G-18
        says: The Child Death Group determines whether there were factors that could be modified to reduce the risk of further deaths.
        cites: Handbook, Child Death terms of reference
        level: refuse
        options: { found: There were, none-found: There were none }
        if they disagree: not set

  professional-difference:
    name: Professional difference
    concept: escalation
    rule: MK-J-05
    says: Agencies resolve a professional difference in their own senior management, then through their representative on the partnership. Only then do the Lead Safeguarding Partners decide, with the scrutineer.
    cites: Handbook, Escalation
    level: refuse
    assumed: The MK Together Team records what senior management came to. No agency keeps the others from going on by saying nothing.
    tests: {}
    referral:
      rule: MK-J-05
      facts: [subject, threshold-disputed]
      asks:
        difference: { name: What do the agencies differ about?, takes: text, rule: MK-J-05 }
    steps:
      senior-management:
        duty: Senior management tries to resolve it
        event: the agencies' senior management had tried
        who: mk-together-team
        rule: MK-J-05
        answers: { resolved: Resolved, not-resolved: Not resolved }
      representative:
        duty: Representatives on the partnership seek a solution
        event: the representatives had tried
        who: mktsp
        after: [{ senior-management: not-resolved }]
        rule: MK-J-05
        answers: { resolved: Resolved, not-resolved: Not resolved }
      decision:
        decision: What the Lead Safeguarding Partners decide
        event: the Lead Safeguarding Partners decided
        who: lsp
        after: [{ representative: not-resolved }]
        rule: MK-J-05
        options: { decided: Decided }
        if they disagree: not set
        asks:
          decided: { name: What was decided?, takes: text, rule: MK-J-05 }
          scrutineer-heard: { name: Did the scrutineer take part?, takes: yes or no, personal: no, must be: yes, rule: MK-J-05 }

papers:
  child-chronology: { name: Chronology of all agencies, review: child-rapid-review, rule: MK-L-01, says: The MK Together Team collects and collates the information for every review., cites: "Thresholds, Role of the MK Together Team", level: inform, drawn from: agency-information, entries of: chronology, in order of: day }
  adult-chronology: { name: Chronology of all agencies, review: adult-rapid-review, rule: MK-L-01, drawn from: agency-information, entries of: chronology, in order of: day }
  death-chronology: { name: Chronology of all agencies, review: domestic-homicide-rapid-review, rule: MK-L-01, drawn from: agency-information, entries of: chronology, in order of: day }
  exercise-chronology: { name: Chronology of all agencies, review: learning-exercise, rule: MK-L-01, drawn from: agency-information, entries of: chronology, in order of: day }

# Rules that bind no single step, and those of parts that carry several.
rules:
  - rule: MK-K-01
    says: The serious incident notification goes to Ofsted and to the MK Together Team.
    cites: Thresholds, Appendix 1
    level: remind
  - rule: MK-K-02
    says: The panel is told when a rapid review begins.
    cites: Thresholds, Appendix 1
    level: remind
  - rule: MK-K-09
    says: The Secretary of State for Education and Ofsted are told of the death of a looked-after child or a young care leaver.
    cites: Thresholds, Threshold
    level: remind
  - rule: MK-L-05
    says: Agencies are asked for information, for chronologies and for individual management reviews.
    cites: Handbook, Review terms of reference
    level: inform
  - rule: MK-N-01
    says: After a review the Review Group agrees an action plan, so that what was recommended is taken forward.
    cites: Thresholds, Review Group
    level: refuse
  - rule: MK-N-02
    says: The Delivery Group takes the plan over. It carries out what agencies do together, and sees to it that each agency does its own part.
    cites: Thresholds, Delivery Group
    level: refuse
  - rule: MK-N-03
    says: Members answer for the completion of their actions.
    cites: Thresholds, Delivery Group
    level: inform
  - rule: MK-N-05
    says: The Assurance Group is told when action plans are complete.
    cites: Thresholds, Assurance Group
    level: remind
  - rule: MK-N-06
    says: Actions after a domestic homicide review may sit with the Domestic Abuse Strategic Partnership Board where that is agreed.
    cites: Thresholds, Domestic Abuse Strategic Partnership Board
    level: warn
  - rule: MK-P-02
    says: The national Panel has a copy of a child's final report before it is published.
    cites: Handbook, Appendix 4
    level: refuse
  - rule: MK-E-08
    says: Controlling or coercive behaviour, honour-based abuse, female genital mutilation, and the suicide of somebody known to have suffered domestic abuse are included.
    cites: Thresholds, Threshold
    level: inform
  - rule: MK-C-07
    says: The vote of a member who is not in the room is not recorded.
    cites: Handbook, Health and Care Partnership terms of reference
    level: refuse
  - rule: MK-C-13
    says: A deputy of a responsible authority's representative stands in for them, in the quorum and in the vote. A member and their deputy count once.
    cites: Handbook, Community Safety Partnership terms of reference
    level: refuse
  - rule: MK-C-12
    says: The safeguarding partners settle a dispute among themselves by a majority view where they can.
    cites: Handbook, Disputes and whistleblowing
    level: inform
  - rule: MK-K-03
    says: The police, the integrated care board, the council, the scrutineer and the chair of the Review Group each get the day 1 notice.
    cites: Handbook, Appendix 4
    level: inform
  - rule: MK-E-18
    says: Statutory reviews do not replace criminal, coronial or staff proceedings and blame nobody.
    cites: Thresholds, Purpose of a statutory review
    level: inform
  - rule: MK-E-03
    says: Serious harm is grave or lasting impairment of a child's mental health or development.
    cites: Thresholds, Threshold
    level: inform
    assumed: Physical impairment counts as well, as in the statutory wording.
