package org.candour.deploy.benchmark.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The verdicts of the growth benchmark")
class GrowthTableTest {
  private static final Row<Integer> PAGE = Row.read("page", size -> {});
  private static final Row<Integer> PACK = new Row<>("pack", Row.Kind.PACK, size -> () -> {});
  private static final Scenario<Integer> ROWS =
      Scenario.of(100, "rows", (partnership, size) -> size, List.of(PAGE, PACK)).andTenTimesMore();

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final GrowthTable table = new GrowthTable(new PrintStream(printed, true, UTF_8));

  @Test
  void only_a_step_that_costs_more_than_twelve_times_as_much_fails() {
    table.add(ROWS, PAGE, new double[] {10, 120, 1_452});

    assertThat(table.failures()).containsExactly("page, 1,000 / 10,000 rows: the ratio is 12.1");
  }

  @Test
  void only_a_usual_cost_over_the_aim_is_marked_and_it_does_not_fail() {
    table.add(ROWS, PAGE, new double[] {300, 400, 500});
    table.add(ROWS, PACK, new double[] {900, 1_000, 1_100});
    table.add(ROWS, PAGE, new double[] {301, 400, 500});

    assertThat(printed.toString(UTF_8).lines().filter(line -> line.contains("over 300 ms")))
        .singleElement()
        .asString()
        .contains(" 301 ");
    assertThat(table.failures()).isEmpty();
  }

  @Test
  void a_row_that_was_not_measured_fails_with_its_reason() {
    table.addFailure(ROWS, PAGE, new IllegalStateException("GET /page took over 60 s"));

    assertThat(table.failures())
        .containsExactly("page, 100 / 1,000 / 10,000 rows: GET /page took over 60 s");
  }
}
