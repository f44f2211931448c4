package org.candour.deploy.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepPacerTest {
  private static final Duration VISIT = Duration.ofMillis(100);

  @Test
  void sweeps_together_get_an_eighth_of_the_processors() {
    assertThat(new SweepPacer(2).pauseAfter(VISIT, 1)).isEqualTo(Duration.ofMillis(300));
    assertThat(new SweepPacer(2).pauseAfter(VISIT, 2)).isEqualTo(Duration.ofMillis(700));
    assertThat(new SweepPacer(16).pauseAfter(VISIT, 1)).isZero();
  }

  @Test
  void a_long_visit_does_not_pause_until_the_lease_has_expired() {
    assertThat(new SweepPacer(1).pauseAfter(Duration.ofMinutes(1), 4))
        .isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void only_a_long_sweep_pauses() {
    List<Integer> visited = new ArrayList<>();
    Thread.currentThread().interrupt(); // so that the first pause ends the sweep

    new SweepPacer(1).forEach(IntStream.range(0, 50).boxed().toList(), visited::add);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(visited).hasSize(SweepPacer.UNPACED_VISITS);
  }
}
