package org.candour.deploy.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The data directory of a new demo, seeded once for each build. A test that needs a demo to itself
 * starts from a copy, so it neither repeats the seeding nor sees another test's changes.
 */
public final class SeededDemo {
  private static final Path HOMES = Path.of("target/it");
  private static final Path SEEDED = HOMES.resolve("seeded-demo");

  private SeededDemo() {}

  /**
   * Returns a new data directory with the demo's data and without the server's logs. The short
   * suite starts only one demo, so it gets an empty directory, in which the demo seeds itself.
   */
  public static synchronized Path copy(String name) {
    Path home = HOMES.resolve(name + "-" + UUID.randomUUID());
    if (!TestScope.WHOLE && !Files.exists(SEEDED)) {
      return home;
    }
    try {
      seedOnce();
      for (Path file : seededFiles()) {
        Files.copy(SEEDED.resolve(file), home.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
      }
      return home;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> seededFiles() throws IOException {
    try (Stream<Path> files = Files.walk(SEEDED)) {
      return files.map(SEEDED::relativize).filter(file -> !file.startsWith("server")).toList();
    }
  }

  /** The first test process seeds the demo, and the others wait for it. */
  private static void seedOnce() throws IOException {
    Path lockFile = Files.createDirectories(HOMES).resolve("seeded-demo.lock");
    try (FileChannel channel =
        FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.lock(); // released when the channel closes
      if (!Files.exists(SEEDED)) {
        Path home = HOMES.resolve("seeding-" + UUID.randomUUID());
        RunningService.start(home, RunningService.freePort(), TestClock.settingsBeforeStart())
            .close();
        Files.move(home, SEEDED);
      }
    }
  }
}
