package org.candour.web.common.disclosure;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DisclosureCommand;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The business unit's list of shared text that may identify a person. */
@Path("p/{partnership}/text-to-check")
@Controller
@RequestScoped
public class ReferredTextController extends AbstractController {
  private static final String TITLE = "Shared text to check";

  @Inject ReferredTextService referredTextService;

  /** View model of the list. */
  public record ListPage(String base, List<ReferredText> texts, ErrorSummary errors) {
    public String day(ReferredText text) {
      return LondonTime.format(text.day());
    }

    /** Returns the page that shows the text. */
    public String source(ReferredText text) {
      if (text.record().isPresent()) {
        return base
            + Urls.of("cases", text.record().get(), "history")
            + "#entry-"
            + text.task().sequence();
      }
      return base
          + text.meeting()
              .map(id -> Urls.of("meetings", text.task().body(), id))
              .orElse("/meetings");
    }

    /** Returns the page on which it is erased. */
    public String erasure(ReferredText text) {
      return base
          + text.record()
              .map(reference -> Urls.of("cases", reference))
              .or(() -> text.meeting().map(id -> Urls.of("meetings", text.task().body(), id)))
              .orElse("/retention")
          + "/erasure";
    }
  }

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    return show(200, caller(), List.of(), done);
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response confirm(FormData form) {
    Caller caller = caller();
    return OutcomePage.of(
        referredTextService.confirm(
            caller.user(),
            new DisclosureCommand.ConfirmMatches(form.text("item"), form.text("reason")),
            CommandOptions.now()),
        id ->
            PageResponses.redirectTo(
                Urls.of("p", partnership, "text-to-check"), FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                caller,
                reasons.stream().map(reason -> FieldError.of(reason, "")).toList(),
                null));
  }

  private Response show(int status, Caller caller, List<FieldError> errors, @Nullable String done) {
    List<ReferredText> texts =
        referredTextService.list(caller.user()).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "disclosure/list.vm",
        Page.of(caller, MenuSection.WORK, TITLE)
            .withBanner(FlashMessage.textFor(done))
            .failing(!errors.isEmpty()),
        new ListPage(Urls.of("p", partnership), texts, ErrorSummary.of(errors)));
  }
}
