package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.store.admin.ClosingRow;
import org.candour.application.store.admin.InvitationRow;
import org.candour.application.store.admin.PersonLinkRow;
import org.candour.application.store.admin.ProvisioningRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

public record SqlProvisioningRepository(Sql sql) implements ProvisioningRepository {

  @Override
  public void saveTemplate(PartnershipId partnership, String template) {
    sql.update(
        "insert into begun_with (partnership, template) values (?, ?)",
        partnership.value(),
        template);
  }

  @Override
  public Optional<String> template(PartnershipId partnership) {
    return sql
        .query(
            "select template from begun_with where partnership = ?",
            row -> row.getString(1),
            List.of(partnership.value()))
        .stream()
        .findFirst();
  }

  @Override
  public void invite(PartnershipId partnership, InvitationRow invitationRow) {
    int replaced =
        sql.update(
            "update invitation set secret = ?, name = ?, agency = ?, post = ?, made_at = ?,"
                + " valid_until = ?, taken_at = null where partnership = ? and invited = ''",
            invitationRow.secret().array(),
            invitationRow.name(),
            invitationRow.agency(),
            invitationRow.post(),
            SqlTimestamps.forStorage(invitationRow.made()),
            SqlTimestamps.forStorage(invitationRow.until()),
            partnership.value());
    if (replaced == 0) {
      sql.update(
          "insert into invitation (partnership, secret, name, agency, post, made_at, valid_until)"
              + " values (?, ?, ?, ?, ?, ?, ?)",
          partnership.value(),
          invitationRow.secret().array(),
          invitationRow.name(),
          invitationRow.agency(),
          invitationRow.post(),
          SqlTimestamps.forStorage(invitationRow.made()),
          SqlTimestamps.forStorage(invitationRow.until()));
    }
  }

  @Override
  public Optional<InvitationRow> invitation(PartnershipId partnership) {
    return sql
        .query(
            "select * from invitation where partnership = ? and invited = ''",
            SqlProvisioningRepository::invitation,
            List.of(partnership.value()))
        .stream()
        .findFirst();
  }

  @Override
  public void invite(PartnershipId partnership, PersonLinkRow link) {
    sql.update(
        "insert into invitation (partnership, secret, name, agency, post, made_at, valid_until,"
            + " invited, place) values (?, ?, '', '', '', ?, ?, ?, ?)",
        partnership.value(),
        link.secret().array(),
        SqlTimestamps.forStorage(link.made()),
        SqlTimestamps.forStorage(link.until()),
        link.person().value(),
        link.place());
  }

  @Override
  public Optional<PersonLinkRow> link(PartnershipId partnership, ByteString secret) {
    return sql
        .query(
            "select * from invitation where partnership = ? and secret = ? and invited <> ''",
            row ->
                new PersonLinkRow(
                    secret,
                    new PersonId(row.getString("invited")),
                    row.getLong("place"),
                    row.getTimestamp("made_at").toInstant(),
                    row.getTimestamp("valid_until").toInstant()),
            List.of(partnership.value(), secret.array()))
        .stream()
        .findFirst();
  }

  @Override
  public void recordReuseAttempt(PartnershipId partnership, ByteString secret, Instant at) {
    sql.update(
        "update invitation set tried_at = ? where partnership = ? and secret = ?",
        SqlTimestamps.forStorage(at),
        partnership.value(),
        secret.array());
  }

  @Override
  public Map<PersonId, Instant> reuseAttempts(PartnershipId partnership) {
    Map<PersonId, Instant> all = new HashMap<>();
    sql.query(
        "select invited, max(tried_at) from invitation where partnership = ? and tried_at is not"
            + " null group by invited",
        row -> all.put(new PersonId(row.getString(1)), row.getTimestamp(2).toInstant()),
        List.of(partnership.value()));
    return all;
  }

  private static InvitationRow invitation(ResultSet row) throws SQLException {
    return new InvitationRow(
        ByteString.of(row.getBytes("secret")),
        row.getString("name"),
        row.getString("agency"),
        row.getString("post"),
        row.getTimestamp("made_at").toInstant(),
        row.getTimestamp("valid_until").toInstant(),
        Optional.ofNullable(row.getTimestamp("taken_at")).map(Timestamp::toInstant));
  }

  @Override
  public boolean acceptInvitation(PartnershipId partnership, ByteString secret, Instant at) {
    return sql.update(
            "update invitation set taken_at = ?, name = '' where partnership = ? and secret = ?"
                + " and taken_at is null",
            SqlTimestamps.forStorage(at),
            partnership.value(),
            secret.array())
        > 0;
  }

  @Override
  public void recordClosing(PartnershipId partnership, ClosingRow closing) {
    sql.update(
        "insert into closing (partnership, number, closed, happened_at, person)"
            + " values (?, ?, ?, ?, ?)",
        partnership.value(),
        closing.number(),
        closing.closed(),
        SqlTimestamps.forStorage(closing.at()),
        closing.by().value());
  }

  @Override
  public Optional<ClosingRow> closing(PartnershipId partnership) {
    return sql
        .query(
            "select * from closing where partnership = ? order by number desc limit 1",
            row ->
                new ClosingRow(
                    row.getInt("number"),
                    row.getBoolean("closed"),
                    row.getTimestamp("happened_at").toInstant(),
                    new PersonId(row.getString("person"))),
            List.of(partnership.value()))
        .stream()
        .findFirst();
  }

  @Override
  public void markReviewed(
      PartnershipId partnership, ByteString sentence, PersonId person, Instant at) {
    sql.insertNew(
        "insert into left_as_is (partnership, sentence, person, left_at) values (?, ?, ?, ?)",
        partnership.value(),
        sentence.array(),
        person.value(),
        SqlTimestamps.forStorage(at));
  }

  @Override
  public Set<ByteString> reviewedSentences(PartnershipId partnership) {
    return Set.copyOf(
        sql.query(
            "select sentence from left_as_is where partnership = ?",
            row -> ByteString.of(row.getBytes(1)),
            List.of(partnership.value())));
  }
}
