package org.candour.application.common.store.admin;

import java.time.Duration;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Stores sandboxes, in which users try out a policy. Each sandbox is itself a partnership and is
 * passed as the tenant argument.
 */
public interface SandboxRepository {
  /** Registers an already opened partnership as a sandbox. */
  void begin(PartnershipId sandbox, PartnershipId owner, int number, SandboxPolicyRef policy);

  /** Returns a partnership's latest sandbox, open or closed. */
  Optional<SandboxRow> newest(PartnershipId owner);

  /** Finds a sandbox. Returns empty if the partnership is not one. */
  Optional<SandboxRow> find(PartnershipId sandbox);

  /** Closes all sandboxes of a partnership. Returns false if none was open. */
  boolean close(PartnershipId owner);

  /**
   * Returns how many seconds the sandbox's clock is ahead; 0 if the partnership is not a sandbox.
   */
  long clockOffsetSeconds(PartnershipId sandbox);

  /** Advances the sandbox's clock. It never goes back. */
  boolean advanceClock(PartnershipId sandbox, Duration by);

  /** Returns the sandbox person that a user is acting as. */
  Optional<PersonId> actingAs(PartnershipId sandbox, PersonId person);

  /** Sets the sandbox person that a user acts as. */
  void actAs(PartnershipId sandbox, PersonId person, PersonId persona);
}
