package org.candour.web.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;

/**
 * One stage of the stage tracker.
 *
 * @param state {@code completed}, {@code current}, {@code in-progress}, {@code not-started}, {@code
 *     withdrawn} or {@code not-needed}
 * @param note a few words on where the stage has got to; may be empty
 */
public record StageView(String name, String state, String note) {

  /** Describes each stage. */
  public static List<StageView> of(ReviewStatus review, ReviewProgress progress, CaseView view) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    List<StageView> stages = new ArrayList<>();
    for (ReviewStage stage : progress.stages()) {
      Optional<EventTime> withdrawn =
          stage.steps().stream().flatMap(step -> step.publicationWithdrawn().stream()).findFirst();
      stages.add(
          withdrawn.isPresent()
              ? new StageView(
                  stage.name(),
                  "withdrawn",
                  "Withdrawn " + CaseDates.brief(withdrawn.get().day(), today))
              : new StageView(
                  stage.name(),
                  stage.state().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                  note(stage, review, progress, view)));
    }
    return stages;
  }

  private static String note(
      ReviewStage stage, ReviewStatus review, ReviewProgress progress, CaseView view) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    if (stage.equals(progress.stages().get(0))) {
      return "Received " + CaseDates.brief(review.opened().day(), today);
    }
    if (stage.state() == ReviewStage.State.CURRENT && review.delay().isPresent()) {
      return "Delayed";
    }
    if (stage.state() == ReviewStage.State.NOT_NEEDED) {
      return stage.hasWorkNotDone() ? "Not done" : "Not needed";
    }
    return progress
        .outcome()
        .filter(outcome -> stage.contains(outcome.decision().step().id()))
        .map(outcome -> "Decided " + CaseDates.brief(outcome.chosenOn(), today))
        .or(
            () ->
                meetingDay(stage, review, view)
                    .map(day -> "Meeting " + CaseDates.brief(day, today)))
        .or(() -> Optional.of("Some work not done").filter(any -> stage.hasWorkNotDone()))
        .or(() -> returns(stage))
        .orElse(stage.state() == ReviewStage.State.IN_PROGRESS ? "In progress" : "");
  }

  private static Optional<LocalDate> meetingDay(
      ReviewStage stage, ReviewStatus review, CaseView view) {
    return stage.steps().stream()
        .filter(step -> !step.isDone())
        .flatMap(step -> view.meetingFor(review.review(), step.step().id()).stream())
        .map(meeting -> meeting.startsAt().day())
        .max(Comparator.naturalOrder());
  }

  /** Counts the returns that are still awaited, or else the first that the stage asked for. */
  private static Optional<String> returns(ReviewStage stage) {
    return stage.steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .filter(step -> step.state() != StepStatus.State.WAITS && !step.agencies().isEmpty())
        .min(Comparator.comparing(step -> step.state() != StepStatus.State.OPEN))
        .map(step -> step.byAgency().size() + " of " + step.agencies().size() + " received");
  }
}
