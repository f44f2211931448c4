package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.application.common.store.PartnershipRepository.Newest;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A recent result")
class ResultCacheTest {
  private static final Instant NOW = Instant.parse("2027-02-10T11:00:00Z");
  private static final PartnershipId HERE = new PartnershipId("northshire");
  private static final Newest NEWEST = new Newest(1, 1, 9, 0);
  private static final ResultCache.Key KEY = new ResultCache.Key(HERE, NEWEST, "inputs");

  private final ResultCache cache = new ResultCache();
  private final AtomicInteger runs = new AtomicInteger();

  private int result(ResultCache.Key key, Instant at) {
    return cache.get(key, at, Integer.class, runs::incrementAndGet);
  }

  @Test
  void is_reused_for_as_long_as_an_assessment() {
    assertThat(result(KEY, NOW)).isEqualTo(1);
    assertThat(result(KEY, NOW.plus(AssessmentCache.LIFETIME).minusSeconds(1))).isEqualTo(1);
    assertThat(result(KEY, NOW.plus(AssessmentCache.LIFETIME))).isEqualTo(2);
    assertThat(result(KEY, NOW)).as("after a demo's clock goes back").isEqualTo(3);
  }

  @Test
  void is_not_shared_with_another_partnership_or_other_inputs() {
    result(KEY, NOW);

    assertThat(result(new ResultCache.Key(new PartnershipId("southshire"), NEWEST, "inputs"), NOW))
        .isEqualTo(2);
    assertThat(result(new ResultCache.Key(HERE, new Newest(1, 1, 10, 0), "inputs"), NOW))
        .isEqualTo(3);
    assertThat(result(new ResultCache.Key(HERE, NEWEST, "others"), NOW)).isEqualTo(4);
  }
}
