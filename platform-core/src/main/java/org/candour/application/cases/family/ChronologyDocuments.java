package org.candour.application.cases.family;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.PartialDate;

/** The merged chronology of a case as a Word document or a workbook, without restricted entries. */
public record ChronologyDocuments(String reference, CaseChronology chronology) {
  private static final String MARKING = "OFFICIAL-SENSITIVE";
  private static final String PARTIAL =
      "This leaves out anything that you cannot see, or that is restricted.";

  public static ChronologyDocuments of(CaseView view) {
    return new ChronologyDocuments(view.reference(), CaseChronology.of(view.withoutRestricted()));
  }

  public GeneratedPaper paper() {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Words(chronology.totals() + ".")));
    if (!chronology.complete()) {
      passages.add(new Passage.Words(PARTIAL));
    }
    UnclearTimes times = UnclearTimes.among(chronology.events());
    passages.add(
        new Passage.Table(
            "Chronology",
            List.of(
                "Date",
                "Agency and source",
                "What happened",
                "Response and agency comment",
                "Subject seen"),
            chronology.events().stream()
                .map(
                    event ->
                        List.of(
                            lines(
                                event.text(Chronology.DAY),
                                times.timeOf(event),
                                event.isKey() ? "Key event" : ""),
                            lines(event.agencyName(), event.text(Chronology.SOURCE)),
                            event.text(Chronology.EVENT),
                            response(event),
                            event.seenText(chronology.seen())))
                .toList()));
    return new GeneratedPaper(title(), MARKING, passages);
  }

  public SpreadsheetDownload workbook() {
    List<SpreadsheetColumn> columns =
        List.of(
            SpreadsheetColumn.day("Date"),
            SpreadsheetColumn.text("Time", 10),
            SpreadsheetColumn.text("Agency", 28),
            SpreadsheetColumn.text("Source", 18),
            SpreadsheetColumn.text("What happened", 60),
            SpreadsheetColumn.text("Response and agency comment", 60),
            SpreadsheetColumn.text("Subject seen", 13),
            SpreadsheetColumn.text("Key event", 11));
    return new SpreadsheetDownload(
        title(), workbook -> workbook.sheet("Chronology", columns, this::writeRows));
  }

  private void writeRows(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (ChronologyEvent event : chronology.events()) {
      sheet.row(
          event
              .day()
              .filter(PartialDate::whole)
              .<Object>map(PartialDate::first)
              .orElse(event.text(Chronology.DAY)),
          event.text(Chronology.TIME),
          event.agencyName(),
          event.text(Chronology.SOURCE),
          event.text(Chronology.EVENT),
          response(event),
          event.seenText(chronology.seen()),
          event.isKey() ? "Yes" : "");
    }
  }

  private String title() {
    return "Chronology " + reference;
  }

  private static String response(ChronologyEvent event) {
    return lines(event.text(Chronology.MEANING), String.join("\n", event.comments()));
  }

  private static String lines(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining("\n"));
  }
}
