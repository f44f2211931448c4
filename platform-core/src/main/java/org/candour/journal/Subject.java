package org.candour.journal;

/**
 * The owner of a journal. Subjects are ordered by id, and a transaction on two journals appends in
 * that order.
 */
public record Subject(Kind kind, String id) implements Comparable<Subject> {
  /** The kinds of journal. */
  public enum Kind {
    CASE,
    BODY,
    PARTNERSHIP
  }

  public static Subject ofCase(String id) {
    return new Subject(Kind.CASE, id);
  }

  public static Subject ofBody(String id) {
    return new Subject(Kind.BODY, id);
  }

  /**
   * Returns the subject of the partnership's own journal, which records people, appointments and
   * audit samples.
   */
  public static Subject ofPartnership(String id) {
    return new Subject(Kind.PARTNERSHIP, id);
  }

  @Override
  public int compareTo(Subject other) {
    return id.compareTo(other.id);
  }
}
