package org.candour.web.common.filter;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * Hides the {@code Accept-Language} header. The service has only one language, but the server
 * parses the header strictly, so a malformed one would fail every page and REST API response.
 */
final class AnyLanguageRequestWrapper extends HttpServletRequestWrapper {
  private static final String HEADER = "Accept-Language";

  AnyLanguageRequestWrapper(HttpServletRequest request) {
    super(request);
  }

  @Override
  public @Nullable String getHeader(String name) {
    return HEADER.equalsIgnoreCase(name) ? null : super.getHeader(name);
  }

  @Override
  public Enumeration<String> getHeaders(String name) {
    return HEADER.equalsIgnoreCase(name) ? Collections.emptyEnumeration() : super.getHeaders(name);
  }

  @Override
  public Enumeration<String> getHeaderNames() {
    return Collections.enumeration(
        Collections.list(super.getHeaderNames()).stream()
            .filter(name -> !HEADER.equalsIgnoreCase(name))
            .toList());
  }
}
