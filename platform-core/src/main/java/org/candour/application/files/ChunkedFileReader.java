package org.candour.application.files;

import java.io.IOException;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadView;

/** Random access to a stored file, with one chunk in memory at a time. */
final class ChunkedFileReader implements RandomAccessRead {
  private final long length;
  private final ChunkSource chunks;
  private byte[] chunk = new byte[0];
  private int number = -1;
  private long position;
  private boolean closed;

  /** Supplies decrypted chunks by number. */
  interface ChunkSource {
    byte[] open(int number) throws IOException;
  }

  ChunkedFileReader(long length, ChunkSource pieces) {
    this.length = length;
    this.chunks = pieces;
  }

  @Override
  public int read() throws IOException {
    byte[] buffer = new byte[1];
    return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    if (isEOF()) {
      return -1;
    }
    int here = (int) (position / UploadReceiver.CHUNK_SIZE);
    if (here != number) {
      chunk = chunks.open(here);
      number = here;
    }
    int first = (int) (position % UploadReceiver.CHUNK_SIZE);
    int read = Math.min(most, chunk.length - first);
    System.arraycopy(chunk, first, into, from, read);
    position += read;
    return read;
  }

  @Override
  public long getPosition() {
    return position;
  }

  @Override
  public void seek(long place) {
    position = place;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public boolean isEOF() {
    return position >= length;
  }

  @Override
  public RandomAccessReadView createView(long from, long most) {
    return new RandomAccessReadView(this, from, most);
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
  }
}
