package org.candour.deploy;

import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;

/** Formats a log record as one line of text, followed by any stack trace. */
public final class TextLogFormatter extends Formatter {
  @Override
  public String format(LogRecord logRecord) {
    RedactedLogRecord logged = RedactedLogRecord.of(logRecord, formatMessage(logRecord));
    return logged.at()
        + " "
        + logged.level()
        + " "
        + (logged.request().isEmpty() ? "" : "[" + logged.request() + "] ")
        + logged.logger()
        + ": "
        + logged.message()
        + logged.event().entrySet().stream()
            .map(TextLogFormatter::field)
            .collect(Collectors.joining())
        + "\n"
        + logged.fault();
  }

  /**
   * An id from the OIDC provider may hold any character, so it must not be able to start a line.
   */
  private static String field(Map.Entry<String, String> field) {
    return " " + field.getKey() + "=" + field.getValue().replaceAll("[\\p{Cc}\\p{Z}]", "_");
  }
}
