package org.candour.application.meetings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.application.meetings.MeetingView.CaseLabel;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/** Creates {@link MeetingView} values for tests, with defaults for the other components. */
public final class MeetingViewFixture {
  private MeetingViewFixture() {}

  /** Creates a view with no file access and no invitees. */
  public static MeetingView of(
      Caller caller,
      Framework framework,
      MeetingStatus status,
      List<Seat> seats,
      List<Candidate> maySit,
      Map<String, CaseLabel> cases,
      Map<String, String> names,
      List<JournalEntry> history,
      String tag,
      List<AgendaItem> agenda,
      Optional<String> closed,
      boolean mayChange,
      Map<String, List<String>> outcomeWarnings) {
    return new MeetingView(
        caller,
        framework,
        status,
        seats,
        maySit,
        new MeetingView.CaseItems(
            cases,
            status.items().stream()
                .filter(item -> cases.containsKey(item.caseId()))
                .collect(
                    Collectors.toMap(
                        MeetingStatus.ItemStanding::item, item -> cases.get(item.caseId()))),
            Map.of(),
            outcomeWarnings),
        names,
        history,
        tag,
        agenda,
        closed,
        List.of(),
        MeetingDetails.NONE,
        new MeetingView.GeneralRules(
            new QuorumVerdict(QuorumVerdict.State.NOT_SET, "", List.of(), List.of()),
            Optional.empty(),
            List.of()),
        new MeetingView.Permissions(true, mayChange, false));
  }
}
