package org.candour.web.cases.history;

import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.form.FormFlow;

/** View model of a case's History tab: its entries, with the notes beside them. */
public record HistoryTab(HistoryPage history, NotesPanel notes) {
  /** Returns the flow of the tab's note forms. */
  static FormFlow flow(CaseView view, NotesPanel notes) {
    return FormFlow.of(
        "cases/history.vm",
        CaseHeader.subpage(view, view.title() + ": history"),
        form -> new HistoryTab(HistoryPage.of(view), notes));
  }

  static String url(CaseView view) {
    return CaseHeader.url(view) + "/history";
  }
}
