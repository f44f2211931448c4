package org.candour.web.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.command.Outcome;
import org.candour.application.command.TenantUser;
import org.candour.application.packs.PackListView;
import org.candour.application.packs.PackService;
import org.candour.application.packs.PackTarget;
import org.candour.application.packs.PackView;
import org.candour.domain.rule.Reason;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** The request handling shared by meeting packs and review packs. */
@RequestScoped
public class PackPageHandler {
  @Inject PackService desk;
  @Inject PageResponses pages;

  Response list(TenantUser who, PackTarget of) {
    return list(200, desk.list(who, of).orElseThrow(NotFoundException::new), List.of());
  }

  private Response list(int status, PackListView view, List<Reason> against) {
    PackPageLayout frame =
        PackPageLayout.of(view.caller(), view.of(), view.inCase(), view.atMeeting(), "Packs");
    return frame.declare().isEmpty()
        ? pages.show(status, "packs/packs.vm", frame.page(), PacksPage.of(view, frame, against))
        : PageResponses.redirectTo(frame.declare());
  }

  /** Starts building a pack and redirects to it. */
  Response make(TenantUser who, PackTarget of) {
    Outcome<PackListView> outcome = desk.make(who, of);
    return OutcomePage.of(
        outcome,
        done ->
            PageResponses.redirectTo(
                PackPageLayout.of(done.caller(), of, done.inCase(), done.atMeeting(), "").address()
                    + "/"
                    + done.packs().size()),
        (status, reasons) ->
            list(status, desk.list(who, of).orElseThrow(NotFoundException::new), reasons));
  }

  Response show(
      TenantUser who, PackTarget of, int number, @Nullable String done, boolean progress) {
    PackView view = desk.view(who, of, number).orElseThrow(NotFoundException::new);
    PackPageLayout frame = frame(view);
    return frame.declare().isEmpty()
        ? pages.show(
            "packs/pack.vm",
            frame.page().withBanner(FlashMessage.textFor(done)),
            PackPage.of(view, frame, progress))
        : PageResponses.redirectTo(frame.declare());
  }

  private static PackPageLayout frame(PackView view) {
    return PackPageLayout.of(
        view.caller(), view.of(), view.inCase(), view.atMeeting(), PacksPage.name(view.number()));
  }

  /** Requests the PDF, or saves a private note on a section. */
  Response act(TenantUser who, PackTarget of, int number, FormData formData) {
    boolean note = formData.is("do", "note");
    if (formData.text("note").replace("\r\n", "\n").length() > PackService.MAX_NOTE_LENGTH) {
      throw new BadRequestException(); // The page's field enforces the same limit.
    }
    PackView view =
        (note
                ? desk.note(who, of, number, formData.text("part"), formData.text("note"))
                : desk.requestPdf(who, of, number))
            .orElseThrow(NotFoundException::new);
    String address = frame(view).address() + "/" + number;
    return note
        ? PageResponses.redirectTo(address, FlashMessage.NOTED)
        : PageResponses.redirectTo(address + "?progress=true");
  }
}
