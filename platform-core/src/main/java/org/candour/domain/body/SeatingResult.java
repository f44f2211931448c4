package org.candour.domain.body;

import java.util.List;

/**
 * The seats a person may take, or the reasons there are none.
 *
 * @param whyNot one reason for each near miss: a seat of the person's own agency, or one they would
 *     have in a different case
 */
public record SeatingResult(List<SeatOffer> offers, List<String> whyNot, String message) {
  public SeatingResult {
    offers = List.copyOf(offers);
    whyNot = List.copyOf(whyNot);
  }

  /** Returns whether the person may take at least one seat. */
  public boolean seated() {
    return !offers.isEmpty();
  }
}
