package org.candour.document.text;

import java.io.IOException;
import javax.xml.stream.XMLStreamException;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.candour.document.office.ZipContainer;
import org.candour.document.text.UnreadableFileException.Reason;

/** Runs a reader over a ZIP-based file, and reports a zip bomb as too large. */
final class ZipParts {
  private ZipParts() {}

  interface Reader {
    void read(ZipContainer zip)
        throws IOException, XMLStreamException, InvalidFormatException, UnreadableFileException;
  }

  static void read(byte[] file, Reader reader) throws IOException, UnreadableFileException {
    try (ZipContainer zip = ZipContainer.of(file)) {
      try {
        reader.read(zip);
      } catch (Deadline.LimitReachedException e) {
        throw e;
      } catch (IOException | XMLStreamException | InvalidFormatException | RuntimeException e) {
        throw new UnreadableFileException(zip.exceededLimit() ? Reason.TOO_LARGE : Reason.DAMAGED);
      }
    }
  }
}
