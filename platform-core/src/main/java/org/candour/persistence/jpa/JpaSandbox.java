package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.store.admin.SandboxPolicyRef;
import org.candour.application.common.store.admin.SandboxRow;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/** A sandbox: a partnership of its own, in which its owner tries out a policy. */
@Entity
@Table(name = "sandbox")
@NamedQuery(name = "sandbox.find", query = "select r from JpaSandbox r where r.partnership = :p")
@NamedQuery(
    name = "sandbox.newestFirst",
    query = "select r from JpaSandbox r where r.owner = :owner order by r.number desc")
@NamedQuery(
    name = "sandbox.clockOffset",
    query = "select r.aheadSeconds from JpaSandbox r where r.partnership = :p")
@NamedQuery(
    name = "sandbox.close",
    query = "update JpaSandbox r set r.closed = true where r.owner = :owner and r.closed = false")
@NamedQuery(
    name = "sandbox.advanceClock",
    query =
        "update JpaSandbox r set r.aheadSeconds = r.aheadSeconds + :seconds"
            + " where r.partnership = :p")
public class JpaSandbox {
  @Id String partnership;

  @Column(name = "whose")
  String owner;

  int number;

  @Column(name = "ahead_seconds")
  long aheadSeconds;

  int version;
  String draft;
  int revision;

  @Column(name = "saved_at")
  @Nullable Instant savedAt;

  boolean closed;

  @SuppressWarnings("NullAway.Init")
  JpaSandbox() {}

  public JpaSandbox(
      PartnershipId sandbox, PartnershipId owner, int number, SandboxPolicyRef policy) {
    this.partnership = sandbox.value();
    this.owner = owner.value();
    this.number = number;
    this.version = policy.version();
    this.draft = policy.draft();
    this.revision = policy.revision();
    this.savedAt = policy.saved().orElse(null);
  }

  public SandboxRow row() {
    return new SandboxRow(
        new PartnershipId(partnership),
        new PartnershipId(owner),
        number,
        new SandboxPolicyRef(version, draft, revision, Optional.ofNullable(savedAt)),
        closed);
  }
}
