package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseDates;

/**
 * Warns that more time could take work past a booked meeting, or past a limit that depends on it.
 *
 * @param meeting the day of the next meeting that needs the work
 * @param limits the open deadlines of the steps that depend on it, soonest first
 */
public record MoreTimeWarning(LocalDate today, Optional<LocalDate> meeting, List<Limit> limits) {

  /** The last day for a step. */
  public record Limit(String task, LocalDate day, boolean decision) {}

  static MoreTimeWarning of(CaseView view, AgencyReturn owed) {
    ReviewType type = owed.review().type();
    String returns = owed.duty().id();
    Optional<String> decision = owed.duty().guard().neededUntil();
    return of(
        view,
        owed.review(),
        link -> true,
        step ->
            type.precedes(returns, step.id())
                || decision
                    .filter(id -> id.equals(step.id()) || type.precedes(id, step.id()))
                    .isPresent());
  }

  /** An action is needed by the steps that report on the plan. */
  public static MoreTimeWarning of(CaseView view, ActionStatus action) {
    ReviewStatus review = view.assessment().review(action.review()).orElseThrow();
    Predicate<Step> reports =
        step -> step.items().reportsOnActions() && step.recurrence().isEmpty();
    return of(
        view, review, link -> review.type().step(link.step()).filter(reports).isPresent(), reports);
  }

  private static MoreTimeWarning of(
      CaseView view,
      ReviewStatus review,
      Predicate<CaseView.MeetingLink> needs,
      Predicate<Step> depends) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    return new MoreTimeWarning(
        today,
        view.meetings().stream()
            .filter(link -> !link.concluded() && link.review().equals(review.review()))
            .filter(needs)
            .map(link -> link.startsAt().day())
            .filter(day -> !day.isBefore(today))
            .min(Comparator.naturalOrder()),
        review.steps().stream()
            .filter(status -> depends.test(status.step()))
            .flatMap(MoreTimeWarning::limitsOf)
            .sorted(Comparator.comparing(Limit::day))
            .toList());
  }

  private static Stream<Limit> limitsOf(StepStatus status) {
    return status.due().stream()
        .filter(due -> due.isOpen() && !due.target())
        .flatMap(due -> due.day().stream())
        .map(
            day ->
                new Limit(status.step().taskName(), day, status.step() instanceof Step.Decision));
  }

  /** Returns the warning for a form that asks for a date; empty if no date could be too late. */
  public String forAnyDate() {
    return forDate(LocalDate.MAX);
  }

  /** Returns the warning for a due date. It names the first limit passed, and the decision's. */
  public String forDate(LocalDate due) {
    List<Limit> passed = limits.stream().filter(limit -> due.isAfter(limit.day())).toList();
    return Stream.concat(
            meeting
                .filter(day -> !due.isBefore(day))
                .map(
                    day ->
                        "The meeting is on "
                            + CaseDates.full(day, today)
                            + ". Anything that is due on or after that day may miss the papers.")
                .stream(),
            Stream.concat(
                    passed.stream().limit(1), passed.stream().filter(Limit::decision).limit(1))
                .distinct()
                .map(
                    limit ->
                        "“"
                            + limit.task()
                            + "” depends on this, and its due date is "
                            + CaseDates.full(limit.day(), today)
                            + "."))
        .collect(Collectors.joining(" "));
  }
}
