package org.candour.persistence.sql;

import java.time.YearMonth;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.summary.CaseSummary;

/**
 * Counts, for each month, the referrals of settled cases that were on time or late, so that the
 * home page need not read those cases. Each summary's row lists what it has added to the counts.
 */
record ReferralTally(Sql sql, PartnershipId partnership) {
  private static final String ON_TIME = "+";
  private static final String LATE = "-";

  /** Replaces what a case adds. The caller has just written its summary, and so holds its lock. */
  void update(String caseId, CaseSummary summary) {
    String before =
        sql.queryOne(
            "select tallied from case_summary where partnership = ? and subject = ? for update",
            row -> row.getString(1),
            List.of(partnership, caseId));
    String after = marks(summary).sorted().collect(Collectors.joining(","));
    if (!after.equals(before)) {
      add(before, -1);
      add(after, 1);
      sql.update(
          "update case_summary set tallied = ? where partnership = ? and subject = ?",
          after,
          partnership,
          caseId);
    }
  }

  /** Returns a mark for each count, such as "2026-05+". */
  private static Stream<String> marks(CaseSummary summary) {
    return summary.reviews().stream()
        .filter(review -> summary.isSettled() && review.countsAsReferral())
        .flatMap(
            review ->
                Stream.concat(
                    review.limitMetOn().map(day -> YearMonth.from(day) + ON_TIME).stream(),
                    review
                        .ended()
                        .flatMap(review::limitMissedOn)
                        .map(day -> YearMonth.from(day) + LATE)
                        .stream()));
  }

  private void add(String marks, int amount) {
    sql.insert(
        "referral_tally (partnership, month, on_time, late)",
        Stream.of(marks.split(","))
            .filter(mark -> !mark.isEmpty())
            .map(
                mark ->
                    List.of(
                        partnership,
                        YearMonth.parse(mark.substring(0, mark.length() - 1)).atDay(1),
                        mark.endsWith(ON_TIME) ? amount : 0,
                        mark.endsWith(LATE) ? amount : 0))
            .toList(),
        " on duplicate key update on_time = on_time + values(on_time), late = late + values(late)");
  }

  SummaryRepository.Timeliness between(YearMonth first, YearMonth last) {
    return sql.queryOne(
        "select sum(on_time), sum(late) from referral_tally where partnership = ? and month between ? and ?",
        row -> new SummaryRepository.Timeliness(row.getInt(1), row.getInt(2)),
        List.of(partnership, first.atDay(1), last.atDay(1)));
  }
}
