package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The people of a partnership are managed on its pages:")
@Tag("long")
class PeopleIT extends BrowserTest {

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

  @Test
  void a_name_is_erased_for_good_and_the_person_stays() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = signedIn(page, "mk-together", "Grace Adeyemi");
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
    BrowserUser again = signedIn(seen, "mk-together", "Grace Adeyemi");
    again.open("/people/history");
    seen.locator("a:has-text('Erase an answer of entry')").first().click();
    assertAccessible(seen, "people-erase-choose");
  }

  @Test
  void a_user_who_cannot_appoint_sees_the_appointments_but_no_form() {
    Page page = page();
    BrowserUser v = signedIn(page, "dudley", "Marie Lennox");
    v.open("/people");
    assertEquals(0, page.locator("a:has-text('Invite a person')").count());
    assertEquals(404, page.navigate("/p/dudley/people/name").status());
    assertEquals(404, page.navigate("/p/dudley/people/reach?who=angela-dunn").status());
    assertEquals(404, page.navigate("/p/dudley/people/history").status());
    assertEquals(404, page.navigate("/p/dudley/people/appoint?who=jo-stanton").status());
    assertEquals(404, page.navigate("/p/mk-together/people").status());
  }
}
