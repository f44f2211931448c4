package org.candour.web.common.savedforms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A three-way merge of a submitted form with the same form as it would be shown now. A question
 * that the user left alone takes its current value, so a controller that saves every field
 * overwrites nothing that the user did not change.
 *
 * @param fields the form to pass on
 * @param conflicts the questions that both the user and another person changed, to different values
 */
record StaleFormMerge(Map<String, List<String>> fields, List<String> conflicts) {
  static StaleFormMerge of(
      FormBaseline opened, Map<String, List<String>> sent, Map<String, List<String>> current) {
    Map<String, List<String>> merged = new LinkedHashMap<>(sent);
    List<String> conflicts = new ArrayList<>();
    Set<String> sentQuestions =
        sent.keySet().stream().map(FormBaseline::questionOf).collect(Collectors.toSet());
    for (String question :
        Stream.concat(current.keySet().stream(), sent.keySet().stream())
            .map(FormBaseline::questionOf)
            .distinct()
            .toList()) {
      Optional<String> then = opened.shown(question);
      String mine = FormBaseline.mark(question, sent);
      String now = FormBaseline.mark(question, current);
      if (then.map(mine::equals).orElse(!sentQuestions.contains(question))) {
        Predicate<String> isPart =
            field -> field.startsWith(question) && FormBaseline.questionOf(field).equals(question);
        merged.keySet().removeIf(isPart);
        current.entrySet().stream()
            .filter(field -> isPart.test(field.getKey()) && !field.getValue().isEmpty())
            .forEach(field -> merged.put(field.getKey(), field.getValue()));
      } else if (then.isPresent() && !now.equals(then.get()) && !now.equals(mine)) {
        conflicts.add(question);
      }
    }
    return new StaleFormMerge(merged, conflicts);
  }
}
