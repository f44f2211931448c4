package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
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
 * @param item what it is listed under: a review, an item of business, or empty for the meeting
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
    Use use,
    Kind kind,
    String item,
    OnlineDetails online) {

  /** What a part is, in the order that a review's parts are printed. */
  enum Kind {
    AGENDA,
    SUMMARY,
    REFERRAL,
    RETURN,
    RECORD,
    GENOGRAM,
    CHRONOLOGY,
    PAPER,
    FILE,
    /** A comment that was not accepted or not answered, which follows its document. */
    COMMENT
  }

  /** What a new pack does with a part. */
  enum Use {
    PRINTED,
    /** The original of a return whose answers are printed. */
    LINKED,
    /** Another page says all that it does, as the summary does for a nil return. */
    MENTIONED,
    /** It records that the pack was sent, or only older packs have it, so it is left out. */
    LEFT_OUT
  }

  /** Ends the key of a whole referral. Older packs have room only for an extract, without this. */
  static final String WHOLE = ".whole";

  /** In the key of a chronology. Older packs keep their order of events, and lack this. */
  static final String BY_TIME = ".timed";

  /** The variant of an entry that was withdrawn after the pack was created. */
  static final String WITHDRAWN = "back";

  /** In the key of a summary, between its case and its review. */
  static final String SUMMARY = "/summary/";

  /** Starts the key of what was passed on with an item of business. */
  static final String PASSED_ON = "passed-on-";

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
    this(
        key,
        caseId,
        group,
        title,
        from,
        variant,
        passages,
        file,
        Use.PRINTED,
        file.isPresent() ? Kind.FILE : Kind.PAPER,
        "",
        OnlineDetails.NONE);
  }

  static String compiled(List<Passage> passages) {
    return COMPILED + ByteString.utf8(passages.toString()).sha256().hex();
  }

  PackedPart usedAs(Use other) {
    return new PackedPart(
        key, caseId, group, title, from, variant, passages, file, other, kind, item, online);
  }

  PackedPart as(Kind other) {
    return new PackedPart(
        key, caseId, group, title, from, variant, passages, file, use, other, item, online);
  }

  PackedPart under(String other) {
    return new PackedPart(
        key, caseId, group, title, from, variant, passages, file, use, kind, other, online);
  }

  PackedPart with(List<Passage> other) {
    return new PackedPart(
        key, caseId, group, title, from, variant, other, file, use, kind, item, online);
  }

  PackedPart with(OnlineDetails other) {
    return new PackedPart(
        key, caseId, group, title, from, variant, passages, file, use, kind, item, other);
  }

  /** Returns its author and date for the web page, which also names the sender of every file. */
  String fromOnScreen() {
    return file.filter(attached -> attached.agency().isEmpty())
        .map(FileView::provenance)
        .orElse(from);
  }

  boolean isWithdrawn() {
    return variant.equals(WITHDRAWN);
  }

  /** Whether it prints all of an answer. */
  boolean holds(String answer) {
    List<String> own = passages.stream().flatMap(PlainPassages::texts).toList();
    return AnswerPassages.of(answer).stream().flatMap(PlainPassages::texts).allMatch(own::contains);
  }

  /** Whether a new pack needs it, after packs that have these keys. */
  boolean isNewAfter(Set<String> packed) {
    return use != Use.LEFT_OUT
        && !packed.contains(key)
        && !packed.contains(key.replace(WHOLE, "").replace(BY_TIME, ""));
  }

  /** Whether the summary may quote it, apart from any restricted answers. */
  boolean isQuotable() {
    return variant.isEmpty() || variant.startsWith(COMPILED);
  }

  /** Whether a key is that of a part which a pack has because of its other parts. */
  static boolean isDerived(String key) {
    return key.contains(SUMMARY) || key.startsWith(PASSED_ON);
  }

  /** Returns the case that a part's key names; empty for a part of the meeting itself. */
  static Optional<String> caseOf(String key) {
    int slash = key.indexOf('/');
    return slash < 0 || key.startsWith("file/")
        ? Optional.empty()
        : Optional.of(key.substring(0, slash));
  }
}
