package org.candour.web.cases;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewProgress;

/**
 * Finds the policy's guidance for steps that are done on a tab of the case, not on a form of their
 * own.
 */
final class StepGuidance {
  private static final Set<String> TABS_WITH_DUE_DATES = Set.of("/returns", "/meetings", "/report");

  private StepGuidance() {}

  /**
   * Returns any earlier national date, then the guidance of the steps that can be done on this tab
   * now.
   */
  static List<String> onTab(CaseView view, String tab) {
    if (view.isLimited()) {
      return List.of();
    }
    return Stream.concat(nationalDates(view, tab), ofSteps(view, tab)).distinct().toList();
  }

  private static Stream<String> nationalDates(CaseView view, String tab) {
    if (!TABS_WITH_DUE_DATES.contains(tab)) {
      return Stream.empty();
    }
    return view.assessment().reviews().stream()
        .flatMap(review -> view.nationalDeadline(review).stream())
        .map(NationalDeadline::reminder);
  }

  private static Stream<String> ofSteps(CaseView view, String tab) {
    return view.assessment().all().stream()
        .flatMap(
            review ->
                review.steps().stream()
                    .filter(ReviewProgress::isActionable)
                    .map(StepStatus::step)
                    .filter(
                        step ->
                            !step.labels().guidance().isEmpty()
                                && isDoneOn(tab, review.type(), step)))
        .flatMap(step -> step.labels().guidance().stream());
  }

  private static boolean isDoneOn(String tab, ReviewType type, Step step) {
    StepItems items = step.items();
    return switch (tab) {
      case "/contacts" -> items.concernsContacts();
      case "/actions" ->
          items.concernsEachAction() || items.concernsLearning() || items.makesPlan();
      case "/audit" ->
          items.isFor(StepItems.ForEach.URGENT_CONCERN)
              || type.audit().filter(audit -> audit.returns().equals(step.id())).isPresent();
      case "/meetings" -> step instanceof Step.Obligation duty && duty.meetingTask().isPresent();
      case "/report" ->
          PublicationRules.of(step).isPresent()
              || (step instanceof Step.Obligation duty && duty.appoints().isPresent())
              || type.report().filter(report -> report.sentAt().contains(step.id())).isPresent();
      default -> false;
    };
  }
}
