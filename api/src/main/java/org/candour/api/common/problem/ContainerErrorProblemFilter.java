package org.candour.api.common.problem;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import org.candour.api.common.json.JsonSerialisation;

/**
 * Replaces the container's own error pages with problem responses, for errors raised before a
 * resource is reached, such as a malformed {@code Content-Type} or {@code Accept} header.
 */
@WebFilter(
    urlPatterns = {"/api", "/api/*"},
    asyncSupported = true)
public class ContainerErrorProblemFilter implements Filter {
  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    chain.doFilter(
        request,
        response instanceof HttpServletResponse http ? new ProblemResponseWrapper(http) : response);
  }

  private static final class ProblemResponseWrapper extends HttpServletResponseWrapper {
    ProblemResponseWrapper(HttpServletResponse response) {
      super(response);
    }

    @Override
    public void sendError(int status) throws IOException {
      Problem problem = Problems.forStatus(status);
      resetBuffer();
      setStatus(problem.status());
      setContentType(Problem.MEDIA_TYPE);
      getOutputStream().write(JsonSerialisation.MAPPER.writeValueAsBytes(problem));
      flushBuffer();
    }

    @Override
    public void sendError(int status, String message) throws IOException {
      sendError(status);
    }
  }
}
