package org.candour.web.returns;

import java.util.List;
import java.util.UUID;
import org.candour.application.returns.ReturnView;
import org.candour.domain.criteria.Value;
import org.candour.web.cases.CaseHeader;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.sheet.ParsedChronology;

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
public record ChronologyImportPage(
    ReturnView view,
    String caseTitle,
    String label,
    String action,
    String back,
    String file,
    String found,
    List<ParsedChronology.Column> columns,
    List<String> others,
    List<String> heads,
    List<List<String>> rows,
    String there,
    String read,
    List<ParsedChronology.CellError> cells,
    int more,
    String key,
    ErrorSummary errors) {
  private static final int SHOWN = 20;
  private static final int MAX_ERRORS = 50;

  static ChronologyImportPage uploadForm(DraftChronology draftChronology, List<FieldError> wrong) {
    return of(
        draftChronology,
        "",
        new ParsedChronology("", List.of(), List.of(), List.of(), List.of()),
        wrong);
  }

  static ChronologyImportPage of(
      DraftChronology draftChronology, String file, ParsedChronology read) {
    return of(draftChronology, file, read, List.of());
  }

  private static ChronologyImportPage of(
      DraftChronology draftChronology, String file, ParsedChronology read, List<FieldError> wrong) {
    String address = ReturnPage.url(draftChronology.view()) + ChronologyPage.PATH;
    List<ParsedChronology.CellError> cells = read.errors();
    return new ChronologyImportPage(
        draftChronology.view(),
        CaseHeader.name(draftChronology.view().inCase()),
        draftChronology.field().label(),
        address,
        ReturnPage.url(draftChronology.view()),
        file,
        draftChronology.field().words(new Value.Rows(read.entries())),
        read.columns(),
        read.others(),
        draftChronology.field().parts().stream().map(part -> part.field().label()).toList(),
        read.entries().stream()
            .limit(SHOWN)
            .map(entry -> ChronologyPage.cells(draftChronology.field(), entry))
            .toList(),
        draftChronology.entries().isEmpty() ? "" : draftChronology.summary(),
        cells.isEmpty()
            ? ChronologyImportCodec.encode(draftChronology.field(), read.entries())
            : "",
        cells.subList(0, Math.min(MAX_ERRORS, cells.size())),
        Math.max(0, cells.size() - MAX_ERRORS),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }
}
