package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PrimaryRole;
import org.candour.deploy.benchmark.BudgetPartnership.Cost;
import org.candour.web.cases.CaseListController;
import org.candour.web.cases.access.AccessController;
import org.candour.web.cases.history.CaseHistoryController;
import org.candour.web.cases.overview.CaseController;
import org.candour.web.cases.steps.FactsController;
import org.candour.web.meetings.MeetingListController;
import org.candour.web.reporting.board.BoardOverviewController;
import org.candour.web.reviews.actions.ActionsController;
import org.candour.web.work.waiting.WaitingController;
import org.candour.web.work.worklist.WorkController;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Opens each page of the design load as each role, and compares its cost with a committed table.
 * {@code platform-core/docs/lists.md} says how to update the table and explain a failure.
 */
@Tag("long")
@Tag("database")
@DisplayName("With cold case caches, in a partnership of 500 cases")
class PageBudgetTest {
  /**
   * The pages that assess no case, and whose cost does not depend on closed history. A page's name
   * alone stands for every role.
   */
  private static final Set<String> FROM_PROJECTIONS =
      Set.of("home", "tasks", "waiting", "cases", "actions", "meetings");

  private static final int MOST_ROWS_FROM_PROJECTIONS = 1_000;
  private static final int MOST_ROWS_OF_OVERVIEW = 2_000;
  private static final double MARGIN = 1.1;
  private static final int GROWTH = 10;

  private static final Path BUDGET = Path.of("src/test/resources/page-budget.txt");
  private static final Path MEASURED = Path.of("target/page-budget.txt");
  private static final String COLUMNS = "%-10s %-16s %6s %8s %11s %12s";

  /** Selects the requests whose statements are printed, such as {@code home/chair}. */
  private static final Optional<Pattern> EXPLAINED =
      Optional.ofNullable(System.getProperty("candour.budget.explain")).map(Pattern::compile);

  private enum Page {
    HOME(WorkController.class, ""),
    TASKS(WorkController.class, ""),
    WAITING(WaitingController.class, ""),
    CASES(CaseListController.class, ""),
    ACTIONS(ActionsController.class, ""),
    MEETINGS(MeetingListController.class, ""),
    OVERVIEW(BoardOverviewController.class, ""),
    CASE(CaseController.class, ""),
    HISTORY(CaseHistoryController.class, ""),
    STEPS(CaseController.class, "steps"),
    DETAILS(FactsController.class, ""),
    ACCESS(AccessController.class, "");

    final Class<?> controller;
    final String path;

    Page(Class<?> controller, String path) {
      this.controller = controller;
      this.path = path;
    }
  }

  /** A demo user, and the open case whose pages they visit. */
  private record Reader(PrimaryRole role, String person, String reference) {}

  private static final List<Reader> READERS =
      List.of(
          new Reader(PrimaryRole.BUSINESS_UNIT, "grace-adeyemi", "MK-2026-0003"),
          new Reader(PrimaryRole.CHAIR, "susan-bright", "MK-2026-0003"),
          new Reader(PrimaryRole.MEMBER, "tom-ferris", "MK-2026-0003"),
          new Reader(PrimaryRole.AGENCY_CONTACT, "nina-calloway", "MK-2026-0003"),
          new Reader(PrimaryRole.REVIEWER, "miriam-aldous", "MK-2026-0001"),
          new Reader(PrimaryRole.SCRUTINEER, "imran-qureshi", "MK-2026-0002"));

  private record Request(Page page, Reader reader) {
    Cost measure() {
      Map<String, String> parameters =
          Map.of("reference", reader.reference(), "whose", page == Page.TASKS ? "all" : "");
      return partnership.measure(
          reader.person(), pages -> pages.get(page.controller, page.path, parameters));
    }

    String pageName() {
      return page.name().toLowerCase(Locale.ROOT);
    }

    String name() {
      return pageName() + "/" + reader.role().code();
    }

    boolean isFromProjections() {
      return FROM_PROJECTIONS.contains(pageName()) || FROM_PROJECTIONS.contains(name());
    }

    /** Only the journal says whom a review's own panel expects, apart from its members. */
    int panelsAttended() {
      return page == Page.HOME && reader.role() == PrimaryRole.REVIEWER ? 1 : 0;
    }

    boolean isExplained() {
      return EXPLAINED.filter(pattern -> pattern.matcher(name()).find()).isPresent();
    }
  }

  private static BudgetPartnership partnership;
  private static final Map<Request, Cost> COSTS = new LinkedHashMap<>();

  @BeforeAll
  static void measure() throws Exception {
    partnership = new BudgetPartnership();
    assertThat(partnership.count("review_case", "not matter")).isEqualTo(BudgetPartnership.CASES);
    assertThat(partnership.referredTexts()).isOne();
    assertThat(partnership.count("case_action", "state = 'agreed' and last_day < '2026-06-10'"))
        .isPositive();
    assertThat(READERS)
        .allSatisfy(
            reader -> assertThat(partnership.roleOf(reader.person())).isEqualTo(reader.role()));
    for (Page page : Page.values()) {
      for (Reader reader : READERS) {
        Request request = new Request(page, reader);
        COSTS.put(request, explained(request, "500 cases"));
      }
    }
  }

  @AfterAll
  static void close() {
    partnership.close();
  }

  @Test
  void no_page_costs_more_than_its_budget() throws IOException {
    List<String> table = new ArrayList<>();
    table.add(COLUMNS.formatted("page", "role", "status", "rows", "statements", "assessments"));
    COSTS.forEach(
        (request, cost) ->
            table.add(
                COLUMNS.formatted(
                    request.pageName(),
                    request.reader().role().code(),
                    cost.status(),
                    cost.rows(),
                    cost.statements().size(),
                    cost.assessments())));
    Files.write(MEASURED, table);
    table.forEach(System.out::println);

    Map<String, List<Long>> budgets =
        Files.readAllLines(BUDGET).stream()
            .skip(1)
            .map(line -> List.of(line.split(" +")))
            .collect(
                Collectors.toMap(
                    cells -> cells.get(0) + "/" + cells.get(1),
                    cells -> cells.stream().skip(2).map(Long::valueOf).toList()));
    assertThat(COSTS.keySet().stream().map(Request::name))
        .as("the lines of %s", BUDGET)
        .containsExactlyInAnyOrderElementsOf(budgets.keySet());
    List<String> faults = new ArrayList<>();
    COSTS.forEach(
        (request, cost) -> {
          List<Long> budget = budgets.get(request.name());
          Check check = new Check(request, faults);
          check.exactly("status", cost.status(), budget.get(0));
          check.about("rows", cost.rows(), budget.get(1));
          check.about("statements", cost.statements().size(), budget.get(2));
          check.exactly("assessments", cost.assessments(), budget.get(3));
        });
    assertThat(faults).as("If these are intended, copy %s to %s", MEASURED, BUDGET).isEmpty();
  }

  @Test
  void a_list_costs_no_more_when_closed_history_grows_tenfold() throws SQLException {
    assertThat(COSTS.keySet().stream().flatMap(each -> Stream.of(each.pageName(), each.name())))
        .containsAll(FROM_PROJECTIONS);
    List<Integer> history = closedHistory();
    Cost reminders = partnership.measureReminders();
    partnership.multiplyHistory(GROWTH);
    assertThat(history).doesNotContain(0);
    assertThat(closedHistory()).isEqualTo(history.stream().map(size -> size * GROWTH).toList());

    List<String> faults = new ArrayList<>();
    COSTS.forEach(
        (request, before) -> {
          if (request.isFromProjections()
              || Set.of(Page.OVERVIEW, Page.CASE, Page.ACCESS).contains(request.page())) {
            Cost after = explained(request, "tenfold history");
            Check check = new Check(request, faults);
            if (request.isFromProjections()) {
              check.exactly("assessments", before.assessments(), request.panelsAttended());
              check.about("rows", before.rows(), MOST_ROWS_FROM_PROJECTIONS);
            } else {
              assertThat(after.rows()).as(request.name()).isLessThan(MOST_ROWS_OF_OVERVIEW);
            }
            check.exactly("status after growth", after.status(), before.status());
            check.exactly("assessments after growth", after.assessments(), before.assessments());
            check.about("rows after growth", after.rows(), before.rows());
            check.about(
                "statements after growth", after.statements().size(), before.statements().size());
          } else if (request.isExplained()) {
            explained(request, "tenfold history");
          }
        });
    assertThat(faults).isEmpty();

    assertThat(reminders.statements()).anyMatch(sent -> sent.sql().contains("open_task"));
    Cost later = partnership.measureReminders();
    assertThat((double) later.rows())
        .as(
            "the rows of a run of reminders, which were %s and are %s",
            reminders.statements(), later.statements())
        .isLessThanOrEqualTo(reminders.rows() * MARGIN);
    assertThat(later.assessments()).isEqualTo(reminders.assessments());
  }

  /**
   * Counts the closed cases, their finished actions, parties and exceptions, and the finished
   * imports.
   */
  private static List<Integer> closedHistory() throws SQLException {
    String closed = "not matter and status = 'concluded'";
    String ofClosed =
        "(partnership, case_id) in (select partnership, id from review_case where " + closed + ")";
    return List.of(
        partnership.count("review_case", closed),
        partnership.count("case_action", "state = 'accepted' and " + ofClosed),
        partnership.count("case_party", ofClosed),
        partnership.count(
            "case_summary",
            "exception_on is not null and " + ofClosed.replace("case_id", "subject")),
        partnership.count("past_review", PartnershipCopier.FINISHED_IMPORT));
  }

  private static Cost explained(Request request, String size) {
    Cost cost = request.measure();
    if (request.isExplained()) {
      System.out.printf(
          "%n%s, %s: %d rows, %d statements, %d assessments%n",
          request.name(), size, cost.rows(), cost.statements().size(), cost.assessments());
      cost.statements().forEach(sent -> System.out.printf("%8d  %s%n", sent.rows(), sent.sql()));
    }
    return cost;
  }

  /** Collects the figures of one request that miss their limits. */
  private record Check(Request request, List<String> faults) {
    void exactly(String figure, long measured, long expected) {
      if (measured != expected) {
        faults.add("%n%s: %s %d, not %d".formatted(request.name(), figure, measured, expected));
      }
    }

    void about(String figure, long measured, long limit) {
      if (measured > limit * MARGIN) {
        faults.add("%n%s: %s %d, over %d".formatted(request.name(), figure, measured, limit));
      }
    }
  }
}
