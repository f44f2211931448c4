package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;

/**
 * Orders the tasks of one review, and queues the duties that have no due date.
 *
 * <p>A decision can open a dozen such duties at once. Their owner is given one at a time from each
 * {@link Strand}, so that a slow one does not hide unrelated work. The rest can still be done from
 * the case.
 *
 * @param unitPosts the ids of the business unit's posts
 * @param paused whether a task is contact with a family who must not be approached
 */
record TaskQueue(
    ReviewStatus review, ReviewProgress progress, Set<String> unitPosts, Predicate<Task> paused) {

  /** A line of work. */
  private enum Strand {
    STAGES,
    /** Contact with the family and practitioners. */
    PEOPLE,
    OTHER,
    /** Contact that is paused, which must not hide the work with practitioners. */
    PAUSED
  }

  private record Line(String owner, Strand strand) {}

  List<Task> arrange(List<Task> tasks) {
    List<Task> sorted = new NoticeBatch(review, tasks.stream().sorted(order()).toList()).merged();
    Map<Line, List<Task>> lines =
        sorted.stream().filter(this::canWait).collect(Collectors.groupingBy(this::line));
    return sorted.stream()
        .map(task -> canWait(task) ? inLine(task, lines.getOrDefault(line(task), List.of())) : task)
        .toList();
  }

  private static Task inLine(Task task, List<Task> line) {
    boolean first = line.indexOf(task) == 0;
    return first
        ? task.neededBy(firstNeed(task, line)).ranked(new Task.Rank(0, false, line.size() - 1))
        : task.ranked(new Task.Rank(0, true, 0));
  }

  /** A list shows only the first of a line, which must therefore sort with the most pressing. */
  private static Optional<Task.Need> firstNeed(Task first, List<Task> line) {
    Stream<Task.Need> behind =
        line.stream()
            .flatMap(task -> task.timing().need().stream())
            .map(need -> new Task.Need(need.before(), 0));
    return Stream.concat(first.timing().need().stream(), behind)
        .min(Comparator.comparing(Task.Need::sortsAt));
  }

  private boolean canWait(Task task) {
    return task.dueBefore().isEmpty()
        && !task.rank().queued()
        && !StatutoryNotices.of(review.type()).includes(task.step())
        && task.timing().from().isEmpty()
        && review
            .type()
            .step(task.step())
            .filter(step -> PackTask.isForBookedMeeting(step, review))
            .isEmpty()
        && Set.of(Task.Kind.DO, Task.Kind.CHASE, Task.Kind.REQUEST_RETURNS).contains(task.kind());
  }

  /**
   * Agencies need all the time they can get, and diaries fill up, so those tasks come first. Work
   * that is not ready comes last.
   */
  private Comparator<Task> order() {
    return Comparator.comparing(new TaskInputs(review)::areMissing)
        .thenComparing(
            task -> !(task.kind() == Task.Kind.REQUEST_RETURNS && progress.outcome().isEmpty()))
        .thenComparing(
            task ->
                !((task.kind() == Task.Kind.BOOK || task.kind() == Task.Kind.BOOK_AHEAD)
                    && task.dueBefore().isPresent()))
        .thenComparingInt(task -> progress.stageIndex(task.step()))
        .thenComparing(task -> task.dueBefore().orElse(Instant.MAX))
        .thenComparing(this::strand)
        .thenComparingLong(task -> strand(task) == Strand.OTHER ? openedBy(task) : 0);
  }

  /** Returns the sequence number of the entry that opened the task's step. */
  private long openedBy(Task task) {
    return review.type().step(task.step()).stream()
        .flatMap(step -> step.guard().prerequisites())
        .flatMap(after -> review.step(after.step()).flatMap(StepStatus::sequence).stream())
        .max(Comparator.naturalOrder())
        .orElse(0L);
  }

  private Line line(Task task) {
    boolean onlyPost =
        unitPosts.size() == 1
            && task.owner()
                .code()
                .equals(new Owner.HolderOf(unitPosts.iterator().next(), "").code());
    return new Line(onlyPost ? TaskOwner.BUSINESS_UNIT.code() : task.owner().code(), strand(task));
  }

  private Strand strand(Task task) {
    if (paused.test(task)) {
      return Strand.PAUSED;
    }
    StepStatus status = review.step(task.step()).orElseThrow();
    if (status.step().items().concernsContacts()) {
      return Strand.PEOPLE;
    }
    return progress.isInStage(status) ? Strand.STAGES : Strand.OTHER;
  }
}
