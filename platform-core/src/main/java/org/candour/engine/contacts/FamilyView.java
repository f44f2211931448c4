package org.candour.engine.contacts;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A relative's view on publication, which was recorded to be passed on to those who decide.
 *
 * @param sequence the sequence number of the contact that recorded it
 * @param person their name and relationship
 */
public record FamilyView(long sequence, String person, LocalDate day, String text) {
  public static final String HEADING = "The family’s view on publication";

  /** Returns those given in a review or in the case as a whole, in the order recorded. */
  public static List<FamilyView> in(Journal journal, String review) {
    return journal
        .activeEntries(ContactEvent.ContactMade.class)
        .flatMap(known -> of(known, review, journal))
        .toList();
  }

  private static Stream<FamilyView> of(KnownEntry known, String review, Journal journal) {
    ContactEvent.ContactMade made = (ContactEvent.ContactMade) known.event();
    Value view = made.answers().get(ContactFields.PUBLICATION_VIEW);
    if (view == null
        || !(view.open() instanceof Value.Text words)
        || !(made.review().equals(review) || made.review().equals(ReviewType.OF_CASE))) {
      return Stream.empty();
    }
    Family family = Family.includingRemoved(journal);
    String person =
        family.member(made.member()).map(family::nameWithRelationship).orElse("A relative");
    return Stream.of(
        new FamilyView(known.sequence(), person, known.happened().day(), words.text()));
  }

  /** Returns the view, after whose it is and when it was given. */
  public String paragraph() {
    return person + ", " + LondonTime.format(day) + ": " + text;
  }
}
