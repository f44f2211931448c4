package org.candour.application.common.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.progress.CaseProgress;
import org.candour.application.common.store.progress.OpenTaskRow;
import org.candour.application.common.store.progress.OpenTaskRow.Kind;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewProgressRow;
import org.candour.application.common.store.progress.ReviewProgressRow.Phase;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.ReviewTimeliness;
import org.candour.engine.progress.StatutoryClock;

/** Derives the progress projection of a case from its assessment. */
public record ProgressProjector(Assessment assessment) {
  /** The width of the text columns, in characters. */
  private static final int MAX_TEXT = 200;

  private static final Instant NO_DUE_DATE = Instant.parse("2999-01-01T00:00:00Z");

  /** Replaces the stored progress of a case's reviews and its open tasks. */
  public void write(Store.Tx tx, PartnershipId partnership, CaseRow row) {
    CaseProgress progress = project();
    ProgressRepository repository = tx.repository(ProgressRepository.class);
    repository.replaceReviews(partnership, row, progress.reviews());
    repository.replaceTasks(partnership, row.id(), progress.tasks());
  }

  /** Projects every review and open task. */
  public CaseProgress project() {
    List<PendingTask> pending = PendingTask.in(assessment);
    List<ReviewProgressRow> reviews = new ArrayList<>();
    List<OpenTaskRow> tasks = new ArrayList<>();
    for (ReviewStatus review : assessment.all()) {
      ReviewProgress progress = ReviewProgress.of(review, assessment.about());
      List<OpenTaskRow> open = tasks(review, progress, pending);
      tasks.addAll(open);
      if (!review.type().isOfCase() && !review.type().isMatter()) {
        reviews.add(row(review, progress, open));
      }
    }
    return new CaseProgress(reviews, tasks);
  }

  private static ReviewProgressRow row(
      ReviewStatus review, ReviewProgress progress, List<OpenTaskRow> tasks) {
    Phase phase = phase(review, progress);
    Optional<ClockSnapshot> clock = progress.clock().map(ClockSnapshot::of);
    Optional<StepStatus> returns = latestRequest(review, progress);
    return new ReviewProgressRow(
        review.review(),
        review.type().id(),
        phase,
        Stream.concat(
                clock.map(ClockSnapshot::dueBefore).stream(),
                tasks.stream().flatMap(task -> task.dueAt().stream()))
            .min(Comparator.naturalOrder())
            .orElse(NO_DUE_DATE),
        fit(progress.currentStage().map(ReviewStage::name).orElse("")),
        progress.outcome().map(ReviewOutcome::option).orElse(""),
        fit(progress.outcome().map(ReviewOutcome::label).orElse("")),
        returns.map(step -> step.agencies().size()).orElse(0),
        returns.map(step -> step.byAgency().size()).orElse(0),
        clock.map(ProgressProjector::fit),
        ReviewTimeliness.of(review, progress),
        fit(progress.phase().orElse("")));
  }

  private static Phase phase(ReviewStatus review, ReviewProgress progress) {
    if (review.steps().stream().allMatch(StepStatus::isDone)) {
      return Phase.COMPLETED;
    }
    boolean initial =
        progress
            .clock()
            .map(clock -> clock.unit() != StatutoryClock.Unit.MONTH)
            .orElse(progress.outcome().isEmpty());
    return initial ? Phase.INITIAL : Phase.FOLLOW_UP;
  }

  /**
   * Returns the first request that agencies are still answering, or else the last one made. As on
   * the case overview, a step outside the stages does not count once the review is decided.
   */
  private static Optional<StepStatus> latestRequest(ReviewStatus review, ReviewProgress progress) {
    List<StepStatus> requests =
        review.steps().stream()
            .filter(step -> review.type().asksForReturn(step.step()))
            .filter(step -> progress.outcome().isEmpty() || progress.isInStage(step))
            .filter(
                step ->
                    step.state() == StepStatus.State.OPEN
                        ? !step.agencies().isEmpty()
                        : !step.byAgency().isEmpty())
            .toList();
    return requests.stream()
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .findFirst()
        .or(() -> requests.stream().reduce((earlier, later) -> later));
  }

  private List<OpenTaskRow> tasks(
      ReviewStatus review, ReviewProgress progress, List<PendingTask> pending) {
    List<OpenTaskRow> rows = new ArrayList<>();
    int priority = 0;
    for (ReviewProgress.Task task : progress.tasks()) {
      StepStatus step = task.status();
      String id = step.step().id();
      if (step.step().owner() instanceof Owner.EachInvolvedAgency && step.agencies().isEmpty()) {
        rows.add(
            new OpenTaskRow(
                review.review(),
                id,
                JournalWriter.UNIT,
                Kind.OTHER,
                priority,
                "Request agency returns",
                Optional.empty(),
                false,
                review.waitingSince(step.step(), JournalWriter.UNIT)));
      }
      Set<String> owners = new HashSet<>();
      for (PendingTask owed : pending) {
        if (owed.review().equals(review.review())
            && owed.step().equals(id)
            && owners.add(owed.owner().code())) {
          rows.add(row(review, owed, task, priority));
        }
      }
      priority++;
    }
    return rows;
  }

  private OpenTaskRow row(
      ReviewStatus review, PendingTask owed, ReviewProgress.Task task, int priority) {
    Kind kind = kind(review, owed, task.status().step());
    Optional<StepDeadline> deadline =
        task.status().step().owner() instanceof Owner.ByAgency
            ? task.status().due().stream()
                .filter(due -> due.isOpen() && due.responsibleParty().equals(owed.owner().code()))
                .min(StepDeadline.SOONEST)
            : task.deadline();
    return new OpenTaskRow(
        owed.review(),
        owed.step(),
        owed.owner().code(),
        kind,
        priority,
        fit(task.name()),
        deadline.flatMap(StepDeadline::dueBefore),
        deadline.filter(StepDeadline::target).isPresent(),
        review.waitingSince(task.status().step(), owed.owner().code()));
  }

  private Kind kind(ReviewStatus review, PendingTask owed, Step step) {
    if (review.type().asksForReturn(step)) {
      return Kind.RETURN;
    }
    if (owed.atMeeting(assessment)) {
      return Kind.MEETING;
    }
    return step instanceof Step.Obligation ? Kind.OTHER : Kind.APPROVAL;
  }

  private static ClockSnapshot fit(ClockSnapshot clock) {
    return new ClockSnapshot(
        fit(clock.caption()),
        clock.start(),
        clock.dueBefore(),
        clock.unit(),
        clock.length(),
        clock.target(),
        clock.countsClosures());
  }

  private static String fit(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT - 1)) + "…";
  }
}
