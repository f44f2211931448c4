package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The fields of {@link AddActionsForm}, on the form of a step that makes recommendations or
 * actions. The step's owner can use them too, and so needs no other page to complete it.
 */
public record StepPlanFields(CaseView view, String review, Step step, FormData data) {
  private static final int SLOTS = 6;

  private static final Pattern FIELD =
      Pattern.compile("recommends|how|(what|measure|owner)-\\d+|by-\\d+-.*");

  /** Returns them if the step makes a plan, and the user owns it or may add to any plan. */
  public static Optional<StepPlanFields> of(
      CaseView view, String review, Step step, Offer offer, FormData data) {
    boolean owns = view.isTheirs(review, offer) && !view.isReportOnly(review, offer);
    return step.items().makesPlan() && (owns || ActionView.canAddTo(view))
        ? Optional.of(new StepPlanFields(view, review, step, data))
        : Optional.empty();
  }

  public AddActionsPage toView(List<AgencyRepresentatives> agencies) {
    AddActionsPage page =
        AddActionsPage.of(
            view,
            ActionView.canAddTo(view) ? agencies : withoutPeople(),
            IntStream.rangeClosed(1, SLOTS)
                .mapToObj(
                    slot ->
                        new AddActionsPage.Entry(
                            slot, slot == 1 || isEntered("[a-z]+-" + slot + "(-.*)?")))
                .toList(),
            data);
    return ActionView.canAddTo(view) ? page : page.startingNow();
  }

  /**
   * Only the business unit sees each organisation's people, so anyone else names the organisation.
   */
  private List<AgencyRepresentatives> withoutPeople() {
    Framework framework = view.caller().framework();
    return framework.knownAgencies().stream()
        .map(
            agency ->
                new AgencyRepresentatives(
                    agency,
                    framework.register().agencyName(agency),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    false))
        .sorted(Comparator.comparing(AgencyRepresentatives::name, NameComparator.UK))
        .toList();
  }

  /** Returns the fields for each recommendation that has neither an action nor a response. */
  public List<NoActionFields> unanswered() {
    return step.items().fills(StepItems.Makes.ACTIONS)
        ? view.assessment().plan().ofReview(review).unanswered().stream()
            .map(made -> NoActionFields.of(view, made))
            .toList()
        : List.of();
  }

  /** Whether an action, a recommendation or a response has been entered. */
  public boolean isEntered() {
    return addsToPlan() || unanswered().stream().anyMatch(fields -> fields.isEntered(data));
  }

  private boolean isEntered(String names) {
    return data.carried().stream()
        .map(FormData.HiddenField::name)
        .anyMatch(name -> FIELD.matcher(name).matches() && name.matches(names));
  }

  private boolean addsToPlan() {
    return isEntered(".*");
  }

  /** The fields can be left blank, unless the outcome needs a plan and the review has none. */
  public List<FieldError> errors(boolean completesStep) {
    ActionPlan plan = view.proposals().draft(view.assessment().plan()).ofReview(review);
    boolean needed =
        completesStep
            && plan.isEmpty()
            && !PlanRequirements.of(step, data.text("option"), plan).isEmpty();
    List<FieldError> errors = new ArrayList<>();
    unanswered().forEach(fields -> errors.addAll(fields.errors(data)));
    if (needed || addsToPlan()) {
      errors.addAll(flow().errors(answers()));
    }
    return errors;
  }

  /** Returns the commands that record what was entered. */
  public List<CaseCommand> commands() {
    return Stream.concat(
            unanswered().stream().flatMap(fields -> fields.command(data).stream()),
            additions().stream())
        .toList();
  }

  /** Only the business unit can propose an action, so anyone else's starts at once. */
  private FormData answers() {
    return ActionView.canAddTo(view) ? data : data.with(StartChoice.NAME, StartChoice.NOW);
  }

  /** Returns the command that adds to the plan, as coming from this step. */
  private Optional<CaseCommand> additions() {
    if (!addsToPlan()) {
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
            answers()));
  }

  public FieldError atControl(Reason reason) {
    Optional<NoActionFields> response =
        unanswered().stream().filter(fields -> fields.isEntered(data)).findFirst();
    if (response.isPresent() && !addsToPlan()) {
      return FieldError.of(reason, response.get().reasonName());
    }
    return flow().place(List.of(reason)).get(0);
  }

  /** Returns the form's other answers, for showing it again once these are saved. */
  public FormData cleared() {
    FormData rest = data.with(AddActionsForm.RECOMMENDATION.name(), "").with(StartChoice.NAME, "");
    rest.fields()
        .keySet()
        .removeIf(
            name ->
                FIELD.matcher(name).matches() || name.matches("(type|response|no-action)-\\d+"));
    return rest;
  }

  private FormFlow flow() {
    return AddActionsForm.flow(view, List::of, answers());
  }
}
