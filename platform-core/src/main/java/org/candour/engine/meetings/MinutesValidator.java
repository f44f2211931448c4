package org.candour.engine.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.MinutesStatus.Submission;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/** Validates sending minutes, confirming them and sending them back. */
record MinutesValidator(
    BodyFile bodyFile,
    MeetingStatus meeting,
    Authority authority,
    Proposal proposal,
    ValidationResult judgement) {

  void validateSent(MinutesSent minutesSent) {
    if (!authority.isBusinessUnit(proposal.by().person())) {
      judgement.addViolation(
          Reason.authority("Minutes are written and sent by the business unit.")
              .withRemedy("Tell the business unit what is missing in them."));
    }
    if (!meeting.attended()) {
      judgement.addViolation(
          Reason.integrity("meeting", "Nobody is recorded as having been at this meeting.")
              .withRemedy("Record first who was there."));
    } else if (!new MinutesConfirmers(bodyFile, meeting)
        .at(proposal.now())
        .contains(minutesSent.chair())) {
      judgement.addViolation(
          Reason.integrity("chair", "That person does not confirm the minutes of this meeting.")
              .withRemedy("They go to whoever chaired it."));
    }
    minutesSent
        .answers()
        .forEach(
            (part, text) ->
                narrative(part, "What is written here")
                    .validate(text)
                    .ifPresent(judgement::addViolation));
  }

  void validateResponse(MinutesAnswered minutesAnswered) {
    PersonId by = proposal.by().person();
    Optional<Submission> waiting =
        MinutesStatus.in(meeting.meeting(), bodyFile.journal()).waiting();
    if (waiting.isEmpty()) {
      judgement.addViolation(
          Reason.integrity("place", "No minutes of this meeting wait to be confirmed."));
    } else if (!waiting.get().chair().equals(by)) {
      judgement.addViolation(
          Reason.authority("These minutes are for somebody else to confirm.")
              .withRemedy("They were sent to whoever chaired the meeting."));
    } else if (waiting.get().place() != minutesAnswered.place()) {
      judgement.addViolation(
          Reason.integrity("place", "These minutes were sent again after you opened them.")
              .withRemedy("Read them as they are now, then answer."));
    }
    Value reason =
        minutesAnswered.answers().getOrDefault(MinutesAnswered.REASON, new Value.NotKnown());
    if (!minutesAnswered.confirmed()
        && !(reason instanceof Value.Text text && !text.text().isBlank())) {
      judgement.addViolation(
          Reason.input(MinutesAnswered.REASON, "Say what is to be changed in the minutes."));
    } else {
      narrative(MinutesAnswered.REASON, "What is to be changed")
          .validate(reason)
          .ifPresent(judgement::addViolation);
    }
  }

  private static Field narrative(String id, String label) {
    return new Field(id, label, Optional.empty(), FieldKind.NARRATIVE, List.of(), true);
  }
}
