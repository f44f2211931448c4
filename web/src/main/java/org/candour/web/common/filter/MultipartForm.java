package org.candour.web.common.filter;

import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.candour.http.MultipartReader;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * A parsed multipart form.
 *
 * @param form the fields other than files, URL-encoded
 */
record MultipartForm(String form, Map<String, UploadedFormFile> files) {
  private static final int MAX_PARTS = 5_000;

  /** Well above any limit on files, so that the answers after an oversized one are still read. */
  private static final long MAX_BYTES = 200L * 1024 * 1024;

  /**
   * Parses a multipart body.
   *
   * @param maxFileBytes what the files may total; the content of one that does not fit is discarded
   */
  static MultipartForm of(InputStream body, String boundary, int maxFileBytes) throws IOException {
    MultipartReader parts = new MultipartReader(body, boundary, MAX_BYTES);
    StringJoiner form = new StringJoiner("&");
    Map<String, UploadedFormFile> files = new LinkedHashMap<>();
    int room = maxFileBytes;
    int count = 0;
    for (Optional<MultipartReader.Part> next = parts.next();
        next.isPresent();
        next = parts.next()) {
      MultipartReader.Part part = next.get();
      if (part.fileName().isEmpty()) {
        form.add(encoded(part.name()) + "=" + encoded(part.text(FormBodyFilter.NARRATIVES)));
      } else if (!part.fileName().get().isEmpty()) {
        byte[] content = part.content().readNBytes(room + 1);
        boolean tooLarge = content.length > room;
        room -= tooLarge ? 0 : content.length;
        files.put(
            part.name(),
            new UploadedFormFile(
                part.fileName().get(), ByteString.of(tooLarge ? new byte[0] : content), tooLarge));
      }
      if (++count > MAX_PARTS || form.length() > FormBodyFilter.NARRATIVES) {
        throw new ClientErrorException(Response.Status.REQUEST_ENTITY_TOO_LARGE);
      }
    }
    return new MultipartForm(form.toString(), files);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
