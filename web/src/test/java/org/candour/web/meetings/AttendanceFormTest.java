package org.candour.web.meetings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Attendance submitted in a form")
class AttendanceFormTest {
  /** Returns the cases in which a body makes a decision. */
  static Stream<CasePageFixture> met() {
    return CasePageFixture.sample().filter(scenes -> !scenes.advance().decidedByBodies().isEmpty());
  }

  private static MeetingView meeting(CasePageFixture scenes) {
    return scenes.meeting(scenes.advance().decidedByBodies().get(0));
  }

  private static AttendanceForm submitted(
      MeetingView view, Candidate who, String where, String as) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle(AttendanceForm.WHERE + who.person(), where);
    form.putSingle(AttendanceForm.AS + who.person(), as);
    return new AttendanceForm(view, new FormData(form));
  }

  @ParameterizedTest
  @MethodSource("met")
  void is_one_change_for_each_person(CasePageFixture scenes) {
    MeetingView view = meeting(scenes);
    for (Candidate who : view.maySit()) {
      for (String where : List.of("room", "online", "away")) {
        assertTrue(submitted(view, who, where, "INVITEE").changes().size() <= 1);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("met")
  void is_invalid_if_the_page_does_not_offer_that_answer(CasePageFixture scenes) {
    MeetingView view = meeting(scenes);
    Candidate who = view.maySit().get(0);
    AttendanceForm nowhere = submitted(view, who, "moon", "");
    assertEquals(
        List.of("Select whether " + who.name() + " is in the room, online or absent"),
        messages(nowhere));
    assertEquals(List.of(), nowhere.changes());
    assertEquals(
        List.of("Select how " + who.name() + " is attending"),
        messages(submitted(view, who, "room", "KING")));
    assertEquals(List.of(), messages(submitted(view, who, "room", "")));
  }

  private static List<String> messages(AttendanceForm attendance) {
    return attendance.validate().stream().map(FieldError::reason).map(r -> r.says()).toList();
  }
}
