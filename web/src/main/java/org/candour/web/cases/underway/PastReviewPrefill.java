package org.candour.web.cases.underway;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.PastWork;
import org.candour.engine.underway.UnderWayOutline;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;

/** Fills the form in from an imported review. Its title may be a pseudonym, so it gives no name. */
final class PastReviewPrefill {
  private PastReviewPrefill() {}

  static FormData of(PastReview past, UnderWayOutline outline) {
    FormData data =
        FormData.empty()
            .with(UnderWayForm.FROM, past.id())
            .with(FormAnswers.ANSWER + ReviewEvent.ReviewOpened.OWN_REFERENCE, past.reference());
    ReviewType type = outline.type();
    Optional<String> decision =
        ReviewOutcome.mainDecisions(type).stream()
            .filter(step -> past.outcome().isEmpty() || step.option(past.outcome()).isPresent())
            .map(Step::id)
            .findFirst();
    // Deadlines must not be counted from a day that the import had to guess.
    boolean exact = !past.dates().approximate();
    Map<String, LocalDate> dates = exact ? dates(past.dates(), type, decision) : Map.of();
    for (ListedStep step : outline.steps()) {
      LocalDate day = dates.get(step.step().id());
      if (day != null) {
        data = data.with(step.dateField(), LineControls.format(day));
      }
      if (decision.equals(Optional.of(step.step().id()))) {
        data = data.with(step.outcomeField(), past.outcome());
      }
    }
    return exact
        ? data.with(PastWork.RECEIVED, LineControls.format(past.dates().received()))
        : data;
  }

  private static Map<String, LocalDate> dates(
      PastReview.Dates dates, ReviewType type, Optional<String> decision) {
    Optional<Step> publication =
        type.steps().stream()
            .filter(
                step -> PublicationRules.of(step).flatMap(PublicationRules::document).isPresent())
            .findFirst();
    Optional<Step> signOff =
        publication
            .flatMap(PublicationRules::of)
            .flatMap(PublicationRules::document)
            .flatMap(id -> ReviewDocument.find(type, id))
            .flatMap(report -> report.signOffs().stream().reduce((earlier, later) -> later));
    Map<String, LocalDate> byStep = new HashMap<>();
    put(byStep, decision, dates.decided());
    put(
        byStep,
        type.report()
            .flatMap(
                report ->
                    type.steps().stream()
                        .map(Step::id)
                        .filter(report.sentAt()::contains)
                        .findFirst()),
        dates.reported());
    put(byStep, signOff.map(Step::id), dates.signedOff());
    put(byStep, publication.map(Step::id), dates.published());
    return byStep;
  }

  private static void put(
      Map<String, LocalDate> byStep, Optional<String> step, Optional<LocalDate> day) {
    step.ifPresent(id -> day.ifPresent(known -> byStep.put(id, known)));
  }
}
