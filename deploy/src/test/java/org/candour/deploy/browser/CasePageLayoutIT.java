package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures demo cases at different stages, which no other test changes. */
@DisplayName("The page of a case")
@Tag("long")
class CasePageLayoutIT extends AbstractPageSweep {
  private static final int PHONE_SCREEN = 800;

  private static final List<String> CASES =
      List.of(
          "Theo Ashworth",
          "Kayla Brennan",
          "Isla Marchetti",
          "Raymond Tolley",
          "Dennis Harcourt",
          "Maureen Oakes",
          "Edith Varley");

  @Test
  void takes_at_most_two_desktop_screens_five_phone_screens_and_four_printed_pages()
      throws IOException {
    BrowserUser user = signedIn("mk-together", "Grace Adeyemi");
    String longest = "";
    int maximum = 0;
    for (String name : CASES) {
      String url = demoCase(user, name);
      int height = height(url);
      longest = height > maximum ? url : longest;
      maximum = Math.max(maximum, height);
    }
    assertThat(maximum).as(longest).isLessThanOrEqualTo(2 * page.viewportSize().height);

    page.navigate(longest);
    screenshot(page, "longest-case");
    try (PDDocument printed =
        Loader.loadPDF(page.pdf(new Page.PdfOptions().setFormat("A4").setPrintBackground(true)))) {
      assertThat(printed.getNumberOfPages()).as(longest).isLessThanOrEqualTo(4);
    }

    page.setViewportSize(375, PHONE_SCREEN);
    assertThat(height(longest)).as(longest).isLessThanOrEqualTo(5 * PHONE_SCREEN);
  }

  private int height(String url) {
    page.navigate(url);
    return ((Number) page.evaluate("document.documentElement.scrollHeight")).intValue();
  }

  @Test
  void has_two_columns_on_a_desktop_and_one_with_folded_tabs_on_a_phone() {
    BrowserUser user = signedIn("mk-together", "Grace Adeyemi");
    page.navigate(demoCase(user, "Kayla Brennan"));
    assertThat(top("#where-we-are")).isEqualTo(top("#todo"));
    assertAccessible(page, "summary");

    page.setViewportSize(390, PHONE_SCREEN);
    page.reload();

    assertThat(List.of(top("#todo"), top("#clock"), top("#where-we-are"), top("#waiting")))
        .isSorted();
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
    assertThat(page.locator("#case-tabs").isVisible()).isFalse();
    assertAccessible(page, "summary-phone");
    page.getByText("This case: Summary").click();
    assertThat(page.locator("#case-tabs").isVisible()).isTrue();
  }

  @Test
  void keeps_its_banner_readable_on_a_phone_whichever_detail_is_long() {
    page.navigate(demoCase(signedIn("mk-together", "Grace Adeyemi"), "Raymond Tolley"));
    page.setViewportSize(390, PHONE_SCREEN);
    List<Locator> details = page.locator(".cd-identity dd").all();
    assertThat(details).hasSizeGreaterThan(3);

    for (Locator detail : details) {
      detail.evaluate(
          "dd => dd.textContent = 'Grace Adeyemi (Martin Ellery covers until 15 Jan 2027)'");

      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
      assertThat(details).allMatch(each -> each.boundingBox().width >= 100);
    }
  }

  private double top(String selector) {
    return page.locator(selector).boundingBox().y;
  }

  @Test
  void leaves_no_gap_in_the_side_column_beside_the_clock() {
    page.navigate(demoCase(signedIn("mk-together", "Grace Adeyemi"), "Raymond Tolley"));
    var note = page.locator("#where-we-are").boundingBox();

    assertThat(page.locator("main h2").all())
        .map(Locator::boundingBox)
        .anyMatch(box -> box.x >= note.x && box.y > note.y && box.y < note.y + note.height + 50);
  }
}
