package org.candour.application.work.home;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.HomeListRepository;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.meetings.DueDuty;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FigureQuery;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.work.worklist.MergedTasks;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.body.Register;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;

/**
 * Reads the home page, running only the queries that the caller's role needs.
 *
 * @param withRows the lists that are worth reading
 */
record HomeQuery(
    RequestContext request,
    WorkListQueries lists,
    AccessScope to,
    Set<HomeList> withRows,
    List<DueRow> recurring) {
  private static final int TASK_ROWS = 7;

  /** The dated tasks, and the undated ones, in a {@link HomeView}. */
  private static final int TASKS = 6;

  /** The tasks shown to an agency contact, whose home page is only their tasks. */
  private static final int REQUESTS = 25;

  private static final int NEWCOMER_DAYS = 14;
  private static final int CALENDAR_DAYS = 37;
  private static final int MEMBER_MEETING_DAYS = 120;

  static HomeQuery of(RequestContext request) {
    Set<HomeList> withRows = probe(request);
    if (withRows.contains(HomeList.EXPIRED_PROJECTIONS)) {
      request.listings().refreshExpired();
      withRows = probe(request);
    }
    WorkListQueries lists = new WorkListQueries(request);
    AccessScope scope = lists.owingScope();
    return new HomeQuery(
        request,
        lists,
        withRows.contains(HomeList.EXCLUSIONS) ? scope : scope.excludedFromNoCase(),
        withRows,
        DueDuty.rows(request));
  }

  private static Set<HomeList> probe(RequestContext request) {
    return request
        .repository(HomeListRepository.class)
        .withRows(request.partnership(), request.person(), request.now());
  }

  static boolean requiresDeclarations(RequestContext request) {
    return request.data().history().versions().stream()
        .anyMatch(framework -> !framework.access().declarations().isEmpty());
  }

  HomeView view() {
    PrimaryRole role = request.caller().role();
    int rows = role == PrimaryRole.AGENCY_CONTACT ? REQUESTS : TASKS;
    boolean chair = role == PrimaryRole.CHAIR;
    Instant end =
        LondonTime.endOf(
            request.today().plusDays(to.everyCase() ? CALENDAR_DAYS : MEMBER_MEETING_DAYS));
    MeetingsAheadQuery ahead = new MeetingsAheadQuery(request, to);
    List<ListRows.MeetingRow> meetings = ahead.until(end);
    Optional<FigureQuery.Headlines> figures =
        chair
            ? Optional.of(
                new FigureQuery(request).headlines(withRows.contains(HomeList.PUBLIC_REFERRALS)))
            : Optional.empty();
    return new HomeView(
        request.caller(),
        tasks().ownDated(recurring).first(rows),
        tasks().undated(true, rows).rows(),
        chair
            ? tasks().ofKinds(Task.Kind.APPROVE, Task.Kind.SIGN_OFF_REPORT, Task.Kind.RELEASE)
            : List.of(),
        oversees() ? new LiveReviewQuery(lists, to).find(end) : LiveReviews.NONE,
        meetings,
        to.everyCase() ? Optional.empty() : meetings.stream().findFirst().map(ahead::details),
        request.caller().inBusinessUnit() ? overdueActions() : List.of(),
        figures.flatMap(HomeQuery::timeliness),
        contact());
  }

  HomeToday page(TeamTasks.Whose whose, ReferenceDataCache cache, boolean mailServer) {
    Caller caller = request.caller();
    Optional<LateListQuery.Outline> outline =
        oversees() ? Optional.of(outline()) : Optional.empty();
    MeetingsAheadQuery ahead = new MeetingsAheadQuery(request, to);
    List<ListRows.MeetingRow> meetings =
        to.everyCase()
            ? List.of()
            : ahead.until(LondonTime.endOf(request.today().plusDays(MEMBER_MEETING_DAYS)));
    Optional<TeamTasks> team = team(cache, mailServer);
    ListRows.Page<ListedTask> first =
        team.map(unit -> unit.pressing(whose, TASK_ROWS))
            .orElseGet(
                () ->
                    tasks()
                        .pressing(
                            sources(cache, mailServer),
                            caller.role() == PrimaryRole.AGENCY_CONTACT ? REQUESTS : TASK_ROWS));
    LiveReviews reviews =
        outline
            .map(found -> new LiveReviewQuery(lists, to).worstFirst(found.overdueReviews()))
            .orElse(LiveReviews.NONE);
    List<OwnCase> cases = isOutsider() ? OwnCase.read(request, lists, first.rows()) : List.of();
    return new HomeToday(
        caller,
        request.now(),
        isNewcomer(),
        outline.map(LateListQuery.Outline::counts),
        first,
        team.map(unit -> new DeskQuery(tasks(), unit, recurring).read(whose, first, reviews)),
        reviews,
        meetings,
        meetings.stream().findFirst().map(ahead::details),
        cases.isEmpty() ? contact() : Optional.empty(),
        cases,
        withRows.contains(HomeList.FAMILY_CONTACTS) && !caller.inBusinessUnit()
            ? OwedToFamily.read(request)
            : List.of());
  }

  private LateListQuery.Outline outline() {
    LateListQuery late = new LateListQuery(request);
    return request.caller().inBusinessUnit()
        ? late.overdueOutline(withRows, recurring)
        : late.outline(withRows, recurring);
  }

  /** Returns the business unit's tasks, if the caller is in it. */
  Optional<TeamTasks> team(ReferenceDataCache cache, boolean mailServer) {
    return request.caller().inBusinessUnit()
        ? Optional.of(
            tasks().team(sources(cache, mailServer), new UnheldWorkQuery(request, to).tasks()))
        : Optional.empty();
  }

  private TaskQuery.Sources sources(ReferenceDataCache cache, boolean mailServer) {
    return new TaskQuery.Sources(recurring, withRows, cache, mailServer);
  }

  MergedTasks ownTasks(ReferenceDataCache cache, boolean mailServer) {
    return tasks().own(sources(cache, mailServer));
  }

  /** Counts the list that the page opens with. */
  TaskCounts counts(ReferenceDataCache cache, boolean mailServer) {
    return team(cache, mailServer)
        .map(unit -> unit.list(TeamTasks.Whose.MINE))
        .orElseGet(() -> ownTasks(cache, mailServer))
        .counts();
  }

  MonthAhead monthAhead() {
    Instant end = LondonTime.endOf(request.today().plusDays(CALENDAR_DAYS));
    return new MonthAhead(
        request.caller(),
        request.now(),
        to.everyCase() ? new LiveReviewQuery(lists, to).find(end) : LiveReviews.NONE,
        new MeetingsAheadQuery(request, to).until(end));
  }

  private boolean oversees() {
    return to.everyCase() || request.caller().role() == PrimaryRole.CHAIR;
  }

  private Optional<BusinessUnitContact> contact() {
    return isOutsider() ? BusinessUnitContact.find(request, Optional.empty()) : Optional.empty();
  }

  private boolean isOutsider() {
    PrimaryRole role = request.caller().role();
    return role == PrimaryRole.AGENCY_CONTACT || role == PrimaryRole.REVIEWER;
  }

  private boolean isNewcomer() {
    LocalDate since = request.today().minusDays(NEWCOMER_DAYS);
    return request.data().appointments().all().stream()
        .filter(appointment -> appointment.person().equals(request.person()))
        .allMatch(appointment -> appointment.from().isAfter(since));
  }

  private TaskQuery tasks() {
    return new TaskQuery(request, to);
  }

  private List<HomeView.AgencyCount> overdueActions() {
    if (!withRows.contains(HomeList.OPEN_ACTIONS)
        && !withRows.contains(HomeList.LATE_IMPORTED_ACTIONS)) {
      return List.of();
    }
    Register register = request.framework().register();
    Map<String, List<CountedRow>> byAgency =
        new FigureQuery(request)
            .overdueActions().stream()
                .collect(
                    Collectors.groupingBy(
                        row -> row.action().orElseThrow().agency(),
                        TreeMap::new,
                        Collectors.toList()));
    return byAgency.entrySet().stream()
        .map(
            own ->
                new HomeView.AgencyCount(
                    own.getKey(), own.getValue().get(0).owner(register), own.getValue().size()))
        .sorted(Comparator.comparingInt(HomeView.AgencyCount::count).reversed())
        .toList();
  }

  private static Optional<HomeView.Timeliness> timeliness(FigureQuery.Headlines figures) {
    int total = figures.onTime() + figures.late();
    return total == 0
        ? Optional.empty()
        : Optional.of(new HomeView.Timeliness(figures.onTime(), total, false));
  }
}
