package org.candour.engine.meetings;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.rule.Rule;

/**
 * A recurring meeting or duty outside any review, with its status on a day.
 *
 * @param id the id of the body that has to meet, or of the duty
 * @param responsibleParty the code of the responsible party
 * @param owesName that party's display name
 * @param outstanding whether it is still owed; a missed one is, until it is done for that period or
 *     a later one
 */
public record RecurringObligation(
    String id,
    String name,
    Rule rule,
    String responsibleParty,
    String owesName,
    ExpectedOccurrence expected,
    boolean outstanding) {

  /** Returns the occurrence that gives a duty its one status: the oldest that is outstanding. */
  public static Optional<RecurringObligation> oldestOutstanding(
      List<RecurringObligation> all, String duty) {
    return all.stream()
        .filter(each -> each.id.equals(duty) && each.outstanding)
        .min(Comparator.comparing(each -> each.expected.by()));
  }

  public boolean isKept() {
    return expected.state() == ExpectedOccurrence.State.KEPT;
  }

  /** Whether another status shows the same occurrence as done. */
  public boolean isKeptAs(RecurringObligation other) {
    return other.isKept() && other.id.equals(id) && other.expected.by().equals(expected.by());
  }

  /** Returns a copy whose explanation opens with this sentence. */
  public RecurringObligation withNote(String sentence) {
    return new RecurringObligation(
        id,
        name,
        rule,
        responsibleParty,
        owesName,
        new ExpectedOccurrence(
            expected.state(), expected.by(), sentence + " " + expected.message()),
        outstanding);
  }
}
