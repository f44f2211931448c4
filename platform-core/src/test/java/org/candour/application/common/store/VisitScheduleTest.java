package org.candour.application.common.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class VisitScheduleTest {
  private static final Instant NOON = Instant.parse("2026-06-01T11:00:00Z");
  private static final Instant MIDNIGHT = Instant.parse("2026-06-01T23:00:00Z");
  private static final Instant LONG_AGO = NOON.minus(Duration.ofDays(30));
  private static final PartnershipId NORTH = new PartnershipId("north");

  private final VisitSchedule schedule = new VisitSchedule();

  private static PartnershipActivity written(Instant at) {
    return new PartnershipActivity(NORTH, at, 1, Duration.ZERO);
  }

  private boolean visits(PartnershipActivity activity, Instant now) {
    List<PartnershipActivity> due = schedule.due(List.of(activity), now);
    due.forEach(visited -> schedule.visited(visited, now, visited.nextDay(now)));
    return !due.isEmpty();
  }

  @Test
  void an_unchanged_partnership_is_visited_at_first_and_when_the_day_starts_in_london() {
    assertThat(visits(written(LONG_AGO), NOON)).isTrue();
    assertThat(visits(written(LONG_AGO), MIDNIGHT.minusSeconds(1))).isFalse();
    assertThat(visits(written(LONG_AGO), MIDNIGHT)).isTrue();
    assertThat(visits(written(LONG_AGO), MIDNIGHT.plusSeconds(1))).isFalse();
  }

  @Test
  void visits_continue_after_a_write_in_case_an_older_one_commits_late() {
    visits(written(LONG_AGO), NOON);

    assertThat(visits(written(NOON), NOON.plusSeconds(1))).isTrue();
    assertThat(visits(written(NOON), NOON.plusSeconds(300))).isTrue();
    assertThat(visits(written(NOON), NOON.plusSeconds(601))).isTrue();
    assertThat(visits(written(NOON), NOON.plusSeconds(602))).isFalse();
  }

  @Test
  void an_entry_dated_in_the_future_does_not_hide_the_ones_after_it() {
    visits(written(MIDNIGHT), NOON);

    assertThat(visits(written(MIDNIGHT), NOON.plusSeconds(3_600))).isTrue();
  }

  @Test
  void a_sandbox_goes_by_its_own_clock() {
    Duration ahead = Duration.ofDays(7).plusHours(2);
    PartnershipActivity sandbox =
        new PartnershipActivity(NORTH, NOON.plus(Duration.ofDays(7)), 1, ahead);
    visits(sandbox, NOON);

    assertThat(visits(sandbox, MIDNIGHT.minus(Duration.ofHours(3)))).isFalse();
    assertThat(visits(sandbox, MIDNIGHT.minus(Duration.ofHours(2)))).isTrue();
  }

  @Test
  void a_clock_that_is_put_back_does_not_stop_the_visits() {
    visits(written(LONG_AGO), NOON);
    assertThat(visits(written(LONG_AGO), NOON.minusSeconds(60))).isFalse();
    assertThat(visits(written(LONG_AGO), NOON.minus(Duration.ofDays(2)))).isTrue();
  }

  @Test
  void unfinished_work_is_tried_again() {
    schedule.visited(written(LONG_AGO), NOON, Visit.NEXT_ROUND);

    assertThat(visits(written(LONG_AGO), NOON)).isTrue();
    assertThat(visits(written(LONG_AGO), NOON)).isFalse();
  }
}
