package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import org.candour.domain.tenancy.PartnershipId;

/** The withdrawal of a framework version before it came into force. */
@Entity
@Table(name = "framework_withdrawal")
@IdClass(VersionKey.class)
@NamedQuery(
    name = "frameworkWithdrawal.versions",
    query = "select r.version from JpaFrameworkWithdrawal r where r.partnership = :p")
public class JpaFrameworkWithdrawal {
  @Id String partnership;

  @Id
  @Column(name = "framework")
  int version;

  @Column(name = "withdrawn_at")
  Instant withdrawnAt;

  @SuppressWarnings("NullAway.Init")
  JpaFrameworkWithdrawal() {}

  public JpaFrameworkWithdrawal(PartnershipId partnership, int version, Instant at) {
    this.partnership = partnership.value();
    this.version = version;
    this.withdrawnAt = at;
  }
}
