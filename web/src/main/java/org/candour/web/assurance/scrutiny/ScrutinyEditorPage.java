package org.candour.web.assurance.scrutiny;

import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.domain.rule.Plural;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.SectionEditor;

/** View model of the section editor for the draft of a scrutiny report. */
public record ScrutinyEditorPage(ScrutinyReport report, SectionEditor editor) {
  private static final String BLANK_LINE = "\\n\\s*\\n";

  /** The hints of the sections that the author writes. */
  private static final Map<String, String> HINTS =
      Map.of(
          ScrutinyReport.FINDINGS,
              "These follow the points in your worksheets until you change them. Clear the box to go back to those.",
          ScrutinyReport.CONCLUSIONS,
              "How sound were the decisions, and what should the partnership take from this audit?",
          ScrutinyReport.RECOMMENDATIONS,
              "Write each recommendation as one paragraph. Each is numbered, and must be answered.");

  public static ScrutinyEditorPage of(ScrutinyReport report, String id) {
    SectionedDocument.Section section =
        report.outline().stream()
            .filter(found -> found.id().equals(id))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    List<SectionEditor.Entry> outline = outline(report);
    ScrutinyAuditView.Work work = work(report);
    boolean written = HINTS.containsKey(id);
    SectionEditor.Open open =
        new SectionEditor.Open(
            id,
            outline.get(report.outline().indexOf(section)).heading(),
            HINTS.getOrDefault(id, ""),
            text(work, id),
            work.revision(),
            "",
            written,
            written ? List.of() : PassageView.of(section));
    return new ScrutinyEditorPage(
        report,
        new SectionEditor(
            ScrutinyReportPage.of(report).url(),
            outline,
            open,
            written ? sources(work) : List.of(),
            Map.of()));
  }

  static List<SectionEditor.Entry> outline(ScrutinyReport report) {
    List<SectionEditor.Entry> outline = new ArrayList<>();
    for (SectionedDocument.Section section : report.outline()) {
      outline.add(
          new SectionEditor.Entry(
              section.id(),
              (outline.size() + 1) + ". " + section.heading(),
              gaps(work(report), section.id())));
    }
    return outline;
  }

  /** Returns the command that saves one section and leaves the others as they are. */
  static ScrutinyAuditCommand saving(ScrutinyReport report, String id, String text) {
    ScrutinyAuditView.Work work = work(report);
    return new ScrutinyAuditCommand.SaveScrutinyReport(
        id.equals(ScrutinyReport.FINDINGS) ? text : work.findings(),
        id.equals(ScrutinyReport.CONCLUSIONS) ? text : work.conclusions(),
        id.equals(ScrutinyReport.RECOMMENDATIONS)
            ? List.of(text.split(BLANK_LINE, -1))
            : work.recommendations(),
        work.revision());
  }

  private static ScrutinyAuditView.Work work(ScrutinyReport report) {
    return report.audit().work().orElseThrow(NotFoundException::new);
  }

  private static String text(ScrutinyAuditView.Work work, String id) {
    return switch (id) {
      case ScrutinyReport.FINDINGS ->
          work.findings().isEmpty() ? work.assembledFindings() : work.findings();
      case ScrutinyReport.CONCLUSIONS -> work.conclusions();
      case ScrutinyReport.RECOMMENDATIONS ->
          work.recommendations().stream()
              .map(text -> text.replaceAll(BLANK_LINE, "\n"))
              .collect(Collectors.joining("\n\n"));
      default -> "";
    };
  }

  private static List<SectionGap> gaps(ScrutinyAuditView.Work work, String id) {
    if (id.equals(ScrutinyReport.SAMPLE) && work.completed() < work.total()) {
      return List.of(
          new SectionGap(
              Plural.count(work.total() - work.completed(), "worksheet") + " to complete", true));
    }
    return HINTS.containsKey(id) && text(work, id).isEmpty()
        ? List.of(new SectionGap("Not written", id.equals(ScrutinyReport.CONCLUSIONS)))
        : List.of();
  }

  private static List<SectionEditor.Source> sources(ScrutinyAuditView.Work work) {
    return ReportText.paragraphs(work.assembledFindings()).stream()
        .distinct()
        .map(
            point ->
                new SectionEditor.Source(
                    Integer.toHexString(point.body().hashCode()),
                    "Your worksheets",
                    point.subheading(),
                    point.body(),
                    point.body(),
                    true))
        .toList();
  }
}
