package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the case page and the work list on the running service, with a thousand and then
 * twenty thousand open cases in a partnership, copied from its demo cases. Run by {@code
 * deploy/measure pages}.
 */
@DisplayName("Benchmark of pages")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class PageBenchmark {
  private static final String HERE = "/p/" + SmallHeapService.PARTNERSHIP;
  private static final int TIMES = 21;
  private static final int WARM_UP = 4;

  /** A prime, so that no case is requested twice and every demo case is covered. */
  private static final int STRIDE = 7919;

  /** The copies have the hashes of other journals, so no tree head is signed over them. */
  static final Map<String, String> NO_SIGNING = Map.of("CANDOUR_HEADS_SECONDS", "3600");

  private int asked;

  /** The median time for each page, in milliseconds from request to last byte. */
  private record PageTimings(double aCase, double mine, double everybodys) {}

  @Test
  void with_a_thousand_cases_and_with_twenty_thousand() throws Exception {
    try (SmallHeapService running = SmallHeapService.start(NO_SIGNING);
        Connection database = running.connect()) {
      PageClient manager = running.manager();
      List<CaseRowsSnapshot> invented = demoCases(database);
      CaseRowsSnapshot.seed(
          database, invented, SmallHeapService.PARTNERSHIP, StoreBenchmarkFixture.FEW);
      for (int i = 0; i < WARM_UP; i++) {
        measure(manager, StoreBenchmarkFixture.FEW);
      }
      PageTimings few = measure(manager, StoreBenchmarkFixture.FEW);
      CaseRowsSnapshot.seed(
          database,
          invented,
          SmallHeapService.PARTNERSHIP,
          StoreBenchmarkFixture.FEW,
          StoreBenchmarkFixture.MANY);
      PageTimings many = measure(manager, StoreBenchmarkFixture.MANY);
      print("the page of a case", few.aCase(), many.aCase());
      print("the home page", few.mine(), many.mine());
      print("everybody's work", few.everybodys(), many.everybodys());
    }
  }

  private PageTimings measure(PageClient manager, int cases)
      throws IOException, InterruptedException {
    return new PageTimings(
        millis(manager, () -> "/cases/" + CaseRowsSnapshot.reference(asked++ * STRIDE % cases)),
        millis(manager, () -> "/work"),
        millis(manager, () -> "/work?whose=all"));
  }

  private static double millis(PageClient manager, Supplier<String> path)
      throws IOException, InterruptedException {
    double[] millis = new double[TIMES];
    for (int i = 0; i < TIMES; i++) {
      String address = HERE + path.get();
      long begin = System.nanoTime();
      String page = manager.page(address);
      millis[i] = (System.nanoTime() - begin) / 1e6;
      assertTrue(page.contains(HERE + "/cases/"), address + " leads to no case");
    }
    return Throughput.median(millis);
  }

  static List<CaseRowsSnapshot> demoCases(Connection database) throws SQLException {
    CopiedTableRows open =
        CopiedTableRows.of(
            database, "review_case", "status = 'open'", SmallHeapService.PARTNERSHIP);
    List<CaseRowsSnapshot> cases = new ArrayList<>();
    for (List<Object> row : open.rows()) {
      String id = (String) row.get(open.columns().indexOf("id"));
      cases.add(CaseRowsSnapshot.of(database, SmallHeapService.PARTNERSHIP, id));
    }
    return cases;
  }

  private static void print(String what, double few, double many) {
    System.out.printf(
        Locale.UK,
        "%-20s %4.0f ms with %,d cases, %4.0f ms with %,d: %.1f times%n",
        what,
        few,
        StoreBenchmarkFixture.FEW,
        many,
        StoreBenchmarkFixture.MANY,
        many / few);
  }
}
