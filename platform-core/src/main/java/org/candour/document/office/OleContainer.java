package org.candour.document.office;

import java.io.IOException;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Opens the container of an Office 97-2003 file without trusting the size that it declares. */
public final class OleContainer {
  private OleContainer() {}

  public static POIFSFileSystem open(byte[] content) throws IOException {
    return new POIFSFileSystem(new ReadOnlyChannel(new RandomAccessReadBuffer(content)), true);
  }
}
