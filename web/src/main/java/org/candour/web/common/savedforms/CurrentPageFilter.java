package org.candour.web.common.savedforms;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Renders the current page of a form that is submitted with a {@link FormBaseline}, for {@link
 * StaleFormFilter}. It is a servlet filter because Jakarta REST requests cannot be nested.
 */
@WebFilter(urlPatterns = "/p/*", asyncSupported = true)
public class CurrentPageFilter implements Filter {
  /** The request attribute that holds the {@link CurrentPage}. */
  static final String PAGE = CurrentPageFilter.class.getName();

  /** The baseline is a form's first field, so the rest of the body is left to stream. */
  private static final int PEEK = 8 * 1024;

  @Inject SavedForms savedForms;
  @Inject BeanManager beans;

  private List<Bean<?>> requestScoped = List.of();

  @Override
  public void init(FilterConfig config) {
    requestScoped =
        beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
            .filter(bean -> bean.getScope().equals(RequestScoped.class))
            .toList();
  }

  /**
   * Controllers and Jakarta MVC keep the state of the request that they served, so none may be
   * reused.
   */
  private void reset(HttpServletRequest request, List<String> ownAttributes) {
    Collections.list(request.getAttributeNames()).stream()
        .filter(name -> name.startsWith("org.eclipse.krazo") && !ownAttributes.contains(name))
        .forEach(request::removeAttribute);
    AlterableContext scope = (AlterableContext) beans.getContext(RequestScoped.class);
    requestScoped.forEach(scope::destroy);
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (!(request instanceof HttpServletRequest http) || http.getUserPrincipal() == null) {
      chain.doFilter(request, response);
      return;
    }
    boolean posted = http.getMethod().equals("POST");
    byte[] start =
        posted
            ? http.getInputStream().readNBytes(PEEK)
            : savedForms.previewBody(http).orElse(new byte[0]);
    Optional<String> query = FormBaseline.queryIn(new String(start, StandardCharsets.ISO_8859_1));
    if (query.isPresent() && isWellFormed(http.getRequestURI())) {
      List<String> attributes = Collections.list(http.getAttributeNames());
      http.setAttribute(
          PAGE,
          CurrentPage.render(
              http, (HttpServletResponse) response, query.get(), () -> reset(http, attributes)));
    }
    chain.doFilter(posted ? replaying(http, start) : http, response);
  }

  private static boolean isWellFormed(String path) {
    try {
      return !URI.create(path).isAbsolute();
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  private static HttpServletRequest replaying(HttpServletRequest request, byte[] start)
      throws IOException {
    BodyStream body =
        new BodyStream(
            new SequenceInputStream(new ByteArrayInputStream(start), request.getInputStream()));
    return new HttpServletRequestWrapper(request) {
      @Override
      public ServletInputStream getInputStream() {
        return body;
      }
    };
  }
}
