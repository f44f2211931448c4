package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.time.LondonTime;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormView;

/**
 * View model of one agency's form, for answering, reading or moderating.
 *
 * @param details the subject's date of birth and number; may be empty
 * @param moderateUrl empty unless the reader can moderate it
 */
public record AuditFormPage(
    AuditUrls urls,
    String action,
    String caption,
    AuditSubject subject,
    String details,
    String agency,
    boolean hasSubjects,
    Status status,
    String moderateUrl,
    String filesUrl,
    List<String> grades,
    List<Line> lines) {
  /**
   * How far the form has got.
   *
   * @param sent who sent it and when; empty until then
   * @param drafts whether the reader's answers can be saved without being sent
   * @param carried whether the answers start from the organisation's last self-assessment
   */
  public record Status(
      String sent, boolean unsent, boolean editable, boolean drafts, boolean carried) {}

  /**
   * One question.
   *
   * @param stored the organisation's answer
   * @param lastTime last time's grades and wording; may be empty
   */
  public record Line(
      int number,
      String id,
      String text,
      String kind,
      AuditAnswer stored,
      AuditAnswer moderated,
      String lastTime) {}

  /** Whether the form, as it is shown, has a negative number that the sender must confirm. */
  public boolean hasNegative(FormView form) {
    return lines.stream()
        .anyMatch(
            line ->
                new AuditAnswer(form.value("answer-" + line.id()).strip(), "", "")
                    .isNegative(
                        new AuditQuestion(
                            line.id(), line.text(), AuditQuestion.Kind.valueOf(line.kind()))));
  }

  static AuditFormPage toAnswer(AuditFormView view) {
    List<String> grades = new ArrayList<>(view.of().audit().grades());
    grades.add(AuditAnswer.NO_INFORMATION);
    return of(view, AuditUrls.of(view.of()).form(view.agency().id(), view.subject().id()), grades);
  }

  static AuditFormPage toModerate(AuditFormView view) {
    return of(
        view, AuditUrls.of(view.of()).moderation(view.agency().id()), view.of().audit().grades());
  }

  private static AuditFormPage of(AuditFormView view, String action, List<String> grades) {
    AuditView auditView = view.of();
    AuditUrls urls = AuditUrls.of(auditView);
    CaseView matter = auditView.caseView();
    String agencyReturn =
        auditView.review().review()
            + "/"
            + auditView.audit().rules().returns()
            + "/"
            + view.agency().id();
    return new AuditFormPage(
        urls,
        action,
        matter.title(),
        view.subject(),
        details(view.subject()),
        view.agency().name(),
        auditView.audit().rules().hasSubjects(),
        status(view),
        auditView.canModerate(view.agency()) ? urls.moderation(view.agency().id()) : "",
        CaseHeader.url(matter) + "/files?to=" + Urls.encode(agencyReturn) + "#attach",
        grades,
        lines(view));
  }

  private static String details(AuditSubject subject) {
    List<String> details = new ArrayList<>();
    subject.born().ifPresent(day -> details.add("Born " + LondonTime.format(day)));
    if (!subject.number().isEmpty()) {
      details.add("Number " + subject.number());
    }
    return String.join(". ", details);
  }

  private static Status status(AuditFormView view) {
    String sent =
        view.sent()
            .map(form -> view.of().caseView().formatter().of(form.entry()))
            .map(entry -> "Sent by " + entry.by() + " on " + entry.when() + ".")
            .orElse("");
    boolean own = view.agency().own();
    return new Status(
        sent,
        view.draft(),
        view.isEditable(),
        own,
        own && view.sent().isEmpty() && view.lastTime().isPresent());
  }

  private static List<Line> lines(AuditFormView view) {
    List<Line> lines = new ArrayList<>();
    for (AuditQuestion question : view.of().audit().questions()) {
      lines.add(
          new Line(
              lines.size() + 1,
              question.id(),
              question.text(),
              question.kind().name(),
              view.shown(question),
              view.moderation()
                  .map(moderation -> moderation.shown(question))
                  .orElse(AuditAnswer.BLANK),
              view.lastTime().map(last -> lastTime(last, question)).orElse("")));
    }
    return lines;
  }

  private static String lastTime(AuditFormView.LastTime last, AuditQuestion question) {
    Optional<AuditQuestion> asked =
        last.questions().stream().filter(each -> each.id().equals(question.id())).findFirst();
    if (asked.isEmpty()) {
      return "This question was not asked last time.";
    }
    AuditQuestion earlier = asked.get();
    List<String> sentences = new ArrayList<>();
    if (earlier.kind() != AuditQuestion.Kind.OPEN) {
      sentences.add("Last time: " + last.own().shown(earlier).answer() + ".");
      last.moderated()
          .map(moderation -> moderation.shown(earlier).answer())
          .filter(grade -> !grade.isEmpty())
          .ifPresent(grade -> sentences.add("Moderated: " + grade + "."));
    }
    if (!earlier.text().equals(question.text())) {
      sentences.add("The question then was “" + earlier.text() + "”");
    }
    return String.join(" ", sentences);
  }
}
