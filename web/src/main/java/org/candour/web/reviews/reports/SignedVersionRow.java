package org.candour.web.reviews.reports;

import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.reports.SignedVersion;
import org.candour.web.common.Link;

/**
 * View model of one signed version of a report, with its downloads.
 *
 * @param description who signed it off and when, and when it was sent
 */
public record SignedVersionRow(String name, String description, List<Link> downloads) {

  /** Returns the versions, newest first. */
  static List<SignedVersionRow> all(CaseView view, ReviewStatus review, String reportHref) {
    return SignedVersion.all(review, view.history()).stream()
        .sorted(Comparator.comparing(SignedVersion::number).reversed())
        .map(version -> of(view, version, reportHref))
        .toList();
  }

  private static SignedVersionRow of(CaseView view, SignedVersion version, String reportHref) {
    String name = "Version " + version.number();
    String query = "?version=" + version.number();
    return new SignedVersionRow(
        name,
        "Signed off by "
            + PersonNames.nameOf(view.names(), version.signOff().metadata().by().person())
            + " on "
            + LondonTime.format(version.signedOn())
            + "."
            + version.sentOn().map(day -> " Sent on " + LondonTime.format(day) + ".").orElse("")
            + (version.wasSentBeforeSignOff() ? " That date is before the sign-off." : ""),
        List.of(
            Link.to(name + " (Word)", reportHref + "/download/word" + query),
            Link.to(name + " (PDF)", reportHref + "/download/pdf" + query)));
  }
}
