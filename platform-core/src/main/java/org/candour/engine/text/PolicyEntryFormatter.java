package org.candour.engine.text;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PolicyEvent.InterpretationConfirmed;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicySubmitted;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Describes entries about changes to a partnership's policy. */
final class PolicyEntryFormatter {
  private PolicyEntryFormatter() {}

  /** Returns the title, or empty if the event is not about the policy. */
  static Optional<String> title(JournalEvent event) {
    if (event instanceof PolicySubmitted policySent) {
      return Optional.of("Version " + policySent.version() + " of the policy sent for approval");
    }
    if (event instanceof PolicyApproved policyApproved) {
      return Optional.of(
          "Version " + policyApproved.version() + " of the policy approved and published");
    }
    if (event instanceof PolicyReturned policyReturned) {
      return Optional.of(
          "Version " + policyReturned.version() + " of the policy returned for changes");
    }
    if (event instanceof InterpretationConfirmed) {
      return Optional.of("Policy interpretation confirmed");
    }
    return event instanceof PolicyWithdrawn policyWithdrawn
        ? Optional.of("Version " + policyWithdrawn.version() + " of the policy withdrawn")
        : Optional.empty();
  }

  static Optional<List<String>> details(JournalEvent event, Function<PersonId, String> name) {
    if (event instanceof PolicySubmitted policySent) {
      return Optional.of(
          List.of(
              "Takes effect on " + LondonTime.format(policySent.from()) + ".",
              "Written by "
                  + Sentence.and(policySent.writers().stream().map(name).sorted().toList())
                  + ".",
              hashSentence(policySent.text())));
    }
    if (event instanceof PolicyApproved policyApproved) {
      return Optional.of(List.of(hashSentence(policyApproved.text())));
    }
    if (event instanceof PolicyReturned policyReturned) {
      return Optional.of(List.of(hashSentence(policyReturned.text())));
    }
    if (event instanceof InterpretationConfirmed readingConfirmed) {
      return Optional.of(
          List.of(
              "Rule "
                  + readingConfirmed.rule()
                  + " is interpreted as: “"
                  + readingConfirmed.reading()
                  + "”"));
    }
    return event instanceof PolicyWithdrawn policyWithdrawn
        ? Optional.of(List.of("It never took effect.", hashSentence(policyWithdrawn.text())))
        : Optional.empty();
  }

  /** States the hash that identifies the exact text. */
  private static String hashSentence(String sha256) {
    return FormattedEntry.TEXT_HASH + sha256 + ".";
  }
}
