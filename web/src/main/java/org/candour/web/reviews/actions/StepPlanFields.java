package org.candour.web.reviews.actions;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The fields of {@link AddActionsForm}, on the form of a step that makes recommendations or
 * actions.
 */
public record StepPlanFields(CaseView view, String review, Step step, FormData data) {
  private static final int SLOTS = 6;

  private static final Pattern FIELD =
      Pattern.compile("recommends|how|(what|measure|owner)-\\d+|by-\\d+-.*");

  /** Returns them if the step makes a plan, and the user may add to it. */
  public static Optional<StepPlanFields> of(
      CaseView view, String review, Step step, FormData data) {
    return step.items().makesPlan() && ActionView.canAddTo(view)
        ? Optional.of(new StepPlanFields(view, review, step, data))
        : Optional.empty();
  }

  public AddActionsPage toView(List<AgencyRepresentatives> agencies) {
    return AddActionsPage.of(
        view,
        agencies,
        IntStream.rangeClosed(1, SLOTS)
            .mapToObj(
                slot ->
                    new AddActionsPage.Entry(
                        slot, slot == 1 || isEntered("[a-z]+-" + slot + "(-.*)?")))
            .toList(),
        data);
  }

  private boolean isEntered(String names) {
    return data.carried().stream()
        .map(FormData.HiddenField::name)
        .anyMatch(name -> FIELD.matcher(name).matches() && name.matches(names));
  }

  public boolean isEntered() {
    return isEntered(".*");
  }

  /** The fields can be left blank, unless the outcome needs a plan and the review has none. */
  public List<FieldError> errors(boolean completesStep) {
    ActionPlan plan = view.proposals().draft(view.assessment().plan()).ofReview(review);
    boolean needed =
        completesStep
            && plan.isEmpty()
            && !PlanRequirements.of(step, data.text("option"), plan).isEmpty();
    return needed || isEntered() ? flow().errors(data) : List.of();
  }

  /** Returns the command that adds what was entered, as coming from this step. */
  public Optional<CaseCommand> command() {
    if (!isEntered()) {
      return Optional.empty();
    }
    ActionCommand.AgreeActions typed = AddActionsForm.command(data);
    return Optional.of(
        AddActionsForm.started(
            new ActionCommand.AgreeActions(
                review,
                Optional.of(step.id()),
                typed.recommendation(),
                typed.recommends(),
                typed.actions(),
                typed.how()),
            data));
  }

  public FieldError atControl(Reason reason) {
    return flow().place(List.of(reason)).get(0);
  }

  /** Returns the form's other answers, for showing it again once these are saved. */
  public FormData cleared() {
    FormData rest = data.with(AddActionsForm.RECOMMENDATION.name(), "").with(StartChoice.NAME, "");
    rest.fields()
        .keySet()
        .removeIf(name -> FIELD.matcher(name).matches() || name.matches("type-\\d+"));
    return rest;
  }

  private FormFlow flow() {
    return AddActionsForm.flow(view, List::of, data);
  }
}
