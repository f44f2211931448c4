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
      MeetingView view, Candidate candidate, String where, String as) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle(AttendanceForm.WHERE + candidate.person(), where);
    form.putSingle(AttendanceForm.AS + candidate.person(), as);
    return new AttendanceForm(view, new FormData(form));
  }

  @ParameterizedTest
  @MethodSource("met")
  void is_one_change_for_each_person(CasePageFixture scenes) {
    MeetingView view = meeting(scenes);
    for (Candidate candidate : view.maySit()) {
      for (String where : List.of("room", "online", "away")) {
        assertTrue(submitted(view, candidate, where, "INVITEE").changes().size() <= 1);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("met")
  void is_invalid_if_the_page_does_not_offer_that_answer(CasePageFixture scenes) {
    MeetingView view = meeting(scenes);
    Candidate candidate = view.maySit().get(0);
    AttendanceForm nowhere = submitted(view, candidate, "moon", "");
    assertEquals(
        List.of("Select whether " + candidate.name() + " is in the room, online or absent"),
        messages(nowhere));
    assertEquals(List.of(), nowhere.changes());
    assertEquals(
        List.of("Select how " + candidate.name() + " is attending"),
        messages(submitted(view, candidate, "room", "KING")));
    assertEquals(List.of(), messages(submitted(view, candidate, "room", "")));
  }

  private static List<String> messages(AttendanceForm attendance) {
    return attendance.validate().stream().map(FieldError::reason).map(r -> r.message()).toList();
  }
}
