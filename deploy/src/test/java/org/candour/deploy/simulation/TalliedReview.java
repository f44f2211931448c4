package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewName;

/**
 * The days on which things happened to one referral, and what each measure's sentence makes of
 * them.
 */
final class TalliedReview {
  /** The day of something that has not happened. */
  static final LocalDate NEVER = LocalDate.MAX;

  private static final Set<String> FULL_REVIEWS =
      Set.of("statutory-review", "discretionary-statutory-review", "learning-review");

  record CodedAnswer(String id, String label, LocalDate day) {}

  final ReviewType type;
  LocalDate received;
  Optional<DecisionOption> outcome = Optional.empty();
  LocalDate decided = NEVER;
  LocalDate limit = NEVER;
  LocalDate limitMet = NEVER;
  LocalDate screenedOut = NEVER;
  LocalDate signedOff = NEVER;
  LocalDate published = NEVER;
  LocalDate closed = NEVER;
  LocalDate passedOn = NEVER;
  LocalDate withdrawn = NEVER;
  boolean acceptedAsComplete;
  String limitLength = "None";
  List<Delay> delays = List.of();
  Supplier<List<ClockSpan>> clocks = List::of;

  /** The outcomes that were sent back, by the day on which another was chosen. */
  final NavigableMap<LocalDate, Optional<DecisionOption>> replaced = new TreeMap<>();

  /** The days on which a recommendation was not accepted. */
  final List<LocalDate> declined = new ArrayList<>();

  /** The latest answer to each coded question, by its id. */
  final Map<String, CodedAnswer> answers = new HashMap<>();

  /** The days on which each of a scrutineer's concerns arose. */
  Map<Measure, List<LocalDate>> concerns = Map.of();

  /** The days on which each theme was found, by its name. */
  final Map<String, List<LocalDate>> themes = new HashMap<>();

  /** Each day's invoices less its credits, in pence. */
  final Map<LocalDate, Long> spending = new HashMap<>();

  TalliedReview(ReviewType type, LocalDate received) {
    this.type = type;
    this.received = received;
  }

  LocalDate concluded() {
    return Collections.min(
        List.of(
            signedOff, published, acceptedAsComplete && closed.isAfter(decided) ? closed : NEVER));
  }

  void limitedBy(Optional<FirstLimit> first) {
    limit = first.map(FirstLimit::due).orElse(NEVER);
    screenedOut = first.flatMap(FirstLimit::screenedOut).orElse(NEVER);
    limitLength = first.map(FirstLimit::lengthText).orElse("None");
  }

  /** Returns the day on which it met or missed its first time limit, or is going to miss it. */
  LocalDate measured() {
    if (limit.equals(NEVER)) {
      return NEVER;
    }
    if (!limitMet.isAfter(limit)) {
      return limitMet;
    }
    return closed.isAfter(limit) ? Collections.max(List.of(limit.plusDays(1), received)) : NEVER;
  }

  /** Returns the date for finishing the full review, if it had been missed by a day. */
  Optional<LocalDate> missedBy(LocalDate day) {
    return clocks.get().stream()
        .filter(clock -> clock.stopped().orElse(NEVER).isAfter(day))
        .map(ClockSpan::due)
        .filter(begunBy(day)::isBefore)
        .findFirst()
        .filter(day::isAfter);
  }

  boolean wasFullOn(LocalDate day) {
    return !decided.isAfter(day) && outcomeOn(day).filter(TalliedReview::leadsToReview).isPresent();
  }

  boolean awaitsPublication(LocalDate day) {
    return wasFullOn(day)
        && !signedOff.isAfter(day)
        && published.isAfter(day)
        && closed.isAfter(day);
  }

  boolean isOverdueOn(LocalDate day) {
    return limit.isBefore(day) && limitMet.isAfter(day) && screenedOut.isAfter(day);
  }

  boolean isWithdrawn() {
    return !withdrawn.equals(NEVER);
  }

  Optional<DecisionOption> outcomeOn(LocalDate day) {
    return Optional.ofNullable(replaced.higherEntry(day)).map(Map.Entry::getValue).orElse(outcome);
  }

  /** Returns the day since which it had had the outcome that it had on a day. */
  LocalDate begunBy(LocalDate day) {
    return Optional.ofNullable(replaced.floorKey(day)).orElse(decided);
  }

  String kind() {
    boolean fallsShort =
        isFull()
            && ReviewName.isStatutory(type)
            && outcome.orElseThrow().concepts().stream()
                .noneMatch(Set.of("statutory-review", "discretionary-statutory-review")::contains);
    return outcome
        .flatMap(option -> ReviewName.givenBy(option, type))
        .orElse(fallsShort ? "Non-statutory review" : type.name());
  }

  boolean isNonStatutory(LocalDate day) {
    return outcomeOn(day).filter(option -> !option.concepts().isEmpty()).isPresent()
        ? !isStatutory(day)
        : Set.of("learning review", "learning exercise").contains(type.concept());
  }

  boolean isStatutory(LocalDate day) {
    return outcomeOn(day).stream()
        .flatMap(option -> option.concepts().stream())
        .anyMatch(Set.of("statutory-review", "discretionary-statutory-review")::contains);
  }

  boolean isFull() {
    return outcome.filter(TalliedReview::leadsToReview).isPresent();
  }

  static boolean leadsToReview(DecisionOption option) {
    return !Collections.disjoint(option.concepts(), FULL_REVIEWS);
  }

  /** Whether a measure counts it in a period that has run until {@code end}. */
  boolean counts(Measure measure, ReportPeriod period, LocalDate end) {
    if (measure == Measure.PASSED_ON) {
      return period.contains(passedOn);
    }
    if (type.isLedElsewhere()) {
      return measure == Measure.CONTRIBUTIONS && period.contains(received);
    }
    LocalDate concluded = concluded();
    List<LocalDate> arose = concerns.getOrDefault(measure, List.of());
    return switch (measure) {
      case REFERRALS -> period.contains(received);
      case CLOSED -> period.contains(closed);
      case OPEN -> !received.isAfter(end) && closed.isAfter(end);
      case DECISIONS -> period.contains(decided);
      case ON_TIME -> !limit.equals(NEVER) && !limitMet.isAfter(limit) && period.contains(limitMet);
      case LATE ->
          Stream.of(limitMet, closed, end).allMatch(limit::isBefore)
              && period.contains(Collections.max(List.of(limit.plusDays(1), received)));
      case REVIEWS_UNDER_WAY -> wasFullOn(end) && concluded.isAfter(end) && closed.isAfter(end);
      case REVIEWS_CONCLUDED -> isFull() && period.contains(concluded);
      case REVIEWS_PUBLISHED -> isFull() && period.contains(published);
      case DEADLINE_MISSED, INQUORATE, DISSENT, OVERRIDDEN, EXTENDED ->
          arose.stream().anyMatch(period::contains);
      case DEADLINE_OVERDUE, UNANSWERED -> arose.stream().anyMatch(day -> !day.isAfter(end));
      case PASSED_ON,
          CONTRIBUTIONS,
          ACTIONS_ON_TIME,
          ACTIONS_LATE,
          ACTIONS_COMPLETED,
          ACTIONS_NOT_COMPLETED,
          ACTIONS_OPEN,
          ACTIONS_OVERDUE,
          IMPACT_CHECKED ->
          false;
    };
  }

  @Override
  public String toString() {
    return "%s received %s, decided %s %s, limit %s met %s, signed off %s, published %s, closed %s"
        .formatted(
            type.id(),
            received,
            decided,
            outcome.map(DecisionOption::id).orElse(""),
            limit,
            limitMet,
            signedOff,
            published,
            closed)
        .replace(NEVER.toString(), "never");
  }
}
