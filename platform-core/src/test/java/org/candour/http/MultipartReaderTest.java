package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The parts of a multipart form")
class MultipartReaderTest {
  private static final int FORMS = 5_000;
  private static final String NAME = "Zoë %22x%22.txt";

  /** Generates part content, much of which resembles the multipart boundary. */
  private static byte[] content(Random random) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (int left = random.nextInt(8); left > 0; left--) {
      switch (random.nextInt(6)) {
        case 0 -> content.writeBytes("\r\n".getBytes(StandardCharsets.UTF_8));
        case 1 -> content.writeBytes("\r\n--b".getBytes(StandardCharsets.UTF_8));
        case 2 -> content.writeBytes("--bou".getBytes(StandardCharsets.UTF_8));
        case 3 -> content.write('\r');
        case 4 -> content.writeBytes(new byte[random.nextInt(40)]);
        default -> content.writeBytes(new byte[random.nextInt(200) == 0 ? 70_000 : 3]);
      }
    }
    return content.toByteArray();
  }

  private static byte[] form(List<byte[]> contents) {
    ByteArrayOutputStream form = new ByteArrayOutputStream();
    for (int i = 0; i < contents.size(); i++) {
      String head =
          "--boundary\r\nContent-Disposition: form-data; name=\"f"
              + i
              + "\"; filename=\""
              + NAME
              + "\"\r\nContent-Type: text/plain; name=\"other\"\r\n\r\n";
      form.writeBytes(head.getBytes(StandardCharsets.UTF_8));
      form.writeBytes(contents.get(i));
      form.writeBytes("\r\n".getBytes(StandardCharsets.UTF_8));
    }
    form.writeBytes("--boundary--\r\n".getBytes(StandardCharsets.UTF_8));
    return form.toByteArray();
  }

  /** Delivers the body in small chunks, as a slow connection would. */
  private static InputStream slowly(byte[] body, int length, Random random) {
    return new ByteArrayInputStream(body, 0, length) {
      @Override
      public synchronized int read(byte[] into, int at, int maximum) {
        return super.read(into, at, Math.min(maximum, 1 + random.nextInt(300)));
      }
    };
  }

  @Test
  void arrive_as_sent_and_a_truncated_part_never_looks_complete() throws IOException {
    Random random = new Random(7);
    for (int formIndex = 0; formIndex < FORMS; formIndex++) {
      List<byte[]> sent = new ArrayList<>();
      for (int parts = random.nextInt(4) + 1; parts > 0; parts--) {
        sent.add(content(random));
      }
      byte[] form = form(sent);
      if (random.nextInt(5) == 0) {
        int cut = random.nextInt(form.length - 4);
        assertThrows(EOFException.class, () -> read(slowly(form, cut, random)));
      } else {
        List<byte[]> came = read(slowly(form, form.length, random));
        assertEquals(sent.size(), came.size());
        for (int i = 0; i < sent.size(); i++) {
          assertArrayEquals(sent.get(i), came.get(i));
        }
      }
    }
  }

  private static List<byte[]> read(InputStream body) throws IOException {
    MultipartReader parts = new MultipartReader(body, "boundary");
    List<byte[]> came = new ArrayList<>();
    Optional<MultipartReader.Part> part = parts.next();
    while (part.isPresent()) {
      assertEquals("f" + came.size(), part.get().name());
      assertEquals(Optional.of("Zoë \"x\".txt"), part.get().fileName());
      came.add(part.get().content().readAllBytes());
      part = parts.next();
    }
    return came;
  }

  @Test
  void are_not_read_beyond_the_form_size_limit() throws IOException {
    byte[] form = form(List.of(new byte[200_000]));
    MultipartReader parts =
        new MultipartReader(new ByteArrayInputStream(form), "boundary", 100_000);
    assertTrue(parts.next().isPresent());
    assertThrows(MultipartReader.FormTooLargeException.class, parts::next);
  }

  @Test
  void require_a_boundary() {
    assertThrows(IOException.class, () -> new MultipartReader(InputStream.nullInputStream(), ""));
    assertTrue(
        DownloadResponses.disposition("Zoë*.pdf").endsWith("filename*=UTF-8''Zo%C3%AB%2A.pdf"));
  }
}
