package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;

/**
 * Finds accessibility violations on a page with axe-core. The page must have JavaScript enabled.
 */
public final class AccessibilityChecker {
  private static final String AXE = AxeBuilder.getAxeScript();

  private static final List<String> TAGS =
      List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice");

  /** The rules that depend on sizes, or on the controls and text that only one width shows. */
  private static final List<String> RULES_FOR_A_PHONE =
      List.of("target-size", "scrollable-region-focusable", "button-name", "link-name", "label");

  /** Only the violations leave the browser, because the full result lists every inspected node. */
  private static final String VIOLATIONS =
      """
      async runOnly => (await axe.run({runOnly, resultTypes: ['violations']})).violations
        .map(rule => `${rule.id}: ${rule.help} at ${rule.nodes.map(node => node.html).join(', ')}`)
        .join('\\n')
      """;

  private AccessibilityChecker() {}

  /** Fails with every violation found at the page's present width. */
  public static void assertNoViolations(Page page) {
    assertNoViolations(page, "tag", TAGS);
  }

  /** Checks the page on a desktop and on a phone, and leaves it at desktop width. */
  public static void assertSuitsBothWidths(Page page) {
    assertAll(
        () -> page.setViewportSize(375, 800),
        () -> assertNoViolations(page, "rule", RULES_FOR_A_PHONE),
        () -> assertFitsScreen(page),
        () -> page.setViewportSize(1280, 900),
        () -> assertNoViolations(page),
        () -> assertFitsScreen(page));
  }

  private static void assertNoViolations(Page page, String type, List<String> values) {
    if (page.evaluate("typeof axe").equals("undefined")) {
      page.evaluate(AXE);
    }
    assertEquals("", page.evaluate(VIOLATIONS, Map.of("type", type, "values", values)), page.url());
  }

  private static void assertFitsScreen(Page page) {
    assertEquals(
        0,
        page.evaluate(
            "document.documentElement.scrollWidth - document.documentElement.clientWidth"),
        page.url() + " scrolls sideways at " + page.viewportSize().width + " pixels");
  }
}
