package org.candour.application.assurance.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;

/**
 * One agency's form about one subject.
 *
 * @param answers what the form holds now, by question id. For the agency's own people, that
 *     includes their draft
 * @param draft whether those answers have changes that are not sent
 * @param lastTime the organisation's previous self-assessment
 */
public record AuditFormView(
    AuditView of,
    AuditView.Party agency,
    AuditSubject subject,
    Map<String, AuditAnswer> answers,
    boolean draft,
    Optional<LastTime> lastTime) {
  /** An earlier self-assessment, with the questions as they were worded then. */
  public record LastTime(
      List<AuditQuestion> questions, Audit.Form own, Optional<Audit.Form> moderated) {}

  public Optional<Audit.Form> sent() {
    return of.audit().form(agency.id(), subject.id());
  }

  public Optional<Audit.Form> moderation() {
    return of.audit().moderation(agency.id());
  }

  /** Whether the reader can still change the answers. */
  public boolean isEditable() {
    return of.answersFor(agency)
        && !of.caseView().caller().closed()
        && (agency.owes() || moderation().isEmpty());
  }

  public AuditAnswer to(AuditQuestion question) {
    return answers.getOrDefault(question.id(), AuditAnswer.BLANK);
  }

  /** Like {@link #to}, but says if the form that was sent has been erased. */
  public AuditAnswer shown(AuditQuestion question) {
    return sent()
        .filter(form -> form.isErased() && !draft)
        .map(form -> form.shown(question))
        .orElseGet(() -> to(question));
  }

  public AuditAnswer moderatedAnswer(AuditQuestion question) {
    return moderation().map(moderation -> moderation.to(question)).orElse(AuditAnswer.BLANK);
  }
}
