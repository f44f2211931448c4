package org.candour.api.edge;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.api.json.BadInput;
import org.candour.api.json.JsonTimes;
import org.candour.casework.ChangeMark;
import org.candour.time.When;
import org.jspecify.annotations.Nullable;

/** Parses and validates query parameters. */
public final class Params {
  private Params() {}

  /** Parses a one-based page number, defaulting to 1. */
  public static int page(@Nullable String given) {
    return given == null ? 1 : fromOne("page", given);
  }

  /** Parses a version number. */
  public static int version(String given) {
    return fromOne("version", given);
  }

  private static int fromOne(String name, String given) {
    if (!given.matches("[1-9][0-9]{0,5}")) {
      throw BadInput.of(name, "“" + name + "” takes a whole number from 1.");
    }
    return Integer.parseInt(given);
  }

  /** Parses a non-negative integer, defaulting to 0. */
  public static long counter(String name, @Nullable String given) {
    if (given != null && !given.matches("[0-9]{1,15}")) {
      throw BadInput.of(name, "“" + name + "” takes a whole number from 0.");
    }
    return given == null ? 0 : Long.parseLong(given);
  }

  /** Parses a cursor from an earlier response, or 0 for the beginning. */
  public static Optional<ChangeMark> mark(String name, @Nullable String given) {
    return Optional.ofNullable(given)
        .map(
            text ->
                ChangeMark.of(text)
                    .orElseThrow(
                        () ->
                            BadInput.of(
                                name,
                                "“"
                                    + name
                                    + "” takes the “mark” of an earlier answer as it was, or 0.")));
  }

  /** Parses {@code true} or {@code false}, defaulting to false. */
  public static boolean yes(String name, @Nullable String given) {
    if (given != null && !given.equals("true") && !given.equals("false")) {
      throw BadInput.of(name, "“" + name + "” takes true or false.");
    }
    return "true".equals(given);
  }

  /** Parses an ISO date such as 2026-01-14. */
  public static Optional<LocalDate> day(String name, @Nullable String given) {
    return Optional.ofNullable(given)
        .map(
            text ->
                JsonTimes.day(text)
                    .orElseThrow(
                        () ->
                            BadInput.of(
                                name,
                                "“"
                                    + name
                                    + "” is not a day that exists. Send one such as 2026-01-14.")));
  }

  /**
   * Parses an instant that is not in the future. A date means the end of that day, or now if it is
   * today. A space is read as an unencoded plus sign.
   */
  public static Optional<Instant> past(String name, @Nullable String given, Instant now) {
    return Optional.ofNullable(given).map(text -> past(name, moment(name, text), now));
  }

  private static When moment(String name, String text) {
    return JsonTimes.read(text.replace(' ', '+'))
        .orElseThrow(
            () ->
                BadInput.of(
                    name, "“" + name + "” is not a date or time that exists. " + JsonTimes.ASKED));
  }

  private static Instant past(String name, When when, Instant now) {
    if (when.start().isAfter(now)) {
      throw BadInput.of(name, "“" + name + "” cannot lie in the future.");
    }
    return when.last().isAfter(now) ? now : when.last();
  }
}
