package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.proof.ByteString;

/**
 * A version of a partnership's working calendar: its local closure days, one to a line as a date
 * and a reason, such as {@code 2026-12-24 office closed: staff training}.
 */
public record StoredCalendar(int version, Instant recordedAt, ByteString body) {
  private static final int DATE_LENGTH = 10;

  /** Returns the closure days in date order, each with its reason. */
  public Map<LocalDate, String> closures() {
    Map<LocalDate, String> closures = new TreeMap<>();
    body.utf8()
        .lines()
        .filter(line -> !line.isBlank())
        .forEach(
            line ->
                closures.put(
                    LocalDate.parse(line.substring(0, DATE_LENGTH)),
                    line.substring(DATE_LENGTH).strip()));
    return closures;
  }

  /** Returns the next version, with these closure days. */
  public StoredCalendar next(Instant at, Map<LocalDate, String> closures) {
    String lines =
        new TreeMap<>(closures)
            .entrySet().stream()
                .map(closure -> closure.getKey() + " " + closure.getValue() + "\n")
                .collect(Collectors.joining());
    return new StoredCalendar(version + 1, at, ByteString.utf8(lines));
  }
}
