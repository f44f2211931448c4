package org.candour.http;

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

  private static final String THREAD_PREFIX = "request ";

  /** Easy to read aloud: no vowels, which could form words, and no look-alike characters. */
  private static final String ALPHABET = "23456789bcdfghjkmnpqrstvwxz";

  private static final int LENGTH = 8;

  private RequestId() {}

  /** Generates a random id. */
  public static String next() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    StringBuilder id = new StringBuilder(LENGTH);
    while (id.length() < LENGTH) {
      id.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return id.toString();
  }

  /** Returns the name for the thread that handles the request. */
  public static String threadName(String id) {
    return THREAD_PREFIX + id;
  }

  /** Returns the id of the request that this thread is handling, or empty in background work. */
  public static Optional<String> current() {
    String name = Thread.currentThread().getName();
    return name.startsWith(THREAD_PREFIX)
        ? Optional.of(name.substring(THREAD_PREFIX.length()))
        : Optional.empty();
  }
}
