package org.candour.domain.pathway;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.Days;
import org.candour.domain.time.Limit;
import org.candour.domain.time.MinimumGap;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.TimeWindow;

/** The form of a time limit: a deadline, window, minimum gap, blackout or recurrence. */
public sealed interface TimeLimitShape {
  /** Returns the events it is counted from. */
  default List<DeadlineAnchor> anchors() {
    return List.of();
  }

  /**
   * Describes the limit for readers of the policy, referring to the step as "it".
   *
   * @param steps maps a step id to its name
   */
  RuleDescription describe(UnaryOperator<String> steps);

  /** Returns whether it sets a deadline, so that the step can be late. */
  boolean hasDeadline();

  /** A limit that is counted from one event. */
  sealed interface FromEvent extends TimeLimitShape {
    DeadlineAnchor anchor();

    @Override
    default List<DeadlineAnchor> anchors() {
      return List.of(anchor());
    }
  }

  /** A deadline a fixed time after an event. */
  record Within(Limit limit, DeadlineAnchor anchor) implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return true;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of("It is due no later than " + limitText() + ".");
    }

    private String limitText() {
      return (anchor instanceof DeadlineAnchor.AnsweredDate
                  || anchor instanceof DeadlineAnchor.NextMeeting)
              && limit.equals(new Days(0))
          ? anchor.name()
          : limit.since(anchor.name());
    }
  }

  /** A window that opens and closes at fixed times after an event. */
  record Between(TimeWindow window, DeadlineAnchor anchor) implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return true;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It cannot be done before "
              + window.opens().since(anchor.name())
              + ", and is due no later than "
              + window.closes().since(anchor.name())
              + ".");
    }
  }

  /** A minimum gap after an event. */
  record NotBefore(MinimumGap gap, DeadlineAnchor anchor) implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return false;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It cannot be planned or done before " + gap.gap().since(anchor.name()) + ".");
    }
  }

  /** Several deadlines, of which the earliest applies. */
  record Earliest(List<Within> of) implements TimeLimitShape {
    public Earliest {
      of = List.copyOf(of);
    }

    @Override
    public List<DeadlineAnchor> anchors() {
      return of.stream().map(Within::anchor).toList();
    }

    @Override
    public boolean hasDeadline() {
      return true;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return new RuleDescription(
          "It is due on the earliest of these dates:",
          of.stream().map(within -> RuleDescription.of(within.limitText())).toList());
    }
  }

  /** No fixed limit: the date is set case by case. */
  record SetByCase(String explanation) implements TimeLimitShape {

    @Override
    public boolean hasDeadline() {
      return false;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of("The date is set for each case. " + explanation);
    }
  }

  /**
   * A minimum lead time before a planned event. It sets a deadline once the event is planned, and
   * the event may not follow any sooner.
   */
  record Ahead(MinimumGap gap, DeadlineAnchor anchor) implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return true;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It is due at least "
              + gap.gap().displayText()
              + " before "
              + anchor.name()
              + ". The planned event cannot take place any sooner after it.");
    }
  }

  /**
   * A blackout period before and after an event.
   *
   * @param eachYear whether it also applies to anniversaries of the event
   */
  record NotNear(Limit gap, DeadlineAnchor anchor, boolean eachYear) implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return false;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It cannot be planned or done within "
              + gap.displayText()
              + " before or after: "
              + anchor.name()
              + (eachYear ? ", or of its anniversary." : "."));
    }
  }

  /**
   * Excluded days of the week.
   *
   * @param days empty means all non-working days
   */
  record NotOn(Set<DayOfWeek> days) implements TimeLimitShape {
    public NotOn {
      days = Set.copyOf(days);
    }

    @Override
    public boolean hasDeadline() {
      return false;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It cannot be planned or done " + BlackoutDays.OfTheWeek.describeDays(days) + ".");
    }
  }

  /** Excluded dates, either annual or one-off. */
  record NotBetween(BlackoutDays days) implements TimeLimitShape {

    @Override
    public boolean hasDeadline() {
      return false;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of("It cannot be planned or done " + days.displayText() + ".");
    }
  }

  /**
   * A recurrence counted from an event.
   *
   * @param until the step that ends it; if empty, it continues as long as the review is required
   */
  record Again(Recurrence recurrence, DeadlineAnchor anchor, Optional<String> until)
      implements FromEvent {

    @Override
    public boolean hasDeadline() {
      return true;
    }

    @Override
    public RuleDescription describe(UnaryOperator<String> steps) {
      return RuleDescription.of(
          "It is due "
              + recurrence.displayText()
              + ", counted from: "
              + anchor.name()
              + until
                  .map(step -> ". It ends when “" + steps.apply(step) + "” is completed.")
                  .orElse(". It continues for as long as the review is needed."));
    }
  }
}
