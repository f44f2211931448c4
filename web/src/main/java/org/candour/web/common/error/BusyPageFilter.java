package org.candour.web.common.error;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import org.candour.http.Admission;
import org.candour.http.OverloadedException;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Answers a page that has already been refused, without the cost of routing it. It is mapped to the
 * servlet, so it runs after the filters that are mapped to paths, which add the usual headers.
 */
@WebFilter(servletNames = "pages", asyncSupported = true)
public class BusyPageFilter implements Filter {
  @Inject TemplateRenderer templates;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (Admission.wasRefused(request) && response instanceof HttpServletResponse http) {
      http.setIntHeader(HttpHeaders.RETRY_AFTER, OverloadedException.RETRY_SECONDS);
      ProblemPage.busy().writeTo(http, templates);
    } else {
      chain.doFilter(request, response);
    }
  }
}
