package org.candour.web.cases;

import java.util.List;
import org.candour.web.common.ReasonView;

/**
 * View model of a case's full history, newest first.
 *
 * @param unseen the reasons why some entries are withheld from the user for now
 */
public record HistoryPage(CaseHeader head, List<HistoryItem> events, List<ReasonView> unseen) {
  HistoryPage(CaseHeader head, List<HistoryItem> events) {
    this(head, events, List.of());
  }
}
