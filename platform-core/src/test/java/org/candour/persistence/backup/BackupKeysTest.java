package org.candour.persistence.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A backup key file")
class BackupKeysTest {
  private static final int AGE_CHUNK = 65_536;
  private static final int AGE_TAG = 16;

  @TempDir private Path folder;
  private Path file;
  private String text;

  @BeforeEach
  void create() throws IOException {
    file = folder.resolve("backup.key");
    assertThat(BackupKeys.create(file)).isZero();
    text = Files.readString(file);
  }

  @Test
  void is_private_and_never_overwritten() throws IOException {
    assertThat(BackupKeys.create(file)).isEqualTo(2);
    assertThat(file).hasContent(text);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> BackupKeys.read(file)).hasMessageContaining("chmod o=");
  }

  @Test
  void is_read_however_an_editor_saved_it() throws Exception {
    for (byte[] saved :
        List.of(
            text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
            ("\ufeff" + text.replace("\n", " \n") + "\n\n").getBytes(StandardCharsets.UTF_8),
            ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE))) {
      Files.write(file, saved);
      assertThat(text).contains("# public key: " + BackupKeys.read(file).publicKey() + "\n");
    }
  }

  @Test
  void names_the_line_of_a_damaged_key_without_quoting_it() throws Exception {
    String publicKey = BackupKeys.read(file).publicKey();
    for (String damaged : List.of(text.substring(0, text.length() - 3), "\n\n" + publicKey)) {
      Files.writeString(file, damaged);
      assertThatThrownBy(() -> BackupKeys.read(file))
          .hasMessageStartingWith("Line 3 of the backup key file")
          .hasMessageNotContaining(damaged.substring(damaged.length() - 20))
          .hasNoCause();
    }
    Files.writeString(file, "");
    assertThatThrownBy(() -> BackupKeys.read(file)).hasMessageContaining("holds no key");
  }

  @ParameterizedTest(name = "of {0} bytes")
  @ValueSource(ints = {1, AGE_CHUNK - 1, AGE_CHUNK, AGE_CHUNK + 1, 2 * AGE_CHUNK})
  void decrypts_a_whole_file_but_none_that_was_cut_short(int length) throws Exception {
    BackupKeys keys = BackupKeys.read(file);
    byte[] content = new byte[length];
    new Random(length).nextBytes(content);
    Path encrypted = folder.resolve("content.age");
    try (OutputStream out = keys.encrypt(Files.newOutputStream(encrypted))) {
      out.write(content);
    }
    assertThat(decrypt(keys, encrypted)).isEqualTo(content);

    byte[] whole = Files.readAllBytes(encrypted);
    int lastChunk = (length - 1) % AGE_CHUNK + 1 + AGE_TAG;
    for (int kept : List.of(0, 30, 100, whole.length - lastChunk, whole.length - 1)) {
      Files.write(encrypted, Arrays.copyOf(whole, kept));
      assertThatThrownBy(() -> decrypt(keys, encrypted), "%d bytes kept", kept)
          .isInstanceOf(IOException.class);
    }
  }

  private static byte[] decrypt(BackupKeys keys, Path encrypted) throws Exception {
    try (InputStream in = keys.decrypt(encrypted)) {
      return in.readAllBytes();
    }
  }
}
