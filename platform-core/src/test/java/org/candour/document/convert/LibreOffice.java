package org.candour.document.convert;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** The installed LibreOffice, without which the tests that use it fail. */
public final class LibreOffice {
  static final Duration TIME_LIMIT = Duration.ofMinutes(3);

  private LibreOffice() {}

  public static Path program() {
    return OfficeConverter.installed(TIME_LIMIT)
        .orElseThrow(() -> new AssertionError("LibreOffice is missing. deploy/test installs it."))
        .program();
  }

  /** Saves a file in a format that no library here writes. */
  public static byte[] save(byte[] file, String extension, String filter, String target)
      throws IOException, TimeoutException {
    try (Workspace workspace = Workspace.create(program())) {
      return workspace.convert(file, extension, filter, target, TIME_LIMIT);
    }
  }
}
