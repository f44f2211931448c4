package org.candour.web.reviews.contacts;

import java.util.List;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.engine.contacts.Contact;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of the letters on a person's page. Absent texts are empty.
 *
 * @param asksFirst whether the links lead to the question on suspicion, instead of a download
 * @param withheld why there are none, for a suspect or during a pause
 */
public record LetterLinks(List<Link> links, boolean asksFirst, String warning, String withheld) {

  static LetterLinks of(ContactsView view, Contact person) {
    boolean asksFirst = asksFirst(view, person);
    String base = ContactUrls.person(view, person.id());
    return new LetterLinks(
        ContactLetter.availableFor(view, person).stream()
            .map(letter -> Link.to(letter.title(), base + Urls.of("letters", letter.code())))
            .toList(),
        asksFirst,
        ContactLetter.warning(view, person).filter(warning -> !asksFirst).orElse(""),
        ContactLetter.whyWithheld(view, person).orElse(""));
  }

  static boolean asksFirst(ContactsView view, Contact person) {
    return view.isEditable()
        && view.lacksSuspicionAnswer(person)
        && !ContactLetter.availableFor(view, person).isEmpty();
  }
}
