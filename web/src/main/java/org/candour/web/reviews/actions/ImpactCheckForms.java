package org.candour.web.reviews.actions;

import static org.candour.web.common.form.QuestionControls.optional;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.Arrays;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent.ImpactCheckBooked;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.engine.assessment.ActionStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.QuestionControls;

/** The forms that book the check of an action's impact and record its result. */
record ImpactCheckForms(CaseView view, ActionStatus action) {
  private static final Control<String> METHOD =
      required(question(ImpactCheckBooked.METHOD, "How will it be checked?", FieldKind.NARRATIVE))
          .map(Value::displayText);
  private static final Control<Value> ON =
      required(question("on", "Date of the check", FieldKind.DAY));

  private static final List<Option> RESULTS =
      Arrays.stream(ImpactChecked.Result.values())
          .map(result -> new Option(result.name(), result.label()))
          .toList();
  private static final Control<String> RESULT =
      required(question("result", "Has practice changed?", RESULTS)).map(Value::displayText);
  private static final Control<String> EVIDENCE =
      required(question(ImpactChecked.EVIDENCE, "What did the check find?", FieldKind.NARRATIVE))
          .map(Value::displayText);
  private static final Control<Value> NEXT =
      optional(question("next", "Date of the next check", FieldKind.DAY));

  public record View(FormFrame frame, String description, String measure, List<Option> results) {}

  FormFlow bookingFlow() {
    return FormFlow.of(form -> page("actions/book.vm", "Book the impact check", "/book"))
        .controls(METHOD, ON);
  }

  ActionCommand.BookImpactCheck bookingCommand(FormData data) {
    return new ActionCommand.BookImpactCheck(
        action.action(), QuestionControls.day(ON.get(data)).orElseThrow(), METHOD.get(data));
  }

  FormFlow resultFlow() {
    return FormFlow.of(form -> page("actions/check.vm", "Record the impact check", "/check"))
        .controls(RESULT, EVIDENCE, NEXT)
        .acceptingPastEvent();
  }

  ActionCommand.RecordImpact resultCommand(FormData data) {
    return new ActionCommand.RecordImpact(
        action.action(),
        ImpactChecked.Result.valueOf(RESULT.get(data)),
        EVIDENCE.get(data),
        NEXT.find(data).flatMap(QuestionControls::day));
  }

  private FormPage page(String template, String heading, String path) {
    String back = ActionPage.url(view.caller(), view.reference(), action);
    return new FormPage(
        template,
        CaseHeader.subpage(view, heading),
        new View(
            new FormFrame(CaseHeader.name(view), heading, back + path, back),
            action.description().displayText(),
            action.impact().measure().map(Value::displayText).orElse(""),
            RESULTS));
  }
}
