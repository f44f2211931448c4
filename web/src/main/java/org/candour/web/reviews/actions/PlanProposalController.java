package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ProposalEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.PlanProposals;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Proposes a recommendation, and changes, removes or adopts any proposal. */
@Path("p/{partnership}/cases/{reference}/actions")
public class PlanProposalController extends AbstractPageController {
  @Inject AccessService accessService;

  /** A form with the command that saves it. */
  private record Editor(FormFlow flow, Function<FormData, CaseCommand> command, String back) {}

  @GET
  @Path("recommend")
  public Response recommendForm(
      @QueryParam("from") @Nullable String review,
      @QueryParam("changes") @Nullable String changes) {
    return recommending(review, changes).flow().show();
  }

  @POST
  @Path("recommend")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response recommend(
      @QueryParam("from") @Nullable String review,
      @QueryParam("changes") @Nullable String changes,
      FormData data) {
    Editor editor = recommending(review, changes);
    return save(editor, data, typed -> List.of(editor.command().apply(typed)));
  }

  @GET
  @Path("proposals/{number}")
  public Response changeForm(@PathParam("number") String number) {
    CaseView view = openCase();
    String id = ProposalEvent.ID_PREFIX + number;
    Editor editor = changing(view, id);
    return view.proposals().find(id).isPresent()
        ? editor.flow().show()
        : FormFlow.unavailable(editor.back());
  }

  @POST
  @Path("proposals/{number}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response change(@PathParam("number") String number, FormData data) {
    String id = ProposalEvent.ID_PREFIX + number;
    Editor editor = changing(openCase(), id);
    return save(
        editor,
        data,
        typed -> {
          if (ProposalButtons.removes(typed)) {
            return List.of(new ProposalCommand.RemoveProposal(id));
          }
          CaseCommand change = editor.command().apply(typed);
          return ProposalButtons.adopts(typed)
              ? List.of(change, new ProposalCommand.AdoptProposal(id))
              : List.of(change);
        });
  }

  private Response save(
      Editor editor, FormData sent, Function<FormData, List<CaseCommand>> commands) {
    return editor
        .flow()
        .save(
            sent,
            (data, options) ->
                caseService.executeAll(user(), reference, commands.apply(data), options),
            editor.back(),
            FlashMessage.RECORDED);
  }

  private Editor recommending(@Nullable String review, @Nullable String changes) {
    CaseView view = openCase();
    ProposalsView proposed =
        ProposalsView.of(
            view,
            found(
                view.assessment().reviews().stream()
                    .filter(each -> review == null || each.review().equals(review))
                    .reduce((earlier, later) -> later)));
    require(proposed.canEditRecommendations());
    Optional<ActionPlan.Recommendation> adopted =
        Optional.ofNullable(changes).map(id -> found(view.assessment().plan().recommendation(id)));
    ProposalUrls urls = new ProposalUrls(view);
    RecommendationForm form =
        new RecommendationForm(
            proposed,
            new FormFrame(
                CaseHeader.name(view),
                adopted
                    .map(
                        made ->
                            "Change recommendation "
                                + view.assessment().plan().numberOf(made.recommendation()))
                    .orElse("Add a recommendation"),
                adopted.map(urls::supersede).orElse(urls.recommend(proposed.review().review())),
                urls.back()),
            adopted.map(ActionPlan.Recommendation::recommendation));
    return new Editor(
        form.flow(
            adopted.map(ActionPlan.Recommendation::text),
            adopted.flatMap(ActionPlan.Recommendation::how),
            ProposalButtons.NONE),
        form::command,
        urls.back());
  }

  /** Also finds a proposal that has gone, so that a refusal can keep what was typed. */
  private Editor changing(CaseView view, String id) {
    ProposalEvent proposal = found(view.proposals().lastWording(id));
    ProposalsView proposed =
        ProposalsView.of(view, found(view.assessment().review(proposal.review())));
    require(proposed.canChange(proposal));
    ProposalUrls urls = new ProposalUrls(view);
    boolean isAction = proposal instanceof ProposalEvent.ActionProposed;
    FormFrame frame =
        new FormFrame(
            CaseHeader.name(view),
            "Change a proposed " + (isAction ? "action" : "recommendation"),
            urls.change(proposal),
            urls.back());
    String adopt = isAction ? "Save and start now" : "Save and adopt now";
    ProposalButtons buttons = new ProposalButtons(true, proposed.canAdopt(proposal) ? adopt : "");
    if (proposal instanceof ProposalEvent.ActionProposed action) {
      ProposedActionForm form = new ProposedActionForm(proposed, frame, action);
      return new Editor(
          form.flow(() -> accessService.contacts(user(), reference), buttons),
          form::command,
          urls.back());
    }
    RecommendationForm form = new RecommendationForm(proposed, frame, Optional.of(id));
    return new Editor(
        form.flow(
            Optional.of(PlanProposals.textOf(proposal)),
            Optional.ofNullable(proposal.answers().get(Recommended.HOW)),
            buttons),
        form::command,
        urls.back());
  }
}
