package org.candour.api.common.filter;

import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.Response;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The {@code return} preference of RFC 7240, with which a client declines a response body. */
public final class ReturnPreference {
  public static final String HEADER = "Prefer";

  private static final Pattern RETURN =
      Pattern.compile("(?i)(?:^|,)\\s*return\\s*=\\s*\"?([^\\s\",;]*)");

  private ReturnPreference() {}

  /**
   * As the RFC requires, only the first {@code return} counts and other preferences are ignored.
   */
  public static boolean isMinimal(@Nullable String header) {
    Matcher preference = RETURN.matcher(header == null ? "" : header);
    return preference.find() && preference.group(1).equals("minimal");
  }

  /** Returns 204 with the resource's new ETag. */
  public static Response minimalResponse(String tag) {
    return Response.noContent()
        .tag(new EntityTag(tag))
        .header("Preference-Applied", "return=minimal")
        .build();
  }
}
