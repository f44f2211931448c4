package org.candour.api.common.problem;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.domain.rule.Reason;

/**
 * An RFC 9457 problem details body, extended with all reasons.
 *
 * @param current the resource's current state, if the request was based on a stale one
 * @param incident the ID under which an internal error was logged
 */
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    List<ReasonResponse> reasons,
    Optional<Object> current,
    Optional<String> incident)
    implements JsonResponse {
  public Problem {
    reasons = List.copyOf(reasons);
  }

  public static final String MEDIA_TYPE = "application/problem+json";

  public static Problem of(ProblemType type, String detail) {
    return of(type, detail, List.of());
  }

  public static Problem of(ProblemType type, String detail, List<Reason> reasons) {
    return new Problem(
        type.uri(),
        type.title(),
        type.status(),
        detail,
        ReasonResponse.all(reasons),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy with the resource's current state. */
  public Problem withCurrent(Object now) {
    return new Problem(type, title, status, detail, reasons, Optional.of(now), incident);
  }

  /** Returns a copy with the incident ID. */
  public Problem withIncident(String number) {
    return new Problem(type, title, status, detail, reasons, current, Optional.of(number));
  }
}
