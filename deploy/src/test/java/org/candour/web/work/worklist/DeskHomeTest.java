package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.application.work.worklist.TeamTasks.Whose;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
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
@DisplayName("The Home of MK's business unit, on Wednesday 10 June 2026")
class DeskHomeTest {
  private static final TenantUser GRACE = Values.user("mk-together", "grace-adeyemi");
  private static final TenantUser MARTIN = Values.user("mk-together", "martin-ellery");
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 10);

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");

  /** Runs the demo's case whose panel has decided, and whose minutes the chair returned. */
  private void runIslasCase() {
    demo.run(GRACE.partnership(), DemoFixture.scriptWith(GRACE.partnership(), "Isla Marchetti"));
  }

  private Document home(TenantUser user, Whose whose) {
    HomeToday view = demo.casework.home().today(user, whose, false).orElseThrow();
    HomePage page = HomePage.of(view, List.of());
    return Jsoup.parse(
        RenderedPages.render(
            page.template(), Page.of(view.caller(), MenuSection.WORK, page.title()), page));
  }

  private String week() {
    return home(GRACE, Whose.MINE).select("#week").text();
  }

  @Test
  void has_the_report_to_the_national_panel_once_although_a_local_rule_times_it() {
    runIslasCase();

    assertThat(week())
        .containsOnlyOnce("National deadline")
        .containsSubsequence("Report due with the national Panel", "15 Jun", "National deadline");
  }

  @Test
  void labels_the_units_own_task_once_its_national_deadline_is_missed() {
    runIslasCase();
    String labelled = "#tasks li:contains(National deadline)";
    assertThat(home(GRACE, Whose.TEAM).select(labelled)).isEmpty();

    demo.waitDays(6);

    assertThat(home(GRACE, Whose.TEAM).select(labelled).eachText())
        .isNotEmpty()
        .allMatch(line -> line.contains("was due 15 Jun"));
  }

  private List<String> minutes(TenantUser user, Whose whose) {
    return home(user, whose).select("#tasks li:contains(returned minutes)").eachText();
  }

  @Test
  void gives_returned_minutes_to_the_team_and_to_their_senders_cover() {
    runIslasCase();

    assertThat(minutes(GRACE, Whose.TEAM)).singleElement().asString().contains("Your task");
    assertThat(minutes(MARTIN, Whose.TEAM))
        .singleElement()
        .asString()
        .contains("Grace Adeyemi’s task");
    assertThat(minutes(MARTIN, Whose.MINE)).isEmpty();

    var away =
        new PersonCommand.SetContactDetails(
            GRACE.person(),
            Optional.empty(),
            Optional.of(new AwayPeriod(MARTIN.person(), TODAY, TODAY.plusDays(2))));
    assertThat(demo.casework.people().execute(GRACE, away, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);

    assertThat(minutes(MARTIN, Whose.MINE))
        .singleElement()
        .asString()
        .contains("Covering for Grace Adeyemi");
    assertThat(minutes(GRACE, Whose.MINE)).hasSize(1);
  }

  @Test
  void has_a_promise_for_a_task_that_is_not_late_yet() {
    runIslasCase();
    WaitingItem item =
        demo.casework.waiting().list(GRACE, false, 1).orElseThrow().page().rows().stream()
            .filter(each -> !each.row().overdue() && !each.row().reference().isEmpty())
            .findFirst()
            .orElseThrow();
    assertThat(week()).doesNotContain("promised");

    var call =
        new ChaseCommand.RecordCall(
            List.of(item.id()),
            "Imran",
            Map.of(item.row().reference(), "Invented."),
            Optional.of(LocalDate.of(2026, 6, 16)));
    assertThat(demo.casework.waiting().execute(GRACE, call, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);

    assertThat(week()).containsSubsequence("Tue 16 Jun", " promised").doesNotContain("1 late");
  }

  @Test
  void gives_the_next_meeting_under_the_stage_although_a_return_is_missing() {
    demo.run(GRACE.partnership(), DemoFixture.scriptWith(GRACE.partnership(), "Kayla Brennan"));
    runIslasCase();

    Document home = home(GRACE, Whose.MINE);
    assertThat(home.select("tr:contains(Kayla Brennan)").text())
        .contains("5 of 6 received", "Meeting 12 Jun");
    assertThat(home.select("tr:contains(Isla Marchetti)").text())
        .as("a past meeting")
        .isNotEmpty()
        .doesNotContain("Meeting");
  }

  @Test
  void leads_to_a_summary_that_gives_the_author_and_contents_of_each_return() {
    String reference =
        demo.run(GRACE.partnership(), DemoFixture.scriptWith(GRACE.partnership(), "Kayla Brennan"));
    CaseView view = demo.view(GRACE, reference);
    CasePage page =
        new CaseOverviewBuilder(view)
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                Optional.empty());

    List<String> rows =
        Jsoup.parse(
                RenderedPages.render("cases/case.vm", CaseHeader.page(view.caller(), "Case"), page))
            .select(".cd-table--returns tbody tr")
            .eachText();

    assertThat(rows)
        .filteredOn(row -> row.contains("Ruth Kessler"))
        .singleElement()
        .asString()
        .contains("5 events, 1 file");
    assertThat(rows)
        .filteredOn(row -> row.contains("Owen Pritchard"))
        .singleElement()
        .asString()
        .contains("Nil return")
        .doesNotContain("event", "file");
  }
}
