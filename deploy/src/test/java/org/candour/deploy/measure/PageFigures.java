package org.candour.deploy.measure;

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
class PageFigures {
  private static final String HERE = "/p/" + SmallHeap.PARTNERSHIP;
  private static final int TIMES = 21;
  private static final int WARM_UP = 4;

  /** A prime, so that no case is requested twice and every demo case is covered. */
  private static final int STRIDE = 7919;

  /** The copies have the hashes of other journals, so no tree head is signed over them. */
  static final Map<String, String> NO_SIGNING = Map.of("CANDOUR_HEADS_SECONDS", "3600");

  private int asked;

  /** The median time for each page, in milliseconds from request to last byte. */
  private record Taken(double aCase, double mine, double everybodys) {}

  @Test
  void with_a_thousand_cases_and_with_twenty_thousand() throws Exception {
    try (SmallHeap running = SmallHeap.start(NO_SIGNING);
        Connection database = running.connect()) {
      AtPages manager = running.manager();
      List<CaseRows> invented = invented(database);
      CaseRows.seed(database, invented, SmallHeap.PARTNERSHIP, StoreGround.FEW);
      for (int i = 0; i < WARM_UP; i++) {
        taken(manager, StoreGround.FEW);
      }
      Taken few = taken(manager, StoreGround.FEW);
      CaseRows.seed(database, invented, SmallHeap.PARTNERSHIP, StoreGround.FEW, StoreGround.MANY);
      Taken many = taken(manager, StoreGround.MANY);
      print("the page of a case", few.aCase(), many.aCase());
      print("my work", few.mine(), many.mine());
      print("everybody's work", few.everybodys(), many.everybodys());
    }
  }

  private Taken taken(AtPages manager, int cases) throws IOException, InterruptedException {
    return new Taken(
        millis(manager, () -> "/cases/" + CaseRows.reference(asked++ * STRIDE % cases)),
        millis(manager, () -> "/work"),
        millis(manager, () -> "/work?whose=all"));
  }

  private static double millis(AtPages manager, Supplier<String> path)
      throws IOException, InterruptedException {
    double[] millis = new double[TIMES];
    for (int i = 0; i < TIMES; i++) {
      String address = HERE + path.get();
      long begin = System.nanoTime();
      String page = manager.page(address);
      millis[i] = (System.nanoTime() - begin) / 1e6;
      assertTrue(page.contains(HERE + "/cases/"), address + " leads to no case");
    }
    return Rate.median(millis);
  }

  static List<CaseRows> invented(Connection database) throws SQLException {
    Copied open = Copied.of(database, "review_case", "status = 'open'", SmallHeap.PARTNERSHIP);
    List<CaseRows> cases = new ArrayList<>();
    for (List<Object> row : open.rows()) {
      String id = (String) row.get(open.columns().indexOf("id"));
      cases.add(CaseRows.of(database, SmallHeap.PARTNERSHIP, id));
    }
    return cases;
  }

  private static void print(String what, double few, double many) {
    System.out.printf(
        Locale.UK,
        "%-20s %4.0f ms with %,d cases, %4.0f ms with %,d: %.1f times%n",
        what,
        few,
        StoreGround.FEW,
        many,
        StoreGround.MANY,
        many / few);
  }
}
