package org.candour.web.common.filter;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.CDIProvider;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.util.ServiceLoader;
import org.eclipse.krazo.bootstrap.DefaultConfigProvider;
import org.eclipse.krazo.core.ViewableWriter;
import org.eclipse.krazo.forms.FormMethodOverwriteFilter;
import org.eclipse.krazo.jaxrs.PreMatchingRequestFilter;

/**
 * Chooses the providers of Krazo, the Jakarta MVC implementation. By default it adds all of them to
 * every application in the WAR, and three are costly.
 */
@Provider
public class MvcProviders implements Feature {
  /** Prepares Jakarta MVC for each request for a page, but not for the REST API. */
  @Override
  public boolean configure(FeatureContext pages) {
    pages.register(PreMatchingRequestFilter.class);
    return true;
  }

  /** Changes Krazo's defaults before either application starts. */
  @WebListener
  public static class Defaults implements ServletContextListener {
    @Override
    public void contextInitialized(ServletContextEvent event) {
      DefaultConfigProvider.PROVIDERS.remove(PreMatchingRequestFilter.class);
      // Even when disabled, this filter would be created for each request, scanning every JAR.
      DefaultConfigProvider.PROVIDERS.remove(FormMethodOverwriteFilter.class);
      DefaultConfigProvider.PROVIDERS.remove(ViewableWriter.class); // replaced by PageWriter
      reuseCdiContainer();
    }

    /**
     * Krazo calls {@link CDI#current} four times for each page. The server returns a new object
     * each time, which then searches every bean archive for its caller.
     */
    private static void reuseCdiContainer() {
      ClassLoader application = Thread.currentThread().getContextClassLoader();
      CDI<Object> container = new ApplicationCdi();
      CDIProvider server =
          ServiceLoader.load(CDIProvider.class, CDI.class.getClassLoader())
              .findFirst()
              .orElseThrow();
      CDI.setCDIProvider(
          () ->
              application.equals(Thread.currentThread().getContextClassLoader())
                  ? container
                  : server.getCDI());
    }
  }
}
