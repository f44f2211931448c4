package org.candour.deploy.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Measures throughput per second. */
final class Throughput {
  private Throughput() {}

  /** Runs each task repeatedly on its own thread until the time is up. */
  static double perSecond(Duration length, List<? extends Runnable> works) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(works.size());
    try {
      long begin = System.nanoTime();
      long until = begin + length.toNanos();
      List<Future<Long>> counts = new ArrayList<>();
      for (Runnable work : works) {
        counts.add(threads.submit(() -> done(work, until)));
      }
      long done = 0;
      for (Future<Long> count : counts) {
        done += count.get();
      }
      return done * 1e9 / (System.nanoTime() - begin);
    } finally {
      threads.shutdownNow();
    }
  }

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

  private static long done(Runnable work, long until) {
    long done = 0;
    while (System.nanoTime() < until) {
      work.run();
      done++;
    }
    return done;
  }

  static double median(double... runs) {
    double[] sorted = runs.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
