package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import org.candour.application.common.store.StoredPartnership;
import org.candour.domain.tenancy.PartnershipId;

@Entity
@Table(name = "partnership")
@NamedQuery(name = "partnership", query = "select r from JpaPartnership r where r.partnership = :p")
@NamedQuery(name = "partnerships", query = "select r from JpaPartnership r order by r.partnership")
public class JpaPartnership {
  @Id String partnership;
  String name;

  @Column(name = "opened_at")
  Instant openedAt;

  @SuppressWarnings("NullAway.Init")
  JpaPartnership() {}

  public JpaPartnership(PartnershipId partnership, String name, Instant openedAt) {
    this.partnership = partnership.value();
    this.name = name;
    this.openedAt = openedAt;
  }

  public StoredPartnership row() {
    return new StoredPartnership(new PartnershipId(partnership), name, openedAt);
  }
}
