package org.candour.config.edit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comment that says which bundled version, or which edition of a template, a policy includes.
 * Being part of the text, it survives export, restore and editing in a file.
 */
public record OriginMarker(int version, Optional<String> template) {
  private static final String OPENING = "# Includes bundled version ";
  private static final Pattern MARKER =
      Pattern.compile("(?m)^" + OPENING + "([0-9]{1,6})(?: of the template ([a-z-]+))?\\.\\R?");

  public static Optional<OriginMarker> in(String text) {
    Matcher marker = MARKER.matcher(text);
    int start = text.indexOf(OPENING); // far faster than trying the pattern at every position
    return start >= 0 && marker.find(start)
        ? Optional.of(
            new OriginMarker(
                Integer.parseInt(marker.group(1)), Optional.ofNullable(marker.group(2))))
        : Optional.empty();
  }

  public static String strip(String text) {
    return MARKER.matcher(text).replaceAll("");
  }

  /** Returns the text with this marker in place of any other. */
  public String applyTo(String text) {
    return OPENING
        + version
        + template.map(" of the template "::concat).orElse("")
        + ".\n"
        + strip(text);
  }

  /** Carries a change of the marker through a merge, which otherwise ignores comments. */
  public static String merge(String base, String mine, String merged) {
    return in(mine).equals(in(base))
        ? merged
        : in(mine).map(marker -> marker.applyTo(merged)).orElseGet(() -> strip(merged));
  }
}
