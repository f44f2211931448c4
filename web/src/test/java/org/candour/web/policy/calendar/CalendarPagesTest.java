package org.candour.web.policy.calendar;

import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.Closures;
import org.candour.engine.calendar.DeadlineOrderConflict;
import org.candour.engine.calendar.MovedDate;
import org.candour.web.CasePageFixture;
import org.candour.web.PageEvents;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of closed days")
class CalendarPagesTest {
  private static final LocalDate TODAY = LondonTime.dayOf(CasePageFixture.NOW);
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BEN = new PersonId("ben");
  private static final String WHY = "Training <b>";

  private static CasePageFixture scenes() {
    return CasePageFixture.any();
  }

  /**
   * Builds a journal with future and past closures, one awaiting approval and one awaiting
   * reopening.
   */
  private static List<JournalEntry> journal() {
    List<JournalEntry> journal = new ArrayList<>();
    add(journal, closed(5), true);
    add(journal, closed(-40), true);
    add(journal, closed(-1), false);
    add(journal, closed(8), true);
    add(journal, new DaysReopened(4, true, Map.of("reason", new Value.Text("x"))), false);
    return journal;
  }

  private static JournalEvent closed(int days) {
    return new DaysClosed(TODAY.plusDays(days), TODAY.plusDays(days), WHY);
  }

  private static void add(List<JournalEntry> journal, JournalEvent event, boolean counts) {
    PageEvents.append(journal, ANN, 1, event, counts);
  }

  private static ClosureView view(PersonId person, boolean manages) {
    return new ClosureView(
        TODAY,
        Closures.in(journal()),
        BankHolidays.of("england-and-wales"),
        Map.of("ann", "Ann <i>"),
        person,
        manages,
        manages && person.equals(ANN));
  }

  private static String list(boolean manages) {
    return rendered("calendar/calendar.vm", CalendarPage.of(view(ANN, manages), scenes().caller()));
  }

  @Test
  void list_what_is_closed_and_what_waits() {
    String html = list(true);
    assertTrue(html.contains("Awaiting approval"), html);
    assertTrue(html.contains("Training &lt;b&gt;"), html);
    assertTrue(html.contains("Ann &lt;i&gt;, "), html);
    assertTrue(html.contains("/calendar/close\""), html);
    assertTrue(html.contains("/calendar/1\""), html);
    assertTrue(html.contains("Good Friday"), html);
    assertFalse(html.contains("<b>"), html);
  }

  @Test
  void offer_no_actions_to_an_unauthorised_user() {
    String html = list(false);
    assertFalse(html.contains("/calendar/close"), html);
    assertFalse(html.contains("/calendar/1\""), html);
    assertFalse(html.contains("Ann"), html);
  }

  private static ClosureImpact impact(CasePageFixture scenes, boolean opens, boolean second) {
    List<ClosureImpact.Moved> moved =
        scenes.view(scenes.caller()).assessment().open().stream()
            .filter(due -> due.dueBefore().isPresent())
            .map(due -> new ClosureImpact.Moved("T-2026-0001", of(due)))
            .toList();
    return new ClosureImpact(
        TODAY, TODAY.plusDays(1), WHY, opens, second, 9, moved, List.of(), outOfOrder(moved));
  }

  private static List<ClosureImpact.Misplaced> outOfOrder(List<ClosureImpact.Moved> moved) {
    return moved.stream()
        .limit(1)
        .map(otherMoved -> otherMoved.date().due())
        .map(due -> new ClosureImpact.Misplaced("T-2026-0001", new DeadlineOrderConflict(due, due)))
        .toList();
  }

  private static MovedDate of(StepDeadline due) {
    return new MovedDate(Optional.of(due), Optional.empty());
  }

  @Test
  void show_which_dates_move_before_any_does() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    FormPage preview =
        CloseDaysController.preview(
            scenes.caller(),
            impact(scenes, false, true),
            List.of(Link.to("The panel, 5 June", "/m")));
    String html =
        TestPageRenderer.submitted(
            CloseDaysController.flow(scenes.caller()).preview(data -> preview),
            formData("name", WHY).with("from", LocalDate.of(2026, 6, 5)));
    assertTrue(html.contains("href=\"/m\">The panel, 5 June"), html);
    assertTrue(html.contains("Nothing has changed yet."), html);
    boolean moves = !impact(scenes, false, true).moved().isEmpty();
    assertEquals(moves, html.contains("No longer due"), html);
    assertEquals(moves, html.contains("/cases/T-2026-0001\""), html);
    assertEquals(moves, html.contains("cannot start until then, but is due by"), html);
    assertTrue(html.contains("Send for approval"), html);
    assertTrue(html.contains("name=\"from-day\" value=\"5\""), html);
  }

  @Test
  void ask_again_for_what_is_missing_with_the_rest_kept() {
    String html =
        TestPageRenderer.submitted(
            CloseDaysController.flow(scenes().caller()), formData("name", WHY, "until-day", "5"));
    assertTrue(html.contains("Enter the start date"), html);
    assertTrue(html.contains("The end date must have a day, a month and a year"), html);
    assertTrue(html.contains("value=\"Training &lt;b&gt;\""), html);
  }

  private static String closurePage(long sequence, PersonId person) {
    ClosureView view = view(person, true);
    Closure closure = view.at(sequence).orElseThrow();
    return rendered(
        "calendar/closure.vm",
        ClosurePage.of(
            closure, view, impact(scenes(), closure.counts(), false), scenes().caller()));
  }

  @Test
  void let_the_second_person_answer_and_the_requester_cancel() {
    assertTrue(closurePage(3, BEN).contains("Yes, apply it now"));
    assertTrue(closurePage(3, BEN).contains("Requested by Ann &lt;i&gt;"));
    assertTrue(closurePage(4, BEN).contains("as working time?"));
    String own = closurePage(3, ANN);
    assertFalse(own.contains("Yes, apply it now"), own);
    assertTrue(own.contains("Withdraw the request"), own);
    assertTrue(own.contains("There is no one else in the business unit."), own);
    assertFalse(closurePage(3, BEN).contains("There is no one else in the business unit."));
    assertTrue(closurePage(1, BEN).contains("Why should these be working days again?"));
  }
}
