package org.candour.web.cases;

import java.util.List;
import org.candour.casework.request.Lists;
import org.candour.time.At;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Pager;

/** View model of a case's access log. */
public record ReadingsPage(CaseHead head, List<Row> rows, Pager pager) {

  /** One access, granted or refused. */
  public record Row(String when, String name, String capacity, String what, boolean refused) {}

  static ReadingsPage of(CaseHead head, Lists.Page<Lists.ReadingRow> page) {
    return new ReadingsPage(
        head, rows(page), Pager.of(page, head.base() + Addresses.of("readings") + "?page="));
  }

  private static String what(Lists.ReadingRow row) {
    return row.what().words() + (row.part().isEmpty() ? "" : ": " + row.part());
  }

  /** Maps a page of access log entries to rows. */
  public static List<Row> rows(Lists.Page<Lists.ReadingRow> page) {
    return page.rows().stream()
        .map(r -> new Row(new At(r.at()).words(), r.name(), r.capacity(), what(r), r.refused()))
        .toList();
  }
}
