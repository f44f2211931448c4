package org.candour.application.messaging.mail;

import java.util.Optional;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.domain.body.Body;
import org.candour.engine.meetings.MinutesStatus;

/** Renders the notification that minutes await a user's confirmation. */
public record MinutesMailRenderer(MailEnqueuer context) {
  private static final String ABOUT = "minutes/";

  /** Returns the key that identifies a meeting's minutes in the outbox. */
  public static String outboxKey(String body, String meeting) {
    return ABOUT + body + "/" + meeting;
  }

  static boolean isMinutes(String about) {
    return about.startsWith(ABOUT);
  }

  /** Returns empty if the minutes no longer await the recipient. */
  Optional<MailItem> render(OutboxRow row) {
    return context
        .repository(DraftMinutesRepository.class)
        .assignedTo(context.partnership(), row.person())
        .stream()
        .filter(
            meetingRow -> outboxKey(meetingRow.body(), meetingRow.meeting()).equals(row.about()))
        .findFirst()
        .map(this::item);
  }

  private String name(String body) {
    return context
        .data()
        .history()
        .on(context.today())
        .flatMap(framework -> framework.body(body))
        .map(Body::name)
        .orElse(body);
  }

  private MailItem item(MeetingRow meeting) {
    String body = meeting.body();
    boolean returned =
        MinutesStatus.in(meeting.meeting(), context.data().bodyJournal(body).entries())
            .waiting()
            .isEmpty();
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: "
            + (returned ? "Revise" : "Confirm")
            + " the minutes of the "
            + name(body)
            + ", "
            + MailDates.brief(meeting.starts().day()),
        "The minutes of the meeting on "
            + MailDates.full(meeting.starts().day())
            + (returned
                ? " have been returned to you for changes."
                : " are ready for you to confirm."),
        MailItem.Link.to(
            returned
                ? "Read the comments and revise the minutes"
                : "Read the minutes, then confirm them or ask for changes",
            "meetings",
            body,
            meeting.meeting(),
            "minutes"));
  }
}
