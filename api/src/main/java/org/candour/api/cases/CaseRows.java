package org.candour.api.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.request.Lists;
import org.candour.time.When;

/**
 * A page of cases, or the cases changed since a cursor.
 *
 * @param mark the cursor for the client's next request
 * @param more whether further changes are available immediately; absent in a paged list
 */
public record CaseRows(
    List<Row> cases, int page, int pages, long total, String mark, Optional<Boolean> more)
    implements JsonBody {
  public record Row(
      String reference,
      String title,
      String reviewType,
      String status,
      When received,
      Optional<Instant> nextDue) {}

  static CaseRows of(Lists.Marked<Lists.Page<Lists.CaseRow>> marked) {
    Lists.Page<Lists.CaseRow> page = marked.cases();
    return new CaseRows(
        rows(page.rows()),
        page.number(),
        page.pages(),
        page.total(),
        marked.mark(),
        Optional.empty());
  }

  static CaseRows changed(Lists.Marked<List<Lists.CaseRow>> marked) {
    return new CaseRows(
        rows(marked.cases()),
        1,
        1,
        marked.cases().size(),
        marked.mark(),
        Optional.of(marked.more()));
  }

  private static List<Row> rows(List<Lists.CaseRow> rows) {
    return rows.stream()
        .map(
            r ->
                new Row(
                    r.reference(),
                    r.title(),
                    r.reviewType(),
                    r.status(),
                    r.received(),
                    r.nextDue()))
        .toList();
  }
}
