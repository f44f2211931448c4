# The cards on the demo's first page. DemoPromises checks that each person has the work that their card describes.

- role: Business manager
  partnership: mk-together
  person: grace-adeyemi
  picture: clocks
  waiting: has several live reviews. One has just begun, and another needs one more return before its panel meets.
- role: School safeguarding lead
  partnership: kent
  person: joanna-reeve
  picture: request
  waiting: has been asked what her school knows about a family. She can reply on her phone.
- role: Review panel member
  partnership: mk-together
  person: owen-pritchard
  picture: chronology
  waiting: has a pack, a genogram and a chronology from 4 organisations to read before the panel meets.
- role: Rapid review chair
  partnership: dudley
  person: marie-lennox
  picture: report
  waiting: has a rapid review report to sign off before it goes to the national Panel.
- role: Board chair
  partnership: stockport
  person: judith-mayer
  picture: decision
  waiting: has received a recommendation for a Serious Case Review, and must make the decision.
- role: Independent scrutineer
  partnership: mk-together
  person: imran-qureshi
  picture: comparison
  waiting: has a panel's recommendation to agree or challenge, and can compare his 4 partnerships.
- role: Independent reviewer
  partnership: mk-together
  person: miriam-aldous
  picture: reviewer
  waiting: has been appointed to one review. She has its returns to read and a written request to answer.
