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
    /**
     * Where one member of the family lives. It is set by answering yes to {@code hide-address}, or
     * by a do-not-contact mark or safety warning while that question is unanswered. Answering no
     * lifts it.
     */
    ADDRESS,
    /**
     * An address that is the same house as one that another record hides. A {@code
     * ProtectionsRecorded} entry sets it, and withdrawing that entry lifts it.
     */
    HOUSE,
    /**
     * The mark on a person who must not be contacted, even if they have been removed from the
     * family. Clearing the mark lifts it, but the person's address stays hidden.
     */
    DO_NOT_CONTACT,
    /** A safety warning about a person. It is set and lifted as {@link #DO_NOT_CONTACT} is. */
    SAFETY_WARNING,
    /**
     * An answer that a {@code ReturnRestricted} entry names. A later such entry that leaves the
     * answer out lifts it.
     */
    RESTRICTED_ANSWER,
    /**
     * A file that is restricted, and lifted, as {@link #RESTRICTED_ANSWER} is. A {@code
     * ProtectionsRecorded} entry also sets it, as a copy, for a file with the same hash as one that
     * a related case restricts. Withdrawing that entry lifts the copy.
     */
    RESTRICTED_FILE,
    /**
     * Words that repeat what another record restricts or hides. A {@code ProtectionsRecorded} entry
     * sets it, and withdrawing that entry lifts it.
     */
    QUOTATION,
    /**
     * A conflict of interest. {@code ConflictDeclared} sets it, and {@code ConflictEnded} lifts it.
     */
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
