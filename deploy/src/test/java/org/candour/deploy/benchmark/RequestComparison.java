package org.candour.deploy.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * One row of {@link RequestBenchmark}: the same request to an earlier release and to this build.
 */
final class RequestComparison {
  private final String name;
  private final Workload earlier;
  private final Workload current;
  private final List<MeasuredBuild.Sample> before = new ArrayList<>();
  private final List<MeasuredBuild.Sample> now = new ArrayList<>();

  RequestComparison(String name, Workload earlier, Workload current) {
    this.name = name;
    this.earlier = earlier;
    this.current = current;
  }

  void warmUp() throws Exception {
    earlier.warmUp();
    current.warmUp();
  }

  /**
   * Runs both builds at once. A virtual core's speed changes from second to second by far more than
   * they differ, and so it changes for both alike.
   */
  void measure(int connections) throws Exception {
    FutureTask<MeasuredBuild.Sample> other = new FutureTask<>(() -> earlier.turn(connections));
    new Thread(other, "earlier release").start();
    now.add(current.turn(connections));
    before.add(other.get());
  }

  static void printHeadings() {
    System.out.printf(
        "%-8s %9s %9s %13s %11s %10s%n",
        "", "a second", "JVM, ms", "database, ms", "statements", "compiling");
  }

  void print() {
    double[] ratios =
        IntStream.range(0, now.size())
            .mapToDouble(i -> before.get(i).millis() / now.get(i).millis())
            .sorted()
            .toArray();
    double ratio = Throughput.median(ratios);
    System.out.printf(
        Locale.UK,
        "%s: ratio %.2f (%.2f to %.2f)%n",
        name,
        ratio,
        ratios[0],
        ratios[ratios.length - 1]);
    print("before", before);
    print("now", now);
  }

  private static void print(String label, List<MeasuredBuild.Sample> samples) {
    System.out.printf(
        Locale.UK,
        "  %-6s %,9.1f %9.2f %13.2f %11.1f %9.0f%%%n",
        label,
        median(samples, MeasuredBuild.Sample::perSecond),
        median(samples, sample -> sample.perRequest(sample.times().jvm())),
        median(samples, sample -> sample.perRequest(sample.times().database())),
        median(samples, sample -> sample.perRequest(sample.statements())),
        median(samples, sample -> 100 * sample.times().compilerShare()));
  }

  private static double median(
      List<MeasuredBuild.Sample> samples, ToDoubleFunction<MeasuredBuild.Sample> figure) {
    return Throughput.median(samples.stream().mapToDouble(figure).toArray());
  }
}
