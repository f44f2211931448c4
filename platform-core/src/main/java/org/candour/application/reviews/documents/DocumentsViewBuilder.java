package org.candour.application.reviews.documents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentRoles;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * Builds a {@link DocumentsView}. Statuses come from the whole journal, and content only from the
 * entries that the user may read.
 */
final class DocumentsViewBuilder {
  private final RequestContext request;
  private final RequestContext.OpenedCase opened;
  private final CaseView view;
  private final List<KnownEntry> readable;
  private final Map<Long, FileView.State> files = new HashMap<>();

  DocumentsViewBuilder(RequestContext request, RequestContext.OpenedCase opened) {
    this(request, opened, new CaseViewBuilder(request).ofCase(opened));
  }

  DocumentsViewBuilder(RequestContext request, RequestContext.OpenedCase opened, CaseView view) {
    this.request = request;
    this.opened = opened;
    this.view = view;
    Set<Long> visible =
        view.history().stream()
            .map(JournalEntry::sequence)
            .filter(view::showsAnswers)
            .collect(Collectors.toSet());
    this.readable =
        AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
            .restricted()
            .withoutQuotations(opened.journal().entries())
            .known()
            .stream()
            .filter(known -> visible.contains(known.sequence()))
            .toList();
    for (FileView file : FileView.attachedBy(request, opened.row().id(), view.history())) {
      files.put(file.sequence(), file.state());
      file.earlier().forEach(earlier -> files.put(earlier.sequence(), earlier.state()));
    }
  }

  DocumentsView build() {
    List<DocumentView> all = new ArrayList<>();
    for (ReviewStatus review : opened.assessment().reviews()) {
      for (ReviewDocument document : ReviewDocument.of(review.type())) {
        DocumentView shown = of(review, document);
        if (!shown.versions().isEmpty()
            || !shown.factCheck().checks().isEmpty()
            || isExpected(review, document)) {
          all.add(shown);
        }
      }
    }
    return new DocumentsView(view, all, request.data().names());
  }

  /**
   * Whether the user can see that its step has begun, and could read the document if it were there.
   */
  private boolean isExpected(ReviewStatus review, ReviewDocument document) {
    boolean restricted =
        view.papers().stream()
            .anyMatch(
                paper ->
                    paper.review().equals(review.review())
                        && !paper.against().isEmpty()
                        && paper.paper().drawnFrom().contains(document.step().id()));
    return !restricted
        && view.assessment()
            .step(review.review(), document.step().id())
            .filter(
                step ->
                    step.state() != StepStatus.State.WAITS
                        && step.state() != StepStatus.State.NOT_ASKED)
            .isPresent();
  }

  private DocumentView of(ReviewStatus review, ReviewDocument document) {
    ReviewDocuments whole = ReviewDocuments.of(review, opened.journal().entries());
    ReviewDocuments seen = new ReviewDocuments(review, readable);
    DocumentRoles roles =
        DocumentRoles.of(opened.caseFile(), opened.assessment(), review, document);
    Comments comments = Comments.on(seen, document.id());
    boolean writable = !request.caller().closed() && view.erased().isEmpty();
    boolean manages = roles.canManage(request.person());
    boolean mayManage = writable && manages && !document.isPerAgency();
    FactCheckView factCheck =
        new FactCheckViewBuilder(
                request,
                opened,
                new FactChecks(whole, document.id()),
                new FactChecks(seen, document.id()))
            .build(document, mayManage);
    return new DocumentView(
        review.review(),
        document,
        seen.versions().stream()
            .filter(version -> version.document().equals(document.id()))
            .map(version -> version(version, whole, document))
            .toList(),
        comments.rounds().stream()
            .map(
                round ->
                    new DocumentView.Round(
                        round,
                        bodies(round),
                        manages ? awaited(round, comments, roles) : List.of()))
            .toList(),
        withStatuses(comments, Comments.on(whole, document.id())),
        comments.all().stream()
            .map(comment -> comment.event().version())
            .filter(number -> isReplaced(whole, document, number))
            .collect(Collectors.toSet()),
        factCheck,
        mayManage,
        writable ? toCommentOn(comments, roles, factCheck) : List.of(),
        publicRelease(review, document));
  }

  private Optional<String> publicRelease(ReviewStatus review, ReviewDocument document) {
    return review.type().steps().stream()
        .filter(
            step ->
                PublicationRules.of(step)
                    .flatMap(PublicationRules::document)
                    .equals(Optional.of(document.id())))
        .map(step -> ReleaseStatus.of(review.review(), step.id(), opened.journal().entries()))
        .filter(status -> status.live().filter(ReleaseStatus.Edition::isPublic).isPresent())
        .flatMap(status -> status.id().stream())
        .findFirst()
        .filter(id -> PublicPageService.isOn(request.partnership(), request.tx()));
  }

  /** A comment stays answered for a reader who cannot read the answer. */
  private static List<Comments.Comment> withStatuses(Comments seen, Comments whole) {
    Map<Long, Comments.Reply> replies = new HashMap<>();
    for (Comments.Comment comment : whole.all()) {
      comment.reply().ifPresent(reply -> replies.put(comment.entry().sequence(), reply));
    }
    return seen.all().stream()
        .map(
            comment ->
                comment.reply().isPresent()
                    ? comment
                    : new Comments.Comment(
                        comment.entry(),
                        comment.event(),
                        Optional.ofNullable(replies.get(comment.entry().sequence()))
                            .map(Comments.Reply::withoutText)))
        .toList();
  }

  /** A version that was withdrawn or erased is replaced only once there is a later one. */
  private static boolean isReplaced(ReviewDocuments whole, ReviewDocument document, int number) {
    List<DocumentVersion> versions = whole.versions(document.id(), Optional.empty());
    return versions.stream().anyMatch(version -> version.number() > number)
        && versions.stream()
            .filter(version -> version.number() == number)
            .allMatch(version -> status(version, whole) == DocumentView.Status.REPLACED);
  }

  private List<Integer> toCommentOn(
      Comments comments, DocumentRoles roles, FactCheckView factCheck) {
    boolean unit = request.caller().inBusinessUnit();
    Stream<Integer> asMember =
        comments.rounds().stream()
            .filter(round -> unit || roles.isAsked(request.person(), round))
            .map(round -> round.event().version());
    Stream<Integer> forAgency =
        factCheck.checks().stream()
            .filter(shown -> (unit || shown.own()) && shown.closed().isEmpty())
            .map(FactCheckView.AgencyCheck::version);
    return Stream.concat(asMember, forAgency).distinct().sorted().toList();
  }

  private DocumentView.Version version(
      DocumentVersion version, ReviewDocuments whole, ReviewDocument document) {
    return new DocumentView.Version(
        version,
        status(version, whole),
        version.isErased()
            ? FileView.State.ERASED
            : files.getOrDefault(version.sequence(), FileView.State.OPENS),
        name(version.attached().by().person()),
        readable.stream()
            .filter(
                known ->
                    known.isActive()
                        && whole.named(known, document.id()).equals(Optional.of(version)))
            .flatMap(known -> decision(known, whole.review(), document).stream())
            .toList());
  }

  private Optional<DocumentView.Decision> decision(
      KnownEntry known, ReviewStatus review, ReviewDocument document) {
    // An outside body can reply more than once, so its letter says which reply it came with.
    return ReviewStepKey.from(known.event())
        .filter(key -> key.review().equals(review.review()))
        .filter(
            key ->
                !key.step().equals(document.step().id())
                    || OutsideApproval.repliedAt(review.type(), key.step()).isPresent())
        .flatMap(
            key ->
                ReviewJournalIndex.outcomeOf(known.event())
                    .map(
                        outcome ->
                            new DocumentView.Decision(
                                view.formatter().step(key.review(), key.step()),
                                view.formatter().choice(key.review(), key.step(), outcome),
                                known.happened().day())));
  }

  private static DocumentView.Status status(DocumentVersion version, ReviewDocuments whole) {
    Optional<DocumentVersion> approved = whole.approved(version.document());
    if (approved.isPresent() && approved.get().number() <= version.number()) {
      return approved.get().number() == version.number()
          ? DocumentView.Status.SIGNED_OFF
          : DocumentView.Status.NOT_SIGNED_OFF;
    }
    if (!whole.latest(version.document(), version.agency()).equals(Optional.of(version))) {
      return DocumentView.Status.REPLACED;
    }
    return whole.needsSignOff(version.document())
        ? DocumentView.Status.DRAFT
        : DocumentView.Status.CURRENT;
  }

  private List<String> bodies(Comments.Round round) {
    return round.event().bodies().stream().map(request::bodyName).toList();
  }

  private List<String> awaited(Comments.Round round, Comments comments, DocumentRoles roles) {
    Set<PersonId> excluded = AccessEngine.access(opened.caseFile()).excluded().keySet();
    return roles
        .people()
        .filter(
            person ->
                roles.isAsked(person, round)
                    && !roles.canManage(person)
                    && !excluded.contains(person))
        .filter(person -> !comments.hasReplied(person, round.event().version()))
        .map(this::name)
        .sorted()
        .toList();
  }

  private String name(PersonId person) {
    return request.data().nameOf(person);
  }
}
