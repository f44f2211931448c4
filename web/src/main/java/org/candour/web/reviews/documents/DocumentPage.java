package org.candour.web.reviews.documents;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.domain.body.Body;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.comments.CommentThread;

/**
 * View model of one document: its versions, its comments and the forms that the user may use. A
 * list of at most one element represents an optional part.
 *
 * @param changesAsked the decision or reply that asks for changes, if one does
 * @param versions newest first
 * @param namesFound what the name check found in the latest draft
 * @param hiddenContent what would stop that draft from being published
 * @param task the step at which it is handed in, if that is the user's to do now
 */
public record DocumentPage(
    CaseHeader head,
    ChallengeList challenges,
    String name,
    String action,
    boolean draft,
    List<EarlierDecision> changesAsked,
    List<VersionLine> versions,
    List<String> missingSections,
    List<String> namesFound,
    List<String> hiddenContent,
    List<UploadForm> upload,
    List<Link> task,
    List<CirculateForm> circulate,
    CommentThread thread,
    FactCheckSection factCheck) {

  /** The form that sends the latest version for comment. */
  public record CirculateForm(int version, List<Option> bodies) {}

  static DocumentPage of(
      DocumentsView all,
      DocumentView document,
      List<String> missingSections,
      List<String> namesFound,
      List<String> hiddenContent,
      String chosenVersion,
      Supplier<Optional<BusinessUnitContact>> contact) {
    CaseView view = all.caseView();
    ReviewStatus review = view.assessment().review(document.review()).orElseThrow();
    String url = DocumentUrls.page(view, document.review(), document.document().id());
    return new DocumentPage(
        CaseHeader.of(view, "/report"),
        ChallengeList.atStep(view, document.review(), document.document().step().id()),
        document.document().name(),
        url,
        document.latest().filter(DocumentPage::isDraft).isPresent(),
        document.mayManage()
            ? EarlierDecision.askingForChanges(view, review, document.document())
            : List.of(),
        document.versions().stream()
            .sorted(Comparator.comparingLong(version -> -version.version().sequence()))
            .map(version -> VersionLine.of(view, version))
            .toList(),
        missingSections,
        namesFound,
        hiddenContent,
        document.mayManage()
            ? List.of(UploadForm.of(view, review, document.document(), List.of(), url, List.of()))
            : List.of(),
        task(view, review, document.document().step()),
        document
            .latest()
            .filter(latest -> document.canCirculate())
            .map(latest -> circulateForm(view, document, latest))
            .stream()
            .toList(),
        CommentThread.of(
            document.rounds().stream()
                .map(
                    round ->
                        CommentThread.circulation(
                            round.round(), Sentence.and(round.bodies()), round.awaited()))
                .toList(),
            document.comments(),
            new CommentThread.Reader(
                view.framework(), all::author, document::isOnReplacedVersion, document.mayManage()),
            document.toCommentOn().isEmpty()
                ? List.of()
                : List.of(replyForm(all, document, chosenVersion))),
        FactCheckSection.of(all, document, contact));
  }

  private static boolean isDraft(DocumentView.Version version) {
    return version.status() != DocumentView.Status.SIGNED_OFF
        && version.status() != DocumentView.Status.CURRENT;
  }

  private static List<Link> task(CaseView view, ReviewStatus review, Step step) {
    String url =
        CaseHeader.stepsUrl(CaseHeader.url(view), review.review())
            + Urls.of(step.id(), step.owner() instanceof Owner.ByAgency ? "return" : "do");
    return review.offers().stream()
        .filter(
            offer ->
                offer.step().equals(step.id())
                    && offer.act() == Offer.Act.DO
                    && view.isTheirs(review.review(), offer))
        .map(offer -> Link.to(offer.label(), url))
        .toList();
  }

  private static CirculateForm circulateForm(
      CaseView view, DocumentView document, DocumentView.Version latest) {
    return new CirculateForm(
        latest.version().number(),
        document.document().rules().commentsFrom().stream()
            .map(id -> new Option(id, view.framework().body(id).map(Body::name).orElse(id)))
            .toList());
  }

  private static CommentThread.ReplyForm replyForm(
      DocumentsView all, DocumentView document, String chosenVersion) {
    List<String> versions = document.toCommentOn().stream().map(Object::toString).toList();
    String selected =
        versions.contains(chosenVersion) ? chosenVersion : versions.get(versions.size() - 1);
    return new CommentThread.ReplyForm(
        versions.stream()
            .map(number -> new Question.Pick(number, "Version " + number, number.equals(selected)))
            .toList(),
        all.canCommentForAgencies()
            ? CommentThread.agencies(all.caseView().framework())
            : List.of(),
        all.canDecline(document));
  }
}
