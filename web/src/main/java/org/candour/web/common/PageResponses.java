package org.candour.web.common;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Models;
import jakarta.ws.rs.core.Response;
import java.net.URI;

/** Builds controller responses: rendered pages and redirects. */
@ApplicationScoped
public class PageResponses {
  @Inject Models models;

  /** Renders a page with status 200. */
  public Response show(String template, Page page, Object view) {
    return show(200, template, page, view);
  }

  /**
   * Renders a page with the given status, such as 422 for validation errors or 409 for a concurrent
   * change.
   */
  public Response show(int status, String template, Page page, Object view) {
    models.put("page", page);
    models.put("view", view);
    return Response.status(status).entity(template).build();
  }

  /** Redirects with 303 See Other (post/redirect/get). */
  public static Response redirectTo(String address) {
    return Response.seeOther(URI.create(address)).build();
  }

  /** Redirects to a page that shows the given flash message. */
  public static Response redirectTo(String address, FlashMessage message) {
    return redirectTo(address + (address.indexOf('?') < 0 ? "?" : "&") + "done=" + message.code());
  }
}
