package org.candour.web.common.filter;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form with a file")
class MultipartFormTest {
  private static final String LINE = "----WebKitFormBoundary7MA4YWxkTrZu0gW";

  /** Builds a multipart form with a field, the given file and a second field. */
  private static byte[] form(byte[] file) {
    ByteArrayOutputStream form = new ByteArrayOutputStream();
    form.writeBytes(
        utf8(
            "--%1$s",
            "Content-Disposition: form-data; name=\"part\"",
            "",
            "à & b",
            "--%1$s",
            "Content-Disposition: form-data; name=\"file\"; filename=\"Café.yaml\"",
            "Content-Type: application/octet-stream",
            "",
            ""));
    form.writeBytes(file);
    form.writeBytes(
        utf8(
            "", "--%1$s", "Content-Disposition: form-data; name=\"last\"", "", "", "--%1$s--", ""));
    return form.toByteArray();
  }

  private static byte[] utf8(String... lines) {
    return String.join("\r\n", lines).formatted(LINE).getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] everyByte() {
    byte[] all = new byte[256];
    for (int i = 0; i < all.length; i++) {
      all[i] = (byte) i;
    }
    return all;
  }

  private static MultipartForm read(byte[] sent, int maximum) throws IOException {
    return MultipartForm.of(new ByteArrayInputStream(sent), LINE, maximum);
  }

  @Test
  void keeps_every_byte_of_the_file_and_every_letter_of_the_fields() throws IOException {
    MultipartForm both = read(form(everyByte()), 256);
    assertEquals("part=%C3%A0+%26+b&last=", both.form());
    UploadedFormFile file = Objects.requireNonNull(both.files().get("file"));
    assertEquals("Café.yaml", file.name());
    assertArrayEquals(everyByte(), file.content().array());
    assertFalse(file.tooLarge());
  }

  @Test
  void reports_an_oversized_file_and_keeps_the_fields_around_it() throws IOException {
    MultipartForm both = read(form(everyByte()), 255);
    assertEquals("part=%C3%A0+%26+b&last=", both.form());
    assertEquals(
        Map.of("file", new UploadedFormFile("Café.yaml", ByteString.utf8(""), true)), both.files());
  }

  @Test
  void is_refused_if_truncated() {
    assertThrows(IOException.class, () -> read(utf8("no form at all"), 10));
  }
}
