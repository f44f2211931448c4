package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.read;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.candour.config.error.FrameworkError;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.StatutoryClock;
import org.junit.jupiter.api.Test;

class ReviewProgressTest {
  private static final String FRAMEWORK =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies:
        council: { name: Northshire Council }
        force: { name: Northshire Constabulary }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
        director: { name: Director, agency: council }
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          referral: { rule: NS-G-01 }
          stages: [Returns, Decision, Review]
          steps:
            returns:
              duty: Returns sent
              task: Send your return
              done: Return received
              stage: Returns
              milestone: Returns
              needed until: decide
              who: each involved agency
              rule: NS-G-01
              answers: { return: Return, nil: Nil return }
              within: 5 working days
              of: referral
            decide:
              decision: Whether there is to be a review
              stage: Decision
              clock: Report due
              who: director
              rule: NS-G-01
              within: 15 working days
              of: referral
              options: { review: A review, none: No review }
              if they disagree: not set
            report:
              duty: Report sent to the Panel
              stage: Decision
              clock: Report due
              who: manager
              after: [decide]
              rule: NS-G-01
              within: 2 working days
              of: decide
            publish:
              duty: Review published
              stage: Review
              clock: Publish
              who: manager
              after: [{ decide: review }]
              rule: NS-G-01
              within: 6 months
              of: decide
      """;

  private static final String OLDER =
      FRAMEWORK.replaceAll("(?m)^ *(stages?|task|done|milestone|clock|needed until):.*\n", "");

  /** Referred on Monday 2 March 2026; one of two agencies has answered. */
  private static CaseDriver asked(String yaml) {
    FrameworkReadResult result = read(yaml);
    assertThat(result.frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    CaseDriver c = CaseDriver.of(result.framework().orElseThrow()).post("manager", "director");
    c.worksFor("officer", "force").by("manager").refers("appraisal", "council", Map.of(), Map.of());
    return c.does(c.agencies("council", "force"))
        .does(
            c.returns(
                "returns", "council", Map.of("what-is-known", new Value.Text("Seen twice."))));
  }

  private static CaseDriver decided(String yaml, String day, String option) {
    CaseDriver c = asked(yaml).on(day).by("director");
    return c.does(c.decides("decide", option, Map.of()));
  }

  private static ReviewProgress progress(CaseDriver c) {
    return ReviewProgress.of(c.review(), c.now());
  }

  private static List<String> stages(CaseDriver c) {
    return progress(c).stages().stream().map(s -> s.name() + " " + s.state()).toList();
  }

  @Test
  void a_new_review_is_gathering_returns_on_the_first_clock() {
    CaseDriver c = asked(FRAMEWORK).on("2026-03-06");

    assertThat(stages(c))
        .containsExactly(
            "Referral COMPLETED", "Returns CURRENT", "Decision NOT_STARTED", "Review NOT_STARTED");
    StatutoryClock clock = progress(c).clock().orElseThrow();
    assertThat(clock.headline()).isEqualTo("Working day 4 of 15");
    assertThat(clock.due()).isEqualTo(LocalDate.parse("2026-03-23"));
    assertThat(clock.marks())
        .extracting(mark -> mark.label() + " " + mark.day())
        .containsExactly("Returns 2026-03-09");
    assertThat(progress(c).outcome()).isEmpty();
  }

  @Test
  void the_first_clock_keeps_its_length_until_the_report_is_sent() {
    CaseDriver c = decided(FRAMEWORK, "2026-03-16", "review");

    assertThat(progress(c).outcome().orElseThrow().label()).isEqualTo("A review");
    assertThat(progress(c).clock().orElseThrow().headline()).isEqualTo("Working day 10 of 15");
    assertThat(progress(c.on("2026-03-25")).clock().orElseThrow().headline())
        .isEqualTo("2 working days overdue");

    c.by("manager").does(c.done("report"));
    StatutoryClock next = progress(c).clock().orElseThrow();
    assertThat(next.headline()).isEqualTo("Month 1 of 6");
    assertThat(next.due()).isEqualTo(LocalDate.parse("2026-09-16"));
    assertThat(progress(c).currentStage().map(ReviewStage::name)).contains("Review");
  }

  @Test
  void without_a_review_later_stages_are_not_needed_and_no_clock_runs() {
    CaseDriver c = decided(FRAMEWORK, "2026-03-16", "none");
    c.by("manager").does(c.done("report"));

    assertThat(stages(c))
        .containsExactly(
            "Referral COMPLETED", "Returns COMPLETED", "Decision COMPLETED", "Review NOT_NEEDED");
    assertThat(progress(c).clock()).isEmpty();
    assertThat(c.assessment().concluded()).isTrue();
  }

  @Test
  void returns_that_no_agency_was_asked_for_are_not_completed() {
    String withOtherWork =
        FRAMEWORK.replace(
            "      decide:\n",
            "      begin: { duty: Begun, stage: Returns, who: manager, rule: NS-G-01 }\n      decide:\n");
    CaseDriver c =
        CaseDriver.of(read(withOtherWork).framework().orElseThrow()).post("manager", "director");
    c.by("manager").refers("appraisal", "council", Map.of(), Map.of());
    c.does(c.done("begin")).by("director").does(c.decides("decide", "review", Map.of()));

    assertThat(stages(c)).contains("Returns NOT_NEEDED");
  }

  @Test
  void a_return_that_was_overdue_stays_missed_and_can_still_be_sent() {
    CaseDriver c = decided(FRAMEWORK, "2026-03-16", "review");
    assertThat(c.step("returns").due())
        .extracting(StepDeadline::state)
        .containsExactly(StepDeadline.State.MISSED);

    c.by("manager").reporting("2026-03-16").does(c.returned("returns", "force", "return"));

    assertThat(c.step("returns").state()).isEqualTo(StepStatus.State.MET);
    assertThat(c.journal().get(c.journal().size() - 1).verdict().marks())
        .extracting(EntryFlag::kind)
        .contains(EntryFlag.Kind.LATE);
  }

  @Test
  void an_older_framework_gets_inferred_stages_and_clocks_and_keeps_its_tasks() {
    CaseDriver c = asked(OLDER).on("2026-03-06");
    assertThat(progress(c).currentStage().map(ReviewStage::name)).contains("Agency returns");
    assertThat(progress(c).clock().orElseThrow().headline()).isEqualTo("Working day 4 of 15");

    c = decided(OLDER, "2026-03-16", "review");
    assertThat(c.step("returns").state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(stages(c))
        .containsExactly(
            "Referral COMPLETED",
            "Agency returns IN_PROGRESS",
            "Decision COMPLETED",
            "Review CURRENT");
    assertThat(progress(c).clock().orElseThrow().headline()).isEqualTo("Month 1 of 6");
  }

  @Test
  void a_review_that_is_held_is_needed_even_if_its_steps_follow_every_outcome() {
    String yaml =
        OLDER
            .replace(
                "{ review: A review, none: No review }",
                "{ review: { name: A review, counts as: learning-review },"
                    + " none: { name: No review, counts as: no-further-action } }")
            .replace("after: [decide]", "after: [{ decide: none }]")
            .replace("after: [{ decide: review }]", "after: [decide]");

    assertThat(stages(decided(yaml, "2026-03-16", "review"))).endsWith("Review CURRENT");
    assertThat(stages(decided(yaml, "2026-03-16", "none"))).endsWith("Review NOT_NEEDED");
  }

  @Test
  void a_framework_with_stages_and_no_clock_counts_down_to_its_decision() {
    assertThat(
            progress(asked(FRAMEWORK.replaceAll("(?m)^ *clock:.*\n", "")))
                .clock()
                .map(StatutoryClock::caption))
        .contains("Decision due");
  }

  @Test
  void a_step_has_a_name_for_doing_it_and_one_for_having_done_it() {
    Step step = asked(FRAMEWORK).step("returns").step();

    assertThat(step.taskName()).isEqualTo("Send your return");
    assertThat(step.doneName()).isEqualTo("Return received");
    assertThat(asked(OLDER).step("returns").step().doneName()).isEqualTo("Returns sent");
  }

  @Test
  void a_stage_must_be_listed_and_only_a_decision_overtakes() {
    assertThat(read(FRAMEWORK.replace("stage: Review", "stage: Reveiw")).frameworkErrors())
        .hasSize(1);
    assertThat(read(FRAMEWORK.replace("until: decide", "until: report")).frameworkErrors())
        .hasSize(1);
  }

  @Test
  void on_the_day_of_receipt_the_clock_says_when_day_1_is() {
    assertThat(progress(asked(FRAMEWORK)).clock().orElseThrow().headline())
        .isEqualTo("15 working days, starting on 3 March 2026");
  }

  @Test
  void a_side_task_for_agencies_is_not_counted_as_the_returns() {
    String yaml =
        FRAMEWORK.replace(
            "      publish:\n",
            """
                  inspectorate:
                    duty: Inspectorate told
                    who: each involved agency
                    after: [decide]
                    rule: NS-G-01
                    set by case: No deadline.
                  publish:
            """);
    CaseDriver c = decided(yaml, "2026-03-10", "review");
    ReviewProgressRow row =
        new DerivedCase(c.caseFile(), c.assessment()).progress().reviews().get(0);

    assertThat(row.returnsReceived()).isEqualTo(1);
  }
}
