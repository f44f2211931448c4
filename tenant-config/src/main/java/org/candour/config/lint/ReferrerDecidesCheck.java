package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.DecisionOptions;

/**
 * Warns of an outcome that is refused on a coded answer that only the referrer gives, because
 * neither the decision nor a step before it asks again.
 */
final class ReferrerDecidesCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (!(step instanceof Step.Decision decision) || review.isMatter()) {
      return;
    }
    for (DecisionOption option : decision.options()) {
      List<String> unconfirmed =
          option.onlyWhen().stream()
              .flatMap(Criterion::factIds)
              .distinct()
              .filter(id -> isInReferral(review, id) && !isAskedAgain(review, decision, id))
              .flatMap(id -> Stream.ofNullable(framework.facts().get(id)))
              .filter(fact -> fact.kind() == FieldKind.YES_NO || fact.kind() == FieldKind.CHOICE)
              .map(fact -> "“" + fact.label() + "”")
              .toList();
      if (!unconfirmed.isEmpty() && !DecisionOptions.onlyWarns(decision, option)) {
        found.at(
            "options." + option.id(),
            Kind.REFERRER_DECIDES,
            option.label(),
            Sentence.and(unconfirmed));
      }
    }
  }

  private static boolean isInReferral(ReviewType review, String fact) {
    return review.referral().facts().contains(fact) || asks(review.referral().questions(), fact);
  }

  private static boolean isAskedAgain(ReviewType review, Step.Decision decision, String fact) {
    return asks(decision.questions(), fact)
        || review.steps().stream()
            .anyMatch(
                step -> asks(step.questions(), fact) && review.precedes(step.id(), decision.id()));
  }

  private static boolean asks(List<PathwayQuestion> questions, String fact) {
    return questions.stream()
        .anyMatch(question -> question.isAsked() && question.field().id().equals(fact));
  }
}
