package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.candour.application.common.store.JournalRepository;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC repository for journals. The primary key resolves concurrent appends: the second writer
 * of a sequence number gets a duplicate key error.
 */
public final class SqlJournalRepository implements JournalRepository {
  private static final String ENTRY_COLUMNS =
      "select s.kind as subject_kind, e.subject, e.place, e.kind, e.format, e.happened_from,"
          + " e.happened_day, e.recorded, e.person, e.framework, e.calendar, e.content,"
          + " e.previous_hash, e.hash";
  private static final String ENTRIES =
      ENTRY_COLUMNS
          + " from subject s join journal_entry e force index (primary)"
          + " on e.partnership = s.partnership and e.subject = s.id where s.partnership = ? and ";

  private static final String VALUES =
      "select subject, place, id, salt, content, erased_at from personal_value"
          + " where partnership = ? and ";

  static final String VALUES_BY_KEY = VALUES.replace(" where", " force index (primary) where");

  private final Sql sql;
  private final Set<List<String>> begun = new HashSet<>();

  /** The journal that was last read whole, by partnership and subject. */
  private Map<List<String>, List<StoredEntry>> lastRead = Map.of();

  public SqlJournalRepository(Sql sql) {
    this.sql = sql;
  }

  @Override
  public List<StoredEntry> of(PartnershipId partnership, String subject) {
    List<String> key = List.of(partnership.value(), subject);
    List<StoredEntry> entries =
        sql.query(ENTRIES + "s.id = ? order by e.place", SqlJournalRepository::entry, key);
    lastRead = Map.of(key, List.copyOf(entries));
    return entries;
  }

  @Override
  public List<StoredEntry> asLastRead(PartnershipId partnership, String subject) {
    List<StoredEntry> entries = lastRead.get(List.of(partnership.value(), subject));
    return entries == null ? of(partnership, subject) : entries;
  }

  @Override
  public List<StoredEntry> after(PartnershipId partnership, String subject, long sequence) {
    return sql.query(
        ENTRIES + "s.id = ? and e.place > ? order by e.place",
        SqlJournalRepository::entry,
        List.of(partnership, subject, sequence));
  }

  @Override
  public List<StoredEntry> newest(
      PartnershipId partnership, String subject, int maximum, long newer) {
    return sql.query(
        ENTRIES + "s.id = ? order by e.place desc limit ? offset ?",
        SqlJournalRepository::entry,
        List.of(partnership, subject, maximum, newer));
  }

  @Override
  public List<StoredEntry> ofAll(PartnershipId partnership, Collection<String> subjects) {
    return subjects.isEmpty()
        ? List.of()
        : sql.query(
            // starting from the subjects would sort the entries in a temporary table on disk
            ENTRY_COLUMNS
                + " from journal_entry e force index (primary) straight_join subject s"
                + " on s.partnership = e.partnership and s.id = e.subject where e.partnership = ? and e.subject in ("
                + Sql.placeholders(subjects)
                + ") order by e.subject, e.place",
            SqlJournalRepository::entry,
            List.of(partnership, subjects));
  }

  @Override
  public List<StoredEntry> ofKinds(
      PartnershipId partnership, Collection<String> subjects, Set<String> kinds) {

    return sql.query(
        ENTRIES
            + "e.kind in ("
            + Sql.placeholders(kinds)
            + ")"
            + (subjects.isEmpty() ? "" : " and s.id in (" + Sql.placeholders(subjects) + ")")
            + " order by e.subject, e.place",
        SqlJournalRepository::entry,
        List.of(partnership, kinds, subjects));
  }

  @Override
  public List<StoredValue> valuesOfAll(PartnershipId partnership, Collection<String> subjects) {
    return subjects.isEmpty()
        ? List.of()
        : sql.query(
            VALUES + "subject in (" + Sql.placeholders(subjects) + ") order by subject, place, id",
            SqlJournalRepository::value,
            List.of(partnership, subjects));
  }

  @Override
  public List<StoredEntry> casesAt(PartnershipId partnership, Map<String, Set<Long>> sequences) {
    return at(
        partnership,
        sequences,
        ENTRY_COLUMNS.replace("s.kind", "'case'")
            + " from journal_entry e force index (primary) where partnership = ? and ",
        SqlJournalRepository::entry);
  }

  @Override
  public List<StoredValue> valuesAt(PartnershipId partnership, Map<String, Set<Long>> sequences) {
    return at(partnership, sequences, VALUES_BY_KEY, SqlJournalRepository::value);
  }

  private <T> List<T> at(
      PartnershipId partnership,
      Map<String, Set<Long>> sequences,
      String select,
      Sql.RowMapper<T> mapper) {
    List<T> rows = new ArrayList<>();
    for (List<String> subjects : Sql.batches(List.copyOf(sequences.keySet()))) {
      List<Object> values = new ArrayList<>(List.of(partnership.value()));
      StringJoiner any = new StringJoiner(" or ", "(", ")");
      for (String subject : subjects) {
        Set<Long> places = Objects.requireNonNull(sequences.get(subject));
        any.add("subject = ? and place in (" + Sql.placeholders(places) + ")");
        values.add(subject);
        values.addAll(places);
      }
      rows.addAll(sql.query(select + any + " order by subject, place", mapper, values));
    }
    return rows;
  }

  @Override
  public Map<String, Long> valueSizes(PartnershipId partnership, Collection<String> subjects) {
    if (subjects.isEmpty()) {
      return Map.of();
    }
    return sql.queryMap(
        "select subject, sum(length(content)) from personal_value where partnership = ?"
            + " and subject in ("
            + Sql.placeholders(subjects)
            + ") group by subject",
        row -> Map.entry(row.getString(1), row.getLong(2)),
        List.of(partnership, subjects));
  }

  private static StoredEntry entry(ResultSet row) throws SQLException {
    return new StoredEntry(
        row.getString(2),
        row.getString(1),
        row.getLong(3),
        row.getString(4),
        row.getInt(5),
        SqlTimestamps.read(row, 6).orElseThrow(),
        Optional.ofNullable(row.getObject(7, LocalDate.class)),
        SqlTimestamps.read(row, 8).orElseThrow(),
        new PersonId(row.getString(9)),
        row.getInt(10),
        row.getInt(11),
        ByteString.of(row.getBytes(12)),
        ByteString.of(row.getBytes(13)),
        ByteString.of(row.getBytes(14)));
  }

  static StoredValue value(ResultSet row) throws SQLException {
    return new StoredValue(
        row.getString(3),
        row.getString(1),
        row.getLong(2),
        Optional.ofNullable(row.getBytes(4)).map(ByteString::of),
        Optional.ofNullable(row.getBytes(5)).map(ByteString::of),
        SqlTimestamps.read(row, 6));
  }

  @Override
  public void append(
      PartnershipId partnership, List<StoredEntry> entries, List<StoredValue> values) {
    lastRead = Map.of();
    StoredEntry first = entries.get(0);
    if (first.sequence() == 1) {
      begin(partnership, first.subject(), first.subjectKind());
    }
    sql.insert(
        "journal_entry (partnership, subject, place, kind, format, happened_from, happened_day,"
            + " recorded, person, framework, calendar, content, previous_hash, hash)",
        entries.stream().map(entry -> columns(partnership, entry)).toList());
    sql.insert(
        "personal_value (partnership, subject, place, id, salt, content, erased_at)",
        values.stream().map(value -> columns(partnership, value)).toList());
  }

  private static List<@Nullable Object> columns(PartnershipId partnership, StoredEntry entry) {
    return Arrays.asList(
        partnership.value(),
        entry.subject(),
        entry.sequence(),
        entry.kind(),
        entry.format(),
        SqlTimestamps.forStorage(entry.happenedFrom()),
        entry.happenedDay().orElse(null),
        SqlTimestamps.forStorage(entry.recorded()),
        entry.person().value(),
        entry.framework(),
        entry.calendar(),
        entry.content().array(),
        entry.previous().array(),
        entry.hash().array());
  }

  private static List<@Nullable Object> columns(PartnershipId partnership, StoredValue value) {
    return Arrays.asList(
        partnership.value(),
        value.subject(),
        value.sequence(),
        value.id(),
        value.salt().map(ByteString::array).orElse(null),
        value.content().map(ByteString::array).orElse(null),
        value.erasedAt().map(SqlTimestamps::forStorage).orElse(null));
  }

  /** Creates the journal's subject row unless it already exists. */
  @Override
  public void begin(PartnershipId partnership, String subject, String kind) {
    if (begun.add(List.of(partnership.value(), subject))) {
      sql.insertNew(
          "insert into subject (partnership, id, kind) values (?, ?, ?)",
          partnership,
          subject,
          kind);
    }
  }

  @Override
  public List<StoredValue> values(PartnershipId partnership, String subject) {
    return sql.query(
        VALUES + "subject = ? order by place, id",
        SqlJournalRepository::value,
        List.of(partnership, subject));
  }

  @Override
  public boolean erase(PartnershipId partnership, String subject, String value, Instant at) {
    return sql.changes(
        "update personal_value set salt = null, content = null, erased_at = ?"
            + " where partnership = ? and subject = ? and id = ? and erased_at is null",
        SqlTimestamps.forStorage(at),
        partnership,
        subject,
        value);
  }

  @Override
  public int eraseCopies(PartnershipId partnership, String subject) {
    return new ErasureTargets(sql).deleteCopies(partnership, subject);
  }
}
