package org.candour.application.meetings.packs;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Sentence;
import org.candour.engine.protections.RestrictedWords;

/**
 * A table of several agencies' entries in date order.
 *
 * <p>It flags days reported by more than one agency, since that is where accounts may conflict.
 * Readers decide whether they do.
 *
 * @param heads the column headings
 */
record ChronologyTable(List<String> heads, List<Line> lines) {
  private static final String MARKS = "Points to check";

  ChronologyTable {
    heads = List.copyOf(heads);
    lines = List.copyOf(lines);
  }

  /** One entry, with its date if known. */
  record Line(Optional<LocalDate> day, String agency, List<String> cells) {}

  Passage.Table table(String name, RestrictedWords unsafe) {
    Map<LocalDate, Set<String>> agenciesByDay = new HashMap<>();
    lines.forEach(
        line ->
            line.day()
                .ifPresent(
                    day ->
                        agenciesByDay
                            .computeIfAbsent(day, d -> new TreeSet<>())
                            .add(line.agency())));
    List<List<String>> rows = new ArrayList<>();
    for (Line line : lines) {
      List<String> cells = line.cells().stream().map(unsafe::withholdFrom).toList();
      rows.add(with(cells, cells.size(), others(line, agenciesByDay).orElse("")));
    }
    return new Passage.Table(name, with(heads, heads.size(), MARKS), rows);
  }

  private static Optional<String> others(Line line, Map<LocalDate, Set<String>> agenciesByDay) {
    List<String> others =
        line.day().map(day -> agenciesByDay.getOrDefault(day, Set.of())).orElse(Set.of()).stream()
            .filter(agency -> !agency.equals(line.agency()) && !agency.isEmpty())
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of("Compare with " + Sentence.and(others) + " on the same day.");
  }

  static List<String> with(List<String> cells, int at, String cell) {
    List<String> all = new ArrayList<>(cells);
    all.add(at, cell);
    return all;
  }
}
