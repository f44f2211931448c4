package org.candour.wording;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.journal.Happening;
import org.candour.journal.Happening.PolicyApproved;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.journal.Happening.PolicySent;
import org.candour.journal.Happening.PolicyWithdrawn;
import org.candour.journal.Happening.ReadingConfirmed;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Describes entries about changes to a partnership's policy. */
final class PolicyEntryWords {
  private PolicyEntryWords() {}

  /** Returns the title, or empty if the event is not about the policy. */
  static Optional<String> title(Happening what) {
    if (what instanceof PolicySent it) {
      return Optional.of("Version " + it.version() + " of the policy sent for approval");
    }
    if (what instanceof PolicyApproved it) {
      return Optional.of("Version " + it.version() + " of the policy approved and published");
    }
    if (what instanceof PolicyReturned it) {
      return Optional.of("Version " + it.version() + " of the policy returned to be changed");
    }
    if (what instanceof ReadingConfirmed) {
      return Optional.of("A reading of the policy confirmed");
    }
    return what instanceof PolicyWithdrawn it
        ? Optional.of("Version " + it.version() + " of the policy withdrawn")
        : Optional.empty();
  }

  static Optional<List<String>> says(Happening what, Function<PersonId, String> name) {
    if (what instanceof PolicySent it) {
      return Optional.of(
          List.of(
              "To hold from " + Civil.words(it.from()) + ".",
              "Written by " + Sentence.and(it.writers().stream().map(name).sorted().toList()) + ".",
              text(it.text())));
    }
    if (what instanceof PolicyApproved it) {
      return Optional.of(List.of(text(it.text())));
    }
    if (what instanceof PolicyReturned it) {
      return Optional.of(List.of(text(it.text())));
    }
    if (what instanceof ReadingConfirmed it) {
      return Optional.of(List.of("Rule " + it.rule() + " is read so: “" + it.reading() + "”"));
    }
    return what instanceof PolicyWithdrawn it
        ? Optional.of(List.of("It never took effect.", text(it.text())))
        : Optional.empty();
  }

  /** States the hash that identifies the exact text. */
  private static String text(String sha256) {
    return "SHA-256 of its text: " + sha256 + ".";
  }
}
