package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateTask;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.OwedTask;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * Says how far a review has got, and what it is waiting for.
 *
 * @param tasks those of its tasks that can be done now, and that the reader may know of
 */
record ReviewProgressWords(
    Framework framework, ReviewSummary review, List<Task> tasks, LocalDate day) {

  /** Such as "4 months". Empty if it has its decision, or is not one that makes a decision. */
  static Optional<String> timeUndecided(Framework framework, ReviewSummary review, LocalDate day) {
    return framework
        .pathway(review.type())
        .filter(
            type -> review.countsAsReferral() && review.isRunning() && review.decision().isEmpty())
        .filter(type -> !PastReviewSummariser.outcomes(type).isEmpty())
        .map(type -> SummaryLine.time(review.referred(), day));
  }

  Optional<String> timeUndecided() {
    return timeUndecided(framework, review, day);
  }

  /** Returns the duty to send the outcome, if that is what its overdue time limit still needs. */
  Optional<Step.Obligation> unsent(LateItem item) {
    if (review.decision().isEmpty()
        || review.limit().filter(limit -> limit.isOverdue(day)).isEmpty()) {
      return Optional.empty();
    }
    return framework.pathway(review.type()).stream()
        .flatMap(type -> FirstLimit.stepsOf(type).stream())
        .filter(step -> item.tasks().stream().anyMatch(task -> task.name().equals(step.taskName())))
        .filter(Step.Obligation.class::isInstance)
        .map(Step.Obligation.class::cast)
        .filter(duty -> !duty.recipients().isEmpty())
        .findFirst();
  }

  /**
   * Returns the oldest task, among those that are furthest behind. A decision waits for its returns
   * before anything else.
   */
  Optional<Task> next(LateItem item) {
    LateItem.Standing worst = item.lead().standing();
    boolean undecided = timeUndecided().isPresent();
    return tasks.stream()
        .min(
            Comparator.comparing((Task task) -> !(undecided && task.kind() == Task.Kind.RETURN))
                .thenComparing(
                    task -> listed(task, item).filter(late -> late.standing() == worst).isEmpty())
                .thenComparing(task -> listed(task, item).isEmpty())
                .thenComparing(this::readySince)
                .thenComparing(task -> task.rank().position()));
  }

  /** Returns what is overdue under a national rule, apart from the review's own time limits. */
  List<LateTask> missedNationalDuties(LateItem item) {
    Set<String> national =
        Stream.concat(framework.ofCase().stream(), framework.pathway(review.type()).stream())
            .flatMap(
                type ->
                    type.steps().stream().filter(step -> !FirstLimit.stepsOf(type).contains(step)))
            .filter(step -> step.limits().stream().anyMatch(limit -> limit.rule().national()))
            .map(Step::taskName)
            .collect(Collectors.toSet());
    return item.tasks().stream()
        .filter(task -> task.standing() == LateItem.Standing.OVERDUE && !task.ofReview())
        .filter(task -> national.contains(task.name()))
        .toList();
  }

  /** Whether the next task is among the late ones. */
  boolean isNextLate(LateItem item) {
    return next(item).flatMap(task -> listed(task, item)).isPresent();
  }

  /** Whether the task that is named as the next one is this late one. */
  boolean isNext(LateTask late, LateItem item) {
    return next(item).flatMap(task -> listed(task, item)).filter(late::equals).isPresent();
  }

  /** Returns a sentence about the task that a duty is waiting for, if that is another task. */
  String holdingUp(Step.Obligation duty, LateItem item) {
    return next(item).filter(task -> !task.step().equals(duty.id())).map(this::sentence).orElse("");
  }

  ReviewProgressWords onlyListedIn(LateItem item) {
    return new ReviewProgressWords(
        framework,
        review,
        tasks.stream().filter(task -> listed(task, item).isPresent()).toList(),
        day);
  }

  /** A review does not wait for an agency that the request never reached. */
  ReviewProgressWords withoutUnreached(LateItem item) {
    Set<String> late = item.tasks().stream().map(LateTask::name).collect(Collectors.toSet());
    Predicate<Task> unreached =
        task ->
            task.kind() == Task.Kind.RETURN
                && late.contains(OwedTask.addContactFor(owner(task).nameIn(framework)));
    return new ReviewProgressWords(
        framework, review, tasks.stream().filter(unreached.negate()).toList(), day);
  }

  private Optional<LateTask> listed(Task task, LateItem item) {
    Set<String> names =
        Stream.concat(Stream.of(task.name()), step(task).map(Step::taskName).stream())
            .collect(Collectors.toSet());
    return item.tasks().stream().filter(late -> names.contains(late.name())).findFirst();
  }

  /** Returns a whole sentence about a task. */
  String sentence(Task task) {
    if (task.kind().isForAgency()) {
      return "It is waiting " + forAgencies(task);
    }
    return forOwner(task)
        .map(words -> "It has waited " + timeWaited(task) + " " + words)
        .orElseGet(() -> "Next: " + name(task) + " (" + owner(task).nameIn(framework) + ").");
  }

  String timeWaited(Task task) {
    return SummaryLine.time(readySince(task), day);
  }

  /** A promise is waited for from its date, because its step is open from the referral. */
  private LocalDate readySince(Task task) {
    LocalDate arose =
        step(task)
            .filter(step -> step.items().isFor(StepItems.ForEach.PROMISE))
            .flatMap(step -> task.lastDay())
            .filter(promised -> promised.isBefore(day))
            .orElse(task.timing().since());

    return task.timing().from().map(LondonTime::dayOf).filter(arose::isBefore).orElse(arose);
  }

  /** Such as "for the partners to commission a reviewer." Empty if it is not an instruction. */
  Optional<String> forOwner(Task task) {
    if (task.kind().isForAgency()) {
      return Optional.of(forAgencies(task));
    }
    if (othersStep(task).filter(step -> step.owner() instanceof Owner.Outside).isPresent()) {
      return Optional.of(
          "for " + owner(task).inSentence(framework) + ", and no answer is recorded.");
    }

    boolean unnamed =
        step(task)
            .filter(step -> step.labels().task().isEmpty() && step.name().equals(name(task)))
            .isPresent();
    return unnamed
        ? Optional.empty()
        : Optional.of(
            "for "
                + owner(task).inSentence(framework)
                + " to "
                + Sentence.withFullStop(Sentence.uncapitalise(name(task))));
  }

  private String forAgencies(Task task) {
    long agencies = tasks.stream().filter(task::isSameWorkAs).count();
    boolean returns = task.kind() == Task.Kind.RETURN;
    return agencies > 1
        ? "for " + (returns ? "returns" : "replies") + " from " + agencies + " agencies."
        : "for a "
            + (returns ? "return" : "reply")
            + " from "
            + owner(task).inSentence(framework)
            + ".";
  }

  private String name(Task task) {
    String name = othersStep(task).map(Step::taskName).orElse(task.name());
    return step(task)
        .filter(step -> step.taskName().equals(name))
        .map(step -> nameOf(framework, review, step))
        .orElse(name);
  }

  /** Returns what an outstanding step asks for, which differs if its decision was sent back. */
  static String nameOf(Framework framework, ReviewSummary review, Step step) {
    return framework
            .pathway(review.type())
            .filter(type -> review.isToDecideAgain(type, step))
            .isPresent()
        ? "Decide again"
        : step.taskName();
  }

  private OwedTask.Party owner(Task task) {
    return othersStep(task)
        .map(step -> OwedTask.Party.of(step.owner()))
        .orElseGet(() -> OwedTask.Party.of(task.owner()));
  }

  /** The business unit books a group's step, and records anyone's, but their owner owes it. */
  private Optional<Step> othersStep(Task task) {
    return step(task)
        .filter(
            step ->
                step.owner() instanceof Owner.OfBody
                    ? isForMeeting(task) || task.name().equals(step.taskName())
                    : task.owner().isBusinessUnit() && task.name().equals(step.taskName()));
  }

  private static boolean isForMeeting(Task task) {
    return task.kind() == Task.Kind.BOOK
        || task.kind() == Task.Kind.DECIDE_AT_MEETING
        || task.kind() == Task.Kind.APPROVE;
  }

  private Optional<Step> step(Task task) {
    boolean ofCase = task.review().equals(ReviewType.OF_CASE);
    return (ofCase ? framework.ofCase() : framework.pathway(review.type()))
        .filter(type -> task.kind().isStep() && (ofCase || task.review().equals(review.review())))
        .flatMap(type -> type.step(task.step()));
  }
}
