package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.common.Urls;

/** The arrivals recorded at a meeting, excluding withdrawn ones. */
public record MeetingArrivals(MeetingView view, String address) {

  public record Row(long sequence, String name, String message, String href) {}

  public List<Row> list() {
    return standing()
        .filter(e -> e.event() instanceof Arrived a && at(a))
        .map(e -> row(e, (Arrived) e.event()))
        .toList();
  }

  /**
   * Returns the entries to withdraw if a person never came: their arrivals and turns in the chair.
   */
  public List<Long> entriesOf(PersonId person) {
    return standing()
        .filter(
            e ->
                (e.event() instanceof Arrived a && a.person().equals(person))
                    || (e.event() instanceof AttendanceEvent.ChairTaken turn
                        && turn.person().equals(person)))
        .map(JournalEntry::sequence)
        .toList();
  }

  private Stream<JournalEntry> standing() {
    Set<Long> withdrawn =
        view.history().stream()
            .filter(e -> e.effective() && e.event() instanceof Corrected)
            .map(e -> ((Corrected) e.event()).sequence())
            .collect(Collectors.toSet());
    return view.history().stream().filter(e -> !withdrawn.contains(e.sequence()));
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
