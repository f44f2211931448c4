package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a file that was attached to a publishing task is declared to be. A draft records it in the
 * key of an answer, which outlasts erasure, so that a copy still counts as the report.
 */
public enum PublishedFileKind {
  SUMMARY("summary", "Summary"),
  STATEMENT("statement", "Statement"),
  OTHER("other", "Document"),
  /** A PDF of the signed-off version, which is published under that document's name. */
  COPY("copy", "Copy of the signed-off version");

  private final String code;
  private final String label;

  PublishedFileKind(String code, String label) {
    this.code = code;
    this.label = label;
  }

  /** Returns its name in forms, the API and the journal. */
  public String code() {
    return code;
  }

  public String label() {
    return label;
  }

  public static Map<String, PublishedFileKind> byCode() {
    return Stream.of(values()).collect(Collectors.toMap(PublishedFileKind::code, kind -> kind));
  }

  /** Returns the key of the answer that declares a file to be of this kind. */
  public String keyFor(long file) {
    return keyPrefix() + file;
  }

  /** Returns the kind that an answer declares, if it declares one. */
  public static Optional<PublishedFileKind> ofKey(String key) {
    return Stream.of(values()).filter(kind -> key.startsWith(kind.keyPrefix())).findFirst();
  }

  private String keyPrefix() {
    return "published-as-" + code + "-";
  }
}
