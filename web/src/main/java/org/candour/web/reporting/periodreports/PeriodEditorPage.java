package org.candour.web.reporting.periodreports;

import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Map;
import org.candour.application.common.sections.Markdown;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.QuotableFigure;
import org.candour.domain.form.Option;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.sections.PassageView;
import org.candour.web.common.sections.SectionEditor;

/**
 * View model of the section editor for an annual or highlight report.
 *
 * @param authors who can be asked to write the open section; empty if the user cannot ask
 */
public record PeriodEditorPage(
    PeriodReportPage report,
    SectionEditor editor,
    PeriodReportPage.Section section,
    List<Option> authors) {

  public static PeriodEditorPage of(
      PeriodReportView report, String id, List<PeriodReportService.Author> authors) {
    PeriodReportView.Section section = report.section(id).orElseThrow(NotFoundException::new);
    return new PeriodEditorPage(
        PeriodReportPage.of(report),
        editor(report, id),
        PeriodReportPage.section(report, section),
        authors.stream()
            .map(author -> new Option(author.person().value(), author.name()))
            .toList());
  }

  public PeriodEditorPage with(ChallengeList challenges) {
    return new PeriodEditorPage(report, editor.with(challenges), section, authors);
  }

  /**
   * Returns the section to open: one requested from the reader, or else one that they can write.
   */
  public static String firstSection(PeriodReportView report, ChallengeList challenges) {
    List<SectionEditor.Entry> all = SectionEditor.marked(outline(report), challenges);
    List<SectionEditor.Entry> writable =
        all.stream().filter(entry -> report.section(entry.id()).orElseThrow().canWrite()).toList();
    return report.sections().stream()
        .filter(section -> isRequestedFromReader(report, section))
        .map(PeriodReportView.Section::id)
        .findFirst()
        .orElseGet(() -> SectionEditor.firstLeft(writable.isEmpty() ? all : writable));
  }

  private static boolean isRequestedFromReader(
      PeriodReportView report, PeriodReportView.Section section) {
    return section
        .request()
        .filter(request -> request.author().equals(report.caller().user().person()))
        .isPresent();
  }

  static List<SectionEditor.Entry> outline(PeriodReportView report) {
    return report.sections().stream()
        .map(
            section ->
                new SectionEditor.Entry(section.id(), section.heading(), report.gapsIn(section)))
        .toList();
  }

  static SectionEditor editor(PeriodReportView report, String id) {
    PeriodReportView.Section section = report.section(id).orElseThrow(NotFoundException::new);
    String matter = PeriodReportPage.matterUrl(report);
    return new SectionEditor(
        PeriodReportPage.url(report),
        outline(report),
        new SectionEditor.Open(
            id,
            section.heading(),
            section.template().hint().orElse(""),
            section.canWrite() ? section.content().asMarkdown() : "",
            section.revision(),
            section.canWrite(),
            isRequestedFromReader(report, section),
            section.canWrite() ? List.of() : PassageView.of(section.printed(true)),
            List.of()),
        section.canWrite() ? sources(report, id) : List.of(),
        matter.isEmpty() ? Map.of() : Map.of("history", matter + "/history"));
  }

  /** Suggests the section's own figures or, if it has none, those of the summary. */
  private static List<SectionEditor.Source> sources(PeriodReportView report, String id) {
    List<QuotableFigure> figures = QuotableFigure.in(report);
    String suggested = figures.stream().anyMatch(figure -> figure.section().equals(id)) ? id : "";
    return figures.stream()
        .map(
            figure ->
                new SectionEditor.Source(
                    figure.id(),
                    figure.title(),
                    figure.source(),
                    figure.text(),
                    Markdown.escape(figure.text()),
                    figure.section().equals(suggested)))
        .toList();
  }
}
