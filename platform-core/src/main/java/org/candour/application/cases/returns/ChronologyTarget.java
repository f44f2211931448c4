package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.application.common.imports.CellDateParser;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportTarget;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.engine.family.SeenSubjects;

/** A return's chronology as the target of an import. */
public record ChronologyTarget(
    Field field, List<Map<String, Value>> existing, LocalDate today, SeenSubjects subjects)
    implements ImportTarget<ChronologyTarget.Entry> {
  private static final String REPLACE = "replace";
  private static final String MONTH_FIRST = "month-first";

  /** An imported entry, with the number that orders it within its day. */
  public record Entry(Map<String, Value> values, Optional<Double> sequence) {}

  @Override
  public List<ImportColumn> columns() {
    return ChronologyColumns.of(field);
  }

  @Override
  public List<ImportOption> options() {
    return List.of(
        new ImportOption(
            REPLACE,
            "Replace the existing entries ("
                + (existing.isEmpty()
                    ? "there are none"
                    : field.displayText(new Value.Rows(existing)))
                + ")"),
        new ImportOption(MONTH_FIRST, "Dates have the month first, so 5/3/24 is 3 May"));
  }

  @Override
  public RowParser<Entry> parser(Set<String> options) {
    return new ChronologyRowParser(
        field, kept(options), new CellDateParser(today, options.contains(MONTH_FIRST)), subjects);
  }

  private List<Map<String, Value>> kept(Set<String> options) {
    return options.contains(REPLACE) ? List.of() : existing;
  }

  @Override
  public List<String> headings() {
    return field.parts().stream().map(part -> part.field().label()).toList();
  }

  @Override
  public List<String> describe(Entry entry) {
    Map<String, Value> shown = subjects.worded(entry.values());
    return field.parts().stream()
        .map(GroupSubfield::field)
        .map(part -> Optional.ofNullable(shown.get(part.id())).map(part::displayText).orElse(""))
        .toList();
  }

  /** Returns the chronology after the import. */
  Value.Rows with(List<Entry> imported, Set<String> options) {
    List<Entry> ordered = new ArrayList<>(imported);
    if (ordered.stream().anyMatch(entry -> entry.sequence().isPresent())) {
      ordered.sort(Comparator.comparing(entry -> entry.sequence().orElse(0d)));
    } else if (isNewestFirst(ordered)) {
      Collections.reverse(ordered); // the sort by date keeps this order within a day
    }
    List<Map<String, Value>> all = new ArrayList<>(kept(options));
    ordered.forEach(entry -> all.add(entry.values()));
    return Chronology.sorted(all);
  }

  private static boolean isNewestFirst(List<Entry> entries) {
    List<LocalDate> days =
        entries.stream().flatMap(entry -> Chronology.day(entry.values()).stream()).toList();
    return days.stream().distinct().count() > 1
        && IntStream.range(1, days.size()).noneMatch(i -> days.get(i).isAfter(days.get(i - 1)));
  }
}
