package org.candour.persistence;

import java.time.Duration;
import java.util.Map;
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
        .list("sandbox.newestFirst", JpaSandbox.class, Map.of("owner", owner.value()), 1)
        .stream()
        .map(JpaSandbox::row)
        .findFirst();
  }

  @Override
  public Optional<SandboxRow> find(PartnershipId sandbox) {
    return rows.find("sandbox.find", JpaSandbox.class, Map.of("p", sandbox.value()))
        .map(JpaSandbox::row);
  }

  @Override
  public boolean close(PartnershipId owner) {
    return rows.executeUpdate("sandbox.close", Map.of("owner", owner.value())) > 0;
  }

  @Override
  public long clockOffsetSeconds(PartnershipId sandbox) {
    return rows.find("sandbox.clockOffset", Long.class, Map.of("p", sandbox.value())).orElse(0L);
  }

  @Override
  public boolean advanceClock(PartnershipId sandbox, Duration by) {
    return !by.isNegative()
        && rows.executeUpdate(
                "sandbox.advanceClock", Map.of("p", sandbox.value(), "seconds", by.toSeconds()))
            > 0;
  }

  @Override
  public Optional<PersonId> actingAs(PartnershipId sandbox, PersonId person) {
    return rows.find(
            "sandboxRole.find",
            String.class,
            Map.of("p", sandbox.value(), "person", person.value()))
        .map(PersonId::new);
  }

  @Override
  public void actAs(PartnershipId sandbox, PersonId person, PersonId plays) {
    rows.merge(new JpaSandboxRole(sandbox, person, plays));
  }
}
