package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.command.AgencyCommand;
import org.candour.application.command.AgendaCommand;
import org.candour.application.command.AttendanceCommand;
import org.candour.application.command.CaseCommand;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.MeetingCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.ProgressCommand;
import org.candour.application.command.ReferralCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.application.request.ReferenceDataCache;
import org.candour.application.store.AppointmentRow;
import org.candour.application.store.PersonRow;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.meetings.MeetingStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The panel decided a case at half past ten, and the attendance is corrected at eleven. */
@OnDatabase
@DisplayName("When attendance is corrected after a decision")
class LateAttendanceCorrectionTest {
  private static final Instant TEN = Instant.parse("2026-01-19T10:00:00Z");

  record PanelFixture(TestStore db, Instant now) {
    /** Appoints every required panel member, on the day before the meeting. */
    static PanelFixture appointed(TestStore db) {
      PanelFixture before = new PanelFixture(db, TestStore.NOW);
      before.holds("manager", "council");
      before.holds("director", "council");
      before.holds("inspector", "police");
      before.holds("nurse", "icb");
      before.appoint("officer", "police", "agency", Optional.empty());
      return before;
    }

    PanelFixture minutes(int past) {
      return new PanelFixture(db, TEN.plusSeconds(60L * past));
    }

    Casework casework() {
      return new Casework(
          db.store(), new ReferenceDataCache(new StubPolicyTextService()), () -> now);
    }

    TenantUser who(String person) {
      return new TenantUser(db.here(), new PersonId(person));
    }

    void appoint(String person, String agency, String kind, Optional<String> holding) {
      AppointmentRow row =
          new AppointmentRow(
              TestStore.id(),
              new PersonId(person),
              agency,
              kind,
              Optional.empty(),
              holding,
              LocalDate.of(2026, 1, 1),
              Optional.empty());
      db.run(
          tx -> {
            tx.appointments().upsertPerson(db.here(), new PersonRow(new PersonId(person), person));
            tx.appointments().appoint(db.here(), row);
          });
    }

    void holds(String post, String agency) {
      appoint(post, agency, "post", Optional.of(post));
    }

    void onCase(String person, String reference, CaseCommand command) {
      done(casework().cases().execute(who(person), reference, command, CommandOptions.now()));
    }

    MeetingView execute(String meeting, CommandOptions terms, MeetingCommand command) {
      return done(casework().meetings().execute(who("manager"), "panel", meeting, command, terms));
    }
  }

  /** A case that the panel decided with every required member present. */
  record DecidedCase(PanelFixture at, String reference, String meeting) {
    static DecidedCase on(TestStore db) {
      PanelFixture before = PanelFixture.appointed(db);
      String reference = referred(before);
      AtInstant starts = new AtInstant(TEN);
      String meeting =
          done(before
                  .casework()
                  .meetings()
                  .call(
                      before.who("manager"),
                      "panel",
                      starts,
                      MeetingMode.IN_ROOM,
                      CommandOptions.now()))
              .standing()
              .meeting();
      String item =
          before
              .execute(
                  meeting,
                  CommandOptions.now(),
                  new AgendaCommand.ListItem(reference, "review-1", "what-next"))
              .standing()
              .items()
              .get(0)
              .item();
      PanelFixture begins = before.minutes(0);
      for (String member : List.of("director", "inspector", "nurse")) {
        begins.execute(
            meeting,
            CommandOptions.now(),
            arrives(member, AttendanceClass.MEMBER, MeetingMode.IN_ROOM));
      }
      begins.execute(
          meeting, CommandOptions.now(), new AttendanceCommand.TakeChair(new PersonId("director")));
      PanelFixture decides = before.minutes(30);
      decides.execute(
          meeting,
          CommandOptions.now(),
          new AgendaCommand.DecideItem(
              item,
              "review",
              Map.of("reasons", new Value.Text("It was serious.")),
              List.of(
                  aye("director", "for-council"),
                  aye("inspector", "for-police"),
                  aye("nurse", "for-icb")),
              Optional.empty()));
      return new DecidedCase(before.minutes(60), reference, meeting);
    }

    static String referred(PanelFixture at) {
      ReferralCommand.Refer referral =
          new ReferralCommand.Refer(
              "rapid",
              "police",
              Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
              Map.of("summary", new Value.Text("A fall.")));
      String reference =
          done(at.casework().cases().refer(at.who("officer"), referral, CommandOptions.now()))
              .reference();
      at.onCase("manager", reference, done("request", Optional.empty(), Optional.empty()));
      at.onCase("manager", reference, new AgencyCommand.NameAgencies("review-1", Set.of("police")));
      at.onCase(
          "officer", reference, done("returns", Optional.of("police"), Optional.of("return")));
      return reference;
    }

    private static CaseCommand done(String step, Optional<String> agency, Optional<String> answer) {
      return new ProgressCommand.DoStep("review-1", step, agency, answer, Map.of());
    }

    private static Vote aye(String person, String seat) {
      return new Vote(new PersonId(person), seat, Ballot.AYE);
    }

    private static <T> T done(Outcome<T> outcome) {
      return LateAttendanceCorrectionTest.done(outcome);
    }

    /** Reports the corrected attendance at eleven. */
    MeetingView correctAttendance(int since, AttendanceClass as, MeetingMode mode) {
      return at.execute(
          meeting,
          report(since),
          new AttendanceCommand.AttendOtherwise(arrives("nurse", as, mode)));
    }

    Optional<String> outcome(Casework casework, String person) {
      MeetingView view = casework.meetings().view(at.who(person), "panel", meeting).orElseThrow();
      assertEquals(
          view.standing().items().get(0).concluded().equals(Optional.of("review")),
          view.history().stream().anyMatch(e -> e.what() instanceof AgendaEvent.ItemConcluded));
      return view.standing().items().get(0).concluded();
    }

    /** Reports, as this person, that the nurse left. */
    Outcome<MeetingView> by(String person, CommandOptions report) {
      MeetingCommand left = new AttendanceCommand.Depart(new PersonId("nurse"));
      return at.casework().meetings().execute(at.who(person), "panel", meeting, left, report);
    }

    CommandOptions report(int since) {
      return new CommandOptions(
          EntryBasis.REPORT,
          Optional.of(new AtInstant(TEN.plusSeconds(60L * since))),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    CaseView now() {
      return at.casework().cases().view(at.who("manager"), reference).orElseThrow();
    }

    List<AttendanceCorrected> corrections() {
      return now().history().stream()
          .map(e -> e.what())
          .filter(AttendanceCorrected.class::isInstance)
          .map(AttendanceCorrected.class::cast)
          .toList();
    }

    List<String> attentionItems() {
      return now().assessment().findings().stream().map(f -> f.reason().says()).toList();
    }
  }

  private static AttendanceCommand.Arrive arrives(
      String person, AttendanceClass as, MeetingMode mode) {
    return new AttendanceCommand.Arrive(new PersonId(person), as, mode, Optional.empty());
  }

  static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.now();
    }
    throw new AssertionError(outcome);
  }

  @Test
  void the_case_is_updated_and_the_decision_needs_attention(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    assertEquals(List.of(), decided.attentionItems());
    decided.correctAttendance(10, AttendanceClass.IN_ATTENDANCE, MeetingMode.IN_ROOM);
    assertEquals(1, decided.corrections().size());
    assertEquals(
        Set.of(new PersonId("director"), new PersonId("inspector")),
        Set.copyOf(
            decided.corrections().get(0).sitting().present().stream()
                .filter(a -> a.seat().isPresent())
                .map(a -> a.person())
                .toList()));
    assertTrue(
        decided
            .attentionItems()
            .get(0)
            .startsWith(
                "This decision stands as it was made, but on what is known now it would not have"
                    + " been valid. Review Panel: Not quorate: 2 of 3"),
        () -> decided.attentionItems().toString());
  }

  @Test
  void the_case_is_updated_and_needs_no_action_if_the_member_was_still_seated(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    decided.correctAttendance(10, AttendanceClass.MEMBER, MeetingMode.REMOTE);
    assertEquals(1, decided.corrections().size());
    assertEquals(List.of(), decided.attentionItems());
  }

  @Test
  void the_case_is_not_updated_for_a_change_later_than_the_decision(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    decided.correctAttendance(45, AttendanceClass.IN_ATTENDANCE, MeetingMode.IN_ROOM);
    assertEquals(List.of(), decided.corrections());
    assertEquals(List.of(), decided.attentionItems());
  }

  @Test
  void only_the_business_unit_may_do_so_since_it_can_invalidate_the_decision(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Outcome<MeetingView> refused = decided.by("inspector", decided.report(10));
    assertEquals(
        List.of(
            "This meeting has decided something that rests on who was there. What changes that"
                + " afterwards is recorded by the business unit."),
        ((Outcome.Refused<MeetingView>) refused).reasons().stream().map(r -> r.says()).toList());
    assertEquals(List.of(), decided.corrections());
    assertEquals(List.of(), decided.attentionItems());
    assertInstanceOf(Outcome.Done.class, decided.by("inspector", decided.report(45)));
  }

  @Test
  void nothing_of_its_item_is_shown_to_a_member_who_has_first_to_declare_something(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Casework asking =
        new Casework(
            db.store(),
            new ReferenceDataCache(new StubPolicyTextService(Northshire.declaring())),
            decided.at()::now);
    assertEquals(Optional.of("review"), decided.outcome(asking, "manager"));
    assertEquals(Optional.of(MeetingStatus.NOT_SHOWN), decided.outcome(asking, "inspector"));
    assertEquals(Optional.of("review"), decided.outcome(decided.at().casework(), "inspector"));
  }
}
