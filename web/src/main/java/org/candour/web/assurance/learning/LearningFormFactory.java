package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.web.common.FlashMessage;

/**
 * Finds the form that a URL of the Learning tab names.
 *
 * @param emailed whether emails are really sent
 */
record LearningFormFactory(
    LearningService service, CaseLearning learning, CaseLearning.OfReview review, boolean emailed) {
  /** Empty if there is no such form or item. */
  Optional<LearningForm> find(String name, String item) {
    CaseView view = learning.caseView();
    Caller caller = view.caller();
    String id = review.id();
    BiFunction<String, List<String>, Optional<EarlierLearning>> search =
        (text, themes) -> service.earlier(caller.user(), view.reference(), id, text, themes);
    Optional<CaseLearning.Entry> entry =
        review.entries().stream().filter(found -> found.item().id().equals(item)).findFirst();
    Optional<SharedLearning> event =
        review.shared().stream()
            .filter(found -> found.id().equals(item) && found.event().isPresent())
            .findFirst();
    FlashMessage notified =
        emailed ? FlashMessage.AGENCIES_NOTIFIED : FlashMessage.AGENCIES_NOT_EMAILED;
    return switch (name) {
      case FindingForm.NAME ->
          item.isEmpty()
              ? Optional.of(new FindingForm(learning, review, Optional.empty(), search))
              : entry
                  .flatMap(CaseLearning.Entry::finding)
                  .map(finding -> new FindingForm(learning, review, Optional.of(finding), search));
      case RecommendationThemesForm.NAME ->
          entry
              .filter(found -> found.item().recommendation())
              .map(
                  found ->
                      new RecommendationThemesForm(learning.themes(), id, found.item(), search));
      case EventForms.ARRANGE ->
          item.isEmpty() || event.isPresent()
              ? Optional.of(new EventForms.Arrange(caller, id, event, involvedAgencies(), notified))
              : Optional.empty();
      case EventForms.CANCEL -> event.map(found -> new EventForms.Cancel(found, notified));
      case EventForms.ATTENDANCE -> event.map(found -> new EventForms.Attendance(found, notified));
      case CourseForms.FINDINGS ->
          review
              .course()
              .map(
                  course ->
                      new CourseForms.Findings(
                          id,
                          learning.themes(),
                          course.findings(),
                          service.findings(caller.user())));
      case CourseForms.PARTICIPANTS ->
          review.course().map(course -> new CourseForms.Participants(id));
      case CourseForms.SURVEY ->
          surveys()
              .filter(survey -> survey.audience().code().equals(item))
              .findFirst()
              .map(survey -> new CourseForms.Survey(id, survey, emailed));
      case CourseForms.REMOVE_COMMENT ->
          surveys()
              .<LearningForm>flatMap(
                  survey ->
                      survey.questions().stream()
                          .flatMap(question -> question.comments().stream())
                          .filter(comment -> comment.id().equals(item))
                          .map(
                              comment ->
                                  new CourseForms.RemoveComment(id, survey.audience(), comment)))
              .findFirst();
      default -> Optional.empty();
    };
  }

  private Stream<SurveyResults> surveys() {
    return review.course().stream().flatMap(course -> course.surveys().stream());
  }

  private List<String> involvedAgencies() {
    return learning.caseView().history().stream()
        .map(JournalEntry::event)
        .flatMap(
            event ->
                event instanceof AgencyEvent.AgenciesNamed named
                        && named.review().equals(review.id())
                    ? named.agencies().stream()
                    : event instanceof AgencyEvent.AgenciesAsked asked
                            && asked.review().equals(review.id())
                        ? asked.agencies().stream()
                        : Stream.<String>empty())
        .distinct()
        .toList();
  }
}
