package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Covers the flow from “Open a partnership” to the first referral, with two users in two browsers.
 */
@DisplayName("A new partnership")
class NewPartnershipIT extends BrowserTest {
  private static final Locator.CheckOptions FORCED = new Locator.CheckOptions().setForce(true);

  private static Visitor operator(Page page) {
    Visitor robin = new Visitor(page, "");
    robin.becomes("Robin Ellis");
    return robin;
  }

  private static String opened(Visitor robin, String name, AtomicInteger fields) {
    robin.page().navigate("/operator/partnerships/open");
    fill(robin.page(), "name", name, fields);
    fill(robin.page(), "person", "Jo Hartley", fields);
    for (Map.Entry<String, String> one :
        Map.of("region", "england-and-wales", "template", "children", "agency", "council")
            .entrySet()) {
      Locator choice =
          robin
              .page()
              .locator("input[name='" + one.getKey() + "'][value='" + one.getValue() + "']");
      if (choice.count() > 0) { // a choice with only one option is not asked
        choice.check(FORCED);
        fields.incrementAndGet();
      }
    }
    robin.press("Open the partnership");
    return robin.page().locator("#link").innerText();
  }

  private static void fill(Page page, String field, String value, AtomicInteger fields) {
    page.locator("[name='" + field + "']").fill(value);
    fields.incrementAndGet();
  }

  @Test
  void is_at_work_at_once() {
    long begin = System.nanoTime();
    AtomicInteger pages = new AtomicInteger();
    AtomicInteger fields = new AtomicInteger();
    Page robins = page();
    Page jos = page();
    for (Page page : new Page[] {robins, jos}) {
      page.onFrameNavigated(frame -> pages.incrementAndGet());
    }
    String name = "Ashmere " + UUID.randomUUID().toString().substring(0, 8);
    Visitor robin = operator(robins);
    robin.says("You see nothing of their cases or their people");
    assertNoBarriers(robins);
    String link = opened(robin, name, fields);
    assertNoBarriers(robins);
    screenshot(robins, "new-partnership-link");

    jos.navigate(link);
    jos.locator("main a:has-text('Sign in')").click();
    jos.locator("button:has-text('Jo Hartley')").click();
    Visitor jo = new Visitor(jos, "");
    jo.press("I am Jo Hartley");
    jo.says("What your policy leaves to you");
    assertNoBarriers(jos);
    screenshot(jos, "new-partnership-tasks");

    jos.locator("main a:has-text('Refer your first case')").click();
    jos.locator("main a[href*='/refer/rapid-review']").first().click();
    Map.of("agency", "council", "fact-abuse", "suspected", "fact-died", "yes")
        .forEach(
            (field, value) -> {
              jo.answer(field, value);
              fields.incrementAndGet();
            });
    jo.press("Continue");
    jo.press("Send the referral");
    jo.says("the review has begun");
    System.out.println(
        String.format(
            Locale.UK,
            "From “Open a partnership” to its first referral: %d pages, %d fields, %.0f seconds",
            pages.get(),
            fields.get(),
            (System.nanoTime() - begin) / 1e9));

    Page again = page();
    assertEquals(410, again.navigate(link).status());
    assertTrue(again.title().startsWith("This link has been used"), again.title());
    String aCase = jos.url().replaceAll("\\?.*", "");
    assertEquals(404, robins.navigate(aCase).status(), "an operator opens no case");
    assertEquals(404, robins.navigate(aCase.replaceAll("/cases/.*", "/work")).status());
  }

  @Test
  void leaves_a_list_to_its_first_person_until_they_have_gone_through_it() {
    String name = "Listborough " + UUID.randomUUID().toString().substring(0, 8);
    Page jos = pageWithoutJavaScript();
    Visitor jo = new Visitor(jos, "");
    String link = opened(operator(page()), name, new AtomicInteger());
    jo.becomes("Jo Hartley");
    jos.navigate(link);
    jo.press("I am Jo Hartley");
    Locator questions = jos.locator("main .app-rows__row");
    int open = questions.count();
    assertTrue(open > 4, () -> open + " questions");
    questions.first().locator("button:has-text('Leave it not set')").click();
    jo.says("It stays as it is");
    assertEquals(open - 1, questions.count());
    jos.navigate(jos.url().replaceAll("/policy/.*", "/work"));
    jo.says("Your policy leaves " + (open - 1) + " things to you");
  }

  @Test
  void is_closed_and_opened_again_by_the_operator() {
    String name = "Closeford " + UUID.randomUUID().toString().substring(0, 8);
    Visitor robin = operator(page());
    String link = opened(robin, name, new AtomicInteger());
    Page jos = page();
    Visitor jo = new Visitor(jos, "");
    jo.becomes("Jo Hartley");
    jos.navigate(link);
    jo.press("I am Jo Hartley");
    for (String button : new String[] {"Close the partnership", "Open it again"}) {
      robin.page().navigate("/operator/partnerships");
      robin.page().locator("tr:has-text('" + name + "') a").click();
      assertNoBarriers(robin.page());
      robin.press(button);
      jos.reload();
      assertEquals(
          button.startsWith("Close"),
          jos.locator("main").innerText().contains("This partnership is closed"));
    }
    screenshot(robin.page(), "operator-partnerships");
  }

  @Test
  void tries_its_policy_in_a_sandbox_with_a_clock_of_its_own() {
    Page page = page();
    Visitor v = new Visitor(page, "kent");
    v.becomes("Diane Whitlock");
    v.open("/sandbox");
    assertNoBarriers(page);
    v.press(
        page.locator("main a:has-text('Go to the sandbox')").count() > 0
            ? "Begin again with a new one"
            : "Open a sandbox");
    v.says("Who do you want to be?");
    assertNoBarriers(page);
    v.press("Partnership Team Manager");
    String day = page.locator(".app-sandbox").innerText();
    assertTrue(day.contains("You are Partnership Team Manager"), day);
    assertNoBarriers(page);
    page.locator(".app-sandbox a").click();
    v.press("A week");
    assertTrue(!page.locator(".app-sandbox").innerText().equals(day), day);
    screenshot(page, "sandbox");
    Page other = page();
    new Visitor(other, "").becomes("Grace Adeyemi");
    assertEquals(404, other.navigate(page.url()).status());
  }

  @Test
  void is_opened_by_nobody_but_an_operator() {
    Page page = page();
    new Visitor(page, "").becomes("Grace Adeyemi");
    assertEquals(404, page.navigate("/operator/partnerships").status());
    assertEquals(404, page.navigate("/operator/partnerships/open").status());
  }
}
