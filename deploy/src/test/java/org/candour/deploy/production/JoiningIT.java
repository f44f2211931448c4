package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.browser.BrowserUser;
import org.candour.deploy.launch.Polling;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("Joining on a phone, with Keycloak and a mail server")
class JoiningIT extends AbstractKeycloakTest {
  private static final String SIGNED_IN = "You do not have a role";

  JoiningIT(KeycloakBackedService service) {
    super(service);
  }

  /** Asks a new school for a return in a new case, and returns the case's URL. */
  private String ask(String school, String person, String address) {
    BrowserUser ann = new BrowserUser(manager(), KeycloakBackedService.PARTNERSHIP);
    String aCase = ann.refersAdult(person, LondonTime.dayOf(Instant.now()));
    ann.page().navigate(aCase + "/reviews/review-1/agencies");
    ann.page().getByText("Add a school, surgery or other organisation").click();
    ann.answer("organisation-1-name", school);
    ann.answer("organisation-1-agency", "education");
    ann.answer("organisation-1-contact-name", "Hannah Voss");
    ann.answer("organisation-1-contact-address", address);
    ann.date("due", LondonTime.dayOf(Instant.now()).plusDays(7));
    ann.press("Request returns");
    ann.assertShows("Returns requested");
    return aCase;
  }

  private static void look(Page page, String text, String screenshot) {
    expect(page, text);
    page.waitForLoadState();
    check(page, "joining-" + screenshot);
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(375);
    assertThat(page.locator("footer").innerText()).contains(KeycloakBackedService.SUPPORT);
  }

  @Test
  void a_school_reaches_its_request_in_seven_screens_and_sends_its_return() {
    String address = "hannah@millbrook.example";
    String aCase = ask("Millbrook School", "Robin Maple", address);
    String email = service.nextEmail(address, "");
    assertThat(email)
        .startsWith("Action needed by ")
        .contains("secure your records")
        .doesNotContain("Maple");

    Page page = browser();
    List<String> screens = new ArrayList<>();
    page.onResponse(
        response -> {
          if (response.request().isNavigationRequest() && response.status() / 100 != 3) {
            screens.add(response.url());
          }
        });
    page.navigate(KeycloakBackedService.linkIn(email));
    look(page, "This link is for Hannah Voss", "1-invitation");
    press(page, "Continue");
    look(page, "Confirm your email address", "2-address");
    press(page, "Send the code");
    look(page, "Check your email", "3-code");
    submit(page, "code", service.codeSentTo(address));
    look(page, "Set up an authenticator app", "4-app");
    setUpApp(page);
    look(page, "Choose a password", "5-password");
    choosePassword(page, PASSWORD);
    look(page, "Save your recovery codes", "6-recovery");
    saveRecoveryCodes(page);
    look(page, "Robin Maple", "7-request");
    assertThat(screens).hasSize(7).last().asString().startsWith(aCase);

    BrowserUser hannah = new BrowserUser(page, KeycloakBackedService.PARTNERSHIP);
    hannah.press("Start");
    expect(page, "Send return");
    hannah.answersTheRest();
    hannah.press("Send return");
    hannah.assertShows(" has been sent.");
  }

  @Test
  void an_interrupted_registration_restarts_without_scripts_and_keeps_its_second_factor() {
    String address = "hannah@weir.example";
    ask("Weir School", "Ashley Birch", address);
    String link = service.linkSentTo(address);
    Page leftOpen = startByLink(browser(false), link, address);
    expect(leftOpen, "Set up an authenticator app");

    Page second = startByLink(browser(false), link, address);
    AuthenticatorApp app = setUpApp(second);
    expect(second, "Choose a password");
    second.close();

    AuthenticatorApp other = setUpApp(leftOpen);
    expect(leftOpen, "already has an authenticator app");
    expect(leftOpen, KeycloakBackedService.SUPPORT);

    Page third = startByEmail(browser(false), address);
    submit(third, "otp", other.code());
    expect(third, "That code is not right");
    submit(third, "otp", app.code());
    choosePassword(third, "password1234");
    expect(third, "too easy to guess");
    choosePassword(third, PASSWORD);
    saveRecoveryCodes(third);

    expect(third, "MK Together has invited you");
    press(third, "Email me the link again");
    expect(third, "at most once an hour");
    third.navigate(service.linkSentTo(address));
    press(third, "I am Hannah Voss");
    expect(third, "Ashley Birch");
  }

  @Test
  void a_recovery_code_works_once_and_replaces_a_lost_passkey() {
    String address = "gp@oast.example";
    Page page = startByEmail(browser(), address);
    addPasskeyDevice(page);
    press(page, "Use a passkey instead");
    look(page, "Set up a passkey", "passkey");
    press(page, "Create a passkey");
    choosePassword(page, PASSWORD);
    List<String> codes = saveRecoveryCodes(page);
    expect(page, SIGNED_IN);

    Page newPhone = recover(address, codes.get(0));
    AuthenticatorApp app = setUpApp(newPhone);
    expect(newPhone, SIGNED_IN);
    String user = keycloak.admin("GET", "/users?email=" + address, "").get(0).path("id").asText();
    assertThat(
            keycloak.admin("GET", "/users/" + user + "/credentials", "").findValuesAsText("type"))
        .containsExactlyInAnyOrder("password", "otp", "recovery-authn-codes");

    Page again = recover(address, codes.get(0));
    look(again, "Enter the recovery code with the number shown", "recovery-refused");
    submit(again, "recoveryCodeInput", codes.get(1));
    press(again, "Keep my current app");
    expect(again, SIGNED_IN);

    Page nextDay = signInWithPassword(address, PASSWORD);
    submit(nextDay, "otp", app.code());
    expect(nextDay, SIGNED_IN);
  }

  @Test
  void a_manager_without_an_address_is_asked_for_one() {
    Page ann = manager();
    ann.getByText("Add your email address").click();
    assertThat(ann.locator("main [name=name]").inputValue()).isEqualTo("Ann Carter");
  }

  private Page recover(String address, String code) {
    Page page = signInWithPassword(address, PASSWORD);
    press(page, "Try another way");
    press(page, "If you have lost your phone");
    submit(page, "recoveryCodeInput", code);
    return page;
  }

  @Test
  void a_mistyped_address_is_corrected_and_leaves_no_account() {
    Page page = browser();
    page.navigate("/sign-in/go?create=yes");
    submit(page, "email", "sam@hill");
    look(page, "in the correct format", "address-refused");
    assertThat(page.locator("#email").inputValue()).isEqualTo("sam@hill");
    submit(page, "email", "sma@hill.example");
    page.getByText("the address is wrong").click();
    submit(page, "email", " Sam@Hill.example");
    expect(page, "sent a code to sam@hill.example");
    submit(page, "code", service.codeSentTo("sma@hill.example"));
    expect(page, "from the most recent email");
    submit(page, "code", service.codeSentTo("sam@hill.example"));
    expect(page, "Set up an authenticator app");
    assertThat(keycloak.admin("GET", "/users?email=hill.example", "").findValuesAsText("email"))
        .containsExactly("sam@hill.example");
  }

  @Test
  void codes_and_wrong_entries_are_limited() {
    String address = "lee@dale.example";
    Page page = browser();
    page.navigate("/sign-in/go?create=yes");
    submit(page, "email", address);
    for (int wrong = 0; wrong < 5; wrong++) {
      page.locator("#code").fill("1");
      press(page, "Continue");
    }
    submit(page, "code", service.codeSentTo(address));
    expect(page, "entered wrongly too many times");
    press(page, "Send the code");
    for (int email = 3; email <= 6; email++) {
      page.getByText("The email has not arrived").click();
      press(page, "Send a new code");
    }
    expect(page, "too many codes");
  }

  @Test
  void nothing_is_lost_while_the_mail_server_is_down() throws SQLException {
    String address = "hannah@ford.example";
    String failed =
        "select id from outbox where kind = 'invited' and state = 'waiting' and why <> ''";
    service.whileMailIsDown(
        () -> {
          ask("Ford School", "Morgan Alder", address);
          Polling.until("a failed delivery", () -> !service.database().query(failed).isEmpty());
        });
    service.database().update("update outbox set next_at = put_at where state = 'waiting'");
    Page page = browser();
    page.navigate(service.linkSentTo(address));
    press(page, "Continue");
    service.whileMailIsDown(
        () -> {
          press(page, "Send the code");
          look(page, "We could not send the email", "mail-down");
        });
    press(page, "Send the code");
    submit(page, "code", service.codeSentTo(address));
    expect(page, "Set up an authenticator app");
  }
}
