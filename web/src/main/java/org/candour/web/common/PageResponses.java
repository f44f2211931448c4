package org.candour.web.common;

import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Map;

/** Builds controller responses: rendered pages and redirects. */
public final class PageResponses {
  private PageResponses() {}

  /** Renders a page with status 200. */
  public static Response show(String template, Page page, Object view) {
    return show(200, template, page, view);
  }

  /**
   * Renders a page with the given status, such as 422 for validation errors or 409 for a concurrent
   * change.
   */
  public static Response show(int status, String template, Page page, Object view) {
    return render(status, template, Map.of("page", page, "view", view));
  }

  /** Renders a template with these variables. */
  public static Response render(int status, String template, Map<String, Object> variables) {

    return Response.status(status).entity(new PageModel(template, variables)).build();
  }

  /** Redirects with 303 See Other (post/redirect/get). */
  public static Response redirectTo(String address) {
    return Response.seeOther(URI.create(address)).build();
  }

  /** Redirects from a URL whose page is now part of another. The query can restore a form. */
  public static Response redirectKeepingQuery(String address, UriInfo asked) {
    return Response.seeOther(
            UriBuilder.fromPath(address).replaceQuery(asked.getRequestUri().getRawQuery()).build())
        .build();
  }

  /** Returns a redirect to throw, for code that cannot return a response. */
  public static RedirectionException redirection(String address) {
    return new RedirectionException(redirectTo(address));
  }

  /** Redirects to a page that shows the given flash message. */
  public static Response redirectTo(String address, FlashMessage message) {
    return redirectWithCode(address, message.code());
  }

  /** Redirects to the page of the next task, with a message that also says what that page is. */
  public static Response redirectToTask(String address, FlashMessage message) {
    return redirectWithCode(address, message.code() + FlashMessage.BEFORE_TASK);
  }

  /** Drops any fragment, which would scroll past the message. */
  private static Response redirectWithCode(String address, String code) {
    String page = address.replaceFirst("#.*", "");
    return redirectTo(page + (page.indexOf('?') < 0 ? "?" : "&") + "done=" + code);
  }
}
