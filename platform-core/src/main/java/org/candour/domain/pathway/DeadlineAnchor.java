package org.candour.domain.pathway;

import java.util.List;
import java.util.stream.Stream;

/**
 * The event from which a time limit is counted. It is the actual event unless the framework
 * specifies a planned date.
 */
public sealed interface DeadlineAnchor {
  /** Returns the description used in deadline calculations, such as "the council became aware". */
  String name();

  /** The date or time in a fact of the case. */
  record FactDate(String fact, String name) implements DeadlineAnchor {}

  /** The latest date given in answer to a question of the review. */
  record AnsweredDate(String question, String name) implements DeadlineAnchor {}

  /** The receipt of the referral that began the review. */
  record Referral(String name) implements DeadlineAnchor {}

  /** The completion of a step, by doing, deciding or answering it. */
  record StepMet(String step, String name) implements DeadlineAnchor {}

  /** The request for a return, which has a date of its own for each agency that owes the step. */
  record Request(String step, String name) implements DeadlineAnchor {}

  /** The start of the review's latest delay. */
  record DelayStart(String name) implements DeadlineAnchor {}

  /** The planned date of a step. */
  record StepPlanned(String step, String name) implements DeadlineAnchor {}

  /**
   * A body's first meeting scheduled for a day after an event.
   *
   * @param after the event; meetings scheduled before it happened are ignored
   * @param anyOfIts whether any meeting in the body's calendar counts, or only one with this case
   *     on its agenda
   */
  record NextMeeting(String body, DeadlineAnchor after, String name, boolean anyOfIts)
      implements DeadlineAnchor {}

  /** The earliest of several events. */
  record FirstOf(List<DeadlineAnchor> events, String name) implements DeadlineAnchor {
    public FirstOf {
      events = List.copyOf(events);
    }
  }

  /** The latest of several events, once all those required in the case have happened. */
  record LastOf(List<DeadlineAnchor> events, String name) implements DeadlineAnchor {
    public LastOf {
      events = List.copyOf(events);
    }
  }

  /**
   * Flattens this anchor into its simple anchors, including the event that a meeting must follow.
   */
  default Stream<DeadlineAnchor> parts() {
    if (this instanceof FirstOf firstOf) {
      return firstOf.events().stream().flatMap(DeadlineAnchor::parts);
    }
    if (this instanceof LastOf lastOf) {
      return lastOf.events().stream().flatMap(DeadlineAnchor::parts);
    }
    return this instanceof NextMeeting nextMeeting
        ? Stream.concat(Stream.of(this), nextMeeting.after().parts())
        : Stream.of(this);
  }
}
