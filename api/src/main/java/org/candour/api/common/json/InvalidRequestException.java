package org.candour.api.common.json;

import java.util.List;
import org.candour.domain.rule.Reason;

/**
 * Thrown when a request cannot be parsed or is invalid. Carries all errors found, each with its
 * field if it has one.
 */
public final class InvalidRequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The number of errors after which parsing stops. */
  public static final int MAX_ERRORS = 50;

  private final transient List<Reason> reasons;

  public InvalidRequestException(List<Reason> reasons) {
    super("bad input");
    this.reasons = List.copyOf(reasons);
  }

  /** Creates an exception with a single field error. */
  public static InvalidRequestException of(String field, String message) {
    return new InvalidRequestException(List.of(Reason.input(field, message)));
  }

  public List<Reason> reasons() {
    return reasons;
  }
}
