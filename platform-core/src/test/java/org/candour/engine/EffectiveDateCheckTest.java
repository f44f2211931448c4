package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.engine.people.EffectiveDateCheck;
import org.junit.jupiter.api.Test;

class EffectiveDateCheckTest {
  private static final LocalDate START = LocalDate.of(2026, 6, 2);
  private static final FrameworkHistory HISTORY =
      new FrameworkHistory(List.of(Northshire.version(2, START, PathwayFixtures.rapidReview(10))));

  @Test
  void advises_withdrawing_only_a_version_that_has_yet_to_take_effect() {
    assertThat(EffectiveDateCheck.of(HISTORY, START, START.minusDays(1))).hasSize(1);
    assertThat(EffectiveDateCheck.of(HISTORY, START, START)).isEmpty();
  }
}
