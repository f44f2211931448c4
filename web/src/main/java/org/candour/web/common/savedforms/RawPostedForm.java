package org.candour.web.common.savedforms;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.http.MultipartReader;
import org.candour.web.common.CsrfCookie;

/**
 * A posted form, parsed outside any controller so that its input can be saved or shown again.
 *
 * @param token the CSRF token
 * @param title the title of the page that held the form
 * @param fields all other fields
 */
public record RawPostedForm(String token, String title, Map<String, List<String>> fields) {
  /** Hidden field holding the title of the form's page. */
  static final String TITLE = "page-title";

  /** Key under which uploaded file names are stored. File contents are discarded. */
  static final String FILES = "page-files";

  /** Hidden field holding the CSRF token. */
  static final String TOKEN = CsrfCookie.FIELD;

  private static final int MAX_FIELDS = 5_000;

  /** Maximum total characters of field names and values in a multipart form. */
  private static final int MAX_MULTIPART_TEXT = 256 * 1024;

  /**
   * Parses a URL-encoded body. Returns empty if it is malformed or longer than {@code mostBytes}.
   */
  static Optional<RawPostedForm> read(InputStream body, int mostBytes) throws IOException {
    byte[] sent = body.readNBytes(mostBytes + 1);
    if (sent.length > mostBytes) {
      return Optional.empty();
    }
    Map<String, List<String>> all = new LinkedHashMap<>();
    try {
      List<String> pairs = List.of(new String(sent, StandardCharsets.UTF_8).split("&", MAX_FIELDS));
      for (String pair : pairs) {
        int equals = pair.indexOf('=');
        if (equals > 0) {
          all.computeIfAbsent(urlDecode(pair.substring(0, equals)), name -> new ArrayList<>())
              .add(urlDecode(pair.substring(equals + 1)));
        }
      }
    } catch (IllegalArgumentException garbled) {
      return Optional.empty();
    }
    return Optional.of(of(all));
  }

  private static RawPostedForm of(Map<String, List<String>> all) {
    String token = first(all, TOKEN);
    String title = first(all, TITLE);
    all.keySet().removeAll(Set.of(TOKEN, TITLE));
    return new RawPostedForm(token, title, all);
  }

  /**
   * Parses a multipart body. Stops and returns empty if no valid CSRF token precedes the first
   * file, or if the fields exceed the size limit.
   */
  static Optional<RawPostedForm> read(MultipartReader parts, Predicate<String> isValidToken)
      throws IOException {
    Map<String, List<String>> all = new LinkedHashMap<>();
    int left = MAX_MULTIPART_TEXT;
    Optional<MultipartReader.Part> part = parts.next();
    for (int fields = 0; part.isPresent() && fields < MAX_FIELDS; fields++) {
      Optional<String> file = part.get().fileName();
      if (file.isPresent() && !isValidToken.test(first(all, TOKEN))) {
        return Optional.empty();
      }
      String name = file.isPresent() ? FILES : part.get().name();
      String value = file.isPresent() ? file.get() : part.get().text(MAX_MULTIPART_TEXT);
      left -= name.length() + value.length();
      if (left < 0) {
        return Optional.empty();
      }
      if (file.isEmpty() || !value.isEmpty()) { // an unused file input has an empty file name
        all.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
      }
      part = parts.next();
    }
    return Optional.of(of(all));
  }

  /** Returns the names of any uploaded files. */
  List<String> fileNames() {
    return fields.getOrDefault(FILES, List.of());
  }

  /** Returns all fields, including the CSRF token and page title. */
  public Map<String, List<String>> all() {
    Map<String, List<String>> all = new LinkedHashMap<>(fields);
    all.put(TOKEN, List.of(token));
    all.put(TITLE, List.of(title));
    return all;
  }

  private static String first(Map<String, List<String>> all, String name) {
    return all.getOrDefault(name, List.of("")).get(0);
  }

  private static String urlDecode(String encoded) {
    return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
  }
}
