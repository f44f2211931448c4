package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.BackwardLimit;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EarliestDeadline;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WindowCalculation;
import org.candour.domain.time.WorkingCalendar;

/** Calculates the deadlines of one review from the events that have occurred. */
record TimeLimitCalculator(
    WorkingCalendar calendar, AnchorResolver anchors, Optional<DeathAnchor> death) {

  /** The time of an anchor event, and the sequence number of its entry. */
  record Anchored(EventTime when, long sequence) {}

  /**
   * The result of calculating one time limit.
   *
   * @param closes the calculated deadline; empty if its anchor has not occurred or there is none
   * @param barred the blackout days
   */
  record CalculatedLimit(
      Optional<DeadlineCalculation> opens,
      Optional<DeadlineCalculation> closes,
      Optional<BlackoutDays> barred,
      String message,
      long anchorSequence) {
    CalculatedLimit(
        Optional<DeadlineCalculation> opens,
        Optional<DeadlineCalculation> closes,
        String message,
        long anchorSequence) {
      this(opens, closes, Optional.empty(), message, anchorSequence);
    }
  }

  /** Returns the calculator for an agency that was asked at this time, or has yet to be. */
  TimeLimitCalculator withRequest(Optional<Anchored> asked) {
    return new TimeLimitCalculator(calendar, anchors.withRequest(asked), death);
  }

  /** Returns the calculator for a step. What was sent back starts no clock for one that waits. */
  TimeLimitCalculator forStep(StepStatus status) {
    return status.state() == StepStatus.State.WAITS
        ? new TimeLimitCalculator(calendar, anchors.withoutSentBack(), death)
        : this;
  }

  CalculatedLimit calculate(TimeLimit limit, Optional<LocalDate> set) {
    TimeLimitShape shape = limit.shape();
    if (shape instanceof TimeLimitShape.Within within) {
      return within(within);
    }
    if (shape instanceof TimeLimitShape.Between between) {
      return between(between);
    }
    if (shape instanceof TimeLimitShape.NotBefore notBefore) {
      return notBefore(notBefore);
    }
    return shape instanceof TimeLimitShape.Earliest earliest
        ? earliest(earliest)
        : others(shape, set);
  }

  /** Returns the running clocks of a limit that is the earliest of several. */
  List<StepDeadline.Clock> runningClocks(TimeLimitShape shape) {
    if (!(shape instanceof TimeLimitShape.Earliest earliest)) {
      return List.of();
    }
    List<StepDeadline.Clock> running = new ArrayList<>();
    for (TimeLimitShape.Within alternative : earliest.of()) {
      within(alternative)
          .closes()
          .ifPresent(at -> running.add(new StepDeadline.Clock(alternative.anchor(), at)));
    }
    return running;
  }

  private CalculatedLimit others(TimeLimitShape shape, Optional<LocalDate> set) {
    if (shape instanceof TimeLimitShape.Ahead ahead) {
      return fromAnchor(
          new TimeLimitShape.Within(new BackwardLimit(ahead.gap().gap()), ahead.anchor()));
    }
    if (shape instanceof TimeLimitShape.NotNear near) {
      return near(near);
    }
    if (shape instanceof TimeLimitShape.NotOn notOn) {
      return blackout(new BlackoutDays.OfTheWeek(notOn.days(), calendar), "", 0);
    }
    if (shape instanceof TimeLimitShape.NotBetween between) {
      return blackout(between.days(), "", 0);
    }
    return shape instanceof TimeLimitShape.Again again ? recurring(again) : byCase(shape, set);
  }

  private CalculatedLimit near(TimeLimitShape.NotNear near) {
    return anchors
        .apply(near.anchor())
        .map(
            at ->
                blackout(
                    near.eachYear()
                        ? new BlackoutDays.Yearly(near.gap(), at.when(), calendar)
                        : BlackoutDays.around(near.gap(), at.when(), calendar),
                    ". Counted from: " + anchors.name(near.anchor()) + ".",
                    at.sequence()))
        .orElseGet(
            () ->
                notStarted(
                    "Not within "
                        + near.gap().displayText()
                        + " of: "
                        + anchors.name(near.anchor()),
                    near.anchor()));
  }

  private static CalculatedLimit blackout(BlackoutDays days, String counted, long sequence) {
    String message = "Not " + days.displayText() + counted;
    return new CalculatedLimit(
        Optional.empty(), Optional.empty(), Optional.of(days), message, sequence);
  }

  /**
   * Determines only whether the recurrence has started. {@link RecurringDeadlines} calculates the
   * dates.
   */
  private CalculatedLimit recurring(TimeLimitShape.Again again) {
    String message =
        "Due " + again.recurrence().displayText() + ", from: " + anchors.name(again.anchor());
    return anchors
        .apply(again.anchor())
        .map(
            at ->
                new CalculatedLimit(
                    Optional.empty(), Optional.empty(), message + ".", at.sequence()))
        .orElseGet(() -> notStarted(message, again.anchor()));
  }

  private CalculatedLimit within(TimeLimitShape.Within within) {
    Optional<Anchored> known = insteadOf(within.anchor());
    if (known.isEmpty()) {
      return fromAnchor(within);
    }
    DeadlineCalculation closes = within.limit().from(known.get().when(), calendar);
    return new CalculatedLimit(
        Optional.empty(),
        Optional.of(closes),
        closes.displayText() + ". Counted from: " + DeathAnchor.NAME + ".",
        known.get().sequence());
  }

  private Optional<Anchored> insteadOf(DeadlineAnchor anchor) {
    return death.flatMap(known -> known.replacing(anchor, anchors.apply(anchor)));
  }

  private CalculatedLimit fromAnchor(TimeLimitShape.Within within) {
    return anchors
        .apply(within.anchor())
        .map(
            at -> {
              DeadlineCalculation closes = within.limit().from(at.when(), calendar);
              return new CalculatedLimit(
                  Optional.empty(),
                  Optional.of(closes),
                  displayText(closes, within.anchor()),
                  at.sequence());
            })
        .orElseGet(
            () ->
                notStarted(
                    "Due " + within.limit().since(anchors.name(within.anchor())), within.anchor()));
  }

  private CalculatedLimit between(TimeLimitShape.Between between) {
    Optional<Anchored> known = insteadOf(between.anchor());
    String from = known.isPresent() ? DeathAnchor.NAME : anchors.name(between.anchor());
    return known
        .or(() -> anchors.apply(between.anchor()))
        .map(
            at -> {
              WindowCalculation window = between.window().from(at.when(), calendar);
              String message = window.explain() + ". Counted from: " + from + ".";
              return new CalculatedLimit(
                  Optional.of(window.opens()),
                  Optional.of(window.closes()),
                  message,
                  at.sequence());
            })
        .orElseGet(
            () ->
                notStarted(
                    "Due "
                        + between.window().displayText()
                        + " after "
                        + anchors.name(between.anchor()),
                    between.anchor()));
  }

  private CalculatedLimit notBefore(TimeLimitShape.NotBefore notBefore) {
    return anchors
        .apply(notBefore.anchor())
        .map(
            at -> {
              DeadlineCalculation opens = notBefore.gap().gap().from(at.when(), calendar);
              String message = "Not before " + displayText(opens, notBefore.anchor());
              return new CalculatedLimit(
                  Optional.of(opens), Optional.empty(), message, at.sequence());
            })
        .orElseGet(
            () ->
                notStarted(
                    "Not before "
                        + notBefore.gap().gap().displayText()
                        + " after "
                        + anchors.name(notBefore.anchor()),
                    notBefore.anchor()));
  }

  private CalculatedLimit earliest(TimeLimitShape.Earliest earliest) {
    List<CalculatedLimit> running = new ArrayList<>();
    List<String> waiting = new ArrayList<>();
    for (TimeLimitShape.Within within : earliest.of()) {
      CalculatedLimit calculated = within(within);
      if (calculated.closes().isPresent()) {
        running.add(calculated);
      } else {
        waiting.add(calculated.message());
      }
    }
    return running.isEmpty()
        ? new CalculatedLimit(Optional.empty(), Optional.empty(), String.join(" ", waiting), 0)
        : governing(running, waiting);
  }

  private static CalculatedLimit governing(List<CalculatedLimit> running, List<String> waiting) {
    EarliestDeadline all =
        new EarliestDeadline(running.stream().flatMap(r -> r.closes().stream()).toList());
    DeadlineCalculation governs = all.governing();
    long sequence =
        running.stream()
            .filter(r -> r.closes().equals(Optional.of(governs)))
            .mapToLong(CalculatedLimit::anchorSequence)
            .findFirst()
            .orElse(0);
    String message =
        running.stream()
            .sorted(
                Comparator.comparing(
                    r -> r.closes().map(DeadlineCalculation::tooLateFrom).orElseThrow()))
            .map(CalculatedLimit::message)
            .collect(Collectors.joining(" Also applies: ", "The earliest deadline applies. ", ""));
    String also = waiting.isEmpty() ? "" : " " + String.join(" ", waiting);
    return new CalculatedLimit(Optional.empty(), Optional.of(governs), message + also, sequence);
  }

  private static CalculatedLimit byCase(TimeLimitShape shape, Optional<LocalDate> set) {
    String message = ((TimeLimitShape.SetByCase) shape).explanation();
    String now = set.map(day -> "Set for " + LondonTime.format(day) + ". ").orElse("");
    return new CalculatedLimit(Optional.empty(), Optional.empty(), now + message, 0);
  }

  private CalculatedLimit notStarted(String description, DeadlineAnchor anchor) {
    boolean partly = anchors.hasPartialDate(anchor);
    String message =
        description
            + (partly
                ? ". Only the month or year is known. The clock starts when the full"
                    + " date is recorded."
                : ". The clock starts when that is recorded.");
    return new CalculatedLimit(Optional.empty(), Optional.empty(), message, 0);
  }

  private String displayText(DeadlineCalculation calculation, DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.AnsweredDate) {
      return calculation.date() + ". This is " + anchor.name() + ".";
    }
    return calculation.displayText() + ". Counted from: " + anchors.name(anchor) + ".";
  }
}
