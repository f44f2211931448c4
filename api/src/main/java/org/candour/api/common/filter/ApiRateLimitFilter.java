package org.candour.api.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.ProblemType;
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
            "Rate limit exceeded. Nothing was recorded. Try again after the number of"
                + " seconds in “Retry-After”."),
        Map.of(HttpHeaders.RETRY_AFTER, Long.toString(seconds)));
  }
}
