package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * The referrer's account of what happened.
 *
 * @param question the question that it answers; empty if that asks simply what happened
 * @param text the answer, shortened; empty if the referral has no narrative answer
 * @param href the URL of the whole referral
 */
public record ReferralSummary(String question, String text, String href) {
  private static final Pattern ACCOUNT = Pattern.compile("what-happened|summary|circumstances");
  private static final int LONGEST = 600;

  public static Optional<ReferralSummary> of(ReviewStatus review, CaseView view, String base) {
    return KnownEntry.upTo(Instant.MAX, view.history()).stream()
        .filter(
            entry ->
                entry.what() instanceof ReviewEvent.ReviewOpened opened
                    && opened.review().equals(review.review()))
        .findFirst()
        .map(entry -> of(entry, review, view, base + "/history#entry-" + entry.place()));
  }

  private static ReferralSummary of(
      KnownEntry referral, ReviewStatus review, CaseView view, String href) {
    Map<String, Value> answers =
        new Facts(referral.what().answers()).with(view.assessment().facts().values()).values();
    return Stream.concat(
            review.type().referral().asks().stream().map(PathwayQuestion::field),
            view.framework().facts().values().stream().filter(ReferralSummary::isAccount))
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .filter(
            field ->
                answers.getOrDefault(field.id(), new Value.NotKnown()).open() instanceof Value.Text)
        .min(Comparator.comparing(field -> !isAccount(field)))
        .map(
            field ->
                new ReferralSummary(
                    isAccount(field) ? "" : field.label(),
                    shorten(field.words(answers.getOrDefault(field.id(), new Value.NotKnown()))),
                    href))
        .orElse(new ReferralSummary("", "", href));
  }

  private static boolean isAccount(Field field) {
    return ACCOUNT.matcher(field.id()).matches();
  }

  private static String shorten(String text) {
    if (text.codePointCount(0, text.length()) <= LONGEST) {
      return text;
    }
    int limit = text.offsetByCodePoints(0, LONGEST);
    int space = text.lastIndexOf(' ', limit);
    return text.substring(0, space > LONGEST / 2 ? space : limit) + "…";
  }
}
