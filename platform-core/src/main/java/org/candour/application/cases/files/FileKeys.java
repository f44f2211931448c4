package org.candour.application.cases.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.SecretKey;
import org.candour.application.common.crypto.PartnershipKeys;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Derives the per-partnership keys that wrap each file's key. They come from one master secret held
 * outside the database.
 */
public record FileKeys(ByteString secret) {
  /** The minimum length of the secret, in bytes. */
  public static final int MIN_SECRET_LENGTH = 32;

  public FileKeys {
    if (secret.length() < MIN_SECRET_LENGTH) {
      throw new IllegalArgumentException("The file encryption key is too short");
    }
  }

  /** Loads the Base64-encoded secret from a file. */
  public static FileKeys read(Path file) throws IOException {
    return new FileKeys(ByteString.of(Base64.getMimeDecoder().decode(Files.readAllBytes(file))));
  }

  /** Returns a partnership's key. */
  public SecretKey of(PartnershipId partnership) {
    return new PartnershipKeys(secret).of(partnership, "files");
  }

  /** Returns whether these keys can unwrap a file's stored key. */
  public boolean canUnwrap(PartnershipId partnership, String file, ByteString sealedKey) {
    try {
      FileCipher.of(file, sealedKey, of(partnership));
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
