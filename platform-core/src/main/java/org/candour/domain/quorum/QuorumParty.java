package org.candour.domain.quorum;

import org.candour.domain.body.Attendee;

/**
 * A group or post that a quorum rule requires.
 *
 * @param id the agency, tag or post, depending on {@code kind}
 * @param label the text following "someone from" ("the police"), or a post with its article ("the
 *     co-ordinator")
 */
public record QuorumParty(Kind kind, String id, String label) {

  /** What the id refers to. */
  public enum Kind {
    AGENCY,
    AGENCY_TAG,
    SEAT_TAG,
    POST
  }

  /** Matches a person from this agency. */
  public static QuorumParty agency(String id, String label) {
    return new QuorumParty(Kind.AGENCY, id, label);
  }

  /** Matches a person from any agency that currently has the tag. */
  public static QuorumParty tagged(String tag, String label) {
    return new QuorumParty(Kind.AGENCY_TAG, tag, label);
  }

  /** Matches a person in a seat with the tag. */
  public static QuorumParty seat(String tag, String label) {
    return new QuorumParty(Kind.SEAT_TAG, tag, label);
  }

  /** Matches the holder of a post. */
  public static QuorumParty post(String id, String label) {
    return new QuorumParty(Kind.POST, id, label);
  }

  boolean includes(Attendee attendee) {
    return switch (kind) {
      case AGENCY -> attendee.agency().filter(id::equals).isPresent();
      case AGENCY_TAG -> attendee.agencyTags().contains(id);
      case SEAT_TAG -> attendee.seatTags().contains(id);
      case POST -> attendee.posts().contains(id);
    };
  }

  String requirementText() {
    return kind == Kind.POST ? label : "a representative from " + label;
  }

  String absenceMessage() {
    return kind == Kind.POST
        ? "Not present: " + label + "."
        : "There is no representative from " + label + ".";
  }
}
