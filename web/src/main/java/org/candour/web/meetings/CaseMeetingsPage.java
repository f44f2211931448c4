package org.candour.web.meetings;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.MeetingBooking;
import org.candour.web.cases.MeetingUrls;

/**
 * View model of a case's Meetings tab.
 *
 * @param bookings the decisions for which the user may book a meeting
 * @param meetings the meetings that have the case on their agenda, the latest first
 * @param specialists the names of the panel's guests today; empty unless the user manages cases
 * @param specialistUrl where the user adds a guest to the case's panel; empty if they cannot
 */
public record CaseMeetingsPage(
    CaseHeader head,
    List<MeetingBooking> bookings,
    List<Meeting> meetings,
    List<String> specialists,
    String specialistUrl) {
  /** A meeting, with the state of its papers while it is still to come. */
  public record Meeting(
      String body, String when, String href, String packUrl, boolean over, PapersPanel papers) {}

  static CaseMeetingsPage of(CaseView view, Function<CaseView.MeetingLink, PackStatus> packs) {
    return new CaseMeetingsPage(
        CaseHeader.of(view, "/meetings"),
        MeetingBooking.all(view),
        // A meeting can have several of the case's items.
        view.meetings().stream()
            .collect(
                Collectors.toMap(
                    CaseView.MeetingLink::meeting,
                    link -> link,
                    (first, later) -> first.concluded() ? later : first,
                    LinkedHashMap::new))
            .values()
            .stream()
            .sorted(
                Comparator.comparing((CaseView.MeetingLink link) -> link.startsAt().start())
                    .reversed())
            .map(link -> meeting(view, link, packs.apply(link)))
            .toList(),
        view.caller().canManageCases() ? specialistsOf(view) : List.of(),
        view.caller().canManageCases() && !ReviewPanels.ableToMeet(view.assessment()).isEmpty()
            ? CaseHeader.url(view) + "/access#specialist"
            : "");
  }

  private static List<String> specialistsOf(CaseView view) {
    return AccessRecord.of(Journal.of(view.history()))
        .panelGuestsOn(LondonTime.dayOf(view.assessment().about()))
        .stream()
        .map(person -> PersonNames.nameOf(view.names(), person, "A former user"))
        .sorted()
        .toList();
  }

  private static Meeting meeting(CaseView view, CaseView.MeetingLink link, PackStatus pack) {
    String href = MeetingPage.address(view.caller(), link.body(), link.meeting());
    return new Meeting(
        link.bodyName(),
        link.startsAt().displayText(link.closed()),
        MeetingUrls.item(view, link),
        MeetingUrls.pack(view, link),
        isOver(view, link),
        PapersPanel.of(pack, view.caller(), href));
  }

  private static boolean isOver(CaseView view, CaseView.MeetingLink link) {
    return !view.assessment().about().isBefore(LondonTime.endOf(link.startsAt().day()));
  }
}
