package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A business manager who never saw the text of the policy")
class PolicyPartsIT extends BrowserTest {
  private static final Locator.CheckOptions FORCED = new Locator.CheckOptions().setForce(true);

  private static BrowserUser writes(Page page, String partnership, String person) {
    BrowserUser v = new BrowserUser(page, partnership);
    v.signInAs(person);
    v.beginsDraft();
    v.open("/policy/draft/chapters");
    return v;
  }

  /** Searches for a sentence and opens its form. */
  private static void finds(Page page, BrowserUser v, String text, String sentence) {
    v.open("/policy/draft/chapters");
    page.locator("#q").fill(text);
    page.locator("main button:has-text('Search')").click();
    page.locator("li:has-text('" + sentence + "') a").first().click();
  }

  @Test
  void changes_a_quorum_and_updates_the_examples() {
    Page page = page();
    BrowserUser v = writes(page, "mk-together", "Grace Adeyemi");
    assertAccessible(page);
    screenshot(page, "policy-chapters");
    finds(page, v, "at least 4 members", "At least 4 members");
    assertAccessible(page);
    screenshot(page, "policy-quorum");
    v.answer("at-least", "5");
    v.answer("rule-says", "At least five of the responsible authorities must be there.");
    v.press("Save");
    v.assertShows("At least 4 members");
    v.assertShows("At least 5 members");
    assertAccessible(page);
    screenshot(page, "policy-saved");
    v.open("/policy/draft/checks");
    awaitExamples(page);
    v.assertShows("Is that intended?");
    assertAccessible(page);
    screenshot(page, "policy-checks");
    Locator accept = page.locator("button[name^='choice-'][value='yes']");
    int groups = accept.count();
    assertTrue(groups > 0);
    accept.first().click();
    page.waitForLoadState();
    awaitExamples(page);
    assertEquals(groups - 1, accept.count());
  }

  private static void awaitExamples(Page page) {
    if (page.locator("text=examples are running").count() > 0) {
      Polling.until(
          "the examples have run", () -> !page.reload().text().contains("examples are running"));
    }
  }

  @Test
  void changes_a_time_limit_without_scripts_and_undoes_it() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = writes(page, "kent", "Diane Whitlock");
    finds(page, v, "working days", "working days");
    String unit = "select[name$='.unit']";
    Locator number = page.locator("input[name='" + limit(page.locator(unit).first()) + "']");
    String before = number.inputValue();
    number.fill(before + "0");
    v.press("Save");
    v.assertShows("This weakens or removes a national rule");
    page.locator("main a:text-is('Skip for now')").click();
    v.assertShows("Your change has been saved");
    v.assertShows(before + "0 working days");
    v.press("Undo");
    v.assertShows(before + " working days");
  }

  @Test
  void is_shown_a_question_before_being_told_to_answer_it() {
    Page page = page();
    BrowserUser v = writes(page, "kent", "Diane Whitlock");
    finds(page, v, "working days", "working days");
    Locator number =
        page.locator("input[name='" + limit(page.locator("select[name$='.unit']").first()) + "']");
    number.fill(number.inputValue() + "0");
    v.press("Save");
    v.open("/policy/draft/proposal");
    // The page as it is while the examples are still running.
    page.locator(".app-draft-question").evaluateAll("all => all.forEach(one => one.remove())");
    v.answer("summary", "A longer deadline.");
    v.press("Send for approval");

    v.assertShows("The draft has not been sent yet");
    v.assertShows("Is that intended?");
    assertEquals(0, page.locator(".govuk-error-summary").count());
    assertEquals("A longer deadline.", page.locator("[name=summary]").inputValue());
    v.press("Send for approval");
    v.assertShows("Select whether this result is intended");
  }

  private static String limit(Locator unit) {
    return unit.getAttribute("name").replaceFirst("\\.unit$", "");
  }

  @Test
  void adds_a_question_to_a_step() {
    Page page = page();
    BrowserUser v = writes(page, "stockport", "Fiona Grant");
    page.locator("a.app-rows__name:has-text('Case referred to the panel')").click();
    page.locator("section:has(h2:has-text('level of review')) a:has-text('Add a question')")
        .click();
    v.press("Save");
    assertTrue(page.title().startsWith("Error: "), page.title());
    assertAccessible(page);
    v.answer("name", "Who tells the family?");
    page.locator("input[value='takes']").check(FORCED);
    v.answer("else.takes", "short text");
    v.press("Save");
    v.assertShows("Who tells the family? (text)");
    screenshot(page, "policy-question");
    page.locator("a:has-text('Change it again')").click();
    v.assertShows("Change the question");
    assertEquals("Who tells the family?", page.locator("main [name='name']").inputValue());
  }

  @Test
  void inserts_a_step_from_the_pathway_and_undoes_it() {
    Page page = page();
    BrowserUser v = writes(page, "kent", "Diane Whitlock");
    v.open("/policy/draft/pathway?at=reviews.rapid-review");
    assertAccessible(page);
    page.locator(".app-join a").last().click();
    assertAccessible(page);
    v.answer("name", "Thank the agencies");
    v.answer("who", "partnership-manager");
    v.press("Save");
    assertEquals("Thank the agencies", page.locator(".app-step--new h3").innerText());
    page.locator("[role=alert] button").click();
    v.assertShows("The change has been undone");
    assertEquals(0, page.locator(".app-step--new").count());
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
    assertAccessible(other);
    screenshot(other, "policy-two-at-once");
    second.press("Save");
    second.assertShows("It is also called Our panel.");
  }
}
