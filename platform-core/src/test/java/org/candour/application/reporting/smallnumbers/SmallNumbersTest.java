package org.candour.application.reporting.smallnumbers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.reporting.smallnumbers.SmallNumbers.EXACT;
import static org.candour.application.reporting.smallnumbers.SmallNumbers.PROTECTED;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SmallNumbersTest {

  @Test
  void small_counts_are_exact_only_for_a_reader_of_every_case() {
    assertThat(EXACT.count(3).text()).isEqualTo("3");
    assertThat(LongStream.of(0, 1, 4, 5).mapToObj(count -> PROTECTED.count(count).text()))
        .containsExactly("0", "fewer than 5", "fewer than 5", "5");
  }

  @Test
  void a_total_does_not_reveal_a_small_count() {
    assertThat(texts(PROTECTED.breakdown(List.of(1L, 20L, 7L, 0L))))
        .containsExactly("withheld", "20", "withheld", "0");
    assertThat(texts(PROTECTED.breakdown(List.of(1L, 1L, 9L, 20L))))
        .containsExactly("withheld", "withheld", "withheld", "20");
    assertThat(PROTECTED.part(11, 12).withheld()).isTrue();
    assertThat(PROTECTED.part(12, 12).text()).isEqualTo("12");
  }

  @Test
  void a_small_total_has_no_breakdown() {
    assertThat(PROTECTED.breakdown(List.of(0L, 3L, 0L))).allMatch(Count::withheld);
  }

  @Test
  void two_periods_that_differ_by_one_child_are_not_both_shown() {
    assertThat(PROTECTED.pooled(List.of(8L, 9L)).text()).isEqualTo("17");
    assertThat(PROTECTED.pooled(List.of(8L, 9L, 1L)).withheld()).isTrue();
  }

  @Test
  void subtracting_the_cases_that_the_reader_can_open_does_not_reveal_the_rest() {
    assertThat(PROTECTED.table(List.of(List.of(10L, 9L, 8L)), List.of(List.of(0L, 1L, 0L))).get(0))
        .allMatch(Count::withheld);
  }

  @Test
  void a_cell_that_joins_two_withheld_blocks_cannot_be_solved_from_the_totals() {
    List<List<Count>> shown =
        PROTECTED.table(
            List.of(
                List.of(3L, 3L, 9L, 9L),
                List.of(3L, 3L, 1L, 9L),
                List.of(9L, 9L, 3L, 3L),
                List.of(9L, 9L, 3L, 3L)));

    assertThat(texts(shown.get(1))).containsOnly("withheld");
    assertThat(texts(shown.get(0))).containsExactly("withheld", "withheld", "9", "9");
  }

  private static List<String> texts(List<Count> counts) {
    return counts.stream().map(Count::text).toList();
  }
}
