package org.candour.application.people.sandbox;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.admin.SandboxPolicyRef;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;

/**
 * A sandbox as seen by one user.
 *
 * @param whose the partnership that owns it
 * @param policySource the policy version or draft it uses
 * @param now the time on the sandbox clock
 * @param plays the demo user they act as; empty until they choose
 * @param people the demo users available
 */
public record SandboxState(
    PartnershipId sandbox,
    PartnershipId whose,
    SandboxPolicyRef policySource,
    Instant now,
    Optional<PersonId> plays,
    List<PersonRow> people) {
  public SandboxState {
    people = List.copyOf(people);
  }

  /** Describes which policy text the sandbox uses. */
  public static String describe(SandboxPolicyRef sandboxPolicyRef) {
    if (sandboxPolicyRef.isDraft()) {
      return "your draft"
          + sandboxPolicyRef
              .saved()
              .map(at -> " as saved on " + new AtInstant(at).displayText())
              .orElse("");
    }
    return sandboxPolicyRef.version() == 0
        ? "the policy that was in force when it was created"
        : "version " + sandboxPolicyRef.version() + " of your policy";
  }
}
