package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import org.candour.http.RateLimitFilter;

/** Rate limit filter for pages. Responds 429 with {@code Retry-After}. */
@Provider
@Priority(Priorities.AUTHORIZATION)
public class PageRateLimitFilter extends RateLimitFilter {
  @Override
  protected RuntimeException refusal(long seconds) {
    return new ClientErrorException(
        Response.status(Response.Status.TOO_MANY_REQUESTS)
            .header(HttpHeaders.RETRY_AFTER, seconds)
            .build());
  }
}
