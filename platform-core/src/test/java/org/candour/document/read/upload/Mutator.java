package org.candour.document.read.upload;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.candour.document.read.office.ZipContainer;

/** Damages files at random. A zipped file is damaged inside one part, so that it still unpacks. */
record Mutator(Random random) {
  private static final Pattern TOKEN =
      Pattern.compile("\\d+|</?[\\w:]+[^<>]*>|/[A-Z]\\w+|[\",;\\n]");
  private static final List<String> AWKWARD =
      List.of("", "0", "-1", "65536", "2147483647", "99999999999999999999", "1e308", "\"", "null");

  byte[] mutate(byte[] file) throws IOException {
    if (file[0] != 'P' || file[1] != 'K' || random.nextInt(10) == 0) {
      return mutateBytes(file);
    }
    ByteArrayOutputStream mutated = new ByteArrayOutputStream();
    try (ZipContainer zip = ZipContainer.of(file);
        ZipOutputStream out = new ZipOutputStream(mutated)) {
      List<? extends ZipEntry> parts = Collections.list(zip.getEntries());
      String chosen = parts.get(random.nextInt(parts.size())).getName();
      for (ZipEntry part : parts) {
        byte[] content = zip.stream(part.getName()).readAllBytes();
        out.putNextEntry(new ZipEntry(part.getName()));
        out.write(part.getName().equals(chosen) ? mutateBytes(content) : content);
      }
    }
    return mutated.toByteArray();
  }

  private byte[] mutateBytes(byte[] content) {
    StringBuilder text = new StringBuilder(new String(content, StandardCharsets.ISO_8859_1));
    for (int changes = 1 + random.nextInt(3); changes > 0 && !text.isEmpty(); changes--) {
      int at = random.nextInt(text.length());
      Matcher token = TOKEN.matcher(text);
      switch (token.find(at) ? random.nextInt(8) : 0) {
        case 0, 1 -> text.setCharAt(at, (char) random.nextInt(256));
        case 2 -> text.setLength(at);
        case 3, 4 -> text.insert(token.end(), token.group().repeat(1 + random.nextInt(50)));
        default ->
            text.replace(token.start(), token.end(), AWKWARD.get(random.nextInt(AWKWARD.size())));
      }
    }
    return text.toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
