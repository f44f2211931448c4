package org.candour.deploy.vulnerabilities;

import java.time.LocalDate;
import java.util.Locale;

/**
 * The severity of a vulnerability, worst first, with the days allowed to fix it under
 * docs/dependencies.md.
 */
enum Severity {
  CRITICAL("Critical", 7),
  HIGH("High", 7),
  /** Unrated, which is treated as high. */
  UNRATED("Severity not given", 7),
  MODERATE("Moderate", 30),
  LOW("Low", 30);

  private final String title;
  private final int days;

  Severity(String title, int days) {
    this.title = title;
    this.days = days;
  }

  static Severity named(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "CRITICAL" -> CRITICAL;
      case "HIGH" -> HIGH;
      case "MODERATE", "MEDIUM" -> MODERATE;
      case "LOW" -> LOW;
      default -> UNRATED;
    };
  }

  String title() {
    return title;
  }

  LocalDate due(LocalDate published) {
    return published.plusDays(days);
  }
}
