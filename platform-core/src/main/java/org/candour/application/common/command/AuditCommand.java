package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.storage.Stored;

/** A command on an audit. Text that is not given is empty. */
public sealed interface AuditCommand extends Command {
  /**
   * A question to ask.
   *
   * @param id empty for a new one
   */
  @Stored
  record Asked(Optional<String> id, String text, AuditQuestion.Kind kind) {}

  /** A change to the answer to one question. A part that is absent stays as it is. */
  @Stored
  record Given(
      String question,
      Optional<String> answer,
      Optional<String> evidence,
      Optional<String> improvement) {}

  @Stored("SetAuditQuestions")
  @CommandLabel("Set the questions of an audit")
  record SetAuditQuestions(List<Asked> questions, List<String> grades) implements AuditCommand {}

  /** Replaces the questions and grades with those of the audit that has this reference. */
  @Stored("CopyAuditQuestions")
  @CommandLabel("Copy the questions of an earlier audit")
  record CopyAuditQuestions(String from) implements AuditCommand {}

  /** Adds a subject, or replaces the details of the one with this id. */
  @Stored("RecordAuditSubject")
  @CommandLabel("Record a subject of an audit")
  record RecordAuditSubject(
      Optional<String> subject, String name, Optional<LocalDate> born, String number)
      implements AuditCommand {}

  @Stored("RemoveAuditSubject")
  @CommandLabel("Remove a subject from an audit")
  record RemoveAuditSubject(String subject) implements AuditCommand {}

  /**
   * Saves answers in an agency's draft form.
   *
   * @param restUnavailable whether to answer every blank question with “no information available”
   * @param send whether to send the form as well
   * @param negativesConfirmed whether the sender has checked that any negative number is meant
   */
  @Stored("AnswerAudit")
  @CommandLabel("Answer the questions of an audit")
  record AnswerAudit(
      String agency,
      String subject,
      List<Given> answers,
      boolean restUnavailable,
      boolean send,
      boolean negativesConfirmed)
      implements AuditCommand {

    /** Creates a command that confirms no negative number. */
    public AnswerAudit(
        String agency, String subject, List<Given> answers, boolean restUnavailable, boolean send) {
      this(agency, subject, answers, restUnavailable, send, false);
    }
  }

  /** Records moderated grades. Each one's evidence is the reason for it. */
  @Stored("ModerateAudit")
  @CommandLabel("Moderate a self-assessment")
  record ModerateAudit(String agency, List<Given> answers) implements AuditCommand {}

  @Stored("RaiseAuditConcern")
  @CommandLabel("Raise an urgent concern")
  record RaiseAuditConcern(
      String agency, String subject, String text, String sharedWith, Optional<LocalDate> sharedOn)
      implements AuditCommand {}

  /** Records who was told of a concern, or the action that closes it. */
  @Stored("UpdateAuditConcern")
  @CommandLabel("Update an urgent concern")
  record UpdateAuditConcern(
      long concern, String sharedWith, Optional<LocalDate> sharedOn, String action)
      implements AuditCommand {}
}
