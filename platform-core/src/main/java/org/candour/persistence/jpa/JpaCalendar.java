package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import org.candour.application.common.store.StoredCalendar;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

@Entity
@Table(name = "calendar")
@IdClass(VersionKey.class)
@NamedQuery(
    name = "calendars",
    query = "select r from JpaCalendar r where r.partnership = :p order by r.version")
@NamedQuery(
    name = "calendar.kept",
    query = "select count(r) from JpaCalendar r where r.partnership = :p and r.version = :version")
public class JpaCalendar {
  @Id String partnership;
  @Id int version;

  @Column(name = "recorded_at")
  Instant recordedAt;

  ByteString body;

  @SuppressWarnings("NullAway.Init")
  JpaCalendar() {}

  public JpaCalendar(PartnershipId partnership, StoredCalendar row) {
    this.partnership = partnership.value();
    this.version = row.version();
    this.recordedAt = row.recordedAt();
    this.body = row.body();
  }

  public StoredCalendar row() {
    return new StoredCalendar(version, recordedAt, body);
  }
}
