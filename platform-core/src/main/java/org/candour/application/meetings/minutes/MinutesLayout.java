package org.candour.application.meetings.minutes;

import java.util.stream.Stream;

/**
 * The wording and order of minutes. They are rebuilt whenever they are read, so the words of a
 * released layout must never change: add another.
 */
public enum MinutesLayout {
  /** A heading for every fact, with business before cases. */
  FIRST(1),
  /** Items have the agenda's numbers, and each decision has a panel. */
  NUMBERED(2),
  /**
   * As before, but a guest who chairs is listed once, a discussion needs no unset quorum, each item
   * says who was there if that changed, an owner comes before their agency, answers have plain
   * labels, the quorum is given in the agenda's order, a departure from the timetable says what
   * happened, and a correction gives only what changed.
   */
  GUEST_CHAIRS(3);

  /** The layout of drafts, and so of minutes that are sent now. */
  public static final MinutesLayout CURRENT = GUEST_CHAIRS;

  private final int number;

  MinutesLayout(int number) {
    this.number = number;
  }

  boolean isBefore(MinutesLayout other) {
    return number < other.number;
  }

  /** Names the owner of an action. */
  String owner(String agency, String person) {
    return isBefore(GUEST_CHAIRS) ? agency + ", " + person : person + " (" + agency + ")";
  }

  /** Returns the number that is stored when minutes are sent. */
  int number() {
    return number;
  }

  static MinutesLayout of(long number) {
    return Stream.of(values())
        .filter(layout -> layout.number == number)
        .findFirst()
        .orElse(CURRENT);
  }
}
