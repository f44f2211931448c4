package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.candour.deploy.launch.TestClock;

/**
 * The clock of a measured service. It starts at noon on the {@link TestClock}'s working day, when
 * reminders are sent. On kept data it continues from the last run, because a demo's clock must
 * never go back.
 */
record DataClock(Path file, Duration offset) {
  /** Saved at the start, in case the run is killed before it can save the true time. */
  private static final Duration LONGEST_RUN = Duration.ofHours(1);

  static DataClock resume(Path home) throws IOException {
    Path file = home.resolve("benchmark-clock.txt");
    Instant start =
        Files.exists(file)
            ? Instant.parse(Files.readString(file))
            : TestClock.today().atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC);
    Files.writeString(file, start.plus(LONGEST_RUN).toString());
    return new DataClock(file, Duration.between(Instant.now(), start));
  }

  InstantSource source() {
    return InstantSource.offset(InstantSource.system(), offset);
  }

  /** Saves the time, once the service has stopped. */
  void pause() throws IOException {
    Files.writeString(file, source().instant().toString());
  }
}
