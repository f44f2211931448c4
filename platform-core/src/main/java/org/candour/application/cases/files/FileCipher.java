package org.candour.application.cases.files;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.candour.proof.ByteString;

/**
 * Encrypts a file in chunks with AES-256-GCM.
 *
 * <p>Each file has its own key, so the chunk number can serve as the nonce. The associated data
 * holds the file id, chunk number and a last-chunk flag, so reordering, omission and truncation are
 * detected.
 */
final class FileCipher {
  private static final String AES = "AES";
  private static final int KEY = 32;
  private static final int NONCE = 12;
  private static final int TAG = 16;
  private static final int STEP = 4096;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SecretKey key;
  private final String file;

  private FileCipher(SecretKey key, String file) {
    this.key = key;
    this.file = file;
  }

  /** Creates a cipher with a new random key, for a new file. */
  static FileCipher withNewKey(String file) {
    return new FileCipher(new SecretKeySpec(random(KEY), AES), file);
  }

  /** Creates a cipher by unwrapping the key stored with the file. */
  static FileCipher of(String file, ByteString sealedKey, SecretKey partnership)
      throws GeneralSecurityException {
    byte[] kept = sealedKey.array();
    Cipher open =
        gcm(Cipher.DECRYPT_MODE, partnership, Arrays.copyOf(kept, NONCE), "key of " + file);
    byte[] key = open.doFinal(kept, NONCE, kept.length - NONCE);
    return new FileCipher(new SecretKeySpec(key, AES), file);
  }

  /** Returns the wrapped key that is stored with the file. The file cannot be read without it. */
  ByteString wrappedKey(SecretKey partnership) throws GeneralSecurityException {
    byte[] nonce = random(NONCE);
    Cipher seal = gcm(Cipher.ENCRYPT_MODE, partnership, nonce, "key of " + file);
    byte[] sealed = seal.doFinal(key.getEncoded());
    return ByteString.of(ByteBuffer.allocate(NONCE + sealed.length).put(nonce).put(sealed).array());
  }

  byte[] encrypt(int number, boolean last, byte[] piece, int length)
      throws GeneralSecurityException {
    Cipher cipher = gcm(Cipher.ENCRYPT_MODE, key, nonce(number), associatedData(number, last));
    byte[] sealed = new byte[length + TAG];
    int from = 0;
    int to = 0;
    while (from + STEP < length) { // small updates get JIT-compiled much sooner than one large call
      to += cipher.update(piece, from, STEP, sealed, to);
      from += STEP;
    }
    cipher.doFinal(piece, from, length - from, sealed, to);
    return sealed;
  }

  byte[] decrypt(int number, boolean last, byte[] sealed) throws GeneralSecurityException {
    return gcm(Cipher.DECRYPT_MODE, key, nonce(number), associatedData(number, last))
        .doFinal(sealed);
  }

  /** Encrypts a text that belongs to the file. Its nonce is random, because it may be replaced. */
  ByteString encryptText(byte[] text) throws GeneralSecurityException {
    byte[] nonce = random(NONCE);
    byte[] sealed = gcm(Cipher.ENCRYPT_MODE, key, nonce, "text of " + file).doFinal(text);
    return ByteString.of(ByteBuffer.allocate(NONCE + sealed.length).put(nonce).put(sealed).array());
  }

  byte[] decryptText(ByteString encrypted) throws GeneralSecurityException {
    byte[] bytes = encrypted.array();
    return gcm(Cipher.DECRYPT_MODE, key, Arrays.copyOf(bytes, NONCE), "text of " + file)
        .doFinal(bytes, NONCE, bytes.length - NONCE);
  }

  private String associatedData(int number, boolean last) {
    return file + "/" + number + "/" + last;
  }

  private static byte[] nonce(int number) {
    return ByteBuffer.allocate(NONCE).putInt(NONCE - Integer.BYTES, number).array();
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static Cipher gcm(int mode, SecretKey key, byte[] nonce, String associatedData)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG * Byte.SIZE, nonce));
    cipher.updateAAD(associatedData.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
