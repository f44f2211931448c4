package org.candour.web.common.imports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.imports.ImportPreview.RowMessage;
import org.candour.domain.rule.Plural;

/**
 * Messages about rows, with each message stated once for all the rows of a sheet that share it.
 *
 * @param unlisted the number of further messages, beyond what a page can usefully show
 */
public record RowReport(List<Line> lines, int unlisted) {
  private static final int MAX_LINES = 500;

  /**
   * One message.
   *
   * @param rows such as "Rows 2 to 5, 9"
   */
  public record Line(String rows, String message) {}

  static RowReport of(List<RowMessage> messages, boolean nameSheets) {
    record Key(String sheet, String message) {}
    Map<Key, List<Integer>> groups = new LinkedHashMap<>();
    int unlisted = 0;
    for (RowMessage message : messages) {
      Key key = new Key(message.sheet(), message.message());
      if (groups.size() < MAX_LINES || groups.containsKey(key)) {
        groups.computeIfAbsent(key, unused -> new ArrayList<>()).add(message.row());
      } else {
        unlisted++;
      }
    }
    List<Line> lines = new ArrayList<>();
    groups.forEach(
        (key, rows) ->
            lines.add(
                new Line(
                    (nameSheets ? "“" + key.sheet() + "”, row" : "Row")
                        + Plural.choose(rows.size(), " ", "s ")
                        + ranges(rows),
                    key.message())));
    return new RowReport(lines, unlisted);
  }

  private static String ranges(List<Integer> rows) {
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < rows.size(); i++) {
      if (i + 1 == rows.size() || rows.get(i + 1) > rows.get(i) + 1) {
        ranges.add(rows.get(first) + (i == first ? "" : " to " + rows.get(i)));
        first = i + 1;
      }
    }
    return String.join(", ", ranges);
  }
}
