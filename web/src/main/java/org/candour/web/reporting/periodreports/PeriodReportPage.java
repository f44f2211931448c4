package org.candour.web.reporting.periodreports;

import java.util.List;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.periodreports.BoardPaperTables;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.document.write.chart.Chart;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.SafeHtml;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.sections.PassageView;
import org.candour.web.reporting.board.BoardOverviewPage;

/**
 * View model of an annual or highlight report.
 *
 * @param startHref where its matter is opened; empty unless the user can start it
 * @param matterHref its matter's page; empty until it is started, and for the author of a section
 * @param frozenOn empty unless its figures are frozen
 */
public record PeriodReportPage(
    String title,
    String address,
    String state,
    String colour,
    String asAt,
    boolean periodEnded,
    String frozenOn,
    String startHref,
    String matterHref,
    ChallengeList challenges,
    boolean canSend,
    boolean whole,
    List<PassageView> summary,
    List<Section> sections,
    String definitions,
    List<String> differences) {

  /**
   * One section. Its request is empty text if none is outstanding, as is its URL if it is
   * read-only.
   */
  public record Section(
      String id,
      String part,
      String heading,
      List<PassageView> passages,
      List<SectionGap> gaps,
      String request,
      String editHref,
      boolean canWrite,
      List<BoardOverviewPage> papers,
      List<Table> tables) {}

  /** One table, with its chart if it has one, and the page of the records behind it. */
  public record Table(
      ReportTable table, boolean figures, List<SafeHtml> chart, String sourcesHref) {}

  public boolean hasGaps() {
    return sections.stream().anyMatch(section -> !section.gaps().isEmpty());
  }

  public static PeriodReportPage of(PeriodReportView report) {
    return of(report, ChallengeList.NONE);
  }

  public static PeriodReportPage of(PeriodReportView report, ChallengeList challenges) {
    String base = Urls.inPartnership(report.caller());
    boolean started = report.reference().isPresent();
    return new PeriodReportPage(
        report.title(),
        url(report),
        report.withdrawn() ? "Withdrawn" : report.state().label(),
        report.withdrawn() ? "grey" : colour(report.state()),
        LondonTime.format(report.asAt()),
        !report.asAt().isBefore(report.period().last()),
        report.frozenOn().map(LondonTime::format).orElse(""),
        !started && report.canEdit()
            ? base
                + Urls.of("business", report.type().id(), "open")
                + "?period="
                + report.period().id()
            : "",
        matterUrl(report),
        challenges,
        started && report.canEdit(),
        report.whole(),
        PassageView.of(SectionedDocument.Section.headed("brief", "").with(report.summary())),
        report.sections().stream()
            .filter(section -> report.frozenOn().isEmpty() || !section.isEmpty())
            .map(section -> section(report, section))
            .toList(),
        report.definitions(),
        report.differences());
  }

  static Section section(PeriodReportView report, PeriodReportView.Section section) {
    return new Section(
        section.id(),
        report
            .template()
            .partOf(section.template())
            .map(PeriodReportTemplate.Part::name)
            .orElse(""),
        section.heading(),
        PassageView.of(section.printed(true)),
        report.gapsIn(section),
        section
            .request()
            .map(
                asked ->
                    "Requested from "
                        + asked.name()
                        + ", due "
                        + LondonTime.format(asked.due())
                        + ".")
            .orElse(""),
        section.canWrite() || report.canRequest()
            ? url(report) + Urls.of("sections", section.id())
            : "",
        section.canWrite(),
        BoardPaperTables.paperIn(section.tables().stream())
            .map(
                paper ->
                    BoardOverviewPage.of(
                        new BoardOverviewService.Position(report.caller(), report.asAt(), paper),
                        BoardPaperTables.figuresHeading(report)))
            .stream()
            .toList(),
        section.tables().stream()
            .filter(table -> !BoardPaperTables.holdsBlock(table))
            .filter(table -> report.frozenOn().isEmpty() || !table.isEmpty())
            .map(table -> table(report, table))
            .toList());
  }

  private static Table table(PeriodReportView report, ReportTable table) {
    boolean figures = table.kind() != ReportTable.Kind.LIST;
    boolean hasSources =
        figures
            || report.frozenOn().isPresent()
            || table.lines().stream().anyMatch(line -> !line.sources().isEmpty());
    return new Table(
        table,
        figures,
        table.chart().flatMap(Chart::toHtml).map(SafeHtml::new).stream().toList(),
        hasSources ? url(report) + Urls.of("tables", table.id()) : "");
  }

  static String matterUrl(PeriodReportView report) {
    return report
        .reference()
        .filter(reference -> report.whole())
        .map(reference -> CaseHeader.url(report.caller(), reference))
        .orElse("");
  }

  static String url(PeriodReportView report) {
    return Urls.inPartnership(report.caller(), "reports", report.type().id(), report.period().id());
  }

  static String colour(PeriodReportView.State state) {
    return switch (state) {
      case NOT_STARTED -> "grey";
      case DRAFT, AWAITING_APPROVAL -> "blue";
      case APPROVED, PUBLISHED -> "green";
    };
  }
}
