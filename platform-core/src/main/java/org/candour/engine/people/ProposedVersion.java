package org.candour.engine.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.journal.Entry;
import org.candour.journal.Happening.PolicyApproved;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.journal.Happening.PolicySent;
import org.candour.journal.Happening.PolicyWithdrawn;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;

/**
 * A policy version submitted for approval, with the outcome.
 *
 * @param entry the entry that submitted it
 * @param answer the entry that approved or returned it; empty while it is pending
 * @param withdrawal the entry that withdrew it after approval
 */
public record ProposedVersion(
    PolicySent sent, Entry entry, Optional<Entry> answer, Optional<Entry> withdrawal) {

  /** Reads all submissions from a partnership's journal, in order. At most one is pending. */
  public static List<ProposedVersion> in(List<Entry> journal) {
    List<ProposedVersion> all = new ArrayList<>();
    for (Entry entry : journal) {
      if (entry.what() instanceof PolicySent it) {
        all.add(new ProposedVersion(it, entry, Optional.empty(), Optional.empty()));
      } else if (entry.what() instanceof PolicyApproved || entry.what() instanceof PolicyReturned) {
        all.replaceAll(one -> one.waits() ? one.answered(entry) : one);
      } else if (entry.what() instanceof PolicyWithdrawn it) {
        all.replaceAll(one -> one.approved() && one.is(it.version()) ? one.withdrawn(entry) : one);
      }
    }
    return List.copyOf(all);
  }

  /** Returns whether it is awaiting approval. */
  public boolean waits() {
    return answer.isEmpty();
  }

  /** Returns whether it was approved, and therefore published. */
  public boolean approved() {
    return answer.map(Entry::what).filter(PolicyApproved.class::isInstance).isPresent();
  }

  /** Returns whether it has this version number. */
  public boolean is(int version) {
    return sent.version() == version;
  }

  /**
   * Returns a warning if the approver's account shares a name or email address with an author's.
   */
  public Optional<String> noted(PersonId person, Roster people) {
    List<String> common =
        sent.writers().stream()
            .filter(writer -> !writer.equals(person))
            .flatMap(writer -> people.common(writer, person).stream())
            .distinct()
            .toList();
    return common.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Somebody of the same "
                + Sentence.and(common)
                + " wrote in it under another account. The service knows accounts, not whose they"
                + " are.");
  }

  private ProposedVersion answered(Entry by) {
    return new ProposedVersion(sent, entry, Optional.of(by), withdrawal);
  }

  private ProposedVersion withdrawn(Entry by) {
    return new ProposedVersion(sent, entry, answer, Optional.of(by));
  }
}
