package org.candour.web.packs;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.MeetingView;
import org.candour.application.packs.PackTarget;
import org.candour.application.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.meetings.MeetingPage;

/**
 * The layout and URLs of the pack pages, below either a meeting or a case.
 *
 * @param address the URL of the pack list
 * @param above the URL of the meeting or case
 * @param declare the URL of the declarations that the user must make first; empty if there are none
 */
record PackPageLayout(Page page, String address, String above, String declare) {
  static PackPageLayout of(
      Caller caller,
      PackTarget of,
      Optional<CaseView> inCase,
      Optional<MeetingView> atMeeting,
      String title) {
    if (of instanceof PackTarget.OfMeeting ofMeeting) {
      String above = MeetingPage.address(caller, ofMeeting.body(), ofMeeting.meeting());
      return new PackPageLayout(
          MeetingPage.subpage(caller, atMeeting.orElseThrow(), title), above + "/packs", above, "");
    }
    CaseView view = inCase.orElseThrow();
    String above = CaseHeader.url(caller, view.reference());
    return new PackPageLayout(
        CaseHeader.subpage(view, title),
        above + Urls.of("reviews", ((PackTarget.OfReview) of).review(), "packs"),
        above,
        view.toDeclare().isEmpty() ? "" : above + "/declare");
  }
}
