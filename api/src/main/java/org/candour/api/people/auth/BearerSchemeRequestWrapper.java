package org.candour.api.people.auth;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * Normalises the {@code Authorization} header, because the application server's JWT mechanism
 * matches the {@code Bearer} scheme case-sensitively.
 */
final class BearerSchemeRequestWrapper extends HttpServletRequestWrapper {
  private static final String HEADER = "Authorization";
  private final String token;

  BearerSchemeRequestWrapper(HttpServletRequest request, String token) {
    super(request);
    this.token = token;
  }

  @Override
  public @Nullable String getHeader(String name) {
    return HEADER.equalsIgnoreCase(name) ? "Bearer " + token : super.getHeader(name);
  }

  @Override
  public Enumeration<String> getHeaders(String name) {
    return HEADER.equalsIgnoreCase(name)
        ? Collections.enumeration(Collections.singleton("Bearer " + token))
        : super.getHeaders(name);
  }
}
