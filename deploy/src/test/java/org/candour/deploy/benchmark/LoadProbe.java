package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.api.TestApiClient;

/**
 * Measures a piece of work in the running service: its time, the service's CPU time and heap, and
 * the slowest request of another partnership in the meantime.
 */
record LoadProbe(SmallHeapService running, TestApiClient bystander, String bystanderPath) {
  private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(200);
  private static final Pattern COLLECTION = Pattern.compile("(\\d+)M->(\\d+)M\\(");

  /** Runs the work, which returns a description of its result, and prints one line. */
  void measure(String name, Callable<String> work) throws Exception {
    int logStart = gcLog().length();
    double cpuBefore = running.processorTime();
    AtomicBoolean finished = new AtomicBoolean();
    ExecutorService thread = Executors.newSingleThreadExecutor();
    Future<Long> slowest = thread.submit(() -> slowestRequest(finished));
    long start = System.nanoTime();
    String result;
    try {
      result = work.call();
    } finally {
      finished.set(true);
      thread.shutdown();
    }
    System.out.printf(
        Locale.UK,
        "%s (%s): %.1f s, %.1f s of CPU; %s; slowest other request %d ms%n",
        name,
        result,
        (System.nanoTime() - start) / 1e9,
        running.processorTime() - cpuBefore,
        heap(gcLog().substring(logStart)),
        slowest.get() / 1_000_000);
  }

  private long slowestRequest(AtomicBoolean finished) throws InterruptedException {
    long slowest = 0;
    do {
      long start = System.nanoTime();
      bystander.get(bystanderPath).expectStatus(200);
      slowest = Math.max(slowest, System.nanoTime() - start);
      Thread.sleep(BETWEEN_REQUESTS.toMillis());
    } while (!finished.get());
    return slowest;
  }

  private String gcLog() throws IOException {
    return Files.readString(running.gcLog());
  }

  /** The heap in use before a collection includes garbage; after it, mostly live data. */
  static String heap(String log) {
    int before = 0;
    int after = 0;
    for (Matcher collection = COLLECTION.matcher(log); collection.find(); ) {
      before = Math.max(before, Integer.parseInt(collection.group(1)));
      after = Math.max(after, Integer.parseInt(collection.group(2)));
    }
    return before == 0
        ? "no garbage collection"
        : "peak heap " + after + " MB after a collection, " + before + " MB before";
  }
}
