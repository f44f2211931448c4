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
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.HomeListRepository;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.policy.PolicyApprovers;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.FigureQuery;
import org.candour.application.reviews.actions.AssignedActionQuery;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.body.Register;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;

/**
 * Builds the {@link HomeView}, running only the queries that the caller's role needs.
 *
 * @param withRows the lists that are worth reading
 */
record HomeQuery(
    RequestContext request,
    WorkListQueries lists,
    AccessScope to,
    Set<HomeList> withRows,
    AssignedActionQuery actions) {
  /** The dated tasks, and the undated ones, shown beside other content. */
  private static final int TASKS = 6;

  /** The tasks shown to an agency contact, whose home page is only their tasks. */
  private static final int REQUESTS = 25;

  private static final int NEWCOMER_DAYS = 14;
  private static final int CALENDAR_DAYS = 37;
  private static final int MEMBER_MEETING_DAYS = 120;

  static HomeQuery of(RequestContext request) {
    request.listings().refreshExpired();
    WorkListQueries lists = new WorkListQueries(request);
    Set<HomeList> withRows =
        request
            .tx()
            .repository(HomeListRepository.class)
            .withRows(request.partnership(), request.person());
    AccessScope scope = lists.owingScope();
    return new HomeQuery(
        request,
        lists,
        withRows.contains(HomeList.EXCLUSIONS) ? scope : scope.excludedFromNoCase(),
        withRows,
        new AssignedActionQuery(request));
  }

  static boolean requiresDeclarations(RequestContext request) {
    return request.data().history().versions().stream()
        .anyMatch(framework -> !framework.access().declarations().isEmpty());
  }

  HomeView view() {
    PrimaryRole role = request.caller().role();
    boolean contact = role == PrimaryRole.AGENCY_CONTACT;
    boolean chair = role == PrimaryRole.CHAIR;
    Instant end =
        LondonTime.endOf(today().plusDays(to.everyCase() ? CALENDAR_DAYS : MEMBER_MEETING_DAYS));
    MeetingsAheadQuery ahead = new MeetingsAheadQuery(request, to);
    List<ListRows.MeetingRow> meetings = ahead.until(end);
    Optional<FigureQuery.Headlines> figures =
        chair ? Optional.of(new FigureQuery(request).headlines()) : Optional.empty();
    return new HomeView(
        request.caller(),
        request.now(),
        isNewcomer(),
        tasks(contact ? REQUESTS : TASKS),
        pending(chair),
        to.everyCase() || chair ? new LiveReviewQuery(lists, to).find(end) : LiveReviews.NONE,
        meetings,
        to.everyCase() ? Optional.empty() : meetings.stream().findFirst().map(ahead::details),
        request.caller().inBusinessUnit() ? overdueActions() : List.of(),
        figures.flatMap(HomeQuery::timeliness),
        figures.map(FigureQuery.Headlines::totals).orElse(List.of()),
        contact || role == PrimaryRole.REVIEWER
            ? BusinessUnitContact.find(request, Optional.empty())
            : Optional.empty());
  }

  private LocalDate today() {
    return LondonTime.dayOf(request.now());
  }

  private boolean isNewcomer() {
    LocalDate since = today().minusDays(NEWCOMER_DAYS);
    return request.data().appointments().all().stream()
        .filter(appointment -> appointment.person().equals(request.person()))
        .allMatch(appointment -> appointment.from().isAfter(since));
  }

  HomeView.Tasks tasks(int maximum) {
    ListRows.Page<ListRows.WorkRow> dated = lists.firstTasks(to, actions, maximum);
    ListRows.Page<ListRows.OpenTask> undated = new TaskQuery(request, to).undated(true, maximum);
    return new HomeView.Tasks(
        dated.rows(),
        undated.rows(),
        dated.total() + undated.total(),
        dated.more() || undated.more());
  }

  private HomeView.Pending pending(boolean withApprovals) {
    return new HomeView.Pending(
        request.caller().inBusinessUnit() && withRows.contains(HomeList.ACCESS_REQUESTS)
            ? lists.requests(to)
            : List.of(),
        lists.recordsToConfirm(),
        withRows.contains(HomeList.SUBMITTED_DRAFTS)
            ? new PolicyApprovers(request).toApprove()
            : Optional.empty(),
        withApprovals
            ? new TaskQuery(request, to)
                .ofKinds(Task.Kind.APPROVE, Task.Kind.SIGN_OFF_REPORT, Task.Kind.RELEASE)
            : List.of());
  }

  private List<HomeView.AgencyCount> overdueActions() {
    if (!withRows.contains(HomeList.OPEN_ACTIONS)
        && !withRows.contains(HomeList.IMPORTED_HISTORY)) {
      return List.of();
    }
    Register register = request.caller().framework().register();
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
