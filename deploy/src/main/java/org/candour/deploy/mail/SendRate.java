package org.candour.deploy.mail;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps this node within the number of emails that the mail server accepts in any minute. */
final class SendRate {
  private final Deque<Instant> recent = new ArrayDeque<>();
  private final int perMinute;
  private final InstantSource clock;

  SendRate(int perMinute, InstantSource clock) {
    this.perMinute = perMinute;
    this.clock = clock;
  }

  static SendRate unlimited() {
    return new SendRate(Integer.MAX_VALUE, InstantSource.system());
  }

  boolean allowsAnother() {
    Instant since = clock.instant().minus(Duration.ofMinutes(1));
    while (!recent.isEmpty() && !recent.getFirst().isAfter(since)) {
      recent.removeFirst();
    }
    return recent.size() < perMinute;
  }

  void count() {
    recent.addLast(clock.instant());
  }
}
