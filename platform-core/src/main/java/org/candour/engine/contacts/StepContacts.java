package org.candour.engine.contacts;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.validation.KnownEntry;

/**
 * How far one step has got with each person on its list.
 *
 * @param entries the step's entries that still count, in order
 */
public record StepContacts(List<Contact> people, List<KnownEntry> entries) {

  /** Whether an outcome was recorded with each contact. */
  public boolean hasOutcomes() {
    return !outcomes().contains("");
  }

  /**
   * Says how far the step took place, if it is known to have missed someone. Every reader sees
   * this, so it does not say whom or why.
   */
  public Optional<String> shortfall() {
    List<String> outcomes = outcomes();
    if (!hasOutcomes() || outcomes.stream().allMatch(ContactFields.DONE::equals)) {
      return Optional.empty();
    }
    return Optional.of(
        outcomes.contains(ContactFields.DONE)
            ? "Did not take place with everyone"
            : "Did not take place");
  }

  private List<String> outcomes() {
    return latestOfEach().map(known -> ContactFields.outcomeOf(known.event())).toList();
  }

  /** Includes those who have since died or been erased, because that does not undo a contact. */
  private Stream<KnownEntry> latestOfEach() {
    return entries.stream()
        .filter(
            known ->
                known.event() instanceof ContactEvent.ContactMade made
                    && latest(made.member()).orElseThrow().sequence() == known.sequence());
  }

  /** Returns the latest record of the step for a person. */
  public Optional<KnownEntry> latest(String member) {
    return entries.stream()
        .filter(
            known ->
                known.event() instanceof ContactEvent.ContactMade made
                    && made.member().equals(member))
        .reduce((earlier, later) -> later);
  }

  /** Closing the whole step covers the people listed by then, but not anyone added later. */
  public boolean isOwed(Contact person) {
    return person.isIncluded()
        && !person.isLeftOut()
        && latest(person.id()).isEmpty()
        && entries.stream()
            .noneMatch(
                known ->
                    known.event() instanceof ProgressEvent.StepDone
                        && known.sequence() > person.listedAt());
  }

  public List<Contact> outstanding() {
    return people.stream().filter(this::isOwed).toList();
  }

  /** Returns the contact that happened last. They can be recorded in any order. */
  public Optional<KnownEntry> lastContact() {
    return latestOfEach()
        .max(
            Comparator.comparing((KnownEntry known) -> known.happened().start())
                .thenComparing(KnownEntry::sequence));
  }
}
