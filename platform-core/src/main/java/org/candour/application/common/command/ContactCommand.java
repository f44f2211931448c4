package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on contact with a case's family and practitioners. */
public sealed interface ContactCommand extends CaseCommand {

  /** Names the person who leads contact with the family, which gives them access to the case. */
  @Stored("NameFamilyContact")
  @CommandLabel("Name the family contact")
  record NameFamilyContact(PersonId person) implements ContactCommand {}

  /** Adds a practitioner to those whom the review may involve. It gives them no access. */
  @Stored("AddPractitioner")
  @CommandLabel("Add a practitioner")
  record AddPractitioner(Map<String, Value> details) implements ContactCommand {}

  /** Changes the given contact details of a person. "Not known" clears a detail. */
  @Stored("ChangeContactDetails")
  @CommandLabel("Change contact details")
  record ChangeContactDetails(String member, Map<String, Value> details)
      implements ContactCommand {}

  /**
   * Records a step for one person.
   *
   * @param publicationView a relative's view, to pass on to those who decide on publication
   */
  @Stored("RecordContact")
  @CommandLabel("Record a contact")
  record RecordContact(
      String review,
      String step,
      String member,
      String outcome,
      Optional<String> note,
      Optional<String> publicationView)
      implements ContactCommand {
    /** Creates a contact with no view to pass on. */
    public RecordContact(
        String review, String step, String member, String outcome, Optional<String> note) {
      this(review, step, member, outcome, note, Optional.empty());
    }
  }

  /** Notes a contact that belongs to no step. */
  @Stored("NoteContact")
  @CommandLabel("Note a contact")
  record NoteContact(String member, String note) implements ContactCommand {}

  /** Records a promise to a member of the family. */
  @Stored("MakePromise")
  @CommandLabel("Record a promise to the family")
  record MakePromise(String member, String text, @Stored("by") LocalDate dueOn)
      implements ContactCommand {}

  /** Closes a promise, saying what was done about it. */
  @Stored("ClosePromise")
  @CommandLabel("Close a promise to the family")
  record ClosePromise(String promise, String note) implements ContactCommand {}

  /**
   * Records that the family must not be approached, or replaces the details of the open pause.
   *
   * @param since when it was asked for; empty for today, or to keep the open pause's date
   */
  @Stored("PauseContact")
  @CommandLabel("Pause contact with the family")
  record PauseContact(String askedBy, Optional<LocalDate> since, LocalDate checkOn)
      implements ContactCommand {}

  @Stored("ResumeContact")
  @CommandLabel("End a pause in contact with the family")
  record ResumeContact() implements ContactCommand {}
}
