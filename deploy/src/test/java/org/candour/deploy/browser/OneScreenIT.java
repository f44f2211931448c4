package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Measures the demo case with the longest page. */
@DisplayName("The page of a case")
class OneScreenIT extends BrowserTest {
  private static final int SCREEN = 800;

  private static int height(Page page, String address) {
    page.navigate(address);
    return ((Number) page.evaluate("document.documentElement.scrollHeight")).intValue();
  }

  @Test
  void takes_at_most_two_screens_on_a_desk_five_on_a_phone_and_four_sheets() throws IOException {
    Page desk = page();
    Visitor v = new Visitor(desk, "mk-together");
    v.becomes("Grace Adeyemi");
    v.open("/cases");
    List<String> cases =
        desk.locator("tbody th a[href*='/cases/']:not([href*='#'])").all().stream()
            .map((Locator link) -> link.getAttribute("href"))
            .toList();
    String longest = cases.get(0);
    int most = 0;
    for (String one : cases) {
      int its = height(desk, one);
      longest = its > most ? one : longest;
      most = Math.max(most, its);
    }
    assertTrue(most <= 2 * SCREEN, longest + " takes " + most + " pixels");
    desk.navigate(longest);
    screenshot(desk, "longest-case");
    try (PDDocument printed =
        Loader.loadPDF(desk.pdf(new Page.PdfOptions().setFormat("A4").setPrintBackground(true)))) {
      assertTrue(printed.getNumberOfPages() <= 4, longest + ": " + printed.getNumberOfPages());
    }
    Page phone = narrowPage();
    new Visitor(phone, "mk-together").becomes("Grace Adeyemi");
    int narrow = height(phone, longest);
    screenshot(phone, "longest-case-narrow");
    assertTrue(narrow <= 5 * SCREEN, longest + " takes " + narrow + " pixels on a phone");
  }
}
