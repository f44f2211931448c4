package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.TimeLimitCalculator.Anchored;
import org.candour.engine.assessment.TimeLimitCalculator.CalculatedLimit;

/**
 * The requests that agencies still had to answer when a review moved to another version. Each stays
 * open, with the dates that the agency was given, until its step is reopened.
 *
 * @param before the review just before the move; empty if no request is kept
 * @param move the sequence number of the move
 */
public record SentRequests(Optional<ReviewStatus> before, long move) {
  public static final SentRequests NONE = new SentRequests(Optional.empty(), 0);

  /** A limit, and the date that it gave an agency before any extension. */
  record Given(TimeLimit limit, CalculatedLimit calculated) {}

  public static SentRequests keptBy(VersionMove move) {
    return move.move().event() instanceof CaseMigrationEvent.CaseMigrated moved
            && moved.keepsRequests()
        ? new SentRequests(Optional.of(move.before()), move.move().sequence())
        : NONE;
  }

  /** Returns the deadlines of the agencies that have been asked for a step, and still owe it. */
  public static List<StepDeadline> awaited(StepStatus status) {
    return status.state() == StepStatus.State.OPEN
            && status.step().owner() instanceof Owner.ByAgency
            && status.step().recurrence().isEmpty()
        ? status.due().stream()
            .filter(
                due ->
                    due.isOpen() && due.agency().isPresent() && due.basis().requested().isPresent())
            .toList()
        : List.of();
  }

  private List<StepDeadline> of(Step step, ReviewJournalIndex review) {
    return before.isEmpty() || review.reopenedAt(step.id()) > move
        ? List.of()
        : before.get().step(step.id()).map(SentRequests::awaited).orElse(List.of());
  }

  boolean includes(Step step, ReviewJournalIndex review) {
    return !of(step, review).isEmpty();
  }

  /** Returns when an agency was asked, if that was before the move. */
  Optional<Anchored> requested(Step step, ReviewJournalIndex review, String agency) {
    return of(step, review).stream()
        .filter(due -> due.agency().equals(Optional.of(agency)))
        .findFirst()
        .map(
            due ->
                new Anchored(
                    new OnDate(due.basis().requested().orElseThrow()),
                    due.basis().anchorSequence()));
  }

  /** Returns what each agency that had a date was given, with targets last. */
  Map<String, List<Given>> dates(Step step, ReviewJournalIndex review) {
    List<StepDeadline> sent = of(step, review);
    if (sent.isEmpty()) {
      return Map.of();
    }
    return sent.stream()
        .filter(due -> due.dueBefore().isPresent())
        .sorted(Comparator.comparing(StepDeadline::target).thenComparing(StepDeadline.SOONEST))
        .collect(
            Collectors.groupingBy(
                due -> due.agency().orElseThrow(),
                Collectors.mapping(
                    due -> new Given(limitOf(due, before), calculation(due)),
                    Collectors.toList())));
  }

  /** An earlier move may have kept the limit of a version before that one. */
  private static TimeLimit limitOf(StepDeadline due, Optional<ReviewStatus> review) {
    if (review.isEmpty()) {
      return new TimeLimit(
          due.rule(), new TimeLimitShape.SetByCase(""), due.target(), Optional.empty());
    }
    return review.get().type().step(due.step()).stream()
        .flatMap(step -> step.limits().stream())
        .filter(
            limit -> limit.rule().id().equals(due.rule().id()) && limit.target() == due.target())
        .findFirst()
        // Each clock of a limit is counted again for display, and may need a step that has gone.
        .map(
            limit ->
                new TimeLimit(
                    due.rule(),
                    limit.shape() instanceof TimeLimitShape.Earliest several
                        ? several.of().get(0)
                        : limit.shape(),
                    limit.target(),
                    limit.extension()))
        .orElseGet(() -> limitOf(due, review.get().former().map(FormerVersion::review)));
  }

  private static CalculatedLimit calculation(StepDeadline due) {
    StepDeadline.Basis basis = due.basis();
    String message = due.message();
    int original = message.indexOf(StepDeadline.ORIGINAL);
    String own =
        original < 0 ? message : message.substring(original + StepDeadline.ORIGINAL.length());
    return new CalculatedLimit(
        basis.opens(),
        basis.calculation(),
        basis.blackoutDays(),
        basis.missed().map(day -> own.replace(" " + StepDeadline.missedText(day), "")).orElse(own),
        basis.anchorSequence());
  }
}
