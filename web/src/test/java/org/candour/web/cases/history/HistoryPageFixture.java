package org.candour.web.cases.history;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.web.TestPageRenderer;

/** Test fixture: renders the History tab of a reader who has no private notes. */
public final class HistoryPageFixture {
  private HistoryPageFixture() {}

  public static String html(CaseView view) {
    NotesPanel notes = NotesPanel.of(view, List.of(), false, LocalDate.of(2026, 3, 16));
    return TestPageRenderer.html(HistoryTab.flow(view, notes).show());
  }
}
