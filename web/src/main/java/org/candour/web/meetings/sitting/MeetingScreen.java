package org.candour.web.meetings.sitting;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.meetings.MeetingPage;

/**
 * A meeting as loaded for its page, with the item that is open.
 *
 * @param business its ordinary business; empty if the user has no part in the body's meetings
 */
public record MeetingScreen(
    MeetingView view,
    Optional<BusinessView> business,
    List<AgendaEntry> agenda,
    Optional<AgendaEntry> open,
    Instant now) {

  /** Opens the item with this id, or else the next one. */
  public static MeetingScreen of(
      MeetingView view, Optional<BusinessView> business, String item, Instant now) {
    List<AgendaEntry> agenda = AgendaEntry.all(view, business);
    Optional<AgendaEntry> open =
        agenda.stream()
            .filter(entry -> entry.id().equals(item))
            .findFirst()
            .or(() -> AgendaEntry.next(agenda));
    return new MeetingScreen(view, business, agenda, open, now);
  }

  MeetingScreen opening(String item) {
    return of(view, business, item, now);
  }

  public Optional<ItemStanding> openCase() {
    return open.flatMap(entry -> view.status().item(entry.id()));
  }

  public Optional<BusinessView.Item> openBusiness() {
    return open.flatMap(entry -> business.flatMap(ordinary -> ordinary.item(entry.id())));
  }

  boolean isOpen(String item) {
    return open.filter(entry -> entry.id().equals(item)).isPresent();
  }

  /** Returns the URL of the page with the same item open. */
  String url() {
    return open.map(AgendaEntry::url).orElse(MeetingPage.address(view));
  }

  /** Whether the attendance table is shown, which it is from the day of the meeting. */
  boolean takesAttendance() {
    return view.canRecordAttendance()
        && !view.caller().closed()
        && !view.status().cancelled()
        && !now.isBefore(LondonTime.startOf(view.status().startsAt().day()));
  }

  ItemSitting sitting() {
    return open.map(this::sitting).orElseGet(() -> ItemSitting.general(view));
  }

  ItemSitting sitting(AgendaEntry entry) {
    return view.status()
        .item(entry.id())
        .map(ItemSitting::of)
        .orElseGet(
            () -> ItemSitting.of(view, business.orElseThrow().item(entry.id()).orElseThrow()));
  }
}
