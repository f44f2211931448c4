package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.time.LocalDate;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The people of a partnership are managed on its pages:")
@Tag("long")
class PeopleIT extends BrowserTest {
  private static final LocalDate TODAY = BrowserUser.weekdaysAgo(0);

  /** Adds a person through the form and ends on their page. */
  private static String adds(Page page, BrowserUser v, String name) {
    String sub = "p-" + UUID.randomUUID();
    v.open("/people");
    page.locator("a:has-text('Invite a person')").click();
    page.locator("a:has-text('Add a person by their sign-in identifier')").click();
    v.answer("who", sub);
    v.answer("name", name);
    v.press("Continue");
    v.assertShows("Check the name");
    v.press("Add the person");
    v.assertShows("The person has been recorded");
    return sub;
  }

  private static void checkPage(Page page, String name) {
    AccessibilityChecker.assertSuitsBothWidths(page);
    screenshot(page, name);
  }

  @Test
  void a_person_is_added_appointed_and_ended() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    v.open("/people");
    v.assertShows("Current roles");
    v.assertShows("Marie Lennox");

    v.open("/people/name");
    v.press("Continue");
    assertTrue(page.title().startsWith("Error: "), page.title());
    checkPage(page, "people-add");
    adds(page, v, "Invented Person");
    checkPage(page, "people-person-new");
    page.locator("a[role=button]:has-text('Appoint')").click();
    v.press("Continue");
    v.assertShows("Enter their role");
    assertEquals(TODAY.getDayOfMonth(), Integer.parseInt(page.inputValue("[name=from-day]")));
    checkPage(page, "people-appoint");
    v.answer("what", "seat:rapid-review-meeting:police");
    v.date("from", TODAY);
    v.press("Continue");
    v.assertShows("Check the appointment");
    v.assertShows("West Midlands Police");
    checkPage(page, "people-appoint-check");
    v.press("Appoint");
    v.assertShows("The appointment has been recorded");
    v.assertShows("Police, Rapid Review meeting");
    checkPage(page, "people-person");
    page.locator("a:has-text('End: Police')").click();
    v.press("Continue");
    v.assertShows("Select when it ends");
    checkPage(page, "people-end");
    v.answer("when", "now");
    v.answer("because", "left");
    v.press("Continue");
    v.assertShows("Immediately");
    checkPage(page, "people-end-check");
    v.press("End the appointment");
    v.assertShows("The end of the appointment has been recorded");
    v.assertShows("They no longer work for the organisation");

    v.open("/people/history");
    v.assertShows("Invented Person, role ended: Police, Rapid Review meeting");
    v.assertShows("Operator of the service");
    checkPage(page, "people-history");
  }

  @Test
  void what_a_rule_excludes_is_refused_with_it_and_the_form_is_kept() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    adds(page, v, "Invented Councillor");
    page.locator("a[role=button]:has-text('Appoint')").click();
    v.answer("what", "post:council-leader");
    v.date("from", TODAY);
    v.press("Continue");
    v.assertShows("Eligibility questions");
    v.press("Continue");
    v.assertShows("Answer “Chairs one of the council's scrutiny committees”");
    assertAccessible(page);
    screenshot(page, "people-declare");
    v.answer("ask-chairs-scrutiny", "yes");
    v.press("Continue");
    v.press("Appoint");
    assertTrue(page.title().startsWith("Error: "), page.title());
    assertTrue(page.locator(".govuk-error-summary").textContent().contains("(rule MK-A-25)"));
    assertEquals("post:council-leader", page.locator("#what").inputValue());
    assertAccessible(page);
    screenshot(page, "people-refused");
  }

  @Test
  void a_name_is_erased_for_good_and_the_person_stays() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    adds(page, v, "Invented Departed");
    v.open("/people/history");
    page.locator("a:has-text('Erase an answer of entry'):has-text('Invented Departed')").click();
    v.assertShows("Name recorded: Invented Departed");
    v.press("Continue");
    v.assertShows("Select at least one answer to erase");
    page.locator("#value").check();
    v.answer("reason", "Asked for by the person and granted.");
    v.press("Continue");
    v.assertShows("Permanently erase these answers?");
    screenshot(page, "people-erase");
    v.press("Erase the answers");
    v.assertShows("Confirm that you understand this cannot be undone");
    page.locator("#sure").check();
    v.press("Erase the answers");
    v.assertShows("The answers have been permanently erased");
    v.assertShows("Name erased");
    assertTrue(!page.content().contains("Invented Departed"), page.url());
    v.open("/people/history");
    v.assertShows("Personal information erased");
    v.assertShows("Asked for by the person and granted.");
    assertTrue(!page.content().contains("Invented Departed"), page.url());
    Page seen = page();
    BrowserUser again = new BrowserUser(seen, "mk-together");
    again.signInAs("Grace Adeyemi");
    again.open("/people/history");
    seen.locator("a:has-text('Erase an answer of entry')").first().click();
    assertAccessible(seen);
    screenshot(seen, "people-erase-choose");
  }

  /** This service sends no email, so the link is shown once on the page. */
  @Test
  void a_person_is_invited_by_a_manually_shared_link_and_the_post_is_found_by_search() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    v.open("/people");
    v.assertShows("Nora Blake");
    v.assertShows("not yet accepted");
    page.locator("a:has-text('Invite a person')").click();
    v.press("Continue");
    v.assertShows("Enter their work email address");
    v.assertShows("Enter their role");
    v.answer("address", "Pat Moss <pat.moss@example.org>");
    v.answer("name", "Pat Moss");
    v.answer("what", "zebra");
    v.press("Continue");
    v.assertShows("No role matches “zebra”");
    v.answer("what", "in");
    v.press("Find role");
    v.assertShows("Select a role");
    v.press("Continue");
    v.assertShows("Select one of the");
    v.answer("which", "post:detective-inspector");
    v.press("Continue");
    v.assertShows("Check the invitation");
    v.assertShows("pat.moss@example.org");
    v.assertShows("Thames Valley Police");
    v.press("Send invitation");
    v.assertShows("Invitation link for Pat Moss");
    String link = page.locator("#link").innerText();
    v.open("/people");
    page.locator("button[value='withdraw']:has-text('Pat Moss')").click();
    v.assertShows("The invitation has been withdrawn");
    assertEquals(410, page().navigate(link).status());
  }

  @Test
  void a_user_who_cannot_appoint_sees_the_appointments_but_no_form() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Marie Lennox");
    v.open("/people");
    assertEquals(0, page.locator("a:has-text('Invite a person')").count());
    assertEquals(404, page.navigate("/p/dudley/people/name").status());
    assertEquals(404, page.navigate("/p/dudley/people/reach?who=angela-dunn").status());
    assertEquals(404, page.navigate("/p/dudley/people/history").status());
    assertEquals(404, page.navigate("/p/dudley/people/appoint?who=jo-stanton").status());
    assertEquals(404, page.navigate("/p/mk-together/people").status());
  }
}
