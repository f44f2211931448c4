package org.candour.api.assurance.learning;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.SharingCommand;
import org.candour.domain.learning.AttendeeRole;

/** Parses an answer to a bulletin or learning event. The {@code do} field selects the command. */
public record SharingCommandParser(JsonRequest json, String item) {
  private static final Map<String, Function<SharingCommandParser, SharingCommand>> PARSERS =
      Map.of(
          "name-attendee",
          SharingCommandParser::attendee,
          "confirm-shared",
          SharingCommandParser::confirm,
          "remind-to-share",
          SharingCommandParser::remind);

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the request. */
  public static SharingCommand read(JsonRequest json, String item) {
    return json.command(PARSERS).apply(new SharingCommandParser(json, item));
  }

  private SharingCommand attendee() {
    return new SharingCommand.NameAttendee(
        item,
        json.text("agency"),
        json.text("name"),
        json.oneOf("role", WireCodes.all(AttendeeRole.class), AttendeeRole.OTHER));
  }

  private SharingCommand confirm() {
    return new SharingCommand.ConfirmLearningShared(
        item, json.text("agency"), json.day("on"), json.narrative("briefed"));
  }

  private SharingCommand remind() {
    return new SharingCommand.RemindAgenciesToShare(item);
  }
}
