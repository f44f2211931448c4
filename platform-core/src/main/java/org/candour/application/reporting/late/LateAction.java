package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** An action, live or imported, that is overdue, postponed or dropped. */
record LateAction(ReviewSummary review, ActionSummary action, LateItem.Standing standing)
    implements LateWork {
  /** An imported reference is free text, which may include a name. */
  static final String PAST_REVIEW = "Past review";

  static Stream<LateAction> in(ReviewSummary review, LocalDate today) {
    return review.actions().stream()
        .flatMap(
            action ->
                standingOf(action, today)
                    .map(standing -> new LateAction(review, action, standing))
                    .stream());
  }

  private static Optional<LateItem.Standing> standingOf(ActionSummary action, LocalDate today) {
    if (action.isOverdue(today)) {
      return Optional.of(LateItem.Standing.OVERDUE);
    }
    return action.isOpen()
        ? action.dates().filter(DueDates::isPostponed).map(dates -> LateItem.Standing.POSTPONED)
        : action.dropped().map(day -> LateItem.Standing.DROPPED);
  }

  @Override
  public LateItem.Kind kind() {
    return LateItem.Kind.ACTION;
  }

  @Override
  public String id() {
    return action.id();
  }

  @Override
  public Optional<ReviewSummary> quotedFrom() {
    return Optional.of(review);
  }

  @Override
  public String reference() {
    return review.imported() ? PAST_REVIEW : review.reference();
  }

  @Override
  public Optional<DueDates> dates() {
    return action.dates();
  }

  @Override
  public String status() {
    return LateWork.super.status()
        + (action.status() == ActionSummary.Status.CLOSURE_REQUESTED
            ? ", owner asks to close it"
            : "");
  }

  @Override
  public Set<String> groups(AnsweringGroups groups, LateSources sources) {
    return groups.ofActions(review, sources.request());
  }

  @Override
  public Optional<Wording> wording(AnsweringGroups groups, LateSources sources) {
    String owner =
        action.agency().isEmpty()
            ? "No single agency"
            : groups.framework().register().agencyName(action.agency());
    return review.imported()
        ? imported(sources, owner)
        : sources.action(review, action).map(live -> live(sources, live, owner));
  }

  private Wording live(LateSources sources, ActionStatus live, String owner) {
    Optional<Quote> reason =
        Stream.of(
                live.outcome().flatMap(ActionStatus.Update::text),
                live.movedBecause().filter(why -> live.dates().isPostponed()),
                live.progress().flatMap(ActionStatus.Update::text))
            .flatMap(Optional::stream)
            .flatMap(value -> sources.reason(review, value).stream())
            .findFirst();
    return new Wording(
        sources.quote(review, live.description()).orElse(Quote.fixed("Action")),
        sources.name(review),
        owner,
        status(),
        reason.orElse(Quote.NO_REASON),
        action.dropped().map(day -> "Closure signed off on " + Sentence.day(day) + ".").orElse(""),
        review.path() + "/actions/" + ActionView.number(live.action()));
  }

  private Optional<Wording> imported(LateSources sources, String owner) {
    Quote unnamed = Quote.fixed("Imported action");
    if (sources.seesWithoutText(review)) {
      return Optional.of(
          new Wording(
              unnamed,
              Quote.fixed(PAST_REVIEW),
              owner,
              status(),
              Quote.fixed("Ask the business unit for details"),
              "",
              ""));
    }
    return sources
        .past(review)
        .flatMap(
            past ->
                past.item(action.id())
                    .map(
                        item ->
                            new Wording(
                                sources.quote(review, item.text()).orElse(unnamed),
                                review
                                    .published()
                                    .flatMap(day -> sources.quote(review, past.title()))
                                    .or(() -> sources.quote(review, past.reference()))
                                    .map(name -> name.orElse(PAST_REVIEW))
                                    .orElse(Quote.fixed(PAST_REVIEW)),
                                owner,
                                status(),
                                sources.quote(review, item.notes()).orElse(Quote.NO_REASON),
                                "",
                                review.path())));
  }
}
