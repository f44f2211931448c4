package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;

/** Says that a response to a decision came before a correction, so is not a response to that. */
record LaterCorrection(ReportMaterial material) {

  Optional<Passage> after(StepStatus response) {
    if (!material.isPlain() || !(response.step() instanceof Step.Endorsement endorsement)) {
      return Optional.empty();
    }
    long given = response.sequence().orElse(Long.MAX_VALUE);
    List<String> changes = new ArrayList<>();
    for (StepStatus decision :
        material.record().review().step(endorsement.of()).stream().toList()) {
      for (PathwayQuestion question : decision.step().questions()) {
        lastCorrection(decision, question.field(), given)
            .map(
                day ->
                    "“"
                        + material.label(question.field())
                        + "” was corrected on "
                        + LondonTime.format(day))
            .ifPresent(changes::add);
      }
    }
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Passage.Words("This response was given before " + Sentence.and(changes) + "."));
  }

  private Optional<LocalDate> lastCorrection(StepStatus decision, Field question, long since) {
    return material.record().journal().known().stream()
        .filter(
            known -> known.isActive() && known.sequence() > since && !known.entry().isRedaction())
        .filter(
            known ->
                known.event() instanceof CorrectionEvent.Corrected correction
                    && decision.sequence().equals(Optional.of(correction.sequence()))
                    && correction.field().equals(question.id()))
        .reduce((earlier, later) -> later)
        .map(known -> known.happened().day());
  }
}
