package org.candour.api.json;

import java.util.List;
import org.candour.rule.Reason;

/**
 * Thrown when a request cannot be parsed or is invalid. Carries all errors found, each with its
 * field if it has one.
 */
public final class BadInput extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The number of errors after which parsing stops. */
  public static final int MOST = 50;

  private final transient List<Reason> reasons;

  public BadInput(List<Reason> reasons) {
    super("bad input");
    this.reasons = List.copyOf(reasons);
  }

  /** Creates an exception with a single field error. */
  public static BadInput of(String field, String says) {
    return new BadInput(List.of(Reason.input(field, says)));
  }

  public List<Reason> reasons() {
    return reasons;
  }
}
