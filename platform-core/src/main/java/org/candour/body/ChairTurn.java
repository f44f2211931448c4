package org.candour.body;

import java.util.stream.Stream;

/** A turn in the chair, belonging to either a post or an agency. */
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
  String said(Register register) {
    return (post ? "the " : "") + name(register);
  }

  boolean isOf(Attendee one) {
    return post ? one.posts().contains(id) : one.agency().map(id::equals).orElse(false);
  }

  /** Returns every turn the attendee could take, through their posts or their agency. */
  public static Stream<ChairTurn> of(Attendee one) {
    return Stream.concat(
        one.posts().stream().map(ChairTurn::ofPost),
        one.agency().stream().map(ChairTurn::ofAgency));
  }
}
