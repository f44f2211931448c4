package org.candour.application.messaging.mail;

import java.util.List;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.rule.Plural;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/** Words the emails about a meeting. They name no case, because every invitee receives them. */
final class MeetingMailText {
  private static final String APOLOGIES =
      "If you cannot attend, send your apologies on the meeting page.";

  static final String CASES =
      "Check the cases on the agenda. If you know the people involved or have worked with them, declare this before the meeting.";

  private MeetingMailText() {}

  static MailItem invitation(RenderedMail.Invitation meeting) {
    String title = meeting.title() + ", " + MailDates.brief(meeting.startsAt());
    String when = MailDates.withYear(meeting.startsAt());
    List<String> path = List.of("meetings", meeting.body(), meeting.uid());
    if (meeting.kind() == RenderedMail.Invitation.Kind.REMOVED) {
      return MailItem.of(
          MailKind.MEETING,
          "No longer needed: " + title,
          "You are no longer expected at the meeting on "
              + when
              + ". You can remove it from your calendar.",
          MailItem.Link.home());
    }
    if (meeting.cancelled()) {
      return MailItem.of(
          MailKind.MEETING,
          "Cancelled: " + title,
          "The meeting on " + when + " is cancelled. You do not need to reply.",
          new MailItem.Link("See the meeting", path));
    }
    boolean updated = meeting.kind() == RenderedMail.Invitation.Kind.UPDATED;
    return MailItem.of(
        MailKind.MEETING,
        (updated ? "Updated: " : "Invitation: ") + title,
        (updated
                ? "The meeting’s details have changed. It is on "
                : "You are invited to a meeting on ")
            + when
            + ", "
            + place(meeting.mode())
            + "."
            + whereToFind(meeting.details()),
        new MailItem.Link(
            updated
                ? "If the date or time has changed, please confirm again whether you can attend"
                : "Please confirm whether you can attend",
            path),
        APOLOGIES);
  }

  /**
   * Words the email that sends a pack.
   *
   * @param late whether it adds to papers that were sent earlier
   * @param path the page of the pack, or of the list if there are several
   */
  static MailItem papers(MeetingStatus meeting, boolean late, int pages, List<String> path) {
    return MailItem.of(
        MailKind.PAPERS,
        (late ? "Late papers: " : "Papers ready: ")
            + meeting.bodyName()
            + ", "
            + MailDates.brief(meeting.startsAt()),
        (late ? "There are late papers for " : "The papers are ready for ")
            + "the meeting on "
            + MailDates.full(meeting.startsAt())
            + ", "
            + place(meeting.mode())
            + ".",
        new MailItem.Link(
            "Please declare any interests, then read "
                + (late ? "them" : "the pack")
                + (pages == 0 ? "" : " (" + Plural.count(pages, "page") + ")"),
            path),
        APOLOGIES);
  }

  private static String whereToFind(MeetingDetails details) {
    if (details.place().isEmpty()) {
      return details.link().isEmpty() ? "" : " The joining link is in the calendar invitation.";
    }
    return (details.link().isEmpty() ? " The venue is" : " The venue and joining link are")
        + " in the calendar invitation.";
  }

  private static String place(MeetingMode mode) {
    return mode == MeetingMode.REMOTE ? "online" : "in person";
  }
}
