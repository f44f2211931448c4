package org.candour.application.meetings;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.AgendaEvent;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;

/**
 * Loads a meeting view within a larger request. The calling code is responsible for logging the
 * access.
 */
public record MeetingViewLoader(RequestContext request) {

  /** Returns the meeting as the caller may see it, or empty if it does not exist. */
  public Optional<MeetingView> of(String body, String meeting) {
    return of(body, meeting, Instant.MAX);
  }

  /** The same, with every item that was on the agenda at an instant. */
  public Optional<MeetingView> of(String body, String meeting, Instant agendasAsAt) {
    PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
    return new MeetingViewBuilder(request).of(body, meeting, journal, agendasAsAt);
  }

  /**
   * Returns a meeting's status at an earlier instant, with only the items in the given view that
   * had been listed by then, and without their outcomes.
   */
  public Optional<MeetingStatus> statusAt(MeetingView view, Instant at) {
    String body = view.status().body();
    String meeting = view.status().meeting();
    PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
    BodyFile bodyFile = request.data().bodyFile(body, journal, Optional.of(meeting), request.now());
    Set<String> visible =
        bodyFile
            .journal()
            .asOf(at)
            .active(AgendaEvent.ItemListed.class)
            .map(AgendaEvent.ItemListed::item)
            .filter(item -> view.status().item(item).isPresent())
            .collect(Collectors.toSet());
    return Engine.assess(bodyFile.withAgendasAsAt(at), meeting, at)
        .map(status -> status.only(visible).withholding(visible));
  }
}
