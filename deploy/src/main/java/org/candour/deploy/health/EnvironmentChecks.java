package org.candour.deploy.health;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.deploy.settings.DiskSpace;
import org.candour.proof.ByteString;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Readiness checks for the node's environment: free disk space, an accurate clock, and unchanged
 * key files with which it could restart.
 */
@SingletonBean
public class EnvironmentChecks {
  private static final Logger LOG = Logger.getLogger(EnvironmentChecks.class.getName());
  private static final String DISK = "disk";
  private static final String CLOCK = "clock";
  private static final String KEYS = "keys";

  private static final Map<String, String> FAULTS =
      Map.of(
          DISK, "the data directory's disk is full",
          CLOCK, "the clocks of this host and the database differ by minutes",
          KEYS, "a key file has changed since start-up, and the next start would fail");

  /** The maximum clock skew. Token validation also fails beyond it. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

  private final Path home;
  private final Map<Path, ByteString> keys = new TreeMap<>();
  private final Set<String> loggedFailures = new TreeSet<>();
  private volatile Optional<Duration> ahead = Optional.empty();

  /** Reads the settings, which the launcher has validated. */
  @Inject
  public EnvironmentChecks(Config config) {
    this(
        Path.of(config.getValue("candour.home", String.class)),
        List.of(
            Path.of(config.getValue("candour.heads.key", String.class)),
            Path.of(config.getValue("candour.files.key", String.class))));
  }

  EnvironmentChecks(Path home, List<Path> files) {
    this.home = home;
    files.forEach(file -> read(file).ifPresent(content -> keys.put(file, content)));
  }

  @Produces
  @Readiness
  HealthCheck disk() {
    return () -> HealthCheckResponse.named(DISK).status(hasDiskSpace()).build();
  }

  @Produces
  @Readiness
  HealthCheck clock() {
    return () -> HealthCheckResponse.named(CLOCK).status(isClockRight()).build();
  }

  @Produces
  @Readiness
  HealthCheck keys() {
    return () -> HealthCheckResponse.named(KEYS).status(areKeysUnchanged()).build();
  }

  /** Returns whether each check passes, by name. */
  Map<String, Boolean> results() {
    return Map.of(DISK, hasDiskSpace(), CLOCK, isClockRight(), KEYS, areKeysUnchanged());
  }

  /**
   * Runs the checks and logs each failure once until it clears.
   *
   * @param clock how far the database's clock is ahead of this host's, if known
   */
  synchronized void check(Optional<Duration> clock) {
    ahead = clock;
    results()
        .forEach(
            (part, sound) -> {
              if (sound) {
                loggedFailures.remove(part);
              } else if (loggedFailures.add(part)) {
                LOG.severe(() -> "this node is not ready: " + FAULTS.get(part));
              }
            });
  }

  DiskSpace diskSpace() {
    return new DiskSpace(home);
  }

  private boolean hasDiskSpace() {
    return !diskSpace().isFull();
  }

  private boolean isClockRight() {
    return ahead.filter(apart -> apart.abs().compareTo(MAX_CLOCK_SKEW) > 0).isEmpty();
  }

  /**
   * An unreadable key passes, because it may be on a network share that is temporarily unavailable.
   */
  private boolean areKeysUnchanged() {
    return keys.entrySet().stream()
        .allMatch(key -> read(key.getKey()).filter(now -> !now.equals(key.getValue())).isEmpty());
  }

  private static Optional<ByteString> read(Path file) {
    try {
      return Optional.of(ByteString.of(Files.readAllBytes(file)).sha256());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
