package org.candour.application.people.auth;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import org.eclipse.microprofile.config.Config;

/**
 * Session timeouts, configured as ISO 8601 durations ({@code PT30M}).
 *
 * @param idle the idle timeout ({@code candour.session.idle}, 30 minutes)
 * @param longest the absolute timeout ({@code candour.session.longest}, 10 hours)
 * @param warning how long before expiry the page warns ({@code candour.session.warning}, 5 minutes)
 * @param kept how long a form from an expired session is retained ({@code
 *     candour.session.form-kept}, 6 hours)
 */
public record SessionLimits(Duration idle, Duration longest, Duration warning, Duration kept) {
  private static final Duration MINIMUM = Duration.ofSeconds(1);

  public SessionLimits {
    if (idle.compareTo(MINIMUM) < 0
        || longest.compareTo(idle) < 0
        || warning.isNegative()
        || warning.compareTo(idle) >= 0
        || kept.compareTo(MINIMUM) < 0) {
      throw new IllegalArgumentException(
          "candour.session.warning must be shorter than candour.session.idle,"
              + " which must not exceed candour.session.longest. Each is an ISO 8601"
              + " duration such as PT30M.");
    }
  }

  static SessionLimits fromConfig(Config config) {
    return new SessionLimits(
        of(config, "candour.session.idle", Duration.ofMinutes(30)),
        of(config, "candour.session.longest", Duration.ofHours(10)),
        of(config, "candour.session.warning", Duration.ofMinutes(5)),
        of(config, "candour.session.form-kept", Duration.ofHours(6)));
  }

  private static Duration of(Config config, String name, Duration otherwise) {
    return config.getOptionalValue(name, Duration.class).orElse(otherwise);
  }

  /** The CDI producer of the configured limits. */
  @ApplicationScoped
  static class Producer {
    @Produces
    @Dependent
    SessionLimits limits(Config config) {
      return fromConfig(config);
    }
  }
}
