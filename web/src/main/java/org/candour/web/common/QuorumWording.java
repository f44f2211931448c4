package org.candour.web.common;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Reason;

/**
 * Shortens a refusal for want of a quorum to who is missing. The engine's own words cannot change,
 * because entries store them and policies' examples expect them.
 */
final class QuorumWording {
  static final String REMEDY = "Record their attendance if they join, or rebook the meeting.";

  /** The group, the count of representatives if there is one, and then who is missing. */
  private static final Pattern REFUSAL =
      Pattern.compile("(.+?): " + QuorumVerdict.NOT_QUORATE + "(?:: [^.]+)?\\. (.+)");

  private QuorumWording() {}

  /** Returns the message for a page; empty if the reason is another, or no member is present. */
  static Optional<String> of(Reason reason) {
    return reason
        .field()
        .filter("attendance"::equals)
        .map(field -> REFUSAL.matcher(reason.message()))
        .filter(Matcher::matches)
        .map(words -> words.group(1) + " is not quorate. " + words.group(2));
  }
}
