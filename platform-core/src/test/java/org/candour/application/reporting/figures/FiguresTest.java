package org.candour.application.reporting.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.reporting.figures.Measure.CLOSED;
import static org.candour.application.reporting.figures.Measure.DECISIONS;
import static org.candour.application.reporting.figures.Measure.LATE;
import static org.candour.application.reporting.figures.Measure.ON_TIME;
import static org.candour.application.reporting.figures.Measure.OPEN;
import static org.candour.application.reporting.figures.Measure.REFERRALS;
import static org.candour.application.reporting.figures.Measure.REVIEWS_CONCLUDED;
import static org.candour.application.reporting.figures.Measure.REVIEWS_PUBLISHED;
import static org.candour.application.reporting.figures.Measure.REVIEWS_UNDER_WAY;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.Northshire;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.summary.ReviewExceptions;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.Test;

class FiguresTest {

  private static final LocalDate RECEIVED = LocalDate.of(2025, 3, 3);
  private static final LocalDate DECIDED = LocalDate.of(2025, 3, 20);
  private static final LocalDate SEPTEMBER = LocalDate.of(2025, 9, 1);
  private static final ReportPeriod FIRST_YEAR = Figures.yearOf(Northshire.FIRST, RECEIVED);
  private static final ReportPeriod SECOND_YEAR = Figures.yearOf(Northshire.FIRST, SEPTEMBER);

  /** A referral on which a full review was decided just before the year ended. */
  private static final class Review {
    ReviewSummary.Kind kind = ReviewSummary.Kind.REVIEW;
    String concept = "rapid review";
    boolean joint;
    Optional<String> called = Optional.empty();
    Optional<String> outcome = Optional.of("statutory-review");
    Optional<FirstLimit> limit = Optional.empty();
    Optional<LocalDate> signedOff = Optional.empty();
    Optional<LocalDate> published = Optional.empty();
    Optional<LocalDate> ended = Optional.empty();
    ReviewSummary.Route route = ReviewSummary.Route.ORDINARY;

    void limit(LocalDate due, Optional<LocalDate> met) {
      outcome = Optional.empty();
      limit =
          Optional.of(
              new FirstLimit(
                  RECEIVED,
                  due,
                  StatutoryClock.Unit.DAY,
                  15,
                  met.map(day -> new FirstLimit.Met(day, 1))));
    }

    ReviewSummary summary() {
      return new ReviewSummary(
          "case",
          "T-1",
          "review-1",
          kind,
          "rapid",
          "Rapid",
          concept,
          RECEIVED,
          outcome.map(
              id ->
                  new ReviewSummary.Decision(
                      id,
                      id,
                      joint ? Set.of(id, ReviewConcepts.JOINT) : Set.of(id),
                      Optional.of(DECIDED),
                      false,
                      Optional.empty(),
                      called)),
          limit,
          signedOff,
          published,
          ended,
          Optional.empty(),
          List.of(),
          List.of(),
          Optional.empty(),
          route,
          List.of(),
          ReviewExceptions.NOT_MEASURED);
    }

    /** Returns the measures that count it, for a reader who has a conflict of interest in it. */
    List<Measure> in(ReportPeriod year) {
      Figures figures =
          Figures.of(
              Northshire.FIRST,
              new ReviewSummaries(
                  SEPTEMBER.plusYears(2),
                  List.of(summary()),
                  row -> ReviewSummaries.Access.CONFLICT),
              year);
      return Stream.of(Measure.values()).filter(measure -> figures.count(measure) == 1).toList();
    }
  }

  private final Review review = new Review();

  @Test
  void each_event_of_a_review_that_spans_31_march_counts_in_its_own_year() {
    review.signedOff = Optional.of(SECOND_YEAR.first());
    review.published = Optional.of(SEPTEMBER);
    review.ended = Optional.of(SECOND_YEAR.last());

    assertThat(review.in(FIRST_YEAR.previous())).isEmpty();
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, DECISIONS, OPEN, REVIEWS_UNDER_WAY);
    assertThat(review.in(SECOND_YEAR)).containsOnly(REVIEWS_CONCLUDED, REVIEWS_PUBLISHED, CLOSED);
  }

  @Test
  void a_review_that_ended_without_its_report_is_neither_concluded_nor_under_way() {
    review.ended = Optional.of(SEPTEMBER);
    assertThat(review.in(SECOND_YEAR)).containsOnly(CLOSED);
  }

  @Test
  void the_end_concludes_a_review_whose_policy_has_no_report() {
    review.ended = Optional.of(SEPTEMBER);
    review.route =
        new ReviewSummary.Route(
            false,
            false,
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    assertThat(review.in(SECOND_YEAR)).containsOnly(CLOSED, REVIEWS_CONCLUDED);
  }

  @Test
  void a_review_that_is_passed_on_counts_until_then_and_does_not_conclude() {
    review.ended = Optional.of(SEPTEMBER);
    review.route =
        new ReviewSummary.Route(
            false,
            false,
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            review.ended,
            List.of(),
            Optional.empty());
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, DECISIONS, OPEN, REVIEWS_UNDER_WAY);
    assertThat(review.in(SECOND_YEAR)).containsOnly(CLOSED, Measure.PASSED_ON);
  }

  private static ReviewSummary.Route chained(boolean followsOn, Optional<LocalDate> handedOver) {
    return new ReviewSummary.Route(
        false,
        true,
        followsOn,
        false,
        handedOver,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  @Test
  void a_review_that_handed_over_counts_as_a_full_review_only_for_a_report_of_its_own() {
    review.route = chained(false, Optional.of(SEPTEMBER));
    assertThat(review.in(SECOND_YEAR)).isEmpty();

    review.signedOff = Optional.of(SECOND_YEAR.first());
    assertThat(review.in(SECOND_YEAR)).containsOnly(REVIEWS_CONCLUDED);

    review.signedOff = Optional.empty();
    review.published = Optional.of(SEPTEMBER.plusDays(1));
    assertThat(review.in(SECOND_YEAR)).containsOnly(REVIEWS_CONCLUDED, REVIEWS_PUBLISHED);
  }

  @Test
  void an_exercise_that_follows_on_is_a_full_review_only_if_it_published_one() {
    review.concept = ReviewConcepts.EXERCISE_TYPE;
    review.outcome = Optional.empty();
    review.route = chained(true, Optional.empty());
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN);

    review.published = Optional.of(SEPTEMBER);
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN, REVIEWS_CONCLUDED, REVIEWS_PUBLISHED);
  }

  @Test
  void a_discretionary_review_is_not_called_statutory() {
    review.outcome = Optional.of("discretionary-statutory-review");
    Figures figures =
        new Figures(
            new FullReviews(Northshire.FIRST),
            FIRST_YEAR,
            FIRST_YEAR.last(),
            List.of(review.summary()));
    assertThat(new PolicyWords(figures).ledTo())
        .isEqualTo("led to a statutory or discretionary review");
  }

  private static Optional<String> nonStatutory(String... outcomes) {
    List<ReviewSummary> reviews = Stream.of(outcomes).map(FiguresTest::decidedAs).toList();
    Figures figures =
        new Figures(new FullReviews(Northshire.FIRST), FIRST_YEAR, FIRST_YEAR.last(), reviews);
    return new PolicyWords(figures).nonStatutory(figures.rows(REVIEWS_UNDER_WAY));
  }

  private static ReviewSummary decidedAs(String outcome) {
    Review decided = new Review();
    decided.outcome = Optional.of(outcome);
    return decided.summary();
  }

  @Test
  void a_count_says_which_reviews_are_not_statutory() {
    assertThat(nonStatutory("learning-review")).contains("It is not a statutory review: “Rapid”");
    assertThat(nonStatutory("statutory-review", "learning-review", "learning-review"))
        .contains(
            "The total is made up of 1 statutory review and 2 that are not statutory: “Rapid”");
  }

  @Test
  void a_count_of_statutory_reviews_needs_no_explanation() {
    assertThat(nonStatutory("statutory-review", "discretionary-statutory-review")).isEmpty();
  }

  @Test
  void a_review_is_counted_under_its_name_and_not_the_label_of_its_outcome() {
    FullReviews reviews = new FullReviews(Northshire.FIRST);
    review.outcome = Optional.of("learning-review");
    assertThat(reviews.name(review.summary())).isEqualTo("Rapid");

    review.called = Optional.of("Thematic review");
    assertThat(reviews.name(review.summary())).isEqualTo("Thematic review");
  }

  @Test
  void an_imported_review_needs_a_date_after_its_decision_to_conclude() {
    review.kind = ReviewSummary.Kind.IMPORTED;
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN, REVIEWS_UNDER_WAY);
    review.ended = Optional.of(DECIDED);
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, DECISIONS, CLOSED);
    review.ended = Optional.of(SEPTEMBER);
    assertThat(review.in(SECOND_YEAR)).containsOnly(CLOSED, REVIEWS_CONCLUDED);
  }

  @Test
  void only_a_decision_to_review_makes_a_full_review() {
    review.concept = "learning review";
    review.outcome = Optional.empty();
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN);
    review.outcome = Optional.of("no-further-action");
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN);
    review.outcome = Optional.of("learning-review");
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN, REVIEWS_UNDER_WAY);
  }

  @Test
  void a_limit_is_missed_once_whatever_happens_later() {
    review.limit(DECIDED, Optional.of(SEPTEMBER));
    assertThat(review.in(FIRST_YEAR)).contains(LATE);
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN);

    review.limit(DECIDED, Optional.empty());
    review.ended = Optional.of(DECIDED.plusDays(2));
    assertThat(review.in(FIRST_YEAR)).contains(LATE);
    review.ended = Optional.of(DECIDED);
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, CLOSED);
  }

  @Test
  void a_limit_of_31_march_is_met_in_one_year_or_missed_in_the_next() {
    review.limit(FIRST_YEAR.last(), Optional.of(FIRST_YEAR.last()));
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, OPEN, ON_TIME);
    review.limit(FIRST_YEAR.last(), Optional.of(SECOND_YEAR.first()));
    assertThat(review.in(FIRST_YEAR)).containsOnly(REFERRALS, OPEN);
    assertThat(review.in(SECOND_YEAR)).containsOnly(OPEN, LATE);
  }

  @Test
  void a_limit_that_passed_before_the_referral_is_missed_when_that_is_received() {
    review.limit(RECEIVED.minusYears(1), Optional.empty());
    assertThat(review.in(FIRST_YEAR)).contains(LATE);
  }

  @Test
  void a_review_led_by_another_area_counts_only_as_a_contribution() {
    review.concept = ReviewType.LED_ELSEWHERE;
    review.limit(DECIDED, Optional.empty());

    assertThat(review.in(FIRST_YEAR)).containsOnly(Measure.CONTRIBUTIONS);
  }

  @Test
  void a_joint_review_counts_once_in_the_total_and_under_each_type() {
    Review adult = new Review();
    adult.concept = "adult review";
    adult.joint = true;
    Figures both =
        new Figures(
            new FullReviews(Northshire.FIRST),
            FIRST_YEAR,
            FIRST_YEAR.last(),
            List.of(adult.summary(), review.summary()));

    assertThat(both.count(REVIEWS_UNDER_WAY)).isOne();
    assertThat(both.only(each -> each.concept().equals(adult.concept)).count(REVIEWS_UNDER_WAY))
        .isOne();
  }
}
