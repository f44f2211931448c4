package org.candour.edge;

import jakarta.ws.rs.container.ResourceInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Helpers for enforcing the size limit on request bodies and discarding the excess. */
public final class LongBody {
  private static final int MOST_THROWN_AWAY = 1024 * 1024;

  private LongBody() {}

  /** Returns an endpoint's limit in bytes: its {@link AtMost} value, or else the default. */
  public static int limit(@Nullable ResourceInfo resource, int usual) {
    return Optional.ofNullable(resource)
        .map(ResourceInfo::getResourceMethod)
        .map(method -> method.getAnnotation(AtMost.class))
        .map(AtMost::value)
        .orElse(usual);
  }

  /**
   * Parses a {@code Content-Length} header, which may exceed the range of an int. Returns 0 if it
   * is missing or invalid.
   */
  public static long told(@Nullable String header) {
    return header != null && header.matches("\\d{1,18}") ? Long.parseLong(header) : 0;
  }

  /**
   * Reads and discards the rest of the body, up to a limit, so that a client that is still sending
   * receives the response.
   */
  public static void throwAway(InputStream rest) {
    byte[] some = new byte[8192];
    int left = MOST_THROWN_AWAY;
    try {
      int read = rest.read(some);
      while (read >= 0 && left > 0) {
        left -= read;
        read = rest.read(some);
      }
    } catch (IOException gone) {
      // The client has stopped sending; the response is the same.
      return;
    }
  }
}
