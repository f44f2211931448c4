package org.candour.web.cases.underway;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.family.Family;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.UnderWayCase;
import org.candour.engine.underway.UnderWayOutline;
import org.candour.web.common.Urls;

/**
 * View model of the form.
 *
 * @param others the questions about each further subject
 * @param forecast the deadlines, once they have been worked out; otherwise empty
 */
public record UnderWayPage(
    String type,
    String action,
    String typesUrl,
    boolean aboutPerson,
    List<Input> identity,
    List<Input> facts,
    List<List<Input>> others,
    List<Option> agencies,
    List<Group> groups,
    List<ForecastCard> forecast) {

  /** A text box or, if it has options, a list. */
  public record Input(
      String name, String label, List<Option> options, boolean date, boolean optional) {
    static Input of(UnderWayForm.Asked asked) {
      Field field = asked.field();
      return new Input(
          asked.name(),
          field.label(),
          field.kind() == FieldKind.YES_NO
              ? List.of(new Option("yes", "Yes"), new Option("no", "No"))
              : field.options(),
          field.kind().isDate(),
          field.id().equals(ReviewEvent.ReviewOpened.OWN_REFERENCE));
    }
  }

  /** A step. Its date and outcome are the names of their controls. */
  public record StepLine(
      String name,
      boolean repeats,
      String date,
      String outcome,
      List<Option> outcomes,
      List<Input> questions) {
    static StepLine of(ListedStep listed) {
      return new StepLine(
          listed.step().doneName(),
          listed.step().recurrence().isPresent(),
          listed.dateField(),
          listed.outcomeField(),
          listed.outcomes(),
          inputs(UnderWayForm.questions(listed)));
    }
  }

  /**
   * A stage.
   *
   * @param folded the steps that one tick covers
   * @param later whether the whole stage is folded away
   */
  public record Group(
      String name, List<StepLine> rows, List<StepLine> folded, boolean ticked, boolean later) {}

  public boolean canAddPerson() {
    return aboutPerson && others.size() < Family.MAX_SUBJECTS - 1;
  }

  static UnderWayPage of(
      UnderWayForm form, UnderWayCase preview, String typesUrl, Optional<ForecastCard> forecast) {
    UnderWayOutline outline = preview.outline();
    Predicate<UnderWayForm.Asked> identifies = asked -> asked.field().meaning().identifiesSubject();
    return new UnderWayPage(
        outline.type().name(),
        typesUrl + Urls.of(outline.type().id()),
        typesUrl + UnderWayController.query(form.data().text(UnderWayForm.FROM)),
        outline.name().isPresent(),
        inputs(
            Stream.concat(
                    form.facts().stream().filter(identifies), form.referralQuestions().stream())
                .toList()),
        inputs(
            Stream.concat(
                    form.facts().stream().filter(identifies.negate()),
                    form.subjectDetails().stream())
                .toList()),
        IntStream.range(0, form.others()).mapToObj(index -> inputs(form.person(index))).toList(),
        outline.framework().agencies().values().stream()
            .map(agency -> new Option(agency.id(), agency.name()))
            .toList(),
        outline.stages().stream()
            .map(stage -> group(stage, form, preview))
            .filter(group -> !group.rows().isEmpty() || !group.folded().isEmpty())
            .toList(),
        forecast.stream().toList());
  }

  /** A row in which anything was typed always stays in sight. */
  private static Group group(UnderWayOutline.Stage stage, UnderWayForm form, UnderWayCase preview) {
    boolean passed = preview.hasPassed(stage);
    List<StepLine> rows = new ArrayList<>();
    List<StepLine> folded = new ArrayList<>();
    for (ListedStep step : stage.steps()) {
      if (form.isStarted(step)) {
        rows.add(StepLine.of(step));
      } else if (preview.offers(step)) {
        (passed && step.canBeTicked(preview.assessment()) ? folded : rows).add(StepLine.of(step));
      }
    }
    return new Group(
        stage.name(),
        rows,
        folded,
        preview.work().finishedStages().contains(stage.name()),
        !passed && preview.isAhead(stage) && stage.steps().stream().noneMatch(form::isStarted));
  }

  private static List<Input> inputs(List<UnderWayForm.Asked> questions) {
    return questions.stream().map(Input::of).toList();
  }
}
