package org.candour.config.edit;

import java.util.regex.Pattern;

/**
 * The keys written into a policy when it is submitted: its version, effective date and summary of
 * changes.
 */
public final class ReleaseMetadata {
  /** Matches a release key and its value, including continuation lines. */
  private static final Pattern RELEASE_KEYS =
      Pattern.compile("(?m)^(?:version|in force from|changes):.*\\R?(?:[ \\t]+.*\\R?|\\R)*");

  private ReleaseMetadata() {}

  /** Returns the text without the release keys. */
  public static String strip(String text) {
    return RELEASE_KEYS.matcher(text).replaceAll("");
  }
}
