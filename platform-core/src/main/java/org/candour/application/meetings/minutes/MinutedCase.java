package org.candour.application.meetings.minutes;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.KnownEntry;

/**
 * What a meeting did with an item about a case, as far as the reader may see it.
 *
 * @param withdrew the names of those who declared an interest
 * @param decided the entries that the item added to the case
 * @param actions each action's text, owner and due date
 */
record MinutedCase(
    ItemStanding item,
    CaseView view,
    List<String> withdrew,
    List<KnownEntry> decided,
    List<List<String>> actions) {

  String step() {
    return view.formatter().step(item.review(), item.step());
  }
}
