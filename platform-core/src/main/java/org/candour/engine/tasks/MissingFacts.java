package org.candour.engine.tasks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Step;

/**
 * The unknown facts that would say whether a step applies.
 *
 * @param subject the member id of the person whose facts they are; empty for facts of the case
 */
public record MissingFacts(Optional<String> subject, List<String> ids) {

  /** Returns the first that can be supplied together; empty if the step lacks none. */
  public static Optional<MissingFacts> of(Step step, Facts facts) {
    return step.guard()
        .onlyWhen()
        .filter(condition -> condition.evaluate(facts).answer() == Answer.NOT_KNOWN)
        .flatMap(
            condition ->
                facts.bySubject().entrySet().stream()
                    .map(each -> of(each.getKey(), unknown(condition, each.getValue()), facts))
                    .filter(missing -> !missing.ids().isEmpty())
                    .findFirst());
  }

  private static MissingFacts of(String subject, List<String> unknown, Facts facts) {
    Map<String, Value> own = facts.others().getOrDefault(subject, Map.of());
    List<String> ofCase = unknown.stream().filter(id -> !own.containsKey(id)).toList();
    return ofCase.isEmpty()
        ? new MissingFacts(Optional.of(subject), unknown)
        : new MissingFacts(Optional.empty(), ofCase);
  }

  private static List<String> unknown(Criterion condition, Facts person) {
    if (condition.evaluate(person).answer() != Answer.NOT_KNOWN || condition.readsErased(person)) {
      return List.of();
    }
    return condition
        .factIds()
        .filter(id -> person.of(id) instanceof Value.NotKnown)
        .distinct()
        .sorted()
        .toList();
  }
}
