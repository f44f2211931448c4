package org.candour.application.reviews.letters;

import java.util.regex.Pattern;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;

/** Says in a letter what was decided, in the policy's own words for the outcome. */
final class OutcomeSentence {

  /** A label that can follow "a", unlike "Hold a review" or "A review is required". */
  private static final Pattern NOUN_PHRASE =
      Pattern.compile("(?i)(?!.*\\b(a|an|the|to|no|not|for|is|and|or)\\b)[\\p{L} -]*\\breview");

  private OutcomeSentence() {}

  static String of(StepStatus decision) {
    boolean recommends = decision.step() instanceof Step.Decision step && step.recommends();
    String day = LondonTime.format(decision.met().orElseThrow().day());
    String label = decision.asMade().outcomeLabel().orElseThrow();
    String sentence =
        isFurtherReview(decision.asMade()) && NOUN_PHRASE.matcher(label).matches()
            ? "On %s, we %s %s."
                .formatted(
                    day, recommends ? "recommended" : "decided to carry out", withArticle(label))
            : "Our %s, on %s, was “%s”."
                .formatted(recommends ? "recommendation" : "decision", day, label);
    return sentence + decision.replacement().map(OutcomeSentence::replacement).orElse("");
  }

  private static boolean isFurtherReview(StepStatus made) {
    return made.step() instanceof Step.Decision step
        && made.outcome().flatMap(step::option).stream()
            .flatMap(option -> option.concepts().stream())
            .anyMatch(DecisionOption.FULL_OUTCOMES::contains);
  }

  private static String withArticle(String label) {
    return (label.matches("(?i)[aeio].*") ? "an " : "a ") + Sentence.nameInSentence(label);
  }

  private static String replacement(StepStatus answer) {
    return " On %s, it was replaced with “%s” by %s."
        .formatted(
            LondonTime.format(answer.met().orElseThrow().day()),
            answer.outcomeLabel().orElseThrow(),
            answer.step().owner().displayText());
  }
}
