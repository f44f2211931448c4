package org.candour.web.cases.history;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.HistoryItem;
import org.candour.web.common.ReasonView;

/**
 * View model of one entry of a case's history, such as the referral or a decision.
 *
 * @param withheld the reasons why some of its answers are hidden from the reader
 */
public record EntryPage(CaseHeader head, HistoryItem entry, List<ReasonView> withheld) {
  /** Empty if the case has no such entry that the reader can see. */
  static Optional<EntryPage> of(CaseView view, long sequence) {
    List<ReasonView> withheld =
        view.redacted().contains(sequence) ? ReasonView.of(view.withheld()) : List.of();
    return new CasePageFactory(view)
        .event(sequence)
        .map(entry -> new EntryPage(CaseHeader.of(view, "/history"), entry, withheld));
  }
}
