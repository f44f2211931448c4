package org.candour.application.reviews.contacts;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.family.FamilyMember;

/** A letter to a member of the family or a practitioner. */
public enum ContactLetter {
  INVITATION("Invitation to take part"),
  DELAY("Letter about a delay"),
  REPORT("Invitation to read the report"),
  PUBLICATION("Notice of publication");

  private final String title;

  ContactLetter(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  /** Returns the value used in URLs. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<ContactLetter> of(String code) {
    return Arrays.stream(values()).filter(letter -> letter.code().equals(code)).findFirst();
  }

  /**
   * No letter is offered until a review involves the person, if they must not be contacted, or
   * while it is not known whose relative they are.
   */
  public static List<ContactLetter> availableFor(ContactsView view, Contact person) {
    boolean involved =
        view.stepsFor(person).stream()
            .anyMatch(step -> step.status().state() != StepStatus.State.WAITS);
    boolean died =
        view.caseView().family().member(person.id()).filter(FamilyMember::hasDied).isPresent();
    if (!involved
        || died
        || view.needsRelationship(person)
        || person.doNotContact()
        || person.isLeftOut()) {
      return List.of();
    }
    return person.isPractitioner() ? List.of(INVITATION) : List.of(values());
  }
}
