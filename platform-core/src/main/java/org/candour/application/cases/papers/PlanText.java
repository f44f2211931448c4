package org.candour.application.cases.papers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.validation.Journal;

/**
 * A review's plan in words, the same on an agenda item, in a pack and in minutes.
 *
 * @param plan what has been adopted in the review
 */
public record PlanText(CaseView view, String review, ActionPlan plan, PlanProposals proposals) {
  /** Reads the plan as it stands at the end of these entries. */
  public static PlanText of(CaseView view, String review, Journal journal) {
    return new PlanText(
        view, review, ActionPlan.of(journal.known()).ofReview(review), PlanProposals.in(journal));
  }

  /** Returns each recommendation followed by its actions, and then the other actions. */
  public List<ProposalText> all() {
    List<ProposalText> lines = new ArrayList<>();
    for (ActionPlan.Recommendation adopted : plan.inNumberOrder()) {
      lines.add(text(adopted));
      lines.addAll(actionsFor(adopted.recommendation()));
    }
    for (ProposalEvent proposed : proposals.recommendations(review)) {
      lines.add(text(proposed));
      lines.addAll(actionsFor(proposed.proposal()));
    }
    plan.actions().forEach(action -> lines.add(text(action)));
    proposals.actions(review).forEach(action -> lines.add(text(action)));
    return lines.stream().distinct().toList();
  }

  /** Returns the adopted recommendations, each with the response to it. */
  public List<ProposalText> recommendations() {
    return plan.inNumberOrder().stream().map(this::text).toList();
  }

  private List<ProposalText> actionsFor(String recommendation) {
    return Stream.concat(
            plan.actionsFor(Optional.of(recommendation)).stream().map(this::text),
            proposals.actionsFor(recommendation).stream().map(this::text))
        .toList();
  }

  private ProposalText text(ProposalEvent proposal) {
    return ProposalText.inPaper(proposal, proposals, view);
  }

  private ProposalText text(ActionPlan.Recommendation adopted) {
    List<String> details = new ArrayList<>();
    adopted.how().ifPresent(how -> details.add("How: " + sentence(how)));
    plan.earlierWordings(adopted).stream()
        .reduce((older, newer) -> newer)
        .ifPresent(was -> details.add("It was reworded from: " + sentence(was.text())));
    plan.response(adopted).ifPresent(given -> details.add("Response: " + given.label() + "."));
    adopted.reason().ifPresent(reason -> details.add("Reason: " + sentence(reason)));
    if (adopted.answer().isEmpty() && actionsFor(adopted.recommendation()).isEmpty()) {
      details.add("It has no action or response.");
    }
    return new ProposalText(
        "Recommendation " + plan.numberOf(adopted.recommendation()),
        adopted.text().displayText(),
        details);
  }

  private ProposalText text(ActionStatus action) {
    List<String> details = new ArrayList<>();
    details.add(
        action.person().map(person -> PersonNames.nameOf(view.names(), person) + ", ").orElse("")
            + action.ownerIn(view.framework().register())
            + ", due "
            + LondonTime.format(action.by())
            + ".");
    action.impact().measure().ifPresent(measure -> details.add("Measure: " + sentence(measure)));
    if (!action.state().isOpen()) {
      details.add(action.state().displayText() + ".");
    }
    action
        .recommendation()
        .flatMap(id -> ProposalText.nameOf(id, proposals, plan))
        .ifPresent(name -> details.add("It addresses " + name + "."));
    return new ProposalText(name(action.action()), action.description().displayText(), details);
  }

  private static String name(String id) {
    return Sentence.capitalise(Sentence.ofId(id));
  }

  private static String sentence(Value value) {
    return Sentence.withFullStop(value.displayText());
  }
}
