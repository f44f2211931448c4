package org.candour.domain.pathway;

import java.util.List;
import java.util.Set;

/**
 * The effect of an option or outcome on the review, apart from enabling later steps.
 *
 * @param reopens earlier steps to repeat, together with all their successors
 * @param closes whether it ends the review
 * @param unlessDone the steps of which any, once completed, stops it from ending the review
 */
public record OutcomeEffect(Set<String> reopens, boolean closes, List<String> unlessDone) {
  public OutcomeEffect {
    reopens = Set.copyOf(reopens);
    unlessDone = List.copyOf(unlessDone);
  }

  public OutcomeEffect(Set<String> reopens, boolean closes) {
    this(reopens, closes, List.of());
  }

  public static OutcomeEffect none() {
    return new OutcomeEffect(Set.of(), false);
  }
}
