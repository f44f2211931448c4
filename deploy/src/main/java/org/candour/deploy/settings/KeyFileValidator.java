package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/**
 * Validates a key file at startup, where a damaged key can be reported more clearly than at first
 * use.
 */
record KeyFileValidator(Path file) {
  private static final String BEGINS = "-----BEGIN PRIVATE KEY-----";
  private static final String ENDS = "-----END PRIVATE KEY-----";

  /** Fails unless the file holds an Ed25519 private key in PKCS #8 PEM format. */
  void requireSigningKey() throws StartupException, IOException {
    String text = text();
    int from = text.indexOf(BEGINS);
    int to = text.indexOf(ENDS);
    try {
      if (from < 0 || to < from) {
        throw new IllegalArgumentException("no PEM private key found");
      }
      byte[] key = Base64.getMimeDecoder().decode(text.substring(from + BEGINS.length(), to));
      KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(key));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw damaged("that signs tree heads", e);
    }
  }

  /** Fails unless the file holds a Base64-encoded secret of at least the given number of bytes. */
  void requireSecret(int bytes) throws StartupException, IOException {
    try {
      if (Base64.getMimeDecoder().decode(text()).length < bytes) {
        throw new IllegalArgumentException("too short");
      }
    } catch (IllegalArgumentException e) {
      throw damaged("that encrypts attachments", e);
    }
  }

  private String text() throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
  }

  private StartupException damaged(String part, Exception cause) {
    return new StartupException(
        "The key " + part + " is damaged: " + file + ". Restore it from your copy and start again.",
        cause);
  }
}
