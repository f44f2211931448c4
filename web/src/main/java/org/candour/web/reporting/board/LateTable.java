package org.candour.web.reporting.board;

import java.util.Arrays;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;

/** View model of one partnership's list of late work. */
public record LateTable(
    String partnership, String headline, String remainder, boolean overdue, List<Group> groups) {
  /** The work of one kind. */
  public record Group(String heading, List<Row> rows) {}

  /** One piece of work. It has no link if the reader cannot open it. */
  public record Row(
      String title,
      String href,
      String source,
      String owner,
      String firstDue,
      String status,
      boolean overdue,
      String reason) {}

  public static LateTable of(Caller caller, LateList list) {
    String base = Urls.of("p", caller.user().partnership().value());
    LateCounts counts = list.counts();
    return new LateTable(
        caller.framework().name(),
        counts.headline(),
        counts.remainder(),
        counts.count(LateItem.Standing.OVERDUE) > 0,
        Arrays.stream(LateItem.Kind.values())
            .map(
                kind ->
                    new Group(
                        kind.heading(),
                        list.ofKind(kind).stream().map(item -> row(base, item)).toList()))
            .filter(group -> !group.rows().isEmpty())
            .toList());
  }

  private static Row row(String base, LateItem item) {
    boolean restricted = item.title().isEmpty();
    return new Row(
        restricted ? item.source() : item.title(),
        item.path().map(path -> base + "/" + path).orElse(""),
        restricted ? "" : item.source(),
        restricted ? "Restricted" : item.owner(),
        item.dates().map(dates -> LondonTime.format(dates.first())).orElse("Not set"),
        item.statusText(),
        item.standing() == LateItem.Standing.OVERDUE,
        item.reason());
  }
}
