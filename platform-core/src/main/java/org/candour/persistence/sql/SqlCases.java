package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.store.CaseFilter;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.DueRow;
import org.candour.casework.store.OpenTo;
import org.candour.casework.store.PageOfCases;
import org.candour.casework.store.Store;
import org.candour.criteria.WhoItIsAbout;
import org.candour.persistence.row.Ascii;
import org.candour.persistence.row.ColumnTimes;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

public record SqlCases(Sql sql, SqlJournals journals) implements Store.Cases {
  /** The number of digest bytes stored, enough to tell apart the row sets of one case. */
  private static final int DIGEST = 8;

  @Override
  public long nextReference(PartnershipId p, int year) {
    // the counter row stays locked until the transaction ends, so no number is skipped or reused
    return sql.lastInsertId(
        "insert into reference_counter (partnership, for_year, last_given)"
            + " values (?, ?, last_insert_id(1))"
            + " on duplicate key update last_given = last_insert_id(last_given + 1)",
        p.value(),
        year);
  }

  @Override
  public void open(PartnershipId p, CaseRow row) {
    journals.begin(p, row.id(), "case");
    sql.update(
        "insert into review_case (partnership, id, reference, opened_at, kind, status, next_due_at,"
            + " updated_at, tag, reckoned_by, about) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        p.value(),
        row.id(),
        row.reference(),
        ColumnTimes.kept(row.openedAt()),
        row.kind(),
        row.status(),
        row.nextDueAt().map(ColumnTimes::kept).orElse(null),
        ColumnTimes.kept(row.updatedAt()),
        row.tag().array(),
        row.calendar(),
        row.about().kept());
  }

  @Override
  public Optional<CaseRow> byId(PartnershipId p, String id) {
    return one(p, "id", id);
  }

  @Override
  public Optional<CaseRow> byReference(PartnershipId p, String reference) {
    return one(p, "reference", reference);
  }

  @Override
  public List<CaseRow> received(PartnershipId p, Instant from, Instant to) {
    return sql.query(
        "select * from review_case where partnership = ? and opened_at >= ? and opened_at < ?"
            + " order by id",
        SqlCases::row,
        List.of(p.value(), ColumnTimes.kept(from), ColumnTimes.kept(to)));
  }

  @Override
  public List<CaseRow> openAfter(PartnershipId p, String id, int most) {
    return sql.query(
        "select * from review_case where partnership = ? and status = 'open' and id > ?"
            + " order by id limit ?",
        SqlCases::row,
        List.of(p.value(), id, most));
  }

  @Override
  public List<CaseRow> reckonedOtherwise(PartnershipId p, String calendar, String id, int most) {
    // "less than or greater than" can use the index; "not equal" cannot
    return sql.query(
        "select * from review_case where partnership = ? and status = 'open'"
            + " and (reckoned_by < ? or reckoned_by > ?) and id > ? order by id limit ?",
        SqlCases::row,
        List.of(p.value(), calendar, calendar, id, most));
  }

  @Override
  public List<CaseRow> aboutNobodyYet(PartnershipId p, int most) {
    return sql.query(
        "select * from review_case where partnership = ? and about is null order by id limit ?",
        SqlCases::row,
        List.of(p.value(), most));
  }

  @Override
  public void isAbout(PartnershipId p, String id, WhoItIsAbout who) {
    sql.update(
        "update review_case set about = ? where partnership = ? and id = ?",
        who.kept(),
        p.value(),
        id);
  }

  @Override
  public void retain(PartnershipId p, String id, boolean held, boolean erased) {
    sql.update(
        "update review_case set held = ?, erased_at = if(?, updated_at, null)"
            + " where partnership = ? and id = ?",
        held,
        erased,
        p.value(),
        id);
  }

  @Override
  public List<CaseRow> held(PartnershipId p, OpenTo to) {
    return oldestFirst(p, to, "c.held", List.of());
  }

  @Override
  public List<CaseRow> ended(PartnershipId p, OpenTo to, Instant receivedBefore) {
    return oldestFirst(
        p,
        to,
        "not c.held and c.status <> 'open' and c.opened_at < ?"
            + " and (c.erased_at is null or c.erased_at < c.updated_at)",
        List.of(ColumnTimes.compared(receivedBefore)));
  }

  private List<CaseRow> oldestFirst(PartnershipId p, OpenTo to, String test, List<Object> asked) {
    List<Object> values = new ArrayList<>(List.of(p.value()));
    values.addAll(asked);
    String which = test + new OpenCases(p, to).and("c.id", values);
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and "
            + which
            + " order by c.opened_at, c.id",
        SqlCases::row,
        values);
  }

  @Override
  public List<CaseRow> openTo(PartnershipId p, OpenTo to) {
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String which = new OpenCases(p, to).and("c.id", values);
    return sql.query(
        "select c.* from review_case c where c.partnership = ?" + which + " order by c.id desc",
        SqlCases::row,
        values);
  }

  @Override
  public Set<String> saying(PartnershipId p, Collection<String> cases, List<String> words) {
    if (cases.isEmpty() || words.isEmpty()) {
      return Set.of();
    }
    List<Object> values = new ArrayList<>(List.of(p.value()));
    values.addAll(cases);
    words.forEach(word -> values.add("%" + literal(word) + "%"));
    return Set.copyOf(
        sql.query(
            "select distinct subject from personal_value where partnership = ? and subject in ("
                + Sql.placeholders(cases)
                + ")"
                + " and convert(content using utf8mb4) collate utf8mb4_general_ci like ?"
                    .repeat(words.size()),
            row -> row.getString(1),
            values));
  }

  @Override
  public boolean hold(PartnershipId p, CaseRow row) {
    return !sql.query(
            "select id from review_case where partnership = ? and id = ? and tag = ? for update",
            found -> found.getString(1),
            List.of(p.value(), row.id(), row.tag().array()))
        .isEmpty();
  }

  @Override
  public List<CaseRow> atMeeting(PartnershipId p, String body, String meeting) {
    if (!Ascii.all(body, meeting)) {
      return List.of();
    }
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and c.id in (select i.case_id"
            + " from meeting_item i where i.partnership = ? and i.body = ? and i.meeting = ?)"
            + " order by c.id",
        SqlCases::row,
        List.of(p.value(), p.value(), body, meeting));
  }

  private Optional<CaseRow> one(PartnershipId p, String column, String key) {
    return Ascii.all(key)
        ? sql
            .query(
                "select * from review_case where partnership = ? and " + column + " = ?",
                SqlCases::row,
                List.of(p.value(), key))
            .stream()
            .findFirst()
        : Optional.empty();
  }

  @Override
  public void update(PartnershipId p, CaseRow row, CaseOpenings openings, List<DueRow> due) {
    byte[] derived = digest(openings, due);
    if (!update(p, row, derived, " and derived = ?", derived)) {
      new SqlParties(sql).derive(p, row.id(), openings);
      new SqlDueDates(sql).replace(p, row.id(), due);
      update(p, row, derived, "");
    }
  }

  /** Digests the case's projection rows, independently of their order. */
  private static byte[] digest(CaseOpenings openings, List<DueRow> due) {
    List<Object> rows = new ArrayList<>(openings.parties());
    rows.addAll(openings.excluded());
    rows.addAll(openings.waiting().entrySet());
    due.forEach(row -> rows.add(line(row)));
    String all = rows.stream().map(Object::toString).sorted().collect(Collectors.joining("\n"));
    return Arrays.copyOf(Octets.utf8(all).sha256().array(), DIGEST);
  }

  /** Serialises a row for the digest, more compactly and quickly than {@code toString}. */
  private static String line(DueRow row) {
    return String.join(
        "|",
        row.review().orElse(""),
        row.rule(),
        row.step(),
        row.owes(),
        Integer.toString(row.rung()),
        row.occurrence(),
        row.dueAt().getEpochSecond() + "." + row.dueAt().get(ChronoField.NANO_OF_SECOND),
        row.state());
  }

  private boolean update(
      PartnershipId p, CaseRow row, byte[] derived, String where, Object... asked) {
    List<@Nullable Object> values =
        new ArrayList<>(
            Arrays.asList(
                row.kind(),
                row.status(),
                row.nextDueAt().map(ColumnTimes::kept).orElse(null),
                ColumnTimes.kept(row.updatedAt()),
                row.tag().array(),
                row.calendar(),
                row.about().kept(),
                derived,
                p.value(),
                row.id()));
    values.addAll(Arrays.asList(asked));
    return sql.update(
            "update review_case set kind = ?, status = ?, next_due_at = ?, updated_at = ?, tag = ?,"
                + " reckoned_by = ?, about = ?, derived = ?, changed = null where partnership = ?"
                + " and id = ?"
                + where,
            values.toArray())
        > 0;
  }

  @Override
  public PageOfCases list(PartnershipId p, OpenTo to, CaseFilter filter, int number) {
    if (!canBe(filter)) {
      return new PageOfCases(List.of(), number, 0);
    }
    OpenCases open = new OpenCases(p, to);
    long total = total(p, open, filter);
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String asked = where(filter, values) + open.and("c.id", values);
    values.add(PageOfCases.SIZE);
    values.add((number - 1L) * PageOfCases.SIZE);
    String page = "select c.*" + asked + " order by c.id desc limit ? offset ?";
    return new PageOfCases(sql.query(page, SqlCases::row, values), number, total);
  }

  @Override
  public long countUpTo(PartnershipId p, OpenTo to, CaseFilter filter, long most) {
    if (!canBe(filter)) {
      return 0;
    }
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String asked = where(filter, values) + new OpenCases(p, to).and("c.id", values);
    values.add(most);
    return sql.query(
            "select count(*) from (select 1" + asked + " limit ?) m", row -> row.getLong(1), values)
        .get(0);
  }

  @Override
  public List<CaseRow> older(PartnershipId p, OpenTo to, CaseFilter filter, String id, int most) {
    if (!canBe(filter)) {
      return List.of();
    }
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String asked = where(filter, values) + new OpenCases(p, to).and("c.id", values);
    if (!id.isEmpty()) {
      values.add(id);
    }
    values.add(most);
    return sql.query(
        "select c.*"
            + asked
            + (id.isEmpty() ? "" : " and c.id < ?")
            + " order by c.id desc limit ?",
        SqlCases::row,
        values);
  }

  /**
   * Counts the matching cases. As in {@link DueQuery}, excluded cases are counted separately and
   * subtracted.
   */
  private long total(PartnershipId p, OpenCases open, CaseFilter filter) {
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String all = "select count(*)" + where(filter, values);
    String text;
    if (open.to().everyCase()) {
      values.add(p.value());
      String kept = "select count(*)" + where(filter, values);
      text = "select (" + all + ") - (" + kept + " and " + open.isKept("c.id", values) + ")";
    } else {
      text = all + open.and("c.id", values);
    }
    return sql.query(text, row -> row.getLong(1), values).get(0);
  }

  private static boolean canBe(CaseFilter filter) {
    return Stream.of(filter.status(), filter.kind(), filter.referenceStart())
        .flatMap(Optional::stream)
        .allMatch(Ascii::letters);
  }

  private static String where(CaseFilter filter, List<Object> values) {
    StringBuilder where = new StringBuilder(" from review_case c where c.partnership = ?");
    filter.status().ifPresent(status -> add(where, values, " and c.status = ?", status));
    filter.kind().ifPresent(kind -> add(where, values, " and c.kind = ?", kind));
    filter
        .referenceStart()
        .ifPresent(start -> add(where, values, " and c.reference like ?", literal(start) + "%"));
    return where.toString();
  }

  private static void add(StringBuilder where, List<Object> values, String test, String value) {
    where.append(test);
    values.add(value);
  }

  private static String literal(String start) {
    return start.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
  }

  static WhoItIsAbout about(@Nullable String kept) {
    return kept == null ? WhoItIsAbout.nobody() : WhoItIsAbout.read(kept);
  }

  static CaseRow row(ResultSet row) throws SQLException {
    return new CaseRow(
        row.getString("id"),
        row.getString("reference"),
        row.getTimestamp("opened_at").toInstant(),
        row.getString("kind"),
        row.getString("status"),
        Optional.ofNullable(row.getTimestamp("next_due_at")).map(Timestamp::toInstant),
        row.getTimestamp("updated_at").toInstant(),
        Octets.of(row.getBytes("tag")),
        row.getString("reckoned_by"),
        about(row.getString("about")));
  }
}
