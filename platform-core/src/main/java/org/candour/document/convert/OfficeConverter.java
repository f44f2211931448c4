package org.candour.document.convert;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * An installation of LibreOffice.
 *
 * @param program its {@code soffice} command
 * @param timeLimit for converting one file
 */
public record OfficeConverter(Path program, Duration timeLimit) {
  public static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(60);

  /** Finds LibreOffice on the search path. */
  public static Optional<OfficeConverter> installed(Duration timeLimit) {
    return onPath("soffice").map(program -> new OfficeConverter(program, timeLimit));
  }

  static Optional<Path> onPath(String name) {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin");
    return Arrays.stream(path.split(File.pathSeparator, -1))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
