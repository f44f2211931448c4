package org.candour.web.cases.overview;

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

  /** Returns the last of the review's documents that has a version and is not yet signed off. */
  static Optional<DraftCard> of(ReviewStatus review, CaseView view) {
    ReviewDocuments documents =
        new ReviewDocuments(
            review,
            Journal.of(view.history()).known().stream()
                .filter(known -> view.showsAnswers(known.sequence()))
                .toList());
    return ReviewDocument.of(review.type()).stream()
        .filter(
            document -> documents.signOffs(document.id()).stream().anyMatch(step -> !step.isDone()))
        .flatMap(
            document ->
                documents
                    .latest(document.id(), Optional.empty())
                    .map(
                        version ->
                            of(document, version, Comments.on(documents, document.id()), view))
                    .stream())
        .reduce((earlier, later) -> later);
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
            + " sent it on "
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
