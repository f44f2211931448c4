package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.Ids;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.BusinessAgenda;

/** Asks the second person to confirm and publish a public meeting. */
public record PublicMeetingNotifier(MailEnqueuer context) {
  private static final String ABOUT = "public/";

  static boolean handles(String about) {
    return about.startsWith(ABOUT);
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
    return new BusinessAgenda(
            body,
            context.data().journal(JournalSubject.ofBody(body), row.subject()).entries(),
            context.data().history())
        .checker(meeting)
        .filter(row.person()::equals)
        .flatMap(checker -> context.tx().meetings().find(context.partnership(), body, meeting))
        .map(
            found ->
                MailItem.of(
                    MailKind.YOURS,
                    "Action needed: Confirm what is published for the meeting on "
                        + MailDates.brief(found.starts().day()),
                    "The public part of the meeting on "
                        + MailDates.full(found.starts().day())
                        + " needs a second person to check it.",
                    MailItem.Link.to(
                        "Read it, then confirm and publish it",
                        "meetings",
                        body,
                        meeting,
                        "public")));
  }
}
