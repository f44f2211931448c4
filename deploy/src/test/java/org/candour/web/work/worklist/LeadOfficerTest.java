package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.words;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.LeadService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LeadCommand;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.log.LogService;
import org.candour.application.work.worklist.ClosedToUnit;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.candour.web.cases.OfficerLabels;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The lead officer, in MK's unit of two")
class LeadOfficerTest {
  private static final TenantUser GRACE = Values.user("mk-together", "grace-adeyemi");
  private static final TenantUser MARTIN = Values.user("mk-together", "martin-ellery");
  private static final TenantUser SCRUTINEER = Values.user("mk-together", "imran-qureshi");
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 10);
  private static final AwayPeriod UNCOVERED =
      new AwayPeriod(Optional.empty(), TODAY, TODAY.plusDays(2));
  private static final String THRESHOLD = "Record whether the threshold is met";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");
  private final String reference = refer(GRACE);

  private String refer(TenantUser by) {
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
            date(TODAY));
    return demo.refer(
            by,
            new ReferralCommand.Refer(
                "child-rapid-review", "mkcc", facts, Map.of("reason", words("Invented."))))
        .reference();
  }

  private Outcome<LeadService.LeadView> set(
      TenantUser by, @Nullable TenantUser lead, @Nullable TenantUser replaces) {
    var command =
        new LeadCommand.SetLeadOfficer(
            Optional.ofNullable(lead).map(TenantUser::person),
            Optional.ofNullable(replaces).map(TenantUser::person));
    return demo.casework.leads().execute(by, reference, command, CommandOptions.now());
  }

  private Optional<String> lead(TenantUser reader, String inCase) {
    return demo.casework.cases().view(reader, inCase).orElseThrow().lead().map(Officer::name);
  }

  private static List<String> refusal(Outcome<?> outcome) {
    return ((Outcome.Refused<?>) outcome).reasons().stream().map(Reason::message).toList();
  }

  private void away(TenantUser absent, TenantUser cover) {
    record(absent, absent, new AwayPeriod(cover.person(), TODAY, TODAY.plusDays(2)));
  }

  private void record(TenantUser by, TenantUser absent, @Nullable AwayPeriod away) {
    var details =
        new PersonCommand.SetContactDetails(
            absent.person(), Optional.of("01632 960 555"), Optional.ofNullable(away));
    assertThat(demo.casework.people().execute(by, details, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);
  }

  private void declareConflict(TenantUser member) {
    var conflict = new AccessCommand.DeclareConflict(member.person(), "A neighbour.");
    assertThat(demo.casework.access().execute(member, reference, conflict, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);
  }

  private Document home(TenantUser user, TeamTasks.Whose whose) {
    HomeToday view = demo.casework.home().today(user, whose, false).orElseThrow();
    HomePage page = HomePage.of(view, List.of());
    return Jsoup.parse(
        RenderedPages.render(
            page.template(), Page.of(view.caller(), MenuSection.WORK, page.title()), page));
  }

  private String mine(TenantUser user) {
    return home(user, TeamTasks.Whose.MINE).select("#tasks").text();
  }

  private String contact() {
    return demo.casework.home().contact(SCRUTINEER, reference).orElseThrow().name();
  }

  @Test
  void is_whoever_opened_the_case_if_they_are_in_the_unit() {
    assertThat(lead(MARTIN, reference)).contains("Grace Adeyemi");
    assertThat(mine(GRACE)).contains(THRESHOLD).doesNotContain("Grace");
    assertThat(mine(MARTIN)).doesNotContain(THRESHOLD);
    Document team = home(MARTIN, TeamTasks.Whose.TEAM);
    assertThat(team.select("#tasks").text()).containsSubsequence(THRESHOLD, "Grace Adeyemi’s task");
    assertThat(team.select(".cd-switch a").eachText())
        .as("the counts, from either list")
        .isEqualTo(home(MARTIN, TeamTasks.Whose.MINE).select(".cd-switch a").eachText());
    assertThat(team.select(".cd-reviews__lead").text()).isEqualTo("Lead: Grace Adeyemi");

    assertThat(lead(MARTIN, refer(Values.user("mk-together", "helen-marsh")))).isEmpty();
    assertThat(mine(MARTIN)).contains(THRESHOLD);
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).text()).contains("Choose a lead");
  }

  @Test
  void tells_the_second_of_two_people_who_take_a_case() {
    set(GRACE, null, GRACE);
    assertThat(mine(MARTIN)).contains(THRESHOLD);

    assertThat(set(MARTIN, MARTIN, null)).isInstanceOf(Outcome.Done.class);
    assertThat(refusal(set(GRACE, GRACE, null)))
        .containsExactly("Martin Ellery is now the lead officer.");
    assertThat(contact()).isEqualTo("Martin Ellery");
    assertThat(mine(GRACE)).doesNotContain(THRESHOLD);

    assertThat(set(GRACE, GRACE, MARTIN)).isInstanceOf(Outcome.Done.class);
    assertThat(contact()).isEqualTo("Grace Adeyemi");
  }

  @Test
  void is_chosen_by_and_from_the_unit_and_ends_with_a_conflict() {
    assertThat(refusal(set(SCRUTINEER, MARTIN, GRACE)))
        .containsExactly("Only the business unit can change the lead officer.");
    assertThat(refusal(set(GRACE, SCRUTINEER, GRACE)).get(0)).contains("must be a member");
    assertThat(
            demo.casework
                .home()
                .unitTasks(SCRUTINEER, TeamTasks.Whose.TEAM, ListRows.WorkFilter.Due.ALL, 1, false))
        .isEmpty();

    toDo("Ring the grandmother", LogCommand.Readers.BUSINESS_UNIT, TODAY.plusDays(2));
    agreeActionFor(GRACE);

    declareConflict(GRACE);

    assertThat(mine(MARTIN)).contains("grandmother", "Update the website").doesNotContain("Grace");
    assertThat(lead(MARTIN, reference)).isEmpty();
    assertThat(mine(MARTIN)).contains(THRESHOLD);
    assertThat(contact()).isEqualTo("Martin Ellery");
    assertThat(refusal(set(MARTIN, GRACE, null)).get(0)).contains("who can open this case");
  }

  @Test
  void leaves_her_tasks_and_to_dos_to_her_cover_but_not_private_ones() {
    toDo("Ring the grandmother", LogCommand.Readers.BUSINESS_UNIT, TODAY.plusDays(1));
    toDo("Book the dentist", LogCommand.Readers.ONLY_ME, TODAY.plusDays(1));
    assertThat(mine(MARTIN)).doesNotContain("grandmother");
    assertThat(home(MARTIN, TeamTasks.Whose.TEAM).text())
        .contains("grandmother")
        .doesNotContain("dentist");

    away(GRACE, MARTIN);

    assertThat(mine(MARTIN))
        .contains(THRESHOLD, "grandmother", "To-do · Covering for Grace Adeyemi")
        .doesNotContain("dentist");
    assertThat(demo.casework.home().inCase(MARTIN, reference).orElseThrow().rows())
        .map(row -> row.listed().name())
        .contains("Ring the grandmother");
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).text()).contains("You cover until 12 Jun");
    assertThat(mine(GRACE)).contains(THRESHOLD, "grandmother", "dentist");
    assertThat(contact()).isEqualTo("Martin Ellery");

    demo.waitDays(3);
    assertThat(contact()).isEqualTo("Grace Adeyemi");
  }

  @Test
  void leaves_her_work_to_everyone_if_her_cover_is_outside_the_unit() {
    away(GRACE, SCRUTINEER);

    assertThat(mine(MARTIN)).containsSubsequence(THRESHOLD, "Grace Adeyemi is away");
    assertThat(contact()).isEqualTo("Martin Ellery");
  }

  @Test
  void leaves_her_work_to_everyone_while_she_is_away_with_no_cover() {
    toDo("Ring the grandmother", LogCommand.Readers.BUSINESS_UNIT, TODAY.plusDays(2));
    toDo("Book the dentist", LogCommand.Readers.ONLY_ME, TODAY.plusDays(2));

    record(MARTIN, GRACE, UNCOVERED);

    assertThat(mine(MARTIN))
        .contains(THRESHOLD, "grandmother", "Grace Adeyemi is away")
        .doesNotContain("dentist");
    assertThat(
            demo.casework
                .home()
                .tasks(MARTIN, ListRows.WorkFilter.Due.ALL, 1, false)
                .orElseThrow()
                .page()
                .rows())
        .map(ListedTask::name)
        .contains("Ring the grandmother");
    assertThat(mine(GRACE)).contains(THRESHOLD, "grandmother", "dentist");
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).text())
        .contains("Away with no cover until 12 Jun");
    assertThat(
            demo.casework
                .cases()
                .view(MARTIN, reference)
                .orElseThrow()
                .lead()
                .map(OfficerLabels::withAbsence))
        .contains("Grace Adeyemi (away until 12 Jun 2026)");
    assertThat(contact()).isEqualTo("Martin Ellery");

    record(GRACE, GRACE, null);

    assertThat(mine(MARTIN)).doesNotContain(THRESHOLD, "grandmother");
    assertThat(contact()).isEqualTo("Grace Adeyemi");
  }

  @Test
  void is_not_the_contact_while_away_even_if_no_colleague_can_open_the_case() {
    declareConflict(MARTIN);
    record(GRACE, GRACE, UNCOVERED);

    assertThat(mine(MARTIN)).doesNotContain(THRESHOLD);
    assertThat(demo.casework.home().contact(SCRUTINEER, reference).orElseThrow().toString())
        .doesNotContain("Grace", "Martin", "960 555");

    demo.waitDays(3);
    assertThat(contact()).isEqualTo("Grace Adeyemi");
  }

  @Test
  void counts_mine_in_the_list_of_partnerships() {
    for (TenantUser member : List.of(GRACE, MARTIN)) {
      assertThat(home(member, TeamTasks.Whose.MINE).select(".cd-switch a").eachText())
          .contains("Mine (" + demo.casework.home().counts(member, false).total() + ")");
    }
  }

  @Test
  void cannot_leave_unwarned_if_everyone_else_has_a_conflict() {
    assertThat(closedIfLeaving(GRACE, GRACE)).isEqualTo(ClosedToUnit.NONE);
    refer(GRACE);
    declareConflict(MARTIN);

    assertThat(closedIfLeaving(GRACE, GRACE))
        .isEqualTo(new ClosedToUnit(List.of(reference), false));
    assertThat(closedIfLeaving(MARTIN, GRACE)).isEqualTo(new ClosedToUnit(List.of(), true));
    assertThat(closedIfLeaving(GRACE, MARTIN)).isEqualTo(ClosedToUnit.NONE);
    assertThat(closedIfLeaving(MARTIN, SCRUTINEER)).isEqualTo(ClosedToUnit.NONE);
  }

  private ClosedToUnit closedIfLeaving(TenantUser reader, TenantUser leaver) {
    List<Appointment> roles =
        demo
            .casework
            .people()
            .view(reader, Optional.empty())
            .orElseThrow()
            .roster()
            .appointments()
            .all()
            .stream()
            .filter(role -> role.person().equals(leaver.person()))
            .toList();
    return demo.casework.lists().closedToUnitBy(reader, roles, TODAY.plusDays(7));
  }

  @Test
  void never_hides_what_is_due_today_or_overdue() {
    toDo("Ring the grandmother", LogCommand.Readers.BUSINESS_UNIT, TODAY.plusDays(1));
    demo.waitDays(1);
    assertThat(mine(MARTIN))
        .containsSubsequence("grandmother", "Grace Adeyemi’s task", "Due today");

    demo.waitDays(1);
    assertThat(mine(MARTIN)).containsSubsequence("grandmother", "Overdue");
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).select("h1").text())
        .matches("\\d+ tasks? (is|are) overdue");
  }

  private void agreeActionFor(TenantUser member) {
    var action =
        new ActionCommand.AgreeActions.Agreed(
            "Update the website.",
            demo.caller(member).agencies().iterator().next(),
            Optional.of(member.person()),
            TODAY.plusDays(2),
            Optional.of("It is live."),
            Optional.empty());
    demo.onCase(
        GRACE,
        reference,
        new ActionCommand.AgreeActions(
            "review-1", Optional.empty(), Optional.empty(), Optional.empty(), List.of(action)));
  }

  @Test
  void leaves_an_action_that_names_her_to_her_cover_and_shows_it_in_team() {
    agreeActionFor(GRACE);
    String row = "#tasks li:contains(Update the website)";

    assertThat(home(MARTIN, TeamTasks.Whose.TEAM).select(row).text())
        .contains("Grace Adeyemi’s task");
    assertThat(home(GRACE, TeamTasks.Whose.TEAM).select(row))
        .singleElement()
        .matches(line -> line.text().contains("Your task"));
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).select(row)).isEmpty();

    away(GRACE, MARTIN);
    assertThat(home(MARTIN, TeamTasks.Whose.MINE).select(row).text())
        .contains("Covering for Grace Adeyemi");
  }

  private void toDo(String what, LogCommand.Readers readers, LocalDate due) {
    var entry =
        new LogCommand.AddLogEntry(
            LogCommand.Kind.NOTE,
            "",
            Optional.empty(),
            "Invented.",
            Optional.of(readers),
            Optional.empty(),
            Optional.of(new LogCommand.NewToDo(what, Optional.empty(), due)),
            false);
    assertThat(
            new LogService(demo.store, demo.cache, demo.clock, DemoFixture.STORAGE)
                .execute(GRACE, reference, entry, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);
  }
}
