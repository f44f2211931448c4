package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.messaging.mail.PersonToTell;
import org.candour.domain.body.MeetingMode;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.meetings.sitting.MeetingController;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The form that changes a meeting")
class MeetingChangeFormTest {
  private final CasePageFixture scenes = CasePageFixture.rapidReview();
  private final MeetingView view =
      RecordCopy.with(
          scenes.meeting(scenes.advance().decidedByBodies().get(0)),
          "details",
          new MeetingDetails("https://video.example/1", "", Optional.empty()));

  private static FormData asShown(MeetingChangeForm form) {
    Document page =
        Jsoup.parse(TestPageRenderer.html(form.change(MeetingDateWarnings.NONE).show()));
    FormData data = FormData.empty();
    for (var field : ((FormElement) page.expectFirst("form[action$=/move]")).formData()) {
      data = data.with(field.key(), field.value());
    }
    return data;
  }

  @Test
  void starts_with_every_answer_and_changes_only_those_that_are_edited() {
    MeetingChangeForm form =
        new MeetingChangeForm(
            RecordCopy.with(
                view, "permissions", new MeetingView.Permissions(true, true, false, true)),
            "Tell <Mo> yourself.");
    FormData shown = asShown(form);

    assertThat(shown.text("starts-day")).isNotEmpty();
    assertThat(form.command(shown))
        .isEqualTo(
            new ScheduleCommand.ChangeMeeting(
                view.status().startsAt(),
                MeetingMode.IN_ROOM,
                "https://video.example/1",
                "",
                Optional.empty()));
    FormData edited =
        shown
            .with("starts-year", "2031")
            .with("mode", "remote")
            .with("link", "")
            .with("minutes", "90");
    assertThat(form.command(edited))
        .isEqualTo(
            new ScheduleCommand.ChangeMeeting(
                MeetingControls.STARTS.get(edited), MeetingMode.REMOTE, "", "", Optional.of(90)));
  }

  @Test
  void refuses_a_venue_only_for_a_meeting_that_is_online_only() {
    MeetingChangeForm form = new MeetingChangeForm(view, "");
    FormData inRoom = asShown(form).with("place", "Room 2");

    assertThat(form.change(MeetingDateWarnings.NONE).errors(inRoom)).isEmpty();
    assertThat(form.change(MeetingDateWarnings.NONE).errors(inRoom.with("mode", "remote")))
        .singleElement()
        .asString()
        .contains("Clear the venue");
  }

  @Test
  void keeps_the_start_of_a_meeting_that_has_been_held() {
    MeetingChangeForm form = new MeetingChangeForm(view, "");
    FormData shown = asShown(form);

    assertThat(shown.fields()).containsKeys("mode", "place").doesNotContainKey("starts-day");
    assertThat(form.command(shown).startsAt()).isEqualTo(view.status().startsAt());
  }

  @Test
  void is_not_shown_to_anyone_but_the_business_unit_or_the_chair() {
    MeetingController controller =
        new MeetingController() {
          @Override
          protected MeetingView openMeeting(String body, String meeting) {
            return RecordCopy.with(
                view, "permissions", new MeetingView.Permissions(true, false, false, false));
          }
        };

    assertThatThrownBy(controller::showChangeForm).isInstanceOf(NotFoundException.class);
    assertThatThrownBy(controller::cancelForm).isInstanceOf(NotFoundException.class);
  }

  @Test
  void names_those_who_will_not_be_emailed() {
    List<PersonToTell> people =
        List.of(new PersonToTell("Ann", true), new PersonToTell("Mo", false));
    assertThat(UnemailedPeople.warning(people.subList(0, 1), true)).isEmpty();
    assertThat(UnemailedPeople.warning(people, true)).contains("Mo").doesNotContain("Ann");

    MeetingChangeForm form = new MeetingChangeForm(view, UnemailedPeople.warning(people, false));
    for (FormFlow flow : List.of(form.cancel(), form.change(MeetingDateWarnings.NONE))) {
      assertThat(TestPageRenderer.html(flow.show()))
          .contains("You need to tell Ann and Mo yourself.");
    }
  }
}
