package org.candour.api.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.reviews.documents.ReviewDocumentsResponse;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.reports.ReportCommentsView;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;

/** The comments on a review's report, with one of the copies that were sent. */
public record ReportCommentsResponse(
    List<ReviewDocumentsResponse.CirculationResponse> circulations,
    List<ReviewDocumentsResponse.CommentResponse> comments,
    Optional<Integer> version,
    List<SectionResponse> sections,
    boolean canComment)
    implements JsonResponse {

  /** A section of the copy. */
  public record SectionResponse(
      String section,
      String name,
      List<ReportResponse.TableResponse> tables,
      String text,
      List<ReportResponse.QuestionResponse> questions,
      List<String> recommendations) {
    static SectionResponse of(ReportSection section) {
      return new SectionResponse(
          section.id(),
          section.template().name(),
          ReportResponse.TableResponse.of(section),
          section.text(),
          section.questions().stream().map(ReportResponse.QuestionResponse::of).toList(),
          section.recommendations());
    }
  }

  static ReportCommentsResponse of(ReportCommentsView view) {
    ReportView report = view.report();
    return new ReportCommentsResponse(
        report.comments().rounds().stream()
            .map(
                round ->
                    ReviewDocumentsResponse.circulation(
                        new DocumentView.Round(round, List.of(), view.awaited(round))))
            .toList(),
        report.comments().all().stream()
            .map(
                comment ->
                    ReviewDocumentsResponse.comment(
                        comment,
                        ReportCommentsView.isOnReplacedVersion(report, comment),
                        report.nameOf(comment.entry().metadata().by().person())))
            .toList(),
        view.copy().map(ReportCommentsView.Copy::version),
        view.copy().stream()
            .flatMap(copy -> copy.sections().stream())
            .map(SectionResponse::of)
            .toList(),
        view.canComment());
  }
}
