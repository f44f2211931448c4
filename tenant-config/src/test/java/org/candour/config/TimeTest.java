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

  private static Kind errorKind(SmallFramework small) {
    List<FrameworkError> all = small.errors();
    assertEquals(
        1, all.size(), () -> all.stream().map(FrameworkError::describe).toList().toString());
    return all.get(0).kind();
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

    @Test
    void may_leave_a_month_out() {
      assertEquals(
          "5 October 2026: 8 weeks after 10 July 2026, leaving out August",
          due("8 weeks leaving out August", "2026-07-10"));
    }

    @Test
    void that_skips_a_month_is_refused_for_hours_or_an_unknown_month() {
      assertEquals(
          Kind.BAD_VALUE,
          errorKind(notified("within: 24 hours leaving out August\n        of: aware")));
      assertEquals(
          Kind.BAD_VALUE,
          errorKind(notified("within: 8 weeks leaving out Augst\n        of: aware")));
    }
  }

  @Nested
  class A_limit_before_another_event {
    @Test
    void means_a_step_as_it_is_planned() {
      TimeLimitShape.Ahead ahead =
          (TimeLimitShape.Ahead)
              shape(notified("at least: 7 working days\n        before: begin"), "notify");

      assertEquals(
          new DeadlineAnchor.StepPlanned("begin", "the planned date of “Review begun”"),
          ahead.anchor());
      assertEquals("7 working days", ahead.gap().gap().displayText());
    }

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

    @Test
    void is_never_of_a_step_that_it_waits_for() {
      assertEquals(Kind.ANCHOR_NEVER_GIVES, errorKind(begun("at least: 1 week, before: notify")));
      assertEquals(Kind.ANCHOR_NEVER_GIVES, errorKind(begun("at least: 1 week, before: begin")));
    }

    @Test
    void is_not_in_hours_and_not_of_a_body_or_step_that_is_not_there() {
      assertEquals(
          Kind.BAD_VALUE, errorKind(notified("at least: 24 hours\n        before: begin")));
      assertEquals(Kind.DANGLING, errorKind(notified("at least: 1 week\n        before: begn")));
      assertEquals(Kind.DANGLING, errorKind(begun("within: 1 week, of: next meeting of panel")));
    }

    @Test
    void says_before_what() {
      assertEquals(Kind.MISSING, errorKind(notified("at least: 1 week")));
    }
  }

  @Nested
  class What_it_is_counted_from {
    @Test
    void is_a_plan_only_where_it_says_so() {
      assertEquals(
          new DeadlineAnchor.StepPlanned("meet", "the planned date of “What next”"),
          ((TimeLimitShape.Within) shape(begun("within: 1 week, of: planned meet"), "begin"))
              .anchor());
    }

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

    @Test
    void is_validated_event_by_event() {
      assertEquals(
          Kind.ANCHOR_NEVER_GIVES,
          errorKind(begun("within: 1 week, of: { first of: [begin, referral] }")));
      assertEquals(
          Kind.ANCHOR_NEVER_GIVES,
          errorKind(begun("within: 1 week, of: { first of: [harmed, referral] }")));
      assertEquals(Kind.NO_PARTS, errorKind(begun("within: 1 week, of: { first of: [] }")));
    }
  }

  @Nested
  class Blackout_days {

    @Test
    void must_be_valid_dates() {
      assertEquals(Kind.NO_SUCH_DAY, errorKind(begun("not between: 20 December and 32 January")));
      assertEquals(Kind.BAD_VALUE, errorKind(begun("not between: Christmas")));
      assertEquals(Kind.NO_SUCH_DAY, errorKind(begun("not between: 30 February and 2 March")));
      assertEquals(Kind.BAD_VALUE, errorKind(begun("not within: 5 hours, of: aware")));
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
    void cannot_be_in_hours_or_half_months() {
      assertEquals(Kind.BAD_VALUE, errorKind(begun("every: 24 hours, of: meet")));
      assertEquals(Kind.BAD_VALUE, errorKind(begun("every: 1.5 months, of: meet")));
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
    void cannot_be_a_decision_or_per_agency_and_must_end_with_another_step() {
      assertEquals(
          Kind.NOT_TOGETHER,
          errorKind(SmallFramework.with("between: 7 and 13 working days", "every: month")));
      assertEquals(Kind.NOT_TOGETHER, errorKind(begun("every: month, of: meet, until: begin")));
      assertEquals(
          Kind.NOT_TOGETHER,
          errorKind(
              new SmallFramework(
                  begun("every: month, of: meet")
                      .text()
                      .replace("who: manager", "who: each involved agency"))));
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

    @Test
    void is_not_later_than_the_limit() {
      assertEquals(
          Kind.TARGET_TOO_LATE, errorKind(begun("target: 8 weeks, within: 6 weeks, of: meet")));
    }

    @Test
    void that_counts_from_what_never_happens_is_one_error() {
      assertEquals(
          Kind.ANCHOR_NEVER_GIVES, errorKind(begun("target: 1 week, within: 2 weeks, of: begin")));
    }

    @Test
    void is_yes_or_no_where_there_is_no_single_amount() {
      assertEquals(
          Kind.NOT_TOGETHER,
          errorKind(begun("target: 1 week, between: 1 week and 2 weeks, of: meet")));
    }
  }

  @Nested
  class An_extension {
    private static final String LIMIT = "within: 2 weeks, of: meet, extension: ";

    @Test
    void has_tiers_that_each_allow_more_time() {
      assertEquals(
          Kind.NEVER_NEEDED,
          errorKind(
              begun(
                  LIMIT
                      + "[{ by: case-panel, rule: NS-G-01, up to: 3 weeks }, { by: director, rule:"
                      + " NS-G-01, up to: 2 weeks }]")));
      assertEquals(
          Kind.NEVER_NEEDED,
          errorKind(
              begun(
                  LIMIT
                      + "[{ by: case-panel, rule: NS-G-01 }, { by: director, rule: NS-G-01, up to:"
                      + " 2 weeks }]")));
    }

    @Test
    void of_a_day_set_case_by_case_has_no_maximum() {
      assertEquals(
          Kind.NOT_TOGETHER,
          errorKind(
              begun(
                  "set by case: The panel says., extension: [{ by: director, rule: NS-G-01, up to:"
                      + " 2 weeks }]")));
    }

    @Test
    void must_name_who_grants_it() {
      assertEquals(Kind.MISSING, errorKind(begun(LIMIT + "[{ rule: NS-G-01, up to: 2 weeks }]")));
      assertEquals(Kind.NO_PARTS, errorKind(begun(LIMIT + "[]")));
    }
  }

  @Test
  void a_limit_has_one_shape() {
    assertEquals(
        Kind.UNKNOWN_KEY, errorKind(begun("within: 1 week, not before: 1 week, of: meet")));
  }
}
