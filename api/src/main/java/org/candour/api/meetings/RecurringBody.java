package org.candour.api.meetings;

import java.time.LocalDate;
import java.util.List;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.DueBody;
import org.candour.body.frequency.Expected;
import org.candour.engine.meetings.Recurring;

/**
 * One occurrence of a recurring obligation outside any review, with its status.
 *
 * @param by the due date, inclusive
 * @param says a summary as text
 */
public record RecurringBody(
    RuleBody rule, DueBody.Owes owes, Expected.State state, LocalDate by, String says) {

  static List<RecurringBody> all(List<Recurring> all) {
    return all.stream().map(RecurringBody::of).toList();
  }

  private static RecurringBody of(Recurring its) {
    return new RecurringBody(
        RuleBody.of(its.rule()),
        new DueBody.Owes(its.owes(), its.owesName()),
        its.expected().state(),
        its.expected().by(),
        its.expected().says());
  }
}
