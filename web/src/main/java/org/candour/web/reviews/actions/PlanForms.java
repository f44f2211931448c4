package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.web.cases.CommandForm;

/** The forms for responding to a recommendation and for checking an action's impact. */
final class PlanForms {
  private static final String NO_NAMES =
      "The action’s owner can read this. Do not name the person or their family";

  private PlanForms() {}

  static CommandForm response(ActionPlan plan, ActionPlan.Recommendation recommendation) {
    List<Option> others = new ArrayList<>();
    plan.recommendations().stream()
        .filter(other -> !other.equals(recommendation))
        .forEach(
            other ->
                others.add(
                    new Option(
                        other.recommendation(),
                        "Recommendation " + ActionView.number(other.recommendation()))));
    List<Field> fields =
        new ArrayList<>(
            List.of(
                CommandForm.choice(
                    "response",
                    "What is the partnership’s response?",
                    Arrays.stream(RecommendationAnswered.Response.values())
                        .map(each -> new Option(each.name(), each.label()))
                        .toList()),
                CommandForm.field(
                    RecommendationAnswered.REASON,
                    "Reason",
                    "You must give a reason unless it is accepted",
                    FieldKind.NARRATIVE)));
    if (!others.isEmpty()) {
      others.add(new Option("none", "None of these"));
      fields.add(
          CommandForm.choice(
              "supersededBy", "If it is superseded, which recommendation replaces it?", others));
    }
    return new CommandForm(
        "Respond to recommendation " + ActionView.number(recommendation.recommendation()),
        List.of(recommendation.text().displayText()),
        fields,
        Set.of("response"),
        Optional.empty(),
        true,
        answers ->
            new ActionCommand.AnswerRecommendation(
                recommendation.recommendation(),
                RecommendationAnswered.Response.valueOf(answers.text("response")),
                answers.optional(RecommendationAnswered.REASON),
                answers.optional("supersededBy").filter(id -> !id.equals("none"))));
  }

  static CommandForm measure(ActionStatus action) {
    String id = ActionPlanEvent.ActionAgreed.MEASURE;
    return new CommandForm(
        "Set the measure of success",
        List.of(action.description().displayText()),
        List.of(
            CommandForm.field(id, "How will success be measured?", NO_NAMES, FieldKind.NARRATIVE)),
        Set.of(id),
        Optional.of(
            action
                .impact()
                .measure()
                .map(Value::open)
                .filter(Value.Text.class::isInstance)
                .map(value -> Map.of(id, value))
                .orElse(Map.of())),
        false,
        answers -> new ActionCommand.SetMeasure(action.action(), answers.text(id)));
  }

  static CommandForm booking(ActionStatus action) {
    String method = ActionPlanEvent.ImpactCheckBooked.METHOD;
    return new CommandForm(
        "Book the impact check",
        about(action),
        List.of(
            CommandForm.field(
                method,
                "How will it be checked?",
                "For example, an audit of ten case files",
                FieldKind.NARRATIVE),
            CommandForm.field("on", "Date of the check", "For example, 14 7 2027", FieldKind.DAY)),
        Set.of(method, "on"),
        Optional.empty(),
        false,
        answers ->
            new ActionCommand.BookImpactCheck(
                action.action(), answers.day("on").orElseThrow(), answers.text(method)));
  }

  static CommandForm result(ActionStatus action) {
    return new CommandForm(
        "Record the impact check",
        about(action),
        List.of(
            CommandForm.choice(
                "result",
                "Has practice changed?",
                Arrays.stream(ImpactChecked.Result.values())
                    .map(each -> new Option(each.name(), each.label()))
                    .toList()),
            CommandForm.field(
                ImpactChecked.EVIDENCE, "What did the check find?", NO_NAMES, FieldKind.NARRATIVE),
            CommandForm.field(
                "next", "Date of the next check", "Only if it is too early to say", FieldKind.DAY)),
        Set.of("result", ImpactChecked.EVIDENCE),
        Optional.empty(),
        true,
        answers ->
            new ActionCommand.RecordImpact(
                action.action(),
                ImpactChecked.Result.valueOf(answers.text("result")),
                answers.text(ImpactChecked.EVIDENCE),
                answers.day("next")));
  }

  private static List<String> about(ActionStatus action) {
    return Stream.concat(
            Stream.of(action.description().displayText()),
            action
                .impact()
                .measure()
                .map(measure -> "Measure of success: " + measure.displayText())
                .stream())
        .toList();
  }
}
