package org.candour.deploy.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The public referral form")
@Tag("long")
class PublicReferralIT extends BrowserTest {
  @Test
  void takes_a_care_homes_referral_and_file_to_a_case() throws IOException {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "mk-together");
    user.open("/refer");
    user.assertShows("call 999");
    assertAccessible(page);
    page.getByLabel("An adult").check();
    user.press("Continue");
    ReferralDriver referral =
        ReferralDriver.answeringAll(
            user,
            Map.of(
                "agency",
                "_unlisted",
                "referred-by-organisation",
                "Larch House",
                "referred-by-name",
                "Jo Penn",
                "referred-by-email",
                "jo.penn@example.org",
                "referred-by-telephone",
                "01632 960 555",
                "fact-subject-name",
                "Adult Larch",
                "fact-abuse",
                "suspected"));
    referral.continueTo("family");
    page.goBack();
    assertThat(page.locator("[name='fact-subject-name']")).hasValue("Adult Larch");
    page.locator("[name='fact-subject-name']").fill("Ada Larch");
    assertThat(page.locator(".cd-draft-status")).containsText("Draft saved");
    page.reload();
    assertThat(page.locator("[name='fact-subject-name']")).hasValue("Ada Larch");
    assertAccessible(page);
    referral.continueTo("check");
    page.getByText("Add a file").click();
    page.locator("#file")
        .setInputFiles(
            new FilePayload(
                "Care notes.txt", "text/plain", "A note.".getBytes(StandardCharsets.UTF_8)));
    user.press("Upload");
    user.assertShows("1 file uploaded");
    int logged = log().length();
    losesTheConnectionDuringAnUpload(page);
    page.reload();
    assertAccessible(page);
    referral.continueTo("check");
    assertAccessible(page);
    referral.send();
    user.assertShows("Referral received");
    page.reload();
    user.assertShows("with 1 file");
    user.assertShows("Care notes.txt");
    Assertions.assertThat(log().substring(logged)).doesNotContain("SEVERE", "returned 500");
    String reference = page.locator(".govuk-panel strong").innerText();

    user.signInAs("Grace Adeyemi");
    user.assertShows("Accept or decline");
    user.open("/referrals/" + reference);
    user.answer("do", "accept");
    assertAccessible(page);
    user.press("Confirm");
    user.assertShows("Referral accepted");
    page.navigate(page.url().replaceFirst("[?].*", "/files"));
    user.assertShows("Care notes.txt");
    page.navigate(page.url().replace("/files", "/reviews/review-1/agencies"));
    assertThat(page.getByLabel("Contact’s work email address: Larch House"))
        .hasValue("jo.penn@example.org");
  }

  /** Cuts off an upload to the draft, and one to the route that takes a whole referral. */
  private static void losesTheConnectionDuringAnUpload(Page page) throws IOException {
    String path = URI.create(page.url()).getPath();
    String cookies =
        page.context().cookies().stream()
            .map(cookie -> cookie.name + "=" + cookie.value)
            .collect(Collectors.joining("; "));
    for (String target :
        List.of(path.replace("/files", "/upload"), path.replaceFirst("[^/]+/files", "send"))) {
      String start =
          String.join(
              "\r\n",
              "POST " + target + " HTTP/1.1",
              "Host: " + baseUrl().getAuthority(),
              "Cookie: " + cookies,
              "Content-Type: multipart/form-data; boundary=part",
              "Content-Length: 9000000",
              "",
              "--part",
              "Content-Disposition: form-data; name=\"file\"; filename=\"Cut.txt\"",
              "",
              "a".repeat(8_000_000));
      try (Socket socket = new Socket(baseUrl().getHost(), baseUrl().getPort())) {
        socket.getOutputStream().write(start.getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
