package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The base class of tests that check pages at two widths and report every fault together. */
@Tag("sweep")
abstract class AbstractPageSweep extends BrowserTest {
  final SoftAssertions softly = new SoftAssertions();
  Page page;

  @BeforeEach
  void openPage() {
    page = page();
  }

  @AfterEach
  void reportEveryFault() {
    softly.assertAll();
  }

  BrowserUser signedIn(String partnership, String name) {
    return signedIn(page, partnership, name);
  }

  String link(String text) {
    return page.locator("main a:has-text('" + text + "')").first().getAttribute("href");
  }

  /** Searches for the case, because those of other tests may fill the first page of the list. */
  String demoCase(BrowserUser user, String name) {
    user.open("/cases");
    page.locator("main #text").fill(name);
    page.locator("main .cd-find__row button").click();
    page.getByText("Show all cases").waitFor();
    return link(name).replaceAll("[?#].*", "");
  }

  void checkAll(String... urls) {
    for (String url : urls) {
      check(url);
    }
  }

  void check(String url) {
    check(url, 200);
  }

  void check(String url, int status) {
    assertThat(page.navigate(url).status()).as(url).isEqualTo(status);
    checkOpenPage();
    screenshot(page, "page" + url.replaceAll("\\W+", "-"));
  }

  void checkOpenPage() {
    softly.check(() -> AccessibilityChecker.assertSuitsBothWidths(page));
  }
}
