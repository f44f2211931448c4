package org.candour.deploy.settings;

import java.util.Map;

/** Validates the retention period for sent emails and webhook deliveries. */
public final class OutboxRetentionSettings {
  private static final String KEPT = "candour.sent.kept";
  private static final int YEAR = 365;

  /**
   * The minimum retention in days. The sent history prevents duplicate reminders, and a policy may
   * remind up to 99 working days ahead.
   */
  private static final int MIN_DAYS = 180;

  private static final int MAX_DAYS = 10 * YEAR;

  private OutboxRetentionSettings() {}

  /** Returns the retention period in days as an application property. */
  public static Map<String, String> applicationProperties(LauncherSettings settings)
      throws StartupException {
    return Map.of(KEPT, Integer.toString(settings.number(KEPT, YEAR, MIN_DAYS, MAX_DAYS)));
  }
}
