package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.deploy.benchmark.SimulatedPageUser.Sample;

/** What users saw, and what the service used, between two readings. */
record LoadResult(Reading from, Reading to, List<Sample> samples) {
  private static final String REQUESTS = "candour_request_duration_seconds_count";

  /** Keeps the actions that were due between the readings. */
  LoadResult {
    samples =
        samples.stream()
            .filter(sample -> sample.due() >= from.nanos() && sample.due() < to.nanos())
            .toList();
  }

  /** A service's totals at one moment of {@link System#nanoTime}. */
  record Reading(long nanos, ProcessorClock.Times times, ScrapedMetrics metrics, String gcLog) {
    static Reading of(SmallHeapService running, ProcessorClock clock)
        throws IOException, InterruptedException {
      return new Reading(
          System.nanoTime(),
          clock.read(),
          ScrapedMetrics.of(running.service()),
          Files.readString(running.gcLog()));
    }

    double requests() {
      return metrics.value(REQUESTS, "page") + metrics.value(REQUESTS, "interface");
    }
  }

  double p95() {
    return percentile(samples, 95);
  }

  double slowest() {
    return percentile(samples, 100);
  }

  LoadResult only(String action) {
    return new LoadResult(
        from, to, samples.stream().filter(sample -> sample.action().equals(action)).toList());
  }

  long refusals() {
    return samples.stream().filter(Sample::refused).count();
  }

  /** Returns the first few errors. An orderly refusal of a read is not one. */
  List<String> errors() {
    return samples.stream().flatMap(sample -> sample.error().stream()).limit(10).toList();
  }

  private ProcessorClock.Times used() {
    return to.times().minus(from.times());
  }

  private double perRequest(long millis) {
    return millis / (to.requests() - from.requests());
  }

  void print(String title) {
    double seconds = (to.nanos() - from.nanos()) / 1e9;
    System.out.printf(
        Locale.UK,
        "%n%s: %.0f s, %.1f actions a second; load average %.1f%n%-24s %8s %8s %8s %8s %8s %8s%n",
        title,
        seconds,
        samples.size() / seconds,
        HostedService.loadAverage(),
        "ms",
        "actions",
        "median",
        "p95",
        "slowest",
        "refused",
        "errors");
    samples.stream()
        .collect(Collectors.groupingBy(Sample::action, TreeMap::new, Collectors.toList()))
        .forEach(LoadResult::printRow);
    printRow("all", samples);
    ProcessorClock.Times used = used();
    System.out.printf(
        Locale.UK,
        "processor ms a request, over %.0f: service %.1f, database %.1f, JIT compiler %.1f%n"
            + "share of a core: service and compiler %.0f%%, database %.0f%%; %s%n",
        to.requests() - from.requests(),
        perRequest(used.jvm()),
        perRequest(used.database()),
        perRequest(used.compiler()),
        (used.jvm() + used.compiler()) / seconds / 10,
        used.database() / seconds / 10,
        LoadProbe.heap(to.gcLog().substring(Math.min(from.gcLog().length(), to.gcLog().length()))));
    errors().forEach(error -> System.out.println("error: " + error));
  }

  private static void printRow(String action, List<Sample> samples) {
    System.out.printf(
        Locale.UK,
        "%-24s %8d %8.0f %8.0f %8.0f %8d %8d%n",
        action,
        samples.size(),
        percentile(samples, 50),
        percentile(samples, 95),
        percentile(samples, 100),
        samples.stream().filter(Sample::refused).count(),
        samples.stream().filter(sample -> sample.error().isPresent()).count());
  }

  private static double percentile(List<Sample> samples, int percent) {
    double[] sorted = samples.stream().mapToDouble(Sample::millis).sorted().toArray();
    return sorted.length == 0 ? Double.NaN : sorted[(sorted.length * percent + 99) / 100 - 1];
  }
}
