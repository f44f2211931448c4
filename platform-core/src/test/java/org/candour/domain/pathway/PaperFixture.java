package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Paper.Access;
import org.candour.domain.rule.Rule;

/** Creates {@link Paper} values for tests, with defaults for the other components. */
public final class PaperFixture {
  private PaperFixture() {}

  /** Creates a paper that is never marked as a draft. */
  public static Paper of(
      String id,
      String name,
      Rule rule,
      String review,
      List<String> drawnFrom,
      List<Access> seenBy) {
    return new Paper(id, name, rule, review, drawnFrom, seenBy, Optional.empty(), Optional.empty());
  }
}
