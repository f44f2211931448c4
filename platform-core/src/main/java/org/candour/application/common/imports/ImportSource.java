package org.candour.application.common.imports;

import java.util.Locale;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.read.upload.UploadReader;
import org.candour.domain.tenancy.PartnershipId;

/** Reads a file for import. The file is never stored. */
public final class ImportSource {
  public static final int MAX_BYTES = 8 * 1024 * 1024;

  /** The size of a request that carries the largest file in Base64, with the user's choices. */
  public static final int MAX_REQUEST_BYTES = 12 * 1024 * 1024;

  private ImportSource() {}

  public static TableFile read(PartnershipId partnership, byte[] content)
      throws UnreadableTableException {
    if (content.length > MAX_BYTES) {
      throw tooLarge();
    }
    TableFile file = new UploadReader(partnership.value()).tables(content);
    if (file.unreadSheets() > 0) {
      throw new UnreadableTableException(
          String.format(
              Locale.UK,
              "This file has %,d sheets or tables, and the limit is %d.",
              file.sheets().size() + file.unreadSheets(),
              file.sheets().size()),
          "Copy the ones you need into a new file and choose that.");
    }
    if (file.sheets().stream().allMatch(sheet -> sheet.rows().isEmpty())) {
      throw new UnreadableTableException(
          "This file has no table with anything in it.",
          "Put the rows in a table with headings, or choose another file.");
    }
    return file;
  }

  public static UnreadableTableException tooLarge() {
    return new UnreadableTableException(
        "The file must be 8 MB or smaller.",
        "Copy the rows you need into a new file, without pictures, and choose that.");
  }
}
