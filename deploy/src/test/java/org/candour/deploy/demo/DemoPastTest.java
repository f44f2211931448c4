package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.user;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;
import org.candour.web.reviews.commission.ReviewerPanel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

@Tag("database")
@Tag("long")
@DisplayName("The past of a demo that is started before dawn, early in January")
class DemoPastTest {
  private static final Instant START = Instant.parse("2027-01-06T04:34:00Z");
  private static final LocalDate TODAY = LondonTime.dayOf(START);
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final TenantUser KENT = user("kent", "diane-whitlock");
  static final List<TenantUser> REAL = List.of(MK, DUDLEY, KENT, user("stockport", "fiona-grant"));

  @AutoClose
  private static final DemoFixture demo = new DemoFixture(InstallationFixture.create(), START);

  @BeforeAll
  static void seed() {
    DemoPartnershipWriter writer =
        new DemoPartnershipWriter(
            null, demo.store, InstallationFixture.TEXTS, demo.clock, TestNode.STORAGE);
    assertThat(
            DemoUser.partnerships(DemoUser.everyone()).stream()
                .flatMap(partnership -> writer.write(partnership).stream()))
        .isEmpty();
  }

  private static CaseView caseOf(TenantUser manager, String name) {
    return demo.view(manager, demo.caseOf(manager, name));
  }

  private static List<ReviewSummary> reviews(TenantUser manager) {
    return demo.read(manager, request -> new ReviewSummaryQuery(request).read()).reviews();
  }

  private static List<EntryMetadata> stamps(CaseView view) {
    return view.history().stream().map(entry -> entry.metadata()).toList();
  }

  @Test
  void stamps_a_case_in_office_hours_as_its_work_was_done() {
    List<EntryMetadata> stamps = stamps(caseOf(MK, "Kayla Brennan"));

    assertThat(stamps)
        .hasSizeGreaterThan(30)
        .allSatisfy(
            stamp -> {
              assertThat(stamp.basis()).isEqualTo(EntryBasis.ACT);
              assertThat(stamp.recorded()).isBefore(START);
              assertThat(LocalTime.ofInstant(stamp.recorded(), ZoneId.of("Europe/London")))
                  .isBetween(LocalTime.of(8, 0), LocalTime.of(18, 0));
            });
  }

  @ParameterizedTest
  @FieldSource("REAL")
  void records_each_entry_on_the_day_that_it_happened(TenantUser manager) {
    assertThat(reviews(manager).stream().filter(review -> !review.imported()))
        .allSatisfy(
            review -> {
              assertThat(review.reference()).contains("-" + review.received().getYear() + "-");
              assertThat(stamps(demo.view(manager, review.reference())))
                  .isSortedAccordingTo((a, b) -> a.recorded().compareTo(b.recorded()))
                  .allMatch(
                      stamp -> LondonTime.dayOf(stamp.recorded()).equals(stamp.happened().day()));
            });
  }

  @Test
  void lists_the_newest_referral_first() {
    List<String> references =
        Stream.of(
                "Theo Ashworth",
                "Kayla Brennan",
                "Isla Marchetti",
                "Raymond Tolley",
                "Dennis Harcourt",
                "Maureen Oakes",
                "Edith Varley")
            .map(name -> demo.caseOf(MK, name))
            .toList();

    assertThat(demo.casework.lists().cases(MK, "", 1).rows())
        .map(ListRows.CaseRow::reference)
        .containsSubsequence(references);
  }

  @Test
  void numbers_cases_in_the_order_of_their_referrals() {
    new DemoCredibility(demo).assertReferencesFollowReferrals();
  }

  @Test
  void leaves_no_item_on_a_past_agenda() {
    new DemoCredibility(demo).assertNoItemIsLeftOnAPastAgenda();
  }

  @Test
  void books_a_meeting_for_each_group_that_has_business() {
    new DemoCredibility(demo).assertEachGroupWithBusinessHasAMeeting();
  }

  @Test
  void holds_the_meetings_of_a_standing_group_weeks_apart() {
    new DemoCredibility(demo).assertStandingGroupsMeetWeeksApart();
  }

  @Test
  void gives_each_person_a_telephone_number_of_their_own() {
    new DemoCredibility(demo).assertNoTelephoneNumberIsShared();
  }

  @Test
  void has_reviewers_who_can_sign_in_and_keep_to_their_budgets() {
    new DemoCredibility(demo).assertEveryReviewerHasAnAccountAndKeepsToBudget();
  }

  @Test
  void has_no_task_on_home_that_has_waited_for_weeks() {
    new DemoCredibility(demo).assertNoTaskHasWaitedLong();
  }

  @Test
  void offers_a_joint_audit_a_sample_in_each_partnership() {
    new DemoCredibility(demo).assertJointAuditHasASampleEverywhere();
  }

  @Test
  void leaves_no_earlier_audit_for_a_joint_audit_to_take_over() {
    new DemoCredibility(demo).assertJointAuditWouldBeginToday();
  }

  @Test
  void gives_each_audited_case_of_carrowby_its_own_faults() {
    new DemoCredibility(demo).assertAuditedCasesDiffer();
  }

  @Test
  void dates_a_schools_records_in_term() {
    new DemoCredibility(demo).assertSchoolRecordsFallInTerm();
  }

  @Test
  void tells_the_council_of_a_childs_death_that_day() {
    new DemoCredibility(demo).assertChildsDeathIsKnownThatDay();
  }

  @Test
  void has_a_return_that_agrees_with_its_chronology() {
    new DemoCredibility(demo).assertCouncilsReturnMatchesItsChronology();
  }

  @Test
  void dates_actions_on_working_days() {
    new DemoCredibility(demo).assertActionsFallOnWorkingDays();
  }

  @Test
  void starts_no_meeting_outside_office_hours() {
    new DemoCredibility(demo).assertMeetingsStartInOfficeHours();
  }

  @Test
  void leaves_the_clock_of_the_service_alone_and_an_audit_trail_that_verifies() {
    assertThat(demo.casework.now()).isBetween(START, START.plus(Duration.ofMinutes(5)));
    assertThat(demo.installation.verify("", demo.installation.heads())).isZero();
  }

  @Test
  void keeps_the_promises_of_the_first_page() {
    DemoRolesTest.assertWorkIsWaiting(demo.casework, START);
  }

  /** Names whoever is shown as late, in breach, or with an action that changed nothing. */
  private static List<String> failings(TenantUser manager) {
    List<ReviewSummary> reviews = reviews(manager);
    Stream<String> exceptions =
        reviews.stream()
            .flatMap(
                review ->
                    review.exceptions().items().stream()
                        .map(
                            item ->
                                review.reference()
                                    + " "
                                    + item.step()
                                    + " "
                                    + item.detail()
                                    + ": "
                                    + nameOf(
                                        manager,
                                        StepDeadline.agencyOf(item.owner().code()).orElse(""))));
    Stream<String> actions =
        reviews.stream()
            .flatMap(
                review ->
                    review.actions().stream()
                        .filter(DemoPastTest::hasFailed)
                        .map(
                            action ->
                                review.reference()
                                    + " "
                                    + action.id()
                                    + ": "
                                    + nameOf(manager, action.agency())));
    Stream<String> overdue =
        demo.casework.lists().work(manager, false, 1).due().rows().stream()
            .filter(ListedTask::overdue)
            .map(row -> row.reference() + " " + row.name() + ": " + row.details().ownerName());
    return Stream.of(exceptions, actions, overdue).flatMap(each -> each).toList();
  }

  private static String nameOf(TenantUser manager, String agency) {
    return demo.caller(manager).framework().register().agencyName(agency);
  }

  private static boolean hasFailed(ActionSummary action) {
    Optional<ImpactChecked.Result> result = action.effect().map(ActionSummary.Effect::result);
    return action.isOverdue(TODAY)
        || !action.onTime().orElse(true)
        || result.equals(Optional.of(ImpactChecked.Result.UNCHANGED));
  }

  @ParameterizedTest
  @FieldSource("REAL")
  void shows_no_real_organisation_failing(TenantUser manager) {
    assertThat(failings(manager)).filteredOn(failing -> !failing.contains("(fictional)")).isEmpty();
  }

  private static List<LateItem> lateWork(TenantUser manager) {
    return demo.read(manager, request -> new LateListQuery(request).forReader()).items();
  }

  @ParameterizedTest
  @FieldSource("REAL")
  void leaves_no_work_of_a_real_partnership_waiting_without_a_reason(TenantUser manager) {
    assertThat(lateWork(manager))
        .filteredOn(item -> item.delay().isEmpty())
        .flatMap(LateItem::tasks)
        .noneMatch(task -> task.standing() == Task.Standing.WAITING);
  }

  @ParameterizedTest
  @FieldSource("REAL")
  void leaves_no_work_of_a_real_partnership_past_its_target(TenantUser manager) {
    assertThat(lateWork(manager))
        .flatMap(LateItem::tasks)
        .noneMatch(task -> task.standing() == Task.Standing.PAST_TARGET);
  }

  @Test
  void home_gives_the_local_date_of_a_report_that_awaits_sign_off_and_of_no_other_review() {
    assertThat(demo.casework.home().today(DUDLEY, false).orElseThrow().reviews().rows())
        .filteredOn(review -> review.localDueBefore().isPresent())
        .singleElement()
        .satisfies(
            review -> {
              assertThat(review.reference()).isEqualTo(demo.caseOf(DUDLEY, "Maisie Dunmore"));
              assertThat(review.localDueBefore()).contains(LondonTime.endOf(TODAY));
            });
  }

  @Test
  void lists_no_real_trust_as_late_or_waiting() {
    assertThat(demo.casework.late().list(MK).orElseThrow().items())
        .isNotEmpty()
        .flatExtracting(item -> item.tasks())
        .noneMatch(task -> task.owner().contains("NHS"));
  }

  @Test
  void leaves_no_case_work_without_someone_to_do_it() {
    assertThat(demo.casework.home().today(MK, false).orElseThrow().tasks().rows())
        .isNotEmpty()
        .noneMatch(task -> task.about().startsWith("No one can do"));
  }

  @Test
  void queues_no_email_to_a_past_referrer_but_keeps_the_others() {
    List<OutboxRow> rows =
        demo.read(
            DUDLEY,
            request ->
                request
                    .repository(OutboxRepository.class)
                    .since(request.partnership(), Instant.EPOCH));

    assertThat(rows)
        .filteredOn(row -> row.state() == OutboxRow.State.WAITING)
        .isNotEmpty()
        .noneMatch(row -> row.kind().equals("referral"));
  }

  @Test
  void answers_every_recommendation_of_the_scrutineer() {
    var workspace = demo.casework.scrutinyWorkspaces().workspace(user("kent", "imran-qureshi"));

    assertThat(workspace.orElseThrow().recommendations())
        .isNotEmpty()
        .allMatch(recommendation -> recommendation.answer().isPresent());
  }

  @Test
  void lists_a_care_providers_late_actions_under_no_real_group() {
    assertThat(lateWork(MK))
        .filteredOn(item -> item.kind() == LateItem.Kind.ACTION)
        .map(item -> item.lead().owner())
        .containsOnly("Other organisations");
  }

  @Test
  void marks_every_invented_organisation() {
    assertThat(DemoDataFiles.read("people").findValues("organisations"))
        .flatMap(organisations -> organisations.findValuesAsText("name"))
        .isNotEmpty()
        .allMatch(name -> name.endsWith("(fictional)"));
  }

  /** Today has the meetings under way, an audit's concern and two fictional referrals. */
  @Test
  void stamps_all_but_todays_work_in_the_office_hours_of_an_earlier_day() throws SQLException {
    List<String> others = new ArrayList<>();
    try (Connection connection = demo.installation.database().connect();
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "select distinct concat(partnership, ' ', kind) from journal_entry"
                    + " where recorded >= '%s' or hour(recorded) not between 7 and 18"
                        .formatted(TODAY))) {
      while (rows.next()) {
        others.add(rows.getString(1));
      }
    }
    assertThat(others)
        .filteredOn(
            entry ->
                !entry.matches("(carrowby|wrenfield) (case-opened|facts-recorded|review-opened)"))
        .containsOnly(
            "mk-together arrived",
            "mk-together chair-taken",
            "dudley arrived",
            "dudley chair-taken",
            "dudley audit-concern-raised");
  }

  @Test
  void still_shows_late_work_and_exceptions() {
    assertThat(failings(KENT)).anyMatch(failing -> failing.contains("RETURN_NOT_SENT"));
    assertThat(reviews(MK).stream().flatMap(review -> review.actions().stream()))
        .anyMatch(action -> action.isOverdue(TODAY));
    assertThat(failings(user("carrowby", "tobias-renwick")))
        .anyMatch(failing -> failing.contains("FIRST_LIMIT_MISSED"));
  }

  @Test
  void publishes_a_review_of_several_agencies_a_year_after_the_death() {
    assertThat(reviews(MK))
        .filteredOn(review -> !review.imported() && review.published().isPresent())
        .isNotEmpty()
        .allSatisfy(
            review -> {
              LocalDate died =
                  demo.view(MK, review.reference())
                      .family()
                      .subjects()
                      .get(0)
                      .diedOn()
                      .flatMap(Value::knownDay)
                      .orElseThrow()
                      .last();
              assertThat(review.published().orElseThrow()).isAfter(died.plusYears(1));
              assertThat(review.exceptions().timelyReturns()).hasSizeGreaterThan(2);
              assertThat(review.actions()).isNotEmpty();
            });
  }

  @Test
  void has_a_reviewer_who_accepted_the_appointment() {
    var commission = demo.casework.commissions().view(MK, demo.caseOf(MK, "Maureen Oakes"));

    assertThat(ReviewerPanel.of(commission.orElseThrow()).reviews())
        .flatMap(ReviewerPanel.Section::reviewers)
        .map(ReviewerPanel.ReviewerLine::status)
        .containsExactly("Has access");
  }

  @Test
  void gives_the_date_of_each_childs_death() {
    assertThat(Stream.of(caseOf(DUDLEY, "Ruby Cartwright"), caseOf(KENT, "Sophie Lindqvist")))
        .allSatisfy(view -> assertThat(view.family().subjects().get(0).diedOn()).isPresent());
  }

  @Test
  void has_an_analysis_in_the_report_that_is_to_be_signed() {
    TenantUser chair = user("dudley", "marie-lennox");
    String reference = demo.caseOf(chair, "Maisie Dunmore");

    assertThat(demo.casework.reports().view(chair, reference, "review-1").orElseThrow().toString())
        .contains("no one saw the pattern");
  }

  @Test
  void has_a_reviewer_at_work() {
    TenantUser reviewer = user("dudley", "celia-norris");
    String reference = demo.caseOf(DUDLEY, "Doreen Ashcroft");
    var questions = new QuestionService(demo.store, demo.cache, demo.clock, TestNode.STORAGE);

    assertThat(questions.view(reviewer, reference).orElseThrow().all()).hasSize(1);
    assertThat(
            demo.casework
                .documents()
                .view(reviewer, reference)
                .flatMap(all -> all.find("review-1", "review-report"))
                .orElseThrow()
                .comments())
        .isNotEmpty();
  }
}
