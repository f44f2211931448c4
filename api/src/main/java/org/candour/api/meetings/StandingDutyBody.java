package org.candour.api.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.DueBody;
import org.candour.body.frequency.Frequency;
import org.candour.casework.meetings.BodyView;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.journal.Happening.DutyDone;
import org.candour.pathway.StandingDuty;
import org.candour.time.When;

/**
 * A standing duty outside any review, with its status.
 *
 * @param body the body it belongs to, if any
 * @param often its frequency, as text
 * @param tells who receives the result
 * @param mayRecord whether the caller may record its completion
 */
public record StandingDutyBody(
    String duty,
    String name,
    Optional<String> body,
    RuleBody rule,
    DueBody.Owes owner,
    List<String> often,
    List<String> tells,
    List<RecurringBody> standing,
    List<DoneBody> done,
    boolean mayRecord) {

  /**
   * A recorded completion.
   *
   * @param place the sequence number of its journal entry
   * @param note the result
   */
  public record DoneBody(long place, When happened, String by, Optional<String> note) {
    static DoneBody of(Entry entry) {
      return new DoneBody(
          entry.place(),
          entry.stamp().happened(),
          entry.stamp().by().person().value(),
          Optional.ofNullable(entry.what().answers().get(DutyDone.NOTE))
              .map(Value::open)
              .map(Value::words));
    }
  }

  /** Returns a body's duties in framework order. */
  public static List<StandingDutyBody> all(BodyView view) {
    return view.duties().stream().map(duty -> of(duty, view)).toList();
  }

  private static StandingDutyBody of(StandingDuty duty, BodyView view) {
    return new StandingDutyBody(
        duty.id(),
        duty.name(),
        duty.body(),
        RuleBody.of(duty.rule()),
        new DueBody.Owes(duty.owner().code(), duty.owner().name()),
        duty.frequencies().stream().map(Frequency::words).toList(),
        duty.tells(),
        RecurringBody.all(view.standing(duty.id())),
        view.done().stream()
            .filter(e -> e.what() instanceof DutyDone it && it.duty().equals(duty.id()))
            .map(DoneBody::of)
            .toList(),
        view.mine().contains(duty.id()));
  }
}
