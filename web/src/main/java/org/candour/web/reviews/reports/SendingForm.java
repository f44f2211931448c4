package org.candour.web.reviews.reports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.NameComparator;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** The form that records a signed report as sent: a date, and what the report cannot show. */
public record SendingForm(ReportSending sending) {

  static final Control<LocalDate> SENT =
      Control.date("sent", "The date it was sent").required("Enter the date it was sent");

  /**
   * The form's view model.
   *
   * @param closes see {@link #closingWarning}; empty if there is none
   * @param stepHref the step's own page, if it needs more than this form asks; otherwise empty
   * @param answeredNo the questions that the report does not answer
   */
  public record View(
      String address,
      String alsoTold,
      String recordedAs,
      String closes,
      String stepHref,
      List<Question> questions,
      List<String> answeredNo) {}

  static View view(ReportSending sending, FormView form) {
    ReportView report = sending.report();
    String caseUrl = CaseHeader.url(report.caseView());
    return new View(
        report.template().address().orElse(""),
        Sentence.and(sending.alsoTold()),
        sending.step().doneName(),
        closingWarning(report.caseView(), report.review(), sending.step()).orElse(""),
        sending.step().needsOnlyAnswers()
            ? ""
            : CaseHeader.stepsUrl(caseUrl, report.review().review())
                + Urls.of(sending.step().id(), "do")
                + "?manual=true",
        Question.all(sending.questions(), form),
        sending.answeredNo().stream().map(question -> question.field().label()).toList());
  }

  /** Says whose requests for a return a step will close, if it is one that sends the report. */
  public static Optional<String> closingWarning(CaseView view, ReviewStatus review, Step step) {
    if (review.type().report().filter(report -> report.sentAt().contains(step.id())).isEmpty()) {
      return Optional.empty();
    }
    List<String> agencies =
        review.steps().stream()
            .filter(StepStatus::owedAfterDecision)
            .flatMap(status -> status.awaited().stream())
            .distinct()
            .map(view.framework().register()::agencyName)
            .sorted(NameComparator.UK)
            .toList();
    return agencies.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Recording the report as sent will close the request for a return from "
                + Sentence.and(agencies)
                + ". This includes any return that is not yet due.");
  }

  FormFlow checking(FormFlow flow) {
    return flow.check(data -> answers(data).errors())
        .controls(SENT, CommandOptionFields.OVERRIDE_REASON)
        .refusalAt("happened", SENT.name());
  }

  ProgressCommand.DoStep command(FormData data) {
    return sending.command(answers(data).values());
  }

  private FormAnswers answers(FormData data) {
    return FormAnswers.allowingDepartures(sending.questions(), data);
  }
}
