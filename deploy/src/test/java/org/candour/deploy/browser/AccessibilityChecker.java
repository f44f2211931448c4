package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.args.AxeRunOptions;
import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.CheckedNode;
import com.deque.html.axecore.results.Rule;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.stream.Collectors;

/** Finds accessibility violations on a page with axe-core. */
public final class AccessibilityChecker {
  private static final List<String> RULES =
      List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice");

  private AccessibilityChecker() {}

  /** Fails with every violation found. The page must have JavaScript enabled. */
  public static void assertNoViolations(Page page) {
    AxeRunOptions onlyViolations = new AxeRunOptions();
    onlyViolations.setResultTypes(List.of("violations"));
    List<Rule> found =
        new AxeBuilder(page)
            .setLegacyMode(
                true) // otherwise every inspected node is sent back and forth; no page has frames
            .options(onlyViolations)
            .withTags(RULES)
            .analyze()
            .getViolations();
    assertEquals(
        "",
        found.stream().map(AccessibilityChecker::describe).collect(Collectors.joining("\n")),
        page.url());
  }

  private static String describe(Rule rule) {
    return rule.getId()
        + ": "
        + rule.getHelp()
        + " at "
        + rule.getNodes().stream().map(CheckedNode::getHtml).collect(Collectors.joining(", "));
  }
}
