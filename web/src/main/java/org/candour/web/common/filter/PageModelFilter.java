package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.mvc.Models;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import org.candour.web.common.PageModel;

/** Hands a {@link PageModel} to Jakarta MVC, whose own filter runs after this one. */
@Provider
@Priority(Priorities.USER)
public class PageModelFilter implements ContainerResponseFilter {
  @Inject Models models;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getEntity() instanceof PageModel page) {
      page.variables().forEach(models::put);
      response.setEntity(page.template());
    }
  }
}
