package org.candour.domain.body;

import java.util.List;
import java.util.Optional;

/** Creates {@link ChairOneOf} values for tests, with defaults for the other components. */
public final class ChairOneOfFixture {
  private ChairOneOfFixture() {}

  /** Creates the rule without a term. */
  public static ChairOneOf of(List<String> posts) {
    return new ChairOneOf(posts, Optional.empty());
  }
}
