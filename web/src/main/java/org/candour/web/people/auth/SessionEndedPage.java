package org.candour.web.people.auth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.people.auth.SessionLimits;
import org.candour.domain.rule.Plural;

/**
 * View model for the page that explains why a session ended and what happened to a form posted
 * afterwards.
 *
 * @param idle the formatted idle timeout
 * @param longest the formatted maximum session length
 * @param kept the formatted retention period of a saved form
 * @param form {@code draft}, {@code kept}, {@code files} if it was saved without its files, {@code
 *     lost}, or empty if no form was posted
 */
public record SessionEndedPage(String idle, String longest, String kept, String to, String form) {
  static SessionEndedPage of(SessionLimits limits, String to, String form) {
    return new SessionEndedPage(
        formatDuration(limits.idle()),
        formatDuration(limits.longest()),
        formatDuration(limits.kept()),
        to,
        form);
  }

  /** Formats a timeout in words, such as "1 hour 30 minutes". */
  public static String formatDuration(Duration length) {
    List<String> parts = new ArrayList<>();
    add(parts, length.toHours(), "hour");
    add(parts, length.toMinutesPart(), "minute");
    add(parts, length.toSecondsPart(), "second");
    return String.join(" ", parts);
  }

  private static void add(List<String> parts, long count, String unit) {
    if (count > 0) {
      parts.add(Plural.count(count, unit));
    }
  }
}
