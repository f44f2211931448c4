package org.candour.persistence.sql;

import static org.candour.persistence.sql.Sql.code;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.messaging.mail.OutboxRow.State;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC outbox. Workers use SKIP LOCKED so that they do not wait for each other's rows. */
public record SqlOutboxRepository(Sql sql) implements OutboxRepository {
  private static final String WAITING = "partnership = ? and state = 'waiting' and mail ";
  private static final String UNCLAIMED = " and (claimed_until is null or claimed_until <= ?)";
  private static final String EMAILS_ONLY = " and callback = ''";
  private static final String WEBHOOKS_ONLY = " and callback <> ''";

  @Override
  public void put(PartnershipId partnership, List<OutboxRow> rows) {
    sql.insert(
        "outbox (partnership, id, person, kind, subject, about, occurrence, put_at, mail, tries,"
            + " next_at, state, why, callback, sender)",
        rows.stream().map(row -> columns(partnership, row)).toList(),
        " on duplicate key update id = id"); // a duplicate notification is ignored
  }

  private static List<?> columns(PartnershipId partnership, OutboxRow row) {
    return List.of(
        partnership.value(),
        row.id(),
        row.person().value(),
        row.kind(),
        row.subject(),
        row.about(),
        row.occurrence(),
        SqlTimestamps.forStorage(row.queuedAt()),
        row.mail(),
        row.attempts(),
        SqlTimestamps.forStorage(row.nextAt()),
        code(row.state()),
        row.failureCode(),
        row.webhookId(),
        row.sender().map(PersonId::value).orElse(""));
  }

  @Override
  public List<OutboxRow> claimMail(PartnershipId partnership, Ready ready, Instant until) {
    List<OutboxRow> messageRows = findAssembled(partnership, ready.now(), EMAILS_ONLY);
    return claim(
        partnership, messageRows.isEmpty() ? assembleNext(partnership, ready) : messageRows, until);
  }

  @Override
  public Optional<OutboxRow> claimWebhookDelivery(
      PartnershipId partnership, Instant now, Instant until) {
    return claim(partnership, findAssembled(partnership, now, WEBHOOKS_ONLY), until).stream()
        .findFirst();
  }

  private List<OutboxRow> claim(
      PartnershipId partnership, List<OutboxRow> messageRows, Instant until) {
    if (!messageRows.isEmpty()) {

      sql.update(
          "update outbox set mail = ?, claimed_until = ?, tries = tries + 1 where "
              + in(messageRows),
          messageRows.get(0).mail(),
          SqlTimestamps.forStorage(until),
          partnership,
          messageRows.stream().map(OutboxRow::id).toList());
    }
    return messageRows;
  }

  /**
   * Finds a message that has already been assembled. The search takes no locks; only the chosen
   * message is locked.
   */
  private List<OutboxRow> findAssembled(
      PartnershipId partnership, Instant at, String channelCondition) {
    Timestamp now = SqlTimestamps.forComparison(at);
    List<String> mails =
        sql.strings(
            "select distinct mail from outbox where "
                + WAITING
                + "<> '' and next_at <= ?"
                + UNCLAIMED
                + channelCondition
                + " order by mail limit 20",
            List.of(partnership, now, now));
    for (String mail : mails) {
      // a message has the id of its first row, which only one worker at a time can lock
      boolean locked =
          sql.exists(
              "select id from outbox where partnership = ? and id = ? for update skip locked",
              List.of(partnership, mail));
      List<OutboxRow> messageRows = locked ? lockUnclaimed(partnership, mail, at) : List.of();
      if (!messageRows.isEmpty()) {
        return markAttempted(messageRows, mail);
      }
    }
    return List.of();
  }

  /**
   * Re-reads and locks the message's rows, since another worker may have sent it after the search.
   */
  private List<OutboxRow> lockUnclaimed(PartnershipId partnership, String mail, Instant now) {
    return sql
        .query(
            "select outbox.*, sender from outbox force index (outbox_state) where "
                + WAITING
                + "= ?"
                + UNCLAIMED
                + " order by id for update",
            SqlOutboxRepository::row,
            List.of(partnership, mail, SqlTimestamps.forComparison(now)))
        .stream()
        .filter(row -> !row.nextAt().isAfter(now))
        .toList();
  }

  @Override
  public List<OutboxRow> of(PartnershipId partnership, String mail) {
    return sql.query(
        "select outbox.*, sender from outbox where " + WAITING + "= ? order by id for update",
        SqlOutboxRepository::row,
        List.of(partnership, mail));
  }

  /** Batches one user's pending rows into a message that takes the id of the first. */
  private List<OutboxRow> assembleNext(PartnershipId partnership, Ready ready) {
    List<String> next =
        sql.strings(
            "select o.person from outbox o join person w on w.partnership = o.partnership and"
                + " w.person = o.person where o.partnership = ? and o.state = 'waiting' and o.mail"
                + " = '' group by o.person, w.daily having (w.daily = 0 and (max(o.put_at) <= ? or"
                + " min(o.put_at) <= ?)) or (w.daily = 1 and min(o.put_at) <= ?) order by"
                + " min(o.put_at), min(o.id) limit 1",
            List.of(
                partnership,
                SqlTimestamps.forComparison(ready.quiet()),
                SqlTimestamps.forComparison(ready.longest()),
                SqlTimestamps.forComparison(ready.daily())));
    if (next.isEmpty()) {
      return List.of();
    }
    List<OutboxRow> waiting =
        sql.query(
            "select outbox.*, sender from outbox where "
                + WAITING
                + "= '' and person = ? order by id for update skip locked",
            SqlOutboxRepository::row,
            List.of(partnership, next.get(0)));
    return waiting.isEmpty() ? List.of() : markAttempted(waiting, waiting.get(0).id());
  }

  private static List<OutboxRow> markAttempted(List<OutboxRow> rows, String mail) {
    return rows.stream().map(row -> row.withAttempt(mail)).toList();
  }

  @Override
  public void end(PartnershipId partnership, List<String> ids, State how, String why, Instant at) {
    if (!ids.isEmpty()) {
      sql.update(
          "update outbox set state = ?, why = ?, ended_at = ?, claimed_until = null where "
              + in(ids),
          code(how),
          why,
          SqlTimestamps.forStorage(at),
          partnership,
          ids);
    }
  }

  @Override
  public void endMessage(
      PartnershipId partnership, String mail, State how, String why, Instant at) {
    sql.update(
        "update outbox force index (outbox_state) set state = ?, why = ?, ended_at = ?, claimed_until = null where "
            + WAITING
            + "= ?",
        code(how),
        why,
        SqlTimestamps.forStorage(at),
        partnership,
        mail);
  }

  @Override
  public void hold(PartnershipId partnership, String why, Instant at) {
    sql.update(
        "update outbox set state = 'failed', why = ?, ended_at = ?, claimed_until = null,"
            + " mail = if(mail = '', id, mail) where partnership = ? and state = 'waiting'",
        why,
        SqlTimestamps.forStorage(at),
        partnership);
  }

  @Override
  public void retryLater(PartnershipId partnership, String mail, String why, Instant from) {
    sql.update(
        "update outbox set why = ?, next_at = ?, claimed_until = null where " + WAITING + "= ?",
        why,
        SqlTimestamps.forStorage(from),
        partnership,
        mail);
  }

  @Override
  public void pause(PartnershipId partnership, String callback, Instant until) {
    sql.update(
        "update outbox set next_at = ? where partnership = ? and state = 'waiting'"
            + " and callback = ? and next_at < ?",
        SqlTimestamps.forStorage(until),
        partnership,
        callback,
        SqlTimestamps.forStorage(until));
  }

  @Override
  public List<OutboxRow> notSent(PartnershipId partnership, int maximum) {
    return notSent(partnership, EMAILS_ONLY, maximum);
  }

  @Override
  public List<OutboxRow> undeliveredWebhooks(PartnershipId partnership, int maximum) {
    return notSent(partnership, WEBHOOKS_ONLY, maximum);
  }

  private List<OutboxRow> notSent(PartnershipId partnership, String channelCondition, int maximum) {
    return sql.query(
        "select outbox.*, sender from outbox where partnership = ? and state in ('waiting', 'failed')"
            + " and why <> ''"
            + channelCondition
            + " order by put_at desc, id limit ?",
        SqlOutboxRepository::row,
        List.of(partnership, maximum));
  }

  @Override
  public boolean requeue(PartnershipId partnership, String mail, Instant now) {
    return AsciiKeys.allValid(mail)
        && sql.changes(
            "update outbox set state = 'waiting', why = '', tries = 0, next_at = ?, put_at = ?,"
                + " ended_at = null where partnership = ? and state = 'failed' and mail = ?",
            SqlTimestamps.forStorage(now),
            SqlTimestamps.forStorage(now),
            partnership,
            mail);
  }

  @Override
  public List<OutboxRow> about(
      PartnershipId partnership, String kind, String subject, String about) {
    return sql.query(
        "select outbox.*, sender from outbox where partnership = ? and subject = ? and kind = ? and about = ?"
            + EMAILS_ONLY
            + " order by id",
        SqlOutboxRepository::row,
        List.of(partnership, subject, kind, about));
  }

  @Override
  public List<OutboxRow> sent(PartnershipId partnership, String subject) {
    return sql.query(
        "select outbox.*, sender from outbox where partnership = ? and subject = ? and state = ?"
            + EMAILS_ONLY
            + " order by id",
        SqlOutboxRepository::row,
        List.of(partnership, subject, code(State.SENT)));
  }

  @Override
  public List<OutboxRow> ofKind(PartnershipId partnership, String kind, String without) {
    return sql.query(
        "select outbox.*, sender from outbox where partnership = ? and kind = ? and why <> ? order by id",
        SqlOutboxRepository::row,
        List.of(partnership, kind, without));
  }

  @Override
  public int purge(PartnershipId partnership, Instant before, String but, int maximum) {
    return sql.update(
        "delete from outbox where partnership = ? and put_at < ? and (state = 'dropped' or (state ="
            + " 'sent' and kind <> ?)) and not exists (select 1 from meeting m"
            + " where m.partnership = outbox.partnership and m.starts_at >= ?"
            + " and outbox.about = concat(m.body, '/', m.meeting)) order by put_at, id limit ?",
        partnership,
        SqlTimestamps.forComparison(before),
        but,
        SqlTimestamps.forComparison(before),
        maximum);
  }

  @Override
  public List<OutboxRow> since(PartnershipId partnership, Instant since) {
    return sql.query(
        "select outbox.*, sender from outbox where partnership = ? and put_at >= ?" + EMAILS_ONLY,
        SqlOutboxRepository::row,
        List.of(partnership, SqlTimestamps.forComparison(since)));
  }

  @Override
  public boolean hasDailyDigest(PartnershipId partnership, PersonId person) {
    return sql.query(
            "select daily from person where partnership = ? and person = ?",
            row -> row.getBoolean(1),
            List.of(partnership, person))
        .contains(true);
  }

  @Override
  public void setDailyDigest(PartnershipId partnership, PersonId person, boolean daily) {
    sql.update(
        "update person set daily = ? where partnership = ? and person = ?",
        daily,
        partnership,
        person);
  }

  private static String in(List<?> rows) {
    return "partnership = ? and id in (" + Sql.placeholders(rows) + ")";
  }

  private static OutboxRow row(ResultSet row) throws SQLException {
    return new OutboxRow(
        row.getString("id"),
        new PersonId(row.getString("person")),
        row.getString("kind"),
        row.getString("subject"),
        row.getString("about"),
        row.getString("occurrence"),
        SqlTimestamps.read(row, "put_at").orElseThrow(),
        row.getString("mail"),
        row.getInt("tries"),
        Sql.constant(State.class, row.getString("state")),
        row.getString("why"),
        SqlTimestamps.read(row, "next_at").orElseThrow(),
        SqlTimestamps.read(row, "ended_at"),
        row.getString("callback"),
        Optional.of(row.getString("sender")).filter(id -> !id.isEmpty()).map(PersonId::new));
  }
}
