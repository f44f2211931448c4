package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.document.table.Cell;
import org.candour.document.table.Row;
import org.candour.document.table.Sheet;
import org.candour.document.table.TableFile;
import org.candour.document.text.DocumentText;
import org.candour.domain.form.Field;
import org.candour.domain.form.TextInput;

/**
 * Matches the tables and paragraphs of one document to a form's questions. It goes by their
 * wording, which survives any word processor and a change of policy, as hidden markers would not.
 */
final class WordFormMatcher {
  private static final Pattern NUMBERING = Pattern.compile("^\\s*(\\d{1,2}[.)]|•)\\s*");
  private static final Pattern HINT = Pattern.compile("\\[[^\\]]*]");
  private static final Pattern PAGE_NUMBER = Pattern.compile("(page ?)\\d*( ?of ?\\d*)?");

  private final WordForm form;
  private final List<Field> boxes;
  private final LocalDate today;

  /** The rows of cells in each box that was found. */
  private final Map<Field, List<List<String>>> written = new HashMap<>();

  private final List<Sheet> chronologies = new ArrayList<>();
  private final List<String> unplaced = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();

  WordFormMatcher(WordForm form, LocalDate today) {
    this.form = form;
    this.boxes = form.boxes();
    this.today = today;
  }

  FormReading match(DocumentText text, TableFile tables, boolean hasReference) {
    notes.addAll(tables.notes());
    tables.sheets().stream().filter(table -> !table.rows().isEmpty()).forEach(this::readTable);
    if (form.fields().stream().noneMatch(written::containsKey)
        && !(hasReference && written.size() + chronologies.size() > 0)) {
      return FormReading.nothing();
    }
    if (!hasReference) {
      notes.add("The form has no case reference. Check that it is about this case.");
    }
    readParagraphs(text);
    Optional<WrittenChronology> chronology =
        form.chronology()
            .map(
                field ->
                    new WrittenChronology(
                        field, List.copyOf(chronologies), today, form.subjects()));
    chronology.ifPresent(found -> unplaced.addAll(found.unplaced()));
    Stream.concat(
            form.fields().stream().filter(field -> !written.containsKey(field)),
            form.chronology().filter(field -> chronologies.isEmpty()).stream())
        .forEach(
            field ->
                notes.add(
                    "“"
                        + field.label()
                        + "” is not in this file. It was deleted or reworded, or this is an older form."));
    return new FormReading(
        answer(WordForm.AGENCY).text(),
        answer(WordForm.SENDER).text(),
        form.response().map(this::answer),
        form.fields().stream().map(this::answer).toList(),
        chronology,
        List.copyOf(unplaced),
        List.copyOf(notes));
  }

  private void readTable(Sheet table) {
    notes.addAll(table.notes());
    boolean isGroup =
        boxHeaded(table.rows().get(0).cell(0).text())
            .filter(box -> !box.parts().isEmpty())
            .isPresent();
    if (!isGroup
        && form.chronology()
            .filter(field -> WrittenChronology.isOne(field, table, today))
            .isPresent()) {
      chronologies.add(table);
      return;
    }
    List<List<String>> unknown = new ArrayList<>();
    List<List<String>> current = unknown;
    for (Row row : table.rows()) {
      List<String> cells =
          new ArrayList<>(row.cells().stream().map(cell -> textOf(cell, isGroup)).toList());
      // Deleting the line between two boxes joins them into one table.
      Optional<Field> box =
          boxHeaded(cells.get(0))
              .filter(
                  found ->
                      row.number() == 1
                          || (!isGroup
                              && !written.containsKey(found)
                              && isOnlyHeading(found, cells.get(0))));
      if (box.isPresent() && hasSameColumns(box.get(), cells)) {
        current = written.computeIfAbsent(box.get(), found -> new ArrayList<>());
        cells.set(0, afterHeading(box.get(), cells.get(0)));
        if (!box.get().parts().isEmpty()) {
          continue;
        }
      }
      current.add(cells);
    }
    if (!join(unknown).isEmpty()) {
      unplaced.add(join(unknown));
    }
  }

  private String textOf(Cell cell, boolean repeatsMerged) {
    if (cell.struck()) {
      unplaced.add("Struck through: " + cell.text());
    }
    return cell.struck() || (cell.merged() && !repeatsMerged) ? "" : cell.text();
  }

  /** Entries are read by position, so a table whose columns have changed is left to the user. */
  private static boolean hasSameColumns(Field box, List<String> headings) {
    return IntStream.range(0, box.parts().size())
        .allMatch(
            i ->
                i + 1 < headings.size()
                    && isOnlyHeading(box.parts().get(i).field(), headings.get(i + 1)));
  }

  /** Of two questions with the same wording, it prefers one that has not been found yet. */
  private Optional<Field> boxHeaded(String cell) {
    return boxes.stream()
        .filter(
            box ->
                isOnlyHeading(box, cell)
                    || (box.label().endsWith("?") && firstLine(cell).startsWith(box.label())))
        .min(
            Comparator.<Field>comparingInt(box -> -box.label().length())
                .thenComparing(written::containsKey));
  }

  private static boolean isOnlyHeading(Field box, String cell) {
    return ImportColumn.normaliseValue(firstLine(cell))
        .equals(ImportColumn.normaliseValue(firstLine(TextInput.singleLine(box.label()))));
  }

  private static String firstLine(String cell) {
    return NUMBERING.matcher(cell.lines().findFirst().orElse("")).replaceFirst("");
  }

  /** Returns what was typed beside a question, or ended up there when its cells were merged. */
  private static String afterHeading(Field box, String cell) {
    String sameLine =
        isOnlyHeading(box, cell) ? "" : firstLine(cell).substring(box.label().length());
    String below = cell.lines().skip(1).collect(Collectors.joining("\n"));
    Matcher hint = HINT.matcher(below);
    return (sameLine + "\n" + (hint.lookingAt() ? below.substring(hint.end()) : below)).strip();
  }

  /** Text under an empty box is taken as its answer. Any other is reported. */
  private void readParagraphs(DocumentText text) {
    Set<String> printed =
        form.printedLines().stream().map(ImportColumn::normaliseValue).collect(Collectors.toSet());
    Optional<Field> emptyBox = Optional.empty();
    for (DocumentText.Block block : text.blocks()) {
      if (block instanceof DocumentText.Table table) {
        emptyBox =
            boxHeaded(table.rows().get(0).get(0))
                .filter(
                    box ->
                        table.rows().size() == 1
                            && box.parts().isEmpty()
                            && answer(box).text().isEmpty());
        continue;
      }
      for (String line : block.text().lines().filter(found -> !found.isBlank()).toList()) {
        String words = ImportColumn.normaliseValue(line);
        if (printed.contains(words) || PAGE_NUMBER.matcher(words).matches()) {
          emptyBox = Optional.empty();
        } else if (emptyBox.isPresent() && block instanceof DocumentText.Paragraph) {
          written.computeIfAbsent(emptyBox.get(), box -> new ArrayList<>()).add(List.of(line));
          notes.add(
              "The text below the box for “" + emptyBox.get().label() + "” is read as its answer.");
        } else {
          emptyBox = Optional.empty();
          unplaced.add(line);
        }
      }
    }
  }

  private WrittenAnswer answer(Field field) {
    List<List<String>> rows = written.getOrDefault(field, List.of());
    return field.parts().isEmpty()
        ? WrittenAnswer.of(field, join(rows), today)
        : WrittenAnswer.ofRows(
            field,
            rows.stream()
                .filter(row -> row.size() > 1)
                .map(row -> row.subList(1, row.size()))
                .toList(),
            today);
  }

  private static String join(List<List<String>> rows) {
    return rows.stream()
        .map(row -> row.stream().filter(cell -> !cell.isBlank()).collect(Collectors.joining(" | ")))
        .filter(row -> !row.isEmpty())
        .collect(Collectors.joining("\n"));
  }
}
