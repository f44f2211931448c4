package org.candour.deploy.settings;

import java.util.Map;

/** Validates the retention period for sent emails and webhook deliveries. */
public final class SentSettings {
  private static final String KEPT = "candour.sent.kept";
  private static final int YEAR = 365;

  /**
   * The minimum retention in days. The sent history prevents duplicate reminders, and a policy may
   * remind up to 99 working days ahead.
   */
  private static final int LEAST = 180;

  private static final int MOST = 10 * YEAR;

  private SentSettings() {}

  /** Returns the retention period in days as an application property. */
  public static Map<String, String> forTheApplication(Settings settings) throws CannotStart {
    return Map.of(KEPT, Integer.toString(settings.number(KEPT, YEAR, LEAST, MOST)));
  }
}
