package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** An output stream that encrypts and stores its data in chunks, holding one chunk in memory. */
final class EncryptingChunkStream extends OutputStream {
  private final PartnershipId partnership;
  private final String id;
  private final FileCipher cipher;
  private final ChunkStore chunks;
  private final byte[] chunk = new byte[UploadReceiver.CHUNK_SIZE];
  private int filled;
  private int put;

  EncryptingChunkStream(
      PartnershipId partnership, String id, FileCipher cipher, ChunkStore chunks) {
    this.partnership = partnership;
    this.id = id;
    this.cipher = cipher;
    this.chunks = chunks;
  }

  /** Returns the number of chunks stored. */
  int put() {
    return put;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    Objects.checkFromIndexSize(from, length, bytes.length);
    int at = from;
    while (at < from + length) {
      if (filled == chunk.length) {
        put(false);
      }
      int more = Math.min(chunk.length - filled, from + length - at);
      System.arraycopy(bytes, at, chunk, filled, more);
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
      chunks.put(partnership, id, put, ByteString.of(cipher.encrypt(put, last, chunk, filled)));
    } catch (GeneralSecurityException e) {
      throw new IOException("File encryption failed", e);
    }
    put++;
    filled = 0;
  }
}
