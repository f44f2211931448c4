package org.candour.web.cases.overview;

import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Sentence;
import org.candour.engine.contacts.Contact;
import org.candour.web.cases.CaseDates;

/**
 * How far contact with each relative has got.
 *
 * @param more how many do not fit on the card
 */
public record FamilyContactCard(List<Relative> relatives, int more) {

  private static final int SHOWN = 5;

  /** One relative. */
  public record Relative(String name, String relationship, String progress, boolean doNotContact) {}

  /** Anyone who must not be contacted is always shown. Empty if no relative is recorded. */
  static Optional<FamilyContactCard> of(ContactsView view) {
    List<Contact> all = view.contacts().in(StepItems.ForEach.FAMILY_MEMBER);
    List<Relative> shown =
        all.stream()
            .filter(person -> all.indexOf(person) < SHOWN || person.doNotContact())
            .map(
                person ->
                    new Relative(
                        person.name(),
                        Sentence.uncapitalise(person.description()),
                        progress(view, person),
                        person.doNotContact()))
            .toList();
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(new FamilyContactCard(shown, all.size() - shown.size()));
  }

  private static String progress(ContactsView view, Contact person) {
    return view.log(person).stream()
        .findFirst()
        .map(last -> "Last contact " + CaseDates.brief(last.happened().day(), view.today()))
        .orElse(person.isLeftOut() ? "Left out, with a reason" : "Not contacted yet");
  }
}
