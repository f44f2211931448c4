package org.candour.application.reviews.documents;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.disclosure.SignOffCheck;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.document.read.text.HiddenKind;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.ReviewName;

/**
 * Queries on the documents of a case, and commands on their comments. {@link AttachmentService}
 * stores the versions.
 */
public record DocumentService(
    CommandRunner runner, QueryRunner queries, AttachmentSearch attachments) {
  /**
   * Returns the headings of the policy's template that the latest version lacks. Empty if there is
   * no template, or no version whose text can be read.
   */
  public Optional<List<String>> missingSections(DocumentsView all, DocumentView document) {
    List<String> headings = document.document().rules().template();
    return document
        .latest()
        .filter(latest -> !all.onlyChecksFacts(document))
        .filter(latest -> !headings.isEmpty() && latest.state() == FileView.State.OPENS)
        .flatMap(
            latest ->
                attachments.missingFrom(
                    all.caseView().caller().user().partnership(),
                    latest.version().file().id(),
                    headings));
  }

  /**
   * Returns what the name check finds in the latest draft of a report that is to be published.
   * Empty if it is not such a draft, or the user cannot open it.
   */
  public Optional<List<String>> namesFound(DocumentsView all, DocumentView document) {
    CaseView view = all.caseView();
    return draftToCheck(document)
        .filter(draft -> !all.onlyChecksFacts(document))
        .flatMap(
            draft ->
                queries.ofCase(
                    view.caller().user(),
                    view.reference(),
                    (request, opened) ->
                        namesFound(
                            request, opened, document, SearchScope.Others.PEOPLE_AND_REFERENCES)));
  }

  /**
   * The same for the author of a document, in a case that they are already reading. It looks only
   * for that case's details, so its cost does not grow with the partnership's history.
   */
  public Optional<List<String>> ownNamesFound(
      RequestContext request, RequestContext.OpenedCase opened, DocumentView document) {
    return namesFound(request, opened, document, SearchScope.Others.NONE);
  }

  private Optional<List<String>> namesFound(
      RequestContext request,
      RequestContext.OpenedCase opened,
      DocumentView document,
      SearchScope.Others others) {
    SignOffCheck check = new SignOffCheck(request, opened.row(), opened.journal().entries());
    return draftToCheck(document)
        .flatMap(draft -> attachments.text(request, draft.version().file().id()))
        .map(text -> check.wordsFoundIn(text, others));
  }

  /**
   * Says what would stop the latest draft of a report from being published, so that it can be
   * removed before sign-off.
   */
  public List<String> hiddenContent(DocumentsView all, DocumentView document) {
    return all.onlyChecksFacts(document) || draftToCheck(document).isEmpty()
        ? List.of()
        : queries
            .read(all.caseView().caller().user(), request -> hiddenContent(request, document))
            .orElse(List.of());
  }

  /** The same for the author of a document, in a case that they are already reading. */
  public static List<String> hiddenContent(RequestContext request, DocumentView document) {
    return draftToCheck(document)
        .flatMap(
            draft ->
                request
                    .repository(FileRepository.class)
                    .find(request.partnership(), draft.version().file().id()))
        .flatMap(FileRow::hidden)
        .orElse(Set.of())
        .stream()
        .filter(HiddenKind::stopsPublication)
        .sorted()
        .map(HiddenKind::describe)
        .toList();
  }

  private static Optional<DocumentView.Version> draftToCheck(DocumentView document) {
    return document
        .latest()
        .filter(latest -> latest.state() == FileView.State.OPENS)
        .filter(
            latest ->
                latest.status() == DocumentView.Status.DRAFT
                    || latest.status() == DocumentView.Status.NOT_SIGNED_OFF)
        .filter(
            latest -> SignOffCheck.appliesTo(document.document().type(), document.document().id()));
  }

  /** Returns the documents of a case that the caller is already reading. */
  public static DocumentsView read(
      RequestContext request, RequestContext.OpenedCase opened, CaseView view) {
    return new DocumentsViewBuilder(request, opened, view).build();
  }

  /** Returns the documents and logs the access. Empty if the user has no access to the case. */
  public Optional<DocumentsView> view(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) -> Optional.of(new DocumentsViewBuilder(request, opened).build()));
  }

  public Outcome<DocumentsView> execute(
      TenantUser user, String reference, CommentCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> handle(context, opened, command),
        () -> view(user, reference));
  }

  private static DocumentsView handle(
      CommandContext context, RequestContext.OpenedCase opened, CommentCommand command) {
    DocumentsView before = new DocumentsViewBuilder(context.request(), opened).build();
    DocumentView document =
        before
            .find(command.review(), command.document())
            .orElseThrow(() -> RollbackException.notFound("document"));
    List<JournalEvent> events =
        new CommentEventMapper(context.caller(), document.factCheck()::ownAgency)
            .eventsFor(command);
    boolean toAgencies =
        command instanceof CommentCommand.ProposeFactCheck
            || command instanceof CommentCommand.SendFactCheck;
    CaseCommandHandler cases = new CaseCommandHandler(context);
    RequestContext.OpenedCase after =
        toAgencies || command instanceof CommentCommand.CirculateDraft
            ? cases.appendOnce(opened, events)
            : cases.appendAndReload(opened, events);
    // Only a valid command gets this far, so the version is the latest and the caller manages it.
    if (toAgencies) {
      Optional<Reason> refusal =
          ReviewDocuments.of(
                  opened.assessment().review(command.review()).orElseThrow(),
                  opened.journal().entries())
              .latest(command.document(), Optional.empty())
              .flatMap(new DraftRestrictionCheck(context, opened)::refusal);
      if (refusal.isPresent()) {
        throw RollbackException.refused(refusal.get());
      }
    }
    return new DocumentsViewBuilder(context.request(), after).build();
  }

  /**
   * Returns a blank template for Word.
   *
   * @param version the framework version; empty for the one in force
   */
  public Optional<GeneratedPaper> template(
      TenantUser user, Optional<Integer> version, String type, String id) {
    return template(user, version, type, id, Optional.empty());
  }

  /**
   * The same, headed with a name that an outcome can give that type. Any other name is not found.
   */
  public Optional<GeneratedPaper> template(
      TenantUser user, Optional<Integer> version, String type, String id, Optional<String> called) {
    return queries.find(
        user,
        request ->
            framework(request, version).stream()
                .filter(
                    framework ->
                        called.isEmpty()
                            || framework.pathway(type).stream()
                                .flatMap(ReviewName::possibleFor)
                                .anyMatch(called.get()::equals))
                .flatMap(framework -> DocumentTemplate.of(framework).stream())
                .filter(template -> template.type().equals(type) && template.id().equals(id))
                .findFirst()
                .map(template -> template.paper(LetterheadService.printed(request), called)));
  }

  /** A version that has yet to come into force is not found. */
  private static Optional<Framework> framework(RequestContext request, Optional<Integer> version) {
    Framework current = request.framework();
    if (version.isEmpty()) {
      return Optional.of(current);
    }
    return request
        .data()
        .history()
        .version(version.get())
        .filter(found -> found.version() <= current.version());
  }
}
