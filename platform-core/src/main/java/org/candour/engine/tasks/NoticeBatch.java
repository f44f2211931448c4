package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.contacts.ContactPause;

/**
 * The notices that one owner has to send because of the same decision. They are one task, done on
 * one page, although each is still recorded as its own step.
 *
 * @param tasks the tasks among which to look
 */
public record NoticeBatch(ReviewStatus review, List<Task> tasks) {
  /** Returns the notices that go with this task, including itself. Empty if it is not one. */
  public List<Task> with(Task task) {
    Optional<Long> decision = decision(task);
    return decision.isEmpty()
        ? List.of()
        : tasks.stream()
            .filter(other -> other.owner().equals(task.owner()) && decision(other).equals(decision))
            .toList();
  }

  /** Returns the tasks, with each batch queued behind its most urgent notice. */
  List<Task> merged() {
    return tasks.stream().map(this::merge).toList();
  }

  private Task merge(Task task) {
    List<Task> batch = with(task);
    if (batch.size() < 2) {
      return task;
    }
    Task first =
        Collections.min(
            batch,
            Comparator.comparing((Task each) -> each.isTarget() || each.dueBefore().isEmpty())
                .thenComparing(each -> each.dueBefore().orElse(Instant.MAX)));
    return task.equals(first)
        ? new Task(
            task.review(),
            task.step(),
            task.kind(),
            task.owner(),
            task.name() + ", and " + Plural.count(batch.size() - 1, "other notice"),
            task.timing(),
            task.rank())
        : task.ranked(new Task.Rank(0, true, 0));
  }

  /** Returns the sequence number of the decision or endorsement that opened a plain notice. */
  private Optional<Long> decision(Task task) {
    if (task.kind() != Task.Kind.DO
        || task.timing().from().isPresent()
        || !task.review().equals(review.review())) {
      return Optional.empty();
    }
    return review.type().step(task.step()).filter(this::isPlainNotice).stream()
        .flatMap(step -> step.guard().prerequisites())
        .flatMap(after -> review.step(after.step()).stream())
        .filter(earlier -> !(earlier.step() instanceof Step.Obligation))
        .flatMap(earlier -> earlier.sequence().stream())
        .max(Comparator.naturalOrder());
  }

  /** Whether telling its recipients is all that a step involves. */
  private boolean isPlainNotice(Step step) {
    return step instanceof Step.Obligation duty
        && !duty.recipients().isEmpty()
        && !ContactPause.covers(duty)
        && duty.owner() instanceof Owner.HolderOf
        && duty.answers().isEmpty()
        && duty.askedQuestions().isEmpty()
        && duty.recurrence().isEmpty()
        && duty.items().forEach().isEmpty()
        && duty.items().makes().isEmpty()
        && !duty.items().reportsOnActions()
        && duty.appoints().isEmpty()
        && duty.opens().isEmpty()
        && duty.completion().meetingTask().isEmpty()
        && PublicationRules.of(duty).isEmpty()
        && !review.type().isMatter()
        && review.type().report().filter(report -> report.sentAt().contains(duty.id())).isEmpty();
  }
}
