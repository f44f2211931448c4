package org.candour.application.common.store.minutes;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * The text of one section of draft minutes.
 *
 * @param number its version number, from 1
 * @param person the user who last changed it
 */
public record MinutesTextRow(
    String body,
    String meeting,
    String part,
    int number,
    PersonId person,
    Instant at,
    ByteString content) {

  /** The next revision, with another text. */
  public MinutesTextRow revised(ByteString text) {
    return new MinutesTextRow(body, meeting, part, number + 1, person, at, text);
  }
}
