package org.candour.api.reporting.comparison;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.domain.time.LondonTime;
import org.jspecify.annotations.Nullable;

/** Parses a reporting period from the {@code from} and {@code to} query parameters. */
public final class ReportingPeriodParser {
  private ReportingPeriodParser() {}

  /** Defaults to the last twelve months. */
  public static InclusiveDateRange of(@Nullable String from, @Nullable String to, Instant now) {
    LocalDate last = QueryParams.day("to", to).orElseGet(() -> LondonTime.dayOf(now));
    LocalDate first =
        QueryParams.day("from", from).orElseGet(() -> InclusiveDateRange.yearTo(last).from());
    if (last.isBefore(first)) {
      throw InvalidRequestException.of("to", "“to” must not be before “from”.");
    }
    return new InclusiveDateRange(first, last);
  }
}
