package org.candour.application.records.subjectaccess;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.Journal;

/** Says which person an entry of a case is about. */
final class EntryPeople {
  private EntryPeople() {}

  /** Naming a family member in the title makes all their details part of an extract about them. */
  static String familyMemberIn(JournalEntry entry, CaseView view) {
    String id = personIn(entry.event());
    if (id.isEmpty()) {
      return "";
    }
    if (Contacts.isPractitioner(id)) {
      return Contacts.of(Journal.of(view.history()), view.assessment().facts().meanings())
          .person(id)
          .map(person -> " (" + person.name() + ")")
          .orElse("");
    }
    return view.family()
        .member(id)
        .or(() -> Family.includingRemoved(view.history()).member(id))
        .map(FamilyMember::identity)
        .or(
            () ->
                entry.event() instanceof FurtherReferralEvent.AboutPerson person
                    ? Optional.of(view.referrals().identityOf(person))
                    : Optional.empty())
        .map(identity -> String.join("; ", identity.names()))
        .filter(names -> !names.isEmpty())
        .map(names -> " (" + names + ")")
        .orElse("");
  }

  /**
   * Like {@link #familyMemberIn}, for the subject of an audit, whom the agencies' answers need not
   * name.
   */
  static String auditSubjectIn(JournalEntry entry, CaseView view) {
    JournalEvent event =
        entry.event() instanceof AuditEvent.AuditConcernUpdated update
            ? view.history().stream()
                .filter(other -> other.sequence() == update.concern())
                .findFirst()
                .orElse(entry)
                .event()
            : entry.event();
    String id = auditSubjectId(event);
    if (id.equals(AuditSubject.SELF)) {
      return "";
    }
    String latestName = "";
    for (JournalEntry other : view.history()) {
      if (other.event() instanceof AuditEvent.AuditSubjectRecorded recorded
          && recorded.subject().equals(id)) {
        latestName = " (" + AuditSubject.of(recorded).name() + ")";
      }
    }
    return latestName;
  }

  /**
   * Like {@link #familyMemberIn}, for a candidate for reviewer, whose quote and notes need not
   * repeat their name.
   */
  static String candidateIn(JournalEntry entry) {
    Value name = entry.event().answers().getOrDefault(CommissionEvent.NAME, new Value.Nil());
    return entry.event() instanceof CommissionEvent.CandidateRecorded
            && name.open() instanceof Value.Text text
        ? " (" + text.text() + ")"
        : "";
  }

  static String personIn(JournalEvent event) {
    if (event instanceof FurtherReferralEvent.AboutPerson person) {
      return person.personId();
    }
    if (event instanceof FamilyEvent family) {
      return family.member();
    }
    return event instanceof ContactEvent contact ? contact.about().orElse("") : "";
  }

  static String auditSubjectId(JournalEvent event) {
    if (event instanceof AuditEvent.AuditFormSent form) {
      return form.subject();
    }
    if (event instanceof AuditEvent.AuditConcernRaised concern) {
      return concern.subject();
    }
    return event instanceof AuditEvent.AuditSubjectRecorded recorded
        ? recorded.subject()
        : AuditSubject.SELF;
  }
}
