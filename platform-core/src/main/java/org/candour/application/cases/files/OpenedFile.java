package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.candour.document.worker.FileContent;

/**
 * A file that a user has been allowed to open, or its {@link CoveredCopy}. Its content is read in
 * chunks when it is written out.
 */
public final class OpenedFile {
  private final FileView view;
  private final FileContent.Source content;
  private final boolean copy;

  OpenedFile(FileView view, EncryptedFile original) {
    this.view = view;
    this.content = original::writeTo;
    this.copy = false;
  }

  OpenedFile(FileView view, CoveredCopy covered) {
    this.view = view.named(view.name() + " (copy).pdf");
    this.content = covered;
    this.copy = true;
  }

  /** Returns the media type of what is written. */
  public String type() {
    return copy ? CoveredCopy.TYPE : view.file().type();
  }

  /** Whether the reader gets the copy in place of the file. */
  public boolean isCopy() {
    return copy;
  }

  /** Returns its length. That of a copy is not known until it is printed. */
  public Optional<Long> length() {
    return copy ? Optional.empty() : Optional.of(view.file().length());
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
    content.writeTo(out);
  }
}
