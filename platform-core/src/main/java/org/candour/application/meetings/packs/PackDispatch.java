package org.candour.application.meetings.packs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.PackCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.tenancy.PersonId;

/**
 * What sending a meeting's pack does, for the business unit to check first.
 *
 * @param recipients the expected attendees who may read a case in it, except the sender
 * @param tasks the outstanding tasks of sending the papers, in the cases on the agenda
 * @param questions the questions of the tasks that sending completes, each once
 * @param suggested the answers that sending records unless it is given others, by question id
 * @param omitted the number of papers added since the last pack was created
 */
public record PackDispatch(
    MeetingView meeting,
    PackStatus status,
    List<Recipient> recipients,
    List<Task> tasks,
    List<PathwayQuestion> questions,
    Map<String, Boolean> suggested,
    int omitted,
    Contents contents) {
  public PackDispatch {
    recipients = List.copyOf(recipients);
    tasks = List.copyOf(tasks);
    questions = List.copyOf(questions);
    suggested = Map.copyOf(suggested);
  }

  /**
   * Returns the questions that the sender must answer, because the pack does not. A yes or no that
   * several cases ask is asked about each.
   */
  public List<PathwayQuestion> openQuestions() {
    return questions.stream()
        .filter(question -> !suggested.containsKey(question.field().id()))
        .flatMap(this::forEachCase)
        .toList();
  }

  private Stream<PathwayQuestion> forEachCase(PathwayQuestion question) {
    String id = question.field().id();
    List<String> references =
        tasks.stream()
            .filter(task -> task.obstacle().isEmpty() && task.asks().contains(id))
            .map(Task::reference)
            .distinct()
            .sorted()
            .toList();
    boolean excusesAnother =
        questions.stream().anyMatch(other -> other.unlessAnswered().equals(Optional.of(id)));
    if (references.size() < 2 || question.field().kind() != FieldKind.YES_NO || excusesAnother) {
      return Stream.of(question);
    }
    return references.stream()
        .map(
            reference ->
                question.renamed(
                    PackCommand.SendPack.keyFor(id, reference),
                    reference + ": " + question.field().label()));
  }

  /** Whether the pack lacks something that the policy allows it to lack only with a reason. */
  public boolean needsReason() {
    Map<String, Value> known = new HashMap<>();
    suggested.forEach((id, yes) -> known.put(id, new Value.YesNo(yes)));
    return questions.stream()
        .filter(question -> question.isDeparture(known))
        .flatMap(question -> question.rule().stream())
        .anyMatch(rule -> rule.level() == Enforcement.REFUSE_UNLESS_REASON);
  }

  /**
   * What is still to be sent.
   *
   * @param number the number of the pack that holds it
   * @param missingReturns the agencies whose returns have not been received
   * @param built whether that pack has been built, as it would be sent
   */
  public record Contents(
      int number, List<Paper> papers, List<String> missingReturns, boolean built) {}

  /** A paper, with its heading in the contents, which may be empty. */
  public record Paper(String group, String title) {}

  /** A person for whom the pack is meant. */
  public record Recipient(PersonId person, String name, boolean hasEmail) {}

  /**
   * A task of sending the papers.
   *
   * @param obstacle why sending the pack will not complete it; empty if it will
   * @param asks the ids of its questions
   */
  public record Task(
      String reference,
      String review,
      String step,
      String name,
      List<String> guidance,
      Optional<String> obstacle,
      List<String> asks) {}
}
