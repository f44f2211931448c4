package org.candour.web.reviews.reports;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.pdf.Passage;
import org.candour.web.cases.CaseHeader;

/**
 * View model of the form for one section of a report.
 *
 * @param conflict the text that a colleague saved in the meantime; empty if none did
 * @param draft the text that the record gives, if it differs from the saved text
 * @param warning what saving does to a sign-off; empty if nothing
 * @param hasNext whether another section follows
 */
public record ReportSectionPage(
    CaseHeader head,
    String reportName,
    String reportHref,
    String address,
    String heading,
    String hint,
    List<Passage.Table> tables,
    List<Conflict> conflict,
    String draft,
    String warning,
    boolean hasNext) {

  /** A version that was saved while the user had the form open. */
  public record Conflict(String author, String text) {}

  static ReportSectionPage of(ReportView report, ReportSection section, boolean conflict) {

    ReportSummary summary = ReportSummary.of(report.caseView(), report.review()).orElseThrow();
    return new ReportSectionPage(
        CaseHeader.of(report.caseView(), "/report"),
        summary.name(),
        summary.href(),
        ReportPage.editUrl(summary, section),
        section.heading(),
        section.template().hint().orElse(""),
        Stream.concat(section.leadingTables().stream(), section.trailingTables().stream()).toList(),
        conflict ? List.of(new Conflict(editor(section), section.text())) : List.of(),
        section.draft().equals(section.text()) ? "" : section.draft(),
        warning(report),
        section.number() < report.sections().size());
  }

  static String editor(ReportSection section) {
    return section.edit().map(ReportView.Act::name).orElse("A colleague");
  }

  private static String warning(ReportView report) {
    return switch (report.state()) {
      case SIGNED_OFF ->
          "This report has been signed off. If you change it, it must be signed off again.";
      case AWAITING_SIGN_OFF ->
          report.canSignOff()
              ? ""
              : "This report is with the chair. If you change it, you must send it for sign-off again.";
      case DRAFT, CHANGES_REQUESTED -> "";
    };
  }
}
