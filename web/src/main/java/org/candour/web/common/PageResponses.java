package org.candour.web.common;

import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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

  /**
   * Redirects from a page that is now part of another.
   *
   * @param anchor the fragment of that part, with its "#"; empty to keep the request's own
   * @param done the code of a flash message, which is at the top and so replaces the anchor
   */
  public static Response movedTo(String address, String anchor, @Nullable String done) {
    return redirectTo(address + (done == null ? anchor : "?done=" + Urls.encode(done)));
  }

  /** Redirects to a page that shows the given flash message. */
  public static Response redirectTo(String address, FlashMessage message) {
    return redirectTo(address + (address.indexOf('?') < 0 ? "?" : "&") + "done=" + message.code());
  }
}
