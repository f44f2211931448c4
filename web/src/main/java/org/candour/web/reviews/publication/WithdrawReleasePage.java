package org.candour.web.reviews.publication;

import org.candour.application.cases.CaseView;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;

/**
 * View model of the form that takes a release down.
 *
 * @param staysUntil the earliest day for an ordinary removal; empty if that has passed
 * @param address its address on another website, where the service cannot remove it
 */
public record WithdrawReleasePage(
    CaseHeader head, String action, String back, String title, String staysUntil, String address) {

  static WithdrawReleasePage of(PublicationView view, ReleaseView release) {
    CaseView caseView = view.caseView();
    return new WithdrawReleasePage(
        CaseHeader.of(caseView, "/report"),
        PublicationUrls.release(caseView, release) + "/withdraw",
        PublicationUrls.page(caseView),
        release.published().map(ReleaseRow::title).orElse(""),
        release.earliestRemoval().filter(view.today()::isBefore).map(LondonTime::format).orElse(""),
        release.published().map(ReleaseRow::address).orElse(""));
  }
}
