package org.candour.application.meetings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The panel decided a case at half past ten, and the attendance is corrected at eleven. */
@OnDatabase
@DisplayName("When attendance is corrected after a decision")
class LateAttendanceCorrectionTest {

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
                "This decision remains in effect, but it would not have been valid on the"
                    + " information now recorded. Review Panel: Not quorate: 2 of 3"),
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
  void only_the_business_unit_may_do_so_since_it_can_invalidate_the_decision(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Outcome<MeetingView> refused = decided.by("inspector", decided.report(10));
    assertEquals(
        List.of(
            "Only the business unit can change the attendance once a decision has been recorded."),
        ((Outcome.Refused<MeetingView>) refused).reasons().stream().map(r -> r.message()).toList());
    assertEquals(List.of(), decided.corrections());
    assertEquals(List.of(), decided.attentionItems());
    assertInstanceOf(Outcome.Done.class, decided.by("inspector", decided.report(45)));
    assertEquals(List.of(), decided.corrections(), "a change later than the decision");
  }

  @Test
  void nothing_of_its_item_is_shown_to_a_member_who_has_first_to_declare_something(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Casework asking =
        new Casework(db.store(), TestStore.newCache(Northshire.declaring()), decided.at()::now);
    assertEquals(Optional.of("review"), decided.outcome(asking, "manager"));
    assertEquals(Optional.of(MeetingStatus.NOT_SHOWN), decided.outcome(asking, "inspector"));
    assertEquals(Optional.of("review"), decided.outcome(decided.at().casework(), "inspector"));
  }

  @Test
  void a_member_cannot_withdraw_an_arrival_that_the_decision_counted(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    PanelFixture at = decided.at();
    MeetingView view = at.meeting("manager", decided.meeting());
    MeetingCommand withdrawal =
        new AttendanceCommand.CorrectAttendance(
            view.history().stream()
                .filter(entry -> entry.event() instanceof Arrived)
                .findFirst()
                .orElseThrow()
                .sequence());
    CommandOptions options = CommandOptions.now().withVersionTag(view.tag());

    assertInstanceOf(
        Outcome.Refused.class,
        at.casework()
            .meetings()
            .execute(at.user("inspector"), "panel", decided.meeting(), withdrawal, options));
    at.execute(decided.meeting(), options, withdrawal);
    assertEquals(1, decided.corrections().size());
  }
}
