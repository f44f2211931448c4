package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/** Words the emails about a meeting. They name no case, because every invitee receives them. */
final class MeetingMailText {
  private static final String APOLOGIES =
      "If you cannot attend, send your apologies on the meeting page.";

  private static final String DEPUTY =
      "You do not need to reply. If you cannot attend, tell the member who named you.";
  private static final String DEPUTY_AFTER_MOVE =
      "The member who named you as their deputy has been asked to reply again. Ask them whether you are still needed.";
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
    Optional<EventTime> movedFrom = meeting.movedFrom().filter(any -> updated);
    boolean deputy = meeting.reply() == RenderedMail.Invitation.Reply.BY_MEMBER;
    String subject = "Invitation: ";
    String opening =
        deputy
            ? "You have been named as a deputy for a meeting on "
            : "You are invited to a meeting on ";
    if (movedFrom.isPresent()) {
      subject = "Moved: ";
      opening = "The meeting has moved from " + MailDates.withYear(movedFrom.get()) + " to ";
    } else if (updated) {
      subject = "Updated: ";
      opening = "The meeting’s details have changed. It is on ";
    }
    String link = "See the meeting";
    if (meeting.reply() == RenderedMail.Invitation.Reply.NEEDED) {
      link =
          movedFrom.isPresent()
              ? "Please confirm again whether you can attend"
              : "Please confirm whether you can attend";
    }
    String toDeputy = movedFrom.isPresent() ? DEPUTY_AFTER_MOVE : DEPUTY;
    return MailItem.of(
        MailKind.MEETING,
        subject + title,
        opening + when + ", " + place(meeting.mode()) + "." + whereToFind(meeting.details()),
        new MailItem.Link(link, path),
        deputy ? toDeputy : APOLOGIES);
  }

  static MailItem movedByChair(MeetingStatus meeting, EventTime from, EventTime to) {
    String moved =
        "The chair has moved the meeting from "
            + MailDates.withYear(from)
            + " to "
            + MailDates.withYear(to)
            + ".";
    return MailItem.of(
            MailKind.REARRANGED,
            "Moved by the chair: " + meeting.bodyName() + ", " + MailDates.brief(to),
            moved,
            linkTo(meeting))
        .withEssential(moved);
  }

  static MailItem cancelledByChair(MeetingStatus meeting) {
    return MailItem.of(
        MailKind.REARRANGED,
        "Cancelled by the chair: "
            + meeting.bodyName()
            + ", "
            + MailDates.brief(meeting.startsAt()),
        "The chair has cancelled the meeting on " + MailDates.withYear(meeting.startsAt()) + ".",
        linkTo(meeting));
  }

  private static MailItem.Link linkTo(MeetingStatus meeting) {
    return MailItem.Link.to("See the meeting", "meetings", meeting.body(), meeting.meeting());
  }

  /** Words the email about confirmed minutes, which may correct an earlier version. */
  static MailItem minutes(MeetingStatus meeting, boolean corrected) {
    LocalDate day = meeting.startsAt().day();
    return MailItem.of(
        MailKind.PAPERS,
        (corrected ? "Corrected minutes confirmed: " : "Minutes confirmed: ")
            + meeting.bodyName()
            + ", "
            + MailDates.brief(day),
        (corrected ? "Corrected minutes" : "The minutes")
            + " of the meeting on "
            + MailDates.full(day)
            + " have been confirmed.",
        MailItem.Link.to(
            "Read the minutes", "meetings", meeting.body(), meeting.meeting(), "minutes"));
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
