package org.candour.engine.validation;

import java.util.Set;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;

/** Refusals of ids that the framework does not define. */
public final class UnknownIds {
  private UnknownIds() {}

  /** Builds the refusal, suggesting the closest match. */
  public static Reason refusal(String id, String field, Set<String> known, String noun) {
    String nearest = SpellingSuggester.didYouMean(id, known).map(" "::concat).orElse("");
    return Reason.input(field, "The policy has no " + noun + " called “" + id + "”." + nearest);
  }
}
