package org.candour.application.work.home;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.meetings.packs.PackRepository;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.participants.ReviewPanels;

/** Finds the meetings ahead that concern the caller, and what they need for the next one. */
record MeetingsAheadQuery(RequestContext request, AccessScope to) {

  /**
   * Returns every meeting for the business unit and the scrutineer. Others get those of the bodies
   * that they sit on or chair, and those of a review's panel that they are invited to.
   */
  List<ListRows.MeetingRow> until(Instant end) {
    LocalDate today = request.today();
    Owner.ResolutionContext seats = request.seats();
    Map<String, Boolean> member = new HashMap<>();
    return request
        .tx()
        .meetings()
        .between(request.partnership(), to, LondonTime.startOf(today), end)
        .stream()
        .filter(meeting -> !meeting.cancelled())
        .filter(
            meeting ->
                to.everyCase()
                    || member.computeIfAbsent(
                        meeting.body(),
                        body ->
                            Stream.of(new Owner.OfBody(body, body), new Owner.ChairOf(body, body))
                                .anyMatch(role -> role.isHeldBy(request.person(), today, seats)))
                    || isGuestOfPanel(meeting))
        .map(request::listed)
        .toList();
  }

  /** Reads a group's journal only if it is a panel, and the caller may see a case on its agenda. */
  private boolean isGuestOfPanel(MeetingRow meeting) {
    if (meeting.items() == 0
        || request.data().history().versions().stream()
            .flatMap(version -> version.reviews().values().stream())
            .noneMatch(type -> ReviewPanels.isPanelOf(type, meeting.body()))) {
      return false;
    }
    BodyFile file =
        request
            .data()
            .bodyFile(
                meeting.body(),
                request.data().bodyJournal(meeting.body()),
                Optional.of(meeting.meeting()),
                request.now());
    return Engine.assess(file, meeting.meeting(), request.now())
        .filter(status -> new Invitees(file, status).people().contains(request.person()))
        .isPresent();
  }

  HomeView.NextMeeting details(ListRows.MeetingRow meeting) {
    String about = new PackTarget.OfMeeting(meeting.body(), meeting.meeting()).about();
    return new HomeView.NextMeeting(
        meeting,
        request
            .repository(PackRepository.class)
            .of(request.partnership(), Ids.ofBody(meeting.body()), about)
            .stream()
            .anyMatch(pack -> pack.sent().isPresent()),
        toDeclare(meeting));
  }

  private List<String> toDeclare(ListRows.MeetingRow meeting) {
    if (!HomeQuery.requiresDeclarations(request)) {
      return List.of();
    }
    CaseListings listings = request.listings();
    List<CaseRow> agenda =
        request.tx().cases().atMeeting(request.partnership(), meeting.body(), meeting.meeting());
    return listings.of(agenda.stream().map(CaseRow::id).toList()).values().stream()
        .filter(listed -> listings.opens(listed) && listings.awaitsDeclaration(listed))
        .map(CaseListings.Listed::row)
        .sorted(Comparator.comparing(CaseRow::id))
        .map(CaseRow::reference)
        .toList();
  }
}
