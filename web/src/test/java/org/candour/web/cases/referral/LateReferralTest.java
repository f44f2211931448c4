package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.web.PageEvents.day;
import static org.candour.web.PageEvents.stepDone;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.store.DueRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A referral that is received on 2 March")
class LateReferralTest {

  private static CaseView referred(String partnership, Map<String, Value> facts) {
    return CasePageFixture.first(
            fixture ->
                fixture.framework.partnership().value().equals(partnership)
                    && fixture.type.report().isPresent())
        .referredWith(facts)
        .view();
  }

  private static CaseView inKent(Value aware, Value notified) {
    return referred(
        "kent",
        Map.of(
            "incident-on",
            day("2026-02-01"),
            "council-aware",
            aware,
            "panel-notified-on",
            notified));
  }

  private static Optional<NationalDeadline> national(CaseView view) {
    return view.nationalDeadline(view.assessment().reviews().get(0));
  }

  @Test
  void has_a_national_date_counted_from_an_earlier_notification() {
    CaseView view = inKent(day("2026-02-12"), day("2026-02-16"));

    assertThat(national(view))
        .contains(
            new NationalDeadline(
                LocalDate.of(2026, 3, 9),
                LocalDate.of(2026, 3, 20),
                15,
                LocalDate.of(2026, 2, 16),
                NationalDeadline.Start.NOTIFICATION));
    String query = ReferralForm.confirmation(view, FlashMessage.REFERRED).getLocation().getQuery();
    assertThat(FlashMessage.textFor(query.replace("done=", "")))
        .containsSubsequence("Referral received", "9 March 2026", "20 March 2026");
  }

  @Test
  void counts_from_becoming_aware_if_the_panel_was_not_notified_in_time() {
    assertThat(national(inKent(day("2026-02-12"), day("2026-02-27"))).map(NationalDeadline::due))
        .contains(LocalDate.of(2026, 3, 5));
    assertThat(
            national(
                    referred(
                        "mk-together",
                        Map.of(
                            "incident-on", day("2026-02-01"), "council-aware", day("2026-02-12"))))
                .map(NationalDeadline::due))
        .contains(LocalDate.of(2026, 3, 5));
  }

  @Test
  void has_none_unless_it_would_be_the_earlier() {
    assertThat(national(inKent(day("2026-02-27"), day("2026-02-27"))))
        .as("both give 20 March")
        .isEmpty();
    assertThat(
            national(
                referred(
                    "dudley",
                    Map.of("incident-on", day("2026-02-01"), "council-aware", day("2026-02-12")))))
        .as("the policy already counts from becoming aware")
        .isEmpty();
  }

  @Test
  void gives_the_national_date_on_the_tabs_where_dates_are_chosen() {
    CaseView view = inKent(day("2026-02-12"), day("2026-02-16"));
    assertThat(List.of("/returns", "/meetings", "/report"))
        .allSatisfy(
            tab -> assertThat(CaseHeader.of(view, tab).guidance().get(0)).contains("9 March 2026"));
  }

  @Test
  void lets_returns_be_due_earlier_without_a_reason() {
    LocalDate earlier = LocalDate.of(2026, 3, 5);
    CaseView view =
        CasePageFixture.rapidReview()
            .referredWith(
                Map.of(
                    "incident-on",
                    day("2026-02-01"),
                    "council-aware",
                    day("2026-02-12"),
                    "panel-notified-on",
                    day("2026-02-16")))
            .onReferral(new AgencyEvent.AgenciesNamed("review-1", Set.of("education")))
            .onReferral(stepDone("review-1", "summaries-requested"))
            .onReferral(
                new AgencyEvent.AgenciesAsked(
                    "review-1",
                    "agency-summaries",
                    Set.of("education"),
                    Optional.of(earlier),
                    false,
                    Map.of()))
            .view();
    assertThat(view.assessment().reviews().get(0).step("agency-summaries").orElseThrow().due())
        .anyMatch(due -> due.day().equals(Optional.of(earlier)));
  }

  @Test
  void needs_no_reason_for_an_earlier_date_that_is_after_the_national_one() {
    CasePageFixture fixture = notifiedOn("2026-02-02").advance();
    assertThat(national(fixture.view()).orElseThrow().due()).isBefore("2026-03-05");

    fixture.onReferral(returnsDueOn(fixture, "2026-03-05"));

    assertThat(fixture.view().assessment().reviews().get(0).due())
        .anyMatch(due -> due.day().equals(Optional.of(LocalDate.of(2026, 3, 5))));
    CasePageFixture prompt = notifiedOn("2026-03-02").advance();
    assertThatThrownBy(() -> prompt.onReferral(returnsDueOn(prompt, "2026-03-05")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> fixture.onReferral(returnsDueOn(fixture, "2026-04-30")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void is_late_once_the_national_date_is_missed() {
    ReviewSummary late = summary(notifiedOn("2026-02-02"));

    assertThat(late.limit().orElseThrow().isOverdue(LocalDate.of(2026, 3, 16))).isTrue();
    assertThat(late.exceptions().items())
        .filteredOn(item -> item.subject().contains("late referral"))
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.detail()).isEqualTo(ExceptionItem.Detail.FIRST_LIMIT_MISSED);
              assertThat(item.timing().orElseThrow().due()).isEqualTo("2026-02-23");
              assertThat(item.arose()).isEqualTo("2026-03-02");
            });
    assertThat(late.exceptions().items())
        .filteredOn(item -> item.detail() == ExceptionItem.Detail.FIRST_LIMIT_MISSED)
        .hasSize(1);
    for (String inTime : List.of("2026-02-23", "2026-03-02")) {
      assertThat(
              summary(notifiedOn(inTime))
                  .limit()
                  .orElseThrow()
                  .isOverdue(LocalDate.of(2026, 3, 16)))
          .isFalse();
      assertThat(summary(notifiedOn(inTime)).exceptions().items())
          .noneMatch(item -> item.subject().contains("late referral"));
    }
  }

  @Test
  void is_among_the_late_work_once_the_national_date_is_missed() {
    assertThat(ownLimit(notifiedOn("2026-02-02")))
        .satisfies(
            timing -> {
              assertThat(timing.first()).isEqualTo("2026-02-23");
              assertThat(timing.behindFrom()).isEqualTo(LondonTime.endOf(timing.first()));
            });
    CasePageFixture inTime = notifiedOn("2026-03-02");
    assertThat(ownLimit(inTime).first()).isEqualTo(summary(inTime).limit().orElseThrow().due());
  }

  @Test
  void shows_the_national_date_on_its_steps_and_its_clock() {
    CaseView late = notifiedOn("2026-02-16").advance().view();
    ReviewStatus review = late.assessment().reviews().get(0);
    NationalDeadline dates = national(late).orElseThrow();
    StatutoryClock clock =
        ReviewProgress.of(review, late.assessment().about()).clock().orElseThrow();

    assertThat(dates.due()).isBefore(dates.localDue());
    assertThat(clock.due()).isEqualTo(dates.due());
    assertThat(clock.deadline().message())
        .contains("because the referral was late", LondonTime.format(dates.localDue()));
    assertThat(review.statusesOf(FirstLimit.stepsOf(review.type())))
        .flatMap(StepStatus::due)
        .isNotEmpty()
        .allMatch(due -> due.day().filter(dates.due()::isBefore).isEmpty());
  }

  @Test
  void is_overdue_at_once_if_the_national_date_had_passed_before_the_referral() {
    Assessment late = notifiedOn("2026-02-02").view().assessment();

    assertThat(ReviewProgress.of(late.reviews().get(0), late.about()).clock().orElseThrow())
        .matches(StatutoryClock::passed)
        .matches(clock -> clock.deadline().state() == StepDeadline.State.OVERDUE);
  }

  @Test
  void stays_late_when_it_moves_to_another_version_of_the_policy() {
    CasePageFixture fixture = reportedLate();
    CaseFile before = fixture.caseFile();

    fixture.movedTo(fixture.framework);

    assertStaysLate(before, fixture.caseFile());
  }

  @Test
  void stays_late_when_its_decision_is_sent_back_but_the_new_one_is_not_overdue() {
    CasePageFixture fixture = reportedLate();
    CaseFile before = fixture.caseFile();
    CaseFile after =
        fixture
            .unchecked(new ScrutinyEvent.DecisionReopened("review-1", "decision", 1, Map.of()))
            .caseFile();

    assertStaysLate(before, after);
    StepStatus again = assess(after).step("review-1", "decision").orElseThrow();
    assertThat(again.state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(again.due()).noneMatch(due -> due.state() == StepDeadline.State.OVERDUE);
  }

  private static void assertStaysLate(CaseFile before, CaseFile after) {
    assertThat(verdicts(before))
        .contains("decision MET_LATE 2026-03-09", "outcome-to-panel MET_LATE 2026-03-09");
    assertThat(verdicts(after)).isEqualTo(verdicts(before));
    assertThat(measured(after)).isEqualTo(measured(before));
  }

  /** The report goes on 16 March, which is after the national date and before the policy's. */
  private static CasePageFixture reportedLate() {
    return notifiedOn("2026-02-16")
        .advance()
        .unchecked(stepDone("review-1", "collated"))
        .unchecked(stepDone("review-1", "papers-sent"))
        .unchecked(
            new DecisionEvent.DecisionMade(
                "review-1", "decision", "lcspr", Map.of(), Optional.empty(), Optional.empty()))
        .unchecked(stepDone("review-1", "outcome-to-panel"));
  }

  private static Assessment assess(CaseFile file) {
    return Engine.assess(file, CasePageFixture.NOW, CasePageFixture.NOW);
  }

  private static FirstLimit measured(CaseFile file) {
    return new CaseSummariser(file, assess(file))
        .summarise("case")
        .reviews()
        .get(0)
        .limit()
        .orElseThrow();
  }

  private static Set<String> verdicts(CaseFile file) {
    ReviewStatus review = assess(file).reviews().get(0);
    return Stream.concat(review.steps().stream(), review.retired().stream())
        .flatMap(step -> step.due().stream())
        .filter(due -> due.met().isPresent() && due.day().isPresent())
        .map(due -> due.step() + " " + due.state() + " " + due.day().orElseThrow())
        .collect(Collectors.toSet());
  }

  private static Task.Timing ownLimit(CasePageFixture fixture) {
    return new CaseSummariser(fixture.caseFile(), fixture.view().assessment())
        .summarise("case").tasks().stream()
            .filter(Task::isLimitOfReview)
            .map(Task::timing)
            .findFirst()
            .orElseThrow();
  }

  /** Returns the last date by which the partnership's own work is reminded of, or shown as due. */
  private static LocalDate lastDue(CaseFile file, Instant now) {
    var derived = new DerivedCase(file, Engine.assess(file, now, now));
    ReviewStatus review = derived.assessment().reviews().get(0);
    Set<String> measured =
        FirstLimit.stepsOf(review.type()).stream().map(Step::id).collect(Collectors.toSet());
    return Stream.concat(
            JournalWriter.project(derived).due().stream()
                .filter(row -> measured.contains(row.step()))
                .map(DueRow::dueAt),
            derived.tasks().stream()
                .filter(task -> measured.contains(task.step()))
                .flatMap(task -> task.dueBefore().stream()))
        .map(LondonTime::lastDay)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  @Test
  void is_due_by_the_national_date_unless_an_earlier_release_opened_it() {
    CasePageFixture fixture = notifiedOn("2026-02-16").advance();
    NationalDeadline dates = national(fixture.view()).orElseThrow();
    Instant now = fixture.view().assessment().about();
    CaseFile file = fixture.caseFile();
    List<JournalEntry> stored =
        file.journal().stream()
            .map(
                entry ->
                    entry.event() instanceof ReviewEvent.ReviewOpened opened
                        ? entry.withEvent(
                            new ReviewEvent.ReviewOpened(
                                opened.review(),
                                opened.type(),
                                opened.agency(),
                                opened.answers(),
                                false,
                                Optional.empty()))
                        : entry)
            .toList();
    var earlier =
        new CaseFile(
            file.subject(), stored, file.frameworks(), file.calendar(), file.appointments());

    assertThat(lastDue(file, now)).isEqualTo(dates.due());
    assertThat(summary(fixture).limit().map(FirstLimit::due)).contains(dates.due());
    assertThat(lastDue(earlier, now)).isEqualTo(dates.localDue());
    assertThat(
            new CaseSummariser(earlier, Engine.assess(earlier, now, now))
                .summarise("case")
                .reviews()
                .get(0)
                .limit()
                .map(FirstLimit::due))
        .contains(dates.localDue());
  }

  private static CasePageFixture notifiedOn(String day) {
    return CasePageFixture.rapidReview()
        .referredWith(
            Map.of(
                "incident-on",
                day("2026-02-01"),
                "council-aware",
                day(day),
                "panel-notified-on",
                day(day)));
  }

  private static AgencyEvent returnsDueOn(CasePageFixture fixture, String day) {
    return new AgencyEvent.AgenciesAsked(
        "review-1",
        "agency-summaries",
        fixture
            .view()
            .assessment()
            .reviews()
            .get(0)
            .step("agency-summaries")
            .orElseThrow()
            .awaited(),
        Optional.of(LocalDate.parse(day)),
        false,
        Map.of());
  }

  private static ReviewSummary summary(CasePageFixture fixture) {
    return new CaseSummariser(fixture.caseFile(), fixture.view().assessment())
        .summarise("case")
        .reviews()
        .get(0)
        .asAt(LocalDate.of(2026, 3, 16))
        .orElseThrow();
  }
}
