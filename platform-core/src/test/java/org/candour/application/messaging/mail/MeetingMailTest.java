package org.candour.application.messaging.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class MeetingMailTest {
  private static final AtInstant LATER = new AtInstant(PanelFixture.TEN.plus(Duration.ofDays(1)));

  private static List<RenderedMail> sent(PanelFixture at) {
    return at.db()
        .deliver(new MailOutbox(at.db().store(), at.db().cache(), () -> at.now().plusSeconds(600)));
  }

  private static List<MailItem> to(String person, List<RenderedMail> mails) {
    return mails.stream()
        .filter(mail -> mail.person().value().equals(person))
        .flatMap(mail -> mail.items().stream())
        .toList();
  }

  private static void execute(
      PanelFixture at, String person, String meeting, MeetingCommand command) {
    done(
        at.casework()
            .meetings()
            .execute(at.user(person), "panel", meeting, command, CommandOptions.now()));
  }

  @Test
  void the_business_unit_is_told_when_the_chair_moves_or_cancels_a_meeting(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    PanelFixture.manager(db, "aunt");
    String reference = DecidedCase.referred(at);
    // The director chairs unless the child died.
    at.onCase(
        "manager",
        reference,
        new ReviewCommand.RecordFacts(Map.of("died", new Value.YesNo(false))));
    at.changeAccess("aunt", reference, Commands.conflict("aunt", "A relative."));
    String meeting = done(at.book(new AtInstant(PanelFixture.TEN), reference)).status().meeting();
    List.of("manager", "aunt").forEach(db::giveAddress);

    assertThat(at.casework().meetings().toTell(at.meeting("director", meeting)))
        .containsExactly(
            new PersonToTell("inspector", false),
            new PersonToTell("manager", true),
            new PersonToTell("nurse", false));
    execute(at, "director", meeting, new ScheduleCommand.RescheduleMeeting(LATER));
    List<RenderedMail> moved = sent(at);
    assertThat(to("manager", moved))
        .singleElement()
        .satisfies(
            item ->
                assertThat(item.opening())
                    .containsExactly(
                        "The chair has moved the meeting from Monday 19 January 2026 at 10am to Tuesday 20 January 2026 at 10am."));
    assertThat(to("aunt", moved)).isEmpty();

    execute(at, "director", meeting, new ScheduleCommand.CancelMeeting("Snow."));
    assertThat(to("manager", sent(at)))
        .filteredOn(item -> item.kind() == MailKind.REARRANGED)
        .singleElement()
        .asString()
        .contains("Cancelled by the chair: Review Panel, 20 January at 10am")
        .doesNotContain("Snow", reference);
  }

  @Test
  void the_business_unit_is_not_told_of_its_own_change(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    PanelFixture.manager(db, "colleague");
    List.of("manager", "colleague").forEach(db::giveAddress);
    String meeting = done(at.book(new AtInstant(PanelFixture.TEN))).status().meeting();
    execute(at, "manager", meeting, new ScheduleCommand.RescheduleMeeting(LATER));
    assertThat(sent(at)).isEmpty();
  }

  @Test
  void a_member_is_told_that_a_meeting_moved_only_if_it_did(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    db.giveAddress("nurse");
    String meeting = done(at.book(new AtInstant(PanelFixture.TEN))).status().meeting();
    sent(at);
    execute(
        at,
        "manager",
        meeting,
        new ScheduleCommand.RescheduleMeeting(new AtInstant(LATER.start().plusSeconds(3600))));
    execute(at, "manager", meeting, new ScheduleCommand.RescheduleMeeting(LATER));
    assertThat(to("nurse", sent(at)))
        .singleElement()
        .asString()
        .contains(
            "moved from Monday 19 January 2026 at 10am to Tuesday 20 January 2026 at 10am",
            "confirm again");

    execute(
        at,
        "nurse",
        meeting,
        new ScheduleCommand.AnswerInvitation(new PersonId("nurse"), true, Optional.empty()));
    execute(
        at,
        "manager",
        meeting,
        new ScheduleCommand.SetMeetingDetails("", "Room 2", Optional.empty()));
    assertThat(to("nurse", sent(at)))
        .singleElement()
        .asString()
        .contains("Updated: ")
        .doesNotContain("moved", "confirm");
  }

  @Test
  void no_invitation_goes_once_the_meeting_has_been_held_except_to_a_guest_who_is_awaited(
      TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    List.of("nurse", "officer").forEach(db::giveAddress);
    String reference = DecidedCase.referred(before);
    var booked = done(before.minutes(-2).book(new AtInstant(PanelFixture.TEN), reference)).status();
    PanelFixture at = before.minutes(5);
    at.arrive(booked.meeting(), "director");
    at.execute(
        booked.meeting(),
        new AgendaCommand.InviteToItem(booked.items().get(0).item(), new PersonId("officer")));

    assertThat(sent(at))
        .filteredOn(mail -> mail.invitation().isPresent())
        .extracting(mail -> mail.person().value())
        .containsExactly("officer");
  }

  @Test
  void an_invitation_still_goes_after_the_start_if_no_one_has_arrived(TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    db.giveAddress("nurse");
    done(before.minutes(-2).book(new AtInstant(PanelFixture.TEN), DecidedCase.referred(before)));

    assertThat(sent(before.minutes(5)))
        .filteredOn(mail -> mail.invitation().isPresent())
        .extracting(mail -> mail.person().value())
        .containsExactly("nurse");
  }

  @Test
  void confirmed_minutes_go_to_each_member_but_the_confirmer_and_those_with_a_conflict(
      TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    PanelFixture at = decided.at();
    at.changeAccess("nurse", decided.reference(), Commands.conflict("nurse", "An aunt."));
    MinutesService minutes = at.casework().minutes();
    long place =
        done(minutes.execute(
                at.user("manager"),
                "panel",
                decided.meeting(),
                new MinutesCommand.SendMinutes(Optional.empty()),
                CommandOptions.now()))
            .sent()
            .orElseThrow()
            .sequence();
    List.of("director", "inspector", "nurse", "officer").forEach(db::giveAddress);

    done(
        minutes.execute(
            at.user("director"),
            "panel",
            decided.meeting(),
            new MinutesCommand.AnswerMinutes(place, true, ""),
            CommandOptions.now()));

    assertThat(sent(at))
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.person()).isEqualTo(new PersonId("inspector"));
              assertThat(mail.subject()).isEqualTo("Minutes confirmed: Review Panel, 19 January");
              assertThat(mail.link().path()).endsWith(decided.meeting(), "minutes");
              assertThat(mail.toString()).doesNotContain(decided.reference(), "serious");
            });
  }

  @Test
  void a_deputy_is_not_asked_for_a_reply_that_only_the_member_can_give() {
    RenderedMail.Invitation moved =
        new RenderedMail.Invitation(
            "m1",
            "panel",
            1,
            RenderedMail.Invitation.Kind.UPDATED,
            LATER,
            MeetingMode.REMOTE,
            "Panel",
            MeetingDetails.NONE,
            Optional.of(new AtInstant(PanelFixture.TEN)),
            RenderedMail.Invitation.Reply.BY_MEMBER);
    assertThat(MeetingMailText.invitation(moved).toString())
        .contains("moved from", "whether you are still needed")
        .doesNotContain("confirm", "apologies");
  }
}
