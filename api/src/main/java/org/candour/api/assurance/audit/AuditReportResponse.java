package org.candour.api.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;

/** An audit's report. */
public record AuditReportResponse(
    String title,
    String step,
    String document,
    boolean sent,
    boolean canEdit,
    boolean canSend,
    List<Section> sections,
    Optional<String> warning,
    List<String> outdated)
    implements JsonResponse {
  /** A section: its own text, and the paragraphs and tables that the record adds. */
  public record Section(
      String id,
      String heading,
      String text,
      String markdown,
      long revision,
      List<String> paragraphs,
      List<Table> tables,
      List<String> gaps) {}

  /** A table, or the numbers of a chart. */
  public record Table(String name, List<String> columns, List<List<String>> rows) {}

  static AuditReportResponse of(AuditReport report) {
    return new AuditReportResponse(
        report.title(),
        report.template().step().id(),
        report.template().document().id(),
        report.isSent(),
        report.canEdit(),
        report.canSend(),
        report.sections().stream().map(AuditReportResponse::section).toList(),
        report.warning(),
        report.outdated());
  }

  private static Section section(AuditReport.Section section) {
    List<String> paragraphs = new ArrayList<>();
    List<Table> tables = new ArrayList<>();
    for (Passage passage : PlainPassages.of(section.listed())) {
      if (passage instanceof Passage.Table table) {
        tables.add(new Table(table.name(), table.heads(), table.rows()));
      } else {
        PlainPassages.texts(passage).forEach(paragraphs::add);
      }
    }
    return new Section(
        section.id(),
        section.template().name(),
        section.text(),
        section.content().asMarkdown(),
        section.revision(),
        paragraphs,
        tables,
        section.gaps().stream().map(SectionGap::text).toList());
  }
}
