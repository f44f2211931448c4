package org.candour.domain.body;

import java.util.stream.Stream;
import org.candour.domain.storage.Stored;

/** A turn in the chair, belonging to either a post or an agency. */
@Stored
public record ChairTurn(boolean post, String id) {
  public static ChairTurn ofAgency(String agency) {
    return new ChairTurn(false, agency);
  }

  public static ChairTurn ofPost(String post) {
    return new ChairTurn(true, post);
  }

  String name(Register register) {
    return post ? register.postName(id) : register.agencyName(id);
  }

  /**
   * Returns the name for use in a sentence: "the Chief Nurse" for a post, "Northshire Council" for
   * an agency.
   */
  String nameInSentence(Register register) {
    return (post ? "the " : "") + name(register);
  }

  boolean belongsTo(Attendee attendee) {
    return post ? attendee.posts().contains(id) : attendee.agency().map(id::equals).orElse(false);
  }

  /** Returns every turn the attendee could take, through their posts or their agency. */
  public static Stream<ChairTurn> of(Attendee attendee) {
    return Stream.concat(
        attendee.posts().stream().map(ChairTurn::ofPost),
        attendee.agency().stream().map(ChairTurn::ofAgency));
  }
}
