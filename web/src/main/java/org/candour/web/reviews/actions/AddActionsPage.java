package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.PlanRules;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the page that adds recommendations and actions.
 *
 * @param from the possible sources: each review and its completed steps
 * @param recommendations the existing recommendations
 * @param actions the action slots
 */
public record AddActionsPage(
    String caseTitle,
    String action,
    String back,
    List<Pick> from,
    List<Pick> recommendations,
    String recommends,
    boolean asksHow,
    String how,
    List<Entry> actions,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {

  /** The slot for one action. */
  public record Entry(
      int number,
      boolean shown,
      String what,
      List<ActionOwner.Group> owners,
      Question.Parts by,
      String measure,
      boolean needsMeasure,
      List<Pick> types) {}

  /** Returns the slots that are initially collapsed. */
  public List<Entry> more() {
    return actions.stream().filter(entry -> !entry.shown()).toList();
  }

  static AddActionsPage of(
      CaseView view,
      List<AgencyRepresentatives> agencies,
      FormData formData,
      List<FieldError> errors) {
    String back = CaseHeader.url(view.caller(), view.reference()) + "/actions";
    return new AddActionsPage(
        CaseHeader.name(view),
        back + "/add",
        back,
        from(view, formData),
        view.assessment().plan().recommendations().stream()
            .map(recommendation -> pick(recommendation, formData))
            .toList(),
        formData.text(AddActionsForm.RECOMMENDS),
        view.assessment().reviews().stream()
            .anyMatch(review -> PlanRules.mustSayHow(review.type())),
        formData.text(AddActionsForm.HOW),
        IntStream.rangeClosed(1, AddActionsForm.ROOM)
            .mapToObj(
                number ->
                    entry(
                        number,
                        agencies,
                        formData,
                        view.assessment().reviews().stream()
                            .anyMatch(review -> ActionValidator.needsMeasures(review.type())),
                        types(view, number, formData)))
            .toList(),
        CommandOptionFields.of(formData, false, "", errors),
        ErrorSummary.of(errors));
  }

  private static Entry entry(
      int number,
      List<AgencyRepresentatives> agencies,
      FormData formData,
      boolean needsMeasure,
      List<Pick> types) {
    String measure = formData.text(AddActionsForm.MEASURE + number);
    String owner = formData.text(AddActionsForm.OWNER + number);
    String what = formData.text(AddActionsForm.WHAT + number);
    return new Entry(
        number,
        number == 1 || !(owner + what + measure).isEmpty(),
        what,
        ActionOwner.groups(agencies, owner),
        Question.Parts.of(AddActionsForm.BY + number, formData),
        measure,
        needsMeasure,
        types);
  }

  /**
   * The first type has no value, because it is the default and suits a review without types too.
   */
  private static List<Pick> types(CaseView view, int number, FormData formData) {
    List<Option> types =
        view.assessment().reviews().stream()
            .flatMap(review -> PlanRules.actionTypesOf(review.type()).stream())
            .distinct()
            .toList();
    return types.stream()
        .map(
            type ->
                new Pick(
                    type.equals(types.get(0)) ? "" : type.id(),
                    type.label(),
                    formData.is(AddActionsForm.TYPE + number, type.id())))
        .toList();
  }

  private static Pick pick(ActionPlan.Recommendation recommendation, FormData formData) {
    String text = recommendation.text().displayText();
    return new Pick(
        recommendation.recommendation(),
        ActionView.number(recommendation.recommendation())
            + ". "
            + (text.codePointCount(0, text.length()) > 90
                ? text.substring(0, text.offsetByCodePoints(0, 90)) + "…"
                : text),
        formData.is(AddActionsForm.RECOMMENDATION, recommendation.recommendation()));
  }

  /**
   * Lists the sources, newest review first: the review itself, then each of its completed steps.
   */
  private static List<Pick> from(CaseView view, FormData formData) {
    List<Pick> all = new ArrayList<>();
    List<ReviewStatus> reviews = new ArrayList<>(view.assessment().reviews());
    java.util.Collections.reverse(reviews);
    for (ReviewStatus review : reviews) {
      all.add(from(review.review(), review.type().name(), formData));
      review.steps().stream()
          .filter(StepStatus::isDone)
          .forEach(
              step ->
                  all.add(
                      from(
                          review.review() + "/" + step.step().id(),
                          review.type().name() + ": " + step.step().name(),
                          formData)));
    }
    return all;
  }

  private static Pick from(String value, String label, FormData formData) {
    return new Pick(value, label, formData.is(AddActionsForm.FROM, value));
  }
}
