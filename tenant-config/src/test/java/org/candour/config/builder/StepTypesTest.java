package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.PolicyFixtures;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.pathway.StepType;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.WaitingReasons;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A review that is built from blank, with the types of step and the outcomes page. */
class StepTypesTest {
  private static final String STEPS = "reviews.local.steps";
  private static final String DECISION = "decide-whether-to-hold-a-review";
  private static final String OUTCOMES = STEPS + "." + DECISION + ".options";
  private static final String GROUP = "who: safeguarding-partners";

  private final Author author = Author.ofTemplate().withBlankReview("Local");

  private String add(StepType type, String follows, String... fields) {
    return author.save(
        STEPS,
        Stream.concat(Stream.of("type: " + type, "follows: " + follows), Stream.of(fields))
            .toArray(String[]::new));
  }

  private ReviewType review() {
    return author.framework().pathway("local").orElseThrow();
  }

  @Test
  void a_decision_runs_beside_its_returns_whichever_is_added_first() {
    String first = add(StepType.ASK_AGENCIES, "");
    add(StepType.DECISION, first, GROUP);
    String second = add(StepType.ASK_AGENCIES, "", "name: Ask again", "precedes: " + DECISION);

    assertThat(review().step(DECISION).orElseThrow().guard().after()).isEmpty();
    assertThat(author.value(STEPS + "." + first + ".needed until"))
        .as("as its author chose")
        .isEmpty();
    assertThat(author.value(STEPS + "." + second + ".needed until")).isEqualTo(DECISION);
  }

  @Test
  void each_step_of_an_action_plan_has_a_rule_that_names_it() {
    add(StepType.ACTION_PLAN, "");

    assertThat(review().steps())
        .hasSize(3)
        .allSatisfy(step -> assertThat(step.rule().text()).contains(step.taskName()));
  }

  @Test
  void an_approval_covers_every_outcome_wherever_it_is_placed() {
    add(StepType.DECISION, "", GROUP);
    String report = add(StepType.ATTACH, DECISION + "=go-ahead");
    String share = add(StepType.TASK, report, "name: Share it");
    String tell = add(StepType.NOTIFY, DECISION + "=stop");
    String draft = author.policy().yaml();

    for (String above : List.of(DECISION + "=go-ahead", report)) {
      author.withText(draft);
      String below = above.equals(report) ? share : report;
      String approval = add(StepType.APPROVAL, above, GROUP, "precedes: " + below);

      assertThat(stepsAfter("go-ahead")).containsExactlyInAnyOrder(approval, report, share);
      assertThat(stepsAfter("stop")).containsExactlyInAnyOrder(approval, tell);
      assertThat(review().from(approval)).contains(report, share, tell);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"covers: every", "after: " + DECISION})
  void widening_or_narrowing_an_approval_leaves_other_steps_under_their_outcomes(String widen) {
    add(StepType.DECISION, "", GROUP);
    String approval = add(StepType.APPROVAL, DECISION + "=go-ahead", GROUP, "covers: only");
    String report = add(StepType.ATTACH, approval);
    String tell = add(StepType.NOTIFY, DECISION + "=stop");
    assertThat(stepsAfter("stop")).containsExactly(tell);

    author.save(STEPS + "." + approval, widen);

    assertThat(stepsAfter("go-ahead")).containsExactlyInAnyOrder(approval, report);
    assertThat(stepsAfter("stop")).containsExactlyInAnyOrder(approval, tell);
    assertThat(review().from(approval)).contains(report, tell);

    String file = add(StepType.TASK, approval, "name: File it");
    author.save(STEPS + "." + approval, "after: " + DECISION + "=go-ahead");

    assertThat(stepsAfter("stop")).containsExactlyInAnyOrder(tell, file);
  }

  private List<String> stepsAfter(String outcome) {
    ReviewType review = review();
    Step decision = review.step(DECISION).orElseThrow();
    return review.steps().stream()
        .filter(step -> !step.equals(decision))
        .filter(step -> StepGraph.follows(review, step, decision, outcome))
        .map(Step::id)
        .toList();
  }

  @Test
  void a_step_under_one_outcome_holds_up_nothing_under_another() {
    String report = add(StepType.ATTACH, "");
    add(StepType.DECISION, report, GROUP);
    String signOff = add(StepType.SIGN_OFF, DECISION + "=go-ahead");
    String publish = add(StepType.PUBLISH, signOff + "=signed-off");
    String other = add(StepType.SIGN_OFF, DECISION + "=stop", "name: File it");
    String approval = add(StepType.APPROVAL, DECISION + "=stop", GROUP, "covers: only");

    assertThat(review().from(approval)).contains(other).doesNotContain(publish);
    assertThat(
            author.errors(
                STEPS + "." + signOff + ".options",
                "new-option.1.name: Rejected",
                "new-option.1.next: end"))
        .singleElement()
        .asString()
        .contains("would still sign off the document");
  }

  @Test
  void a_step_above_an_audits_first_task_runs_beside_it() {
    Author audits = new Author("templates/children");
    String steps = "reviews.decision-audit.steps";
    audits.save(steps, "name: Choose the cases", "precedes: audit-submitted");

    assertThat(audits.value(steps + ".audit-submitted.after")).isEmpty();
  }

  @Test
  void a_national_sign_off_that_waits_for_a_local_step_cites_the_local_rule() {
    String id =
        author.save(
            Author.STEPS, "name: Check", "follows: draft-report", "precedes: report-sign-off");
    Step signOff = author.review().step("report-sign-off").orElseThrow();
    Step check = author.review().step(id).orElseThrow();
    StepStatus open = StepStatus.withoutDetails(check, StepStatus.State.OPEN, List.of());

    assertThat(author.review().precedes(id, signOff.id())).isTrue();
    assertThat(WaitingReasons.prerequisiteMissing(signOff, List.of(open)).rule())
        .contains(check.rule().at(signOff.rule().level()));
  }

  @Test
  void a_suggested_name_keeps_the_capitals_of_a_title() {
    String report = add(StepType.ATTACH, "", "document-name: SAR report");
    String signOff = add(StepType.SIGN_OFF, report, GROUP);

    assertThat(review().step(signOff).orElseThrow().name()).isEqualTo("Sign off the SAR report");
  }

  @Test
  void each_outcome_takes_or_leaves_the_steps_below() {
    String work = add(StepType.TASK, "", "name: Do the work");
    add(StepType.DECISION, "", GROUP, "precedes: " + work);
    String after = STEPS + "." + work + ".after";
    assertThat(author.value(after)).isEqualTo("[{" + DECISION + "=[go-ahead]}]");
    assertThat(
            author.errors(
                OUTCOMES, "option.go-ahead.next: end", "option.go-ahead.end: other-action"))
        .singleElement()
        .asString()
        .contains("“Do the work” follows only this outcome");

    author.save(OUTCOMES, "option.stop.next: start", "option.stop.start: rapid-review");
    assertThat(
            author.errors(
                Author.STEPS + ".decision.options",
                "new-option.1.name: Local",
                "new-option.1.next: start",
                "new-option.1.start: local"))
        .first()
        .asString()
        .contains("leads back to it");

    author.save(OUTCOMES, "option.stop.next: go-on", "option.stop.go-on: learning-review");
    assertThat(author.value(after)).contains("go-ahead, stop");
    assertThat(review().steps()).hasSize(2);

    author.save(OUTCOMES, "option.stop.next: back");
    assertThat(author.value(OUTCOMES + ".stop"))
        .isEqualTo("{name=No review, reopens=[" + DECISION + "]}");
    assertThat(author.value(after)).doesNotContain("stop");
  }

  @Test
  void an_outcome_can_start_another_review_already_decided_but_not_skip_a_rapid_review() {
    author.withText(PolicyFixtures.template("children-and-adults").text()).withBlankReview("Local");
    add(StepType.DECISION, "", GROUP);
    assertThat(
            author.errors(
                OUTCOMES,
                "option.stop.next: start",
                "option.stop.start: rapid-review=local-review"))
        .isNotEmpty();

    author.save(
        OUTCOMES, "option.stop.next: start", "option.stop.start: adult-review=adult-review");
    assertThat(review().steps())
        .flatMap(step -> step.decidedAs().stream().toList())
        .containsExactly("adult-review");

    author.save(OUTCOMES, "option.stop.start: adult-review");
    assertThat(review().steps())
        .anyMatch(step -> step.opens().isPresent())
        .noneMatch(step -> step.decidedAs().isPresent());
  }

  @Test
  void a_sign_off_whose_document_is_removed_can_take_another() {
    String terms = add(StepType.ATTACH, "", "name: Draft the terms", "document-name: Terms");
    String report = add(StepType.ATTACH, terms);
    String signOff = STEPS + "." + add(StepType.SIGN_OFF, report, GROUP);
    String attach = STEPS + "." + report;
    assertThat(author.errors(attach + ".asks", "question.report.remove: yes"))
        .singleElement()
        .asString()
        .contains("“Sign off the report” needs this document");

    author.withText(
        PolicySectionRemoval.of(StepBypass.of(author.policy(), attach).policy(), attach).text());
    BuilderForm form = BuilderForm.at(author.policy(), signOff).orElseThrow();
    assertThat(form.inputs(form.values()).get(0).inputs().get(0).hint())
        .startsWith("This document has been removed");
    author.save(signOff, "document: terms");
    assertThat(ReviewDocument.of(review()).get(0).signOffs()).hasSize(1);
  }

  @Test
  void a_steps_page_changes_only_what_each_manager_changed() {
    String step = Author.STEPS + ".imrs-asked";
    String base = author.policy().yaml();
    List<String> order = author.policy().at(Author.STEPS).keys();
    String rule = author.value(step + ".rule");
    String theirs = author.submit(step, "name: Ask for reviews").text();
    author.save(
        step,
        "guidance: Ring first.",
        "remind-before: 5, 2",
        "remind-after: 3",
        "remind-tells: independent-scrutineer",
        "rule-says: We ask in writing.");

    assertThat(author.review().step("imrs-asked").orElseThrow().rule().text())
        .isEqualTo("We ask in writing.");
    assertThat(author.framework().rules().get(rule))
        .extracting("text")
        .isNotEqualTo("We ask in writing.");
    assertThat(author.value(step + ".reminders.rungs"))
        .contains("before=2", "after=3, tells=[independent-scrutineer]");
    assertThat(author.policy().at(Author.STEPS).keys()).isEqualTo(order);
    author.withText(ThreeWayMerge.of(base, theirs, author.policy().yaml()).text());
    assertThat(author.value(step))
        .contains("Ask for reviews", "Ring first.", "requests=imrs-returned");
  }

  @Test
  void an_appeal_is_an_approval_after_the_notice_of_the_decision() {
    add(StepType.DECISION, "", GROUP);
    String tell = add(StepType.NOTIFY, DECISION + "=stop");
    String appeal =
        add(
            StepType.APPROVAL,
            tell,
            GROUP,
            "name: Hear any appeal",
            "covers: only",
            "silence: agrees",
            "within: 14",
            "within.unit: days",
            "within-of: " + tell);

    assertThat(review().precedes(tell, appeal)).isTrue();
    assertThat(author.value(STEPS + "." + appeal))
        .contains("14 days", "of=" + tell, "silence means=agrees");
    assertThat(review().mails(tell).notice()).isEmpty();
  }
}
