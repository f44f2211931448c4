package org.candour.deploy;

import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Settings;

/** The log format: plain text, or JSON for log processors. */
enum LogFormat {
  TEXT(LogLine.class),
  JSON(LogObject.class);

  private static final String SETTING = "candour.log.format";

  private final Class<?> writer;

  LogFormat(Class<?> writer) {
    this.writer = writer;
  }

  static LogFormat by(Settings settings) throws CannotStart {
    return switch (settings.find(SETTING).orElse("text")) {
      case "text" -> TEXT;
      case "json" -> JSON;
      default ->
          throw new CannotStart(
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
