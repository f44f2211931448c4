package org.candour.web.common.savedforms;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.proof.ByteString;

/**
 * What a form showed when it was opened, as short hashes that it posts back in a hidden field.
 *
 * @param query the query with which the form's action URL shows the same form again
 * @param marks the hash of each question's values, by the hash of its name
 */
public record FormBaseline(String query, Map<String, String> marks) {
  static final String FIELD = "as-shown";

  /** For a form whose original values are not known. Everything in it counts as changed. */
  static final FormBaseline UNKNOWN = new FormBaseline("", Map.of());

  /** Matches the start of the field in a URL-encoded or multipart body. */
  private static final Pattern IN_BODY =
      Pattern.compile("(?:(?:^|&)" + FIELD + "=|name=\"" + FIELD + "\"\r\n\r\n)v([\\w-]*)\\.");

  private static final Pattern SERIALISED = Pattern.compile("v([\\w-]*)\\.([0-9a-f]*)");
  private static final Pattern QUERY = Pattern.compile("[\\w.*%+=&-]*");

  /** The parts of a date, and the boxes beside an answer, belong to one question. */
  private static final Pattern PART = Pattern.compile("-(day|month|year|time|unknown|none)$");

  private static final int LENGTH = 10;

  /** Returns the baseline of a form that shows these values, by field name. */
  static FormBaseline of(String query, Map<String, List<String>> values) {
    Map<String, String> marks = new TreeMap<>();
    values.keySet().stream()
        .map(FormBaseline::questionOf)
        .distinct()
        .forEach(question -> marks.put(hash(question), mark(question, values)));
    return new FormBaseline(query, marks);
  }

  static Optional<FormBaseline> parse(String serialised) {
    Matcher parts = SERIALISED.matcher(serialised);
    if (!parts.matches() || parts.group(2).length() % (2 * LENGTH) != 0) {
      return Optional.empty();
    }
    Map<String, String> marks = new TreeMap<>();
    String all = parts.group(2);
    for (int at = 0; at < all.length(); at += 2 * LENGTH) {
      marks.put(all.substring(at, at + LENGTH), all.substring(at + LENGTH, at + 2 * LENGTH));
    }
    return decode(parts.group(1)).map(query -> new FormBaseline(query, marks));
  }

  /** Finds the query of a baseline in the start of a request body. */
  static Optional<String> queryIn(String body) {
    Matcher field = IN_BODY.matcher(body);
    return field.find() ? decode(field.group(1)) : Optional.empty();
  }

  private static Optional<String> decode(String query) {
    try {
      return Optional.of(
              new String(Base64.getUrlDecoder().decode(query), StandardCharsets.US_ASCII))
          .filter(QUERY.asMatchPredicate());
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  String serialise() {
    return "v"
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(query.getBytes(StandardCharsets.US_ASCII))
        + "."
        + marks.entrySet().stream()
            .map(mark -> mark.getKey() + mark.getValue())
            .collect(Collectors.joining());
  }

  static String questionOf(String field) {
    return PART.matcher(field).replaceFirst("");
  }

  /** Whether the form showed this field's question. */
  boolean asks(String field) {
    return shown(questionOf(field)).isPresent();
  }

  /** Returns the baseline of only those questions whose submitted values differ from it. */
  FormBaseline changedIn(Map<String, List<String>> sent) {
    Map<String, String> now = of(query, sent).marks();
    String blank = hash("");
    Map<String, String> changed = new TreeMap<>(marks);
    changed
        .entrySet()
        .removeIf(mark -> mark.getValue().equals(now.getOrDefault(mark.getKey(), blank)));
    return new FormBaseline(query, changed);
  }

  /** Returns the hash of what the form showed for a question; empty if it did not ask it. */
  Optional<String> shown(String question) {
    return Optional.ofNullable(marks.get(hash(question)));
  }

  /**
   * Hashes a question's values. Blank fields, and the line endings that browsers change, make no
   * difference.
   */
  static String mark(String question, Map<String, List<String>> values) {
    StringBuilder all = new StringBuilder();
    values.keySet().stream()
        .filter(field -> field.startsWith(question) && questionOf(field).equals(question))
        .sorted()
        .forEach(
            field ->
                values.getOrDefault(field, List.of()).stream()
                    .map(value -> value.replace("\r\n", "\n").strip())
                    .filter(value -> !value.isEmpty())
                    .sorted()
                    .forEach(value -> all.append(field).append('\0').append(value).append('\0')));
    return hash(all.toString());
  }

  private static String hash(String text) {
    return ByteString.utf8(text).sha256().hex().substring(0, LENGTH);
  }
}
