package org.candour.deploy;

import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/** The log format: plain text, or JSON for log processors. */
enum LogFormat {
  TEXT(TextLogFormatter.class),
  JSON(JsonLogFormatter.class);

  private static final String SETTING = "candour.log.format";

  private final Class<?> writer;

  LogFormat(Class<?> writer) {
    this.writer = writer;
  }

  static LogFormat fromSettings(LauncherSettings settings) throws StartupException {
    String format = settings.matching(SETTING, "text|json", "text or json").orElse("text");
    return format.equals("json") ? JSON : TEXT;
  }

  /** Returns the class name of the log formatter. */
  String formatter() {
    return writer.getName();
  }
}
