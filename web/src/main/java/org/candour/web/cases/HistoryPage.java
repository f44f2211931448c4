package org.candour.web.cases;

import java.util.List;
import org.candour.web.shared.ReasonView;

/**
 * View model of a case's full history, newest first.
 *
 * @param unseen the reasons why some entries are withheld from the user for now
 */
public record HistoryPage(CaseHead head, List<Event> events, List<ReasonView> unseen) {
  HistoryPage(CaseHead head, List<Event> events) {
    this(head, events, List.of());
  }
}
