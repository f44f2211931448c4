package org.candour.application.reporting.late;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.Register;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Says whose an action is. */
public final class ActionOwnership {
  private ActionOwnership() {}

  /** Returns the policy's name for the agency that owns it. */
  public static String name(ActionSummary action, Register register) {
    return action.agency().isEmpty()
        ? "No single agency"
        : register.policyAgencyName(action.agency());
  }

  /** Agencies own actions, so a group has only those that were agreed at its own meetings. */
  public static boolean isLogOf(String body, ReviewSummary holder, RequestContext request) {
    if (holder.imported()
        || request
            .framework()
            .pathway(holder.type())
            .flatMap(ReviewType::matter)
            .filter(MatterType::holdsMeetingActions)
            .isEmpty()) {
      return false;
    }
    List<JournalEntry> journal = request.load(holder.subject()).journal().entries();
    return new MatterAnswers(journal, request.now()).group().equals(Optional.of(body));
  }
}
