package org.candour.application.cases.files;

import java.io.InputStream;
import java.util.Optional;

/**
 * An incoming upload.
 *
 * @param name the file name supplied by the client
 * @param content the content, which is read once and never held fully in memory
 * @param replaces the sequence number of the entry for the previous version
 * @param length the declared length in bytes; 0 if unknown
 */
public record IncomingFile(String name, InputStream content, Optional<Long> replaces, long length) {
  /** Creates an upload that replaces no other file. */
  public IncomingFile(String name, InputStream content) {
    this(name, content, Optional.empty());
  }

  /** Creates an upload of unknown length. */
  public IncomingFile(String name, InputStream content, Optional<Long> replaces) {
    this(name, content, replaces, 0);
  }
}
