package org.candour.web.reviews.actions;

import java.util.List;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ProposalEvent;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/** The form that changes a proposed action, with the controls that added it. */
record ProposedActionForm(
    ProposalsView proposed, FormFrame frame, ProposalEvent.ActionProposed action) {
  private static final AddActionsForm.Slot SLOT = new AddActionsForm.Slot(1);

  /** What the page shows. */
  public record View(FormFrame frame, AddActionsPage plan, ProposalButtons buttons) {}

  FormFlow flow(Supplier<List<AgencyRepresentatives>> agencies, ProposalButtons buttons) {
    CaseView view = proposed.view();
    return FormFlow.of(
            "actions/proposed.vm",
            CaseHeader.subpage(view, frame.heading()),
            form ->
                new View(
                    frame,
                    AddActionsPage.of(view, agencies.get(), List.of(), FormData.empty()),
                    buttons))
        .controls(ProposalButtons.unlessRemoving(SLOT.controls()))
        .refusalAt(ActionAgreed.TEXT, SLOT.description().name())
        .refusalAt(ActionAgreed.MEASURE, SLOT.measure().name())
        .refusalAt("agency", SLOT.owner().name())
        .refusalAt("person", SLOT.owner().name())
        .refusalAt("by", SLOT.due().name())
        .editing(stored());
  }

  CaseCommand command(FormData data) {
    return new ProposalCommand.ChangeProposedAction(
        action.proposal(), AddActionsForm.RECOMMENDATION.find(data), SLOT.action(data));
  }

  private FormData stored() {
    return FormData.empty()
        .with(
            AddActionsForm.RECOMMENDATION.name(),
            action.recommendation().map(proposed.proposals()::currentId).orElse(""))
        .with(SLOT.description().name(), action.textOf(ActionAgreed.TEXT))
        .with(SLOT.measure().name(), action.textOf(ActionAgreed.MEASURE))
        .with(SLOT.owner().name(), ActionOwner.code(action.agency(), action.person()))
        .with(
            SLOT.type().name(),
            action.answers().getOrDefault(ActionAgreed.TYPE, new Value.Nil()).open()
                    instanceof Value.Choice type
                ? type.option()
                : "")
        .with(SLOT.due().name(), action.dueOn());
  }
}
