package org.candour.api.assurance.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.domain.learning.SurveyAudience;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.ReviewFinding;

/** The learning of a case or matter. */
public record CaseLearningResponse(List<ReviewLearning> reviews, List<SurveyLinkResponse> links)
    implements JsonResponse {
  /** The learning of one review. */
  public record ReviewLearning(
      String review,
      List<EntryResponse> items,
      List<SharedLearningResponse> shared,
      Optional<CourseResponse> course) {}

  /** A finding or recommendation, with earlier ones. */
  public record EntryResponse(
      LearningItemResponse item,
      Optional<Long> place,
      List<String> addressedBy,
      int sameThemeTotal,
      List<LearningItemResponse> sameTheme,
      List<LearningItemResponse> similarWording) {}

  /** A training course. */
  public record CourseResponse(
      List<LearningItemResponse> findings,
      int otherFindings,
      List<Course.Participant> participants,
      List<SurveyResponse> surveys) {}

  /** One survey of a course. */
  public record SurveyResponse(
      SurveyAudience audience,
      String step,
      List<LocalDate> sent,
      int recipients,
      int replies,
      boolean withheld,
      List<SurveyQuestionResponse> questions) {}

  /** A link for the caller to pass on. */
  public record SurveyLinkResponse(String address, String path) {}

  static CaseLearningResponse of(CaseLearning learning) {
    return new CaseLearningResponse(
        learning.reviews().stream()
            .map(
                review ->
                    new ReviewLearning(
                        review.id(),
                        review.entries().stream().map(CaseLearningResponse::entry).toList(),
                        review.shared().stream().map(SharedLearningResponse::of).toList(),
                        review.course().map(CaseLearningResponse::course)))
            .toList(),
        learning.links().stream()
            .map(link -> new SurveyLinkResponse(link.address(), link.path()))
            .toList());
  }

  private static EntryResponse entry(CaseLearning.Entry entry) {
    return new EntryResponse(
        LearningItemResponse.of(entry.item()),
        entry.finding().map(ReviewFinding::sequence),
        entry.finding().map(finding -> finding.filed().addressedBy()).orElse(List.of()),
        entry.earlier().sameThemeTotal(),
        LearningItemResponse.of(entry.earlier().sameTheme()),
        LearningItemResponse.of(entry.earlier().similarWording()));
  }

  private static CourseResponse course(CaseLearning.CourseView course) {
    return new CourseResponse(
        course.findings().stream().map(LearningItemResponse::of).toList(),
        course.otherFindings(),
        course.participants(),
        course.surveys().stream()
            .map(
                survey ->
                    new SurveyResponse(
                        survey.audience(),
                        survey.step().step().id(),
                        survey.sent(),
                        survey.recipients(),
                        survey.replies(),
                        survey.withheld(),
                        survey.questions().stream().map(SurveyQuestionResponse::of).toList()))
            .toList());
  }
}
