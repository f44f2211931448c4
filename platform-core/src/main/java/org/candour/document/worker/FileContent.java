package org.candour.document.worker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** A file for a worker. It is streamed there, so the service need not hold it in memory. */
public record FileContent(long length, Source source, ReadAttempts attempts) {
  /** Supplies the content, as often as it is asked to. */
  @FunctionalInterface
  public interface Source {
    void writeTo(OutputStream out) throws IOException;
  }

  public static FileContent of(byte[] content) {
    return new FileContent(content.length, out -> out.write(content), ReadAttempts.UNRECORDED);
  }

  /** Returns a file that was taken or made from this one, whose failures count against this one. */
  public FileContent derived(byte[] content) {
    return new FileContent(content.length, out -> out.write(content), attempts);
  }

  public byte[] bytes() throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream(Math.toIntExact(length));
    source.writeTo(content);
    return content.toByteArray();
  }
}
