package org.candour.deploy;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a log record, with its request ID. During a request, library exceptions are logged
 * with class and stack trace only, because their messages can quote user input.
 *
 * @param request the request ID; empty for background work
 * @param fault the stack trace as newline-terminated lines, or empty
 */
record Logged(String at, String level, String request, String from, String says, String fault) {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** The prefix of the name that the application gives a request thread. */
  private static final String ANSWERS = "request ";

  private static final String OURS = "org.candour.";

  /** The limit on cause depth, which guards against cycles. */
  private static final int DEEPEST = 20;

  static Logged of(LogRecord said, String message) {
    String thread = Thread.currentThread().getName();
    String request = thread.startsWith(ANSWERS) ? thread.substring(ANSWERS.length()) : "";
    return new Logged(
        MOMENT.format(said.getInstant()),
        said.getLevel().getName(),
        request,
        String.valueOf(said.getLoggerName()),
        message,
        fault(said.getThrown(), request.isEmpty()));
  }

  private static String fault(@Nullable Throwable thrown, boolean whole) {
    StringBuilder lines = new StringBuilder();
    int depth = 0;
    for (Throwable one = thrown; one != null && depth < DEEPEST; one = one.getCause()) {
      String name = one.getClass().getName();
      lines.append(depth++ == 0 ? "" : "Caused by: ");
      boolean ours = name.startsWith(OURS) && !repeats(one);
      lines.append(whole || ours ? one.toString() : name).append('\n');
      for (StackTraceElement at : one.getStackTrace()) {
        lines.append("\tat ").append(at).append('\n');
      }
    }
    return lines.toString();
  }

  /** Detects our own exceptions whose message includes that of their cause. */
  private static boolean repeats(Throwable one) {
    String cause = one.getCause() == null ? null : one.getCause().getMessage();
    return cause != null && String.valueOf(one.getMessage()).contains(cause);
  }
}
