package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The Java options of the production service, read from the shipped systemd unit. */
final class ProductionOptions {
  private static final Path UNIT = Path.of("systemd/candour.service");

  private ProductionOptions() {}

  /** Returns the options, followed by any given here. */
  static List<String> read(String... more) throws IOException {
    String command =
        Files.readAllLines(UNIT).stream()
            .filter(line -> line.startsWith("ExecStart="))
            .findFirst()
            .orElseThrow();
    return Stream.concat(
            Stream.of(command.split(" ")).filter(word -> word.startsWith("-X")), Stream.of(more))
        .toList();
  }
}
