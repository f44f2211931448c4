package org.candour.application.reviews.letters;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;

/** Says in a letter what was decided, in the policy's own words for the outcome. */
final class OutcomeSentence {

  /** Words that can follow "a", unlike "Hold a review" or "A review is required". */
  private static final String REVIEW =
      "((?!.*\\b(?:a|an|the|to|no|not|for|is|and)\\b)[\\p{L} -]*\\breview(?: or \\p{L}+)?)";

  private static final Pattern HELD = Pattern.compile("(?i)(?:an? )?" + REVIEW);
  private static final Pattern NOT_HELD = Pattern.compile("(?i)no " + REVIEW);

  private OutcomeSentence() {}

  static String of(StepStatus decision) {
    boolean recommends = decision.step() instanceof Step.Decision step && step.recommends();
    String day = LondonTime.format(decision.met().orElseThrow().day());
    String label = decision.asMade().outcomeLabel().orElseThrow();
    return "On %s, we %s."
            .formatted(day, verb(label, isFurtherReview(decision.asMade()), recommends))
        + decision.replacement().map(OutcomeSentence::replacement).orElse("");
  }

  /**
   * Returns the words that follow "we". A label is quoted unless it fits into the sentence, and the
   * policy agrees with it about whether a review is held.
   */
  static String verb(String label, boolean holdsReview, boolean recommends) {
    Matcher named = (holdsReview ? HELD : NOT_HELD).matcher(label);
    if (named.matches()) {
      String name = withArticle(named.group(1));
      return holdsReview
          ? (recommends ? "recommended " : "decided to carry out ") + name
          : (recommends ? "recommended against " : "decided not to carry out ") + name;
    }
    if (!holdsReview && label.equalsIgnoreCase("No further action")) {
      return recommends ? "recommended no further action" : "decided to take no further action";
    }
    return (recommends ? "recommended" : "decided on") + " the outcome “" + label + "”";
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
