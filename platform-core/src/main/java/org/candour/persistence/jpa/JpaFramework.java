package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.LocalDate;
import org.candour.application.common.store.StoredFramework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

@Entity
@Table(name = "framework")
@IdClass(VersionKey.class)
@NamedQuery(
    name = "frameworks",
    query = "select r from JpaFramework r where r.partnership = :p order by r.version")
@NamedQuery(
    name = "framework.published",
    query = "select count(r) from JpaFramework r where r.partnership = :p and r.version = :version")
public class JpaFramework {
  @Id String partnership;
  @Id int version;

  @Column(name = "in_force_from")
  LocalDate inForceFrom;

  ByteString text;
  ByteString sha256;

  @Column(name = "published_at")
  Instant publishedAt;

  @SuppressWarnings("NullAway.Init")
  JpaFramework() {}

  public JpaFramework(PartnershipId partnership, StoredFramework row) {
    this.partnership = partnership.value();
    this.version = row.version();
    this.inForceFrom = row.inForceFrom();
    this.text = row.text();
    this.sha256 = row.sha256();
    this.publishedAt = row.publishedAt();
  }

  public StoredFramework row() {
    return new StoredFramework(version, inForceFrom, text, sha256, publishedAt);
  }
}
