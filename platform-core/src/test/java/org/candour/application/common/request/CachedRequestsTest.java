package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.candour.application.AssessmentCounter;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("With the assessment cache")
class CachedRequestsTest {
  @Test
  void each_entry_needs_one_assessment_which_the_next_read_reuses(TestStore db) {
    CachedCaseFixture fixture = new CachedCaseFixture(db);
    List<CaseCommand> commands =
        List.of(
            RequestedReturnsFixture.ASK,
            Commands.recordFact("died", true),
            Commands.agreeAction("Personal text.", "police", fixture.today()));

    int made =
        AssessmentCounter.during(
            () -> {
              for (CaseCommand command : commands) {
                fixture.now = fixture.now.plusSeconds(1);
                fixture.execute(fixture.first, command);
                assertThat(
                        fixture
                            .first
                            .overview()
                            .view(fixture.user("manager"), fixture.reference)
                            .orElseThrow()
                            .intact())
                    .isTrue();
              }
            });

    assertThat(made).isEqualTo(commands.size());
  }

  @Test
  void an_erasure_removes_the_case_from_memory(TestStore db) {
    CachedCaseFixture fixture = new CachedCaseFixture(db);
    assertThat(CachedCaseFixture.statistics(fixture.first).usedBytes()).isPositive();

    fixture.erase(fixture.first);

    assertThat(CachedCaseFixture.statistics(fixture.first).usedBytes()).isZero();
  }

  @Test
  void concurrent_readers_each_get_their_own_view(TestStore db) throws Exception {
    CachedCaseFixture fixture = new CachedCaseFixture(db);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (int round = 0; round < 2; round++) {
        // the first node now has an assessment whose lazy parts are unread, and the second has none
        fixture.execute(fixture.first, fixture.action("Action " + round));
        Casework node = round % 2 == 0 ? fixture.first : fixture.second;
        CyclicBarrier together = new CyclicBarrier(CachedCaseFixture.READERS.size());
        List<Callable<Object>> readers = new ArrayList<>();
        for (String reader : CachedCaseFixture.READERS) {
          List<Object> fresh = fixture.answers(fixture.newNode(), reader);
          readers.add(
              () -> {
                together.await();
                return assertThat(fixture.answers(node, reader)).as(reader).isEqualTo(fresh);
              });
        }
        for (Future<Object> result : threads.invokeAll(readers)) {
          result.get();
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
