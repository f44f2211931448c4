package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyMarkdownRenderer;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can say of reminders and notices")
class RemindersTest {
  private static final String SAID =
      "reminders: { rule: NS-G-01, rungs: [{ working days before: 5 }, { working days after: 3,"
          + " tells: [director, chair of case-panel], of the agency that owes it: yes }] }\n";

  private static SmallFramework withReminders(String reminders) {
    return new SmallFramework(
        SmallFramework.SOUND
            .replace("reviews:\n", reminders + "reviews:\n")
            .replace("chair: not set", "chair: { rule: NS-A-01, post: director }"));
  }

  private static Framework read(SmallFramework text) {
    assertEquals(List.of(), text.errors().stream().map(FrameworkError::describe).toList());
    return text.read().framework().orElseThrow();
  }

  @Test
  void where_it_says_nothing_they_come_two_days_before_and_one_after() {
    assertEquals(ReminderSchedule.defaults(), read(withReminders("")).reminders());
  }

  @Test
  void they_are_described_in_plain_english() {
    String text = PolicyMarkdownRenderer.of(PlainPolicy.of(read(withReminders(SAID))));
    assertTrue(text.contains("5 working days before the due date"), text);
    assertTrue(
        text.contains(
            "3 working days after the due date; then the Director and the chair of the"
                + " Case Panel, if they belong to the agency responsible, are also notified"),
        text);
  }

  @Test
  void a_step_may_have_its_own() {
    SmallFramework own =
        SmallFramework.with(
            "tells: ministry",
            "tells: ministry\n        reminders: { rule: NS-G-01, rungs: { working days before: 1 }"
                + " }");
    Framework framework = read(own);
    assertEquals(
        List.of(ReminderSchedule.Reminder.before(1)),
        framework.reviews().get("appraisal").mails("notify").reminders().orElseThrow().reminders());
    assertTrue(
        PolicyMarkdownRenderer.of(PlainPolicy.of(framework))
            .contains("1 working day before the due date"));
  }

  @Nested
  class Is_refused {
    @Test
    void without_a_rule_a_turn_or_a_number() {
      assertEquals(Kind.MISSING, kind("reminders: { rungs: { working days before: 5 } }\n"));
      assertEquals(Kind.MISSING, kind("reminders: { rule: NS-G-01 }\n"));
      assertEquals(Kind.NO_PARTS, kind("reminders: { rule: NS-G-01, rungs: [] }\n"));
      assertEquals(Kind.BAD_VALUE, kind(SAID.replace("before: 5", "before: soon")));
    }

    @Test
    void without_a_possible_recipient() {
      assertEquals(Kind.NOBODY_OWNS, kind(SAID.replace("[director,", "[ministry,")));
      assertEquals(Kind.NOBODY_OWNS, kind(SAID.replace("[director,", "[every agency,")));
      assertEquals(Kind.DANGLING, kind(SAID.replace("[director,", "[directr,")));
    }

    private static Kind kind(String reminders) {
      return withReminders(reminders).onlyErrorKind();
    }
  }

  @Test
  void the_referrer_and_the_agencies_can_be_named_by_keyword_or_in_plain_english() {
    for (String text : List.of("whoever referred", "the agency that referred")) {
      assertEquals(new Owner.WhoeverReferred(text), recipient(text));
    }
    for (String text : List.of("each involved agency", "the agencies involved")) {
      assertEquals(new Owner.EachInvolvedAgency(text), recipient(text));
    }
    assertEquals(new Owner.Outside("the family"), recipient("the family"));
  }

  private static Owner recipient(String whom) {
    Framework framework = read(SmallFramework.with("tells: ministry", "tells: " + whom));
    Step.Obligation step =
        (Step.Obligation) framework.reviews().get("appraisal").step("notify").orElseThrow();
    return step.recipients().get(0);
  }
}
