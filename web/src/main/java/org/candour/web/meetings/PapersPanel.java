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
  public static PapersPanel of(PackStatus pack, Caller caller, String meetingUrl) {
    String packs = meetingUrl + "/packs";
    boolean prepares = PackService.canCreate(caller);
    if (pack.lateWaiting()) {
      return new PapersPanel(
          "There are late papers that have not been sent yet.",
          Link.to("Send the late papers", packs));
    }
    if (prepares && pack.sent().isEmpty()) {
      return new PapersPanel(
          pack.packs() > 1
              ? "The late papers have not been sent yet."
              : "The pack has not been sent yet.",
          Link.to("Prepare the pack", packs));
    }
    if (pack.packs() == 0) {
      return new PapersPanel("The pack is not ready yet.", Link.to("", ""));
    }
    if (!pack.readable()) {
      return new PapersPanel(
          "The pack has been sent, but its pages are not ready yet.",
          Link.to("Check the pack", packs + "/" + pack.packs()));
    }
    // The business unit goes to the page that also shows any late papers to send.
    return new PapersPanel(
        whenSent(pack),
        Link.to("Read the pack", pack.packs() == 1 && !prepares ? packs + "/1" : packs));
  }

  private static String whenSent(PackStatus pack) {
    return pack.firstSent()
        .map(
            first ->
                "The pack was sent on "
                    + LondonTime.format(first)
                    + "."
                    + pack.sent()
                        .filter(first::isBefore)
                        .map(late -> " Late papers were sent on " + LondonTime.format(late) + ".")
                        .orElse(""))
        .orElse("The pack may change until it is sent.");
  }
}
