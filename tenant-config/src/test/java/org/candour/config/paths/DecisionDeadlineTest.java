package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import org.candour.config.PolicyFixtures;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.junit.jupiter.api.DisplayName;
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
  @CsvSource({"'', 2026-03-12", "'measured by: shown', 2026-04-02"})
  void gives_way_to_the_deadline_that_the_review_names_and_never_to_a_caption(
      String declared, LocalDate due) {
    String policy =
        ListsCase.FRAMEWORK
            .replace("decide: {", DEADLINE)
            .replace("shown: {", "shown: { within: 1 month, of: referral, clock: Report due,")
            .replaceFirst("(?m)^( +)concept:", "$1" + declared + "\n$0");
    CaseDriver driver =
        CaseDriver.of(PolicyFixtures.read(policy).framework().orElseThrow())
            .post("manager", "director");
    driver.by("manager").refers("appraisal", "council", Map.of(), Map.of());

    assertThat(FirstLimit.of(driver.review()).map(FirstLimit::due)).contains(due);
  }
}
