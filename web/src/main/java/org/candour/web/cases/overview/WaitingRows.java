package org.candour.web.cases.overview;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.commission.Commission;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.DueLabel;
import org.candour.web.work.waiting.WaitingLine;
import org.candour.web.work.waiting.WaitingRow;

/**
 * Builds "Waiting for others" for a reader outside the business unit. Owners of the same task share
 * a row.
 */
record WaitingRows(CaseView view) {

  private record Shared(String review, String step, String part, String what, DueLabel due) {}

  /** Returns the rows in the order of their first tasks. */
  List<WaitingRow> of(List<Task> tasks) {
    Map<Shared, List<Task>> groups = new LinkedHashMap<>();
    for (Task task : tasks) {
      boolean named = task.kind() != Task.Kind.COMMENT && name(task).isPresent();
      Shared shared =
          new Shared(
              task.review(),
              task.step(),
              named ? task.owner().label() : "",
              what(task),
              OverviewTask.due(task, view));
      groups.computeIfAbsent(shared, same -> new ArrayList<>()).add(task);
    }
    return groups.entrySet().stream().map(group -> row(group.getKey(), group.getValue())).toList();
  }

  private String what(Task task) {
    String name = task.kind() == Task.Kind.RECORD_REPLY ? WaitingLine.OUTSIDE_REPLY : task.label();
    return name + SubjectView.about(task, view).map(". "::concat).orElse("");
  }

  private WaitingRow row(Shared shared, List<Task> tasks) {
    return new WaitingRow(
        Sentence.and(tasks.stream().map(this::who).distinct().sorted().toList()),
        shared.part(),
        "",
        List.of(),
        List.of(
            new WaitingLine(
                shared.what(), shared.due().text().isEmpty() ? waited(tasks) : shared.due())),
        List.of());
  }

  private DueLabel waited(List<Task> tasks) {
    LocalDate since = Collections.min(tasks.stream().map(task -> task.timing().since()).toList());
    return DueLabel.undated(Optional.empty(), since, view.assessment().about());
  }

  private String who(Task task) {
    return name(task).orElse(task.owner().label());
  }

  private Optional<String> name(Task task) {
    return isReviewers(task)
        ? Optional.of(Sentence.and(Commission.in(view.history(), task.review()).reviewerNames()))
            .filter(names -> !names.isEmpty())
        : person(task).map(person -> view.names().get(person.value()));
  }

  private Optional<PersonId> person(Task task) {
    return task.owner().isPerson()
        ? view.names().keySet().stream().map(PersonId::new).filter(task.owner()::is).findFirst()
        : Optional.empty();
  }

  private boolean isReviewers(Task task) {
    return view.assessment()
        .review(task.review())
        .flatMap(review -> review.type().appointingStep())
        .flatMap(Step.Obligation::appoints)
        .filter(post -> new Owner.HolderOf(post, post).code().equals(task.owner().code()))
        .isPresent();
  }
}
