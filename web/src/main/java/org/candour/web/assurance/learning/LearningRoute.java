package org.candour.web.assurance.learning;

import java.util.Optional;
import java.util.function.Function;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.command.LearningCommand;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The flow and command that the URL of a learning form leads to. All the forms share one path, so
 * the query chooses between them.
 *
 * @param initial the answers that the form first shows
 * @param nextStage gives the answers to show next, if valid ones are not yet to be saved
 */
record LearningRoute(
    FormFlow flow,
    FormData initial,
    Function<FormData, LearningCommand> command,
    FlashMessage done,
    Function<FormData, Optional<FormData>> nextStage) {
  static LearningRoute singleStage(
      FormFlow flow,
      FormData initial,
      Function<FormData, LearningCommand> command,
      FlashMessage done) {
    return new LearningRoute(flow, initial, command, done, data -> Optional.empty());
  }

  /**
   * Returns empty if there is no such form or item.
   *
   * @param emailed whether emails are really sent
   */
  static Optional<LearningRoute> find(
      LearningTarget target, LearningService service, boolean emailed) {
    EventForms events =
        new EventForms(
            target, emailed ? FlashMessage.AGENCIES_NOTIFIED : FlashMessage.AGENCIES_NOT_EMAILED);
    Optional<CourseForms> course =
        target.review().course().map(view -> new CourseForms(target, view));
    return switch (target.formName()) {
      case FindingForm.NAME, FindingForm.FROM_REPORT ->
          FindingForm.find(target, service).map(FindingForm::route);
      case RecommendationThemesForm.NAME ->
          RecommendationThemesForm.find(target, service).map(RecommendationThemesForm::route);
      case EventForms.ARRANGE ->
          target.item().isEmpty()
              ? Optional.of(events.arrange())
              : target.event().map(events::change);
      case EventForms.CANCEL -> target.event().map(events::cancel);
      case EventForms.ATTENDANCE -> target.event().map(events::attendance);
      case CourseForms.FINDINGS ->
          course.map(forms -> forms.findings(service.findings(target.caller().user())));
      case CourseForms.PARTICIPANTS -> course.map(CourseForms::participants);
      case CourseForms.SURVEY -> course.flatMap(forms -> forms.survey(emailed));
      case CourseForms.REMOVE_COMMENT -> course.flatMap(CourseForms::removeComment);
      default -> Optional.empty();
    };
  }
}
