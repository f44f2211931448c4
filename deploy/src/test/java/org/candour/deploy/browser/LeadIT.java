package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The lead officer and the business unit's Home")
@Tag("long")
class LeadIT extends BrowserTest {
  @Test
  void hands_a_case_over_and_tells_a_colleague_who_took_it_too_late() {
    Page graces = page();
    BrowserUser grace = signedIn(graces, "mk-together", "Grace Adeyemi");
    grace.open("/work");
    graces.setViewportSize(1280, 900);
    assertAccessible(graces, "desk-home");
    screenshot(graces, "desk-home");
    graces.setViewportSize(390, 800);
    graces.reload();
    assertThat(graces.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
    assertThat(graces.locator("#main-menu").isVisible()).isFalse();
    assertThat(graces.locator("#find-text").isVisible()).isTrue();
    screenshot(graces, "desk-home-phone");
    graces.locator("[aria-controls=main-menu]").click();
    assertThat(graces.locator("#main-menu").innerText()).containsSubsequence("Home", "Settings");
    graces.setViewportSize(1280, 900);

    String aCase = grace.refersAdult("Adult Hazel", BrowserUser.weekdaysAgo(1));
    graces.navigate(aCase);
    screenshot(graces, "lead-banner");
    graces.locator(".cd-identity__change").click();
    assertAccessible(graces, "lead");
    graces.getByLabel("No one").check();

    Page martins = page();
    BrowserUser martin = signedIn(martins, "mk-together", "Martin Ellery");
    martins.navigate(aCase + "/lead");
    martins.getByLabel("Martin Ellery").check();
    martin.press("Save");
    assertThat(martins.locator(".cd-identity").innerText()).contains("Martin Ellery");

    grace.press("Save");
    grace.assertShows("Martin Ellery is now the lead officer");
    assertThat(graces.getByLabel("No one").isChecked()).isTrue();
    grace.press("Save");
    assertThat(graces.locator(".cd-identity").innerText())
        .containsSubsequence("Lead officer", "None", "Choose");

    grace.open("/work?list=team");
    screenshot(graces, "desk-team");
    // Other tests' tasks can fill the short list on Home, so this reads the whole list.
    grace.open("/work?whose=team&due=all");
    grace.assertShows("Martin Ellery’s task");
    grace.assertShows("Adult Hazel");
  }
}
