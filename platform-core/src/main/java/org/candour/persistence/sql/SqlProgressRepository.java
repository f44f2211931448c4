package org.candour.persistence.sql;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;

/**
 * The JDBC repository for review progress. The home page's queries each read one index range up to
 * a limit and join the case afterwards, so their cost does not grow with the number of cases.
 */
public record SqlProgressRepository(Sql sql) implements ProgressRepository {
  private static final String CASE_OF_ROW =
      " straight_join review_case c force index (primary) on c.partnership = r.partnership and c.id = r.subject";

  @Override
  public void replaceReviews(
      PartnershipId partnership, CaseRow inCase, List<ReviewProgressRow> reviews) {
    // Deleting by key, not by range, takes no gap locks that would block new cases.
    for (String stored :
        sql.strings(
            "select review from review_progress where partnership = ? and subject = ?",
            List.of(partnership, inCase.id()))) {
      if (reviews.stream().noneMatch(row -> row.review().equals(stored))) {
        sql.update(
            "delete from review_progress where partnership = ? and subject = ? and review = ?",
            partnership,
            inCase.id(),
            stored);
      }
    }
    upsert(partnership, inCase, reviews);
  }

  /** Writes the rows of a case that has no others. */
  void upsert(PartnershipId partnership, CaseRow inCase, List<ReviewProgressRow> reviews) {
    ProgressColumns.upsert(
        sql,
        "review_progress (partnership, subject, review, ",
        ProgressColumns.REVIEW,
        reviews.stream().map(row -> ProgressColumns.values(partnership, inCase, row)).toList());
  }

  @Override
  public List<CaseRow> outdated(PartnershipId partnership, String afterId, int maximum) {
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and c.id > ?"
            + " and (c.about is null or not (c.tasks_tag <=> c.tag) or (c.kind <> ? and not c.matter"
            + " and (select 1 from review_progress r where r.partnership = c.partnership and r.subject = c.id"
            + " and r.case_tag = c.tag and r.case_calendar = c.reckoned_by limit 1) is null)) order by c.id limit ?",
        SqlCaseRepository::row,
        List.of(partnership, afterId, JournalWriter.NO_REVIEW, maximum));
  }

  @Override
  public List<ReviewItem> ofCases(
      PartnershipId partnership, AccessScope scope, List<String> caseIds) {
    if (caseIds.isEmpty()) {
      return List.of();
    }
    Range range =
        new Range(
            partnership,
            scope,
            "primary",
            "r.subject in (" + Sql.placeholders(caseIds) + ")",
            caseIds);
    return first(range, "r.subject, r.review", Integer.MAX_VALUE);
  }

  @Override
  public List<ReviewItem> mostUrgent(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase, int maximum) {
    return first(inPhase(partnership, scope, phase), "r.urgent_at, r.subject, r.review", maximum);
  }

  @Override
  public List<String> casesIn(
      PartnershipId partnership, List<ReviewProgressRow.Phase> phases, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    phases.forEach(phase -> values.add(Sql.code(phase)));
    values.add(maximum);
    return sql.strings(
        "select subject from review_progress force index (review_progress_urgency) where partnership = ? and phase in ("
            + Sql.placeholders(phases)
            + ") limit ?",
        values);
  }

  @Override
  public long count(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase, long maximum) {
    return countUpTo(inPhase(partnership, scope, phase), maximum);
  }

  @Override
  public List<SummaryRepository.ReviewKey> worstFirst(
      PartnershipId partnership, AccessScope scope, Set<String> overdue, int maximum) {
    Range live =
        new Range(
            partnership,
            scope,
            "review_progress_worst",
            "r.phase in (?, ?)",
            List.of(
                Sql.code(ReviewProgressRow.Phase.INITIAL),
                Sql.code(ReviewProgressRow.Phase.FOLLOW_UP)));
    String isOverdue =
        overdue.isEmpty()
            ? "false"
            : "concat(r.subject, '/', r.review) in (" + Sql.placeholders(overdue) + ")";
    List<Object> values = new ArrayList<>();
    String from = live.from("", values);
    values.addAll(overdue);
    values.add(maximum);
    return sql.query(
        "select r.subject, r.review"
            + from
            + " order by case when "
            + isOverdue
            + " then 0 when r.delay_kind is not null then 1 else 2 end,"
            + " r.clock_due_at is null, r.clock_due_at, r.urgent_at, r.subject, r.review limit ?",
        row -> new SummaryRepository.ReviewKey(row.getString(1), row.getString(2)),
        values);
  }

  private static Range inPhase(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase) {
    return new Range(
        partnership, scope, "review_progress_urgency", "r.phase = ?", List.of(Sql.code(phase)));
  }

  @Override
  public ReviewClocks clocks(
      PartnershipId partnership,
      AccessScope scope,
      Instant now,
      Instant until,
      long mostPassed,
      int mostEnding) {
    String index = "review_progress_clock";
    Timestamp from = SqlTimestamps.forComparison(now);
    Range passed = new Range(partnership, scope, index, "r.clock_due_at <= ?", List.of(from));
    Range ending =
        new Range(
            partnership,
            scope,
            index,
            "r.clock_due_at > ? and r.clock_due_at <= ?",
            List.of(from, SqlTimestamps.forComparison(until)));
    return new ReviewClocks(
        countUpTo(passed, mostPassed),
        first(ending, "r.clock_due_at, r.subject, r.review", mostEnding));
  }

  @Override
  public List<ReviewItem> ending(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> types,
      Instant after,
      Instant until,
      int maximum) {
    if (types.isEmpty()) {
      return List.of();
    }
    Range ending =
        new Range(
            partnership,
            scope,
            "review_progress_clock",
            "r.clock_due_at > ? and r.clock_due_at <= ? and r.review_type in ("
                + Sql.placeholders(types)
                + ")",
            List.of(SqlTimestamps.forComparison(after), SqlTimestamps.forComparison(until), types));
    return first(ending, "r.clock_due_at, r.subject, r.review", maximum);
  }

  /** A range of one index, limited to the reviews that a person reads in full. */
  private record Range(
      PartnershipId partnership,
      AccessScope to,
      String index,
      String condition,
      List<?> parameters) {

    String from(String join, List<Object> values) {
      values.add(partnership.value());
      values.addAll(parameters);
      return " from review_progress r force index ("
          + index
          + ")"
          + join
          + " where r.partnership = ? and "
          + condition
          + readable(partnership, to, values);
    }
  }

  static String readable(PartnershipId partnership, AccessScope scope, List<Object> values) {
    CaseAccessSql access = new CaseAccessSql(partnership, scope);
    return " and "
        + access.reads("r.subject", "r.review", values)
        + " and "
        + access.notExcluded("r.subject", values);
  }

  private List<ReviewItem> first(Range range, String order, int maximum) {
    List<Object> values = new ArrayList<>();
    String from = range.from(CASE_OF_ROW, values);

    values.add(maximum);
    return sql.query(
        "select r.*, r.national_due, r.returns_outside, r.delay_kind, r.delay_since, r.delay_review_by, r.review_name, r.named_tag, r.clock_steps, c.*"
            + from
            + " order by "
            + order
            + " limit ?",
        ProgressColumns::reviewItem,
        values);
  }

  private long countUpTo(Range range, long maximum) {
    List<Object> values = new ArrayList<>();
    return sql.countUpTo(range.from("", values), values, maximum);
  }

  @Override
  public List<CaseRow> matching(
      PartnershipId partnership,
      AccessScope scope,
      CaseFilter cases,
      ReviewFilter reviews,
      long skip,
      int maximum) {
    if (!isValid(cases, reviews)) {
      return List.of();
    }
    List<Object> values = new ArrayList<>();
    String from = matchingCases(partnership, scope, cases, reviews, values);
    values.add(maximum);
    values.add(skip);
    return sql.query(
        "select c.*" + from + " order by c.id desc limit ? offset ?",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public long countMatching(
      PartnershipId partnership, AccessScope scope, CaseFilter cases, ReviewFilter reviews) {
    if (!isValid(cases, reviews)) {
      return 0;
    }
    List<Object> values = new ArrayList<>();
    return sql.number(
        "select count(*)" + matchingCases(partnership, scope, cases, reviews, values), values);
  }

  private static boolean isValid(CaseFilter cases, ReviewFilter reviews) {
    return SqlCaseRepository.isValidFilter(cases) && AsciiKeys.allValid(reviews.type());
  }

  private static String matchingCases(
      PartnershipId partnership,
      AccessScope scope,
      CaseFilter cases,
      ReviewFilter reviews,
      List<Object> values) {
    values.add(partnership.value());
    return SqlCaseRepository.where(cases, values)
        + " and (select 1 from review_progress r where r.partnership = c.partnership and r.subject = c.id"
        + equalTo("r.review_type", reviews.type(), values)
        + equalTo("r.stage", reviews.stage(), values)
        + equalTo("r.outcome", reviews.outcome(), values)
        + readable(partnership, scope, values)
        + " limit 1) = 1";
  }

  private static String equalTo(String column, String value, List<Object> values) {
    if (value.isEmpty()) {
      return "";
    }
    values.add(value);
    return " and " + column + " = ?";
  }
}
