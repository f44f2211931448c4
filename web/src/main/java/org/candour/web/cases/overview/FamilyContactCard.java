package org.candour.web.cases.overview;

import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Sentence;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.CaseDates;
import org.candour.web.reviews.contacts.ContactLine;

/**
 * How far contact with each relative has got.
 *
 * @param more how many do not fit on the card
 */
public record FamilyContactCard(List<Relative> relatives, int more) {

  private static final int SHOWN = 5;

  /** One relative. A subject's card gives any safety warning in place of the progress. */
  public record Relative(
      String name, String relationship, String progress, String warning, boolean suspect) {
    static Relative of(ContactsView view, Contact person, String relationship) {
      return new Relative(
          person.name(),
          relationship,
          person
              .detail(ContactFields.SAFETY_WARNING)
              .filter(warning -> view.caseView().family().hasSeveralSubjects())
              .orElseGet(() -> FamilyContactCard.progress(view, person)),
          ContactLine.warning(person),
          view.isSuspect(person));
    }
  }

  /** A suspect, or anyone with a warning, is always shown. Empty if no relative is recorded. */
  static Optional<FamilyContactCard> of(ContactsView view) {
    List<Contact> all = view.contacts().in(StepItems.ForEach.FAMILY_MEMBER);
    List<Relative> shown =
        all.stream()
            .filter(
                person ->
                    all.indexOf(person) < SHOWN
                        || !ContactLine.warning(person).isEmpty()
                        || view.isSuspect(person))
            .map(person -> Relative.of(view, person, Sentence.uncapitalise(person.description())))
            .toList();
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(new FamilyContactCard(shown, all.size() - shown.size()));
  }

  private static String progress(ContactsView view, Contact person) {
    List<KnownEntry> log = view.log(person);
    boolean tried = false;
    for (KnownEntry known : log) {
      String outcome = ContactFields.outcomeOf(known.event());
      if (outcome.equals(ContactFields.NOT_REACHED)) {
        tried = true;
      } else if (!outcome.equals(ContactFields.NOT_ATTEMPTED)) {
        return "Last contact " + CaseDates.brief(known.happened().day(), view.today());
      }
    }
    if (person.isLeftOut()) {
      return "Left out, with a reason";
    }
    String yet = person.doNotContact() || view.isSuspect(person) || !log.isEmpty() ? "" : " yet";
    return tried ? "Could not be reached" : "Not contacted" + yet;
  }
}
