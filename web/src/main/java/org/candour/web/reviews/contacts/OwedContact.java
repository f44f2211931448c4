package org.candour.web.reviews.contacts;

import java.util.List;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.rule.Sentence;
import org.candour.engine.contacts.Contact;

/** What an open step calls for with one person, and how the contact pages say so. */
enum OwedContact {
  CONTACT("Still owed to "),
  /** They are marked "Do not contact". */
  REASON("Give a reason for not contacting "),
  /** They are a suspect, whom the review must still consider. */
  DECISION(OwedContact.DECIDE + " "),
  PAUSED("Contact is paused with ");

  static final String DECIDE = "Decide whether to contact";

  private final String opening;

  OwedContact(String opening) {
    this.opening = opening;
  }

  static OwedContact to(ContactsView view, Contact person) {
    if (person.doNotContact()) {
      return REASON;
    }
    if (view.isPaused(person)) {
      return PAUSED;
    }
    return view.isSuspect(person) ? DECISION : CONTACT;
  }

  /** Returns a sentence, after a space, that names those of the people whom this is for, if any. */
  String naming(ContactsView view, List<Contact> people) {
    List<String> names =
        people.stream().filter(person -> to(view, person) == this).map(Contact::name).toList();
    return names.isEmpty() ? "" : " " + opening + Sentence.and(names) + ".";
  }
}
