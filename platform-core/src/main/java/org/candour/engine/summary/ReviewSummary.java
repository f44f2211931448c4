package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.scrutiny.ReviewFigures;

/**
 * One review or matter, live or imported. All its text comes from the framework, except the
 * reference.
 *
 * @param subject the id of its case, or of the past review
 * @param review its id within the case; empty if it is imported
 * @param concept its type in the vocabulary that all partnerships share
 * @param received when the figures begin to count it; lists show {@link #referred}
 * @param limit its first time limit; empty if the policy sets none
 * @param signedOff when its report was last signed off, once every sign-off has been given. Changes
 *     that an outside body asks for do not move it
 * @param ended empty while it is under way
 * @param position where it has reached; empty once it has ended, and as at a day before its case
 *     last changed
 * @param conduct its stages and concerns; empty if it is imported
 */
public record ReviewSummary(
    String subject,
    String reference,
    String review,
    Kind kind,
    String type,
    String typeName,
    String concept,
    LocalDate received,
    Optional<Decision> decision,
    Optional<FirstLimit> limit,
    Optional<LocalDate> signedOff,
    Optional<LocalDate> published,
    Optional<LocalDate> ended,
    Optional<Position> position,
    List<RecommendationSummary> recommendations,
    List<ActionSummary> actions,
    Optional<ReviewFigures> conduct,
    Route route,
    List<Delay> delays,
    ReviewExceptions exceptions) {

  public ReviewSummary {
    // A stored summary may have been written without them.
    exceptions = exceptions == null ? ReviewExceptions.NOT_MEASURED : exceptions;
    recommendations = List.copyOf(recommendations);
    actions = List.copyOf(actions);
    delays = List.copyOf(delays);
  }

  /** Creates the summary of a review whose conduct is not known. */
  public ReviewSummary(
      String subject,
      String reference,
      String review,
      Kind kind,
      String type,
      String typeName,
      String concept,
      LocalDate received,
      Optional<Decision> decision,
      Optional<FirstLimit> limit,
      Optional<LocalDate> signedOff,
      Optional<LocalDate> published,
      Optional<LocalDate> ended,
      Optional<Position> position,
      List<RecommendationSummary> recommendations,
      List<ActionSummary> actions) {
    this(
        subject,
        reference,
        review,
        kind,
        type,
        typeName,
        concept,
        received,
        decision,
        limit,
        signedOff,
        published,
        ended,
        position,
        recommendations,
        actions,
        Optional.empty(),
        Route.ORDINARY,
        List.of(),
        ReviewExceptions.NOT_MEASURED);
  }

  /**
   * How a review began and how it can end.
   *
   * @param addedUnderWay whether some of its work was done before it was added to the service
   * @param needsReport whether it has a report to sign off or publish
   * @param followsOn whether it carries out the decision of an earlier review in its case
   * @param followsDecisionToReview whether that was a decision to hold a full review
   * @param handedOver when a later review in its case began to carry out its decision
   * @param withdrawn when its published report was taken down, unless it is public again
   * @param passedOn when another area agreed to lead its case, which ends it
   * @param referred the date of the referral that it continues, if that is before it began
   */
  public record Route(
      boolean addedUnderWay,
      boolean needsReport,
      boolean followsOn,
      boolean followsDecisionToReview,
      Optional<LocalDate> handedOver,
      Optional<LocalDate> withdrawn,
      Optional<LocalDate> passedOn,
      List<ClockSpan> clocks,
      Optional<LocalDate> referred) {
    public static final Route ORDINARY =
        new Route(
            false,
            true,
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty());

    Route asAt(LocalDate day) {
      return new Route(
          addedUnderWay,
          needsReport,
          followsOn,
          followsDecisionToReview,
          handedOver.filter(when -> !when.isAfter(day)),
          withdrawn.filter(when -> !when.isAfter(day)),
          passedOn.filter(when -> !when.isAfter(day)),
          clocks.stream().map(clock -> clock.asAt(day)).toList(),
          referred);
    }
  }

  /** Where a summary comes from. */
  public enum Kind {
    REVIEW,

    MATTER,
    IMPORTED,
    /** Imported recommendations and actions whose review is a case, or is not named. */
    IMPORTED_PLAN,
    /** A public referral that has been neither accepted nor declined, and so has no case. */
    WAITING
  }

  /**
   * The decision on what follows the referral.
   *
   * @param option the id of the option chosen; empty if an import gave only the date
   * @param concepts what the option counts as, in the shared vocabulary
   * @param day when it was first made; empty if an import gave only the outcome
   * @param change present if it was sent back, and then made differently
   * @param called the name that it has given the review, if any
   */
  public record Decision(
      String option,
      String label,
      Set<String> concepts,
      Optional<LocalDate> day,
      boolean doneOutside,
      Optional<Change> change,
      Optional<String> called) {

    /** When a decision took its outcome, and what it was until then. */
    public record Change(LocalDate day, Decision from) {}

    public Decision {
      concepts = Set.copyOf(concepts);
    }

    /** Creates a decision that was not entered with a review already under way. */
    public Decision(String option, String label, Set<String> concepts, Optional<LocalDate> day) {
      this(option, label, concepts, day, false, Optional.empty(), Optional.empty());
    }

    /** Returns the day since which it has had its outcome. */
    public Optional<LocalDate> since() {
      return change.map(Change::day).or(this::day);
    }

    Decision changedTo(Decision next) {
      return new Decision(
          next.option,
          next.label,
          next.concepts,
          day,
          doneOutside,
          next.day.map(on -> new Change(on, this)),
          next.called);
    }

    Decision naming(Optional<String> name) {
      return new Decision(option, label, concepts, day, doneOutside, change, name);
    }

    /** Returns it with the outcome that it had at the end of a day, or else with its first. */
    public Decision asAt(LocalDate end) {
      return change
          .filter(made -> made.day.isAfter(end))
          .map(made -> made.from.asAt(end))
          .orElse(this);
    }
  }

  /**
   * Where a live review has reached.
   *
   * @param phase its phase, for the API, or else its name
   * @param stage the name of its current stage; may be empty
   * @param since the day of its case's latest entry
   */
  public record Position(String phase, String stage, LocalDate since) {}

  /** Returns the date of its referral, which a review that continues another shares with it. */
  public LocalDate referred() {
    return route.referred().orElse(received);
  }

  public boolean imported() {
    return kind == Kind.IMPORTED || kind == Kind.IMPORTED_PLAN;
  }

  public boolean isWaiting() {
    return kind == Kind.WAITING;
  }

  /** Returns what it is called by those who may know its outcome. */
  public String name() {
    return decision.flatMap(Decision::called).orElse(typeName);
  }

  /**
   * Returns its name for someone who may not know its outcome. Once that has been given, its type
   * could misdescribe the work that follows.
   */
  public String nameWithoutOutcome() {
    boolean given = decision.isPresent() && limit.filter(first -> first.met().isEmpty()).isEmpty();
    return given && kind == Kind.REVIEW ? "Review" : typeName;
  }

  /** Returns what follows its name if its dates were not recorded as they happened. */
  public String originNote() {
    if (imported()) {
      return " (imported)";
    }
    return route.addedUnderWay() ? " (added while under way)" : "";
  }

  /** Only the area that leads a review counts it, until it is passed on. */
  public boolean countsAsReview() {
    return (kind == Kind.REVIEW || kind == Kind.IMPORTED) && !isContribution();
  }

  /** Whether it is this partnership's part in a review that another area leads. */
  public boolean isContribution() {
    return (kind == Kind.REVIEW || kind == Kind.IMPORTED)
        && concept.equals(ReviewType.LED_ELSEWHERE);
  }

  /** Whether it is in a case on the service, whichever area leads it. */
  public boolean isInCase() {
    return kind == Kind.REVIEW;
  }

  /** Returns the delay that has not ended. */
  public Optional<Delay> delay() {
    return Delay.open(delays);
  }

  public boolean isRunning() {
    return ended.isEmpty();
  }

  public Optional<LocalDate> decided() {
    return decision.flatMap(Decision::day);
  }

  /** Whether an outstanding step is the one that made its decision, and so was sent back. */
  public boolean isToDecideAgain(ReviewType pathway, Step outstanding) {
    return decision.stream()
        .flatMap(
            made ->
                ReviewOutcome.mainDecisions(pathway).stream()
                    .filter(step -> step.option(made.option()).isPresent())
                    .limit(1))
        .anyMatch(step -> step.id().equals(outstanding.id()));
  }

  /** Whether it counts as a referral. A follow-on review is part of the referral that led to it. */
  public boolean countsAsReferral() {
    return isWaiting() || (countsAsReview() && !route.followsOn());
  }

  /** Returns the day on which it met its first time limit, if that was in time. */
  public Optional<LocalDate> limitMetOn() {
    return limit
        .filter(first -> first.onTime().orElse(false))
        .flatMap(FirstLimit::met)
        .map(FirstLimit.Met::day);
  }

  /** Returns the day from which nothing more could be done under its first time limit. */
  public Optional<LocalDate> limitStoppedOn() {
    return limit.flatMap(FirstLimit::screenedOut).or(this::ended);
  }

  /**
   * Returns when it missed its first time limit, if it had by a day. A limit is missed once, on the
   * day after it or on a later referral, however much later the work is done.
   */
  public Optional<LocalDate> limitMissedOn(LocalDate day) {
    return limit
        .filter(first -> !first.onTime().orElse(true) || first.isPassed(ended.orElse(day)))
        .map(first -> first.due().isBefore(received) ? received : first.due().plusDays(1));
  }

  /** Whether nothing in it is outstanding, so that no later period can count it. */
  boolean isSettled() {
    return !isRunning()
        && actions.stream().noneMatch(ActionSummary::isOpen)
        && conduct
            .filter(
                figures ->
                    figures.count(ReviewFigures.Concern.OVERDUE)
                            + figures.count(ReviewFigures.Concern.UNANSWERED)
                        > 0)
            .isEmpty();
  }

  /** Returns the days that can come without an entry: its end, concerns and exceptions. */
  Stream<LocalDate> daysWithoutEntries() {
    return Stream.concat(
        Stream.concat(ended.stream(), exceptions.items().stream().map(ExceptionItem::arose)),
        conduct.stream()
            .flatMap(figures -> figures.concerns().values().stream())
            .flatMap(List::stream));
  }

  public ReviewSummary withReference(String other) {
    return with(other, received, actions, conduct, exceptions);
  }

  public ReviewSummary withExceptions(ReviewExceptions found) {
    return with(reference, received, actions, conduct, found);
  }

  ReviewSummary withConduct(ReviewFigures figures) {
    return with(reference, received, actions, Optional.of(figures), exceptions);
  }

  /** A log that takes over older actions dates from the first of them, so that they still count. */
  public ReviewSummary withActions(List<ActionSummary> others) {
    LocalDate first =
        others.stream()
            .map(ActionSummary::agreed)
            .filter(day -> kind == Kind.MATTER && day.isBefore(received))
            .min(LocalDate::compareTo)
            .orElse(received);
    return with(reference, first, others, conduct, exceptions);
  }

  private ReviewSummary with(
      String reference,
      LocalDate received,
      List<ActionSummary> actions,
      Optional<ReviewFigures> conduct,
      ReviewExceptions exceptions) {
    return new ReviewSummary(
        subject,
        reference,
        review,
        kind,
        type,
        typeName,
        concept,
        received,
        decision,
        limit,
        signedOff,
        published,
        ended,
        position,
        recommendations,
        actions,
        conduct,
        route,
        delays,
        exceptions);
  }

  /** Returns the path of its page, below the partnership's. */
  public String path() {
    return imported() ? "history/" + subject : "cases/" + reference;
  }

  /** Returns the review as it was at the end of a day; empty if it was received later. */
  public Optional<ReviewSummary> asAt(LocalDate day) {
    Predicate<LocalDate> reached = when -> !when.isAfter(day);
    if (!reached.test(received)) {
      return Optional.empty();
    }
    return Optional.of(
        new ReviewSummary(
            subject,
            reference,
            review,
            kind,
            type,
            typeName,
            concept,
            received,
            decision
                .filter(made -> reached.test(made.day().orElse(received)))
                .map(made -> made.asAt(day)),
            limit.map(first -> first.asAt(day)),
            signedOff.filter(reached),
            published.filter(reached),
            ended.filter(reached),
            position.filter(now -> reached.test(now.since())),
            recommendations.stream().flatMap(each -> each.asAt(day).stream()).toList(),
            actions.stream().flatMap(each -> each.asAt(day).stream()).toList(),
            conduct.map(figures -> figures.asAt(day)),
            route.asAt(day),
            delays.stream().flatMap(each -> each.asAt(day).stream()).toList(),
            exceptions.asAt(day)));
  }
}
