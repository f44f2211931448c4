package org.candour.web.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Who;
import org.candour.casework.packs.PackDesk;
import org.candour.casework.packs.PackOf;
import org.candour.casework.packs.PackView;
import org.candour.casework.packs.PacksView;
import org.candour.rule.Reason;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Done;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** The request handling shared by meeting packs and review packs. */
@RequestScoped
public class PackPages {
  @Inject PackDesk desk;
  @Inject Pages pages;

  Response list(Who who, PackOf of) {
    return list(200, desk.list(who, of).orElseThrow(NotFoundException::new), List.of());
  }

  private Response list(int status, PacksView view, List<Reason> against) {
    PackFrame frame =
        PackFrame.of(view.caller(), view.of(), view.inCase(), view.atMeeting(), "Packs");
    return frame.declare().isEmpty()
        ? pages.show(status, "packs/packs.vm", frame.page(), PacksPage.of(view, frame, against))
        : Pages.goTo(frame.declare());
  }

  /** Starts building a pack and redirects to it. */
  Response make(Who who, PackOf of) {
    Outcome<PacksView> outcome = desk.make(who, of);
    return OutcomePage.of(
        outcome,
        done ->
            Pages.goTo(
                PackFrame.of(done.caller(), of, done.inCase(), done.atMeeting(), "").address()
                    + "/"
                    + done.packs().size()),
        (status, reasons) ->
            list(status, desk.list(who, of).orElseThrow(NotFoundException::new), reasons));
  }

  Response show(Who who, PackOf of, int number, @Nullable String done, boolean progress) {
    PackView view = desk.view(who, of, number).orElseThrow(NotFoundException::new);
    PackFrame frame = frame(view);
    return frame.declare().isEmpty()
        ? pages.show(
            "packs/pack.vm",
            frame.page().saying(Done.words(done)),
            PackPage.of(view, frame, progress))
        : Pages.goTo(frame.declare());
  }

  private static PackFrame frame(PackView view) {
    return PackFrame.of(
        view.caller(), view.of(), view.inCase(), view.atMeeting(), PacksPage.name(view.number()));
  }

  /** Requests the PDF, or saves a private note on a section. */
  Response act(Who who, PackOf of, int number, Submitted said) {
    boolean note = said.is("do", "note");
    if (said.text("note").replace("\r\n", "\n").length() > PackDesk.LONGEST_NOTE) {
      throw new BadRequestException(); // The page's field enforces the same limit.
    }
    PackView view =
        (note
                ? desk.note(who, of, number, said.text("part"), said.text("note"))
                : desk.ask(who, of, number))
            .orElseThrow(NotFoundException::new);
    String address = frame(view).address() + "/" + number;
    return note ? Pages.goTo(address, Done.NOTED) : Pages.goTo(address + "?progress=true");
  }
}
