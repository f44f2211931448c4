package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.common.Urls;

/** The arrivals recorded at a meeting, excluding withdrawn ones. */
public record MeetingArrivals(MeetingView view, String address) {

  public record Row(long sequence, String name, String message, String href) {}

  public List<Row> list() {
    return view.standingHistory()
        .filter(e -> e.event() instanceof Arrived a && at(a))
        .map(e -> row(e, (Arrived) e.event()))
        .toList();
  }

  Optional<Row> find(long sequence) {
    return list().stream().filter(r -> r.sequence() == sequence).findFirst();
  }

  public static String label(AttendanceClass attendanceClass) {
    return switch (attendanceClass) {
      case MEMBER -> "Member";
      case DEPUTY -> "Deputy";
      case IN_ATTENDANCE -> "In attendance";
      case INVITEE -> "Invited";
      case PRESENTER -> "Presenting";
    };
  }

  private boolean at(Arrived arrived) {
    return arrived.meeting().equals(view.status().meeting());
  }

  private Row row(JournalEntry entry, Arrived arrived) {

    return new Row(
        entry.sequence(),
        PersonNames.nameOf(view.names(), arrived.person()),
        label(arrived.as()) + ", arrived " + entry.metadata().happened().displayText(),
        address + Urls.of("arrivals", Long.toString(entry.sequence()), "withdraw"));
  }

  /** Returns the cases with a decision that depends on the attendance. */
  List<String> decidedCases() {
    return view.status().items().stream()
        .filter(i -> i.concluded().isPresent() && !i.isDeferred())
        .map(ItemStanding::caseId)
        .distinct()
        .map(id -> Optional.ofNullable(view.cases().get(id)))
        .flatMap(l -> l.map(MeetingView.CaseLabel::title).stream())
        .toList();
  }
}
