package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.text.FormattedEntry;
import org.candour.web.common.Urls;

/**
 * View model of one journal entry.
 *
 * @param links the actions available on the entry
 */
public record HistoryItem(FormattedEntry formatted, Links links) {
  /**
   * The URLs of the actions on an entry. Each is empty if unavailable.
   *
   * @param correct corrects the entry
   * @param erase erases its personal data
   * @param proof downloads the proof of a decision
   * @param confirm lets an attendee confirm or dispute the meeting record
   * @param protections says why part of the entry is withheld from other readers
   */
  public record Links(
      String correct, String erase, String proof, String confirm, String protections) {}

  /** A flag that the entry received when it was validated. */
  public record Note(String label, String colour, String message) {
    private static final String NEUTRAL = "grey";

    static Note of(EntryFlag flag) {
      String colour =
          switch (flag.kind()) {
            case LATE, GAP -> "yellow";
            case BREACH -> "red";
            case OVERRIDDEN -> "purple";
            case NOTE, OUTSIDE, UNDATED -> NEUTRAL;
          };
      return new Note(FormattedEntry.flagLabel(flag.kind()), colour, flag.says());
    }

    /** Whether a list of entries gives its message, as well as its label. */
    public boolean warns() {
      return !colour.equals(NEUTRAL);
    }
  }

  /** Returns the URL of an entry's own page, given the URL of its case. */
  public static String url(String caseUrl, long sequence) {
    return caseUrl + Urls.of("history", Long.toString(sequence));
  }

  /** Returns the URL of an action on an entry, such as "correct". */
  public static String url(CaseView view, long sequence, String action) {
    return url(CaseHeader.url(view), sequence) + Urls.of(action);
  }

  /** Whether the entry includes a chronology, which has its own page. */
  public boolean chronology() {
    return formatted.answers().stream().anyMatch(FormattedAnswer::chronology);
  }

  public long sequence() {
    return formatted.entry().sequence();
  }

  public boolean report() {
    return formatted.entry().metadata().basis() == EntryBasis.REPORT
        && !formatted.entry().verdict().has(EntryFlag.Kind.OUTSIDE);
  }

  /**
   * Returns, once each, the labels that a list gives alone. "Note" means nothing without its text.
   */
  public List<String> neutralLabels() {
    return formatted.flags().stream()
        .filter(flag -> flag.kind() != EntryFlag.Kind.NOTE)
        .map(Note::of)
        .filter(note -> !note.warns())
        .map(Note::label)
        .distinct()
        .toList();
  }

  public List<Note> notes() {
    return formatted.flags().stream().map(Note::of).toList();
  }
}
