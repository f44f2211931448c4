package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.common.sections.PassageView;

/**
 * View model of an audit's report, with the author's form while it is a draft.
 *
 * @param recommendations the names of the form's fields for recommendations, including spare ones
 */
public record ScrutinyReportPage(
    ScrutinyReport report,
    String url,
    List<String> recommendations,
    long revision,
    boolean editing) {

  private static final int SPARE = 3;

  /** Returns the form as it was last saved. */
  static FormData saved(ScrutinyAuditView.Work work) {
    FormData data =
        FormData.empty()
            .with(
                ScrutinyAuditEvent.FINDINGS,
                work.findings().isEmpty() ? work.assembledFindings() : work.findings())
            .with(ScrutinyAuditEvent.CONCLUSIONS, work.conclusions());
    for (int index = 0; index < work.recommendations().size(); index++) {
      data =
          data.with(
              ScrutinyAuditEvent.RECOMMENDATION + (index + 1), work.recommendations().get(index));
    }
    return data;
  }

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

  static List<String> recommendationFields(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> ScrutinyAuditEvent.RECOMMENDATION + number)
        .toList();
  }

  static ScrutinyReportPage of(ScrutinyReport report, FormView form, boolean editing) {
    ScrutinyAuditView audit = report.audit();
    return new ScrutinyReportPage(
        report,
        WorkspaceUrls.audit(audit.caller(), audit.reference()) + "/report",
        recommendationFields(
            form.data().after(ScrutinyAuditEvent.RECOMMENDATION).size()
                + (form.errors().isEmpty() ? SPARE : 0)),
        audit.work().map(ScrutinyAuditView.Work::revision).orElse(0L),
        editing && audit.canEdit());
  }
}
