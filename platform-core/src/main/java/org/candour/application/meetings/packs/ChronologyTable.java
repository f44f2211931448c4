package org.candour.application.meetings.packs;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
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
 * <p>It flags long gaps, and days reported by more than one agency, since that is where accounts
 * may conflict. Readers decide whether they do.
 *
 * @param heads the column headings
 */
record ChronologyTable(List<String> heads, List<Line> lines) {
  /** A period without entries longer than this many days is flagged. */
  static final int GAP_DAYS = 28;

  private static final String MARKS = "Points to check";

  ChronologyTable {
    heads = List.copyOf(heads);
    lines = List.copyOf(lines);
  }

  /** One entry, with its date if known. */
  record Line(Optional<LocalDate> day, String agency, List<String> cells) {}

  Passage table(String name, RestrictedWords unsafe) {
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
    Optional<LocalDate> before = Optional.empty();
    for (Line line : lines) {
      List<String> marks = new ArrayList<>();
      gap(before, line.day()).ifPresent(marks::add);
      others(line, agenciesByDay).ifPresent(marks::add);
      before = line.day().isPresent() ? line.day() : before;
      List<String> cells = line.cells().stream().map(unsafe::withholdFrom).toList();
      rows.add(with(cells, cells.size(), String.join(" ", marks)));
    }
    return new Passage.Table(name, with(heads, heads.size(), MARKS), rows);
  }

  private static Optional<String> gap(Optional<LocalDate> before, Optional<LocalDate> day) {
    return before
        .flatMap(last -> day.map(now -> ChronoUnit.DAYS.between(last, now) - 1))
        .filter(days -> days > GAP_DAYS)
        .map(days -> "Gap: no agency recorded anything in the previous " + days + " days.");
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
