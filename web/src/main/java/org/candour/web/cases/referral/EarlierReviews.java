package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.ReviewReplacement;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.steps.OutstandingReturnsWarning;

/** Asks what happens to each undecided review of a case when another is opened. */
record EarlierReviews(ReferralForm form) {
  static final String PREFIX = "replaces-";

  /**
   * The question about one review.
   *
   * @param notAnswered the agencies whose returns it is still waiting for
   */
  public record Choice(String name, String type, boolean ends, String notAnswered) {}

  private Stream<ReviewStatus> replaceable() {
    return form.into().filter(CaseView::canSetAside).stream()
        .flatMap(view -> view.assessment().reviews().stream())
        .filter(review -> ReviewReplacement.canReplace(review, form.type(), form.allFacts()));
  }

  private boolean ends(ReviewStatus review) {
    String answer = form.formData().text(PREFIX + review.review());
    return answer.isEmpty()
        ? ReviewReplacement.givesWay(review, form.type(), form.allFacts())
        : answer.equals("yes");
  }

  List<Choice> choices() {
    return replaceable()
        .map(
            review ->
                new Choice(
                    PREFIX + review.review(),
                    ReviewName.of(review),
                    ends(review),
                    String.join(
                        ", ",
                        OutstandingReturnsWarning.of(form.into().orElseThrow(), review.review()))))
        .toList();
  }

  /** Returns the reviews that end; empty if the user was not asked. */
  Optional<Set<String>> replaced() {
    return form.formData().after(PREFIX).isEmpty()
        ? Optional.empty()
        : Optional.of(
            replaceable().filter(this::ends).map(ReviewStatus::review).collect(Collectors.toSet()));
  }
}
