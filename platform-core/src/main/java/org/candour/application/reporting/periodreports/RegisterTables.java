package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ReviewSummary;

/**
 * Builds the tables of a register. Money, and anything in a public report, must have been approved.
 */
record RegisterTables(DraftContext draft, PeriodReportTemplate.Section section) {

  List<ReportTable> of(String typeId) {
    ReviewType type =
        draft.request.framework().pathway(typeId).filter(ReviewType::isMatter).orElse(null);
    if (type == null) {
      return List.of(
          new TableDraft(draft, section, typeId, Sentence.ofId(typeId))
              .ifEmpty("The policy no longer has this register.")
              .list("", ReportTable.Layout.STANDARD));
    }
    List<Field> sums =
        questions(type)
            .filter(field -> field.parts().stream().anyMatch(part -> isMoney(part.field())))
            .toList();
    List<RegisterEntry> entries =
        entries(type, !sums.isEmpty() || columns(type).anyMatch(RegisterTables::isMoney));
    if (sums.isEmpty()) {
      return List.of(list(type, entries));
    }
    if (entries.size() > 1) {
      draft.gap(
          section,
          entries.size()
              + " entries under “"
              + name(type)
              + "” are added together. If one replaces another, mark the earlier one as opened by mistake.");
    }
    return sums.stream()
        .map(
            field ->
                money(
                    sums.size() == 1
                        ? table(typeId, name(type))
                        : table(typeId + "-" + field.id(), field.label()),
                    field,
                    entries))
        .toList();
  }

  private List<RegisterEntry> entries(ReviewType type, boolean money) {
    List<RegisterEntry> entries =
        new ArrayList<>(
            draft
                .recordedToDate()
                .filter(row -> row.type().equals(type.id()))
                .flatMap(row -> entry(row).stream())
                .filter(entry -> entry.isFor(draft.period, money))
                .toList());
    if ((money || draft.isPublic())
        && entries.removeIf(
            entry -> entry.approvalStep().isPresent() && entry.approval().isEmpty())) {
      draft.gap(
          section, "An entry under “" + name(type) + "” has not been approved, so it is left out.");
    } else if (entries.isEmpty()) {
      draft.gap(section, "Nothing was recorded under “" + name(type) + "” for this period.");
    }
    if (money
        && draft.isPublic()
        && entries.stream().anyMatch(entry -> entry.namedYear().isEmpty())) {
      draft.gap(
          section,
          "An entry under “"
              + name(type)
              + "” does not name a year, such as "
              + draft.period.label()
              + ". It counts in the year in which it was agreed.");
    }
    return entries;
  }

  private Optional<RegisterEntry> entry(ReviewSummary row) {
    LoadedCase loaded = draft.load(row);
    return loaded
        .assessment()
        .matter()
        .map(status -> new RegisterEntry(row, status, loaded.journal().entries()));
  }

  private ReportTable list(ReviewType type, List<RegisterEntry> entries) {
    Map<String, Function<RegisterEntry, String>> cells = new LinkedHashMap<>();
    cells.put("Title", entry -> draft.quotations.label(entry.row()));
    cells.put(
        "Status",
        entry ->
            isApproved(entry)
                ? ""
                : entry
                    .row()
                    .ended()
                    .filter(draft.period::contains)
                    .map(day -> "Closed in " + ReportPeriod.monthOf(day))
                    .orElse("Open"));
    cells.put(
        "Score",
        entry ->
            answers(entry).scores(type).stream()
                .reduce((earlier, later) -> later)
                .map(score -> String.valueOf(score.value()))
                .orElse(""));
    columns(type)
        .forEach(
            field ->
                cells.put(
                    field.label(),
                    entry ->
                        answers(entry)
                            .latest(field.id())
                            .map(value -> cell(entry, field, value))
                            .orElse("")));
    cells.values().removeIf(cell -> entries.stream().map(cell).allMatch(String::isEmpty));
    TableDraft table = table(type.id(), name(type)).columns(cells.keySet().toArray(String[]::new));
    entries.forEach(
        entry ->
            table.line(
                source(entry),
                cells.values().stream().map(cell -> cell.apply(entry)).toArray(String[]::new)));
    return table.list("", ReportTable.Layout.STANDARD);
  }

  private boolean isApproved(RegisterEntry entry) {
    return draft.isPublic() && entry.approval().isPresent();
  }

  /** Progress on a year's entry is usually reported after the year has ended. */
  private MatterAnswers answers(RegisterEntry entry) {
    return isApproved(entry) || entry.namedYear().isPresent()
        ? entry.latest()
        : entry.asAt(draft.asAt());
  }

  private ReportTable money(TableDraft table, Field question, List<RegisterEntry> entries) {
    List<Field> parts =
        question.parts().stream()
            .map(part -> part.field())
            .filter(RegisterTables::isPrintable)
            .sorted(Comparator.comparing(RegisterTables::isMoney))
            .toList();
    table.columns(parts.stream().map(Field::label).toArray(String[]::new));
    List<Map<String, Value>> all = new ArrayList<>();
    for (RegisterEntry entry : entries) {
      for (Map<String, Value> row : approvedRows(entry, question)) {
        all.add(row);
        table.line(
            source(entry),
            parts.stream()
                .map(part -> cell(entry, part, row.getOrDefault(part.id(), new Value.NotKnown())))
                .toArray(String[]::new));
      }
    }
    long erased = entries.stream().filter(entry -> isErased(entry, question)).count();
    if (erased > 0) {
      draft.gap(
          section, "“" + question.label() + "” has been erased, so the report gives no total.");
      String sentence =
          "The amounts in %s have been erased, so no total can be given."
              .formatted(Plural.count(erased, "entry", "entries"));
      return table.ifEmpty(sentence).note(sentence).list("", ReportTable.Layout.STANDARD);
    }
    String[] totals =
        parts.stream().map(part -> isMoney(part) ? total(all, part) : "").toArray(String[]::new);
    String headline =
        parts.stream().filter(RegisterTables::isMoney).count() == 1
            ? question.label() + " came to " + totals[totals.length - 1]
            : "";
    totals[0] = ("Total " + totals[0]).strip();
    if (!all.isEmpty()) {
      table.line(List.of(), totals);
    }
    return table.list(headline, ReportTable.Layout.TOTALLED);
  }

  private static boolean isErased(RegisterEntry entry, Field question) {
    return entry.asApproved().latest(question.id()).map(Value::open).orElse(null)
        instanceof Value.Erased;
  }

  private List<Map<String, Value>> approvedRows(RegisterEntry entry, Field question) {
    Optional<Value> approved = entry.asApproved().latest(question.id());
    if (!approved.equals(entry.latest().latest(question.id()))) {
      draft.gap(
          section,
          "“"
              + question.label()
              + "” changed after approval. The report gives the amounts that were approved.");
    }
    return approved.orElse(null) instanceof Value.Rows table ? table.rows() : List.of();
  }

  private static String total(List<Map<String, Value>> rows, Field part) {
    return Headlines.pounds(
        rows.stream()
            .mapToLong(
                row ->
                    row.getOrDefault(part.id(), new Value.NotKnown()).open()
                            instanceof Value.Money money
                        ? money.pence()
                        : 0)
            .sum());
  }

  private String cell(RegisterEntry entry, Field field, Value value) {
    return value.open() instanceof Value.Money money
        ? Headlines.pounds(money.pence())
        : draft.quotations.checked(entry.row(), field.displayText(value)).orElse("Not quoted");
  }

  private static Stream<Field> columns(ReviewType type) {
    return questions(type)
        .filter(field -> type.matter().orElseThrow().columns().contains(field.id()));
  }

  private static Stream<Field> questions(ReviewType type) {
    Set<String> seen = new HashSet<>();
    return type.questions().filter(field -> isPrintable(field) && seen.add(field.id()));
  }

  private static boolean isPrintable(Field field) {
    return field.kind() != FieldKind.PERSON && field.kind() != FieldKind.CASES;
  }

  private static boolean isMoney(Field field) {
    return field.kind() == FieldKind.MONEY;
  }

  private static String name(ReviewType type) {
    return type.matter().orElseThrow().register();
  }

  private static List<CountedRow> source(RegisterEntry entry) {
    return List.of(new CountedRow(entry.row(), entry.row().received()));
  }

  private TableDraft table(String name, String title) {
    return new TableDraft(draft, section, name, title)
        .ifEmpty("There are no entries for this period.");
  }
}
