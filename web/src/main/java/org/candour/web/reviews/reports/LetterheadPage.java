package org.candour.web.reviews.reports;

import org.candour.application.common.request.Caller;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.web.common.Urls;

/**
 * View model of the letterhead form.
 *
 * @param saved the letterhead as it is printed now
 * @param logoHref the URL of the current logo; empty if there is none
 */
public record LetterheadPage(
    String action, String partnership, LetterheadRow saved, String logoHref) {

  /** Returns the URL of the page. */
  public static String url(Caller caller) {
    return Urls.inPartnership(caller, "letterhead");
  }

  static LetterheadPage of(Caller caller, LetterheadRow saved) {
    return new LetterheadPage(
        url(caller),
        caller.framework().name(),
        saved,
        saved.hasLogo() ? url(caller) + "/logo" : "");
  }
}
