package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A business manager who never saw the text of the policy")
class PolicyPartsIT extends BrowserTest {

  private static BrowserUser writes(Page page, String partnership, String person) {
    BrowserUser v = signedIn(page, partnership, person);
    v.beginsDraft();
    v.open("/policy/draft/chapters");
    return v;
  }

  @Test
  void inserts_a_step_from_the_pathway_and_undoes_it() {
    Page page = page();
    BrowserUser v = writes(page, "kent", "Diane Whitlock");
    v.open("/policy/draft/pathway?at=reviews.rapid-review");
    assertAccessible(page);
    page.locator(".cd-join a").last().click();
    assertAccessible(page);
    v.answer("type", "TASK");
    v.press("Continue");
    v.answer("name", "Thank the agencies");
    v.answer("who", "partnership-manager");
    v.press("Add this step");
    assertEquals("Thank the agencies", page.locator(".cd-step--new h3").innerText());
    page.locator("[role=alert] button").click();
    v.assertShows("The change has been undone");
    assertEquals(0, page.locator(".cd-step--new").count());
  }

  @Test
  void is_told_when_another_user_changed_the_same_sentence() {
    Page firstPage = page();
    Page other = page();
    BrowserUser grace = writes(firstPage, "mk-together", "Grace Adeyemi");
    BrowserUser second = writes(other, "mk-together", "Grace Adeyemi");
    String form = "/policy/draft/part?at=bodies.lcrp.also called";
    grace.open(form.replace(" ", "%20"));
    second.open(form.replace(" ", "%20"));
    grace.answer("also-called", "The panel");
    grace.press("Save");
    second.answer("also-called", "Our panel");
    second.press("Save");
    second.assertShows("changed this while you had it open");
    second.assertShows("The panel");
    assertEquals("Our panel", other.locator("[name='also-called']").inputValue());
    assertAccessible(other, "policy-two-at-once");
    second.press("Save");
    second.assertShows("Your change has been saved");
  }
}
