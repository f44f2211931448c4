package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;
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

@DisplayName("A meeting can be rescheduled or cancelled, and shows objections:")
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
    v.assertShows("The decision can be recorded once the meeting has started");
    v.assertShows("Attendance is recorded on the day of the meeting");
    assertAccessible(page);
    screenshot(page, "meeting-ahead");
    String meeting = page.url().replaceAll("\\?.*", "");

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

  @Test
  void booking_it_and_sending_its_pack_complete_their_tasks() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    String aCase = referred(v);
    String steps = aCase + "/reviews/review-1/steps/";
    page.navigate(steps + "meeting-date-set/do");
    assertThat(page.url()).endsWith("/rapid-review/plan-meeting");
    String meeting = v.schedulesMeeting(aCase, "rapid-review");
    assertThat(page.navigate(steps + "meeting-date-set/do").status()).isEqualTo(404);

    page.navigate(steps + "pack-shared/do");
    assertThat(page.url()).isEqualTo(meeting + "/packs");
    v.assertShows("members will not be emailed");
    v.answersTheRest();
    v.press("Mark the pack as sent");
    v.assertShows("no emails went out");
    assertThat(page.navigate(steps + "pack-shared/do").status()).isEqualTo(404);
  }

  @Test
  void a_scrutineers_challenge_is_shown_where_the_panel_decides() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase =
        v.refers(
            "adult-rapid-review",
            "cnwl",
            BrowserUser.weekdaysAgo(6),
            Map.of(
                "subject", "adult",
                "subject-name", "Adult Hazel",
                "abuse", "suspected",
                "died", "no",
                "seriously-harmed", "yes",
                "place", "our-area",
                "care-needs", "yes",
                "worked-together", "yes"));
    v.does(aCase, "begin", BrowserUser.weekdaysAgo(5));
    String meeting = v.schedulesMeeting(aCase, "recommendation");
    v.signInAs("Imran Qureshi");
    page.navigate(aCase + "/scrutiny");
    v.answer("note", "challenge");
    v.answer("text", "Why was housing not asked?");
    v.press("Record the note");
    v.assertShows("Awaiting the partnership’s response.");
    v.signInAs("Grace Adeyemi");
    page.navigate(meeting);
    v.assertShows("Why was housing not asked?");
    assertAccessible(page);
    screenshot(page, "meeting-challenged");
    page.getByLabel("Your answer").fill("She owns her home.");
    v.press("Send answer");
    assertThat(page.url()).contains("/meetings/");
    v.assertShows("She owns her home.");
  }
}
