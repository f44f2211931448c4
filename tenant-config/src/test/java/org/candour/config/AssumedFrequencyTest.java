package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.frequency.ExpectedOccurrence.State;
import org.candour.domain.framework.Framework;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.meetings.RecurringObligation;
import org.candour.engine.meetings.RecurringObligationCalculator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A bundled recurring duty that is never done")
class AssumedFrequencyTest {
  /**
   * Their sources give the interval. What these rules assume is something else, such as its start.
   */
  private static final Set<String> STATED =
      Set.of(
          "MK-B-02", "MK-Q-01", "MK-Q-02", "MK-Q-09", "MK-Q-12", "MK-Q-14", "MK-R-01", "MK-U-03",
          "MK-U-04", "KE-Q-01", "DU-P-05", "NA-C-30");

  private static final List<RecurringObligation> NEGLECTED =
      Stream.concat(
              BundledFrameworks.all().values().stream(),
              TemplateCatalogue.all().stream().map(template -> template.framework()))
          .flatMap(framework -> afterThreeYears(framework).stream())
          .filter(duty -> duty.rule().assumed().isPresent())
          .toList();

  private static List<RecurringObligation> afterThreeYears(Framework framework) {
    LocalDate day = framework.inForceFrom().plusYears(3);
    return new RecurringObligationCalculator(
            framework, DutyHistory.none(), day, BankHolidays.of("england-and-wales"))
        .duties();
  }

  private static Stream<String> rulesIn(State... states) {
    return NEGLECTED.stream()
        .filter(duty -> List.of(states).contains(duty.expected().state()))
        .map(duty -> duty.rule().id().value())
        .distinct();
  }

  @Test
  void is_late_only_if_its_source_says_how_often() {
    assertThat(rulesIn(State.MISSED, State.OVERDUE)).containsExactlyInAnyOrderElementsOf(STATED);
  }

  @Test
  void is_still_prompted_for_the_current_period_alone_if_the_interval_is_assumed() {
    assertThat(NEGLECTED)
        .filteredOn(duty -> duty.outstanding() && !STATED.contains(duty.rule().id().value()))
        .allMatch(duty -> duty.expected().state() == State.OPEN)
        .extracting(duty -> duty.rule().id().value())
        .contains("MK-A-23", "MK-Q-06", "MK-Q-13", "MK-T-02", "NA-C-32", "NA-A-11");
  }
}
