package org.candour.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.candour.http.Bulkhead.Permit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("Only a few heavy requests run at once")
@Timeout(30)
class BulkheadTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Bulkhead bulkhead = new Bulkhead();

  private Optional<Permit> now(String partnership, String user) {
    return bulkhead.acquire(partnership, user, Duration.ZERO);
  }

  /** Returns once the request is in the queue. */
  private FutureTask<Optional<Permit>> queued(String partnership, String user) {
    FutureTask<Optional<Permit>> request =
        new FutureTask<>(() -> bulkhead.acquire(partnership, user, LONG));
    Thread thread = new Thread(request);
    thread.start();
    while (thread.getState() != Thread.State.TIMED_WAITING && !request.isDone()) {
      Thread.onSpinWait();
    }
    return request;
  }

  @Test
  void one_for_a_user_two_for_a_partnership_and_four_for_the_node() {
    assertThat(now("north", "ann")).isPresent();
    assertThat(now("north", "ann")).isEmpty();
    assertThat(now("north", "bob")).isPresent();
    assertThat(now("north", "cat")).isEmpty();
    assertThat(now("south", "dan")).isPresent();
    assertThat(now("east", "eve")).isPresent();
    assertThat(now("west", "fay")).isEmpty();
  }

  @Test
  void a_released_slot_goes_to_the_request_that_has_waited_longest() throws Exception {
    Permit first = now("north", "ann").orElseThrow();
    FutureTask<Optional<Permit>> second = queued("north", "ann");
    FutureTask<Optional<Permit>> third = queued("north", "ann");

    bulkhead.release(first);

    Permit granted = second.get(10, TimeUnit.SECONDS).orElseThrow();
    assertThat(third).isNotDone();
    bulkhead.release(granted);
    assertThat(third.get(10, TimeUnit.SECONDS)).isPresent();
  }

  @Test
  void a_full_queue_refuses_at_once_and_does_not_delay_another_partnership() {
    assertThat(now("north", "ann")).isPresent();
    List<FutureTask<Optional<Permit>>> queue = new ArrayList<>();
    for (int i = 0; i < Bulkhead.WAITING_PER_PARTNERSHIP; i++) {
      queue.add(queued("north", "ann"));
    }

    assertThat(bulkhead.acquire("north", "ann", LONG)).isEmpty();
    assertThat(now("south", "dan")).isPresent();
    queue.forEach(request -> request.cancel(true));
  }

  @Test
  void a_waiting_request_cannot_hold_the_lock_of_the_cdi_proxy() {
    assertThat(Bulkhead.class.getDeclaredMethods())
        .noneMatch(method -> Modifier.isSynchronized(method.getModifiers()));
  }
}
