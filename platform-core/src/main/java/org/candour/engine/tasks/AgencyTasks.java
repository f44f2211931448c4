package org.candour.engine.tasks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ReviewOutcome;

/** Derives the tasks of a step that each agency answers: requesting, answering and chasing. */
record AgencyTasks(CaseFile caseFile, ReviewStatus review, StepStatus status) {

  /** How long an agency is left to respond to a chase, in working days. */
  private static final int DAYS_AFTER_CHASE = 2;

  List<Task> all(List<PendingTask> owed) {
    TaskFactory factory = new TaskFactory(review, status);
    boolean isReturn = review.type().asksForReturn(status.step());
    if (status.agencies().isEmpty()) {
      return review.openRequestFor(status.step().id()).isPresent()
          ? List.of()
          : List.of(request(factory, isReturn));
    }
    List<Task> answers =
        owed.stream()
            .map(PendingTask::owner)
            .distinct()
            .map(
                agency ->
                    factory.task(
                        isReturn ? Task.Kind.RETURN : Task.Kind.REPLY,
                        TaskOwner.of(agency),
                        status.step().taskName(),
                        status.due().stream()
                            .filter(due -> due.responsibleParty().equals(agency.code()))
                            .toList()))
            .toList();
    List<Task> tasks = new ArrayList<>(answers.stream().filter(this::isAsked).toList());
    if (tasks.size() < answers.size() && !review.type().isOfCase()) {
      tasks.add(
          factory.task(
              Task.Kind.CHASE,
              TaskOwner.BUSINESS_UNIT,
              "Ask agencies to confirm: " + status.step().name(),
              List.of()));
    } else if (!review.type().isOfCase()) {
      chase(factory, answers, isReturn).ifPresent(tasks::add);
    }
    return tasks;
  }

  private Task request(TaskFactory factory, boolean isReturn) {
    boolean first = isReturn && ReviewOutcome.of(review).isEmpty();
    return factory.task(
        Task.Kind.REQUEST_RETURNS,
        TaskOwner.BUSINESS_UNIT,
        first ? "Request agency returns" : "Select agencies: " + status.step().name(),
        List.of());
  }

  /**
   * A side duty with no due date reaches an agency only once the business unit has asked for it.
   * Until then the agency would have neither a date nor an explanation.
   */
  private boolean isAsked(Task answer) {
    return answer.kind() == Task.Kind.RETURN
        || answer.dueBefore().isPresent()
        || status.step().labels().stage().isPresent()
        || review.type().isOfCase()
        || requestsTo(answer).findAny().isPresent();
  }

  private Optional<Task> chase(TaskFactory factory, List<Task> answers, boolean isReturn) {
    List<Task> dated =
        answers.stream().filter(task -> task.dueBefore().isPresent() && !task.isTarget()).toList();
    String name =
        isReturn ? "Chase the overdue returns" : "Chase agencies: " + status.step().name();
    return dated.stream()
        .map(this::chaseFrom)
        .min(Comparator.naturalOrder())
        .map(
            from ->
                factory
                    .task(
                        Task.Kind.CHASE,
                        TaskOwner.BUSINESS_UNIT,
                        isReturn && dated.size() == 1
                            ? "Chase " + dated.get(0).owner().name()
                            : name)
                    .notBefore(Optional.of(from)));
  }

  /** An answer is chased once it is overdue, and again when a chase has had no effect. */
  private Instant chaseFrom(Task answer) {
    Instant due = answer.dueBefore().orElseThrow();
    return requestsTo(answer)
        .filter(asked -> !asked.isBefore(due))
        .max(Comparator.naturalOrder())
        .map(
            chased ->
                LondonTime.endOf(
                    caseFile.calendar().after(LondonTime.dayOf(chased), DAYS_AFTER_CHASE)))
        .orElse(due);
  }

  private Stream<Instant> requestsTo(Task answer) {
    return caseFile
        .journal()
        .activeEntries(AgencyEvent.AgenciesAsked.class)
        .filter(
            known ->
                known.event() instanceof AgencyEvent.AgenciesAsked asked
                    && asked.review().equals(answer.review())
                    && asked.step().equals(answer.step())
                    && answer.owner().agency().filter(asked.agencies()::contains).isPresent())
        .map(known -> known.entry().metadata().recorded());
  }
}
