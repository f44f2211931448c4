package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.rule.Rule;

/**
 * A vacancy on a body.
 *
 * @param rule the rule of the seat, or else of its body
 * @param message a sentence describing the vacancy
 */
public record Vacancy(
    String body, String seat, Kind kind, int places, Optional<Rule> rule, String message) {
  /** The kind of vacancy. */
  public enum Kind {
    /** The post linked to the seat is vacant. */
    POST,
    /** The seat has fewer members than places. */
    PLACE,
    /** A required deputy has not been named. */
    DEPUTY
  }
}
