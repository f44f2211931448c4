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
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.FilesView;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionService;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page of an item of ordinary business, and the forms that record what happens to it. */
@Path("p/{partnership}/meetings/{body}/{meeting}/business/{businessItem}")
@Controller
@RequestScoped
public class ItemController extends AbstractBusinessController {
  @Inject ActionService actionService;

  @Inject AttachmentService attachments;

  @PathParam("businessItem")
  String id = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    BusinessView view = open();
    return PageResponses.show(
        "meetings/business/item.vm",
        layout(view, "Agenda item").withBanner(FlashMessage.textFor(done)),
        page(view, FormData.empty(), List.of()));
  }

  /** Records an outcome or an interest, or withdraws an entry. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response record(FormData form) {
    BusinessView view = open();
    String url = itemUrl(view, item(view));
    BiFunction<Integer, List<Reason>, Response> again =
        (status, reasons) ->
            showErrors(status, view, form, errors(reasons, "outcome", "to", "note", "person"));
    if (form.is("do", "withdraw")) {
      return execute(
          view,
          new BusinessCommand.WithdrawBusinessEntry(sequence(form)),
          CommandOptions.now(),
          url,
          FlashMessage.TAKEN_BACK,
          again);
    }
    if (form.is("do", "interest")) {
      return form.person("person")
          .map(
              person ->
                  execute(
                      view,
                      new BusinessCommand.DeclareItemInterest(id, person),
                      CommandOptions.now(),
                      url,
                      FlashMessage.INTEREST,
                      again))
          .orElseGet(
              () ->
                  showErrors(
                      422,
                      view,
                      form,
                      List.of(
                          FieldError.input("person", "Select the person who has an interest"))));
    }
    Optional<ItemOutcome> outcome =
        Stream.of(ItemOutcome.values()).filter(each -> form.is("outcome", each.name())).findFirst();
    if (outcome.isEmpty()) {
      return showErrors(
          422, view, form, List.of(FieldError.input("outcome", "Select the outcome")));
    }
    // Only a referral shows the list of groups, so a selection left in it is not an answer.
    Optional<String> to =
        ItemFormPage.given(form, "to").filter(group -> outcome.get() == ItemOutcome.REFERRED);
    return execute(
        view,
        new BusinessCommand.CloseItem(id, outcome.get(), to, form.text("note")),
        outcome.get() == ItemOutcome.REMOVED
            ? CommandOptionFields.options(form)
            : atMeeting(view, form),
        meetingUrl(view),
        FlashMessage.RECORDED,
        again);
  }

  private Response showErrors(
      int status, BusinessView view, FormData form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "meetings/business/item.vm",
        layout(view, "Agenda item").failing(true),
        page(view, form, errors));
  }

  private ItemPage page(BusinessView view, FormData form, List<FieldError> errors) {
    List<FileView> papers =
        attachments
            .list(
                view.caller().user(),
                new AttachmentTarget.AtMeeting(body, meeting, Optional.of(id)))
            .map(FilesView::files)
            .orElse(List.of());
    return ItemPage.of(
        view,
        item(view),
        papers,
        item(view)
            .item()
            .standing()
            .flatMap(AgendaItem::shows)
            .map(shows -> monitored(view, shows))
            .stream()
            .toList(),
        form,
        errors);
  }

  private ItemPage.Monitored monitored(BusinessView view, AgendaItem.Shows shows) {
    ProgressFilter which =
        shows == AgendaItem.Shows.OVERDUE_ACTIONS ? ProgressFilter.OVERDUE : ProgressFilter.OPEN;
    return new ItemPage.Monitored(
        which.label() + " actions",
        actionService.listAll(view.caller().user(), new ActionSearchCriteria("", "", which, "")));
  }

  @GET
  @Path("change")
  public Response changeForm() {
    BusinessView view = open();
    return showChange(200, view, ItemFormPage.filled(item(view).item().details()), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("change")
  public Response change(FormData form) {
    BusinessView view = open();
    return execute(
        view,
        ItemFormPage.change(id, form),
        CommandOptionFields.options(form),
        itemUrl(view, item(view)),
        FlashMessage.RECORDED,
        (status, reasons) -> showChange(status, view, form, ItemFormPage.atFields(reasons)));
  }

  private Response showChange(
      int status, BusinessView view, FormData form, List<FieldError> errors) {
    BusinessView.Item item = item(view);
    if (!view.mayChange(item)) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        "meetings/business/form.vm",
        layout(view, "Change the item").failing(!errors.isEmpty()),
        new ItemFormPage(
            caption(view),
            "Change the item",
            itemUrl(view, item),
            ItemFormPage.kinds(view.rules(), form),
            item.about().isPresent() ? List.of() : ItemFormPage.parts(view, form),
            false,
            form,
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }

  @GET
  @Path("motion")
  public Response motionForm() {
    return showMotion(200, open(), FormData.empty(), false, List.of());
  }

  /** Shows the result for checking, and then records it. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @HasPreview
  @Path("motion")
  public Response motion(FormData form) {
    BusinessView view = open();
    MotionForm motion = new MotionForm(view, item(view), form);
    List<FieldError> errors = motion.validate();
    FormStage stage = FormStage.of(form, errors);
    if (stage != FormStage.SEND) {
      return showMotion(errors.isEmpty() ? 200 : 422, view, form, stage == FormStage.CHECK, errors);
    }
    if (!CommandOptionFields.hasVersionTag(form)) {
      return showMotion(428, view, form, false, List.of(CommandOptionFields.missingVersionError()));
    }
    return execute(
        view,
        motion.command(),
        atMeeting(view, form),
        itemUrl(view, item(view)),
        FlashMessage.MOTION,
        (status, reasons) ->
            showMotion(
                status, open(), form, false, errors(reasons, "wording", "votes", "carried")));
  }

  private Response showMotion(
      int status, BusinessView view, FormData form, boolean check, List<FieldError> errors) {
    if (!view.records()) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        check ? "meetings/business/check.vm" : "meetings/business/motion.vm",
        layout(view, "Record a motion").failing(!errors.isEmpty()),
        new MotionForm(view, item(view), form).page(errors));
  }

  @GET
  @Path("action")
  public Response actionForm() {
    return showAction(200, open(), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("action")
  public Response action(FormData form) {
    BusinessView view = open();
    List<FieldError> errors = ItemActionPage.validate(form);
    return errors.isEmpty()
        ? execute(
            view,
            ItemActionPage.command(id, form),
            CommandOptionFields.options(form),
            itemUrl(view, item(view)),
            FlashMessage.ACTION_ADDED,
            (status, reasons) -> showAction(status, view, form, errors(reasons, "by")))
        : showAction(422, view, form, errors);
  }

  private Response showAction(
      int status, BusinessView view, FormData form, List<FieldError> errors) {
    if (!view.clerks()) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        "meetings/business/action.vm",
        layout(view, "Add an action").failing(!errors.isEmpty()),
        ItemActionPage.of(
            view, item(view), businessService.actionOwners(view.caller().user()), form, errors));
  }

  private BusinessView.Item item(BusinessView view) {
    return view.item(id).orElseThrow(NotFoundException::new);
  }
}
