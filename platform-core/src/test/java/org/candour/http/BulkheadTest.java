package org.candour.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.http.Bulkhead.State.REFUSED;
import static org.candour.http.Bulkhead.State.RUNNING;
import static org.candour.http.Bulkhead.State.WAITING;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.candour.http.Bulkhead.Limits;
import org.candour.http.Bulkhead.Permit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A few requests run at once, and the rest queue fairly")
@Timeout(30)
class BulkheadTest {
  private static final int QUEUE = 10;
  private static final String ANONYMOUS = BulkheadSlot.userName(null);

  private final Bulkhead bulkhead = new Bulkhead(new Limits(2, 2, 2, QUEUE));

  private static List<Permit> many(int count, IntFunction<Permit> request) {
    return IntStream.range(0, count).mapToObj(request).toList();
  }

  @Test
  void heavy_requests_run_one_for_a_user_two_for_a_partnership_and_four_for_the_node() {
    Bulkhead heavy = new Bulkheads().heavy();

    assertThat(heavy.request("north", "ann").state()).isEqualTo(RUNNING);
    assertThat(heavy.request("north", "ann").state()).isEqualTo(WAITING);
    assertThat(heavy.request("north", "bob").state()).isEqualTo(RUNNING);
    assertThat(heavy.request("north", "cat").state()).isEqualTo(WAITING);
    assertThat(heavy.request("south", "dan").state()).isEqualTo(RUNNING);
    assertThat(heavy.request("east", "eve").state()).isEqualTo(RUNNING);
    assertThat(heavy.request("west", "fay").state()).isEqualTo(WAITING);
  }

  @Test
  void the_reads_of_one_partnership_leave_a_slot_for_another() {
    Bulkhead reads = new Bulkheads().reads();
    many(1_000, user -> reads.request("north", "user-" + user));

    assertThat(reads.request("south", "dan").state()).isEqualTo(RUNNING);
  }

  @Test
  void among_equals_a_released_slot_goes_to_the_request_that_has_waited_longest() {
    List<Permit> permits = many(4, user -> bulkhead.request("north", "user-" + user));

    permits.get(0).release();
    permits.get(0).release();

    assertThat(permits.subList(2, 4)).extracting(Permit::state).containsExactly(RUNNING, WAITING);
  }

  @Test
  void a_partnership_overtakes_a_flood_from_the_many_users_of_another() {
    List<Permit> flood = many(100, user -> bulkhead.request("north", "user-" + user));

    assertIsServedNext(bulkhead.request("south", "dan"), flood);
  }

  @Test
  void a_signed_in_user_overtakes_an_anonymous_flood_at_their_partnership() {
    List<Permit> flood = many(100, request -> bulkhead.request("north", ANONYMOUS));

    assertIsServedNext(bulkhead.request("north", "ann"), flood);
  }

  @Test
  void a_flood_gains_nothing_by_making_up_partnerships() {
    List<Permit> flood = many(100, id -> bulkhead.request("made-up-" + id, "mallory"));

    assertIsServedNext(bulkhead.request("north", "ann"), flood);
  }

  private void assertIsServedNext(Permit permit, List<Permit> flood) {
    assertThat(permit.state()).isEqualTo(WAITING);
    assertThat(bulkhead.waiting()).isEqualTo(QUEUE);
    flood.get(0).release();
    assertThat(permit.state()).isEqualTo(RUNNING);
  }

  @Test
  void a_full_queue_refuses_the_newest_request_without_waiting() {
    List<Permit> permits = many(2 + QUEUE + 1, request -> bulkhead.request("north", "ann"));

    assertThat(permits.get(2 + QUEUE).await(Duration.ofHours(1))).isFalse();
    assertThat(permits).filteredOn(permit -> permit.state() == REFUSED).hasSize(1);
    assertThat(bulkhead.refusals()).isEqualTo(1);
  }

  @Test
  void a_request_that_waits_too_long_is_refused_and_takes_no_later_slot() {
    List<Permit> permits = many(3, request -> bulkhead.request("north", "ann"));

    assertThat(permits.get(2).await(Duration.ZERO)).isFalse();
    permits.forEach(Permit::release);

    assertThat(bulkhead.refusals()).isEqualTo(1);
    assertThat(many(2, request -> bulkhead.request("north", "ann")))
        .extracting(Permit::state)
        .containsExactly(RUNNING, RUNNING);
  }

  @Test
  void a_user_keeps_their_limit_until_their_last_request_has_ended() {
    Bulkhead heavy = new Bulkheads().heavy();
    Permit running = heavy.request("north", "ann");
    Permit refused = heavy.request("north", "ann");
    assertThat(refused.await(Duration.ZERO)).isFalse();
    refused.release();

    Permit next = heavy.request("south", "ann");
    assertThat(next.state()).isEqualTo(WAITING);
    running.release();
    assertThat(next.state()).isEqualTo(RUNNING);
    next.release();
    assertThat(many(2, request -> heavy.request("north", "ann")))
        .extracting(Permit::state)
        .containsExactly(RUNNING, WAITING);
  }

  @Test
  void a_waiting_thread_is_woken_by_a_release() throws Exception {
    List<Permit> permits = many(3, request -> bulkhead.request("north", "ann"));
    FutureTask<Boolean> granted = new FutureTask<>(() -> permits.get(2).await(Duration.ofHours(1)));
    new Thread(granted).start();

    permits.get(0).release();

    assertThat(granted.get()).isTrue();
  }
}
