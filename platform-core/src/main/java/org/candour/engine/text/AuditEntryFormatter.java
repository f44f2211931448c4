package org.candour.engine.text;

import org.candour.domain.journal.AuditEvent;
import org.candour.engine.audit.AuditSubject;

/** Describes the entries of an audit. A subject goes by number, never by name. */
record AuditEntryFormatter(CaseNames names) {
  EntryText text(AuditEvent event) {
    if (event instanceof AuditEvent.AuditSubjectRecorded recorded) {
      return EntryText.of(AuditSubject.label(recorded.subject()) + " recorded");
    }
    if (event instanceof AuditEvent.AuditSubjectRemoved removed) {
      return EntryText.of(AuditSubject.label(removed.subject()) + " removed from the audit");
    }
    if (event instanceof AuditEvent.AuditFormSent form) {
      return EntryText.of("Audit form received: " + agency(form.agency()) + about(form.subject()));
    }
    if (event instanceof AuditEvent.AuditModerated moderated) {
      return EntryText.of("Grades moderated: " + agency(moderated.agency()));
    }
    if (event instanceof AuditEvent.AuditConcernRaised concern) {
      return EntryText.of(
          "Urgent concern raised: " + agency(concern.agency()) + about(concern.subject()));
    }
    return event instanceof AuditEvent.AuditConcernUpdated update
        ? EntryText.of("Urgent concern updated", "It was raised in entry " + update.concern() + ".")
        : EntryText.of("Audit questions set");
  }

  private String agency(String id) {
    return FrameworkNames.agency(names.framework(), id);
  }

  private static String about(String subject) {
    return subject.equals(AuditSubject.SELF) ? "" : ", " + AuditSubject.label(subject);
  }
}
