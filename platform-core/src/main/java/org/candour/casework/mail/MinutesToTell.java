package org.candour.casework.mail;

import java.util.List;
import java.util.Optional;
import org.candour.body.Body;
import org.candour.casework.mail.WrittenMail.Line;
import org.candour.casework.store.MeetingRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.time.Civil;

/** What somebody is told of minutes that wait for them. */
public record MinutesToTell(Telling telling) {
  private static final String ABOUT = "minutes/";

  /** By what those of a meeting are known where mails wait. */
  public static String about(String body, String meeting) {
    return ABOUT + body + "/" + meeting;
  }

  static boolean isMinutes(String about) {
    return about.startsWith(ABOUT);
  }

  /** Empty once they no longer wait for whoever is told. */
  Optional<Line> line(OutboxRow row) {
    return telling.tx().minutes().waiting(telling.p(), row.person()).stream()
        .filter(its -> about(its.body(), its.meeting()).equals(row.about()))
        .findFirst()
        .map(this::line);
  }

  private String name(String body) {
    return telling
        .data()
        .history()
        .on(Civil.dayOf(telling.now()))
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
