package org.candour.application.reporting.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.copies.Copy;
import org.candour.application.cases.copies.HistoryQuotations;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.journal.ErasureReason;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.LazyList;

/**
 * Imported history. The business unit imports and removes it, and the scrutineer can also read it.
 * For anyone else, every result is empty.
 */
public record HistoryService(CommandRunner runner, QueryRunner queries) {
  /** The most imported actions that one request makes ordinary actions. */
  public static final int MAX_TRACKED = 200;

  private static final int PAGE_SIZE = 50;

  public static boolean canImport(Caller caller) {
    return caller.canManageHistory() && !caller.closed();
  }

  /** Returns an importer for the history as it is now. Use it for one request only. */
  public Optional<TableImport> importer(TenantUser user, HistoryContents contents) {
    return queries.find(
        user,
        ReadKind.PAPER,
        request -> {
          if (!request.caller().canManageHistory()) {
            return Optional.empty();
          }
          // before the history, so that a change in between is detected
          long version = HistoryImport.version(PartnershipJournal.of(request).journal());
          return Optional.of(
              new HistoryImport(runner, queries, user, target(request, contents), version));
        });
  }

  private HistoryTarget target(RequestContext request, HistoryContents contents) {
    AccessScope scope = new AccessScope(request.person(), true, Set.of(), request.today());
    List<PastReview> visible =
        contents == HistoryContents.REVIEWS
            ? List.of()
            : new VisibleHistory(request)
                .all().stream().filter(review -> !review.isDisposedOf()).toList();
    TenantUser user = request.caller().user();
    List<CaseRow> cases = request.tx().cases().accessibleTo(request.partnership(), scope);
    return new HistoryTarget(
        contents,
        HistoryNames.of(request),
        NamedOwners.of(request),
        repository(request).references(request.partnership()),
        new LazyList<>(
            () ->
                queries
                    .read(user, later -> repository(later).all(later.partnership()))
                    .orElse(List.of())),
        contents == HistoryContents.ACTIONS
            ? PlanHolders.of(visible, cases, request.today())
            : visible,
        cases.stream().map(CaseRow::reference).collect(Collectors.toSet()),
        contents == HistoryContents.ACTIONS
            ? request.repository(MatterRepository.class).accessibleTo(request.partnership(), scope)
            : List.of(),
        caseId ->
            queries
                .read(user, later -> later.load(caseId))
                .map(loaded -> CasePlanMatcher.of(loaded.assessment(), loaded.journal().entries()))
                .orElse(CasePlanMatcher.NONE),
        request.now());
  }

  /**
   * Returns page {@code number} (from 1) of the past reviews, latest first.
   *
   * @param onlyDue whether to list only those that are due for disposal
   */
  public Optional<ListRows.Page<PastReviewView>> list(
      TenantUser user, boolean onlyDue, int number) {
    return read(
        user,
        "Imported history",
        request ->
            Optional.of(
                ListRows.Page.of(
                    new VisibleHistory(request)
                        .all().stream()
                            .map(review -> PastReviewView.of(request, review))
                            .filter(view -> !onlyDue || view.isDueForDisposal())
                            .toList(),
                    number,
                    PAGE_SIZE)));
  }

  /** Returns the past reviews that have an action still open, latest first. */
  public Optional<List<PastReview>> withOpenActions(TenantUser user) {
    return read(
        user,
        "Imported history",
        request ->
            Optional.of(
                new VisibleHistory(request)
                    .all().stream().filter(review -> !review.openActions().isEmpty()).toList()));
  }

  /**
   * Returns the ids of the past reviews in which a saved import could not give every open action to
   * an owner.
   */
  public static List<String> lackingOwners(ImportResult result) {
    return result.preview().selectedOptions().contains(HistoryTarget.TRACK)
        ? HistoryChange.reviews(changes(result)).stream()
            .filter(
                review ->
                    review.openActions().stream()
                        .anyMatch(action -> !action.progress().hasOwnerAndDueDate()))
            .map(PastReview::id)
            .toList()
        : List.of();
  }

  private static List<HistoryChange> changes(ImportResult result) {
    return result.preview().parsedRows().stream().map(HistoryChange.class::cast).toList();
  }

  /** Returns whether a saved import gave any action to its owner, and held none back. */
  public static boolean trackedActions(ImportResult result) {
    return !result.preview().selectedOptions().contains(HistoryTarget.PROPOSE)
        && changes(result).stream().anyMatch(change -> !change.toTrack().isEmpty());
  }

  /** Makes open imported actions ordinary actions, and returns how many. */
  public Outcome<Integer> track(
      TenantUser user, HistoryCommand.TrackImportedActions command, CommandOptions options) {
    return write(user, command, options, context -> track(context, command));
  }

  private static int track(CommandContext context, HistoryCommand.TrackImportedActions command) {
    Set<String> ids =
        command.actions().stream()
            .map(HistoryCommand.TrackImportedActions.Selected::item)
            .collect(Collectors.toSet());
    if (ids.isEmpty() || ids.size() > MAX_TRACKED) {
      throw RollbackException.refused(
          Reason.input(
              "actions", ids.isEmpty() ? "Select at least one action." : ActionTracker.TOO_MANY));
    }
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    ToLongFunction<PastReview> selected =
        review -> review.openActions().stream().map(PastItem::id).filter(ids::contains).count();
    List<PastReview> reviews =
        new VisibleHistory(context.request())
            .all().stream().filter(review -> selected.applyAsLong(review) > 0).toList();
    if (reviews.stream().mapToLong(selected).sum() < ids.size()) {
      throw RollbackException.refused(
          Reason.integrity("actions", "One of these is no longer an open imported action.")
              .withRemedy("Its owner may already have it. Check the list and try again."));
    }
    append(
        context,
        journal,
        new HistoryEvent.HistoryImported(reviews.stream().map(PastReview::id).toList(), 0));
    repository(context.request())
        .save(
            context.partnership(),
            new ActionTracker(context, false).track(reviews, command.actions()));
    return ids.size();
  }

  /** Counts the past reviews whose retention period has ended. */
  public long countDueForDisposal(TenantUser user) {
    return queries
        .read(
            user,
            request ->
                canRead(request)
                    ? new VisibleHistory(request)
                        .withoutText().stream()
                            .filter(review -> PastReviewView.of(request, review).isDueForDisposal())
                            .count()
                    : 0L)
        .orElse(0L);
  }

  public Optional<PastReviewView> view(TenantUser user, String id) {
    return read(
        user,
        "Past review " + id,
        request ->
            new VisibleHistory(request).find(id).map(review -> PastReviewView.of(request, review)));
  }

  /** Runs a query, and records what it shows in the partnership's own access log. */
  private <T> Optional<T> read(
      TenantUser user, String title, Function<RequestContext, Optional<T>> query) {
    return queries.find(
        user,
        ReadKind.PAPER,
        request -> {
          Optional<T> shown = canRead(request) ? query.apply(request) : Optional.empty();
          if (shown.isPresent()) {
            request.logPaper(title, Ids.ofPartnership(request.partnership()));
          }
          return shown;
        });
  }

  private static boolean canRead(RequestContext request) {
    return request.caller().canReadHistory();
  }

  /**
   * Returns the copies in sent reports that a removal would reach.
   *
   * @param review the past review to remove or, if empty, all of them
   * @param item the one item of that review to remove
   */
  public Optional<List<Copy>> previewRemoval(
      TenantUser user, Optional<String> review, Optional<String> item) {
    return queries.find(
        user,
        ReadKind.PAPER,
        request -> {
          if (!request.caller().canManageHistory()) {
            return Optional.empty();
          }
          VisibleHistory history = new VisibleHistory(request);
          List<PastReview> reviews =
              review.map(id -> history.find(id).stream().toList()).orElseGet(history::all);
          return Optional.of(new HistoryQuotations(request, reviews, item).listed());
        });
  }

  /** Deletes a past review or one of its items for good, or disposes of the review. */
  public Outcome<Integer> remove(
      TenantUser user, HistoryCommand.RemoveHistory command, CommandOptions options) {
    return write(user, command, options, context -> remove(context, command));
  }

  /** Deletes all imported history for good. */
  public Outcome<Integer> removeAll(
      TenantUser user, HistoryCommand.RemoveAllHistory command, CommandOptions options) {
    return write(user, command, options, context -> removeAll(context, command));
  }

  /** Runs a change, whose result is the number of past reviews or actions concerned. */
  private Outcome<Integer> write(
      TenantUser user,
      HistoryCommand command,
      CommandOptions options,
      Function<CommandContext, Integer> change) {
    return runner.write(
        user,
        command,
        options,
        Optional.empty(),
        context -> {
          if (!context.caller().canManageHistory()) {
            throw notFound();
          }
          int reviews = change.apply(context);
          return new CommandRunner.Written<>(reviews, Integer.toString(reviews));
        },
        reviews -> Optional.of(Integer.valueOf(reviews)));
  }

  private static int remove(CommandContext context, HistoryCommand.RemoveHistory command) {
    HistoryRepository repository = repository(context.request());
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    PastReview review =
        new VisibleHistory(context.request())
            .find(command.review())
            .filter(found -> command.item().map(id -> found.item(id).isPresent()).orElse(true))
            .orElseThrow(HistoryService::notFound);
    if (command.keepFigures()) {
      requireDisposable(PastReviewView.of(context.request(), review), command);
      recordRemoval(context, journal, List.of(review), Optional.empty(), command.reason(), true);
      repository.save(context.partnership(), List.of(review.disposedOf()));
      return 1;
    }
    recordRemoval(context, journal, List.of(review), command.item(), command.reason(), false);
    command
        .item()
        .ifPresentOrElse(
            item -> repository.save(context.partnership(), List.of(review.without(item))),
            () -> repository.delete(context.partnership(), List.of(review.id())));
    return 1;
  }

  private static void requireDisposable(PastReviewView view, HistoryCommand.RemoveHistory command) {
    if (command.item().isPresent() || !view.isDueForDisposal()) {
      throw RollbackException.refused(
          Reason.input(
              "keepFigures",
              "Only a whole review that is due for disposal can be kept in the figures."));
    }
    int open = view.review().openActions().size();
    if (open > 0) {
      throw RollbackException.refused(
          Reason.input(
                  "keepFigures",
                  "This review has "
                      + Plural.count(open, "open action")
                      + ", so it cannot be disposed of yet.")
              .withRemedy("Give each to its owner, or import the plan again with its outcome."));
    }
  }

  private static int removeAll(CommandContext context, HistoryCommand.RemoveAllHistory command) {
    HistoryRepository repository = repository(context.request());
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    List<PastReview> reviews = new VisibleHistory(context.request()).all();
    List<String> ids = reviews.stream().map(PastReview::id).toList();
    if (ids.isEmpty() || ids.size() != command.reviews()) {
      String message =
          ids.isEmpty()
              ? "There is no imported history."
              : "To confirm, enter the number of past reviews, which is " + ids.size() + ".";
      throw RollbackException.refused(Reason.input("reviews", message));
    }
    recordRemoval(context, journal, reviews, Optional.empty(), command.reason(), false);
    repository.delete(context.partnership(), ids);
    return ids.size();
  }

  private static void recordRemoval(
      CommandContext context,
      PartnershipData.StoredJournal journal,
      List<PastReview> reviews,
      Optional<String> item,
      String reason,
      boolean figuresKept) {
    List<String> ids = reviews.stream().map(PastReview::id).toList();
    Stream<String> removed =
        item.isEmpty()
            ? reviews.stream().flatMap(review -> Stream.of(review.title(), review.notes()))
            : reviews.stream()
                .flatMap(review -> review.items().stream())
                .filter(each -> each.id().equals(item.get()))
                .map(PastItem::text);
    Map<String, Value> answers = new HashMap<>();
    answers.put(
        HistoryEvent.HistoryRemoved.REASON, new Value.Text(ErasureReason.without(removed, reason)));
    if (figuresKept) {
      answers.put(HistoryEvent.HistoryRemoved.FIGURES_KEPT, new Value.YesNo(true));
    }
    append(context, journal, new HistoryEvent.HistoryRemoved(ids, item, answers));

    new HistoryQuotations(context.request(), reviews, item).erase();
    // A saved form may hold the tables of an import.
    context
        .tx()
        .journals()
        .eraseCopies(context.partnership(), Ids.ofPartnership(context.partnership()));
  }

  private static RollbackException notFound() {
    return RollbackException.notFound("past review");
  }

  /** Read the journal before the history, so that a change in between is a write conflict. */
  static void append(
      CommandContext context, PartnershipData.StoredJournal journal, HistoryEvent event) {
    PartnershipJournal.append(context, journal, List.of(event));
  }

  private static HistoryRepository repository(RequestContext request) {
    return request.repository(HistoryRepository.class);
  }
}
