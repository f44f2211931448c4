package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseProjection;
import org.candour.application.common.store.CaseRepository;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PageOfCases;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

public record SqlCaseRepository(Sql sql, SqlJournalRepository journals) implements CaseRepository {
  /** How many more ids are read than wanted, so that a second batch is seldom needed. */
  private static final int SPARE = 20;

  @Override
  public long nextReference(PartnershipId partnership, int year) {
    // the counter row stays locked until the transaction ends, so no number is skipped or reused
    return sql.lastInsertId(
        "insert into reference_counter (partnership, for_year, last_given)"
            + " values (?, ?, last_insert_id(1))"
            + " on duplicate key update last_given = last_insert_id(last_given + 1)",
        partnership,
        year);
  }

  @Override
  public void prepare(PartnershipId partnership, String id, CaseProjection projection) {
    journals.begin(partnership, id, "case");
    new CaseProjectionWriter(sql).insertWork(partnership, id, projection);
  }

  @Override
  public void open(PartnershipId partnership, CaseRow row, CaseProjection projection) {
    journals.begin(partnership, row.id(), "case");
    new CaseProjectionWriter(sql).insert(partnership, row, projection);
  }

  @Override
  public Optional<CaseRow> byId(PartnershipId partnership, String id) {
    return findByColumn(partnership, "id", id);
  }

  @Override
  public List<CaseRow> byIds(PartnershipId partnership, Collection<String> ids) {
    return byIds(sql, partnership, ids);
  }

  static List<CaseRow> byIds(Sql sql, PartnershipId partnership, Collection<String> ids) {
    List<CaseRow> rows = new ArrayList<>();
    for (List<String> batch : Sql.batches(List.copyOf(ids))) {
      rows.addAll(
          sql.query(
              "select * from review_case force index (primary) where partnership = ? and id in ("
                  + Sql.placeholders(batch)
                  + ") order by id",
              SqlCaseRepository::row,
              List.of(partnership, batch)));
    }
    return rows;
  }

  @Override
  public Optional<CaseRow> byReference(PartnershipId partnership, String reference) {
    return findByColumn(partnership, "reference", reference);
  }

  @Override
  public boolean any(PartnershipId partnership) {
    return sql.exists(
        "select id from review_case where partnership = ? and not matter limit 1",
        List.of(partnership));
  }

  @Override
  public Optional<Instant> firstRecorded(PartnershipId partnership) {
    return sql.queryFirst(
        "select id from review_case where partnership = ? and not matter order by id limit 1",
        row -> Ids.createdAt(row.getString("id")),
        List.of(partnership));
  }

  @Override
  public List<CaseRow> received(PartnershipId partnership, Instant from, Instant to) {
    return sql.query(
        "select * from review_case where partnership = ? and opened_at >= ? and opened_at < ?"
            + " and not matter order by id",
        SqlCaseRepository::row,
        List.of(partnership, SqlTimestamps.forStorage(from), SqlTimestamps.forStorage(to)));
  }

  @Override
  public List<CaseRow> openAfter(PartnershipId partnership, String id, int maximum) {
    return sql.query(
        "select * from review_case where partnership = ? and status = 'open' and id > ?"
            + " order by id limit ?",
        SqlCaseRepository::row,
        List.of(partnership, id, maximum));
  }

  @Override
  public List<CaseRow> withOutdatedCalendar(
      PartnershipId partnership, String calendar, String id, int maximum) {
    // "less than or greater than" can use the index; "not equal" cannot
    return sql.query(
        "select * from review_case where partnership = ? and status = 'open'"
            + " and (reckoned_by < ? or reckoned_by > ?) and id > ? order by id limit ?",
        SqlCaseRepository::row,
        List.of(partnership, calendar, calendar, id, maximum));
  }

  @Override
  public void updateSubject(PartnershipId partnership, String id, CaseSubject subject) {
    sql.update(
        "update review_case set about = ? where partnership = ? and id = ?",
        subject.serialise(),
        partnership,
        id);
  }

  @Override
  public void updateRetention(PartnershipId partnership, String id, boolean held, boolean erased) {
    sql.update(
        "update review_case set held = ?, erased_at = if(?, updated_at, null)"
            + " where partnership = ? and id = ?",
        held,
        erased,
        partnership,
        id);
  }

  @Override
  public List<CaseRow> onHold(PartnershipId partnership, AccessScope scope) {
    return oldestFirst(partnership, scope, "c.held", List.of());
  }

  @Override
  public List<CaseRow> ended(PartnershipId partnership, AccessScope scope, Instant receivedBefore) {
    return oldestFirst(
        partnership,
        scope,
        "not c.held and c.status <> 'open' and c.opened_at < ?"
            + " and (c.erased_at is null or c.erased_at < c.updated_at)",
        List.of(SqlTimestamps.forComparison(receivedBefore)));
  }

  private List<CaseRow> oldestFirst(
      PartnershipId partnership, AccessScope scope, String test, List<Object> parameters) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(parameters);
    String condition = test + new CaseAccessSql(partnership, scope).and("c.id", values);
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and "
            + condition
            + " order by c.opened_at, c.id",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public List<CaseRow> accessibleTo(PartnershipId partnership, AccessScope scope) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String condition = new CaseAccessSql(partnership, scope).and("c.id", values);
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and not c.matter"
            + condition
            + " order by c.id desc",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public boolean lock(PartnershipId partnership, CaseRow row) {
    return sql.exists(
        "select id from review_case where partnership = ? and id = ? and tag = ? for update",
        List.of(partnership, row.id(), row.tag()));
  }

  @Override
  public List<CaseRow> atMeeting(PartnershipId partnership, String body, String meeting) {
    if (!AsciiKeys.allValid(body, meeting)) {
      return List.of();
    }
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and c.id in (select i.case_id"
            + " from meeting_item i where i.partnership = ? and i.body = ? and i.meeting = ?)"
            + " order by c.id",
        SqlCaseRepository::row,
        List.of(partnership, partnership, body, meeting));
  }

  private Optional<CaseRow> findByColumn(PartnershipId partnership, String column, String key) {
    return AsciiKeys.allValid(key)
        ? sql.queryFirst(
            "select * from review_case where partnership = ? and " + column + " = ?",
            SqlCaseRepository::row,
            List.of(partnership, key))
        : Optional.empty();
  }

  @Override
  public void update(PartnershipId partnership, CaseRow row, CaseProjection projection) {
    new CaseProjectionWriter(sql).update(partnership, row, projection);
  }

  @Override
  public PageOfCases list(
      PartnershipId partnership, AccessScope scope, CaseFilter filter, int number) {
    if (!isValidFilter(filter)) {
      return new PageOfCases(List.of(), number, 0);
    }
    long total = total(partnership, new CaseAccessSql(partnership, scope), filter);
    return new PageOfCases(page(partnership, scope, filter, number), number, total);
  }

  @Override
  public List<CaseRow> page(
      PartnershipId partnership, AccessScope scope, CaseFilter filter, int number) {
    if (!isValidFilter(filter)) {
      return List.of();
    }
    CaseAccessSql accessSql = new CaseAccessSql(partnership, scope);
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String fromWhere = where(filter, values) + accessSql.and("c.id", values);
    values.add(PageOfCases.SIZE);
    values.add((number - 1L) * PageOfCases.SIZE);
    String page = "select c.*" + fromWhere + " order by c.id desc limit ? offset ?";
    return sql.query(page, SqlCaseRepository::row, values);
  }

  @Override
  public long countUpTo(
      PartnershipId partnership, AccessScope scope, CaseFilter filter, long maximum) {
    if (!isValidFilter(filter)) {
      return 0;
    }
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String fromWhere =
        where(filter, values) + new CaseAccessSql(partnership, scope).and("c.id", values);
    return sql.countUpTo(fromWhere, values, maximum);
  }

  @Override
  public List<CaseRow> older(
      PartnershipId partnership, AccessScope scope, CaseFilter filter, String id, int maximum) {
    if (!isValidFilter(filter)) {
      return List.of();
    }
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String fromWhere =
        where(filter, values) + new CaseAccessSql(partnership, scope).and("c.id", values);
    if (!id.isEmpty()) {
      values.add(id);
    }
    values.add(maximum);
    return sql.query(
        "select c.*"
            + fromWhere
            + (id.isEmpty() ? "" : " and c.id < ?")
            + " order by c.id desc limit ?",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public List<CaseRow> newest(PartnershipId partnership, AccessScope scope, int maximum) {
    if (scope.everyCase()) {
      return older(partnership, scope, CaseFilter.all(), "", maximum);
    }
    List<CaseRow> found = new ArrayList<>();
    // Matters and conflicts of interest are among a party's cases, so one batch may not be enough.
    for (List<String> ids = ofParties(partnership, scope, "~", maximum + SPARE);
        !ids.isEmpty();
        ids = ofParties(partnership, scope, ids.get(ids.size() - 1), maximum + SPARE)) {
      List<Object> values = new ArrayList<>(List.of(partnership.value()));
      values.addAll(ids);
      found.addAll(
          sql.query(
              "select c.* from review_case c force index (primary) where c.partnership = ? and not c.matter and c.id in ("
                  + Sql.placeholders(ids)
                  + ") and "
                  + new CaseAccessSql(partnership, scope).notExcluded("c.id", values)
                  + " order by c.id desc",
              SqlCaseRepository::row,
              values));
      if (found.size() >= maximum || ids.size() < maximum + SPARE) {
        break;
      }
    }
    return found.stream().limit(maximum).toList();
  }

  /** Merges one index range for each of the scope's parties. */
  private List<String> ofParties(
      PartnershipId partnership, AccessScope scope, String before, int maximum) {
    if (scope.parties().isEmpty()) {
      return List.of();
    }
    List<Object> values = new ArrayList<>();
    scope
        .parties()
        .forEach(
            party ->
                values.addAll(List.of(partnership.value(), party, before, scope.day(), maximum)));
    String range =
        "(select case_id from case_party force index (case_party_party) where partnership = ? and party = ?"
            + " and case_id < ? and (valid_until is null or valid_until >= ?) order by case_id desc limit ?)";
    return sql
        .strings(
            String.join(" union all ", Collections.nCopies(scope.parties().size(), range)), values)
        .stream()
        .distinct()
        .sorted(Comparator.reverseOrder())
        .limit(maximum)
        .toList();
  }

  /**
   * Counts the matching cases. As in {@link DueQuery}, excluded cases are counted separately and
   * subtracted.
   */
  private long total(PartnershipId partnership, CaseAccessSql accessSql, CaseFilter filter) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String all = "select count(*)" + where(filter, values);
    String text;
    if (accessSql.to().everyCase()) {
      values.add(partnership.value());
      String excluded = "select count(*)" + where(filter, values);
      text =
          "select ("
              + all
              + ") - ("
              + excluded
              + " and "
              + accessSql.isExcluded("c.id", values)
              + ")";
    } else {
      text =
          all
              + " and "
              + accessSql.notExcluded("c.id", values)
              + " and "
              + accessSql.isParty("c.id", values);
    }
    return sql.number(text, values);
  }

  static boolean isValidFilter(CaseFilter filter) {
    return Stream.concat(
            filter.statuses().stream(),
            Stream.of(filter.kind(), filter.referenceStart()).flatMap(Optional::stream))
        .allMatch(AsciiKeys::isPrintable);
  }

  static String where(CaseFilter filter, List<Object> values) {
    StringBuilder where =
        new StringBuilder(" from review_case c where c.partnership = ? and not c.matter");
    if (!filter.statuses().isEmpty()) {
      where.append(" and c.status in (" + Sql.placeholders(filter.statuses()) + ")");
      values.addAll(filter.statuses());
    }
    filter.kind().ifPresent(kind -> add(where, values, " and c.kind = ?", kind));
    filter
        .referenceStart()
        .ifPresent(start -> add(where, values, " and c.reference like ?", escapeLike(start) + "%"));
    return where.toString();
  }

  private static void add(StringBuilder where, List<Object> values, String test, String value) {
    where.append(test);
    values.add(value);
  }

  private static String escapeLike(String start) {
    return start.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
  }

  static CaseSubject parseSubject(@Nullable String kept) {
    return kept == null ? CaseSubject.unknown() : CaseSubject.parse(kept);
  }

  static CaseRow row(ResultSet row) throws SQLException {
    return new CaseRow(
        row.getString("id"),
        row.getString("reference"),
        SqlTimestamps.read(row, "opened_at").orElseThrow(),
        row.getString("kind"),
        row.getString("status"),
        SqlTimestamps.read(row, "next_due_at"),
        SqlTimestamps.read(row, "updated_at").orElseThrow(),
        ByteString.of(row.getBytes("tag")),
        row.getString("reckoned_by"),
        parseSubject(row.getString("about")));
  }
}
