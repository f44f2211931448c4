package org.candour.web.reviews.actions;

import static org.candour.web.common.form.QuestionControls.optional;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.engine.assessment.ActionPlan;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;

/** The form that records the partnership's response to a recommendation. */
record ResponseForm(CaseView view, ActionPlan.Recommendation recommendation) {
  private static final String NONE = "none";
  private static final List<Option> RESPONSES =
      Arrays.stream(RecommendationAnswered.Response.values())
          .map(response -> new Option(response.name(), response.label()))
          .toList();
  private static final Control<String> RESPONSE =
      required(question("response", "What is the partnership’s response?", RESPONSES))
          .map(Value::displayText);
  private static final Control<String> REASON =
      optional(question(RecommendationAnswered.REASON, "Reason", FieldKind.NARRATIVE))
          .map(Value::displayText);
  private static final Control<Boolean> REWORDED = Control.checkbox("reworded");

  public record View(
      FormFrame frame, String recommendation, List<Option> responses, List<Option> replacements) {}

  FormFlow flow() {
    FormFlow flow = FormFlow.of(form -> page()).controls(RESPONSE, REASON);
    if (!replacements().isEmpty()) {
      flow.controls(supersededBy(), REWORDED);
    }
    return flow.acceptingPastEvent();
  }

  ActionCommand.AnswerRecommendation command(FormData data) {
    return new ActionCommand.AnswerRecommendation(
        recommendation.recommendation(),
        RecommendationAnswered.Response.valueOf(RESPONSE.get(data)),
        REASON.find(data),
        supersededBy().find(data).filter(id -> !id.equals(NONE)),
        REWORDED.find(data).orElse(false));
  }

  private Control<String> supersededBy() {
    String label = "If it is superseded, which recommendation replaces it?";
    return optional(question("supersededBy", label, replacements())).map(Value::displayText);
  }

  private List<Option> replacements() {
    List<Option> options = new ArrayList<>();
    for (ActionPlan.Recommendation other : view.assessment().plan().inNumberOrder()) {
      if (!other.equals(recommendation)) {
        String id = other.recommendation();
        options.add(new Option(id, "Recommendation " + view.assessment().plan().numberOf(id)));
      }
    }
    if (!options.isEmpty()) {
      options.add(new Option(NONE, "None of these"));
    }
    return options;
  }

  private FormPage page() {
    String number = ActionView.number(recommendation.recommendation());
    String heading =
        "Respond to recommendation "
            + view.assessment().plan().numberOf(recommendation.recommendation());
    String back = ActionPlanPage.url(view);
    FormFrame frame =
        new FormFrame(
            CaseHeader.name(view), heading, back + Urls.of("recommendations", number), back);
    return new FormPage(
        "actions/response.vm",
        CaseHeader.subpage(view, heading),
        new View(
            frame,
            ReportView.wordsOf(view, recommendation).displayText(),
            RESPONSES,
            replacements()));
  }
}
