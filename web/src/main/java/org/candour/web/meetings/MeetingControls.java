package org.candour.web.meetings;

import java.util.Set;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.form.FieldKind;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.JoiningLink;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/** The fields that the forms for booking and changing a meeting share. */
public final class MeetingControls {
  public static final Control<EventTime> STARTS =
      Control.dateTime("starts", "The start of the meeting")
          .required("Enter the date and time of the meeting");
  static final Control<String> MODE =
      Control.text("mode")
          .check(
              Set.of("room", "remote")::contains,
              "Select whether the meeting is in person or online");
  public static final Control<String> PLACE =
      Control.text("place")
          .check(
              place -> place.length() <= FieldKind.LONGEST_TEXT,
              "The venue must be 200 characters or fewer");

  /** Checked before a meeting is booked, because its venue is saved afterwards. */
  static final Control<String> NO_VENUE_ONLINE =
      Control.text(PLACE.name())
          .check(String::isEmpty, MeetingDetails.NO_VENUE_ONLINE)
          .onlyIf(data -> mode(data) == MeetingMode.REMOTE);

  public static final Control<String> LINK =
      Control.text("link").check(JoiningLink::isValid, JoiningLink.ASKS);

  private MeetingControls() {}

  static MeetingMode mode(FormData data) {
    return data.is(MODE.name(), "remote") ? MeetingMode.REMOTE : MeetingMode.IN_ROOM;
  }

  /** A required choice of a person. The engine checks who it is. */
  public static Control<PersonId> person(String name, String message) {
    return Control.text(name).parse(PersonId::of, message).required(message);
  }
}
