package org.candour.web.common.filter;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.http.BodySizeLimits;
import org.candour.http.MultipartReader;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;

/**
 * A parsed multipart form with at most one file, which must be the last part.
 *
 * @param form the other fields, URL-encoded
 */
record SingleFileMultipartForm(String form, Optional<UploadedFormFile> file) {
  private static final int MAX_FIELD_LENGTH = 4000;
  private static final int MAX_FIELDS = 50;

  /**
   * Parses a multipart body.
   *
   * @param maxBytes the maximum file size in bytes; the content of a larger file is discarded
   */
  static SingleFileMultipartForm of(InputStream body, String boundary, int maxBytes)
      throws IOException {
    MultipartReader parts = new MultipartReader(body, boundary);
    List<String> form = new ArrayList<>();
    Optional<MultipartReader.Part> part = parts.next();
    while (part.isPresent() && form.size() < MAX_FIELDS) {
      Optional<String> file = part.get().fileName();
      if (file.isPresent()) {
        byte[] content = part.get().content().readNBytes(maxBytes + 1);
        boolean tooLarge = content.length > maxBytes;
        if (tooLarge) {
          BodySizeLimits.drain(body);
        }
        return new SingleFileMultipartForm(
            String.join("&", form),
            Optional.of(
                new UploadedFormFile(
                    file.get(), ByteString.of(tooLarge ? new byte[0] : content), tooLarge)));
      }
      form.add(encoded(part.get().name()) + "=" + encoded(part.get().text(MAX_FIELD_LENGTH)));
      part = parts.next();
    }
    return new SingleFileMultipartForm(String.join("&", form), Optional.empty());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
