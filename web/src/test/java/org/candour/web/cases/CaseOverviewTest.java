package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.links.LinkedCase;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.ReviewEvent.CasePassedOn;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.StepStatusFixtures;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.OptionCard;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class CaseOverviewTest {
  static CasePage page(CaseView view, @Nullable String review) {
    return new CaseOverviewBuilder(view).page(true, review, returns(view), Optional.empty());
  }

  /** Gives the first agency a contact, whom only the business unit is told about. */
  private static ReturnsPageBuilder returns(CaseView view) {
    OrganisationContact contact =
        new OrganisationContact(
            new PersonId("priya"),
            "Priya Nair",
            Optional.of("priya@example.org"),
            Optional.of("01632 960 412"),
            false);
    Map<String, Respondents> respondents =
        Map.of(
            view.framework().agencies().keySet().iterator().next(),
            new Respondents(List.of(contact), List.of(), Optional.empty(), List.of()));
    return new ReturnsPageBuilder(
        view, view.caller().inBusinessUnit() ? respondents : Map.of(), Map.of(), true);
  }

  private static String html(CaseView view, CasePage page) {
    return TestPageRenderer.page("cases/case.vm", CaseHeader.page(view.caller(), "Case"), page);
  }

  /** Cases in which agencies were asked two weeks ago and at least one return is overdue. */
  private static List<CasePageFixture> withOverdueReturns() {
    List<CasePageFixture> cases =
        CasePageFixture.allAdvanced()
            .filter(
                fixture ->
                    fixture.view().assessment().open().stream()
                        .anyMatch(
                            due ->
                                due.agency().isPresent()
                                    && due.state() == StepDeadline.State.OVERDUE))
            .toList();
    assertThat(cases).isNotEmpty();
    return cases;
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void has_at_most_one_green_button_one_clock_and_one_current_stage(CasePageFixture fixture) {
    for (CaseView view : List.of(fixture.view(), fixture.advance().view())) {
      CasePage page = page(view, null);
      String html = html(view, page);

      assertThat(html.split("class=\"govuk-button(?! govuk-button--)", -1))
          .hasSize(page.tasks().next().size() + 1);
      assertThat(page.clock()).hasSizeLessThan(2);
      assertThat(new CasePageFactory(view).steps().reviews().get(0).steps().stages())
          .filteredOn(s -> s.state().equals("current"))
          .hasSizeLessThan(2);
      assertThat(html).doesNotContain("Invented <b>", "$view");
    }
  }

  @Test
  void returns_that_were_collected_outside_are_said_to_be() {
    CaseView view = CasePageFixture.rapidReview().doneOutside("agency-summaries").view();
    assertThat(html(view, page(view, null)))
        .contains("These returns were collected outside Candour");
  }

  @Test
  void an_overdue_return_is_not_a_task_of_the_unit_or_listed_again_under_returns() {
    for (CasePageFixture fixture : withOverdueReturns()) {
      CasePage page = page(fixture.view(), null);

      assertThat(Stream.concat(page.tasks().next().stream(), page.tasks().others().stream()))
          .noneMatch(task -> task.name().startsWith("Chase"));
      assertThat(page.returns().get(0).heading()).endsWith("0 of 3 received");
      assertThat(page.returns().get(0).rows()).as("listed once, as waiting").isEmpty();
    }
  }

  @Test
  void a_linked_case_is_listed_with_its_reason() {
    CaseView view = CasePageFixture.any().view();
    LinkedCase linked =
        new LinkedCase("T-2", "Ida <b>", CaseLinkEvent.Relation.SAME_FAMILY, false, false);
    CasePage page =
        new CaseOverviewBuilder(
                CaseTaskList.of(view),
                CaseHeader.of(view, ""),
                new CaseOverviewService.Background(List.of(linked), List.of(), Map.of(), List.of()))
            .page(true, null, returns(view), Optional.empty());

    assertThat(html(view, page)).contains("/cases/T-2\">Ida &lt;b&gt;, T-2<", "Same family");
    assertThat(html(view, page(view, null))).doesNotContain("Related cases");
  }

  @Test
  void a_stage_counts_the_returns_that_are_still_awaited() {
    CaseView view = withOverdueReturns().get(0).view();
    ReviewStatus review = view.assessment().reviews().get(0);
    StepStatus awaited =
        review.steps().stream()
            .filter(step -> step.state() == StepStatus.State.OPEN && !step.agencies().isEmpty())
            .findFirst()
            .orElseThrow();
    List<ReviewStage> stages =
        List.of(
            new ReviewStage("Referral", ReviewStage.State.IN_PROGRESS, List.of()),
            new ReviewStage(
                "Review",
                ReviewStage.State.CURRENT,
                List.of(StepStatusFixtures.returnedByAll(awaited), awaited)));
    ReviewProgress progress =
        new ReviewProgress(stages, Optional.empty(), Optional.empty(), Optional.empty());

    assertThat(StageView.of(review, progress, view).get(1).note()).isEqualTo("0 of 3 received");
  }

  @Test
  void only_the_business_unit_is_offered_chasing() {
    CasePageFixture fixture = withOverdueReturns().get(0);

    CaseView view = fixture.view(fixture.caller(PrimaryRole.MEMBER));

    assertThat(page(view, null).returns().get(0).rows())
        .isNotEmpty()
        .allSatisfy(
            row -> {
              assertThat(row.actions().chase()).isEmpty();
              assertThat(row.actions().addContact()).isEmpty();
            });
    assertThat(ManageCasePage.of(view).options())
        .extracting(OptionCard::href)
        .noneMatch(href -> href.endsWith("/erasure") || href.endsWith("/set-aside"));
  }

  @Test
  void a_case_with_three_reviews_shows_one_at_a_time() {
    CasePageFixture fixture = withOverdueReturns().get(0);
    CaseView one = fixture.view();
    CaseView view = fixture.view(withCopiesOfTheReview(one.assessment()));

    assertThat(page(view, "review-3").reviews())
        .extracting(review -> review.id() + " " + review.shown())
        .containsExactly("review-1 false", "review-2 false", "review-3 true");
    assertThat(page(view, "no-such-review").reviews().get(0).shown()).isTrue();
    assertThat(page(view, null).reviews())
        .allMatch(review -> review.status().startsWith("Stage: "));
    assertThat(html(view, page(view, "review-2")))
        .containsOnlyOnce("id=\"clock\"")
        .contains("?review=review-3");
  }

  private static Assessment withCopiesOfTheReview(Assessment assessment) {
    ReviewStatus r = assessment.reviews().get(0);
    List<ReviewStatus> reviews =
        Stream.of("review-1", "review-2", "review-3")
            .map(id -> RecordCopy.with(r, "review", id))
            .toList();
    return new Assessment(
        assessment.times(),
        assessment.details(),
        new Assessment.Pathways(reviews, assessment.caseDuties()),
        Assessment.Concerns.NONE,
        ActionPlan.none());
  }

  @Test
  void a_broken_hash_chain_is_reported() {
    CaseView view = CasePageFixture.any().view();

    assertThat(
            html(
                view,
                new CaseOverviewBuilder(view).page(false, null, returns(view), Optional.empty())))
        .contains("integrity check");
    assertThat(html(view, page(view, null))).doesNotContain("integrity check");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void labels_on_the_clock_stay_inside_it_and_in_order(CasePageFixture fixture) {
    for (ClockView clock : page(fixture.advance().view(), null).clock()) {
      assertThat(
              clock.marks().stream()
                  .map(m -> Double.parseDouble(m.labelX().replace("%", "")))
                  .toList())
          .isNotEmpty()
          .isSorted()
          .doesNotHaveDuplicates()
          .allMatch(x -> x > 0 && x < 100);
    }
  }

  @Test
  void names_the_area_that_a_case_was_passed_to() {
    CasePageFixture fixture = CasePageFixture.rapidReview();
    CaseView view =
        fixture
            .with(
                new CasePassedOn(
                    LocalDate.of(2026, 3, 2),
                    Map.of(CasePassedOn.AREA, new Value.Text("Eastshire"))))
            .view();

    assertThat(html(view, page(view, null)))
        .contains("Other area: Eastshire", "agreed on 2 March 2026", "Reopen this case")
        .doesNotContain("by mistake");
  }

  @Test
  void shows_a_delay_in_place_of_the_timetable() {
    CasePageFixture fixture = CasePageFixture.rapidReview();
    CaseView view =
        fixture
            .with(
                new DelayEvent.DelayStarted(
                    "review-1",
                    DelayKind.INQUEST,
                    LocalDate.of(2026, 3, 2),
                    LocalDate.of(2026, 6, 1),
                    Map.of(DelayEvent.REASON, new Value.Text("The <coroner> asked."))))
            .view();

    assertThat(html(view, page(view, null)))
        .contains(
            "Delayed for an inquest</h2>",
            "The &lt;coroner&gt; asked.",
            "1 June 2026",
            "Change or end the delay")
        .doesNotContain("cd-timetable");
  }

  @Test
  void an_overdue_action_is_the_next_task() {
    CaseView view = CasePageFixture.rapidReview().view();
    ListedTask action =
        new ListedTask(
            ListedTask.Kind.WORK,
            "Train the staff",
            "",
            "/cases/T-1/actions/1",
            ListedTask.Timing.due(LocalDate.of(2026, 3, 9), LocalDate.of(2026, 3, 16)));
    CaseTaskList tasks =
        new CaseTaskList(view, List.of(new CaseTaskList.Row(action, Optional.empty())));
    CasePage page =
        new CaseOverviewBuilder(tasks, CaseHeader.of(view, ""), CaseOverviewService.Background.NONE)
            .page(true, null, returns(view), Optional.empty());

    assertThat(html(view, page))
        .containsSubsequence("Your next task", "Train the staff", "Overdue", "/cases/T-1/actions/1")
        .doesNotContain("You have no tasks");
  }

  @Test
  void the_stages_are_with_all_the_tasks_and_not_on_the_summary() {
    CaseView view = CasePageFixture.rapidReview().view();

    assertThat(html(view, page(view, null)))
        .containsOnlyOnce(">All tasks and dates<")
        .doesNotContain("cd-stages");
    assertThat(
            TestPageRenderer.page(
                "cases/steps.vm",
                CaseHeader.page(view.caller(), "Case"),
                new CasePageFactory(view).steps()))
        .containsOnlyOnce("class=\"cd-stages\"");
  }

  @Test
  void says_whom_the_review_is_waiting_for_only_to_a_reader_with_no_task() {
    CaseView busy = withOverdueReturns().get(0).view();
    List<VisibleTask> others = busy.tasks().stream().filter(shown -> !shown.own()).toList();
    CaseView idle =
        RecordCopy.with(busy, "permissions", RecordCopy.with(busy.permissions(), "tasks", others));
    CasePage page =
        new CaseOverviewBuilder(
                new CaseTaskList(idle, List.of()),
                CaseHeader.of(idle, ""),
                CaseOverviewService.Background.NONE)
            .page(true, null, returns(idle), Optional.empty());

    assertThat(page(busy, null).tasks().awaited()).isEmpty();
    assertThat(html(idle, page))
        .contains("Waiting for 3 agencies")
        .doesNotContain("Your next task");
  }
}
