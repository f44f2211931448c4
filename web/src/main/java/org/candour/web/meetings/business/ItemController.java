package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.FilesView;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionService;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page of an item of ordinary business, and the forms that record what happens to it. */
@Path("p/{partnership}/meetings/{body}/{meeting}/business/{businessItem}")
@Controller
@RequestScoped
public class ItemController extends AbstractController {
  private static final String NO_PERSON = "Select the person who has an interest";
  private static final Control<PersonId> PERSON =
      Control.text("person").parse(PersonId::of, NO_PERSON).required(NO_PERSON);
  private static final Control<ItemOutcome> OUTCOME =
      Control.choice(
          "outcome", List.of(ItemOutcome.values()), ItemOutcome::name, "Select the outcome");
  private static final Control<String> NOTE = Control.text("note");

  /** Only a referral shows the list of groups, so a selection left in it is not an answer. */
  private static final Control<String> REFERRED_TO =
      Control.text("to").onlyIf(data -> data.is("outcome", ItemOutcome.REFERRED.name()));

  @Inject ActionService actionService;
  @Inject AttachmentService attachments;
  @Inject BusinessService businessService;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("businessItem")
  String id = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    return FormFlow.of(form -> page(open(), FlashMessage.textFor(done))).show();
  }

  /** Records an outcome or an interest, or withdraws an entry. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response record(FormData data) {
    BusinessView view = open();
    String url = url(view);
    FormFlow flow = FormFlow.of(form -> page(view, ""));
    if (data.is("do", "withdraw")) {
      BusinessCommand command =
          new BusinessCommand.WithdrawBusinessEntry(BusinessPages.sequence(data));
      return flow.submit(
          data, options -> execute(command, CommandOptions.now()), url, FlashMessage.TAKEN_BACK);
    }
    if (data.is("do", "interest")) {
      return flow.controls(PERSON)
          .submit(
              data,
              options ->
                  execute(
                      new BusinessCommand.DeclareItemInterest(id, PERSON.get(data)),
                      CommandOptions.now()),
              url,
              FlashMessage.INTEREST);
    }
    return flow.controls(OUTCOME, REFERRED_TO, NOTE)
        .submit(
            data,
            options -> recordOutcome(view, data, options),
            BusinessPages.meetingUrl(view),
            FlashMessage.RECORDED);
  }

  private Outcome<BusinessView> recordOutcome(
      BusinessView view, FormData data, CommandOptions options) {
    ItemOutcome outcome = OUTCOME.get(data);
    return execute(
        new BusinessCommand.CloseItem(
            id, outcome, REFERRED_TO.find(data), NOTE.find(data).orElse("")),
        outcome == ItemOutcome.REMOVED ? options : atMeeting(view, options));
  }

  private FormPage page(BusinessView view, String banner) {
    List<FileView> papers =
        attachments
            .list(user(), new AttachmentTarget.AtMeeting(body, meeting, Optional.of(id)))
            .map(FilesView::files)
            .orElse(List.of());
    BusinessView.Item item = item(view);
    List<ItemPage.Monitored> monitored =
        item.item().standing().flatMap(AgendaItem::shows).stream()
            .map(shows -> monitored(view, shows))
            .toList();
    return new FormPage(
        "meetings/business/item.vm",
        BusinessPages.layout(view, "Agenda item").withBanner(banner),
        ItemPage.of(view, item, papers, monitored));
  }

  private ItemPage.Monitored monitored(BusinessView view, AgendaItem.Shows shows) {
    ProgressFilter progress =
        shows == AgendaItem.Shows.OVERDUE_ACTIONS ? ProgressFilter.OVERDUE : ProgressFilter.OPEN;
    return new ItemPage.Monitored(
        progress.label() + " actions",
        actionService.listAll(
            view.caller().user(), new ActionSearchCriteria("", "", progress, "")));
  }

  @GET
  @Path("change")
  public Response changeForm() {
    BusinessView view = open();
    return ItemForm.flow(() -> changePage(view))
        .show(ItemForm.prefill(item(view).item().details()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("change")
  public Response change(FormData data) {
    BusinessView view = open();
    return ItemForm.flow(() -> changePage(view))
        .submit(
            data,
            options -> execute(ItemForm.change(id, data), options),
            url(view),
            FlashMessage.RECORDED);
  }

  private FormPage changePage(BusinessView view) {
    BusinessView.Item item = item(view);
    require(view.canChange(item));
    String title = "Change the item";
    return new FormPage(
        "meetings/business/form.vm",
        BusinessPages.layout(view, title),
        new ItemForm.View(
            BusinessPages.caption(view),
            title,
            url(view),
            ItemForm.kinds(view.rules()),
            view.meetsInPublic() && item.about().isEmpty(),
            /* asksReference= */ false));
  }

  @GET
  @Path("motion")
  public Response motionForm() {
    return motionOf(open()).flow().show();
  }

  /** Shows the result for checking, and then records it. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @HasPreview
  @Path("motion")
  public Response motion(FormData data) {
    BusinessView view = open();
    MotionForm motion = motionOf(view);
    return motion
        .flow()
        .reloading(() -> motionOf(open()).flow())
        .submit(
            data,
            options -> execute(motion.command(data), atMeeting(view, options)),
            url(view),
            FlashMessage.MOTION);
  }

  private MotionForm motionOf(BusinessView view) {
    return new MotionForm(view, item(view));
  }

  @GET
  @Path("action")
  public Response actionForm() {
    return actionFlow(open()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("action")
  public Response action(FormData data) {
    BusinessView view = open();
    return actionFlow(view)
        .submit(
            data,
            options -> execute(ItemActionForm.command(id, data), options),
            url(view),
            FlashMessage.ACTION_ADDED);
  }

  private FormFlow actionFlow(BusinessView view) {
    return FormFlow.of(form -> actionPage(view)).controls(ItemActionForm.CONTROLS);
  }

  private FormPage actionPage(BusinessView view) {
    require(view.canAdminister());
    return ItemActionForm.page(view, item(view), businessService.actionOwners(user()));
  }

  /** What happened at a meeting is a report once its day is over. */
  private static CommandOptions atMeeting(BusinessView view, CommandOptions options) {
    return view.isOver()
        ? options.reportedAt(new OnDate(view.meeting().startsAt().day()))
        : options;
  }

  private Outcome<BusinessView> execute(BusinessCommand command, CommandOptions options) {
    return businessService.execute(user(), body, meeting, command, options);
  }

  private String url(BusinessView view) {
    return BusinessPages.itemUrl(view, item(view));
  }

  private BusinessView.Item item(BusinessView view) {
    return view.item(id).orElseThrow(NotFoundException::new);
  }

  private BusinessView open() {
    return businessService.view(user(), body, meeting).orElseThrow(NotFoundException::new);
  }
}
