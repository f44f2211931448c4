package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.pathway.EscalationPath.EscalationLevel;
import org.candour.domain.pathway.EscalationPath.Route;

/** Creates {@link EscalationLevel} values for tests, with defaults for the other components. */
public final class EscalationLevelFixture {
  private EscalationLevelFixture() {}

  /** Creates a level with one owner and no time limit. */
  public static EscalationLevel of(Optional<Criterion> onlyWhen, Owner owner) {
    return new EscalationLevel(
        List.of(new Route(onlyWhen, owner)), Optional.empty(), Optional.empty());
  }
}
