package org.candour.web.returns;

import java.util.List;
import java.util.UUID;
import org.candour.casework.returns.ReturnView;
import org.candour.criteria.Value;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.sheet.ReadChronology;

/**
 * View model of the chronology upload and its preview.
 *
 * @param file the name of the parsed file; empty before an upload
 * @param found the number of entries and their date range
 * @param rows the first entries
 * @param there a summary of the existing entries; empty if there are none
 * @param read all parsed entries, encoded for resubmission; empty if there are errors
 * @param cells the errors by cell
 * @param more the number of further cells with errors
 */
public record ChronologySheetPage(
    ReturnView view,
    String caseTitle,
    String label,
    String action,
    String back,
    String file,
    String found,
    List<ReadChronology.Column> columns,
    List<String> others,
    List<String> heads,
    List<List<String>> rows,
    String there,
    String read,
    List<ReadChronology.Wrong> cells,
    int more,
    String key,
    ErrorSummary wrong) {
  private static final int SHOWN = 20;
  private static final int MOST_WRONG = 50;

  static ChronologySheetPage choosing(ChronologyRows its, List<FieldError> wrong) {
    return of(its, "", new ReadChronology("", List.of(), List.of(), List.of(), List.of()), wrong);
  }

  static ChronologySheetPage of(ChronologyRows its, String file, ReadChronology read) {
    return of(its, file, read, List.of());
  }

  private static ChronologySheetPage of(
      ChronologyRows its, String file, ReadChronology read, List<FieldError> wrong) {
    String address = ReturnPage.address(its.view()) + ChronologyPage.BELOW;
    List<ReadChronology.Wrong> cells = read.wrong();
    return new ChronologySheetPage(
        its.view(),
        CaseHead.name(its.view().inCase()),
        its.field().label(),
        address,
        ReturnPage.address(its.view()),
        file,
        its.field().words(new Value.Rows(read.entries())),
        read.columns(),
        read.others(),
        its.field().parts().stream().map(part -> part.field().label()).toList(),
        read.entries().stream()
            .limit(SHOWN)
            .map(entry -> ChronologyPage.cells(its.field(), entry))
            .toList(),
        its.entries().isEmpty() ? "" : its.says(),
        cells.isEmpty() ? CarriedEntries.written(its.field(), read.entries()) : "",
        cells.subList(0, Math.min(MOST_WRONG, cells.size())),
        Math.max(0, cells.size() - MOST_WRONG),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }
}
