package org.candour.web.common.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.proof.ByteString;

/**
 * Short hashes of the stored answers that a form displayed. The form sends them back, so that
 * edited fields can be told from untouched ones however stale the page is.
 *
 * @param marks the fingerprints by field id; unanswered fields have none
 */
public record FieldFingerprints(Map<String, String> marks) {
  /** The name of the hidden field that holds the fingerprints. */
  public static final String NAME = "shown";

  private static final int LENGTH = 12;

  public FieldFingerprints {
    marks = Map.copyOf(marks);
  }

  /** Calculates the fingerprints of the answers as a form displays them. */
  public static FieldFingerprints of(List<Field> fields, Map<String, Value> stored) {
    FormData asShown = FormPrefill.with("", fields, stored);
    Map<String, String> marks = new TreeMap<>();
    for (Field field : fields) {
      fingerprint(ParsedField.of(field.id(), field, asShown))
          .ifPresent(m -> marks.put(field.id(), m));
    }
    return new FieldFingerprints(marks);
  }

  /** Reads the fingerprints that a form sent, or returns empty if it has no such field. */
  public static Optional<FieldFingerprints> from(FormData formData) {
    return formData.fields().containsKey(NAME)
        ? Optional.of(
            new FieldFingerprints(
                Stream.of(formData.text(NAME).split(","))
                    .map(each -> each.split(":", 2))
                    .filter(each -> each.length == 2)
                    .collect(Collectors.toMap(each -> each[0], each -> each[1], (a, b) -> b))))
        : Optional.empty();
  }

  /** Serialises the fingerprints for the hidden field. */
  public String serialise() {
    return new TreeMap<>(marks)
        .entrySet().stream()
            .map(each -> each.getKey() + ":" + each.getValue())
            .collect(Collectors.joining(","));
  }

  /** Returns the fingerprint of a submitted answer. Invalid input equals no stored answer. */
  static String mark(ParsedField sent) {
    return sent.error().or(() -> fingerprint(sent)).orElse("");
  }

  String mark(Field field) {
    return marks.getOrDefault(field.id(), "");
  }

  private static Optional<String> fingerprint(ParsedField parsed) {
    return parsed
        .value()
        .map(value -> value.toString().replace("\r\n", "\n"))
        .map(text -> ByteString.utf8(text).sha256().hex().substring(0, LENGTH));
  }
}
