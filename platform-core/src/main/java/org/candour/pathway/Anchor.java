package org.candour.pathway;

import java.util.List;
import java.util.stream.Stream;

/**
 * The event from which a time limit is counted. It is the actual event unless the framework
 * specifies a planned date.
 */
public sealed interface Anchor {
  /** Returns the description used in deadline calculations, such as "the council became aware". */
  String name();

  /** The date or time in a fact of the case. */
  record FactDate(String fact, String name) implements Anchor {}

  /** The receipt of the referral that began the review. */
  record Referral(String name) implements Anchor {}

  /** The completion of a step, by doing, deciding or answering it. */
  record StepMet(String step, String name) implements Anchor {}

  /** The planned date of a step. */
  record StepPlanned(String step, String name) implements Anchor {}

  /**
   * A body's first meeting scheduled for a day after an event.
   *
   * @param after the event; meetings scheduled before it happened are ignored
   * @param anyOfIts whether any meeting in the body's calendar counts, or only one with this case
   *     on its agenda
   */
  record NextMeeting(String body, Anchor after, String name, boolean anyOfIts) implements Anchor {
    /** Creates an anchor on a meeting with this case on its agenda. */
    public NextMeeting(String body, Anchor after, String name) {
      this(body, after, name, false);
    }
  }

  /** The earliest of several events. */
  record FirstOf(List<Anchor> events, String name) implements Anchor {
    public FirstOf {
      events = List.copyOf(events);
    }
  }

  /** The latest of several events, once all those required in the case have happened. */
  record LastOf(List<Anchor> events, String name) implements Anchor {
    public LastOf {
      events = List.copyOf(events);
    }
  }

  /**
   * Flattens this anchor into its simple anchors, including the event that a meeting must follow.
   */
  default Stream<Anchor> parts() {
    if (this instanceof FirstOf its) {
      return its.events().stream().flatMap(Anchor::parts);
    }
    if (this instanceof LastOf its) {
      return its.events().stream().flatMap(Anchor::parts);
    }
    return this instanceof NextMeeting its
        ? Stream.concat(Stream.of(this), its.after().parts())
        : Stream.of(this);
  }
}
