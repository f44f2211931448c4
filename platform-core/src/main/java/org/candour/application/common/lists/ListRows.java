package org.candour.application.common.lists;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.domain.time.EventTime;

/** The row types of the list pages. */
public final class ListRows {
  private ListRows() {}

  /** The cap on counts shown on a page. An exact count would get slower with every case. */
  public static final int COUNT_CAP = 1_000;

  /**
   * A page of rows, numbered from 1.
   *
   * @param more whether the total is capped and more rows exist
   */
  public record Page<T>(List<T> rows, int number, int size, long total, boolean more) {
    public Page {
      rows = List.copyOf(rows);
    }

    /** Creates a page with an exact total. */
    public Page(List<T> rows, int number, int size, long total) {
      this(rows, number, size, total, false);
    }

    /** Page {@code number} of a complete list. */
    public static <T> Page<T> of(List<T> all, int number, int size) {
      return new Page<>(
          all.stream().skip((number - 1L) * size).limit(size).toList(), number, size, all.size());
    }

    /** Returns the number of pages, at least one. */
    public int pages() {
      return (int) Math.max(1, (total + size - 1) / size);
    }
  }

  /**
   * Cases with the cursor from which the client continues reading.
   *
   * @param more whether more results are available immediately
   */
  public record WithCursor<T>(T cases, String mark, boolean more) {}

  /** A partnership in which a user has a role. */
  public record Membership(String partnership, String name) {}

  /**
   * A row in the case list.
   *
   * @param reviewName what the user calls its review of that type
   * @param takenOn whether its referral joined another case, which has the status of a mistake
   * @param initials the initials of the case's subject; empty while no name is known
   * @param subject the subject's name for the business unit, otherwise the initials
   * @param overdueFrom its earliest missed deadline; a target date is never one
   * @param reviews the progress of the reviews that the user may see
   * @param found what matched the search; empty for a match by reference or if there was no search
   */
  public record CaseRow(
      String reference,
      String title,
      String reviewType,
      String reviewName,
      String status,
      boolean takenOn,
      EventTime received,
      Optional<Instant> nextDue,
      Optional<Instant> overdueFrom,
      String initials,
      String subject,
      List<ReviewLine> reviews,
      Optional<Found> found) {
    /** Whether it was opened by mistake or passed on, so that its reviews' stages would mislead. */
    public boolean wasClosedEarly() {
      return status.equals(JournalWriter.MISTAKE) || wasPassedOn();
    }

    /** Returns words such as " (closed: opened by mistake)" for a case that was closed early. */
    public String closureNote() {
      return wasClosedEarly() ? " (closed: " + statusLabel().toLowerCase(Locale.UK) + ")" : "";
    }

    /** Returns the date that a list shows: a missed deadline comes before an older target. */
    public Optional<Instant> listedDue() {
      return overdueFrom.or(() -> nextDue);
    }

    public boolean wasPassedOn() {
      return status.equals(JournalWriter.PASSED_ON);
    }

    /** Returns the status formatted for display. */
    public String statusLabel() {
      if (wasPassedOn()) {
        return "Passed to another area";
      }
      if (takenOn) {
        // Its referrer must not learn that there is another case.
        return "Taken on by the business unit";
      }
      return status.substring(0, 1).toUpperCase(Locale.UK) + status.substring(1).replace('-', ' ');
    }
  }

  /** The progress of one review in the case list. */
  public record ReviewLine(String typeName, ReviewProgressRow progress) {}

  /**
   * Where a search matched a case.
   *
   * @param sequence the matching entry; 0 for a match elsewhere
   * @param title what matched, in words; empty for a name
   * @param meeting the meeting whose minutes match
   */
  public record Found(
      Source source,
      long sequence,
      String title,
      Optional<org.candour.application.common.store.MeetingRow> meeting) {
    /** The kinds of text that are searched. */
    public enum Source {
      NAME,
      ENTRY,
      MINUTES,
      NOTE
    }

    /** In the name of the person whom the case is about. */
    public static Found byName() {
      return new Found(Source.NAME, 0, "", Optional.empty());
    }

    /** In the name or date of birth of a relative. */
    public static Found byRelative() {
      return new Found(Source.NAME, 0, "Family or household member", Optional.empty());
    }

    /** In an entry. */
    public static Found in(long sequence, String title) {
      return new Found(Source.ENTRY, sequence, title, Optional.empty());
    }

    /** In the notes on the case's item in a meeting's minutes. */
    public static Found inMinutes(
        org.candour.application.common.store.MeetingRow meeting, String title) {
      return new Found(Source.MINUTES, 0, "Minutes of the " + title, Optional.of(meeting));
    }

    /** In one of the user's own notes. */
    public static Found inOwnNote() {
      return new Found(Source.NOTE, 0, "Your notes", Optional.empty());
    }
  }

  /**
   * A filter on the work list.
   *
   * @param mine whether to show and count only the caller's own work
   * @param due all items, overdue items or those due within a week
   */
  public record WorkFilter(boolean mine, Due due) {

    /** Describes it for the name of a file. */
    public List<String> labels() {
      String whose = mine ? "Mine" : "Everyone’s";
      return switch (due) {
        case ALL -> List.of(whose);
        case OVERDUE -> List.of(whose, "Overdue");
        case WEEK -> List.of(whose, "Due this week");
      };
    }

    /** A filter on the due date. */
    public enum Due {
      ALL,
      OVERDUE,
      WEEK;

      /** Returns the value used in URLs. */
      public String code() {
        return name().toLowerCase(Locale.ROOT);
      }

      /** Parses a code, defaulting to {@code ALL}. */
      public static Due of(String code) {
        return Arrays.stream(values())
            .filter(due -> due.code().equals(code))
            .findFirst()
            .orElse(ALL);
      }
    }
  }

  /**
   * Identifies recurring work that belongs to no case.
   *
   * @param body the body id; empty for a duty that belongs to no body
   * @param duty the duty; empty for a required meeting
   */
  public record Outside(String body, Optional<String> duty) {}

  /**
   * What is left without a holder when an appointment ends.
   *
   * @param seats one sentence for each seat or post that falls vacant
   * @param due the deadlines that become unassigned, earliest first
   */
  public record LeftVacant(List<String> seats, List<ListedTask> due) {
    public LeftVacant {
      seats = List.copyOf(seats);
      due = List.copyOf(due);
    }

    /** Returns whether everything is still covered by others. */
    public boolean isEmpty() {
      return seats.isEmpty() && due.isEmpty();
    }
  }

  /**
   * A meeting record in a case that the user has not yet confirmed.
   *
   * @param sequence the sequence number of the entry that depends on the meeting
   * @param waits whether that entry takes effect only once confirmed
   */
  public record ToConfirm(String reference, long sequence, Instant recorded, boolean waits) {}

  /**
   * A row in the meeting list.
   *
   * @param closed the reason the meeting day is not a working day; empty if it is one
   */
  public record MeetingRow(
      String body,
      String bodyName,
      String meeting,
      EventTime startsAt,
      int items,
      Optional<String> closed) {}

  /**
   * An access log entry: a user opened a case or was refused access.
   *
   * @param name the user's name, or a placeholder if they are unknown in the partnership
   * @param capacity their roles at the time; empty if they had none
   * @param part a description of the part accessed; empty for the whole case
   */
  public record AccessLogRow(
      Instant at, String name, String capacity, ReadKind kind, String part, boolean refused) {}

  /**
   * The counts at the top of the work list. On a page, a value above {@link #COUNT_CAP} means only
   * that the cap was exceeded.
   */
  public record Counts(long openCases, long overdue, long dueThisWeek) {}

  /** A page of dated tasks, with counts that are capped as in {@link Counts}. */
  public record Tasks(long overdue, long dueThisWeek, Page<ListedTask> due) {}

  /** A pending request for access to a case. */
  public record RequestRow(String reference, String name, EventTime asked, String subject) {}

  /**
   * One user's work list.
   *
   * @param requests the access requests that await the business unit; empty for other users
   * @param toConfirm the meeting records that the user has not yet confirmed
   */
  public record Work(
      Counts counts,
      Page<ListedTask> due,
      List<MeetingRow> meetings,
      List<RequestRow> requests,
      List<ToConfirm> toConfirm) {}
}
