package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The limits on printed text")
class PrintSizeTest {
  /** A line break counts as 80 characters. */
  private static final String CELL_OF_500 = "\n".repeat(6) + "x".repeat(20);

  private static Optional<String> excess(int rows, String cell) {
    Passage table =
        new Passage.Table("", List.of("Event"), Collections.nCopies(rows, List.of(cell)));
    return PrintSize.of(List.of(table)).excess();
  }

  @Test
  void allow_a_text_that_is_exactly_at_the_limits() {
    assertThat(excess(30_000, CELL_OF_500)).isEmpty();
  }

  @Test
  void name_the_limit_that_is_exceeded() {
    assertThat(excess(30_001, "x").orElseThrow()).contains("30,001", "30,000");
    assertThat(excess(30_000, CELL_OF_500 + "x").orElseThrow())
        .contains("15,030,000", "15,000,000");
  }

  @Test
  void count_a_line_break_as_a_full_line() {
    assertThat(excess(1, "\r\n".repeat(6_250))).isEmpty();
    assertThat(excess(1, "\013".repeat(6_251)).orElseThrow()).contains("500,080", "500,000");
  }
}
