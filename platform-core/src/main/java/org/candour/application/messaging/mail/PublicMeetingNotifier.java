package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.Ids;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.BusinessAgenda;

/** Asks the second person to confirm and publish a public meeting. */
public record PublicMeetingNotifier(MailEnqueuer context) {
  private static final String ABOUT = "public/";

  /** A review may have the id "public", so the subject must be a body's journal too. */
  static boolean handles(OutboxRow row) {
    return row.about().startsWith(ABOUT)
        && row.subject().equals(Ids.ofBody(row.about().split("/", -1)[1]));
  }

  public void enqueue(PersonId checker, String body, String meeting, long sequence) {
    context.enqueue(
        List.of(checker),
        MailKind.YOURS,
        Ids.ofBody(body),
        ABOUT + body + "/" + meeting,
        Long.toString(sequence));
  }

  /** Returns empty if the meeting no longer awaits the recipient. */
  Optional<MailItem> render(OutboxRow row) {
    String[] parts = row.about().split("/", -1);
    String body = parts[1];
    String meeting = parts[2];
    List<JournalEntry> journal =
        context.data().journal(JournalSubject.ofBody(body), row.subject()).entries();
    Optional<PersonId> checker =
        new BusinessAgenda(body, journal, context.data().history()).checker(meeting);
    if (!checker.equals(Optional.of(row.person()))) {
      return Optional.empty();
    }
    return context
        .tx()
        .meetings()
        .find(context.partnership(), body, meeting)
        .map(found -> item(body, meeting, found.starts().day()));
  }

  private static MailItem item(String body, String meeting, LocalDate day) {
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: Confirm what is published for the meeting on " + MailDates.brief(day),
        "The public part of the meeting on "
            + MailDates.full(day)
            + " needs a second person to check it.",
        MailItem.Link.to(
            "Read it, then confirm and publish it", "meetings", body, meeting, "public"));
  }
}
