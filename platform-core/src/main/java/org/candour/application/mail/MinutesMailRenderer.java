package org.candour.application.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.store.MeetingRow;
import org.candour.application.store.minutes.DraftMinutesRepository;
import org.candour.domain.body.Body;
import org.candour.domain.time.LondonTime;

/** Renders the notification that minutes await a user's confirmation. */
public record MinutesMailRenderer(MailEnqueuer telling) {
  private static final String ABOUT = "minutes/";

  /** Returns the key that identifies a meeting's minutes in the outbox. */
  public static String outboxKey(String body, String meeting) {
    return ABOUT + body + "/" + meeting;
  }

  static boolean isMinutes(String about) {
    return about.startsWith(ABOUT);
  }

  /** Returns empty if the minutes no longer await the recipient. */
  Optional<Line> line(OutboxRow row) {
    return telling
        .tx()
        .repository(DraftMinutesRepository.class)
        .assignedTo(telling.p(), row.person())
        .stream()
        .filter(
            meetingRow -> outboxKey(meetingRow.body(), meetingRow.meeting()).equals(row.about()))
        .findFirst()
        .map(this::line);
  }

  private String name(String body) {
    return telling
        .data()
        .history()
        .on(LondonTime.dayOf(telling.now()))
        .flatMap(framework -> framework.body(body))
        .map(Body::name)
        .orElse(body);
  }

  private Line line(MeetingRow meeting) {
    return new Line(
        "Minutes of the " + name(meeting.body()),
        "Meeting on " + meeting.starts().words() + ". Read them, and confirm or change them.",
        List.of("meetings", meeting.body(), meeting.meeting(), "minutes"));
  }
}
