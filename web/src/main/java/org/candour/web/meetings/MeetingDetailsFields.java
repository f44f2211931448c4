package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.rule.Plural;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/** The form fields for a meeting's venue, length and joining link. */
public record MeetingDetailsFields(String place, List<Pick> lengths, String link) {
  private static final String LINK = MeetingControls.LINK.name();
  private static final String PLACE = MeetingControls.PLACE.name();
  private static final String MINUTES = "minutes";
  private static final List<Integer> LENGTHS = List.of(30, 45, 60, 90, 120, 150, 180, 240, 420);

  static MeetingDetailsFields of(FormData form, MeetingDetails current) {
    MeetingDetails details = read(form, current);
    int chosen = details.minutes().orElse(MeetingDetails.DEFAULT_MINUTES);
    return new MeetingDetailsFields(
        details.place(),
        Stream.concat(LENGTHS.stream(), Stream.of(chosen))
            .distinct()
            .sorted()
            .map(minutes -> new Pick(minutes.toString(), length(minutes), minutes == chosen))
            .toList(),
        details.link());
  }

  /** Returns the form with these details filled in. */
  static FormData with(FormData form, MeetingDetails details) {
    return form.with(LINK, details.link())
        .with(PLACE, details.place())
        .with(MINUTES, details.minutes().orElse(MeetingDetails.DEFAULT_MINUTES).toString());
  }

  /** Returns the submitted details. A field that the form did not have keeps its current value. */
  static MeetingDetails read(FormData form, MeetingDetails current) {
    return new MeetingDetails(
        form.fields().containsKey(LINK) ? form.text(LINK) : current.link(),
        form.fields().containsKey(PLACE) ? form.text(PLACE) : current.place(),
        form.text(MINUTES).matches("[0-9]{1,4}")
            ? Optional.of(Integer.valueOf(form.text(MINUTES)))
                .filter(minutes -> minutes > 0 && minutes <= MeetingDetails.MAX_MINUTES)
            : current.minutes());
  }

  private static MeetingCommand command(MeetingDetails details) {
    return new ScheduleCommand.SetMeetingDetails(
        details.link(), details.place(), details.minutes());
  }

  /** Records the details that were entered on the form that booked a meeting, if there are any. */
  static void saveForNewMeeting(MeetingService meetings, MeetingView meeting, FormData form) {
    MeetingDetails details = read(form, MeetingDetails.NONE);
    boolean usual =
        details.link().isEmpty()
            && details.place().isEmpty()
            && details
                .minutes()
                .filter(minutes -> minutes != MeetingDetails.DEFAULT_MINUTES)
                .isEmpty();
    if (!usual && !details.equals(meeting.details())) {
      meetings.execute(
          meeting.caller().user(),
          meeting.status().body(),
          meeting.status().meeting(),
          command(details),
          CommandOptions.now());
    }
  }

  /** Formats a length, such as "1 hour 30 minutes". */
  static String length(int minutes) {
    int hours = minutes / 60;
    int rest = minutes % 60;
    return ((hours == 0 ? "" : Plural.count(hours, "hour"))
            + (rest == 0 ? "" : " " + Plural.count(rest, "minute")))
        .strip();
  }
}
