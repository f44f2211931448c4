package org.candour.http;

import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the matched resource method in a request attribute, for logging. The log uses the class
 * and method name because URLs can contain personal data.
 */
@Provider
@Priority(1) // runs before any filter that rejects requests
public class EndpointNameFilter implements ContainerRequestFilter {
  private static final String ATTRIBUTE = EndpointNameFilter.class.getName();

  @Context @Nullable ResourceInfo resource;
  @Context @Nullable HttpServletRequest sent;

  /** Returns the name of the resource method, once the request has been matched. */
  public static Optional<String> endpointName(HttpServletRequest request) {
    return Optional.ofNullable(request.getAttribute(ATTRIBUTE)).map(Object::toString);
  }

  @Override
  public void filter(ContainerRequestContext request) {
    Method method = resource == null ? null : resource.getResourceMethod();
    // Not the declaring class: several resources can inherit one method.
    Class<?> type = resource == null ? null : resource.getResourceClass();
    if (method != null && type != null && sent != null) {
      sent.setAttribute(ATTRIBUTE, type.getSimpleName() + "." + method.getName());
    }
  }
}
