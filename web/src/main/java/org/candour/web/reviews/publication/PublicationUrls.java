package org.candour.web.reviews.publication;

import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.common.Urls;

/** The URLs of the publication pages. */
final class PublicationUrls {
  private PublicationUrls() {}

  static String page(CaseView view) {
    return CaseHeader.url(view) + "/publication";
  }

  /** Returns the publication page with the form of this release open. */
  static String page(CaseView view, ReleaseView release) {
    ReviewStepKey key = release.status().key();
    return ReviewUrls.publication(CaseHeader.url(view), key.review(), key.step());
  }

  static String release(CaseView view, ReleaseView release) {
    ReviewStepKey key = release.status().key();
    return CaseHeader.url(view) + Urls.of("reviews", key.review(), "publication", key.step());
  }

  static String attach(CaseView view, ReleaseView release) {
    ReviewStepKey key = release.status().key();
    return CaseHeader.url(view) + "/files?to=" + key.review() + "/" + key.step() + "#attach";
  }

  static String file(CaseView view, FileView file) {
    return CaseHeader.url(view) + Urls.of("files", file.id());
  }

  static String settings(Caller caller) {
    return Urls.inPartnership(caller, "publications");
  }

  static String site(PartnershipId partnership) {
    return Urls.of("public", partnership.value());
  }

  static String publicRelease(PartnershipId partnership, String id) {
    return site(partnership) + Urls.of("releases", id);
  }
}
