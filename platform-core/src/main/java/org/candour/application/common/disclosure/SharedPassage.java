package org.candour.application.common.disclosure;

import org.candour.application.common.identifiers.Hit;

/**
 * A text that an entry shares.
 *
 * @param sequence the entry's sequence number
 * @param field the input that it came from
 * @param row its row, if it is part of a table
 */
record SharedPassage(long sequence, String field, int row, String text, SearchScope scope) {
  /** Identifies a match without holding any of its text. The result is stored. */
  int position(Hit hit) {
    return (sequence + "/" + field + "/" + row + "/" + hit.start() + "/" + hit.end()).hashCode();
  }
}
