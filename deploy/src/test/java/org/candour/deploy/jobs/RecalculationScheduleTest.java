package org.candour.deploy.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class RecalculationScheduleTest {
  private static final Instant START = Instant.parse("2026-01-14T10:00:00Z");
  private static final PartnershipId NORTH = new PartnershipId("north");
  private static final PartnershipId SOUTH = new PartnershipId("south");

  private final RecalculationSchedule schedule = new RecalculationSchedule();

  private List<PartnershipId> due(long north, int seconds) {
    return schedule.due(Map.of(NORTH, north, SOUTH, 1L), START.plusSeconds(seconds));
  }

  @Test
  void visits_a_partnership_only_after_a_change_or_a_failure() {
    assertThat(due(1, 0)).isEmpty();
    assertThat(due(1, 100)).isEmpty();
    assertThat(due(2, 105)).containsExactly(NORTH);
    assertThat(due(2, 110)).containsExactly(NORTH);
    assertThat(due(2, 200)).isEmpty();
    schedule.retry(SOUTH);
    assertThat(due(2, 205)).containsExactly(SOUTH);
    assertThat(due(2, 4_000)).isEmpty();
  }
}
