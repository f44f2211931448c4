package org.candour.web.common.error;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Replaces the container's default error responses, raised before a controller is reached, with the
 * service's error pages. The REST API has its own.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class ErrorPageFilter implements Filter {
  @Inject TemplateRenderer templates;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    boolean page = request instanceof HttpServletRequest http && !isApiRequest(http);
    chain.doFilter(
        request,
        page && response instanceof HttpServletResponse http
            ? new ErrorPageResponse(http)
            : response);
  }

  private static boolean isApiRequest(HttpServletRequest request) {
    String path = request.getRequestURI().substring(request.getContextPath().length());
    return path.equals("/api") || path.startsWith("/api/");
  }

  private final class ErrorPageResponse extends HttpServletResponseWrapper {
    ErrorPageResponse(HttpServletResponse response) {
      super(response);
    }

    @Override
    public void sendError(int status) throws IOException {
      resetBuffer();
      ProblemPage.of(status).writeTo(this, templates);
      flushBuffer();
    }

    @Override
    public void sendError(int status, String message) throws IOException {
      sendError(status);
    }
  }
}
