package org.candour.web.common.filter;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.candour.http.PublicUrl;

/**
 * Sets security headers on every response: a Content Security Policy that forbids inline and
 * third-party content, no browser caching, and HSTS if the public URL uses HTTPS.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class SecurityHeadersFilter implements Filter {
  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
              + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "X-Frame-Options",
          "DENY",
          "Referrer-Policy",
          "same-origin",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Permissions-Policy",
          "camera=(), geolocation=(), microphone=()",
          "X-Robots-Tag",
          "noindex",
          "Cache-Control",
          "no-store");

  private final boolean encrypted = PublicUrl.fromConfig().isHttps();

  /** Sets the headers. A filter that answers a request itself calls this, as it may come first. */
  public void setHeaders(ServletRequest request, HttpServletResponse response) {
    HEADERS.forEach(response::setHeader);
    if (request instanceof HttpServletRequest sent && sent.getRequestURI().startsWith("/public/")) {
      // Publications may be indexed, but no copy should outlive a withdrawal.
      response.setHeader("X-Robots-Tag", "noarchive");
    }
    if (encrypted) {
      response.setHeader("Strict-Transport-Security", "max-age=31536000; includeSubDomains");
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (response instanceof HttpServletResponse http) {
      setHeaders(request, http);
    }
    chain.doFilter(
        request instanceof HttpServletRequest http ? new AnyLanguageRequestWrapper(http) : request,
        response);
  }
}
