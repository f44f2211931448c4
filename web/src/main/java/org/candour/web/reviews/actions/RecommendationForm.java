package org.candour.web.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.PlanRules;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/**
 * The form that proposes a recommendation, or new words for one.
 *
 * @param changes the id of the proposal or adopted recommendation that it changes
 */
record RecommendationForm(ProposalsView proposed, FormFrame frame, Optional<String> changes) {
  private static final Control<String> TEXT =
      Control.narrative("recommends", "The recommendation").required("Enter the recommendation");
  private static final Control<String> HOW = Control.narrative("how", "How practice should change");

  /**
   * What the page shows.
   *
   * @param note who will see it, and what adopts it
   * @param published whether it changes words that have been published
   */
  public record View(
      FormFrame frame, String note, boolean published, boolean asksHow, ProposalButtons buttons) {}

  FormFlow flow(Optional<Value> text, Optional<Value> how, ProposalButtons buttons) {
    boolean published =
        changes.filter(proposed::rewords).isPresent() && proposed.isReportPublished();
    View page =
        new View(frame, note(), published, PlanRules.mustSayHow(proposed.review().type()), buttons);
    return FormFlow.of(
            "actions/recommend.vm",
            CaseHeader.subpage(proposed.view(), frame.heading()),
            form -> page)
        .controls(ProposalButtons.unlessRemoving(List.of(TEXT, HOW)))
        .refusalAt(Recommended.TEXT, TEXT.name())
        .refusalAt(Recommended.HOW, HOW.name())
        .editing(
            FormData.empty()
                .with(TEXT.name(), text.flatMap(Value::asText).orElse(""))
                .with(HOW.name(), how.flatMap(Value::asText).orElse("")));
  }

  CaseCommand command(FormData data) {
    return new ProposalCommand.ProposeRecommendation(
        proposed.review().review(), changes, TEXT.get(data), HOW.find(data));
  }

  private String note() {
    boolean supersedes = changes.filter(id -> !id.startsWith(ProposalEvent.ID_PREFIX)).isPresent();
    return proposed
        .recommendationStep()
        .map(step -> "“" + step.step().taskName() + "”")
        .map(
            step ->
                supersedes
                    ? "This recommendation has been adopted. Your new words will replace it at "
                        + step
                        + ", and keep its actions and response. If you mean something different, add a new recommendation instead."
                    : "It stays a proposal, which you can change, until " + step + ".")
        .orElse("No step is left to agree it. The business unit must adopt it or remove it.");
  }
}
