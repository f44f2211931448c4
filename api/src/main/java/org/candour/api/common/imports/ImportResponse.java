package org.candour.api.common.imports;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.people.PeopleResponse;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;

/** What an import did, or would do. {@code rowsRead} equals the rows taken plus those left out. */
public record ImportResponse(
    boolean saved,
    int rowsRead,
    List<String> headings,
    List<TakenRow> taken,
    List<ImportPreview.RowMessage> leftOut,
    List<ImportPreview.RowMessage> guesses,
    List<String> notes,
    List<String> problems,
    List<SheetResponse> sheets,
    List<ValueResponse> values,
    List<TargetResponse> targets,
    List<ImportOption> options,
    List<PeopleResponse.InvitationLinkResponse> links)
    implements JsonResponse {

  /** A row that is imported, with one cell for each heading. */
  public record TakenRow(String sheet, int row, List<String> cells) {}

  /** How a sheet is read. */
  public record SheetResponse(
      int number,
      String name,
      boolean hidden,
      boolean included,
      int rowsRead,
      Optional<Integer> headingRow,
      boolean remembered,
      List<ColumnResponse> columns,
      List<String> notes) {}

  /** A column of the file, and the target column that it feeds. */
  public record ColumnResponse(
      String letter, String heading, boolean hidden, Optional<String> target) {}

  /** A distinct text in a column with fixed values, and the value that it maps to. */
  public record ValueResponse(
      String column, String text, int rows, Optional<String> value, Optional<Integer> sheet) {}

  /** A column that can be imported into. */
  public record TargetResponse(
      String id, String label, boolean required, List<ImportOption> values) {}

  public static ImportResponse of(ImportResult result) {
    ImportPreview<?> preview = result.preview();
    List<ImportOption> offered = new ArrayList<>(preview.options());
    if (!preview.leaverSigns().isEmpty()) {
      offered.add(ImportOption.NO_LEAVERS);
    }
    return new ImportResponse(
        result.saved(),
        preview.rowsRead(),
        preview.headings(),
        preview.taken().stream()
            .map(row -> new TakenRow(row.sheet(), row.row(), row.cells()))
            .toList(),
        preview.leftOut(),
        preview.guesses(),
        Stream.concat(
                preview.notes().stream(),
                preview.leaverSigns().stream().map(sign -> "Check for leavers: " + sign))
            .toList(),
        problemsOf(preview),
        preview.sheets().stream().map(ImportResponse::sheet).toList(),
        preview.values().stream()
            .map(
                match ->
                    new ValueResponse(
                        match.column(),
                        match.text(),
                        match.rows(),
                        nonEmpty(match.value()),
                        Optional.of(match.sheet()).filter(sheet -> sheet > 0)))
            .toList(),
        preview.columns().stream()
            .map(
                column ->
                    new TargetResponse(
                        column.id(), column.label(), column.required(), column.values()))
            .toList(),
        offered,
        result.links().stream().map(PeopleResponse.InvitationLinkResponse::of).toList());
  }

  static List<String> problemsOf(ImportPreview<?> preview) {
    List<String> problems = new ArrayList<>(preview.problems());
    if (preview.asksAboutLeavers()) {
      problems.add(
          "Does any of these mark a person who has left? "
              + String.join(" ", preview.leaverSigns())
              + " Leave out any leavers, then add “"
              + ImportOption.NO_LEAVERS.id()
              + "” to the options.");
    }
    return problems;
  }

  private static SheetResponse sheet(ImportPreview.SheetMatch sheet) {
    return new SheetResponse(
        sheet.number(),
        sheet.name(),
        sheet.hidden(),
        sheet.included(),
        sheet.rowsRead(),
        Optional.of(sheet.headingRow()).filter(row -> row > 0),
        sheet.remembered(),
        sheet.columns().stream()
            .map(
                column ->
                    new ColumnResponse(
                        column.letter(),
                        column.heading(),
                        column.hidden(),
                        nonEmpty(column.target())))
            .toList(),
        sheet.notes());
  }
}
