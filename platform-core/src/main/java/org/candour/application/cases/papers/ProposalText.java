package org.candour.application.cases.papers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.text.FrameworkNames;

/**
 * A recommendation or action in words, the same on pages and in a pack.
 *
 * @param name such as "Proposed action 2"
 * @param details the sentences that follow its text
 */
public record ProposalText(String name, String text, List<String> details) {
  public static ProposalText of(ProposalEvent proposal, PlanProposals proposals, CaseView view) {
    return of(proposal, proposals, view, "reword");
  }

  /** A pack is rebuilt whenever it is read, so it keeps the verb that sent packs have. */
  static ProposalText inPaper(ProposalEvent proposal, PlanProposals proposals, CaseView view) {
    return of(proposal, proposals, view, "supersede");
  }

  private static ProposalText of(
      ProposalEvent proposal, PlanProposals proposals, CaseView view, String changes) {
    List<String> details = new ArrayList<>();
    if (proposal instanceof ProposalEvent.ActionProposed action) {
      details.add(
          action.person().map(person -> PersonNames.nameOf(view.names(), person) + ", ").orElse("")
              + owner(action, view)
              + ", due "
              + LondonTime.format(action.dueOn())
              + ".");
      answer(action, ActionAgreed.MEASURE).ifPresent(text -> details.add("Measure: " + text));
      action
          .recommendation()
          .flatMap(id -> nameOf(id, proposals, view.assessment().plan()))
          .ifPresent(name -> details.add("It addresses " + name + "."));
    } else if (proposal instanceof ProposalEvent.RecommendationProposed made) {
      answer(made, Recommended.HOW).ifPresent(text -> details.add("How: " + text));
      made.supersedes()
          .ifPresent(
              id ->
                  details.add(
                      "It will "
                          + changes
                          + " recommendation "
                          + view.assessment().plan().numberOf(id)
                          + "."));
    }
    return new ProposalText(
        proposals.nameOf(proposal), PlanProposals.textOf(proposal).displayText(), details);
  }

  /** Returns its text and details as one paragraph. */
  public String paragraph() {
    return (Sentence.withFullStop(text) + " " + String.join(" ", details)).strip();
  }

  private static String owner(ProposalEvent.ActionProposed action, CaseView view) {
    return action.agency().isEmpty()
        ? action.displayTextOf(ActionAgreed.OWNERS)
        : FrameworkNames.agency(view.framework(), action.agency());
  }

  private static Optional<String> answer(ProposalEvent proposal, String key) {
    return Optional.ofNullable(proposal.answers().get(key))
        .map(value -> Sentence.withFullStop(value.displayText()));
  }

  /** Empty if the recommendation was only proposed, and has been removed. */
  static Optional<String> nameOf(String recommendation, PlanProposals proposals, ActionPlan plan) {
    String id = proposals.currentId(recommendation);
    return id.startsWith(ProposalEvent.ID_PREFIX)
        ? proposals.find(id).map(proposals::nameOf).map(Sentence::uncapitalise)
        : Optional.of("recommendation " + plan.numberOf(id));
  }
}
