package org.candour.deploy.benchmark.growth;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.deploy.benchmark.ProcessorClock;
import org.candour.deploy.benchmark.Throughput;

/** Measures what one request costs the service and its database, in processor time. */
record CostMeter(ProcessorClock clock, int rounds) {
  /** The clock ticks every 10 ms, so a shorter sample would be too coarse. */
  private static final long SAMPLE_MILLIS = 250;

  /**
   * Keeps a row within the rate limits. A read that is too cheap to fill a sample is mostly fixed
   * cost, so its ratio is far from the limit.
   */
  private static final int MOST_READS = 10;

  private static final int WRITES = 3;

  /** A request that costs this much warms itself up, and varies too little to need more rounds. */
  private static final double SLOW_MILLIS = 3_000;

  private static final Duration QUIET_SPELL = Duration.ofMillis(250);
  private static final long QUIET_MILLIS = 30;
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

  /**
   * Returns the median milliseconds on each input. A round visits every input, so that warming up
   * and other work on the machine affect them alike. The first round is only a warm-up.
   */
  <T> double[] measure(Row<T> row, List<T> inputs) {
    awaitQuiet();
    boolean slow = Arrays.stream(round(row, inputs)).anyMatch(millis -> millis > SLOW_MILLIS);
    List<double[]> measured =
        Stream.generate(() -> round(row, inputs)).limit(slow ? 1 : rounds).toList();
    return IntStream.range(0, inputs.size())
        .mapToDouble(
            input ->
                Throughput.median(measured.stream().mapToDouble(round -> round[input]).toArray()))
        .toArray();
  }

  private <T> double[] round(Row<T> row, List<T> inputs) {
    return inputs.stream().mapToDouble(input -> sample(row, input)).toArray();
  }

  private <T> double sample(Row<T> row, T input) {
    long millis = 0;
    int requests = 0;
    while (needsMore(row.kind(), requests, millis)) {
      Runnable request = row.prepare().apply(input);
      long before = used();
      request.run();
      millis += used() - before;
      requests++;
    }
    return (double) millis / requests;
  }

  private static boolean needsMore(Row.Kind kind, int requests, long millis) {
    return switch (kind) {
      case READ -> millis < SAMPLE_MILLIS && requests < MOST_READS;
      case WRITE -> requests < WRITES;
      case PACK -> requests < 1;
    };
  }

  /** Lets background jobs end, and any request that the last row gave up on. */
  private void awaitQuiet() {
    long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
    long before;
    do {
      before = used();
      Client.pause(QUIET_SPELL);
    } while (used() - before > QUIET_MILLIS && System.nanoTime() < deadline);
  }

  private long used() {
    ProcessorClock.Times times = clock.read();
    return times.jvm() + times.database();
  }
}
