package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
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

/**
 * Leaves out of an agency contact's menu what holds nothing for them. Most only answer requests.
 */
@Provider
@Priority(Priorities.USER)
public class ContactMenuFilter implements ContainerResponseFilter {
  @Inject ActionService actionService;
  @Inject LearningService learningService;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getEntity() instanceof PageModel model) {
      response.setEntity(withOwnMenu(model));
    }
  }

  /** Returns the page with the menu that suits its user. */
  public PageModel withOwnMenu(PageModel model) {
    return model.variables().get("page") instanceof Page layout && !layout.menu().isEmpty()
        ? layout.contact().map(user -> model.with(withoutEmptyItems(layout, user))).orElse(model)
        : model;
  }

  private Page withoutEmptyItems(Page layout, TenantUser contact) {
    Page page =
        actionService.hasAny(contact) ? layout : layout.withoutMenuItem(MenuSection.ACTIONS);
    return learningService.hasAny(contact) ? page : page.withoutMenuItem(MenuSection.LEARNING);
  }
}
