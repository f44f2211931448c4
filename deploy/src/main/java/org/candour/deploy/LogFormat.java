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
    return switch (settings.find(SETTING).orElse("text")) {
      case "text" -> TEXT;
      case "json" -> JSON;
      default ->
          throw new StartupException(
              SETTING
                  + " must be text or json. It is \""
                  + settings.find(SETTING).orElse("")
                  + "\".");
    };
  }

  /** Returns the class name of the log formatter. */
  String formatter() {
    return writer.getName();
  }
}
