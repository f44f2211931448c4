package org.candour.engine.participants;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The groups that meet about a review without having to decide anything, and the guests who join
 * them for this case alone.
 */
public record ReviewPanels(CaseFile caseFile, ReviewStatus review) {

  /** Whether a meeting would complete the duty now, for the first time or again. */
  public static boolean canMeet(ReviewStatus review, StepStatus duty) {
    return groupOf(duty.step()).isPresent()
        && (duty.state() == StepStatus.State.OPEN
            || (duty.state() == StepStatus.State.MET
                && duty.step().isRepeatableMeeting()
                && !review.isFinished()));
  }

  /** Returns the ids of the groups that can meet about any review of the case now. */
  public static List<String> ableToMeet(Assessment assessment) {
    return assessment.reviews().stream()
        .flatMap(review -> review.steps().stream().filter(duty -> canMeet(review, duty)))
        .flatMap(duty -> groupOf(duty.step()).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns a group's guests at a time: those for whom the business unit requested access, while
   * that access lasts. Later changes do not alter who was a guest at an earlier meeting.
   */
  public List<PersonId> guestsOf(String body, EventTime when) {
    return isPanelOf(review.type(), body)
        ? AccessRecord.of(caseFile.journal().asOf(when.last())).panelGuestsOn(when.day()).stream()
            .filter(person -> !caseFile.appointments().heldBy(person, when.day()).isEmpty())
            .toList()
        : List.of();
  }

  /** Whether a group is the panel of a type of review, and so can have guests. */
  public static boolean isPanelOf(ReviewType type, String body) {
    return type.steps().stream().anyMatch(step -> groupOf(step).equals(Optional.of(body)));
  }

  private static Optional<String> groupOf(Step step) {
    return step instanceof Step.Obligation duty ? duty.metByMeetingOf() : Optional.empty();
  }
}
