package org.candour.web.assurance.scrutiny;

import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Link;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.RecommendationFields;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionInput;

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
          ScrutinyReport.RECOMMENDATIONS, "Each recommendation is numbered, and must be answered.");

  public static ScrutinyEditorPage of(ScrutinyReport report, String id) {
    SectionedDocument.Section section =
        report.outline().stream()
            .filter(found -> found.id().equals(id))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    List<SectionEditor.Entry> outline = outline(report);
    ScrutinyAuditView.Work work = work(report);
    boolean listed = id.equals(ScrutinyReport.RECOMMENDATIONS);
    boolean written = isWrittenHere(report, id);
    SectionEditor.Open open =
        new SectionEditor.Open(
            id,
            outline.get(report.outline().indexOf(section)).heading(),
            HINTS.getOrDefault(id, ""),
            text(work, id),
            work.revision(),
            written && !listed,
            written ? List.of() : PassageView.of(section));
    SectionEditor editor =
        new SectionEditor(
            ScrutinyReportPage.of(report).url(),
            outline,
            open,
            written ? sources(work, id) : List.of(),
            Map.of());
    return new ScrutinyEditorPage(
        report, listed ? editor.listing(new RecommendationFields(work.recommendations())) : editor);
  }

  /** The conclusions of a joint audit are written once, on its own page. */
  private static boolean isWrittenHere(ScrutinyReport report, String id) {
    return HINTS.containsKey(id)
        && !(id.equals(ScrutinyReport.CONCLUSIONS) && report.audit().joint().isPresent());
  }

  /** Returns the page of the joint audit that the report is part of. */
  public Optional<Link> joint() {
    return JointAuditUrls.of(report.audit());
  }

  static List<SectionEditor.Entry> outline(ScrutinyReport report) {
    List<SectionEditor.Entry> outline = new ArrayList<>();
    for (SectionedDocument.Section section : report.outline()) {
      outline.add(
          new SectionEditor.Entry(
              section.id(),
              (outline.size() + 1) + ". " + section.heading(),
              Stream.concat(
                      gaps(work(report), section.id()).stream(), report.printGaps(section).stream())
                  .toList()));
    }
    return outline;
  }

  /** Returns the command that saves one section and leaves the others as they are. */
  static ScrutinyAuditCommand saving(ScrutinyReport report, String id, SectionInput input) {
    String text = input.text().orElse("");
    ScrutinyAuditView.Work work = work(report);
    return new ScrutinyAuditCommand.SaveScrutinyReport(
        id.equals(ScrutinyReport.FINDINGS) ? text : work.findings().asMarkdown(),
        id.equals(ScrutinyReport.CONCLUSIONS) && isWrittenHere(report, id)
            ? text
            : work.conclusions().asMarkdown(),
        id.equals(ScrutinyReport.RECOMMENDATIONS)
            ? input.recommendations().orElse(work.recommendations())
            : work.recommendations(),
        work.revision(),
        true);
  }

  private static ScrutinyAuditView.Work work(ScrutinyReport report) {
    return report.audit().work().orElseThrow(NotFoundException::new);
  }

  private static String text(ScrutinyAuditView.Work work, String id) {
    return switch (id) {
      case ScrutinyReport.FINDINGS -> work.shownFindings().asMarkdown();
      case ScrutinyReport.CONCLUSIONS -> work.conclusions().asMarkdown();

      default -> "";
    };
  }

  private static List<SectionGap> gaps(ScrutinyAuditView.Work work, String id) {
    if (id.equals(ScrutinyReport.SAMPLE) && work.completed() < work.total()) {
      return List.of(
          new SectionGap(
              Plural.count(work.total() - work.completed(), "worksheet") + " to complete", true));
    }
    boolean empty =
        id.equals(ScrutinyReport.RECOMMENDATIONS)
            ? work.recommendations().isEmpty()
            : text(work, id).isEmpty();
    return HINTS.containsKey(id) && empty
        ? List.of(SectionGap.unwritten(id.equals(ScrutinyReport.CONCLUSIONS)))
        : List.of();
  }

  private static List<SectionEditor.Source> sources(ScrutinyAuditView.Work work, String id) {
    return Stream.of(work.assembledFindings().split(BLANK_LINE, -1))
        .map(String::strip)
        .filter(point -> !point.isEmpty())
        .distinct()
        .map(
            point ->
                new SectionEditor.Source(
                    Integer.toHexString(point.hashCode()),
                    "Your worksheets",
                    "",
                    point,
                    id.equals(ScrutinyReport.RECOMMENDATIONS) ? point : Markdown.escape(point),
                    true))
        .toList();
  }
}
