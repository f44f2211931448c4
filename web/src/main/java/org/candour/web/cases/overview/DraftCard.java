package org.candour.web.cases.overview;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseDates;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * The draft that is on its way to sign-off.
 *
 * @param unanswered how many comments need an answer, as a sentence; empty if none does
 */
public record DraftCard(String title, String href, String summary, String unanswered) {

  /** Returns the draft from the latest step that has one. A step lists its main document first. */
  static Optional<DraftCard> of(ReviewStatus review, CaseView view) {
    ReviewDocuments documents =
        new ReviewDocuments(
            review,
            Journal.of(view.history()).known().stream()
                .filter(known -> view.showsAnswers(known.sequence()))
                .toList());
    List<ReviewDocument> drafts =
        ReviewDocument.of(review.type()).stream()
            .filter(document -> awaitsSignOff(document, documents))
            .toList();
    return drafts.stream()
        .filter(document -> document.step().equals(drafts.get(drafts.size() - 1).step()))
        .findFirst()
        .map(
            document ->
                of(
                    document,
                    documents.latest(document.id(), Optional.empty()).orElseThrow(),
                    Comments.on(documents, document.id()),
                    view));
  }

  private static boolean awaitsSignOff(ReviewDocument document, ReviewDocuments documents) {
    Optional<DocumentVersion> latest = documents.latest(document.id(), Optional.empty());
    return latest.isPresent()
        && (documents.signOffs(document.id()).stream().anyMatch(step -> !step.isDone())
            || documents.laterVersions().stream()
                .anyMatch(later -> later.version().equals(latest.get())));
  }

  private static DraftCard of(
      ReviewDocument document, DocumentVersion version, Comments comments, CaseView view) {
    long replies =
        comments.all().stream()
            .filter(comment -> comment.event().version() == version.number())
            .map(comment -> comment.entry().metadata().by().person())
            .distinct()
            .count();
    long made = comments.all().stream().filter(comment -> !comment.event().nothing()).count();
    return new DraftCard(
        document.name() + ", version " + version.number(),
        DocumentUrls.page(view, comments.review(), document.id()),
        PersonNames.nameOf(view.names(), version.attached().by().person())
            + " attached it on "
            + CaseDates.brief(
                version.attached().happened().day(), LondonTime.dayOf(view.assessment().about()))
            + "."
            + (replies == 0
                ? ""
                : " So far " + Plural.count(replies, "person has", "people have") + " commented."),
        comments.unanswered() == 0
            ? ""
            : comments.unanswered()
                + " of "
                + Plural.count(made, "comment")
                + Plural.choose(comments.unanswered(), " still needs", " still need")
                + " an answer");
  }
}
