package org.candour.web.reviews.commission;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.people.InvitationLinkPage;

/** View model of the tab for those who appoint, supervise and pay the reviewer. */
public record ReviewerPage(
    CaseHeader head,
    List<Section> reviews,
    List<WorkspacePanel> workspaces,
    List<InvitationLinkPage> links) {
  static final String PATH = "/reviewer";

  /**
   * One review. The URL of an action is empty if the user cannot take it.
   *
   * @param unnamed whether the step was recorded without naming the reviewer
   * @param tasks the steps that the quotes or the costs have opened
   */
  public record Section(
      String id,
      String name,
      String role,
      boolean unnamed,
      boolean vacant,
      List<Link> tasks,
      List<ReviewerLine> reviewers,
      List<CandidateCard> candidates,
      CostsPanel costs,
      List<RequestLine> requests,
      String candidateUrl,
      String budgetUrl,
      String costUrl,
      String requestUrl) {}

  /** A present or former reviewer. */
  public record ReviewerLine(
      String name,
      String status,
      String colour,
      List<String> details,
      String personUrl,
      String endUrl) {}

  /** A candidate. */
  public record CandidateCard(
      String name,
      String address,
      String quote,
      String notes,
      String answer,
      String status,
      String colour,
      List<CriterionLine> criteria,
      String appointUrl,
      String withdrawUrl) {}

  /** A candidate's answer to one criterion. */
  public record CriterionLine(String question, String answer, boolean met) {}

  static ReviewerPage of(
      CommissionView view, List<DocumentView> documents, List<InvitationLinkPage> links) {
    CaseView caseView = view.caseView();
    return new ReviewerPage(
        CaseHeader.of(caseView, PATH),
        view.reviews().stream()
            .filter(review -> !review.ownReview())
            .map(review -> section(caseView, review))
            .toList(),
        view.reviews().stream()
            .filter(CommissionView.OfReview::ownReview)
            .map(review -> WorkspacePanel.of(caseView, review, documents))
            .toList(),
        links);
  }

  public String heading() {
    return reviews.isEmpty() ? "Your review" : "Reviewer and costs";
  }

  static String url(CaseView view) {
    return CaseHeader.url(view.caller(), view.reference()) + PATH;
  }

  static String withdrawUrl(CaseView view, long sequence) {
    return view.caller().inBusinessUnit() && isWritable(view)
        ? CaseHeader.url(view.caller(), view.reference())
            + Urls.of("history", Long.toString(sequence), "correct")
            + "?field="
            + CorrectionEvent.Corrected.WITHDRAWN
        : "";
  }

  private static boolean isWritable(CaseView view) {
    return !view.caller().closed()
        && view.erased().isEmpty()
        && view.assessment().mistake().isEmpty();
  }

  private static Section section(CaseView view, CommissionView.OfReview review) {
    boolean unit = view.caller().inBusinessUnit() && isWritable(view);
    boolean live = review.review().ended().isEmpty();
    boolean commissions = review.commissions() && isWritable(view) && live;
    boolean vacant =
        review.reviewers().stream()
            .allMatch(reviewer -> reviewer.standing() == CommissionView.Standing.ENDED);
    String id = review.id();
    String base = CaseHeader.url(view.caller(), view.reference());
    return new Section(
        id,
        review.review().type().name(),
        review.role(),
        review.isUnnamed(),
        vacant && live,
        review.stepsOpenedByFigures().stream()
            .map(step -> Link.to(step.taskName(), base + Urls.of("task", id, step.id())))
            .toList(),
        review.reviewers().stream().map(reviewer -> reviewer(view, id, reviewer, unit)).toList(),
        review.commission().candidates().stream()
            .map(candidate -> candidate(view, review, candidate, commissions))
            .toList(),
        CostsPanel.of(view, review.commission().costs()),
        RequestLine.all(view, review),
        commissions ? CommissionForm.Kind.CANDIDATE.url(view, id, "") : "",
        unit ? CommissionForm.Kind.BUDGET.url(view, id, "") : "",
        unit ? CommissionForm.Kind.COST.url(view, id, "") : "",
        commissions && view.reads(id) && (!vacant || review.isUnnamed())
            ? CommissionForm.Kind.REQUEST.url(view, id, "")
            : "");
  }

  private static ReviewerLine reviewer(
      CaseView view, String review, CommissionView.Reviewer reviewer, boolean unit) {
    Commission.Engagement engagement = reviewer.engagement();
    List<String> details = new ArrayList<>();
    details.add(
        ("Appointed on " + LondonTime.format(engagement.from()) + ". " + engagement.whyChosen())
            .strip());
    engagement
        .removal()
        .ifPresent(
            entry ->
                details.add(
                    "Ended on "
                        + LondonTime.format(entry.happened().day())
                        + ". "
                        + engagement.whyEnded()));
    boolean invited = reviewer.standing() == CommissionView.Standing.INVITED;
    boolean ended = reviewer.standing() == CommissionView.Standing.ENDED;
    return new ReviewerLine(
        reviewer.name(),
        ended ? "Ended" : invited ? "Invited, not yet accepted" : "Has access",
        ended ? "grey" : invited ? "yellow" : "green",
        details,
        unit && invited ? Urls.of("p", view.caller().user().partnership().value(), "people") : "",
        unit && engagement.isCurrent()
            ? CommissionForm.Kind.END.url(view, review, engagement.appointed().appointment())
            : "");
  }

  private static CandidateCard candidate(
      CaseView view, CommissionView.OfReview review, Candidate candidate, boolean commissions) {
    List<CriterionLine> criteria =
        Candidate.criteria(review.step(), view.assessment().facts()).stream()
            .map(
                criterion ->
                    new CriterionLine(
                        criterion.field().label(),
                        candidate.answer(criterion).map(Value::displayText).orElse("Not answered"),
                        !candidate.fails(criterion)))
            .toList();
    long met = criteria.stream().filter(CriterionLine::met).count();
    boolean appointed = review.commission().isAppointed(candidate);
    return new CandidateCard(
        candidate.name(),
        candidate.address().orElse(""),
        candidate.quote().displayText(),
        candidate.notes(),
        candidate
            .recorded()
            .answer()
            .map(id -> view.formatter().choice(review.id(), review.step().id(), id))
            .orElse(""),
        appointed
            ? "Appointed"
            : criteria.isEmpty() ? "" : "Meets " + met + " of " + criteria.size(),
        appointed ? "green" : met < criteria.size() ? "yellow" : "blue",
        criteria,
        commissions && !appointed && !candidate.isErased()
            ? CommissionForm.Kind.APPOINT.url(
                view, review.id(), Long.toString(candidate.sequence()))
            : "",
        appointed ? "" : withdrawUrl(view, candidate.sequence()));
  }
}
