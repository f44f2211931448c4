package org.candour.web.meetings.packs;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackListView;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.domain.rule.Reason;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Base controller that lists, creates and shows the packs of a meeting or a review. */
public abstract class AbstractPacksController extends AbstractPageController {
  @Inject PackService packs;

  /** The case whose task led here; empty if the user came from the meeting. */
  @QueryParam("case")
  @DefaultValue("")
  String fromCase = "";

  abstract PackTarget target();

  /** Returns the part of the page that sends the pack, if the user may. */
  abstract Optional<SendPackPanel> sending(FormView form);

  @GET
  @Heavy
  public Response list() {
    return listPage(List.of());
  }

  /** Starts building a pack and redirects to it. */
  @POST
  @Heavy
  public Response make() {
    Outcome<PackListView> outcome = packs.make(user(), target());
    if (outcome instanceof Outcome.Done<PackListView> done) {
      PackListView view = done.result();
      return PageResponses.redirectTo(layout(view).address() + "/" + view.packs().size());
    }
    if (outcome instanceof Outcome.Refused<PackListView> refused) {
      return listPage(refused.reasons());
    }
    throw new NotFoundException();
  }

  @GET
  @Path("{number: [0-9]{1,6}}")
  @Heavy
  public Response show(@PathParam("number") int number, @QueryParam("progress") boolean progress) {
    PackView view = found(packs.view(user(), target(), number));
    PackPageLayout layout = layout(view);
    return layout.declareFirst().isEmpty()
        ? PageResponses.show(
            "packs/pack.vm",
            layout.page(),
            PackPage.of(view, layout, progress, isUnsent(view, layout)))
        : PageResponses.redirectTo(
            DeclarationLinks.url(
                view.caller(), layout.declareFirst(), layout.address() + "/" + number));
  }

  private boolean isUnsent(PackView view, PackPageLayout layout) {
    return layout.canSend()
        && target() instanceof PackTarget.OfMeeting meeting
        && packs.status(view.caller().user(), meeting).sent().isEmpty();
  }

  /** Saves a private note or requests the PDF, according to the {@code do} field. */
  @POST
  @Path("{number: [0-9]{1,6}}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Heavy
  public Response act(@PathParam("number") int number, FormData formData) {
    if (formData.text("note").replace("\r\n", "\n").length() > PackService.MAX_NOTE_LENGTH) {
      throw new BadRequestException(); // The page's field enforces the same limit.
    }
    if (formData.is("do", "note")) {
      return noteFlow(number, formData.text("part"))
          .merge(formData, data -> saveNote(number, data));
    }
    PackView view = found(packs.requestPdf(user(), target(), number));
    return PageResponses.redirectTo(layout(view).address() + "/" + number + "?progress=true");
  }

  private FormFlow noteFlow(int number, String part) {
    PackView view = found(packs.view(user(), target(), number));
    PackPageLayout layout = layout(view);

    PackPage page = PackPage.of(view, layout, false, isUnsent(view, layout));
    return FormFlow.of(
            form -> {
              require(layout.declareFirst().isEmpty());
              return new FormPage("packs/pack.vm", layout.page(), page);
            })
        .editing(page.storedNote(part));
  }

  private Response saveNote(int number, FormData data) {
    PackView view =
        found(packs.note(user(), target(), number, data.text("part"), data.text("note")));
    return PageResponses.redirectTo(layout(view).address() + "/" + number, FlashMessage.NOTED);
  }

  /** Shows the list with any refusals, unless the user has to make their declarations first. */
  private Response listPage(List<Reason> refusals) {
    PackListView view = openList();
    PackPageLayout layout = layout(view);
    if (!layout.declareFirst().isEmpty()) {
      return PageResponses.redirectTo(
          DeclarationLinks.url(view.caller(), layout.declareFirst(), layout.address()));
    }
    Optional<String> meetingPack = PacksPage.meetingPack(view);
    if (view.packs().isEmpty() && meetingPack.isPresent()) {
      return PageResponses.redirectTo(meetingPack.get());
    }
    if (refusals.isEmpty()
        && meetingPack.isEmpty()
        && view.packs().size() == 1
        && !view.canCreate()
        && !layout.canSend()) {
      return PageResponses.redirectTo(layout.address() + "/" + view.packs().get(0).number());
    }
    return refusals.isEmpty()
        ? listFlow(view).show(FormData.empty().with("case", fromCase))
        : listFlow(view)
            .reject(
                FormData.empty(),
                refusals.stream().map(reason -> FieldError.of(reason, "")).toList());
  }

  PackListView openList() {
    return found(packs.list(user(), target()));
  }

  FormFlow listFlow(PackListView view) {
    PackPageLayout layout = layout(view);
    return FormFlow.of(
        "packs/packs.vm", layout.page(), form -> PacksPage.of(view, layout, sending(form)));
  }

  private static PackPageLayout layout(PackListView view) {
    return PackPageLayout.of(view.caller(), view.of(), view.inCase(), view.atMeeting(), "Pack");
  }

  private static PackPageLayout layout(PackView view) {
    return PackPageLayout.of(
        view.caller(), view.of(), view.inCase(), view.atMeeting(), PackCover.name(view.number()));
  }
}
