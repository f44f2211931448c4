package org.candour.pathway;

import java.util.Set;

/**
 * The effect of an option or outcome on the review, apart from enabling later steps.
 *
 * @param reopens earlier steps to repeat, together with all their successors
 * @param closes whether it ends the review
 */
public record Sequel(Set<String> reopens, boolean closes) {
  public Sequel {
    reopens = Set.copyOf(reopens);
  }

  public static Sequel none() {
    return new Sequel(Set.of(), false);
  }
}
