package org.candour.web.meetings;

import org.candour.application.common.request.Caller;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/**
 * The state of a meeting's papers, with what the user does next.
 *
 * @param next the user's next step; its text is empty if there is none
 */
public record PapersPanel(String status, Link next) {
  static PapersPanel of(PackStatus pack, Caller caller, String meetingUrl) {
    String packs = meetingUrl + "/packs";
    boolean prepares = PackService.canCreate(caller);
    boolean onlyPack = pack.packs() == 1;
    if (pack.packs() == 0) {
      return new PapersPanel(
          prepares
              ? "Create the pack once the returns are in."
              : "The pack has not been created yet.",
          prepares ? Link.to("Create the pack", packs) : Link.to("", ""));
    }
    if (prepares && pack.sent().isEmpty()) {
      return new PapersPanel(
          onlyPack
              ? "The pack has not been sent to members yet."
              : "The latest papers have not been sent to members yet.",
          Link.to("Send the pack", packs + "/send"));
    }
    return new PapersPanel(
        prepares
            ? "The pack was marked as sent on " + LondonTime.format(pack.sent().orElseThrow()) + "."
            : "The pack is ready.",
        Link.to("Read the pack", onlyPack ? packs + "/1" : packs));
  }
}
