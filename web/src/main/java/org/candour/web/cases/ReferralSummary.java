package org.candour.web.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.application.cases.referral.SentReferral;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.validation.KnownEntry;

/**
 * A referral's card on the overview.
 *
 * @param text the start of the referrer's account; empty if the referral has no narrative answer
 * @param keyAnswers the other area that it names, and how people are being kept safe
 * @param href the URL of the whole referral
 * @param protections see {@link ProtectionLinks#ofReferral}
 */
public record ReferralSummary(
    String from,
    String received,
    String text,
    List<FormattedAnswer> keyAnswers,
    String href,
    String protections) {

  private static final int LONGEST = 600;

  public static List<ReferralSummary> of(ReviewStatus review, CaseView view, String base) {
    return view.referrals().all().stream()
        .map(referral -> of(referral, review, view, base))
        .toList();
  }

  private static ReferralSummary of(
      CaseReferral referral, ReviewStatus review, CaseView view, String base) {
    SentReferral sent = SentReferral.of(referral);
    return new ReferralSummary(
        referral.laterReview().isPresent() ? referral.title() : referral.from(),
        LondonTime.format(referral.received().day()),
        Incident.account(view, review, referral)
            .map(given -> shorten(given.text()))
            .orElseGet(() -> withoutAccount(referral.entry(), view)),
        Stream.of(Meaning.OTHER_AREA, Meaning.PRESENT_SAFETY)
            .flatMap(meaning -> sent.answersMeaning(meaning).stream())
            .toList(),
        base + "/referrals/" + referral.sequence(),
        ProtectionLinks.ofReferral(view, referral));
  }

  private static String withoutAccount(KnownEntry referral, CaseView view) {
    if (referral.isOutside()) {
      return addedUnderWay(referral);
    }
    return view.showsAnswers(referral.sequence()) ? "" : CaseReferral.WITHHELD;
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
