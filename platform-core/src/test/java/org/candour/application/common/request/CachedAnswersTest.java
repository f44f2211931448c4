package org.candour.application.common.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
@OnDatabase
@DisplayName("Cached and fresh answers agree")
class CachedAnswersTest {
  private static final PersonId NURSE = new PersonId("nurse");

  private enum Change {
    SECONDS,
    HOURS,
    DAYS,
    DEADLINE,
    CLOCK_BEHIND,
    FACT,
    STEP,
    ACTION,
    ERASURE,
    UNRECORDED_ERASURE,
    CONFLICT,
    ROLLBACK,
    APPOINTMENT,
    CALENDAR,
    POLICY
  }

  private boolean conflicted;

  static LongStream seeds() {
    return LongStream.of(1, 2, 3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void after_changes_in_any_order_on_either_node(long seed, TestStore db) {
    CachedCaseFixture fixture = new CachedCaseFixture(db);
    Random random = new Random(seed);
    List<Change> changes = new ArrayList<>(List.of(Change.values()));
    changes.addAll(List.of(Change.CONFLICT, Change.DEADLINE));
    Collections.shuffle(changes, random);
    assertAgree(fixture, List.of());

    for (int i = 0; i < changes.size(); i++) {
      apply(changes.get(i), fixture, random);
      assertAgree(fixture, changes.subList(0, i + 1));
    }

    AssessmentCache.Statistics statistics = CachedCaseFixture.statistics(fixture.second);
    assertThat(statistics.hits()).isGreaterThan(statistics.misses());
  }

  private static void assertAgree(CachedCaseFixture fixture, List<Change> changes) {
    for (String reader : CachedCaseFixture.READERS) {
      List<Object> fresh = fixture.answers(fixture.newNode(), reader);
      for (Casework node : List.of(fixture.first, fixture.second)) {
        assertThat(fixture.answers(node, reader))
            .as("%s after %s", reader, changes)
            .isEqualTo(fresh);
      }
    }
  }

  private void apply(Change change, CachedCaseFixture fixture, Random random) {
    Casework node = random.nextBoolean() ? fixture.first : fixture.second;
    Instant now = fixture.now;
    switch (change) {
      case SECONDS -> fixture.now = now.plusSeconds(random.nextInt(1, 120));
      case HOURS -> fixture.now = now.plus(Duration.ofHours(random.nextInt(1, 12)));
      case DAYS -> fixture.now = now.plus(Duration.ofDays(random.nextInt(1, 5)));
      case DEADLINE -> passNextDeadline(fixture, node);
      case CLOCK_BEHIND -> recordOnSlowClock(fixture);
      case FACT -> fixture.execute(node, Commands.recordFact("died", true));
      case STEP -> fixture.execute(node, RequestedReturnsFixture.ASK);
      case ACTION -> fixture.execute(node, fixture.action("Answer within an hour."));
      case ERASURE -> fixture.erase(node);
      case UNRECORDED_ERASURE -> eraseInDatabase(fixture);
      case CONFLICT -> {
        fixture.changeAccess(
            node,
            conflicted
                ? new AccessCommand.EndConflict(NURSE, "A namesake.")
                : new AccessCommand.DeclareConflict(NURSE, "Knows the family."));
        conflicted = !conflicted;
      }
      case ROLLBACK -> rollBack(fixture, node);
      case APPOINTMENT -> fixture.appoint(node, "officer", "council", new HoldsPost("director"));
      case CALENDAR ->
          fixture.db.run(
              tx ->
                  tx.partnerships()
                      .saveCalendar(
                          fixture.db.here(),
                          new StoredCalendar(2, now, ByteString.utf8("2026-01-20 Snow"))));
      case POLICY -> {
        ByteString text = ByteString.utf8("2");
        StoredFramework second = new StoredFramework(2, fixture.today(), text, text.sha256(), now);
        fixture.db.run(tx -> tx.partnerships().publish(fixture.db.here(), second));
      }
    }
  }

  private static void passNextDeadline(CachedCaseFixture fixture, Casework node) {
    CaseView view = node.cases().view(fixture.user("manager"), fixture.reference).orElseThrow();
    Instant deadline =
        view.assessment().open().stream()
            .flatMap(due -> due.dueBefore().stream())
            .filter(fixture.now::isBefore)
            .findFirst()
            .orElse(LondonTime.endOf(fixture.today()));
    fixture.now = deadline.minusNanos(1_000);
    assertAgree(fixture, List.of(Change.DEADLINE));
    fixture.now = deadline;
  }

  private static void recordOnSlowClock(CachedCaseFixture fixture) {
    Instant start = fixture.now;
    fixture.now = start.plusSeconds(2);
    fixture.execute(fixture.first, fixture.action("Write to the school."));
    fixture.now = start.plusSeconds(1);
    fixture.execute(fixture.second, fixture.action("Visit the school."));
    assertAgree(fixture, List.of(Change.CLOCK_BEHIND));
    fixture.now = start.plusSeconds(2);
  }

  /** Changes the values but not the head of the journal. */
  private static void eraseInDatabase(CachedCaseFixture fixture) {
    PartnershipId here = fixture.db.here();
    fixture.db.run(
        tx -> {
          String id = tx.cases().byReference(here, fixture.reference).orElseThrow().id();
          List<StoredValue> values = tx.journals().values(here, id);
          assertThat(tx.journals().erase(here, id, values.get(values.size() - 1).id(), fixture.now))
              .isTrue();
        });
  }

  private static void rollBack(CachedCaseFixture fixture, Casework node) {
    CaseService failing =
        new CaseService(
            node.cases().runner(),
            node.cases().queries(),
            (context, row, assessment) -> {
              throw new IllegalStateException("rolled back");
            });
    assertThatThrownBy(
            () ->
                failing.execute(
                    fixture.user("manager"),
                    fixture.reference,
                    fixture.action("Never agreed."),
                    CommandOptions.now()))
        .hasMessage("rolled back");
  }
}
