package org.candour.api.assurance.audit;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;

/** An audit, as far as the caller may read it. */
public record AuditResponse(
    String reference,
    String review,
    String step,
    boolean selfAssessment,
    boolean sent,
    boolean lead,
    List<String> grades,
    List<Asked> questions,
    List<Subject> subjects,
    List<Party> agencies,
    List<Concern> concerns)
    implements JsonResponse {

  /** A question, with the count for each grade if it is graded. */
  public record Asked(String id, String text, String kind, List<AuditView.GradeCount> counts) {}

  /** A subject. The details are absent for a caller who may not see them. */
  public record Subject(
      String id,
      String label,
      Optional<String> name,
      Optional<LocalDate> born,
      Optional<String> number) {}

  /** An agency that is asked, with the subjects on which it has sent a form. */
  public record Party(
      String id, String name, boolean outstanding, boolean moderated, List<String> received) {}

  /** An urgent concern. */
  public record Concern(
      long concern,
      String agency,
      String subject,
      Instant raised,
      String text,
      Optional<String> sharedWith,
      Optional<LocalDate> sharedOn,
      Optional<String> action) {}

  static AuditResponse of(AuditView view) {
    Audit audit = view.audit();
    return new AuditResponse(
        view.caseView().reference(),
        view.review().review(),
        audit.rules().returns(),
        !audit.rules().hasSubjects(),
        audit.isSent(),
        view.lead(),
        audit.grades(),
        audit.questions().stream()
            .map(
                question ->
                    new Asked(
                        question.id(),
                        question.text(),
                        question.kind().name().toLowerCase(Locale.ROOT),
                        question.kind() == AuditQuestion.Kind.GRADED
                            ? view.counts(question)
                            : List.of()))
            .toList(),
        audit.subjects().stream()
            .map(
                subject ->
                    new Subject(
                        subject.id(),
                        subject.label(),
                        nonEmpty(subject.name()),
                        subject.born(),
                        nonEmpty(subject.number())))
            .toList(),
        view.agencies().stream()
            .map(
                agency ->
                    new Party(
                        agency.id(),
                        agency.name(),
                        agency.owes(),
                        audit.moderation(agency.id()).isPresent(),
                        audit.topics().stream()
                            .map(AuditSubject::id)
                            .filter(subject -> audit.form(agency.id(), subject).isPresent())
                            .toList()))
            .toList(),
        audit.concerns().stream()
            .map(
                concern ->
                    new Concern(
                        concern.sequence(),
                        concern.agency(),
                        concern.subject(),
                        concern.raised().entry().metadata().recorded(),
                        concern.text(),
                        nonEmpty(concern.sharedWith()),
                        concern.sharedOn(),
                        nonEmpty(concern.action())))
            .toList());
  }
}
