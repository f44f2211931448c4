package org.candour.engine.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicySubmitted;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/**
 * A policy version submitted for approval, with the outcome.
 *
 * @param entry the entry that submitted it
 * @param answer the entry that approved or returned it; empty while it is pending
 * @param withdrawal the entry that withdrew it after approval
 */
public record ProposedVersion(
    PolicySubmitted sent,
    JournalEntry entry,
    Optional<JournalEntry> answer,
    Optional<JournalEntry> withdrawal) {

  /** Reads all submissions from a partnership's journal, in order. At most one is pending. */
  public static List<ProposedVersion> in(List<JournalEntry> journal) {
    List<ProposedVersion> all = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof PolicySubmitted policySent) {
        all.add(new ProposedVersion(policySent, entry, Optional.empty(), Optional.empty()));
      } else if (entry.event() instanceof PolicyApproved
          || entry.event() instanceof PolicyReturned) {
        all.replaceAll(
            proposedVersion ->
                proposedVersion.isPending() ? proposedVersion.answered(entry) : proposedVersion);
      } else if (entry.event() instanceof PolicyWithdrawn policyWithdrawn) {
        all.replaceAll(
            proposedVersion ->
                proposedVersion.approved() && proposedVersion.hasVersion(policyWithdrawn.version())
                    ? proposedVersion.withdrawn(entry)
                    : proposedVersion);
      }
    }
    return List.copyOf(all);
  }

  /** Returns whether it is awaiting approval. */
  public boolean isPending() {
    return answer.isEmpty();
  }

  /** Returns whether it was approved, and therefore published. */
  public boolean approved() {
    return answer.map(JournalEntry::event).filter(PolicyApproved.class::isInstance).isPresent();
  }

  /** Returns whether it has this version number. */
  public boolean hasVersion(int version) {
    return sent.version() == version;
  }

  /**
   * Returns a warning if the approver's account shares a name or email address with an author's.
   */
  public Optional<String> sharedIdentityWarning(PersonId person, Roster people) {
    List<String> common =
        sent.writers().stream()
            .filter(writer -> !writer.equals(person))
            .flatMap(writer -> people.sharedDetails(writer, person).stream())
            .distinct()
            .toList();
    return common.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "A person with the same "
                + Sentence.and(common)
                + " edited this version from another account. Check that they are not"
                + " the same person.");
  }

  private ProposedVersion answered(JournalEntry by) {
    return new ProposedVersion(sent, entry, Optional.of(by), withdrawal);
  }

  private ProposedVersion withdrawn(JournalEntry by) {
    return new ProposedVersion(sent, entry, answer, Optional.of(by));
  }
}
