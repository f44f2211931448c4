package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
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
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableCollector;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.Remarks;
import org.candour.domain.form.Field;
import org.candour.domain.form.TextInput;

/**
 * Matches the tables and paragraphs of one document to a form's questions. It goes by their
 * wording, which survives any word processor and a change of policy, as hidden markers would not.
 */
final class WordFormMatcher {
  private static final Pattern NUMBERING = Pattern.compile("^\\s*(\\d{1,2}[.)]|•)\\s*");
  private static final Pattern HINT = Pattern.compile("\\[([^\\]]*)]");
  private static final Pattern PAGE_NUMBER = Pattern.compile("(page ?)\\d*( ?of ?\\d*)?");

  private static final Pattern BARE_PAGE_NUMBER = Pattern.compile("\\d{1,2}");
  private static final String UNCOVERABLE =
      "Some text is blacked out or may lie under a shape. Anyone who downloads the file can still uncover it.";

  /** A logo or a sensitivity label in a header or footer is no part of a reply. */
  private static final Set<String> LETTERHEAD = Set.of(Remarks.PICTURE, Remarks.TEXT_BOX);

  private final WordForm form;
  private final List<Field> boxes;
  private final LocalDate today;

  /** The rows of cells in each box that was found. */
  private final Map<Field, List<List<String>>> written = new HashMap<>();

  private final Map<Field, Set<String>> remarks = new LinkedHashMap<>();
  private final Map<Field, String> overHints = new LinkedHashMap<>();
  private final List<Sheet> chronologies = new ArrayList<>();
  private final List<String> unplaced = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();

  private final Set<String> printed;

  /** The question that was read last, which tells the user where something outside a box is. */
  private Optional<Field> above = Optional.empty();

  /** Whether text here answers that question, because its box is empty. */
  private boolean belowEmptyBox;

  WordFormMatcher(WordForm form, LocalDate today) {
    this.form = form;
    this.printed =
        form.printedLines().stream().map(ImportColumn::normaliseValue).collect(Collectors.toSet());
    this.boxes = form.boxes();
    this.today = today;
  }

  /** Reads a document, given a sheet for each table in its body. */
  FormReading match(DocumentText text, List<Sheet> sheets, boolean hasReference) {
    noteFeatures(text);
    Iterator<Sheet> sheet = sheets.iterator();
    for (DocumentText.Block block : text.body()) {
      if (block instanceof DocumentText.Table table) {
        readTable(table, sheet.next());
      } else {
        readParagraph(block);
      }
    }
    overHints.forEach(this::readOverHint);
    readMargins(text);

    if (form.fields().stream().noneMatch(written::containsKey)
        && !(hasReference && written.size() + chronologies.size() > 0)) {
      return hidesText(text) ? FormReading.nothing(UNCOVERABLE) : FormReading.nothing();
    }
    if (!hasReference) {
      notes.add("The form has no case reference. Check that it is about this case.");
    }
    remarks.forEach(
        (box, said) -> {
          if (!form.fields().contains(box) && !form.response().equals(Optional.of(box))) {
            note("In “" + box.label() + "”", said);
          }
        });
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

  private void noteFeatures(DocumentText text) {
    if (text.has(DocumentText.Feature.TRACKED_CHANGES)) {
      notes.add(TableCollector.TRACKED_CHANGES);
    }
    if (text.has(DocumentText.Feature.COMMENTS)) {
      notes.add(TableCollector.COMMENTS);
    }
    if (hidesText(text)) {
      notes.add(UNCOVERABLE);
    }
  }

  private static boolean hidesText(DocumentText text) {
    return text.has(DocumentText.Feature.BLACKED_OUT)
        || text.has(DocumentText.Feature.COVERED_TEXT);
  }

  private void note(String place, Collection<String> said) {
    said.forEach(remark -> notes.add(place + ": " + remark));
  }

  private void remark(Optional<Field> box, List<String> said) {
    box.ifPresentOrElse(
        found -> remarks.computeIfAbsent(found, key -> new LinkedHashSet<>()).addAll(said),
        () ->
            note(
                above.map(last -> "Below “" + last.label() + "”").orElse("Above the questions"),
                said));
  }

  private void readTable(DocumentText.Table table, Sheet sheet) {
    belowEmptyBox = false;
    boolean isGroup =
        boxHeaded(table.cells().get(0).get(0).text())
            .filter(box -> !box.parts().isEmpty())
            .isPresent();
    form.chronology()
        .filter(
            field ->
                !isGroup && !sheet.rows().isEmpty() && WrittenChronology.isOne(field, sheet, today))
        .ifPresentOrElse(
            field -> readChronology(field, table, sheet), () -> readBoxes(table, isGroup));
  }

  private void readChronology(Field field, DocumentText.Table table, Sheet sheet) {
    chronologies.add(sheet);
    above = Optional.of(field);
    remark(above, sheet.notes());
    sheet.rows().get(0).cells().forEach(heading -> remark(above, heading.remarks()));
    readColumnHints(
        field, table.cells().get(0).stream().map(DocumentText.TableCell::text).toList());
  }

  /** Lists anything that was typed over the hint under one of the form's column headings. */
  private void readColumnHints(Field table, List<String> headings) {
    List<String> own =
        form.columnHeadings(table).stream()
            .flatMap(String::lines)
            .map(ImportColumn::normaliseValue)
            .toList();
    headings.stream()
        .flatMap(heading -> heading.lines().skip(1))
        .filter(line -> !line.isBlank() && !own.contains(ImportColumn.normaliseValue(line)))
        .forEach(unplaced::add);
  }

  private void readBoxes(DocumentText.Table table, boolean isGroup) {
    List<List<String>> unknown = new ArrayList<>();
    Optional<Field> current = Optional.empty();
    List<String> previous = List.of();
    for (List<DocumentText.TableCell> row : table.cells()) {
      boolean first = previous.isEmpty();
      List<String> cells = texts(row, previous);
      // Deleting the line between two boxes joins them into one table.
      Optional<Field> box =
          boxHeaded(cells.get(0))
              .filter(
                  found ->
                      first
                          || (!isGroup
                              && !written.containsKey(found)
                              && isOnlyHeading(found, cells.get(0))))
              .filter(found -> hasSameColumns(found, cells));
      if (box.isPresent()) {
        current = box;
        above = box;
        readHeading(box.get(), cells);
      } else {
        current.map(this::rowsOf).orElse(unknown).add(cells);
        current.filter(group -> isGroup).ifPresent(group -> readRowTitle(group, cells.get(0)));
      }
      previous = box.isPresent() ? List.of("") : cells;
      remark(current, row.stream().flatMap(cell -> cell.remarks().stream()).toList());
    }
    if (!BoxText.of(unknown).isEmpty()) {
      unplaced.add(BoxText.of(unknown));
    }
    belowEmptyBox =
        current.filter(box -> box.parts().isEmpty() && answer(box).text().isEmpty()).isPresent();
  }

  /** A title is no part of an entry, so one that the form did not print is listed. */
  private void readRowTitle(Field group, String title) {
    if (!title.isEmpty()
        && form.rowTitles(group).stream()
            .map(ImportColumn::normaliseValue)
            .noneMatch(ImportColumn.normaliseValue(title)::equals)) {
      unplaced.add(group.label() + ": " + title);
    }
  }

  private List<List<String>> rowsOf(Field box) {
    return written.computeIfAbsent(box, key -> new ArrayList<>());
  }

  /** A merged cell belongs to each row that it spans, if that row has text of its own. */
  private List<String> texts(List<DocumentText.TableCell> row, List<String> previous) {
    boolean used = row.stream().anyMatch(cell -> !cell.text().isEmpty());
    List<String> texts = new ArrayList<>();
    for (DocumentText.TableCell cell : row) {
      cell.blocks().forEach(this::listStruck);
      texts.add(
          used && cell.continued() && texts.size() < previous.size()
              ? previous.get(texts.size())
              : BoxText.of(cell));
    }
    return texts;
  }

  private void listStruck(DocumentText.Block block) {
    if (block instanceof DocumentText.Paragraph paragraph && !paragraph.struck().isEmpty()) {
      unplaced.add("Struck through: " + paragraph.struck());
    }
  }

  private void readHeading(Field box, List<String> cells) {
    List<List<String>> rows = rowsOf(box);
    String typed = afterHeading(box, cells.get(0));
    List<String> others = cells.subList(1, cells.size());
    if (box.parts().isEmpty()) {
      rows.add(Stream.concat(Stream.of(typed), others.stream()).toList());
    } else {
      Stream.of(typed).filter(text -> !text.isEmpty()).forEach(unplaced::add);
      readColumnHints(box, others);
    }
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
  private String afterHeading(Field box, String cell) {
    String sameLine =
        isOnlyHeading(box, cell) ? "" : firstLine(cell).substring(box.label().length());
    String below = cell.lines().skip(1).collect(Collectors.joining("\n"));
    Matcher hint = HINT.matcher(below);
    if (hint.lookingAt()) {
      String typed = hint.group(1).replaceAll("\\h+", " ");
      for (String own : form.hints(box)) {
        typed = typed.replace(own.strip().replaceAll("\\h+", " "), "");
      }
      if (!typed.isBlank()) {
        overHints.merge(box, typed.strip(), (one, other) -> one + "\n" + other);
      }
      below = below.substring(hint.end());
    }
    return (sameLine + "\n" + below).strip();
  }

  /** Other words in a hint's brackets may be an older hint, so they never add to an answer. */
  private void readOverHint(Field box, String typed) {
    if (box.parts().isEmpty() && answer(box).text().isEmpty()) {
      rowsOf(box).add(List.of(typed));
      remark(
          Optional.of(box),
          List.of("These words were in place of the hint. Check that they are an answer."));
    } else {
      unplaced.add("In place of the hint for “" + box.label() + "”: " + typed);
    }
  }

  /** Text under an empty box is taken as its answer. Any other is reported. */
  private void readParagraph(DocumentText.Block block) {
    Optional<Field> answered = Optional.empty();
    for (String line : block.text().lines().filter(found -> !found.isBlank()).toList()) {
      belowEmptyBox &= !isPrinted(line) && block instanceof DocumentText.Paragraph;
      if (belowEmptyBox) {
        answered = above;
        rowsOf(above.orElseThrow()).add(List.of(line));
        remark(above, List.of("The text below the box is read as its answer."));
      } else if (!isPrinted(line)) {
        unplaced.add(line);
      }
    }
    listStruck(block);
    // a picture above the first question is a logo, as it is in a header
    remark(
        answered,
        block.remarks().stream()
            .filter(said -> above.isPresent() || !said.equals(Remarks.PICTURE))
            .toList());
  }

  private void readMargins(DocumentText text) {
    Set<DocumentText.Block> body = new HashSet<>(text.body());
    for (DocumentText.Block block : new LinkedHashSet<>(text.blocks())) {
      if (!body.contains(block)) {
        block
            .text()
            .lines()
            .filter(
                line ->
                    !line.isBlank()
                        && !isPrinted(line)
                        && !BARE_PAGE_NUMBER.matcher(line).matches())
            .forEach(unplaced::add);
        note(
            "In a header, footer or footnote",
            block.remarks().stream().filter(said -> !LETTERHEAD.contains(said)).toList());
      }
    }
  }

  private boolean isPrinted(String line) {
    String words = ImportColumn.normaliseValue(line);
    return printed.contains(words) || PAGE_NUMBER.matcher(words).matches();
  }

  private WrittenAnswer answer(Field field) {
    List<List<String>> rows = written.getOrDefault(field, List.of());
    WrittenAnswer answer =
        field.parts().isEmpty()
            ? WrittenAnswer.of(field, BoxText.of(rows), today)
            : WrittenAnswer.ofRows(
                field,
                rows.stream()
                    .map(WordFormMatcher::entry)
                    .filter(cells -> !cells.isEmpty())
                    .toList(),
                today);
    return answer.with(remarks.getOrDefault(field, Set.of()));
  }

  /** Returns the cells after an entry's title, up to the last that has text. */
  private static List<String> entry(List<String> row) {
    int end = row.size();
    while (end > 1 && row.get(end - 1).isBlank()) {
      end--;
    }
    return row.subList(1, end);
  }
}
