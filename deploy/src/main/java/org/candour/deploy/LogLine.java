package org.candour.deploy;

import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/** Formats a log record as one line of text, followed by any stack trace. */
public final class LogLine extends Formatter {
  @Override
  public String format(LogRecord said) {
    Logged logged = Logged.of(said, formatMessage(said));
    return logged.at()
        + " "
        + logged.level()
        + " "
        + (logged.request().isEmpty() ? "" : "[" + logged.request() + "] ")
        + logged.from()
        + ": "
        + logged.says()
        + "\n"
        + logged.fault();
  }
}
