package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.parse;
import static org.candour.config.paths.CaseDriver.choice;
import static org.candour.config.paths.CaseDriver.day;
import static org.candour.config.paths.CaseDriver.text;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.DeathEntries;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Twins are harmed on 20 February. The notice of that is late, and one of them dies in April. */
class DeathNoticesTest {
  private static final String TWIN = "relative-1";
  private static final Framework POLICY =
      parse(
          PolicyFixtures.HEADER
              + """
      tags: { local-authority: the council, business-unit: the business unit }
      agencies:
        council: { name: Northshire Council, is: local-authority }
      posts:
        manager: { name: Manager, is: business-unit }
      facts:
        incident-on: { name: Date of the incident, takes: date, personal: no }
        outcome: { name: Outcome, one of: { hurt: Hurt, sudden: Sudden death, expected: Expected death }, means: whether the subject died, yes if: [sudden, expected] }
      case duties:
        coroner: { duty: Coroner told, who: manager, when: { fact: outcome, is: [sudden] }, rule: NS-G-01, within: 2 days, of: referral }
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          referral: { rule: NS-G-01, facts: [incident-on, outcome] }
          steps:
            notice: { duty: Council told, who: manager, tells: [local-authority], when: { fact: outcome, is: [hurt, sudden] }, rule: NS-G-01, within: 5 days, of: incident-on, extension: { by: manager, rule: NS-G-01 } }
            report: { duty: Report written, who: manager, rule: NS-G-01, within: 200 days, of: referral }
      """);

  private final CaseDriver driver =
      CaseDriver.of(POLICY)
          .post("manager")
          .by("manager")
          .on("2026-03-02")
          .refers(
              "appraisal",
              "council",
              Map.of("incident-on", day("2026-02-20"), "outcome", choice("hurt")),
              Map.of())
          .does(
              new FamilyEvent.RelativeAdded(TWIN, Map.of("name", text("Jonah Reed"))),
              new FamilyEvent.SubjectRecorded(TWIN, Map.of("outcome", choice("hurt"))));

  static List<String> twins() {
    return List.of("subject", TWIN);
  }

  private DeathEntries entries() {
    return new DeathEntries(POLICY, driver.assessment(), driver.journal());
  }

  private void dies(String member, String known) {
    driver
        .reporting(known)
        .does(
            entries()
                .record(member, Optional.empty(), Optional.of("sudden"))
                .toArray(JournalEvent[]::new));
  }

  private void withdraw(String member) {
    driver.does(entries().withdraw(member).toArray(JournalEvent[]::new));
  }

  private CaseDriver notifies() {
    return driver.does(driver.done("notice"));
  }

  private StepStatus coroner() {
    return driver.assessment().caseDuties().orElseThrow().step("coroner").orElseThrow();
  }

  private static LocalDate due(StepStatus step) {
    return step.due().get(0).day().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("twins")
  void each_notice_counts_from_when_it_became_known_and_the_first_stays_late(String twin) {
    List<StepDeadline> first = notifies().step("notice").due();
    driver.on("2026-04-16");
    dies(twin, "2026-04-15");

    assertThat(driver.step("notice").subjects()).containsExactly(twin);
    assertThat(due(driver.step("notice"))).isEqualTo("2026-04-20");
    assertThat(due(coroner())).isEqualTo("2026-04-17");
    assertThat(coroner().due().get(0).message()).contains("the death became known");

    driver.does(
        new ProgressEvent.DeadlineExtended(
            CaseDriver.REVIEW,
            "notice",
            "NS-G-01",
            LocalDate.of(2026, 4, 22),
            Map.of("reason", text("Awaiting the hospital."))));

    notifies();
    assertThat(driver.step("notice").firstDue()).isEqualTo(first);
    assertThat(driver.step("notice").occurrences().map(notice -> notice.due().get(0).state()))
        .containsExactly(StepDeadline.State.MET_LATE, StepDeadline.State.MET);
    assertThat(
            new ReviewFiguresCalculator(driver.caseFile(), driver.now())
                .all()
                .get(0)
                .count(ReviewFigures.Concern.LATE))
        .isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("twins")
  void a_death_gives_no_more_time_for_a_notice_that_was_already_owed(String twin) {
    driver.on("2026-04-16");
    dies(twin, "2026-04-15");

    assertThat(driver.step("notice").schedule().deaths()).isEmpty();
    assertThat(due(driver.step("notice"))).isEqualTo("2026-02-25");
  }

  @ParameterizedTest
  @MethodSource("twins")
  void the_wrong_twins_notices_lapse(String twin) {
    StepStatus before = notifies().on("2026-04-16").step("notice");
    dies(twin, "2026-04-15");
    withdraw(twin);

    assertThat(driver.step("notice")).isEqualTo(before);
    assertThat(coroner().state()).isEqualTo(StepStatus.State.NOT_ASKED);
  }

  @ParameterizedTest
  @MethodSource("twins")
  void a_notice_given_by_mistake_does_not_cover_a_real_death(String twin) {
    notifies().on("2026-04-16");
    dies(twin, "2026-04-15");
    notifies();
    withdraw(twin);
    driver.on("2026-05-14");
    dies(twin, "2026-05-13");

    assertThat(driver.step("notice").occurrences().map(notice -> due(notice).toString()))
        .containsExactly("2026-02-25", "2026-04-20", "2026-05-18");
  }

  @ParameterizedTest
  @MethodSource("twins")
  void reporting_it_again_corrects_when_it_became_known(String twin) {
    driver.on("2026-04-16");
    dies(twin, "2026-04-15");
    dies(twin, "2026-04-13");

    assertThat(due(coroner())).isEqualTo("2026-04-15");
  }

  private String siblingJoinsAfterTheNotice() {
    String sibling = "relative-2";
    notifies()
        .on("2026-04-01")
        .does(
            new FamilyEvent.RelativeAdded(sibling, Map.of("name", text("Mara Reed"))),
            new FamilyEvent.SubjectRecorded(sibling, Map.of("outcome", choice("hurt"))));
    return sibling;
  }

  @Test
  void a_death_gives_no_more_time_for_a_further_notice_that_was_already_owed() {
    String sibling = siblingJoinsAfterTheNotice();
    assertThat(due(driver.step("notice"))).isEqualTo("2026-02-25");

    driver.on("2026-04-16");
    dies(sibling, "2026-04-15");

    assertThat(due(driver.step("notice"))).isEqualTo("2026-02-25");
    assertThat(notifies().step("notice").due().get(0).state())
        .isEqualTo(StepDeadline.State.MET_LATE);
  }

  @Test
  void a_death_after_a_further_notice_has_its_own_time_whichever_is_entered_first() {
    String sibling = siblingJoinsAfterTheNotice();
    driver.on("2026-04-16");
    dies(sibling, "2026-04-15");

    driver.reporting("2026-04-02").does(driver.done("notice"));

    assertThat(driver.step("notice").occurrences().map(notice -> due(notice).toString()))
        .containsExactly("2026-02-25", "2026-02-25", "2026-04-20");
  }

  @Test
  void asks_which_kind_of_death_if_the_policy_has_several() {
    assertThat(
            entries()
                .refusal(TWIN, Optional.empty(), Optional.empty(), new AtInstant(driver.now()))
                .flatMap(Reason::field))
        .contains("kind");
  }
}
