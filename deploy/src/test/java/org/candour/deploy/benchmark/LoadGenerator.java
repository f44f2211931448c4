package org.candour.deploy.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.benchmark.SimulatedPageUser.Sample;

/** Has users act at a fixed rate, however slow the responses are, until it is stopped. */
final class LoadGenerator implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> acting = new ArrayList<>();
  private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile long until = Long.MAX_VALUE;

  /** Starts the users one after another during the ramp, each at a random moment of a cycle. */
  LoadGenerator(List<SimulatedPageUser> users, Duration every, Duration ramp) {
    long start = System.nanoTime();
    long cycle = every.toNanos();
    Random random = new Random(1);
    for (int index = 0; index < users.size(); index++) {
      long cycles = ramp.toNanos() * index / users.size() / cycle;
      long first = start + cycles * cycle + random.nextLong(cycle);
      SimulatedPageUser user = users.get(index);
      acting.add(
          threads.submit(
              () -> {
                for (long due = first; awaitTurn(due); due += cycle) {
                  samples.addAll(user.act(due));
                }
                return user;
              }));
    }
  }

  /** An action that was due before the stop is still sent, so that a backlog is not hidden. */
  private boolean awaitTurn(long due) throws InterruptedException {
    return !stopped.await(due - System.nanoTime(), TimeUnit.NANOSECONDS) || due < until;
  }

  /** Returns the actions that have been answered so far. */
  List<Sample> samples() {
    return List.copyOf(samples);
  }

  /** Waits for every action that is already due, and returns them all. */
  List<Sample> stop() throws InterruptedException, ExecutionException {
    until = System.nanoTime();
    stopped.countDown();
    for (Future<?> user : acting) {
      user.get();
    }
    return samples();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
