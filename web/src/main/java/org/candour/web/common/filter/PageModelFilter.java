package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.mvc.Models;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.actions.ActionService;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageModel;
import org.eclipse.krazo.engine.Viewable;

/**
 * Hands a {@link PageModel} to Jakarta MVC. It makes the view itself, because Krazo does so only
 * for a class that declares {@code @Controller}, and not for one that inherits it.
 */
@Provider
@Priority(Priorities.USER)
public class PageModelFilter implements ContainerResponseFilter {
  @Inject Models models;
  @Inject ActionService actionService;
  @Inject LearningService learningService;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getEntity() instanceof PageModel page) {
      putModels(page);
      response.setEntity(new Viewable(page.template()));
    }
  }

  /** Gives the page's variables to its template, with the menu that suits the user. */
  public void putModels(PageModel page) {
    page.variables().forEach(models::put);
    if (page.variables().get("page") instanceof Page layout && !layout.menu().isEmpty()) {
      layout.contact().ifPresent(user -> models.put("page", withoutEmptyItems(layout, user)));
    }
  }

  /** Most agency contacts only answer requests, so their menu omits what holds nothing for them. */
  private Page withoutEmptyItems(Page layout, TenantUser contact) {
    Page page =
        actionService.hasAny(contact) ? layout : layout.withoutMenuItem(MenuSection.ACTIONS);
    return learningService.hasAny(contact) ? page : page.withoutMenuItem(MenuSection.LEARNING);
  }
}
