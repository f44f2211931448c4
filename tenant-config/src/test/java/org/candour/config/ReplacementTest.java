package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.candour.config.error.FrameworkError;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A question or duty that the record, the report or guidance has replaced")
class ReplacementTest {
  private static final String BEGIN =
      "begin: { duty: Review begun, who: manager, after: [{ meet: review }], rule: NS-G-01, within: 2 weeks, of: meet }";
  private static final String REFERRED = "given: [{ at: 2026-06-01 09:00, refer: appraisal }";
  private static final String NOTIFIED = REFERRED + ", { at: 2026-06-01 10:00, do: notify }";
  private static final String LAST =
      "last: { duty: Papers sent, who: manager, after: [tick], rule: NS-A-01 }";

  private static SmallFramework withSteps(String... steps) {
    return SmallFramework.with(BEGIN, BEGIN + "\n      " + String.join("\n      ", steps));
  }

  private static String tick(String keys) {
    return "tick: { duty: Returns collated, who: manager, rule: NS-G-01, " + keys + " }";
  }

  @Test
  void is_not_on_the_form_or_required_but_an_answer_is_still_checked() {
    SmallFramework small =
        withSteps(
            tick(
                "guidance: [Take minutes.], asks: { minuted: { name: Minuted, takes: yes or no, must be: yes, rule: NS-A-01, replaced by: the record } }"));

    Step step =
        small
            .read()
            .framework()
            .orElseThrow()
            .pathway("appraisal")
            .orElseThrow()
            .step("tick")
            .orElseThrow();
    assertThat(step.askedQuestions()).isEmpty();
    assertThat(step.labels().guidance()).containsExactly("Take minutes.");
    small.assertExamplePasses(
        REFERRED + "]", "when: { do: tick, without: [minuted] }", "then: { steps: { tick: met } }");
    small.assertExamplePasses(
        REFERRED + "]",
        "when: { do: tick, answers: { minuted: yes } }",
        "then: { steps: { tick: met } }");
    small.assertExamplePasses(
        REFERRED + "]",
        "when: { do: tick, answers: { minuted: no } }",
        "then: { refused: [NS-A-01] }");
  }

  @Test
  void the_same_as_a_case_duty_needs_that_duty_to_exist() {
    assertThat(withSteps(tick("same as: notify")).read().frameworkErrors())
        .extracting(FrameworkError::kind)
        .contains(FrameworkError.Kind.DANGLING);
  }

  @Test
  void the_same_as_a_case_duty_cannot_be_waited_for() {
    String text =
        new String(BundledFrameworks.text(new PartnershipId("mk-together")), StandardCharsets.UTF_8)
            .replace(
                "after: [partnership-considers, report-to-national-panel]",
                "after: [national-panel-notice, report-to-national-panel]");

    assertThat(PolicyFixtures.read(text).frameworkErrors())
        .extracting(FrameworkError::kind)
        .contains(FrameworkError.Kind.NOT_TOGETHER);
  }

  @Test
  void passes_its_prerequisites_on_and_can_still_be_recorded() {
    SmallFramework small = withSteps(tick("after: [notify], replaced by: guidance"), LAST);

    small.assertExamplePasses(REFERRED + "]", "then: { steps: { tick: not asked, last: waits } }");
    small.assertExamplePasses(NOTIFIED + "]", "then: { steps: { tick: not asked, last: open } }");
    small.assertExamplePasses(
        NOTIFIED + "]", "when: { do: tick }", "then: { steps: { tick: met, last: open } }");
  }

  @Test
  void done_with_another_step_keeps_its_deadline_and_holds_nothing_up() {
    SmallFramework small =
        withSteps(
            "tick: { duty: Returns collated, who: manager, rule: NS-C-01, done with: notify, within: 2 days, of: referral }",
            LAST);

    small.assertExamplePasses(
        REFERRED + "]",
        "then: { steps: { tick: open, last: open }, due: { NS-C-01: 2026-06-03 } }");
    small.assertExamplePasses(NOTIFIED + "]", "then: { steps: { tick: met } }");
    small.assertExamplePasses(
        NOTIFIED + "]", "when: { do: tick }", "then: { steps: { tick: met } }");
  }

  @Test
  void done_with_a_step_that_is_not_needed_is_not_needed_either() {
    withSteps(
            tick("done with: visit"),
            "visit: { duty: Visit made, who: manager, rule: NS-A-01, when: { fact: place, is: away } }")
        .assertExamplePasses(REFERRED + "]", "then: { steps: { tick: not asked } }");
  }

  @Test
  void done_with_a_step_that_follows_it_does_not_wait_for_itself() {
    SmallFramework small = withSteps(tick("after: [notify], done with: last"), LAST);

    small.assertExamplePasses(REFERRED + "]", "then: { steps: { tick: waits, last: waits } }");
    small.assertExamplePasses(
        NOTIFIED + "]", "when: { do: last }", "then: { steps: { tick: met, last: met } }");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "replaced by: guidance, within: 2 days, of: referral|a time limit",
        "replaced by: guidance, for each: practitioner|fills a list",
        "replaced by: guidance, done with: notify|done with",
        "done with: notify, done by referral: yes|other work completes",
        "done with: notify, asks: { why-so: { name: Why, takes: text, rule: NS-A-01 } }|needs an answer",
        "done with: tick|no one is asked to do",
        "asks: { why-so: { name: Why, takes: text, rule: NS-A-01, replaced by: the report } }|no required section"
      })
  void never_drops_a_requirement_silently(String keys, String message) {
    assertThat(withSteps(tick(keys)).errors())
        .map(FrameworkError::describe)
        .anyMatch(error -> error.contains(message));
  }
}
