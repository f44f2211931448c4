package org.candour.web.cases;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The referrer's account of what happened.
 *
 * @param question the question that it answers; empty if that asks simply what happened
 * @param text the answer, shortened; empty if the referral has no narrative answer
 * @param href the URL of the whole referral
 */
public record ReferralSummary(String question, String text, String href) {
  private static final int LONGEST = 600;

  public static Optional<ReferralSummary> of(ReviewStatus review, CaseView view, String base) {
    return Journal.of(view.history()).known().stream()
        .filter(
            entry ->
                entry.event() instanceof ReviewEvent.ReviewOpened opened
                    && opened.review().equals(review.review()))
        .findFirst()
        .map(entry -> of(entry, review, view, HistoryItem.url(base, entry.sequence())));
  }

  private static ReferralSummary of(
      KnownEntry referral, ReviewStatus review, CaseView view, String href) {
    return Incident.account(view, review, referral.event().answers())
        .map(account -> new ReferralSummary(account.question(), shorten(account.text()), href))
        .orElse(new ReferralSummary("", referral.isOutside() ? addedUnderWay(referral) : "", href));
  }

  private static String shorten(String text) {
    if (text.codePointCount(0, text.length()) <= LONGEST) {
      return text;
    }
    int limit = text.offsetByCodePoints(0, LONGEST);
    int space = text.lastIndexOf(' ', limit);
    return text.substring(0, space > LONGEST / 2 ? space : limit) + "…";
  }

  private static String addedUnderWay(KnownEntry referral) {
    String reference =
        Optional.ofNullable(referral.event().answers().get(ReviewEvent.ReviewOpened.OWN_REFERENCE))
            .map(own -> " Earlier reference: " + own.displayText() + ".")
            .orElse("");
    return "This review was already under way when it was added on %s. The steps before then are marked “%s”.%s"
        .formatted(
            LondonTime.format(LondonTime.dayOf(referral.entry().metadata().recorded())),
            Provenance.LABEL,
            reference);
  }
}
