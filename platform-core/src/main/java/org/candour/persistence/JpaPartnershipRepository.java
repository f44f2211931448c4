package org.candour.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.StoredPartnership;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.JpaCalendar;
import org.candour.persistence.jpa.JpaFramework;
import org.candour.persistence.jpa.JpaFrameworkWithdrawal;
import org.candour.persistence.jpa.JpaPartnership;
import org.candour.persistence.sql.Sql;

record JpaPartnershipRepository(JpaRowAccess rows, Sql sql) implements PartnershipRepository {

  @Override
  public void open(PartnershipId partnership, String name, Instant at) {
    if (find(partnership).isPresent()) {
      throw new IllegalArgumentException("partnership " + partnership + " is already open");
    }
    rows.insert(new JpaPartnership(partnership, name, at));
  }

  @Override
  public Optional<StoredPartnership> find(PartnershipId partnership) {
    return rows.list("partnership", JpaPartnership.class, Parameters.in(partnership)).stream()
        .map(JpaPartnership::row)
        .findFirst();
  }

  @Override
  public List<StoredPartnership> all() {
    return rows.list("partnerships", JpaPartnership.class, Parameters.none(), JpaPartnership::row);
  }

  @Override
  public void publish(PartnershipId partnership, StoredFramework framework) {
    rejectDuplicateVersion(partnership, "framework.published", "framework", framework.version());
    rows.insert(new JpaFramework(partnership, framework));
  }

  @Override
  public List<StoredFramework> frameworks(PartnershipId partnership) {
    return rows.list(
        "frameworks", JpaFramework.class, Parameters.in(partnership), JpaFramework::row);
  }

  @Override
  public void withdraw(PartnershipId partnership, int framework, Instant at) {
    rows.insert(new JpaFrameworkWithdrawal(partnership, framework, at));
  }

  @Override
  public Set<Integer> withdrawn(PartnershipId partnership) {
    return Set.copyOf(
        rows.list("frameworkWithdrawal.versions", Integer.class, Parameters.in(partnership)));
  }

  @Override
  public Optional<Instant> agencyWideAccessUntil(PartnershipId partnership) {
    return sql.queryFirst(
        "select everybody_until from partnership where partnership = ? and everybody_until is"
            + " not null",
        row -> row.getTimestamp(1).toInstant(),
        List.of(partnership));
  }

  @Override
  public Optional<Newest> newest(PartnershipId partnership) {
    return sql
        .query(
            "select (select max(version) from framework where partnership = ?),"
                + " (select max(version) from calendar where partnership = ?),"
                + " (select max(place) from journal_entry where partnership = ? and subject = ?),"
                + " (select max(number) from closing where partnership = ?)",
            row -> new Newest(row.getInt(1), row.getInt(2), row.getLong(3), row.getInt(4)),
            List.of(
                partnership, partnership, partnership, Ids.ofPartnership(partnership), partnership))
        .stream()
        .filter(newest -> newest.framework() > 0)
        .findFirst();
  }

  @Override
  public void saveCalendar(PartnershipId partnership, StoredCalendar calendar) {
    rejectDuplicateVersion(partnership, "calendar.kept", "calendar", calendar.version());
    rows.insert(new JpaCalendar(partnership, calendar));
  }

  @Override
  public List<StoredCalendar> calendars(PartnershipId partnership) {
    return rows.list("calendars", JpaCalendar.class, Parameters.in(partnership), JpaCalendar::row);
  }

  private void rejectDuplicateVersion(
      PartnershipId partnership, String query, String kind, int version) {
    Parameters key = Parameters.in(partnership).and("version", version);
    if (rows.list(query, Long.class, key).get(0) > 0) {
      throw new IllegalArgumentException(
          kind + " version " + version + " of " + partnership + " is already stored");
    }
  }
}
