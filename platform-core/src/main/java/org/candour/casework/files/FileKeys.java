package org.candour.casework.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.SecretKey;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Derives the per-partnership keys that wrap each file's key. They come from one master secret held
 * outside the database.
 */
public record FileKeys(Octets secret) {
  /** The minimum length of the secret, in bytes. */
  public static final int SHORTEST = 32;

  public FileKeys {
    if (secret.length() < SHORTEST) {
      throw new IllegalArgumentException("the secret for files is too short");
    }
  }

  /** Loads the Base64-encoded secret from a file. */
  public static FileKeys read(Path file) throws IOException {
    return new FileKeys(Octets.of(Base64.getMimeDecoder().decode(Files.readAllBytes(file))));
  }

  /** Returns a partnership's key. */
  public SecretKey of(PartnershipId p) {
    return new PartnershipKeys(secret).of(p, "files");
  }

  /** Returns whether these keys can unwrap a file's stored key. */
  public boolean opens(PartnershipId p, String file, Octets sealedKey) {
    try {
      FileSeal.of(file, sealedKey, of(p));
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
