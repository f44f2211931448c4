package org.candour.engine.decisions;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered.Answer;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds meeting records that are in doubt: awaiting confirmation, or disputed by a recorded
 * attendee. The findings name no one.
 */
public record DisputedMeetingRecords(Journal journal) {
  public Stream<Attention> all(Predicate<KnownEntry> doneSince) {
    return journal.known().stream()
        .filter(known -> known.event().basedOnSitting().isPresent() && !known.withdrawn())
        .flatMap(
            known ->
                Stream.concat(
                        known.awaitsConfirmation()
                            ? Stream.of(awaitingConfirmation())
                            : Stream.empty(),
                        objections(known))
                    .filter(reason -> !known.awaitsConfirmation() || !doneSince.test(known))
                    .map(reason -> new Attention(known.sequence(), reason)));
  }

  private static Reason awaitingConfirmation() {
    return Reason.integrity(
            "entry",
            "A member recorded this meeting’s decision. It takes effect when the meeting’s"
                + " chair or the business unit confirms it.")
        .withRemedy("Confirm it, or record what was decided.");
  }

  /** Builds the reasons from each attendee's latest response. */
  private Stream<Reason> objections(KnownEntry known) {
    Map<PersonId, Answer> last = new HashMap<>();
    journal
        .active()
        .forEach(
            k -> {
              if (k.event() instanceof MeetingRecordAnswered recordAnswered
                  && recordAnswered.sequence() == known.sequence()) {
                last.put(k.entry().metadata().by().person(), recordAnswered.answer());
              }
            });
    return Stream.of(Answer.NOT_THERE, Answer.VOTED_OTHERWISE)
        .flatMap(answer -> reason(answer, last.values().stream().filter(answer::equals).count()));
  }

  private static Stream<Reason> reason(Answer answer, long people) {
    if (people == 0) {
      return Stream.empty();
    }
    String objectors = Plural.choose(people, "One person", people + " people");
    String message =
        objectors
            + " recorded as attending this meeting "
            + Plural.choose(people, "says", "say")
            + (answer == Answer.NOT_THERE
                ? " that they did not attend."
                : " that they voted differently.");
    return Stream.of(
        Reason.integrity("entry", message)
            .withRemedy("Check with them, then correct the attendance or the decision."));
  }
}
