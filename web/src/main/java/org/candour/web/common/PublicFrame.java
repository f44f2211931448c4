package org.candour.web.common;

import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The frame of a public page. Without a partnership, its name and link are empty.
 *
 * @param privacy the URL of the privacy notice
 */
public record PublicFrame(String title, String partnership, String home, String privacy) {
  /** The URL of the privacy notice that names no partnership. */
  public static final String GENERAL_PRIVACY = "/privacy";

  /** Returns the URL of a partnership's privacy notice for visitors. */
  public static String privacyOf(String partnershipId) {
    return Urls.of("public", partnershipId, "privacy");
  }

  /**
   * Renders a controller's page in this frame, without the page writer, which would set a cookie.
   */
  public static Response render(
      Response response,
      String partnership,
      String privacy,
      BiFunction<String, Map<String, ?>, String> templates) {
    PageModel model = (PageModel) response.getEntity();
    Map<String, Object> variables = new HashMap<>(model.variables());
    Page page = (Page) Objects.requireNonNull(variables.get("page"));
    variables.put(
        "frame",
        new PublicFrame((page.failed() ? "Error: " : "") + page.title(), partnership, "", privacy));
    return Response.fromResponse(response)
        .type("text/html;charset=UTF-8")
        .entity(templates.apply(model.template(), variables))
        .build();
  }
}
