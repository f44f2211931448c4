package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.mail.OutboxRepository;
import org.candour.application.mail.OutboxRow;
import org.candour.application.store.PendingWorkRepository;
import org.candour.application.store.PendingWorkRepository.Work;
import org.candour.application.store.PersonRow;
import org.candour.application.store.files.FileRepository;
import org.candour.application.store.files.FileRow;
import org.candour.application.store.files.FileTextRepository;
import org.junit.jupiter.api.Test;

@OnDatabase
class PendingWorkTest {
  private static List<Work> pending(TestStore db) {
    return Stream.of(Work.values())
        .filter(
            work ->
                db.get(tx -> tx.repository(PendingWorkRepository.class).partnershipsWith(work))
                    .contains(db.here()))
        .toList();
  }

  @Test
  void a_partnership_is_listed_only_for_the_work_that_it_has(TestStore db) {
    String id = db.openCase(db.here());
    db.run(tx -> tx.appointments().upsertPerson(db.here(), new PersonRow(TestStore.SAM, "Sam")));
    assertThat(pending(db)).isEmpty();

    OutboxRow email =
        OutboxRow.of(TestStore.id(), TestStore.SAM, "yours", id, "a", "1", TestStore.NOW);
    db.run(tx -> tx.repository(OutboxRepository.class).put(db.here(), List.of(email)));
    assertThat(pending(db)).containsExactly(Work.EMAILS);

    db.run(
        tx -> {
          tx.repository(OutboxRepository.class)
              .end(db.here(), List.of(email.id()), OutboxRow.State.SENT, "", TestStore.NOW);
          FileRepository files = tx.repository(FileRepository.class);
          files.begin(db.here(), "f1", false, TestStore.NOW);
          files.complete(db.here(), "f1", TestStore.sha(), 0, FileRow.Scan.NONE);
          files.attach(db.here(), "f1", id, 1);
        });
    assertThat(pending(db)).containsExactly(Work.FILES);

    db.run(
        tx ->
            tx.repository(FileTextRepository.class)
                .put(db.here(), "f1", TestStore.sha(), TestStore.sha()));
    assertThat(pending(db)).isEmpty();

    db.run(tx -> tx.repository(FileRepository.class).erase(db.here(), id, 1));
    assertThat(pending(db)).containsExactly(Work.FILES);
  }
}
