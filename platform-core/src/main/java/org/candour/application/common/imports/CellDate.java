package org.candour.application.common.imports;

import java.time.LocalTime;
import java.util.Optional;
import org.candour.domain.criteria.Value;

/**
 * What a date cell says.
 *
 * @param value a day, a month, a year or "not known"; for a range, its start
 * @param qualifier what else must be kept, such as "to 3 May 2024" or the words of an uncertain
 *     date
 * @param guess how an unclear date was interpreted, or empty
 * @param end the end of a range; otherwise the same as {@code value}
 */
public record CellDate(
    Value value, Optional<LocalTime> time, String qualifier, String guess, Value end) {
  static CellDate of(Value value) {
    return new CellDate(value, Optional.empty(), "", "", value);
  }

  CellDate withQualifier(String text) {
    return new CellDate(value, time, text, guess, end);
  }

  CellDate withGuess(String text) {
    return new CellDate(value, time, qualifier, text, end);
  }

  CellDate until(CellDate last) {
    return new CellDate(value, time, qualifier, guess, last.value());
  }
}
