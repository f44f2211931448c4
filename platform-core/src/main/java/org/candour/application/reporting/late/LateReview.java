package org.candour.application.reporting.late;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.DelayHistory;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.summary.OpenDeadline;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.validation.Journal;

/**
 * A review or item of business that is behind. It has one row, however many dates it has missed.
 *
 * @param deadline the one that the row gives; empty for a delay while no date is set
 * @param others how many other tasks are overdue
 * @param missed the first date that an agency missed, if it still owes that return
 * @param pastTarget whether the row's date is a target that has passed
 */
record LateReview(
    ReviewSummary review,
    LateItem.Standing standing,
    Optional<OpenDeadline> deadline,
    long others,
    Optional<LocalDate> missed,
    boolean pastTarget)
    implements LateWork {
  private static final Comparator<OpenDeadline> OWN_LIMIT_THEN_OLDEST =
      Comparator.comparing((OpenDeadline due) -> !due.ofReview())
          .thenComparing(OpenDeadline::first);

  static Optional<LateReview> of(ReviewSummary review, List<OpenDeadline> ofCase, Instant now) {
    List<OpenDeadline> open =
        ofCase.stream()
            .filter(due -> due.review().equals(review.review()))
            .sorted(OWN_LIMIT_THEN_OLDEST)
            .toList();
    List<OpenDeadline> overdue =
        open.stream().filter(due -> !due.target() && due.hasPassed(now)).toList();
    Optional<LocalDate> missed =
        open.stream().flatMap(due -> due.missed().stream()).min(Comparator.naturalOrder());
    if (!overdue.isEmpty()) {
      return Optional.of(
          new LateReview(
              review,
              LateItem.Standing.OVERDUE,
              Optional.of(overdue.get(0)),
              overdue.stream().map(due -> List.of(due.step(), due.owner())).distinct().count() - 1,
              missed,
              false));
    }
    Optional<OpenDeadline> passed = open.stream().filter(due -> due.hasPassed(now)).findFirst();
    if (review.delay().isPresent()) {
      return Optional.of(
          new LateReview(
              review,
              LateItem.Standing.DELAYED,
              passed.or(() -> open.stream().findFirst()),
              0,
              missed,
              passed.isPresent()));
    }
    return passed
        .map(
            due ->
                new LateReview(
                    review, LateItem.Standing.PAST_TARGET, Optional.of(due), 0, missed, true))
        .or(
            () ->
                open.stream()
                    .filter(due -> due.dates().isPostponed())
                    .findFirst()
                    .map(
                        due ->
                            new LateReview(
                                review,
                                LateItem.Standing.POSTPONED,
                                Optional.of(due),
                                0,
                                missed,
                                false)));
  }

  @Override
  public LateItem.Kind kind() {
    return review.kind() == ReviewSummary.Kind.MATTER
        ? LateItem.Kind.BUSINESS
        : LateItem.Kind.REVIEW;
  }

  @Override
  public String id() {
    return review.review();
  }

  @Override
  public Optional<ReviewSummary> quotedFrom() {
    boolean quotes =
        kind() == LateItem.Kind.BUSINESS
            || review.published().isPresent()
            || !review.delays().isEmpty()
            || dates().filter(DueDates::isPostponed).isPresent();
    return quotes ? Optional.of(review) : Optional.empty();
  }

  @Override
  public String reference() {
    return review.reference();
  }

  @Override
  public Optional<DueDates> dates() {
    return deadline.map(OpenDeadline::dates);
  }

  @Override
  public Set<String> groups(AnsweringGroups groups, LateSources sources) {
    return groups.of(review);
  }

  @Override
  public Optional<Wording> wording(AnsweringGroups groups, LateSources sources) {
    return sources.canOpen(review)
        ? Optional.of(
            new Wording(
                title(sources),
                sources.name(review),
                groups.owner(review, deadline),
                fullStatus(),
                reason(sources).orElse(Quote.NO_REASON),
                note(LondonTime.dayOf(sources.request().now())),
                review.path()))
        : Optional.empty();
  }

  @Override
  public String status() {
    return (standing == LateItem.Standing.DELAYED
            ? delayed(LateWork.super.status())
            : LateWork.super.status())
        + (deadline.flatMap(OpenDeadline::missed).isPresent() ? " after a missed deadline" : "");
  }

  private Quote title(LateSources sources) {
    String task =
        deadline
            .filter(due -> !due.ofReview())
            .map(due -> ": " + Sentence.uncapitalise(due.task()))
            .orElse("");
    if (kind() == LateItem.Kind.REVIEW) {
      return Quote.fixed(
          review.position().map(ReviewSummary.Position::phase).orElse(review.typeName()) + task);
    }
    String plain = review.typeName() + task;
    return sources
        .visible(review)
        .flatMap(seen -> new MatterAnswers(seen.journal(), sources.request().now()).title())
        .flatMap(title -> sources.quote(review, title + task))
        .map(quote -> quote.orElse(plain))
        .orElse(Quote.fixed(plain));
  }

  private String delayed(String delay) {
    return pastTarget ? "Past its target date, " + Sentence.uncapitalise(delay) : delay;
  }

  private String fullStatus() {
    return review
        .delay()
        .map(Delay::statusText)
        .map(
            delay ->
                standing == LateItem.Standing.DELAYED
                    ? delayed(delay)
                    : status() + ", " + Sentence.uncapitalise(delay))
        .orElseGet(this::status);
  }

  private String note(LocalDate today) {
    String more =
        others == 0
            ? ""
            : " " + Plural.count(others, "other task is", "other tasks are") + " overdue.";
    String target =
        review
            .position()
            .flatMap(ReviewSummary.Position::clock)
            .filter(clock -> !pastTarget && clock.target() && clock.due().isBefore(today))
            .map(
                clock ->
                    " It is also past its overall target date of "
                        + Sentence.day(clock.due())
                        + ".")
            .orElse("");
    return (review.delay().map(delay -> delay.reviewText(today)).orElse("")
            + more
            + missed.map(day -> " " + StepDeadline.missedText(day)).orElse("")
            + target)
        .strip();
  }

  private Optional<Quote> reason(LateSources sources) {
    boolean extended = dates().filter(DueDates::isPostponed).isPresent();
    if (review.delays().isEmpty() && !extended) {
      return Optional.empty();
    }
    return sources
        .visible(review)
        .flatMap(
            seen -> {
              Journal journal = Journal.of(seen.journal());
              Optional<Value> delay =
                  seen.assessment()
                      .review(review.review())
                      .flatMap(
                          status ->
                              DelayHistory.reason(
                                  journal,
                                  status,
                                  sources
                                      .request()
                                      .data()
                                      .history()
                                      .version(status.version())
                                      .orElseThrow()
                                      .meanings()))
                      .map(DelayHistory.GivenReason::value);
              return extended && (review.delay().isEmpty() || delay.isEmpty())
                  ? agencyReason(journal).or(() -> extensionReason(journal))
                  : delay;
            })
        .flatMap(value -> sources.reason(review, value));
  }

  /** Returns why the agency that owes the step was given its own date. */
  private Optional<Value> agencyReason(Journal journal) {
    OpenDeadline due = deadline.orElseThrow();
    return journal
        .active(AgencyEvent.AgenciesAsked.class)
        .filter(
            asked ->
                asked.review().equals(due.review())
                    && asked.step().equals(due.step())
                    && asked.by().isPresent())
        .filter(
            asked ->
                StepDeadline.agencyOf(due.owner()).filter(asked.agencies()::contains).isPresent())
        .reduce((earlier, later) -> later)
        .map(asked -> asked.answers().get(CommandContext.WHY));
  }

  /** A step without an extension of its own moved with that of a decision. */
  private Optional<Value> extensionReason(Journal journal) {
    String step = deadline.orElseThrow().step();
    return journal
        .active(ProgressEvent.Extended.class)
        .filter(each -> each.review().equals(review.review()))
        .reduce(
            (earlier, later) ->
                earlier.step().equals(step) && !later.step().equals(step) ? earlier : later)
        .map(each -> each.answers().get("reason"));
  }
}
