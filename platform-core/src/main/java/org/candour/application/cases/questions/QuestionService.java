package org.candour.application.cases.questions;

import jakarta.inject.Inject;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.HeldFiles;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.RequestChangeNotifier;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.AgencyQuestion;

/** Puts questions to the agencies that were asked for a return, and takes their replies. */
@SingletonBean
public class QuestionService {
  private final Store store;
  private final FileStorageConfig storage;
  private final CommandRunner runner;
  private final QueryRunner queries;

  @Inject
  public QuestionService(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.store = store;
    this.storage = storage;
    this.runner = new CommandRunner(store, cache, clock);
    this.queries = new QueryRunner(store, cache, clock);
  }

  public Optional<CaseQuestions> view(TenantUser user, String reference) {
    return queries.ofCase(user, reference, (request, opened) -> Optional.of(read(request, opened)));
  }

  public Outcome<CaseQuestions> execute(
      TenantUser user, String reference, QuestionCommand command, CommandOptions options) {
    Optional<HeldFiles> held = Optional.empty();
    List<HeldFile> files = new ArrayList<>();
    if (command instanceof QuestionCommand.ReplyToQuestion reply && !reply.uploads().isEmpty()) {
      held = view(user, reference).map(questions -> heldFor(questions, reply.question()));
      held.ifPresent(
          from ->
              reply.uploads().stream()
                  .distinct()
                  .forEach(token -> from.find(token).ifPresent(files::add)));
    }
    Outcome<CaseQuestions> outcome =
        runner.onCase(
            user,
            reference,
            command,
            options,
            (context, opened) ->
                read(
                    context.request(),
                    new QuestionCommandHandler(context, opened).execute(command, files)),
            () -> view(user, reference));
    if (outcome instanceof Outcome.Done<CaseQuestions>) {
      held.ifPresent(from -> files.forEach(from::index));
    }
    return outcome;
  }

  /** Whether anyone at a question's agency can be emailed that it has changed. */
  public boolean reachesAgency(TenantUser user, String reference, long id) {
    return queries
        .ofCase(
            user,
            reference,
            (request, opened) ->
                read(request, opened)
                    .find(id)
                    .map(
                        question ->
                            new RequestChangeNotifier(MailEnqueuer.of(request), opened.row().id())
                                .reaches(question, opened.caseFile(), opened.assessment())))
        .orElse(false);
  }

  /** Holds a file for a reply. It joins the case only when the reply is sent. */
  public Outcome<HeldFile> upload(
      CaseQuestions questions, AgencyQuestion question, IncomingFile sent) throws IOException {
    if (!questions.canReply(question)) {
      return new Outcome.Refused<>(
          List.of(Reason.integrity("question", "This question is not waiting for your reply.")));
    }
    return heldFor(questions, question.id()).hold(sent, queries.now());
  }

  /** Finds a file that the user has uploaded for a reply. */
  public Optional<HeldFile> uploaded(
      CaseQuestions questions, AgencyQuestion question, String token) {
    return heldFor(questions, question.id()).find(token);
  }

  private HeldFiles heldFor(CaseQuestions questions, long question) {
    CaseView view = questions.view();
    return new HeldFiles(
        store, storage, view.caller().user(), "reply/" + view.id() + "/" + question);
  }

  private static CaseQuestions read(RequestContext request, RequestContext.OpenedCase opened) {
    return CaseQuestions.of(opened, new CaseViewBuilder(request).ofCase(opened));
  }
}
