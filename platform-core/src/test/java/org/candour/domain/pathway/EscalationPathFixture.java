package org.candour.domain.pathway;

import java.util.List;
import org.candour.domain.pathway.EscalationPath.EscalationLevel;
import org.candour.domain.rule.Rule;

/** Creates {@link EscalationPath} values for tests, with defaults for the other components. */
public final class EscalationPathFixture {
  private EscalationPathFixture() {}

  /** Creates a path that blocks nothing. */
  public static EscalationPath of(String id, String name, Rule rule, List<EscalationLevel> rungs) {
    return new EscalationPath(id, name, rule, rungs, List.of());
  }
}
