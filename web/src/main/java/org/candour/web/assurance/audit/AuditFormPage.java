package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of one agency's form, for answering, reading or moderating.
 *
 * @param details the subject's date of birth and number; may be empty
 * @param sent who sent it and when; empty until then
 * @param drafts whether the reader's answers can be saved without being sent
 * @param carried whether the answers start from the organisation's last self-assessment
 * @param moderateUrl empty unless the reader can moderate it
 */
public record AuditFormPage(
    AuditUrls urls,
    String action,
    String caption,
    String heading,
    String agency,
    String details,
    boolean hasSubjects,
    String sent,
    boolean unsent,
    boolean editable,
    boolean drafts,
    boolean carried,
    String moderateUrl,
    String filesUrl,
    List<String> grades,
    List<Line> lines,
    String subjectLabel,
    String key,
    ErrorSummary errors) {
  private static final String ANSWER = "answer-";
  private static final String NONE = "none-";
  private static final String EVIDENCE = "evidence-";
  private static final String IMPROVEMENT = "improvement-";

  /**
   * One question.
   *
   * @param stored the organisation's answer
   * @param entered what the fields show: that answer or its moderation, or what was just typed
   * @param none whether the box for “no information available” is ticked
   * @param lastTime last time's grades and wording; may be empty
   */
  public record Line(
      int number,
      String id,
      String text,
      String kind,
      AuditAnswer stored,
      AuditAnswer moderated,
      AuditAnswer entered,
      boolean none,
      String lastTime,
      String error) {}

  static AuditFormPage of(
      AuditFormView view, boolean moderating, FormData form, List<FieldError> errors) {
    AuditView of = view.of();
    AuditUrls urls = AuditUrls.of(of);
    List<Line> lines = new ArrayList<>();
    for (AuditQuestion question : of.audit().questions()) {
      String id = question.id();
      AuditAnswer moderated =
          view.moderation().map(moderation -> moderation.to(question)).orElse(AuditAnswer.BLANK);
      AuditAnswer shown = moderating ? moderated : view.to(question);
      boolean graded = question.kind() == AuditQuestion.Kind.GRADED;
      boolean fresh = form.fields().isEmpty();
      lines.add(
          new Line(
              lines.size() + 1,
              id,
              question.text(),
              question.kind().name(),
              view.to(question),
              moderated,
              !fresh
                  ? new AuditAnswer(
                      form.text(ANSWER + id), form.text(EVIDENCE + id), form.text(IMPROVEMENT + id))
                  : !graded && shown.hasNoInformation() ? AuditAnswer.BLANK : shown,
              fresh ? shown.hasNoInformation() : form.is(NONE + id, "yes"),
              view.lastTime().map(last -> lastTime(last, question)).orElse(""),
              FieldError.messageFor(ANSWER + id, errors)));
    }
    CaseView caseView = of.caseView();
    return new AuditFormPage(
        urls,
        moderating
            ? urls.moderation(view.agency().id())
            : urls.form(view.agency().id(), view.subject().id()),
        caseView.title(),
        view.subject().title(),
        view.agency().name(),
        Stream.concat(
                view.subject().born().map(day -> "Born " + LondonTime.format(day)).stream(),
                Stream.of(view.subject().number())
                    .filter(number -> !number.isEmpty())
                    .map(number -> "Number " + number))
            .collect(Collectors.joining(". ")),
        of.audit().rules().hasSubjects(),
        view.sent()
            .map(sent -> caseView.formatter().of(sent.entry()))
            .map(entry -> "Sent by " + entry.by() + " on " + entry.when() + ".")
            .orElse(""),
        view.draft(),
        view.isEditable(),
        view.agency().own(),
        view.agency().own() && view.sent().isEmpty() && view.lastTime().isPresent(),
        of.moderates(view.agency()) && !caseView.caller().closed()
            ? urls.moderation(view.agency().id())
            : "",
        CaseHeader.url(caseView.caller(), caseView.reference())
            + "/files?to="
            + Urls.encode(
                of.review().review()
                    + "/"
                    + of.audit().rules().returns()
                    + "/"
                    + view.agency().id())
            + "#attach",
        moderating
            ? of.audit().grades()
            : Stream.concat(of.audit().grades().stream(), Stream.of(AuditAnswer.NO_INFORMATION))
                .toList(),
        lines,
        view.subject().label(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private static String lastTime(AuditFormView.LastTime last, AuditQuestion question) {
    return last.questions().stream()
        .filter(then -> then.id().equals(question.id()))
        .findFirst()
        .map(
            then -> {
              String moderated =
                  last.moderated().map(moderation -> moderation.to(then).answer()).orElse("");
              return ((then.kind() == AuditQuestion.Kind.OPEN
                          ? ""
                          : "Last time: "
                              + last.own().to(then).answer()
                              + (moderated.isEmpty() ? "." : ". Moderated: " + moderated + "."))
                      + (then.text().equals(question.text())
                          ? ""
                          : " The question then was “" + then.text() + "”"))
                  .strip();
            })
        .orElse("This question was not asked last time.");
  }

  /** Returns the answers in a form. A field that was not submitted changes nothing. */
  static List<AuditCommand.Given> given(Audit audit, FormData form) {
    Function<String, Optional<String>> field =
        name -> Optional.of(form.text(name)).filter(text -> form.fields().containsKey(name));
    return audit.questions().stream()
        .map(AuditQuestion::id)
        .map(
            id ->
                new AuditCommand.Given(
                    id,
                    form.is(NONE + id, "yes")
                        ? Optional.of(AuditAnswer.NO_INFORMATION)
                        : field.apply(ANSWER + id),
                    field.apply(EVIDENCE + id),
                    field.apply(IMPROVEMENT + id)))
        .toList();
  }

  /**
   * Queries an answer that comes with “no information available”, because one of them would be
   * lost.
   */
  static List<FieldError> validate(Audit audit, FormData form) {
    return audit.questions().stream()
        .filter(
            question ->
                form.is(NONE + question.id(), "yes")
                    && !form.text(ANSWER + question.id()).isEmpty())
        .map(
            question ->
                FieldError.input(
                    ANSWER + question.id(),
                    "Question "
                        + (audit.questions().indexOf(question) + 1)
                        + " is answered, and “"
                        + AuditAnswer.NO_INFORMATION
                        + "” is also selected. Remove one of them"))
        .toList();
  }

  static List<FieldError> errors(Audit audit, List<Reason> reasons) {
    return reasons.stream()
        .map(
            reason ->
                FieldError.of(
                    reason,
                    reason
                        .field()
                        .filter(
                            field ->
                                audit.questions().stream()
                                    .anyMatch(question -> question.id().equals(field)))
                        .map(ANSWER::concat)
                        .orElse("")))
        .toList();
  }
}
