package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.web.cases.EntryErasurePolicy;
import org.candour.web.common.form.FormData;
import org.candour.web.records.erasure.ErasureForm;
import org.candour.web.records.erasure.ErasureForm.Answer;

/** Determines what can be erased from a partnership's journal: names, declarations and reasons. */
record PeopleErasure(PeopleHistory history, Caller caller) {

  /**
   * Returns the form, or empty if the entry does not exist or has nothing that the caller may
   * erase.
   */
  Optional<ErasureForm> form(long sequence, FormData formData) {
    return history.entries().stream()
        .filter(e -> e.sequence() == sequence)
        .filter(e -> EntryErasurePolicy.canErase(caller, e))
        .map(e -> new ErasureForm(erasureContext(e), all(e), formData))
        .findFirst();
  }

  private ErasureForm.Subject erasureContext(JournalEntry entry) {
    return new ErasureForm.Subject(
        "People",
        entry.sequence(),
        history.entryFormatter().title(entry),
        "Entry " + entry.sequence() + ", " + entry.metadata().happened().displayText(),
        currentAppointmentsNote(entry)
            + "Their roles are kept. A person whose name is erased is shown as “Name erased”. Their sign-in identifier is kept, because the audit trail refers to it.",
        "To correct a mistake, withdraw the entry or change the name instead.",
        PeopleUrls.erase(caller, entry.sequence()),
        PeopleUrls.people(caller) + "/history",
        history.people().tag());
  }

  /**
   * Describes the person's current appointments, which continue without a name until they are
   * ended.
   */
  private String currentAppointmentsNote(JournalEntry entry) {
    if (!(entry.event() instanceof PersonNamed named)) {
      return "";
    }
    AppointmentFormatter formatter = new AppointmentFormatter(history.people());
    List<String> now =
        formatter.of(history.people().roster().resolve(named.person())).stream()
            .filter(status -> formatter.of(status.appointment()) == AppointmentFormatter.Time.NOW)
            .map(formatter::role)
            .toList();
    return now.isEmpty()
        ? ""
        : "Their current roles are: "
            + Sentence.and(now)
            + ". Erasing their name does not end these. ";
  }

  /**
   * Returns the entry's erasable answers, plus the same person's names and contact details in other
   * entries.
   */
  private List<Answer> all(JournalEntry entry) {
    List<Answer> all = new ArrayList<>(answers(entry));
    subjectOf(entry)
        .ifPresent(
            person ->
                history.entries().stream()
                    .filter(e -> e.sequence() != entry.sequence())
                    .filter(e -> subjectOf(e).equals(Optional.of(person)))
                    .flatMap(e -> answers(e).stream())
                    .forEach(all::add));
    return all;
  }

  /**
   * Returns the person whose name or telephone number the entry holds, resolving an invitee to the
   * account that accepted.
   */
  private Optional<PersonId> subjectOf(JournalEntry entry) {
    if (entry.event() instanceof AccountConfirmationRequested request) {
      boolean confirmed =
          history
              .people()
              .roster()
              .accountRequest(entry.sequence())
              .filter(found -> found.status() == AccountRequest.Status.CONFIRMED)
              .isPresent();
      return Optional.of(
          confirmed ? history.people().roster().resolve(request.invited()) : request.person());
    }
    if (entry.event() instanceof PersonNamed named) {
      return Optional.of(history.people().roster().resolve(named.person()));
    }
    if (entry.event() instanceof ContactDetailsSet reach) {
      return Optional.of(history.people().roster().resolve(reach.person()));
    }
    return Optional.empty();
  }

  private List<Answer> answers(JournalEntry of) {
    PartnershipEntryFormatter formatter = history.entryFormatter();
    return of.event().answers().entrySet().stream()
        .filter(answer -> EntryErasurePolicy.isErasable(answer.getValue()))
        .map(answer -> answer(of, answer.getKey(), answer.getValue(), formatter))
        .toList();
  }

  private static Answer answer(
      JournalEntry of, String field, Value value, PartnershipEntryFormatter formatter) {
    return new Answer(
        of.sequence(), field, formatter.label(field), formatter.formatValue(field, value));
  }
}
