package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered.Answer;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.decisions.BodyDecisionValidator;
import org.candour.engine.decisions.CorrectedSitting;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a response to the record of a meeting, which must come from a recorded attendee. An
 * entry recorded by a member is confirmed by that meeting's chair or by the business unit, never by
 * its own author.
 */
record MeetingRecordResponseValidator(
    MeetingRecordAnswered response,
    CaseContext context,
    CaseFile caseFile,
    ValidationResult result) {
  void validate() {
    Journal journal = caseFile.journal().asOf(context.assessment().knownAt());
    Optional<KnownEntry> entry =
        journal.find(response.sequence()).filter(found -> !found.withdrawn());
    Optional<Sitting> sitting = entry.flatMap(k -> k.event().basedOnSitting());
    if (context.reported()) {
      result.addViolation(Reason.integrity("basis", "You cannot record this for another person."));
    }
    if (sitting.isEmpty()) {
      result.addViolation(
          Reason.integrity("place", "That entry is not a meeting record in this case.")
              .withRemedy("Select an entry that was recorded at a meeting."));
    } else if (response.answer() == Answer.CONFIRMED) {
      validateConfirmation(entry.get(), sitting.get(), journal);
    } else {
      validateAttendeeResponse(sitting.get(), journal);
    }
  }

  private PersonId person() {
    return context.proposal().by().person();
  }

  private void validateAttendeeResponse(Sitting sitting, Journal journal) {
    if (sitting.present().stream().noneMatch(attendee -> attendee.person().equals(person()))) {
      result.addViolation(
          Reason.authority("You are not recorded as attending that meeting.")
              .withRemedy("If you attended, ask the business unit to correct the attendance."));
    }
    if (previousResponse(journal).filter(before -> before == response.answer()).isPresent()) {
      result.addViolation(Reason.integrity("answer", "You have already given this response."));
    }
  }

  private Optional<Answer> previousResponse(Journal journal) {
    return journal
        .active()
        .filter(k -> k.entry().metadata().by().person().equals(person()))
        .filter(
            k ->
                k.event() instanceof MeetingRecordAnswered recordAnswered
                    && recordAnswered.sequence() == response.sequence())
        .map(k -> ((MeetingRecordAnswered) k.event()).answer())
        .reduce((a, b) -> b);
  }

  private void validateConfirmation(KnownEntry entry, Sitting sitting, Journal journal) {
    boolean own = entry.entry().metadata().by().person().equals(person());
    if (own || !(context.isBusinessUnit() || sitting.chair().equals(Optional.of(person())))) {
      result.addViolation(
          Reason.authority(
                  own
                      ? "You recorded this, so another person must confirm it."
                      : "Only the meeting’s chair or the business unit can confirm this.")
              .withRemedy("Ask the meeting’s chair or the business unit to confirm it."));
    }
    if (!entry.awaitsConfirmation()) {
      result.addViolation(
          Reason.integrity(
                  "place",
                  entry.hasEffect()
                      ? "This has already taken effect."
                      : "This cannot be confirmed because the procedure was not followed.")
              .withRemedy("Check the case for its current status."));
    } else {
      if (!Challenges.in(context.caseFile(), context.assessment()).blocking().isEmpty()) {
        result.note(
            Optional.empty(),
            "A scrutineer’s challenge was still unanswered when this was confirmed.");
      }
      requireStillOpen(entry);
      requireStillValid(entry, CorrectedSitting.of(entry, sitting, journal));
    }
  }

  private Optional<StepStatus> step(KnownEntry entry) {
    return ReviewStepKey.from(entry.event())
        .flatMap(key -> context.assessment().step(key.review(), key.step()));
  }

  /** The step may have been decided differently in the meantime. */
  private void requireStillOpen(KnownEntry entry) {
    step(entry)
        .filter(step -> step.state() == StepStatus.State.MET)
        .filter(step -> step.sequence().filter(sequence -> sequence > entry.sequence()).isPresent())
        .ifPresent(step -> result.addViolation(DecisionValidator.alreadyDecided(step)));
  }

  /** The attendance may have been corrected since. */
  private void requireStillValid(KnownEntry entry, Sitting sitting) {
    step(entry)
        .filter(step -> step.step() instanceof Step.Decision)
        .ifPresent(
            step ->
                OpenFindings.body(step, entry, context.assessment().facts())
                    .ifPresent(
                        body ->
                            new BodyDecisionValidator(
                                    context.framework(),
                                    context.assessment().facts(),
                                    entry.happened().day(),
                                    step.step(),
                                    body,
                                    step.escalationPosition(),
                                    result)
                                .validate(Optional.of(sitting))));
  }
}
