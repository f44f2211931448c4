package org.candour.web;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.http.AdmissionFilter;
import org.candour.http.EndpointNameFilter;
import org.candour.http.ResourceScanner;
import org.candour.http.SecurityLogFilter;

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

  @Override
  public Map<String, Object> getProperties() {
    return ResourceScanner.PROPERTIES;
  }
}
