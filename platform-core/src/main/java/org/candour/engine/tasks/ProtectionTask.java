package org.candour.engine.tasks;

import java.util.Optional;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.protections.CaseProtections;

/**
 * Derives the task of checking an open case's protections, which is a {@link Task.Kind#RECHECK}.
 * The case has one such task for as long as any of these is unchecked: a copied protection, a mark
 * that came with a referral, a phrase that is withheld because it is repeated, or a hidden home.
 */
public final class ProtectionTask {
  /** Its step. No real step has this id. */
  public static final String STEP = "check protections";

  private ProtectionTask() {}

  static Optional<Task> of(CaseFile caseFile, Assessment assessment) {
    if (assessment.closure().isPresent()
        || assessment.concluded()
        || assessment.matter().isPresent()) {
      return Optional.empty();
    }
    return CaseProtections.in(caseFile.journal())
        .firstUnchecked()
        .map(entry -> LondonTime.dayOf(entry.metadata().recorded()))
        .map(
            day ->
                new Task(
                    ReviewType.OF_CASE,
                    STEP,
                    Task.Kind.RECHECK,
                    TaskOwner.BUSINESS_UNIT,
                    "Check the protections",
                    new Task.Timing(day, Optional.empty(), Optional.empty()),
                    Task.Rank.FIRST));
  }
}
