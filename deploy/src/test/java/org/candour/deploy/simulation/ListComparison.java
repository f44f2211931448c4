package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListRows.WorkFilter.Due;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.home.LiveReviews;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;

/** Compares what the lists serve to one person with what the journals give them. */
final class ListComparison {
  /** The reference of a figure that covers every case. */
  private static final String ALL_CASES = "all cases";

  private static final int FEWEST_TASKS_ON_HOME = 6;
  private static final int MOST_CHANGES_IN_OVERVIEW = 5;
  private static final int DAYS_OF_CHANGES_IN_OVERVIEW = 90;
  private static final int FIRST_YEAR_WITHOUT_DATE = 2900;

  /** A part of a list. */
  enum Aspect {
    CASE_ROW,
    CASE_PROGRESS,
    URGENCY,
    NEXT_DUE,
    LIVE_REVIEW,
    LIVE_NEXT_TASK,
    LIVE_TOTAL,
    HOME_TASKS,
    OWN_TASKS,
    OWN_ACTIONS,
    TASK_PAGES,
    TASK_COUNTS,
    CASE_TASKS,
    EVERYONES_ACTIONS,
    EVERYONES_DATED_TASKS,
    EVERYONES_UNDATED_TASKS,
    DEADLINES,
    ACTIONS,
    ACTION_FILTER,
    ACTIONS_IN_MENU,
    OVERDUE_ACTIONS,
    OVERVIEW
  }

  /**
   * What a list gets wrong about one case.
   *
   * @param sights the person's sight of that case, or of each case for a total
   */
  record Difference(
      Aspect aspect,
      String reference,
      List<JournalSight> sights,
      List<String> extra,
      List<String> missing) {

    boolean isIn(Aspect... aspects) {
      return List.of(aspects).contains(aspect);
    }

    boolean anySight(Predicate<JournalSight> test) {
      return sights.stream().anyMatch(test);
    }

    @Override
    public String toString() {
      return "%s of %s%n  only in the list: %s%n  only in the journal: %s"
          .formatted(aspect, reference, extra, missing);
    }
  }

  private record Key(Aspect aspect, String reference) {}

  private final Casework casework;
  private final TenantUser user;
  private final List<JournalSight> sights;
  private final Instant now;
  private final Map<Key, List<String>> served = new LinkedHashMap<>();
  private final Map<Key, List<String>> expected = new LinkedHashMap<>();

  /**
   * Reads every list.
   *
   * @param sights one for each case; none if the person has no role
   * @param filter the filter of the action list to try besides "all"
   */
  ListComparison(World world, TenantUser user, List<JournalSight> sights, ProgressFilter filter) {
    this.casework = world.casework();
    this.user = user;
    this.sights = sights;
    this.now = world.clock().instant();
    cases();
    tasks();
    taskPages();
    deadlines();
    home();
    actions(filter);
    overview();
  }

  /** Returns the aspects of which a list served something. */
  Set<Aspect> servedAspects() {
    return served.keySet().stream().map(Key::aspect).collect(Collectors.toSet());
  }

  List<Difference> differences() {
    return Stream.concat(served.keySet().stream(), expected.keySet().stream())
        .distinct()
        .map(
            key ->
                new Difference(
                    key.aspect(),
                    key.reference(),
                    sights.stream()
                        .filter(
                            sight ->
                                Set.of(ALL_CASES, sight.state.reference())
                                    .contains(key.reference()))
                        .toList(),
                    without(served, expected, key),
                    without(expected, served, key)))
        .filter(difference -> !difference.extra().isEmpty() || !difference.missing().isEmpty())
        .toList();
  }

  private static List<String> without(
      Map<Key, List<String>> these, Map<Key, List<String>> those, Key key) {
    List<String> left = new ArrayList<>(these.getOrDefault(key, List.of()));
    those.getOrDefault(key, List.of()).forEach(left::remove);
    return left;
  }

  private void serve(Aspect aspect, String reference, Object... parts) {
    served.computeIfAbsent(new Key(aspect, reference), key -> new ArrayList<>()).add(line(parts));
  }

  private void expect(Aspect aspect, String reference, Object... parts) {
    expected.computeIfAbsent(new Key(aspect, reference), key -> new ArrayList<>()).add(line(parts));
  }

  private void expect(Aspect aspect, JournalSight sight, Object... parts) {
    expect(aspect, sight.state.reference(), parts);
  }

  private static String line(Object... parts) {
    return Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" | "));
  }

  private void cases() {
    for (ListRows.CaseRow row :
        casework.lists().browse(user, 1).map(list -> list.cases().rows()).orElse(List.of())) {
      serve(Aspect.CASE_ROW, row.reference(), row.status(), row.subject());
      row.nextDue().ifPresent(due -> serve(Aspect.NEXT_DUE, row.reference(), due));
      for (ListRows.ReviewLine review : row.reviews()) {
        serve(Aspect.CASE_PROGRESS, row.reference(), progress(review.progress()));
        Instant urgentAt = review.progress().urgentAt();
        if (LondonTime.dayOf(urgentAt).getYear() < FIRST_YEAR_WITHOUT_DATE) {
          serve(Aspect.URGENCY, row.reference(), review.progress().review(), urgentAt);
        }
      }
    }
    for (JournalSight sight : sights) {
      if (sight.open) {
        expect(Aspect.CASE_ROW, sight, sight.status(), sight.subject());
      }
      Stream.concat(
              sight.deadlines().stream().flatMap(due -> due.dueBefore().stream()),
              sight.rechecks().stream()
                  .filter(Assessment.WorkListItem::referral)
                  .map(ListComparison::due))
          .min(Comparator.naturalOrder())
          .ifPresent(due -> expect(Aspect.NEXT_DUE, sight, due));
      for (ReviewStatus review : sight.reviews()) {
        expect(Aspect.CASE_PROGRESS, sight, progress(review));
        sight.urgentAt(review).ifPresent(at -> expect(Aspect.URGENCY, sight, review.review(), at));
      }
    }
  }

  private static String progress(ReviewProgressRow row) {
    return line(
        row.review(),
        row.phase() == ReviewProgressRow.Phase.COMPLETED,
        row.stage(),
        row.phaseName(),
        row.name(),
        row.outcomeName(),
        row.clock().map(clock -> line(clock.caption(), clock.dueBefore())),
        row.returnsReceived() + " of " + row.returnsRequested());
  }

  private String progress(ReviewStatus review) {
    ReviewProgress progress = ReviewProgress.of(review, now);
    return line(
        review.review(),
        review.isFinished(),
        progress.currentStage().map(ReviewStage::name).orElse(""),
        progress.phase().or(() -> ReviewName.called(review)).orElse(""),
        ReviewName.of(review),
        progress.outcome().map(ReviewOutcome::label).orElse(""),
        progress
            .clock()
            .map(clock -> line(clock.caption(), clock.deadline().dueBefore().orElseThrow())),
        returns(review, progress));
  }

  /** Counts the returns to the first open request, or else to the last that was answered. */
  private static String returns(ReviewStatus review, ReviewProgress progress) {
    String counted = "0 of 0";
    for (StepStatus step : review.steps()) {
      boolean awaited = step.state() == StepStatus.State.OPEN;
      if (review.type().asksForReturn(step.step())
          && (progress.outcome().isEmpty() || progress.isInStage(step))
          && (awaited ? step.agencies().size() : step.byAgency().size()) > 0) {
        counted = step.byAgency().size() + " of " + step.agencies().size();
        if (awaited) {
          break;
        }
      }
    }
    return counted;
  }

  private void tasks() {
    serveTasks(
        Aspect.OWN_TASKS,
        Aspect.OWN_ACTIONS,
        TaskList.dated(casework.lists(), user, true),
        casework.lists().undatedTasks(user, true));
    for (ListedTask row : casework.lists().undatedTasks(user, false)) {
      serve(
          Aspect.EVERYONES_UNDATED_TASKS,
          row.reference(),
          task(row.task().orElseThrow()),
          row.about());
    }
    for (JournalSight sight : sights) {
      expectTasks(Aspect.OWN_TASKS, Aspect.OWN_ACTIONS, sight);
      for (Task task : sight.everyonesUndatedTasks()) {
        expect(Aspect.EVERYONES_UNDATED_TASKS, sight, task(task), sight.subject());
      }
    }
  }

  private void serveTasks(
      Aspect tasks, Aspect actions, List<ListedTask> dated, List<ListedTask> undated) {
    for (ListedTask row : dated) {
      if (!row.isFrom(ListedTask.Source.RECURRING)) {
        serve(
            row.isFrom(ListedTask.Source.ACTION) ? actions : tasks,
            row.reference(),
            TaskList.line(row.task().orElseThrow()),
            row.dueBefore(),
            row.overdue(),
            row.about());
      }
    }
    undated.forEach(
        row -> serve(tasks, row.reference(), task(row.task().orElseThrow()), row.about()));
  }

  private void expectTasks(Aspect tasks, Aspect actions, JournalSight sight) {
    sight.ownTasks().forEach(task -> expect(tasks, sight, task(task), sight.subject()));
    for (ActionStatus action : sight.ownActions()) {
      String name =
          (action.state().waits() ? "Review the update: " : "")
              + action.description().displayText();
      expect(
          actions,
          sight,
          TaskList.line(ReviewType.OF_CASE, action.action(), name),
          LondonTime.endOf(action.dates().binding()),
          isOverdue(action),
          sight.isShown() ? sight.subject() : "");
    }
  }

  private boolean isOverdue(Task task) {
    return !task.isTarget() && task.dueBefore().filter(due -> !now.isBefore(due)).isPresent();
  }

  /** The pages of a person's tasks agree with the journal, their counts, Home and each case. */
  private void taskPages() {
    if (sights.isEmpty()) {
      return;
    }
    List<ListedTask> all = listed(Due.ALL);
    for (ListedTask row : all) {
      boolean owed =
          row.kind() == ListedTask.Kind.WORK
              || (row.kind() == ListedTask.Kind.RETURN_APPROVAL
                  && row.timing().dueBefore().isPresent());
      if (owed && !row.reference().isEmpty()) {
        serve(Aspect.TASK_PAGES, row.reference(), row.timing().dueBefore(), row.timing().overdue());
      }
    }
    for (JournalSight sight : sights) {
      sight
          .ownTasks()
          .forEach(task -> expect(Aspect.TASK_PAGES, sight, task.dueBefore(), isOverdue(task)));
      for (ActionStatus action : sight.ownActions()) {
        expect(
            Aspect.TASK_PAGES,
            sight,
            Optional.of(LondonTime.endOf(action.dates().binding())),
            isOverdue(action));
      }
      if (sight.isShown()) {
        String reference = sight.state.reference();
        casework
            .home()
            .forRedirect(user, reference)
            .orElseThrow()
            .rows()
            .forEach(row -> serve(Aspect.CASE_TASKS, reference, row(row.listed())));
        all.stream()
            .filter(row -> row.reference().equals(reference))
            .forEach(row -> expect(Aspect.CASE_TASKS, reference, row(row)));
      }
    }
    TaskCounts counts = casework.home().tasks(user, Due.ALL, 1, false).orElseThrow().counts();
    long overdue = all.stream().filter(row -> row.timing().overdue()).count();
    List<ListedTask> week = listed(Due.WEEK);
    count("all", counts.total(), all.size());
    long onHome = casework.home().today(user, false).orElseThrow().tasks().total();
    count("in the list of partnerships", casework.home().counts(user, false).total(), onHome);
    count(
        "on Home",
        onHome,
        casework
            .home()
            .unitTasks(user, TeamTasks.Whose.MINE, Due.ALL, 1, false)
            .map(mine -> mine.tasks().page().total())
            .orElse((long) all.size()));
    count("overdue", counts.overdue(), overdue);
    count("listed as overdue", listed(Due.OVERDUE).size(), overdue);
    count("this week", counts.dueThisWeek(), week.size());
    count(
        "listed this week with a date that has passed",
        week.stream()
            .flatMap(row -> row.timing().dueBefore().stream())
            .filter(now::isAfter)
            .count(),
        0);
  }

  private static String row(ListedTask row) {
    return line(
        row.kind(), row.name(), row.path(), row.timing().dueBefore(), row.timing().overdue());
  }

  private void count(String what, long given, long rows) {
    serve(Aspect.TASK_COUNTS, ALL_CASES, what, given);
    expect(Aspect.TASK_COUNTS, ALL_CASES, what, rows);
  }

  private List<ListedTask> listed(Due due) {
    List<ListedTask> rows = new ArrayList<>();
    ListRows.Page<ListedTask> page;
    int number = 1;
    do {
      page = casework.home().tasks(user, due, number, false).orElseThrow().page();
      rows.addAll(page.rows());
    } while (number++ < page.pages());
    return rows;
  }

  private String task(Task task) {
    return task.dueBefore()
        .map(due -> line(TaskList.line(task), due, isOverdue(task)))
        .orElseGet(() -> TaskList.line(task));
  }

  private boolean isOverdue(ActionStatus action) {
    return action.isOverdue(LondonTime.dayOf(now));
  }

  private void deadlines() {
    Set<String> listedOverdue = new HashSet<>();
    for (ListedTask row : TaskList.dated(casework.lists(), user, false)) {
      if (row.reference().isEmpty()) {
        continue; // a recurring duty, which belongs to no case
      }
      Task task = row.task().orElseThrow();
      if (row.overdue()) {
        listedOverdue.add(line(row.reference(), task.review(), task.step()));
      }
      if (row.isFrom(ListedTask.Source.ACTION)) {
        serve(
            Aspect.EVERYONES_ACTIONS, row.reference(), task.step(), row.dueBefore(), row.overdue());
      } else if (row.isFrom(ListedTask.Source.DEADLINE)) {
        serve(
            Aspect.DEADLINES,
            row.reference(),
            task.review(),
            task.step(),
            row.dueBefore(),
            row.overdue(),
            row.about());
      } else if (row.isFrom(ListedTask.Source.CASE)) {
        serve(Aspect.EVERYONES_DATED_TASKS, row.reference(), task(task), row.about());
      }
    }
    for (JournalSight sight : sights) {
      for (StepDeadline deadline : sight.deadlines()) {
        Instant due = deadline.dueBefore().orElseThrow();
        boolean overdue = !deadline.target() && !now.isBefore(due);
        expect(
            Aspect.DEADLINES,
            sight,
            deadline.review(),
            deadline.step(),
            due,
            overdue,
            sight.subject());
      }
      sight.rechecks().stream()
          .map(
              item ->
                  line(
                      ReviewType.OF_CASE,
                      CaseTasks.RECHECK,
                      due(item),
                      item.referral() && !now.isBefore(due(item)),
                      sight.subject()))
          .forEach(recheck -> expect(Aspect.DEADLINES, sight, recheck));
      for (ActionStatus action : sight.actions()) {
        if (action.state().isOutstanding()) {
          expect(
              Aspect.EVERYONES_ACTIONS,
              sight,
              action.action(),
              LondonTime.endOf(action.dates().binding()),
              isOverdue(action));
        }
      }
      for (Task task : sight.everyonesTasks()) {
        if (task.dueBefore().isPresent()
            && !task.kind().isStep()
            && task.kind() != Task.Kind.RECHECK
            && task.kind() != Task.Kind.RELEASE) {
          expect(Aspect.EVERYONES_DATED_TASKS, sight, task(task), sight.subject());
        }

        if (isOverdue(task)) {
          expect(Aspect.EVERYONES_DATED_TASKS, sight, task.kind(), TaskList.line(task));
          if (listedOverdue.contains(line(sight.state.reference(), task.review(), task.step()))) {
            serve(
                Aspect.EVERYONES_DATED_TASKS,
                sight.state.reference(),
                task.kind(),
                TaskList.line(task));
          }
        }
      }
    }
  }

  private static Instant due(Assessment.WorkListItem recheck) {
    return LondonTime.endOf(LondonTime.dayOf(recheck.since()));
  }

  private void home() {
    Optional<HomeView> found = casework.home().view(user);
    assertThat(found.isPresent()).as("%s has a home page", user).isEqualTo(!sights.isEmpty());
    found.ifPresent(
        home -> {
          homeTasks(home);
          liveReviews(home);
          assertThat(casework.home().today(user, false).orElseThrow().reviews().rows())
              .as("the reviews on the page, against the API's")
              .map(LiveReviews.Review::progress)
              .containsExactlyInAnyOrderElementsOf(
                  home.reviews().rows().stream().map(LiveReviews.Review::progress).toList());
          if (home.caller().inBusinessUnit()) {
            overdueActions(
                home.overdueActions().stream().mapToInt(HomeView.AgencyCount::count).sum());
          }
        });
  }

  private void homeTasks(HomeView home) {
    serveTasks(Aspect.HOME_TASKS, Aspect.HOME_TASKS, home.datedTasks(), home.undatedTasks());
    sights.forEach(sight -> expectTasks(Aspect.HOME_TASKS, Aspect.HOME_TASKS, sight));
    if (Math.max(home.datedTasks().size(), home.undatedTasks().size()) >= FEWEST_TASKS_ON_HOME) {
      // Home has room for only the first few
      expected.forEach(
          (key, lines) -> {
            if (key.aspect() == Aspect.HOME_TASKS) {
              lines.retainAll(served.getOrDefault(key, List.of()));
            }
          });
    }
  }

  private void liveReviews(HomeView home) {
    for (LiveReviews.Review row : home.reviews().rows()) {
      serve(Aspect.LIVE_REVIEW, row.reference(), progress(row.progress()), row.subject());
      row.nextTask()
          .ifPresent(
              next -> serve(Aspect.LIVE_NEXT_TASK, row.reference(), task(next.task()), next.own()));
    }
    int total = 0;
    if (home.caller().canSeeAccessLog() || home.caller().role() == PrimaryRole.CHAIR) {
      for (JournalSight sight : sights) {
        for (ReviewStatus review : sight.reviews()) {
          if (!review.isFinished()) {
            total++;
            expect(Aspect.LIVE_REVIEW, sight, progress(review), sight.subject());
            sight
                .nextTask(review)
                .ifPresent(
                    next -> expect(Aspect.LIVE_NEXT_TASK, sight, task(next.task()), next.own()));
          }
        }
      }
    }
    serve(Aspect.LIVE_TOTAL, ALL_CASES, home.reviews().total());
    expect(Aspect.LIVE_TOTAL, ALL_CASES, total);
  }

  /** A total covers the whole partnership, whatever its reader can open. */
  private void overdueActions(int count) {
    serve(Aspect.OVERDUE_ACTIONS, ALL_CASES, count);
    expect(
        Aspect.OVERDUE_ACTIONS,
        ALL_CASES,
        sights.stream()
            .flatMap(sight -> sight.state.assessment().plan().actions().stream())
            .filter(this::isOverdue)
            .count());
  }

  private void actions(ProgressFilter filter) {
    ActionService actions = casework.actions();
    for (ActionView row : actionList(ProgressFilter.ALL)) {
      serve(Aspect.ACTIONS, row.reference(), action(row.action()), row.inCase(), details(row));
    }
    for (ActionView row : actionList(filter)) {
      serve(Aspect.ACTION_FILTER, row.reference(), filter, row.action().action());
    }
    for (JournalSight sight : sights) {
      for (ActionStatus action : sight.actions()) {
        String onItsPage =
            actions
                .view(user, sight.state.reference(), action.action())
                .map(ListComparison::details)
                .orElse("no page");
        expect(Aspect.ACTIONS, sight, action(action), sight.isShown(), onItsPage);
        if (matches(filter, action)) {
          expect(Aspect.ACTION_FILTER, sight, filter, action.action());
        }
      }
    }
    serve(Aspect.ACTIONS_IN_MENU, ALL_CASES, actions.hasAny(user));
    expect(
        Aspect.ACTIONS_IN_MENU,
        ALL_CASES,
        sights.stream().anyMatch(sight -> !sight.actions().isEmpty()));
  }

  private List<ActionView> actionList(ProgressFilter filter) {
    return casework.actions().list(user, new ActionSearchCriteria("", "", filter, ""), 1).rows();
  }

  private boolean matches(ProgressFilter filter, ActionStatus action) {
    boolean live = action.state().isOutstanding();
    return switch (filter) {
      case OPEN -> live;
      case OVERDUE -> isOverdue(action);
      case WAITING -> action.state().waits();
      case CLOSED -> !live;
      case ALL -> true;
    };
  }

  private static String action(ActionStatus action) {
    return line(
        action.action(),
        action.description().displayText(),
        action.state(),
        action.by(),
        action.agency(),
        action.person());
  }

  private static String details(ActionView view) {
    return line(
        view.ownerName(),
        view.recommendation(),
        view.origin(),
        view.evidence(),
        view.latestReport(),
        view.measure(),
        view.checkResult(),
        view.checkDue(),
        view.type(),
        view.inActionLog(),
        List.of(
            view.canReport(),
            view.canManage(),
            view.canAccept(),
            view.canReopen(),
            view.canChange()));
  }

  private void overview() {
    Optional<BoardOverview> found = casework.boardOverview().view(user, Optional.empty());
    Set<PrimaryRole> without = Set.of(PrimaryRole.AGENCY_CONTACT, PrimaryRole.REVIEWER);
    assertThat(found.isPresent())
        .as("%s has an overview", user)
        .isEqualTo(!sights.isEmpty() && !without.contains(sights.get(0).caller.role()));
    found.ifPresent(this::overview);
  }

  private void overview(BoardOverview overview) {
    overview.totals().stream()
        .filter(total -> total.measure() == Measure.ACTIONS_OVERDUE)
        .forEach(total -> overdueActions(total.count()));
    // Every member sees a request to close a late action, as they do the late list.
    List<BoardOverview.Item> waiting =
        overview.waiting().stream()
            .filter(item -> !item.title().contains("close an action"))
            .toList();
    LateList late = casework.late().list(user).orElseThrow();
    String everything = line(waiting, overview.changes(), overview.topics().liveReviews().rows());
    LocalDate since = LondonTime.dayOf(now).minusDays(DAYS_OF_CHANGES_IN_OVERVIEW);

    for (JournalSight sight : sights) {
      String reference = sight.state.reference();
      List<ReviewStatus> reviews = sight.reviews();
      boolean mustBeNamed =
          overview.changes().size() < MOST_CHANGES_IN_OVERVIEW
              && reviews.stream()
                  .filter(review -> !review.type().isLedElsewhere())
                  .anyMatch(review -> review.opened().day().isAfter(since));
      if (everything.contains(reference)) {
        serve(Aspect.OVERVIEW, reference, "named");
      }
      if (mustBeNamed || (everything.contains(reference) && !reviews.isEmpty())) {
        expect(Aspect.OVERVIEW, reference, "named");
      }
      lateRows(sight, late);
    }
  }

  /** A blind step hides a row, and only a reader of its review gets a link. */
  private void lateRows(JournalSight sight, LateList late) {
    CaseState state = sight.state;
    for (LateItem item : late.items()) {
      if (item.reference().equals(state.reference())) {
        assertThat(
                AccessEngine.visibleTo(state.file(), state.assessment(), user.person())
                    .hiddenSteps())
            .as("%s sees %s", user, item)
            .isEmpty();
        if (item.kind() == LateItem.Kind.REVIEW && item.path().isPresent()) {
          assertThat(sight.reviews())
              .as("%s opens %s", user, item)
              .map(ReviewStatus::review)
              .contains(item.id());
        }
      }
    }
  }
}
