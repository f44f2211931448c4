package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.Cookie;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.browser.AccessibilityChecker;
import org.candour.deploy.browser.BrowserUser;
import org.candour.deploy.browser.ReferralDriver;
import org.candour.deploy.launch.Http;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@DisplayName("With a real Keycloak as the sign-in")
class KeycloakIT extends AbstractKeycloakTest {

  private static final String TEXT = "Alex was seen “on Monday” & <nobody> answered\nthe door.";

  KeycloakIT(KeycloakBackedService service) {
    super(service);
  }

  private Page page() {
    return open(new Browser.NewContextOptions());
  }

  /** Signs in from our sign-in page through Keycloak's. */
  private static void signIn(Page page, String name) {
    if (!page.url().contains("/sign-in")) {
      page.navigate("/sign-in");
    }
    press(page, "Sign in");
    enterCredentials(page, name);
  }

  private static Page signInToWork(Page page, String name) {
    signIn(page, name);
    page.waitForURL("**/work");
    return page;
  }

  private static void enterCredentials(Page page, String name) {
    enterPassword(page, name);
    page.locator("#otp").fill(AuthenticatorApp.OF_TEST_USERS.code());
    page.locator("#kc-login").click();
  }

  private static void enterPassword(Page page, String name) {
    page.locator("#password").waitFor();
    if (page.locator("#username").isVisible()) {
      page.locator("#username").fill(name + "@example.org");
    }
    page.locator("#password").fill(PASSWORD);
    page.locator("#kc-login").click();
  }

  private static String main(Page page) {
    return page.locator("main").innerText();
  }

  private static Optional<String> cookie(Page page, String name) {
    return page.context().cookies().stream()
        .filter(c -> c.name.equals(name))
        .map(c -> c.value)
        .findFirst();
  }

  @Nested
  class Signing_in {
    @Test
    void uses_keycloaks_own_page_and_redirects_to_the_original_target() {
      Page page = page();
      page.navigate(HOME + "/cases");
      assertTrue(page.url().contains("/sign-in?to="), page.url());
      check(page, "sign-in-broker");
      press(page, "Sign in");
      assertTrue(page.url().startsWith(keycloak.issuer()), page.url());
      assertTrue(page.url().contains("code_challenge_method=S256"), page.url());
      enterCredentials(page, "ann");
      page.waitForURL("**" + HOME + "/cases");
      assertTrue(page.locator("header").innerText().contains("Ann Carter"));
      page.navigate("/");
      page.waitForURL("**" + HOME + "/work");
      check(page, "session");
    }

    /** The invitation is not accepted, because other tests need Eve to have no role. */
    @Test
    void delivers_the_verified_address_that_an_invitation_is_compared_with() throws Exception {
      Page manager = page();
      signIn(manager, "ann");
      manager.waitForURL("**" + HOME + "/work");
      invite(manager, "Eve Frost", "Eve@example.org");
      String link = service.linkSentTo("eve@example.org");
      manager.navigate(link);
      assertThat(main(manager)).contains("not verified for the email address");

      Page invitee = page();
      signIn(invitee, "eve");
      invitee.waitForURL("**/invitations");
      invitee.navigate(link);
      assertThat(main(invitee)).contains("I am Eve Frost").doesNotContain("not verified");

      manager.navigate(HOME + "/people");
      press(manager, "Withdraw the invitation to Eve Frost");
    }

    @Test
    void offers_a_user_with_no_partnership_only_sign_out() {
      Page page = page();
      signIn(page, "eve");
      page.waitForURL(service.address().toString());
      assertTrue(main(page).contains("You do not have a role"), main(page));
      assertEquals(404, page.navigate(HOME + "/work").status());
      page.navigate("/");
      AccessibilityChecker.assertNoViolations(page);
      press(page, "Sign out");
      page.waitForURL("**/signed-out*");
    }

    @Test
    void issues_a_new_http_only_session_cookie() {
      Page page = page();
      page.context()
          .addCookies(
              List.of(new Cookie("candour", "A".repeat(43)).setUrl(service.address().toString())));
      signInToWork(page, "ann");
      assertNotEquals("A".repeat(43), cookie(page, "candour").orElseThrow());
      Cookie session =
          page.context().cookies().stream()
              .filter(c -> c.name.equals("candour"))
              .findFirst()
              .orElseThrow();
      assertTrue(session.httpOnly);
      assertEquals("LAX", session.sameSite.name());
      assertEquals(-1, session.expires, "it goes with the browser");
      assertTrue(
          page.context().cookies().stream().noneMatch(c -> c.name.startsWith("candour-door")));
    }

    @Test
    void is_refused_by_the_realm_without_a_code_challenge() throws Exception {
      String request =
          keycloak.endpoint("auth")
              + "?client_id=candour-pages&response_type=code&scope=openid&state=s&redirect_uri="
              + service.address().resolve("/sign-in/back");
      for (String less :
          List.of("", "&code_challenge=" + "a".repeat(43) + "&code_challenge_method=plain")) {
        String answer = Http.header(Http.get(URI.create(request + less)), "Location");
        assertTrue(answer.contains("error=invalid_request"), less + answer);
      }
    }

    @Test
    void cannot_be_finished_in_another_browser_or_twice() throws Exception {
      Page page = page();
      page.navigate("/sign-in");
      press(page, "Sign in");
      String back = redirectTarget(page, "ann");
      Page other = page();
      Response answer = other.navigate(back);
      assertEquals(400, answer.status());
      assertTrue(main(other).contains("Start signing in again"), main(other));
      assertTrue(cookie(other, "candour").isEmpty());
      AccessibilityChecker.assertNoViolations(other);
      page.navigate(back);
      page.waitForURL("**/work");
      assertEquals(400, page.navigate(back).status());
    }

    /** Returns the URL that Keycloak redirects the user to, without following it. */
    private String redirectTarget(Page page, String name) throws Exception {
      enterPassword(page, name);
      String form = page.locator("#kc-otp-login-form").getAttribute("action");
      String cookies =
          page.context().cookies().stream()
              .map(c -> c.name + "=" + c.value)
              .collect(Collectors.joining("; "));
      String credentials = "otp=" + AuthenticatorApp.OF_TEST_USERS.code();
      return Http.header(
          Http.postForm(URI.create(form), credentials, "Cookie", cookies), "Location");
    }
  }

  @Nested
  class Signing_out {
    @Test
    void ends_the_session_here_in_every_window_and_there() {
      keycloak.admin("POST", "/users/" + KeycloakBackedService.BOB + "/logout", "");
      Page page = signInToWork(page(), "bob");
      String sessions = "/users/" + KeycloakBackedService.BOB + "/sessions";
      assertFalse(keycloak.admin("GET", sessions, "").isEmpty());
      Page other = page.context().newPage();
      other.navigate(HOME + "/cases");
      press(page, "Sign out");
      page.waitForURL("**/signed-out*");
      check(page, "signed-out");
      assertTrue(keycloak.admin("GET", sessions, "").isEmpty(), "it goes on there");
      other.reload();
      assertTrue(other.url().contains("/sign-in?to="), other.url());
      press(other, "Sign in");
      other.locator("#password").waitFor();
    }

    @Test
    void happens_here_when_keycloak_ends_one_session_and_leaves_the_others() {
      String bob = "/users/" + KeycloakBackedService.BOB;
      keycloak.admin("POST", bob + "/logout", "");
      Page laptop = signInToWork(page(), "bob");
      String session = keycloak.admin("GET", bob + "/sessions", "").at("/0/id").asText();
      Page phone = signInToWork(page(), "bob");

      keycloak.admin("DELETE", "/sessions/" + session, "");
      assertFalse(isSignedIn(laptop));
      assertTrue(isSignedIn(phone));
    }

    @Test
    void happens_here_when_an_account_is_disabled_but_not_when_it_is_edited() {
      String bob = "/users/" + KeycloakBackedService.BOB;
      Page page = signInToWork(page(), "bob");
      Page colleague = signInToWork(page(), "ann");
      ObjectNode account = (ObjectNode) keycloak.admin("GET", bob, "");
      keycloak.admin("PUT", bob, account.toString());
      assertTrue(isSignedIn(page));
      try {
        keycloak.admin("PUT", bob, account.deepCopy().put("enabled", false).toString());
        assertFalse(isSignedIn(page));
        assertTrue(isSignedIn(colleague));
      } finally {
        keycloak.admin("PUT", bob, account.toString());
      }
    }

    /** Keycloak's own session times out while its user is still working here. */
    @ParameterizedTest
    @CsvSource({"POST, /logout", "DELETE, ''"})
    void happens_here_for_an_account_that_has_no_session_there(String method, String action)
        throws SQLException {
      String name = UUID.randomUUID() + "@example.org";
      keycloak.admin(
          "POST",
          "/users",
          "{\"username\": \"%1$s\", \"email\": \"%1$s\", \"enabled\": true}".formatted(name));
      String id = keycloak.admin("GET", "/users?email=" + name, "").at("/0/id").asText();
      service
          .database()
          .update(
              "insert into sign_in_session (id, person, started_at, seen_at) values (unhex(sha2('%1$s', 256)), '%1$s', utc_timestamp(), utc_timestamp())"
                  .formatted(id));
      String open =
          "select count(*) from sign_in_session where ended_at is null and person = '" + id + "'";
      assertThat(service.database().query(open)).containsExactly("1");

      keycloak.admin(method, "/users/" + id + action, "");
      assertThat(service.database().query(open)).containsExactly("0");
    }

    private boolean isSignedIn(Page page) {
      page.navigate(HOME + "/cases");
      return !page.url().contains("/sign-in");
    }

    @Test
    void is_shown_on_a_page_that_is_still_open() {
      Page page = page();
      page.clock().install();
      signInToWork(page, "ann");
      Page other = page.context().newPage();
      other.navigate(HOME + "/cases");
      press(other, "Sign out");
      other.waitForURL("**/signed-out*");
      page.clock().fastForward("25:30");
      page.locator("#session-over").waitFor();
      AccessibilityChecker.assertNoViolations(page);
    }
  }

  @Nested
  class A_session {

    @Test
    void warns_before_it_ends_and_goes_on_when_asked_to() throws SQLException {
      Page page = page();
      page.clock().install();
      signInToWork(page, "ann");
      service.age("26");
      page.clock().fastForward("25:30");
      Locator warning = page.locator("#session");
      warning.waitFor();
      assertTrue(warning.innerText().contains("You will be signed out in"), warning.innerText());
      check(page, "session-warning");
      press(page, "Stay signed in");
      warning.waitFor(
          new Locator.WaitForOptions()
              .setState(com.microsoft.playwright.options.WaitForSelectorState.HIDDEN));
      service.age("10");
      assertEquals(200, page.navigate(HOME + "/cases").status());
      assertTrue(page.url().endsWith("/cases"), page.url());
    }

    @Test
    void expires_when_idle() throws SQLException {
      Page page = signInToWork(page(), "ann");
      service.age("31");
      page.navigate(HOME + "/cases");
      assertTrue(page.url().contains("/session-ended?to=" + HOME + "/cases"), page.url());
      check(page, "session-ended");
      assertEquals("0", page.navigate("/session").text());
    }
  }

  @Nested
  class A_form_submitted_after_the_session_expired {
    @BeforeEach
    void deleteDrafts() throws SQLException {
      service.database().update("delete from kept_form");
    }

    private String form(Page page) {
      page.navigate(HOME + "/refer");
      page.locator(".cd-rows a.cd-strong").first().click();
      page.locator("#agency")
          .selectOption(new com.microsoft.playwright.options.SelectOption().setIndex(2));
      referral(page).continueUntil(shown -> shown.locator("main textarea:visible").count() > 0);
      page.locator("main textarea:visible").first().fill(TEXT);
      return page.url();
    }

    private ReferralDriver referral(Page page) {
      return ReferralDriver.answeringAll(new BrowserUser(page, "mk-together"), Map.of());
    }

    /** Returns the authors of drafts. */
    private List<String> savedForms() throws SQLException {
      return service.database().query("select person from kept_form where length(content) > 0");
    }

    @Test
    void is_saved_and_offered_again_and_shown_with_its_text() throws SQLException {
      Page page = signInToWork(page(), "ann");
      String form = form(page);

      service.age("31");
      page.locator("button[value=next]").click();
      page.waitForURL("**/session-ended?form=draft**");
      check(page, "session-ended-kept");
      press(page, "Sign in again");
      press(page, "Sign in");
      page.waitForURL(form);
      assertTrue(page.url().startsWith(form), page.url());
      assertEquals(TEXT, page.locator("main textarea:visible").first().inputValue());

      check(page, "kept-refilled");
      assertTrue(
          savedForms().contains(KeycloakBackedService.ANN), "nothing was sent by looking at it");
      referral(page).continueTo("check");
      assertTrue(main(page).contains("Alex was seen “on Monday” & <nobody> answered"), main(page));
    }

    @Test
    void is_hidden_from_other_users_and_can_be_discarded() throws SQLException {
      Page page = signInToWork(page(), "bob");
      form(page);
      service.age("31");
      page.locator("button[value=next]").click();
      page.waitForURL("**/session-ended?form=draft**");
      leave(page);
      signInToWork(page, "ann");
      page.navigate("/kept");
      assertFalse(main(page).contains("Delete draft"), main(page));
      press(page, "Sign out");
      page.waitForURL("**/signed-out*");
      signInToWork(page, "bob");
      page.navigate("/kept");
      check(page, "kept");
      press(page, "Delete draft");
      page.waitForURL("**/work");
      assertFalse(savedForms().contains(KeycloakBackedService.BOB));
    }

    @Test
    void of_one_person_is_not_sent_as_another() {
      Page page = signInToWork(page(), "ann");
      form(page);
      Page other = page.context().newPage();
      other.navigate(HOME + "/work");
      press(other, "Sign out");
      other.waitForURL("**/signed-out*");
      signInToWork(other, "bob");
      page.locator("button[value=next]").click();
      page.getByText("This form can no longer be sent").first().waitFor();
    }

    /** Signs out of Keycloak too, as when another person takes over the computer. */
    private void leave(Page page) {
      for (String name : List.of("KEYCLOAK_IDENTITY", "KEYCLOAK_SESSION", "AUTH_SESSION_ID")) {
        page.context().clearCookies(new BrowserContext.ClearCookiesOptions().setName(name));
      }
      page.navigate("/sign-in");
    }
  }

  @Nested
  class An_api_client {
    private TestApiClient with(String token) {
      return TestApiClient.of(service.address().resolve("/api"), token);
    }

    private String token() {
      return keycloak.token("candour-programs", KeycloakServer.PROGRAMS_SECRET);
    }

    private JsonNode client(String name) {
      return keycloak.admin("GET", "/clients?clientId=" + name, "").get(0);
    }

    @Test
    void authenticates_with_a_token_of_the_same_issuer_and_gets_what_it_is_appointed_to() {
      TestApiClient program = with(token());
      assertEquals(
          0, program.get("/partnerships", "Partnerships").body().path("partnerships").size());
      String account =
          "/clients/" + client("candour-programs").path("id").asText() + "/service-account-user";
      String sub = keycloak.admin("GET", account, "").path("id").asText();
      OtherNodeAppointments elsewhere =
          new OtherNodeAppointments(
              service.database(), KeycloakBackedService.PARTNERSHIP, KeycloakBackedService.ANN);
      elsewhere.appoint(sub, "Case system");
      assertEquals(
          "Case system",
          program
              .get("/partnerships/" + KeycloakBackedService.PARTNERSHIP, "Desk")
              .body()
              .path("name")
              .asText());
      elsewhere.end(sub);
      program.get("/partnerships/" + KeycloakBackedService.PARTNERSHIP).expectStatus(404);
    }

    @Test
    void of_the_same_issuer_but_for_another_audience_is_unauthenticated() {
      keycloak.admin(
          "POST",
          "/clients",
          "{\"clientId\":\"payroll\",\"secret\":\"s\",\"publicClient\":false,"
              + "\"standardFlowEnabled\":false,\"serviceAccountsEnabled\":true}");
      with(keycloak.token("payroll", "s")).get("/partnerships").expectStatus(401);
    }

    @Test
    void cannot_use_the_session_of_a_page() {
      Page page = signInToWork(page(), "ann");
      assertEquals(401, page.navigate("/api/partnerships").status());
    }
  }
}
