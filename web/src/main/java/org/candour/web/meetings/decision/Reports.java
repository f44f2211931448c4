package org.candour.web.meetings.decision;

import java.util.List;
import org.candour.casework.cases.CaseView;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;

/**
 * Finds earlier reports of the same decision that had no effect, which a valid decision may adopt.
 *
 * @param settles whether the decision settles a disagreement, and so can adopt only earlier
 *     settlements
 */
record Reports(CaseView view, ItemStanding item, boolean settles) {
  List<Entry> of(String option) {
    return view.history().stream()
        .filter(e -> !e.effective())
        .filter(e -> same(e.what(), option))
        .toList();
  }

  private boolean same(Happening what, String option) {
    if (settles) {
      return what instanceof Happening.DisagreementSettled it
          && same(it.review(), it.step())
          && it.option().equals(option);
    }
    return what instanceof Happening.DecisionMade it
        && same(it.review(), it.step())
        && it.option().equals(option);
  }

  private boolean same(String review, String step) {
    return review.equals(item.review()) && step.equals(item.step());
  }
}
