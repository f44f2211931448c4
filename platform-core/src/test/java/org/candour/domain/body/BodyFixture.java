package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Citation;

/** Creates {@link Body} values for tests, with defaults for the other components. */
public final class BodyFixture {
  private BodyFixture() {}

  /** Creates a body with no rule and no eligibility conditions. */
  public static Body of(
      String id,
      String name,
      List<String> aliases,
      List<Seat> seats,
      ChairRule chair,
      Citation cites) {
    return new Body(
        id, name, aliases, seats, chair, cites, Optional.empty(), Eligibility.unrestricted());
  }
}
