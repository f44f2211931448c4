package org.candour.application.messaging.mail;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStatus;

/** Emails the members of a meeting a link to its pack. */
public record PackNotifier(MailEnqueuer context) {
  /**
   * Notifies each person once of the packs that are sent together.
   *
   * @param first the number of the first of those packs
   * @param last the number of the last
   * @param pages their total number of pages; 0 if they are still being built
   */
  public void enqueue(
      Collection<PersonId> people, String body, String meeting, int first, int last, int pages) {
    context.enqueue(
        people,
        MailKind.PAPERS,
        Ids.ofBody(body),
        body + "/" + meeting,
        first + "/" + last + "/" + pages);
  }

  /** Words the email. Empty if the meeting is cancelled or the recipient is no longer expected. */
  Optional<MailItem> render(OutboxRow row) {
    int slash = row.about().lastIndexOf('/');
    String body = row.about().substring(0, slash);
    String meeting = row.about().substring(slash + 1);
    PartnershipData.StoredJournal journal =
        context.data().journal(JournalSubject.ofBody(body), row.subject());
    BodyFile bodyFile = context.data().bodyFile(body, journal, Optional.of(meeting), context.now());
    return Engine.assess(bodyFile, meeting, context.now())
        .filter(status -> !status.cancelled())
        .filter(status -> new Invitees(bodyFile, status).people().contains(row.person()))
        .map(status -> papers(status, row.occurrence()));
  }

  private static MailItem papers(MeetingStatus meeting, String occurrence) {
    String[] parts = occurrence.split("/", 3);
    String first = parts[0];
    List<String> path =
        new ArrayList<>(List.of("meetings", meeting.body(), meeting.meeting(), "packs"));
    if (first.equals(parts[1])) {
      path.add(first);
    }
    return MeetingMailText.papers(meeting, !first.equals("1"), Integer.parseInt(parts[2]), path);
  }
}
