package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Criterion;

/** Simple guards for the steps of hand-built frameworks. */
public final class Guards {
  private Guards() {}

  /** Returns the guard of a step that always applies and can begin at once. */
  public static StepGuard none() {
    return of(Optional.empty(), List.of());
  }

  /** Returns a guard for a step that no longer applies once the review ends. */
  public static StepGuard of(Optional<Criterion> onlyWhen, List<StepGuard.After> after) {
    return new StepGuard(
        onlyWhen,
        after,
        false,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        StepItems.NONE,
        false);
  }
}
