package org.candour.edge;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The correlation id of a request, shown in a response header, on the error page and in the log.
 * The handling thread carries it in its name, so that log lines from the server and libraries
 * identify the request too.
 */
public final class RequestId {
  /** The response header that carries the id. */
  public static final String HEADER = "X-Request-Id";

  private static final String NAMED = "request ";

  /** Easy to read aloud: no vowels, which could form words, and no look-alike characters. */
  private static final String SIGNS = "23456789bcdfghjkmnpqrstvwxz";

  private static final int LENGTH = 8;

  private RequestId() {}

  /** Generates a random id. */
  public static String next() {
    ThreadLocalRandom chance = ThreadLocalRandom.current();
    StringBuilder id = new StringBuilder(LENGTH);
    while (id.length() < LENGTH) {
      id.append(SIGNS.charAt(chance.nextInt(SIGNS.length())));
    }
    return id.toString();
  }

  /** Returns the name for the thread that handles the request. */
  public static String threadOf(String id) {
    return NAMED + id;
  }

  /** Returns the id of the request that this thread is handling, or empty in background work. */
  public static Optional<String> current() {
    String name = Thread.currentThread().getName();
    return name.startsWith(NAMED) ? Optional.of(name.substring(NAMED.length())) : Optional.empty();
  }
}
