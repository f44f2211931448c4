# Fictional people and organisations. Posts and seats are ids from the partnership's framework; "declares" answers the
# questions that an appointment asks. Organisations get the ids org-1, org-2 and so on, in this order. A person with
# no post or seat is a contact for their agency or organisation. A person with no agency is a reviewer, who gets their
# role when a case script appoints them. The first page describes both kinds by "listed as" until they are seeded.
# "invited" is a person who has yet to accept their invitation.
# The partnerships are seeded in this order. Only an organisation marked "(fictional)" may be late or criticised in a script.
# The board sees its late work under the name of its agency, so that must be a kind of body and not a real one.

- partnership: mk-together
  address: "Business Unit\n1 Example Boulevard\nMilton Keynes"
  telephone: 01632 960 100
  invited: { name: Nora Blake, email: nora.blake@example.org, telephone: 01632 960 001 }
  organisations:
    - { agency: education, name: Tansy Park Academy (fictional) }
    - { agency: general-practice, name: Willow Bridge Surgery (fictional) }
    - { agency: other-organisations, name: Harbourlight Care (fictional) }
    - { agency: childrens-homes, name: Fernhill Fostering (fictional) }
  people:
    - { id: grace-adeyemi, name: Grace Adeyemi, agency: mkcc, posts: [mk-together-team] }
    - { id: martin-ellery, name: Martin Ellery, agency: mkcc, posts: [mk-together-team] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: mkcc, posts: [safeguarding-scrutineer] }
    - { id: helen-marsh, name: Helen Marsh, agency: mkcc, posts: [director-children] }
    - { id: david-oyelaran, name: David Oyelaran, agency: mkcc, posts: [director-adults] }
    - { id: ruth-kessler, name: Ruth Kessler, agency: mkcc, posts: [safeguarding-and-quality] }
    - { id: martin-hale, name: Martin Hale, agency: mkcc, posts: [mkcc-chief-executive] }
    - { id: nadia-farooq, name: Nadia Farooq, agency: mkcc, posts: [csp-chair] }
    - { id: susan-bright, name: Susan Bright, agency: icb, posts: [icb-chief-nurse], seats: [review-group/health, mktsp/health] }
    - { id: owen-pritchard, name: Owen Pritchard, agency: icb, posts: [icb-lead-children] }
    - { id: leila-haddad, name: Leila Haddad, agency: icb, posts: [icb-chief-executive] }
    - { id: tom-ferris, name: Tom Ferris, agency: tvp, posts: [detective-chief-inspector], seats: [review-group/police] }
    - { id: karen-shaw, name: Karen Shaw, agency: tvp, posts: [chief-superintendent], seats: [mktsp/police] }
    - { id: james-mbeki, name: James Mbeki, agency: tvp, posts: [chief-constable] }
    - { id: priya-nair, name: Priya Nair, agency: mkuh, posts: [mkuh-head-of-safeguarding], seats: [review-group/hospital, mktsp/hospital] }
    - { id: colin-west, name: Colin West, agency: cnwl, seats: [review-group/mental-health, mktsp/mental-health] }
    - { id: fiona-garrick, name: Fiona Garrick, agency: icb, posts: [icb-director-nursing], seats: [assurance/health] }
    - { id: leon-baptiste, name: Leon Baptiste, agency: tvp, seats: [delivery/police, assurance/police] }
    - { id: amara-quinn, name: Amara Quinn, agency: mkcc, seats: [delivery/council-adults, assurance/council-adults] }
    - { id: dev-sandhu, name: Dev Sandhu, agency: icb, seats: [delivery/health] }
    - { id: nina-calloway, name: Nina Calloway, agency: org-1, listed as: Tansy Park Academy (fictional) }
    - { id: sunil-mehra, name: Sunil Mehra, agency: org-2, listed as: Willow Bridge Surgery (fictional) }
    - { id: gareth-lowe, name: Gareth Lowe, agency: tvp, posts: [police-area-commander] }
    - { id: anita-desai, name: Anita Desai, agency: mkcc, seats: [csp/council] }
    - { id: fergus-bell, name: Fergus Bell, agency: icb, seats: [csp/health] }
    - { id: joanne-tranter, name: Joanne Tranter, agency: bucks-fire, seats: [csp/fire] }
    - { id: kwame-boateng, name: Kwame Boateng, agency: probation, seats: [csp/probation] }
    - { id: hazel-morton, name: Hazel Morton, agency: mkcc, seats: [review-group/council-adults] }
    - { id: miriam-aldous, name: Miriam Aldous, listed as: Independent Reviewer }
    - { id: judith-penrose, name: Judith Penrose, listed as: Independent Reviewer }
    - { id: petra-wynne, name: Petra Wynne, agency: org-3, listed as: Harbourlight Care (fictional) }

- partnership: dudley
  address: "Business Unit\n2 Example Street\nDudley"
  telephone: 01632 960 092
  invited: { name: Colette Rudge, email: colette.rudge@example.org, telephone: 01632 960 002 }
  organisations:
    - { agency: education, name: Furnace Hill Primary School (fictional) }
    - { agency: voluntary-sector, name: Brackenfield Support (fictional) }
  people:
    - { id: angela-dunn, name: Angela Dunn, agency: dudley-council, posts: [business-manager] }
    - { id: sunita-bains, name: Sunita Bains, agency: dudley-council, posts: [business-manager] }
    - { id: robert-okafor, name: Robert Okafor, agency: dudley-council, posts: [partnership-chair] }
    - { id: marie-lennox, name: Marie Lennox, agency: dudley-council, seats: [rapid-review-meeting/local-authority, childrens-group/members, dspp-executive/members] }
    - { id: farah-aziz, name: Farah Aziz, agency: icb, seats: [rapid-review-meeting/health, sar-panel/members, childrens-group/members] }
    - { id: neil-carver, name: Neil Carver, agency: icb, deputises for: [rapid-review-meeting/health, sar-panel/members] }
    - { id: jo-stanton, name: Jo Stanton, agency: west-midlands-police, seats: [rapid-review-meeting/police, sar-panel/members, childrens-group/members] }
    - { id: peter-lowe, name: Peter Lowe, agency: education, seats: [rapid-review-meeting/others, childrens-group/members] }
    - { id: denise-harper, name: Denise Harper, agency: dudley-council, posts: [sar-panel-chair], seats: [sar-panel/members, sar-committee/members, adults-board/members] }
    - { id: malik-rowe, name: Malik Rowe, agency: dudley-council, posts: [quality-assurance-chair], seats: [quality-assurance-group/members, adults-board/members] }
    - { id: tessa-crane, name: Tessa Crane, agency: dudley-council, posts: [learning-coordinator], seats: [quality-assurance-group/members, learning-group/members] }
    - { id: graham-vale, name: Graham Vale, agency: icb, seats: [sar-committee/members, adults-board/members, dspp-executive/members] }
    - { id: yasmin-holt, name: Yasmin Holt, agency: west-midlands-police, seats: [sar-committee/members, adults-board/members, dspp-executive/members] }
    - { id: edwin-marsh, name: Edwin Marsh, agency: voluntary-sector, posts: [sar-reviewer] }
    - { id: celia-norris, name: Celia Norris, listed as: Independent Reviewer }

- partnership: stockport
  address: "Safeguarding Children Unit\n3 Example Square\nStockport"
  telephone: 01632 960 093
  invited: { name: Idris Hallam, email: idris.hallam@example.org, telephone: 01632 960 003 }
  organisations:
    - { agency: voluntary-sector, name: Goytside Family Support (fictional) }
  people:
    - { id: fiona-grant, name: Fiona Grant, agency: safeguarding-children-unit, posts: [head-of-safeguarding], seats: [learning-and-improvement-panel/safeguarding-unit] }
    - { id: ben-yardley, name: Ben Yardley, agency: safeguarding-children-unit, posts: [board-administrator] }
    - { id: chloe-benson, name: Chloe Benson, agency: safeguarding-children-unit, posts: [performance-manager] }
    - { id: paul-ashdown, name: Paul Ashdown, agency: childrens-social-care, posts: [service-director], seats: [learning-and-improvement-panel/social-care] }
    - { id: judith-mayer, name: Judith Mayer, agency: safeguarding-children-unit, posts: [board-chair] }
    - { id: alan-dixon, name: Alan Dixon, agency: police-service, seats: [learning-and-improvement-panel/police] }
    - { id: sadia-rahman, name: Sadia Rahman, agency: education-service, seats: [learning-and-improvement-panel/education] }
    - { id: lucy-hartley, name: Lucy Hartley, agency: health-services, seats: [learning-and-improvement-panel/health] }

- partnership: kent
  address: "Partnership Team\n4 Example Road\nMaidstone"
  telephone: 01632 960 094
  invited: { name: Wendy Sorrell, email: wendy.sorrell@example.org, telephone: 01632 960 004 }
  organisations:
    - { agency: education, name: Hopfield Primary School (fictional) }
    - { agency: general-practice, name: Oast Lane Surgery (fictional) }
    - { agency: community-health, name: Saltmarsh Care (fictional) }
  people:
    - { id: diane-whitlock, name: Diane Whitlock, agency: county-council, posts: [partnership-manager] }
    - { id: colm-rafferty, name: Colm Rafferty, agency: county-council, posts: [partnership-manager] }
    - { id: imran-qureshi, name: Imran Qureshi, agency: county-council, posts: [partnership-scrutineer] }
    - { id: steven-barnes, name: Steven Barnes, agency: county-council, posts: [board-chair] }
    - { id: amara-cole, name: Amara Cole, agency: county-council, posts: [director-integrated, practice-review-contact] }
    - { id: gareth-pugh, name: Gareth Pugh, agency: kent-police, posts: [detective-superintendent] }
    - { id: hannah-frost, name: Hannah Frost, agency: kent-police, posts: [detective-chief-inspector, practice-review-contact] }
    - { id: samuel-osei, name: Samuel Osei, agency: icb, posts: [designated-doctor] }
    - { id: rachel-tan, name: Rachel Tan, agency: icb, posts: [designated-nurse, practice-review-contact] }
    - { id: joanna-reeve, name: Joanna Reeve, agency: org-1, listed as: Hopfield Primary School (fictional) }
