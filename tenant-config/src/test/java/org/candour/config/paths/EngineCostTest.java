package org.candour.config.paths;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.candour.engine.Engine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Guards the cost of assessing a case, measured in bytes allocated. Allocation barely varies
 * between machines and grows with repeated computation, whereas speed can be measured only on an
 * idle machine ({@code deploy/measure}), so a slowdown would otherwise go unnoticed.
 */
@DisplayName("Assessing a case stays within its allocation budget")
class EngineCostTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int WARM = 30;
  private static final int RUNS = 20;
  private static final long KB = 1024;

  /** The budget, 20% above the measured value. Raise it only deliberately. */
  private static final long MOST_KB = 750;

  @Test
  void with_sixty_entries() {
    long used = kilobytes(MiltonKeynesChildFixture.ofLength(60));
    assertTrue(used <= MOST_KB, used + " kB");
  }

  private static long kilobytes(CaseDriver path) {
    assess(path, WARM);
    long before = THREADS.getCurrentThreadAllocatedBytes();
    assess(path, RUNS);
    return (THREADS.getCurrentThreadAllocatedBytes() - before) / RUNS / KB;
  }

  private static void assess(CaseDriver path, int times) {
    for (int i = 0; i < times; i++) {
      // offers and criteria tests are computed lazily
      int read =
          Engine.assess(path.caseFile(), path.now(), path.now()).all().stream()
              .mapToInt(review -> review.offers().size() + review.tests().size())
              .sum();
      assertTrue(read > 0, "there is something to read");
    }
  }
}
