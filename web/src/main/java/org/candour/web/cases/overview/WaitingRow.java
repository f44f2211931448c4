package org.candour.web.cases.overview;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.commission.Commission;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.DueLabel;

/**
 * Something that another person owes, under "Waiting for others".
 *
 * @param part what a named person is in the case, such as "Reviewer"; otherwise empty
 */
public record WaitingRow(String who, String part, String what, DueLabel due) {

  /** Returns the rows, most urgent first. Owners of the same task share a row. */
  static List<WaitingRow> of(List<Task> tasks, CaseView view) {
    Map<WaitingRow, List<String>> owners = new LinkedHashMap<>();
    for (Task task : tasks) {
      Optional<String> person = person(task, view);
      WaitingRow row =
          new WaitingRow(
              "",
              person
                  .filter(name -> task.kind() != Task.Kind.COMMENT)
                  .map(name -> task.owner().label())
                  .orElse(""),
              task.name(),
              OverviewTask.due(task, view));
      owners
          .computeIfAbsent(row, same -> new ArrayList<>())
          .add(person.orElse(task.owner().label()));
    }
    return owners.entrySet().stream()
        .map(entry -> entry.getKey().owedBy(entry.getValue()))
        .toList();
  }

  private WaitingRow owedBy(List<String> names) {
    return new WaitingRow(
        Sentence.and(names.stream().distinct().sorted().toList()), part, what, due);
  }

  private static Optional<String> person(Task task, CaseView view) {
    if (task.owner().isPerson()) {
      return view.names().entrySet().stream()
          .filter(entry -> task.owner().is(new PersonId(entry.getKey())))
          .map(Map.Entry::getValue)
          .findFirst();
    }
    boolean ofReviewer =
        view.assessment()
            .review(task.review())
            .flatMap(review -> review.type().appointingStep())
            .flatMap(Step.Obligation::appoints)
            .filter(post -> new Owner.HolderOf(post, post).code().equals(task.owner().code()))
            .isPresent();
    return Optional.of(task)
        .filter(own -> ofReviewer)
        .map(own -> Sentence.and(Commission.in(view.history(), own.review()).reviewerNames()))
        .filter(names -> !names.isEmpty());
  }
}
