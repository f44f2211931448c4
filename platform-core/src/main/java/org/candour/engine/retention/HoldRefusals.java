package org.candour.engine.retention;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Says why a record that is on hold cannot be erased. */
public final class HoldRefusals {
  private HoldRefusals() {}

  /** Returns the refusal if a case is on hold. A hold protects its individual answers too. */
  public static Optional<Reason> inCase(List<JournalEntry> journal) {
    return RetentionStatus.hold(journal).map(HoldRefusals::of);
  }

  /** Returns the refusal if a meeting is on hold, given its own entries. */
  public static Optional<Reason> inMeeting(List<JournalEntry> entries) {
    return RetentionStatus.hold(entries).map(HoldRefusals::of);
  }

  static Reason of(JournalEntry hold) {
    String subject =
        switch (hold.subject().kind()) {
          case CASE -> "The case";
          case PARTNERSHIP -> "This person’s record";
          default -> "The meeting";
        };
    return RetentionStatus.refusal(
            subject
                + " has been under a legal hold since "
                + LondonTime.format(hold.metadata().happened().day())
                + ", so it cannot be erased.")
        .withRemedy("If the legal hold is no longer needed, lift it first.");
  }
}
