package org.candour.application.mail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.packs.PackRepository;
import org.candour.application.packs.PackRow;
import org.candour.application.packs.PackTarget;
import org.candour.application.request.PartnershipData;
import org.candour.application.store.Ids;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStatus;

/** Emails the members of a meeting a link to its pack. */
public record PackNotifier(MailEnqueuer context) {
  /**
   * Notifies each person once for each pack.
   *
   * @param number the number of the latest pack that is sent
   */
  public void enqueue(Collection<PersonId> people, PackTarget.OfMeeting meeting, int number) {
    context.enqueue(
        people,
        MailKind.PAPERS,
        Ids.ofBody(meeting.body()),
        meeting.about(),
        Integer.toString(number));
  }

  /** Words the email. Empty if the meeting is cancelled or the recipient is no longer expected. */
  Optional<MailItem> render(OutboxRow row) {
    int slash = row.about().lastIndexOf('/');
    String body = row.about().substring(0, slash);
    String meeting = row.about().substring(slash + 1);
    PartnershipData.Journal journal =
        context.data().journal(JournalSubject.ofBody(body), row.subject());
    BodyFile bodyFile = context.data().bodyFile(body, journal, Optional.of(meeting), context.now());
    List<PackRow> packs =
        context
            .tx()
            .repository(PackRepository.class)
            .of(context.p(), row.subject(), row.about())
            .stream()
            .limit(Integer.parseInt(row.occurrence()))
            .toList();
    return Engine.assess(bodyFile, meeting, context.now())
        .filter(status -> !status.calledOff() && !packs.isEmpty())
        .filter(status -> new Invitees(bodyFile, status).people().contains(row.person()))
        .map(status -> papers(status, packs));
  }

  private static MailItem papers(MeetingStatus meeting, List<PackRow> packs) {
    Optional<Instant> sent = packs.get(packs.size() - 1).sent();
    List<PackRow> together = packs.stream().filter(pack -> pack.sent().equals(sent)).toList();
    List<String> path =
        new ArrayList<>(List.of("meetings", meeting.body(), meeting.meeting(), "packs"));
    if (together.size() == 1) {
      path.add(Integer.toString(together.get(0).number()));
    }
    return MeetingMailText.papers(
        meeting,
        together.size() < packs.size(),
        together.stream().mapToInt(PackRow::pages).sum(),
        path);
  }
}
