package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseRowFixture;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Many cases are loaded a batch at a time")
class BatchedCasesTest {
  private final List<Integer> batchSizes = new ArrayList<>();

  private List<StoredCase> cases(int count, Map<String, Long> bytes) {
    List<CaseRow> rows = IntStream.range(0, count).mapToObj(BatchedCasesTest::row).toList();
    return new BatchedCases<>(
        rows,
        ids -> bytes,
        batch -> {
          batchSizes.add(batch.size());
          return batch.stream().map(row -> new StoredCase(row.reference(), null)).toList();
        });
  }

  private static CaseRow row(int number) {
    Instant now = Instant.EPOCH;
    return CaseRowFixture.of(
        "id-" + number,
        "" + number,
        now,
        "referral",
        "open",
        Optional.empty(),
        now,
        ByteString.utf8(""),
        "");
  }

  @Test
  void in_order_and_only_when_they_are_reached() {
    List<StoredCase> cases = cases(450, Map.of());

    assertThat(cases.stream().findFirst().orElseThrow().reference()).isEqualTo("0");
    assertThat(batchSizes).containsExactly(200);
    assertThat(cases.stream().map(stored -> Integer.parseInt(stored.reference())).toList())
        .isEqualTo(IntStream.range(0, 450).boxed().toList());
    assertThat(batchSizes).containsExactly(200, 200, 50);
  }

  @Test
  void large_cases_make_smaller_batches() {
    long half = BatchedCases.MAX_BYTES / 2;
    Map<String, Long> bytes = Map.of("id-0", half, "id-1", half, "id-3", half * 9, "id-4", 1L);

    assertThat(List.copyOf(cases(6, bytes))).hasSize(6);
    assertThat(batchSizes).containsExactly(3, 1, 2);
  }
}
