package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.sections.PassageView;

/** View model of the whole of an audit's report. */
public record ScrutinyReportPage(ScrutinyReport report, String url, long revision) {
  public List<SectionedDocument.Section> sections() {
    return report.document().sections();
  }

  public List<PassageView> passages(SectionedDocument.Section section) {
    return PassageView.of(section);
  }

  /** Returns the URL of the report as a file in a format. */
  public String download(String format) {
    return WorkspaceUrls.audit(report.audit().caller(), report.audit().reference())
        + Urls.of("download", format);
  }

  /** Returns the page of the joint audit that it is part of, for its author. */
  public Optional<Link> joint() {
    return JointAuditUrls.of(report.audit());
  }

  static ScrutinyReportPage of(ScrutinyReport report) {
    ScrutinyAuditView audit = report.audit();
    return new ScrutinyReportPage(
        report,
        WorkspaceUrls.audit(audit.caller(), audit.reference()) + "/report",
        audit.work().map(ScrutinyAuditView.Work::revision).orElse(0L));
  }
}
