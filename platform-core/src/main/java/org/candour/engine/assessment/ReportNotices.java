package org.candour.engine.assessment;

import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;

/** Recognises the steps that send a review's report to someone outside the partnership. */
public final class ReportNotices {
  private ReportNotices() {}

  /** Whether a step is done once, but can be recorded again for a later version of the report. */
  public static boolean canBeRepeated(ReviewType type, Step step) {
    return step instanceof Step.Obligation duty
        && duty.recipients().stream().anyMatch(Owner.Outside.class::isInstance)
        && duty.items().equals(StepItems.NONE)
        && duty.recurrence().isEmpty()
        && !duty.signsOffDocument()
        && !(duty.owner() instanceof Owner.ByAgency)
        && PublicationRules.of(duty).isEmpty()
        && type.steps().stream()
            .flatMap(
                other -> PublicationRules.of(other).flatMap(PublicationRules::document).stream())
            .flatMap(id -> ReviewDocument.find(type, id).stream())
            .anyMatch(report -> type.precedes(report.step().id(), step.id()));
  }
}
