package org.candour.web.common.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportPreview.ColumnMatch;
import org.candour.application.common.imports.ImportPreview.SheetMatch;
import org.candour.application.common.imports.ImportPreview.Taken;
import org.candour.document.read.table.TableFile;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Plural;
import org.candour.web.common.form.Question;

/**
 * View model of an import: the upload form and, once a file is read, its preview.
 *
 * @param previews the preview, if there is one
 */
public record ImportPage(Wording wording, List<Preview> previews) {
  private static final int SHOWN_ROWS = 100;

  /**
   * What differs between the kinds of import.
   *
   * @param template the URL of a spreadsheet with the right columns, or empty
   * @param save the label of the button that saves
   */
  public record Wording(
      String caption,
      String title,
      String introduction,
      String hint,
      String template,
      String save,
      String action,
      String back) {}

  /**
   * A file's preview.
   *
   * @param tables the file's tables, encoded for resubmission
   * @param guesses the remarks on rows beyond those that are shown
   * @param unlisted the user's matches for texts that this preview did not reach, which the form
   *     carries on in case a later one does
   */
  public record Preview(
      String fileName,
      String tables,
      String fingerprint,
      ImportPreview<?> result,
      RowReport leftOut,
      RowReport guesses,
      List<Map.Entry<ColumnText, String>> unlisted) {

    public String count(int rows) {
      return Plural.groupedCount(rows, "row");
    }

    public List<? extends Taken<?>> firstRows() {
      return shownRows(result);
    }

    public List<String> remarks(Taken<?> row) {
      return result.guesses().stream()
          .filter(remark -> remark.isAbout(row))
          .map(ImportPreview.RowMessage::message)
          .toList();
    }

    /** Lists the sheets and columns that are not imported, and what the reader assumed. */
    public List<String> notes() {
      List<String> notes = new ArrayList<>(result.notes());
      for (SheetMatch sheet : result.sheets()) {
        String prefix = result.sheets().size() > 1 ? "“" + sheet.name() + "”: " : "";
        if (sheet.included()) {
          sheet.notes().forEach(note -> notes.add(prefix + note));
          unused(sheet).ifPresent(columns -> notes.add(prefix + "Not imported: " + columns + "."));
        }
      }
      return notes;
    }

    private static Optional<String> unused(SheetMatch sheet) {
      return Optional.of(
              sheet.columns().stream()
                  .filter(column -> column.target().isEmpty())
                  .map(Preview::describe)
                  .collect(Collectors.joining("; ")))
          .filter(columns -> !columns.isEmpty());
    }

    private static String describe(ColumnMatch column) {
      return (column.hidden() ? "hidden column " : "column ")
          + column.letter()
          + (column.heading().isEmpty()
              ? ", which has no heading"
              : ", “" + column.heading() + "”");
    }

    /** Returns the rows that could hold a sheet's headings. */
    public List<Question.Pick> headingRows(SheetMatch sheet) {
      List<Question.Pick> rows = new ArrayList<>();
      rows.add(new Question.Pick("0", "No row", false));
      for (int row : sheet.firstRows()) {
        rows.add(new Question.Pick(Integer.toString(row), "Row " + row, row == sheet.headingRow()));
      }
      return rows;
    }

    /** Returns what a column can be imported as. */
    public List<Option> targets() {
      return result.columns().stream()
          .map(column -> new Option(column.id(), column.label()))
          .toList();
    }

    /** Returns what the texts of a column can be matched to. */
    public List<Option> values(ImportColumn column) {
      return column.values().stream().map(value -> new Option(value.id(), value.label())).toList();
    }

    public ImportColumn column(String id) {
      return result.columns().stream()
          .filter(column -> column.id().equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  static ImportPage preview(
      Wording wording,
      String fileName,
      TableFile file,
      ImportChoices choices,
      ImportPreview<?> result) {
    Set<ColumnText> listed =
        result.values().stream()
            .map(match -> new ColumnText(match.column(), match.text(), match.sheet()))
            .collect(Collectors.toSet());
    List<? extends Taken<?>> shown = shownRows(result);
    boolean nameSheets = result.sheets().size() > 1;

    return new ImportPage(
        wording,
        List.of(
            new Preview(
                fileName,
                ImportForm.encode(file),
                ImportForm.fingerprint(result),
                result,
                RowReport.of(result.leftOut(), nameSheets),
                RowReport.of(
                    result.guesses().stream()
                        .filter(remark -> shown.stream().noneMatch(remark::isAbout))
                        .toList(),
                    nameSheets),
                choices.values().entrySet().stream()
                    .filter(
                        match -> !match.getValue().isEmpty() && !listed.contains(match.getKey()))
                    .toList())));
  }

  private static List<? extends Taken<?>> shownRows(ImportPreview<?> result) {
    return result.taken().stream().limit(SHOWN_ROWS).toList();
  }
}
