package org.candour.web.packs;

import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.packs.PackOf;
import org.candour.casework.request.Caller;
import org.candour.web.cases.CaseHead;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Page;

/**
 * The layout and URLs of the pack pages, below either a meeting or a case.
 *
 * @param address the URL of the pack list
 * @param above the URL of the meeting or case
 * @param declare the URL of the declarations that the user must make first; empty if there are none
 */
record PackFrame(Page page, String address, String above, String declare) {
  static PackFrame of(
      Caller caller,
      PackOf of,
      Optional<CaseView> inCase,
      Optional<MeetingView> atMeeting,
      String title) {
    if (of instanceof PackOf.OfMeeting it) {
      String above = MeetingPage.address(caller, it.body(), it.meeting());
      return new PackFrame(
          MeetingPage.below(caller, atMeeting.orElseThrow(), title), above + "/packs", above, "");
    }
    CaseView view = inCase.orElseThrow();
    String above = CaseHead.address(caller, view.reference());
    return new PackFrame(
        CaseHead.below(view, title),
        above + Addresses.of("reviews", ((PackOf.OfReview) of).review(), "packs"),
        above,
        view.toDeclare().isEmpty() ? "" : above + "/declare");
  }
}
