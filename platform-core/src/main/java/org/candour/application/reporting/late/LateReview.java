package org.candour.application.reporting.late;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.request.CommandContext;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.DelayHistory;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Journal;

/**
 * A review or item of business that is behind. It has one row, however many of its tasks are.
 *
 * @param behind those tasks, worst and then oldest first; or the next one, if it is only delayed
 * @param ownLimit whether its own time limit is among the worst of them
 */
record LateReview(ReviewSummary review, Task.Standing standing, List<Task> behind, boolean ownLimit)
    implements LateWork {

  static Optional<LateReview> of(ReviewSummary review, Stream<Task> ofCase, Instant now) {
    Function<Task, Optional<Task.Standing>> standing = task -> task.standing(now);
    List<Task> open =
        ofCase
            .filter(task -> task.review().equals(review.review()))
            .sorted(Comparator.comparing((Task task) -> task.timing().first()))
            .toList();
    List<Task> behind =
        open.stream()
            .filter(task -> standing.apply(task).isPresent())
            .sorted(Comparator.comparing(task -> standing.apply(task).orElseThrow()))
            .toList();
    Optional<Task.Standing> worst = behind.stream().findFirst().flatMap(standing);
    if (review.delay().isEmpty() || worst.equals(Optional.of(Task.Standing.OVERDUE))) {
      boolean ownLimit =
          behind.stream()
              .anyMatch(task -> task.isLimitOfReview() && standing.apply(task).equals(worst));
      return worst.map(found -> new LateReview(review, found, behind, ownLimit));
    }
    return open.stream()
        .min(
            Comparator.comparing((Task task) -> !task.isLimitOfReview())
                .thenComparing(task -> task.timing().dates().isEmpty()))
        .map(
            next ->
                new LateReview(
                    review,
                    Task.Standing.DELAYED,
                    behind.isEmpty() ? List.of(next) : behind,
                    false));
  }

  @Override
  public LateItem.Kind kind() {
    return review.kind() == ReviewSummary.Kind.MATTER
        ? LateItem.Kind.BUSINESS
        : LateItem.Kind.REVIEW;
  }

  @Override
  public LateCounts.Key key() {
    return LateCounts.Key.of(kind(), standing, ownLimit, behind.get(0));
  }

  @Override
  public String id() {
    return review.imported() ? review.subject() : review.review();
  }

  @Override
  public String reference() {
    return LateSources.reference(review);
  }

  @Override
  public List<LateItem.Line> tasks(LateSources sources) {
    return behind.stream()
        .map(task -> LateItem.Line.of(task, sources.request()))
        .distinct()
        .toList();
  }

  @Override
  public String typeName() {
    return review.imported() || review.kind() == ReviewSummary.Kind.MATTER
        ? ""
        : review.nameWithoutOutcome();
  }

  @Override
  public Wording wording(LateSources sources) {
    boolean open = sources.canOpen(review);
    return new Wording(
        (open ? matterTitle(sources) : Optional.<Quote>empty())
            .orElse(Quote.fixed(name(sources, open))),
        sources.name(review),
        review.delay().map(Delay::statusText).orElse(""),
        open ? reason(sources).orElse(Quote.NONE) : Quote.NONE,
        open ? review.path() : "");
  }

  private String name(LateSources sources, boolean open) {
    if (review.imported()) {
      return new FullReviews(sources.request().framework()).name(review) + review.originNote();
    }
    return open ? review.name() : review.nameWithoutOutcome();
  }

  private Optional<Quote> matterTitle(LateSources sources) {
    return kind() == LateItem.Kind.REVIEW
        ? Optional.empty()
        : sources
            .visible(review)
            .flatMap(seen -> new MatterAnswers(seen.journal(), sources.request().now()).title())
            .flatMap(title -> sources.quote(review, title))
            .map(quote -> quote.orElse(review.typeName()));
  }

  private Optional<Quote> reason(LateSources sources) {
    Optional<Task> extended =
        behind.stream().filter(task -> task.timing().isExtended()).findFirst();
    if (review.delays().isEmpty() && extended.isEmpty()) {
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
              return extended.isPresent() && (review.delay().isEmpty() || delay.isEmpty())
                  ? agencyReason(journal, extended.get())
                      .or(() -> extensionReason(journal, extended.get().step()))
                  : delay;
            })
        .flatMap(value -> sources.reason(review, value));
  }

  /** Returns why the agency that owes the step was given its own date. */
  private static Optional<Value> agencyReason(Journal journal, Task due) {
    return journal
        .active(AgencyEvent.AgenciesAsked.class)
        .filter(
            asked ->
                asked.review().equals(due.review())
                    && asked.step().equals(due.step())
                    && asked.dueOn().isPresent())
        .filter(
            asked ->
                StepDeadline.agencyOf(due.owner().code())
                    .filter(asked.agencies()::contains)
                    .isPresent())
        .reduce((earlier, later) -> later)
        .map(asked -> asked.answers().get(CommandContext.WHY));
  }

  /** A step without an extension of its own moved with that of a decision. */
  private Optional<Value> extensionReason(Journal journal, String step) {
    return journal
        .active(ProgressEvent.DeadlineExtended.class)
        .filter(each -> each.review().equals(review.review()))
        .reduce(
            (earlier, later) ->
                earlier.step().equals(step) && !later.step().equals(step) ? earlier : later)
        .map(each -> each.answers().get("reason"));
  }
}
