package org.candour.application.meetings.packs;

/** The review or meeting that a pack is for. */
public sealed interface PackTarget {
  /** A review of a case. */
  record OfReview(String reference, String review) implements PackTarget {}

  /** A meeting of a body, with everything on its agenda. */
  record OfMeeting(String body, String meeting) implements PackTarget {}

  /** Returns the key that identifies the target within its subject in a pack row. */
  default String about() {
    return this instanceof OfMeeting ofMeeting
        ? ofMeeting.body() + "/" + ofMeeting.meeting()
        : ((OfReview) this).review();
  }

  /**
   * Returns the target of a row: a meeting, or else a review of the case with the given reference.
   */
  static PackTarget of(PackRow row, String reference) {
    int slash = row.about().lastIndexOf('/');
    return slash < 0
        ? new OfReview(reference, row.about())
        : new OfMeeting(row.about().substring(0, slash), row.about().substring(slash + 1));
  }
}
