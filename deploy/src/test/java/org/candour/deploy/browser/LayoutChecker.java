package org.candour.deploy.browser;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds controls that overlap, cards that touch, a heading over nothing, a page that scrolls
 * sideways, and a control that is too small for a finger.
 */
final class LayoutChecker {
  private static final int[] WIDTHS = {390, 1280};
  private static final String FAULTS = script();

  private LayoutChecker() {}

  /** Describes each fault on a phone and on a desktop, and leaves the page at desktop width. */
  static List<String> faults(Page page) {
    List<String> faults = new ArrayList<>();
    for (int width : WIDTHS) {
      page.setViewportSize(width, 900);
      // The menu folds or unfolds in the frame after the window changes size.
      page.evaluate(
          "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
      for (Object fault : (List<?>) page.evaluate(FAULTS)) {
        faults.add("At " + width + " pixels, " + fault);
      }
    }
    return faults;
  }

  private static String script() {
    try (InputStream in = LayoutChecker.class.getResourceAsStream("/browser/layout-faults.js")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
