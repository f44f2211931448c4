package org.candour.application.common.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.candour.proof.ByteString;

/**
 * Authenticated encryption with AES-256-GCM and a fresh nonce for each message.
 *
 * <p>The key is held elsewhere, for example derived from a browser's secret. The context is bound
 * in as associated data, so one ciphertext cannot be substituted for another.
 */
public final class AesGcmCipher {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final SecretKey key;
  private final byte[] associatedData;

  private AesGcmCipher(SecretKey key, byte[] associatedData) {
    this.key = key;
    this.associatedData = associatedData;
  }

  /** Creates a cipher whose key is derived from a browser's secret. */
  public static AesGcmCipher of(Secret secret, String purpose, String context) {
    return of(new SecretKeySpec(secret.derive(purpose), "AES"), context);
  }

  public static AesGcmCipher of(SecretKey key, String context) {
    return new AesGcmCipher(key, context.getBytes(StandardCharsets.UTF_8));
  }

  /** Encrypts the bytes and prepends the nonce. */
  public ByteString encrypt(ByteString plain) {
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    try {
      byte[] text = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(plain.array());
      byte[] all = Arrays.copyOf(nonce, nonce.length + text.length);
      System.arraycopy(text, 0, all, nonce.length, text.length);
      return ByteString.of(all);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  /**
   * Decrypts the bytes. Returns empty if the key or context is wrong, or the ciphertext has been
   * altered.
   */
  public Optional<ByteString> decrypt(ByteString encrypted) {
    byte[] all = encrypted.array();
    if (all.length <= NONCE_BYTES) {
      return Optional.empty();
    }
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(all, NONCE_BYTES));
      return Optional.of(ByteString.of(cipher.doFinal(all, NONCE_BYTES, all.length - NONCE_BYTES)));
    } catch (AEADBadTagException authenticationFailure) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(associatedData);
    return cipher;
  }
}
