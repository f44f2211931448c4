package org.candour.web.cases.referral;

import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.http.MultipartReader;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * The multipart body of a public referral: its answers, which are read at once, and then its files,
 * which are streamed.
 */
final class ReferralUpload implements ReferralFileStore.Uploads {
  private static final int MAX_FIELDS = 5_000;

  /**
   * Well above what the files may total, so that a browser that sends too much still gets the page
   * that says so.
   */
  private static final long MAX_BYTES = 200L * 1024 * 1024;

  private final MultipartReader parts;
  private final MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
  private Optional<MultipartReader.Part> current;
  private boolean handedOver;

  ReferralUpload(InputStream body, String boundary) throws IOException {
    parts = new MultipartReader(body, boundary, MAX_BYTES);
    current = parts.next();
    int room = FormBodyFilter.NARRATIVES;
    for (int count = 0; current.isPresent() && current.get().fileName().isEmpty(); count++) {
      byte[] value = current.get().content().readNBytes(room + 1);
      room -= value.length + current.get().name().length();
      if (room < 0 || count == MAX_FIELDS) {
        throw new ClientErrorException(Response.Status.REQUEST_ENTITY_TOO_LARGE);
      }
      fields.add(current.get().name(), new String(value, StandardCharsets.UTF_8));
      current = parts.next();
    }
  }

  boolean hasFile() {
    return current
        .flatMap(MultipartReader.Part::fileName)
        .filter(name -> !name.isEmpty())
        .isPresent();
  }

  FormData answers() {
    return new FormData(fields);
  }

  @Override
  public Optional<IncomingFile> next() throws IOException {
    // A file input with nothing selected sends an empty name.
    while (current.isPresent() && (handedOver || current.get().fileName().orElse("").isEmpty())) {
      current = parts.next();
      handedOver = false;
    }
    handedOver = true;
    return current.map(part -> new IncomingFile(part.fileName().orElseThrow(), part.content()));
  }

  /**
   * Skips the rest, because a browser shows no response until it has finished sending. Returns
   * whether the end was reached.
   */
  boolean skipRest() {
    try {
      while (current.isPresent()) {
        current = parts.next();
      }
      return true;
    } catch (IOException brokenOrTooLarge) {
      return false;
    }
  }
}
