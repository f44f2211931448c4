package org.candour.engine.meetings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * An item of ordinary business at one meeting. A deferred item keeps its id at the next meeting.
 *
 * @param meeting the meeting; empty while the item waits for one to be booked
 * @param standing the policy's standing item, if this is one
 * @param raised the entry that added it; empty for a standing item
 * @param carriedFrom the start of the meeting that deferred it or was cancelled
 * @param entries what was recorded about it at this meeting, including withdrawn entries
 * @param papers the entries that attached its papers, here or at an earlier meeting
 */
public record BusinessItem(
    String id,
    Optional<String> meeting,
    Details details,
    Optional<AgendaItem> standing,
    Optional<JournalEntry> raised,
    Optional<EventTime> carriedFrom,
    List<KnownEntry> entries,
    List<JournalEntry> papers) {

  public BusinessItem {
    entries = List.copyOf(entries);
    papers = List.copyOf(papers);
  }

  /**
   * The details that can be edited.
   *
   * @param business the kind of business, if it has rules of its own
   * @param exemption why the item is not taken in public; may be empty
   */
  public record Details(
      String title, String summary, Optional<String> business, boolean inPublic, String exemption) {

    public static Details of(JournalEvent event, Optional<String> business, boolean inPublic) {
      return new Details(
          event.displayTextOf(BusinessEvent.TITLE),
          event.displayTextOf(BusinessEvent.SUMMARY),
          business,
          inPublic,
          event.displayTextOf(BusinessEvent.EXEMPTION));
    }
  }

  private Optional<ItemRaised> raising() {
    return raised.map(entry -> (ItemRaised) entry.event());
  }

  /** Returns the case or matter that the item is about. */
  public Optional<String> caseId() {
    return raising().flatMap(ItemRaised::caseId);
  }

  /** Returns the body that referred the item. */
  public Optional<String> referredBy() {
    return raising().flatMap(ItemRaised::body);
  }

  public boolean wasRaisedBy(PersonId person) {
    return raised.filter(entry -> entry.metadata().by().person().equals(person)).isPresent();
  }

  /** Returns the item without the papers that the entries with these sequence numbers attached. */
  public BusinessItem withoutPapers(Set<Long> sequences) {
    return new BusinessItem(
        id,
        meeting,
        details,
        standing,
        raised,
        carriedFrom,
        entries.stream().filter(entry -> !sequences.contains(entry.sequence())).toList(),
        papers.stream().filter(paper -> !sequences.contains(paper.sequence())).toList());
  }

  /** Returns the events of one kind that are in effect, in order. */
  public <T> List<T> events(Class<T> kind) {
    return entries.stream()
        .filter(KnownEntry::isActive)
        .map(KnownEntry::event)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  public Optional<ItemClosed> closed() {
    return events(ItemClosed.class).stream().findFirst();
  }

  public boolean hasOutcome(ItemOutcome outcome) {
    return closed().filter(closed -> closed.outcome() == outcome).isPresent();
  }

  /** Returns whether the meeting has dealt with the item, by an outcome or a motion. */
  public boolean isTaken() {
    return closed().isPresent() || !events(MotionPut.class).isEmpty();
  }

  /** Returns whether anything at all has happened to the item, beyond the policy listing it. */
  public boolean isTouched() {
    return standing.isEmpty() || carriedFrom.isPresent() || !entries.isEmpty();
  }

  /** Returns those who declared an interest, and take no part in the item. */
  public Set<PersonId> interests() {
    return events(InterestDeclared.class).stream()
        .map(InterestDeclared::person)
        .collect(Collectors.toUnmodifiableSet());
  }
}
