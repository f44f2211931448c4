package org.candour.domain.journal;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * Identifies one protection in a case. It holds only ids, and stays the same if the protection is
 * lifted and set again.
 */
@Stored
public record ProtectionKey(Type type, String id) {
  /** What is protected. */
  @Stored
  public enum Type {
    /** Where one member of the family lives. */
    ADDRESS,
    /** An address that is the same house as one that another case hides. */
    HOUSE,
    DO_NOT_CONTACT,
    SAFETY_WARNING,
    RESTRICTED_ANSWER,
    RESTRICTED_FILE,
    /** Words that repeat what another case restricts. */
    QUOTATION,
    CONFLICT;

    String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public static ProtectionKey address(String member) {
    return new ProtectionKey(Type.ADDRESS, member);
  }

  public static ProtectionKey house(AnswerKey address) {
    return new ProtectionKey(Type.HOUSE, address.place() + ":" + address.field());
  }

  public static ProtectionKey doNotContact(String member) {
    return new ProtectionKey(Type.DO_NOT_CONTACT, member);
  }

  public static ProtectionKey safetyWarning(String member) {
    return new ProtectionKey(Type.SAFETY_WARNING, member);
  }

  public static ProtectionKey restrictedAnswer(ReturnEvent.ReturnRestricted of, String question) {
    return new ProtectionKey(
        Type.RESTRICTED_ANSWER, String.join(":", of.review(), of.step(), of.agency(), question));
  }

  /** Identifies a restricted file by the entry that attached it. */
  public static ProtectionKey restrictedFile(long sequence) {
    return new ProtectionKey(Type.RESTRICTED_FILE, Long.toString(sequence));
  }

  /** Identifies a file that another case restricts by the entry that attached it here. */
  public static ProtectionKey copiedFile(long sequence) {
    return new ProtectionKey(Type.RESTRICTED_FILE, "copy:" + sequence);
  }

  /** Identifies another case's words by the entry that records where they are repeated. */
  public static ProtectionKey quotation(long sequence) {
    return new ProtectionKey(Type.QUOTATION, Long.toString(sequence));
  }

  public static ProtectionKey conflict(PersonId person) {
    return new ProtectionKey(Type.CONFLICT, person.value());
  }

  /** Returns the agency whose answer is restricted; empty for any other protection. */
  public Optional<String> restrictingAgency() {
    return Arrays.stream(id.split(":", -1))
        .skip(2)
        .findFirst()
        .filter(agency -> type == Type.RESTRICTED_ANSWER);
  }

  /** Returns the key as pages and programs send it, such as {@code conflict:nina}. */
  public String code() {
    return type.code() + ":" + id;
  }

  /** Reads a {@link #code}. */
  public static Optional<ProtectionKey> parse(String code) {
    return Arrays.stream(Type.values())
        .filter(type -> code.startsWith(type.code() + ":"))
        .map(type -> new ProtectionKey(type, code.substring(type.code().length() + 1)))
        .findFirst();
  }
}
