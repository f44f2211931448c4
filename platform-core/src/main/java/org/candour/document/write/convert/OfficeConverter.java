package org.candour.document.write.convert;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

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

  /**
   * Returns whether it has no network: either this user may start it in a network namespace of its
   * own, or it is the container image's wrapper, which runs LibreOffice only under a seccomp
   * filter.
   */
  public boolean runsWithoutNetwork() {
    return program.endsWith("confined-soffice") || Workspace.isolatesNetwork();
  }

  /** Converts a one-word document to PDF, to show that the installation works. */
  public void convertSample() throws IOException, TimeoutException {
    byte[] sample = "{\\rtf1 Sample}".getBytes(StandardCharsets.US_ASCII);
    try (Workspace workspace = Workspace.create(program)) {
      workspace.convert(sample, "rtf", "Rich Text Format", "pdf", timeLimit);
    } catch (NoSuchFileException e) {
      throw new IOException("it wrote no PDF");
    }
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
