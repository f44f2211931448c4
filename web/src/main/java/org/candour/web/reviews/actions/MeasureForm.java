package org.candour.web.reviews.actions;

import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.engine.assessment.ActionStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;

/** The form that sets an action's measure of success. */
record MeasureForm(CaseView view, ActionStatus action) {
  private static final Field QUESTION =
      question(
          ActionPlanEvent.ActionAgreed.MEASURE,
          "How will success be measured?",
          FieldKind.NARRATIVE);
  private static final Control<String> MEASURE = required(QUESTION).map(Value::displayText);

  /** The measure is the stored one until the user edits it. */
  public record View(FormFrame frame, String description, String measure, String fingerprints) {}

  FormFlow flow() {
    return FormFlow.of(form -> page(edits(form.data())))
        .controls(MEASURE)
        .check(data -> edits(data).conflicts(field -> "A colleague"));
  }

  boolean isUnchanged(FormData data) {
    return edits(data).changes().isEmpty();
  }

  ActionCommand.SetMeasure command(FormData data) {
    return new ActionCommand.SetMeasure(action.action(), MEASURE.get(data));
  }

  private EditedAnswers edits(FormData data) {
    Optional<Value> measure =
        action.impact().measure().map(Value::open).filter(Value.Text.class::isInstance);
    Map<String, Value> stored = measure.map(text -> Map.of(QUESTION.id(), text)).orElse(Map.of());
    return new EditedAnswers("", List.of(QUESTION), stored, data);
  }

  private FormPage page(EditedAnswers edits) {
    String heading = "Set the measure of success";
    String back = ActionPage.url(view.caller(), view.reference(), action);
    return new FormPage(
        "actions/measure.vm",
        CaseHeader.subpage(view, heading),
        new View(
            new FormFrame(CaseHeader.name(view), heading, back + "/measure", back),
            action.description().displayText(),
            edits.forRedisplay().text(MEASURE.name()),
            edits.shown()));
  }
}
