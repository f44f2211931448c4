package org.candour.deploy;

import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/** The format of the log, and whether it goes to standard output instead of files. */
record LogSettings(LogFormat format, boolean toStandardOutput) {
  private static final String OUTPUT = "candour.log.output";

  static LogSettings fromSettings(LauncherSettings settings) throws StartupException {
    String output = settings.matching(OUTPUT, "file|stdout", "file or stdout").orElse("file");
    return new LogSettings(LogFormat.fromSettings(settings), output.equals("stdout"));
  }
}
