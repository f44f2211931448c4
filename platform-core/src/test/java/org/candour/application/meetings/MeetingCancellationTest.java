package org.candour.application.meetings;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A meeting that is called off")
class MeetingCancellationTest {
  private static final AtInstant SET = new AtInstant(Instant.parse("2026-01-19T10:00:00Z"));
  private static final AtInstant OTHER = new AtInstant(Instant.parse("2026-01-20T10:00:00Z"));

  private static MeetingView called(PanelFixture panel, String reference, AtInstant starts) {
    return done(panel.book(starts, reference));
  }

  private static CaseView view(PanelFixture panel, String reference) {
    return panel.view("manager", reference);
  }

  private static Optional<EventTime> planned(PanelFixture panel, String reference) {
    return view(panel, reference)
        .assessment()
        .review("review-1")
        .flatMap(review -> review.step("what-next"))
        .orElseThrow()
        .planned();
  }

  @Test
  void unschedules_its_cases_and_is_unlisted_but_stays_readable(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(panel);
    String meeting = called(panel, reference, SET).status().meeting();
    assertEquals(1, view(panel, reference).meetings().size());

    panel.execute(meeting, new ScheduleCommand.CallOffMeeting("Nobody can come."));

    assertEquals(Optional.empty(), planned(panel, reference));
    assertEquals(List.of(), view(panel, reference).meetings());
    assertEquals(List.of(), panel.casework().lists().meetings(panel.user("manager")));
    MeetingView off = panel.meeting("manager", meeting);
    assertTrue(off.status().cancelled());
    assertFalse(off.permissions().canChange());
  }

  @Test
  void keeps_the_date_of_another_scheduled_meeting(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(panel);
    String first = called(panel, reference, SET).status().meeting();
    called(panel, reference, OTHER);

    panel.execute(first, new ScheduleCommand.CallOffMeeting("Nobody can come."));

    assertEquals(Optional.of(OTHER), planned(panel, reference));
  }
}
