package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A file that a user has been allowed to open. Its content is read in chunks when it is written
 * out.
 */
public final class OpenedFile {
  private final FileView view;
  private final EncryptedFile sealed;

  OpenedFile(FileView view, EncryptedFile sealed) {
    this.view = view;
    this.sealed = sealed;
  }

  /** Returns the file's metadata. */
  public FileView view() {
    return view;
  }

  /**
   * Writes the whole file to the stream.
   *
   * @throws IOException if a chunk is missing or fails its integrity check; the partial output must
   *     then not be presented as the complete file
   */
  public void writeTo(OutputStream out) throws IOException {
    sealed.writeTo(out);
  }
}
