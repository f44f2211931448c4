package org.candour.application.meetings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.application.meetings.MeetingView.CaseLabel;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Seat;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.web.RecordCopy;

/** Creates {@link MeetingView} values for tests, with defaults for the other components. */
public final class MeetingViewFixture {
  private MeetingViewFixture() {}

  /** Creates a view with no cases, file access or invitees. */
  public static MeetingView of(
      Caller caller,
      MeetingStatus status,
      List<Seat> seats,
      List<Candidate> maySit,
      List<JournalEntry> history,
      List<AgendaItem> agenda) {
    return new MeetingView(
        caller,
        caller.framework(),
        status,
        order(status.items().stream().map(MeetingStatus.ItemStanding::item).toList()),
        seats,
        maySit,
        new MeetingView.CaseItems(Map.of(), Map.of(), Map.of(), Map.of(), Map.of()),
        Map.of(),
        history,
        "tag",
        agenda,
        Optional.empty(),
        List.of(),
        MeetingDetails.NONE,
        new MeetingView.GeneralRules(
            new QuorumVerdict(QuorumVerdict.State.NOT_SET, "", List.of(), List.of()),
            Optional.empty(),
            List.of()),
        new MeetingView.Permissions(true, false, false, true));
  }

  /** Numbers these items from 1. */
  public static AgendaOrder order(List<String> items) {
    return new AgendaOrder(
        items.stream()
            .map(
                item ->
                    new AgendaOrder.Position(
                        item, Integer.toString(items.indexOf(item) + 1), false))
            .toList(),
        Map.of());
  }

  /** Copies the view with this label and these warnings for the case of its first item. */
  public static MeetingView about(MeetingView view, CaseLabel label, String... warnings) {
    MeetingStatus.ItemStanding item = view.status().items().get(0);
    return RecordCopy.with(
        view,
        "caseItems",
        new MeetingView.CaseItems(
            Map.of(item.caseId(), label),
            Map.of(item.item(), label),
            Map.of(),
            Map.of(item.item(), List.of(warnings)),
            Map.of()));
  }
}
