package org.candour.web.reviews.contacts;

import org.candour.application.reviews.contacts.ContactsView;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Promise;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/** The URLs of the contact pages. */
final class ContactUrls {
  private ContactUrls() {}

  static String ofCase(ContactsView view) {
    return CaseHeader.url(view.caseView());
  }

  static String list(ContactsView view) {
    return ofCase(view) + "/contacts";
  }

  static String person(ContactsView view, String member) {
    return list(view) + Urls.of("people", member);
  }

  static String step(ContactsView view, Contact person, ContactsView.StepProgress step) {
    return person(view, person.id())
        + "/record?review="
        + Urls.encode(step.review().review())
        + "&step="
        + Urls.encode(step.status().step().id());
  }

  static String promise(ContactsView view, Promise promise) {
    return list(view) + Urls.of("promises", promise.id());
  }
}
