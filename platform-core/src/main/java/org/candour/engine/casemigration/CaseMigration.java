package org.candour.engine.casemigration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * A proposed migration of a case to another framework version. Past entries are not validated
 * again. Open work is recalculated under the new version, with rules, reviews and steps matched by
 * id.
 *
 * @param now the case's current assessment
 * @param to the target version
 */
public record CaseMigration(CaseFile caseFile, Assessment now, Framework to) {

  /** Returns the event that records the migration. */
  public CaseMigrated entry() {
    return new CaseMigrated(to.version(), ids(open()), true);
  }

  private static Set<String> ids(Stream<ReviewStatus> reviews) {
    Set<String> ids = new TreeSet<>();
    reviews.forEach(review -> ids.add(review.review()));
    return ids;
  }

  /** Returns the reviews with outstanding steps. Finished reviews stay on their version. */
  private Stream<ReviewStatus> open() {
    return now.reviews().stream().filter(CaseMigration::isOpen);
  }

  private static boolean isOpen(ReviewStatus review) {
    return !review.isFinished();
  }

  /** Returns the reasons that block the migration, regardless of the caller. */
  public List<Reason> blockingReasons() {
    if (now.closure().isPresent()) {
      return List.of(now.closure().get().reason());
    }
    if (isOver()) {
      return List.of(
          Reason.integrity("version", "This case has no outstanding tasks.")
              .withRemedy("It stays on the policy version that it ended under."));
    }
    if (isOnTargetVersion()) {
      return List.of(
          Reason.integrity("version", "This case already follows version " + to.version() + "."));
    }
    List<Reason> against = new ArrayList<>();
    open()
        .filter(review -> review.version() > to.version())
        .map(this::downgradeReason)
        .forEach(against::add);
    PendingDecisions pending = new PendingDecisions(caseFile, now);
    Stream.concat(open(), now.caseDuties().stream())
        .forEach(review -> against.addAll(pending.in(review)));
    open().forEach(review -> against.addAll(missingFromTarget(review)));
    open()
        .forEach(
            review ->
                to.pathway(review.type().id())
                    .ifPresent(
                        type ->
                            against.addAll(
                                new WithdrawnRequests(review, Optional.of(type), to).reasons())));
    now.caseDuties()
        .ifPresent(
            duties -> against.addAll(new WithdrawnRequests(duties, to.ofCase(), to).reasons()));
    return List.copyOf(against);
  }

  /**
   * Returns whether there is nothing to migrate, because the case already uses the version or has
   * ended.
   */
  public boolean isUnnecessary() {
    return now.closure().isPresent() || isOver() || isOnTargetVersion();
  }

  private boolean isOver() {
    return open().findAny().isEmpty() && now.caseDuties().filter(CaseMigration::isOpen).isEmpty();
  }

  /** Returns whether all open work already uses the target version. */
  private boolean isOnTargetVersion() {
    return open().allMatch(review -> review.version() == to.version())
        && (caseVersion() == to.version() || (now.caseDuties().isEmpty() && to.ofCase().isEmpty()));
  }

  /** Returns the version used for the case's own duties, even if it has none. */
  private int caseVersion() {
    Optional<Integer> version =
        caseFile
            .journal()
            .asOf(now.knownAt())
            .active()
            .flatMap(known -> version(known.entry()).stream())
            .reduce((first, later) -> later);
    return version.orElse(0);
  }

  private static Optional<Integer> version(JournalEntry entry) {
    if (entry.event() instanceof CaseMigrated version) {
      return Optional.of(version.version());
    }
    return entry.event() instanceof CaseOpened
        ? Optional.of(entry.metadata().framework())
        : Optional.empty();
  }

  private Reason downgradeReason(ReviewStatus review) {
    return Reason.integrity(
            "version",
            "“"
                + review.type().name()
                + "” follows version "
                + review.version()
                + ", which is newer than version "
                + to.version()
                + ".")
        .withRemedy("A case cannot move to an earlier version. Select a later one.");
  }

  /** Returns whether a step is complete, so that its outcome is carried over. */
  static boolean isTaken(StepStatus status) {
    return status.state() == StepStatus.State.MET && status.outcome().isPresent();
  }

  /**
   * Finds what a review relies on that the target version lacks: its type, or the outcome of one of
   * its steps. The review could not continue under that version.
   */
  private List<Reason> missingFromTarget(ReviewStatus review) {
    Optional<ReviewType> type = Optional.ofNullable(to.reviews().get(review.type().id()));
    return type.isEmpty()
        ? List.of(
            Reason.integrity(
                    "version",
                    "Version "
                        + to.version()
                        + " no longer includes “"
                        + review.type().name()
                        + "”.")
                .withRemedy("Keep the case on its current version until it ends."))
        : review.steps().stream().flatMap(step -> outcomeNotIn(type.get(), step).stream()).toList();
  }

  private Optional<Reason> outcomeNotIn(ReviewType type, StepStatus status) {
    return status
        .outcome()
        .filter(outcome -> isTaken(status) && StepGraph.outcomeIds(status.step()).contains(outcome))
        .filter(
            outcome ->
                type.step(status.step().id())
                    .map(s -> !StepGraph.outcomeIds(s).contains(outcome))
                    .orElse(false))
        .map(outcome -> missingOutcome(status));
  }

  private Reason missingOutcome(StepStatus status) {
    return Reason.integrity(
            "version",
            "“"
                + status.inForce().step().name()
                + "” had the outcome “"
                + status.outcomeLabel().orElse("")
                + "”, which version "
                + to.version()
                + " no longer includes.")
        .withRemedy(
            "Keep the case on its current version until it ends, or put that outcome back"
                + " in the policy.");
  }
}
