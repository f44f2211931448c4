package org.candour.engine.contacts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.family.FamilyFields;

/** The questions about contact with families and practitioners, the same in every framework. */
public final class ContactFields {
  public static final String NAME = "name";
  public static final String ROLE = "role";
  public static final String ORGANISATION = "organisation";
  public static final String TELEPHONE = "telephone";
  public static final String EMAIL = "email";
  public static final String POSTAL_ADDRESS = "postal-address";
  public static final String ADVOCATE = "advocate";
  public static final String LANGUAGE = "language";
  public static final String SAFETY_WARNING = "safety-warning";
  public static final String DATE_TO_AVOID = "date-to-avoid";
  public static final String LEFT_OUT = "left-out";
  public static final String SUSPECTED = "suspected";
  public static final String PAUSE_ASKED_BY = "pause-asked-by";
  public static final String OUTCOME = "outcome";
  public static final String NOTE = "note";
  public static final String PUBLICATION_VIEW = "publication-view";
  public static final String PROMISE = "promise";

  /** The outcome of a contact that took place. */
  public static final String DONE = "done";

  public static final String NOT_REACHED = "not-reached";

  /** The outcome that needs a reason. */
  public static final String NOT_ATTEMPTED = "not-attempted";

  private static final Field TELEPHONE_FIELD = text(TELEPHONE, "Telephone number", "");
  private static final Field EMAIL_FIELD =
      text(EMAIL, "Email address", "Candour never sends email to this address");
  private static final Field LEFT_OUT_FIELD =
      narrative(
          LEFT_OUT,
          "Reason for leaving them out of all contact",
          "If you give a reason, no further contact with them is owed");

  /**
   * Read it through {@link Suspicion}. It is recorded like a detail, but is not a way to reach
   * them.
   */
  public static final Field SUSPECTED_FIELD =
      field(SUSPECTED, "Suspected of causing the harm?", "", FieldKind.YES_NO);

  public static final Field PAUSE_ASKED_BY_FIELD = text(PAUSE_ASKED_BY, "Asked by", "");

  public static final List<Field> OF_FAMILY_MEMBER =
      List.of(
          TELEPHONE_FIELD,
          EMAIL_FIELD,
          text(
              POSTAL_ADDRESS,
              "Address for letters",
              "Separate the lines with commas. Agencies do not see this address"),
          text("preferences", "How and when they prefer to be contacted", ""),
          text(ADVOCATE, "Advocate", "Their name, organisation and telephone number"),
          text(
              LANGUAGE,
              "Language and communication needs",
              "For example, a Polish interpreter or Easy Read"),
          narrative(
              SAFETY_WARNING,
              "Safety warning",
              "Any risk to them, or to the person who contacts them"),
          FamilyFields.HIDE_ADDRESS_FIELD,
          new Field(
              DATE_TO_AVOID,
              "Another date to avoid each year",
              Optional.of(
                  "For example, the date of the funeral. Birthdays and dates of death are already avoided"),
              FieldKind.DAY,
              List.of(),
              true),
          LEFT_OUT_FIELD);

  public static final List<Field> OF_PRACTITIONER =
      List.of(
          text(NAME, "Full name", ""),
          text(ROLE, "Role", "For example, health visitor"),
          text(ORGANISATION, "Organisation", ""),
          TELEPHONE_FIELD,
          EMAIL_FIELD,
          LEFT_OUT_FIELD);

  public static final Field OUTCOME_FIELD =
      new Field(
          OUTCOME,
          "What happened?",
          Optional.empty(),
          FieldKind.CHOICE,
          List.of(
              new Option(DONE, "Done"),
              new Option("declined", "Declined"),
              new Option(NOT_REACHED, "Could not be reached"),
              new Option(NOT_ATTEMPTED, "Decided not to")),
          true);

  public static final Field NOTE_FIELD = narrative(NOTE, "What was said or done", "");

  /** The only answer that everyone who reads the review is shown. */
  public static final Field PUBLICATION_VIEW_FIELD =
      narrative(PUBLICATION_VIEW, "Their view on publication", "");

  public static final Field PROMISE_FIELD = narrative(PROMISE, "What was promised", "");

  private ContactFields() {}

  /** Returns the id of a contact's outcome; empty for a note, or if it has been erased. */
  public static String outcomeOf(JournalEvent event) {
    return event.answers().getOrDefault(OUTCOME, new Value.NotKnown()).open()
            instanceof Value.Choice choice
        ? choice.displayText()
        : "";
  }

  /** Returns all that can be recorded about a person. */
  public static List<Field> about(String member) {
    return Contacts.isPractitioner(member)
        ? OF_PRACTITIONER
        : Stream.concat(OF_FAMILY_MEMBER.stream(), Stream.of(SUSPECTED_FIELD)).toList();
  }

  /** Returns the questions that an event can answer. */
  public static List<Field> of(ContactEvent event) {
    if (event instanceof ContactEvent.ContactDetailsRecorded details) {
      return about(details.member());
    }
    if (event instanceof ContactEvent.ContactPaused) {
      return List.of(PAUSE_ASKED_BY_FIELD);
    }
    if (event instanceof ContactEvent.ContactMade made) {
      return Contacts.isPractitioner(made.member())
          ? List.of(OUTCOME_FIELD, NOTE_FIELD)
          : List.of(OUTCOME_FIELD, NOTE_FIELD, PUBLICATION_VIEW_FIELD);
    }
    return List.of(event instanceof ContactEvent.PromiseMade ? PROMISE_FIELD : NOTE_FIELD);
  }

  private static Field text(String id, String label, String hint) {
    return field(id, label, hint, FieldKind.TEXT);
  }

  private static Field narrative(String id, String label, String hint) {
    return field(id, label, hint, FieldKind.NARRATIVE);
  }

  private static Field field(String id, String label, String hint, FieldKind kind) {
    return new Field(
        id, label, Optional.of(hint).filter(text -> !text.isEmpty()), kind, List.of(), true);
  }
}
