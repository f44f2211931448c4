package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.production.AbstractKeycloakTest.submit;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.deploy.browser.BrowserUser;
import org.candour.deploy.browser.Chromium;
import org.candour.deploy.launch.Polling;
import org.candour.domain.time.LondonTime;

/** A person in {@link RealPartsIT}, who works on a Stockport case in a browser of their own. */
record RealPartsUser(BrowserUser user) {
  static final String PARTNERSHIP = "stockport";

  /** Signs in at Keycloak with a password and an authenticator app. */
  static RealPartsUser signIn(Chromium chromium, URI service, String address) {
    BrowserContext context =
        chromium
            .browser()
            .newContext(
                new Browser.NewContextOptions()
                    .setBaseURL(service.toString())
                    .setIgnoreHTTPSErrors(true));
    context.setDefaultTimeout(180_000);
    Page page = context.newPage();
    page.navigate("/sign-in/go");
    page.locator("#username").fill(address);
    enterCredentials(page);
    page.waitForURL(url -> url.startsWith(service + "/") && !url.contains("/sign-in"));
    return new RealPartsUser(new BrowserUser(page, PARTNERSHIP));
  }

  Page page() {
    return user.page();
  }

  void invitesToPanel(String name, String address) {
    user.open("/people/invite");
    user.answer("address", address);
    user.answer("name", name);
    user.answer("what", "seat:learning-and-improvement-panel:police");
    user.press("Continue");
    user.press("Send invitation");
    user.assertShows("We are emailing the invitation");
  }

  void acceptsInvitation(String name, String link) {
    page().navigate(link);
    user.press("I am " + name);
    user.assertShows("Your account is ready");
  }

  void signsOut() {
    user.open("/work");
    AbstractKeycloakTest.press(page(), "Sign out");
    page().waitForURL(url -> url.contains("/signed-out"));
  }

  void signsOutEverywhere(String person) {
    user.open("/people/sessions?who=" + person);
    user.press("Sign them out");
    user.assertShows("They have been signed out everywhere");
  }

  /** Their session at Keycloak is still open, but does not let them back in. */
  void mustGiveCredentialsAgain() {
    page().navigate("/sign-in/go");
    user.assertShows("signed you out of Candour");
    Polling.nextSecond(); // a token gives whole seconds, so one from this second counts as older
    AbstractKeycloakTest.press(page(), "Sign in again");
    enterCredentials(page());
    page().waitForURL("**/work");
  }

  void opensAccountPages(String url) {
    page().navigate(url + "/account-security/signing-in");
    page().locator("[data-testid='webauthn/create']").waitFor();
  }

  private static void enterCredentials(Page page) {
    submit(page, "password", AbstractKeycloakTest.PASSWORD);
    page.locator("#otp").waitFor();
    submit(page, "otp", AuthenticatorApp.OF_TEST_USERS.code());
  }

  /** Returns the URL of the new case. */
  String refers(String child) {
    return user.refersNearMiss(child, today().minusYears(9), today());
  }

  void uploads(String aCase, String name, byte[] content) {
    page().navigate(aCase + "/files");
    page().locator("#files").setInputFiles(new FilePayload(name, "text/plain", content));
    user.press("Attach");
  }

  /** Holds the panel's meeting with these people, and records its decision. */
  void recordsDecision(String aCase, String... present) {
    user.doesManually(aCase, "circulated", today());
    String meeting = user.schedulesMeeting(aCase, "panel-decision", today(), "0:00");
    user.arrive(meeting, present);
    user.assignsChair(meeting);
    user.decides(meeting, "no-review");
    user.answersTheRest();
    user.press("Record the decision");
    user.assertShows("The decision has been recorded");
  }

  byte[] downloads(String aCase, String name) throws IOException {
    page().navigate(aCase + "/files");
    return Files.readAllBytes(
        page().waitForDownload(() -> page().getByText(name).first().click()).path());
  }

  /** Returns the content of each file in the case's export, by its name. */
  Map<String, byte[]> exports(String aCase) throws IOException {
    var response = page().request().get(aCase + "/export");
    assertThat(response.status()).isEqualTo(200);
    Map<String, byte[]> files = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(response.body()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), zip.readAllBytes());
      }
    }
    return files;
  }

  private static LocalDate today() {
    return LondonTime.dayOf(Instant.now());
  }
}
