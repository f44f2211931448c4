package org.candour.web.records.privacy;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.request.Caller;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.application.records.privacy.PrivacyNoticeService;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.rule.Sentence;
import org.candour.http.MaxBodySize;
import org.candour.http.PublicUrl;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicFrame;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows members their partnership's privacy notice, and lets the business unit complete it. */
@Path("p/{partnership}/privacy")
public class PrivacyNoticeController extends AbstractPageController {
  private static final Control<Boolean> PUBLISHED = Control.checkbox("published");

  /**
   * The notice with what its editors need.
   *
   * @param edit the URL of the form; empty if the user cannot change the notice
   * @param publicUrl where anyone can read it; empty while it is not public
   */
  public record View(PrivacyNoticePage notice, String edit, String publicUrl) {}

  /** The heading and URLs of the form. */
  public record EditView(String heading, String action, String back) {
    static EditView of(PrivacyNotice notice) {
      PrivacyNoticeLink link = PrivacyNoticeLink.of(notice);
      String verb = notice.isComplete() ? "Change" : "Complete";
      return new EditView(verb + " your privacy notice", link.edit(), link.href());
    }
  }

  @Inject PrivacyNoticeService notices;
  @Inject SessionLimits limits;

  @GET
  public Response read(@QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    PrivacyNotice notice = saved();
    return PageResponses.show(
        "privacy/notice.vm",
        Page.of(caller, MenuSection.SETTINGS, PrivacyNoticePage.TITLE)
            .withBanner(banner(notice, done)),
        new View(
            PrivacyNoticePage.of(notice, CookieRow.all(PublicUrl.fromConfig(), limits)),
            caller.canManageSettings() && !caller.closed() ? url() + "/edit" : "",
            notice.isPublic() ? PublicFrame.privacyOf(partnership) : ""));
  }

  /** After a save, says what a public notice still lacks. */
  static String banner(PrivacyNotice notice, @Nullable String done) {
    String text = FlashMessage.textFor(done);
    boolean saved = text.equals(FlashMessage.PRIVACY_NOTICE_SAVED.text());
    if (!saved || !notice.isPublic() || notice.isComplete()) {
      return text;
    }
    List<String> missing =
        notice.missing().stream().map(detail -> Sentence.uncapitalise(detail.label())).toList();
    return FlashMessage.PRIVACY_NOTICE_INCOMPLETE.text()
        + " Add your "
        + Sentence.and(missing)
        + ".";
  }

  @GET
  @Path("edit")
  public Response form() {
    return flow(saved()).show();
  }

  private static FormData stored(PrivacyNotice notice) {
    FormData stored =
        notice.published() ? FormData.empty().with(PUBLISHED.name(), "yes") : FormData.empty();
    for (PrivacyDetail detail : PrivacyDetail.values()) {
      stored = stored.with(detail.key(), notice.text(detail));
    }
    return stored;
  }

  @POST
  @Path("edit")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData sent) {
    return flow(saved())
        .save(
            sent,
            (data, options) -> notices.save(user(), command(data), options),
            url(),
            FlashMessage.PRIVACY_NOTICE_SAVED);
  }

  private static SavePrivacyNotice command(FormData data) {
    Function<PrivacyDetail, String> text = detail -> control(detail).find(data).orElse("");
    return new SavePrivacyNotice(
        text.apply(PrivacyDetail.CONTROLLER),
        text.apply(PrivacyDetail.OFFICER),
        text.apply(PrivacyDetail.LAWFUL_BASIS),
        text.apply(PrivacyDetail.SHARED_WITH),
        text.apply(PrivacyDetail.FULL_NOTICE),
        PUBLISHED.find(data).isPresent());
  }

  private static Control<String> control(PrivacyDetail detail) {
    return Control.text(detail.key());
  }

  private FormFlow flow(PrivacyNotice notice) {
    Caller caller = caller();
    require(caller.canManageSettings());
    EditView view = EditView.of(notice);
    Page page =
        Page.of(caller, MenuSection.SETTINGS, view.heading())
            .withBreadcrumbs(Link.to(PrivacyNoticePage.TITLE, url()));
    List<Control<?>> controls = new ArrayList<>(List.of(PUBLISHED));
    Stream.of(PrivacyDetail.values()).map(PrivacyNoticeController::control).forEach(controls::add);
    return FormFlow.of("privacy/edit.vm", page, form -> view)
        .controls(controls)
        .editing(stored(notice));
  }

  private PrivacyNotice saved() {
    return found(notices.find(user()));
  }

  private String url() {
    return Urls.of("p", partnership, "privacy");
  }
}
