package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.returns;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.casemigration.CaseMigration;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.dryrun.CaseTrialResult;
import org.candour.engine.dryrun.VersionTrial;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * From June, agencies have 8 days for their return instead of 10. The returns stand for any task,
 * under a move that does not keep requests, as earlier releases stored it.
 */
@DisplayName("Migrating an open case to another policy version")
class CaseVersionMigrationTest {
  private static final CaseMigrated SECOND = new CaseMigrated(2, Set.of("r1"));

  /**
   * Referred in May with returns requested in June, so that the returns have a deadline under
   * either version.
   */
  private final CaseScenario story =
      CaseScenario.referred(CaseScenario.blank("Thu 28 May 2026 9:00"), false)
          .on("Mon 1 Jun 2026 10:00")
          .by(PeopleFixtures.MANAGER)
          .does(done("request"))
          .by(PeopleFixtures.MANAGER)
          .does(new AgenciesNamed("r1", Set.of("council", "police")));

  private final CaseScenario moved = story.by(PeopleFixtures.MANAGER).does(SECOND);

  private static String due(CaseScenario story, String step) {
    return story.step(step).due().get(0).day().map(Object::toString).orElse("none");
  }

  @Nested
  class Succeeds {
    @Test
    void and_open_deadlines_are_recalculated() {
      assertEquals("2026-06-10", due(story, "returns"));
      assertEquals("2026-06-08", due(moved, "returns"));
      assertEquals(2, moved.assessment().reviews().get(0).version());
    }

    @Test
    void but_earlier_events_are_validated_against_the_version_of_their_time() {
      CaseScenario later = moved.on("Wed 10 Jun 2026 9:00");
      CaseScenario before =
          later.by(PeopleFixtures.MANAGER).reports(on("Mon 1 Jun 2026"), returns("council"));
      assertEquals(1, before.last().metadata().framework());
      CaseScenario after =
          later.by(PeopleFixtures.MANAGER).reports(on("Tue 9 Jun 2026"), returns("council"));
      assertEquals(2, after.last().metadata().framework());
    }
  }

  @Nested
  class Changes_only_the_future {
    private CaseScenario movedOn(String day, ReviewType type, CaseScenario earlier) {
      CaseFile file = earlier.caseFile();
      Framework second = Northshire.version(2, LocalDate.of(2026, 6, 2), type);
      FrameworkHistory history =
          new FrameworkHistory(List.of(file.frameworks().version(1).orElseThrow(), second));
      return earlier.under(history).on(day).by(PeopleFixtures.MANAGER).does(SECOND);
    }

    private List<String> verdicts(CaseScenario scenario) {
      return scenario.step("returns").due().stream()
          .map(due -> due.day().orElseThrow() + " " + due.state())
          .distinct()
          .toList();
    }

    private CaseScenario answered(CaseScenario scenario) {
      return scenario
          .by(PeopleFixtures.DIRECTOR)
          .does(returns("council"))
          .by(PeopleFixtures.OFFICER)
          .does(returns("police"));
    }

    @Test
    void so_a_shorter_limit_makes_nothing_late_that_was_on_time() {
      ReviewType shorter = PathwayFixtures.rapidReview(8);
      CaseScenario answered = answered(story.on("Tue 9 Jun 2026 9:00"));

      assertEquals(
          List.of("2026-06-10 MET"), verdicts(movedOn("Tue 9 Jun 2026 11:00", shorter, answered)));
      assertEquals(
          List.of("2026-06-09 OPEN"), verdicts(movedOn("Tue 9 Jun 2026 11:00", shorter, story)));
    }

    @Test
    void so_a_new_step_waits_from_the_move_and_is_not_in_the_type_of_an_earlier_day() {
      ReviewType type = PathwayFixtures.rapidReview(10);
      Step added =
          DecisionFixtures.decision("added", "Added", type.rule(), PathwayFixtures.PANEL, "yes");

      CaseScenario after = movedOn("Tue 9 Jun 2026 11:00", PathwayFixtures.adding(added), story);

      assertEquals(
          LocalDate.of(2026, 6, 9), after.assessment().reviews().get(0).waitingSince(added, ""));
      assertEquals(
          Optional.empty(),
          after
              .caseFile()
              .frameworks()
              .reviewType(type.id(), LocalDate.of(2026, 6, 1))
              .orElseThrow()
              .step("added"));
    }

    /** Adds a check that these steps must wait for. */
    private ReviewType checkingBefore(String... followers) {
      ReviewType plain = PathwayFixtures.rapidReview(10);
      List<Step> steps = new ArrayList<>();
      steps.add(
          PathwayFixtures.duty("check", "Check", "NS-K-20", PathwayFixtures.MANAGER, Guards.none())
              .step());
      for (Step step : plain.steps()) {
        steps.add(
            List.of(followers).contains(step.id())
                ? RecordCopy.with((Step.Obligation) step, "guard", PathwayFixtures.after("check"))
                : step);
      }
      return PathwayFixtures.with(plain, steps);
    }

    @Test
    void so_a_new_step_behind_finished_work_is_not_asked() {
      CaseScenario after = movedOn("Tue 9 Jun 2026 11:00", checkingBefore("request"), story);

      assertEquals(StepStatus.State.NOT_ASKED, after.step("check").state());
      assertEquals(StepStatus.State.OPEN, after.step("returns").state());
    }

    @Test
    void but_a_new_step_that_unfinished_work_waits_for_is_asked() {
      CaseScenario after =
          movedOn("Tue 9 Jun 2026 11:00", checkingBefore("request", "publish"), story);

      assertEquals(StepStatus.State.OPEN, after.step("check").state());
    }

    private List<Task.Timing> owedReturns(CaseScenario scenario) {
      return new CaseSummariser(scenario.caseFile(), scenario.assessment())
          .summarise("case").tasks().stream()
              .filter(task -> task.step().equals("returns"))
              .map(Task::timing)
              .distinct()
              .toList();
    }

    @Test
    void so_a_longer_limit_is_not_an_extension_but_keeps_the_first_date() {
      CaseScenario after = movedOn("Tue 9 Jun 2026 9:00", PathwayFixtures.rapidReview(14), story);
      CaseScenario extended =
          after
              .by(PeopleFixtures.MANAGER)
              .reports(
                  on("Tue 9 Jun 2026"),
                  new DeadlineExtended(
                      "r1",
                      "returns",
                      "NS-H-03",
                      LocalDate.of(2026, 6, 30),
                      Map.of("reason", new Value.Text("Records are archived."))));

      assertEquals(
          List.of(Task.Timing.of(Task.Due.endOf(LocalDate.of(2026, 6, 16)))), owedReturns(after));
      assertEquals(
          Optional.of(LocalDate.of(2026, 6, 10)), after.step("returns").due().get(0).firstDay());
      assertTrue(owedReturns(extended).get(0).isExtended());
    }

    private CaseScenario extendedTo(int dayOfJune, CaseScenario scenario) {
      return scenario
          .by(PeopleFixtures.DIRECTOR)
          .does(
              new DeadlineExtended(
                  "r1",
                  "returns",
                  "NS-H-03",
                  LocalDate.of(2026, 6, dayOfJune),
                  Map.of("reason", new Value.Text("Records are archived."))));
    }

    private void assertExtended(int from, int to, CaseScenario scenario) {
      StepDeadline due = scenario.step("returns").due().get(0);
      String expected = "Extended to %d June 2026. Original deadline: %d June".formatted(to, from);

      assertTrue(due.message().startsWith(expected), due.message());
      assertEquals(Optional.of(LocalDate.of(2026, 6, from)), due.extendedFrom());
      assertEquals(due.extendedFrom(), due.firstDay());
      assertTrue(owedReturns(scenario).get(0).isExtended());
    }

    @Test
    void so_an_extended_task_keeps_the_first_date_that_applied() {
      for (int days : List.of(8, 11)) {
        ReviewType changed = PathwayFixtures.rapidReview(days);
        CaseScenario after = movedOn("Tue 9 Jun 2026 9:00", changed, extendedTo(12, story));

        assertExtended(10, 12, after);
        assertExtended(10, 15, extendedTo(15, after));
      }
    }

    @Test
    void so_a_later_extension_starts_from_the_date_that_the_move_gave() {
      ReviewType shorter = PathwayFixtures.rapidReview(8);

      assertExtended(8, 12, extendedTo(12, movedOn("Fri 5 Jun 2026 9:00", shorter, story)));
      assertExtended(9, 12, extendedTo(12, movedOn("Tue 9 Jun 2026 9:00", shorter, story)));
    }

    @Test
    void so_a_limit_that_outlasts_an_extension_is_not_called_one() {
      CaseScenario after =
          movedOn("Tue 9 Jun 2026 9:00", PathwayFixtures.rapidReview(14), extendedTo(12, story));
      StepDeadline due = after.step("returns").due().get(0);

      assertEquals(
          List.of(Task.Timing.of(Task.Due.endOf(LocalDate.of(2026, 6, 16)))), owedReturns(after));
      assertEquals(Optional.of(LocalDate.of(2026, 6, 10)), due.firstDay());
      assertTrue(due.message().endsWith("it had been extended to 12 June 2026."), due.message());
    }

    @Test
    void so_a_longer_limit_excuses_nothing_that_was_late() {
      CaseScenario late = movedOn("Thu 11 Jun 2026 9:00", PathwayFixtures.rapidReview(14), story);

      assertEquals(List.of("2026-06-10 OVERDUE"), verdicts(late));
      assertEquals(List.of("2026-06-10 MET_LATE"), verdicts(answered(late)));
    }

    /** The request is due 24 hours after the referral. */
    private ReviewType request(UnaryOperator<TimeLimit> change) {
      return PathwayFixtures.changing(
          "request",
          step ->
              RecordCopy.with(
                  (Step.Obligation) step, "limits", step.limits().stream().map(change).toList()));
    }

    private CaseScenario referredUnder(ReviewType type) {
      Framework first = Northshire.version(1, LocalDate.of(2026, 1, 1), type);
      return CaseScenario.referred(
          CaseScenario.blank("Thu 28 May 2026 9:00").under(new FrameworkHistory(List.of(first))),
          false);
    }

    private StepDeadline requestAfterMove(ReviewType type, CaseScenario earlier) {
      List<StepDeadline> due = movedOn("Tue 9 Jun 2026 11:00", type, earlier).step("request").due();
      assertEquals(1, due.size());
      return due.get(0);
    }

    private final ReviewType binding = request(limit -> limit);
    private final ReviewType target = request(limit -> RecordCopy.with(limit, "target", true));

    @Test
    void so_a_passed_target_that_becomes_a_deadline_is_due_on_the_day_of_the_move() {
      StepDeadline due = requestAfterMove(binding, referredUnder(target));

      assertEquals(StepDeadline.State.OPEN, due.state());
      assertEquals(Optional.of(LocalDate.of(2026, 6, 9)), due.firstDay());
    }

    @Test
    void and_the_check_lists_that_deadline() {
      CaseFile file = referredUnder(target).caseFile();
      Framework second = Northshire.version(2, LocalDate.of(2026, 6, 2), binding);

      List<CaseDifference> found =
          VersionTrial.draft(file.frameworks(), second)
              .runOn(file, at("Tue 9 Jun 2026 11:00").start())
              .differences();

      assertEquals(
          List.of("Ask the agencies DATED true"),
          found.stream().map(one -> one.step() + " " + one.kind() + " " + one.overdue()).toList());
    }

    @Test
    void so_work_that_was_done_after_a_target_does_not_become_late() {
      CaseScenario done =
          referredUnder(target)
              .on("Mon 1 Jun 2026 10:00")
              .by(PeopleFixtures.MANAGER)
              .does(done("request"));

      assertFalse(requestAfterMove(binding, done).wasLate());
    }

    @Test
    void so_a_missed_deadline_that_becomes_a_target_stays_late() {
      assertEquals(
          StepDeadline.State.OVERDUE, requestAfterMove(target, referredUnder(binding)).state());
      assertTrue(requestAfterMove(target, story).wasLate());
    }

    @Test
    void so_a_missed_deadline_keeps_the_rule_that_it_missed() {
      Rule local = binding.step("request").orElseThrow().limits().get(0).rule();
      Enforcement other =
          local.level() == Enforcement.REFUSE ? Enforcement.WARN : Enforcement.REFUSE;
      for (Rule rule : List.of(RecordCopy.with(local, "national", true), local.at(other))) {
        ReviewType changed = request(limit -> RecordCopy.with(limit, "rule", rule));
        StepDeadline owed = requestAfterMove(changed, referredUnder(binding));

        assertEquals(StepDeadline.State.OVERDUE, owed.state());
        assertEquals(local, owed.rule());
        assertEquals(local, requestAfterMove(changed, story).rule());
      }
    }

    @Test
    void so_a_limit_that_loses_its_condition_is_due_on_the_day_of_the_move() {
      Optional<Criterion> never =
          Optional.of(new Criterion.None(List.of(binding.onlyWhen().orElseThrow())));
      ReviewType conditional = request(limit -> RecordCopy.with(limit, "onlyWhen", never));

      assertEquals(
          Optional.of(LocalDate.of(2026, 6, 9)),
          requestAfterMove(binding, referredUnder(conditional)).day());
    }

    @Test
    void so_a_completed_step_that_is_deleted_stays_in_the_figures() {
      CaseScenario late =
          CaseScenario.referred(CaseScenario.blank("Thu 28 May 2026 9:00"), false)
              .on("Fri 5 Jun 2026 9:00");
      ReviewType type = PathwayFixtures.rapidReview(10);
      ReviewType shorter =
          PathwayFixtures.with(
              type,
              type.steps().stream()
                  .filter(step -> !type.from("notice").contains(step.id()))
                  .toList());
      CaseScenario given =
          late.by(PeopleFixtures.DIRECTOR).does(CaseScenario.notified(CaseScenario.yes()));
      CaseScenario after = movedOn("Fri 5 Jun 2026 10:00", shorter, given);

      assertEquals(
          List.of("notice"),
          after.assessment().reviews().get(0).retired().stream()
              .map(step -> step.step().id())
              .toList());
      assertEquals(figures(given), figures(after));
    }

    @Test
    void so_an_answer_that_silence_gave_still_stands() {
      CaseScenario deemed =
          CaseScenario.referredUnder(Northshire.deemingAgreement())
              .decided("review")
              .on("Fri 5 Jun 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(
                  on("Fri 5 Jun 2026"),
                  new DecisionEvent.EndorsementGiven(
                      "r1", "national", "accepted", Map.of(), Optional.empty()));
      CaseScenario after = movedOn("Fri 5 Jun 2026 10:00", PathwayFixtures.rapidReview(10), deemed);

      assertEquals(StepStatus.State.MET, after.step("scrutiny").state());
      assertEquals(figures(deemed), figures(after));
    }

    private List<ReviewFigures> figures(CaseScenario scenario) {
      return new ReviewFiguresCalculator(scenario.caseFile(), scenario.now().instant()).all();
    }
  }

  @Nested
  class Keeps_a_request_that_was_sent {
    private static final CaseMigrated MOVE = new CaseMigrated(2, Set.of("r1"), true);

    private CaseScenario offered(String day, ReviewType type) {
      Framework first = story.caseFile().frameworks().version(1).orElseThrow();
      Framework second = Northshire.version(2, LocalDate.of(2026, 6, 2), type);
      return story.under(new FrameworkHistory(List.of(first, second))).on(day);
    }

    private ReviewType withCheckFirst(int days) {
      ReviewType plain = PathwayFixtures.rapidReview(days);
      List<Step> steps = new ArrayList<>();
      steps.add(
          PathwayFixtures.duty("check", "Check", "NS-K-20", PathwayFixtures.MANAGER, Guards.none())
              .step());
      for (Step step : plain.steps()) {
        steps.add(
            step.id().equals("returns")
                ? RecordCopy.with((Step.Obligation) step, "guard", PathwayFixtures.after("check"))
                : step);
      }
      return PathwayFixtures.with(plain, steps);
    }

    private List<String> owed(CaseScenario scenario) {
      return scenario.step("returns").due().stream()
          .map(
              due ->
                  due.agency().orElse("all")
                      + " "
                      + due.day().orElseThrow()
                      + " "
                      + due.state()
                      + due.extendedFrom().map(day -> " extended").orElse(""))
          .sorted()
          .toList();
    }

    @Test
    void open_and_late_although_a_new_task_comes_before_it() {
      CaseScenario after =
          offered("Mon 15 Jun 2026 9:00", withCheckFirst(30)).by(PeopleFixtures.MANAGER).does(MOVE);
      CaseScenario answered = after.by(PeopleFixtures.DIRECTOR).does(returns("council"));
      CaseScenario checked = answered.by(PeopleFixtures.MANAGER).does(done("check"));

      assertEquals(StepStatus.State.OPEN, after.step("returns").state());
      assertEquals(List.of("council 2026-06-10 OVERDUE", "police 2026-06-10 OVERDUE"), owed(after));
      assertEquals(List.of("police 2026-06-10 OVERDUE"), owed(checked));
      assertEquals(
          List.of("all 2026-06-10 MET_LATE"),
          owed(checked.by(PeopleFixtures.OFFICER).does(returns("police"))));
    }

    @Test
    void with_its_date_although_the_limit_is_shorter_for_those_asked_later() {
      CaseScenario after =
          offered("Tue 2 Jun 2026 9:00", PathwayFixtures.rapidReview(8))
              .by(PeopleFixtures.MANAGER)
              .does(MOVE)
              .by(PeopleFixtures.MANAGER)
              .does(new AgenciesNamed("r1", Set.of("icb")));

      assertEquals(
          List.of("council 2026-06-10 OPEN", "icb 2026-06-08 OPEN", "police 2026-06-10 OPEN"),
          owed(after));
    }

    @Test
    void by_waiting_for_the_returns_if_the_version_gives_their_step_to_someone_else() {
      ReviewType plain = PathwayFixtures.rapidReview(10);
      ReviewType other =
          PathwayFixtures.with(
              plain,
              plain.steps().stream()
                  .map(
                      step ->
                          step.id().equals("returns")
                              ? RecordCopy.with(
                                  (Step.Obligation) step, "owner", PathwayFixtures.MANAGER)
                              : step)
                  .toList());
      CaseScenario waiting = offered("Tue 2 Jun 2026 9:00", other);
      CaseScenario answered =
          waiting
              .by(PeopleFixtures.DIRECTOR)
              .does(returns("council"))
              .by(PeopleFixtures.OFFICER)
              .does(returns("police"));

      assertThat(blocking(waiting)).singleElement().asString().contains("would withdraw");
      assertThat(blocking(answered)).isEmpty();
    }

    private List<String> blocking(CaseScenario scenario) {
      CaseFile file = scenario.caseFile();
      return new CaseMigration(
              file, scenario.assessment(), file.frameworks().version(2).orElseThrow())
          .blockingReasons().stream().map(Reason::message).toList();
    }
  }

  @Nested
  class Is_refused {
    private List<String> refused(CaseScenario caseScenario, CaseMigrated event) {
      return CaseScenario.messages(caseScenario.by(PeopleFixtures.MANAGER).isRefused(event));
    }

    @Test
    void for_a_version_that_is_unknown_or_not_yet_in_force() {
      CaseScenario may = CaseScenario.referred(CaseScenario.blank("Thu 28 May 2026 9:00"), false);
      assertEquals(List.of("Version 2 is not in force today."), refused(may, SECOND));
      assertEquals(
          List.of("This partnership has not published version 7."),
          refused(story, new CaseMigrated(7, Set.of("r1"))));
      assertEquals(
          List.of("Version 1 is not in force today."),
          refused(moved, new CaseMigrated(1, Set.of("r1"))));
    }

    @Test
    void a_second_time() {
      assertEquals(List.of("This case already follows version 2."), refused(moved, SECOND));
    }

    @Test
    void unless_it_is_a_current_act_of_the_business_unit() {
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(SECOND),
          "Only the business unit can move a case to another policy version.");
      assertMessages(
          story.by(PeopleFixtures.MANAGER).isRefusedToReport(on("Mon 1 Jun 2026"), SECOND),
          "A move to another policy version cannot be backdated.");
    }

    @Test
    void for_only_some_of_its_reviews() {
      assertEquals(
          List.of("All open reviews in the case must move to the new version together."),
          refused(story, new CaseMigrated(2, Set.of())));
    }

    @Test
    void for_an_older_version() {
      long sequence = moved.caseFile().journal().size();
      assertMessages(
          moved.by(PeopleFixtures.MANAGER).isRefused(CaseScenario.withdraws(sequence)),
          "A move to another policy version cannot be withdrawn.");
    }
  }

  @Nested
  class While_something_is_being_decided {
    private List<String> against(CaseScenario caseScenario) {
      return new VersionTrial(Northshire.FRAMEWORKS, Northshire.SECOND)
          .runOn(caseScenario.caseFile(), caseScenario.now().instant()).against().stream()
              .map(r -> r.message() + " " + r.remedy().orElse(""))
              .toList();
    }

    @Test
    void is_blocked_until_the_decision_is_made() {
      CaseScenario returned = CaseScenario.referred().returned();
      assertEquals(List.of(), against(returned));
      assertEquals(
          List.of(
              "“What happens next” is awaiting a response: “Scrutineer's answer”. Record"
                  + " the response first."),
          against(CaseScenario.referred().decided("review")));
      assertEquals(
          List.of(
              "There is an unresolved disagreement on “What happens next”. Settle the"
                  + " disagreement first."),
          against(returned.by(PeopleFixtures.DIRECTOR).does(CaseScenario.disagree())));
    }

    @Test
    void is_blocked_once_its_meeting_has_begun() {
      CaseScenario planned =
          CaseScenario.referred()
              .returned()
              .by(PeopleFixtures.MANAGER)
              .does(
                  new DecisionScheduled(
                      "r1",
                      "what-next",
                      "panel",
                      "m1",
                      "i1",
                      at("Wed 11 Mar 2026 14:00"),
                      Map.of()));
      assertEquals(List.of(), against(planned));
      assertEquals(
          List.of(
              "“What happens next” was due to be decided on 11 March 2026 at 2pm, but no"
                  + " decision has been recorded. Record the decision, or set a new date."),
          against(planned.on("Wed 11 Mar 2026 14:30")));
    }

    @Test
    void is_blocked_if_the_version_lacks_the_outcome_reached() {
      Framework lacking =
          Northshire.version(2, TestDates.day("Mon 1 Jun 2026"), PathwayFixtures.forumReview());
      assertEquals(
          List.of(
              "Version 2 no longer includes “Rapid review”. Keep the case on its current"
                  + " version until it ends."),
          new VersionTrial(new FrameworkHistory(List.of(Northshire.FIRST, lacking)), lacking)
              .runOn(story.caseFile(), story.now().instant()).against().stream()
                  .map(r -> r.message() + " " + r.remedy().orElse(""))
                  .toList());
    }
  }

  @Nested
  class As_a_dry_run {
    private CaseTrialResult forecast(VersionTrial attempt) {
      CaseScenario unsent =
          CaseScenario.referred(CaseScenario.blank("Thu 28 May 2026 9:00"), false)
              .on("Mon 1 Jun 2026 10:00")
              .by(PeopleFixtures.MANAGER)
              .does(new AgenciesNamed("r1", Set.of("council", "police")));
      return attempt.runOn(unsent.caseFile(), unsent.now().instant());
    }

    @Test
    void forecasts_the_actual_result() {
      CaseTrialResult published = forecast(VersionTrial.published(Northshire.FRAMEWORKS, 2));
      CaseTrialResult draft =
          forecast(
              VersionTrial.draft(
                  new FrameworkHistory(List.of(Northshire.FIRST)), Northshire.SECOND));
      assertEquals(published, draft);
      assertEquals(
          List.of(
              sooner("Northshire Council", LocalDate.of(2026, 6, 8)),
              sooner("Northshire Police", LocalDate.of(2026, 6, 8))),
          published.differences());
    }

    @Test
    void shows_no_change_to_a_request_that_was_sent() {
      assertThat(
              VersionTrial.published(Northshire.FRAMEWORKS, 2)
                  .runOn(story.caseFile(), story.now().instant())
                  .differences())
          .isEmpty();
    }

    private static CaseDifference sooner(String owes, LocalDate to) {
      return new CaseDifference(
          CaseDifference.Kind.SOONER,
          "Rapid review",
          "Return what you hold",
          "NS-H-03",
          owes,
          "2 working days",
          false,
          Optional.of(LocalDate.of(2026, 6, 10)),
          Optional.of(to));
    }
  }
}
