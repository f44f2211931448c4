package org.candour.config.paths;

import static org.candour.config.paths.CaseDriver.choice;
import static org.candour.config.paths.CaseDriver.day;
import static org.candour.config.paths.CaseDriver.no;
import static org.candour.config.paths.CaseDriver.text;
import static org.candour.config.paths.CaseDriver.yes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProgressEvent.SittingPlanned;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Dudley: a rapid review from the referral to the national Panel's endorsement")
class DudleyTest {
  private static final String MEETING = "rapid-review-meeting";

  private CaseDriver path;

  @BeforeEach
  void a_referral_on_monday_2_march_2026() {
    path =
        CaseDriver.of("dudley")
            .post("business-manager", "partnership-chair")
            .worksFor("social-worker", "dudley-council")
            .seat("head-of-service", "dudley-council", MEETING, "local-authority")
            .seat("second-of-service", "dudley-council", MEETING, "local-authority")
            .seat("inspector", "west-midlands-police", MEETING, "police")
            .seat("nurse", "icb", MEETING, "health")
            .on("2026-03-02")
            .by("social-worker")
            .refers(
                "child-rapid-review",
                "dudley-council",
                Map.of(
                    "abuse", choice("suspected"),
                    "died", no(),
                    "seriously-harmed", yes(),
                    "council-aware", day("2026-02-27")),
                Map.of(
                    "why-refer", text("Invented reason."),
                    "safeguarding-lead", text("Invented lead"),
                    "lead-agrees", yes()));
    path.on("2026-03-04")
        .by("business-manager")
        .does(
            path.done("scoping-sent", Map.of("records-clause", yes())),
            path.agencies("hospitals", "education"));
  }

  @Test
  void runs_a_clock_from_awareness_beside_one_from_the_referral() {
    assertEquals("2026-03-20", path.due("DU-H-01"));
    assertEquals("2026-03-19", path.due("DU-H-04"));
    assertEquals("2026-03-11", path.due("DU-H-03"));
  }

  @Test
  void the_earlier_of_two_clocks_governs_what_goes_to_the_national_panel() {
    assertEquals("2026-03-20", path.due("DU-H-05"));
    decide("2026-03-12", "none");
    assertEquals("2026-03-16", path.due("DU-H-05"));
  }

  @Test
  void a_meeting_before_the_7th_working_day_needs_a_reason() {
    SittingPlanned early = planned("2026-03-10");
    String refused = path.refused(early);
    assertTrue(refused.contains("DU-H-04") && refused.contains("11 March 2026"), refused);
    path.because("Invented reason: the child is in danger.").does(early);
    path.does(planned("2026-03-11"));
  }

  @Test
  void whether_children_are_in_danger_and_an_alternative_are_always_answered() {
    String meeting =
        path.on("2026-03-12")
            .meeting(MEETING, "rapid-review", "head-of-service", "nurse", "inspector");
    Map<String, Value> silent = new HashMap<>(answers(Map.of()));
    silent.remove("immediate-danger");
    String refused = path.refused(path.decides(MEETING, meeting, "rapid-review", "none", silent));
    assertTrue(refused.contains("DU-E-10") && refused.contains("DU-E-08"), refused);
  }

  @Test
  void a_reviewer_is_commissioned_once_the_national_panel_has_endorsed() {
    decide("2026-03-12", "cspr");
    path.by("social-worker")
        .attachesReport("template-to-panel")
        .does(path.done("template-to-panel"));
    String early = path.refused(path.done("reviewer-commissioned"));
    assertTrue(early.contains("DU-I-02"), early);
    path.by("business-manager").does(path.answers("national-panel", "endorses", Map.of()));
    String unnamed = path.by("social-worker").refused(path.done("reviewer-commissioned"));
    assertTrue(unnamed.contains("appointing a candidate"), unnamed);
    path.appointsReviewer();
    assertEquals(State.MET, path.step("reviewer-commissioned").state());
  }

  @Test
  void a_review_that_the_national_panel_accepts_as_complete_needs_no_reviewer() {
    decide("2026-03-12", "cspr");
    path.by("social-worker")
        .attachesReport("template-to-panel")
        .does(path.done("template-to-panel"));
    path.by("business-manager")
        .does(path.answers("national-panel", "accepts-as-complete", Map.of()));
    assertEquals(State.NOT_ASKED, path.step("reviewer-commissioned").state());
  }

  private void decide(String day, String option) {
    String meeting =
        path.on(day)
            .by("business-manager")
            .meeting(MEETING, "rapid-review", "head-of-service", "nurse", "inspector");
    path.does(
        path.decides(
            MEETING,
            meeting,
            "rapid-review",
            option,
            answers(Map.of("alternative-considered", text("none")), option)));
  }

  private static SittingPlanned planned(String day) {
    return new SittingPlanned(
        CaseDriver.REVIEW,
        "rapid-review",
        MEETING,
        "m1",
        "i1",
        new OnDate(java.time.LocalDate.parse(day)),
        Map.of());
  }

  private static Map<String, Value> answers(Map<String, Value> more, String option) {
    return answers(option.equals("cspr") ? Map.of() : more);
  }

  private static Map<String, Value> answers(Map<String, Value> more) {
    Map<String, Value> all = new HashMap<>(more);
    List.of("facts-reviewed", "immediate-action", "improvement-potential")
        .forEach(id -> all.put(id, text("Invented.")));
    all.put("immediate-danger", no());
    all.put("template-agreed", yes());
    return all;
  }
}
