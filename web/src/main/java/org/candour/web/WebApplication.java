package org.candour.web;

import jakarta.mvc.form.FormMethodOverwriter;
import jakarta.mvc.security.Csrf;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.http.AdmissionFilter;
import org.candour.http.EndpointNameFilter;
import org.candour.http.PublicUrl;
import org.candour.http.ResourceScanner;
import org.candour.http.SecurityLogFilter;
import org.candour.web.common.CsrfCookie;
import org.eclipse.krazo.Properties;

/**
 * The Jakarta REST application for the web pages. Every {@code @Path} or {@code @Provider} class in
 * this package or below is registered.
 */
@ApplicationPath("/")
public class WebApplication extends Application {
  @Override
  public Set<Class<?>> getClasses() {
    return ResourceScanner.scan(
        WebApplication.class,
        EndpointNameFilter.class,
        AdmissionFilter.class,
        SecurityLogFilter.class);
  }

  /**
   * Enables CSRF checks for every form, whatever its controller declares, and disables HTTP method
   * override and WADL. Redirects use relative URLs, because an absolute one would echo the
   * request's untrusted {@code Host} header.
   */
  @Override
  public Map<String, Object> getProperties() {
    return Map.of(
        Csrf.CSRF_PROTECTION,
        Csrf.CsrfOptions.IMPLICIT,
        Properties.CSRF_TOKEN_STRATEGY,
        new CsrfCookie(PublicUrl.fromConfig()),
        FormMethodOverwriter.FORM_METHOD_OVERWRITE,
        FormMethodOverwriter.Options.DISABLED,
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
