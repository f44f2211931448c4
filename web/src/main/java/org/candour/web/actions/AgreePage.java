package org.candour.web.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.actions.ActionView;
import org.candour.casework.cases.CaseView;
import org.candour.engine.actions.ActionPlan;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/**
 * View model of the page that adds recommendations and actions.
 *
 * @param from the possible sources: each review and its completed steps
 * @param recommendations the existing recommendations
 * @param actions the action slots
 */
public record AgreePage(
    String caseTitle,
    String action,
    String back,
    List<Pick> from,
    List<Pick> recommendations,
    String recommends,
    List<Entry> actions,
    TermsFields terms,
    ErrorSummary wrong) {

  /** The slot for one action. */
  public record Entry(
      int number, boolean shown, String what, List<ActionOwner.Group> owners, Question.Parts by) {}

  /** Returns the slots that are initially collapsed. */
  public List<Entry> more() {
    return actions.stream().filter(one -> !one.shown()).toList();
  }

  static AgreePage of(
      CaseView view, List<AgencyAnswers> agencies, Submitted said, List<FieldError> wrong) {
    String back = CaseHead.address(view.caller(), view.reference()) + "/actions";
    return new AgreePage(
        CaseHead.name(view),
        back + "/add",
        back,
        from(view, said),
        view.assessment().plan().recommendations().stream().map(one -> pick(one, said)).toList(),
        said.text(AgreeForm.RECOMMENDS),
        IntStream.rangeClosed(1, AgreeForm.ROOM)
            .mapToObj(number -> entry(number, agencies, said))
            .toList(),
        TermsFields.of(said, false, "", wrong),
        ErrorSummary.of(wrong));
  }

  private static Entry entry(int number, List<AgencyAnswers> agencies, Submitted said) {
    String owner = said.text(AgreeForm.OWNER + number);
    String what = said.text(AgreeForm.WHAT + number);
    return new Entry(
        number,
        number == 1 || !(owner + what).isEmpty(),
        what,
        ActionOwner.groups(agencies, owner),
        Question.Parts.of(AgreeForm.BY + number, said));
  }

  private static Pick pick(ActionPlan.Recommendation one, Submitted said) {
    String text = one.text().words();
    return new Pick(
        one.recommendation(),
        ActionView.number(one.recommendation())
            + ". "
            + (text.codePointCount(0, text.length()) > 90
                ? text.substring(0, text.offsetByCodePoints(0, 90)) + "…"
                : text),
        said.is(AgreeForm.RECOMMENDATION, one.recommendation()));
  }

  /**
   * Lists the sources, newest review first: the review itself, then each of its completed steps.
   */
  private static List<Pick> from(CaseView view, Submitted said) {
    List<Pick> all = new ArrayList<>();
    List<ReviewStanding> reviews = new ArrayList<>(view.assessment().reviews());
    java.util.Collections.reverse(reviews);
    for (ReviewStanding review : reviews) {
      all.add(from(review.review(), review.type().name(), said));
      review.steps().stream()
          .filter(StepStanding::isDone)
          .forEach(
              step ->
                  all.add(
                      from(
                          review.review() + "/" + step.step().id(),
                          review.type().name() + ": " + step.step().name(),
                          said)));
    }
    return all;
  }

  private static Pick from(String value, String label, Submitted said) {
    return new Pick(value, label, said.is(AgreeForm.FROM, value));
  }
}
