package org.candour.persistence;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessLogRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.RequestRepository;
import org.candour.application.common.store.StoredReply;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaReply;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.persistence.sql.Sql;
import org.jspecify.annotations.Nullable;

record JpaRequestRepository(JpaRowAccess rows, Sql sql) implements RequestRepository {
  private record RowKey(PartnershipId partnership, String id) {}

  /**
   * The keys of the access log rows that this node last wrote. It is only a hint that a row is
   * worth looking for, because the database refusing a repeated key costs far more than a query.
   */
  private static final Cache<RowKey, Boolean> LATELY_LOGGED =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(5_000).build();

  @Override
  public Optional<StoredReply> reply(
      PartnershipId partnership, PersonId person, String operation, String key) {
    Parameters named =
        Parameters.in(partnership)
            .and("person", person)
            .and("operation", operation)
            .and("key", key);
    return rows.list("reply", JpaReply.class, named).stream().map(JpaReply::row).findFirst();
  }

  @Override
  public void saveReply(
      PartnershipId partnership, PersonId person, String operation, String key, StoredReply reply) {
    rows.insert(new JpaReply(partnership, person, operation, key, reply));
  }

  @Override
  public List<RefusalRow> unchainedRefusals(PartnershipId partnership, int maximum, long newer) {
    return sql.query(
        "select person, refused_at, operation, subject, rule_ids from refusal where partnership = ?"
            + " order by id desc limit ? offset ?",
        JpaRequestRepository::refusal,
        List.of(partnership, maximum, newer));
  }

  @Override
  public long countUnchained(PartnershipId partnership) {
    return sql.number("select count(*) from refusal where partnership = ?", List.of(partnership));
  }

  /** Maps a refusal row. Rule ids are stored one per line. */
  private static RefusalRow refusal(ResultSet row) throws SQLException {
    return new RefusalRow(
        new PersonId(row.getString(1)),
        row.getTimestamp(2).toInstant(),
        row.getString(3),
        Optional.ofNullable(row.getString(4)),
        row.getString(5).lines().toList(),
        false);
  }

  @Override
  public void logReads(PartnershipId partnership, List<AccessLogRow> reads) {
    // A repeated key would have the rows inserted one by one.
    boolean mayRepeat =
        reads.size() > 1
            || reads.stream()
                .map(read -> new RowKey(partnership, read.id()))
                .anyMatch(key -> LATELY_LOGGED.asMap().putIfAbsent(key, true) != null);
    Set<String> logged = mayRepeat ? logged(partnership, reads) : Set.of();
    sql.insertNewRows(
        "reading (partnership, id, person, read_at, operation, subject, part, capacity, refused)",
        reads.stream()
            .filter(read -> !logged.contains(read.id()))
            .sorted(Comparator.comparing(AccessLogRow::id)) // the same lock order for every writer
            .map(
                read ->
                    Arrays.<@Nullable Object>asList(
                        partnership.value(),
                        read.id(),
                        read.person().value(),
                        SqlTimestamps.forStorage(read.at()),
                        read.kind().name(),
                        read.subject().orElse(null),
                        read.part(),
                        read.capacity(),
                        read.refused()))
            .toList());
  }

  private Set<String> logged(PartnershipId partnership, List<AccessLogRow> reads) {
    return Set.copyOf(
        sql.strings(
            "select id from reading force index (primary) where partnership = ? and id in ("
                + Sql.placeholders(reads)
                + ")",
            List.of(partnership, reads.stream().map(AccessLogRow::id).toList())));
  }

  @Override
  public List<AccessLogRow> reads(PartnershipId partnership, String subject, int number) {
    return sql.query(
        "select * from reading where partnership = ? and subject = ?"
            + " order by id desc limit ? offset ?",
        JpaRequestRepository::read,
        List.of(partnership, subject, PageOfCases.SIZE, (number - 1L) * PageOfCases.SIZE));
  }

  @Override
  public long countReads(PartnershipId partnership, String subject) {
    return sql.number(
        "select count(*) from reading where partnership = ? and subject = ?",
        List.of(partnership, subject));
  }

  private static AccessLogRow read(ResultSet row) throws SQLException {
    return new AccessLogRow(
        row.getString("id"),
        new PersonId(row.getString("person")),
        row.getTimestamp("read_at").toInstant(),
        readKind(row.getString("operation")),
        Optional.ofNullable(row.getString("subject")),
        row.getString("part"),
        row.getString("capacity"),
        row.getBoolean("refused"));
  }

  /**
   * Parses the operation column. Unknown values default to a case read, the only kind in older
   * rows.
   */
  private static ReadKind readKind(String operation) {
    return Arrays.stream(ReadKind.values())
        .filter(o -> o.name().equalsIgnoreCase(operation))
        .findFirst()
        .orElse(ReadKind.CASE);
  }
}
