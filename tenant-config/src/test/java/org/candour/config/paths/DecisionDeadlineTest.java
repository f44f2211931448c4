package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.config.BundledFrameworks;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A decision's deadline")
class DecisionDeadlineTest {
  private static final String DEADLINE = "decide: { within: 10 days, of: referral,";

  private static CaseDriver referred(String caption) {
    String policy =
        ListsCase.FRAMEWORK
            .replace("decide: {", DEADLINE)
            .replace("shown: {", "shown: { within: 6 months, of: decide, " + caption);
    CaseDriver driver =
        CaseDriver.of(PolicyFixtures.read(policy).framework().orElseThrow())
            .post("manager", "director");
    return driver.by("manager").refers("appraisal", "council", Map.of(), Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "clock: Report due,"})
  void is_measured_whether_or_not_a_later_step_has_a_clock(String caption) {
    CaseDriver driver = referred(caption);
    assertThat(ReviewProgress.of(driver.review(), driver.now()).clock().map(StatutoryClock::due))
        .contains(LocalDate.of(2026, 3, 12));

    driver.on("2026-03-20").by("director").does(driver.decides("decide", "review", Map.of()));

    assertThat(FirstLimit.of(driver.review()).flatMap(FirstLimit::onTime)).contains(false);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 2026-03-12",
    "'measured by: lead', 2026-03-22",
    "'measured by: shown', 2026-03-12",
    "'measured by: [lead, shown]', 2026-03-22"
  })
  void gives_way_to_its_sending_if_the_review_names_that_but_never_to_later_work(
      String declared, LocalDate due) {
    String policy =
        ListsCase.FRAMEWORK
            .replace("decide: {", DEADLINE)
            .replace("lead: {", "lead: { within: 20 days, of: referral,")
            .replace("shown: {", "shown: { within: 1 month, of: referral, clock: Report due,")
            .replaceFirst("(?m)^( +)concept:", "$1" + declared + "\n$0");
    CaseDriver driver =
        CaseDriver.of(PolicyFixtures.read(policy).framework().orElseThrow())
            .post("manager", "director");
    driver.by("manager").refers("appraisal", "council", Map.of(), Map.of());

    assertThat(FirstLimit.of(driver.review()).map(FirstLimit::due)).contains(due);
  }

  @Test
  void is_never_replaced_by_publication_in_a_released_version_of_kents_policy() {
    Framework kent = BundledFrameworks.framework(new PartnershipId("kent"), 7);

    assertThat(measured(kent, "practice-review")).containsExactly("decision");
    assertThat(measured(kent, "rapid-review")).containsExactly("outcome-to-panel");
  }

  @Test
  @Tag("long")
  void ends_at_the_decision_or_its_sending_in_every_bundled_version() {
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      for (int version = 1; version <= BundledFrameworks.newestVersion(partnership); version++) {
        for (ReviewType type : BundledFrameworks.framework(partnership, version).caseTypes()) {
          List<Step> steps = FirstLimit.stepsOf(type);

          assertThat(steps)
              .as("%s in version %s of %s", type.id(), version, partnership)
              .noneMatch(step -> PublicationRules.of(step).isPresent());
        }
      }
    }
  }

  private static List<String> measured(Framework framework, String type) {
    return FirstLimit.stepsOf(framework.pathway(type).orElseThrow()).stream()
        .map(Step::id)
        .toList();
  }
}
