package org.candour.application.records.erasure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.ReviewType;

/** Finds the other areas that may hold their own copy of a case, which no erasure here reaches. */
final class OtherAreas {
  private OtherAreas() {}

  /** Includes withdrawn and corrected entries, because that area may have been sent the case. */
  static List<String> in(RequestContext request, List<JournalEntry> journal) {
    Map<String, Field> questions = new HashMap<>();
    request.data().history().versions().stream()
        .flatMap(
            framework ->
                Stream.concat(
                    framework.facts().values().stream(),
                    Stream.concat(framework.caseTypes().stream(), framework.ofCase().stream())
                        .flatMap(ReviewType::questions)))
        .filter(field -> field.meaning() == Meaning.OTHER_AREA)
        .forEach(field -> questions.put(field.id(), field));
    return journal.stream()
        .flatMap(entry -> entry.event().answers().entrySet().stream())
        .filter(
            answer ->
                answer.getKey().equals(ReviewEvent.CasePassedOn.AREA)
                    || questions.containsKey(answer.getKey()))
        .flatMap(
            answer ->
                name(answer.getValue().open(), Optional.ofNullable(questions.get(answer.getKey()))))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> name(Value answer, Optional<Field> question) {
    if (answer instanceof Value.Choice choice) {
      return question.stream()
          .flatMap(field -> field.options().stream())
          .filter(option -> option.id().equals(choice.option()))
          .map(option -> option.label());
    }
    return answer instanceof Value.Text text ? Stream.of(text.text()) : Stream.empty();
  }
}
