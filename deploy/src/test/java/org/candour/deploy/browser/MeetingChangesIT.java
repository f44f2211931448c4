package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Page;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A meeting can be rescheduled or cancelled:")
@Tag("long")
class MeetingChangesIT extends BrowserTest {
  private final LocalDate today = TestClock.today();

  private static String referred(BrowserUser v) {
    String aCase =
        v.refers(
            "child-rapid-review",
            "dudley-council",
            BrowserUser.weekdaysAgo(10),
            Map.of(
                "child-name", "Child Hazel",
                "council-aware", BrowserUser.weekdaysAgo(11).toString(),
                "abuse", "suspected",
                "died", "no",
                "seriously-harmed", "yes",
                "looked-after", "no"));
    v.doesManually(aCase, "scoping-sent", BrowserUser.weekdaysAgo(9));
    return aCase;
  }

  private static void starts(BrowserUser v, LocalDate day, String time, String button) {
    v.date("starts", day);
    v.page().locator("[name='starts-time']").fill(time);
    v.press(button);
    if (v.page().locator("#proposed").count() > 0) {
      v.press(button);
    }
  }

  @Test
  void it_is_set_moved_and_called_off_with_its_case() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    String aCase = referred(v);
    v.choose(aCase, "rapid-review", "plan-meeting");
    if (page.locator("input[name='meeting'][value='new'][type=radio]").count() > 0) {
      v.answer("meeting", "new");
    }
    v.date("starts", today.with(TemporalAdjusters.next(DayOfWeek.SATURDAY)));
    v.press("Book the meeting");
    v.assertShows("is not a working day: Saturday");
    assertAccessible(page);
    screenshot(page, "meeting-on-a-saturday");

    starts(v, today.plusDays(1), "10:00", "Book the meeting");
    v.assertShows("The case is on the agenda");
    String meeting = v.opensLatestMeeting(aCase);
    v.assertShows("The decision can be recorded once the meeting has started");
    v.assertShows("Attendance is recorded on the day of the meeting");
    assertAccessible(page);
    screenshot(page, "meeting-ahead");

    page.navigate(meeting + "/move");
    assertAccessible(page);
    screenshot(page, "meeting-move");
    starts(v, today, "0:01", "Reschedule the meeting");
    v.assertShows("The meeting has been rescheduled");
    v.press("Record the decision");
    v.assertShows("Select the outcome");
    screenshot(page, "decision-without-an-option");

    page.navigate(meeting + "/call-off");
    v.press("Cancel the meeting");
    v.assertShows("Enter a reason for cancelling the meeting");
    assertAccessible(page);
    v.answer("reason", "Nobody can come.");
    screenshot(page, "meeting-call-off");
    v.press("Cancel the meeting");
    v.assertShows("This meeting was cancelled");
    v.assertShows("Nobody can come.");
    assertAccessible(page);
    screenshot(page, "meeting-called-off");
    v.open("/meetings");
    assertFalse(page.content().contains(meeting.replaceAll(".*/", "")));
  }
}
