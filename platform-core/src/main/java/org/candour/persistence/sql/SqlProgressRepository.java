package org.candour.persistence.sql;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.OpenTaskRow;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.progress.ReviewProgressRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC repository for review progress and open tasks. The home page's queries each read one
 * index range up to a limit and join the case afterwards, so their cost does not grow with the
 * number of cases.
 */
public record SqlProgressRepository(Sql sql) implements ProgressRepository {
  private static final String CASE_OF_ROW =
      " join review_case c on c.partnership = r.partnership and c.id = r.subject";

  @Override
  public void replaceReviews(
      PartnershipId partnership, CaseRow inCase, List<ReviewProgressRow> reviews) {
    // Deleting by key, not by range, takes no gap locks that would block new cases.
    for (String stored :
        sql.query(
            "select review from review_progress where partnership = ? and subject = ?",
            row -> row.getString(1),
            List.of(partnership.value(), inCase.id()))) {
      if (reviews.stream().noneMatch(row -> row.review().equals(stored))) {
        sql.update(
            "delete from review_progress where partnership = ? and subject = ? and review = ?",
            partnership.value(),
            inCase.id(),
            stored);
      }
    }
    upsert(
        "review_progress (partnership, subject, review, ",
        ProgressColumns.REVIEW,
        reviews.stream().map(row -> ProgressColumns.values(partnership, inCase, row)).toList());
  }

  @Override
  public void replaceTasks(PartnershipId partnership, String caseId, List<OpenTaskRow> tasks) {
    List<OpenTaskRow> stored =
        sql.query(
            "select * from open_task where partnership = ? and subject = ?",
            ProgressColumns::task,
            List.of(partnership.value(), caseId));
    List<List<String>> wanted = tasks.stream().map(SqlProgressRepository::key).toList();
    List<List<String>> gone =
        stored.stream()
            .map(SqlProgressRepository::key)
            .filter(key -> !wanted.contains(key))
            .toList();
    if (!gone.isEmpty()) {
      List<Object> values = new ArrayList<>(List.of(partnership.value(), caseId));
      gone.forEach(values::addAll);
      sql.update(
          "delete from open_task where partnership = ? and subject = ? and "
              + gone.stream()
                  .map(key -> "(review = ? and step = ? and owes = ?)")
                  .collect(Collectors.joining(" or ", "(", ")")),
          values.toArray());
    }
    upsert(
        "open_task (partnership, subject, review, step, owes, ",
        ProgressColumns.TASK,
        tasks.stream()
            .filter(task -> !stored.contains(task))
            .map(task -> ProgressColumns.values(partnership, caseId, task))
            .toList());
  }

  private static List<String> key(OpenTaskRow task) {
    return List.of(task.review(), task.step(), task.responsibleParty());
  }

  private void upsert(
      String tableAndKey,
      List<String> columns,
      List<? extends List<? extends @Nullable Object>> rows) {
    sql.insert(
        tableAndKey + String.join(", ", columns) + ")",
        rows,
        columns.stream()
            .map(column -> column + " = values(" + column + ")")
            .collect(Collectors.joining(", ", " on duplicate key update ", "")));
  }

  @Override
  public List<CaseRow> outdated(PartnershipId partnership, String afterId, int maximum) {
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and c.id > ? and c.kind <> ? and not c.matter"
            + " and (select 1 from review_progress r where r.partnership = c.partnership and r.subject = c.id"
            + " and r.case_tag = c.tag and r.case_calendar = c.reckoned_by limit 1) is null order by c.id limit ?",
        SqlCaseRepository::row,
        List.of(partnership.value(), afterId, JournalWriter.NO_REVIEW, maximum));
  }

  @Override
  public List<ReviewItem> ofCases(
      PartnershipId partnership, AccessScope scope, List<String> caseIds) {
    return caseIds.isEmpty()
        ? List.of()
        : reviews(
            new Range(
                partnership,
                scope,
                "primary",
                "r.subject in (" + Sql.placeholders(caseIds) + ")",
                caseIds),
            "r.subject, r.review",
            Integer.MAX_VALUE);
  }

  @Override
  public List<ReviewItem> mostUrgent(
      PartnershipId partnership,
      AccessScope scope,
      List<ReviewProgressRow.Phase> phases,
      int maximum) {
    String order = "r.urgent_at, r.subject, r.review";
    List<Object> values = new ArrayList<>();
    StringJoiner rows = new StringJoiner(") union all (", "(", ")");
    phases.forEach(
        phase -> rows.add(inPhase(partnership, scope, phase).first(order, maximum, values)));
    return withCases(rows.toString(), order, values);
  }

  @Override
  public long count(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase, long maximum) {
    return countUpTo("review_progress", inPhase(partnership, scope, phase), maximum);
  }

  private static Range inPhase(
      PartnershipId partnership, AccessScope scope, ReviewProgressRow.Phase phase) {
    return new Range(
        partnership,
        scope,
        "review_progress_urgency",
        "r.phase = ?",
        List.of(ProgressColumns.code(phase)));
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
    String order = "r.clock_due_at, r.subject, r.review";
    Timestamp from = SqlTimestamps.forComparison(now);
    Range passed = new Range(partnership, scope, index, "r.clock_due_at <= ?", List.of(from));
    Range ending =
        new Range(
            partnership,
            scope,
            index,
            "r.clock_due_at > ? and r.clock_due_at <= ?",
            List.of(from, SqlTimestamps.forComparison(until)));
    List<Object> values = new ArrayList<>();
    // The outer joins keep the count when no clock is ending.
    List<ReviewClocks> rows =
        sql.query(
            "select n.total, r.*, c.* from ("
                + passed.count("review_progress", mostPassed, values)
                + ") n left join ("
                + ending.first(order, mostEnding, values)
                + ") r on true left"
                + CASE_OF_ROW
                + " order by "
                + order,
            row ->
                new ReviewClocks(
                    row.getLong("total"),
                    row.getString("id") == null
                        ? List.of()
                        : List.of(ProgressColumns.reviewItem(row))),
            values);
    return new ReviewClocks(
        rows.get(0).passed(), rows.stream().flatMap(row -> row.ending().stream()).toList());
  }

  @Override
  public List<ReviewItem> concludedSince(
      PartnershipId partnership, AccessScope scope, LocalDate day, int maximum) {
    return reviews(
        new Range(
            partnership, scope, "review_progress_concluded", "r.concluded_on >= ?", List.of(day)),
        "r.concluded_on desc",
        maximum);
  }

  @Override
  public long countOverdueReturns(
      PartnershipId partnership, AccessScope scope, Instant now, long maximum) {
    return countUpTo(
        "open_task",
        new Range(
            partnership,
            scope,
            "open_task_kind",
            "r.kind = ? and r.due_at <= ? and not r.target",
            List.of(
                ProgressColumns.code(OpenTaskRow.Kind.RETURN), SqlTimestamps.forComparison(now))),
        maximum);
  }

  /** A range of one index, limited to the reviews that a person reads in full. */
  private record Range(
      PartnershipId partnership,
      AccessScope to,
      String index,
      String condition,
      List<?> parameters) {
    String first(String order, int maximum, List<Object> values) {
      String from = from("review_progress", values);
      values.add(maximum);
      return "select r.*" + from + " order by " + order + " limit ?";
    }

    String count(String table, long maximum, List<Object> values) {
      String from = from(table, values);
      values.add(maximum);
      return "select count(*) as total from (select 1" + from + " limit ?) m";
    }

    private String from(String table, List<Object> values) {
      values.add(partnership.value());
      values.addAll(parameters);
      return " from "
          + table
          + " r force index ("
          + index
          + ") where r.partnership = ? and "
          + condition
          + readable(partnership, to, values);
    }
  }

  private static String readable(
      PartnershipId partnership, AccessScope scope, List<Object> values) {
    CaseAccessSql access = new CaseAccessSql(partnership, scope);
    return " and "
        + access.reads("r.subject", "r.review", values)
        + " and "
        + access.notExcluded("r.subject", values);
  }

  private List<ReviewItem> reviews(Range range, String order, int maximum) {
    List<Object> values = new ArrayList<>();
    return withCases(range.first(order, maximum, values), order, values);
  }

  private List<ReviewItem> withCases(String rows, String order, List<Object> values) {
    return sql.query(
        "select r.*, c.* from (" + rows + ") r" + CASE_OF_ROW + " order by " + order,
        ProgressColumns::reviewItem,
        values);
  }

  private long countUpTo(String table, Range range, long maximum) {
    List<Object> values = new ArrayList<>();
    return sql.query(range.count(table, maximum, values), row -> row.getLong(1), values).get(0);
  }

  @Override
  public Map<String, List<OpenTaskRow>> tasksOf(PartnershipId partnership, List<String> caseIds) {
    if (caseIds.isEmpty()) {
      return Map.of();
    }
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(caseIds);
    return sql
        .query(
            "select * from open_task where partnership = ? and subject in ("
                + Sql.placeholders(caseIds)
                + ")",
            row -> Map.entry(row.getString("subject"), ProgressColumns.task(row)),
            values)
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  @Override
  public List<OpenTaskItem> undatedTasks(
      PartnershipId partnership, AccessScope scope, boolean own, int maximum) {
    String undated = "r.due_at is null" + (own ? " and r.kind <> 'meeting'" : "");
    if (own || !scope.everyCase()) {
      return ownTasks(
          partnership, scope, undated, "r.subject", "r.subject, r.review, r.step", maximum);
    }
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String rows =
        "select r.* from open_task r where r.partnership = ? and "
            + undated
            + new CaseAccessSql(partnership, scope).and("r.subject", values)
            + " order by r.subject limit ?";
    values.add(maximum);
    return tasks(rows, "r.subject, r.review, r.step", maximum, values);
  }

  @Override
  public List<OpenTaskItem> tasksAtStep(
      PartnershipId partnership, AccessScope scope, String reviewType, String step, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value(), step, reviewType));
    String rows =
        "select r.* from open_task r left join review_progress p"
            + " on p.partnership = r.partnership and p.subject = r.subject and p.review = r.review"
            + " where r.partnership = ? and r.step = ? and coalesce(p.review_type, '') = ?"
            + new CaseAccessSql(partnership, scope).and("r.subject", values)
            + " order by r.subject limit ?";
    values.add(maximum);
    return tasks(rows, "r.subject, r.review, r.step", maximum, values);
  }

  @Override
  public List<OpenTaskItem> approvals(PartnershipId partnership, AccessScope scope, int maximum) {
    return ownTasks(
        partnership,
        scope,
        "r.kind = 'approval'",
        "r.due_at, r.subject",
        "r.due_at is null, r.due_at, r.subject",
        maximum);
  }

  /**
   * Returns the first tasks of the user's owner codes. If there are many, each owner's index range
   * is queried separately, because an IN list would be sorted in full.
   *
   * @param indexOrder the order within a range. It must omit a column that the condition fixes, or
   *     MySQL sorts the range
   */
  private List<OpenTaskItem> ownTasks(
      PartnershipId partnership,
      AccessScope scope,
      String condition,
      String indexOrder,
      String order,
      int maximum) {
    if (scope.responsibleParty().size() > 1) {
      List<OpenTaskItem> any = anyOwnTasks(partnership, scope, condition, order, maximum);
      if (any.size() < maximum) {
        return any;
      }
    }
    List<Object> values = new ArrayList<>();
    List<String> parts = new ArrayList<>();
    for (String owes : new TreeSet<>(scope.responsibleParty())) {
      values.add(partnership.value());
      values.add(owes);
      parts.add(
          "(select r.* from open_task r force index (open_task_owner) where r.partnership = ? and r.owes = ? and "
              + condition
              + new CaseAccessSql(partnership, scope).and("r.subject", values)
              + " order by "
              + indexOrder
              + " limit ?)");
      values.add(maximum);
    }
    return parts.isEmpty()
        ? List.of()
        : tasks(String.join(" union all ", parts), order, maximum, values);
  }

  /** Reads up to {@code maximum} of the tasks, not necessarily the first, and sorts them. */
  private List<OpenTaskItem> anyOwnTasks(
      PartnershipId partnership, AccessScope scope, String condition, String order, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(new TreeSet<>(scope.responsibleParty()));
    String rows =
        "select r.* from open_task r force index (open_task_owner) where r.partnership = ? and r.owes in ("
            + Sql.placeholders(scope.responsibleParty())
            + ") and "
            + condition
            + new CaseAccessSql(partnership, scope).and("r.subject", values)
            + " limit ?";
    values.add(maximum);
    return tasks(rows, order, maximum, values);
  }

  private List<OpenTaskItem> tasks(String rows, String order, int maximum, List<Object> values) {
    values.add(maximum);
    return sql.query(
        "select r.*, c.reference, c.about from ("
            + rows
            + ") r"
            + CASE_OF_ROW
            + " order by "
            + order
            + " limit ?",
        ProgressColumns::taskItem,
        values);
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
    return sql.query(
            "select count(*)" + matchingCases(partnership, scope, cases, reviews, values),
            row -> row.getLong(1),
            values)
        .get(0);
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
