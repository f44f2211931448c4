package org.candour.persistence;

import java.time.Duration;
import java.util.Optional;
import org.candour.application.common.store.admin.SandboxPolicyRef;
import org.candour.application.common.store.admin.SandboxRepository;
import org.candour.application.common.store.admin.SandboxRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaSandbox;
import org.candour.persistence.jpa.JpaSandboxRole;

/** The JPA repository for sandboxes. */
record JpaSandboxRepository(JpaRowAccess rows) implements SandboxRepository {

  @Override
  public void begin(
      PartnershipId sandbox, PartnershipId owner, int number, SandboxPolicyRef policy) {
    rows.insert(new JpaSandbox(sandbox, owner, number, policy));
  }

  @Override
  public Optional<SandboxRow> newest(PartnershipId owner) {
    return rows
        .list("sandbox.newestFirst", JpaSandbox.class, Parameters.of("owner", owner.value()), 1)
        .stream()
        .map(JpaSandbox::row)
        .findFirst();
  }

  @Override
  public Optional<SandboxRow> find(PartnershipId sandbox) {
    return rows.find("sandbox.find", JpaSandbox.class, Parameters.in(sandbox)).map(JpaSandbox::row);
  }

  @Override
  public boolean close(PartnershipId owner) {
    return rows.changes("sandbox.close", Parameters.of("owner", owner.value()));
  }

  @Override
  public long clockOffsetSeconds(PartnershipId sandbox) {
    return rows.find("sandbox.clockOffset", Long.class, Parameters.in(sandbox)).orElse(0L);
  }

  @Override
  public boolean advanceClock(PartnershipId sandbox, Duration by) {
    return !by.isNegative()
        && rows.changes(
            "sandbox.advanceClock", Parameters.in(sandbox).and("seconds", by.toSeconds()));
  }

  @Override
  public Optional<PersonId> actingAs(PartnershipId sandbox, PersonId person) {
    return rows.find("sandboxRole.find", String.class, Parameters.in(sandbox).and("person", person))
        .map(PersonId::new);
  }

  @Override
  public void actAs(PartnershipId sandbox, PersonId person, PersonId plays) {
    rows.merge(new JpaSandboxRole(sandbox, person, plays));
  }
}
