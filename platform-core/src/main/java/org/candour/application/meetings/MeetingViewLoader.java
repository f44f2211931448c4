package org.candour.application.meetings;

import java.util.Optional;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.RequestContext;
import org.candour.application.store.Ids;
import org.candour.domain.journal.JournalSubject;

/**
 * Loads a meeting view within a larger request. The calling code is responsible for logging the
 * access.
 */
public record MeetingViewLoader(RequestContext request) {

  /** Returns the meeting as the caller may see it, or empty if it does not exist. */
  public Optional<MeetingView> of(String body, String meeting) {
    PartnershipData.Journal journal =
        request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body));
    return new MeetingViewBuilder(request).of(body, meeting, journal);
  }
}
