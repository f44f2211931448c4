package org.candour.web.reviews.commission;

import static org.candour.web.common.form.CommandOptionFields.OVERRIDE_REASON;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.reviews.commission.CommissionControls.amount;
import static org.candour.web.reviews.commission.CommissionControls.atAnswers;
import static org.candour.web.reviews.commission.CommissionControls.optional;
import static org.candour.web.reviews.commission.CommissionControls.policyAnswers;
import static org.candour.web.reviews.commission.CommissionControls.required;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** The form that adds a candidate, with their quote and their answers to the policy's criteria. */
record CandidateForm(ReviewerSelection selection) {
  private static final Control<String> NAME =
      required(question(CommissionEvent.NAME, "Name", FieldKind.TEXT)).map(Value::displayText);
  static final Control<String> EMAIL =
      optional(question(CommissionEvent.ADDRESS, "Email address", FieldKind.TEXT))
          .map(Value::displayText);
  private static final Control<Long> QUOTE = amount("Quote");
  private static final Control<String> NOTES =
      optional(question(CommissionEvent.NOTES, "Experience and interests", FieldKind.NARRATIVE))
          .map(Value::displayText);

  public record View(FormFrame frame, List<Question> questions) {}

  FormFlow flow() {
    List<Control<?>> controls = new ArrayList<>(List.of(NAME, EMAIL, QUOTE, NOTES));
    category().ifPresent(field -> controls.add(required(field)));
    return FormFlow.of(this::page)
        .controls(controls)
        .check(data -> policyAnswers(selection.criteria(), data).errors())
        .controls(OVERRIDE_REASON)
        .refusals(atAnswers(controls, selection.criteria()));
  }

  CommissionCommand command(FormData data) {
    return new CommissionCommand.RecordCandidate(
        selection.review().id(),
        NAME.get(data),
        EMAIL.find(data),
        QUOTE.get(data),
        NOTES.find(data),
        category().map(field -> required(field).get(data).displayText()),
        policyAnswers(selection.criteria(), data).values());
  }

  /** Returns the choice among the appointing step's own answers, if it has any. */
  private Optional<Field> category() {
    List<Option> answers = selection.review().step().answers();
    return answers.isEmpty()
        ? Optional.empty()
        : Optional.of(question("answer", "Which describes this candidate?", answers));
  }

  private FormPage page(FormView form) {
    List<Question> questions = new ArrayList<>();
    category().ifPresent(field -> questions.add(categoryQuestion(field, form)));
    for (PathwayQuestion criterion : selection.criteria()) {
      questions.add(Question.of(criterion, form.data(), form.errors()));
    }
    return new FormPage(
        "commission/candidate.vm", selection.layout(), new View(selection.frame(), questions));
  }

  private static Question categoryQuestion(Field field, FormView form) {
    String name = FormAnswers.ANSWER + field.id();
    return Question.of(name, field, form).asRequired();
  }
}
