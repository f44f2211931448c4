package org.candour.casework.files;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;
import org.candour.proof.Octets;

/**
 * Rewraps a file's key when its partnership's key changes. The file content is not re-encrypted.
 */
public final class MovedKey {
  private MovedKey() {}

  /**
   * Returns the file's key wrapped with the new partnership key.
   *
   * @throws GeneralSecurityException if it was not wrapped with the given old key
   */
  public static Octets of(String file, Octets sealed, SecretKey before, SecretKey from)
      throws GeneralSecurityException {
    return FileSeal.of(file, sealed, before).sealedKey(from);
  }
}
