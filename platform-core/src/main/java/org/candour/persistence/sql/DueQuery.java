package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.CaseTasks;
import org.candour.persistence.jpa.SqlTimestamps;

/**
 * Fetches one page of deadline rows.
 *
 * <p>The index is forced for ordering so that only the rows up to the end of the page are read. A
 * plan that sorts all rows would slow down with every case, and MySQL 8.4 chooses one if the index
 * is also forced for the search. Unless they have few rows, each owner is queried separately from
 * its own index range, because an IN list would be sorted in full. Access is checked per row by the
 * case's key.
 */
record DueQuery(PartnershipId partnership, AccessScope to, DueFilter filter) {
  /** Matches recurring duties outside any case, which all users may see. */
  private static final String OF_NO_CASE =
      "(select 1 from review_case r where r.partnership = due.partnership and r.id = due.subject"
          + " limit 1) is null";

  /** Sorting this many rows costs less than a query for each owner. */
  private static final int FEW_ROWS = 300;

  /**
   * Reading every row of this many cases and bodies costs less than passing over all the others.
   */
  private static final int FEW_SUBJECTS = 25;

  private static final String ORDER = " order by due_at, subject, line limit ?";

  List<DueItem> rows(Sql sql, long before, int maximum) {
    if (matchesNoOwner()) {
      return List.of();
    }
    List<Object> values = new ArrayList<>();
    String rows;
    if (filter.rules().isPresent()) {
      rows = "due force index (due_rule)" + where(values) + ownerCondition(values);
    } else if (owners().isEmpty()) {
      rows = fromDueDateIndex(values);
    } else if (maximum > DueItem.PAGE && owners().size() > 1 && ownersHaveFewRows(sql)) {
      rows = "due force index (due_owes)" + where(values) + ownerCondition(values);
    } else {
      rows = fromOwnerIndex(before + maximum, values);
    }
    values.add(maximum);
    values.add(before);
    return sql.query(
        withCases("select * from " + rows + ORDER + " offset ?"), DueQuery::read, values);
  }

  /** Reads only the index, so it also counts rows that the filter or the user's access hides. */
  private boolean ownersHaveFewRows(Sql sql) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String rows =
        "select 1 from due force index (due_owes) where partnership = ?" + ownerCondition(values);
    return !sql.exists(rows + " limit 1 offset " + FEW_ROWS, values);
  }

  Map<String, Instant> earliest(Sql sql, List<String> subjects) {
    List<Object> values = new ArrayList<>();
    String text =
        "select subject, min(due_at) from due force index (primary)"
            + where(values)
            + " and subject in ("
            + Sql.placeholders(subjects)
            + ") group by subject";
    values.addAll(subjects);
    return sql.queryMap(
        text, row -> Map.entry(row.getString(1), SqlTimestamps.read(row, 2).orElseThrow()), values);
  }

  private boolean matchesNoOwner() {
    return filter.responsibleParty().map(Set::isEmpty).orElse(false);
  }

  long count(Sql sql) {
    if (matchesNoOwner()) {
      return 0;
    }
    List<Object> values = new ArrayList<>();
    return sql.number(countSql(values), values);
  }

  /** Counts up to a limit, reading only the rows counted and those the user cannot access. */
  long countUpTo(Sql sql, long maximum) {
    if (matchesNoOwner()) {
      return 0;
    }
    List<Object> values = new ArrayList<>();
    String index = filter.responsibleParty().isEmpty() ? indexOfAllOwners() : "due_owes";
    String from = " from due force index (" + index + ")" + where(values) + ownerCondition(values);
    return sql.countUpTo(from, values, maximum);
  }

  /**
   * Builds the count query. For a user with access to all cases, excluded cases are counted
   * separately and subtracted, because a per-row check costs three times as much.
   */
  private String countSql(List<Object> values) {
    if (!to.everyCase()) {
      return "select count(*) from due" + where(values) + ownerCondition(values);
    }
    String all = "select count(*) from due" + filterConditions(values) + ownerCondition(values);
    String kept =
        "select count(*) from due"
            + filterConditions(values)
            + " and "
            + new CaseAccessSql(partnership, to).isExcluded("due.subject", values)
            + ownerCondition(values);
    return "select (" + all + ") - (" + kept + ")";
  }

  private String ownerCondition(List<Object> values) {
    values.addAll(owners());
    return filter.responsibleParty().isEmpty()
        ? ""
        : owners().stream().map(o -> "?").collect(Collectors.joining(", ", " and owes in (", ")"));
  }

  private Set<String> owners() {
    return new TreeSet<>(filter.responsibleParty().orElse(Set.of()));
  }

  private static String withCases(String rows) {
    return "select d.*, c.reference, c.kind as case_kind, c.about from ("
        + rows
        + ") d left join review_case c force index (primary) on c.partnership = d.partnership and c.id = d.subject"
        + " order by d.due_at, d.subject, d.line";
  }

  private String fromDueDateIndex(List<Object> values) {
    return (hasFewSubjects()
            ? "due force index (primary)"
            : "due force index for order by (due_moment)")
        + where(values);
  }

  private String indexOfAllOwners() {
    return hasFewSubjects() ? "primary" : "due_moment";
  }

  private boolean hasFewSubjects() {
    return to.checked().filter(subjects -> subjects.size() <= FEW_SUBJECTS).isPresent();
  }

  private String fromOwnerIndex(long maximum, List<Object> values) {
    return owners().stream()
        .map(
            owes -> {
              String part =
                  "(select * from due force index for order by (due_owes)"
                      + where(values)
                      + " and owes = ?";
              values.add(owes);
              values.add(maximum);
              return part + ORDER + ")";
            })
        .collect(Collectors.joining(" union all ", "(", ") m"));
  }

  private String where(List<Object> values) {
    CaseAccessSql cases = new CaseAccessSql(partnership, to);
    String ofNoCase = to.checked().isPresent() ? "false" : OF_NO_CASE;
    String open = filterConditions(values) + cases.andOr("due.subject", ofNoCase, values);
    if (to.everyCase()
        || filter.responsibleParty().filter(to.responsibleParty()::containsAll).isPresent()) {
      return open;
    }
    values.addAll(new TreeSet<>(to.responsibleParty()));
    String own =
        to.responsibleParty().isEmpty()
            ? "false"
            : "owes in (" + Sql.placeholders(to.responsibleParty()) + ")";
    // only those who read every case are told that an entry must be checked again
    values.add(CaseTasks.RECHECK);
    return open
        + " and ("
        + own
        + " or (due.step <> ? and "
        + cases.reads("due.subject", "due.review", values)
        + ") or "
        + ofNoCase
        + ")";
  }

  private String filterConditions(List<Object> values) {
    StringBuilder text = new StringBuilder(" where partnership = ?");
    values.add(partnership.value());
    filter
        .from()
        .ifPresent(t -> add(text, " and due_at >= ?", values, SqlTimestamps.forComparison(t)));
    filter
        .before()
        .ifPresent(t -> add(text, " and due_at < ?", values, SqlTimestamps.forComparison(t)));
    filter.not().ifPresent(state -> add(text, " and state <> ?", values, state));
    filter
        .rules()
        .ifPresent(
            rules -> {
              text.append(" and rule in (").append(Sql.placeholders(rules)).append(")");
              values.addAll(rules);
            });
    return text.toString();
  }

  private static void add(StringBuilder text, String part, List<Object> values, Object value) {
    text.append(part);
    values.add(value);
  }

  static DueRow dueRow(ResultSet row) throws SQLException {
    return new DueRow(
        Optional.of(row.getString("review")).filter(review -> !review.isEmpty()),
        row.getString("rule"),
        row.getString("step"),
        row.getString("owes"),
        row.getInt("rung"),
        row.getString("occurrence"),
        SqlTimestamps.read(row, "due_at").orElseThrow(),
        row.getString("state"));
  }

  private static DueItem read(ResultSet row) throws SQLException {
    return new DueItem(
        row.getString("subject"),
        Optional.ofNullable(row.getString("reference")),
        Optional.ofNullable(row.getString("case_kind")).orElse(""),
        SqlCaseRepository.parseSubject(row.getString("about")),
        dueRow(row));
  }
}
