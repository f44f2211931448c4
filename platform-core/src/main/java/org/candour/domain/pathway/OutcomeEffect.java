package org.candour.domain.pathway;

import java.util.Set;

/**
 * The effect of an option or outcome on the review, apart from enabling later steps.
 *
 * @param reopens earlier steps to repeat, together with all their successors
 * @param closes whether it ends the review
 */
public record OutcomeEffect(Set<String> reopens, boolean closes) {
  public OutcomeEffect {
    reopens = Set.copyOf(reopens);
  }

  public static OutcomeEffect none() {
    return new OutcomeEffect(Set.of(), false);
  }
}
