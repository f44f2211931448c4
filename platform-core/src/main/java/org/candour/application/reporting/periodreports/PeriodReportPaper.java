package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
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
    List<String> introduction = new ArrayList<>();
    introduction.add(
        "This report covers "
            + LondonTime.format(report.period().first())
            + " to "
            + LondonTime.format(report.period().last())
            + ". Figures are as at "
            + LondonTime.format(report.asAt())
            + ".");
    if (report.sections().stream()
        .flatMap(section -> section.tables().stream())
        .anyMatch(table -> table.kind() != ReportTable.Kind.LIST)) {
      introduction.add(SmallNumbers.NOTE + (draft ? " " + Viewpoint.CONFLICTS : ""));
    }
    List<SectionedDocument.Section> sections =
        report.sections().stream()
            .map(section -> section.printed(draft).with(passages(section.tables())))
            .toList();
    return new SectionedDocument(report.title(), introduction, sections)
        .toPaper("OFFICIAL", report.title().replace(",", ""), draft, letterhead);
  }

  private static List<Passage> passages(List<ReportTable> tables) {
    List<Passage> passages = new ArrayList<>();
    for (ReportTable table : tables) {
      passages.add(new Passage.Answer(table.title(), table.note()));
      table.chart().flatMap(Chart::toPicture).ifPresent(passages::add);
      if (!table.lines().isEmpty()) {
        passages.add(new Passage.Table(table.title(), table.columns(), table.rows()));
      }
    }
    return passages;
  }
}
