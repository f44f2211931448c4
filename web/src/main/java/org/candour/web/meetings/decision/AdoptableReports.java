package org.candour.web.meetings.decision;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Finds earlier reports of the same decision that had no effect, which a valid decision may adopt.
 *
 * @param settles whether the decision settles a disagreement, and so can adopt only earlier
 *     settlements
 */
record AdoptableReports(CaseView view, ItemStanding item, boolean settles) {
  List<JournalEntry> of(String option) {
    return view.history().stream()
        .filter(e -> !e.effective())
        .filter(e -> matches(e.event(), option))
        .toList();
  }

  private boolean matches(JournalEvent event, String option) {
    if (settles) {
      return event instanceof DecisionEvent.DisagreementSettled disagreementSettled
          && matches(disagreementSettled.review(), disagreementSettled.step())
          && disagreementSettled.option().equals(option);
    }
    return event instanceof DecisionEvent.DecisionMade decisionMade
        && matches(decisionMade.review(), decisionMade.step())
        && decisionMade.option().equals(option);
  }

  private boolean matches(String review, String step) {
    return review.equals(item.review()) && step.equals(item.step());
  }
}
