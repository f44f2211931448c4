package org.candour.engine.meetings;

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
    ValidationResult result) {

  void validateSent(MinutesSent minutesSent) {
    if (!authority.isBusinessUnit(proposal.by().person())) {
      result.addViolation(
          Reason.authority("Only the business unit can write and send minutes.")
              .withRemedy("Tell the business unit what needs to be added."));
    }
    if (!meeting.attended()) {
      result.addViolation(
          Reason.integrity("meeting", "No attendance has been recorded for this meeting.")
              .withRemedy("Record attendance first."));
    } else if (!new MinutesConfirmers(bodyFile, meeting)
        .withStandIns(proposal.now())
        .contains(minutesSent.chair())) {
      result.addViolation(MinutesConfirmers.refusal());
    }
    minutesSent
        .texts()
        .forEach(
            (part, text) ->
                narrative(part, "Text of the minutes")
                    .validate(text)
                    .ifPresent(result::addViolation));
  }

  void validateResponse(MinutesAnswered minutesAnswered) {
    PersonId by = proposal.by().person();
    Optional<Submission> waiting =
        MinutesStatus.in(meeting.meeting(), bodyFile.journal()).waiting();
    if (waiting.isEmpty()) {
      result.addViolation(
          Reason.integrity("place", "This meeting has no minutes awaiting confirmation."));
    } else if (!waiting.get().chair().equals(by)) {
      result.addViolation(
          Reason.authority("You cannot confirm these minutes.")
              .withRemedy("They were sent to the person who chaired the meeting."));
    } else if (waiting.get().sequence() != minutesAnswered.sequence()) {
      result.addViolation(
          Reason.integrity("place", "These minutes have been updated since you opened them.")
              .withRemedy("Read the latest version before you respond."));
    }
    Value reason =
        minutesAnswered.answers().getOrDefault(MinutesAnswered.REASON, new Value.NotKnown());
    if (!minutesAnswered.confirmed()
        && !(reason instanceof Value.Text text && !text.text().isBlank())) {
      result.addViolation(
          Reason.input(MinutesAnswered.REASON, "Enter what needs to change in the minutes."));
    } else {
      narrative(MinutesAnswered.REASON, "Changes needed")
          .validate(reason)
          .ifPresent(result::addViolation);
    }
  }

  private static Field narrative(String id, String label) {
    return Field.ofPersonal(id, label, FieldKind.NARRATIVE);
  }
}
