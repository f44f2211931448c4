package org.candour.engine.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.validation.KnownEntry;

/**
 * A dated deadline that has yet to be met. All its text comes from the framework.
 *
 * @param review the review that answers for it; empty if the case has none
 * @param owner the code of the responsible party
 * @param first its date before any extension
 * @param missed the first date that its agency missed before it was given more time
 * @param dueBefore the first instant that counts as late
 * @param ofReview whether it is the time limit of the review as a whole
 */
public record OpenDeadline(
    String review,
    String step,
    String task,
    String owner,
    LocalDate first,
    Optional<LocalDate> missed,
    Instant dueBefore,
    boolean target,
    boolean ofReview) {

  /** Its current date binds. Only an agency's own can replace one that was {@link #missed}. */
  public DueDates dates() {
    LocalDate due = LondonTime.lastDay(dueBefore);
    return new DueDates(first, due, due);
  }

  public boolean hasPassed(Instant now) {
    return !now.isBefore(dueBefore);
  }

  /** Returns those of a case. Its first review answers for the duties of the case itself. */
  static List<OpenDeadline> in(Assessment assessment, List<KnownEntry> entries) {
    String firstReview =
        assessment.reviews().stream().map(ReviewStatus::review).findFirst().orElse("");
    List<OpenDeadline> open = new ArrayList<>();
    for (ReviewStatus review : assessment.all()) {
      boolean ofCase = review.review().equals(ReviewType.OF_CASE);
      Optional<StepDeadline> clock =
          ofCase
              ? Optional.empty()
              : ReviewProgress.of(review, assessment.about()).clock().map(StatutoryClock::deadline);
      // A clock runs on after its longest step, until its other steps are done too.
      Stream.concat(review.due().stream().filter(StepDeadline::isOpen), clock.stream())
          .filter(due -> due.dueBefore().isPresent())
          .map(
              due ->
                  new OpenDeadline(
                      ofCase ? firstReview : review.review(),
                      due.step(),
                      due.stepName(),
                      due.responsibleParty(),
                      Stream.concat(
                              Stream.of(firstDate(due, entries)), due.basis().missed().stream())
                          .min(Comparator.naturalOrder())
                          .orElseThrow(),
                      due.basis().missed(),
                      due.dueBefore().orElseThrow(),
                      due.target(),
                      clock.filter(due::equals).isPresent()))
          .distinct()
          .forEach(open::add);
    }
    assessment.workList().stream()
        .filter(Assessment.WorkListItem::referral)
        .map(item -> LondonTime.dayOf(item.since()))
        .forEach(
            day ->
                open.add(
                    new OpenDeadline(
                        firstReview,
                        "",
                        "Check the referral",
                        "",
                        day,
                        Optional.empty(),
                        LondonTime.endOf(day),
                        false,
                        false)));
    return open;
  }

  /** Where the policy leaves the date to the case, the first one that was set is the original. */
  private static LocalDate firstDate(StepDeadline due, List<KnownEntry> entries) {
    LocalDate current = due.day().orElseThrow();
    return due.extendedFrom()
        .or(
            () ->
                entries.stream()
                    .map(KnownEntry::event)
                    .filter(ProgressEvent.Extended.class::isInstance)
                    .map(ProgressEvent.Extended.class::cast)
                    .filter(
                        set ->
                            due.calculation().isEmpty()
                                && set.review().equals(due.review())
                                && set.step().equals(due.step())
                                && set.rule().equals(due.rule().id().value()))
                    .map(ProgressEvent.Extended::until)
                    .findFirst())
        .filter(current::isAfter)
        .orElse(current);
  }
}
