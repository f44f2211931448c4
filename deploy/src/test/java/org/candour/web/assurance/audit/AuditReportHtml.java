package org.candour.web.assurance.audit;

import org.candour.application.assurance.audit.AuditReport;
import org.candour.deploy.RenderedPages;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.web.cases.CaseHeader;

/** Test fixture: the pages of an audit's report. */
public final class AuditReportHtml {

  private AuditReportHtml() {}

  /** Renders the editor or the whole report. */
  public static String of(String template, AuditReport report) {
    return RenderedPages.render(
        "audit/" + template + ".vm",
        CaseHeader.subpage(report.view().caseView(), "Report"),
        AuditReportPage.of(report, AuditReportTemplate.SUMMARY));
  }
}
