package org.candour.application.work.worklist;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ChangedCases;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.work.search.SearchCandidates;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;

/**
 * Builds the list pages from projections, with one SQL statement per list regardless of the number
 * of cases.
 */
public record WorkListQueries(RequestContext request) {
  private static final Duration BACK = Duration.ofDays(31);

  private static final Duration AHEAD = Duration.ofDays(366);

  /** How many pages of cases are counted beyond the one that a member is browsing. */
  private static final long PAGES_COUNTED_AHEAD = 3;

  private PartnershipId partnership() {
    return request.partnership();
  }

  static ListRows.Work emptyWork() {
    return new ListRows.Work(
        new ListRows.Counts(0, 0, 0),
        new ListRows.Page<>(List.of(), 1, DueItem.PAGE, 0),
        List.of(),
        List.of(),
        List.of());
  }

  static ListRows.Page<ListRows.CaseRow> noCases() {
    return new ListRows.Page<>(List.of(), 1, PageOfCases.SIZE, 0);
  }

  /** Returns the work list for API clients. The counts cover all users' work and are exact. */
  ListRows.Work work(boolean mineOnly, int page) {
    TaskQuery tasks = TaskQuery.checked(request);
    MergedTasks.Stored all = tasks.stored(false);
    MergedTasks.Stored listed = mineOnly ? tasks.stored(true) : all;
    return work(
        new ListRows.Counts(
            request.tx().cases().list(partnership(), to(), CaseFilter.status("open"), 1).total(),
            all.count(DueFilter.overdueAt(request.now()), Long.MAX_VALUE),
            all.count(soon(), Long.MAX_VALUE)),
        new ListRows.Page<>(
            listed.rows(DueFilter.all(), (page - 1L) * DueItem.PAGE, DueItem.PAGE),
            page,
            DueItem.PAGE,
            listed.count(DueFilter.all(), Long.MAX_VALUE)));
  }

  /**
   * Returns the work list with capped counts, so that the query time does not grow with the data.
   */
  ListRows.Work capped(boolean mineOnly, int page) {
    TaskQuery tasks = TaskQuery.checked(request);
    MergedTasks.Stored all = tasks.stored(false);
    MergedTasks.Stored listed = mineOnly ? tasks.stored(true) : all;
    long maximum = Math.max(ListRows.COUNT_CAP, (page + 1L) * DueItem.PAGE);
    long counted = listed.count(DueFilter.all(), maximum + 1);
    return work(
        new ListRows.Counts(
            request
                .tx()
                .cases()
                .countUpTo(partnership(), to(), CaseFilter.status("open"), ListRows.COUNT_CAP + 1L),
            all.count(DueFilter.overdueAt(request.now()), ListRows.COUNT_CAP + 1L),
            all.count(soon(), ListRows.COUNT_CAP + 1L)),
        new ListRows.Page<>(
            listed.rows(DueFilter.all(), (page - 1L) * DueItem.PAGE, DueItem.PAGE),
            page,
            DueItem.PAGE,
            Math.min(counted, maximum),
            counted > maximum));
  }

  /** Assembles the work list from the given counts and deadlines. */
  ListRows.Work work(ListRows.Counts counts, ListRows.Page<ListedTask> due) {
    return new ListRows.Work(
        counts,
        due,
        meetings().stream()
            .filter(m -> !m.startsAt().last().isBefore(request.now()))
            .limit(5)
            .toList(),
        request.caller().inBusinessUnit() ? requests(to()) : List.of(),
        new PendingConfirmationQuery(request).all());
  }

  /** Returns the meeting records that count only once the caller confirms them. */
  public List<ListRows.ToConfirm> recordsToConfirm() {
    return new PendingConfirmationQuery(request).required();
  }

  /** Returns the name of a review type, or its id if the framework in force lacks it. */
  public String typeName(String id) {
    return Optional.ofNullable(request.framework().reviews().get(id))
        .map(ReviewType::name)
        .orElse(id.equals(JournalWriter.NO_REVIEW) ? "No review started" : id);
  }

  DueFilter dates(ListRows.WorkFilter.Due due) {
    return switch (due) {
      case ALL -> DueFilter.all();
      case OVERDUE -> DueFilter.overdueAt(request.now());
      case WEEK -> soon();
    };
  }

  /**
   * Returns the next batch of deadlines from an instant onwards.
   *
   * @param since empty to start at the earliest
   * @param before the number of matching rows to skip
   */
  List<ListedTask> next(
      ListRows.WorkFilter which, Optional<Instant> since, long before, int maximum) {
    DueFilter all = dates(which.due());
    return TaskQuery.checked(request)
        .stored(which.mine())
        .rows(since.map(all::since).orElse(all), before, maximum);
  }

  List<ListedTask> owedBy(Set<String> owners) {
    return deadlinesOf(owners).stream().map(new TaskRowMapper(request, Set.of())::of).toList();
  }

  List<DueItem> deadlinesOf(Set<String> owners) {
    return new TaskQuery(request, to()).deadlinesOf(owners);
  }

  /** Returns the caller's access scope with the codes of the task owners that they act for. */
  public AccessScope owingScope() {
    Set<String> codes = callerOwnerCodes();
    codes.removeIf(code -> !TaskOwner.codeFor(code).equals(code));
    if (request.authority().isIndependentChair(request.person())) {
      request.caller().agencies().forEach(agency -> codes.remove("agency:" + agency));
    }
    codes.add(TaskOwner.codeOf(request.person()));
    return new SearchCandidates(request).scope().owing(codes);
  }

  /** Checks once for conflicts of interest, which most users lack, for a page of many lists. */
  public AccessScope checkedForExclusions(AccessScope scope) {
    return request.tx().parties().casesExcluding(partnership(), scope.person()).isEmpty()
        ? scope.excludedFromNoCase()
        : scope;
  }

  /** Returns the caller's access scope. */
  public AccessScope to() {
    AccessScope scope = new SearchCandidates(request).scope();
    return scope.everyCase() ? scope : scope.owing(callerOwnerCodes());
  }

  /** Returns the pending requests for access to cases. */
  public List<ListRows.RequestRow> requests(AccessScope scope) {
    Map<String, String> names = request.data().names();
    return request
        .tx()
        .parties()
        .pendingAccessRequests(partnership(), scope, Integer.MAX_VALUE)
        .stream()
        .map(
            row ->
                new ListRows.RequestRow(
                    row.caseReference(),
                    PersonNames.nameOf(names, row.person()),
                    new AtInstant(row.askedAt()),
                    SubjectLabels.of(request, row.about())))
        .toList();
  }

  DueFilter soon() {
    return DueFilter.between(
        Optional.of(request.now()), Optional.of(request.now().plus(Task.SOON)));
  }

  /**
   * Returns the codes of the parties that the caller belongs to: their agencies, and every owner in
   * any framework version that they act for today.
   */
  public Set<String> callerOwnerCodes() {
    Set<String> ownerCodes = new HashSet<>(HeldOwners.codes(request));
    request.caller().agencies().forEach(a -> ownerCodes.add("agency:" + a));
    ownerCodes.add(Owner.FamilyContact.of(request.person()).code());
    if (request.caller().inBusinessUnit()) {
      ownerCodes.add(JournalWriter.UNIT);
    }
    return ownerCodes;
  }

  CaseFilter byReference(String text) {
    return text.isBlank()
        ? CaseFilter.all()
        : new CaseFilter(
            List.of(), Optional.empty(), Optional.of(request.data().normaliseReference(text)));
  }

  /**
   * A batch of cases, newest first.
   *
   * @param last the id of the last case in the batch
   */
  record CaseBatch(List<ListRows.CaseRow> rows, String last) {}

  /** Returns the cases older than the one with the given id, or the newest if the id is empty. */
  CaseBatch older(String text, String id, int maximum) {
    List<CaseRow> rows =
        request.tx().cases().older(partnership(), to(), byReference(text), id, maximum);
    return new CaseBatch(
        rows(to(), rows, Map.of()), rows.isEmpty() ? id : rows.get(rows.size() - 1).id());
  }

  ListRows.Page<ListRows.CaseRow> cases(String text, int page) {
    AccessScope scope = checkedForExclusions(to());
    PageOfCases found = request.tx().cases().list(partnership(), scope, byReference(text), page);
    return new ListRows.Page<>(
        rows(scope, found.rows(), Map.of()), found.number(), PageOfCases.SIZE, found.total());
  }

  /**
   * Returns a page of all the caller's cases. The total is capped, so that old cases cost nothing.
   */
  ListRows.Page<ListRows.CaseRow> browse(int page) {
    AccessScope scope = checkedForExclusions(to());
    int maximum =
        (int) Math.min(Integer.MAX_VALUE / 2, (page + PAGES_COUNTED_AHEAD) * PageOfCases.SIZE);
    List<CaseRow> found = request.tx().cases().newest(partnership(), scope, maximum + 1);
    return new ListRows.Page<>(
        rows(scope, ListRows.Page.of(found, page, PageOfCases.SIZE).rows(), Map.of()),
        page,
        PageOfCases.SIZE,
        Math.min(found.size(), maximum),
        found.size() > maximum);
  }

  /** Returns the caller's newest cases. */
  public List<CaseRow> newest(int most) {
    return request.tx().cases().newest(partnership(), checkedForExclusions(to()), most);
  }

  /** The maximum number of changed cases in one response. */
  private static final int MAX_CHANGES = 100;

  ListRows.WithCursor<ListRows.Page<ListRows.CaseRow>> casesWithCursor(
      String text, CaseListFilter filter, int page) {
    ChangedCases newest = request.tx().changes().newest(partnership());
    return new ListRows.WithCursor<>(
        new FilteredCaseQuery(this).page(text, filter, page),
        ChangeCursor.at(newest.upTo(), to(), newest.began()).encode(),
        false);
  }

  ListRows.WithCursor<List<ListRows.CaseRow>> changed(ChangeCursor since) {
    AccessScope scope = to();
    ChangeCursor today =
        ChangeCursor.at(0, scope, request.tx().changes().newest(partnership()).began());
    ChangedCases changed =
        request.tx().changes().since(partnership(), scope, since.resumeFrom(today), MAX_CHANGES);
    return new ListRows.WithCursor<>(
        rows(changed.rows(), Map.of()),
        ChangeCursor.at(changed.upTo(), scope, changed.began()).encode(),
        changed.more());
  }

  /** The cases whose reference begins with the text; empty if the text is to be searched for. */
  Optional<ListRows.Page<ListRows.CaseRow>> lookUp(String text, int page) {
    return Optional.of(cases(text, page))
        .filter(rows -> rows.total() > 0 || text.isBlank() || request.data().isReference(text));
  }

  /**
   * Converts cases to list rows, each with the next deadline that the user may see.
   *
   * @param found what a search matched, by case id
   */
  List<ListRows.CaseRow> rows(List<CaseRow> cases, Map<String, ListRows.Found> found) {
    return rows(to(), cases, found);
  }

  private List<ListRows.CaseRow> rows(
      AccessScope scope, List<CaseRow> cases, Map<String, ListRows.Found> found) {
    VisibleProgress progress = VisibleProgress.of(request, scope, cases);
    return rows(progress, cases, found);
  }

  private List<ListRows.CaseRow> rows(
      VisibleProgress progress, List<CaseRow> cases, Map<String, ListRows.Found> found) {
    Map<String, List<ReviewProgressRow>> reviews = progress.reviewsOf(cases);
    VisibleDueDates dates = VisibleDueDates.of(progress, cases);
    Map<String, String> names =
        new ListedReviewNames(request, progress.listings()).of(cases, reviews);
    return cases.stream()
        .map(
            row ->
                row(
                    row,
                    Optional.ofNullable(names.get(row.id())),
                    dates.next(row),
                    dates.overdueFrom(row),
                    reviews.getOrDefault(row.id(), List.of()),
                    Optional.ofNullable(found.get(row.id()))))
        .toList();
  }

  private ListRows.CaseRow row(
      CaseRow row,
      Optional<String> name,
      Optional<Instant> nextDue,
      Optional<Instant> overdueFrom,
      List<ReviewProgressRow> reviews,
      Optional<ListRows.Found> found) {
    return new ListRows.CaseRow(
        row.reference(),
        "Case " + row.reference(),
        typeName(row.kind()),
        name.orElse(typeName(row.kind())),
        row.status(),
        row.status().equals(JournalWriter.MISTAKE)
            && request.load(row).assessment().closure().filter(CaseClosure::takenOn).isPresent(),
        new AtInstant(row.openedAt()),
        nextDue,
        overdueFrom,
        SubjectLabels.initials(request, row.about()),
        SubjectLabels.of(request, row.about()),
        reviews.stream()
            .map(review -> new ListRows.ReviewLine(typeName(review.type()), review))
            .toList(),
        found);
  }

  List<ListRows.MeetingRow> meetings() {
    return request
        .tx()
        .meetings()
        .between(partnership(), to(), request.now().minus(BACK), request.now().plus(AHEAD))
        .stream()
        .filter(m -> !m.cancelled())
        .map(request::listed)
        .toList();
  }
}
