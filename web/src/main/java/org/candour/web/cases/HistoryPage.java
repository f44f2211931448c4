package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;

/**
 * View model of a case's full history, newest first.
 *
 * @param sections the pages of the History tab
 * @param unseen the reasons why some entries are withheld from the user for now
 */
public record HistoryPage(
    CaseHeader head, List<Link> sections, List<HistoryItem> events, List<ReasonView> unseen) {

  public static HistoryPage of(CaseView view) {
    CaseHeader head = CaseHeader.of(view, "/history");
    CasePageFactory pages = new CasePageFactory(view);
    return new HistoryPage(
        head,
        view.caller().canSeeAccessLog() ? sections(head, false) : List.of(),
        pages.events(),
        pages.withheldReasons());
  }

  /** Returns the pages of the History tab for a reader who may see the access log. */
  static List<Link> sections(CaseHeader head, boolean onAccessLog) {
    return List.of(
        new Link(
            head.identity().matter() ? "History" : "Case history",
            head.base() + "/history",
            !onAccessLog),
        new Link("Access log", head.base() + "/readings", onAccessLog));
  }
}
