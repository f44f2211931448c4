package org.candour.application.common.store.reports;

import org.candour.proof.ByteString;

/**
 * A partnership's letterhead. A value that is not set is empty.
 *
 * @param address the postal address, with line breaks
 * @param logo a PNG image
 */
public record LetterheadRow(String address, String telephone, String email, ByteString logo) {

  public static LetterheadRow notSet() {
    return new LetterheadRow("", "", "", ByteString.utf8(""));
  }

  public boolean hasLogo() {
    return logo.length() > 0;
  }
}
