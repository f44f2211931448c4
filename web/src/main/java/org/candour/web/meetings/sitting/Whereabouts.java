package org.candour.web.meetings.sitting;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.MeetingMode;

/** The choices in a row of the attendance table. */
enum Whereabouts {
  ROOM("In the room"),
  ONLINE("Online"),
  JOINED("Just joined"),
  LEFT("Left early"),
  APOLOGIES("Apologies"),
  AWAY("Absent");

  private final String label;

  Whereabouts(String label) {
    this.label = label;
  }

  static Optional<Whereabouts> of(String code) {
    return Stream.of(values()).filter(place -> place.code().equals(code)).findFirst();
  }

  static Whereabouts of(MeetingMode mode) {
    return mode == MeetingMode.REMOTE ? ONLINE : ROOM;
  }

  String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  String label() {
    return label;
  }

  /** Returns how the person attends, or empty if this choice does not say. */
  Optional<MeetingMode> mode() {
    return switch (this) {
      case ROOM -> Optional.of(MeetingMode.IN_ROOM);
      case ONLINE -> Optional.of(MeetingMode.REMOTE);
      case JOINED, LEFT, APOLOGIES, AWAY -> Optional.empty();
    };
  }
}
