# The cards on the demo's first page. DemoPromises checks that each person has the work that their card describes.
# "opens" is a path, or inquorate-meeting for the meeting in that file. Other cards open the person's home page.

- role: Business manager
  partnership: mk-together
  person: grace-adeyemi
  picture: clocks
  waiting: has several live reviews. One has just begun, and another needs one more return before its panel meets.
- role: Meeting administrator
  partnership: dudley
  person: sunita-bains
  picture: quorum
  opens: inquorate-meeting
  waiting: is in a meeting that the police have yet to join. Select “Record the decision” to see it refused, with the rule.
- role: Independent scrutineer
  partnership: mk-together
  person: imran-qureshi
  picture: comparison
  opens: /scrutiny
  waiting: "compares his 4 partnerships. Select “Audit these cases: No further action” to start a joint audit. For MK Together, select “Scrutiny exercise” as the type of audit."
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
  waiting: must decide whether to hold a Serious Case Review. Stockport's procedure dates from 2014, before these were replaced.
- role: Independent reviewer
  partnership: mk-together
  person: miriam-aldous
  picture: reviewer
  waiting: has been appointed to one review. She has its returns to read and a written request to answer.
