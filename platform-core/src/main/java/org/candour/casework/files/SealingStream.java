package org.candour.casework.files;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.candour.casework.store.files.PieceStore;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** An output stream that encrypts and stores its data in chunks, holding one chunk in memory. */
final class SealingStream extends OutputStream {
  private final PartnershipId p;
  private final String id;
  private final FileSeal seal;
  private final PieceStore pieces;
  private final byte[] piece = new byte[Intake.PIECE];
  private int filled;
  private int put;

  SealingStream(PartnershipId p, String id, FileSeal seal, PieceStore pieces) {
    this.p = p;
    this.id = id;
    this.seal = seal;
    this.pieces = pieces;
  }

  /** Returns the number of chunks stored. */
  int put() {
    return put;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    Objects.checkFromIndexSize(from, length, bytes.length);
    int at = from;
    while (at < from + length) {
      if (filled == piece.length) {
        put(false);
      }
      int more = Math.min(piece.length - filled, from + length - at);
      System.arraycopy(bytes, at, piece, filled, more);
      filled += more;
      at += more;
    }
  }

  /** Stores the last chunk, without which the file is invalid. */
  void end() throws IOException {
    put(true);
  }

  private void put(boolean last) throws IOException {
    try {
      pieces.put(p, id, put, Octets.of(seal.seal(put, last, piece, filled)));
    } catch (GeneralSecurityException e) {
      throw new IOException("a file could not be sealed", e);
    }
    put++;
    filled = 0;
  }
}
