package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.candour.application.common.store.Ids;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.AuditEntryRow;
import org.candour.proof.AuditTrailSnapshot;
import org.candour.proof.AuditValueRow;
import org.candour.proof.ByteString;
import org.candour.proof.JournalIdentity;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.StampedLeaf;
import org.candour.proof.VerificationKey;

/**
 * Reads one partnership's audit trail on one connection, in slices of a few thousand entries. The
 * transaction sees a consistent snapshot, so concurrent writes do not look like integrity
 * violations.
 */
public final class SqlAuditTrailSnapshot implements AuditTrailSnapshot {
  private static final int SLICE_SIZE = 3_000;
  static final String ENTRIES =
      "select subject, place, kind, format, happened_from, happened_day, recorded, person,"
          + " framework, calendar, content, previous_hash, hash from journal_entry"
          + " where partnership = ? and ";
  private static final String VALUES =
      "select subject, place, id, salt, content, erased_at from personal_value"
          + " where partnership = ? and ";

  private final Sql sql;
  private final PartnershipId partnershipId;
  private final List<Counted> journals;
  private int journalIndex;
  private long entriesRead;

  public SqlAuditTrailSnapshot(Sql sql, PartnershipId partnership) {
    this.sql = sql;
    this.partnershipId = partnership;
    this.journals = loadJournals();
  }

  /** A journal with its last sequence number. */
  private record Counted(JournalIdentity journal, long last) {}

  private List<Counted> loadJournals() {
    Map<String, String> bodies = new HashMap<>();
    sql.strings("select distinct body from meeting where partnership = ?", List.of(partnershipId))
        .forEach(body -> bodies.put(Ids.ofBody(body), body));
    return sql.query(
        "select s.id, s.kind, c.reference, coalesce(m.place, 0) from subject s"
            + " left join review_case c on c.partnership = s.partnership and c.id = s.id"
            + " left join (select subject, max(place) as place from journal_entry"
            + " where partnership = ? group by subject) m on m.subject = s.id"
            + " where s.partnership = ? order by s.id",
        row ->
            new Counted(
                new JournalIdentity(
                    row.getString(1),
                    row.getString(2),
                    Optional.ofNullable(row.getString(3)),
                    Optional.ofNullable(bodies.get(row.getString(1)))),
                row.getLong(4)),
        List.of(partnershipId, partnershipId));
  }

  @Override
  public String partnership() {
    return partnershipId.value();
  }

  @Override
  public List<VerificationKey> keys() {
    return new SqlTreeHeadRepository(sql).keys(partnershipId);
  }

  @Override
  public List<SignedTreeHead> heads(long after, int maximum) {
    return new SqlTreeHeadRepository(sql).after(partnershipId, after, maximum);
  }

  @Override
  public List<StampedLeaf> leaves(long from, long to) {
    return sql.query(
        "select l.*, h.made_at from head_leaf l join signed_head h"
            + " on h.partnership = l.partnership and h.counter = l.counter"
            + " where l.partnership = ? and l.counter between ? and ? order by l.counter",
        SqlTreeHeadRepository::stamped,
        List.of(partnershipId, from, to));
  }

  @Override
  public List<Text> texts() {
    List<Text> texts = new ArrayList<>();
    texts.addAll(
        sql.query(
            "select version, sha256, text from framework where partnership = ? order by version",
            row ->
                new Text(
                    MerkleLeaf.ofText(
                        MerkleLeaf.Kind.FRAMEWORK, row.getInt(1), ByteString.of(row.getBytes(2))),
                    ByteString.of(row.getBytes(3))),
            List.of(partnershipId)));
    texts.addAll(
        sql.query(
            "select version, body from calendar where partnership = ? order by version",
            row -> calendar(row.getInt(1), ByteString.of(row.getBytes(2))),
            List.of(partnershipId)));
    return texts;
  }

  /** Hashes a calendar on reading, because no hash is stored with it. */
  private static Text calendar(int version, ByteString body) {
    return new Text(MerkleLeaf.ofText(MerkleLeaf.Kind.CALENDAR, version, body.sha256()), body);
  }

  @Override
  public List<Part> next() {
    if (journalIndex == journals.size()) {
      return List.of();
    }
    return journals.get(journalIndex).last() > SLICE_SIZE
        ? slice(journals.get(journalIndex))
        : wholeJournals();
  }

  /** Reads the next slice of a long journal. */
  private List<Part> slice(Counted counted) {
    String id = counted.journal().id();
    long to = Math.min(entriesRead + SLICE_SIZE, counted.last());
    List<Object> range = List.of(partnershipId.value(), id, entriesRead + 1, to);
    String where = "subject = ? and place between ? and ?";
    List<AuditEntryRow> rows =
        sql.query(ENTRIES + where + " order by place", SqlAuditTrailSnapshot::row, range);
    List<AuditValueRow> values =
        sql.query(VALUES + where + " order by place, id", SqlAuditTrailSnapshot::value, range);
    Part part =
        new Part(counted.journal(), entriesRead == 0 ? leavesOf(id, id) : List.of(), rows, values);
    entriesRead = to;
    if (to == counted.last()) {
      entriesRead = 0;
      journalIndex++;
    }
    return List.of(part);
  }

  /** Reads as many whole journals as fit in one slice. */
  private List<Part> wholeJournals() {
    int from = journalIndex;
    long entries = 0;
    while (journalIndex < journals.size()
        && entries + journals.get(journalIndex).last() <= SLICE_SIZE) {
      entries += journals.get(journalIndex++).last();
    }
    String first = journals.get(from).journal().id();
    String last = journals.get(journalIndex - 1).journal().id();
    List<Object> range = List.of(partnershipId.value(), first, last);
    String where = "subject between ? and ? order by subject, place";
    Map<String, List<AuditEntryRow>> rows = new HashMap<>();
    sql.query(ENTRIES + where, SqlAuditTrailSnapshot::row, range)
        .forEach(r -> rows.computeIfAbsent(r.subject(), s -> new ArrayList<>()).add(r));
    Map<String, List<AuditValueRow>> values = new HashMap<>();
    sql.query(VALUES + where + ", id", SqlAuditTrailSnapshot::value, range)
        .forEach(v -> values.computeIfAbsent(v.subject(), s -> new ArrayList<>()).add(v));
    Map<String, List<StampedLeaf>> leaves = new HashMap<>();
    leavesOf(first, last)
        .forEach(l -> leaves.computeIfAbsent(l.leaf().id(), s -> new ArrayList<>()).add(l));
    return journals.subList(from, journalIndex).stream()
        .map(Counted::journal)
        .map(
            j ->
                new Part(
                    j,
                    leaves.getOrDefault(j.id(), List.of()),
                    rows.getOrDefault(j.id(), List.of()),
                    values.getOrDefault(j.id(), List.of())))
        .toList();
  }

  private List<StampedLeaf> leavesOf(String first, String last) {
    return sql.query(
        "select l.*, h.made_at from head_leaf l join signed_head h"
            + " on h.partnership = l.partnership and h.counter = l.counter"
            + " where l.partnership = ? and l.kind = 'journal' and l.id between ? and ?"
            + " order by l.id, l.counter",
        SqlTreeHeadRepository::stamped,
        List.of(partnershipId, first, last));
  }

  @Override
  public List<AuditEntryRow> allEntries(String subject) {
    return sql.query(
        ENTRIES + "subject = ? order by place",
        SqlAuditTrailSnapshot::row,
        List.of(partnershipId, subject));
  }

  private static AuditEntryRow row(ResultSet row) throws SQLException {
    Map<String, String> columns = new LinkedHashMap<>();
    LocalDate day = row.getObject("happened_day", LocalDate.class);
    columns.put("kind", row.getString("kind"));
    columns.put("person", row.getString("person"));
    columns.put("recorded", SqlTimestamps.read(row, "recorded").orElseThrow().toString());
    columns.put("framework", row.getString("framework"));
    columns.put("calendar", row.getString("calendar"));
    columns.put("happened_from", SqlTimestamps.read(row, "happened_from").orElseThrow().toString());
    columns.put("happened_day", day == null ? "" : day.toString());
    return new AuditEntryRow(
        row.getString("subject"),
        row.getLong("place"),
        row.getInt("format"),
        ByteString.of(row.getBytes("previous_hash")),
        ByteString.of(row.getBytes("hash")),
        Optional.of(ByteString.of(row.getBytes("content"))),
        columns);
  }

  private static AuditValueRow value(ResultSet row) throws SQLException {
    Timestamp erased = row.getTimestamp("erased_at");
    return new AuditValueRow(
        row.getString("subject"),
        row.getLong("place"),
        row.getString("id"),
        Optional.ofNullable(row.getBytes("salt")).map(ByteString::of),
        Optional.ofNullable(row.getBytes("content")).map(ByteString::of),
        Optional.ofNullable(erased).map(Timestamp::toInstant),
        false);
  }

  @Override
  public Appointed appointed() {
    return new SqlAppointmentAuditReader(sql, partnershipId).read();
  }

  @Override
  public Map<Integer, Long> lastNumbers() {
    return sql.queryMap(
        "select for_year, last_given from reference_counter where partnership = ?",
        row -> Map.entry(row.getInt(1), row.getLong(2)),
        List.of(partnershipId));
  }

  @Override
  public LongPredicate skippedNumbers(int year) {
    LongPredicate none = number -> false;
    if (!sql.hasTable("reference_gap")) {
      return none; // an earlier release's schema
    }
    return sql
        .<LongPredicate>query(
            "select last_skipped - skipped, last_skipped from reference_gap where partnership = ? and for_year = ?",
            row -> {
              long before = row.getLong(1);
              long last = row.getLong(2);
              return number -> number > before && number <= last;
            },
            List.of(partnershipId.value(), year))
        .stream()
        .reduce(none, LongPredicate::or);
  }

  @Override
  public Set<String> references() {
    boolean hasMatters = sql.hasColumn("review_case", "matter");
    return new TreeSet<>(
        sql.strings(
            "select reference from review_case where partnership = ?"
                + (hasMatters ? " and not matter" : ""),
            List.of(partnershipId)));
  }
}
