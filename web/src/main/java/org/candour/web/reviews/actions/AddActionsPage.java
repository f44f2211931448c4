package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.PlanRules;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormData;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.people.organisations.OrganisationFields;

/**
 * View model of the page that adds recommendations and actions.
 *
 * @param reviews the case's reviews, newest first
 * @param recommendations the existing recommendations
 * @param actions the action slots
 * @param start the question of when they start; empty if they can only start now
 */
public record AddActionsPage(
    String caseTitle,
    String action,
    String back,
    List<Option> reviews,
    List<Option> recommendations,
    boolean asksHow,
    boolean needsMeasure,
    List<ActionOwner.Group> owners,
    List<Option> types,
    List<Entry> actions,
    NewOwner newOwner,
    List<StartChoice> start) {
  private static final int EXCERPT_LENGTH = 90;

  /**
   * The part that adds an organisation or a contact.
   *
   * @param listed the organisations that can be given a contact
   * @param parents the agencies that a new one can come under
   * @param links the invitation link of a contact who has just been added, to pass on by hand
   */
  public record NewOwner(
      List<Option> listed, List<Option> parents, List<InvitationLinkPage> links) {}

  /** The slot for one action. */
  public record Entry(int number, boolean shown) {}

  /** Returns the slots that are initially collapsed. */
  public List<Entry> more() {
    return actions.stream().filter(entry -> !entry.shown()).toList();
  }

  /** Returns it without the question of when the actions start. */
  AddActionsPage startingNow() {
    return new AddActionsPage(
        caseTitle,
        action,
        back,
        reviews,
        recommendations,
        asksHow,
        needsMeasure,
        owners,
        types,
        actions,
        newOwner,
        List.of());
  }

  static AddActionsPage of(
      CaseView view, List<AgencyRepresentatives> agencies, List<Entry> actions, FormData data) {
    return of(view, agencies, actions, data, List.of());
  }

  static AddActionsPage of(
      CaseView view,
      List<AgencyRepresentatives> agencies,
      List<Entry> actions,
      FormData data,
      List<InvitationLinkPage> links) {
    String back = ActionPlanPage.url(view);
    List<ReviewStatus> reviews = view.assessment().reviews();
    return new AddActionsPage(
        CaseHeader.name(view),
        back + "/add",
        back,
        newestFirst(reviews),
        recommendationsOf(view),
        reviews.stream().anyMatch(review -> PlanRules.mustSayHow(review.type())),
        reviews.stream().anyMatch(review -> ActionValidator.needsMeasures(review.type())),
        ActionOwner.groups(agencies),
        typesOf(reviews),
        actions,
        new NewOwner(
            agencies.stream().map(agency -> new Option(agency.agency(), agency.name())).toList(),
            OrganisationFields.agencyOptions(view.caller().framework()),
            links),
        StartChoice.of(view, data));
  }

  private static List<Option> recommendationsOf(CaseView view) {
    PlanProposals proposals = view.proposals();
    return Stream.concat(
            view.assessment().plan().inNumberOrder().stream()
                .map(
                    made ->
                        option(
                            made.recommendation(),
                            view.assessment().plan().numberOf(made.recommendation()),
                            ReportView.wordsOf(view, made))),
            proposals.all().stream()
                .filter(ProposalEvent.RecommendationProposed.class::isInstance)
                .map(
                    made ->
                        option(
                            made.proposal(),
                            ActionView.number(proposals.draftId(made)) + " (proposed)",
                            PlanProposals.textOf(made))))
        .toList();
  }

  /**
   * The first type has no value, because it is the default and suits a review without types too.
   */
  private static List<Option> typesOf(List<ReviewStatus> reviews) {
    List<Option> types =
        reviews.stream()
            .flatMap(review -> PlanRules.actionTypesOf(review.type()).stream())
            .distinct()
            .toList();
    return types.stream()
        .map(type -> type.equals(types.get(0)) ? new Option("", type.label()) : type)
        .toList();
  }

  private static Option option(String id, String number, Value wording) {
    String text = wording.displayText();
    String excerpt =
        text.codePointCount(0, text.length()) > EXCERPT_LENGTH
            ? text.substring(0, text.offsetByCodePoints(0, EXCERPT_LENGTH)) + "…"
            : text;
    return new Option(id, number + ". " + excerpt);
  }

  private static List<Option> newestFirst(List<ReviewStatus> reviews) {
    List<Option> options = new ArrayList<>();
    reviews.forEach(review -> options.add(0, new Option(review.review(), ReviewName.of(review))));
    return options;
  }
}
