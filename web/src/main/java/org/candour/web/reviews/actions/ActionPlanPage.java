package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ListedAction;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.application.reviews.actions.WholePlan;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.ActionDissemination;
import org.candour.web.assurance.learning.CaseLearningPanel;
import org.candour.web.assurance.learning.EarlierPanel;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.ReasonView;
import org.candour.web.reviews.reports.ReportSummary;

/**
 * View model of a case's Actions and learning tab: each recommendation with its actions, the
 * actions that address none, and the case's learning.
 *
 * @param notifications the parties that the policy requires to be notified of the plan
 * @param add the URL for adding more; empty if the user may not add any
 */
public record ActionPlanPage(
    CaseHeader head,
    List<Part> parts,
    List<Duty> notifications,
    String add,
    List<ReportSummary> reports,
    CaseLearningPanel learning,
    List<ProposalsPanel> proposals) {

  /**
   * A recommendation with its actions.
   *
   * @param title empty for actions that address no recommendation
   * @param inReport a sentence that gives its number in the report; empty unless that differs
   * @param earlierWords its earlier wordings, oldest first
   * @param proposed a sentence that names its proposed actions; empty if it has none
   * @param add the URL for adding an action to it; empty if the user may not add any
   * @param status the response to the recommendation, if the part has one
   * @param respond the URL for recording that response; empty if the user may not
   * @param change the URL for proposing new words; empty if the user may not
   */
  public record Part(
      String title,
      String text,
      String inReport,
      List<String> earlierWords,
      List<ActionLine> actions,
      String proposed,
      String add,
      List<DueLabel> status,
      String reason,
      String respond,
      String change,
      List<EarlierPanel.OfRecommendation> learning) {}

  static ActionPlanPage of(
      CaseView view,
      List<ActionView> actions,
      Optional<PastReview> imported,
      Optional<CaseLearning> learning,
      LocalDate today) {
    Map<String, EarlierPanel.OfRecommendation> earlier =
        learning.map(EarlierPanel::ofRecommendations).orElse(Map.of());
    String base = url(view);
    String add = ActionView.canAddTo(view) ? base + "/add" : "";
    List<Part> parts = new ArrayList<>();
    PlanProposals proposals = view.proposals();
    List<ActionView> underPlan =
        actions.stream()
            .filter(action -> proposals.addressedBy(action.action().action()).isEmpty())
            .toList();
    ActionPlan plan = view.assessment().plan();
    WholePlan whole = new WholePlan(view.caller(), plan, underPlan, imported);
    for (WholePlan.Part part : whole.parts()) {
      String title = "Recommendation " + part.number();
      if (part.recorded().isEmpty()) {
        parts.add(
            new Part(
                title,
                part.text(),
                "",
                List.of(),
                lines(part.actions(), today),
                "",
                "",
                List.of(DueLabel.plain("Imported as history")),
                "",
                "",
                "",
                List.of()));
        continue;
      }
      ActionPlan.Recommendation recommendation = part.recorded().get();
      String id = recommendation.recommendation();
      parts.add(
          new Part(
              title,
              words(view, recommendation),
              ReportView.numberInReport(view, recommendation)
                  .filter(
                      number ->
                          !recommendation.isSuperseded()
                              && !part.number().equals(number.toString()))
                  .map(number -> "It is recommendation " + number + " in the report.")
                  .orElse(""),
              plan.earlierWordings(recommendation).stream()
                  .map(was -> words(view, was))
                  .filter(was -> !was.equals(words(view, recommendation)))
                  .distinct()
                  .toList(),
              lines(part.actions(), today),
              proposedActions(proposals, id),
              add.isEmpty() || recommendation.needsNoAction() ? "" : add + "?recommendation=" + id,
              List.of(status(plan, recommendation)),
              reason(plan, recommendation),
              add.isEmpty() ? "" : base + "/recommendations/" + ActionView.number(id),
              changeUrl(view, recommendation),
              Stream.ofNullable(earlier.get(id)).toList()));
    }
    List<ActionLine> others = lines(whole.otherActions(), today);
    if (!others.isEmpty()) {
      parts.add(new Part("", "", "", List.of(), others, "", "", List.of(), "", "", "", List.of()));
    }
    return new ActionPlanPage(
        CaseHeader.of(view, "/actions"),
        parts,
        notifications(view),
        add,
        view.assessment().reviews().stream()
            .flatMap(review -> ReportSummary.of(view, review).stream())
            .toList(),
        learning.map(CaseLearningPanel::of).orElse(CaseLearningPanel.NONE),
        ProposalsPanel.of(view, actions, today));
  }

  static String url(CaseView view) {
    return CaseHeader.url(view) + "/actions";
  }

  private static String words(CaseView view, ActionPlan.Recommendation made) {
    return ReportView.wordsOf(view, made).displayText()
        + made.how().map(how -> " How: " + how.displayText()).orElse("");
  }

  private static String proposedActions(PlanProposals proposals, String recommendation) {
    List<String> names =
        proposals.actionsFor(recommendation).stream()
            .map(proposals::nameOf)
            .map(Sentence::uncapitalise)
            .toList();
    return names.isEmpty() ? "" : "It is addressed by " + Sentence.and(names) + ".";
  }

  private static String changeUrl(CaseView view, ActionPlan.Recommendation recommendation) {
    return view.assessment()
        .review(recommendation.review())
        .filter(review -> ProposalsView.of(view, review).canSupersede(recommendation))
        .map(review -> new ProposalUrls(view).supersede(recommendation))
        .orElse("");
  }

  private static DueLabel status(ActionPlan plan, ActionPlan.Recommendation recommendation) {
    boolean unanswered = plan.unanswered().contains(recommendation);
    Optional<String> response =
        plan.response(recommendation).map(RecommendationAnswered.Response::label);
    if (unanswered) {
      return DueLabel.attention(
          response.map(label -> label + ", needs an action").orElse("Awaiting a response"));
    }
    if (response.isEmpty()) {
      return progress(plan.actionsFor(Optional.of(recommendation.recommendation())));
    }
    return recommendation.needsNoAction()
        ? DueLabel.plain(response.get())
        : DueLabel.done(response.get());
  }

  /** Says how far a recommendation's actions have come, leaving out any that were abandoned. */
  private static DueLabel progress(List<ActionStatus> actions) {
    List<ActionStatus> kept =
        actions.stream().filter(action -> action.state() != ActionStatus.State.GIVEN_UP).toList();
    if (!kept.stream().allMatch(action -> action.state() == ActionStatus.State.ACCEPTED)) {
      return DueLabel.plain("Action planned");
    }
    boolean checked =
        kept.stream()
            .allMatch(
                action ->
                    action
                        .latestCheck()
                        .filter(
                            check ->
                                check.result() != ActionPlanEvent.ImpactChecked.Result.TOO_EARLY)
                        .isPresent());
    return DueLabel.done(
        checked
            ? "Impact checked"
            : Plural.choose(kept.size(), "Action completed", "Actions completed"));
  }

  private static String reason(ActionPlan plan, ActionPlan.Recommendation recommendation) {
    return recommendation
            .answer()
            .flatMap(answer -> answer.supersededBy())
            .map(id -> "Replaced by recommendation " + plan.numberOf(id) + ". ")
            .orElse("")
        + recommendation.reason().map(Value::displayText).orElse("");
  }

  private static List<ActionLine> lines(List<ListedAction> actions, LocalDate today) {
    return actions.stream().map(action -> ActionLine.of(action, today)).toList();
  }

  /**
   * A duty to pass the plan on.
   *
   * @param state when it was done, or that it is outstanding
   */
  public record Duty(String name, String recipients, String owner, String state, ReasonView rule) {}

  /**
   * Lists whom the policy requires to be notified of the plan. These are the notification duties
   * that directly follow the steps from which the recommendations and actions came.
   */
  private static List<Duty> notifications(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(review -> new ActionDissemination(review, view.assessment().plan()).all().stream())
        .map(ActionPlanPage::duty)
        .toList();
  }

  private static Duty duty(StepStatus step) {
    Step.Obligation duty = (Step.Obligation) step.step();
    return new Duty(
        duty.name(),
        Sentence.and(duty.recipientNames()),
        duty.owner().name(),
        step.undated()
            ? Provenance.LABEL
            : step.met().map(when -> "Completed on " + when.displayText()).orElse("Not started"),
        ReasonView.of(duty.rule()));
  }
}
