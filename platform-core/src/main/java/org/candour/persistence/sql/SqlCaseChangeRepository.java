package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.store.AccessScope;
import org.candour.application.store.CaseChangeRepository;
import org.candour.application.store.CaseRow;
import org.candour.application.store.ChangedCases;
import org.candour.application.store.webhooks.WebhookRepository;
import org.candour.application.store.webhooks.WebhookRow;
import org.candour.application.store.webhooks.WebhookRow.Earlier;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for the case change feed and for webhook subscriptions. */
public record SqlCaseChangeRepository(Sql sql) implements CaseChangeRepository, WebhookRepository {
  private static final int BATCH_SIZE = 500;

  /**
   * Assigns change numbers to a batch of changed cases. A case locked by a writer is skipped, since
   * that write marks it as changed again.
   */
  @Override
  public boolean assignNumbers(PartnershipId partnership) {
    List<String> waiting =
        sql.query(
            "select id from review_case where partnership = ? and changed is null order by id"
                + " limit ? for update skip locked",
            row -> row.getString(1),
            List.of(partnership.value(), BATCH_SIZE));
    if (waiting.isEmpty()) {
      return false;
    }
    // the counter row stays locked until commit, so numbers become visible in order
    sql.update(
        "insert into change_counter (partnership, last_given, began) values (?, ?, '')"
            + " on duplicate key update last_given = last_given + ?",
        partnership.value(),
        waiting.size(),
        waiting.size());
    long last =
        sql.query(
                "select last_given from change_counter where partnership = ? for update",
                row -> row.getLong(1),
                List.of(partnership.value()))
            .get(0);
    List<Object> values = new ArrayList<>(List.of(last - waiting.size()));
    values.addAll(waiting);
    values.add(partnership.value());
    values.addAll(waiting);
    String ids = Sql.placeholders(waiting);
    sql.update(
        "update review_case set changed = ? + field(id, "
            + ids
            + ") where partnership = ? and id in ("
            + ids
            + ")",
        values.toArray());
    return waiting.size() == BATCH_SIZE;
  }

  @Override
  public ChangedCases newest(PartnershipId partnership) {
    return sql
        .query(
            "select last_given, began from change_counter where partnership = ?",
            row -> new ChangedCases(List.of(), row.getLong(1), false, row.getString(2)),
            List.of(partnership.value()))
        .stream()
        .findFirst()
        .orElse(new ChangedCases(List.of(), 0, false, ""));
  }

  private record Numbered(CaseRow row, long number) {}

  @Override
  public ChangedCases since(PartnershipId partnership, AccessScope to, long number, int most) {
    ChangedCases newest = newest(partnership);
    List<Object> values = new ArrayList<>(List.of(partnership.value(), number));
    String open = new CaseAccessSql(partnership, to).and("c.id", values);
    values.add(most + 1);
    List<Numbered> found =
        sql.query(
            "select c.* from review_case c where c.partnership = ? and c.changed > ?"
                + open
                + " order by c.changed limit ?",
            row -> new Numbered(SqlCaseRepository.row(row), row.getLong("changed")),
            values);
    boolean more = found.size() > most;
    List<Numbered> shown = more ? found.subList(0, most) : found;
    return new ChangedCases(
        shown.stream().map(Numbered::row).toList(),
        more ? shown.get(most - 1).number() : newest.upTo(),
        more,
        newest.began());
  }

  @Override
  public void restart(PartnershipId partnership, String began) {
    sql.update(
        "update change_counter set began = ? where partnership = ?", began, partnership.value());
  }

  @Override
  public List<WebhookRow> all(PartnershipId partnership) {
    return sql.query(
        "select * from callback where partnership = ? and ended_at is null order by id",
        SqlCaseChangeRepository::callback,
        List.of(partnership.value()));
  }

  @Override
  public void put(PartnershipId partnership, WebhookRow row) {
    sql.insert(
        "callback (partnership, id, person, server, kinds, address, secret, earlier,"
            + " earlier_until, set_at, ended_at)",
        List.of(
            Arrays.asList(
                partnership.value(),
                row.id(),
                row.person().value(),
                row.server(),
                String.join(" ", new TreeSet<>(row.kinds())),
                row.address().array(),
                row.secret().array(),
                row.earlier().map(earlier -> earlier.secret().array()).orElse(null),
                row.earlier()
                    .map(earlier -> SqlTimestamps.forStorage(earlier.until()))
                    .orElse(null),
                SqlTimestamps.forStorage(row.setAt()),
                row.ended().map(SqlTimestamps::forStorage).orElse(null))),
        " on duplicate key update secret = values(secret), earlier = values(earlier),"
            + " earlier_until = values(earlier_until), ended_at = values(ended_at)");
  }

  private static WebhookRow callback(ResultSet row) throws SQLException {
    byte[] earlier = row.getBytes("earlier");
    return new WebhookRow(
        row.getString("id"),
        new PersonId(row.getString("person")),
        row.getString("server"),
        Set.of(row.getString("kinds").split(" ", -1)),
        ByteString.of(row.getBytes("address")),
        ByteString.of(row.getBytes("secret")),
        earlier == null
            ? Optional.empty()
            : Optional.of(
                new Earlier(ByteString.of(earlier), row.getTimestamp("earlier_until").toInstant())),
        row.getTimestamp("set_at").toInstant(),
        Optional.empty());
  }
}
