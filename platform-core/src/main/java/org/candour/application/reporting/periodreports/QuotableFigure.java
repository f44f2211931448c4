package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;

/**
 * A sentence from a report's figures that an author can put in their text. All are fit to publish.
 *
 * @param section the id of the section that shows it; empty if it is from the summary
 */
public record QuotableFigure(String id, String section, String title, String source, String text) {

  /** Returns those of the summary and the sections that the reader sees. */
  public static List<QuotableFigure> in(PeriodReportView report) {
    List<QuotableFigure> figures =
        new ArrayList<>(report.brief().map(QuotableFigure::ofBrief).orElse(List.of()));
    for (PeriodReportView.Section section : report.sections()) {
      for (ReportTable table : section.tables()) {
        if (!table.headline().isEmpty() && !PeopleTables.isThemes(table)) {
          figures.add(
              new QuotableFigure(
                  table.id(),
                  section.id(),
                  table.title(),
                  section.heading(),
                  table.headline() + "."));
        }
      }
    }
    return figures;
  }

  private static List<QuotableFigure> ofBrief(ReportTable brief) {
    List<QuotableFigure> figures = new ArrayList<>();
    figures.add(new QuotableFigure(brief.id(), "", "Summary", brief.title(), brief.headline()));
    for (List<String> cells : brief.rows()) {
      figures.add(
          new QuotableFigure(
              cells.get(1).replace(' ', '-'),
              "",
              "Key figure " + figures.size(),
              brief.title(),
              String.join(" ", cells) + "."));
    }
    return figures;
  }
}
