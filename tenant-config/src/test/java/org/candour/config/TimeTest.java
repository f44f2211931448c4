package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Months;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.Recurrence;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What a framework can say about time")
class TimeTest {
  private static final String NOTIFIED =
      "within: 5 working days\n        of: aware\n        closed office days count: yes\n";
  private static final String BEGUN = "rule: NS-G-01, within: 2 weeks, of: meet }";

  private static SmallFramework notified(String limit) {
    return SmallFramework.with(NOTIFIED, limit + "\n");
  }

  private static SmallFramework begun(String limit) {
    return SmallFramework.with(BEGUN, "rule: NS-G-01, " + limit + " }");
  }

  private static List<TimeLimit> limits(SmallFramework small, String step) {
    assertEquals(List.of(), small.errors().stream().map(FrameworkError::describe).toList());
    return small
        .read()
        .framework()
        .orElseThrow()
        .reviews()
        .get("appraisal")
        .step(step)
        .orElseThrow()
        .limits();
  }

  private static TimeLimitShape shape(SmallFramework small, String step) {
    return limits(small, step).get(0).shape();
  }

  @Nested
  class An_amount {
    private String due(String amount, String from) {
      TimeLimitShape.Within within =
          (TimeLimitShape.Within)
              shape(notified("within: " + amount + "\n        of: aware"), "notify");
      return within
          .limit()
          .from(new OnDate(LocalDate.parse(from)), BankHolidays.of("england-and-wales"))
          .displayText();
    }

    @Test
    void may_be_five_and_a_half_months() {
      assertEquals(
          "15 February 2027: 5 and a half months after 31 August 2026",
          due("5.5 months", "2026-08-31"));
    }
  }

  @Nested
  class A_limit_before_another_event {

    @Test
    void may_be_a_bodys_next_meeting_and_one_of_several_clocks() {
      TimeLimitShape.Earliest earliest =
          (TimeLimitShape.Earliest)
              shape(
                  notified(
                      "earliest of: [{ within: 3 weeks, of: aware }, { at least: 5 working days,"
                          + " before: next meeting of case-panel }, { by: next meeting of"
                          + " case-panel after aware }]"),
                  "notify");

      assertEquals(
          List.of("3 weeks", "5 working days before", "0 days"),
          earliest.of().stream().map(w -> w.limit().displayText()).toList());
      assertEquals(
          "the first meeting of the Case Panel after the referral was received",
          earliest.of().get(1).anchor().name());
    }
  }

  @Nested
  class What_it_is_counted_from {

    @Test
    void is_the_first_or_the_last_of_several_events() {
      TimeLimitShape.Within first =
          (TimeLimitShape.Within)
              shape(begun("within: 1 week, of: { first of: [aware, referral] }"), "begin");
      assertTrue(first.anchor() instanceof DeadlineAnchor.FirstOf);
      TimeLimitShape.Within last =
          (TimeLimitShape.Within)
              shape(begun("within: 1 week, of: { last of: [meet, agree] }"), "begin");
      assertTrue(last.anchor() instanceof DeadlineAnchor.LastOf);
    }
  }

  @Nested
  class A_recurrence {
    @Test
    void repeats_from_an_event_until_a_step() {
      assertEquals(
          new TimeLimitShape.Again(
              new Recurrence(new Months(3, false), false),
              new DeadlineAnchor.Referral("the referral was received"),
              Optional.of("begin")),
          shape(
              notified("every: quarter\n        of: referral\n        until: begin")
                  .without("after: [notify]"),
              "notify"));
    }

    @Test
    void may_be_counted_from_the_last_time() {
      TimeLimitShape.Again again =
          (TimeLimitShape.Again)
              shape(begun("every: 18 months, of: meet, from the last time: yes"), "begin");
      assertEquals("every 18 months from when it was last done", again.recurrence().displayText());
    }

    @Test
    void without_end_has_nothing_after_it() {
      SmallFramework endless = notified("every: month\n        of: referral");

      assertTrue(endless.errors().stream().allMatch(d -> d.kind() == Kind.UNREACHABLE));
      assertEquals(
          "“Ministry told” repeats indefinitely", endless.errors().get(0).arguments().get(1));
    }

    @Test
    void does_not_end_with_what_waits_for_its_end() {
      SmallFramework circle = notified("every: month\n        of: referral\n        until: meet");

      assertTrue(circle.errors().stream().anyMatch(d -> d.kind() == Kind.UNREACHABLE));
    }

    @Test
    void cannot_be_for_each_agency() {
      SmallFramework small =
          begun("every: month, of: meet").and("who: manager", "who: each involved agency");
      assertEquals(Kind.NOT_TOGETHER, small.onlyErrorKind());
    }
  }

  @Nested
  class A_target_beside_a_limit {
    @Test
    void is_a_separate_target_listed_after_all_limits() {
      List<TimeLimit> limits = limits(begun("target: 6 weeks, within: 8 weeks, of: meet"), "begin");

      assertEquals(List.of(false, true), limits.stream().map(TimeLimit::target).toList());
      assertEquals(
          List.of("8 weeks", "6 weeks"),
          limits.stream()
              .map(l -> ((TimeLimitShape.Within) l.shape()).limit().displayText())
              .toList());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          within: 1 week, not before: 1 week, of: meet | UNKNOWN_KEY
          within: 24 hours leaving out August, of: meet | BAD_VALUE
          within: 8 weeks leaving out Augst, of: meet | BAD_VALUE
          within: 24 hours, by time: noon, of: meet | NOT_TOGETHER
          within: 2 weeks, by time: 5pm, of: meet | BAD_VALUE
          within: 1 week, of: next meeting of panel | DANGLING
          within: 1 week, of: { first of: [begin, referral] } | ANCHOR_NEVER_GIVES
          within: 1 week, of: { first of: [harmed, referral] } | ANCHOR_NEVER_GIVES
          within: 1 week, of: { first of: [] } | NO_PARTS
          at least: 1 week, before: notify | ANCHOR_NEVER_GIVES
          at least: 1 week, before: begin | ANCHOR_NEVER_GIVES
          at least: 24 hours, before: agree | BAD_VALUE
          at least: 1 week, before: begn | DANGLING
          at least: 1 week | MISSING
          not between: 20 December and 32 January | NO_SUCH_DAY
          not between: 30 February and 2 March | NO_SUCH_DAY
          not between: 30 February 2026 and 7 May 2026 | NO_SUCH_DAY
          not between: 7 May 2026 and 27 March 2026 | EMPTY_WINDOW
          not between: Christmas | BAD_VALUE
          not within: 5 hours, of: aware | BAD_VALUE
          not on: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday] | NOT_TOGETHER
          not on: [Fryday] | NOT_ONE_OF
          every: 24 hours, of: meet | BAD_VALUE
          every: 1.5 months, of: meet | BAD_VALUE
          every: month, of: meet, until: begin | NOT_TOGETHER
          target: 8 weeks, within: 6 weeks, of: meet | TARGET_TOO_LATE
          target: 1 week, within: 2 weeks, of: begin | ANCHOR_NEVER_GIVES
          target: 1 week, between: 1 week and 2 weeks, of: meet | NOT_TOGETHER
          set by case: The panel says., extension: [{ by: director, rule: NS-G-01, up to: 2 weeks }] | NOT_TOGETHER
          """)
  void an_invalid_limit_is_one_error(String limit, Kind kind) {
    assertEquals(kind, begun(limit).onlyErrorKind());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{ by: case-panel, rule: NS-G-01, up to: 3 weeks }, { by: director, rule: NS-G-01, up to: 2 weeks }] | NEVER_NEEDED
          [{ by: case-panel, rule: NS-G-01 }, { by: director, rule: NS-G-01, up to: 2 weeks }] | NEVER_NEEDED
          [{ rule: NS-G-01, up to: 2 weeks }] | MISSING
          [] | NO_PARTS
          """)
  void each_tier_of_an_extension_names_who_grants_it_and_allows_more(String tiers, Kind kind) {
    assertEquals(kind, begun("within: 2 weeks, of: meet, extension: " + tiers).onlyErrorKind());
  }
}
