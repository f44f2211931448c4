package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The validator reports errors and warnings")
class WarningsTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 11, 25);

  @Test
  void a_valid_framework_has_no_warnings() {
    assertEquals(List.of(), warnings(new SmallFramework(SmallFramework.SOUND)));
  }

  @Nested
  @DisplayName("Two time limits conflict")
  class ConflictingLimits {
    @Test
    void when_the_window_before_and_the_limit_after_take_all_of_an_outer_limit() {
      PartnershipId id = clashing();
      List<String> words =
          new FrameworkReader()
              .read(BundledFrameworks.text(id)).warnings().stream()
                  .map(FrameworkError::describe)
                  .toList();
      assertTrue(
          words.stream()
              .anyMatch(
                  w ->
                      w.contains("13 working days from “the referral was received” and 2 working")
                          && w.contains("would miss 15 working days")),
          words.toString());
    }

    private static PartnershipId clashing() {
      return BundledFrameworks.partnerships().stream()
          .filter(
              partnership ->
                  !new FrameworkReader()
                      .read(BundledFrameworks.text(partnership))
                      .warnings()
                      .isEmpty())
          .findFirst()
          .orElseThrow();
    }

    @Test
    void when_a_window_opens_after_another_limit_of_the_step_has_ended() {
      only(
          Kind.CLOCKS_CLASH,
          SmallFramework.with(
              "      between: 7 and 13 working days\n        of: referral",
              "      limits: [{ between: 7 and 13 working days, of: referral },"
                  + " { within: 5 working days, of: referral }]"));
    }

    @Test
    void when_a_step_must_be_done_before_the_one_it_comes_after() {
      only(
          Kind.CLOCKS_CLASH,
          SmallFramework.with("within: 2 weeks, of: meet", "within: 2 working days, of: referral"));
    }

    @Test
    void but_not_when_there_is_time_left() {
      assertEquals(
          List.of(),
          warnings(
              SmallFramework.with("within: 2 weeks, of: meet", "within: 4 weeks, of: referral")));
    }
  }

  @Nested
  @DisplayName("One thing has two names")
  class TwoNames {
    @Test
    void when_a_recipient_that_has_an_id_is_named_in_free_text() {
      for (String text : List.of("the Ministry", "a director", "The Case Panel")) {
        only(Kind.NAMED_BY_WORDS, notifying(text));
      }
      only(Kind.NAMED_BY_WORDS, notifying("the chair of the Case Panel"));
    }

    @Test
    void but_not_when_it_is_named_by_its_id_or_has_none() {
      for (String person : List.of("director", "chair of case-panel", "the family")) {
        assertEquals(List.of(), warnings(notifying(person)), person);
      }
    }

    private static SmallFramework notifying(String person) {
      return SmallFramework.with("tells: ministry", "tells: [" + person + "]");
    }
  }

  @Nested
  @DisplayName("An escalation path")
  class AnEscalationPath {
    @Test
    void without_levels_has_no_end() {
      only(Kind.LADDER_ENDS_OPEN, SmallFramework.with("rungs: [{ who: director }]", "rungs: []"));
    }

    @Test
    void whose_last_level_is_conditional_has_no_end_for_other_cases() {
      only(
          Kind.LADDER_ENDS_OPEN,
          SmallFramework.with(
              "[{ who: director }]", "[{ who: director, when: { fact: harmed } }]"));
    }

    @Test
    void with_a_repeated_level_is_circular() {
      only(
          Kind.RUNG_REPEATS,
          SmallFramework.with("[{ who: director }]", "[{ who: director }, { who: director }]"));
    }
  }

  @Test
  void two_bodies_posts_or_agencies_of_one_name_are_one_too_many() {
    only(Kind.SAME_NAME, SmallFramework.with("name: Manager", "name: northshire council"));
    only(
        Kind.SAME_NAME,
        SmallFramework.with(
            "    name: Case Panel\n", "    name: Case Panel\n    also called: Director\n"));
  }

  @Test
  void two_facts_of_one_name_are_one_too_many() {
    only(Kind.SAME_NAME, SmallFramework.with("name: Where,", "name: Was harmed,"));
  }

  @Test
  void a_fact_that_is_tested_but_never_asked_for_gets_a_warning() {
    FrameworkError warning =
        only(
            Kind.NEVER_ASKED,
            SmallFramework.with("facts: [harmed, aware, place]", "facts: [harmed, aware]"));
    assertEquals("facts.place", warning.location().path());
  }

  @Nested
  @DisplayName("The day of its review")
  class ReviewDay {

    @Test
    @DisplayName("was in April 2021 for a bundled framework, and is reported as passed (DU-X-25)")
    void of_a_bundled_framework_has_passed() {
      PartnershipId id = new PartnershipId("dudley");
      LocalDate last = LocalDate.of(2021, 4, 30);
      assertEquals(List.of(), passed(id, last));
      List<String> after = passed(id, last.plusDays(1));
      assertEquals(1, after.size());
      assertTrue(after.get(0).contains("was due for review by 30 April 2021"));
    }

    private static List<String> passed(PartnershipId id, LocalDate today) {
      return new FrameworkReader()
          .read(BundledFrameworks.text(id), UploadContext.to(id, today)).warnings().stream()
              .filter(warning -> warning.kind() == Kind.REVIEW_DAY_PASSED)
              .map(FrameworkError::describe)
              .toList();
    }
  }

  @Test
  void a_framework_given_for_another_partnership_is_refused() {
    FrameworkReadResult reading =
        read(
            new SmallFramework(SmallFramework.SOUND),
            UploadContext.to(new PartnershipId("southshire"), TODAY));
    assertEquals(Kind.OTHER_PARTNERSHIP, reading.frameworkErrors().get(0).kind());
    assertEquals("partnership", reading.frameworkErrors().get(0).location().path());
    assertTrue(reading.framework().isEmpty());
  }

  @Test
  void a_decision_of_a_body_in_which_no_seat_votes_has_no_owner() {
    SmallFramework spoilt =
        new SmallFramework(
            SmallFramework.SOUND
                .replace("held by: director }", "held by: director, votes: no }")
                .replace("agency: force }\n    ", "agency: force, votes: no }\n    "));
    assertEquals(Kind.NOBODY_OWNS, spoilt.onlyErrorAt("who: case-panel").kind());
  }

  private static FrameworkError only(Kind kind, SmallFramework small) {
    List<FrameworkError> warnings = warnings(small);
    assertEquals(List.of(kind), warnings.stream().map(FrameworkError::kind).toList());
    return warnings.get(0);
  }

  private static List<FrameworkError> warnings(SmallFramework small) {
    FrameworkReadResult reading = read(small, UploadContext.unknown());
    assertEquals(
        List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
    return reading.warnings();
  }

  /** Reads the small framework after fixing its one warning, a dead-end option. */
  private static FrameworkReadResult read(SmallFramework small, UploadContext upload) {
    String text =
        small
            .text()
            .replace("none: Nothing }", "none: { name: Nothing, counts as: no-further-action } }");
    return new FrameworkReader().read(text.getBytes(StandardCharsets.UTF_8), upload);
  }

  @Test
  void an_unenforced_rule_is_reported_with_its_location() {
    SmallFramework text =
        new SmallFramework(
            SmallFramework.SOUND
                + "rules: [{ rule: NS-Z-09, says: Nobody is late., cites: Handbook, level: refuse"
                + " }]\n");
    List<FrameworkError> warnings =
        text.read().warnings().stream().filter(d -> d.kind() == Kind.ONLY_TEXT).toList();
    assertEquals(1, warnings.size());
    assertEquals(
        text.text().lines().filter(line -> !line.isEmpty()).count(),
        warnings.get(0).location().line());
  }
}
