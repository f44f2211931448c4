package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.engine.assessment.ActionPlan;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The fields of a step's form that answer one recommendation without an action. */
public record NoActionFields(String number, String text, String recommendation) {
  private static final List<Response> RESPONSES =
      List.of(Response.NOT_ACCEPTED, Response.MET_ANOTHER_WAY);

  static NoActionFields of(CaseView view, ActionPlan.Recommendation recommendation) {
    String id = recommendation.recommendation();
    return new NoActionFields(
        view.assessment().plan().numberOf(id),
        ReportView.wordsOf(view, recommendation).displayText(),
        id);
  }

  public String responseName() {
    return "response-" + number;
  }

  public String reasonName() {
    return "no-action-" + number;
  }

  public List<Option> responses() {
    return RESPONSES.stream()
        .map(response -> new Option(response.name(), response.label()))
        .toList();
  }

  boolean isEntered(FormData data) {
    return Stream.of(responseName(), reasonName()).anyMatch(name -> !data.text(name).isEmpty());
  }

  List<FieldError> errors(FormData data) {
    if (!isEntered(data)) {
      return List.of();
    }
    List<FieldError> errors = new ArrayList<>();
    if (response(data).isEmpty()) {
      errors.add(
          FieldError.input(responseName(), "Select the response to recommendation " + number));
    }
    reason().error(data).ifPresent(errors::add);
    return errors;
  }

  Optional<CaseCommand> command(FormData data) {
    return response(data)
        .map(
            response ->
                new ActionCommand.AnswerRecommendation(
                    recommendation, response, reason().find(data), Optional.empty()));
  }

  private Optional<Response> response(FormData data) {
    return RESPONSES.stream()
        .filter(response -> data.is(responseName(), response.name()))
        .findFirst();
  }

  private Control<String> reason() {
    return Control.narrative(reasonName(), "The reason")
        .required("Enter why recommendation " + number + " needs no action");
  }
}
