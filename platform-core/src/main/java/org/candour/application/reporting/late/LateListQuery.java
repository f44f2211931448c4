package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.meetings.DueDuty;
import org.candour.application.reporting.summary.DroppedActions;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.UnfinishedWork;
import org.candour.domain.rule.Sentence;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * Lists everything that is late or waiting today, whatever its year or stage.
 *
 * <p>A case in which the reader has a conflict of interest or a blind step, or that they are
 * auditing blind, is neither listed nor counted. Even a row without a name would reveal its status.
 */
public record LateListQuery(RequestContext request) {
  private static final Set<HomeList> EVERY_LIST = Set.of(HomeList.values());
  private static final int NEWEST_DROPPED = 3;

  /** Returns the list for a page. Each text is searched for the details of its own case. */
  public LateList forReader() {
    return list(Optional.empty(), SearchScope.Others.NONE);
  }

  /**
   * Returns the list for a page that must cost the same however many actions have been dropped. It
   * names the newest of them, and counts the rest.
   *
   * @param met when the board last met
   * @param dropped all those since then
   * @param active the cases that are active or late, which include any with a blind step
   */
  public LateList forOverview(
      Optional<LocalDate> met, DroppedActions dropped, ReviewSummaries active) {
    LocalDate since = met.orElse(LocalDate.EPOCH);
    ReviewSummaryQuery summaries = new ReviewSummaryQuery(request);
    Set<String> hidden = new HashSet<>(summaries.conflicts());
    active.includingConflicts().stream()
        .filter(row -> active.access(row) == ReviewSummaries.Access.CONFLICT)
        .forEach(row -> hidden.add(row.subject()));
    UnfinishedWork unfinished = summaries.readWithNewestDropped(hidden, since, NEWEST_DROPPED);
    List<LateAction> newest =
        actions(unfinished, Optional.of(since))
            .filter(late -> late.standing() == Task.Standing.DROPPED)
            .sorted(
                Comparator.comparing((LateAction late) -> late.action().dropped().orElseThrow())
                    .thenComparing(late -> late.review().subject())
                    .thenComparing(LateAction::id)
                    .reversed())
            .limit(NEWEST_DROPPED)
            .toList();
    Map<String, Long> more = new HashMap<>();
    dropped
        .byAgency(hidden)
        .forEach((agency, number) -> more.merge(owner(agency), number, Long::sum));
    newest.forEach(
        late ->
            more.computeIfPresent(owner(late.action().agency()), (owner, number) -> number - 1));
    more.values().removeIf(number -> number <= 0);
    List<LateItem> items =
        items(
            unfinished,
            Stream.concat(actions(unfinished, Optional.empty()), newest.stream()).toList(),
            tasks(unfinished, DueDuty.rows(request), EVERY_LIST, Optional.empty()).toList(),
            SearchScope.Others.NONE);
    return new LateList(today(), met, items, more);
  }

  private String owner(String agency) {
    return ActionOwnership.name(agency, request.framework().register());
  }

  /** Returns the list for the board or one group. Its text is searched for anyone in any case. */
  public LateList forPaper(Optional<String> group) {
    return list(group, SearchScope.Others.PEOPLE);
  }

  /**
   * Counts the reader's list from projections, apart from the dropped actions, which need no work.
   */
  public LateCounts counts() {
    return outline(EVERY_LIST, DueDuty.rows(request)).counts();
  }

  /** The counts, and each overdue review as its case's id and its own, joined by a slash. */
  public record Outline(LateCounts counts, Set<String> overdueReviews) {}

  /** Skips the lists that are known to be empty. */
  public Outline outline(Set<HomeList> withRows, List<DueRow> recurring) {
    return outline(unfinished(withRows, Optional.empty()), withRows, recurring);
  }

  /** The same with fewer rows read. Only its counts of overdue work are complete. */
  public Outline overdueOutline(Set<HomeList> withRows, List<DueRow> recurring) {
    ReviewSummaryQuery summaries = new ReviewSummaryQuery(request);
    return outline(
        summaries.readOverdue(conflicts(summaries, withRows), hasHistory(withRows)),
        withRows,
        recurring);
  }

  private Outline outline(
      UnfinishedWork unfinished, Set<HomeList> withRows, List<DueRow> recurring) {
    List<LateWork> found =
        Stream.concat(
                actions(unfinished, Optional.empty()),
                tasks(unfinished, recurring, withRows, Optional.empty()))
            .toList();
    Map<String, String> caseIds =
        unfinished.cases().keySet().stream()
            .collect(Collectors.toMap(CaseRow::reference, CaseRow::id));
    return new Outline(
        LateCounts.counting(found.stream().map(LateWork::key)),
        found.stream()
            .filter(
                work ->
                    caseIds.containsKey(work.reference())
                        && work.kind() == LateItem.Kind.REVIEW
                        && work.standing() == Task.Standing.OVERDUE)
            .map(work -> caseIds.get(work.reference()) + "/" + work.id())
            .collect(Collectors.toSet()));
  }

  private LateList list(Optional<String> group, SearchScope.Others others) {

    Optional<LocalDate> met = Boards.lastMeeting(request);
    Optional<LocalDate> droppedSince = Optional.of(met.orElse(LocalDate.EPOCH));
    UnfinishedWork unfinished = unfinished(EVERY_LIST, droppedSince);
    List<LateWork> tasks = tasks(unfinished, DueDuty.rows(request), EVERY_LIST, group).toList();
    List<LateAction> actions =
        actions(unfinished, droppedSince)
            .filter(late -> group.map(body -> isReported(body, late, tasks)).orElse(true))
            .toList();
    return new LateList(today(), met, items(unfinished, actions, tasks, others));
  }

  private List<LateItem> items(
      UnfinishedWork unfinished,
      List<LateAction> actions,
      List<LateWork> tasks,
      SearchScope.Others others) {
    record Row(LateWork work, LateWork.Wording wording) {}
    LateSources sources = new LateSources(request, unfinished, others != SearchScope.Others.NONE);
    sources.read(actions);
    List<Row> rows =
        Stream.concat(actions.stream(), tasks.stream())
            .map(work -> new Row(work, work.wording(sources)))
            .toList();
    sources.logAccess();
    QuoteCheck check =
        new QuoteCheck(request, rows.stream().flatMap(row -> row.wording().quotes()), others);
    return rows.stream().map(row -> item(row.work(), row.wording(), sources, check)).toList();
  }

  /** A report that lists a review hides none of its late work. */
  private boolean isReported(String body, LateAction action, List<LateWork> listed) {
    return listed.stream()
            .anyMatch(
                work -> work instanceof LateReview late && late.review().equals(action.review()))
        || ActionOwnership.isOverseenBy(body, action.review(), request);
  }

  private LateItem item(
      LateWork work, LateWork.Wording wording, LateSources sources, QuoteCheck check) {
    return new LateItem(
        work.kind(),
        work.id(),
        check.print(wording.title()),
        work.reference(),
        check.print(wording.source()),
        work.standing(),
        work.tasks(sources),
        wording.delay(),
        Sentence.withFullStop(check.print(wording.reason())),
        Optional.of(wording.path()).filter(path -> !path.isEmpty()),
        work.typeName());
  }

  private UnfinishedWork unfinished(Set<HomeList> withRows, Optional<LocalDate> droppedSince) {
    ReviewSummaryQuery summaries = new ReviewSummaryQuery(request);
    return summaries.readUnfinished(
        conflicts(summaries, withRows), hasHistory(withRows), droppedSince);
  }

  private static Set<String> conflicts(ReviewSummaryQuery summaries, Set<HomeList> withRows) {
    return withRows.contains(HomeList.EXCLUSIONS) ? summaries.conflicts() : Set.of();
  }

  private static boolean hasHistory(Set<HomeList> withRows) {
    return withRows.contains(HomeList.LATE_IMPORTED_ACTIONS)
        || withRows.contains(HomeList.UNFINISHED_IMPORTS);
  }

  /** Finds the work other than actions that is behind, or only a group's. */
  private Stream<LateWork> tasks(
      UnfinishedWork unfinished,
      List<DueRow> recurring,
      Set<HomeList> withRows,
      Optional<String> group) {
    Predicate<Task> wanted = task -> group.map(OwingParty.of(task)::belongsTo).orElse(true);
    TaskOutlines outlines = new TaskOutlines(request, unfinished, recurring);
    return Stream.concat(
        outlines
            .ofReviews()
            .flatMap(
                owed -> {
                  boolean ownBusiness =
                      !owed.review().imported()
                          && group
                              .filter(
                                  body ->
                                      Boards.isOpenedBy(body, owed.review(), request.framework()))
                              .isPresent();
                  return wholeRow(
                      owed.review(), owed.tasks(), task -> ownBusiness || wanted.test(task))
                      .stream();
                }),
        outlines.behindOutsideReviews(withRows).filter(late -> wanted.test(late.task())));
  }

  /** The wanted tasks decide whether a review is listed, but its row has everyone's. */
  private Optional<LateReview> wholeRow(
      ReviewSummary review, List<Task> owed, Predicate<Task> wanted) {
    return LateReview.of(review, owed.stream().filter(wanted), request.now())
        .flatMap(listed -> LateReview.of(review, owed.stream(), request.now()));
  }

  private Stream<LateAction> actions(UnfinishedWork unfinished, Optional<LocalDate> droppedSince) {
    LocalDate since = droppedSince.orElse(LocalDate.MAX);
    return Stream.concat(
            unfinished.cases().values().stream().flatMap(summary -> summary.reviews().stream()),
            unfinished.imported().stream())
        .flatMap(review -> LateAction.in(review, today()))
        .filter(late -> late.action().dropped().filter(since::isAfter).isEmpty());
  }

  private LocalDate today() {
    return request.today();
  }
}
