package org.candour.web.reviews.contacts;

import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.web.cases.ContactPauseWarning;

/**
 * A person in a list, with the next contact that is owed to them.
 *
 * @param warning a short tag, such as "Do not contact"; empty if there is none
 * @param next the next contact owed, or why there is none
 * @param nextUrl where to record it; empty if none is owed
 */
public record ContactLine(
    String name,
    String description,
    String url,
    String warning,
    boolean suspect,
    String next,
    String nextUrl) {

  static ContactLine of(ContactsView view, Contact person) {
    String url = ContactUrls.person(view, person.id());
    Optional<ContactsView.StepProgress> owed = view.owedTo(person).stream().findFirst();
    String next = person.isLeftOut() ? "Left out, with a reason" : "Nothing owed now";
    String nextUrl = "";
    if (!person.isIncluded()) {
      next =
          view.isEditable()
              ? "Add contact details, or say why they will not be contacted"
              : "Not contacted";
      nextUrl = url + "/details";
    } else if (owed.isPresent()) {
      String step = ContactsPage.stepName(view, owed.get());
      next =
          switch (OwedContact.to(view, person)) {
            case CONTACT, REASON -> step;
            case DECISION -> OwedContact.DECIDE;
            case PAUSED -> "Paused: " + step;
          };
      nextUrl = ContactUrls.step(view, person, owed.get());
    }
    if (person.doNotContact() && !nextUrl.isEmpty()) {
      next = view.isEditable() ? "Say why they will not be contacted" : "No reason recorded";
    }
    return new ContactLine(
        person.name(),
        person.description(),
        url,
        warning(person),
        view.isSuspect(person),
        next,
        view.isEditable() ? nextUrl : "");
  }

  /** Returns the tag to show wherever the person appears; empty if there is none. */
  public static String warning(Contact person) {
    if (person.doNotContact()) {
      return "Do not contact";
    }
    return person.detail(ContactFields.SAFETY_WARNING).isPresent() ? "Safety warning" : "";
  }

  /** Returns the warning that the family must not be approached, unless this is a practitioner. */
  static List<ContactPauseWarning> pause(ContactsView view, Contact person) {
    return view.isPaused(person) ? ContactPauseWarning.of(view.caseView()) : List.of();
  }

  static String title(Contact person) {
    return person.description().isEmpty()
        ? person.name()
        : person.name() + " (" + person.description() + ")";
  }
}
