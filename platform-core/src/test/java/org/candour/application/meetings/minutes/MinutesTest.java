package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PersonRow;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.minutes.MinutesView.State;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.SeatTerms;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.tasks.Task;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Minutes")
class MinutesTest {
  private static final String OTHER = "other-business";

  /** The panel has decided a case, with the director in the chair. */
  private record Fixture(DecidedCase decided, PanelFixture at) {
    static Fixture on(TestStore db) {
      DecidedCase decided = DecidedCase.on(db);
      return new Fixture(decided, decided.at());
    }

    Fixture later(int minutes) {
      return new Fixture(decided, at.minutes(60 + minutes));
    }

    MinutesView seenBy(String person) {
      return seenBy(person, Optional.empty()).orElseThrow();
    }

    Optional<MinutesView> seenBy(String person, Optional<Integer> version) {
      return at.casework().minutes().view(at.user(person), "panel", decided.meeting(), version);
    }

    Outcome<MinutesView> by(String person, MinutesCommand command) {
      return at.casework()
          .minutes()
          .execute(at.user(person), "panel", decided.meeting(), command, CommandOptions.now());
    }

    MinutesView writes(String text) {
      MinutesPart part = seenBy("manager").part(OTHER).orElseThrow();
      return done(by("manager", new MinutesCommand.WriteMinutes(OTHER, text, part.versionTag())));
    }

    MinutesView sends() {
      return done(by("manager", new MinutesCommand.SendMinutes(Optional.empty())));
    }

    Outcome<MinutesView> answers(String person, boolean confirms, String reason) {
      long sequence =
          at.db().get(tx -> tx.journals().of(at.db().here(), Ids.ofBody("panel"))).size();
      return by(person, new MinutesCommand.AnswerMinutes(sequence, confirms, reason));
    }

    List<String> recordsToCheck(String person) {
      return at.casework().lists().work(at.user(person), true, 1).toConfirm().stream()
          .map(record -> record.reference())
          .toList();
    }

    List<String> waitingFor(String person) {
      return at.casework().minutes().waiting(at.user(person)).stream()
          .map(waiting -> waiting.bodyName() + (waiting.returned() ? " came back" : " to confirm"))
          .toList();
    }
  }

  private static String text(MinutesView view) {
    return MinutesPaper.of(view).passages().toString();
  }

  @Test
  void list_a_reviewer_with_no_agency_as_in_attendance_and_give_her_no_seat(TestStore db) {
    Fixture held = Fixture.on(db);
    String meeting = held.decided().meeting();
    held.at().appoint("rita", Appointment.NO_AGENCY, "review", Optional.of("reviewer"));
    PanelFixture.refused(
        held.at()
            .casework()
            .meetings()
            .execute(
                held.at().user("manager"),
                "panel",
                meeting,
                DecidedCase.arrives("rita", AttendanceClass.MEMBER, MeetingMode.IN_ROOM),
                CommandOptions.now()));

    List<Attendee> present =
        held.at()
            .execute(
                meeting,
                DecidedCase.arrives("rita", AttendanceClass.IN_ATTENDANCE, MeetingMode.IN_ROOM))
            .status()
            .present();

    assertThat(present)
        .contains(
            Attendee.guest(
                new PersonId("rita"),
                Optional.empty(),
                AttendanceClass.IN_ATTENDANCE,
                MeetingMode.IN_ROOM,
                "reviewer"));
    assertThat(text(held.seenBy("manager")))
        .containsSubsequence("In attendance", "rita (joined after item 1), reviewer")
        .doesNotContain("No agency");
  }

  @Test
  void are_drafted_from_the_record_for_the_business_unit_alone(TestStore db) {
    Fixture held = Fixture.on(db);
    MinutesView draft = held.seenBy("manager");
    assertEquals(State.DRAFT, draft.state());
    String message = text(draft);
    for (String expectedText :
        List.of(
            "director",
            "Case " + held.decided().reference(),
            "Outcome[",
            "It was serious.",
            "These minutes have not been confirmed. The next meeting is to be confirmed.")) {
      assertTrue(message.contains(expectedText), () -> expectedText + " in " + message);
    }
    assertEquals(State.NONE, held.seenBy("nurse").state());
    assertEquals(Optional.empty(), held.seenBy("nurse", Optional.of(1)));
    assertEquals(Optional.empty(), held.seenBy("officer", Optional.empty()), "who has no seat");
  }

  @Test
  void open_each_item_with_its_decision_and_give_each_role_once(TestStore db) {
    Fixture held = Fixture.on(db);
    held.writes("Tea was served.");
    addAction(held, "Check the rota.");
    GeneratedPaper draft = MinutesPaper.of(held.seenBy("manager"));
    assertThat(draft.style().orElseThrow().draft()).isEqualTo("Draft: not confirmed");
    held.sends();
    MinutesView confirmed = done(held.answers("director", true, ""));

    GeneratedPaper paper = MinutesPaper.of(confirmed);
    assertThat(paper.title()).isEqualTo("Minutes of the Review Panel");
    assertThat(paper.style().orElseThrow().subtitle()).isEqualTo("Monday 19 January 2026 at 10am");
    assertThat(paper.style().orElseThrow().draft()).isEmpty();
    assertThat(words(confirmed))
        .containsSubsequence(
            "Present",
            "director (chair), ",
            "The meeting was quorate.",
            "1. Case " + held.decided().reference(),
            "It was serious.",
            "Check the rota.",
            "Any other business",
            "Tea was served.",
            "director confirmed these minutes on 19 January 2026.")
        .containsOnlyOnce("Detective Chief Inspector")
        .doesNotContain(confirmed.sent().orElseThrow().hash(), "Dissent", "declared an interest");
  }

  @Test
  void list_the_points_considered_below_the_decision_and_its_reasons(TestStore db) {
    Framework policy = Northshire.consideringAPoint();
    DecidedCase decided =
        DecidedCase.on(
            db, policy, CommandOptions.now(), Ballot.AYE, Map.of("checked", new Value.YesNo(true)));

    MinutesView draft =
        db.casework(policy, decided.at()::now)
            .minutes()
            .view(db.user("manager"), "panel", decided.meeting(), Optional.empty())
            .orElseThrow();

    assertThat(words(draft))
        .containsSubsequence(
            "It was serious.", "Point considered", "Every agency was asked", "Yes");
  }

  @Test
  void name_who_disagreed_and_why(TestStore db) {
    DecidedCase decided =
        DecidedCase.on(
            db,
            Northshire.panelVoting(Northshire.FIRST),
            CommandOptions.now(),
            Ballot.NO,
            Map.of(DecisionEvent.DISSENT, new Value.Text("It is too soon.")));
    assertThat(words(new Fixture(decided, decided.at()).seenBy("manager")))
        .containsSubsequence(
            "It was serious.",
            "Dissent",
            "nurse disagreed.",
            "Reason for disagreeing: It is too soon.");
  }

  @Test
  void name_the_criterion_that_a_decision_goes_against(TestStore db) {
    assertThat(minutesOfFinding(db, false)).contains("“Full picture”");
  }

  @Test
  void flag_nothing_if_the_criterion_is_met(TestStore db) {
    assertThat(minutesOfFinding(db, true)).doesNotContain("against the policy");
  }

  private static String minutesOfFinding(TestStore db, boolean met) {
    DecidedCase decided =
        DecidedCase.on(
            db,
            Northshire.withLocalCriterion(),
            CommandOptions.now(),
            Ballot.AYE,
            Map.of("checked", new Value.YesNo(met)));
    return words(new Fixture(decided, decided.at()).seenBy("manager"));
  }

  @Test
  void keep_the_reason_for_a_departure_apart_from_those_for_the_decision(TestStore db) {
    CommandOptions departing =
        new CommandOptions(
            EntryBasis.ACT,
            Optional.empty(),
            Optional.of("We agreed to meet early."),
            Optional.empty(),
            Optional.empty());
    DecidedCase decided = DecidedCase.on(db, departing);

    assertThat(words(new Fixture(decided, decided.at()).seenBy("manager")))
        .containsSubsequence(
            "It was serious.",
            "Procedure",
            "Reason for not following the procedure: We agreed to meet early.");
  }

  @Test
  void keep_the_purpose_of_an_item_apart_from_its_missing_outcome(TestStore db) {
    Fixture held = Fixture.on(db);
    done(
        held.at()
            .casework()
            .business()
            .execute(
                held.at().user("manager"),
                "panel",
                held.decided().meeting(),
                new BusinessCommand.AddItem(
                    "Dates", "To agree dates.", Optional.empty(), false, "", Optional.empty()),
                CommandOptions.now()));

    assertThat(words(held.seenBy("manager")))
        .containsSubsequence("To agree dates.", "Outcome", "Not recorded");
  }

  @Test
  void say_that_no_member_declared_an_interest_only_once_all_have_made_their_declarations(
      TestStore db) {
    Fixture held = Fixture.on(db);
    Framework policy = Northshire.declaring();
    Casework casework = db.casework(policy, held.at()::now);
    Supplier<String> draft =
        () ->
            words(
                casework
                    .minutes()
                    .view(db.user("manager"), "panel", held.decided().meeting(), Optional.empty())
                    .orElseThrow());

    for (String member : List.of("director", "inspector", "nurse")) {
      assertThat(draft.get()).doesNotContainIgnoringCase("interest");
      var declare =
          new AccessCommand.MakeDeclarations(
              new PersonId(member), policy.access().declarations().keySet());
      done(
          casework
              .access()
              .execute(db.user(member), held.decided().reference(), declare, CommandOptions.now()));
    }

    assertThat(draft.get())
        .contains(
            "Quorum and interests",
            "The meeting was quorate. No member present declared an interest.");
  }

  @Test
  void say_who_withdrew_and_which_item_then_lacked_a_quorum(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    MeetingStatus booked =
        done(at.book(
                new AtInstant(PanelFixture.TEN),
                DecidedCase.referred(at),
                DecidedCase.referred(at)))
            .status();
    List.of("director", "inspector", "nurse")
        .forEach(member -> at.minutes(1).arrive(booked.meeting(), member));
    at.minutes(1)
        .execute(
            booked.meeting(),
            new AgendaCommand.DeclareInterest(booked.items().get(1).item(), new PersonId("nurse")));

    MinutesView draft =
        new Fixture(new DecidedCase(at, "", booked.meeting()), at.minutes(30)).seenBy("manager");

    assertThat(words(draft))
        .containsSubsequence(
            "The meeting was quorate for item 1.",
            "The meeting was not quorate for item 2.",
            "nurse declared an interest in item 2 and withdrew.",
            "1. Case",
            "No decision was recorded.",
            "2. Case",
            "The meeting was not quorate. It needed ",
            "nurse declared an interest and withdrew.")
        .containsOnlyOnce("It needed");
  }

  private static String words(MinutesView view) {
    return MinutesPaper.of(view).passages().stream()
        .flatMap(PlainPassages::texts)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void once_confirmed_leave_members_no_record_to_check(TestStore db) {
    Fixture held = Fixture.on(db);
    held.sends();
    assertThat(held.later(1).recordsToCheck("nurse")).containsExactly(held.decided().reference());

    done(held.later(2).answers("director", true, ""));

    assertThat(held.later(3).recordsToCheck("nurse")).isEmpty();
  }

  @Test
  void state_the_quorum_when_an_item_was_taken_and_who_was_missing(TestStore db) {
    Fixture held = Fixture.on(db);
    held.later(1)
        .at()
        .execute(held.decided().meeting(), new AttendanceCommand.Depart(new PersonId("inspector")));
    assertThat(held.later(2).seenBy("manager").part("attendance").orElseThrow().passages())
        .asString()
        .contains("The meeting was quorate.");

    PanelFixture at = held.later(3).at();
    String meeting = done(at.book(new AtInstant(at.now()))).status().meeting();
    at.arrive(meeting, "director");

    assertThat(
            text(
                at.casework()
                    .minutes()
                    .view(at.user("manager"), "panel", meeting, Optional.empty())
                    .orElseThrow()))
        .containsSubsequence(
            "Absent", "inspector", "Quorum", "Urgent[text=The meeting was not quorate. It needed ")
        .containsIgnoringCase("police");
  }

  @Test
  void do_not_let_a_later_arrival_make_a_reported_decision_quorate(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(at);
    MeetingStatus booked = done(at.book(new AtInstant(PanelFixture.TEN), reference)).status();
    String meeting = booked.meeting();
    at.minutes(1).arrive(meeting, "director");
    at.minutes(1).arrive(meeting, "inspector");
    at.minutes(1).execute(meeting, new AttendanceCommand.TakeChair(new PersonId("director")));
    at.minutes(10)
        .execute(
            meeting,
            CommandOptions.now().reportedAt(new OnDate(booked.startsAt().day())),
            new AgendaCommand.DecideItem(
                booked.items().get(0).item(),
                "review",
                Map.of("reasons", new Value.Text("Serious.")),
                List.of(),
                Optional.empty()));
    at.minutes(20).arrive(meeting, "nurse");

    assertThat(
            text(
                new Fixture(new DecidedCase(at, reference, meeting), at.minutes(30))
                    .seenBy("manager")))
        .containsSubsequence(
            "The meeting was not quorate. It needed ",
            "Panel[",
            "has not taken effect",
            "The meeting was not quorate")
        .doesNotContain("was quorate", "Not quorate");
  }

  @Test
  void call_a_member_who_neither_votes_nor_counts_an_adviser() {
    Attendee adviser =
        new Attendee(
            new PersonId("hal"),
            Optional.empty(),
            Set.of(),
            Set.of(),
            Optional.of("legal"),
            Set.of(),
            AttendanceClass.MEMBER,
            MeetingMode.REMOTE,
            "Legal",
            new SeatTerms("Legal", Optional.empty(), 1, false, false));

    assertThat(FirstLayoutParts.as(adviser)).isEqualTo("Adviser, online");
    assertThat(AttendanceRows.advises(adviser)).isTrue();
  }

  @Test
  void lose_nothing_when_two_write_at_once(TestStore db) {
    Fixture held = Fixture.on(db);
    String seen = held.seenBy("manager").part(OTHER).orElseThrow().versionTag();
    held.writes("The chair thanked everybody.");
    Outcome<MinutesView> second =
        held.by("manager", new MinutesCommand.WriteMinutes(OTHER, "Tea was served.", seen));
    Outcome.Changed<?> changed = assertInstanceOf(Outcome.Changed.class, second);
    assertTrue(changed.current().toString().contains("The chair thanked everybody."));
    held.writes("The chair thanked everybody. Tea was served.");
    assertTrue(text(held.seenBy("manager")).contains("everybody. Tea was served."));
  }

  @Test
  void go_to_the_chair_who_returns_or_confirms_them(TestStore db) {
    Fixture held = Fixture.on(db);
    held.writes("Tea was served.");
    held.sends();
    assertEquals(List.of("Review Panel to confirm"), held.waitingFor("director"));
    assertTrue(held.seenBy("director").confirms());
    assertEquals(State.NONE, held.seenBy("nurse").state());
    assertEquals(
        List.of("You cannot confirm these minutes."),
        refusals(held.answers("inspector", true, "")));
    assertEquals(
        List.of("Enter what needs to change in the minutes."),
        refusals(held.answers("director", false, " ")));

    done(held.answers("director", false, "There was no tea."));
    assertEquals(List.of(), held.waitingFor("director"));
    assertEquals(List.of("Review Panel came back"), held.waitingFor("manager"));
    assertEquals("There was no tea.", held.seenBy("manager").returnReason());

    held.writes("Coffee was served.");
    held.sends();
    done(held.answers("director", true, ""));
    assertEquals(List.of(), held.waitingFor("manager"));
    MinutesView read = held.seenBy("nurse");
    assertEquals(State.CONFIRMED, read.state());
    assertTrue(text(read).contains("Coffee was served."));
    assertTrue(text(read).contains("It was serious."));
    MinutesView.Sending sent = read.sent().orElseThrow();
    assertEquals(
        db.get(tx -> tx.journals().of(db.here(), Ids.ofBody("panel"))).stream()
            .filter(entry -> entry.sequence() == sent.sequence())
            .map(entry -> entry.hash().hex())
            .findFirst()
            .orElseThrow(),
        sent.hash());
  }

  @Test
  void complete_a_duty_to_keep_minutes_when_they_are_confirmed(TestStore db) {
    Fixture held = Fixture.on(db);
    Casework casework =
        new Casework(db.store(), TestStore.newCache(Northshire.minutingMeetings()), held.at()::now);
    Supplier<StepStatus.State> duty =
        () ->
            casework
                .cases()
                .view(held.at().user("manager"), held.decided().reference())
                .flatMap(view -> view.assessment().review("review-1"))
                .flatMap(review -> review.step("minuted"))
                .orElseThrow()
                .state();
    long sent = held.sends().sent().orElseThrow().sequence();
    assertEquals(StepStatus.State.OPEN, duty.get());

    done(
        casework
            .minutes()
            .execute(
                held.at().user("director"),
                "panel",
                held.decided().meeting(),
                new MinutesCommand.AnswerMinutes(sent, true, ""),
                CommandOptions.now()));

    assertEquals(StepStatus.State.MET, duty.get());
  }

  @Test
  void stay_as_confirmed_alongside_later_corrections(TestStore db) {
    Fixture held = Fixture.on(db);
    held.writes("Tea was served.");
    held.sends();
    done(held.answers("director", true, ""));

    Fixture later = held.later(5);
    new DecidedCase(later.at(), held.decided().reference(), held.decided().meeting())
        .correctAttendance(50, AttendanceClass.IN_ATTENDANCE, MeetingMode.REMOTE);
    MinutesPart who = later.seenBy("nurse").part("attendance").orElseThrow();
    assertFalse(who.passages().toString().contains("online"));
    assertThat(who.now().toString()).containsSubsequence("In attendance", "nurse (online)");
    String paper = text(later.seenBy("nurse"));
    assertThat(paper.substring(paper.indexOf("since been corrected"), paper.indexOf("Case ")))
        .containsSubsequence(
            "Only the changes are shown.", "In attendance", "Added: nurse (online)")
        .doesNotContain("director");

    MinutesPart other = later.seenBy("manager").part(OTHER).orElseThrow();
    done(
        later.by("manager", new MinutesCommand.WriteMinutes(OTHER, "No tea.", other.versionTag())));
    later.sends();
    assertEquals("Tea was served.", later.seenBy("nurse").part(OTHER).orElseThrow().text());
    done(later.answers("director", true, ""));
    assertEquals("No tea.", later.seenBy("nurse").part(OTHER).orElseThrow().text());
    assertEquals(
        "Tea was served.",
        later.seenBy("nurse", Optional.of(1)).orElseThrow().part(OTHER).orElseThrow().text());
  }

  @Test
  void can_go_to_another_member_only_while_the_chair_is_away(TestStore db) {
    Fixture held = Fixture.on(db);
    MinutesCommand toMember =
        new MinutesCommand.SendMinutes(Optional.of(new PersonId("inspector")));
    assertThat(refusals(held.by("manager", toMember)))
        .containsExactly("That person cannot confirm the minutes of this meeting.");
    LocalDate until = LocalDate.of(2026, 2, 1);
    db.savePerson(
        new PersonRow(
            new PersonId("director"),
            "director",
            Optional.of("director@example.org"),
            Optional.empty(),
            Optional.of(new AwayPeriod(new PersonId("inspector"), until.minusMonths(1), until)),
            Optional.empty()));
    assertThat(held.seenBy("manager").chairs().get(0).awayUntil()).contains(until);
    done(held.by("manager", toMember));
    assertEquals(State.CONFIRMED, done(held.answers("inspector", true, "")).state());
  }

  @Test
  void go_to_a_chair_who_handed_over_and_then_resumed(TestStore db) {
    Fixture held = Fixture.on(db);
    for (String chair : List.of("inspector", "director")) {
      held.at()
          .execute(held.decided().meeting(), new AttendanceCommand.TakeChair(new PersonId(chair)));
    }
    assertThat(held.seenBy("manager").chairs())
        .extracting(MinutesView.Person::id)
        .containsExactly("director");
  }

  @Test
  void go_to_another_member_if_the_chair_has_a_conflict_of_interest(TestStore db) {
    Fixture held = Fixture.on(db);
    held.sends();
    held.at()
        .changeAccess(
            "director", held.decided().reference(), Commands.conflict("director", "A friend."));
    assertThat(held.seenBy("director").omissions().allowConfirmation()).isFalse();
    assertThat(held.answers("director", true, "")).isInstanceOf(Outcome.Refused.class);

    done(held.answers("director", false, "I withdrew from the case."));
    assertThat(held.seenBy("manager").chairs())
        .extracting(MinutesView.Person::id)
        .containsExactly("inspector", "nurse");
    held.sends();
    assertThat(done(held.answers("inspector", true, "")).state()).isEqualTo(State.CONFIRMED);
  }

  @Test
  void omit_what_the_reader_cannot_access(TestStore db) {
    Fixture held = Fixture.on(db);
    held.sends();
    done(held.answers("director", true, ""));
    held.at()
        .changeAccess("nurse", held.decided().reference(), Commands.conflict("nurse", "A friend."));
    MinutesView read = held.seenBy("nurse");
    assertEquals(1, read.leftOut());
    assertFalse(text(read).contains(held.decided().reference()));
    assertFalse(text(read).contains("serious"));
    assertThat(text(read)).containsSubsequence("1. Item not shown", "You do not have access");
  }

  @Test
  void reflect_erasures_of_their_own_text_and_of_case_data(TestStore db) {
    Fixture held = Fixture.on(db);
    held.writes("Alex was named.");
    MinutesView sent = held.sends();
    done(held.answers("director", true, ""));
    long sequence = sent.sent().orElseThrow().sequence();
    held.at()
        .execute(held.decided().meeting(), Commands.erase(sequence, OTHER, "It named a child."));
    assertEquals("Erased", held.seenBy("nurse").part(OTHER).orElseThrow().text());
    assertFalse(
        held.seenBy("manager", Optional.of(2)).orElseThrow().toString().contains("Alex"),
        "nor does the next version begin with it");

    long decision =
        held.decided().now().history().stream()
            .filter(entry -> entry.event().answers().containsKey("reasons"))
            .findFirst()
            .orElseThrow()
            .sequence();
    held.at()
        .onCase(
            "manager",
            held.decided().reference(),
            Commands.erase(decision, "reasons", "It named a child."));
    assertFalse(text(held.seenBy("nurse")).contains("It was serious."));
  }

  @Test
  void are_not_rewritten_by_a_later_conflict_or_action(TestStore db) {
    Fixture held = Fixture.on(db);
    addAction(held, "Check the rota.");
    held.sends();
    done(held.answers("director", true, ""));
    String confirmed = text(held.seenBy("director"));

    Fixture later = held.later(1);
    addAction(later, "Revise the leaflet.");
    declareConflict(later);

    assertThat(text(later.seenBy("director")))
        .isEqualTo(confirmed)
        .contains("Check the rota.")
        .doesNotContain("Actions agreed");
  }

  @Test
  void agree_with_the_meetings_page_after_a_later_conflict(TestStore db) {
    Fixture held = Fixture.on(db);
    var before = item(held);

    Fixture later = held.later(1);
    declareConflict(later);

    assertThat(item(later).quorum()).isEqualTo(before.quorum());
    assertThat(item(later).sitting().present()).isEqualTo(before.sitting().present());
  }

  private static MeetingStatus.ItemStanding item(Fixture held) {
    return held.at()
        .casework()
        .meetings()
        .view(held.at().user("manager"), "panel", held.decided().meeting())
        .orElseThrow()
        .status()
        .items()
        .get(0);
  }

  private static void declareConflict(Fixture held) {
    held.at()
        .changeAccess(
            "inspector", held.decided().reference(), Commands.conflict("inspector", "A friend."));
  }

  private static void addAction(Fixture held, String what) {
    var action =
        new ActionCommand.AgreeActions.Agreed(
            what, "police", Optional.empty(), LocalDate.of(2026, 12, 1));
    held.at()
        .onCase(
            "manager",
            held.decided().reference(),
            new ActionCommand.AgreeActions(
                "review-1", Optional.empty(), Optional.empty(), Optional.empty(), List.of(action)));
  }

  @Test
  void say_who_was_there_for_each_item_once_anyone_joins_or_leaves(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String meeting = done(at.book(new AtInstant(PanelFixture.TEN))).status().meeting();
    Fixture held = new Fixture(new DecidedCase(at, "", meeting), at.minutes(50));
    at.minutes(1).arrive(meeting, "director");
    at.minutes(1).arrive(meeting, "inspector");
    note(at.minutes(10), meeting, "Budget");
    assertThat(words(held.seenBy("manager"))).doesNotContain("Present for", "left", "joined");

    at.minutes(15).execute(meeting, new AttendanceCommand.Depart(new PersonId("inspector")));
    at.minutes(16).arrive(meeting, "nurse");
    note(at.minutes(20), meeting, "Training");

    assertThat(words(held.seenBy("manager")))
        .containsSubsequence(
            "nurse (joined after item 1)",
            "inspector (left after item 1)",
            "1. Budget",
            "Present for this item",
            "director and inspector",
            "2. Training",
            "Present for this item",
            "director and nurse");
  }

  private static void note(PanelFixture at, String meeting, String title) {
    BusinessService business = at.casework().business();
    List<BusinessView.Item> items =
        done(business.execute(
                at.user("manager"),
                "panel",
                meeting,
                new BusinessCommand.AddItem(
                    title, "", Optional.empty(), false, "", Optional.empty()),
                CommandOptions.now()))
            .items();
    done(
        business.execute(
            at.user("manager"),
            "panel",
            meeting,
            new BusinessCommand.CloseItem(
                items.get(items.size() - 1).item().id(),
                BusinessEvent.ItemOutcome.NOTED,
                Optional.empty(),
                ""),
            CommandOptions.now()));
  }

  @Test
  void name_the_owner_of_an_action_before_their_agency(TestStore db) {
    Fixture held = Fixture.on(db);
    var action =
        new ActionCommand.AgreeActions.Agreed(
            "Check the rota.",
            "police",
            Optional.of(new PersonId("inspector")),
            LocalDate.of(2026, 12, 1));
    held.at()
        .onCase(
            "manager",
            held.decided().reference(),
            new ActionCommand.AgreeActions(
                "review-1", Optional.empty(), Optional.empty(), Optional.empty(), List.of(action)));
    assertThat(words(held.seenBy("manager"))).contains("inspector (Northshire Police)");
  }

  @Test
  void record_a_deferral_after_which_the_case_needs_another_meeting(TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(before);
    MeetingStatus booked = done(before.book(new AtInstant(PanelFixture.TEN), reference)).status();
    String meeting = booked.meeting();
    String item = booked.items().get(0).item();
    AgendaCommand defer = new AgendaCommand.DeferItem(item);
    assertThat(
            refusals(
                before
                    .casework()
                    .meetings()
                    .execute(
                        before.user("manager"), "panel", meeting, defer, CommandOptions.now())))
        .containsExactly("This meeting has not started, so it cannot defer a case.");
    PanelFixture at = before.minutes(5);
    List.of("director", "inspector", "nurse").forEach(member -> at.arrive(meeting, member));

    at.execute(meeting, defer);

    assertThat(words(new Fixture(new DecidedCase(at, reference, meeting), at).seenBy("manager")))
        .contains("Deferred to another meeting.")
        .doesNotContain("No decision was recorded.");
    assertThat(at.view("manager", reference).tasks())
        .extracting(shown -> shown.task().kind())
        .contains(Task.Kind.BOOK)
        .doesNotContain(Task.Kind.DECIDE_AT_MEETING, Task.Kind.SEND_PACK);
    assertThat(
            refusals(
                at.casework()
                    .meetings()
                    .execute(
                        at.user("manager"),
                        "panel",
                        meeting,
                        new AgendaCommand.DecideItem(
                            item,
                            "review",
                            Map.of("reasons", new Value.Text("Serious.")),
                            List.of(),
                            Optional.empty()),
                        CommandOptions.now())))
        .containsExactly("This item was deferred to another meeting.");
  }

  @Test
  void say_that_an_item_was_agreed_which_needs_a_quorum(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db).minutes(1);
    String meeting = done(at.book(new AtInstant(PanelFixture.TEN))).status().meeting();
    Function<BusinessCommand, Outcome<BusinessView>> run =
        command ->
            at.casework()
                .business()
                .execute(at.user("manager"), "panel", meeting, command, CommandOptions.now());
    String item =
        done(run.apply(
                new BusinessCommand.AddItem(
                    "Dates", "", Optional.empty(), false, "", Optional.empty())))
            .items()
            .get(0)
            .item()
            .id();
    BusinessCommand agree =
        new BusinessCommand.CloseItem(
            item, BusinessEvent.ItemOutcome.AGREED, Optional.empty(), "Monthly.");
    at.arrive(meeting, "director");
    at.execute(meeting, new AttendanceCommand.TakeChair(new PersonId("director")));
    assertThat(PanelFixture.refused(run.apply(agree))).contains("Not quorate");

    at.arrive(meeting, "inspector");
    at.arrive(meeting, "nurse");
    done(run.apply(agree));
    assertThat(words(new Fixture(new DecidedCase(at, "", meeting), at).seenBy("manager")))
        .contains("Agreed. Monthly.");
  }

  @Test
  void keep_their_words_and_show_apologies_if_an_arrival_is_withdrawn_after_confirmation(
      TestStore db) {
    Fixture held = Fixture.on(db);
    held.sends();
    done(held.answers("director", true, ""));
    Fixture later = held.later(5);
    String meeting = held.decided().meeting();
    MeetingView view = later.at().meeting("manager", meeting);
    PersonId nurse = new PersonId("nurse");
    long arrival =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof AttendanceEvent.Arrived arrived
                        && arrived.person().equals(nurse))
            .findFirst()
            .orElseThrow()
            .sequence();
    later
        .at()
        .execute(
            meeting,
            CommandOptions.now().withVersionTag(view.tag()),
            new AttendanceCommand.CorrectAttendance(arrival));
    later
        .at()
        .execute(meeting, new ScheduleCommand.AnswerInvitation(nurse, false, Optional.empty()));

    MinutesPart who = later.seenBy("director").part("attendance").orElseThrow();
    assertThat(who.passages().toString()).contains("nurse").doesNotContain("Apologies");
    assertThat(who.now().toString())
        .containsSubsequence("Apologies", "nurse")
        .containsOnlyOnce("nurse,");
  }

  @Test
  void give_the_result_that_a_chair_declared_without_a_remark_on_the_policy(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db).minutes(1);
    TenantUser manager = at.user("manager");
    Casework casework = at.casework();
    String meeting =
        done(casework
                .meetings()
                .call(
                    manager,
                    "forum",
                    new AtInstant(PanelFixture.TEN),
                    MeetingMode.IN_ROOM,
                    CommandOptions.now()))
            .status()
            .meeting();
    for (MeetingCommand command :
        List.of(
            DecidedCase.arrives("director", AttendanceClass.MEMBER, MeetingMode.IN_ROOM),
            new AttendanceCommand.TakeChair(new PersonId("director")))) {
      done(casework.meetings().execute(manager, "forum", meeting, command, CommandOptions.now()));
    }
    BusinessView added =
        done(
            casework
                .business()
                .execute(
                    manager,
                    "forum",
                    meeting,
                    new BusinessCommand.AddItem(
                        "Dates", "", Optional.empty(), false, "", Optional.empty()),
                    CommandOptions.now()));
    done(
        casework
            .business()
            .execute(
                manager,
                "forum",
                meeting,
                new BusinessCommand.PutMotion(
                    added.items().get(0).item().id(),
                    "To meet monthly.",
                    List.of(),
                    Optional.of(true)),
                CommandOptions.now().withVersionTag(added.tag())));

    assertThat(
            words(
                casework.minutes().view(manager, "forum", meeting, Optional.empty()).orElseThrow()))
        .contains("The chair declared the result without a count.")
        .doesNotContain("not set in the policy");
  }
}
