package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.CaseScenario;
import org.candour.engine.assessment.CaseFile;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The assessment cache")
class AssessmentCacheTest {
  private static final PartnershipId HERE = new PartnershipId("here");
  private static final long LIMIT = 300_000;
  private static final CaseScenario SCENARIO = CaseScenario.referred();
  private static final CaseFile CASE = SCENARIO.caseFile();
  private static final Instant NOW = SCENARIO.assessment().about();

  private AssessmentCache cache = new AssessmentCache(LIMIT, AssessmentCache.LIFETIME);

  private static CaseInputs inputs(int valueBytes) {
    ByteString head = PartnershipData.StoredJournal.empty().head();
    StoredValue value =
        StoredValue.of("value", "case", 1, head, ByteString.of(new byte[valueBytes]));
    return new CaseInputs(
        head, List.of(value), CASE.frameworks(), CASE.calendar(), CASE.appointments());
  }

  private AssessedCase open(String id, int valueBytes) {
    return cache.get(new JournalKey(HERE, id), inputs(valueBytes), CASE::journal);
  }

  @Test
  void does_not_reuse_a_case_after_the_appointments_change() {
    CaseInputs before = inputs(1);
    CaseInputs after =
        new CaseInputs(
            before.head(),
            before.values(),
            CASE.frameworks(),
            CASE.calendar(),
            new Appointments(List.of()));
    AssessedCase kept = open("case", 1);

    assertThat(open("case", 1)).isSameAs(kept);
    assertThat(cache.get(new JournalKey(HERE, "case"), after, CASE::journal)).isNotSameAs(kept);
  }

  @Test
  void stays_within_its_limit() {
    for (int i = 0; i < 50; i++) {
      open("case-" + i, 1_000).at(NOW);
      assertThat(cache.statistics().usedBytes()).isBetween(1L, LIMIT);
    }
    assertThat(cache.statistics().evictions()).isPositive();
  }

  @Test
  void does_not_keep_a_case_whose_values_exceed_the_limit() {
    assertThat(open("large", (int) LIMIT).at(NOW)).isEqualTo(SCENARIO.assessment());
    assertThat(cache.statistics().usedBytes()).isZero();
  }

  @Test
  void keeps_and_weighs_each_readers_result_until_the_assessment_ends() {
    AssessedCase shared = open("case", 1);
    shared.at(NOW);
    long before = cache.statistics().usedBytes();
    shared.forReader(TestStore.SAM, String.class, NOW, () -> "first");

    assertThat(cache.statistics().usedBytes()).isGreaterThan(before);
    assertThat(shared.forReader(TestStore.SAM, String.class, NOW, () -> "new")).isEqualTo("first");
    assertThat(shared.forReader(TestStore.PAT, String.class, NOW, () -> "new")).isEqualTo("new");
    assertThat(
            shared.forReader(
                TestStore.SAM, String.class, NOW.plus(Duration.ofDays(1)), () -> "new"))
        .isEqualTo("new");
  }

  @Test
  void evicts_one_partnership_for_good_while_its_case_is_being_read() {
    JournalKey other = new JournalKey(new PartnershipId("there"), "case");
    AssessedCase theirs = cache.get(other, inputs(1), CASE::journal);
    AssessedCase ours = open("case", 1);

    cache.evict(HERE);
    ours.at(NOW);

    assertThat(open("case", 1)).isNotSameAs(ours).isNotSameAs(theirs);
    assertThat(cache.get(other, inputs(1), CASE::journal)).isSameAs(theirs);
  }

  @Test
  void releases_an_expired_case_without_being_used_again() {
    cache = new AssessmentCache(LIMIT, Duration.ofMillis(200));
    WeakReference<AssessedCase> kept = new WeakReference<>(open("case", 1));

    await()
        .pollInterval(Duration.ofMillis(1_500))
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              System.gc();
              return kept.refersTo(null);
            });

    assertThat(cache.statistics().evictions()).isOne();
    assertThat(AssessmentCache.LIFETIME).isLessThan(Duration.ofMinutes(5));
  }
}
