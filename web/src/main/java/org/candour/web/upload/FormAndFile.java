package org.candour.web.upload;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.edge.FormParts;
import org.candour.edge.LongBody;
import org.candour.proof.Octets;

/**
 * A parsed multipart form with at most one file, which must be the last part.
 *
 * @param form the other fields, URL-encoded
 */
record FormAndFile(String form, Optional<ChosenFile> file) {
  private static final int LONGEST_FIELD = 4000;
  private static final int MOST_FIELDS = 50;

  /**
   * Parses a multipart body.
   *
   * @param most the maximum file size in bytes; the content of a larger file is discarded
   */
  static FormAndFile of(InputStream body, String boundary, int most) throws IOException {
    FormParts parts = new FormParts(body, boundary);
    List<String> form = new ArrayList<>();
    Optional<FormParts.Part> part = parts.next();
    while (part.isPresent() && form.size() < MOST_FIELDS) {
      Optional<String> file = part.get().fileName();
      if (file.isPresent()) {
        byte[] content = part.get().content().readNBytes(most + 1);
        boolean tooLarge = content.length > most;
        if (tooLarge) {
          LongBody.throwAway(body);
        }
        return new FormAndFile(
            String.join("&", form),
            Optional.of(
                new ChosenFile(file.get(), Octets.of(tooLarge ? new byte[0] : content), tooLarge)));
      }
      form.add(encoded(part.get().name()) + "=" + encoded(part.get().text(LONGEST_FIELD)));
      part = parts.next();
    }
    return new FormAndFile(String.join("&", form), Optional.empty());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
