package org.candour.deploy.launch;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Map;
import org.candour.domain.time.LondonTime;

/**
 * The clock that tests share with the demos they start. In every run it starts at the same instant
 * and then ticks normally, so no result depends on the real date or hour.
 */
public final class TestClock {
  /** A Wednesday morning, later than the stored data of every release. */
  private static final Instant START = Instant.parse("2027-02-10T11:00:00Z");

  private static final String SETTING = "candour.demonstration.clock-offset";

  @SuppressWarnings("TimeInStaticInitializer") // the clock starts when it is first used
  private static final Duration OFFSET = Duration.between(Instant.now(), START);

  private TestClock() {}

  public static InstantSource source() {
    return InstantSource.offset(InstantSource.system(), OFFSET);
  }

  public static Instant now() {
    return source().instant();
  }

  public static LocalDate today() {
    return LondonTime.dayOf(now());
  }

  /** Returns the settings that put a demo on this clock. */
  public static Map<String, String> settings() {
    return settings(OFFSET);
  }

  static Map<String, String> settings(Duration offset) {
    return Map.of(SETTING, offset.toString());
  }

  /** Returns settings under which a demo records only what is past for every test process. */
  static Map<String, String> settingsBeforeStart() {
    return Map.of(SETTING, Duration.between(Instant.now(), START).minusMinutes(30).toString());
  }
}
