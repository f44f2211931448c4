package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reviews.reports.ReportText;
import org.candour.document.chart.Chart;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Letterhead;
import org.candour.document.pdf.Passage;
import org.candour.domain.time.LondonTime;

/** Lays a report on a period out for Word and PDF. It has no reference, as it may be published. */
final class PeriodReportPaper {

  private PeriodReportPaper() {}

  /** Lays out a view whose tables are in the form that may be released. */
  static GeneratedPaper of(PeriodReportView report, Letterhead letterhead, boolean draft) {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words(
            "This report covers "
                + LondonTime.format(report.period().first())
                + " to "
                + LondonTime.format(report.period().last())
                + ". Figures are as at "
                + LondonTime.format(report.asAt())
                + "."));
    if (report.sections().stream()
        .flatMap(section -> section.tables().stream())
        .anyMatch(table -> table.kind() != ReportTable.Kind.LIST)) {
      passages.add(new Passage.Words(SmallNumbers.NOTE + (draft ? " " + Viewpoint.CONFLICTS : "")));
    }
    for (PeriodReportView.Section section : report.sections()) {
      passages.add(new Passage.Heading(section.heading()));
      for (ReportText.Paragraph paragraph : ReportText.paragraphs(section.text())) {
        passages.add(
            paragraph.subheading().isEmpty()
                ? new Passage.Words(paragraph.body())
                : new Passage.Answer(paragraph.subheading(), paragraph.body()));
      }
      section.byline().ifPresent(line -> passages.add(new Passage.Words(line)));
      if (section.isMissing() && draft) {
        passages.add(new Passage.Words("[The text of this section has not been written.]"));
      } else if (section.text().isEmpty() && section.tables().isEmpty()) {
        passages.add(new Passage.Words("None."));
      }
      section.tables().forEach(table -> add(table, passages));
    }
    return new GeneratedPaper(
        report.title(),
        draft ? "OFFICIAL-SENSITIVE - DRAFT" : "OFFICIAL",
        passages,
        report.title().replace(",", "") + (draft ? " (draft)" : ""),
        Optional.of(letterhead),
        List.of());
  }

  private static void add(ReportTable table, List<Passage> passages) {
    passages.add(new Passage.Answer(table.title(), table.note()));
    table.chart().flatMap(Chart::toPicture).ifPresent(passages::add);
    if (!table.lines().isEmpty()) {
      passages.add(new Passage.Table(table.title(), table.columns(), table.rows()));
    }
  }
}
