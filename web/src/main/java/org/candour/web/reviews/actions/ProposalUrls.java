package org.candour.web.reviews.actions;

import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.journal.ProposalEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.web.cases.CaseHeader;

/** The addresses of the forms for proposed recommendations and actions. */
public record ProposalUrls(CaseView view) {
  /** Returns the form that adds a recommendation. */
  public String recommend(String review) {
    return ActionPlanPage.url(view) + "/recommend?from=" + review;
  }

  /** Returns the form that proposes new words for an adopted recommendation. */
  public String supersede(ActionPlan.Recommendation adopted) {
    return recommend(adopted.review()) + "&changes=" + adopted.recommendation();
  }

  /** Returns the form that changes or removes a proposal. */
  public String change(ProposalEvent proposal) {
    return ActionPlanPage.url(view) + "/proposals/" + ActionView.number(proposal.proposal());
  }

  /** Returns where a form leads: the business unit's plan, or the reviewer's Overview. */
  String back() {
    return ActionView.canManagePlan(view) ? ActionPlanPage.url(view) : CaseHeader.url(view);
  }
}
