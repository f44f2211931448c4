package org.candour.application.reviews.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.TimeRequest;
import org.candour.engine.tasks.Task;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnDatabase
@DisplayName("Actions over all cases")
class ActionListTest {
  private static final LocalDate TODAY = LocalDate.ofInstant(TestStore.NOW, ZoneOffset.UTC);

  /** A police case with an action owned by the schools, which have no other involvement. */
  private record Agreed(PanelFixture panel, String reference) {
    static Agreed on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      panel.appoint("clerk", "icb", "agency", Optional.empty());
      panel.appoint("teacher", "schools", "agency", Optional.empty());
      panel.appoint("head", "schools", "agency", Optional.empty());
      return in(panel);
    }

    static Agreed in(PanelFixture panel) {
      String reference = panel.refer("officer", PanelFixture.referral("police"));
      Agreed all = new Agreed(panel, reference);
      panel.onCase(
          "manager",
          reference,
          new ActionCommand.AgreeActions(
              "review-1",
              Optional.empty(),
              Optional.empty(),
              Optional.of("Tell each other sooner."),
              List.of(
                  all.action("Ring the police on the same day.", "schools", Optional.empty(), 30),
                  all.action("Answer within an hour.", "police", Optional.empty(), 10))));
      return all;
    }

    ActionCommand.AgreeActions.Agreed action(
        String what, String agency, Optional<PersonId> person, int days) {
      return new ActionCommand.AgreeActions.Agreed(what, agency, person, TODAY.plusDays(days));
    }

    List<String> seenBy(String person, ActionSearchCriteria criteria) {
      return panel.casework().actions().list(panel.user(person), criteria, 1).rows().stream()
          .map(view -> view.action().description().displayText())
          .toList();
    }

    /** Returns the actions on this person's work list. */
    List<ListedTask> listed(String person) {
      ListRows.WorkFilter workFilter = new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.ALL);
      return panel.casework().lists().work(panel.user(person), workFilter, 1).due().rows().stream()
          .filter(row -> row.isFrom(ListedTask.Source.ACTION))
          .toList();
    }

    List<String> ownOf(String person) {
      return listed(person).stream().map(row -> row.task().orElseThrow().step()).toList();
    }

    Optional<ActionView> action(String person, String action) {
      return panel.casework().actions().view(panel.user(person), reference, action);
    }

    Outcome<ActionView> reports(String person, String action, Progress progress) {
      return panel
          .casework()
          .actions()
          .report(
              panel.user(person),
              reference,
              new ActionReportCommand.ReportAction(
                  action, progress, "All teachers know the number."),
              CommandOptions.now());
    }
  }

  private static Outcome<ActionView> askForTime(Agreed all, String person, int days) {
    return all.panel()
        .casework()
        .actions()
        .report(
            all.panel().user(person),
            all.reference(),
            new ActionReportCommand.RequestActionTime(
                "action-1", TODAY.plusDays(days), "Our trainer is away."),
            CommandOptions.now());
  }

  private static List<String> stepsOfManager(Agreed all) {
    ListRows.WorkFilter filter = new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.ALL);
    var work = all.panel().casework().lists().work(all.panel().user("manager"), filter, 1);
    return work.due().rows().stream().flatMap(row -> row.task().stream()).map(Task::step).toList();
  }

  @Test
  void move_only_when_the_business_unit_agrees_to_more_time(TestStore db) {
    Agreed all = Agreed.on(db);
    String task = "more time for action-1";
    assertThat(askForTime(all, "head", 30)).asString().contains("Enter a date after");
    assertThat(askForTime(all, "manager", 40)).asString().contains("Only the action’s owner");
    assertThat(askForTime(all, "clerk", 40)).isNotInstanceOf(Outcome.Done.class);
    assertThat(stepsOfManager(all)).doesNotContain(task);
    assertThat(all.panel().casework().actions().contact(all.panel().user("head"), all.reference()))
        .isPresent();
    assertThat(all.panel().casework().actions().contact(all.panel().user("clerk"), all.reference()))
        .isEmpty();

    askForTime(all, "head", 50);
    assertThat(all.action("head", "action-1").orElseThrow().action().by())
        .isEqualTo(TODAY.plusDays(30));
    assertThat(stepsOfManager(all)).contains(task);

    all.panel()
        .onCase(
            "manager",
            all.reference(),
            new ActionCommand.DeclineActionTime("action-1", "Too long."));
    assertThat(stepsOfManager(all)).doesNotContain(task);
    assertThat(
            all.action("head", "action-1")
                .orElseThrow()
                .action()
                .timeRequest()
                .flatMap(TimeRequest::refusal))
        .map(Value::displayText)
        .contains("Too long.");

    askForTime(all, "head", 40);
    all.panel()
        .onCase(
            "manager",
            all.reference(),
            new ActionCommand.ChangeAction(
                "action-1", "schools", Optional.empty(), TODAY.plusDays(40), "Agreed."));
    ActionStatus moved = all.action("head", "action-1").orElseThrow().action();
    assertThat(moved.timeRequest()).map(TimeRequest::state).contains(TimeRequest.State.AGREED);
    assertThat(moved.by()).isEqualTo(TODAY.plusDays(40));
    assertThat(moved.dates().first()).isEqualTo(TODAY.plusDays(30));
    assertThat(stepsOfManager(all)).doesNotContain(task);
  }

  @Test
  void show_an_owner_only_their_own_action(TestStore db) {
    Agreed all = Agreed.on(db);
    String ownActionText = "Ring the police on the same day.";
    assertEquals(
        List.of("Answer within an hour.", ownActionText),
        all.seenBy("manager", ActionSearchCriteria.open()));
    assertEquals(List.of(ownActionText), all.seenBy("teacher", ActionSearchCriteria.open()));
    assertEquals(List.of(), all.seenBy("clerk", ActionSearchCriteria.open()));
    assertTrue(all.panel().casework().actions().hasAny(all.panel().user("teacher")));
    assertFalse(all.panel().casework().actions().hasAny(all.panel().user("clerk")));
    assertTrue(
        all.panel()
            .casework()
            .cases()
            .view(all.panel().user("teacher"), all.reference())
            .isEmpty());
    ActionView seen = all.action("teacher", "action-1").orElseThrow();
    assertEquals(Optional.empty(), seen.recommendation());
    assertFalse(seen.inCase());
    for (String other : List.of("manager", "officer", "teacher", "clerk", "director")) {
      for (String action : List.of("action-1", "action-2")) {
        String text = action.equals("action-1") ? ownActionText : "Answer within an hour.";
        assertEquals(
            all.action(other, action).isPresent(),
            all.seenBy(other, ActionSearchCriteria.open()).contains(text),
            other + " " + action);
      }
    }
  }

  @Test
  void stay_overdue_until_whoever_is_now_in_the_business_unit_signs_them_off(TestStore db) {
    Agreed all = Agreed.on(db);
    done(all.reports("officer", "action-2", Progress.DONE));
    PanelFixture panel = new PanelFixture(db, TestStore.NOW.plus(Duration.ofDays(20)));
    panel.appoint("successor", "council", "post", Optional.of("manager"));
    for (String person : List.of("officer", "manager")) {
      var conflict = Commands.conflict(person, "A neighbour.");
      panel.changeAccess("successor", all.reference(), conflict);
    }
    Agreed later = new Agreed(panel, all.reference());
    ActionSearchCriteria overdue = new ActionSearchCriteria("", "", ProgressFilter.OVERDUE, "");
    assertEquals(List.of("Answer within an hour."), later.seenBy("successor", overdue));
    assertEquals(List.of("action-2"), later.ownOf("successor"));

    panel.onCase(
        "successor",
        all.reference(),
        new ActionCommand.AnswerAction("action-2", true, Optional.empty()));

    assertEquals(List.of(), later.seenBy("successor", overdue));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pass_to_the_agency_when_the_person_named_leaves_it_or_has_a_conflict(
      boolean leaves, TestStore db) {
    Agreed all = Agreed.on(db);
    PersonId teacher = new PersonId("teacher");
    all.panel()
        .onCase(
            "manager",
            all.reference(),
            new ActionCommand.AgreeActions(
                "review-1",
                Optional.empty(),
                Optional.empty(),
                Optional.of("Train the staff."),
                List.of(all.action("Hold a briefing.", "schools", Optional.of(teacher), 40))));
    assertEquals(List.of("action-1"), all.ownOf("head"));
    ActionView named = all.action("manager", "action-3").orElseThrow();
    assertEquals(named.name(teacher) + ", " + named.owner(), named.ownerName());

    if (leaves) {
      db.endAppointments("teacher", LocalDate.of(2026, 1, 1));
    } else {
      all.panel()
          .casework()
          .access()
          .execute(
              all.panel().user("manager"),
              all.reference(),
              new AccessCommand.DeclareConflict(teacher, "A neighbour."),
              CommandOptions.now());
    }

    assertEquals(List.of("action-1", "action-3"), all.ownOf("head"));
    assertEquals(named.owner(), all.action("manager", "action-3").orElseThrow().ownerName());
    assertEquals(List.of(), all.ownOf("clerk"));
  }

  @Test
  void take_no_more_statements_for_more_cases_and_log_each(TestStore db) {
    Agreed first = Agreed.on(db);
    int forOne = statementsOfList(first, "manager");
    List<Agreed> others = Stream.generate(() -> Agreed.in(first.panel())).limit(4).toList();
    first.panel().appoint("deputy", "council", "post", Optional.of("manager"));
    assertTrue(statementsOfList(first, "deputy") <= forOne + 1);
    for (Agreed other : others) {
      String id = db.caseId(other.reference());
      assertTrue(
          db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
              .anyMatch(row -> row.kind() == ReadKind.ACTIONS));
    }
  }

  private static int statementsOfList(Agreed all, String person) {
    PanelFixture panel = all.panel();
    return StatementRecorder.during(
            () ->
                panel.newNode().actions().list(panel.user(person), ActionSearchCriteria.open(), 1))
        .size();
  }

  @Test
  void appear_on_the_work_list_and_are_listed_as_their_own_pages_show_them(TestStore db) {
    Agreed all = Agreed.on(db);
    ListedTask action = all.listed("teacher").get(0);
    assertEquals("Ring the police on the same day.", action.name());
    assertEquals("Case " + all.reference(), action.title());
    String id = db.caseId(all.reference());
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
            .anyMatch(row -> row.person().equals(new PersonId("teacher")) && !row.refused()),
        "what it says is read from the case");
    done(all.reports("teacher", "action-1", Progress.DONE));
    assertEquals(
        "Review the update: Ring the police on the same day.", all.listed("manager").get(0).name());

    ActionSearchCriteria any = new ActionSearchCriteria("", "", ProgressFilter.ALL, "");
    for (String person : List.of("manager", "officer", "teacher")) {
      assertEquals(
          Stream.of("action-2", "action-1")
              .flatMap(key -> all.action(person, key).stream())
              .toList(),
          all.panel().casework().actions().listAll(all.panel().user(person), any),
          person);
    }
  }

  @Test
  void are_reported_on_by_their_owner_and_then_accepted(TestStore db) {
    Agreed all = Agreed.on(db);
    assertEquals(List.of("action-1"), all.ownOf("teacher"));
    assertEquals(List.of("action-2"), all.ownOf("officer"));
    assertInstanceOf(Outcome.NotFound.class, all.reports("clerk", "action-1", Progress.DONE));
    assertInstanceOf(Outcome.NotFound.class, all.reports("teacher", "action-2", Progress.DONE));
    done(all.reports("teacher", "action-1", Progress.DONE));
    assertEquals(List.of(), all.ownOf("teacher"));
    assertEquals(List.of("action-1"), all.ownOf("manager"));
    all.panel()
        .onCase(
            "manager",
            all.reference(),
            new ActionCommand.AnswerAction("action-1", true, Optional.empty()));
    assertEquals(List.of(), all.ownOf("manager"));
    assertEquals(
        List.of("Ring the police on the same day."),
        all.seenBy("manager", new ActionSearchCriteria("", "", ProgressFilter.CLOSED, "")));
  }

  @Test
  void are_searchable_by_agency_type_and_text_and_access_is_logged(TestStore db) {
    Agreed all = Agreed.on(db);
    assertEquals(
        1,
        all.seenBy("manager", new ActionSearchCriteria("police", "", ProgressFilter.ALL, ""))
            .size());
    assertEquals(
        2,
        all.seenBy("manager", new ActionSearchCriteria("", "rapid", ProgressFilter.ALL, ""))
            .size());
    assertEquals(
        0,
        all.seenBy("manager", new ActionSearchCriteria("", "other", ProgressFilter.ALL, ""))
            .size());
    assertEquals(
        1,
        all.seenBy("manager", new ActionSearchCriteria("", "", ProgressFilter.ALL, "HOUR")).size());
    assertEquals(
        2,
        all.seenBy("manager", new ActionSearchCriteria("", "", ProgressFilter.ALL, "sooner"))
            .size());
    assertEquals(
        0,
        all.seenBy("teacher", new ActionSearchCriteria("", "", ProgressFilter.ALL, "sooner"))
            .size());
    assertEquals(
        0,
        all.seenBy("manager", new ActionSearchCriteria("", "", ProgressFilter.OVERDUE, "")).size());
    assertEquals(1, all.seenBy("teacher", ActionSearchCriteria.open()).size());
    String id = db.caseId(all.reference());
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
            .anyMatch(
                row ->
                    row.kind() == ReadKind.ACTIONS
                        && row.person().equals(new PersonId("teacher"))));

    for (String text : List.of("within\tan\u000bhour", "with\u00adin an-hour")) {
      assertEquals(
          List.of("Answer within an hour."),
          all.seenBy("manager", new ActionSearchCriteria("", "", ProgressFilter.ALL, text)));
    }
  }

  @Test
  void are_for_the_person_who_is_named(TestStore db) {
    Agreed all = Agreed.on(db);
    all.panel()
        .onCase(
            "manager",
            all.reference(),
            new ActionCommand.ChangeAction(
                "action-1",
                "schools",
                Optional.of(new PersonId("head")),
                TODAY.plusDays(40),
                "She does it."));
    assertEquals(List.of("action-1"), all.ownOf("head"));
    assertEquals(List.of(), all.ownOf("teacher"));
  }
}
