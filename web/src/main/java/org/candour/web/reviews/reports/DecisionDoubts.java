package org.candour.web.reviews.reports;

import java.util.List;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.web.cases.CaseHeader;

/**
 * The warning that a decision in a report is in doubt, for whoever writes, signs or sends it.
 *
 * @param reasons see {@link ReportView#doubts}; with none, there is no warning
 * @param href where the decision is reviewed; empty if that is not for this user
 */
public record DecisionDoubts(String warning, List<String> reasons, String href) {

  static DecisionDoubts of(ReportView report) {
    boolean sends = ReportSending.of(report).isPresent();
    return new DecisionDoubts(
        sends
            ? "Check the decision before you send this report."
            : "Check the decision in this report.",
        report.doubts(),
        report.canReviewDecision() ? CaseHeader.url(report.caseView()) + "/steps#again" : "");
  }
}
