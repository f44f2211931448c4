package org.candour.persistence.backup;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys that encrypt backups and partnership exports, in the age format, so that the {@code age}
 * tool can decrypt them without Candour.
 *
 * <p>The key file is an age identity file. Its first key encrypts and all of them decrypt, so
 * earlier keys can stay in it for as long as their backups exist.
 */
public final class BackupKeys {
  static final String SETTING = "candour.backup.key";

  private static final byte[] AGE_HEADER = "age-encryption.org/v1".getBytes(StandardCharsets.UTF_8);
  private static final int MAX_FILE_BYTES = 1 << 20;

  private final Path file;
  private final List<RecipientStanzaReader> secretKeys;
  private final List<String> publicKeys;

  private BackupKeys(Path file, List<RecipientStanzaReader> secretKeys, List<String> publicKeys) {
    this.file = file;
    this.secretKeys = secretKeys;
    this.publicKeys = publicKeys;
  }

  /**
   * Creates a key file that only its owner can read, and prints the result. Never overwrites.
   *
   * @return 0 on success, 2 on failure
   */
  public static int create(Path file) {
    try {
      KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
      String text =
          "# Candour backup key. The first key encrypts; any others only decrypt.\n# public key: "
              + pair.getPublic()
              + "\n"
              + new String(pair.getPrivate().getEncoded(), StandardCharsets.US_ASCII)
              + "\n";
      PrivateFiles.write(file, text.getBytes(StandardCharsets.US_ASCII));
      System.out.println(
          "The backup key is in "
              + file
              + ". Backups use the first key in the file that "
              + SETTING
              + " names.");
      System.out.println(
          "Keep a copy away from this host and from the backups: they cannot be restored without it.");
      return 0;
    } catch (FileAlreadyExistsException e) {
      System.out.println(
          "No key was created. Something already exists at " + file + ". Specify a new file.");
    } catch (IOException | GeneralSecurityException e) {
      System.out.println("No key was created. " + PrivateFiles.describe(e));
    }
    return 2;
  }

  /** Reads a key file, whichever line ends, byte order mark or padding an editor gave it. */
  static BackupKeys read(Path file) throws ImportException {
    List<String> lines = text(file).lines().map(String::strip).toList();
    List<RecipientStanzaReader> secretKeys = new ArrayList<>();
    List<String> publicKeys = new ArrayList<>();
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      try {
        secretKeys.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(line));
        publicKeys.add(publicKeyOf(line));
      } catch (GeneralSecurityException | RuntimeException e) {
        // the cause is dropped, because its message may quote the secret
        throw new ImportException(
            "Line %d of the backup key file %s is not a whole key that begins with AGE-SECRET-KEY-1. Restore the file from your copy."
                .formatted(index + 1, file));
      }
    }
    if (secretKeys.isEmpty()) {
      throw new ImportException(
          "The backup key file " + file + " holds no key. Restore it from your copy.");
    }
    return new BackupKeys(file, secretKeys, publicKeys);
  }

  private static String text(Path file) throws ImportException {
    try (InputStream in = Files.newInputStream(file)) {
      if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
        throw new ImportException(
            "Any user on this host can read the key in %s and decrypt every backup. Remove that permission: chmod o= %s."
                .formatted(file, file));
      }
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES);
      boolean utf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
      return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
          .replace("\ufeff", "");
    } catch (IOException e) {
      throw new ImportException(
          "The key named by " + SETTING + " cannot be read. " + PrivateFiles.describe(e), e);
    }
  }

  private static String publicKeyOf(String secretKey) throws GeneralSecurityException {
    byte[] encoded = secretKey.getBytes(StandardCharsets.US_ASCII);
    return new X25519KeyFactory().translateKey(new SecretKeySpec(encoded, "X25519")).toString();
  }

  /** Returns the public half of the key that encrypts, which identifies it and is no secret. */
  String publicKey() {
    return publicKeys.get(0);
  }

  /** Fails unless the file has the secret half of this key. */
  void require(String publicKey) throws ImportException {
    if (!publicKeys.contains(publicKey)) {
      throw new ImportException(
          "This backup was encrypted with a key that is not in %s. Set %s to the key file whose public key is %s."
              .formatted(file, SETTING, publicKey));
    }
  }

  /** Returns whether a file is in the age format. */
  static boolean isEncrypted(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(AGE_HEADER.length), AGE_HEADER);
    }
  }

  /** Returns a stream that encrypts into the given one. Closing it closes both. */
  OutputStream encrypt(OutputStream out) throws IOException {
    try {
      return Channels.newOutputStream(
          new StandardEncryptingChannelFactory()
              .newEncryptingChannel(
                  Channels.newChannel(out),
                  List.of(
                      X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(publicKey()))));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("X25519 or ChaCha20 is not available in this JVM", e);
    }
  }

  /** Opens an encrypted file. Reading fails where it was changed or cut short. */
  InputStream decrypt(Path encrypted) throws IOException, ImportException {
    for (RecipientStanzaReader secretKey : secretKeys) {
      ReadableByteChannel channel = Files.newByteChannel(encrypted);
      boolean opened = false;
      try {
        InputStream in =
            Channels.newInputStream(
                new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(channel, List.of(secretKey)));
        opened = true;
        return in;
      } catch (UnsupportedRecipientStanzaException anotherKey) {
        // try the next key
      } catch (GeneralSecurityException | BufferUnderflowException e) {
        throw new IOException("its encryption header is damaged", e);
      } finally {
        if (!opened) {
          channel.close();
        }
      }
    }
    throw new ImportException(
        "%s was encrypted with a key that is not in %s. Set %s to the key file that was used."
            .formatted(encrypted, file, SETTING));
  }
}
