package org.candour.web.cases.overview;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.progress.StatutoryClock;

/** The dates that a reviewer works to, which their clock shows beside the policy's milestones. */
record ReviewerMilestones(CommissionView.OfReview commission) {

  StatutoryClock addTo(StatutoryClock clock) {
    StatutoryClock marked = clock;
    Optional<LocalDate> appointed =
        commission.commission().current().stream()
            .map(Commission.Engagement::from)
            .max(Comparator.naturalOrder());
    if (appointed.isPresent()) {
      marked = marked.with("Appointed", commission.step().id(), appointed.get(), true);
    }
    marked = mark(marked, "Practitioners", lastWithPractitioners());
    for (ReviewDocument document : ReviewDocument.of(review().type())) {
      if (document.step().owner() instanceof Owner.HolderOf holder
          && commission.step().appoints().equals(Optional.of(holder.post()))) {
        marked =
            mark(
                marked,
                "Your next draft",
                review().step(document.step().id()).filter(step -> !step.isDone()));
        marked =
            mark(
                marked,
                "Sign-off",
                document.signOffs().stream()
                    .flatMap(step -> review().step(step.id()).stream())
                    .filter(step -> !step.isDone())
                    .findFirst());
      }
    }
    return marked;
  }

  private Optional<StepStatus> lastWithPractitioners() {
    return review().steps().stream()
        .filter(step -> step.step().items().isFor(StepItems.ForEach.PRACTITIONER))
        .reduce((earlier, later) -> later)
        .filter(step -> step.state() == StepStatus.State.MET);
  }

  private static StatutoryClock mark(
      StatutoryClock clock, String label, Optional<StepStatus> step) {
    return step.flatMap(
            found ->
                dayOf(found).map(day -> clock.with(label, found.step().id(), day, found.isDone())))
        .orElse(clock);
  }

  private static Optional<LocalDate> dayOf(StepStatus step) {
    return (step.isDone() ? step.met() : step.planned())
        .map(EventTime::day)
        .or(
            () ->
                step.due().stream()
                    .filter(StepDeadline::isOpen)
                    .flatMap(due -> due.day().stream())
                    .min(Comparator.naturalOrder()));
  }

  private ReviewStatus review() {
    return commission.review();
  }
}
