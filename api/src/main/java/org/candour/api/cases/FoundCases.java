package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.request.Lists;
import org.candour.time.When;

/** Cases that somebody looked for. */
public record FoundCases(List<Row> cases) implements JsonBody {
  /**
   * One of them.
   *
   * @param initials of whom it is about
   * @param place the entry in which the words stand, with what it says
   */
  public record Row(
      String reference,
      When received,
      Optional<String> initials,
      Optional<Long> place,
      Optional<String> entry) {}

  static FoundCases of(Lists.Page<Lists.CaseRow> page) {
    return of(page.rows());
  }

  static FoundCases of(List<Lists.CaseRow> rows) {
    return new FoundCases(rows.stream().map(FoundCases::row).toList());
  }

  private static Row row(Lists.CaseRow row) {
    Optional<Lists.Found> entry = row.found().filter(its -> its.place() > 0);
    return new Row(
        row.reference(),
        row.received(),
        Optional.of(row.initials()).filter(initials -> !initials.isEmpty()),
        entry.map(Lists.Found::place),
        entry.map(Lists.Found::title));
  }
}
