package org.candour.application.meetings;

import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.framework.FrameworkHistory;

/**
 * Loads a meeting view within a larger request. The calling code is responsible for logging the
 * access.
 */
public record MeetingViewLoader(RequestContext request) {

  /** Returns the meeting as the caller may see it, or empty if it does not exist. */
  public Optional<MeetingView> of(String body, String meeting) {
    return of(body, meeting, Instant.MAX, request.data().history());
  }

  /**
   * The same, with every item that was on the agenda at an instant, under the policy of that time.
   */
  public Optional<MeetingView> of(
      String body, String meeting, Instant agendasAsAt, FrameworkHistory agendaPolicy) {
    PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
    return new MeetingViewBuilder(request).of(body, meeting, journal, agendasAsAt, agendaPolicy);
  }
}
