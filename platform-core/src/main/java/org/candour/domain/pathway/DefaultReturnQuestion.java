package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;

/**
 * Adds a free-text question when a framework asks agencies for information but defines no question.
 * It is optional, so it adds no rule.
 */
public final class DefaultReturnQuestion {
  public static final Field FIELD =
      new Field(
          "what-is-known",
          "What information does your agency hold?",
          Optional.of("Enter it here, attach files, or both."),
          FieldKind.NARRATIVE,
          List.of(),
          true);

  private DefaultReturnQuestion() {}

  /** Rewords the default question for a task that is not a return. Others are unchanged. */
  public static Field forTask(Field field) {
    return field.equals(FIELD)
        ? new Field(FIELD.id(), "Details", FIELD.hint(), FIELD.kind(), List.of(), true)
        : field;
  }

  /** Appends the default question if none of these applies to the first response option. */
  static List<PathwayQuestion> addIfMissing(List<PathwayQuestion> questions, List<Option> answers) {
    Optional<String> first = answers.stream().map(Option::id).findFirst();
    boolean asked =
        questions.stream()
            .anyMatch(
                question ->
                    question.onlyFor().isEmpty()
                        || first.filter(question.onlyFor()::contains).isPresent());
    return asked
        ? questions
        : Stream.concat(
                questions.stream(),
                Stream.of(
                    new PathwayQuestion(
                        FIELD,
                        Optional.empty(),
                        first.map(Set::of).orElse(Set.of()),
                        Optional.empty(),
                        Set.of())))
            .toList();
  }
}
