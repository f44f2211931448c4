package org.candour.web.sheet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;

/**
 * Maps a table's columns to the framework's chronology columns by heading, in any order.
 *
 * @param at the index of the header row
 * @param columns the matched columns by zero-based position in the table
 * @param others the headings of unmatched columns
 */
record SheetColumnMapping(int at, Map<Integer, GroupSubfield> columns, List<String> others) {
  private static final int FIRST_ROWS = 25;

  /**
   * Alternative headings that agencies use for the standard columns. A trailing {@code *} matches
   * any suffix.
   */
  private static final Map<String, List<String>> ALIASES =
      Map.of(
          Chronology.SEEN,
          List.of(
              "seen",
              "child seen",
              "adult seen",
              "person seen",
              "subject seen",
              "was the child seen",
              "was the adult seen",
              "was the person seen"),
          Chronology.KEY_EVENT,
          List.of("key", "key event"),
          Chronology.DAY,
          List.of("date", "day", "when", "date of *", "event date", "contact date", "date time"),
          Chronology.TIME,
          List.of("time", "time of *", "event time", "contact time"),
          Chronology.SOURCE,
          List.of("source", "source of *", "record", "recorded in", "where recorded", "system"),
          Chronology.EVENT,
          List.of(
              "event",
              "events",
              "event *",
              "what happened",
              "contact",
              "contact *",
              "significant event",
              "description",
              "description of *",
              "details",
              "details of *",
              "summary",
              "incident"),
          Chronology.MEANING,
          List.of(
              "meaning",
              "comment",
              "comments",
              "analysis",
              "significance",
              "what it means",
              "action",
              "action taken",
              "actions",
              "what was done",
              "outcome",
              "response",
              "notes"));

  /**
   * Finds the row with the most matching headings, which skips any title rows. Returns empty if no
   * row matches.
   */
  static Optional<SheetColumnMapping> find(List<SheetTable.Row> rows, List<GroupSubfield> parts) {
    SheetColumnMapping best = new SheetColumnMapping(0, Map.of(), List.of());
    for (int at = 0; at < Math.min(FIRST_ROWS, rows.size()); at++) {
      SheetColumnMapping here = of(at, rows.get(at), parts);
      best = here.columns().size() > best.columns().size() ? here : best;
    }
    return best.columns().isEmpty() ? Optional.empty() : Optional.of(best);
  }

  private static SheetColumnMapping of(int at, SheetTable.Row row, List<GroupSubfield> parts) {
    Map<Integer, GroupSubfield> columns = new LinkedHashMap<>();
    List<GroupSubfield> left = new ArrayList<>(parts);
    for (boolean exactly : new boolean[] {true, false}) {
      for (int column = 0; column < row.cells().size(); column++) {
        String heading = normalise(row.cell(column));
        Optional<GroupSubfield> groupSubfield =
            columns.containsKey(column) || heading.isEmpty()
                ? Optional.empty()
                : left.stream()
                    .filter(
                        part ->
                            exactly ? matchesExactly(part, heading) : matchesAlias(part, heading))
                    .findFirst();
        if (groupSubfield.isPresent()) {
          columns.put(column, groupSubfield.get());
          left.remove(groupSubfield.get());
        }
      }
    }
    List<String> others = new ArrayList<>();
    for (int column = 0; column < row.cells().size(); column++) {
      if (!columns.containsKey(column) && !row.cell(column).isBlank()) {
        others.add(row.cell(column).strip());
      }
    }
    return new SheetColumnMapping(at, columns, others);
  }

  private static boolean matchesExactly(GroupSubfield part, String heading) {
    return normalise(part.field().label()).equals(heading) || part.field().id().equals(heading);
  }

  private static boolean matchesAlias(GroupSubfield part, String heading) {
    return ALIASES.getOrDefault(part.field().id(), List.of()).stream()
        .anyMatch(
            name ->
                name.endsWith("*")
                    ? heading.startsWith(name.substring(0, name.length() - 1))
                    : heading.equals(name));
  }

  /** Normalises a heading: lower case, without punctuation, line breaks or text in parentheses. */
  static String normalise(String heading) {
    return heading
        .toLowerCase(Locale.UK)
        .replaceAll("\\([^)]*\\)", " ")
        .replaceAll("[^\\p{L}\\p{N}]+", " ")
        .strip();
  }

  boolean has(String id) {
    return columns.values().stream().map(GroupSubfield::field).map(Field::id).anyMatch(id::equals);
  }
}
