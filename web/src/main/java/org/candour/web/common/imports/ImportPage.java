package org.candour.web.common.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportPreview.ColumnMatch;
import org.candour.application.common.imports.ImportPreview.SheetMatch;
import org.candour.application.common.imports.ImportPreview.Taken;
import org.candour.document.table.TableFile;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;

/**
 * View model of an import: the upload form and, once a file is read, its preview.
 *
 * @param previews the preview, if there is one
 */
public record ImportPage(Wording wording, List<Preview> previews, ErrorSummary errors) {
  private static final int SHOWN_ROWS = 20;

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
   */
  public record Preview(
      String fileName,
      String tables,
      String fingerprint,
      ImportPreview<?> result,
      RowReport leftOut,
      RowReport guesses) {

    public String count(int rows) {
      return String.format(Locale.UK, "%,d %s", rows, rows == 1 ? "row" : "rows");
    }

    public List<List<String>> firstRows() {
      return result.taken().stream().limit(SHOWN_ROWS).map(Taken::cells).toList();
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

    public ImportColumn column(String id) {
      return result.columns().stream()
          .filter(column -> column.id().equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  static ImportPage upload(Wording wording, List<FieldError> errors) {
    return new ImportPage(wording, List.of(), ErrorSummary.of(errors));
  }

  static ImportPage preview(
      Wording wording,
      String fileName,
      TableFile file,
      ImportPreview<?> result,
      List<FieldError> errors) {
    boolean nameSheets = result.sheets().size() > 1;
    List<FieldError> all = new ArrayList<>(errors);
    result.problems().forEach(problem -> all.add(FieldError.input("choices", problem)));
    return new ImportPage(
        wording,
        List.of(
            new Preview(
                fileName,
                ImportForm.encode(file),
                ImportForm.fingerprint(result),
                result,
                RowReport.of(result.leftOut(), nameSheets),
                RowReport.of(result.guesses(), nameSheets))),
        ErrorSummary.of(all));
  }
}
