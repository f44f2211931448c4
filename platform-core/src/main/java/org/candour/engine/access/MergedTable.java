package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.RepeatedRows;
import org.candour.domain.pathway.Paper;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.KnownEntry;
import org.jspecify.annotations.Nullable;

/**
 * The rows of several answers merged into one table, earliest first. Undated rows come last, and
 * rows with the same date and time stay in the order in which the agencies answered. A row that an
 * agency sends again is listed once.
 *
 * @param columns the column headings, apart from the agency
 * @param empty the number of answers without rows, because they were erased or answered "not known"
 *     or "none"
 * @param by the index of the sort column, from 0
 */
public record MergedTable(List<String> columns, int by, int empty, List<Line> lines) {
  public MergedTable {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }

  /**
   * A row.
   *
   * @param agency the agency that supplied it; empty if it was not an agency's own answer
   * @param when the date it is sorted by; empty if undated
   * @param cells the text of each column
   */
  public record Line(Optional<String> agency, Optional<EventTime> when, List<String> cells) {
    public Line {
      cells = List.copyOf(cells);
    }

    private Line restricted() {
      List<String> marked = new ArrayList<>(cells);
      marked.set(cells.size() - 1, (cells.get(cells.size() - 1) + RestrictedContent.LABEL).strip());
      return new Line(agency, when, marked);
    }
  }

  /** Builds the table of a single chronology. */
  static MergedTable of(Field asked, Value.Rows rows) {
    Paper.Merge merge = new Paper.Merge(asked.id(), Chronology.DAY);
    return new MergedTable(
        asked.parts().stream().map(part -> part.field().label()).toList(),
        asked.parts().stream().map(part -> part.field().id()).toList().indexOf(Chronology.DAY),
        0,
        Chronology.sorted(rows.rows()).rows().stream()
            .map(row -> line(merge, asked.parts(), Optional.empty(), row))
            .toList());
  }

  static MergedTable of(
      Paper.Merge merge,
      Optional<Field> asked,
      List<KnownEntry> from,
      RestrictedContent restricted,
      SeenSubjects subjects) {
    List<GroupSubfield> parts = asked.map(Field::parts).orElse(List.of());
    List<Map.Entry<Map<String, Value>, Line>> lines = new ArrayList<>();
    RepeatedRows repeats = new RepeatedRows();
    int empty = 0;
    for (KnownEntry known : from) {
      Value value = known.event().answers().getOrDefault(merge.question(), new Value.NotKnown());
      if (asked.map(field -> subjects.worded(field, value)).orElse(value).open()
          instanceof Value.Rows rows) {
        Optional<String> agency = PaperSource.agencyOf(known.event());
        boolean marked = restricted.covers(known.sequence(), merge.question());
        for (Map<String, Value> row : repeats.additions(agency.orElse(""), rows)) {
          Line line = line(merge, parts, agency, row);
          lines.add(Map.entry(row, marked ? line.restricted() : line));
        }
      } else if (known.event().answers().containsKey(merge.question())) {
        empty++;
      }
    }
    if (asked.filter(field -> field.kind() == FieldKind.CHRONOLOGY).isPresent()) {
      lines = new ArrayList<>(Chronology.inOrder(lines, Map.Entry::getKey));
    }
    lines.sort(
        Comparator.comparing(
            line -> line.getValue().when().map(EventTime::start).orElse(Instant.MAX)));
    List<String> ids = parts.stream().map(part -> part.field().id()).toList();
    return new MergedTable(
        parts.stream().map(part -> part.field().label()).toList(),
        ids.indexOf(merge.by()),
        empty,
        lines.stream().map(Map.Entry::getValue).toList());
  }

  private static Line line(
      Paper.Merge merge,
      List<GroupSubfield> parts,
      Optional<String> agency,
      Map<String, Value> row) {
    return new Line(
        agency,
        Optional.ofNullable(row.get(merge.by())).flatMap(MergedTable::when),
        parts.stream()
            .map(GroupSubfield::field)
            .map(part -> displayText(part, row.get(part.id())))
            .toList());
  }

  /** A partial date sorts as its first possible day. */
  private static Optional<EventTime> when(Value value) {
    return value.moment().or(() -> value.knownDay().map(day -> new OnDate(day.first())));
  }

  private static String displayText(Field part, @Nullable Value value) {
    return value == null ? "" : part.displayText(value);
  }
}
