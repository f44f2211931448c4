package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.ReviewProgressRow.Phase;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.common.store.progress.UndatedOrder;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.journal.DelayKind;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Kind;
import org.candour.engine.tasks.TaskOwner;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The projection of review progress")
class ProgressRepositoryTest {
  private static final Instant NOW = TestStore.NOW;
  private static final LocalDate DAY = LocalDate.of(2026, 1, 5);
  private static final AccessScope OWNER = TestStore.ALL.owing(Set.of("post:manager"));
  private static final ReviewProgressRow REVIEW = review("review-1", NOW);
  private static final List<Task> TASKS =
      List.of(
          task("return", "agency:police", Kind.RETURN, Optional.of(NOW)),
          task("send", "post:manager", Kind.DO, Optional.of(NOW)),
          task("endorse", "post:manager", Kind.APPROVE, Optional.empty()),
          new Task(
              "review-1",
              "draft",
              Kind.DO,
              new TaskOwner("post:manager", "an owner"),
              "A task with a target",
              new Task.Timing(
                  DAY,
                  Optional.empty(),
                  Optional.of(new Task.Due(NOW.plusSeconds(60), true, Task.Due.SET_BY_UNIT))),
              Task.Rank.FIRST));

  private static ReviewProgressRow review(String id, Instant urgentAt) {
    ClockSnapshot clock =
        new ClockSnapshot(
            "Report due",
            List.of("decide", "report"),
            DAY,
            NOW,
            StatutoryClock.Unit.WORKING_DAY,
            15,
            false,
            true);
    return new ReviewProgressRow(
        id,
        "rapid",
        Phase.INITIAL,
        urgentAt,
        "Décision",
        "review",
        "A local review",
        5,
        3,
        Optional.of(clock),
        "Phase",
        Optional.of(clock.due()),
        true,
        Optional.of(
            new Delay(DelayKind.INQUEST, DAY, Optional.of(DAY.plusDays(9)), Optional.empty())),
        "Name");
  }

  private static Task task(String step, String owes, Kind kind, Optional<Instant> due) {
    return new Task(
        "review-1",
        step,
        kind,
        new TaskOwner(owes, "an owner"),
        "A task",
        new Task.Timing(
            DAY, Optional.empty(), due.map(before -> new Task.Due(before, false, "R-1"))),
        Task.Rank.FIRST);
  }

  private static <T> T ask(TestStore db, Function<ProgressRepository, T> query) {
    return db.get(tx -> query.apply(tx.repository(ProgressRepository.class)));
  }

  private static <T> T tasks(TestStore db, Function<TaskRepository, T> query) {
    return db.get(tx -> query.apply(tx.repository(TaskRepository.class)));
  }

  private static void store(
      TestStore db, String id, List<ReviewProgressRow> reviews, List<Task> tasks) {
    db.run(
        tx -> {
          ProgressRepository repository = tx.repository(ProgressRepository.class);
          repository.replaceReviews(
              db.here(), tx.cases().byId(db.here(), id).orElseThrow(), reviews);
          tx.repository(TaskRepository.class).replace(db.here(), id, tasks);
        });
  }

  /** Sends every kind of write, and returns arguments with which each query finds something. */
  static Map<String, List<Object>> fill(TestStore db, String id) {
    store(
        db,
        id,
        List.of(review("review-2", NOW)),
        List.of(task("old", "post:manager", Kind.DO, Optional.empty())));
    store(db, id, List.of(REVIEW), TASKS);
    db.repository(TaskRepository.class).markCurrent(db.here(), id);
    Map<String, List<Object>> questions = new HashMap<>();
    questions.put("ProgressRepository.outdated", List.of("", 5));
    questions.put("ProgressRepository.ofCases", List.of(OWNER, List.of(id)));
    questions.put("ProgressRepository.mostUrgent", List.of(OWNER, Phase.INITIAL, 5));
    questions.put("ProgressRepository.worstFirst", List.of(OWNER, Set.of(), 5));
    questions.put("ProgressRepository.casesIn", List.of(List.of(Phase.INITIAL), 5));
    questions.put("ProgressRepository.count", List.of(OWNER, Phase.INITIAL, 5L));
    questions.put("ProgressRepository.clocks", List.of(OWNER, NOW.minusSeconds(1), NOW, 5L, 5));
    questions.put(
        "ProgressRepository.ending", List.of(OWNER, Set.of("rapid"), NOW.minusSeconds(1), NOW, 5));

    questions.put("TaskRepository.dependingOnPeople", List.of());
    questions.put("TaskRepository.uncheckedSince", List.of(NOW.plusSeconds(60)));
    questions.put("TaskRepository.ofCases", List.of(List.of(id), Set.of()));
    questions.put("TaskRepository.undated", List.of(OWNER, true, NOW, 5));
    questions.put("TaskRepository.mostNeeded", List.of(OWNER, UndatedOrder.byNeed(NOW), 5));
    questions.put("TaskRepository.everyonesDated", List.of(OWNER, List.of(Kind.values()), NOW, 5));
    questions.put("TaskRepository.withUnitTargets", List.of(OWNER, NOW, 5));
    questions.put("TaskRepository.dated", List.of(OWNER, DueFilter.all(), NOW, 1));
    questions.put("TaskRepository.pressing", List.of(OWNER, NOW, NOW, 1, 5));
    questions.put("TaskRepository.countDated", List.of(OWNER, DueFilter.all(), NOW, 5L));
    questions.put(
        "TaskRepository.ofOthers", List.of(OWNER, Set.of("post:other"), DueFilter.all(), NOW, 5));
    questions.put(
        "TaskRepository.countOfOthers",
        List.of(OWNER, Set.of("post:other"), DueFilter.all(), NOW, 5L));
    questions.put("TaskRepository.ofKinds", List.of(OWNER, List.of(Kind.APPROVE), NOW, 5));
    questions.put("TaskRepository.atStep", List.of(OWNER, REVIEW.type(), TASKS.get(0).step(), 5));
    questions.put(
        "TaskRepository.owedBy", List.of(Optional.empty(), OWNER.responsibleParty(), NOW, 5));
    questions.put("TaskRepository.countOverdueReturns", List.of(OWNER, NOW, 5L));
    questions.put(
        "ProgressRepository.matching", List.of(OWNER, CaseFilter.all(), ReviewFilter.NONE, 0L, 5));
    questions.put(
        "ProgressRepository.countMatching", List.of(OWNER, CaseFilter.all(), ReviewFilter.NONE));
    return questions;
  }

  @Test
  void holds_only_the_reviews_and_tasks_last_stored(TestStore db) {
    String id = db.openCase(db.here());
    fill(db, id);

    List<ReviewItem> reviews = ask(db, progress -> progress.ofCases(db.here(), OWNER, List.of(id)));
    List<Task> tasks =
        tasks(db, stored -> stored.ofCases(db.here(), List.of(id), Set.of())).get(id);

    assertThat(reviews).extracting(ReviewItem::row).containsExactly(REVIEW);
    assertThat(tasks).containsExactlyInAnyOrderElementsOf(TASKS);
  }

  @Test
  void lists_the_tasks_that_the_engine_calls_current(TestStore db) {
    Task.Timing ahead =
        new Task.Timing(
            DAY, Optional.of(NOW.plusSeconds(1)), Optional.of(new Task.Due(NOW, false, "")));
    Task plain = task("plain", "post:manager", Kind.DO, Optional.of(NOW));
    List<Task> all =
        List.of(
            plain,
            new Task(
                "review-1", "ahead", Kind.CHASE, plain.owner(), "Chase", ahead, Task.Rank.FIRST),
            new Task(
                "review-1",
                "queued",
                Kind.DO,
                plain.owner(),
                "Later",
                plain.timing(),
                new Task.Rank(1, true, 0)),
            task("closing", "post:manager", Kind.COMMENT, Optional.of(NOW.plusSeconds(1))));
    store(db, db.openCase(db.here()), List.of(REVIEW), all);

    for (Instant now : List.of(NOW, NOW.plusSeconds(1))) {
      List<OpenTaskItem> found =
          tasks(db, stored -> stored.dated(db.here(), OWNER, DueFilter.all(), now, 9)).first();
      assertThat(found)
          .extracting(OpenTaskItem::task)
          .hasSize(2)
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(task -> task.isCurrent(now)).toList());
    }
  }

  @Test
  void someone_who_sees_every_case_does_not_answer_for_their_employer(TestStore db) {
    List<Task> all =
        List.of(
            task("return", "agency:council", Kind.RETURN, Optional.of(NOW)),
            task("question", "agency:council", Kind.ANSWER_QUESTION, Optional.of(NOW)),
            task("facts", "agency:council", Kind.CHECK_FACTS, Optional.of(NOW)),
            task("notify", "agency:council", Kind.DO, Optional.of(NOW)));
    store(db, db.openCase(db.here()), List.of(REVIEW), all);
    AccessScope manager = TestStore.ALL.owing(Set.of("agency:council"));

    assertThat(
            tasks(db, stored -> stored.dated(db.here(), manager, DueFilter.all(), NOW, 9)).first())
        .extracting(item -> item.task().step())
        .containsExactly("notify");
  }

  @Test
  void a_case_whose_tasks_an_earlier_release_wrote_is_outdated(TestStore db) {
    String id = db.openCase(db.here());
    store(db, id, List.of(REVIEW), TASKS);
    Supplier<List<CaseRow>> outdated =
        () -> ask(db, progress -> progress.outdated(db.here(), "", 5));
    assertThat(outdated.get()).isEmpty();

    db.update("update review_case set tasks_tag = null where partnership = ?", db.here().value());
    assertThat(outdated.get()).hasSize(1);

    db.repository(TaskRepository.class).markCurrent(db.here(), id);
    assertThat(outdated.get()).isEmpty();
  }

  @Test
  void ranks_by_urgency_and_stops_at_the_limit(TestStore db) {
    List<String> ids = new ArrayList<>();
    for (int hours : new int[] {3, 1, 2}) {
      ids.add(db.openCase(db.here()));
      store(
          db,
          ids.get(ids.size() - 1),
          List.of(review("review-1", NOW.plus(Duration.ofHours(hours)))),
          List.of());
    }

    List<ReviewItem> urgent =
        ask(db, progress -> progress.mostUrgent(db.here(), OWNER, Phase.INITIAL, 2));
    long counted = ask(db, progress -> progress.count(db.here(), OWNER, Phase.INITIAL, 2));

    assertThat(urgent)
        .extracting(item -> item.inCase().id())
        .containsExactly(ids.get(1), ids.get(2));
    assertThat(counted).isEqualTo(2);

    db.update(
        "update review_progress set delay_kind = null where partnership = ? and subject = ?",
        db.here().value(),
        ids.get(1));
    List<SummaryRepository.ReviewKey> worst =
        ask(
            db,
            progress -> progress.worstFirst(db.here(), OWNER, Set.of(ids.get(0) + "/review-1"), 3));
    assertThat(worst)
        .as("overdue, delayed, then neither")
        .extracting(SummaryRepository.ReviewKey::caseId)
        .containsExactly(ids.get(0), ids.get(2), ids.get(1));
  }

  @Test
  void gives_the_first_tasks_of_several_owners_whether_or_not_all_fit(TestStore db) {
    List<Task> tasks =
        List.of(
            task("a", "post:manager", Kind.APPROVE, Optional.of(NOW)),
            task("b", "agency:police", Kind.APPROVE, Optional.of(NOW.plusSeconds(1))),
            task("c", "agency:police", Kind.APPROVE, Optional.of(NOW.plusSeconds(2))),
            task("d", "post:chair", Kind.APPROVE, Optional.of(NOW)));
    store(db, db.openCase(db.here()), List.of(REVIEW), tasks);
    AccessScope both = TestStore.ALL.owing(Set.of("post:manager", "agency:police"));

    for (int maximum : new int[] {2, 3, 4}) {
      List<OpenTaskItem> found =
          tasks(db, stored -> stored.ofKinds(db.here(), both, List.of(Kind.APPROVE), NOW, maximum));
      assertThat(found)
          .extracting(OpenTaskItem::task)
          .isEqualTo(tasks.subList(0, Math.min(maximum, 3)));
    }
  }

  @Test
  void the_home_page_reads_no_more_rows_when_there_are_more_cases(TestStore db) {
    addCases(db, 0, 300);
    long few = rowsRead(db);

    addCases(db, 300, 2_000);

    assertThat(rowsRead(db)).isLessThanOrEqualTo(few * 12 / 10);
  }

  private static void addCases(TestStore db, int from, int to) {
    BulkCaseInserter.openCases(db, from, to);
    db.run(
        tx -> {
          List<CaseRow> rows = tx.repository(ProgressRepository.class).outdated(db.here(), "", to);
          Sql sql = ((JpaTx) tx).sql();
          sql.update(
              "insert into review_progress (partnership, subject, review, case_tag, case_calendar, review_type, phase, urgent_at, stage,"
                  + " outcome, outcome_name, returns_requested, returns_received, clock_caption, clock_start, clock_due_at, clock_unit, phase_name)"
                  + " select partnership, id, 'review', tag, reckoned_by, 'rapid', 'initial', opened_at, '', '', '', 0, 0, '', ?, opened_at, 'day', ''"
                  + " from review_case where partnership = ? and id >= ?",
              DAY,
              db.here().value(),
              rows.get(0).id());
          sql.update(
              "insert into open_task (partnership, subject, review, step, owes, kind, priority, name, due_at, target, waiting_since)"
                  + " select partnership, id, 'review', 'step', 'post:manager', 'other', 0, '', null, false, date(opened_at)"
                  + " from review_case where partnership = ? and id >= ?",
              db.here().value(),
              rows.get(0).id());
          sql.update(
              "update review_case set tasks_tag = tag, about = '' where partnership = ?",
              db.here().value());
        });
  }

  private static long rowsRead(TestStore db) {
    Instant later = NOW.plus(Duration.ofDays(30));
    return db.get(
        tx -> {
          Sql sql = ((JpaTx) tx).sql();
          ProgressRepository progress = tx.repository(ProgressRepository.class);
          TaskRepository tasks = tx.repository(TaskRepository.class);
          long before = DueDatesTest.handlerReads(sql);
          assertThat(progress.mostUrgent(db.here(), OWNER, Phase.INITIAL, 10)).hasSize(10);
          assertThat(progress.clocks(db.here(), OWNER, NOW, later, 10, 10).ending()).hasSize(10);
          assertThat(tasks.undated(db.here(), OWNER, true, NOW, 10).first()).hasSize(10);
          assertThat(progress.count(db.here(), OWNER, Phase.INITIAL, 10)).isEqualTo(10);
          assertThat(progress.clocks(db.here(), OWNER, later, later, 10, 10))
              .isEqualTo(new ProgressRepository.ReviewClocks(10, List.of()));
          assertThat(tasks.countOverdueReturns(db.here(), OWNER, later, 10)).isZero();
          return DueDatesTest.handlerReads(sql) - before;
        });
  }

  @Test
  void finds_nothing_for_a_filter_that_no_row_could_hold(TestStore db) {
    fill(db, db.openCase(db.here()));

    for (ReviewFilter filter :
        List.of(
            new ReviewFilter("räpid", "", ""),
            new ReviewFilter("", "😀", ""),
            new ReviewFilter("", "", "%"))) {
      List<CaseRow> found =
          ask(db, progress -> progress.matching(db.here(), OWNER, CaseFilter.all(), filter, 0, 5));
      assertThat(found).isEmpty();
    }
  }
}
