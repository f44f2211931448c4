package org.candour.web.common.disclosure;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.DisclosureCommand;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The business unit's list of shared text that may identify a person. */
@Path("p/{partnership}/text-to-check")
public class ReferredTextController extends AbstractPageController {
  private static final String TITLE = "Shared text to check";

  @Inject ReferredTextService referredTextService;

  /** View model of the list. */
  public record ListPage(String base, List<ReferredText> texts) {
    public String day(ReferredText text) {
      return LondonTime.format(text.day());
    }

    /** Returns the page that shows the text. */
    public String source(ReferredText text) {
      if (text.record().isPresent()) {
        return base
            + Urls.of(
                "cases", text.record().get(), "history", Long.toString(text.task().sequence()));
      }
      return base
          + text.meeting()
              .map(id -> Urls.of("meetings", text.task().body(), id))
              .orElse("/meetings");
    }

    /** Returns the page of the case or referral that it matches. */
    public String matched(ReferredText text) {
      return base
          + Urls.of(text.matched().referral() ? "referrals" : "cases", text.matched().reference());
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
  public Response list() {
    return flow(caller()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response confirm(FormData data) {
    DisclosureCommand.ConfirmMatches command =
        new DisclosureCommand.ConfirmMatches(data.text("item"), data.text("reason"));
    return flow(caller())
        .submit(
            data,
            options -> referredTextService.confirm(user(), command, options),
            Urls.of("p", partnership, "text-to-check"),
            FlashMessage.RECORDED);
  }

  private FormFlow flow(Caller caller) {
    Page layout = Page.of(caller, MenuSection.WORK, TITLE);
    return FormFlow.of("disclosure/list.vm", layout, form -> listPage());
  }

  private ListPage listPage() {
    return new ListPage(Urls.of("p", partnership), found(referredTextService.list(user())));
  }
}
