package org.candour.operating.sandbox;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.opening.GoesBy;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;

/**
 * A sandbox as seen by one user.
 *
 * @param whose the partnership that owns it
 * @param goesBy the policy version or draft it uses
 * @param now the time on the sandbox clock
 * @param plays the demo user they act as; empty until they choose
 * @param people the demo users available
 */
public record SandboxState(
    PartnershipId sandbox,
    PartnershipId whose,
    GoesBy goesBy,
    Instant now,
    Optional<PersonId> plays,
    List<PersonRow> people) {
  public SandboxState {
    people = List.copyOf(people);
  }

  /** Describes which policy text the sandbox uses. */
  public static String words(GoesBy its) {
    if (its.isDraft()) {
      return "your draft" + its.saved().map(at -> " as saved on " + new At(at).words()).orElse("");
    }
    return its.version() == 0
        ? "the policy in force when it was opened"
        : "version " + its.version() + " of your policy";
  }
}
