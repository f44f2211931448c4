package org.candour.web.common;

import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds controller responses: rendered pages and redirects. */
public final class PageResponses {
  private static final Pattern CODE = Pattern.compile("[?&]done=[^&#]+");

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

  /** Adds to the answer to a success that some of the saved words will be withheld. */
  public static Response sayingWordsAreWithheld(Response success) {
    if (success.getEntity() instanceof PageModel model) {
      return Response.fromResponse(success)
          .entity(model.withBanner(FlashMessage.WORDS_WITHHELD.text()))
          .build();
    }
    URI next = success.getLocation();
    if (next == null) {
      return success;
    }
    Matcher confirmed = CODE.matcher(next.toString());
    URI saying =
        confirmed.find()
            ? URI.create(confirmed.replaceFirst("$0" + FlashMessage.AND_WITHHELD))
            : redirectTo(next.toString(), FlashMessage.WORDS_WITHHELD).getLocation();
    return Response.fromResponse(success).location(saying).build();
  }

  /** Drops any fragment, which would scroll past the message. */
  private static Response redirectWithCode(String address, String code) {
    String page = address.replaceFirst("#.*", "");
    return redirectTo(page + (page.indexOf('?') < 0 ? "?" : "&") + "done=" + code);
  }
}
