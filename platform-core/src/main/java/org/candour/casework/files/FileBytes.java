package org.candour.casework.files;

import java.io.IOException;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadView;

/** Random access to a stored file, with one chunk in memory at a time. */
final class FileBytes implements RandomAccessRead {
  private final long length;
  private final Pieces pieces;
  private byte[] piece = new byte[0];
  private int number = -1;
  private long at;
  private boolean closed;

  /** Supplies decrypted chunks by number. */
  interface Pieces {
    byte[] open(int number) throws IOException;
  }

  FileBytes(long length, Pieces pieces) {
    this.length = length;
    this.pieces = pieces;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    if (isEOF()) {
      return -1;
    }
    int here = (int) (at / Intake.PIECE);
    if (here != number) {
      piece = pieces.open(here);
      number = here;
    }
    int first = (int) (at % Intake.PIECE);
    int read = Math.min(most, piece.length - first);
    System.arraycopy(piece, first, into, from, read);
    at += read;
    return read;
  }

  @Override
  public long getPosition() {
    return at;
  }

  @Override
  public void seek(long place) {
    at = place;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public boolean isEOF() {
    return at >= length;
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
