package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.copies.ReportQuotations;
import org.candour.application.common.journal.Redactor;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent.ReportFiguresFrozen;
import org.jspecify.annotations.Nullable;

/** Converts a report's tables to and from the answers that freeze them, and compares two sets. */
final class FrozenTables {

  private static final String SEPARATOR = " | ";
  private static final String LINE_BREAK = " ¶ ";

  private static final Pattern PLACEHOLDER = Pattern.compile("⟦(\\d+)⟧");

  private final Function<String, Set<String>> heldBy;
  private final Map<Value, Integer> quotations = new HashMap<>();

  private FrozenTables(Function<String, Set<String>> heldBy) {
    this.heldBy = heldBy;
  }

  /**
   * Returns the answers that freeze the tables. Text that a list quotes is stored apart from them,
   * so that it can be erased with its original.
   *
   * @param heldBy the texts that a case, matter or past review holds, by its id
   */
  static Map<String, Value> write(List<ReportTable> tables, Function<String, Set<String>> heldBy) {
    FrozenTables writer = new FrozenTables(heldBy);
    Value rows = new Value.Rows(tables.stream().map(writer::toRow).toList());
    Map<String, Value> answers = new HashMap<>(Map.of(ReportFiguresFrozen.TABLES, rows));
    writer.quotations.forEach(
        (quotation, number) -> answers.put(ReportFiguresFrozen.QUOTATION + number, quotation));
    return answers;
  }

  private Map<String, Value> toRow(ReportTable table) {
    String content =
        Stream.concat(
                Stream.of(table.columns().stream().map(FrozenTables::encode)),
                table.lines().stream().map(line -> cells(table, line)))
            .map(cells -> cells.collect(Collectors.joining(SEPARATOR)))
            .collect(Collectors.joining("\n"));
    return Map.of(
        "table",
        new Value.Text(table.id()),
        "section",
        new Value.Text(table.section()),
        "kind",
        new Value.Text(table.kind().name()),
        ReportFiguresFrozen.TITLE,
        new Value.Text(table.title()),
        "content",
        new Value.Text(content),
        "note",
        new Value.Text(table.note()),
        "headline",
        new Value.Text(table.headline()),
        "layout",
        new Value.Text(table.layout().name()),
        "emphasised",
        new Value.Text(String.valueOf(table.emphasised())));
  }

  /** A line of a list is about one record. */
  private Stream<String> cells(ReportTable table, ReportTable.Line line) {
    if (table.kind() != ReportTable.Kind.LIST || line.sources().isEmpty()) {
      return line.cells().stream().map(FrozenTables::encode);
    }
    String source = line.sources().get(0).review().subject();
    return line.cells().stream().map(cell -> withPlaceholders(cell, source));
  }

  private String withPlaceholders(String cell, String source) {
    Optional<String> longest =
        heldBy.apply(source).stream()
            .filter(cell::contains)
            .max(Comparator.comparingInt(String::length));
    if (longest.isEmpty()) {
      return encode(cell);
    }
    String text = longest.get();
    int number =
        quotations.computeIfAbsent(
            ReportQuotations.answer(source, text), added -> quotations.size() + 1);
    int start = cell.indexOf(text);
    return withPlaceholders(cell.substring(0, start), source)
        + "⟦%s⟧".formatted(number)
        + withPlaceholders(cell.substring(start + text.length()), source);
  }

  private static String withQuotations(String content, Map<String, Value> answers) {
    return PLACEHOLDER
        .matcher(content)
        .replaceAll(
            placeholder ->
                Matcher.quoteReplacement(
                    Optional.ofNullable(
                            answers.get(ReportFiguresFrozen.QUOTATION + placeholder.group(1)))
                        .flatMap(ReportQuotations::text)
                        .map(FrozenTables::encode)
                        .orElse(Redactor.MARKER)));
  }

  private static String encode(String cell) {
    return cell.replace('⟦', '[').replace('|', '¦').replace('¶', '⁋').replaceAll("\\R", LINE_BREAK);
  }

  /** Returns the tables of an entry, or none if they have been erased. */
  static List<ReportTable> read(JournalEntry entry) {
    return read(entry.event().answers());
  }

  static List<ReportTable> read(Map<String, Value> answers) {
    Value stored = answers.get(ReportFiguresFrozen.TABLES);
    if (stored == null || !(stored.open() instanceof Value.Rows tables)) {
      return List.of();
    }
    List<ReportTable> all = new ArrayList<>();
    for (Map<String, Value> parts : tables.rows()) {
      UnaryOperator<String> part = key -> parts.getOrDefault(key, new Value.Text("")).displayText();
      List<List<String>> lines =
          withQuotations(part.apply("content"), answers)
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
              part.apply(ReportFiguresFrozen.TITLE),
              lines.isEmpty() ? List.of() : lines.get(0),
              lines.stream().skip(1).map(cells -> new ReportTable.Line(cells, List.of())).toList(),
              part.apply("note"),
              part.apply("headline"),
              parts.containsKey("layout")
                  ? ReportTable.Layout.valueOf(part.apply("layout"))
                  : ReportTable.Layout.STANDARD,
              (int) ReportTable.number(part.apply("emphasised")).orElse(0)));
    }
    return all;
  }

  /**
   * Describes how the records now differ from the frozen tables. A report without a closing note
   * was frozen by a release that worded its tables differently, so only its plain numbers are
   * compared.
   */
  static List<String> differences(List<ReportTable> frozen, List<ReportTable> current) {

    List<String> found = new ArrayList<>();
    for (ReportTable now : read(write(current, source -> Set.of()))) {
      frozen.stream()
          .filter(before -> before.id().equals(now.id()) && !ReportBrief.isBrief(now))
          .flatMap(before -> describe(before, now, frozen).stream())
          .forEach(change -> found.add(now.title() + ": " + change + "."));
    }
    return found.stream().distinct().toList();
  }

  private static Optional<String> describe(
      ReportTable before, ReportTable now, List<ReportTable> frozen) {
    boolean sameWording = ClosingNote.in(frozen).isPresent();
    if (now.kind() == ReportTable.Kind.LIST) {
      boolean same =
          hasSameRows(before, now)
              && (ownHeadline(before).equals(ownHeadline(now)) || !ClosingNote.isCurrent(frozen));
      return sameWording && !same ? Optional.of("the records have changed") : Optional.empty();
    }
    if (sameWording
        ? !before.columns().equals(now.columns())
        : before.columns().size() != now.columns().size()) {
      // It was sent in a form that is no longer drafted.
      return Optional.empty();
    }
    Map<String, String> earlier = figures(before);
    Map<String, String> later = figures(now);
    return Stream.concat(earlier.keySet().stream(), later.keySet().stream())
        .distinct()
        .filter(label -> !Objects.equals(earlier.get(label), later.get(label)))
        .filter(label -> !wasWithheld(earlier.get(label), later.get(label)))
        .filter(
            label ->
                sameWording
                    || (later.containsKey(label)
                        && ReportTable.number(earlier.getOrDefault(label, "")).isPresent()))
        .map(
            label ->
                "“%s” was %s and is now %s"
                    .formatted(
                        label,
                        earlier.getOrDefault(label, "not shown"),
                        later.getOrDefault(label, "not shown")))
        .reduce((first, next) -> first + "; " + next);
  }

  /** Releases up to 1.3.0 counted the reviews published since the period in a note. */
  private static String ownHeadline(ReportTable list) {
    return ComparableWording.of(
        list.headline().split(Pattern.quote(ReviewLists.ALSO_DESCRIBED), -1)[0]);
  }

  /** Releases up to 1.3.0 withheld a small number of missed time limits. */
  private static boolean wasWithheld(@Nullable String earlier, @Nullable String later) {
    return SmallNumbers.PROTECTED.count(1).text().equals(earlier)
        && later != null
        && later.matches("[1-4]");
  }

  /** Releases up to 1.3.0 said that a review published after the period had completed nothing. */
  private static boolean hasSameRows(ReportTable before, ReportTable now) {
    return before.rows().size() == now.rows().size()
        && IntStream.range(0, now.rows().size())
            .allMatch(
                index -> {
                  ComparableBoardRows rows =
                      ComparableBoardRows.of(before.rows().get(index), now.rows().get(index));
                  String earlier = ComparableWording.ofRow(rows.frozen()).toString();
                  String later = ComparableWording.ofRow(rows.current()).toString();
                  return later.equals(earlier)
                      || later.equals(
                          earlier.replaceFirst("We have completed 0 of \\d+ actions?", ""));
                });
  }

  private static Map<String, String> figures(ReportTable table) {
    Map<String, String> figures = new LinkedHashMap<>();
    table.rows().stream()
        .map(cells -> cells.stream().map(ComparableWording::of).toList())
        .forEach(
            cells -> figures.put(cells.get(0), String.join(", ", cells.subList(1, cells.size()))));
    return figures;
  }
}
