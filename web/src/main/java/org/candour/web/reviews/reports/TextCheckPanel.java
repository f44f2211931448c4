package org.candour.web.reviews.reports;

import java.util.List;
import org.candour.application.reviews.reports.ReportView;
import org.candour.engine.cases.ReportTextChecks;
import org.candour.engine.family.FamilyMember;

/**
 * View model of the check that a report's text is still true.
 *
 * @param sections the ids of those that need a check
 * @param offered whether the user can check them now
 * @param deaths a sentence for each subject who has died, which older text may contradict
 */
public record TextCheckPanel(
    List<String> sections, long recordVersion, boolean offered, List<String> deaths) {

  static TextCheckPanel of(ReportView report) {
    return new TextCheckPanel(
        report.unchecked().sections(),
        report.unchecked().recordVersion(),
        report.canCheck(),
        report.caseView().family().subjects().stream()
            .filter(FamilyMember::hasDied)
            .map(subject -> subject.displayName() + " has died.")
            .toList());
  }

  /** Says why a section has to be checked. */
  String describe(ReportTextChecks.Need need) {
    String died = String.join(" ", deaths);
    return switch (need) {
      case COPIED, STATEMENT -> died.isEmpty() ? "This section draws on the record." : died;
      case FACTS_CHANGED -> died.isEmpty() ? "The details of the case have changed." : died;
      case SOURCE_CHANGED -> "A source has changed.";
    };
  }
}
