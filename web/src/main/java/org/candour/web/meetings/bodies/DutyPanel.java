package org.candour.web.meetings.bodies;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.frequency.Frequency;
import org.candour.casework.meetings.BodyView;
import org.candour.casework.request.Caller;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.journal.Happening.DutyDone;
import org.candour.pathway.StandingDuty;
import org.candour.rule.Sentence;
import org.candour.web.cases.Erasable;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;

/**
 * View model of a standing duty, which belongs to no review.
 *
 * @param notCounted the withdrawn entries that still hold a note, for users who may erase it
 * @param href the URL for recording it as done; empty if the user may not
 */
public record DutyPanel(
    String id,
    String name,
    String who,
    String often,
    String tells,
    ReasonView rule,
    List<Round> rounds,
    List<Round> missed,
    List<Line> done,
    List<Line> notCounted,
    String href) {
  /**
   * One completion of the duty.
   *
   * @param note the outcome; empty if none was given
   * @param href the URL for withdrawing it; empty if the user may not
   * @param erase the URL for erasing the note; empty if there is none or the user may not
   */
  public record Line(long place, String when, String by, String note, String href, String erase) {}

  static DutyPanel of(StandingDuty duty, BodyView view, Caller caller, Instant now) {
    String here = address(caller, duty.id());
    return new DutyPanel(
        duty.id(),
        duty.name(),
        Sentence.start(duty.owner().said()),
        String.join("; ", duty.frequencies().stream().map(Frequency::words).toList()),
        duty.tells().isEmpty() ? "" : Sentence.and(duty.tells()),
        ReasonView.of(duty.rule()),
        Round.standing(view.standing(duty.id()), now),
        Round.missed(view.standing(duty.id()), now),
        lines(view.done().stream(), duty, view, caller),
        lines(view.notCounted().stream().filter(e -> Erasable.by(caller, e)), duty, view, caller),
        view.mine().contains(duty.id()) ? here : "");
  }

  private static List<Line> lines(
      Stream<Entry> entries, StandingDuty duty, BodyView view, Caller caller) {
    return entries
        .filter(e -> e.what() instanceof DutyDone it && it.duty().equals(duty.id()))
        .map(e -> line(e, view, caller, address(caller, duty.id())))
        .toList();
  }

  /** Returns the URL for recording a duty as done. */
  static String address(Caller caller, String duty) {
    return Addresses.of("p", caller.who().partnership().value(), "duties", duty);
  }

  private static Line line(Entry entry, BodyView view, Caller caller, String here) {
    String person = entry.stamp().by().person().value();
    boolean own = entry.stamp().by().person().equals(caller.who().person());
    return new Line(
        entry.place(),
        entry.stamp().happened().words(),
        view.names().getOrDefault(person, person),
        Optional.ofNullable(entry.what().answers().get(DutyDone.NOTE))
            .map(Value::open)
            .map(Value::words)
            .orElse(""),
        own || caller.runs() ? here + Addresses.of(Long.toString(entry.place()), "back") : "",
        Erasable.by(caller, entry)
            ? here + Addresses.of(Long.toString(entry.place()), "erase")
            : "");
  }
}
