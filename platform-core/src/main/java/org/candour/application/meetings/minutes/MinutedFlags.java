package org.candour.application.meetings.minutes;

import java.util.regex.Pattern;

/**
 * Words a flag about an item's date as a record of what happened. The journal keeps such a flag for
 * good in the words of the form's refusal.
 */
final class MinutedFlags {
  private static final Pattern EARLY =
      Pattern.compile("^[^“]+ is too early for “.+?”\\. The earliest date is ([^.]+)\\.");
  private static final Pattern EARLY_WITHOUT_DATE = Pattern.compile("^Too early for “.+?”\\.");
  private static final Pattern WRONG_DAY =
      Pattern.compile("^(“.+?” cannot be on [^:]+: not [^.]+|Date not allowed for “.+?”)\\.");

  private MinutedFlags() {}

  static String restate(String flag, MinutesLayout layout) {
    if (layout.isBefore(MinutesLayout.GUEST_CHAIRS)) {
      return flag;
    }
    String words =
        EARLY
            .matcher(flag)
            .replaceFirst(
                "This item was taken before $1, the earliest date that the procedure allows.");
    words =
        EARLY_WITHOUT_DATE
            .matcher(words)
            .replaceFirst("This item was taken earlier than the procedure allows.");
    return WRONG_DAY
        .matcher(words)
        .replaceFirst("This item was taken on a day that the procedure does not allow.");
  }
}
