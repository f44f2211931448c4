package org.candour.application.records.subjectaccess;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Identifies a search result, written as {@code case:MK-2026-0007}, {@code meeting:panel/01J…} or
 * {@code person:helen-marsh}.
 */
public record RecordId(Kind kind, String key) {
  private static final String ORGANISATION = "organisation/";

  /** The kinds of record. */
  public enum Kind {
    CASE,
    MEETING,
    /** One of the partnership's people, or an organisation in its directory. */
    PERSON,
    /** A public referral that is waiting or was declined. */
    REFERRAL,
    /** An imported review. */
    HISTORY
  }

  static RecordId ofOrganisation(String id) {
    return new RecordId(Kind.PERSON, ORGANISATION + id);
  }

  /** Returns the id of the organisation, if this is the record of one. */
  public Optional<String> organisation() {
    return kind == Kind.PERSON && key.startsWith(ORGANISATION)
        ? Optional.of(key.substring(ORGANISATION.length()))
        : Optional.empty();
  }

  /** Parses what {@link #text} wrote. */
  public static Optional<RecordId> parse(String text) {
    return Arrays.stream(Kind.values())
        .filter(kind -> text.startsWith(prefix(kind)))
        .map(kind -> new RecordId(kind, text.substring(prefix(kind).length())))
        .filter(id -> id.kind() != Kind.MEETING || id.key().contains("/"))
        .findFirst();
  }

  private static String prefix(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT) + ":";
  }

  /** The written form. */
  public String text() {
    return prefix(kind) + key;
  }

  /** The body of a meeting. */
  public String body() {
    return key.substring(0, key.indexOf('/'));
  }

  /** The id of a meeting. */
  public String meeting() {
    return key.substring(key.indexOf('/') + 1);
  }
}
