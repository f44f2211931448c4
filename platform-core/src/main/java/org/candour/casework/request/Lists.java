package org.candour.casework.request;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.casework.store.ReadKind;
import org.candour.time.When;

/** The rows of list pages. */
public final class Lists {
  private Lists() {}

  /** So many are counted for a page: to count all would take longer with every case. */
  public static final int COUNTED = 1_000;

  /**
   * A page of rows, counted from 1.
   *
   * @param more whether there are more than this total
   */
  public record Page<T>(List<T> rows, int number, int size, long total, boolean more) {
    public Page {
      rows = List.copyOf(rows);
    }

    /** One of which the total is whole. */
    public Page(List<T> rows, int number, int size, long total) {
      this(rows, number, size, total, false);
    }

    /** Page {@code number} of a complete list. */
    public static <T> Page<T> of(List<T> all, int number, int size) {
      return new Page<>(
          all.stream().skip((number - 1L) * size).limit(size).toList(), number, size, all.size());
    }

    /** How many pages there are; at least one. */
    public int pages() {
      return (int) Math.max(1, (total + size - 1) / size);
    }
  }

  /**
   * Cases with the mark by which whoever asks reads on from here.
   *
   * @param more whether there is more to be read at once
   */
  public record Marked<T>(T cases, String mark, boolean more) {}

  /** A partnership that somebody holds something in. */
  public record Membership(String partnership, String name) {}

  /**
   * A case in the list.
   *
   * @param initials of whom it is about; empty while no name is known
   * @param found by what it was found; empty where it was by its reference, or not looked for
   */
  public record CaseRow(
      String reference,
      String title,
      String reviewType,
      String status,
      When received,
      Optional<Instant> nextDue,
      String initials,
      Optional<Found> found) {
    /** Its status in words. */
    public String stands() {
      return status.substring(0, 1).toUpperCase(Locale.UK) + status.substring(1).replace('-', ' ');
    }
  }

  /**
   * Where a search matched a case.
   *
   * @param place the matching entry; 0 for a match elsewhere
   * @param title what matched, in words; empty for a name
   * @param meeting the meeting whose minutes match
   */
  public record Found(
      Source source,
      long place,
      String title,
      Optional<org.candour.casework.store.MeetingRow> meeting) {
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

    /** In an entry. */
    public static Found in(long place, String title) {
      return new Found(Source.ENTRY, place, title, Optional.empty());
    }

    /** In the notes on the case's item in a meeting's minutes. */
    public static Found inMinutes(org.candour.casework.store.MeetingRow meeting, String title) {
      return new Found(Source.MINUTES, 0, "Minutes of the " + title, Optional.of(meeting));
    }

    /** In one of the user's own notes. */
    public static Found inOwnNote() {
      return new Found(Source.NOTE, 0, "Your notes", Optional.empty());
    }
  }

  /**
   * Something due in the work list.
   *
   * @param reference the case; empty for what comes round outside any
   * @param outside the body with which it comes round, when it belongs to no case
   * @param closed why no work is done on its last day; empty where it is a working day
   * @param stands how it stands, in words, where its last day alone does not say it
   * @param nobody that there is nobody to do it, in words; empty where there is somebody
   * @param task what of which case it is; empty for what belongs to none
   */
  public record WorkRow(
      String reference,
      String title,
      String stepName,
      String rule,
      String owesName,
      Instant dueBefore,
      boolean overdue,
      boolean mine,
      Optional<Outside> outside,
      Optional<String> closed,
      Optional<String> stands,
      Optional<String> nobody,
      Optional<Task> task) {
    /** Something that belongs to no known step of a case. */
    public WorkRow(
        String reference,
        String title,
        String stepName,
        String rule,
        String owesName,
        Instant dueBefore,
        boolean overdue,
        boolean mine,
        Optional<Outside> outside,
        Optional<String> closed,
        Optional<String> stands,
        Optional<String> nobody) {
      this(
          reference,
          title,
          stepName,
          rule,
          owesName,
          dueBefore,
          overdue,
          mine,
          outside,
          closed,
          stands,
          nobody,
          Optional.empty());
    }

    /** Something due in a case. */
    public WorkRow(
        String reference,
        String title,
        String stepName,
        String rule,
        String owesName,
        Instant dueBefore,
        boolean overdue,
        boolean mine) {
      this(
          reference,
          title,
          stepName,
          rule,
          owesName,
          dueBefore,
          overdue,
          mine,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /** The same, due on a day that this closes. */
    public WorkRow closed(Optional<String> why) {
      return with(why, stands, nobody, task);
    }

    /** The same, standing so. */
    public WorkRow standing(Optional<String> how) {
      return with(closed, how, nobody, task);
    }

    /** The same, with nobody to do it. */
    public WorkRow nobody(Optional<String> says) {
      return with(closed, stands, says, task);
    }

    /** The same as this step of its case. */
    public WorkRow of(Task its) {
      return with(closed, stands, nobody, Optional.of(its));
    }

    private WorkRow with(
        Optional<String> why, Optional<String> how, Optional<String> says, Optional<Task> its) {
      return new WorkRow(
          reference, title, stepName, rule, owesName, dueBefore, overdue, mine, outside, why, how,
          says, its);
    }
  }

  /**
   * What is to be done of a case.
   *
   * @param review the review; empty for a duty of the case itself, and for what is no step
   * @param step the step, the action or the note, by its id
   * @param initials of whom the case is about; empty while no name is known
   */
  public record Task(Kind kind, Optional<String> review, String step, String initials) {
    /** What it is. */
    public enum Kind {
      STEP,
      /** After a review. */
      ACTION,
      /** Whoever looks set it themself. */
      OWN
    }

    /** A step. */
    public Task(Optional<String> review, String step, String initials) {
      this(Kind.STEP, review, step, initials);
    }
  }

  /**
   * Which part of a work list somebody looks at.
   *
   * @param mine only what whoever asks owes; the counts are then of that too
   * @param due all, what is overdue, or what is due within a week
   */
  public record Wanted(boolean mine, Due due) {
    /** By when it is due. */
    public enum Due {
      ALL,
      OVERDUE,
      WEEK;

      /** As it stands in addresses. */
      public String code() {
        return name().toLowerCase(Locale.ROOT);
      }

      /** Of such a code; all where there is none of it. */
      public static Due of(String code) {
        return Arrays.stream(values())
            .filter(one -> one.code().equals(code))
            .findFirst()
            .orElse(ALL);
      }
    }
  }

  /**
   * Where something comes round that belongs to no case.
   *
   * @param body empty for a duty that stands with none
   * @param duty the duty; empty for a meeting that is to be held
   */
  public record Outside(String body, Optional<String> duty) {}

  /**
   * What nobody carries any more when an appointment ends.
   *
   * @param seats the seats and posts that fall vacant by it, a sentence each
   * @param due what is due and has nobody left to do it, the soonest first
   */
  public record Left(List<String> seats, List<WorkRow> due) {
    public Left {
      seats = List.copyOf(seats);
      due = List.copyOf(due);
    }

    /** Whether others carry on with everything. */
    public boolean isNothing() {
      return seats.isEmpty() && due.isEmpty();
    }
  }

  /**
   * A meeting of a case of which somebody has not said whether its record is right.
   *
   * @param place the entry that rests on it
   * @param waits whether that counts only once it is confirmed
   */
  public record ToConfirm(String reference, long place, Instant recorded, boolean waits) {}

  /**
   * A meeting in the list.
   *
   * @param closed why nobody works on its day; empty where it is a working day
   */
  public record MeetingRow(
      String body,
      String bodyName,
      String meeting,
      When startsAt,
      int items,
      Optional<String> closed) {}

  /**
   * Somebody opened a case, or was refused it.
   *
   * @param name of whoever it was, or that they are not known here
   * @param capacity what they held then, in words; empty when nothing
   * @param part which part of it, in words; empty for the whole
   */
  public record ReadingRow(
      Instant at, String name, String capacity, ReadKind what, String part, boolean refused) {}

  /** The counts on top of the work list. On a page more than {@link #COUNTED} means just that. */
  public record Counts(long openCases, long overdue, long dueThisWeek) {}

  /** A request to open a case that waits for an answer. */
  public record RequestRow(String reference, String name, When asked) {}

  /**
   * The work list of one person.
   *
   * @param requests the requests that wait for the business unit; none for others
   * @param toConfirm the meetings of which they have not said whether the record is right
   * @param toApprove the version of the policy that waits for them to approve it
   */
  public record Work(
      Counts counts,
      Page<WorkRow> due,
      List<MeetingRow> meetings,
      List<RequestRow> requests,
      List<ToConfirm> toConfirm,
      Optional<Integer> toApprove) {
    /** One without a version to approve. */
    public Work(
        Counts counts,
        Page<WorkRow> due,
        List<MeetingRow> meetings,
        List<RequestRow> requests,
        List<ToConfirm> toConfirm) {
      this(counts, due, meetings, requests, toConfirm, Optional.empty());
    }
  }
}
