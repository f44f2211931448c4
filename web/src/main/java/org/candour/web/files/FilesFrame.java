package org.candour.web.files;

import java.util.List;
import org.candour.casework.cases.CaseView;
import org.candour.casework.files.FilesView;
import org.candour.casework.meetings.MeetingView;
import org.candour.web.cases.CaseHead;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Page;

/** The layout and URLs of the files page, below either a case or a meeting. */
record FilesFrame(Page page, List<CaseHead> heads, String of, String address, String above) {
  private static final String TITLE = "Files";
  private static final String PATH = "/files";

  static FilesFrame of(FilesView view) {
    return view.inCase()
        .map(FilesFrame::of)
        .orElseGet(() -> of(view, view.atMeeting().orElseThrow()));
  }

  private static FilesFrame of(CaseView view) {
    String base = CaseHead.address(view.caller(), view.reference());
    return new FilesFrame(
        CaseHead.below(view, view.title() + ": files"),
        List.of(CaseHead.of(view, PATH)),
        "",
        base + PATH,
        base);
  }

  private static FilesFrame of(FilesView view, MeetingView meeting) {
    String base =
        MeetingPage.address(view.caller(), meeting.standing().body(), meeting.standing().meeting());
    return new FilesFrame(
        MeetingPage.below(view.caller(), meeting, TITLE),
        List.of(),
        meeting.standing().bodyName() + ", " + meeting.standing().startsAt().words(),
        base + PATH,
        base);
  }

  /** Returns the URL for erasing the file that an entry attached. */
  String erase(long place) {
    return heads.isEmpty()
        ? address + Addresses.of("erase", Long.toString(place))
        : above + Addresses.of("history", Long.toString(place), "erase");
  }
}
