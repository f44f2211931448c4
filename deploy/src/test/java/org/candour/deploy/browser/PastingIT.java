package org.candour.deploy.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A report's author")
@Tag("long")
class PastingIT extends BrowserTest {
  private static final String AUTHOR = "Angela Dunn";
  private static final String FROM_WORD =
      """
      <h2>Training</h2><p>Staff were <s>not</s> trained.<img src="/pasted.png"></p>
      <script>fetch('/pasted.js')</script>
      <table><tr><td>Agency<td>Trained<td>Not trained<tr><td>Health<td><td>30</table>""";
  private static final String PASTE =
      """
      (box, html) => {
        const clipboardData = new DataTransfer()
        clipboardData.setData('text/html', html)
        box.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }))
      }""";

  @Test
  void pastes_a_table_and_confirms_pasted_recommendations() {
    BrowserUser user = signedIn(page(), "dudley", AUTHOR);
    String section =
        user.refersChild("Child Tamarisk", 2) + "/reviews/review-1/report/sections/learning";
    user.page().navigate(section);
    pasteAndFormat(user);

    BrowserUser withoutScripts = signedIn(pageWithoutJavaScript(), "dudley", AUTHOR);
    withoutScripts.page().navigate(section);
    listRecommendations(withoutScripts);
  }

  private void pasteAndFormat(BrowserUser user) {
    Page page = user.page();
    List<String> requests = new ArrayList<>();
    page.onRequest(request -> requests.add(request.url()));
    Locator text = page.locator("textarea[name^=report-answer-]");
    text.fill("First");
    page.locator("[data-tool=numbers]").click();
    page.keyboard().type("\nSecond");
    text.press("Home");
    text.press("End");

    text.evaluate(PASTE, FROM_WORD);

    user.assertShows("Words that are struck through are left out");
    user.assertShows("Draft saved at");
    assertEquals(List.of(), requests.stream().filter(url -> url.contains("/pasted")).toList());
    assertAccessible(page, "pasting");
    text.press("ControlOrMeta+z");
    assertThat(text).hasValue("1. First\n2. Second");
    text.press("ControlOrMeta+Shift+z");
    page.setViewportSize(320, 700);
    screenshot(page, "pasting-narrow");
    assertEquals(320, page.evaluate("document.documentElement.scrollWidth"));
    user.press("Preview");
    user.assertShows("Staff were trained.");
    assertThat(page.locator(".cd-passage__grid td")).hasText(new String[] {"Health", "", "30"});
  }

  private void listRecommendations(BrowserUser user) {
    Page page = user.page();
    String editor = page.url();
    String hospital = "The hospital should:\na. audit discharges;\nb. train staff.";
    page.getByLabel("Recommendation 1")
        .fill("Our list\n1.\t" + hospital + "\n2. B\n3. C\n4. D\n5. E\n6. F\n7. Share notices.");
    user.press("Save and continue");
    user.assertShows("Check these recommendations");
    page.locator("#report-recommendation-1").clear();
    screenshot(page, "pasting-recommendations");
    user.press("Save and continue");
    page.navigate(editor);

    assertThat(page.locator("#report-recommendation-1")).hasValue(hospital);
    assertThat(page.locator("#report-recommendation-7")).hasValue("Share notices.");
  }
}
