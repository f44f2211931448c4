package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in an audit. Every answer is stored as personal data, whatever its type. */
public sealed interface AuditEvent extends JournalEvent {
  String review();

  /** The questions and the grades were replaced as a whole. */
  @Stored("audit-questions-set")
  record AuditQuestionsSet(String review, Map<String, Value> answers) implements AuditEvent {
    public AuditQuestionsSet {
      answers = Map.copyOf(answers);
    }
  }

  /** A person whose files are audited was added, or their details were replaced. */
  @Stored("audit-subject-recorded")
  record AuditSubjectRecorded(String review, String subject, Map<String, Value> answers)
      implements AuditEvent {
    public AuditSubjectRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /** A subject was taken out of the audit. */
  @Stored("audit-subject-removed")
  record AuditSubjectRemoved(String review, String subject) implements AuditEvent {}

  /** An agency sent its answers about one subject, or about itself. The latest counts. */
  @Stored("audit-form-sent")
  record AuditFormSent(String review, String agency, String subject, Map<String, Value> answers)
      implements AuditEvent {
    public AuditFormSent {
      answers = Map.copyOf(answers);
    }
  }

  /** An organisation's grades were moderated. Its own grades stay as they are. */
  @Stored("audit-moderated")
  record AuditModerated(String review, String agency, Map<String, Value> answers)
      implements AuditEvent {
    public AuditModerated {
      answers = Map.copyOf(answers);
    }
  }

  /** An agency found something that cannot wait for its return. */
  @Stored("audit-concern-raised")
  record AuditConcernRaised(
      String review, String agency, String subject, Map<String, Value> answers)
      implements AuditEvent {
    public AuditConcernRaised {
      answers = Map.copyOf(answers);
    }
  }

  /** Who was told of the concern with this sequence number, or what was done, was recorded. */
  @Stored("audit-concern-updated")
  record AuditConcernUpdated(String review, long concern, Map<String, Value> answers)
      implements AuditEvent {
    public AuditConcernUpdated {
      answers = Map.copyOf(answers);
    }
  }
}
