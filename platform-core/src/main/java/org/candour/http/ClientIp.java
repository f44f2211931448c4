package org.candour.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Determines the client's IP address.
 *
 * <p>Behind a proxy it is the last value of {@code X-Forwarded-For}, which the proxy adds. Earlier
 * values can be forged by the client, and without a proxy so can the whole header.
 *
 * @param behindProxy whether there is a reverse proxy, as implied by a configured public URL
 */
record ClientIp(boolean behindProxy) {
  private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f:.]{2,45}");
  private static final int PREFIX_GROUPS = 4;

  String of(HttpServletRequest request) {
    String nearest = String.valueOf(request.getRemoteAddr());
    return behindProxy ? lastForwarded(request.getHeader("X-Forwarded-For"), nearest) : nearest;
  }

  private static String lastForwarded(@Nullable String forwarded, String otherwise) {
    String last =
        forwarded == null ? "" : forwarded.substring(forwarded.lastIndexOf(',') + 1).strip();
    return ADDRESS.matcher(last).matches() ? network(last) : otherwise;
  }

  /** Reduces an IPv6 address to its /64 prefix, because a client can choose the rest freely. */
  private static String network(String address) {
    if (!address.contains(":")) {
      return address;
    }
    String[] groups = address.split(":", -1);
    return String.join(
        ":", java.util.Arrays.copyOf(groups, Math.min(PREFIX_GROUPS, groups.length)));
  }
}
