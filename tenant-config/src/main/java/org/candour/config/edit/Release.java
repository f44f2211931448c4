package org.candour.config.edit;

import java.util.regex.Pattern;

/**
 * The keys written into a policy when it is submitted: its version, effective date and summary of
 * changes.
 */
public final class Release {
  /** Matches a release key and its value, including continuation lines. */
  private static final Pattern WRITTEN =
      Pattern.compile("(?m)^(?:version|in force from|changes):.*\\R?(?:[ \\t]+.*\\R?|\\R)*");

  private Release() {}

  /** Returns the text without the release keys. */
  public static String without(String text) {
    return WRITTEN.matcher(text).replaceAll("");
  }
}
