package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * One step in the list of a case's tasks and dates.
 *
 * @param href where the reader does it; empty if they cannot
 * @param due its due date, or else the work that needs it; may be empty
 * @param deadlines how its dates were calculated
 * @param waitsFor why it cannot start yet, or what completes it
 */
public record StepRow(
    String name,
    String href,
    String owner,
    String due,
    DueLabel tag,
    List<StepActions.Action> actions,
    List<DeadlineView> deadlines,
    List<String> waitsFor) {

  /**
   * Makes a step's row.
   *
   * @param set the target that the business unit has set for it, if the user reads its review
   */
  static StepRow of(
      CaseView view, ReviewStatus review, StepStatus status, Optional<LocalDate> set) {
    Instant now = view.assessment().about();
    Optional<LocalDate> target = set.or(() -> targetOfTask(view, review, status));
    List<StepDeadline> open =
        status.due().stream()
            .filter(StepDeadline::isOpen)
            .sorted(
                Comparator.comparing((StepDeadline due) -> due.dueBefore().isEmpty())
                    .thenComparing(StepDeadline::target)
                    .thenComparing(StepDeadline.SOONEST))
            .toList();
    Optional<StepDeadline> first =
        open.stream().findFirst().filter(due -> due.dueBefore().isPresent());
    StepActions actions = new StepActions(view, review, status);
    Optional<StepStatus> completedBy =
        status.step().doneWith().filter(other -> !status.isDone()).flatMap(review::step);
    if (completedBy.isPresent()) {
      return new StepRow(
          status.step().name(),
          "",
          owner(view, status, open),
          first.map(due -> DeadlineView.day(due, now)).orElse(""),
          first
              .filter(due -> due.state() == StepDeadline.State.OVERDUE)
              .map(due -> DueLabel.of(due, now))
              .orElse(DueLabel.plain("Date only")),
          actions.extensions(),
          DeadlineView.merge(open.stream().map(due -> DeadlineView.of(due, now)).toList()),
          List.of("It is completed when “" + completedBy.get().step().name() + "” is recorded."));
    }
    return new StepRow(
        status.state() == StepStatus.State.WITH_LADDER
            ? "Settle the disagreement: " + status.step().name()
            : status.step().taskName()
                + SubjectView.about(status, view).map(". "::concat).orElse(""),
        actions.url().orElse(""),
        owner(view, status, open),
        first
            .map(due -> DeadlineView.day(due, now))
            .or(() -> target.map(day -> "Target: " + CaseDates.brief(day, LondonTime.dayOf(now))))
            .or(() -> dateOfTask(view, review, status))
            .orElse(""),
        pending(view, review, status)
            .or(
                () ->
                    opening(view, review, status)
                        .filter(task -> first.isEmpty())
                        .map(
                            task ->
                                DueLabel.listed(
                                    task.dueBefore().orElseThrow(), task.isOverdue(now), now)))
            .orElseGet(
                () -> {
                  DueLabel tag =
                      target
                          .map(day -> DueLabel.listed(LondonTime.endOf(day), false, now))
                          .orElseGet(() -> tag(status, first, now));
                  return isPaused(view, status) ? tag.paused() : tag;
                }),
        actions.others(),
        first.isEmpty()
            ? List.of()
            : DeadlineView.merge(open.stream().map(due -> DeadlineView.of(due, now)).toList()),
        status.waitsFor().stream().map(Reason::message).toList());
  }

  /** Someone who reads only their own part of the review has the target from their task. */
  private static Optional<LocalDate> targetOfTask(
      CaseView view, ReviewStatus review, StepStatus status) {
    return tasks(view, review, status).stream()
        .filter(task -> task.timing().due().filter(Task.Due::isSetByUnit).isPresent())
        .flatMap(task -> task.lastDay().stream())
        .findFirst();
  }

  /** Dates a step that has no deadline by its task, or else by the work that needs it. */
  private static Optional<String> dateOfTask(
      CaseView view, ReviewStatus review, StepStatus status) {
    if (status.isDone()) {
      return Optional.empty();
    }
    Instant now = view.assessment().about();
    List<Task> tasks = tasks(view, review, status);
    return opening(view, review, status)
        .flatMap(Task::lastDay)
        .map(day -> CaseDates.brief(day, LondonTime.dayOf(now)))
        .or(
            () ->
                tasks.stream()
                    .flatMap(task -> task.timing().need().stream())
                    .min(Comparator.comparing(Task.Need::sortsAt))
                    .map(need -> DueLabel.needed(need, now))
                    .or(() -> DueLabel.needed(view, review, status.step().id()))
                    .map(DueLabel::text));
  }

  /** The task of opening the next review takes its date from that review. */
  private static Optional<Task> opening(CaseView view, ReviewStatus review, StepStatus status) {
    return tasks(view, review, status).stream()
        .filter(task -> status.step().opens().isPresent() && task.dueBefore().isPresent())
        .findFirst();
  }

  private static List<Task> tasks(CaseView view, ReviewStatus review, StepStatus status) {
    return view.tasks().stream()
        .map(VisibleTask::task)
        .filter(
            task -> task.review().equals(review.review()) && task.step().equals(status.step().id()))
        .toList();
  }

  /** Returns what a step's tasks say that its own state does not. */
  private static Optional<DueLabel> pending(CaseView view, ReviewStatus review, StepStatus status) {
    List<Task> tasks = tasks(view, review, status);
    if (status.isDone()
        && status.step().signsOffDocument()
        && tasks.stream()
            .anyMatch(
                task -> task.kind() == Task.Kind.APPROVE || task.kind() == Task.Kind.RECHECK)) {
      return Optional.of(DueLabel.attention("Later version waiting"));
    }
    return tasks.stream()
        .filter(
            task ->
                task.kind() == Task.Kind.CHECK_DELIVERY && task.isAhead(view.assessment().about()))
        .findFirst()
        .map(task -> DueLabel.plain("Being sent"))
        .or(
            () ->
                AwaitedOwners.of(view, review.review(), status.step().id())
                    .map(text -> DueLabel.plain(text)));
  }

  private static boolean isPaused(CaseView view, StepStatus status) {
    return status.state() == StepStatus.State.OPEN
        && ContactPause.covers(status.step())
        && view.contactPause().isPresent();
  }

  private static String owner(CaseView view, StepStatus status, List<StepDeadline> open) {
    List<String> parties =
        open.stream()
            .map(due -> DeadlineView.responsibleParty(due, due.responsiblePartyName()))
            .distinct()
            .toList();
    return Sentence.capitalise(
        parties.isEmpty()
            ? status
                .original()
                .takenBy(view.assessment().facts())
                .orElse(status.step().owner())
                .name()
            : Sentence.and(parties));
  }

  private static DueLabel tag(StepStatus status, Optional<StepDeadline> deadline, Instant now) {
    if (status.isDone()) {
      return DueLabel.done("Completed");
    }
    return deadline
        // The date has a column of its own, so the status repeats it only when it is near.
        .filter(due -> due.state() != StepDeadline.State.OPEN || !DueLabel.of(due, now).isPlain())
        .map(due -> DueLabel.of(due, now))
        .or(
            () ->
                status
                    .planned()
                    .map(
                        when ->
                            DueLabel.plain(
                                "For " + CaseDates.brief(when.day(), LondonTime.dayOf(now)))))
        .orElse(DueLabel.plain(status.byAgency().isEmpty() ? "Not started" : "In progress"));
  }

  boolean hasLinks() {
    return !href.isEmpty() || !actions.isEmpty();
  }
}
