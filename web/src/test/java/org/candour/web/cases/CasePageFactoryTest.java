package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.candour.web.CasePageFixture.templateText;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.PaperView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.OnDate;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperCompiler;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.history.HistoryPageFixture;
import org.candour.web.common.Link;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages of a case")
class CasePageFactoryTest {
  @Test
  void are_tested_with_a_case_of_every_bundled_framework() {
    assertTrue(CasePageFixture.all().map(s -> s.framework.name()).distinct().count() >= 4);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void show_a_case_under_any_framework(CasePageFixture scenes) {
    String begun = casePage(scenes);
    assertTrue(begun.contains("Child &lt;F&gt;"), begun);
    assertFalse(begun.contains("Invented <b>"), begun);
    String further = stepsPage(scenes.advance());
    assertEquals(scenes.anyDone(), further.contains(">Completed: "), further);
  }

  /** Emails, work lists and API clients link to these anchors. */
  @Test
  void keep_the_anchors_that_links_point_to() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    String page = casePage(scenes.advance());
    assertTrue(page.contains("id=\"review-review-1\""), page);
    assertTrue(page.contains("/steps\""), page);
    assertTrue(page.contains("id=\"deadlines-review-1\""), page);
    assertTrue(stepsPage(scenes).contains("id=\"review-review-1\""), page);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void show_the_known_facts_and_test_results(CasePageFixture scenes) {
    CaseView view = scenes.view();
    KnownFactsPage known = KnownFactsPage.of(view);
    String page = rendered("cases/known.vm", known);
    assertTrue(known.facts().size() > 3, page);
    assertEquals(!known.reviews().isEmpty(), page.contains("Review criteria"), page);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void show_the_whole_history(CasePageFixture scenes) {
    CaseView view = scenes.advance().view();
    String html = HistoryPageFixture.html(view);
    assertTrue(html.contains("Referred: " + scenes.type.name()), html);
    assertFalse(html.contains(">Recorded<"), html);
  }

  @Test
  void show_a_duty_that_another_step_completes_as_a_date() {
    String page = stepsPage(CasePageFixture.withStep("mk-together", "facilitate"));

    assertTrue(page.contains("It is completed when “"), page);
    assertFalse(page.contains("Facilitate the rapid review"), page);
  }

  @Test
  void escape_the_name_of_a_review_once() {
    Framework policy = policy(templateText("children"));

    String html = stepsPage(CasePageFixture.of(policy, policy.caseTypes().get(0)).orElseThrow());

    assertTrue(html.contains("Tasks and dates: Rapid review of a child&#39;s case"), html);
  }

  @Test
  void list_a_duty_that_waits_for_a_fact_only_if_the_referral_asks_for_it() {
    String duty = "Notify the Secretary of State and Ofsted";

    assertTrue(
        stepsPage(
                CasePageFixture.withStep("kent", "collated")
                    .notKnowing("looked-after")
                    .notKnowing("died"))
            .contains(duty));
    CasePageFixture notAsked =
        CasePageFixture.all()
            .filter(
                fixture ->
                    fixture
                        .framework
                        .ofCase()
                        .flatMap(duties -> duties.step("care-death-notice"))
                        .isPresent())
            .filter(fixture -> !fixture.type.referral().facts().contains("looked-after"))
            .findFirst()
            .orElseThrow()
            .notKnowing("looked-after")
            .notKnowing("died");
    assertEquals(
        StepStatus.State.WAITS,
        notAsked
            .view()
            .assessment()
            .caseDuties()
            .flatMap(duties -> duties.step("care-death-notice"))
            .orElseThrow()
            .state());
    assertFalse(stepsPage(notAsked).contains(duty));
  }

  @Test
  void say_who_has_opened_it_in_what_capacity_and_who_was_refused() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    CaseView view = scenes.view();
    Instant at = Instant.parse("2026-01-14T09:15:00Z");
    String html =
        rendered(
            "cases/readings.vm",
            CaseAccessLogPage.of(
                view,
                new ListRows.Page<>(
                    List.of(
                        new ListRows.AccessLogRow(
                            at, "A. <O'Neill>", "Clerk", ReadKind.PAPER, "Minutes <1>", false),
                        new ListRows.AccessLogRow(at, "Nobody here", "", ReadKind.CASE, "", true)),
                    1,
                    25,
                    60)));
    assertTrue(html.contains("A. &lt;O&#39;Neill&gt;<span class=\"cd-sub\">Clerk</span>"), html);
    assertTrue(html.contains("Paper: Minutes &lt;1&gt;</td>"), html);
    assertTrue(html.contains("14 January 2026 at 9:15am"), html);
    assertEquals(1, html.split("Refused", -1).length - 1, html);
    assertTrue(html.contains("/readings?page=2"), html);
  }

  private static String paper(
      CaseView view, List<PaperSource> drawn, @Nullable MergedTable merged) {
    PaperStatus paperStatus = view.papers().get(0);
    PaperView paper =
        new PaperView(view, Optional.of(paperStatus), drawn, false, Optional.ofNullable(merged));
    return rendered(
        "cases/paper.vm", PaperPage.of(paper, paperStatus, CaseHeader.of(view, "/documents")));
  }

  private static CasePageFixture withPapers() {
    return restricted().findFirst().orElseThrow();
  }

  /**
   * Returns the cases whose first paper is restricted to some of the users who can access the case.
   */
  private static Stream<CasePageFixture> restricted() {
    return CasePageFixture.all()
        .filter(
            scenes ->
                scenes.view().papers().stream()
                    .limit(1)
                    .noneMatch(paper -> paper.seenBy().isEmpty()))
        .filter(
            s ->
                s.seenFrom("no-such-seat").papers().stream()
                    .findFirst()
                    .filter(paperStatus -> !paperStatus.against().isEmpty())
                    .isPresent());
  }

  @Test
  void show_what_a_paper_is_drawn_from_with_whose_it_is_and_when_it_was_given() {
    CasePageFixture scenes = withPapers();
    PaperSource given =
        new PaperSource(
            3,
            "returns",
            "Information <returned>",
            Optional.empty(),
            new OnDate(LocalDate.of(2026, 1, 14)),
            false,
            Optional.of("Nothing <held>"),
            List.of(new PaperSource.Line("What is held?", "Two <notes>.", Optional.empty())),
            Optional.empty());
    String page = paper(scenes.view(), List.of(given), null);
    assertTrue(page.contains("Information &lt;returned&gt;</h2>"), page);
    assertTrue(page.contains("14 January 2026"), page);
    assertTrue(page.contains("Two &lt;notes&gt;."), page);
    assertTrue(page.contains("Nothing &lt;held&gt;"), page);
    assertFalse(page.contains("Parts of this paper are hidden"), page);
    assertTrue(page.contains("Opening it is logged."), page);
    assertTrue(paper(scenes.view(), List.of(), null).contains("No information has been received"));
  }

  @Test
  void show_no_day_for_a_step_that_was_ticked_off_without_one() {
    CaseView view = CasePageFixture.rapidReview().doneOutside("agency-summaries").view();
    ReviewStatus review = view.assessment().reviews().get(0);
    List<PaperSource> ticked =
        view.framework().papers().values().stream()
            .flatMap(
                paper ->
                    new PaperCompiler(
                            paper,
                            review,
                            Journal.of(view.history()),
                            CasePageFixture.NOW,
                            SeenSubjects.NONE)
                        .sources(view.frameworks().versions()).stream())
            .filter(source -> source.step().equals("agency-summaries"))
            .toList();
    String page = paper(withPapers().view(), ticked, null);
    assertTrue(page.contains("Date not recorded"), page);
    assertFalse(page.contains(ticked.get(0).happened().displayText()), page);
  }

  @Test
  void show_entries_in_one_order_as_a_table_with_the_agency_of_each() {
    CasePageFixture scenes = withPapers();
    String agency = scenes.view().framework().agencies().keySet().iterator().next();
    MergedTable merged =
        new MergedTable(
            List.of("Date", "What happened"),
            0,
            2,
            List.of(
                new MergedTable.Line(
                    Optional.of(agency),
                    Optional.of(new OnDate(LocalDate.of(2026, 1, 14))),
                    List.of("14 January 2026", "A <call>."))));
    PaperSource none =
        new PaperSource(
            3,
            "returns",
            "Returned",
            Optional.of(agency),
            new OnDate(LocalDate.of(2026, 1, 15)),
            false,
            Optional.of("Not <involved>"),
            List.of(),
            Optional.empty());
    String page = paper(scenes.view(), List.of(none), merged);
    assertTrue(page.contains("2 returns have no entries"), page);
    assertTrue(page.contains("Not &lt;involved&gt;"), page);
    assertTrue(page.contains(">What happened</th>"), page);
    assertTrue(page.contains(">A &lt;call&gt;.</td>"), page);
    assertTrue(page.indexOf(">Date</th>") < page.indexOf(">Agency</th>"), page);
    assertTrue(page.indexOf(">Agency</th>") < page.indexOf(">What happened</th>"), page);
    assertTrue(
        page.contains(FrameworkNames.agency(scenes.view().framework(), agency) + "</td>"), page);
  }

  @Test
  void say_of_a_paper_that_is_for_others_whose_it_is_and_show_nothing_of_it() {
    CasePageFixture scenes = withPapers();
    CaseView view = scenes.seenFrom("no-such-seat");
    String page = paper(view, List.of(), null);
    assertTrue(page.contains("You cannot see this paper. Who can see it: "), page);
    assertTrue(page.contains("Ask the business unit if you need to see it."), page);
    assertFalse(page.contains("Compiled just now"), page);
  }

  @Test
  void mark_a_paper_that_is_a_draft_and_say_until_when() {
    CasePageFixture scenes = CasePageFixture.first(s -> !s.view().papers().isEmpty());
    CaseView view = scenes.view();
    assertFalse(paper(view, List.of(), null).contains("<strong>Draft</strong>"));
    PaperStatus paperStatus = view.papers().get(0);
    PaperStatus draft = RecordCopy.with(paperStatus, "draftUntil", Optional.of("“Sign-off”"));
    CaseView drafted = RecordCopy.with(view, "papers", List.of(draft));
    String page = paper(drafted, List.of(), null);
    assertTrue(page.contains("<strong>Draft</strong> until “Sign-off” is done."), page);
  }

  @Test
  void offer_the_access_log_to_those_who_oversee_it() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Caller unit = scenes.caller();
    assertTrue(tabs(scenes, unit).contains("Access log"));
    assertTrue(tabs(scenes, scenes.caller(PrimaryRole.SCRUTINEER)).contains("Access log"));
    assertFalse(tabs(scenes, scenes.caller(PrimaryRole.MEMBER)).contains("Access log"));
  }

  @Test
  void lead_the_business_unit_to_the_agencies_while_none_is_asked() {
    List<String> pages =
        CasePageFixture.all()
            .map(CasePageFactoryTest::casePage)
            .map(TestPageRenderer::unindented)
            .filter(
                page ->
                    page.contains(
                        "Your next task</p><div class=\"cd-actions\"><h2 class=\"govuk-heading-m\">Request agency"))
            .toList();
    assertFalse(pages.isEmpty());
    pages.forEach(page -> assertTrue(page.contains("/reviews/review-1/agencies?step="), page));
  }

  private static List<String> tabs(CasePageFixture scenes, Caller caller) {
    return HistoryPage.of(scenes.view(caller), 1).sections().stream().map(Link::text).toList();
  }

  private static String casePage(CasePageFixture scenes) {
    CaseView view = scenes.view();
    return TestPageRenderer.page(
        "cases/case.vm",
        CaseHeader.page(scenes.caller(), view.title()),
        CaseOverviewTest.page(view, null));
  }

  @Test
  void lists_no_task_that_cannot_be_started_or_planned() {
    assertThat(stepsPage(CasePageFixture.withStep("stockport", "chair-decision")))
        .contains("Circulate the details to the panel")
        .doesNotContain("Cannot start yet", "Commission the independent review");
  }

  @Test
  void lists_a_waiting_task_before_its_due_date_passes() {
    int checked = 0;
    for (CasePageFixture scenes : CasePageFixture.partnerships().toList()) {
      CaseView view = scenes.view();
      var review = view.assessment().reviews().get(0);
      List<String> dated =
          review.steps().stream()
              .filter(step -> step.state() == StepStatus.State.WAITS)
              .filter(step -> step.step().sameAs().isEmpty() && step.step().doneWith().isEmpty())
              .flatMap(step -> step.due().stream())
              .filter(due -> due.dueBefore().filter(CasePageFixture.NOW::isBefore).isPresent())
              .map(due -> due.stepName())
              .toList();

      assertThat(ReviewPanel.of(review, view, CasePageFixture.NOW).steps().rows())
          .extracting(StepRow::name)
          .containsAll(dated);
      checked += dated.size();
    }
    assertThat(checked).isPositive();
  }

  private static String stepsPage(CasePageFixture scenes) {
    CaseView view = scenes.view();
    return rendered("cases/steps.vm", new CasePageFactory(view).steps());
  }
}
