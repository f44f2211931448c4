package org.candour.api.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import org.candour.api.problem.Problem;
import org.candour.api.problem.ProblemException;
import org.candour.api.problem.ProblemType;
import org.candour.http.RateLimitFilter;

/** Rate limit filter for the REST API. Responds with a problem and {@code Retry-After}. */
@Provider
@Priority(Priorities.AUTHORIZATION)
public class ApiRateLimitFilter extends RateLimitFilter {
  @Override
  protected RuntimeException refusal(long seconds) {
    return new ProblemException(
        Problem.of(
            ProblemType.TOO_OFTEN,
            "This was asked too often in a short time. Nothing was recorded. “Retry-After” says in"
                + " how many seconds it may be asked again."),
        Map.of(HttpHeaders.RETRY_AFTER, Long.toString(seconds)));
  }
}
