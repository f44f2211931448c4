package org.candour.application.periodreports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;

/** Converts a report's tables to and from the answer that freezes them, and compares two sets. */
final class FrozenTables {

  private static final String SEPARATOR = " | ";
  private static final String LINE_BREAK = " ¶ ";

  private FrozenTables() {}

  static Value write(List<ReportTable> tables) {
    return new Value.Rows(tables.stream().map(FrozenTables::write).toList());
  }

  private static Map<String, Value> write(ReportTable table) {
    String content =
        Stream.concat(Stream.of(table.columns()), table.rows().stream())
            .map(
                cells ->
                    cells.stream().map(FrozenTables::encode).collect(Collectors.joining(SEPARATOR)))
            .collect(Collectors.joining("\n"));
    return Map.of(
        "table", new Value.Text(table.id()),
        "section", new Value.Text(table.section()),
        "kind", new Value.Text(table.kind().name()),
        "title", new Value.Text(table.title()),
        "content", new Value.Text(content),
        "note", new Value.Text(table.note()));
  }

  private static String encode(String cell) {
    return cell.replace('|', '¦').replace('¶', '⁋').replaceAll("\\R", LINE_BREAK);
  }

  /** Returns the tables of an entry, or none if they have been erased. */
  static List<ReportTable> read(JournalEntry entry) {
    Value stored = entry.what().answers().get(ReportEvent.ReportFiguresFrozen.TABLES);
    return stored != null && stored.open() instanceof Value.Rows tables ? read(tables) : List.of();
  }

  private static List<ReportTable> read(Value.Rows tables) {
    List<ReportTable> all = new ArrayList<>();
    for (Map<String, Value> parts : tables.rows()) {
      UnaryOperator<String> part = key -> parts.getOrDefault(key, new Value.Text("")).words();
      List<List<String>> lines =
          part.apply("content")
              .lines()
              .map(
                  line ->
                      Arrays.stream(line.split(Pattern.quote(SEPARATOR), -1))
                          .map(cell -> cell.replace(LINE_BREAK, "\n"))
                          .toList())
              .toList();
      all.add(
          new ReportTable(
              part.apply("table"),
              part.apply("section"),
              ReportTable.Kind.valueOf(part.apply("kind")),
              part.apply("title"),
              lines.isEmpty() ? List.of() : lines.get(0),
              lines.stream().skip(1).map(cells -> new ReportTable.Line(cells, List.of())).toList(),
              part.apply("note")));
    }
    return all;
  }

  /**
   * Describes how the records now differ from the frozen tables.
   *
   * @param detailed whether to give the numbers, whose difference may be one case
   */
  static List<String> differences(
      List<ReportTable> frozen, List<ReportTable> current, boolean detailed) {
    List<String> found = new ArrayList<>();
    for (ReportTable now : read((Value.Rows) write(current))) {
      frozen.stream()
          .filter(before -> before.id().equals(now.id()) && !before.rows().equals(now.rows()))
          .forEach(before -> found.add(now.title() + ": " + describe(before, now, detailed)));
    }
    return found;
  }

  private static String describe(ReportTable before, ReportTable now, boolean detailed) {
    if (!detailed || now.kind() == ReportTable.Kind.LIST) {
      return "the records have changed.";
    }
    Map<String, String> earlier = figures(before);
    Map<String, String> later = figures(now);
    return Stream.concat(earlier.keySet().stream(), later.keySet().stream())
        .distinct()
        .filter(label -> !Objects.equals(earlier.get(label), later.get(label)))
        .map(
            label ->
                "“"
                    + label
                    + "” was "
                    + earlier.getOrDefault(label, "not shown")
                    + " and is now "
                    + later.getOrDefault(label, "not shown"))
        .collect(Collectors.joining("; ", "", "."));
  }

  private static Map<String, String> figures(ReportTable table) {
    Map<String, String> figures = new LinkedHashMap<>();
    table.rows().forEach(cells -> figures.put(cells.get(0), cells.get(cells.size() - 1)));
    return figures;
  }
}
