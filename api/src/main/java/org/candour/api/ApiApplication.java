package org.candour.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.http.AdmissionFilter;
import org.candour.http.EndpointNameFilter;
import org.candour.http.ResourceScanner;
import org.candour.http.SecurityLogFilter;
import org.eclipse.microprofile.auth.LoginConfig;

/**
 * The JAX-RS application for the REST API at {@code /api}.
 *
 * <p>Every {@code @Path} or {@code @Provider} class in this package or below is registered.
 */
@ApplicationScoped
@ApplicationPath("/api")
@LoginConfig(authMethod = "MP-JWT", realmName = "candour")
public class ApiApplication extends Application {
  @Override
  public Set<Class<?>> getClasses() {
    return ResourceScanner.scan(
        ApiApplication.class,
        EndpointNameFilter.class,
        AdmissionFilter.class,
        SecurityLogFilter.class);
  }

  @Override
  public Map<String, Object> getProperties() {
    return ResourceScanner.PROPERTIES;
  }
}
