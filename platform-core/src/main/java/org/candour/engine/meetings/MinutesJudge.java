package org.candour.engine.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.meetings.MinutesStanding.Sent;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Happening.MinutesAnswered;
import org.candour.journal.Happening.MinutesSent;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/** Validates sending minutes, confirming them and sending them back. */
record MinutesJudge(
    BodyFile bodyFile,
    MeetingStanding meeting,
    Authority authority,
    Proposal proposal,
    Judgement judgement) {

  void sent(MinutesSent it) {
    if (!authority.runs(proposal.by().person())) {
      judgement.against(
          Reason.authority("Minutes are written and sent by the business unit.")
              .toMend("Tell the business unit what is missing in them."));
    }
    if (!meeting.attended()) {
      judgement.against(
          Reason.integrity("meeting", "Nobody is recorded as having been at this meeting.")
              .toMend("Record first who was there."));
    } else if (!new Confirmers(bodyFile, meeting).at(proposal.now()).contains(it.chair())) {
      judgement.against(
          Reason.integrity("chair", "That person does not confirm the minutes of this meeting.")
              .toMend("They go to whoever chaired it."));
    }
    it.answers()
        .forEach(
            (part, text) ->
                narrative(part, "What is written here")
                    .wrongWith(text)
                    .ifPresent(judgement::against));
  }

  void answered(MinutesAnswered it) {
    PersonId by = proposal.by().person();
    Optional<Sent> waiting = MinutesStanding.in(meeting.meeting(), bodyFile.journal()).waiting();
    if (waiting.isEmpty()) {
      judgement.against(
          Reason.integrity("place", "No minutes of this meeting wait to be confirmed."));
    } else if (!waiting.get().chair().equals(by)) {
      judgement.against(
          Reason.authority("These minutes are for somebody else to confirm.")
              .toMend("They were sent to whoever chaired the meeting."));
    } else if (waiting.get().place() != it.place()) {
      judgement.against(
          Reason.integrity("place", "These minutes were sent again after you opened them.")
              .toMend("Read them as they are now, then answer."));
    }
    Value reason = it.answers().getOrDefault(MinutesAnswered.REASON, new Value.NotKnown());
    if (!it.confirmed() && !(reason instanceof Value.Text text && !text.text().isBlank())) {
      judgement.against(
          Reason.input(MinutesAnswered.REASON, "Say what is to be changed in the minutes."));
    } else {
      narrative(MinutesAnswered.REASON, "What is to be changed")
          .wrongWith(reason)
          .ifPresent(judgement::against);
    }
  }

  private static Field narrative(String id, String label) {
    return new Field(id, label, Optional.empty(), FieldKind.NARRATIVE, List.of(), true);
  }
}
