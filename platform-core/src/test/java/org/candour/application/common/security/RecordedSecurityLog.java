package org.candour.application.common.security;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the security events that the current thread logs until it is closed. */
public final class RecordedSecurityLog extends Handler implements AutoCloseable {
  private final Logger logger = Logger.getLogger(SecurityLogEntry.LOGGER);
  private final Thread thread = Thread.currentThread();
  private final List<String> lines = new ArrayList<>();

  private RecordedSecurityLog() {}

  public static RecordedSecurityLog start() {
    RecordedSecurityLog log = new RecordedSecurityLog();
    log.logger.addHandler(log);
    return log;
  }

  /** Returns the fields of each event, as in {@code {event=sign-in, person=mo}}. */
  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void publish(LogRecord line) {
    if (Thread.currentThread().equals(thread)) {
      lines.add(String.valueOf(line.getParameters()[0]));
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
