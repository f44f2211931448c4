package org.candour.deploy.benchmark;

import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Measures throughput per second. */
public final class Throughput {
  private Throughput() {}

  /** Runs a fixed number of tasks, numbered from 0, with each thread taking the next. */
  static double perSecond(int threads, int pieces, IntConsumer work) throws Exception {
    AtomicInteger next = new AtomicInteger();
    Callable<Void> each =
        () -> {
          for (int piece = next.getAndIncrement(); piece < pieces; piece = next.getAndIncrement()) {
            work.accept(piece);
          }
          return null;
        };
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      long begin = System.nanoTime();
      for (Future<Void> done : pool.invokeAll(Collections.nCopies(threads, each))) {
        done.get();
      }
      return pieces * 1e9 / (System.nanoTime() - begin);
    } finally {
      pool.shutdownNow();
    }
  }

  public static double median(double... runs) {
    double[] sorted = runs.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
