package org.candour.application.records.audittrail;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.application.common.store.admin.LostPeriod;
import org.candour.domain.time.LondonTime;

/**
 * Works out how many reference numbers a restore skips: all that the log shows were lost, and a
 * margin for any that it does not show.
 *
 * <p>The margin applies even to a log that looks whole, because a referral does not wait for it. It
 * grows with time, so that restoring one backup twice does not give the same numbers twice.
 */
final class ReferenceGaps {
  private static final long MARGIN = 100;
  private static final long MARGIN_PER_HOUR = 1;
  private static final Pattern REFERENCE = Pattern.compile("(.*-(\\d{4}))-(\\d{4,9})");

  private ReferenceGaps() {}

  static Map<Integer, Long> byYear(LostPeriod period, List<String> restored, List<String> logged) {
    long margin =
        MARGIN + MARGIN_PER_HOUR * Duration.between(period.from(), period.until()).toHours();
    Map<Integer, Long> gaps = new TreeMap<>();
    int lastYear = LondonTime.dayOf(period.until()).getYear();
    for (int year = LondonTime.dayOf(period.from()).getYear(); year <= lastYear; year++) {
      gaps.put(year, margin);
    }
    Map<Series, Long> kept = highest(restored);
    highest(logged)
        .forEach(
            (series, number) -> {
              long lost = number - kept.getOrDefault(series, 0L);
              if (lost > 0) {
                gaps.merge(series.year(), lost + margin, Math::max);
              }
            });
    return gaps;
  }

  private record Series(String prefix, int year) {}

  private static Map<Series, Long> highest(List<String> references) {
    return references.stream()
        .map(REFERENCE::matcher)
        .filter(Matcher::matches)
        .collect(
            Collectors.toMap(
                parts -> new Series(parts.group(1), Integer.parseInt(parts.group(2))),
                parts -> Long.parseLong(parts.group(3)),
                Math::max));
  }
}
