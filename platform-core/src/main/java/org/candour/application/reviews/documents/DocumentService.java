package org.candour.application.reviews.documents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.SignOffCheck;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.reviews.reports.LetterheadService;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.Task;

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
    return document
        .latest()
        .filter(latest -> latest.state() == FileView.State.OPENS)
        .filter(
            latest ->
                latest.status() == DocumentView.Status.DRAFT
                    || latest.status() == DocumentView.Status.NOT_SIGNED_OFF)
        .filter(
            latest ->
                view.assessment()
                    .review(document.review())
                    .filter(
                        review -> SignOffCheck.appliesTo(review.type(), document.document().id()))
                    .isPresent())
        .flatMap(
            latest ->
                queries.ofCase(
                    view.caller().user(),
                    view.reference(),
                    (request, opened) ->
                        attachments
                            .text(request, latest.version().file().id())
                            .map(
                                new SignOffCheck(request, opened.row(), opened.journal().entries())
                                    ::wordsFoundIn)));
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
    if (before.find(command.review(), command.document()).isEmpty()) {
      throw RollbackException.notFound("document");
    }
    RequestContext.OpenedCase after =
        new CaseCommandHandler(context)
            .appendAndReload(opened, List.of(eventFor(command, context.caller())));
    return new DocumentsViewBuilder(context.request(), after).build();
  }

  private static JournalEvent eventFor(CommentCommand command, Caller caller) {
    Map<String, Value> answers = new HashMap<>();
    if (command instanceof CommentCommand.CirculateDraft circulate) {
      put(answers, CommentEvent.DraftCirculated.MESSAGE, circulate.message());
      return new CommentEvent.DraftCirculated(
          command.review(),
          command.document(),
          circulate.version(),
          Set.copyOf(circulate.bodies()),
          circulate.closes(),
          answers);
    }
    if (command instanceof CommentCommand.CommentOnDraft comment) {
      put(answers, CommentEvent.DraftCommented.WHERE, comment.where());
      put(answers, CommentEvent.DraftCommented.TEXT, comment.text());
      return new CommentEvent.DraftCommented(
          command.review(),
          command.document(),
          comment.version(),
          comment.agency().or(() -> ownAgency(caller)),
          comment.nothing(),
          answers);
    }
    CommentCommand.AnswerComment answer = (CommentCommand.AnswerComment) command;
    put(answers, CommentEvent.CommentAnswered.REPLY, answer.reply());
    return new CommentEvent.CommentAnswered(
        command.review(), command.document(), answer.comment(), answer.accepted(), answers);
  }

  private static Optional<String> ownAgency(Caller caller) {
    return caller.inBusinessUnit() || caller.scrutineer()
        ? Optional.empty()
        : caller.agencies().stream().filter(caller.framework()::knowsAgency).sorted().findFirst();
  }

  private static void put(Map<String, Value> answers, String key, String typed) {
    String text = TextInput.strip(typed.replace("\r\n", "\n"));
    if (!text.isEmpty()) {
      answers.put(key, new Value.Text(text));
    }
  }

  /** Returns the drafts that the user has to comment on, and those with comments to answer. */
  public List<OpenTaskItem> tasks(TenantUser user) {
    return queries.read(user, DocumentService::tasks).orElse(List.of());
  }

  /** Returns the caller's tasks within an existing request. */
  public static List<OpenTaskItem> tasks(RequestContext request) {
    return TaskQuery.of(request).personal(Task.Kind.COMMENT, Task.Kind.ANSWER_COMMENTS);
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
