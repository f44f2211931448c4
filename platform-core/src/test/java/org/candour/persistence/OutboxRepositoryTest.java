package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.candour.application.Casework;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.OutboxDelivery;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The outbox and the lease")
class OutboxRepositoryTest {
  private static final Instant NOW = TestStore.NOW;
  private static final Instant LATER = NOW.plus(Duration.ofMinutes(5));

  private static OutboxRow message(PersonId to, String subject, String occurrence) {
    return OutboxRow.of(TestStore.id(), to, "yours", subject, "r/s/post:x", occurrence, NOW);
  }

  private static OutboxRepository.Ready ready(Instant now) {
    return new OutboxRepository.Ready(now, now, now, now);
  }

  private static List<OutboxRow> take(TestStore db, Instant now) {
    return db.repository(OutboxRepository.class)
        .claimMail(db.here(), ready(now), now.plus(Duration.ofMinutes(5)));
  }

  private static List<String> ids(List<OutboxRow> rows) {
    return rows.stream().map(OutboxRow::id).toList();
  }

  @Test
  void deduplicate_messages_and_batch_them_per_person(TestStore db) {
    db.addSamAndPat(db.here());
    String subject = db.openCase(db.here());
    OutboxRow first = message(TestStore.SAM, subject, "1");
    OutboxRow moved = message(TestStore.SAM, subject, "2");
    db.repository(OutboxRepository.class).put(db.here(), List.of(first, moved));
    db.repository(OutboxRepository.class)
        .put(db.here(), List.of(message(TestStore.SAM, subject, "1")));
    db.repository(OutboxRepository.class)
        .put(db.here(), List.of(message(TestStore.PAT, subject, "1")));
    List<OutboxRow> taken = take(db, NOW);
    assertEquals(ids(List.of(first, moved)).stream().sorted().toList(), ids(taken));
    assertEquals(1, taken.stream().map(OutboxRow::mail).distinct().count());
    assertEquals(TestStore.PAT, take(db, NOW).get(0).person());
    assertEquals(List.of(), take(db, NOW));
  }

  @Test
  void give_a_mail_to_another_worker_under_the_same_id_when_the_claim_expires(TestStore db) {
    db.addSamAndPat(db.here());
    String subject = db.openCase(db.here());
    db.repository(OutboxRepository.class)
        .put(db.here(), List.of(message(TestStore.SAM, subject, "1")));
    OutboxRow taken = take(db, NOW).get(0);
    assertEquals(List.of(), take(db, NOW.plusSeconds(60)));
    OutboxRow again = take(db, LATER).get(0);
    assertEquals(taken.mail(), again.mail());
    assertEquals(2, again.attempts());
    db.repository(OutboxRepository.class)
        .end(db.here(), List.of(taken.id()), OutboxRow.State.SENT, "", LATER);
    assertEquals(List.of(), take(db, LATER.plus(Duration.ofDays(1))));
  }

  /** A database server fails during commit, so the result is unknown. */
  @Test
  void do_not_resend_if_the_database_fails_while_recording_delivery(TestStore db) {
    db.addSamAndPat(db.here());
    String subject = db.openCase(db.here());
    db.repository(OutboxRepository.class)
        .put(db.here(), List.of(message(TestStore.SAM, subject, "1")));
    AtomicBoolean goes = new AtomicBoolean(true);
    Store failing =
        new Store() {
          @Override
          public <T> T inTransaction(Work<T> work) {
            if (goes.getAndSet(false)) {
              throw new DatabaseUnavailableException(new IOException("gone"), false);
            }
            return db.store().inTransaction(work);
          }
        };
    new OutboxDelivery(failing, () -> NOW).markSent(db.here(), take(db, NOW).get(0).mail());
    assertEquals(List.of(), take(db, LATER));
  }

  @Test
  void let_two_workers_take_at_the_same_time_without_waiting_or_sharing(TestStore db) {
    db.addSamAndPat(db.here());
    String subject = db.openCase(db.here());
    db.repository(OutboxRepository.class)
        .put(
            db.here(),
            List.of(
                message(TestStore.SAM, subject, "1").unbatched(NOW),
                message(TestStore.SAM, subject, "2").unbatched(NOW)));
    List<OutboxRow> all = new ArrayList<>();
    db.run(
        tx -> {
          all.addAll(tx.repository(OutboxRepository.class).claimMail(db.here(), ready(NOW), LATER));
          // the second worker skips rows that the first has locked
          all.addAll(take(db, NOW));
        });
    all.addAll(take(db, NOW));
    assertEquals(2, all.size());
    assertEquals(2, all.stream().map(OutboxRow::id).distinct().count());
  }

  @Test
  void purge_old_sent_messages_but_not_notices_or_pending_ones(TestStore db) {
    db.addSamAndPat(db.here());
    String subject = db.openCase(db.here());
    List<OutboxRow> rows =
        List.of(
            message(TestStore.SAM, subject, "sent"),
            message(TestStore.SAM, subject, "dropped"),
            message(TestStore.SAM, subject, "failed"),
            message(TestStore.SAM, subject, "waits"),
            OutboxRow.of(TestStore.id(), TestStore.SAM, "notice", subject, "r/s", "1", NOW),
            OutboxRow.of(TestStore.id(), TestStore.SAM, "yours", subject, "a", "late", LATER));
    db.run(
        tx -> {
          tx.repository(OutboxRepository.class).put(db.here(), rows);
          for (int row : List.of(0, 4, 5)) {
            tx.repository(OutboxRepository.class)
                .end(db.here(), List.of(rows.get(row).id()), OutboxRow.State.SENT, "", LATER);
          }
          tx.repository(OutboxRepository.class)
              .end(db.here(), ids(rows.subList(1, 2)), OutboxRow.State.DROPPED, "", LATER);
          tx.repository(OutboxRepository.class)
              .end(db.here(), ids(rows.subList(2, 3)), OutboxRow.State.FAILED, "no", LATER);
        });
    Casework casework = new Casework(db.store(), TestStore.newCache(), () -> LATER);
    casework.mail().purge(db.here(), Duration.ofMinutes(1));
    assertEquals(
        List.of("1", "failed", "late", "waits"),
        db.repository(OutboxRepository.class).since(db.here(), NOW).stream()
            .map(OutboxRow::occurrence)
            .sorted()
            .toList());
  }

  @Test
  void keep_a_job_on_one_node_until_its_lease_expires(TestStore db) {
    String job = "job-" + db.here();
    Duration length = Duration.ofHours(1);
    assertTrue(db.repository(LeaseRepository.class).tryLease(job, "node-1", length));
    assertFalse(db.repository(LeaseRepository.class).tryLease(job, "node-2", length));
    assertTrue(db.repository(LeaseRepository.class).tryLease(job, "node-1", length), "prolonged");
    // The holder renews for no time, so the lease has expired by the next statement.
    assertTrue(db.repository(LeaseRepository.class).tryLease(job, "node-1", Duration.ZERO));
    assertTrue(db.repository(LeaseRepository.class).tryLease(job, "node-2", length));
    assertFalse(db.repository(LeaseRepository.class).tryLease(job, "node-1", length));
  }
}
