package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.framework.Framework;
import org.candour.engine.ScheduleEngine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can say about the agenda of a body")
class AgendaTest {
  private static final String CYCLE =
      """
          agenda:
            training: { name: Training, rule: NS-A-01 }
            plan: { name: The year's plan, rule: NS-A-01, in: March, public: yes }
            progress: { name: Progress, rule: NS-A-01, in: [July, November], public: yes }
            reviews: { name: Homicide reviews, rule: NS-A-01, public: no, because: They are about named people. }
      """;

  private static SmallFramework panel(String more) {
    return SmallFramework.with(
        "    decides by: not set\n", "    decides by: not set\n" + more.indent(-2));
  }

  private static Framework framework() {
    SmallFramework small = panel(CYCLE.indent(2));
    assertEquals(List.of(), small.errors().stream().map(FrameworkError::describe).toList());
    return small.read().framework().orElseThrow();
  }

  private static List<String> on(String day) {
    return ScheduleEngine.agenda(framework(), "case-panel", LocalDate.parse(day)).stream()
        .map(AgendaItem::displayText)
        .toList();
  }

  @Nested
  class The_agenda_of_a_day {
    @Test
    void has_the_standing_items_and_those_of_its_month_in_order() {
      assertEquals(
          List.of(
              "Training",
              "Progress (in public)",
              "Homicide reviews (exempt: They are about named people.)"),
          on("2026-11-10"));
      assertEquals(
          List.of(
              "Training",
              "The year's plan (in public)",
              "Homicide reviews (exempt: They are about named people.)"),
          on("2027-03-09"));
    }

    @Test
    void is_empty_where_the_framework_says_nothing() {
      Framework silent =
          SmallFramework.with("Northshire", "Northshire").read().framework().orElseThrow();
      assertEquals(
          List.of(), ScheduleEngine.agenda(silent, "case-panel", LocalDate.parse("2026-11-10")));
      assertEquals(
          List.of(), ScheduleEngine.agenda(silent, "nobody", LocalDate.parse("2026-11-10")));
    }
  }

  @Nested
  class Is_invalid {
    @Test
    void when_an_item_is_kept_from_the_public_without_a_reason() {
      List<FrameworkError> all =
          panel("      agenda: { a: { name: A, rule: NS-A-01, public: no } }\n").errors();
      assertEquals(List.of(Kind.MISSING), all.stream().map(FrameworkError::kind).toList());
    }

    @Test
    void when_it_lists_cases_after_an_unknown_step() {
      String review = framework().reviews().keySet().iterator().next();
      List<FrameworkError> all =
          panel(
                  "      agenda: { a: { name: A, rule: NS-A-01, lists: { review: "
                      + review
                      + ", step: nowhere } } }\n")
              .errors();
      assertEquals(List.of(Kind.DANGLING), all.stream().map(FrameworkError::kind).toList());
    }

    @Test
    void but_only_a_warning_when_it_is_for_a_month_in_which_the_body_does_not_meet() {
      SmallFramework small =
          panel(
              """
                    meetings: { rule: NS-A-01, in: [March, July] }
                    agenda: { a: { name: A, rule: NS-A-01, in: [May] } }
              """);
      assertEquals(List.of(), small.errors());
      assertEquals(
          List.of("“A” is only on the agenda in May, but “Case Panel” meets in other months."),
          small.read().warnings().stream()
              .filter(d -> d.kind() == Kind.NEVER_TABLED)
              .map(FrameworkError::message)
              .toList());
    }
  }
}
