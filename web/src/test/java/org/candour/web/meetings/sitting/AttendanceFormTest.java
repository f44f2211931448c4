package org.candour.web.meetings.sitting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.domain.body.Seat;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The attendance table")
class AttendanceFormTest {
  private static final Instant NEXT_WEEK = CasePageFixture.NOW.plus(Duration.ofDays(7));

  private final CasePageFixture kent = CasePageFixture.rapidReview().advance();
  private final MeetingView meeting =
      kent.meeting((Step.Decision) kent.type.step("decision").orElseThrow());
  private final String present = meeting.status().present().get(0).person().value();
  private final String absent =
      meeting.maySit().stream()
          .map(Candidate::person)
          .filter(person -> Roll.findPresent(meeting, new PersonId(person)).isEmpty())
          .findFirst()
          .orElseThrow();

  private AttendanceForm submitted(Instant now, String... pairs) {
    return new AttendanceForm(
        MeetingScreen.of(meeting, Optional.empty(), "", now), TestPageRenderer.formData(pairs));
  }

  @Test
  void saves_only_the_rows_that_the_user_changed() {
    AttendanceForm stale =
        submitted(
            CasePageFixture.NOW,
            "where-" + present,
            "away",
            "was",
            "where-" + present + "=away",
            "where-" + absent,
            "room",
            "was",
            "where-" + absent + "=away");

    assertThat(stale.changes())
        .extracting(AttendanceForm.Change::control, change -> change.options().basis())
        .containsExactly(tuple("where-" + absent, EntryBasis.ACT));
  }

  @Test
  void does_not_apply_the_replies_once_a_colleague_has_saved_the_attendance() {
    assertThat(
            submitted(
                    CasePageFixture.NOW,
                    "suggested",
                    "yes",
                    "where-" + absent,
                    "room",
                    "was",
                    "where-" + absent + "=room")
                .changes())
        .isEmpty();
  }

  @Test
  void reports_a_change_as_of_the_meeting_once_its_day_is_over() {
    assertThat(submitted(NEXT_WEEK, "where-" + absent, "online").changes())
        .extracting(change -> change.options().basis(), change -> change.options().happened())
        .containsExactly(tuple(EntryBasis.REPORT, Optional.of(meeting.status().startsAt())));
  }

  @Test
  void saves_a_suggested_chair_only_if_they_are_present() {
    assertThat(submitted(CasePageFixture.NOW, "chair", present, "was", "chair=" + present).chair())
        .extracting(AttendanceForm.Change::command)
        .containsExactly(new AttendanceCommand.TakeChair(new PersonId(present)));
    assertThat(submitted(CasePageFixture.NOW, "chair", absent, "was", "chair=" + absent).chair())
        .isEmpty();
  }

  @Test
  void gives_the_chair_to_the_member_whose_turn_it_is_on_the_first_save() {
    PersonId due = meeting.status().items().get(0).mayChair().get(0);

    assertThat(submitted(CasePageFixture.NOW, "suggested", "yes").chair())
        .extracting(AttendanceForm.Change::command)
        .containsExactly(new AttendanceCommand.TakeChair(due));
  }

  @Test
  void is_invalid_at_the_row_of_someone_absent_who_would_chair_or_declare() {
    String row = "where-" + absent;

    assertThat(
            FieldError.messageFor(row, submitted(CasePageFixture.NOW, "chair", absent).validate()))
        .startsWith("Person of ")
        .contains("cannot chair while absent");
    assertThat(
            submitted(CasePageFixture.NOW, "declared", present, "where-" + present, "away")
                .validate())
        .extracting(FieldError::control)
        .containsExactly("where-" + present);
    assertThat(
            submitted(CasePageFixture.NOW, "chair", absent, "declared", absent, row, "room")
                .validate())
        .isEmpty();
    assertThat(submitted(CasePageFixture.NOW, "chair", absent, "was", "chair=" + absent).validate())
        .isEmpty();
  }

  @Test
  void is_invalid_if_the_page_does_not_offer_an_answer() {
    assertThat(
            submitted(
                    CasePageFixture.NOW,
                    "where-" + present,
                    "moon",
                    "attends-as",
                    "KING",
                    "chair",
                    "nobody",
                    "declared",
                    "nobody")
                .validate())
        .extracting(FieldError::control)
        .containsExactly("where-" + present, "attendee", "attends-as", "chair", "declared");
  }

  @Test
  void offers_to_withdraw_an_arrival_only_to_those_who_record_attendance() {
    MeetingView asScrutineer =
        RecordCopy.with(meeting, "caller", kent.caller(PrimaryRole.SCRUTINEER));

    assertThat(MeetingPages.html(kent, meeting, CasePageFixture.NOW, FormData.empty()))
        .contains("Withdraw the arrival");
    assertThat(MeetingPages.html(kent, asScrutineer, CasePageFixture.NOW, FormData.empty()))
        .doesNotContain("Withdraw the arrival");
  }

  @Test
  void withdraws_the_arrival_of_someone_who_did_not_attend_after_all() {
    for (String answer : List.of("apologies", "away")) {
      assertThat(submitted(NEXT_WEEK, "where-" + present, answer).changes())
          .extracting(AttendanceForm.Change::command)
          .hasAtLeastOneElementOfType(AttendanceCommand.CorrectAttendance.class)
          .doesNotHaveAnyElementsOfTypes(AttendanceCommand.Depart.class);
    }
  }

  @Test
  void records_leaving_early_as_a_departure_but_only_of_someone_who_came() {
    assertThat(submitted(CasePageFixture.NOW, "where-" + present, "left").changes())
        .extracting(AttendanceForm.Change::command)
        .containsExactly(new AttendanceCommand.Depart(new PersonId(present)));
    assertThat(
            FieldError.messageFor(
                "where-" + absent,
                submitted(CasePageFixture.NOW, "where-" + absent, "left").validate()))
        .contains("has not been recorded as attending");
  }

  @Test
  void asks_afterwards_which_item_someone_left_after() {
    JournalEntry last = meeting.history().get(meeting.history().size() - 1);
    JournalEntry decided = last.withEvent(new AgendaEvent.ItemConcluded("m1", "i1", "review"));
    MeetingView held =
        RecordCopy.with(
            meeting,
            "history",
            Stream.concat(meeting.history().stream(), Stream.of(decided)).toList());
    MeetingScreen screen = MeetingScreen.of(held, Optional.empty(), "", NEXT_WEEK);
    FormData left = TestPageRenderer.formData("where-" + present, "left");

    assertThat(new AttendanceForm(screen, left).validate())
        .extracting(FieldError::control)
        .containsExactly("left-at");
    assertThat(MeetingPages.html(kent, held, NEXT_WEEK, left)).contains("After item 1");
    assertThat(new AttendanceForm(screen, left.with("left-at", "i1")).changes())
        .singleElement()
        .satisfies(
            change ->
                assertThat(change.options().happened().orElseThrow().start())
                    .isAfter(decided.metadata().happened().start()));
  }

  @Test
  void leads_to_appointing_a_stand_in_who_has_no_place() {
    List<Seat> seats = List.of(RecordCopy.with(meeting.seats().get(0), "deputyAllowed", true));
    MeetingView withOfficer =
        RecordCopy.with(
            RecordCopy.with(meeting, "seats", seats),
            "maySit",
            List.of(new Candidate("yasmin", "Yasmin Holt", "Police", List.of(), "Police")));
    assertThat(MeetingPages.html(kent, withOfficer, CasePageFixture.NOW, FormData.empty()))
        .doesNotContain("people/appoint");
    assertThat(
            MeetingPages.html(
                kent,
                withOfficer,
                CasePageFixture.NOW,
                TestPageRenderer.formData("attendee", "yasmin")))
        .contains("people/appoint?who=yasmin");
  }
}
