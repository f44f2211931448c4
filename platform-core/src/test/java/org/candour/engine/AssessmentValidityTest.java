package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Hours;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.MinimumGap;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An assessment is valid")
class AssessmentValidityTest {
  private static final DeadlineAnchor PUBLICATION =
      new DeadlineAnchor.StepPlanned("publish", "publication");

  private static CaseScenario withLimit(TimeLimitShape shape) {
    Step copy =
        PathwayFixtures.duty("copy", "Copy", "NS-P-01", PathwayFixtures.DIRECTOR, Guards.none())
            .by(TimeLimitFixtures.limit("NS-H-30", shape))
            .step();
    Step publish =
        PathwayFixtures.duty(
                "publish", "Publish", "NS-P-02", PathwayFixtures.DIRECTOR, Guards.none())
            .step();
    return CaseScenario.referredWith(copy, publish);
  }

  /** Returns the length of the interval, having checked that its last instant gives the same. */
  private static Duration validity(CaseFile caseFile, Instant from) {
    Assessment first = Engine.assess(caseFile, from, from);
    Instant until = Engine.validUntil(caseFile, first);
    Instant last = until.minusNanos(1_000);
    assertThat(first.advancedTo(last)).isEqualTo(Engine.assess(caseFile, last, last));
    return Duration.between(from, until);
  }

  private static Duration validity(CaseScenario scenario, long secondsLater) {
    return validity(scenario.caseFile(), scenario.assessment().about().plusSeconds(secondsLater));
  }

  @Test
  void until_a_deadline_in_hours_and_then_until_midnight() {
    CaseScenario scenario =
        withLimit(new TimeLimitShape.Within(new Hours(2), PathwayFixtures.REFERRAL));

    assertThat(validity(scenario, 0)).isEqualTo(Duration.ofHours(2).plusNanos(1_000));
    assertThat(validity(scenario, 3 * 3_600)).hasHours(12);
  }

  @Test
  void for_the_current_minute_while_a_step_is_too_early() {
    CaseScenario scenario =
        withLimit(
            new TimeLimitShape.NotBefore(new MinimumGap(new Hours(2)), PathwayFixtures.REFERRAL));

    assertThat(validity(scenario, 3_610)).hasSeconds(50);
    assertThat(validity(scenario, 2 * 3_600)).hasHours(13);
  }

  @Test
  void for_the_current_minute_while_a_lead_time_in_days_counts_from_now() {
    assertThat(
            validity(
                withLimit(
                    new TimeLimitShape.Ahead(
                        new MinimumGap(PathwayFixtures.elapsed(7)), PUBLICATION)),
                10))
        .hasSeconds(50);
  }

  @Test
  void until_an_entry_from_a_faster_clock_is_known() {
    assertThat(validity(CaseScenario.referred(), -5)).hasSeconds(5);
  }

  @Test
  void until_an_appointment_ends_and_so_is_an_access_profile() {
    CaseScenario scenario = CaseScenario.referred();
    CaseFile plain = scenario.caseFile();
    Instant now = scenario.assessment().about();
    Instant end = now.plusSeconds(20);
    Appointments ending =
        new Appointments(
            plain.appointments().all().stream()
                .map(held -> held.withEnd(Optional.of(LondonTime.dayOf(end)), Optional.of(end)))
                .toList());

    assertThat(
            validity(
                new CaseFile(
                    plain.subject(), plain.journal(), plain.frameworks(), plain.calendar(), ending),
                now))
        .hasSeconds(20);
    assertThat(List.of(now, end, end.plus(Duration.ofDays(1))))
        .map(
            at ->
                AccessEngine.accessProfile(plain.frameworks(), ending, PeopleFixtures.MANAGER, at)
                    .everyCase()
                    .isPresent())
        .containsExactly(true, false, false);
  }
}
