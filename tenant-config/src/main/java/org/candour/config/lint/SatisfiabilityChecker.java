package org.candour.config.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;

/**
 * Decides whether any case can satisfy a criterion, by trying every combination of answers to the
 * coded facts that it reads. Conditions on dates, and criteria with more than {@link
 * #MAX_COMBINATIONS} combinations, are assumed to be satisfiable.
 */
record SatisfiabilityChecker(Map<String, Field> facts) {
  private static final int MAX_COMBINATIONS = 2_000;

  boolean isSatisfiable(Criterion criterion) {
    List<Map<String, Value>> cases = List.of(Map.of());
    for (String id : criterion.factsRead()) {
      List<Value> answers = answers(facts.get(id));
      if (cases.size() * Math.max(1, answers.size()) > MAX_COMBINATIONS) {
        return true;
      }
      cases = answers.isEmpty() ? cases : extend(cases, id, answers);
    }
    return cases.stream().anyMatch(c -> criterion.evaluate(new Facts(c)).answer() != Answer.NO);
  }

  private static List<Map<String, Value>> extend(
      List<Map<String, Value>> cases, String id, List<Value> answers) {
    List<Map<String, Value>> more = new ArrayList<>();
    for (Map<String, Value> before : cases) {
      for (Value answer : answers) {
        Map<String, Value> combination = new HashMap<>(before);
        combination.put(id, answer);
        more.add(combination);
      }
    }
    return more;
  }

  private static List<Value> answers(@org.jspecify.annotations.Nullable Field field) {
    if (field == null) {
      return List.of();
    }
    return field.kind() == FieldKind.YES_NO
        ? List.of(new Value.YesNo(true), new Value.YesNo(false))
        : field.options().stream().map(Option::id).<Value>map(Value.Choice::new).toList();
  }
}
