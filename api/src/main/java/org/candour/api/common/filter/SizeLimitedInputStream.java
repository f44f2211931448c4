package org.candour.api.common.filter;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Enforces a size limit on a request body as it is read, regardless of its declared length. */
final class SizeLimitedInputStream extends FilterInputStream {
  private final int limit;
  private long read;

  SizeLimitedInputStream(InputStream body, int limit) {
    super(body);
    this.limit = limit;
  }

  @Override
  public int read() throws IOException {
    int nextByte = super.read();
    count(nextByte < 0 ? 0 : 1);
    return nextByte;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int bytesRead = super.read(into, offset, length);
    count(Math.max(bytesRead, 0));
    return bytesRead;
  }

  private void count(int more) {
    read += more;
    if (read > limit) {
      throw BodySizeLimitFilter.tooLarge(limit, in);
    }
  }
}
