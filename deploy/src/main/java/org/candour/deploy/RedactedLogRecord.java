package org.candour.deploy;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a log record, with its request ID. During a request, library exceptions are logged
 * with class and stack trace only, because their messages can quote user input.
 *
 * @param request the request ID; empty for background work
 * @param event the fields of a security event; empty for any other record
 * @param fault the stack trace as newline-terminated lines, or empty
 */
record RedactedLogRecord(
    String at,
    String level,
    String request,
    String logger,
    String message,
    Map<String, String> event,
    String fault) {
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** The prefix of the name that the application gives a request thread. */
  private static final String REQUEST_THREAD_PREFIX = "request ";

  private static final String OWN_PACKAGE_PREFIX = "org.candour.";

  /** The logger of the application's security events, whose one parameter is a map of fields. */
  private static final String SECURITY_LOGGER = "org.candour.security";

  /** The limit on cause depth, which guards against cycles. */
  private static final int MAX_CAUSE_DEPTH = 20;

  static RedactedLogRecord of(LogRecord logRecord, String message) {
    String thread = Thread.currentThread().getName();
    String request =
        thread.startsWith(REQUEST_THREAD_PREFIX)
            ? thread.substring(REQUEST_THREAD_PREFIX.length())
            : "";
    return new RedactedLogRecord(
        TIMESTAMP.format(logRecord.getInstant()),
        logRecord.getLevel().getName(),
        request,
        String.valueOf(logRecord.getLoggerName()),
        message,
        event(logRecord),
        fault(logRecord.getThrown(), request.isEmpty()));
  }

  private static Map<String, String> event(LogRecord logRecord) {
    Map<String, String> fields = new LinkedHashMap<>();
    Object[] parameters = logRecord.getParameters();
    if (SECURITY_LOGGER.equals(logRecord.getLoggerName())
        && parameters != null
        && parameters.length == 1
        && parameters[0] instanceof Map<?, ?> given) {
      given.forEach((name, value) -> fields.put(String.valueOf(name), String.valueOf(value)));
    }
    return fields;
  }

  private static String fault(@Nullable Throwable thrown, boolean whole) {
    StringBuilder lines = new StringBuilder();
    int depth = 0;
    for (Throwable current = thrown;
        current != null && depth < MAX_CAUSE_DEPTH;
        current = current.getCause()) {
      String name = current.getClass().getName();
      lines.append(depth++ == 0 ? "" : "Caused by: ");
      boolean ours = name.startsWith(OWN_PACKAGE_PREFIX) && !quotesCause(current);
      lines.append(whole || ours ? current.toString() : name).append('\n');
      for (StackTraceElement at : current.getStackTrace()) {
        lines.append("\tat ").append(at).append('\n');
      }
    }
    return lines.toString();
  }

  /** Detects our own exceptions whose message includes that of their cause. */
  private static boolean quotesCause(Throwable thrown) {
    String cause = thrown.getCause() == null ? null : thrown.getCause().getMessage();
    return cause != null && String.valueOf(thrown.getMessage()).contains(cause);
  }
}
