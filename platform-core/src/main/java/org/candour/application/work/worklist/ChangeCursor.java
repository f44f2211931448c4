package org.candour.application.work.worklist;

import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.store.AccessScope;
import org.candour.proof.ByteString;

/**
 * A cursor into the feed of changed cases.
 *
 * @param number the change number of the last case read
 * @param whose a fingerprint of the caller's access scope, which changes when their access changes
 *     or the numbering restarts
 */
public record ChangeCursor(long number, String whose) {
  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,18})(?:-([0-9a-f]{16}))?");
  private static final int LENGTH = 16;

  /** Parses a cursor. Returns empty if the text is malformed. */
  public static Optional<ChangeCursor> of(String text) {
    Matcher mark = FORMAT.matcher(text);
    return mark.matches()
        ? Optional.of(
            new ChangeCursor(
                Long.parseLong(mark.group(1)), Optional.ofNullable(mark.group(2)).orElse("")))
        : Optional.empty();
  }

  static ChangeCursor at(long number, AccessScope scope, String began) {
    String all =
        String.join(
            "\n",
            scope.person().value(),
            Boolean.toString(scope.everyCase()),
            String.join(" ", new TreeSet<>(scope.parties())),
            began);
    return new ChangeCursor(number, ByteString.utf8(all).sha256().hex().substring(0, LENGTH));
  }

  /**
   * Returns the change number to resume from, or 0 if the cursor was issued for a different scope.
   */
  long resumeFrom(ChangeCursor current) {
    return whose.equals(current.whose) ? number : 0;
  }

  /** Returns the text form that is sent to the client and accepted back. */
  public String encode() {
    return number + "-" + whose;
  }
}
