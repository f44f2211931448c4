package org.candour.casework.store.minutes;

import java.time.Instant;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;

/**
 * What is written in a part of minutes that are not sent.
 *
 * @param number how often it has been written, from 1
 * @param person who wrote it last
 */
public record MinutesTextRow(
    String body,
    String meeting,
    String part,
    int number,
    PersonId person,
    Instant at,
    Octets content) {

  /** The next revision, with another text. */
  public MinutesTextRow revised(Octets text) {
    return new MinutesTextRow(body, meeting, part, number + 1, person, at, text);
  }
}
