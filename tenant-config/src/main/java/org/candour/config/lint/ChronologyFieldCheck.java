package org.candour.config.lint;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;

/**
 * Reports a chronology field outside a step that agencies answer, the only place where a chronology
 * can be written.
 */
final class ChronologyFieldCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return Stream.of(
            in("facts.", framework.facts().values()),
            in("appointment asks.", framework.appointmentQuestions().values()),
            framework.reviews().values().stream()
                .flatMap(
                    type ->
                        asked(
                            "reviews." + type.id() + ".referral.asks.",
                            type.referral().questions())),
            StepTraversal.each(
                framework,
                (review, step) ->
                    step.owner() instanceof Owner.ByAgency
                        ? Stream.empty()
                        : asked(StepTraversal.path(review, step) + ".asks.", step.questions())))
        .flatMap(found -> found);
  }

  private static Stream<Violation> asked(String path, List<PathwayQuestion> questions) {
    return in(path, questions.stream().map(PathwayQuestion::field).toList());
  }

  private static Stream<Violation> in(String path, Collection<Field> fields) {
    return fields.stream()
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .map(
            field ->
                Violation.at(
                    path + field.id(),
                    Kind.NOT_TOGETHER,
                    "takes: chronology",
                    "a question that is not sent to agencies"));
  }
}
