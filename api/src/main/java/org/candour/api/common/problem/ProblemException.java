package org.candour.api.common.problem;

import jakarta.ws.rs.core.Response;
import java.util.Map;

/**
 * Aborts a request with a problem response. Refusals by a rule are returned as values, never
 * thrown.
 */
public final class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;
  private final transient Map<String, String> headers;

  public ProblemException(Problem problem) {
    this(problem, Map.of());
  }

  public ProblemException(Problem problem, Map<String, String> headers) {
    super(problem.title());
    this.problem = problem;
    this.headers = Map.copyOf(headers);
  }

  /** Creates a 404 that is identical for missing resources and those of another partnership. */
  public static ProblemException notFound() {
    return new ProblemException(Problems.notFound());
  }

  Response toResponse() {
    Response.ResponseBuilder answer = Problems.toResponse(problem);
    headers.forEach(answer::header);
    return answer.build();
  }
}
