package org.candour.application.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseSubmission.Receipt;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.messaging.mail.ChallengeNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.validation.Ruling;

/** Commands and queries on a case. */
public record CaseService(CommandRunner runner, QueryRunner queries, CaseFollowUp followUp) {
  /** Creates a service for commands that complete no step, such as notes and erasures. */
  public CaseService(CommandRunner runner, QueryRunner queries) {
    this(runner, queries, (context, row, assessment) -> false);
  }

  /** Makes a referral, which creates a case with its first review. */
  public Outcome<CaseView> refer(
      TenantUser user, ReferralCommand.Refer command, CommandOptions options) {
    return refer(user, command, List.of(), options);
  }

  /** Makes a referral and links the new case to others, or does neither. */
  public Outcome<CaseView> refer(
      TenantUser user,
      ReferralCommand.Refer command,
      List<CaseLinkCommand.LinkCase> links,
      CommandOptions options) {
    return runner.write(
        user,
        command,
        options,
        Optional.empty(),
        context -> create(context, command, links),
        reference -> view(user, reference));
  }

  /**
   * Forecasts the national date of a referral, without making it. Empty also if the referral would
   * be refused.
   */
  public Optional<NationalDeadline> nationalDeadline(
      TenantUser user, ReferralCommand.Refer command, CommandOptions options) {
    return queries.find(
        user,
        request ->
            forecast(
                new CommandContext(request, options),
                Ids.next(request.now()),
                List.of(),
                ReferralEvents.of(command)));
  }

  /** The same for another review in an existing case. */
  public Optional<NationalDeadline> nationalDeadline(
      TenantUser user, String reference, ReviewCommand.OpenReview command, CommandOptions options) {
    return queries.ofCase(
        user,
        ReadKind.CASE,
        reference,
        (request, opened) -> {
          CommandContext context = new CommandContext(request, options);
          List<JournalEvent> events =
              new ReviewEventMapper(context, opened.row(), opened.journal()).eventsFor(command);
          // The forecast draws on the whole case, so it is only for those who read it all.
          return currentView(request, opened).isLimited() || !opened.undeclared().isEmpty()
              ? Optional.empty()
              : forecast(context, opened.row().id(), opened.journal().entries(), events);
        });
  }

  private static Optional<NationalDeadline> forecast(
      CommandContext context, String id, List<JournalEntry> journal, List<JournalEvent> events) {
    Ruling ruling =
        Engine.validate(context.data().asCaseFile(id, journal), context.proposal(events));
    if (!(ruling instanceof Ruling.Admitted admitted)) {
      return Optional.empty();
    }
    List<JournalEntry> all = Stream.concat(journal.stream(), admitted.entries().stream()).toList();
    Assessment after =
        Engine.assess(context.data().asCaseFile(id, all), context.now(), context.now());
    return after.reviews().stream()
        .reduce((earlier, later) -> later)
        .flatMap(review -> NationalDeadline.of(review, after));
  }

  /** Makes a referral as part of another command. */
  public CommandRunner.Written<CaseView> create(
      CommandContext context, ReferralCommand.Refer command) {
    ReferrerEmailCheck.require(command.answers());
    CaseCommandHandler.UpdatedCase created =
        followedUp(context, new CaseOpener(context).refer(command));
    return new CommandRunner.Written<>(
        viewOf(context.request(), created), created.row().reference());
  }

  /** The same, with links from the new case to others. */
  public CommandRunner.Written<CaseView> create(
      CommandContext context, ReferralCommand.Refer command, List<CaseLinkCommand.LinkCase> links) {
    return new CaseLinkHandler(context.request()).linkNew(create(context, command), links);
  }

  /** Executes commands in turn, or none if any is refused. The last one names the operation. */
  public Outcome<CaseView> executeAll(
      TenantUser user, String reference, List<CaseCommand> commands, CommandOptions options) {
    CaseCommand last = commands.get(commands.size() - 1);
    return runner.onCase(
        user,
        reference,
        last,
        options,
        (context, opened) -> {
          requireCurrent(context, opened, last);
          RequestContext.OpenedCase current = opened;
          for (CaseCommand earlier : commands.subList(0, commands.size() - 1)) {
            apply(context, current, earlier);
            current = context.openCase(reference);
          }
          return viewOf(context.request(), apply(context, current, last));
        },
        () -> view(user, reference));
  }

  /** Executes a command on a case. */
  public Outcome<CaseView> execute(
      TenantUser user, String reference, CaseCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> applyIfCurrent(context, opened, command),
        () -> view(user, reference));
  }

  private CaseView applyIfCurrent(
      CommandContext context, RequestContext.OpenedCase opened, CaseCommand command) {
    requireCurrent(context, opened, command);
    return viewOf(context.request(), apply(context, opened, command));
  }

  private static void requireCurrent(
      CommandContext context, RequestContext.OpenedCase opened, CaseCommand command) {
    if (context.isStale(command, opened.journal().head())) {
      throw new RollbackException(new Outcome.Changed<>(currentView(context.request(), opened)));
    }
  }

  /**
   * Parses and executes a command in one transaction. Returning the case is logged as an access.
   */
  public Outcome<Receipt> submit(TenantUser user, String reference, CaseSubmission submission) {
    Outcome<Receipt> outcome =
        runner.prepareAndWrite(
            user,
            reference,
            submission.hasKey(),
            request -> prepare(request, reference, submission),
            stored -> view(user, stored).map(submission::receipt));
    // The command was rolled back, so it could not log the access.
    return outcome instanceof Outcome.Changed
        ? reread(user, reference, view -> new Outcome.Changed<>(Receipt.of(view)))
        : outcome;
  }

  private CommandRunner.Prepared<Receipt> prepare(
      RequestContext request, String reference, CaseSubmission submission) {
    RequestContext.OpenedCase opened =
        request.open(reference).orElseThrow(() -> RollbackException.notFound("case"));
    CaseSubmission.Parsed parsed =
        submission.parser().apply(new CaseViewBuilder(request).frameworkOf(opened));
    return new CommandRunner.Prepared<>(
        parsed.command(),
        parsed.options(),
        context ->
            new CommandRunner.Written<>(
                applySubmitted(context, opened, parsed.command(), submission.wantsCase()),
                opened.row().reference()));
  }

  private Receipt applySubmitted(
      CommandContext context,
      RequestContext.OpenedCase opened,
      CaseCommand command,
      boolean wantsCase) {
    CommandContext.requireDeclarations(opened);
    if (context.isStale(command, opened.journal().head())) {
      throw new RollbackException(new Outcome.Changed<>(Receipt.of(opened.journal().head())));
    }
    CaseCommandHandler.UpdatedCase updated = apply(context, opened, command);
    return wantsCase ? withCase(context.request(), updated) : Receipt.of(updated.head());
  }

  private static Receipt withCase(RequestContext request, CaseCommandHandler.UpdatedCase updated) {
    request.logAccess(ReadKind.CASE, updated.row().id());
    return Receipt.of(viewOf(request, updated));
  }

  private CaseCommandHandler.UpdatedCase apply(
      CommandContext context, RequestContext.OpenedCase opened, CaseCommand command) {
    CaseCommandHandler.UpdatedCase updated =
        new CaseCommandHandler(context).onCase(opened.row(), opened.journal(), command);

    return followedUp(context, updated);
  }

  private CaseCommandHandler.UpdatedCase followedUp(
      CommandContext context, CaseCommandHandler.UpdatedCase updated) {
    if (!followUp.after(context, updated.row(), updated.assessment())) {
      return updated;
    }
    LoadedCase now = context.load(updated.row().id());
    return new CaseCommandHandler.UpdatedCase(
        updated.row(), now.journal().entries(), now.assessment(), now.journal().head());
  }

  private static CaseView viewOf(RequestContext request, CaseCommandHandler.UpdatedCase updated) {
    PartnershipData.StoredJournal journal =
        new PartnershipData.StoredJournal(updated.entries(), updated.head());
    return new CaseViewBuilder(request)
        .ofCase(updated.row().id(), journal, updated.assessment(), updated.assessment());
  }

  private <T> Outcome<T> reread(
      TenantUser user, String reference, Function<CaseView, Outcome<T>> outcome) {
    return view(user, reference).map(outcome).orElseGet(() -> new Outcome.NotFound<>("case"));
  }

  /** Returns the current view of a case and logs the access. */
  public Optional<CaseView> view(TenantUser user, String reference) {
    return view(user, reference, ReadKind.CASE);
  }

  /** Returns the current view of a case and logs an access of the given kind. */
  public Optional<CaseView> view(TenantUser user, String reference, ReadKind kind) {
    return queries.ofCase(
        user, kind, reference, (request, opened) -> Optional.of(currentView(request, opened)));
  }

  /** Returns a case as it was known at an instant, and logs the access. */
  public Optional<CaseView> view(TenantUser user, String reference, Instant asKnownAt) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            Optional.of(new CaseViewBuilder(request).ofCase(opened, Optional.of(asKnownAt))));
  }

  /** Returns the caller's current view of a case that they have opened. */
  public static CaseView currentView(RequestContext request, RequestContext.OpenedCase opened) {
    return new CaseViewBuilder(request).ofCase(opened);
  }

  /** Assembles a paper of a review on demand, and logs the access or its refusal. */
  public Optional<PaperView> paper(TenantUser user, String reference, String review, String paper) {
    return queries.ofCase(
        user,
        ReadKind.PAPER,
        reference,
        (request, opened) ->
            PaperView.of(currentView(request, opened), review, paper, request.now()),
        CaseService::recordPaper);
  }

  private static void recordPaper(RequestContext request, CaseRow row, PaperView shown) {
    shown
        .paper()
        .ifPresent(
            paperStatus ->
                request
                    .accessLog()
                    .logPaper(
                        request.caller(),
                        paperStatus.paper().name(),
                        !paperStatus.against().isEmpty(),
                        row.id()));
  }

  /**
   * Returns who must be told if the case is closed as a mistake. Only the business unit may ask.
   */
  public Optional<AgenciesToTell> agenciesToTell(
      TenantUser user, String reference, boolean sendsEmail) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            request.caller().inBusinessUnit() && opened.undeclared().isEmpty()
                ? Optional.of(AgenciesToTell.of(request, opened, sendsEmail))
                : Optional.empty());
  }

  /** Whether the scrutineer who raised a challenge cannot be emailed about its answer. */
  public boolean cannotTellOfAnswer(
      TenantUser user, String reference, long challenge, boolean hasMailServer) {
    return queries
        .ofCase(
            user,
            reference,
            (request, opened) ->
                Optional.of(
                    new ChallengeNotifier(MailEnqueuer.of(request))
                        .cannotReach(request.load(opened.row()), challenge, hasMailServer)))
        .orElse(false);
  }
}
