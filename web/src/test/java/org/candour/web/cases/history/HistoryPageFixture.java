package org.candour.web.cases.history;

import org.candour.application.cases.CaseView;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.Page;

/** Test fixture: renders the history of a case. */
public final class HistoryPageFixture {
  private HistoryPageFixture() {}

  /** Renders the page of the newest entry. */
  public static String newestEntry(CaseView view) {
    long newest = view.history().get(view.history().size() - 1).sequence();
    return TestPageRenderer.page(
        "cases/entry.vm",
        Page.plain("Entry"),
        EntryController.EntryPage.of(view, newest).orElseThrow());
  }

  public static String html(CaseView view) {
    return TestPageRenderer.page(
        "cases/history.vm", Page.plain("History"), HistoryPage.of(view, 1));
  }
}
