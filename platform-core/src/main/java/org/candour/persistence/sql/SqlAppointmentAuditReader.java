package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.journal.ExpectedAppointmentRows;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.AuditTrailSnapshot;
import org.candour.proof.ByteString;

/**
 * Reads a partnership's appointments and changed accounts from both the projection and the journal,
 * as text for comparison.
 */
record SqlAppointmentAuditReader(Sql sql, PartnershipId partnership) {

  AuditTrailSnapshot.Appointed read() {
    Map<String, AppointmentRow> listed = new HashMap<>();
    sql.query(
            "select id, person, agency, kind, body, holding, valid_from, valid_until, left_at,"
                + " withdrawn from appointment where partnership = ?",
            SqlAppointmentAuditReader::appointment,
            List.of(partnership))
        .forEach(row -> listed.put(row.id(), row));
    List<StoredEntry> journal =
        sql.query(
            SqlAuditTrailSnapshot.ENTRIES + "subject = ? order by place",
            SqlAppointmentAuditReader::stored,
            List.of(partnership, Ids.ofPartnership(partnership)));
    return new AuditTrailSnapshot.Appointed(
        describe(listed, listedAccounts()),
        journal.isEmpty()
            ? Optional.empty()
            : Optional.of(
                describe(
                    ExpectedAppointmentRows.of(partnership, journal),
                    ExpectedAppointmentRows.accounts(partnership, journal))));
  }

  private static Map<String, String> describe(
      Map<String, AppointmentRow> appointments, Map<PersonId, PersonId> accounts) {
    Map<String, String> all = new HashMap<>(ExpectedAppointmentRows.describe(appointments));
    accounts.forEach(
        (person, account) ->
            all.put("account of " + person, "the account “" + account + "” of “" + person + "”"));
    return all;
  }

  /** The column is missing if the schema is still that of an earlier release. */
  private Map<PersonId, PersonId> listedAccounts() {
    if (!sql.hasColumn("person", "account")) {
      return Map.of();
    }
    return sql.queryMap(
        "select person, account from person where partnership = ? and account is not null",
        row -> Map.entry(new PersonId(row.getString(1)), new PersonId(row.getString(2))),
        List.of(partnership));
  }

  private static AppointmentRow appointment(ResultSet row) throws SQLException {
    Timestamp left = row.getTimestamp("left_at");
    return new AppointmentRow(
        row.getString("id"),
        new PersonId(row.getString("person")),
        row.getString("agency"),
        row.getString("kind"),
        Optional.ofNullable(row.getString("body")),
        Optional.ofNullable(row.getString("holding")),
        row.getObject("valid_from", LocalDate.class),
        Optional.ofNullable(row.getObject("valid_until", LocalDate.class)),
        Optional.ofNullable(left).map(Timestamp::toInstant),
        row.getBoolean("withdrawn"));
  }

  private static StoredEntry stored(ResultSet row) throws SQLException {
    return new StoredEntry(
        row.getString("subject"),
        "partnership",
        row.getLong("place"),
        row.getString("kind"),
        row.getInt("format"),
        SqlTimestamps.read(row, "happened_from").orElseThrow(),
        Optional.ofNullable(row.getObject("happened_day", LocalDate.class)),
        SqlTimestamps.read(row, "recorded").orElseThrow(),
        new PersonId(row.getString("person")),
        row.getInt("framework"),
        row.getInt("calendar"),
        ByteString.of(row.getBytes("content")),
        ByteString.of(row.getBytes("previous_hash")),
        ByteString.of(row.getBytes("hash")));
  }
}
