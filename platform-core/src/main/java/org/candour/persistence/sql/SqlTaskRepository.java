package org.candour.persistence.sql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.common.store.progress.UndatedOrder;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.Task;
import org.candour.persistence.jpa.SqlTimestamps;

/**
 * The JDBC repository for tasks. A user's list reads one index range for each of their owner codes,
 * up to a limit, so its cost does not grow with the number of cases.
 */
public record SqlTaskRepository(Sql sql) implements TaskRepository {
  private static final String ON_PEOPLE =
      "(owes like 'person:%' or owes like 'family-contact:%' or owes like 'agency:%' or purpose = 'appoint_members')";

  /** A row that an earlier release wrote has only a kind, and no purpose. */
  private static final String NOT_FOR_AGENCY =
      Stream.of(Task.Kind.values())
          .filter(Task.Kind::isForAgency)
          .map(Sql::code)
          .collect(Collectors.joining("', '", "r.kind <> 'return' and r.purpose not in ('", "')"));

  private static final String IS_REPLY = "r.purpose = '" + Sql.code(Task.Kind.RECORD_REPLY) + "'";

  private static final String OF_OWNER =
      " from open_task r force index (open_task_current) where r.partnership = ? and r.owes";

  /** A star leaves out the invisible columns. */
  private static final String SELECT =
      "select r.*, r.purpose, r.owner_name, r.rule, r.available_from, r.queued, r.followers, r.awaits_inputs,"
          + " r.needed_at, r.needed_for, r.national_date, r.paused";

  private static final Comparator<Row> IN_CASE_ORDER =
      Comparator.comparing(Row::caseId).thenComparingInt(row -> row.task().rank().position());

  private static final Comparator<Row> SOONEST =
      Comparator.comparing((Row row) -> row.task().dueBefore().orElse(Instant.MAX))
          .thenComparing(Row::caseId)
          .thenComparing(row -> row.task().review())
          .thenComparing(row -> row.task().step())
          .thenComparing(row -> row.task().owner().code());

  /**
   * The order of an owner's index range. It has no ties, so pages neither overlap nor skip a task.
   */
  private static final String BY_DATE = "r.due_at, r.subject, r.review, r.step";

  /** The order of {@link UndatedOrder#of}. */
  private static final String BY_NEED =
      " order by least(coalesce(r.needed_at - interval sign(r.needed_for) second, cast(? as datetime(6))),"
          + " cast(if(r.waiting_since <= ?, ?, ?) as datetime(6))), r.subject, r.priority";

  private record Row(String caseId, Task task) {}

  /** A part of a WHERE clause, with its parameters. */
  private record Condition(String text, List<Object> values) {

    /** Matches what {@link Task#isCurrent} accepts. */
    static Condition current(Instant now) {
      Object moment = SqlTimestamps.forComparison(now);
      return new Condition(
          "not r.queued and (r.available_from is null or r.available_from <= ?)"
              + " and (r.purpose not in ('comment', 'send_pack') or r.due_at > ?)",
          List.of(moment, moment));
    }

    Condition and(String more, Object... parameters) {
      return new Condition(
          text + " and " + more, Stream.concat(values.stream(), Stream.of(parameters)).toList());
    }

    Condition among(List<Task.Kind> kinds) {
      return and(
          "r.purpose in (" + Sql.placeholders(kinds) + ")",
          kinds.stream().map(Sql::code).toArray());
    }

    /** Returns the text, starting with "and", limited to the cases that the scope can open. */
    String in(PartnershipId partnership, AccessScope scope, List<Object> parameters) {
      parameters.addAll(values);
      return " and "
          + text
          + new CaseAccessSql(partnership, scope).andTask("r.subject", "r.owes", parameters);
    }

    /** Those who see every case never answer for the agency that employs them. */
    Condition ownedBy(AccessScope scope) {
      Condition own = scope.everyCase() ? and(NOT_FOR_AGENCY) : this;
      return scope.left().map(own::without).orElse(own);
    }

    private Condition without(AccessScope.LeftToColleagues left) {
      List<Object> parameters = new ArrayList<>();
      parameters.add(SqlTimestamps.forComparison(left.unlessDueBefore()));
      parameters.addAll(left.owners());
      parameters.addAll(left.unlessIn());
      StringBuilder isLeft =
          new StringBuilder(
              "("
                  + isAmong("r.owes", left.owners())
                  + " and not ("
                  + isAmong("r.subject", left.unlessIn())
                  + "))");
      left.cases()
          .forEach(
              (owner, cases) -> {
                isLeft
                    .append(" or (r.owes = ? and ")
                    .append(isAmong("r.subject", cases))
                    .append(")");
                parameters.add(owner);
                parameters.addAll(cases);
              });
      return and("(r.due_at < ? or not (" + isLeft + "))", parameters.toArray());
    }

    private static String isAmong(String column, Set<String> any) {
      return any.isEmpty() ? "false" : column + " in (" + Sql.placeholders(any) + ")";
    }
  }

  @Override
  public void replace(PartnershipId partnership, String caseId, List<Task> tasks) {
    if (derive(partnership, caseId, tasks)) {
      sql.update(
          "update review_case set tasks_digest = null where partnership = ? and id = ?",
          partnership,
          caseId);
    }
  }

  /**
   * Writes only the differences, and returns whether there were any. The caller updates the digest
   * on the case row.
   */
  boolean derive(PartnershipId partnership, String caseId, List<Task> tasks) {
    List<Task> stored =
        sql.query(
            SELECT
                + " from open_task r force index (primary) where partnership = ? and subject = ?",
            TaskColumns::task,
            List.of(partnership, caseId));
    Set<String> wanted = tasks.stream().map(Task::code).collect(Collectors.toSet());
    List<Task> gone = stored.stream().filter(task -> !wanted.contains(task.code())).toList();
    if (!gone.isEmpty()) {
      List<Object> values = new ArrayList<>(List.of(partnership.value(), caseId));
      gone.forEach(task -> values.addAll(List.of(task.review(), task.step(), task.owner().code())));
      sql.update(
          "delete from open_task where partnership = ? and subject = ? and "
              + gone.stream()
                  .map(task -> "(review = ? and step = ? and owes = ?)")
                  .collect(Collectors.joining(" or ", "(", ")")),
          values.toArray());
    }
    List<Task> changed = tasks.stream().filter(task -> !stored.contains(task)).toList();
    upsert(partnership, caseId, changed);
    return !gone.isEmpty() || !changed.isEmpty();
  }

  void upsert(PartnershipId partnership, String caseId, List<Task> tasks) {
    ProgressColumns.upsert(
        sql,
        "open_task (partnership, subject, review, step, owes, ",
        TaskColumns.NAMES,
        tasks.stream().map(task -> TaskColumns.values(partnership, caseId, task)).toList());
  }

  @Override
  public void markCurrent(PartnershipId partnership, String caseId) {
    sql.update(
        "update review_case set tasks_tag = tag where partnership = ? and id = ?",
        partnership,
        caseId);
  }

  @Override
  public List<String> dependingOnPeople(PartnershipId partnership) {
    return sql.strings(
        "select distinct subject from open_task where partnership = ? and "
            + ON_PEOPLE
            + " order by subject",
        List.of(partnership));
  }

  @Override
  public List<String> uncheckedSince(PartnershipId partnership, Instant since) {
    return sql.strings(
        "select distinct r.subject from open_task r straight_join review_case c"
            + " on c.partnership = r.partnership and c.id = r.subject where r.partnership = ?"
            + " and "
            + ON_PEOPLE
            + " and greatest(c.updated_at, coalesce(c.tasks_checked_at, c.updated_at)) < ? order by r.subject",
        List.of(partnership, SqlTimestamps.forComparison(since)));
  }

  @Override
  public void markChecked(PartnershipId partnership, String caseId, Instant at) {
    sql.update(
        "update review_case set tasks_checked_at = ? where partnership = ? and id = ?",
        SqlTimestamps.forStorage(at),
        partnership,
        caseId);
  }

  @Override
  public Map<String, List<Task>> ofCases(
      PartnershipId partnership, List<String> caseIds, Set<String> steps) {
    if (caseIds.isEmpty()) {
      return Map.of();
    }
    return sql
        .query(
            SELECT
                + " from open_task r force index (primary) where partnership = ? and subject in ("
                + Sql.placeholders(caseIds)
                + (steps.isEmpty() ? ")" : ") and step in (" + Sql.placeholders(steps) + ")"),
            row -> Map.entry(row.getString("subject"), TaskColumns.task(row)),
            List.of(partnership, caseIds, steps))
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  @Override
  public Found dated(
      PartnershipId partnership, AccessScope scope, DueFilter dates, Instant now, int maximum) {
    return own(partnership, scope, due(dates, now), BY_DATE, SOONEST, maximum);
  }

  @Override
  public Found pressing(
      PartnershipId partnership,
      AccessScope scope,
      Instant before,
      Instant now,
      int minimum,
      int maximum) {
    OwnRows own = ownRows(partnership, scope, due(DueFilter.all(), now), BY_DATE, maximum);
    long pressing =
        own.rows().stream()
            .filter(row -> row.task().dueBefore().orElseThrow().isBefore(before))
            .count();
    int wanted = (int) Math.max(minimum, Math.min(maximum, pressing));
    return new Found(withCases(partnership, own.rows(), SOONEST, wanted), own.total());
  }

  @Override
  public long countDated(
      PartnershipId partnership, AccessScope scope, DueFilter dates, Instant now, long maximum) {
    if (scope.responsibleParty().isEmpty()) {
      return 0;
    }
    List<Object> values = new ArrayList<>();
    return sql.countUpTo(
        ofAnyOwner(partnership, scope, due(dates, now).ownedBy(scope), values), values, maximum);
  }

  private static Condition due(DueFilter dates, Instant now) {
    Condition condition = Condition.current(now).and("r.due_at is not null");
    if (dates.from().isPresent()) {
      condition = condition.and("r.due_at >= ?", SqlTimestamps.forComparison(dates.from().get()));
    }
    if (dates.before().isPresent()) {
      condition = condition.and("r.due_at < ?", SqlTimestamps.forComparison(dates.before().get()));
    }
    return dates.not().equals(Optional.of(DueRow.AIM)) ? condition.and("not r.target") : condition;
  }

  @Override
  public Found undated(
      PartnershipId partnership, AccessScope scope, boolean own, Instant now, int maximum) {
    Condition undated = Condition.current(now).and("r.due_at is null");
    if (own || !scope.everyCase()) {
      return own(partnership, scope, undated, "r.subject", IN_CASE_ORDER, maximum);
    }
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String rows =
        SELECT
            + " from open_task r force index (open_task_ready) where r.partnership = ? and r.queued = false"
            + undated.in(partnership, scope, values)
            + " order by r.subject limit ?";
    values.add(Math.max(maximum, COUNT_CAP + 1));
    List<Row> found = rows(rows, values);
    return new Found(withCases(partnership, found, IN_CASE_ORDER, maximum), found.size());
  }

  /** No index has this order, which changes with the day. The server sorts only a long list. */
  @Override
  public Found mostNeeded(
      PartnershipId partnership, AccessScope scope, UndatedOrder order, int maximum) {
    if (scope.responsibleParty().isEmpty()) {
      return new Found(List.of(), 0);
    }
    List<Object> values = new ArrayList<>();
    Condition undated = Condition.current(order.now()).and("r.due_at is null").ownedBy(scope);
    String any = SELECT + ofAnyOwner(partnership, scope, undated, values);
    String limit = " limit " + (COUNT_CAP + 1);
    List<Row> found = rows(any + limit, values);
    if (found.size() > COUNT_CAP) {
      Object last = SqlTimestamps.forComparison(UndatedOrder.LAST);
      values.addAll(
          List.of(last, order.longWaiting(), SqlTimestamps.forComparison(order.endOfWeek()), last));
      found = rows(any + BY_NEED + limit, values);
    }
    Comparator<Row> byNeed = Comparator.comparing((Row row) -> order.of(row.task()));
    return new Found(
        withCases(partnership, found, byNeed.thenComparing(IN_CASE_ORDER), maximum), found.size());
  }

  @Override
  public List<OpenTaskItem> everyonesDated(
      PartnershipId partnership,
      AccessScope scope,
      List<Task.Kind> kinds,
      Instant now,
      int maximum) {
    return soonest(
        partnership, scope, "open_task_purpose", due(DueFilter.all(), now).among(kinds), maximum);
  }

  @Override
  public List<OpenTaskItem> withUnitTargets(
      PartnershipId partnership, AccessScope scope, Instant now, int maximum) {
    Condition targets = due(DueFilter.all(), now).and("r.rule = ?", Task.Due.SET_BY_UNIT);
    return soonest(partnership, scope, "open_task_rule", targets, maximum);
  }

  private List<OpenTaskItem> soonest(
      PartnershipId partnership,
      AccessScope scope,
      String index,
      Condition condition,
      int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String rows =
        SELECT
            + " from open_task r force index ("
            + index
            + ") where r.partnership = ?"
            + condition.in(partnership, scope, values)
            + " order by "
            + BY_DATE
            + " limit ?";
    values.add(maximum);
    return withCases(partnership, rows(rows, values), SOONEST, maximum);
  }

  @Override
  public List<OpenTaskItem> ofKinds(
      PartnershipId partnership,
      AccessScope scope,
      List<Task.Kind> kinds,
      Instant now,
      int maximum) {
    return own(partnership, scope, Condition.current(now).among(kinds), BY_DATE, SOONEST, maximum)
        .first();
  }

  @Override
  public List<OpenTaskItem> atStep(
      PartnershipId partnership, AccessScope scope, String reviewType, String step, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value(), step, reviewType));
    String rows =
        SELECT
            + " from open_task r left join review_progress p"
            + " on p.partnership = r.partnership and p.subject = r.subject and p.review = r.review"
            + " where r.partnership = ? and r.step = ? and coalesce(p.review_type, '') = ?"
            + new CaseAccessSql(partnership, scope).and("r.subject", values)
            + " order by r.subject limit ?";
    values.add(maximum);
    return withCases(partnership, rows(rows, values), IN_CASE_ORDER, maximum);
  }

  @Override
  public List<OpenTaskItem> ofOthers(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> except,
      DueFilter dates,
      Instant now,
      int maximum) {
    List<Row> found = new ArrayList<>();
    for (Range part : datedThenUndated(dates, now)) {
      if (found.size() < maximum) {
        List<Object> values = new ArrayList<>();
        String from = ofOthers(partnership, scope, except, part, values);
        values.add(maximum - found.size());
        found.addAll(rows(SELECT + from + " order by " + BY_DATE + " limit ?", values));
      }
    }
    return withCases(partnership, found, SOONEST, maximum);
  }

  @Override
  public long countOfOthers(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> except,
      DueFilter dates,
      Instant now,
      long maximum) {
    List<Range> parts =
        dates.equals(DueFilter.all())
            ? List.of(Range.ready(Condition.current(now)))
            : datedThenUndated(dates, now);
    long count = 0;
    for (Range part : parts) {
      if (count < maximum) {
        List<Object> values = new ArrayList<>();
        count +=
            sql.countUpTo(
                ofOthers(partnership, scope, except, part, values), values, maximum - count);
      }
    }
    return count;
  }

  /** Some of the stored tasks, with the index that finds them without reading the rest. */
  private record Range(String index, Condition condition) {
    static Range ready(Condition condition) {
      return new Range("open_task_ready", condition);
    }
  }

  private static List<Range> datedThenUndated(DueFilter dates, Instant now) {
    Range dated = Range.ready(due(dates, now));
    Condition undated = Condition.current(now).and("r.due_at is null");
    if (dates.equals(DueFilter.all())) {
      return List.of(dated, Range.ready(undated));
    }
    return dates.orReplies()
        ? List.of(dated, new Range("open_task_purpose", undated.and(IS_REPLY)))
        : List.of(dated);
  }

  private static String ofOthers(
      PartnershipId partnership,
      AccessScope scope,
      Set<String> except,
      Range range,
      List<Object> values) {
    values.add(partnership.value());
    return " from open_task r force index ("
        + range.index()
        + ") where r.partnership = ? and r.queued = false"
        + range
            .condition()
            .and(
                "(r.owes not in (" + Sql.placeholders(except) + ") or " + IS_REPLY + ")",
                new TreeSet<>(except).toArray())
            .in(partnership, scope, values);
  }

  @Override
  public List<Owed> owedBy(
      PartnershipId partnership,
      Optional<AccessScope> scope,
      Set<String> owners,
      Instant now,
      int maximum) {
    Condition current = Condition.current(now);
    return owners.isEmpty()
        ? List.of()
        : new OwedWorkSql(sql, partnership, scope, maximum)
            .of(owners, current.text(), current.values());
  }

  @Override
  public long countOverdueReturns(
      PartnershipId partnership, AccessScope scope, Instant now, long maximum) {
    List<Object> values =
        new ArrayList<>(List.of(partnership.value(), SqlTimestamps.forComparison(now)));
    return sql.countUpTo(
        " from open_task r force index (open_task_kind) where r.partnership = ?"
            + " and r.kind = 'return' and r.due_at <= ? and not r.target"
            + SqlProgressRepository.readable(partnership, scope, values),
        values,
        maximum);
  }

  /**
   * Returns the first tasks of the user's owner codes. If there are many, each owner's index range
   * is queried separately, because an IN list would be sorted in full.
   *
   * @param indexOrder the order within a range. It must omit a column that the condition fixes, or
   *     MySQL sorts the range
   */
  private Found own(
      PartnershipId partnership,
      AccessScope scope,
      Condition condition,
      String indexOrder,
      Comparator<Row> order,
      int maximum) {
    OwnRows own = ownRows(partnership, scope, condition, indexOrder, maximum);
    return new Found(withCases(partnership, own.rows(), order, maximum), own.total());
  }

  /** Unsorted rows that include the first of a list, and its total as in {@link Found}. */
  private record OwnRows(List<Row> rows, int total) {}

  private OwnRows ownRows(
      PartnershipId partnership,
      AccessScope scope,
      Condition condition,
      String indexOrder,
      int maximum) {
    if (scope.responsibleParty().isEmpty()) {
      return new OwnRows(List.of(), 0);
    }
    Condition owned = condition.ownedBy(scope);
    List<Object> values = new ArrayList<>();
    String any = ofAnyOwner(partnership, scope, owned, values);
    if (maximum == 0) {
      return new OwnRows(List.of(), (int) sql.countUpTo(any, values, COUNT_CAP + 1L));
    }
    values.add(COUNT_CAP + 1);
    List<Row> few = rows(SELECT + any + " limit ?", values);
    if (few.size() <= COUNT_CAP) {
      return new OwnRows(few, few.size());
    }
    values = new ArrayList<>();
    List<String> ranges = new ArrayList<>();
    for (String owner : new TreeSet<>(scope.responsibleParty())) {
      values.addAll(List.of(partnership.value(), owner));
      ranges.add(
          "("
              + SELECT
              + OF_OWNER
              + " = ?"
              + owned.in(partnership, scope, values)
              + " order by "
              + indexOrder
              + " limit ?)");
      values.add(maximum);
    }
    return new OwnRows(rows(String.join(" union all ", ranges), values), few.size());
  }

  private static String ofAnyOwner(
      PartnershipId partnership, AccessScope scope, Condition condition, List<Object> values) {
    values.add(partnership.value());
    values.addAll(new TreeSet<>(scope.responsibleParty()));
    return OF_OWNER
        + " in ("
        + Sql.placeholders(scope.responsibleParty())
        + ")"
        + condition.in(partnership, scope, values);
  }

  private List<Row> rows(String query, List<Object> values) {
    return sql.query(
        query, row -> new Row(row.getString("subject"), TaskColumns.task(row)), values);
  }

  /** Returns the first of the tasks, and reads only their cases. */
  private List<OpenTaskItem> withCases(
      PartnershipId partnership, List<Row> rows, Comparator<Row> order, int maximum) {
    List<Row> first = rows.stream().sorted(order).limit(maximum).toList();
    Map<String, CaseRow> cases =
        SqlCaseRepository.byIds(
                sql, partnership, first.stream().map(Row::caseId).distinct().toList())
            .stream()
            .collect(Collectors.toMap(CaseRow::id, Function.identity()));
    return first.stream()
        .flatMap(
            row ->
                Stream.ofNullable(cases.get(row.caseId()))
                    .map(
                        inCase ->
                            new OpenTaskItem(
                                inCase.id(),
                                inCase.reference(),
                                inCase.kind(),
                                inCase.about(),
                                row.task())))
        .toList();
  }
}
