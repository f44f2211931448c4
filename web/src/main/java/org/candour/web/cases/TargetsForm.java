package org.candour.web.cases;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.StepTarget;
import org.candour.application.common.command.TargetCommand;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.ReviewName;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The page of all tasks and dates, with the form on which the business unit sets targets. */
public record TargetsForm(CaseView view, List<StepTarget> steps) {

  /**
   * The date field of one step.
   *
   * @param hint whose task it is and, if the case has several reviews, in which
   */
  public record Field(String name, String label, String hint) {}

  public static TargetsForm of(CaseView view) {
    return new TargetsForm(view, StepTarget.settable(view));
  }

  public FormFlow flow() {
    FormData stored = FormData.empty();
    for (StepTarget step : steps) {
      if (step.on().isPresent()) {
        stored = stored.with(name(step), step.on().get());
      }
    }
    return FormFlow.of(
            "cases/steps.vm",
            CaseHeader.subpage(view, view.title() + ": tasks and dates"),
            form -> new CasePageFactory(view).steps().withTargets(fields()))
        .controls(steps.stream().map(TargetsForm::control).toList())
        .check(this::checkStillOffered)
        .editing(stored);
  }

  /**
   * A task may have been done or dated since the form was opened, and its target is not dropped.
   */
  private List<FieldError> checkStillOffered(FormData data) {
    boolean lost =
        data.fields().keySet().stream()
            .filter(field -> field.startsWith("target-") && field.endsWith("-day"))
            .filter(field -> !data.text(field).isEmpty())
            .anyMatch(field -> steps.stream().noneMatch(step -> field.equals(name(step) + "-day")));
    return lost
        ? List.of(
            FieldError.input(
                "",
                "A task has been completed or given a date since you opened this page, so it cannot"
                    + " have a target. Check the other targets and save them again"))
        : List.of();
  }

  /** Returns the targets that a valid form changes. One that has passed can be left as it is. */
  public List<TargetCommand.SetTargets.Target> changes(FormData data) {
    return steps.stream()
        .filter(step -> !control(step).find(data).equals(step.on()))
        .map(
            step ->
                new TargetCommand.SetTargets.Target(
                    step.review().review(), step.step().step().id(), control(step).find(data)))
        .toList();
  }

  private List<Field> fields() {
    boolean several = view.assessment().reviews().size() > 1;
    return steps.stream()
        .map(
            step ->
                new Field(
                    name(step),
                    step.step().step().taskName(),
                    Sentence.capitalise(step.step().step().owner().name())
                        + (several ? ", " + ReviewName.of(step.review()) : "")))
        .toList();
  }

  private static Control<LocalDate> control(StepTarget step) {
    return Control.date(name(step), "The target for “" + step.step().step().taskName() + "”");
  }

  private static String name(StepTarget step) {
    return TargetEvent.TargetSet.field(step.review().review(), step.step().step().id());
  }
}
