package org.candour.web.reviews.documents;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.domain.body.Body;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of one document: its versions, its comments and the forms that the user may use. A
 * list of at most one element represents an optional part.
 *
 * @param versions newest first
 * @param task the step at which it is handed in, if that is the user's to do now
 * @param noComments who replied that they have no comments
 */
public record DocumentPage(
    CaseHeader head,
    String name,
    String action,
    String key,
    boolean draft,
    List<VersionLine> versions,
    List<String> missingSections,
    List<UploadForm> upload,
    List<Link> task,
    List<Circulation> circulations,
    List<CirculateForm> circulate,
    List<ReplyForm> reply,
    List<CommentLine> comments,
    List<String> noComments,
    ErrorSummary errors) {

  /** A circulation for comment. */
  public record Circulation(String summary, String message, String awaited) {}

  /** The form that sends the latest version for comment. */
  public record CirculateForm(
      int version, List<Question.Pick> bodies, Question.Parts closes, String message) {}

  /**
   * The form for a comment.
   *
   * @param agencies those for which the business unit can record one
   * @param mayDecline whether “no comments” is offered
   */
  public record ReplyForm(
      List<Question.Pick> versions,
      List<Question.Pick> agencies,
      String where,
      String text,
      boolean mayDecline) {}

  /**
   * A comment.
   *
   * @param choices the ways to answer it; empty if the user may not
   * @param answer the author's reply, or what the user has typed
   */
  public record CommentLine(
      long sequence,
      String where,
      String text,
      String by,
      boolean replaced,
      String status,
      String colour,
      String answer,
      String answeredBy,
      List<Question.Pick> choices) {}

  static DocumentPage of(
      DocumentsView all,
      DocumentView document,
      List<String> missingSections,
      FormData form,
      List<FieldError> errors) {
    CaseView view = all.caseView();
    ReviewStatus review = view.assessment().review(document.review()).orElseThrow();
    String url =
        DocumentUrls.page(
            view.caller(), view.reference(), document.review(), document.document().id());
    return new DocumentPage(
        CaseHeader.of(view, "/report"),
        document.document().name(),
        url,
        UUID.randomUUID().toString(),
        document
            .latest()
            .filter(
                latest ->
                    latest.status() != DocumentView.Status.SIGNED_OFF
                        && latest.status() != DocumentView.Status.CURRENT)
            .isPresent(),
        document.versions().stream()
            .sorted(Comparator.comparingLong(version -> -version.version().sequence()))
            .map(version -> VersionLine.of(view, version))
            .toList(),
        missingSections,
        document.mayManage()
            ? List.of(UploadForm.of(view, review, document.document(), List.of(), url, errors))
            : List.of(),
        task(view, review, document.document().step()),
        document.rounds().stream().map(DocumentPage::circulation).toList(),
        document
            .latest()
            .filter(
                latest ->
                    document.mayManage() && !document.document().rules().commentsFrom().isEmpty())
            .map(latest -> circulateForm(view, document, latest, form))
            .stream()
            .toList(),
        document.toCommentOn().isEmpty() ? List.of() : List.of(replyForm(view, document, form)),
        document.comments().stream()
            .filter(comment -> !comment.event().nothing())
            .sorted(Comparator.comparing(comment -> !comment.awaitsAnswer()))
            .map(comment -> commentLine(all, document, comment, form))
            .toList(),
        document.comments().stream()
            .filter(comment -> comment.event().nothing())
            .map(comment -> by(all, comment))
            .toList(),
        ErrorSummary.of(errors));
  }

  private static List<Link> task(CaseView view, ReviewStatus review, Step step) {
    String url =
        CaseHeader.stepsUrl(CaseHeader.url(view.caller(), view.reference()), review.review())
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

  private static Circulation circulation(DocumentView.Round round) {
    CommentEvent.DraftCirculated event = round.round().event();
    return new Circulation(
        "Version "
            + event.version()
            + " was sent to "
            + Sentence.and(round.bodies())
            + ". Last day for comments: "
            + LondonTime.format(event.closes())
            + ".",
        round.round().message(),
        round.awaited().isEmpty()
            ? ""
            : "No reply yet from " + Sentence.and(round.awaited()) + ".");
  }

  private static CirculateForm circulateForm(
      CaseView view, DocumentView document, DocumentView.Version latest, FormData form) {
    return new CirculateForm(
        latest.version().number(),
        document.document().rules().commentsFrom().stream()
            .map(
                id ->
                    new Question.Pick(
                        id,
                        view.framework().body(id).map(Body::name).orElse(id),
                        form.all("bodies").contains(id)))
            .toList(),
        Question.Parts.of(CommentForm.CLOSES, form),
        form.text("message"));
  }

  private static ReplyForm replyForm(CaseView view, DocumentView document, FormData form) {
    int newest = document.toCommentOn().get(document.toCommentOn().size() - 1);
    String chosen =
        document.toCommentOn().stream()
            .map(Object::toString)
            .filter(form.text("version")::equals)
            .findFirst()
            .orElse(Integer.toString(newest));
    boolean forOthers = view.caller().inBusinessUnit();
    return new ReplyForm(
        document.toCommentOn().stream()
            .map(Object::toString)
            .map(number -> new Question.Pick(number, "Version " + number, number.equals(chosen)))
            .toList(),
        forOthers
            ? view.framework().agencies().values().stream()
                .map(
                    agency ->
                        new Question.Pick(
                            agency.id(), agency.name(), form.is("agency", agency.id())))
                .toList()
            : List.of(),
        form.text("where"),
        form.text("text"),
        forOthers
            || document.comments().stream()
                .noneMatch(
                    comment ->
                        comment.event().version() == newest
                            && comment
                                .entry()
                                .metadata()
                                .by()
                                .person()
                                .equals(view.caller().user().person())));
  }

  private static CommentLine commentLine(
      DocumentsView all, DocumentView document, Comments.Comment comment, FormData form) {
    long sequence = comment.entry().sequence();
    Optional<Comments.Reply> reply = comment.reply();
    String chosen = form.text(CommentForm.accepted(sequence));
    return new CommentLine(
        sequence,
        comment.where().isEmpty() ? "The whole draft" : comment.where(),
        comment.text(),
        by(all, comment),
        document.isOnReplacedVersion(comment),
        reply.map(found -> found.accepted() ? "Accepted" : "Not accepted").orElse("Not answered"),
        reply.map(found -> found.accepted() ? "green" : "grey").orElse("yellow"),
        reply.map(Comments.Reply::text).orElseGet(() -> form.text(CommentForm.reply(sequence))),
        reply
            .map(found -> "Answered by " + all.author(found.entry()) + " on " + day(found.entry()))
            .orElse(""),
        reply.isEmpty() && document.mayManage()
            ? List.of(
                new Question.Pick("yes", "Accepted", chosen.equals("yes")),
                new Question.Pick("no", "Not accepted", chosen.equals("no")))
            : List.of());
  }

  private static String by(DocumentsView all, Comments.Comment comment) {
    boolean late =
        comment.entry().verdict().marks().stream()
            .anyMatch(flag -> flag.kind() == EntryFlag.Kind.LATE);
    return all.author(comment.entry())
        + comment
            .event()
            .agency()
            .map(id -> ", for " + FrameworkNames.agency(all.caseView().framework(), id))
            .orElse("")
        + ". Version "
        + comment.event().version()
        + ", "
        + day(comment.entry())
        + (late ? ", after the closing day" : "");
  }

  private static String day(JournalEntry entry) {
    return LondonTime.format(LondonTime.dayOf(entry.metadata().recorded()));
  }
}
