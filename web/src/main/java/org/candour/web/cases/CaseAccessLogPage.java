package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/** View model of a case's access log. */
public record CaseAccessLogPage(CaseHeader head, List<Link> sections, List<Row> rows, Pager pager) {
  /** One access, granted or refused. */
  public record Row(
      String when, String name, String capacity, String description, boolean refused) {}

  public static CaseAccessLogPage of(CaseView view, ListRows.Page<ListRows.AccessLogRow> page) {
    CaseHeader head = CaseHeader.of(view, "/history");
    return new CaseAccessLogPage(
        head,
        HistoryPage.sections(view, "/readings"),
        rows(page),
        Pager.of(page, head.base() + Urls.of("readings") + "?page="));
  }

  private static String describe(ListRows.AccessLogRow row) {
    return row.kind().displayText() + (row.part().isEmpty() ? "" : ": " + row.part());
  }

  /** Maps a page of access log entries to rows. */
  public static List<Row> rows(ListRows.Page<ListRows.AccessLogRow> page) {
    return page.rows().stream()
        .map(
            r ->
                new Row(
                    new AtInstant(r.at()).displayText(),
                    r.name(),
                    r.capacity(),
                    describe(r),
                    r.refused()))
        .toList();
  }
}
