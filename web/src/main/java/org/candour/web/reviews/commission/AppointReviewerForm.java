package org.candour.web.reviews.commission;

import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.reviews.commission.CommissionControls.atAnswers;
import static org.candour.web.reviews.commission.CommissionControls.policyAnswers;
import static org.candour.web.reviews.commission.CommissionControls.requiredIf;

import java.util.List;
import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.engine.commission.Candidate;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** The form that appoints a candidate as the reviewer. */
record AppointReviewerForm(ReviewerSelection selection) {

  public record View(
      FormFrame frame,
      String name,
      String quote,
      boolean lacksAddress,
      List<String> unmetCriteria,
      boolean needsReason,
      List<Question> questions,
      String onlyBy) {}

  FormFlow flow() {
    return FormFlow.of(this::page)
        .controls(CandidateForm.EMAIL, reason())
        .check(data -> policyAnswers(questions(), data).errors())
        .acceptingPastEvent()
        .version(selection.view().caseView().tag())
        .refusals(atAnswers(List.of(CandidateForm.EMAIL, reason()), questions()));
  }

  /** Returns the command. {@code handOver} is whether the user passes the invitation on. */
  CommissionCommand command(FormData data, boolean handOver) {
    return new CommissionCommand.AppointReviewer(
        selection.review().id(),
        selection.sequence(),
        CandidateForm.EMAIL.find(data),
        reason().find(data),
        policyAnswers(questions(), data).values(),
        handOver);
  }

  private Candidate candidate() {
    return selection.candidate().orElseThrow();
  }

  private Control<String> reason() {
    Field field =
        question(CommissionEvent.REASON, "Why was this candidate chosen?", FieldKind.NARRATIVE);
    return requiredIf(needsReason(), field).map(Value::displayText);
  }

  private boolean needsReason() {
    return !unmetCriteria().isEmpty()
        || selection.review().commission().hasCheaperThan(candidate());
  }

  private List<String> unmetCriteria() {
    return selection.criteria().stream().filter(candidate()::fails).map(this::withAnswer).toList();
  }

  private String withAnswer(PathwayQuestion criterion) {
    return criterion.field().label()
        + " "
        + candidate().answer(criterion).map(Value::displayText).orElse("");
  }

  private List<PathwayQuestion> questions() {
    return candidate()
        .remainingQuestions(
            selection.review().step(), selection.view().caseView().assessment().facts());
  }

  private FormPage page(FormView form) {
    return new FormPage(
        "commission/appoint.vm",
        selection.layout(),
        new View(
            selection.frame(),
            candidate().name(),
            candidate().quote().displayText(),
            candidate().address().isEmpty(),
            unmetCriteria(),
            needsReason(),
            Question.all(questions(), form),
            selection
                .view()
                .caseView()
                .onlyDoneBy(selection.review().id(), selection.review().step())));
  }
}
