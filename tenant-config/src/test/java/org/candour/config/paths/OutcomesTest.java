package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.read;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.config.error.FrameworkError;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ReviewSummary;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Each outcome says what happens next")
class OutcomesTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies: { council: { name: Northshire Council } }
      posts: { manager: { name: Manager, is: business-unit } }
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          referral: { rule: NS-G-01 }
          steps:
            gather: { duty: Facts gathered, who: manager, rule: NS-G-01 }
            decide:
              decision: What next
              who: manager
              rule: NS-G-02
              says: It is decided promptly.
              cites: Handbook
              level: remind
              within: 2 weeks
              of: gather
              options:
                none: { name: No review, counts as: no-further-action }
                defer: { name: Defer, reopens: gather }
                start: { name: Start a review, counts as: learning-review }
                theme: { name: Thematic review, %s }
              if they disagree: not set
            open: { duty: Review opened, who: manager, after: [{ decide: start }], rule: NS-G-01, done by opening: thematic }
        thematic:
          name: Thematic
          concept: local review
          rule: NS-G-01
          referral: { rule: NS-G-01 }
          steps:
            write: { duty: Written up, who: manager, rule: NS-G-01 }
      """;
  private static final String SOUND = POLICY.formatted("counts as: other-action");
  private static final ReviewEvent OPENING =
      new ReviewEvent.ReviewOpened("review-2", "thematic", "council", Map.of());

  private static CaseDriver gathered(String policy) {
    assertThat(read(policy).frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    CaseDriver c = CaseDriver.of(read(policy).framework().orElseThrow()).post("manager");
    return c.by("manager")
        .refers("appraisal", "council", Map.of(), Map.of())
        .does(c.done("gather"));
  }

  @Test
  void a_case_deferred_three_times_stays_undecided_and_keeps_its_deadline() {
    CaseDriver c = gathered(SOUND);
    for (String day : new String[] {"2026-03-09", "2026-03-23", "2026-04-07"}) {
      c.on(day).does(c.decides("decide", "defer", Map.of())).does(c.done("gather"));
      assertThat(c.step("decide").state()).isEqualTo(State.OPEN);
      assertThat(c.due("NS-G-02")).isEqualTo("2026-03-16");
    }
    c.does(c.decides("decide", "none", Map.of()));

    ReviewSummary summary = summaries(c)[0];
    assertThat(summary.decision().orElseThrow().label()).isEqualTo("No review");
    assertThat(summary.limit().orElseThrow().onTime()).contains(false);
    assertThat(c.assessment().concluded()).isTrue();
  }

  @Test
  void a_review_ends_when_the_one_that_it_starts_is_opened_unless_that_was_a_mistake() {
    CaseDriver c = gathered(SOUND);
    c.does(c.decides("decide", "start", Map.of()));
    assertThat(c.refused(c.done("open"))).contains("is completed by opening the review");
    assertThat(c.review().ended()).isEmpty();

    c.on("2026-03-04").does(OPENING);
    assertThat(c.review().ended()).isPresent();
    assertThat(summaries(c))
        .extracting(ReviewSummary::countsAsReferral)
        .containsExactly(true, false);

    c.does(
        new ReviewEvent.ReviewEndedEarly(
            "review-2", Optional.empty(), Map.of("reason", CaseDriver.text("Wrong case."))));
    assertThat(c.step("open").state()).isEqualTo(State.OPEN);
    assertThat(summaries(c)[0].route().handedOver()).isEmpty();
  }

  @Test
  void a_review_that_is_already_open_completes_the_task_and_remains_a_referral() {
    CaseDriver c = gathered(SOUND).does(OPENING).on("2026-03-04");
    c.does(c.decides("decide", "start", Map.of()));

    assertThat(c.review().ended().orElseThrow().when().day()).isEqualTo("2026-03-04");
    assertThat(summaries(c))
        .extracting(ReviewSummary::countsAsReferral)
        .containsExactly(true, true);
  }

  @Test
  void an_outcome_cannot_start_a_review_that_is_not_for_the_case() {
    CaseDriver c =
        gathered(
            "facts: { died: { name: They died, takes: yes or no, personal: no } }\n"
                + SOUND.replace("name: Thematic\n", "name: Thematic\n    for: { fact: died }\n"));
    c.does(new ReviewEvent.FactsRecorded(Map.of("died", CaseDriver.no())));

    assertThat(c.refused(c.decides("decide", "start", Map.of())))
        .contains("starts “Thematic”, which is not for this case");
  }

  /** The second review is only for deaths, and starts after one outcome of a second decision. */
  private static CaseDriver withLaterDecision(String otherOutcome) {
    String later =
        "confirm: { decision: Confirmed, who: manager, after: [{ decide: start }], rule: NS-G-01,"
            + " options: { go: Open it, other: %s }, if they disagree: not set }\n      open: {"
                .formatted(otherOutcome);
    CaseDriver c =
        gathered(
            "facts: { died: { name: They died, takes: yes or no, personal: no } }\n"
                + SOUND
                    .replace("name: Thematic\n", "name: Thematic\n    for: { fact: died }\n")
                    .replace("{ decide: start }", "{ confirm: go }")
                    .replace("open: {", later));
    return c.does(new ReviewEvent.FactsRecorded(Map.of("died", CaseDriver.no())));
  }

  @Test
  void an_outcome_is_allowed_if_a_later_decision_can_avoid_the_review_that_is_not_for_the_case() {
    CaseDriver c = withLaterDecision("Leave it");
    c.does(c.decides("decide", "start", Map.of()));

    assertThat(c.refused(c.decides("confirm", "go", Map.of())))
        .contains("starts “Thematic”, which is not for this case");
    c.does(c.decides("confirm", "other", Map.of()));
    assertThat(c.step("open").state()).isEqualTo(State.NOT_ASKED);
  }

  @Test
  void a_later_decision_that_can_only_go_back_does_not_avoid_that_review() {
    CaseDriver c = withLaterDecision("{ name: Think again, reopens: gather }");

    assertThat(c.refused(c.decides("decide", "start", Map.of())))
        .contains("starts “Thematic”, which is not for this case");
  }

  @Test
  void two_reviews_cannot_start_each_other() {
    assertThat(
            read(SOUND.replace("Written up,", "Written up, done by opening: appraisal,"))
                .frameworkErrors())
        .filteredOn(error -> error.kind() == FrameworkError.Kind.CANNOT_START)
        .extracting(FrameworkError::message)
        .contains("“Appraisal” cannot start “Thematic”, because that leads back to it.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"counts as: learning-review", "counts as: learning-review, closes: yes"})
  void a_review_with_no_work_after_it_is_a_gap_that_keeps_the_case_open(String option) {
    String policy = POLICY.formatted(option);
    assertThat(read(SOUND).warnings()).isEmpty();
    assertThat(read(policy).warnings())
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.GAP);

    CaseDriver c = gathered(policy);
    c.does(c.decides("decide", "theme", Map.of()));
    assertThat(c.assessment().concluded()).isFalse();
    assertThat(summaries(c)[0].ended()).isEmpty();

    assertThat(c.does(OPENING).review().ended()).isPresent();
  }

  @Test
  void work_that_waits_for_a_step_of_another_outcome_leaves_a_gap() {
    String policy = POLICY.formatted("counts as: learning-review");
    String report =
        "      report: { duty: Reported, who: manager, after: [%s], rule: NS-G-01 }\n      open:";

    assertThat(
            read(policy.replace("      open:", report.formatted("{ decide: theme }"))).warnings())
        .isEmpty();
    assertThat(read(policy.replace("      open:", report.formatted("open"))).warnings())
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.GAP);
  }

  @Test
  void a_recommendation_that_no_decision_follows_is_a_gap() {
    String policy =
        SOUND
            .replace("decision: What next", "decision: What next\n        recommends: yes")
            .replace("duty: Review opened", "decision: Confirm, options: { ok: Agreed }")
            .replace("done by opening: thematic", "if they disagree: not set");
    assertThat(read(policy).warnings())
        .extracting(FrameworkError::message)
        .contains(
            "In “Appraisal”, the outcome “No review” of “What next” is only a recommendation, but no decision follows it.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "start"})
  void ending_or_handing_on_does_not_complete_a_review_that_was_never_held(String option) {
    String tell = "tell: { duty: Told, who: manager, after: [{ decide: none }], rule: NS-G-01 }";
    CaseDriver c = gathered(SOUND.replace("      open:", "      " + tell + "\n      open:"));
    c.does(c.decides("decide", option, Map.of()));
    c.does(option.equals("none") ? c.done("tell") : OPENING);

    assertThat(ReviewProgress.withoutClockOrPhase(c.review()).stages())
        .filteredOn(stage -> stage.name().equals("Review"))
        .extracting(ReviewStage::state)
        .isEqualTo(option.equals("none") ? List.of(ReviewStage.State.NOT_NEEDED) : List.of());
  }

  @Test
  void a_case_duty_is_due_only_if_its_condition_is_asked_about_or_met() {
    String policy =
        SOUND
            + """
        facts: { died: { name: They died, takes: yes or no, personal: no } }
        case duties:
          notify: { duty: Notified, who: manager, when: { fact: died }, rule: NS-G-02, within: 2 days, of: referral }
        """;
    CaseDriver asked = gathered(policy.replace("referral: {", "referral: { facts: [died],"));
    CaseDriver unasked = gathered(policy);

    assertThat(asked.assessment().open()).extracting(StepDeadline::step).contains("notify");
    assertThat(unasked.assessment().open())
        .extracting(StepDeadline::step)
        .containsExactly("decide");
    unasked.does(new ReviewEvent.FactsRecorded(Map.of("died", CaseDriver.yes())));
    assertThat(unasked.assessment().open()).extracting(StepDeadline::step).contains("notify");
  }

  @ParameterizedTest
  @ValueSource(strings = {"decide", "approve"})
  void a_decision_that_is_sent_back_starts_no_clock(String anchor) {
    String steps =
        """
          approve: { endorsement: Approved, on: decide, who: chair, rule: NS-G-01, within: 1 week, of: decide, silence means: waits, outcomes: { ok: { name: Agreed, then: goes on }, back: { name: Sent back, then: goes back } } }
          tell: { duty: Told, who: manager, after: [{ decide: none }, approve], rule: NS-G-01, within: 1 week, of: %s }
    """
            .formatted(anchor);
    CaseDriver c =
        gathered(
            SOUND
                .replace("      open:", steps + "      open:")
                .replace("posts: {", "posts: { chair: { name: Chair },"));
    c.does(c.decides("decide", "none", Map.of()));
    c.post("chair").by("chair").does(c.answers("approve", "back", Map.of()));

    assertThat(c.step("tell").due())
        .extracting(StepDeadline::state)
        .containsExactly(StepDeadline.State.NOT_YET_RUNNING);
    assertThat(c.step("approve").due().get(0).day()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"mandatory, true, none theme", "must meet, false, start", "excludes, true, start"})
  void an_outcome_that_goes_against_a_criterion_is_flagged(
      String strength, boolean died, String flagged) {
    String[] options = flagged.split(" ", -1);
    String test =
        "    tests: { death: { name: A death, rule: NS-G-01, strength: %s, fact: died } }\n"
            .formatted(strength);
    CaseDriver c =
        gathered(
            "facts: { died: { name: Died, takes: yes or no }, safe: { name: Safe, takes: yes or no } }\n"
                + SOUND
                    .replace("name: Appraisal\n", "name: Appraisal\n" + test)
                    .replace("name: No review,", "name: No review, when: { fact: safe },"));
    c.does(
        new ReviewEvent.FactsRecorded(
            Map.of("died", new Value.YesNo(died), "safe", CaseDriver.yes())));

    assertThat(c.review().offers())
        .flatMap(Offer::options)
        .filteredOn(choice -> choice.note().isPresent())
        .extracting(Offer.Choice::id)
        .containsExactly(options);
    c.does(c.decides("decide", options[options.length - 1], Map.of()));
    assertThat(c.journal().get(c.journal().size() - 1).verdict().marks())
        .singleElement()
        .asString()
        .contains("goes against the policy", "the criterion “A death”");
  }

  @ParameterizedTest
  @CsvSource({
    "theme, true, true",
    "theme, false, false",
    "start, true, false",
    "defer, true, false",
    "defer, , false"
  })
  void the_answers_given_with_a_decision_say_whether_it_is_flagged(
      String option, @Nullable Boolean died, boolean flagged) {
    String test =
        "    tests: { death: { name: A death, rule: NS-G-01, strength: mandatory, fact: died } }\n";
    String asks = "decision: What next\n        asks: { died: { rule: NS-G-01 } }";
    CaseDriver c =
        gathered(
            "facts: { died: { name: Died, takes: yes or no } }\n"
                + SOUND
                    .replace("name: Appraisal\n", "name: Appraisal\n" + test)
                    .replace("decision: What next", asks));
    c.does(new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(!flagged))));
    assertThat(c.review().offers())
        .flatMap(Offer::options)
        .filteredOn(choice -> choice.note().orElse("").contains("“A death” is met"))
        .extracting(Offer.Choice::id)
        .containsExactly("none", "theme");

    c.does(
        c.decides(
            "decide", option, died == null ? Map.of() : Map.of("died", new Value.YesNo(died))));

    assertThat(c.journal().get(c.journal().size() - 1).verdict().marks()).hasSize(flagged ? 1 : 0);
  }

  @Test
  void a_task_after_a_skipped_step_waits_from_the_step_before_that() {
    String steps =
        """
          coroner: { duty: Coroner told, who: manager, after: [decide], when: { fact: died }, rule: NS-G-01 }
          tell: { duty: Told, who: manager, after: [coroner], rule: NS-G-01 }
    """;
    CaseDriver c =
        gathered(
            "facts: { died: { name: Died, takes: yes or no } }\n"
                + SOUND.replace("      open:", steps + "      open:"));
    c.does(new ReviewEvent.FactsRecorded(Map.of("died", CaseDriver.no())));
    c.on("2026-03-09").does(c.decides("decide", "none", Map.of()));

    assertThat(c.review().waitingSince(c.step("tell").step(), "")).isEqualTo("2026-03-09");
  }

  private static ReviewSummary[] summaries(CaseDriver c) {
    return new CaseSummariser(c.caseFile(), c.assessment())
        .summarise("case")
        .reviews()
        .toArray(ReviewSummary[]::new);
  }
}
