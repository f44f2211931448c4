package org.candour.web.meetings.packs;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.meetings.MeetingPage;

/**
 * The layout and URLs of the pack pages, below either a meeting or a case.
 *
 * @param address the URL of the pack list
 * @param above the URL of the meeting or case
 * @param declareFirst the reference of the case for which the user must declare before there is
 *     anything to read; empty if there is none
 * @param undeclared the references of the cases whose papers wait for the user's declarations
 * @param canSend whether the user may send the pack to the members of a meeting
 */
record PackPageLayout(
    Page page,
    String address,
    String above,
    String declareFirst,
    List<String> undeclared,
    boolean canSend) {
  static PackPageLayout of(
      Caller caller,
      PackTarget target,
      Optional<CaseView> inCase,
      Optional<MeetingView> atMeeting,
      String title) {
    if (target instanceof PackTarget.OfMeeting ofMeeting) {
      String above = MeetingPage.address(caller, ofMeeting.body(), ofMeeting.meeting());
      MeetingView meeting = atMeeting.orElseThrow();
      List<String> undeclared = meeting.undeclaredCases(caller.user().person());
      // With other cases to read, the page opens and links to the declarations instead.
      boolean nothingToRead =
          !undeclared.isEmpty()
              && undeclared.size()
                  == meeting.cases().values().stream().filter(MeetingView.CaseLabel::opens).count();
      return new PackPageLayout(
          MeetingPage.subpage(caller, meeting, title),
          above + "/packs",
          above,
          nothingToRead ? undeclared.get(0) : "",
          undeclared,
          meeting.canSendPack());
    }
    CaseView view = inCase.orElseThrow();
    String above = CaseHeader.url(caller, view.reference());
    return new PackPageLayout(
        CaseHeader.subpage(view, title),
        above + Urls.of("reviews", ((PackTarget.OfReview) target).review(), "packs"),
        above,
        view.toDeclare().isEmpty() ? "" : view.reference(),
        List.of(),
        false);
  }
}
