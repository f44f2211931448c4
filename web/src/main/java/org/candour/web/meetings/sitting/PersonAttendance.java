package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.journal.AttendanceEvent.Departed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.web.meetings.sitting.AttendanceForm.Change;

/** What is recorded of one person at a meeting, and the commands that take a mistake back. */
record PersonAttendance(MeetingView view, PersonId person) {

  /** Returns the person's last arrival, even if it was withdrawn. */
  Optional<Arrived> lastArrival() {
    return lastArrival(inOrder(view.standingHistory()))
        .or(() -> lastArrival(lastWithdrawn()))
        .map(entry -> (Arrived) entry.event());
  }

  /** Whether the person is absent now, but was once recorded as present. */
  boolean canBeRestored() {
    return Roll.findPresent(view, person).isEmpty() && lastArrival().isPresent();
  }

  /** Withdraws everything, earliest first, which is how {@link #lastWithdrawn} finds it again. */
  List<Change> withdraw(String field) {
    return inOrder(view.standingHistory()).stream().map(entry -> withdrawal(entry, field)).toList();
  }

  /**
   * Undoes the person's last departure, or else records again what was last withdrawn, at its
   * original times. An absence from which they came back is kept.
   *
   * @param as how they attended since their last arrival
   */
  List<Change> restore(AttendanceCommand.Arrive as, String field) {
    List<JournalEntry> standing = moves(inOrder(view.standingHistory()));
    boolean arrivalStands = lastArrival(standing).isPresent();
    List<JournalEntry> withdrawn = arrivalStands ? List.of() : moves(lastWithdrawn());
    List<JournalEntry> all = inOrder(Stream.concat(standing.stream(), withdrawn.stream()));
    JournalEntry last = lastArrival(all).orElseThrow();
    int end = all.indexOf(last) + 1;

    List<Change> changes = new ArrayList<>();
    all.subList(end, all.size()).stream()
        .filter(standing::contains)
        .forEach(departure -> changes.add(withdrawal(departure, field)));
    if (arrivalStands) {
      if (!matches(last, as)) {
        changes.add(report(new AttendanceCommand.ChangeAttendance(as), time(last), field));
      }
      return changes;
    }
    boolean present = false;
    for (JournalEntry move : all.subList(0, end)) {
      if (move.event() instanceof Arrived arrived) {
        var again =
            new AttendanceCommand.Arrive(person, arrived.as(), arrived.mode(), arrived.seat());
        if (!present) {
          changes.add(report(move.equals(last) ? as : again, time(move), field));
        }
      } else if (present && withdrawn.contains(move)) {
        changes.add(report(new AttendanceCommand.Depart(person), time(move), field));
      }
      present = move.event() instanceof Arrived;
    }
    changes.addAll(restoreChair(field));
    return changes;
  }

  /** Makes the person present from the start, in place of their later arrivals and departures. */
  List<Change> fromStart(AttendanceCommand.Arrive as, String field) {
    EventTime start = view.status().startsAt();
    List<JournalEntry> moves = moves(inOrder(view.standingHistory()));
    List<JournalEntry> later =
        moves.stream().filter(move -> time(move).start().isAfter(start.last())).toList();
    Optional<JournalEntry> already =
        moves.stream()
            .filter(move -> !later.contains(move))
            .reduce((earlier, next) -> next)
            .filter(move -> move.event() instanceof Arrived);

    List<Change> changes = new ArrayList<>();
    if (already.isEmpty()) {
      changes.add(report(as, start, field));
    } else if (!matches(already.get(), as)) {
      changes.add(report(new AttendanceCommand.ChangeAttendance(as), start, field));
    }
    later.forEach(move -> changes.add(withdrawal(move, field)));
    if (lastArrival(moves).isEmpty()) {
      changes.addAll(restoreChair(field));
    }
    return changes;
  }

  /** Gives the person the chair from their arrival, in place of anyone who took it since. */
  List<Change> chairFromStart(String field) {
    EventTime from = view.timeOfCorrection(person, false);
    return Stream.concat(
            Stream.of(report(new AttendanceCommand.TakeChair(person), from, field)),
            view.standingHistory()
                .filter(entry -> entry.event() instanceof ChairTaken)
                .filter(turn -> !time(turn).start().isBefore(from.start()))
                .map(turn -> withdrawal(turn, field)))
        .toList();
  }

  /** A turn in the chair comes back with its holder, unless another chair was recorded since. */
  private List<Change> restoreChair(String field) {
    long latestTurn =
        view.standingHistory()
            .filter(entry -> entry.event() instanceof ChairTaken)
            .mapToLong(JournalEntry::sequence)
            .max()
            .orElse(0);
    Map<Long, Long> withdrawals = view.withdrawals();
    return lastWithdrawn().stream()
        .filter(entry -> entry.event() instanceof ChairTaken)
        .filter(turn -> withdrawals.getOrDefault(turn.sequence(), 0L) > latestTurn)
        .map(turn -> report(new AttendanceCommand.TakeChair(person), notBeforeStart(turn), field))
        .toList();
  }

  private EventTime notBeforeStart(JournalEntry entry) {
    EventTime start = view.status().startsAt();
    return time(entry).start().isBefore(start.start()) ? start : time(entry);
  }

  /**
   * Returns what was withdrawn with or after the person's earliest arrival, among the withdrawals
   * since anything was last recorded of them.
   */
  private List<JournalEntry> lastWithdrawn() {
    Map<Long, Long> withdrawals = view.withdrawals();
    List<JournalEntry> all = inOrder(view.history().stream());
    long latest = all.stream().mapToLong(JournalEntry::sequence).max().orElse(0);
    long since =
        all.stream()
            .filter(entry -> entry.event() instanceof Arrived)
            .mapToLong(entry -> withdrawals.getOrDefault(entry.sequence(), 0L))
            .filter(withdrawal -> withdrawal > latest)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return all.stream()
        .filter(entry -> withdrawals.getOrDefault(entry.sequence(), 0L) >= since)
        .toList();
  }

  /** Selects the person's attendance, in the order in which it happened. */
  private List<JournalEntry> inOrder(Stream<JournalEntry> entries) {
    return entries
        .filter(JournalEntry::effective)
        .filter(entry -> entry.event() instanceof AttendanceEvent e && e.person().equals(person))
        .sorted(
            Comparator.comparing((JournalEntry entry) -> time(entry).start())
                .thenComparingLong(JournalEntry::sequence))
        .toList();
  }

  private static List<JournalEntry> moves(List<JournalEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.event() instanceof Arrived || entry.event() instanceof Departed)
        .toList();
  }

  private static Optional<JournalEntry> lastArrival(List<JournalEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.event() instanceof Arrived)
        .reduce((earlier, later) -> later);
  }

  private static boolean matches(JournalEntry entry, AttendanceCommand.Arrive wanted) {
    return entry.event() instanceof Arrived arrived
        && arrived.mode() == wanted.mode()
        && arrived.as() == wanted.as();
  }

  private static EventTime time(JournalEntry entry) {
    return entry.metadata().happened();
  }

  private static Change report(AttendanceCommand command, EventTime time, String field) {
    return new Change(command, CommandOptions.now().reportedAt(time), field);
  }

  private static Change withdrawal(JournalEntry entry, String field) {
    return new Change(
        new AttendanceCommand.CorrectAttendance(entry.sequence()), CommandOptions.now(), field);
  }
}
