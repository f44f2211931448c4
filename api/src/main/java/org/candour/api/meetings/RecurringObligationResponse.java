package org.candour.api.meetings;

import java.time.LocalDate;
import java.util.List;
import org.candour.api.common.problem.RuleResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.engine.meetings.RecurringObligation;

/**
 * One occurrence of a recurring obligation outside any review, with its status.
 *
 * @param by the due date, inclusive
 * @param says a summary as text
 */
public record RecurringObligationResponse(
    RuleResponse rule,
    DueResponse.Owes owes,
    ExpectedOccurrence.State state,
    LocalDate by,
    String says) {

  static List<RecurringObligationResponse> all(List<RecurringObligation> all) {
    return all.stream().map(RecurringObligationResponse::of).toList();
  }

  private static RecurringObligationResponse of(RecurringObligation recurringObligation) {
    return new RecurringObligationResponse(
        RuleResponse.of(recurringObligation.rule()),
        new DueResponse.Owes(
            recurringObligation.responsibleParty(), recurringObligation.owesName()),
        recurringObligation.expected().state(),
        recurringObligation.expected().by(),
        recurringObligation.expected().message());
  }
}
