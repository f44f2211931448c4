package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.casework.store.mail.Outbox;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.mail.OutboxRow.State;
import org.candour.persistence.row.Ascii;
import org.candour.persistence.row.ColumnTimes;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** The JDBC outbox. Workers use SKIP LOCKED so that they do not wait for each other's rows. */
public record SqlOutbox(Sql sql) implements Outbox {
  private static final String WAITING = "partnership = ? and state = 'waiting' and mail ";
  private static final String FREE = " and (claimed_until is null or claimed_until <= ?)";
  private static final String TO_PEOPLE = " and callback = ''";
  private static final String TO_PROGRAMS = " and callback <> ''";

  @Override
  public void put(PartnershipId p, List<OutboxRow> rows) {
    sql.insert(
        "outbox (partnership, id, person, kind, subject, about, occurrence, put_at, mail, tries,"
            + " next_at, state, why, callback)",
        rows.stream()
            .map(
                row ->
                    List.of(
                        p.value(),
                        row.id(),
                        row.person().value(),
                        row.kind(),
                        row.subject(),
                        row.about(),
                        row.occurrence(),
                        ColumnTimes.kept(row.putAt()),
                        row.mail(),
                        row.tries(),
                        ColumnTimes.kept(row.nextAt()),
                        word(row.state()),
                        row.why(),
                        row.callback()))
            .toList(),
        " on duplicate key update id = id"); // a duplicate notification is ignored
  }

  @Override
  public List<OutboxRow> take(PartnershipId p, Ready ready, Instant until) {
    List<OutboxRow> its = begun(p, ready.now(), TO_PEOPLE);
    return claimed(p, its.isEmpty() ? together(p, ready) : its, until);
  }

  @Override
  public Optional<OutboxRow> takeForProgram(PartnershipId p, Instant now, Instant until) {
    return claimed(p, begun(p, now, TO_PROGRAMS), until).stream().findFirst();
  }

  private List<OutboxRow> claimed(PartnershipId p, List<OutboxRow> its, Instant until) {
    if (!its.isEmpty()) {
      List<Object> values = new ArrayList<>();
      values.add(its.get(0).mail());
      values.add(ColumnTimes.kept(until));
      sql.update(
          "update outbox set mail = ?, claimed_until = ?, tries = tries + 1 where " + in(its),
          all(values, p, its.stream().map(OutboxRow::id).toList()));
    }
    return its;
  }

  /**
   * Finds a message that has already been assembled. The search takes no locks; only the chosen
   * message is locked.
   */
  private List<OutboxRow> begun(PartnershipId p, Instant at, String whom) {
    Timestamp now = ColumnTimes.compared(at);
    List<String> mails =
        sql.query(
            "select distinct mail from outbox where "
                + WAITING
                + "<> '' and next_at <= ?"
                + FREE
                + whom
                + " order by mail limit 20",
            row -> row.getString(1),
            List.of(p.value(), now, now));
    for (String mail : mails) {
      // a message has the id of its first row, which only one worker at a time can lock
      boolean ours =
          !sql.query(
                  "select id from outbox where partnership = ? and id = ? for update skip locked",
                  row -> row.getString(1),
                  List.of(p.value(), mail))
              .isEmpty();
      List<OutboxRow> its = ours ? free(p, mail, at) : List.of();
      if (!its.isEmpty()) {
        return tried(its, mail);
      }
    }
    return List.of();
  }

  /**
   * Re-reads and locks the message's rows, since another worker may have sent it after the search.
   */
  private List<OutboxRow> free(PartnershipId p, String mail, Instant now) {
    return sql
        .query(
            "select * from outbox where " + WAITING + "= ?" + FREE + " order by id for update",
            SqlOutbox::row,
            List.of(p.value(), mail, ColumnTimes.compared(now)))
        .stream()
        .filter(row -> !row.nextAt().isAfter(now))
        .toList();
  }

  @Override
  public List<OutboxRow> of(PartnershipId p, String mail) {
    return sql.query(
        "select * from outbox where " + WAITING + "= ? order by id for update",
        SqlOutbox::row,
        List.of(p.value(), mail));
  }

  /** Batches one user's pending rows into a message that takes the id of the first. */
  private List<OutboxRow> together(PartnershipId p, Ready ready) {
    return sql
        .query(
            "select o.person from outbox o join person w on w.partnership = o.partnership and"
                + " w.person = o.person where o.partnership = ? and o.state = 'waiting' and o.mail"
                + " = '' group by o.person, w.daily having (w.daily = 0 and (max(o.put_at) <= ? or"
                + " min(o.put_at) <= ?)) or (w.daily = 1 and min(o.put_at) <= ?) order by"
                + " min(o.put_at), min(o.id) limit 1",
            row -> row.getString(1),
            List.of(
                p.value(),
                ColumnTimes.compared(ready.quiet()),
                ColumnTimes.compared(ready.longest()),
                ColumnTimes.compared(ready.daily())))
        .stream()
        .findFirst()
        .map(
            person ->
                sql.query(
                    "select * from outbox where "
                        + WAITING
                        + "= '' and person = ? order by id for update skip locked",
                    SqlOutbox::row,
                    List.of(p.value(), person)))
        .filter(found -> !found.isEmpty())
        .map(found -> tried(found, found.get(0).id()))
        .orElse(List.of());
  }

  private static List<OutboxRow> tried(List<OutboxRow> rows, String mail) {
    return rows.stream().map(row -> row.tried(mail)).toList();
  }

  @Override
  public void end(PartnershipId p, List<String> ids, State how, String why, Instant at) {
    if (!ids.isEmpty()) {
      sql.update(
          "update outbox set state = ?, why = ?, ended_at = ?, claimed_until = null where "
              + in(ids),
          all(List.of(word(how), why, ColumnTimes.kept(at)), p, ids));
    }
  }

  @Override
  public void hold(PartnershipId p, String why, Instant at) {
    sql.update(
        "update outbox set state = 'failed', why = ?, ended_at = ?, claimed_until = null,"
            + " mail = if(mail = '', id, mail) where partnership = ? and state = 'waiting'",
        why,
        ColumnTimes.kept(at),
        p.value());
  }

  @Override
  public void later(PartnershipId p, String mail, String why, Instant from) {
    sql.update(
        "update outbox set why = ?, next_at = ?, claimed_until = null where " + WAITING + "= ?",
        why,
        ColumnTimes.kept(from),
        p.value(),
        mail);
  }

  @Override
  public void pause(PartnershipId p, String callback, Instant until) {
    sql.update(
        "update outbox set next_at = ? where partnership = ? and state = 'waiting'"
            + " and callback = ? and next_at < ?",
        ColumnTimes.kept(until),
        p.value(),
        callback,
        ColumnTimes.kept(until));
  }

  @Override
  public List<OutboxRow> notSent(PartnershipId p, int most) {
    return notSent(p, TO_PEOPLE, most);
  }

  @Override
  public List<OutboxRow> notToldPrograms(PartnershipId p, int most) {
    return notSent(p, TO_PROGRAMS, most);
  }

  private List<OutboxRow> notSent(PartnershipId p, String whom, int most) {
    return sql.query(
        "select * from outbox where partnership = ? and state in ('waiting', 'failed')"
            + " and why <> ''"
            + whom
            + " order by put_at desc, id limit ?",
        SqlOutbox::row,
        List.of(p.value(), most));
  }

  @Override
  public boolean again(PartnershipId p, String mail, Instant now) {
    return Ascii.all(mail)
        && sql.update(
                "update outbox set state = 'waiting', why = '', tries = 0, next_at = ?, put_at = ?,"
                    + " ended_at = null where partnership = ? and state = 'failed' and mail = ?",
                ColumnTimes.kept(now),
                ColumnTimes.kept(now),
                p.value(),
                mail)
            > 0;
  }

  @Override
  public List<OutboxRow> sent(PartnershipId p, String subject) {
    return sql.query(
        "select * from outbox where partnership = ? and subject = ? and state = ?"
            + TO_PEOPLE
            + " order by id",
        SqlOutbox::row,
        List.of(p.value(), subject, word(State.SENT)));
  }

  @Override
  public List<OutboxRow> ofKind(PartnershipId p, String kind, String without) {
    return sql.query(
        "select * from outbox where partnership = ? and kind = ? and why <> ? order by id",
        SqlOutbox::row,
        List.of(p.value(), kind, without));
  }

  @Override
  public int forget(PartnershipId p, Instant before, String but, int most) {
    return sql.update(
        "delete from outbox where partnership = ? and put_at < ? and (state = 'dropped' or (state ="
            + " 'sent' and kind <> ?)) order by put_at, id limit ?",
        p.value(),
        ColumnTimes.compared(before),
        but,
        most);
  }

  @Override
  public List<OutboxRow> since(PartnershipId p, Instant since) {
    return sql.query(
        "select * from outbox where partnership = ? and put_at >= ?" + TO_PEOPLE,
        SqlOutbox::row,
        List.of(p.value(), ColumnTimes.compared(since)));
  }

  @Override
  public boolean daily(PartnershipId p, PersonId person) {
    return sql.query(
            "select daily from person where partnership = ? and person = ?",
            row -> row.getBoolean(1),
            List.of(p.value(), person.value()))
        .contains(true);
  }

  @Override
  public void choose(PartnershipId p, PersonId person, boolean daily) {
    sql.update(
        "update person set daily = ? where partnership = ? and person = ?",
        daily,
        p.value(),
        person.value());
  }

  private static String in(List<?> rows) {
    return "partnership = ? and id in (" + Sql.placeholders(rows) + ")";
  }

  private static Object[] all(List<Object> first, PartnershipId p, List<String> ids) {
    List<Object> all = new ArrayList<>(first);
    all.add(p.value());
    all.addAll(ids);
    return all.toArray();
  }

  private static String word(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static OutboxRow row(ResultSet row) throws SQLException {
    return new OutboxRow(
        row.getString("id"),
        new PersonId(row.getString("person")),
        row.getString("kind"),
        row.getString("subject"),
        row.getString("about"),
        row.getString("occurrence"),
        row.getTimestamp("put_at").toInstant(),
        row.getString("mail"),
        row.getInt("tries"),
        State.valueOf(row.getString("state").toUpperCase(Locale.ROOT)),
        row.getString("why"),
        row.getTimestamp("next_at").toInstant(),
        Optional.ofNullable(row.getTimestamp("ended_at")).map(Timestamp::toInstant),
        row.getString("callback"));
  }
}
