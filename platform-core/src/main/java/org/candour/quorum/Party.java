package org.candour.quorum;

import org.candour.body.Attendee;

/**
 * A group or post that a quorum rule requires.
 *
 * @param id the agency, tag or post, depending on {@code kind}
 * @param label the text following "someone from" ("the police"), or a post with its article ("the
 *     co-ordinator")
 */
public record Party(Kind kind, String id, String label) {

  /** What the id refers to. */
  public enum Kind {
    AGENCY,
    AGENCY_TAG,
    SEAT_TAG,
    POST
  }

  /** Matches a person from this agency. */
  public static Party agency(String id, String label) {
    return new Party(Kind.AGENCY, id, label);
  }

  /** Matches a person from any agency that currently has the tag. */
  public static Party tagged(String tag, String label) {
    return new Party(Kind.AGENCY_TAG, tag, label);
  }

  /** Matches a person in a seat with the tag. */
  public static Party seat(String tag, String label) {
    return new Party(Kind.SEAT_TAG, tag, label);
  }

  /** Matches the holder of a post. */
  public static Party post(String id, String label) {
    return new Party(Kind.POST, id, label);
  }

  boolean is(Attendee attendee) {
    return switch (kind) {
      case AGENCY -> attendee.agency().filter(id::equals).isPresent();
      case AGENCY_TAG -> attendee.agencyTags().contains(id);
      case SEAT_TAG -> attendee.seatTags().contains(id);
      case POST -> attendee.posts().contains(id);
    };
  }

  String someone() {
    return kind == Kind.POST ? label : "someone from " + label;
  }

  String nobody() {
    return kind == Kind.POST ? "Not here: " + label + "." : "There is no one from " + label + ".";
  }
}
