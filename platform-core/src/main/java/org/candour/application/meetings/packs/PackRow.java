package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A pack for a review or meeting.
 *
 * @param subject the id of the case or body
 * @param about the review or meeting
 * @param number 1 for the first pack; later ones are supplements
 * @param layout the page-by-page layout; empty while the pack is being built
 * @param sent when it was first sent to the members of its meeting
 */
public record PackRow(
    String id,
    String subject,
    String about,
    int number,
    PersonId person,
    Instant made,
    Optional<ByteString> layout,
    Optional<Instant> sent) {

  /** Returns the keys of its papers in order, which are none while the pack is being built. */
  Stream<String> keys() {
    return layout.stream()
        .flatMap(laid -> PackLayout.read(laid).slots().stream())
        .map(PackLayout.Slot::key)
        .filter(key -> !PackedPart.isDerived(key));
  }

  /** Returns the page count, which is 0 while the pack is being built. */
  int pages() {
    return layout.map(PackLayout::read).map(PackLayout::pages).orElse(0);
  }
}
