package org.candour.application.cases.files;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.application.common.store.files.FileRow;
import org.candour.domain.tenancy.PartnershipId;

/** A stored, encrypted file with the cipher that decrypts it. */
record EncryptedFile(PartnershipId partnership, FileRow row, FileCipher cipher, ChunkStore chunks) {

  /** Writes the whole file, with one write call per chunk. */
  void writeTo(OutputStream out) throws IOException {
    for (int number = 0; number < row.chunkCount(); number++) {
      out.write(decryptChunk(number));
    }
  }

  private byte[] decryptChunk(int number) throws IOException {
    try {
      byte[] sealed = chunks.get(partnership, row.id(), number).array();
      return cipher.decrypt(number, number == row.chunkCount() - 1, sealed);
    } catch (GeneralSecurityException e) {
      throw new IOException("Chunk " + number + " of a file failed its integrity check", e);
    }
  }
}
