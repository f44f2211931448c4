package org.candour.deploy.benchmark;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Repeats a round of work until compilation is under a tenth of each service's processor time. */
final class WarmUp {
  private static final double MAX_COMPILER_SHARE = 0.1;

  /** The most time that one benchmark spends on warming up, give or take a round. */
  static final Duration LIMIT =
      Duration.ofSeconds(Integer.getInteger("candour.measure.warmup", 270));

  @FunctionalInterface
  interface Round {
    void run() throws Exception;
  }

  private WarmUp() {}

  /** Runs at least one round, and prints whether the limit ended the warm-up. */
  static void run(Duration limit, List<ProcessorClock> services, Round round) throws Exception {
    long begin = System.nanoTime();
    double share;
    Duration taken;
    do {
      share = largestCompilerShare(services, round);
      taken = Duration.ofNanos(System.nanoTime() - begin);
    } while (share >= MAX_COMPILER_SHARE && taken.compareTo(limit) < 0);
    System.out.printf(
        Locale.UK,
        "Warm-up %s after %d s, with compilation at %.0f%% of processor time%n",
        share < MAX_COMPILER_SHARE ? "finished" : "HIT ITS TIME LIMIT",
        taken.toSeconds(),
        100 * share);
  }

  private static double largestCompilerShare(List<ProcessorClock> services, Round round)
      throws Exception {
    List<ProcessorClock.Times> before = services.stream().map(ProcessorClock::read).toList();
    round.run();
    return IntStream.range(0, services.size())
        .mapToDouble(i -> services.get(i).read().minus(before.get(i)).compilerShare())
        .max()
        .orElseThrow();
  }
}
