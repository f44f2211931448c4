package org.candour.application.cases.files;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;
import org.candour.proof.ByteString;

/**
 * Rewraps a file's key when its partnership's key changes. The file content is not re-encrypted.
 */
public final class FileKeyRewrapper {
  private FileKeyRewrapper() {}

  /**
   * Returns the file's key wrapped with the new partnership key.
   *
   * @throws GeneralSecurityException if it was not wrapped with the given old key
   */
  public static ByteString of(String file, ByteString sealed, SecretKey oldKey, SecretKey newKey)
      throws GeneralSecurityException {
    return FileCipher.of(file, sealed, oldKey).wrappedKey(newKey);
  }
}
