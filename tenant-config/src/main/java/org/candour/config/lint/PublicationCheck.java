package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Finds a document or an answer that a duty's {@code publishes} names but the review lacks. */
final class PublicationCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.reviews().values().stream()
        .flatMap(
            type ->
                type.steps().stream()
                    .flatMap(
                        step ->
                            PublicationRules.of(step).stream()
                                .flatMap(rules -> check(type, step, rules))));
  }

  private static Stream<Violation> check(ReviewType type, Step step, PublicationRules rules) {
    String path = "reviews." + type.id() + ".steps." + step.id() + ".publishes.";
    String ofReview = " of “" + type.name() + "” called";
    return Stream.concat(
        rules.document().stream()
            .filter(id -> ReviewDocument.find(type, id).isEmpty())
            .map(id -> Violation.dangling(path + "document", "document" + ofReview, id)),
        rules.withheldIf().stream()
            .filter(id -> answers(type).noneMatch(id::equals))
            .map(
                id ->
                    Violation.dangling(
                        path + "without the document if", "outcome or answer" + ofReview, id)));
  }

  private static Stream<String> answers(ReviewType type) {
    return Stream.concat(
        type.steps().stream().flatMap(StepTraversal::outcomes),
        type.questions().flatMap(field -> field.options().stream()).map(Option::id));
  }
}
