package org.candour.deploy;

import java.util.logging.Formatter;
import java.util.logging.LogRecord;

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
        + "\n"
        + logged.fault();
  }
}
