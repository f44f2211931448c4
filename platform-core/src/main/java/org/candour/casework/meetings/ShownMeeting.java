package org.candour.casework.meetings;

import java.util.Optional;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.journal.Subject;

/**
 * Loads a meeting view within a larger request. The calling code is responsible for logging the
 * access.
 */
public record ShownMeeting(Request request) {

  /** Returns the meeting as the caller may see it, or empty if it does not exist. */
  public Optional<MeetingView> of(String body, String meeting) {
    PartnershipData.Journal journal =
        request.data().journal(Subject.ofBody(body), Ids.ofBody(body));
    return new MeetingViews(request).of(body, meeting, journal);
  }
}
