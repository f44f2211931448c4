package org.candour.application.reviews.contacts;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Suspicion;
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
   * No letter is offered until a review involves the person, if they must not be contacted, while
   * it is not known whose relative they are, or if {@link #whyWithheld} gives a reason.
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
        || person.isLeftOut()
        || whyWithheld(view, person).isPresent()) {
      return List.of();
    }
    return person.isPractitioner() ? List.of(INVITATION) : List.of(values());
  }

  /** Says why a suspect, or a family who must not be approached, gets no letter. */
  public static Optional<String> whyWithheld(ContactsView view, Contact person) {
    Suspicion suspicion = view.suspicion(person);
    if (suspicion.stopsLetters()) {
      return Optional.of(
          suspicion == Suspicion.YES
              ? "The standard letters are not offered for a suspect. If you decide to contact them, agree the wording with the police and write your own."
              : "No letter is offered, because the answer on whether they are suspected was erased. Answer the question again.");
    }
    return view.isPaused(person)
        ? Optional.of("No letter is offered while contact with the family is paused.")
        : Optional.empty();
  }

  /** Says what to check before sending a letter to a person who may be a suspect. */
  public static Optional<String> warning(ContactsView view, Contact person) {
    boolean unsure =
        view.suspicion(person) == Suspicion.NOT_KNOWN || view.lacksSuspicionAnswer(person);
    return unsure && !availableFor(view, person).isEmpty()
        ? Optional.of(
            "It is not known whether this person is suspected of causing the harm. Check with the police before you send a letter.")
        : Optional.empty();
  }
}
