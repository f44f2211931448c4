package org.candour.web.cases.history;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.cases.HistoryItem;

/**
 * View model of a case's shared notes, with the form to add one.
 *
 * @param visible whether the user may see shared notes at all
 */
public record SharedNotesPanel(boolean visible, boolean canAdd, List<Line> notes) {

  /**
   * One note.
   *
   * @param correctHref the URL for correcting or withdrawing it; empty if the user cannot
   */
  public record Line(String text, String author, String date, String correctHref) {}

  static SharedNotesPanel of(CaseView view) {
    return new SharedNotesPanel(
        SharedNote.areVisible(view),
        SharedNote.canAdd(view),
        SharedNote.in(view).stream().map(note -> line(view, note)).toList());
  }

  private static Line line(CaseView view, SharedNote note) {
    boolean correctable =
        SharedNote.canAdd(view) && new CorrectableEntry(view, note.entry()).mayBeCorrected();
    return new Line(
        note.text(),
        note.author() + ", " + note.role(),
        LondonTime.format(note.at()),
        correctable ? HistoryItem.url(view, note.entry().sequence(), "correct") : "");
  }
}
