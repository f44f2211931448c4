package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.words;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListRows.WorkFilter.Due;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.StepRow;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
import org.candour.web.cases.overview.OverviewTask;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("MK's lists of tasks, on Wednesday 10 June 2026")
class OneTaskListTest {
  private static final TenantUser MANAGER = Values.user("mk-together", "grace-adeyemi");
  private static final TenantUser OUTSIDER = Values.user("mk-together", "nina-calloway");
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 10);
  private static final String THRESHOLD = "Record whether the threshold is met";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");

  private String refer(LocalDate councilAware) {
    Map<String, Value> facts =
        Map.of(
            "subject",
            choice("child"),
            "seriously-harmed",
            YES,
            "died",
            NO,
            "abuse",
            choice("known"),
            "place",
            choice("our-area"),
            "council-aware",
            date(councilAware));
    return demo.refer(
            MANAGER,
            new ReferralCommand.Refer(
                "child-rapid-review", "mkcc", facts, Map.of("reason", words("Invented."))))
        .reference();
  }

  private HomeToday home(TenantUser user) {
    return demo.casework.home().today(user, false).orElseThrow();
  }

  private ListRows.Tasks everyones(TenantUser user, Due due) {
    return demo.casework.lists().work(user, new ListRows.WorkFilter(false, due), 1);
  }

  private String label(ListedTask row) {
    return TaskLine.of(row, demo.caller(MANAGER), demo.clock.instant()).due().text();
  }

  private int overdueActionsOnHome() {
    return demo.casework.home().view(MANAGER).orElseThrow().overdueActions().stream()
        .mapToInt(HomeView.AgencyCount::count)
        .sum();
  }

  @Test
  void everyones_deadlines_have_the_overdue_action_that_home_counts() {
    String reference = refer(TODAY);
    var action =
        new ActionCommand.AgreeActions.Agreed(
            "Audit the records.",
            "tvp",
            Optional.of(new PersonId("leon-baptiste")),
            TODAY.plusDays(20),
            Optional.of("Ten are read."),
            Optional.empty());
    demo.onCase(
        MANAGER,
        reference,
        new ActionCommand.AgreeActions(
            "review-1", Optional.empty(), Optional.empty(), Optional.empty(), List.of(action)));
    demo.waitDays(20);
    assertThat(overdueActionsOnHome()).isZero();
    assertThat(everyones(MANAGER, Due.OVERDUE).due().rows())
        .anyMatch(row -> row.reference().equals(reference))
        .noneMatch(row -> row.isFrom(ListedTask.Source.ACTION));

    demo.waitDays(1);

    ListRows.Tasks overdue = everyones(MANAGER, Due.OVERDUE);
    assertThat(overdueActionsOnHome()).isOne();
    assertThat(overdue.due().rows())
        .hasSize((int) overdue.overdue())
        .filteredOn(row -> row.isFrom(ListedTask.Source.ACTION))
        .extracting(ListedTask::name, row -> row.details().ownerName(), row -> row.details().mine())
        .containsExactly(tuple("Audit the records.", "Thames Valley Police", false));
    assertThat(everyones(OUTSIDER, Due.ALL).due().rows())
        .noneMatch(row -> row.reference().equals(reference));
    assertThat(demo.casework.lists().work(MANAGER, false, 1).due().rows())
        .as("the API's list")
        .noneMatch(row -> row.isFrom(ListedTask.Source.ACTION));
  }

  @Test
  void home_has_a_national_deadline_in_two_days_but_not_one_in_a_week() {
    String soon = refer(LocalDate.of(2026, 6, 5));
    refer(TODAY);

    assertThat(home(MANAGER).desk().orElseThrow().week().national())
        .extracting(ListedTask::reference, ListedTask::name, this::label)
        .containsExactly(tuple(soon, "Submit the serious incident notification", "Due 12 Jun"));
    assertThat(home(OUTSIDER).desk()).isEmpty();
  }

  @Test
  void a_national_deadline_that_the_council_missed_stays_on_home_with_its_label() {
    refer(LocalDate.of(2026, 6, 5));

    demo.waitDays(7);

    HomePage page = HomePage.of(home(MANAGER), List.of());
    WeekDay today = page.desk().get(0).week().get(0);
    assertThat(today.name()).isEqualTo("Today");
    assertThat(today.items())
        .filteredOn(WeekDay.Item::national)
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.name()).isEqualTo("Submit the serious incident notification");
              assertThat(item.about()).endsWith("Overdue, was due 12 Jun");
            });
    demo.waitDays(12);
    assertThat(HomePage.of(home(MANAGER), List.of()).tasks().lines())
        .as("the unit's tasks, whose dates are local")
        .anyMatch(line -> line.due().text().equals("Overdue"))
        .noneMatch(line -> line.about().contains("National deadline"));
  }

  @Test
  void home_has_a_deadline_that_a_late_referral_brought_forward_to_the_national_date() {
    String late = refer(LocalDate.of(2026, 5, 22));
    refer(LocalDate.of(2026, 6, 1));

    assertThat(home(MANAGER).desk().orElseThrow().week().national())
        .filteredOn(row -> !row.overdue())
        .extracting(ListedTask::reference, this::label)
        .containsExactly(tuple(late, "Due 15 Jun"));
  }

  @Test
  void an_undated_task_comes_before_the_work_that_it_holds_up_and_is_never_late() {
    String reference = refer(TODAY);

    ListedTask first =
        home(MANAGER).tasks().rows().stream()
            .filter(row -> row.reference().equals(reference))
            .findFirst()
            .orElseThrow();
    assertThat(first.name()).isEqualTo(THRESHOLD);
    assertThat(label(first)).matches("Needed for \\d tasks? due tomorrow");
    assertThat(
            demo.casework
                .home()
                .inCase(MANAGER, reference)
                .orElseThrow()
                .rows()
                .get(0)
                .listed()
                .need())
        .isEqualTo(first.need());

    demo.waitDays(7);

    assertThat(home(MANAGER).tasks().rows())
        .filteredOn(row -> row.name().equals(THRESHOLD))
        .singleElement()
        .matches(row -> !row.overdue())
        .extracting(this::label)
        .asString()
        .endsWith("due 11 Jun");
  }

  @Test
  void recurring_work_leads_to_its_duty_or_its_group() {
    demo.projectDuties(MANAGER.partnership());

    assertThat(everyones(MANAGER, Due.ALL).due().rows())
        .extracting(ListedTask::path)
        .contains("/duties/assurance-highlights", "/groups/review-group");
  }

  @Test
  void the_summary_of_a_new_case_leads_with_the_task_that_holds_up_the_rest() {
    CaseTaskList own = demo.casework.home().inCase(MANAGER, refer(TODAY)).orElseThrow();
    CaseView view = own.view();
    CasePage page =
        new CaseOverviewBuilder(own, CaseHeader.of(view, ""), CaseOverviewService.Background.NONE)
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                Optional.empty());

    assertThat(page.tasks().next()).extracting(OverviewTask::name).containsExactly(THRESHOLD);
    assertThat(page.tasks().next().get(0).due().text()).endsWith("due tomorrow");
    assertThat(new CasePageFactory(view).steps().reviews().get(0).steps().rows())
        .filteredOn(row -> row.name().equals(THRESHOLD))
        .extracting(StepRow::due)
        .containsExactly(page.tasks().next().get(0).due().text());
  }

  @Test
  void everyones_deadlines_say_which_steps_wait_and_claim_only_the_readers_tasks() {
    refer(TODAY);
    demo.waitDays(30);
    Caller caller = demo.caller(MANAGER);

    Document page =
        Jsoup.parse(
            RenderedPages.render(
                "worklist/work.vm",
                Page.of(caller, MenuSection.WORK, "Tasks"),
                WorkPage.everyones(
                    everyones(MANAGER, Due.OVERDUE),
                    List.of(),
                    caller,
                    Due.OVERDUE,
                    demo.clock.instant())));

    assertThat(page.select("li:contains(Submit the serious incident notification)").text())
        .contains("17 working days overdue")
        .doesNotContain("Yours", "Waiting for earlier work");
    assertThat(page.select("li:contains(Send the outcome to the national Panel)").text())
        .contains("Waiting for earlier work");
    assertThat(page.text()).contains("Overdue deadlines (", "Home counts");
  }

  @Test
  void everyones_deadlines_mark_a_ready_task_of_the_reader() {
    String reference = refer(TODAY);
    demo.run(
        MANAGER.partnership(), DemoFixture.scriptWith(MANAGER.partnership(), "Isla Marchetti"));
    demo.waitDays(30);

    assertThat(everyones(MANAGER, Due.OVERDUE).due().rows())
        .filteredOn(row -> row.isFrom(ListedTask.Source.DEADLINE) && row.details().mine())
        .isNotEmpty()
        .noneMatch(
            row -> row.reference().equals(reference) && row.name().contains("national Panel"));
  }
}
