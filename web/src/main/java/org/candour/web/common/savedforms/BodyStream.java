package org.candour.web.common.savedforms;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Presents a stream as the body of a request. */
final class BodyStream extends ServletInputStream {
  private final InputStream content;
  private boolean finished;

  BodyStream(InputStream content) {
    this.content = content;
  }

  @Override
  public int read() throws IOException {
    return noted(content.read());
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    return noted(content.read(bytes, offset, length));
  }

  private int noted(int result) {
    finished = result < 0;
    return result;
  }

  @Override
  public boolean isFinished() {
    return finished;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void setReadListener(ReadListener listener) {
    throw new IllegalStateException("Forms are read synchronously");
  }
}
