package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.files.FileView;
import org.candour.document.write.pdf.Passage;
import org.candour.proof.ByteString;

/**
 * One part of a pack, as one user may read it.
 *
 * @param key identifies its sources: a case and the sequence numbers of its entries
 * @param caseId the case; empty for a part of the meeting itself
 * @param group its heading in the table of contents
 * @param from its author and date
 * @param variant how it differs from the unrestricted version; empty if it does not
 * @param passages its text; empty for a file
 */
record PackedPart(
    String key,
    String caseId,
    String group,
    String title,
    String from,
    String variant,
    List<Passage> passages,
    Optional<FileView> file,
    Use use) {

  /** What a new pack does with a part. */
  enum Use {
    PRINTED,
    /** The original of a return whose answers are printed. */
    LINKED,
    /** It records that the pack was sent, or only older packs have it, so it is left out. */
    LEFT_OUT
  }

  /** Ends the key of a whole referral. Older packs have room only for an extract, without this. */
  static final String WHOLE = ".whole";

  /** The start of the variant of a part whose text readers may see differently. */
  private static final String COMPILED = "compiled ";

  PackedPart {
    passages = List.copyOf(passages);
  }

  PackedPart(
      String key,
      String caseId,
      String group,
      String title,
      String from,
      String variant,
      List<Passage> passages,
      Optional<FileView> file) {
    this(key, caseId, group, title, from, variant, passages, file, Use.PRINTED);
  }

  static String compiled(List<Passage> passages) {
    return COMPILED + ByteString.utf8(passages.toString()).sha256().hex();
  }

  PackedPart usedAs(Use other) {
    return new PackedPart(key, caseId, group, title, from, variant, passages, file, other);
  }

  /** Whether a new pack needs it, after packs that have these keys. */
  boolean isNewAfter(Set<String> packed) {
    return use != Use.LEFT_OUT && !packed.contains(key) && !packed.contains(key.replace(WHOLE, ""));
  }

  /** Whether the front sheet may quote it, apart from any restricted answers. */
  boolean isQuotable() {
    return variant.isEmpty() || variant.startsWith(COMPILED);
  }

  /** Returns the case that a part's key names; empty for a part of the meeting itself. */
  static Optional<String> caseOf(String key) {
    int slash = key.indexOf('/');
    return slash < 0 || key.startsWith("file/")
        ? Optional.empty()
        : Optional.of(key.substring(0, slash));
  }
}
