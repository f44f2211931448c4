package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.Http;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("With the bundled Keycloak realm and MFA required")
class KeycloakAccountsIT extends AbstractKeycloakTest {
  private static final String SECOND_STEP = "Sign in with a second step";

  KeycloakAccountsIT(KeycloakBackedService service) {
    super(service);
  }

  /** An organisation changes the sign-in form, which other tests share. */
  @AfterEach
  void removeOrganisations() {

    for (JsonNode organisation : keycloak.admin("GET", "/organizations", "")) {
      keycloak.admin("DELETE", "/organizations/" + organisation.path("id").asText(), "");
    }
    for (JsonNode provider : keycloak.admin("GET", "/identity-provider/instances", "")) {
      keycloak.admin(
          "DELETE", "/identity-provider/instances/" + provider.path("alias").asText(), "");
    }
  }

  private void createUser(String realm, String address) {
    keycloak.realms(
        "POST",
        "/" + realm + "/users",
        """
        {"username": "%1$s", "email": "%1$s", "emailVerified": true, "enabled": true, "firstName": "Jo",
         "lastName": "Hartley", "credentials": [{"type": "password", "value": "%2$s"}]}
        """
            .formatted(address, PASSWORD));
  }

  /** A second realm simulates the organisation's identity provider. */
  private void createProvider(String alias, String... addresses) {
    keycloak.realms(
        "POST",
        "",
        """
        {"realm": "%s", "enabled": true, "clients": [{"clientId": "broker", "secret": "s", "redirectUris": ["%s/broker/%s/endpoint"]}]}
        """
            .formatted(alias, keycloak.issuer(), alias));
    for (String address : addresses) {
      createUser(alias, address);
    }
  }

  private Map<String, String> commandSettings() {
    Map<String, String> settings = new HashMap<>(keycloak.adminSettings());
    settings.put("CANDOUR_ORGANISATION_SECRET", "s");
    return settings;
  }

  private CommandRun addOrganisation(String alias, String domain, String issuer, String... more)
      throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "add-organisation",
                alias,
                "--name",
                alias,
                "--domains",
                domain,
                "--issuer",
                issuer,
                "--client",
                "broker"));
    arguments.addAll(List.of(more));
    return CommandRun.of(
        Path.of("target/it/no-home"), commandSettings(), arguments.toArray(String[]::new));
  }

  private void connect(String alias, String... more) throws Exception {
    CommandRun run = addOrganisation(alias, alias + ".example", keycloak.issuer(alias), more);
    assertThat(run.exitCode()).as(run.output()).isZero();
  }

  private void signInAtProvider(Page page, String alias) {
    page.waitForURL(url -> url.startsWith(keycloak.issuer(alias) + "/"));
    submit(page, "password", PASSWORD);
  }

  @Test
  void an_invited_teacher_registers_and_later_moves_to_an_organisations_account() throws Exception {
    Page manager = manager();
    invite(manager, "Jo Hartley", "jo@school.example");

    Page jo = startByLink(browser(), service.linkSentTo("jo@school.example"), "jo@school.example");
    setUpApp(jo);
    choosePassword(jo, PASSWORD);
    saveRecoveryCodes(jo);
    jo.waitForURL(url -> url.contains("/people/person"));
    String personPage = jo.url();

    createProvider("police", "jo@police.example", "jo@elsewhere.example");
    connect("police");
    connect("police", "--own-mfa");
    manager.navigate(personPage);
    manager.getByText("Move to a new account").click();
    check(manager, "account-change");
    submit(manager, "address", "jo@police.example");
    String link = service.linkSentTo("jo@police.example");
    manager.navigate(personPage);
    check(manager, "account-change-pending");
    jo.navigate(link);
    expect(jo, "Sign in with your new account");

    Page moved = browser();
    moved.navigate(link);
    press(moved, "Continue");
    signInAtProvider(moved, "police");
    expect(moved, "Move to a new account with");
    check(moved, "account-change-link");
    press(moved, "I am Jo Hartley");
    expect(moved, "Your account is ready");
    assertThat(moved.url()).startsWith(personPage);
    moved.navigate("/");
    moved.waitForURL("**" + HOME + "/work");
    assertThat(jo.navigate(HOME + "/work").status()).as("the old account's session").isEqualTo(404);

    Page outsider = browser();
    enterAddress(outsider, "jo@police.example");
    outsider.waitForURL(url -> url.startsWith(keycloak.issuer("police") + "/"));
    outsider.locator("#username").fill("jo@elsewhere.example");
    submit(outsider, "password", PASSWORD);
    expect(outsider, "This work account cannot be used");
    assertThat(service.log()).doesNotContain("jo@");
  }

  @Test
  void staff_of_an_organisation_without_mfa_need_an_app_and_cannot_use_a_password()
      throws Exception {
    createProvider("trust", "sam@trust.example");
    connect("trust");
    Page sam = browser();
    enterAddress(sam, "sam@trust.example");
    sam.waitForURL(url -> url.startsWith(keycloak.issuer("trust") + "/"));
    assertThat(sam.url()).contains("max_age=1800");
    signInAtProvider(sam, "trust");
    AuthenticatorApp app = setUpApp(sam);
    saveRecoveryCodes(sam);
    expect(sam, "You do not have a role");
    sam.context().clearCookies();
    enterAddress(sam, "sam@trust.example");
    signInAtProvider(sam, "trust");
    submit(sam, "otp", app.code());
    expect(sam, "You do not have a role");

    String id =
        keycloak.admin("GET", "/users?email=sam@trust.example", "").get(0).path("id").asText();
    keycloak.admin(
        "PUT",
        "/users/" + id + "/reset-password",
        "{\"type\":\"password\",\"value\":\"" + PASSWORD + "\"}");
    Page leaver = browser();
    enterAddress(leaver, "sam@trust.example");
    submit(leaver, "password", PASSWORD);
    expect(leaver, "You sign in through your organisation");
  }

  @Test
  void an_organisation_that_reports_no_second_factor_is_refused_unless_it_is_listed()
      throws Exception {
    createProvider("council", "kim@council.example");
    connect("council", "--own-mfa");
    Page kim = browser();
    enterAddress(kim, "kim@council.example");
    signInAtProvider(kim, "council");
    expect(kim, SECOND_STEP);
    check(kim, "second-step");
    kim.navigate("/");
    assertThat(kim.url()).contains("/sign-in");
    assertThat(service.log()).contains("candour.sign-in.mfa.providers does not list council");

    assertThat(addOrganisation("rival", "council.example", keycloak.issuer("council")).output())
        .contains("already linked");
    assertThat(addOrganisation("council", "council.example", keycloak.issuer("master")).output())
        .contains("Use a new alias");
    assertThat(addOrganisation("other", "other.example", keycloak.issuer("council") + "/").output())
        .contains("exact issuer");
  }

  @Test
  void a_password_is_reset_only_with_the_second_factor_and_a_passkey_can_be_added() {
    createUser("candour", "gp@surgery.example");
    Page early = startByEmail(browser(), "gp@surgery.example");
    expect(early, "cannot be reset by email");

    Page page = signInWithPassword("gp@surgery.example", PASSWORD);
    AuthenticatorApp app = setUpApp(page);
    saveRecoveryCodes(page);
    expect(page, "You do not have a role");

    page = startByEmail(browser(), "gp@surgery.example");
    submit(page, "otp", app.code());
    choosePassword(page, PASSWORD + " 2");

    expect(page, "You do not have a role");

    addPasskeyDevice(page);
    page.setViewportSize(1280, 800); // the account console hides its buttons in a menu on a phone
    page.navigate(keycloak.issuer() + "/account/account-security/signing-in");
    page.locator("[data-testid='webauthn/create']").click();
    press(page, "Create a passkey");
    expect(page, "Laptop");

    page.context().clearCookies();
    page.navigate("/sign-in/go");
    page.locator("#username").fill("gp@surgery.example");
    submit(page, "password", PASSWORD + " 2");
    page.getByText("Try another way").click();
    press(page, "Use your fingerprint");
    press(page, "Sign in with Passkey");
    expect(page, "You do not have a role");
  }

  @Test
  void a_persons_token_needs_a_second_factor_and_a_service_accounts_does_not() throws Exception {
    keycloak.admin(
        "POST",
        "/clients",
        """
        {"clientId": "terminal", "publicClient": true, "directAccessGrantsEnabled": true, "protocolMappers": [
          {"name": "aud", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
           "config": {"included.custom.audience": "candour", "access.token.claim": "true"}},
          {"name": "amr", "protocol": "openid-connect", "protocolMapper": "oidc-amr-mapper",
           "config": {"access.token.claim": "true"}}]}
        """);
    for (JsonNode step :
        keycloak.admin("GET", "/authentication/flows/direct%20grant/executions", "")) {
      String method =
          Map.of("direct-grant-validate-password", "pwd", "direct-grant-validate-otp", "otp")
              .get(step.path("providerId").asText());
      if (method != null) {
        keycloak.admin(
            "POST",
            "/authentication/executions/" + step.path("id").asText() + "/config",
            """
            {"alias": "%1$s", "config": {"default.reference.value": "%1$s", "default.reference.maxAge": "300"}}
            """
                .formatted(method));
      }
    }
    createUser("candour", "lee@charity.example");

    String passwordOnly = keycloak.personsToken("terminal", "lee@charity.example", PASSWORD, "");
    for (int attempt = 0; attempt < 2; attempt++) { // a token that was seen before is checked again
      HttpResponse<String> refused = callApi(passwordOnly);
      assertThat(refused.statusCode()).isEqualTo(401);
      assertThat(refused.headers().firstValue("WWW-Authenticate").orElseThrow())
          .contains("insufficient_user_authentication");
    }
    assertThat(
            callApi(
                    keycloak.personsToken(
                        "terminal",
                        "ann@example.org",
                        PASSWORD,
                        AuthenticatorApp.OF_TEST_USERS.code()))
                .body())
        .contains(KeycloakBackedService.PARTNERSHIP);
    assertThat(
            callApi(keycloak.token("candour-programs", KeycloakServer.PROGRAMS_SECRET))
                .statusCode())
        .isEqualTo(200);
  }

  private HttpResponse<String> callApi(String token) {
    return Http.get(
        service.address().resolve("/api/partnerships"), "Authorization", "Bearer " + token);
  }
}
