package org.candour.deploy.production;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.deploy.launch.Polling;

/** Tracks the writes that the service acknowledged and the longest time without any write. */
final class AcknowledgedWrites {
  private final Map<String, Integer> entries = new ConcurrentHashMap<>();
  private final Map<String, String> notes = new ConcurrentHashMap<>();
  private final AtomicInteger writes = new AtomicInteger();
  private final AtomicLong last = new AtomicLong(System.nanoTime());
  private final AtomicLong gap = new AtomicLong();

  /** Records one more entry of a case. The first is its referral. */
  void entry(String reference) {
    entries.merge(reference, 1, Integer::sum);
    written();
  }

  /** Records a private note on a case. */
  void note(String id, String reference) {
    notes.put(id, reference);
    written();
  }

  private void written() {
    writes.incrementAndGet();
    long now = System.nanoTime();
    gap.accumulateAndGet(now - last.getAndSet(now), Math::max);
  }

  Map<String, Integer> entries() {
    return entries;
  }

  Map<String, String> notes() {
    return notes;
  }

  /** Waits until more writes are acknowledged than could have been in flight. */
  void awaitMore() {
    int enough = writes() + 10;
    Polling.until("writes are acknowledged", () -> writes() >= enough);
  }

  int writes() {
    return writes.get();
  }

  /** Returns the longest time without a write since the last call. */
  Duration gap() {
    return Duration.ofNanos(gap.getAndSet(0));
  }
}
