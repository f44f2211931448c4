package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;

/** Finds a document or an answer that a duty's {@code publishes} names but the review lacks. */
final class PublicationCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    PublicationRules rules = PublicationRules.of(step).orElse(null);
    if (rules == null || review.isOfCase()) {
      return;
    }
    String ofReview = " of “" + review.name() + "” called";
    rules
        .document()
        .filter(id -> ReviewDocument.find(review, id).isEmpty())
        .ifPresent(id -> found.dangling("publishes.document", "document" + ofReview, id));
    for (String id : rules.withheldIf()) {
      if (answers(review).noneMatch(id::equals)) {
        found.dangling("publishes.without the document if", "outcome or answer" + ofReview, id);
      }
    }
  }

  private static Stream<String> answers(ReviewType type) {
    return Stream.concat(
        type.steps().stream().flatMap(step -> StepGraph.outcomeIds(step).stream()),
        type.questions().flatMap(field -> field.options().stream()).map(Option::id));
  }
}
