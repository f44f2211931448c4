package org.candour.domain.journal;

/**
 * The owner of a journal. Subjects are ordered by id, and a transaction on two journals appends in
 * that order.
 */
public record JournalSubject(Kind kind, String id) implements Comparable<JournalSubject> {
  /** The kinds of journal. */
  public enum Kind {
    CASE,
    BODY,
    PARTNERSHIP
  }

  public static JournalSubject ofCase(String id) {
    return new JournalSubject(Kind.CASE, id);
  }

  public static JournalSubject ofBody(String id) {
    return new JournalSubject(Kind.BODY, id);
  }

  /**
   * Returns the subject of the partnership's own journal, which records people, appointments and
   * audit samples.
   */
  public static JournalSubject ofPartnership(String id) {
    return new JournalSubject(Kind.PARTNERSHIP, id);
  }

  @Override
  public int compareTo(JournalSubject other) {
    return id.compareTo(other.id);
  }
}
